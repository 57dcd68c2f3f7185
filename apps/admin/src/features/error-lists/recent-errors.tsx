import { formatFilter, type Queue, type RecentError, type RecentErrors } from '@spool/contracts';
import type { UseQueryResult } from '@tanstack/react-query';
import { Link } from '@tanstack/react-router';
import { useMemo } from 'react';
import { PageActions, Section } from '../../ui/page/page.js';
import {
  actionsColumn,
  countColumn,
  DataTable,
  timeColumn,
  type Column,
} from '../../ui/tables/data-table.js';
import { queueColumn, taskColumn } from '../addresses/links.js';
import { ErrorCause } from '../errors/error-cause.js';
import { PartResult } from '../reads/query-result.js';
import { PlanRetryAction } from '../task-actions/retry-now.js';

const error: Column<RecentError> = { name: 'Error', cell: (row) => <ErrorCause inline error={row.error} /> };
const details: readonly Column<RecentError>[] = [
  countColumn('Attempts', ({ count }) => count, { showsOnPhone: false }),
  taskColumn('Last task', ({ taskId }) => taskId, { align: 'end', showsOnPhone: false }),
  timeColumn('First', ({ firstAt }) => firstAt, { showsOnPhone: false }),
];
const last = timeColumn<RecentError>('Last', ({ lastAt }) => lastAt);

const columnsOfOneQueue = [error, ...details, last];

const columnsOf = (retryable: ReadonlySet<string>): readonly Column<RecentError>[] => [
  error,
  { ...queueColumn<RecentError>(130), showsOnPhone: true },
  ...details,
  { ...last, showsOnPhone: false },
  actionsColumn(
    112,
    ({ queue }) =>
      retryable.has(queue) && (
        <PlanRetryAction
          filter={() => ({ queue })}
          name={`Retry now in ${queue}`}
          variant="subtle"
          size="compact-xs"
        />
      ),
    { showsOnPhone: false },
  ),
];

/** Backoffs run out during a pause, and a retry then still puts the failed tasks of a thread back in order. */
const mayAwaitRetry = ({ counts, paused }: Queue): boolean =>
  counts.backoff > 0 || (paused && counts.waiting > 0);

const shownErrors = 6;

interface RecentErrorsProps {
  readonly query: UseQueryResult<RecentErrors>;
  /** The queue of the errors; all queues by default. */
  readonly queue?: string;
  /** The queues that the errors can be of. */
  readonly queues: readonly Queue[];
}

/** The errors of recent failed attempts, with the way to retry their tasks. Nothing while no attempt fails. */
export const RecentErrorsSection = ({ query, queue, queues }: RecentErrorsProps) => {
  const hasBackoff = queues.some(({ counts }) => counts.backoff > 0);
  const retryable = queues
    .filter(mayAwaitRetry)
    .map(({ name }) => name)
    .join(' ');
  const columns = useMemo(() => columnsOf(new Set(retryable.split(' '))), [retryable]);
  if (query.data?.items.length === 0 && !hasBackoff) return null;
  const inQueue = queue === undefined ? [] : [{ key: 'queue', value: queue }];
  return (
    <Section
      title="Failed attempts"
      aside={
        <PageActions>
          <Link to="/tasks" search={{ q: formatFilter([...inQueue, { key: 'state', value: 'backoff' }]) }}>
            Tasks in backoff
          </Link>
          {queue !== undefined && retryable !== '' && (
            <PlanRetryAction filter={() => ({ queue })} variant={hasBackoff ? 'filled' : 'default'} />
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
              columns={queue === undefined ? columns : columnsOfOneQueue}
              rows={queue === undefined ? items.slice(0, shownErrors) : items}
              rowKey={(row) => JSON.stringify([row.queue, row.error, row.firstAt])}
            />
          )
        }
      </PartResult>
    </Section>
  );
};
