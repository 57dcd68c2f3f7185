import { Button } from '@mantine/core';
import {
  describeCaller,
  formatCount,
  type HeldThread,
  limits,
  type ThreadStripPage,
  type ThreadSummary,
} from '@spool/contracts';
import { getRouteApi } from '@tanstack/react-router';
import { useExactText } from '../../api/exact-names.js';
import { useHeldThreads, useLargestThreads, useThreadStrips } from '../../api/threads.js';
import { scopedThreadColumn } from '../../features/addresses/links.js';
import type { ThreadsSearch } from '../../features/addresses/search.js';
import { ErrorCause, errorColumnOf } from '../../features/errors/error-cause.js';
import { BulkMenu } from '../../features/operations/bulk-menu.js';
import { QueueFilter } from '../../features/queues/queue-filter.js';
import { LiveTable } from '../../features/reads/live-table.js';
import { ErrorNotice, FactSkeletons, StaleNotice } from '../../features/reads/query-result.js';
import { StripList } from '../../features/threads/strip-list.js';
import { ThreadMeaning } from '../../features/threads/thread-meaning.js';
import { TextFilter } from '../../ui/forms/filters.js';
import { Page, PageActions } from '../../ui/page/page.js';
import { ageColumn, countColumn, timeColumn, type Column } from '../../ui/tables/columns.js';
import { Dash, IsolatedText, UntrustedText } from '../../ui/text/text.js';
import { RelativeTime } from '../../ui/time/time.js';
import '../../features/threads/thread.css';

const route = getRouteApi('/console/threads');

const columns: readonly Column<ThreadSummary>[] = [
  scopedThreadColumn({ hasOwnLineOnPhone: true }),
  countColumn('Tasks', ({ size }) => size, { meaning: 'The tasks of the thread that wait or run.' }),
  timeColumn('Began', ({ since }) => since),
];

const HoldReason = ({ hold: { reason, deadTaskId, rootCause, headline } }: { readonly hold: HeldThread }) => {
  if (deadTaskId === undefined) return <UntrustedText text={reason} />;
  if (rootCause === undefined) return `Task ${deadTaskId} died`;
  return (
    <>
      Task {deadTaskId} died:{' '}
      <ErrorCause inline error={rootCause} rootCause={rootCause} headline={headline} />
    </>
  );
};

const holdColumns: readonly Column<HeldThread>[] = [
  scopedThreadColumn(),
  errorColumnOf((hold) => <HoldReason hold={hold} />, { name: 'Reason' }),
  countColumn('Tasks', ({ size }) => size, { width: 56 }),
  ageColumn('Hold began', ({ heldAt }) => heldAt),
  {
    name: 'By',
    width: 120,
    showsOnPhone: false,
    cell: ({ heldBy, heldByName }) => <IsolatedText text={describeCaller(heldBy, heldByName)} />,
  },
  {
    name: 'Ends',
    width: 120,
    showsOnPhone: false,
    cell: ({ until }) => (until === null ? <Dash /> : <RelativeTime at={until} />),
  },
];

const useOpenThread = () => {
  const navigate = route.useNavigate();
  return ({ threadId, queue }: HeldThread | ThreadSummary) =>
    void navigate({ to: '/threads/line', search: { threadId, queue: queue ?? undefined } });
};

const LargestThreads = ({ queue, prefix }: ThreadsSearch) => (
  <LiveTable
    isFullHeight
    label="Threads"
    columns={columns}
    list={useLargestThreads({ queue, prefix })}
    isFiltered={queue !== undefined || prefix !== undefined}
    emptyText="A thread is listed while at least one task with its threadId is waiting or running."
    onOpen={useOpenThread()}
  />
);

const HeldThreads = ({ queue }: ThreadsSearch) => (
  <LiveTable
    isFullHeight
    label="Held threads"
    columns={holdColumns}
    list={useHeldThreads(queue)}
    emptyText={
      queue === undefined
        ? 'No thread is held. An operator can hold a thread, and a queue can be set to hold a thread when one of its tasks dies.'
        : `No hold belongs to ${queue}. Threads that another queue holds are under Stuck.`
    }
    onOpen={useOpenThread()}
  />
);

const views = ['active', 'stuck', 'running', 'held', 'all', 'largest'] as const;
type View = (typeof views)[number];

/** Without `show`, an order or a prefix searches all threads, as the palette expects. */
const viewOf = ({ show, sort, prefix }: ThreadsSearch): View => {
  if (show !== undefined) return show;
  if (sort === 'size') return 'largest';
  return sort === undefined && prefix === undefined ? 'active' : 'all';
};

const searchOf = (view: View): ThreadsSearch =>
  view === 'largest' ? { show: undefined, sort: 'size' } : { show: view, sort: undefined };

