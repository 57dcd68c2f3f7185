/**
 * A dash under Attempts means that the error is not among the 50 latest ones of the last 24 hours. A question mark
 * under Dead means that the error is not among the twelve largest groups, so it may have dead tasks too.
 */
import type { DeadTaskGroup, Page, RecentErrors } from '@spool/contracts';
import type { UseQueryResult } from '@tanstack/react-query';
import { Link } from '@tanstack/react-router';
import { useMemo } from 'react';
import { queueColumn, taskColumn } from '../../features/addresses/links.js';
import { DeathsSparkline } from '../../features/error-lists/error-groups.js';
import {
  errorRowsOf,
  mayAwaitRetry,
  type CountedQueue,
  type ErrorRow,
} from '../../features/error-lists/error-rows.js';
import { ErrorCause, errorColumnOf } from '../../features/errors/error-cause.js';
import { errorOfGroup } from '../../features/errors/error-text.js';
import { PartResult } from '../../features/reads/query-result.js';
import { PlanRetryAction } from '../../features/task-actions/retry-now.js';
import { PageActions, Section } from '../../ui/page/page.js';
import { actionsColumn, ageColumn, type Column } from '../../ui/tables/columns.js';
import { DataTable } from '../../ui/tables/data-table.js';
import { Count, Dash } from '../../ui/text/text.js';

/** The Overview lists this many of the largest error groups, and as many other errors of failed attempts. */
const shownErrors = 6;

/** The other errors can have dead tasks too, so more groups are read. */
export const readGroups = 2 * shownErrors;

const shownRowsOf = (rows: readonly ErrorRow[]): ErrorRow[] => {
  const largest = rows.filter(({ group }) => group !== undefined).slice(0, shownErrors);
  const recent = rows
    .filter((row) => row.attempts !== null && !largest.includes(row))
    .toSorted((left, right) => Date.parse(right.lastAt) - Date.parse(left.lastAt));
  return [...largest, ...recent.slice(0, shownErrors)];
};

const ErrorLink = ({ row }: { readonly row: ErrorRow }) => {
  const { queue, group, taskId, dead, attempts } = row;
  const cause = <ErrorCause compact {...errorOfGroup(row, Math.max(dead ?? 0, attempts ?? 0))} />;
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

const unknownDead = (
  <span className="faint" title="The page of dead tasks has the number.">
    ?
  </span>
);

/** While the queues with retries are unknown, each row offers a retry. Its preview then says whether a task waits. */
const columnsOf = (retryable: readonly string[] | undefined): readonly Column<ErrorRow>[] => [
  errorColumnOf((row) => <ErrorLink row={row} />, { hasTwoLines: true }),
  queueColumn({ showsOnPhone: true }),
  {
    name: 'Deaths in 24 h',
    width: 104,
    showsOnPhone: false,
    cell: ({ group }) => group !== undefined && <DeathsSparkline group={group} />,
  },
  {
    name: 'Dead',
    width: 64,
    align: 'end',
    cell: ({ dead }) => (dead === null ? unknownDead : <Count count={dead} />),
  },
  {
    name: 'Attempts',
    width: 84,
    align: 'end',
    showsOnPhone: false,
    showsWhenNarrow: true,
    cell: ({ attempts }) => (attempts === null ? <Dash /> : <Count count={attempts} />),
  },
  taskColumn('Last task', ({ taskId }) => taskId, { align: 'end', showsOnPhone: false }),
  ageColumn('Last', ({ lastAt }) => lastAt, { showsOnPhone: false }),
  actionsColumn(
    112,
    ({ queue, attempts }) =>
      attempts !== null &&
      retryable?.includes(queue) !== false && (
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
  /** Every queue that is paused, or has dead tasks or tasks in backoff; undefined while they are unknown. */
  readonly queues: readonly CountedQueue[] | undefined;
}

/** The errors of failed attempts and of dead tasks, one row for each. */
export const ErrorsSection = ({ recent, groups, queues }: ErrorsSectionProps) => {
  const retryable = queues
    ?.filter(mayAwaitRetry)
    .map(({ name }) => name)
    .join(' ');
  const columns = useMemo(() => columnsOf(retryable?.split(' ')), [retryable]);
  const rows = shownRowsOf(errorRowsOf(recent.data?.items ?? [], groups.data, queues));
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
