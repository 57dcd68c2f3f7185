import { NativeSelect } from '@mantine/core';
import type { HeldThread, ThreadSummary } from '@spool/contracts';
import { getRouteApi } from '@tanstack/react-router';
import { z } from 'zod';
import { useHeldThreads, useThreads } from '../../api/threads.js';
import { QueueFilter, TextFilter } from '../../components/filters.js';
import { Member, threadColumn, visibleTask } from '../../components/links.js';
import { Page, PageActions } from '../../components/page.js';
import { StatusBadge } from '../../components/task-status.js';
import { Dash, IsolatedText, UntrustedText } from '../../components/text.js';
import { RelativeTime } from '../../components/time.js';
import type { ThreadsSearch } from '../../routes/search.js';
import { countColumn, timeColumn, type Column } from '../../table/data-table.js';
import { LiveTable } from '../../table/live-table.js';
import { BulkMenu } from '../operations/bulk-menu.js';

const route = getRouteApi('/console/threads');

/** The head, and its scheduled time when no member is running. */
const Head = ({ thread: { head, inProgress } }: { readonly thread: ThreadSummary }) => {
  if (head === null) return <Dash />;
  const task = visibleTask(head);
  return (
    <span className="member">
      <Member member={head} />
      {task !== null && inProgress === null && <RelativeTime at={task.scheduledAt} />}
    </span>
  );
};

const columns: readonly Column<ThreadSummary>[] = [
  threadColumn(),
  countColumn('Tasks', ({ size }) => size, { meaning: 'The tasks of the thread that wait or run.' }),
  timeColumn('Began', ({ since }) => since),
  {
    name: 'In progress',
    width: 190,
    showsOnPhone: false,
    cell: ({ inProgress, hold }) => {
      if (inProgress !== null) return <Member member={inProgress} />;
      return hold === null ? (
        <span className="faint">none</span>
      ) : (
        <StatusBadge status="paused" label="held" />
      );
    },
  },
  {
    name: 'Head',
    meaning: 'The task that is next in the thread.',
    width: 260,
    showsOnPhone: false,
    cell: (thread) => <Head thread={thread} />,
  },
  {
    name: 'Keeps order in',
    width: 140,
    showsOnPhone: false,
    cell: ({ queue }) => (queue === null ? <span className="faint">all queues</span> : <bdi>{queue}</bdi>),
  },
];

const holdColumns: readonly Column<HeldThread>[] = [
  threadColumn(),
  { name: 'Reason', cell: ({ reason }) => <UntrustedText text={reason} /> },
  countColumn('Tasks', ({ size }) => size),
  timeColumn('Hold began', ({ heldAt }) => heldAt),
  { name: 'By', width: 160, showsOnPhone: false, cell: ({ heldBy }) => <IsolatedText text={heldBy} /> },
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

const AllThreads = ({ queue, prefix, sort = 'oldest' }: ThreadsSearch) => (
  <LiveTable
    isFullHeight
    label="Threads"
    columns={columns}
    list={useThreads({ queue, prefix, sort })}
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
    isFiltered={queue !== undefined}
    emptyText="No thread is held. An operator can hold a thread, and a queue can be set to hold a thread when one of its tasks dies."
    onOpen={useOpenThread()}
  />
);

const sortOrder = z.enum(['oldest', 'size']);
const sortOrders = [
  { value: 'oldest', label: 'Oldest first' },
  { value: 'size', label: 'Most tasks first' },
];
const views = [
  { value: 'all', label: 'All threads' },
  { value: 'held', label: 'Held threads' },
];

/** Threads by age or size, or the held ones. */
export const ThreadsPage = () => {
  const search = route.useSearch();
  const { queue, prefix, sort = 'oldest', show } = search;
  const navigate = route.useNavigate();
  const filterBy = (change: Partial<ThreadsSearch>) =>
    void navigate({ search: (before) => ({ ...before, ...change }), replace: true });
  return (
    <Page
      title="Threads"
      isFullHeight
      aside={
        <PageActions>
          <BulkMenu
            actions={show === 'held' ? ['release', 'retry', 'skip', 'drop'] : ['hold']}
            filter={() => ({ queue })}
            disabledReason={
              show === undefined && prefix !== undefined
                ? 'A bulk change cannot select by the beginning of an id.'
                : null
            }
          />
        </PageActions>
      }
    >
      <search className="filters" aria-label="Filter threads">
        <NativeSelect
          label="Show"
          value={show ?? 'all'}
          data={views}
          onChange={(event) => filterBy({ show: event.currentTarget.value === 'held' ? 'held' : undefined })}
        />
        <QueueFilter value={queue} onChange={(value) => filterBy({ queue: value })} />
        {show === undefined && (
          <>
            <TextFilter
              label="Begins with"
              value={prefix}
              onChange={(value) => filterBy({ prefix: value })}
            />
            <NativeSelect
              label="Order"
              value={sort}
              data={sortOrders}
              onChange={(event) => filterBy({ sort: sortOrder.parse(event.currentTarget.value) })}
            />
          </>
        )}
      </search>
      {show === 'held' ? <HeldThreads {...search} /> : <AllThreads {...search} />}
    </Page>
  );
};
