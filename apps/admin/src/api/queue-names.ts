/** What the console knows of all queues at once: their names, and the sums of their counts. */
import type { Page, Queue, QueueNameList } from '@spool/contracts';
import { useQuery, useQueryClient, type QueryClient } from '@tanstack/react-query';
import { useMemo } from 'react';
import { client } from './client.js';
import { useLive, type LiveScope } from './live/live-updates.js';
import { maxQueues } from './queues.js';

const namesKey = ['queues', 'names'];
const firstPageKey = ['queues', 'first'];

/** The names of a page that has all queues. */
const namesOf = ({ items }: Page<Queue>): QueueNameList => ({
  items: items.map(({ name, threadScope }) => ({ name, threadScope })),
  dead: items.reduce((sum, { counts }) => sum + counts.dead, 0),
});

const exceedsPage = (names: QueueNameList | undefined): boolean =>
  names !== undefined && names.items.length > maxQueues;

/** Whether the screen shows a page with all queues. That page then keeps the names current, without a second read. */
const showsAllQueues = (queryClient: QueryClient): boolean => {
  const query = queryClient.getQueryCache().find<Page<Queue>>({ queryKey: firstPageKey, type: 'active' });
  return query?.state.data?.nextCursor === null;
};

/** The service sums the counters of every queue for the names, so many queues are read less often. */
const manyQueuesIntervalMs = 5_000;

const useNames = (changes: LiveScope['changes']) => {
  const queryClient = useQueryClient();
  const known = queryClient.getQueryData<QueueNameList>(namesKey);
  return useQuery({
    queryKey: namesKey,
    queryFn: ({ signal }) => client.queues.names({ signal }),
    enabled: () => !showsAllQueues(queryClient),
    meta: { changes, minIntervalMs: exceedsPage(known) ? manyQueuesIntervalMs : 0 },
  });
};

/** The names and thread scopes of the queues. */
export const useNamedQueues = () => useNames(['queues']);

/** The names of the queues; none while they are unknown. */
export const useQueueNames = (): readonly string[] => {
  const items = useNamedQueues().data?.items;
  return useMemo(() => items?.map(({ name }) => name) ?? [], [items]);
};

/** Whether there may be queues that {@link useQueueNames} lacks. */
export const useLacksQueueNames = (): boolean => useNamedQueues().data === undefined;

/** The number of dead tasks in all queues; undefined while it loads. */
export const useDeadCount = (): number | undefined => useNames(['dead-tasks']).data?.dead;

/** The first page of the queues with their counts. It is not read once the names show that it would lack queues. */
export const useFirstQueues = () => {
  const queryClient = useQueryClient();
  const hasMany = exceedsPage(useNamedQueues().data);
  const query = useQuery({
    queryKey: firstPageKey,
    queryFn: async ({ signal }) => {
      const page = await client.queues.list({ limit: maxQueues }, { signal });
      if (page.nextCursor === null) queryClient.setQueryData(namesKey, namesOf(page));
      return page;
    },
    enabled: !hasMany,
    meta: { changes: ['queues', 'tasks', 'dead-tasks'] },
  });
  return { query, hasMore: hasMany || typeof query.data?.nextCursor === 'string' };
};

/** The service keeps the totals for some seconds, so the read after an event may not have its change yet. */
const totalsIntervalMs = 4_000;

/** The sums of the counts of all queues, read only while `isWanted`. */
export const useQueueTotals = (isWanted: boolean) =>
  useQuery({
    queryKey: ['queues', 'totals'],
    queryFn: ({ signal }) => client.queues.totals({ signal }),
    enabled: isWanted,
    refetchInterval: useLive().state === 'live' && totalsIntervalMs,
    meta: { changes: ['queues', 'tasks', 'dead-tasks'], minIntervalMs: 3_000 },
  });
