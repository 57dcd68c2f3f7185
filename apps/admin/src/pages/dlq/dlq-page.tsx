import { getRouteApi, Link } from '@tanstack/react-router';
import { Page } from '../../components/page.js';
import { type DlqSearch, isNarrowed } from '../../routes/search.js';
import { DeadTaskList } from './dead-tasks-view.js';
import { ErrorGroupHeader, ErrorGroupList } from './error-groups-view.js';
import './dlq.css';

const route = getRouteApi('/console/dlq');

const showsTaskList = (search: DlqSearch): boolean =>
  search.view === 'tasks' || search.group !== undefined || isNarrowed(search);

const exactMatch = { exact: true, explicitUndefined: true } as const;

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

/** The DLQ: its error groups, or its tasks. */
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
      <Page title="Dead letter queue" isFullHeight aside={<ViewSwitch search={search} />}>
        <ErrorGroupList search={search} onChange={show} />
      </Page>
    );
  return (
    <DeadTaskList search={search} onChange={show} aside={<ViewSwitch search={search} />}>
      {search.group !== undefined && <ErrorGroupHeader search={search} />}
    </DeadTaskList>
  );
};
