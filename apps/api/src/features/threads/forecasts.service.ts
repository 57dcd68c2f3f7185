import { Injectable } from '@nestjs/common';
import {
  type Forecast,
  type ForecastRequest,
  limits,
  type NextTasks,
  type ThreadForecast,
} from '@spool/contracts';
import { compareFirstRuns, forecastThread, inheritedPriority, type Proposal } from '@spool/thread-engine';
import { predictSideEffects } from '../../core/change/side-effects.js';
import { TaskTransactions } from '../../core/transaction/task-transactions.js';
import type { Reads } from '../../database/long-reads.js';
import type { Sql } from '../../database/pipelined-session.js';
import { type Caller, coversQueue } from '../../shared/caller.js';
import { idsOf } from '../../shared/collections.js';
import { SpoolError, threadNotFound } from '../../shared/spool-error.js';
import { isoTime } from '../../shared/time.js';
import { selectDeadTasks } from '../../store/dead-tasks/dead-task-search.js';
import {
  findVisibleQueue,
  type QueueRecord,
  readQueues,
  threadScopeNamed,
  threadScopeOf,
  visibleQueueIds,
} from '../../store/queues/queues.js';
import { threadKeysOf } from '../../store/threads/thread-scopes.js';
import { readClock } from '../../store/sql/clock.js';
import { searchTasks } from '../../store/search/task-search.js';
import {
  readTask,
  selectLiveTasks,
  selectThreadMembers,
  type TaskRecord,
} from '../../store/tasks/task-views.js';
import { type HoldRecord, readHolds } from '../../store/threads/thread-holds.js';
import { readFirstTokens } from '../../store/dead-tasks/first-runs.js';
import { hasMemberIn } from '../../store/threads/thread-views.js';
import { readThreads, threadKeyOf, type ThreadRecord } from '../../store/threads/threads.js';
import { playDequeue, readNextTasks, type Snapshot } from './next-tasks.js';

const most = limits.lookAheadTasks;

/**
 * Predicts what runs next and what a change would do. Each forecast reads one snapshot, and locks and writes nothing.
 */
@Injectable()
export class ForecastsService {
  constructor(private readonly transactions: TaskTransactions) {}

  /**
   * Returns the tasks that a queue would hand out next, and the first tasks that must wait. Throws `queue_not_found`.
   */
  next(queueName: string, limit: number, caller: Caller, reads: Reads): Promise<NextTasks> {
    return reads.readSnapshot(async (sql) =>
      readNextTasks(
        { sql, cache: this.transactions.cache },
        await findVisibleQueue(sql, caller, queueName),
        limit,
      ),
    );
  }

  /** The effect that a change would have now. Throws `queue_not_found`, `thread_not_found`, `conflict`. */
  forecast(request: ForecastRequest, caller: Caller, reads: Reads): Promise<Forecast> {
    return reads.readSnapshot(async (sql) => {
      const nowMs = await readClock(sql);
      const { tasks, threads, complete } = await select(sql, request, caller);
      const copies = await copyThreads(sql, threads);
      return {
        action: request.action,
        takenAt: isoTime(nowMs),
        taskIds: idsOf(tasks),
        complete,
        threads: copies.map((copy) => playThread(copy, proposalOf(request, copy), nowMs, caller)),
        queues: [
          ...(await playLimits({ sql, cache: this.transactions.cache }, request, caller)),
          ...(await playPriority({ sql, cache: this.transactions.cache }, request, tasks, copies)),
        ],
        sideEffects: await sideEffectsOf(sql, request, tasks, caller),
      };
    });
  }
}

const sideEffectsOf = async (
  sql: Sql,
  { action, scheduledAt }: ForecastRequest,
  tasks: readonly TaskRecord[],
  caller: Caller,
): Promise<Forecast['sideEffects']> => {
  if (action === 'limits' || action === 'priority' || tasks.length === 0) return undefined;
  // A forecast's `delete` applies to live tasks. The equivalent bulk action is `purge`.
  return await predictSideEffects(
    sql,
    {
      action: action === 'delete' ? 'purge' : action,
      scheduledAt,
      coveredQueueIds: await visibleQueueIds(sql, caller, undefined),
    },
    { taskIds: idsOf(tasks) },
  );
};

/** A thread that the request affects, and the selected tasks in that thread. */
interface SelectedThread extends Pick<ThreadForecast, 'threadId' | 'queue'> {
  readonly key: string;
  readonly tasks: readonly TaskRecord[];
}

interface Selection {
  readonly tasks: readonly TaskRecord[];
  readonly threads: readonly SelectedThread[];
  readonly complete: boolean;
}

