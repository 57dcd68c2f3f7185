import { formatFilter, type QueueBacklog } from '@spool/contracts';
import type { UseQueryResult } from '@tanstack/react-query';
import { Link } from '@tanstack/react-router';
import { Section } from '../../components/page.js';
import { PartResult } from '../../components/query-result.js';
import { IsolatedText } from '../../components/text.js';
import { countColumn, DataTable, type Column } from '../../table/data-table.js';

type Row = QueueBacklog['keys'][number] & { readonly queue: string; readonly share: number };

const title = 'Keys with the most enqueued tasks';
const percent = new Intl.NumberFormat('en', { style: 'percent', maximumFractionDigits: 1 });

const filterOf = ({ queue, limitKey }: Row) =>
  formatFilter([
    { key: 'queue', value: queue },
    { key: 'key', value: limitKey },
  ]);

const columns: readonly Column<Row>[] = [
  {
    name: 'Limit key',
    cell: (row) => (
      <Link to="/tasks" search={{ q: filterOf(row) }}>
        <IsolatedText text={row.limitKey} />
      </Link>
    ),
  },
  countColumn('Enqueued', ({ enqueued }) => enqueued),
  { name: 'Share', width: 72, align: 'end', cell: ({ share }) => percent.format(share) },
];

interface BacklogProps {
  readonly queue: string;
  readonly query: UseQueryResult<QueueBacklog>;
}

/** Whose tasks fill a queue; nothing while no enqueued task has a limit key. */
export const BacklogSection = ({ queue, query }: BacklogProps) => {
  if (query.isPending || query.data?.keys.length === 0) return null;
  return (
    <Section title={title} aside={query.data?.estimated === true && <span className="faint">estimated</span>}>
      <PartResult query={query} name="Keys">
        {({ keys, enqueued }) => (
          <DataTable
            label={title}
            columns={columns}
            rows={keys.map((key) => ({ queue, share: key.enqueued / enqueued, ...key }))}
            rowKey={({ limitKey }) => limitKey}
          />
        )}
      </PartResult>
    </Section>
  );
};
