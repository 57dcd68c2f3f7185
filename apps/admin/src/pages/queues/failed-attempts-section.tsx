import { formatFilter, type Queue, type RecentError, type RecentErrors } from '@spool/contracts';
import type { UseQueryResult } from '@tanstack/react-query';
import { Link } from '@tanstack/react-router';
import { taskColumn } from '../../features/addresses/links.js';
import { mayAwaitRetry } from '../../features/error-lists/error-rows.js';
import { ErrorCause, errorColumnOf } from '../../features/errors/error-cause.js';
import { errorOfGroup } from '../../features/errors/error-text.js';
import { PartResult } from '../../features/reads/query-result.js';
import { PlanRetryAction } from '../../features/task-actions/retry-now.js';
import { PageActions, Section } from '../../ui/page/page.js';
import { ageColumn, countColumn, type Column } from '../../ui/tables/columns.js';
import { DataTable } from '../../ui/tables/data-table.js';

const columns: readonly Column<RecentError>[] = [
  errorColumnOf((row) => <ErrorCause inline {...errorOfGroup(row, row.count)} />, {
    hasOwnLineOnPhone: false,
  }),
  countColumn('Attempts', ({ count }) => count, { showsOnPhone: false }),
  taskColumn('Last task', ({ taskId }) => taskId, { align: 'end', showsOnPhone: false }),
  ageColumn('First', ({ firstAt }) => firstAt, { showsOnPhone: false }),
  ageColumn('Last', ({ lastAt }) => lastAt),
];

interface FailedAttemptsProps {
  readonly query: UseQueryResult<RecentErrors>;
  readonly queue: Queue;
}

/** The errors of recent failed attempts, with the way to retry their tasks. Nothing while no attempt fails. */
export const FailedAttemptsSection = ({ query, queue }: FailedAttemptsProps) => {
  const hasBackoff = queue.counts.backoff > 0;
  if (query.data?.items.length === 0 && !hasBackoff) return null;
  const q = formatFilter([
    { key: 'queue', value: queue.name },
    { key: 'state', value: 'backoff' },
  ]);
  return (
    <Section
      title="Failed attempts"
      aside={
        <PageActions>
          <Link to="/tasks" search={{ q }}>
            Tasks in backoff
          </Link>
          {mayAwaitRetry(queue) && (
            <PlanRetryAction
              filter={() => ({ queue: queue.name })}
              variant={hasBackoff ? 'filled' : 'default'}
            />
          )}
        </PageActions>
      }
    >
      <PartResult query={query} name="Failed attempts">
        {({ items }) =>
          items.length === 0 ? (
            <p className="faint section-text">No failed attempt is recorded for the last 24 hours.</p>
          ) : (
            <DataTable
              label="Failed attempts"
              columns={columns}
              rows={items}
              rowKey={(row) => JSON.stringify([row.error, row.rootCause, row.firstAt])}
            />
          )
        }
      </PartResult>
    </Section>
  );
};
