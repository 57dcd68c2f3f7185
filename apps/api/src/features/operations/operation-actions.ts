import type { OperationFailureCode, OperationOutcome } from '@spool/contracts';
import { decideEligibleAtMs, isSelectedHold, rankOf, undoHold, undoRelease } from '@spool/thread-engine';
import { changeTasks } from '../../core/change/change-tasks.js';
import { queueOf } from '../../core/change/changes.js';
import { deleteDeadTasks } from '../../core/change/delete.js';
import { changePriorities, inheritPriorities } from '../../core/change/priorities.js';
import { lockForRestart, readDeparted, restartDead, undoRestarts } from '../../core/change/restart.js';
import { restoreCancelled } from '../../core/change/restore.js';
import { changeHolds, type HoldDecision } from '../../core/change/thread-holds.js';
import { loadLockedTasks, type LockedTask, type LockedTasks } from '../../core/change/locked-tasks.js';
import type { TaskTransaction } from '../../core/transaction/task-transactions.js';
import type { Sql } from '../../database/pipelined-session.js';
import type { Cause } from '../../shared/caller.js';
import { indexBy } from '../../shared/collections.js';
import { type DeadTaskRecord, lockDead } from '../../store/dead-tasks/dead-tasks.js';
import { readFinished } from '../../store/tasks/finished-tasks.js';
import {
  type CoveredTask,
  findChangedLater,
  noTaskId,
  readProcessedBelow,
  storeUndone,
  type SubjectOutcome,
} from '../../store/operations/operation-tasks.js';
import type { OperationRecord } from '../../store/operations/operations.js';
import {
  findQueue,
  lockQueueShared,
  lockQueuesShared,
  type QueueRecord,
  threadScopeOf,
} from '../../store/queues/queues.js';
import { updateQueuesOfTasks } from '../../store/tasks/tasks.js';
import type { HoldRecord } from '../../store/threads/thread-holds.js';
import { type ThreadIdentity, threadKeyOf } from '../../store/threads/threads.js';

/** The context for one step of an operation. The transaction has locked the operation's row. */
export interface Step {
  readonly transaction: TaskTransaction;
  readonly operation: OperationRecord;
  readonly nowMs: number;
}

/**
 * The result of one step of an operation. `outcomes` has an entry for each task or thread that the step processed. The
 * others stay pending.
 */
export interface WorkDone {
  readonly outcomes: readonly SubjectOutcome[];
  /** The latest scheduled time that any restarted task was given. */
  readonly lastRestartAtMs?: number;
}

/** Implements one bulk action. Each method locks its tasks or threads, and checks that the action still applies. */
export interface Action {
  apply(step: Step, pending: readonly CoveredTask[]): Promise<WorkDone>;
  /**
   * Reverts the tasks or threads that have not changed since the action, and marks them as undone. Returns how many.
   */
  undo?(step: Step, processed: readonly CoveredTask[]): Promise<number>;
}

/** Who causes the changes of a step, for the histories of threads. */
const causeOfStep = ({ operation: { id, undo, createdBy, reason, parameters } }: Step): Cause =>
  undo === 'running'
    ? { by: parameters.undoneBy ?? createdBy, reason: `Operation ${id} was undone.` }
    : { by: createdBy, reason };

export const outcomeOf = (
  { operationId, place }: CoveredTask,
  outcome: OperationOutcome,
): SubjectOutcome => ({
  operationId,
  place,
  outcome,
  code: null,
  newId: null,
  newGroup: null,
});

/** The outcome for a task or thread that cannot be processed. */
export const failureOf = (covered: CoveredTask, code: OperationFailureCode): SubjectOutcome => ({
  ...outcomeOf(covered, 'failed'),
  code,
});

const taskIdsOf = (covered: readonly CoveredTask[]): string[] => covered.map(({ taskId }) => taskId);

