import { Inject, Injectable } from '@nestjs/common';
import type {
  Cause,
  DeleteResult,
  Explanation,
  ItemRefusal,
  NextStep,
  SearchedPage,
  RescheduleRequest,
  Task,
  TaskChain,
  TaskDetail,
  TaskQuery,
  TaskState,
  TaskSummary,
} from '@spool/contracts';
import { changeTasks, promotedFor } from '../../core/change/change-tasks.js';
import { queueOf } from '../../core/change/changes.js';
import { type DeletableTasks, deleteLocked, lockDeletable } from '../../core/change/delete.js';
import { changePriorities } from '../../core/change/priorities.js';
import { explainLimits } from '../../core/limit-causes.js';
import { loadLockedTasks } from '../../core/change/locked-tasks.js';
import { type TaskTransaction, TaskTransactions } from '../../core/transaction/task-transactions.js';
import { TransactionConflict } from '../../database/database-error.js';
import { ScanPacer } from '../../core/scan-pacer.js';
import { Database } from '../../database/database.js';
import type { Reads } from '../../database/long-reads.js';
import type { Sql } from '../../database/pipelined-session.js';
import { once } from '../../http/idempotency.js';
import { Redaction } from '../../http/redaction.js';
import {
  hiddenPayload,
  onlyResult,
  toAttemptResponses,
  toHoldResponse,
  toNextStepResponse,
  toTaskResponse,
  toTaskSummaryResponse,
} from '../../http/task-presenter.js';
import {
  type AuditContext,
  type Caller,
  causeOf,
  coversQueue,
  mayRead,
  requireSharedThreads,
} from '../../shared/caller.js';
import { Cursors, idValue } from '../../shared/cursor.js';
import { SpoolError, taskNotFound } from '../../shared/spool-error.js';
import { isoTime } from '../../shared/time.js';
import { recordAudit, recordAuditOfTasks } from '../../store/access/audit-log.js';
import { markChanged } from '../../store/events/changes.js';
import { readCausesOfHolds, readRootCauses } from '../../store/tasks/root-causes.js';
import { readDeathHolds, readGoneDeadTasks } from '../../store/threads/death-holds.js';
import { findOperationOfDead, hidePending } from '../../store/operations/pending-operations.js';
import { readFailedAttempts } from '../../store/tasks/failed-attempts.js';
import { findQueue, isLimited, readVisibleQueues, visibleQueueIds } from '../../store/queues/queues.js';
import { threadKeysOf } from '../../store/threads/thread-scopes.js';
import { searchTasks } from '../../store/search/task-search.js';
import { readTask, readWholeTask, type TaskRecord } from '../../store/tasks/task-views.js';
import { readTasksAhead } from '../../store/tasks/tasks-ahead.js';
import { readThread, type ThreadView } from '../../store/threads/thread-views.js';
import { threadKeyOf } from '../../store/threads/threads.js';
import { readPresentTypes, readRequestedTypes, WorkersSeen } from '../../store/leases/workers.js';
import { readTraceparent } from '../../telemetry/tracing.js';
import { readFollowUpIds } from '../../store/tasks/follow-up-ids.js';
import { ChainReader } from './chain-reader.js';
import { readPayloadEdit } from './payload-edit.js';
import { causesOfSuspect } from './suspect-causes.js';

/** Reads, explains, reschedules and deletes tasks. */
@Injectable()
export class TasksService {
  @Inject(ScanPacer) declare private readonly pacer: ScanPacer;
  @Inject(Redaction) declare private readonly redaction: Redaction;

  constructor(
    private readonly database: Database,
    private readonly transactions: TaskTransactions,
    private readonly workers: WorkersSeen,
    private readonly cursors: Cursors,
  ) {}

