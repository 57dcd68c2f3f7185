import { NativeSelect } from '@mantine/core';
import {
  type DeadTaskGroup,
  deadTaskGroupSort,
  deadTaskGroupStatus,
  formatCount,
  limits,
} from '@spool/contracts';
import { Link, useNavigate } from '@tanstack/react-router';
import { useMemo } from 'react';
import { useErrorGroupList } from '../../api/dead-tasks.js';
import { queueColumn } from '../../features/addresses/links.js';
import { useMayOpen } from '../../features/addresses/page-access.js';
import { deadTaskFilterOf, type DlqSearch } from '../../features/addresses/search.js';
import { DeathsSparkline, GroupStatusBadge } from '../../features/error-lists/error-groups.js';
import { ErrorCause, errorColumnOf } from '../../features/errors/error-cause.js';
import { errorOfGroup, namesOfError, shownHeadline } from '../../features/errors/error-text.js';
import { LiveTable } from '../../features/reads/live-table.js';
import { FilterIssues } from '../../features/reads/query-result.js';
import { emptyListOf, searchIssuesOf } from '../../features/search/search-text.js';
import { actionsColumn, ageColumn, ageWidth, countColumn, type Column } from '../../ui/tables/columns.js';
import { useSelection } from '../../ui/tables/selection.js';
import { RelativeTime } from '../../ui/time/time.js';
import { DeadSearchBar, type DlqViewProps } from './dead-search-bar.js';
import { ErrorSelectionBar, matchCountOf } from './error-selection-bar.js';

/** The error of a row. A search that selects only some of its tasks shows the message of one of those. */
const shownErrorOf = (row: DeadTaskGroup) => {
  const { count = row.count, example } = row.matches ?? {};
  return example === undefined || count >= row.count
    ? errorOfGroup(row, row.count)
    : errorOfGroup(example, count);
};

/** Many errors of a queue have the same class, so only the headline tells them apart. */
const nameOf = (group: DeadTaskGroup): string => {
  const error = shownErrorOf(group);
  const names = namesOfError(shownHeadline(error), error.sharedText);
  return `${group.rootCause?.type ?? group.errorType ?? 'the error'} in ${group.queue}: ${names.join('. ')}`;
};

/** The filter of a row's tasks. An error that was found only by its note has no matches, so its page shows all its tasks. */
const filterOf = ({ group, queue, isFoundByNote }: DeadTaskGroup, search: DlqSearch) => ({
  ...(isFoundByNote === true ? {} : deadTaskFilterOf(search)),
  group,
  queue,
});

const RestartLink = ({ row, search }: { readonly row: DeadTaskGroup; readonly search: DlqSearch }) => {
  const count = matchCountOf(row);
  const isAll = count === row.count;
  return (
    useMayOpen()('/dlq/plan') &&
    count > 0 && (
      <Link
        to="/dlq/plan"
        search={{ action: 'restart', ...filterOf(row, search) }}
        aria-label={`Restart ${isAll ? 'all ' : ''}${formatCount(count)} of ${nameOf(row)}`}
      >
        {isAll ? 'Restart all…' : 'Restart…'}
      </Link>
    )
  );
};

const DeadCount = ({ row }: { readonly row: DeadTaskGroup }) => {
  const count = matchCountOf(row);
  const isPart = count !== row.count;
  return (
    <>
      <span className="dead-count">
        {formatCount(count)}
        {isPart && row.matches?.isExact === false && '+'}
      </span>
      {isPart && <div className="faint second-line"> of {formatCount(row.count)}</div>}
    </>
  );
};

const ErrorLink = ({ row, search }: { readonly row: DeadTaskGroup; readonly search: DlqSearch }) => {
  const error = shownErrorOf(row);
  return (
    <Link
      to="/dlq"
      search={filterOf(row, search)}
      className="error-name"
      title={error.sharedText ?? (error.rootCause ?? error.error).message}
    >
      <ErrorCause compact {...error} remark={row.isFoundByNote === true ? 'found by its note' : undefined} />
    </Link>
  );
};