/**
 * Finds the locked dead tasks that were superseded since a filter selected them (D5). Such a task is still restarted if
 * it holds its thread, so the threads are locked before their holds are read.
 */
const findOutdated = async (
  { transaction, operation }: Step,
  pending: readonly CoveredTask[],
  dead: ReadonlyMap<string, DeadTaskRecord>,
): Promise<Set<CoveredTask>> => {
  const superseded = pending.filter(({ taskId }) => (dead.get(taskId)?.supersededBy ?? null) !== null);
  if (operation.filter.ids !== undefined || superseded.length === 0) return new Set();
  const threads = pending
    .filter(({ taskId, threadId }) => dead.has(taskId) && threadId !== null)
    .map(threadOf);
  const holds = await changeHolds(
    transaction,
    [...indexBy(threads, ({ key }) => key).values()],
    (present) => present,
    null,
  );
  const holdingIds = new Set(holds.map(({ before }) => before?.deadTaskId));
  return new Set(superseded.filter(({ taskId }) => !holdingIds.has(taskId)));
};

/** Restarts dead tasks in order (R9). Their scheduled times never decrease, even if the clock steps back. */
const restart: Action = {
  async apply(step, pending) {
    const { transaction, operation } = step;
    const { dead, queues } = await lockForRestart(transaction.sql, taskIdsOf(pending));
    const outdated = await findOutdated(step, pending, dead);
    const restarting = pending.flatMap((covered) => {
      const record = dead.get(covered.taskId);
      return record === undefined || outdated.has(covered) ? [] : { ...record, covered };
    });
    const gone = [
      ...(await goneOutcomes(transaction.sql, pending, dead)),
      ...Array.from(outdated, (covered) => failureOf(covered, 'superseded')),
    ];
    if (restarting.length === 0) return { outcomes: gone };
    const restarts = await restartDead(transaction, restarting, queues, {
      requestedAtMs: operation.lastRestartAtMs,
      payload: null,
      cause: causeOfStep(step),
    });
    const restarted = restarting.map(({ covered }, index) => ({
      ...outcomeOf(covered, 'restarted'),
      newId: restarts[index]?.newId ?? null,
    }));
    return {
      outcomes: [...gone, ...restarted],
      lastRestartAtMs: Math.max(
        operation.lastRestartAtMs ?? 0,
        ...restarts.map(({ scheduledAtMs }) => scheduledAtMs),
      ),
    };
  },
  undo: (step, restarted) => undoRestarts(step.transaction, restarted, causeOfStep(step)),
};

const deletion: Action = {
  async apply(step, pending) {
    const { transaction } = step;
    const dead = await lockDead(transaction.sql, taskIdsOf(pending));
    const gone = await goneOutcomes(transaction.sql, pending, dead);
    await deleteDeadTasks(transaction, [...dead.values()], { kind: 'deleted', ...causeOfStep(step) });
    const deleted = pending.filter(({ taskId }) => dead.has(taskId));
    return { outcomes: [...gone, ...deleted.map((covered) => outcomeOf(covered, 'deleted'))] };
  },
};

/** The outcomes of the tasks that are not dead any more: restarted by another call, or gone. */
const goneOutcomes = async (
  sql: Sql,
  pending: readonly CoveredTask[],
  dead: ReadonlyMap<string, DeadTaskRecord>,
): Promise<SubjectOutcome[]> => {
  const gone = pending.filter(({ taskId }) => !dead.has(taskId));
  const finished = await readDeparted(sql, taskIdsOf(gone));
  return gone.map((covered) => {
    const record = finished.get(covered.taskId);
    return record?.state === 'RESTARTED'
      ? { ...failureOf(covered, 'already_restarted'), newId: record.successorId }
      : failureOf(covered, 'task_not_found');
  });
};

/** The actions on dead tasks. */
export const deadTaskActions = { restart, delete: deletion };

/** One of the operation's tasks, locked and still ENQUEUED. */
interface Enqueued {
  readonly covered: CoveredTask;
  readonly task: LockedTask;
  readonly queue: QueueRecord;
}