  /** A task with its payload and its attempts. Throws `task_not_found`. */
  get(id: string, caller: Caller): Promise<TaskDetail> {
    return this.database.readSnapshot(async (sql) => {
      const { task, texts } = await findWholeTask(sql, id, caller);
      const history = toAttemptResponses(task, await readFailedAttempts(sql, id));
      const trace = readTraceparent(texts.traceparent ?? '');
      return {
        ...toTaskResponse(task, texts),
        history,
        edit: await readPayloadEdit(sql, { task, texts }, this.redaction, caller),
        followUpIds: task.state === 'COMPLETED' ? await readFollowUpIds(sql, id) : undefined,
        pendingIn:
          task.state === 'DEAD'
            ? await hidePending(sql, await findOperationOfDead(sql, id), caller)
            : undefined,
        holds: (await readDeathHolds(sql, [task])).get(id),
        ...(trace === null ? {} : { traceId: trace.traceId }),
      };
    });
  }

  /** A page of tasks, newest first. A slow search ends early, with a short page and a cursor. */
  list(query: TaskQuery, caller: Caller, reads: Reads): Promise<SearchedPage<TaskSummary>> {
    const page = this.cursors.page('tasks', query, [idValue]);
    const search = reads.readSnapshot(async (sql) => {
      const { queue, threadId, state: states, ...filters } = query;
      const selection = {
        ...filters,
        queueIds: await visibleQueueIds(sql, caller, queue),
        threadKeys: threadId === undefined ? null : await threadKeysOf(sql, threadId),
        belowId: page.after?.[0] ?? null,
        rows: page.rows,
      };
      const { rows, searchedDownTo, lookedBackTo } = await searchTasks(sql, selection, states);
      const searchedTo = searchedDownTo === null ? null : ([searchedDownTo] as const);
      const causes = await readRootCauses(sql, rows);
      const toResponse = (row: TaskRecord) => ({
        ...toTaskSummaryResponse(row),
        ...causes.get(row.id),
      });
      return { lookedBackTo, ...page.of(rows, toResponse, ({ id }) => [id], searchedTo) };
    });
    return this.pacer.pace(query, search);
  }

  /**
   * Explains why a task is not running, from the immediate cause to the root cause, and says what happens next. Throws
   * `task_not_found`.
   */
  async explain(id: string, caller: Caller): Promise<Explanation> {
    await this.database.beforeRead(this.workers.flush());
    return await this.database.readSnapshot(async (sql) => {
      const task = await findTask(sql, id, caller);
      const { state, phase } = task;
      if (state !== 'ENQUEUED') return { state, phase, causes: [], next: { code: 'none' } };
      const thread = task.threadKey === null ? null : await readThread(sql, task.threadKey);
      const current = thread?.inProgress ?? thread?.head ?? task;
      const causes = [
        ...causesOfWaiting(task, current),
        ...causesOfPin(thread),
        ...(await causesOf(sql, current)),
      ];
      const shown = causes.map((cause) => hideCause(cause, current, caller));
      const step =
        nextStepOfLimits(shown) ??
        toNextStepResponse(thread ?? { head: task, inProgress: null, hold: null }, caller);
      const next = await withTasksAhead(sql, step, current);
      return { state, phase, causes: [...(await causesOfHold(sql, thread, caller)), ...shown], next };
    });
  }

  /** Returns the tasks linked to this task by follow-ups, restarts and forwards. Throws `task_not_found`. */
  chain(id: string, caller: Caller, reads: Reads): Promise<TaskChain> {
    return reads.readSnapshot((sql) => new ChainReader(sql, caller).read(id));
  }

  /** Gives an ENQUEUED task another time (R3) or priority (R20). Throws `task_not_found`, `task_not_enqueued`. */
  async reschedule(id: string, request: RescheduleRequest, audit: AuditContext): Promise<Task> {
    const { task, texts } = await this.transactions.run(
      { kind: 'reschedule' },
      once(audit, (transaction) => rescheduleIn(transaction, id, request, audit), withoutTexts),
    );
    return toTaskResponse(task, texts);
  }

