import { formatFilter, type DeadTaskGroup } from '@spool/contracts';
import { getRouteApi, Link, useNavigate } from '@tanstack/react-router';
import { useDeadTasks, useErrorGroupList } from '../../api/dead-tasks.js';
import { useMissingPermission } from '../../api/session.js';
import { ActionButton } from '../../components/buttons.js';
import { DeathsSparkline, GroupStatusBadge } from '../../components/error-groups.js';
import { QueueFilter } from '../../components/filters.js';
import { queueColumn } from '../../components/links.js';
import { Page, PageActions } from '../../components/page.js';
import { ErrorSummary } from '../../components/text.js';
import { formatCount } from '../../format.js';
import { deadTaskFilterOf, deadTaskQueryOf, isNarrowed, type DlqSearch } from '../../routes/search.js';
import { actionsColumn, countColumn, timeColumn, type Column } from '../../table/data-table.js';
import { LiveTable } from '../../table/live-table.js';
import { useSelection } from '../../table/selection.js';
import { PayloadSearchOffer } from '../tasks/payload-search.js';
import { TaskPanel } from '../tasks/task-page.js';
import { deadTaskColumns } from './dead-task-columns.js';
import { DeadTaskFilters, useTimeFields } from './dead-task-filters.js';
import { ErrorGroupHeader } from './error-group-header.js';
import { ExportMenu } from './export-menu.js';
import { SelectionBar } from './selection-bar.js';
import { WithQueue } from './with-queue.js';
import './dlq.css';

const groupColumns: readonly Column<DeadTaskGroup>[] = [
  {
    name: 'Error',
    cell: ({ group, queue, errorType, message }) => (
      <WithQueue queue={queue}>
        <Link to="/dlq" search={{ group, queue }} className="error-name" title={message}>
          <ErrorSummary type={errorType} message={message} />
        </Link>
      </WithQueue>
    ),
  },
  {
    name: 'Status',
    width: 98,
    showsOnPhone: false,
    cell: ({ status }) => <GroupStatusBadge status={status} />,
  },
  {
    name: 'Dead',
    width: 68,
    align: 'end',
    cell: ({ count }) => <span className={count === 0 ? 'faint' : 'dead-count'}>{formatCount(count)}</span>,
  },
  countColumn('Threads', ({ threads }) => threads, { width: 68, showsOnPhone: false }),
  { name: 'Last day', width: 112, showsOnPhone: false, cell: (group) => <DeathsSparkline group={group} /> },
  queueColumn(112),
  timeColumn('First seen', ({ firstSeenAt }) => firstSeenAt, { showsOnPhone: false }),
  timeColumn('Last seen', ({ lastSeenAt }) => lastSeenAt),
  actionsColumn(
    94,
    ({ group, queue, count }) =>
      count > 0 && (
        <Link
          to="/dlq/plan"
          search={{ action: 'restart', group, queue }}
          aria-label={`Restart all ${formatCount(count)} of this error`}
        >
          Restart all…
        </Link>
      ),
    { showsOnPhone: false },
  ),
];

interface DlqViewProps {
  readonly search: DlqSearch;
  readonly onChange: (change: Partial<DlqSearch>) => void;
}

/** Dead tasks by error, the largest group first. */
const ErrorGroupList = ({ search, onChange }: DlqViewProps) => {
  const navigate = useNavigate();
  return (
    <>
      <search className="filters" aria-label="Filter errors">
        <QueueFilter value={search.queue} onChange={(queue) => onChange({ queue })} />
      </search>
      <LiveTable
        isFullHeight
        label="Errors"
        columns={groupColumns}
        list={useErrorGroupList(search.queue)}
        isFiltered={search.queue !== undefined}
        emptyText="No task is dead."
        onOpen={({ group, queue }) => void navigate({ to: '/dlq', search: { group, queue } })}
      />
    </>
  );
};

interface MatchActionsProps {
  readonly search: DlqSearch;
  readonly filterIssue: string | null;
}