/**
 * Locks the operation's tasks, and finds those that are still ENQUEUED in the expected queue. That is `queueId`, or by
 * default the queue that the task was in when it was selected.
 */
const lockEnqueued = async (transaction: TaskTransaction, all: readonly CoveredTask[], queueId?: number) => {
  const locked = await loadLockedTasks(transaction, taskIdsOf(all), { areLeased: false });
  const enqueued: Enqueued[] = [];
  const failures: SubjectOutcome[] = [];
  for (const covered of all) {
    const task = locked.tasks.get(covered.taskId);
    if (task?.lease === null && task.queueId === (queueId ?? covered.queueId))
      enqueued.push({ covered, task, queue: queueOf(locked, task) });
    else failures.push(failureOf(covered, 'task_not_enqueued'));
  }
  return { locked, enqueued, failures };
};

const coveredOf = (enqueued: readonly Enqueued[]): CoveredTask[] => enqueued.map(({ covered }) => covered);

const purge: Action = {
  async apply(step, pending) {
    const { transaction } = step;
    const event = { kind: 'purged', ...causeOfStep(step) } as const;
    const { locked, enqueued, failures } = await lockEnqueued(transaction, pending);
    await changeTasks(
      transaction,
      locked,
      enqueued.map(({ task }) => ({ kind: 'deleted', id: task.id, event })),
    );
    return { outcomes: [...failures, ...enqueued.map(({ covered }) => outcomeOf(covered, 'deleted'))] };
  },
};

/** Moves the given tasks to another state, and returns a failure for each task that cannot be moved. */
type Transition = (
  step: Step,
  all: readonly CoveredTask[],
) => Promise<{ readonly changed: CoveredTask[]; readonly failures: SubjectOutcome[] }>;

const toCancelled: Transition = async (step, all) => {
  const { transaction } = step;
  const event = { kind: 'cancelled', ...causeOfStep(step) } as const;
  const { locked, enqueued, failures } = await lockEnqueued(transaction, all);
  await changeTasks(
    transaction,
    locked,
    enqueued.map(({ task }) => ({ kind: 'deleted', id: task.id, isCancelled: true, event })),
  );
  return { changed: coveredOf(enqueued), failures };
};

const toEnqueued: Transition = async ({ transaction, operation: { action, filter } }, all) => {
  const { restoredIds: restored, supersededIds } = await restoreCancelled(
    transaction,
    new Map(all.map(({ taskId, queueId }) => [taskId, queueId])),
    // The undo of a cancel names no task, even if the cancel did.
    { areNamed: action === 'restore' && filter.ids !== undefined },
  );
  const gone = all.filter(({ taskId }) => !restored.has(taskId));
  return {
    changed: all.filter(({ taskId }) => restored.has(taskId)),
    failures: gone.map((covered) =>
      failureOf(covered, supersededIds.has(covered.taskId) ? 'superseded' : 'task_not_found'),
    ),
  };
};

const transitionAction = (forward: Transition, backward: Transition): Action => ({
  async apply(step, pending) {
    const { changed, failures } = await forward(step, pending);
    return { outcomes: [...failures, ...changed.map((covered) => outcomeOf(covered, 'done'))] };
  },
  async undo(step, done) {
    const { transaction, operation } = step;
    // A task can be in the same state again because of somebody else's change, which must stay.
    const changedLater = await findChangedLater(transaction.sql, operation.id, taskIdsOf(done));
    const own = done.filter(({ taskId }) => !changedLater.has(taskId));
    return storeUndone(transaction.sql, (await backward(step, own)).changed);
  },
});

type FieldWrite = (
  transaction: TaskTransaction,
  locked: LockedTasks,
  changes: readonly (Enqueued & { readonly value: number })[],
) => Promise<unknown>;

/** Returns the new value for the task field that an operation changes. */
type NewValue = (operation: OperationRecord, covered: CoveredTask) => number;