  /** Deletes one task in any state (R8). Throws `task_not_found`. */
  async deleteOne(id: string, audit: AuditContext): Promise<void> {
    await this.transactions.run(
      { kind: 'delete' },
      once(audit, async (transaction) => onlyResult(await deleteIn(transaction, { ids: [id] }, audit))),
    );
  }

  /** Deletes tasks in any state (R8). Returns a result for each id. */
  deleteMany(request: DeleteRequest, audit: AuditContext): Promise<(DeleteResult | ItemRefusal)[]> {
    return this.transactions.run(
      { kind: 'delete' },
      once(audit, (transaction) => deleteIn(transaction, request, audit)),
    );
  }
}

interface DeleteRequest {
  readonly ids: readonly string[];
  readonly reason?: string | undefined;
}

const findTask = async (sql: Sql, id: string, caller: Caller): Promise<TaskRecord> => {
  const task = await readTask(sql, id);
  if (task === null || !coversQueue(caller, task.queue)) throw taskNotFound(id);
  return task;
};

const findWholeTask = async (sql: Sql, id: string, caller: Caller) => {
  const whole = await readWholeTask(sql, id);
  if (whole === null || !coversQueue(caller, whole.task.queue)) throw taskNotFound(id);
  return whole;
};

/** Explains the wait of a task that is behind `current` in its thread. Also reports if the task's queue is paused. */
const causesOfWaiting = (task: TaskRecord, current: TaskRecord): Cause[] => {
  if (current.id === task.id) return [];
  const paused: Cause[] = task.phase === 'paused' ? [{ code: 'queue_paused', queue: task.queue }] : [];
  const ahead = { taskId: current.id, queue: current.queue };
  const isMoreUrgent = current.lease === null && task.priority < current.readyPriority;
  const urgent: Cause[] = isMoreUrgent
    ? [{ code: 'less_urgent_head', ...ahead, priority: current.readyPriority }]
    : [];
  return [...paused, { code: 'behind_in_thread', ...ahead }, ...urgent];
};

const causesOfHold = async (sql: Sql, thread: ThreadView | null, caller: Caller): Promise<Cause[]> => {
  if (!thread?.hold) return [];
  const { reason, until, deadTaskId, deadTaskGone } = toHoldResponse(
    thread.hold,
    await visibleQueueIds(sql, caller, undefined),
    await readGoneDeadTasks(sql, [thread.hold]),
  );
  const cause = (await readCausesOfHolds(sql, [{ deadTaskId }])).get(deadTaskId ?? '');
  return [
    { code: 'thread_held', reason, ...cause, taskId: deadTaskId, deadTaskGone, until: until ?? undefined },
  ];
};

const causesOfPin = (thread: ThreadView | null): Cause[] =>
  thread?.pinned?.phase === 'backoff' ? [{ code: 'blocking_retry', taskId: thread.pinned.id }] : [];

/** Explains what is holding up a task that is first in its thread, or has no thread. */
const causesOf = async (sql: Sql, current: TaskRecord): Promise<Cause[]> => {
  const taskId = current.id;
  if (current.lease !== null) {
    const { workerId, expiresAtMs } = current.lease;
    return [{ code: 'in_progress', taskId, workerId, until: isoTime(expiresAtMs) }];
  }
  const until = isoTime(current.eligibleAtMs ?? current.scheduledAtMs);
  const causes: Cause[] = [];
  if (current.phase === 'paused') causes.push({ code: 'queue_paused', taskId, queue: current.queue });
  if (current.phase === 'backoff') causes.push({ code: 'backoff', taskId, until });
  if (current.phase === 'scheduled') causes.push({ code: 'not_due', taskId, until });
  if (current.phase === 'ready')
    causes.push(...(await causesOfLimits(sql, current)), ...(await causesOfSuspect(sql, current)));
  const readTypes = current.phase === 'ready' ? readPresentTypes : readRequestedTypes;
  const requested = await readTypes(sql, current.queueId);
  if (requested === 'none') causes.push({ code: 'no_worker_seen', queue: current.queue });
  else if (requested !== 'all' && !requested.has(current.type))
    causes.push({ code: 'no_worker_for_type', taskId, queue: current.queue });
  return causes;
};

