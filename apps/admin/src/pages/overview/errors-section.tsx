import type { DeadTaskGroup, Page, Queue, RecentErrors } from '@spool/contracts';
import type { UseQueryResult } from '@tanstack/react-query';
import { Link } from '@tanstack/react-router';
import { useMemo } from 'react';
import { queueColumn, taskColumn } from '../../features/addresses/links.js';
import { DeathsSparkline } from '../../features/error-lists/error-groups.js';
import { errorRowsOf, mayAwaitRetry, type ErrorRow } from '../../features/error-lists/error-rows.js';
import { ErrorCause } from '../../features/errors/error-cause.js';
import { PartResult } from '../../features/reads/query-result.js';
import { PlanRetryAction } from '../../features/task-actions/retry-now.js';
import { PageActions, Section } from '../../ui/page/page.js';
import { actionsColumn, DataTable, timeColumn, type Column } from '../../ui/tables/data-table.js';
import { Count, Dash } from '../../ui/text/text.js';

/** The Overview lists this many error groups, and as many errors that only failed attempts have. */
export const shownErrors = 6;

const ErrorLink = ({ row: { queue, error, rootCause, group, taskId } }: { readonly row: ErrorRow }) => {
  const cause = <ErrorCause compact error={error} rootCause={rootCause} />;
  return group === undefined ? (
    <Link to="/tasks/$taskId" params={{ taskId }}>
      {cause}
    </Link>
  ) : (
    <Link to="/dlq" search={{ queue, group: group.group }}>
      {cause}
    </Link>
  );
};

const countCell = (count: number | null) => (count === null ? <Dash /> : <Count count={count} />);

const columnsOf = (retryable: ReadonlySet<string>): readonly Column<ErrorRow>[] => [
  { name: 'Error', hasTwoLines: true, cell: (row) => <ErrorLink row={row} /> },
  { ...queueColumn<ErrorRow>(130), showsOnPhone: false, showsWhenNarrow: true },
  { name: 'Attempts', width: 76, align: 'end', cell: ({ attempts }) => countCell(attempts) },
  { name: 'Dead', width: 64, align: 'end', cell: ({ dead }) => countCell(dead) },
  {
    name: 'Deaths in 24 h',
    width: 112,
    align: 'end',
    showsOnPhone: false,
    cell: ({ group }) => group !== undefined && <DeathsSparkline group={group} />,
  },
  taskColumn('Last task', ({ taskId }) => taskId, { align: 'end', showsOnPhone: false }),
  timeColumn('Last', ({ lastAt }) => lastAt, { showsOnPhone: false }),
  actionsColumn(
    112,
    ({ queue, attempts }) =>
      attempts !== null &&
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

interface ErrorsSectionProps {
  readonly recent: UseQueryResult<RecentErrors>;
  readonly groups: UseQueryResult<Page<DeadTaskGroup>>;
  readonly queues: readonly Queue[];
}

/** The errors of failed attempts and of dead tasks, one row for each. */
export const ErrorsSection = ({ recent, groups, queues }: ErrorsSectionProps) => {
  const retryable = queues
    .filter(mayAwaitRetry)
    .map(({ name }) => name)
    .join(' ');
  const columns = useMemo(() => columnsOf(new Set(retryable.split(' '))), [retryable]);
  const rows = errorRowsOf(recent.data?.items ?? [], groups.data, queues).slice(
    0,
    (groups.data?.items.length ?? 0) + shownErrors,
  );
  const isEmpty = rows.length === 0 && recent.isSuccess && groups.isSuccess;
  return (
    <Section
      title="Errors"
      aside={
        <PageActions>
          <Link to="/tasks" search={{ q: 'state:backoff' }}>
            Tasks in backoff
          </Link>
          <Link to="/dlq">All dead tasks</Link>
        </PageActions>
      }
    >
      <PartResult query={recent} name="Failed attempts">
        {() => null}
      </PartResult>
      <PartResult query={groups} name="Errors of dead tasks">
        {() => null}
      </PartResult>
      {isEmpty && (
        <p className="faint section-text">
          No task is dead, and no failed attempt is recorded for the last 24 hours.
        </p>
      )}
      {rows.length > 0 && (
        <DataTable label="Errors" columns={columns} rows={rows} rowKey={({ key }) => key} />
      )}
    </Section>
  );
};