const parameterOf =
  (name: 'scheduledAt' | 'priority'): NewValue =>
  ({ id, parameters }) => {
    const value = parameters[name];
    if (value === undefined) throw new Error(`Operation ${id} has no "${name}".`);
    return value;
  };

/** An action that sets a field of tasks. Its undo skips the tasks whose field has changed since. */
const fieldAction = (field: 'scheduledAtMs' | 'priority', valueOf: NewValue, write: FieldWrite): Action => ({
  async apply({ transaction, operation }, pending) {
    const { locked, enqueued, failures } = await lockEnqueued(transaction, pending);
    await write(
      transaction,
      locked,
      enqueued.map((one) => ({ ...one, value: valueOf(operation, one.covered) })),
    );
    const done = enqueued.map(({ covered, task }) => ({
      ...outcomeOf(covered, 'done'),
      previous: { [field]: task[field] },
    }));
    return { outcomes: [...failures, ...done] };
  },
  async undo({ transaction, operation }, done) {
    const { locked, enqueued } = await lockEnqueued(transaction, done);
    const reverted = enqueued.flatMap((one) => {
      const value = one.covered.previous?.[field];
      return value !== undefined && one.task[field] === valueOf(operation, one.covered)
        ? { ...one, value }
        : [];
    });
    await write(transaction, locked, reverted);
    return storeUndone(transaction.sql, coveredOf(reverted));
  },
});

const writeTimes: FieldWrite = (transaction, locked, changes) =>
  changeTasks(
    transaction,
    locked,
    changes.map(({ task: { id, attempt }, value }) => ({
      kind: 'returned',
      id,
      // A stored operation may name a time before 1970, and no claim would find a task scheduled for such a time.
      scheduledAtMs: Math.max(0, value),
      attempt,
    })),
  );

const reschedule = fieldAction('scheduledAtMs', parameterOf('scheduledAt'), writeTimes);

/**
 * Reschedules each task to `sinceMs`, a time that was computed when the operation selected the task. A thread therefore
 * keeps its order even if its tasks are processed in different transactions (R30).
 */
const retryNow = fieldAction('scheduledAtMs', (_operation, { sinceMs }) => sinceMs, writeTimes);

const prioritize = fieldAction('priority', parameterOf('priority'), (transaction, _locked, changes) =>
  changePriorities(
    transaction,
    changes.map(({ task, queue, value }) => ({ task, queue, priority: value })),
  ),
);

const keepsThread = ({ task, queue }: Enqueued, target: QueueRecord): boolean =>
  task.threadKey === null || threadScopeOf(queue) === threadScopeOf(target);

/**
 * Moves tasks to their target queues, which the caller must have locked against deletion. The tasks stay in their
 * threads, so no thread needs a new head (R27).
 */
const moveTasks = async (
  { transaction, nowMs }: Step,
  moves: readonly (Enqueued & { readonly target: QueueRecord })[],
): Promise<void> => {
  const { sql, counters, ready, lanes } = transaction;
  const rows = moves.map(({ task, queue, target }) => {
    if (task.limitKey !== null) transaction.requireLanes(target);
    counters.add(queue.id, 'live', -1);
    counters.add(target.id, 'live', 1);
    if (task.eligibleAtMs === null) {
      counters.add(queue.id, 'waiting', -1);
      counters.add(target.id, 'waiting', 1);
      return { id: task.id, queueId: target.id, eligibleAtMs: null };
    }
    const eligibleAtMs = decideEligibleAtMs(target.configuration.ordering, task.eligibleAtMs, nowMs);
    ready.add(target.id, task.type, rankOf(task.priority, eligibleAtMs));
    if (queue.mayHaveLanes && task.limitKey !== null) lanes.closeIfEmpty(queue.id, task.limitKey);
    return { id: task.id, queueId: target.id, eligibleAtMs };
  });
  updateQueuesOfTasks(sql, rows);
  await inheritPriorities(
    transaction,
    moves.flatMap(({ task: { threadKey }, queue, target }) => [
      { threadKey, queue },
      { threadKey, queue: target },
    ]),
  );
};

