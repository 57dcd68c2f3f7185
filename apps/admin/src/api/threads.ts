import { SpoolProblem, type BodyOf } from '@spool/client';
import {
  type DeathHold,
  type Resolution,
  type routes,
  type TaskSummary,
  type ThreadHold,
  type ThreadMember,
  type ThreadStripPage,
  type ThreadStripQuery,
  type ThreadSummary,
} from '@spool/contracts';
import { useInfiniteQuery, useQuery, type InfiniteData } from '@tanstack/react-query';
import { client, idOf, useChange, useRead, type Reasoned } from './client.js';
import { threadScopes } from './earlier-dead.js';
import { pageSize, useLiveList } from './live/live-list.js';
import type { LiveScope } from './live/live-updates.js';

interface ThreadFilter {
  readonly queue: string | undefined;
  readonly prefix: string | undefined;
}

/** Identifies a thread; `queue` when the thread is scoped to that queue. */
export interface ThreadKey {
  readonly threadId: string;
  readonly queue: string | undefined;
}

export const keyOfThread = ({ queue, threadId }: Pick<ThreadSummary, 'queue' | 'threadId'>): string =>
  `${queue ?? ''} ${threadId}`;

const membersAndPauses: LiveScope = { changes: ['tasks', 'queues'] };
/** A hold also says whether its dead task is gone. */
export const membersAndHolds: LiveScope = { changes: ['tasks', 'queues', 'dead-tasks'] };

/** Threads, those with the most tasks first. */
export const useLargestThreads = (filter: ThreadFilter) =>
  useLiveList(
    ['threads', 'list', filter],
    (page, options) => client.threads.list({ ...filter, ...page, sort: 'size' }, options),
    keyOfThread,
    membersAndPauses,
  );

const stripScope: LiveScope = { ...membersAndHolds, minIntervalMs: 2_000 };

const stripPagesOf = ({ pages }: InfiniteData<ThreadStripPage>) => ({
  pages: pages.map(({ items }) => items),
  stuck: pages[0]?.stuck,
  running: pages[0]?.running,
});

/** Strips in pages, stuck threads first. A refresh reads each loaded page again. */
export const useThreadStrips = (query: Partial<Omit<ThreadStripQuery, 'cursor'>>) =>
  useInfiniteQuery({
    queryKey: ['threads', 'strips', query],
    queryFn: ({ pageParam, signal }) => client.threads.strips({ ...query, cursor: pageParam }, { signal }),
    initialPageParam: undefined as string | undefined,
    getNextPageParam: ({ nextCursor }) => nextCursor ?? undefined,
    select: stripPagesOf,
    meta: { ...stripScope },
  });

/** The strip of one thread. It also has the task of `taskId`, however far from the front. */
export const useThreadStrip = ({ threadId, queue }: ThreadKey, taskId?: string) =>
  useRead(
    ['threads', 'strip', threadId, queue, taskId],
    (options) => client.threads.strip(threadId, { queue, taskId }, options),
    membersAndHolds,
  );

export const isThreadNotFound = (error: Error | null): boolean =>
  error instanceof SpoolProblem && error.code === 'thread_not_found';

/** A thread: its running member, its head and what runs next. */
export const useThread = ({ threadId, queue }: ThreadKey) =>
  useRead(
    ['threads', 'detail', threadId, queue],
    (options) => client.threads.get(threadId, { queue }, options),
    membersAndHolds,
  );

/** Held threads, those of dead tasks first. */
export const useHeldThreads = (queue: string | undefined) =>
  useLiveList(
    ['threads', 'held', queue],
    (page, options) => client.threads.holds({ queue, sort: 'deaths-first', ...page }, options),
    keyOfThread,
    membersAndPauses,
  );

/** Holds a thread. */
export const useHold = ({ threadId, queue }: ThreadKey) =>
  useChange((request: BodyOf<typeof routes.holdThread>) =>
    client.threads.hold(threadId, { queue, ...request }),
  );

/** The hold that the operator saw: that of a dead task, or one that somebody placed. */
export type SeenHold = ThreadHold | { readonly deadTaskId: string };

