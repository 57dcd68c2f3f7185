import { formatFilter, isPartOfGroups, parseFilter } from '@spool/contracts';
import { getRouteApi, Link, useNavigate } from '@tanstack/react-router';
import { useDeadTasks, useErrorGroup } from '../../api/dead-tasks.js';
import { useWordsOfTasks } from '../../api/named-dead-tasks.js';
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
      {filter.groups !== undefined && (
        <p className="group-search-hint">
          These are the tasks of {filter.groups.split(',').length} selected errors.{' '}
          <Link to="/dlq" search={{ ...search, group: undefined, view: 'tasks' }}>
            Show the tasks of every error
          </Link>
        </p>
      )}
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

const ViewSwitch = ({ search }: { readonly search: DlqSearch }) => {
  const { queue } = search;
  const q = formatFilter(parseFilter(search.q ?? '').filter(isPartOfGroups));
  // Without a named view, a word that names tasks would lead back to their list.
  const ofErrors = useWordsOfTasks(search.q, queue).length > 0 ? 'errors' : undefined;
  // The current view keeps its filter. On the page of an error, it leads to the tasks of every error.
  const kept: DlqSearch =
    search.group === undefined ? search : { ...search, group: undefined, view: 'tasks' };
  const views = [
    { label: 'By error', search: { queue, q, view: ofErrors }, isCurrent: !showsTaskList(search) },
    { label: 'By task', search: { queue, q: search.q, view: 'tasks' }, isCurrent: showsTaskList(search) },
  ] as const;
  return (
    <nav className="view-switch" aria-label="View">
      {views.map((view) => (
        <Link
          key={view.label}
          to="/dlq"
          search={view.isCurrent ? kept : view.search}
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
  const address = route.useSearch();
  const namesTasks = useWordsOfTasks(address.q, address.queue).length > 0;
  const search: DlqSearch =
    namesTasks && address.view === undefined ? { ...address, view: 'tasks' } : address;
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