const move: Action = {
  async apply(step, pending) {
    const { transaction, operation } = step;
    const target = await lockQueueShared(transaction.sql, operation.parameters.toQueue ?? '');
    if (target === null) return { outcomes: pending.map((covered) => failureOf(covered, 'queue_not_found')) };
    const { enqueued, failures } = await lockEnqueued(transaction, pending);
    await moveTasks(
      step,
      enqueued.filter((one) => keepsThread(one, target)).map((one) => ({ ...one, target })),
    );
    const outcomes = enqueued.map((one) =>
      keepsThread(one, target)
        ? outcomeOf(one.covered, 'done')
        : failureOf(one.covered, 'thread_bound_to_queue'),
    );
    return { outcomes: [...failures, ...outcomes] };
  },
  async undo(step, done) {
    const { transaction, operation } = step;
    const movedTo = await findQueue(transaction.sql, operation.parameters.toQueue ?? '');
    if (movedTo === null) return 0;
    const origins = await lockQueuesShared(
      transaction.sql,
      done.map(({ queueId }) => queueId),
    );
    const { enqueued } = await lockEnqueued(transaction, done, movedTo.id);
    const moves = enqueued.flatMap((one) => {
      const target = origins.get(one.covered.queueId);
      return target !== undefined && keepsThread(one, target) ? { ...one, target } : [];
    });
    await moveTasks(step, moves);
    return storeUndone(transaction.sql, coveredOf(moves));
  },
};

/** The actions on ENQUEUED and CANCELLED tasks (R25 to R27). */
export const liveTaskActions = {
  cancel: transitionAction(toCancelled, toEnqueued),
  restore: transitionAction(toEnqueued, toCancelled),
  purge,
  reschedule,
  'retry-now': retryNow,
  prioritize,
  move,
};

const threadOf = ({ operationId, place, threadKey: key, threadId, queueId }: CoveredTask): ThreadIdentity => {
  if (key === null || threadId === null)
    throw new Error(`Place ${place} of operation ${operationId} has no thread.`);
  return { key, threadId, scopeQueueId: key === threadKeyOf(0, threadId) ? 0 : queueId };
};

/** A thread's hold before and after the operation's change. */
interface Decided {
  readonly covered: CoveredTask;
  readonly before: HoldRecord | null;
  readonly after: HoldRecord | null;
  readonly atMs?: number;
}

const decideHolds = async (
  step: Step,
  all: readonly CoveredTask[],
  decide: HoldDecision<CoveredTask>,
): Promise<Decided[]> => {
  // A row has no `threadId` if the dead task that held its thread has been erased. Skip such rows, because the erasure
  // has already ended the hold (R32).
  const remaining = all.filter(({ threadId }) => threadId !== null);
  const threads = remaining.map((covered) => ({ ...threadOf(covered), covered }));
  const changes = await changeHolds(
    step.transaction,
    threads,
    (present, { covered }, nowMs) => decide(present, covered, nowMs),
    causeOfStep(step),
  );
  const changeOf = new Map(remaining.map((covered, index) => [covered, changes[index]]));
  return all.map((covered) => ({ covered, before: null, after: null, ...changeOf.get(covered) }));
};

const changedOf = (decided: readonly Decided[]): CoveredTask[] =>
  decided.filter(({ before, after }) => before !== after).map(({ covered }) => covered);

const outcomesOf = (decided: readonly Decided[], outcome: 'done' | 'deleted'): SubjectOutcome[] =>
  decided.map(({ covered, before, after }) => {
    const hold = before ?? after;
    return before === after || hold === null
      ? failureOf(covered, 'hold_changed')
      : { ...outcomeOf(covered, outcome), previous: { hold } };
  });

