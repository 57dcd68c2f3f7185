import { Injectable } from '@nestjs/common';
import {
  type HistoryByThreadQuery,
  limits,
  type MemberByThreadQuery,
  type Page,
  type Thread,
  type ThreadHistory,
  type ThreadMember,
  type ThreadQuery,
  type ThreadRun,
  type ThreadSummary,
} from '@spool/contracts';
import { decideFailure, earliestArrival, type Overtake, overtakeOf, type Turn } from '@spool/thread-engine';
import { ScanPacer } from '../../core/scan-pacer.js';
import type { Reads } from '../../database/long-reads.js';
import type { Sql } from '../../database/pipelined-session.js';
import { unlessKeyPaused } from '../../core/limit-causes.js';
import { toHoldResponse, toNextStepResponse, toTaskSummaryResponse } from '../../http/task-presenter.js';
import type { ListedCause } from '../../shared/attempt-summary.js';
import { type Caller, coversQueue } from '../../shared/caller.js';
import { Cursors, hexValue, idValue, numberValue, timeValue } from '../../shared/cursor.js';
import { listedCauseOf } from '../../shared/listed-cause.js';
import { threadNotFound } from '../../shared/spool-error.js';
import { isoTime, isoTimeOrNull } from '../../shared/time.js';
import { readRootCauses } from '../../store/tasks/root-causes.js';
import { readGoneDeadTasks } from '../../store/threads/death-holds.js';
import {
  listQueues,
  type QueueRecord,
  readQueues,
  threadScopeNamed,
  visibleQueueIds,
} from '../../store/queues/queues.js';
import { readClock } from '../../store/sql/clock.js';
import { selectThreadMembers, type TaskRecord } from '../../store/tasks/task-views.js';
import { readOwnBackoff } from '../../store/tasks/tasks.js';
import {
  latestRun,
  readTasksOfRuns,
  readRunning,
  type RunPosition,
  selectThreadRuns,
  type ThreadRunRecord,
} from '../../store/threads/thread-runs.js';
import { readThreadParts } from '../../store/threads/thread-scopes.js';
import {
  countDeadOfThread,
  hasMemberIn,
  readThread,
  searchThreads,
  type ThreadView,
} from '../../store/threads/thread-views.js';
import { threadKeyOf } from '../../store/threads/threads.js';

/** Reads threads, their members and their history. */
@Injectable()
export class ThreadsService {
  constructor(
    private readonly cursors: Cursors,
    private readonly pacer: ScanPacer,
  ) {}

  /** Returns a page of the threads that have a task in a queue that the caller may read. Throws `queue_not_found`. */
  list(query: ThreadQuery, caller: Caller, reads: Reads): Promise<Page<ThreadSummary>> {
    const page = this.cursors.page('threads', query, [timeValue, hexValue]);
    const search = reads.readSnapshot(async (sql) => {
      const { threads, searchedTo } = await searchThreads(sql, {
        sort: query.sort,
        threadId: query.threadId ?? null,
        prefix: query.prefix ?? null,
        queueIds: await visibleQueueIds(sql, caller, query.queue),
        after: page.after,
        rows: page.rows,
      });
      const related = await readRelated(sql, threads);
      const queueIds = await visibleQueueIds(sql, caller, undefined);
      return page.of(
        threads,
        (thread) => toThreadSummaryResponse(thread, related, caller, queueIds),
        ({ size, createdAtMs, key }) => [query.sort === 'size' ? size : createdAtMs, key],
        searchedTo,
      );
    });
    return this.pacer.pace(query, search);
  }

  /**
   * Returns a thread, if the caller may read at least one of its tasks. Throws `thread_not_found`, `queue_not_found`.
   */
  get(threadId: string, queueName: string | undefined, caller: Caller, reads: Reads): Promise<Thread> {
    return reads.readSnapshot(async (sql) => {
      const scope = await threadScopeNamed(sql, caller, queueName);
      const key = threadKeyOf(scope, threadId);
      const queueIds = await visibleQueueIds(sql, caller, undefined);
      const thread = await readThread(sql, key);
      if (thread === null || !(await hasMemberIn(sql, key, queueIds))) throw threadNotFound(threadId);
      const parts = await readThreadParts(sql, { scope, threadId }, [
        ...(await queuesOfCaller(sql, caller)).values(),
      ]);
      const dead = await Promise.all(
        parts.map((part) => countDeadOfThread(sql, part.threadKey, part.queueIds)),
      );
      return {
        ...toThreadSummaryResponse(thread, await readRelated(sql, [thread]), caller, queueIds),
        next: await unlessKeyPaused(sql, toNextStepResponse(thread, caller), thread.head),
        ...(await forecastFailure(sql, thread.inProgress, caller)),
        deadCount: dead.reduce((sum, count) => sum + count, 0),
      };
    });
  }

