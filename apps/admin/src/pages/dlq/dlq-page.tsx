import { formatFilter, isPartOfGroups, parseFilter } from '@spool/contracts';
import { getRouteApi, Link, useNavigate } from '@tanstack/react-router';
import { useDeadTasks, useErrorGroup } from '../../api/dead-tasks.js';
import { useNeedsTaskList } from '../../api/named-dead-tasks.js';
import { useMissingPermission } from '../../api/session.js';
import {
  deadTaskFilterOf,
  deadTaskQueryOf,
  groupFilterOf,
  isNarrowed,
  type DlqSearch,
} from '../../features/addresses/search.js';
import { comparedTextOf, errorOfGroup } from '../../features/errors/error-text.js';
import { LiveTable } from '../../features/reads/live-table.js';
import { FilterIssues } from '../../features/reads/query-result.js';
import { PayloadSearchOffer } from '../../features/search/payload-search.js';
import { emptyListOf, searchIssuesOf, searchPartsOf } from '../../features/search/search-text.js';
import { TaskPanel } from '../../features/task-details/task-view.js';
import { ActionButton } from '../../ui/buttons/buttons.js';
import { Page, PageActions } from '../../ui/page/page.js';
import { useSelection } from '../../ui/tables/selection.js';
import type { DlqViewProps } from './dead-search-bar.js';
import { useDeadTaskColumns } from './dead-task-columns.js';
import { DeadTaskFilters, useTimeFields } from './dead-task-filters.js';
import { ErrorGroupHeader, type FilterProps } from './error-group-header.js';
import { ErrorGroupList } from './error-group-list.js';
import { ExportMenu } from './export-menu.js';
import { SelectionBar } from './selection-bar.js';
import './dlq.css';

/** The actions on all dead tasks that match. An error has its restart and its deletion in its own header. */
const MatchActions = ({ search, filterIssue }: FilterProps) => {
  const navigate = useNavigate();
  const disabledReason = useMissingPermission('operate') ?? filterIssue;
  const which = searchPartsOf(search).length === 0 && search.group === undefined ? 'all' : 'matching';
  const open = (action: 'restart' | 'delete') =>
    void navigate({ to: '/dlq/plan', search: { action, ...deadTaskFilterOf(search) } });
  return (
    <PageActions>
      {groupFilterOf(search.group).group === undefined && showsTaskList(search) && (
        <>
          <ActionButton
            label={`Restart ${which}…`}
            disabledReason={disabledReason}
            onClick={() => open('restart')}
          />
          <ActionButton
            label={`Delete ${which}…`}
            isDestructive
            disabledReason={disabledReason}
            onClick={() => open('delete')}
          />
        </>
      )}
      {filterIssue === null ? (
        <ExportMenu search={search} />
      ) : (
        <ActionButton label="Export" disabledReason={filterIssue} onClick={() => undefined} />
      )}
    </PageActions>
  );
};

/** The search of tasks has no error groups and no times of death, so it may find more than this filter. */
const taskSearchOf = (search: DlqSearch): string =>
  formatFilter([
    { key: 'state', value: 'dead' },
    ...searchPartsOf(search).filter(({ key }) => !['state', 'age', 'from', 'until'].includes(key)),
  ]) ?? '';

/** Says what the list of tasks makes of the filters that came from the list of errors. */
const GroupHints = ({ search }: { readonly search: DlqSearch }) => {
  const { groups } = groupFilterOf(search.group);
  return (
    <>
      {groups !== undefined && (
        <p className="group-search-hint">
          These are the tasks of {groups.split(',').length} selected errors.{' '}
          <Link to="/dlq" search={{ ...search, group: undefined, view: 'tasks' }}>
            Show the tasks of every error
          </Link>
        </p>
      )}
      {search.status !== undefined && search.group === undefined && (
        <p className="group-search-hint">
          Only errors have a status, so this list also has the tasks of errors that are not {search.status}.
        </p>
      )}
    </>
  );
};