const isSelected = (hold: HoldRecord | null, { sinceMs, taskId }: CoveredTask): boolean =>
  isSelectedHold(hold, { heldAtMs: sinceMs, deadTaskId: taskId === noTaskId ? null : taskId });

const endSelected: HoldDecision<CoveredTask> = (present, covered) =>
  isSelected(present, covered) ? null : present;

const holding: Action = {
  async apply(step, pending) {
    const { reason, createdBy, parameters } = step.operation;
    const shared = {
      reason: reason ?? '',
      heldBy: createdBy,
      untilMs: parameters.until ?? null,
      deadTaskId: null,
      group: null,
    };
    const decided = await decideHolds(
      step,
      pending,
      (present, covered, heldAtMs) =>
        present ?? { ...threadOf(covered), ...shared, queueId: covered.queueId, heldAtMs },
    );
    return { outcomes: outcomesOf(decided, 'done') };
  },
  async undo(step, done) {
    const decided = await decideHolds(step, done, (present, { previous }) =>
      undoHold(present, previous?.hold),
    );
    return storeUndone(step.transaction.sql, changedOf(decided));
  },
};

const release: Action = {
  apply: async (step, pending) => ({
    outcomes: outcomesOf(await decideHolds(step, pending, endSelected), 'done'),
  }),
  async undo(step, seen) {
    const { sql } = step.transaction;
    // The undo restores holds from copies saved in the operation's rows. A concurrent erasure of a dead task may clear
    // such a copy, so lock the dead tasks first and then read the rows again.
    const dead = await lockDead(
      sql,
      taskIdsOf(seen).filter((id) => id !== noTaskId),
    );
    const below = Math.max(...seen.map(({ place }) => place)) + 1;
    const done = await readProcessedBelow(sql, step.operation.id, {
      outcome: 'done',
      below,
      limit: seen.length,
    });
    const finished = await readFinished(sql, taskIdsOf(done));
    const decided = await decideHolds(step, done, (present, { previous, taskId }, nowMs) =>
      undoRelease(present, previous?.hold, {
        nowMs,
        isReplaced:
          finished.get(taskId)?.state === 'RESTARTED' || (dead.get(taskId)?.supersededBy ?? null) !== null,
      }),
    );
    return storeUndone(sql, changedOf(decided));
  },
};

/** Restarts the dead task that holds a thread, which ends the hold. An undo holds the thread again (R23). */
const retry: Action = {
  ...deadTaskActions.restart,
  async apply(step, pending) {
    // Queues and dead tasks come before threads in the lock order.
    await lockForRestart(step.transaction.sql, taskIdsOf(pending));
    const decided = await decideHolds(step, pending, (present) => present);
    const held = decided.filter(({ before, covered }) => isSelected(before, covered));
    const failures = decided
      .filter((one) => !held.includes(one))
      .map(({ covered }) => failureOf(covered, 'hold_changed'));
    // Drop `lastRestartAtMs` from the result. The next batch would use it as its requested time, but each retried task
    // must keep its original scheduled time.
    const { outcomes } = await deadTaskActions.restart.apply(
      step,
      held.map(({ covered }) => covered),
    );
    return { outcomes: [...failures, ...outcomes] };
  },
};

const drop: Action = {
  async apply(step, pending) {
    const dead = await lockDead(step.transaction.sql, taskIdsOf(pending));
    const decided = await decideHolds(step, pending, endSelected);
    await deleteDeadTasks(
      step.transaction,
      changedOf(decided).flatMap(({ taskId }) => dead.get(taskId) ?? []),
      { kind: 'dropped', atMs: decided.find(({ atMs }) => atMs !== undefined)?.atMs, ...causeOfStep(step) },
    );
    return { outcomes: outcomesOf(decided, 'deleted') };
  },
};

/** The actions on threads (R28). A skip releases a hold that a dead task has caused. */
export const threadActions = { hold: holding, release, retry, skip: release, drop };