const causesOfLimits = async (sql: Sql, ready: TaskRecord): Promise<Cause[]> => {
  const queue = await findQueue(sql, ready.queue);
  if (queue === null || (!isLimited(queue) && queue.overridden === 'none')) return [];
  return await explainLimits(sql, queue, ready);
};

/** Adds the tasks that workers get before `current`. A step has no `taskId` if the caller may not read that task. */
const withTasksAhead = async (sql: Sql, step: NextStep, current: TaskRecord): Promise<NextStep> => {
  const waitsForStart = step.code === 'ready' || step.code === 'after_slot';
  if (!waitsForStart || step.taskId !== current.id || current.phase !== 'ready') return step;
  const queue = await findQueue(sql, current.queue);
  return queue === null ? step : { ...step, ahead: await readTasksAhead(sql, queue, current) };
};

/**
 * Returns the event that a task held back by limits is waiting for, or null if no limit holds it back. The first of
 * these that applies is returned: the end of its limit key's pause, the breaker's next probe, a free slot, or the time
 * when all its rate limits allow it.
 */
const nextStepOfLimits = (causes: readonly Cause[]): NextStep | null => {
  const pause = causes.find(({ code, limitKey }) => code === 'queue_paused' && limitKey !== undefined);
  if (pause !== undefined)
    return {
      code: pause.until === undefined ? 'after_resume' : 'at_time',
      taskId: pause.taskId,
      at: pause.until,
    };
  const breaker = causes.find(({ code }) => code === 'breaker_open');
  if (breaker !== undefined) return { code: 'after_probe', taskId: breaker.taskId, at: breaker.until };
  const slots = causes.find(({ code }) => code === 'in_progress_limit' || code === 'breaker_ramp');
  if (slots !== undefined) return { code: 'after_slot', taskId: slots.taskId };
  const [rate] = causes
    .filter(({ code }) => code === 'rate_limit')
    .sort((left, right) => (right.until ?? '').localeCompare(left.until ?? ''));
  return rate === undefined ? null : { code: 'at_time', taskId: rate.taskId, at: rate.until };
};

/** Strips a cause down to its code if it concerns a queue that the caller may not read. */
const hideCause = (cause: Cause, current: TaskRecord, caller: Caller): Cause => {
  const isAboutCurrent = cause.taskId === current.id || cause.queue === current.queue;
  return isAboutCurrent && !coversQueue(caller, current.queue) ? { code: cause.code, hidden: true } : cause;
};

const rescheduleIn = async (
  transaction: TaskTransaction,
  id: string,
  { scheduledAt: scheduledAtMs, priority }: RescheduleRequest,
  audit: AuditContext,
): Promise<WholeTask> => {
  const { sql } = transaction;
  const seen = await findTask(sql, id, audit.caller);
  if (seen.threadId !== null && seen.threadKey === threadKeyOf(0, seen.threadId))
    requireSharedThreads(audit.caller);
  const locked = await loadLockedTasks(transaction, [id], { areLeased: false });
  const task = locked.tasks.get(id);
  if (task === undefined && (seen.state === 'ENQUEUED' || seen.state === 'IN_PROGRESS'))
    throw new TransactionConflict('A task to be rescheduled moved meanwhile.');
  if (task === undefined || task.lease !== null) {
    const state = task === undefined ? seen.state : 'IN_PROGRESS';
    throw new SpoolError(
      'task_not_enqueued',
      `Task ${id} is ${state}: only an ENQUEUED task can be rescheduled.`,
    );
  }
  const { attempt, queueId } = task;
  if (scheduledAtMs !== undefined)
    await changeTasks(transaction, locked, [{ kind: 'returned', id, scheduledAtMs, attempt }]);
  if (priority !== undefined)
    await changePriorities(transaction, [{ task, queue: queueOf(locked, task), priority }]);
  const changed = await findWholeTask(sql, id, audit.caller);
  const requestedOf = (state: Pick<TaskRecord, 'scheduledAtMs' | 'priority'>) => ({
    ...(scheduledAtMs === undefined ? {} : { scheduledAt: isoTime(state.scheduledAtMs) }),
    ...(priority === undefined ? {} : { priority: state.priority }),
  });
  await markChanged(sql, 'tasks', [queueId]);
  recordAudit(sql, audit, {
    target: { type: 'task', id },
    queue: seen.queue,
    before: requestedOf(task),
    after: requestedOf(changed.task),
  });
  return mayRead(audit.caller) ? changed : withoutTexts(changed);
};