/** Ends a hold: by a release, or by a decision about the dead task. Spool refuses to end any other hold. */
export const useEndHold = ({ threadId, queue }: ThreadKey, hold: SeenHold) =>
  useChange(({ action, ...reason }: Reasoned & { readonly action: Resolution | 'release' }) =>
    action === 'release'
      ? client.threads.release(threadId, { queue, heldAt: 'heldAt' in hold ? hold.heldAt : null, ...reason })
      : client.threads.resolve(threadId, { queue, action, deadTaskId: hold.deadTaskId, ...reason }),
  );

/** A dead task that holds its thread. */
export interface HoldingTask {
  readonly id: string;
  readonly holds: DeathHold;
}

/** Deletes a few dead tasks and ends the holds of their threads (R23). */
export const useDropTasks = () =>
  useChange(async ({ tasks, ...reason }: Reasoned & { readonly tasks: readonly HoldingTask[] }) => {
    for (const { id, holds } of tasks)
      await client.threads.resolve(holds.threadId, {
        queue: holds.queue ?? undefined,
        action: 'drop',
        deadTaskId: id,
        ...reason,
      });
  });

/** The effect that a change would have at one moment. */
export const useForecast = (request: BodyOf<typeof routes.forecast>) =>
  useQuery({
    queryKey: ['threads', 'forecast', request],
    queryFn: ({ signal }) => client.threads.forecast(request, { signal }),
    gcTime: 0,
    meta: { isLive: false },
  });

/** A member with its key. A hidden member has no id, so its key is its position. */
export interface MemberRow {
  readonly member: ThreadMember;
  readonly key: string;
}

const keyOfMember = ({ key }: MemberRow): string => key;

/** The members of a thread, in running order. */
export const useMembers = ({ threadId, queue }: ThreadKey) =>
  useLiveList(
    ['threads', 'members', threadId, queue],
    async (page, options) => {
      const found = await client.threads.members(threadId, { queue, ...page }, options);
      const items = found.items.map((member, index): MemberRow => ({
        member,
        key: 'hidden' in member ? `hidden ${page.cursor ?? ''} ${index}` : member.id,
      }));
      return { ...found, items };
    },
    keyOfMember,
    membersAndPauses,
  );

/** Every change of any task would read the list again, although finished tasks seldom change. */
const keptTasksRefreshMs = 15_000;

/**
 * The tasks that are kept of a thread, in any state, newest first. `isOfThread` tells them from the tasks of other
 * threads with the same id.
 */
export const useKeptTasks = ({ threadId, queue }: ThreadKey, isOfThread: (task: TaskSummary) => boolean) =>
  useLiveList(
    ['threads', 'kept', threadId, queue],
    async (page, options) => {
      const found = await client.tasks.list({ threadId, ...page }, options);
      return { ...found, items: found.items.filter(isOfThread) };
    },
    idOf,
    { changes: ['tasks', 'dead-tasks'], minIntervalMs: keptTasksRefreshMs },
  );

/** The newest dead tasks of a thread, in the order in which a restart would run them. */
export const useThreadDeadTasks = ({ threadId, queue }: ThreadKey, isEnabled: boolean) =>
  useQuery({
    queryKey: ['threads', 'dead', threadId, queue],
    enabled: isEnabled,
    meta: { changes: ['dead-tasks'] },
    queryFn: async ({ signal }) => {
      // The filter by id also finds the threads of that id in queues with their own scope.
      const scopeOf = threadScopes();
      const scope = queue === undefined ? null : await scopeOf(queue);
      const { items } = await client.deadTasks.list(
        { threadId, queue: scope ?? undefined, limit: pageSize },
        { signal },
      );
      const dead: typeof items = [];
      for (const task of items) if ((await scopeOf(task.queue)) === scope) dead.push(task);
      if (dead.length < 2) return dead;
      const { threads, taskIds } = await client.threads.forecast(
        { action: 'restart', ids: dead.map(idOf) },
        { signal },
      );
      const order = [...threads.flatMap(({ after }) => after), ...taskIds];
      return dead.toSorted((left, right) => order.indexOf(left.id) - order.indexOf(right.id));
    },
  });