  /**
   * A page of a thread's live tasks, in the order in which they will run. The IN_PROGRESS task is sorted by its
   * scheduled time too, so it need not be first. Throws `thread_not_found`.
   */
  listMembers(query: MemberByThreadQuery, caller: Caller, reads: Reads): Promise<Page<ThreadMember>> {
    const page = this.cursors.page('thread-members', query, [timeValue, idValue]);
    return reads.readSnapshot(async (sql) => {
      const threadKey = threadKeyOf(await threadScopeNamed(sql, caller, query.queue), query.threadId);
      const queueIds = await visibleQueueIds(sql, caller, undefined);
      const thread = await readThread(sql, threadKey);
      const isMissing = thread === null && page.after === null;
      if (isMissing || !(await hasMemberIn(sql, threadKey, queueIds))) throw threadNotFound(query.threadId);
      const [afterMs, afterId] = page.after ?? [0, '0'];
      const byTime = await selectThreadMembers(sql, { threadKey, afterMs, afterId, rows: page.rows + 1 });
      const pinned = thread?.pinned ?? null;
      const others = byTime.filter(({ id }) => id !== pinned?.id);
      const members = (pinned !== null && page.after === null ? [pinned, ...others] : others).slice(
        0,
        page.rows,
      );
      const causes = await readRootCauses(sql, members);
      return page.of(
        members,
        (member) => toMemberResponse(member, caller, causes.get(member.id)),
        ({ scheduledAtMs, id }) => (id === pinned?.id ? [0, '0'] : [scheduledAtMs, id]),
      );
    });
  }

  /**
   * A page of a thread's runs in the caller's queues, newest first. A run is listed for as long as its task is
   * retained, even after the thread has ended. Throws `queue_not_found`.
   */
  listHistory(query: HistoryByThreadQuery, caller: Caller, reads: Reads): Promise<ThreadHistory> {
    const page = this.cursors.page('thread-history', query, [
      timeValue,
      idValue,
      numberValue,
      idValue,
      numberValue,
      idValue,
    ]);
    return reads.readSnapshot(async (sql) => {
      const threadScope = await threadScopeNamed(sql, caller, query.queue);
      const threadKey = threadKeyOf(threadScope, query.threadId);
      const queues = await queuesOfCaller(sql, caller);
      const parts = await readThreadParts(sql, { scope: threadScope, threadId: query.threadId }, [
        ...queues.values(),
      ]);
      const queueIds = [...queues.keys()];
      const running = page.after === null ? await readRunning(sql, threadKey, queueIds) : null;
      const [endedAtMs, taskId, attempt] = page.after ?? positionOf(latestRun);
      const before = { endedAtMs, taskId, attempt };
      const searched = { parts, before, fromMs: query.from ?? 0, rows: page.rows };
      const ended = await selectThreadRuns(sql, searched);
      const later =
        page.after === null ? await readEarliestWaiting(sql, threadKey, queueIds) : turnOf(page.after);
      const runs = await markOvertakes(sql, running === null ? ended : [running, ...ended], later);
      const { items, nextCursor } = page.of(
        runs,
        (run) => toRunResponse(run, queues),
        (run) => [...positionOf(run), ...valuesOfTurn(run.earliest)],
      );
      return {
        items,
        nextCursor,
        lookedBackTo: nextCursor === null ? null : (items.at(-1)?.endedAt ?? null),
      };
    });
  }
}

interface Related {
  /** The queues that own the queue-scoped threads, by queue id. All other threads span the whole installation. */
  readonly scopes: ReadonlyMap<number, QueueRecord>;
  readonly goneIds: ReadonlySet<string>;
}

const readRelated = async (sql: Sql, threads: readonly ThreadView[]): Promise<Related> => ({
  scopes: await readQueues(
    sql,
    threads.map(({ scopeQueueId }) => scopeQueueId).filter((id) => id !== 0),
  ),
  goneIds: await readGoneDeadTasks(
    sql,
    threads.map(({ hold }) => hold),
  ),
});

const toMemberResponse = (member: TaskRecord, caller: Caller, cause?: ListedCause): ThreadMember =>
  coversQueue(caller, member.queue) ? { ...toTaskSummaryResponse(member), ...cause } : { hidden: true };

const toThreadSummaryResponse = (
  thread: ThreadView,
  { scopes, goneIds }: Related,
  caller: Caller,
  queueIds: readonly number[] | null,
): ThreadSummary => ({
  threadId: thread.threadId,
  queue: scopes.get(thread.scopeQueueId)?.name ?? null,
  size: thread.size,
  since: isoTime(thread.createdAtMs),
  inProgress: thread.inProgress === null ? null : toMemberResponse(thread.inProgress, caller),
  head: thread.head === null ? null : toMemberResponse(thread.head, caller),
  hold: thread.hold && toHoldResponse(thread.hold, queueIds, goneIds),
  ...(thread.pinned && { pinned: true }),
});

