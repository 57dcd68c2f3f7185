import { decideEligibleAtMs, rankOf } from '@spool/thread-engine';
import { type CoveredTask, storeUndone, type SubjectOutcome } from '../../store/operation-tasks.js';
import {
  findQueue,
  lockQueueShared,
  lockQueuesShared,
  type QueueRecord,
  threadScopeOf,
} from '../../store/queues.js';
import { updateQueuesOfTasks } from '../../store/tasks.js';
import { changeTasks, queueOf } from '../change-tasks.js';
import { type LockedTask, loadLockedTasks, type LockedTasks } from '../locked-tasks.js';
import { changePriorities, inheritPriorities } from '../priorities.js';
import { restoreCancelled } from '../restore.js';
import type { TaskTransaction } from '../task-transactions.js';
import { type Action, failureOf, outcomeOf, type Step, taskIdsOf } from './action.js';

/** A covered task that is locked and ENQUEUED. */
interface Enqueued {
  readonly covered: CoveredTask;
  readonly task: LockedTask;
  readonly queue: QueueRecord;
}

/** Locks covered tasks, and finds those that are ENQUEUED in the queue in which they were selected, or in `queueId`. */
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
  async apply({ transaction }, pending) {
    const { locked, enqueued, failures } = await lockEnqueued(transaction, pending);
    await changeTasks(
      transaction,
      locked,
      enqueued.map(({ task }) => ({ kind: 'deleted', id: task.id })),
    );
    return { outcomes: [...failures, ...enqueued.map(({ covered }) => outcomeOf(covered, 'deleted'))] };
  },
};

/** Changes the state of those covered tasks that allow it. */
type Transition = (
  transaction: TaskTransaction,
  all: readonly CoveredTask[],
) => Promise<{ readonly changed: CoveredTask[]; readonly failures: SubjectOutcome[] }>;

const toCancelled: Transition = async (transaction, all) => {
  const { locked, enqueued, failures } = await lockEnqueued(transaction, all);
  await changeTasks(
    transaction,
    locked,
    enqueued.map(({ task }) => ({ kind: 'deleted', id: task.id, isCancelled: true })),
  );
  return { changed: coveredOf(enqueued), failures };
};

const toEnqueued: Transition = async (transaction, all) => {
  const restored = await restoreCancelled(
    transaction,
    new Map(all.map(({ taskId, queueId }) => [taskId, queueId])),
  );
  const gone = all.filter(({ taskId }) => !restored.has(taskId));
  return {
    changed: all.filter(({ taskId }) => restored.has(taskId)),
    failures: gone.map((covered) => failureOf(covered, 'task_not_found')),
  };
};

const transitionAction = (forward: Transition, backward: Transition): Action => ({
  async apply({ transaction }, pending) {
    const { changed, failures } = await forward(transaction, pending);
    return { outcomes: [...failures, ...changed.map((covered) => outcomeOf(covered, 'done'))] };
  },
  undo: async ({ transaction }, done) =>
    storeUndone(transaction.sql, (await backward(transaction, done)).changed),
});

type FieldWrite = (
  transaction: TaskTransaction,
  locked: LockedTasks,
  changes: readonly (Enqueued & { readonly value: number })[],
) => Promise<unknown>;

/** Sets a field of tasks to a parameter of the operation. The undo passes tasks whose field has changed since. */
const fieldAction = (
  field: 'scheduledAtMs' | 'priority',
  parameter: 'scheduledAt' | 'priority',
  write: FieldWrite,
): Action => ({
  async apply({ transaction, operation }, pending) {
    const value = operation.parameters?.[parameter];
    if (value === undefined) throw new Error(`Operation ${operation.id} has no "${parameter}".`);
    const { locked, enqueued, failures } = await lockEnqueued(transaction, pending);
    await write(
      transaction,
      locked,
      enqueued.map((one) => ({ ...one, value })),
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
      return value !== undefined && one.task[field] === operation.parameters?.[parameter]
        ? { ...one, value }
        : [];
    });
    await write(transaction, locked, reverted);
    return storeUndone(transaction.sql, coveredOf(reverted));
  },
});

const reschedule = fieldAction('scheduledAtMs', 'scheduledAt', (transaction, locked, changes) =>
  changeTasks(
    transaction,
    locked,
    changes.map(({ task: { id, attempt }, value }) => ({
      kind: 'returned',
      id,
      scheduledAtMs: value,
      attempt,
    })),
  ),
);

const prioritize = fieldAction('priority', 'priority', (transaction, _locked, changes) =>
  changePriorities(
    transaction,
    changes.map(({ task, queue, value }) => ({ task, queue, priority: value })),
  ),
);

const keepsThread = ({ task, queue }: Enqueued, target: QueueRecord): boolean =>
  task.threadKey === null || threadScopeOf(queue) === threadScopeOf(target);

/** Moves tasks into queues that are locked against deletion. Their threads do not change, so none elects (R27). */
const moveTasks = async (
  { transaction, nowMs }: Step,
  moves: readonly (Enqueued & { readonly target: QueueRecord })[],
): Promise<void> => {
  const { sql, counters, ready, lanes } = transaction;
  const rows = moves.map(({ task, queue, target }) => {
    counters.add(queue.id, 'live', -1);
    counters.add(target.id, 'live', 1);
    if (task.eligibleAtMs === null) {
      counters.add(queue.id, 'waiting', -1);
      counters.add(target.id, 'waiting', 1);
      return { id: task.id, queueId: target.id, eligibleAtMs: null };
    }
    const eligibleAtMs = decideEligibleAtMs(target.configuration.ordering, task.eligibleAtMs, nowMs);
    ready.add(target.id, task.type, rankOf(task.priority, eligibleAtMs));
    if (queue.hasHadLimits && task.limitKey !== null) lanes.add(queue.id, task.limitKey);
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
    const target = await lockQueueShared(transaction.sql, operation.parameters?.toQueue ?? '');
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
    const movedTo = await findQueue(transaction.sql, operation.parameters?.toQueue ?? '');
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
  prioritize,
  move,
};