const threadCountOf = ({ isFoundByNote, matches, threads }: DeadTaskGroup): number =>
  isFoundByNote === true ? 0 : (matches?.threads ?? threads);

const columnsOf = (search: DlqSearch): readonly Column<DeadTaskGroup>[] => [
  errorColumnOf((row) => <ErrorLink row={row} search={search} />, { hasTwoLines: true }),
  queueColumn({ showsOnPhone: true, share: 300 }),
  {
    name: 'Status, last day',
    width: 108,
    showsOnPhone: false,
    cell: (group) => (
      <>
        <div>
          <GroupStatusBadge status={group.status} />
        </div>
        <DeathsSparkline group={group} />
      </>
    ),
  },
  {
    name: 'Dead',
    width: search.q === undefined ? 56 : 76,
    align: 'end',
    cell: (row) => <DeadCount row={row} />,
  },
  countColumn('Threads', threadCountOf, { width: 68, showsOnPhone: false }),
  ageColumn('Last seen', ({ lastSeenAt }) => lastSeenAt, {
    width: 94,
    phoneWidth: ageWidth,
    cell: ({ firstSeenAt, lastSeenAt }) => (
      <>
        <RelativeTime at={lastSeenAt} isRough />
        <div className="faint second-line cell-not-on-phone">
          first <RelativeTime at={firstSeenAt} isRough />
        </div>
      </>
    ),
  }),
  actionsColumn(94, (row) => <RestartLink row={row} search={search} />, { showsOnPhone: false }),
];

const statuses = [{ value: '', label: 'Any status' }, ...deadTaskGroupStatus.options];
const sorts = [
  { value: '', label: 'Most tasks first' },
  { value: 'last-seen', label: 'Latest death first' },
  { value: 'first-seen', label: 'Newest error first' },
];

export const ErrorGroupList = ({ search, onChange }: DlqViewProps) => {
  const navigate = useNavigate();
  const { queue, q, status, order: sort } = search;
  const list = useErrorGroupList({ queue, q, status, sort });
  const selection = useSelection(list, { queue, q, status });
  const columns = useMemo(() => columnsOf(search), [search]);
  const issues = searchIssuesOf(search).map(({ message }) => message);
  return (
    <>
      <DeadSearchBar search={search} onChange={onChange}>
        <NativeSelect
          aria-label="Status"
          size="sm"
          value={status ?? ''}
          data={statuses}
          onChange={(event) =>
            onChange({ status: deadTaskGroupStatus.safeParse(event.currentTarget.value).data })
          }
        />
        <NativeSelect
          aria-label="Order"
          size="sm"
          value={sort ?? ''}
          data={sorts}
          onChange={(event) =>
            onChange({ order: deadTaskGroupSort.safeParse(event.currentTarget.value).data })
          }
        />
      </DeadSearchBar>
      {q !== undefined && (
        <p className="group-search-hint faint">
          This list searches the newest {formatCount(limits.histogramTextTasks)} dead tasks.{' '}
          <Link to="/dlq" search={{ queue, q, terms: search.terms, view: 'tasks' }}>
            Search every dead task
          </Link>
        </p>
      )}
      {issues.length > 0 ? (
        <FilterIssues messages={issues} />
      ) : (
        <LiveTable
          isFullHeight
          label="Errors"
          columns={columns}
          list={list}
          selection={selection}
          rowName={nameOf}
          {...emptyListOf(search, status !== undefined)}
          onOpen={(row) => void navigate({ to: '/dlq', search: filterOf(row, search) })}
        />
      )}
      <ErrorSelectionBar
        errors={list.rows.filter((row) => selection.has(list.keyOf(row)))}
        areAllTicked={selection.keys.length === list.rows.length - list.removed.size}
        hasMore={list.hasMore}
        search={search}
        onClear={selection.clear}
      />
    </>
  );
};