const select = async (sql: Sql, request: ForecastRequest, caller: Caller): Promise<Selection> => {
  const { action, threadId } = request;
  if (action === 'limits') return { tasks: [], threads: [], complete: true };
  const isAboutTasks = ['restart', 'delete', 'reschedule', 'priority'].includes(action);
  if (!isAboutTasks && threadId !== undefined)
    return await selectThread(sql, { ...request, threadId }, caller);
  const { found, isSearched } = await findTasks(sql, request, caller);
  const tasks = found.slice(0, most);
  const queues = await readQueues(
    sql,
    tasks.map(({ queueId }) => queueId),
  );
  // Compute each thread key from the queue's current `threadScope`, because a restarted task would join that thread.
  const members = (action === 'restart' ? await inOrderOfFirstRuns(sql, tasks) : tasks).flatMap((task) => {
    const queue = queues.get(task.queueId);
    if (task.threadId === null || queue === undefined) return [];
    const scope = threadScopeOf(queue);
    return {
      task,
      key: threadKeyOf(scope, task.threadId),
      threadId: task.threadId,
      queue: scope === 0 ? null : queue.name,
    };
  });
  const threads = [...Map.groupBy(members, ({ key }) => key).values()].flatMap((ofThread) =>
    ofThread[0] === undefined ? [] : { ...ofThread[0], tasks: ofThread.map(({ task }) => task) },
  );
  return { tasks, threads, complete: isSearched && found.length <= most };
};

const inOrderOfFirstRuns = async (sql: Sql, dead: readonly TaskRecord[]): Promise<TaskRecord[]> => {
  const tokens = await readFirstTokens(sql, idsOf(dead));
  return dead.map((task) => ({ firstToken: tokens.get(task.id) ?? null, ...task })).sort(compareFirstRuns);
};

/** Finds the tasks that the request's action applies to. `isSearched` is false if a slow search ended early. */
const findTasks = async (sql: Sql, request: ForecastRequest, caller: Caller) => {
  const { action } = request;
  const {
    ids = request.ids,
    queue = request.queue,
    threadId = request.threadId,
    ...filters
  } = request.filter ?? {};
  const selection = {
    ...filters,
    queueIds: await visibleQueueIds(sql, caller, queue),
    threadKeys: threadId === undefined ? null : await threadKeysOf(sql, threadId),
    rows: most + 1,
  };
  if (action === 'restart') {
    const { rows, searchedUpTo } = await selectDeadTasks(sql, { ...selection, ids, before: null });
    return { found: rows, isSearched: searchedUpTo === null };
  }
  if (ids === undefined) {
    const { rows, searchedDownTo } = await searchTasks(sql, {
      ...selection,
      state: 'ENQUEUED',
      belowId: null,
    });
    return { found: rows, isSearched: searchedDownTo === null };
  }
  const needsEnqueued = action === 'reschedule' || action === 'priority';
  const found = (await selectLiveTasks(sql, ids)).filter(
    (task) => coversQueue(caller, task.queue) && (task.lease === null || !needsEnqueued),
  );
  return { found, isSearched: true };
};

/** Selects one thread. For a retry, a skip or a drop, the dead task that holds the thread is selected too. */
const selectThread = async (
  sql: Sql,
  { action, threadId, queue }: ForecastRequest & { readonly threadId: string },
  caller: Caller,
): Promise<Selection> => {
  const scope = await threadScopeNamed(sql, caller, queue);
  const key = threadKeyOf(scope, threadId);
  const covered = await visibleQueueIds(sql, caller, undefined);
  const hold = (await readHolds(sql, [key])).get(key);
  const coversHold = hold !== undefined && (covered?.includes(hold.queueId) ?? true);
  if (scope === 0 && !coversHold && !(await hasMemberIn(sql, key, covered))) throw threadNotFound(threadId);
  const tasks: TaskRecord[] = [];
  if (action !== 'hold' && action !== 'release') {
    if (!coversHold || hold.deadTaskId === null)
      throw new SpoolError(
        'conflict',
        `Thread "${threadId}" is not held by a dead task${covered === null ? '' : ' of your queues'}.`,
      );
    const dead = await readTask(sql, hold.deadTaskId);
    if (dead?.state === 'DEAD') tasks.push(dead);
    else if (action === 'retry')
      throw new SpoolError('conflict', `Task ${hold.deadTaskId} is not in the DLQ, so it cannot be retried.`);
  }
  return {
    tasks,
    threads: [{ key, threadId, queue: scope === 0 ? null : (queue ?? null), tasks }],
    complete: true,
  };
};

/** A partial copy of a thread to simulate on. It has the current task, the selected tasks and the first few others. */
interface CopiedThread extends SelectedThread {
  readonly row: ThreadRecord | undefined;
  readonly hold: HoldRecord | undefined;
  readonly members: readonly TaskRecord[];
}