const emptyTexts = {
  active: 'No thread is running or stuck. Threads whose tasks are due later are under All.',
  stuck: 'No thread is stuck.',
  running: 'No thread is running.',
  all: 'No thread has a waiting or running task.',
};

interface StripsProps {
  readonly query: ReturnType<typeof useThreadStrips>;
  readonly emptyText: string;
  readonly view: View;
}

const Strips = ({ query, emptyText, view }: StripsProps) => {
  const { data, error, hasNextPage } = query;
  const retry = () => void query.refetch();
  if (data === undefined)
    return error === null ? <FactSkeletons /> : <ErrorNotice error={error} onRetry={retry} />;
  const isSample = (['stuck', 'running'] as const).some(
    (part) => (view === 'active' || view === part) && data[part]?.isAtLeast === true,
  );
  return (
    <>
      {error !== null && <StaleNotice error={error} onRetry={retry} since={query.dataUpdatedAt} />}
      <div className="thread-list">
        <StripList pages={data.pages} emptyText={hasNextPage ? 'No match so far.' : emptyText} />
        {!hasNextPage && isSample && (
          <p className="faint section-text">
            The list ends here, but Spool has looked only at a sample of the threads. To find the others,
            choose a queue, enter the beginning of an id, or open All.
          </p>
        )}
        {hasNextPage && (
          <Button
            variant="default"
            loading={query.isFetchingNextPage}
            onClick={() => void query.fetchNextPage()}
          >
            Load more
          </Button>
        )}
      </div>
    </>
  );
};

const TabCount = ({ of }: { readonly of: ThreadStripPage['stuck'] | undefined }) => (
  <span className="tab-count">{of && `${formatCount(of.count)}${of.isAtLeast ? '+' : ''}`}</span>
);

interface ViewTabsProps {
  readonly view: View;
  readonly counts: StripsProps['query']['data'];
  readonly onChange: (view: View) => void;
}

const ViewTabs = ({ view, counts, onChange }: ViewTabsProps) => (
  <fieldset className="thread-views" aria-label="Show">
    {views.map((name) => (
      <button key={name} type="button" aria-pressed={name === view} onClick={() => onChange(name)}>
        {name.charAt(0).toUpperCase() + name.slice(1)}{' '}
        {(name === 'stuck' || name === 'running') && <TabCount of={counts?.[name]} />}
      </button>
    ))}
  </fieldset>
);

const bulkRefusal = (view: View, prefix: string | undefined): string | null => {
  if (['active', 'stuck', 'running'].includes(view))
    return `A bulk change cannot select the ${view} threads. Switch to All.`;
  return prefix === undefined ? null : 'A bulk change cannot select by the beginning of an id.';
};

/** Threads as strips, stuck threads first; or the held or the largest threads as a table. */
export const ThreadsPage = () => {
  const search = route.useSearch();
  const { queue } = search;
  const view = viewOf(search);
  // Held has no field for the prefix. The address keeps the prefix for the other tabs.
  const prefix = useExactText(view === 'held' ? undefined : search.prefix).text || undefined;
  const isTable = view === 'held' || view === 'largest';
  // The tabs show the counts of this response also above a table.
  const filter = isTable ? { queue, prefix, limit: 1 } : { queue, prefix, show: view, limit: limits.strips };
  const strips = useThreadStrips(filter);
  const navigate = route.useNavigate();
  const change = (to: ThreadsSearch) =>
    void navigate({ search: (before) => ({ ...before, ...searchOf(view), ...to }), replace: true });
  const isFiltered = queue !== undefined || prefix !== undefined;
  return (
    <Page
      title="Threads"
      isFullHeight={isTable}
      aside={
        <PageActions>
          <BulkMenu
            actions={view === 'held' ? ['release', 'retry', 'skip', 'drop'] : ['hold']}
            filter={() => ({ queue })}
            disabledReason={bulkRefusal(view, prefix)}
          />
        </PageActions>
      }
    >
      <ThreadMeaning />
      <div className="thread-controls">
        <ViewTabs view={view} counts={strips.data} onChange={(next) => change(searchOf(next))} />
        <search className="filters" aria-label="Filter threads">
          {view !== 'held' && (
            <TextFilter
              label="Begins with"
              keepsSpaces
              value={search.prefix}
              onChange={(value) => change({ prefix: value })}
            />
          )}
          <QueueFilter value={queue} onChange={(value) => change({ queue: value })} />
        </search>
      </div>
      {view === 'held' && <HeldThreads {...search} />}
      {view === 'largest' && <LargestThreads {...search} prefix={prefix} />}
      {!isTable && (
        <Strips
          key={JSON.stringify(filter)}
          query={strips}
          view={view}
          emptyText={
            isFiltered ? `No thread matches${view === 'all' ? '' : ' here. Try All'}.` : emptyTexts[view]
          }
        />
      )}
    </Page>
  );
};
