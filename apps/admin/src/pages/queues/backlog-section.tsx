import { formatFilter, type KeyOverride, type QueueBacklog } from '@spool/contracts';
import type { UseQueryResult } from '@tanstack/react-query';
import { Link } from '@tanstack/react-router';
import { useOverrides } from '../../api/overrides.js';
import { LimitKeyAction, PauseKeyAction } from '../../features/overrides/override-actions.js';
import { PartResult } from '../../features/reads/query-result.js';
import { Section } from '../../ui/page/page.js';
import { actionsColumn, countColumn, nameColumn, type Column } from '../../ui/tables/columns.js';
import { DataTable } from '../../ui/tables/data-table.js';
import { Name } from '../../ui/text/name.js';

type Row = QueueBacklog['keys'][number] & { readonly queue: string; readonly share: number };

const title = 'Keys with the most enqueued tasks';
const percent = new Intl.NumberFormat('en', { style: 'percent', maximumFractionDigits: 1 });

type Key = Pick<KeyOverride, 'queue' | 'limitKey'>;

const filterOf = ({ queue, limitKey }: Key) =>
  formatFilter([
    { key: 'queue', value: queue },
    { key: 'key', value: limitKey },
  ]);

/** A limit key that leads to its tasks in a queue. */
const KeyLink = (key: Key) => (
  <Link to="/tasks" search={{ q: filterOf(key) }}>
    <Name text={key.limitKey} isPlain />
  </Link>
);

export const keyColumn = <Keyed extends Key>(): Column<Keyed> =>
  nameColumn('Limit key', ({ limitKey }) => limitKey, {
    hasOwnLineOnPhone: true,
    cell: ({ queue, limitKey }) => <KeyLink queue={queue} limitKey={limitKey} />,
  });

/** The list of a queue's overrides may be too long to hold this key, so the row then asks for its own. */
const KeyActions = ({ queue, limitKey }: Key) => {
  const isLong = (useOverrides({ queue }).data?.nextCursor ?? null) !== null;
  const { data } = useOverrides(isLong ? { queue, limitKey } : { queue });
  const { pause = null, limits = null } = data?.items.find((one) => one.limitKey === limitKey) ?? {};
  return (
    <>
      {pause === null ? (
        <PauseKeyAction queue={queue} limitKey={limitKey} />
      ) : (
        <span className="faint">paused </span>
      )}
      <LimitKeyAction label="Limit" queue={queue} limitKey={limitKey} limits={limits} />
    </>
  );
};

const columns: readonly Column<Row>[] = [
  keyColumn(),
  countColumn('Enqueued', ({ enqueued }) => enqueued),
  { name: 'Share', width: 72, align: 'end', cell: ({ share }) => percent.format(share), showsOnPhone: false },
  actionsColumn(116, ({ queue, limitKey }) => <KeyActions queue={queue} limitKey={limitKey} />),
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