/** Dead tasks, newest first, with a panel and a selection. */
const DeadTaskList = ({ search, onChange }: DlqViewProps) => {
  const { queue, group, open, tab } = search;
  const filter = deadTaskQueryOf(search);
  const list = useDeadTasks(filter);
  const selection = useSelection(list, filter);
  const { data: above } = useErrorGroup(filter.group, queue);
  const error = above && errorOfGroup(above, above.count);
  const errorAbove = error && error.sharedText === undefined ? comparedTextOf(error) : undefined;
  const columns = useDeadTaskColumns(list.rows, errorAbove);
  const times = useTimeFields(search);
  const issues = searchIssuesOf(search).map(({ message }) => message);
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
      {filter.group !== undefined && <ErrorGroupHeader {...filtered} />}
      <GroupHints search={search} />
      <DeadTaskFilters
        search={search}
        times={times}
        tasks={list.rows}
        onChange={(change) => onChange({ view: 'tasks', ...change })}
      />
      {issues.length > 0 ? (
        <FilterIssues messages={issues} />
      ) : (
        <LiveTable
          isFullHeight
          label="Dead tasks"
          columns={columns}
          list={list}
          {...emptyListOf(search, group !== undefined)}
          noMatchHint={<PayloadSearchOffer q={taskSearchOf(search)} />}
          selection={selection}
          openKey={open}
          onOpen={({ id }) => onChange({ open: id })}
        />
      )}
      <SelectionBar selection={selection} list={list} {...filtered} />
    </Page>
  );
};

const route = getRouteApi('/console/dlq');

const showsTaskList = ({ q = '', ...search }: DlqSearch): boolean =>
  search.view === 'tasks' ||
  search.group !== undefined ||
  isNarrowed(search) ||
  !parseFilter(q).every(isPartOfGroups);

const exactMatch = { exact: true } as const;

/** A switch keeps the whole search. So a search that only tasks can match has no link to the errors. */
const ViewSwitch = ({ search }: { readonly search: DlqSearch }) => {
  const { queue, terms, status, order } = search;
  const parts = searchPartsOf({ ...search, queue: undefined });
  const ofTasks = parts.filter((part) => !isPartOfGroups(part));
  const q = formatFilter(parts);
  // Without a named view, a search that needs the tasks would lead back to their list.
  const view = useNeedsTaskList(q, queue) ? 'errors' : undefined;
  const isOfTasks = showsTaskList(search);
  // On the page of an error, "By task" leads to the tasks of every error.
  const tasks: DlqSearch =
    isOfTasks && search.group === undefined ? search : { ...search, group: undefined, view: 'tasks' };
  const link = (label: string, to: DlqSearch, isCurrent: boolean) => (
    <Link to="/dlq" search={to} activeOptions={exactMatch} aria-current={isCurrent ? 'page' : undefined}>
      {label}
    </Link>
  );
  return (
    <nav className="view-switch" aria-label="View">
      {ofTasks.length === 0 ? (
        link('By error', isOfTasks ? { queue, q, terms, status, order, view } : search, !isOfTasks)
      ) : (
        <ActionButton
          label="By error"
          variant="subtle"
          disabledReason={`Errors cannot be searched by ${ofTasks.map(({ key }) => key).join(', ')}. Remove that from the search first.`}
          onClick={() => undefined}
        />
      )}
      {link('By task', tasks, isOfTasks)}
    </nav>
  );
};

/** Back undoes the opening and closing of the panel, but not a move to another row or a filter. */
const addsHistoryEntry = ({ open }: DlqSearch, change: Partial<DlqSearch>): boolean =>
  'open' in change && (open === undefined) !== (change.open === undefined);

/** Dead tasks, by error or one by one. */
export const DlqPage = () => {
  const address = route.useSearch();
  const needsTasks = useNeedsTaskList(address.q, address.queue);
  const search: DlqSearch =
    needsTasks && address.view === undefined ? { ...address, view: 'tasks' } : address;
  const navigate = route.useNavigate();
  const show = (change: Partial<DlqSearch>) =>
    void navigate({
      search: (before) => ({
        ...before,
        // Each new search decides again whether it lists errors or tasks.
        ...('q' in change && before.view === 'errors' && { view: undefined }),
        ...change,
      }),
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
            <MatchActions
              search={search}
              filterIssue={
                (search.q ?? search.status) === undefined ? null : 'Open an error, or switch to “By task”.'
              }
            />
          </>
        }
      >
        <ErrorGroupList search={search} onChange={show} />
      </Page>
    );
  return <DeadTaskList search={search} onChange={show} />;
};