/** The actions on all dead tasks that match. An error has its restart and its deletion in its own header. */
const MatchActions = ({ search, filterIssue }: MatchActionsProps) => {
  const navigate = useNavigate();
  const disabledReason = useMissingPermission('operate') ?? filterIssue;
  const open = (action: 'restart' | 'delete') =>
    void navigate({ to: '/dlq/plan', search: { action, ...deadTaskFilterOf(search) } });
  return (
    <PageActions>
      {search.group === undefined && isNarrowed(search) && (
        <>
          <ActionButton
            label="Restart matching…"
            disabledReason={disabledReason}
            onClick={() => open('restart')}
          />
          <ActionButton
            label="Delete matching…"
            isDestructive
            disabledReason={disabledReason}
            onClick={() => open('delete')}
          />
        </>
      )}
      {filterIssue === null ? (
        <ExportMenu filter={deadTaskQueryOf(search)} />
      ) : (
        <ActionButton label="Export" disabledReason={filterIssue} onClick={() => undefined} />
      )}
    </PageActions>
  );
};

/** The search of tasks has no error groups and no times of death, so it may find more than this filter. */
const tagSearchOf = ({ queue, tag }: DlqSearch): string =>
  formatFilter(
    Object.entries({ state: 'dead', queue, tag }).flatMap(([key, value]) =>
      value === undefined ? [] : { key, value },
    ),
  ) ?? '';

/** Dead tasks, newest first, with a panel and a selection. */
const DeadTaskList = ({ search, onChange }: DlqViewProps) => {
  const { queue, group, open, tab } = search;
  const filter = deadTaskQueryOf(search);
  const list = useDeadTasks(filter);
  const selection = useSelection(list, filter);
  const times = useTimeFields(search);
  const filtered = { search, filterIssue: times.issue };
  return (
    <Page
      title="Dead tasks"
      isFullHeight
      aside={
        <>
          <ViewSwitch search={search} />
          <MatchActions {...filtered} />
        </>
      }
      panel={
        open !== undefined && (
          <TaskPanel
            id={open}
            label={`Dead task ${open}`}
            onClose={() => onChange({ open: undefined, tab: undefined })}
            tab={tab}
            onTab={(next) => onChange({ tab: next })}
          />
        )
      }
    >
      {group !== undefined && <ErrorGroupHeader {...filtered} />}
      <DeadTaskFilters
        search={search}
        times={times}
        onChange={(change) => onChange({ view: 'tasks', ...change })}
      />
      <LiveTable
        isFullHeight
        label="Dead tasks"
        columns={deadTaskColumns(list.rows)}
        list={list}
        isFiltered={queue !== undefined || group !== undefined || isNarrowed(search)}
        emptyText="No task is dead."
        noMatchHint={<PayloadSearchOffer q={tagSearchOf(search)} />}
        selection={selection}
        openKey={open}
        onOpen={({ id }) => onChange({ open: id })}
      />
      <SelectionBar selection={selection} list={list} {...filtered} />
    </Page>
  );
};

const route = getRouteApi('/console/dlq');

const showsTaskList = (search: DlqSearch): boolean =>
  search.view === 'tasks' || search.group !== undefined || isNarrowed(search);

const exactMatch = { exact: true } as const;

const ViewSwitch = ({ search }: { readonly search: DlqSearch }) => {
  const { queue } = search;
  const views = [
    { label: 'By error', search: { queue }, isCurrent: !showsTaskList(search) },
    { label: 'By task', search: { queue, view: 'tasks' }, isCurrent: showsTaskList(search) },
  ] as const;
  return (
    <nav className="view-switch" aria-label="View">
      {views.map((view) => (
        <Link
          key={view.label}
          to="/dlq"
          search={view.search}
          activeOptions={exactMatch}
          aria-current={view.isCurrent ? 'page' : undefined}
        >
          {view.label}
        </Link>
      ))}
    </nav>
  );
};

/** Back undoes the opening and closing of the panel, but not a move to another row or a filter. */
const addsHistoryEntry = ({ open }: DlqSearch, change: Partial<DlqSearch>): boolean =>
  'open' in change && (open === undefined) !== (change.open === undefined);

/** Dead tasks, by error or one by one. */
export const DlqPage = () => {
  const search = route.useSearch();
  const navigate = route.useNavigate();
  const show = (change: Partial<DlqSearch>) =>
    void navigate({
      search: (before) => ({ ...before, ...change }),
      replace: !addsHistoryEntry(search, change),
    });
  if (!showsTaskList(search))
    return (
      <Page
        title="Dead tasks"
        isFullHeight
        aside={
          <>
            <ViewSwitch search={search} />
            <MatchActions search={search} filterIssue={null} />
          </>
        }
      >
        <ErrorGroupList search={search} onChange={show} />
      </Page>
    );
  return <DeadTaskList search={search} onChange={show} />;
};