const copyThreads = async (sql: Sql, threads: readonly SelectedThread[]): Promise<CopiedThread[]> => {
  const keys = threads.map(({ key }) => key);
  const [rows, holds] = await Promise.all([readThreads(sql, keys), readHolds(sql, keys)]);
  const current = await selectLiveTasks(
    sql,
    [...rows.values()].flatMap(({ currentId }) => currentId ?? []),
  );
  return await Promise.all(
    threads.map(async (thread) => {
      const { key, tasks } = thread;
      const first = await selectThreadMembers(sql, {
        threadKey: key,
        afterMs: 0,
        afterId: '0',
        rows: most + tasks.length,
      });
      const live = [...first, ...current, ...tasks].filter(
        ({ threadKey, state }) => threadKey === key && state !== 'DEAD',
      );
      const members = [...new Map(live.map((task) => [task.id, task])).values()];
      return { ...thread, row: rows.get(key), hold: holds.get(key), members };
    }),
  );
};

const proposalOf = ({ action, scheduledAt }: ForecastRequest, { tasks }: SelectedThread): Proposal => {
  switch (action) {
    case 'restart':
      return { kind: 'restart', tasks, requestedAtMs: scheduledAt ?? null };
    case 'retry':
      return { kind: 'restart', tasks, requestedAtMs: null };
    case 'reschedule':
      return { kind: 'reschedule', tasks, scheduledAtMs: scheduledAt ?? 0 };
    case 'delete':
      return { kind: 'delete', tasks };
    case 'hold':
      return { kind: 'hold' };
    case 'release':
    case 'skip':
    case 'drop':
      return { kind: 'release' };
    case 'priority':
    case 'limits':
      return { kind: 'nothing' };
  }
};

const playThread = (
  { threadId, queue, row, hold, members, tasks }: CopiedThread,
  proposal: Proposal,
  nowMs: number,
  caller: Caller,
): ThreadForecast => {
  const copy = {
    members,
    currentId: row?.currentId ?? null,
    isInProgress: members.some(({ lease }) => lease !== null),
    isPinned: row?.isPinned ?? false,
    isHeld: hold !== undefined,
    deadTaskId: hold?.deadTaskId ?? null,
  };
  const { before, after, isHeld, overtakes } = forecastThread(copy, proposal, nowMs);
  const hidden = new Set(idsOf(members.filter((member) => !coversQueue(caller, member.queue))));
  const shown = (ids: readonly string[]): string[] => ids.filter((id) => !hidden.has(id));
  const listed = new Set(shown([...before, ...after]));
  const types = [...members, ...tasks].flatMap(({ id, type }) =>
    type !== null && listed.has(id) ? [[id, type] as const] : [],
  );
  return {
    threadId,
    queue,
    types: types.length === 0 ? undefined : Object.fromEntries(types),
    before: shown(before),
    after: shown(after),
    heldBefore: copy.isHeld,
    heldAfter: isHeld,
    overtakes: overtakes
      .map(({ taskId, passes }) => ({ taskId, passes: shown(passes) }))
      .filter(({ taskId, passes }) => !hidden.has(taskId) && passes.length > 0),
    omitted: (row?.size ?? 0) - shown(before).length,
  };
};

const compareDequeues = async (
  snapshot: Snapshot,
  before: QueueRecord,
  after: QueueRecord,
  changed: readonly TaskRecord[],
) => ({
  queue: before.name,
  before: idsOf((await playDequeue(snapshot, before, most)).allowed),
  after: idsOf((await playDequeue(snapshot, after, most, changed)).allowed),
});

const playLimits = async (
  snapshot: Snapshot,
  request: ForecastRequest,
  caller: Caller,
): Promise<Forecast['queues']> => {
  if (request.action !== 'limits') return [];
  const queue = await findVisibleQueue(snapshot.sql, caller, request.queue ?? '');
  const configuration = { ...queue.configuration, limits: request.limits ?? {} };
  return [await compareDequeues(snapshot, queue, Object.assign({}, queue, { configuration }), [])];
};

/** Predicts how a new priority reorders the ready tasks, including the heads that inherit it (R20, R21). */
const playPriority = async (
  snapshot: Snapshot,
  { action, priority }: ForecastRequest,
  tasks: readonly TaskRecord[],
  copies: readonly CopiedThread[],
): Promise<Forecast['queues']> => {
  if (action !== 'priority' || priority === undefined) return [];
  const ids = new Set(idsOf(tasks));
  const changed = [...tasks, ...copies.flatMap(({ members }) => members)].map((task) =>
    ids.has(task.id) ? { ...task, priority } : task,
  );
  const threads = Map.groupBy(changed, ({ threadKey }) => threadKey);
  const queues = await readQueues(
    snapshot.sql,
    tasks.map(({ queueId }) => queueId),
  );
  return await Promise.all(
    [...queues.values()].map((queue) => {
      const ready = changed.filter(({ queueId, phase }) => queueId === queue.id && phase === 'ready');
      const lenders = ({ threadKey }: TaskRecord) =>
        queue.configuration.inheritPriority && threadKey !== null ? (threads.get(threadKey) ?? []) : [];
      return compareDequeues(
        snapshot,
        queue,
        queue,
        ready.map((task) => ({ ...task, readyPriority: inheritedPriority(task, lenders(task)) })),
      );
    }),
  );
};
