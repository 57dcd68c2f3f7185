/** The types and helpers that the steps of `changeTasks` share. */
import { deadRetentionMsOf } from '@spool/contracts';
import { type DeadRoute, decideDeadRoute } from '@spool/thread-engine';
import { systemCause } from '../../shared/caller.js';
import type { QueueRecord } from '../../store/queues/queues.js';
import type { HoldRecord } from '../../store/threads/thread-holds.js';
import type { Failure, LockedTask, LockedTasks, Outcome } from './locked-tasks.js';
import type { TaskTransaction } from '../transaction/task-transactions.js';
import type { EarlyChoice } from './early-choice.js';
import type { PlannedMember, ThreadBatch, ThreadPlans } from './thread-plans.js';

/** An outcome with its task and the task's queue. */
export type Change = Outcome & { readonly task: LockedTask; readonly queue: QueueRecord };
export type ChangeTo<Kind extends Outcome['kind']> = Extract<Change, { kind: Kind }>;
export type FinalChange = ChangeTo<'completed' | 'dead' | 'deleted'>;

export interface ChangeOptions {
  /** The early claim that may take the promoted tasks. */
  readonly early?: EarlyChoice | undefined;
  /**
   * Thread holds to store with the outcomes. A held thread stops instead of promoting its next task. The caller records
   * their events.
   */
  readonly newHolds?: readonly HoldRecord[];
  /**
   * Maps a thread key to the task that takes over the thread's lease. The worker reserved that task with lookahead, and
   * has now completed the tasks before it.
   */
  readonly advances?: ReadonlyMap<string, LockedTask>;
}

export interface Work {
  readonly transaction: TaskTransaction;
  readonly locked: LockedTasks;
  readonly changes: readonly Change[];
  readonly batches: readonly ThreadBatch[];
  readonly threadPlans: ThreadPlans;
}

/** A waiting task that is now next to run in its thread. Its queue may differ from that of the changed tasks. */
export interface Promotion {
  readonly threadKey: string;
  readonly member: PlannedMember;
  readonly queue: QueueRecord;
  readonly eligibleAtMs: number;
}

/** The members that a batch of outcomes promoted, by thread key. */
export type Promotions = ReadonlyMap<string, Promotion>;

export const queueOf = (locked: LockedTasks, { queueId }: LockedTask): QueueRecord => {
  const queue = locked.queues.get(queueId);
  if (queue === undefined) throw new Error(`Queue ${queueId} has live tasks but no row.`);
  return queue;
};

export const changeOf = (locked: LockedTasks, outcome: Outcome): Change => {
  const task = locked.tasks.get(outcome.id);
  if (task === undefined)
    throw new Error(`An outcome names task ${outcome.id}, which this transaction has not locked.`);
  return { task, queue: queueOf(locked, task), ...unlessSuperseded(task, outcome) };
};

/** The cancellation of a task for a newer one (D2). */
export const cancellationOf = (id: string) =>
  ({ kind: 'deleted', id, isCancelled: true, event: { kind: 'superseded', ...systemCause } }) as const;

/** Turns the failure, release or expiry of a superseded task into its cancellation (D2). Other outcomes stay as they are. */
export const unlessSuperseded = ({ supersededBy, lease }: LockedTask, outcome: Outcome): Outcome => {
  if (supersededBy === null || outcome.kind === 'completed' || outcome.kind === 'deleted') return outcome;
  const cancellation = cancellationOf(outcome.id);
  // Without a lease, the task is reserved or waits at the front. It can die of its expiry, which would hold its thread.
  if (lease === null) return outcome.kind === 'dead' ? cancellation : outcome;
  return outcome.kind === 'returned' ? cancellation : { ...cancellation, failure: outcome.failure };
};

export const hasFailed = <Ended extends Outcome>(
  outcome: Ended,
): outcome is Ended & { readonly failure: Failure } =>
  outcome.kind !== 'completed' && outcome.kind !== 'returned' && outcome.failure !== undefined;

/** The lease token with which a worker reported the failure. Null if the lease lapsed, or no attempt failed. */
export const settledTokenOf = (change: Change): string | null =>
  hasFailed(change) && !change.failure.lapsed ? (change.task.lease?.token ?? null) : null;

/** The name of an attempt's outcome in responses. An attempt ends in a deletion only if its task is superseded (D2). */
export const endOfLease = <Kind extends Outcome['kind']>({ kind }: { readonly kind: Kind }) =>
  kind === 'deleted' ? 'cancelled' : (kind as Exclude<Kind, 'deleted'>);

export const staysLive = (change: Change): change is ChangeTo<'retrying' | 'returned'> =>
  change.kind === 'retrying' || change.kind === 'returned';

export const isFinal = (change: Change): change is FinalChange => !staysLive(change);

export const isCancellation = (change: Change): boolean =>
  change.kind === 'deleted' && change.isCancelled === true;

export const targetOf = (
  { forwardTargets }: LockedTasks,
  { configuration }: QueueRecord,
): QueueRecord | undefined =>
  configuration.deadLetter.queue === undefined
    ? undefined
    : forwardTargets.get(configuration.deadLetter.queue);

export const routeOf = (locked: LockedTasks, { queue, task }: ChangeTo<'dead'>): DeadRoute => {
  const { deadLetter, retention, onDeath } = queue.configuration;
  return decideDeadRoute({
    mode: deadLetter.mode,
    retentionMs: deadRetentionMsOf(retention),
    holdsThread: onDeath === 'hold' && task.threadKey !== null,
    hasTarget: targetOf(locked, queue) !== undefined,
  });
};

export const isRetained = ({ queue }: ChangeTo<'completed'>): boolean =>
  queue.configuration.retention.completedMs > 0;

/** Whether a change leaves no record of the task. The task's history must then be deleted too. */
export const isForgotten = (locked: LockedTasks, change: Change): boolean => {
  switch (change.kind) {
    case 'deleted':
      return !isCancellation(change);
    case 'completed':
      return !isRetained(change);
    case 'dead':
      return routeOf(locked, change) === 'discard';
    case 'retrying':
    case 'returned':
      return false;
  }
};

/** Whether a task can still be read after an outcome. */
export const keepsTask = (locked: LockedTasks, outcome: Outcome): boolean =>
  !isForgotten(locked, changeOf(locked, outcome));