/** Predicts what happens if the running task fails now (R5, R6). Empty if the caller may not read that task. */
const forecastFailure = async (
  sql: Sql,
  running: TaskRecord | null,
  caller: Caller,
): Promise<Pick<Thread, 'ifItFails'>> => {
  if (running === null || !coversQueue(caller, running.queue)) return {};
  const { supersededBy } = running;
  if (supersededBy !== null) return { ifItFails: { outcome: 'cancelled', supersededBy } };
  const queue = (await readQueues(sql, [running.queueId])).get(running.queueId);
  if (queue === undefined) return {};
  const { attempt, maxAttempts } = running;
  const decision = decideFailure({
    attempt,
    maxAttempts,
    backoff: (await readOwnBackoff(sql, running.id)) ?? queue.configuration.backoff,
    retryable: true,
    retryAfterMs: null,
    nowMs: await readClock(sql),
    // The longest delay that jitter can give.
    random: 1,
  });
  const { onDeath, retryOrder } = queue.configuration;
  if (decision.outcome === 'dead')
    return { ifItFails: { outcome: 'dead', ...(onDeath === 'hold' && { holdsThread: true }) } };
  const retry = { outcome: 'retrying', attempt: attempt + 1, at: isoTime(decision.scheduledAtMs) } as const;
  return { ifItFails: retryOrder === 'block' ? { ...retry, blocksThread: true } : retry };
};

const queuesOfCaller = async (sql: Sql, caller: Caller): Promise<ReadonlyMap<number, QueueRecord>> => {
  const queues = (await listQueues(sql)).filter(({ name }) => coversQueue(caller, name));
  return new Map(queues.map((queue) => [queue.id, queue]));
};

/**
 * Returns the cursor position that follows a run in a thread's history. A run in progress has no end time, so it gets
 * the position just before the newest ended run.
 */
const positionOf = (run: RunPosition | ThreadRunRecord): [number, string, number] => {
  const { endedAtMs, taskId, attempt } = run;
  return endedAtMs === null ? positionOf(latestRun) : [endedAtMs, taskId, attempt];
};

const noTask = '0';

/**
 * Encodes a task's attempt for the history cursor. The cursor carries the earliest-enqueued task of the pages so far,
 * so that the next page can tell which of its runs overtook that task. Otherwise the result would depend on the page
 * size.
 */
const valuesOfTurn = (turn: Turn | null): [string, number, string] => [
  turn?.taskId ?? noTask,
  turn?.attempt ?? 0,
  turn?.restartedFrom ?? noTask,
];

const turnOf = ([, , , taskId, attempt, origin]: readonly [
  number,
  string,
  number,
  string,
  number,
  string,
]): Turn | null =>
  taskId === noTask ? null : { taskId, attempt, restartedFrom: origin === noTask ? null : origin };

/** Among the first waiting tasks of a thread, finds the task that arrived first, and returns its next attempt. */
const readEarliestWaiting = async (
  sql: Sql,
  threadKey: string,
  queueIds: readonly number[],
): Promise<Turn | null> => {
  const members = await selectThreadMembers(sql, {
    threadKey,
    afterMs: 0,
    afterId: noTask,
    rows: limits.lookAheadTasks,
  });
  return members
    .filter(({ lease, queueId }) => lease === null && queueIds.includes(queueId))
    .map(({ id, attempt, restartedFrom }) => ({ taskId: id, attempt: attempt + 1, restartedFrom }))
    .reduce<Turn | null>(earliestArrival, null);
};

interface MarkedRun extends ThreadRunRecord {
  readonly type: string | null;
  readonly overtook: Overtake | null;
  /** Among this run and all later runs, the run whose task arrived first. */
  readonly earliest: Turn;
}

/** Marks each run that overtook a task which had arrived earlier. The runs are ordered newest first. */
const markOvertakes = async (
  sql: Sql,
  runs: readonly ThreadRunRecord[],
  later: Turn | null,
): Promise<MarkedRun[]> => {
  const tasks = await readTasksOfRuns(
    sql,
    runs.map(({ taskId }) => taskId),
  );
  let earliest = later;
  return runs.map((run) => {
    const { type = null, restartedFrom = null } = tasks.get(run.taskId) ?? {};
    const turn = { ...run, restartedFrom };
    const overtook = overtakeOf(turn, earliest);
    earliest = earliestArrival(earliest, turn);
    return { ...run, type, overtook, earliest };
  });
};

const toRunResponse = (run: MarkedRun, queues: ReadonlyMap<number, QueueRecord>): ThreadRun => ({
  taskId: run.taskId,
  queue: queues.get(run.queueId)?.name ?? '',
  ...(run.type === null ? {} : { type: run.type }),
  attempt: run.attempt,
  workerId: run.workerId,
  startedAt: isoTime(run.startedAtMs),
  endedAt: isoTimeOrNull(run.endedAtMs),
  outcome: run.outcome,
  ...(run.error === null ? {} : { error: run.error, ...listedCauseOf({ ...run.error, stack: run.stack }) }),
  ...(run.overtook === null ? {} : { overtook: run.overtook }),
});