type WholeTask = Awaited<ReturnType<typeof findWholeTask>>;

const withoutTexts = ({ task, texts }: WholeTask): WholeTask => ({
  task: { ...task, error: null, deadLetter: null },
  texts: { ...texts, payload: hiddenPayload },
});

const deleteIn = async (
  transaction: TaskTransaction,
  { ids, reason }: DeleteRequest,
  audit: AuditContext,
): Promise<(DeleteResult | ItemRefusal)[]> => {
  const { sql } = transaction;
  const deletable = await lockDeletable(transaction, ids);
  const queueOfTask = await visibleQueuesOf(sql, deletable, ids, audit.caller);
  const promotions = await deleteLocked(transaction, deletable, [...queueOfTask.keys()], {
    kind: 'deleted',
    ...causeOf(audit, reason),
  });
  recordAuditOfTasks(sql, audit, {
    reason: reason ?? null,
    ids: [...queueOfTask.keys()],
    queues: queueOfTask.values(),
    before: { states: countStates(deletable, queueOfTask.keys()) },
  });
  const remaining = new Set(queueOfTask.keys());
  return ids.map((id): DeleteResult | ItemRefusal => {
    // If the request repeats an id, the repetition is reported as not found.
    if (!remaining.delete(id))
      return { id, status: 'error', code: 'task_not_found', detail: taskNotFound(id).message };
    const task = deletable.locked.tasks.get(id);
    return { id, status: 'ok', ...(task === undefined ? {} : promotedFor(promotions, task, audit.caller)) };
  });
};

const countStates = (
  { locked, dead, finished }: DeletableTasks,
  ids: Iterable<string>,
): Partial<Record<TaskState, number>> => {
  const counts: Partial<Record<TaskState, number>> = {};
  for (const id of ids) {
    const live = locked.tasks.get(id);
    const ended = dead.has(id) ? 'DEAD' : (finished.get(id)?.state ?? 'COMPLETED');
    const state = live === undefined ? ended : live.lease === null ? 'ENQUEUED' : 'IN_PROGRESS';
    counts[state] = (counts[state] ?? 0) + 1;
  }
  return counts;
};

/** Returns a map from task id to queue name, for the tasks that the caller may read. */
const visibleQueuesOf = async (
  sql: Sql,
  { locked, dead, finished }: DeletableTasks,
  ids: readonly string[],
  caller: Caller,
): Promise<Map<string, string>> => {
  const queueIds = new Map(
    ids.flatMap((id) => {
      const task = locked.tasks.get(id) ?? dead.get(id) ?? finished.get(id);
      return task === undefined ? [] : [[id, task.queueId]];
    }),
  );
  const queues = await readVisibleQueues(sql, queueIds.values(), caller);
  return new Map(
    [...queueIds].flatMap(([id, queueId]) => {
      const queue = queues.get(queueId);
      return queue === undefined ? [] : [[id, queue.name]];
    }),
  );
};
