import { Injectable } from '@nestjs/common';
import {
  type MemberByThreadQuery,
  type Page,
  type Thread,
  type ThreadMember,
  type ThreadQuery,
  type ThreadSummary,
} from '@spool/contracts';
import { decideFailure } from '@spool/thread-engine';
import { ScanPacer } from '../../core/scan-pacer.js';
import type { Reads } from '../../database/long-reads.js';
import type { Sql } from '../../database/pipelined-session.js';
import { unlessKeyPaused } from '../../core/limit-causes.js';
import { toHoldResponse, toNextStepResponse, toTaskSummaryResponse } from '../../http/task-presenter.js';
import type { ListedCause } from '../../shared/attempt-summary.js';
import { type Caller, coversQueue } from '../../shared/caller.js';
import { Cursors, hexValue, idValue, timeValue } from '../../shared/cursor.js';
import { threadNotFound } from '../../shared/spool-error.js';
import { isoTime } from '../../shared/time.js';
import { readRootCauses } from '../../store/tasks/root-causes.js';
import { readGoneDeadTasks } from '../../store/threads/death-holds.js';
import {
  listOwnQueues,
  type QueueRecord,
  readQueues,
  threadScopeNamed,
  visibleQueueIds,
} from '../../store/queues/queues.js';
import { readClock } from '../../store/sql/clock.js';
import { selectThreadMembers, type TaskRecord } from '../../store/tasks/task-views.js';
import { readOwnBackoff } from '../../store/tasks/tasks.js';
import { readThreadParts } from '../../store/threads/thread-scopes.js';
import {
  countDeadOfThread,
  hasMemberIn,
  readThread,
  searchThreads,
  type ThreadView,
} from '../../store/threads/thread-views.js';
import { threadKeyOf } from '../../store/threads/threads.js';

/** Reads threads and their members. */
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
      const parts = await readThreadParts(sql, { scope, threadId }, await listOwnQueues(sql, caller));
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
