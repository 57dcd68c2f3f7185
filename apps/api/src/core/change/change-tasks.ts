import {
  decideAdvance,
  decideDeathHold,
  decideReturn,
  type ReturnCause,
  type ThreadChange,
} from '@spool/thread-engine';
import { type Caller, coversQueue, systemCaller } from '../../shared/caller.js';
import { idsOf } from '../../shared/collections.js';
import { insertCancelled } from '../../store/tasks/finished-tasks.js';
import { deleteLeases } from '../../store/leases/leases.js';
import { deleteTasks } from '../../store/tasks/tasks.js';
import { type HoldRecord, storeHolds } from '../../store/threads/thread-holds.js';
import { deleteThreads } from '../../store/threads/threads.js';
import type { LockedTask, LockedTasks, Outcome } from './locked-tasks.js';
import type { TaskTransaction } from '../transaction/task-transactions.js';
import { planThreads, type ThreadBatch, type ThreadPlans } from './thread-plans.js';
import {
  type Change,
  changeOf,
  type ChangeOptions,
  isCancellation,
  isFinal,
  type Promotions,
  queueOf,
  settledTokenOf,
  staysLive,
  type Work,
} from './changes.js';
import { countChanges, noteLimits, recordStats, recordSteps } from './count-changes.js';
import { noteDeleted } from './note-deleted.js';
import { recordRestartEnds } from './restart-ends.js';
import { type LockedChanges, withSupersededOutcomes } from './superseded-outcomes.js';
import {
  deleteEnded,
  insertCompletions,
  insertDeaths,
  insertFailures,
  keepAwaited,
} from './write-endings.js';
import { insertEvents } from './write-events.js';
import { writeThreads } from './write-threads.js';

/**
 * Applies outcomes to locked live tasks, and elects the next head of each thread. This is the only path by which a task
 * leaves its thread, returns to it or moves in it (R1 to R8, R10). Each task has at most one outcome. The number of
 * statements does not depend on the number of outcomes.
 */
export const changeTasks = async (
  transaction: TaskTransaction,
  locked: LockedTasks,
  outcomes: readonly Outcome[],
  options: ChangeOptions = {},
): Promise<Promotions> => {
  if (outcomes.length === 0) return new Map();
  const given = { locked, changes: outcomes.map((outcome) => changeOf(locked, outcome)) };
  const extending = withSupersededOutcomes(transaction, given, options.advances);
  return await applyChanges(transaction, extending === null ? given : await extending, options);
};

const applyChanges = async (
  transaction: TaskTransaction,
  { locked, changes }: LockedChanges,
  { early, newHolds = [], advances }: ChangeOptions,
): Promise<Promotions> => {
  const deathHolds = holdsOfDeaths(locked, changes);
  const holds = [...newHolds, ...deathHolds];
  storeHolds(transaction.sql, holds);
  const batches = batchesOf(locked, changes, holds);
  const threadPlans = await (advances === undefined
    ? planThreads(transaction, batches, locked)
    : planWithAdvances(transaction, locked, batches, advances));
  const work: Work = { transaction, locked, changes, batches, threadPlans };
  countChanges(work);
  insertEvents(work, deathHolds, await insertDeaths(work));
  await insertCompletions(work);
  await keepAwaited(work);
  const cancelled = changes.filter(isCancellation).map((one) => ({ id: one.id, token: settledTokenOf(one) }));
  insertCancelled(transaction.sql, cancelled, locked.nowMs);
  const quoted = changes.filter(deletesQuotedTask).map(({ task }) => task);
  if (quoted.length > 0) await noteDeleted(transaction, quoted);
  deleteEnded(work);
  await recordRestartEnds(work);
  insertFailures(work);
  const endedKeys = new Set(changes.flatMap(({ task }) => task.lease?.key ?? []));
  deleteTasks(transaction.sql, idsOf(changes.filter(isFinal)));
  deleteLeases(
    transaction.sql,
    [...endedKeys].filter((key) => advances?.has(key) !== true),
  );
  deleteThreads(transaction.sql, endedThreadsOf(threadPlans));
  const promotions = await writeThreads(work, early);
  noteLimits(work);
  recordStats(work);
  recordSteps(work);
  return promotions;
};

/** The threads whose last member has left (R10). */
const endedThreadsOf = ({ plans }: ThreadPlans): string[] =>
  [...plans].filter(([, { current }]) => current?.kind !== 'member').map(([key]) => key);

/**
 * Whether this change deletes a task whose error may be quoted in a queue's summary of recent attempts. A task with
 * `attempt` 0 normally has no error. In a push queue it can, because tasks reserved by lookahead are delivered before
 * their attempt is counted.
 */
const deletesQuotedTask = (change: Change): boolean =>
  change.kind === 'deleted' &&
  !isCancellation(change) &&
  (change.task.attempt > 0 || change.queue.configuration.push !== null);

/**
 * Decides which task runs next in each thread. For a thread in `advances`, that is the reserved task that takes over
 * the thread's lease (A3). The other threads choose a head as usual.
 */
const planWithAdvances = async (
  transaction: TaskTransaction,
  locked: LockedTasks,
  batches: readonly ThreadBatch[],
  advances: ReadonlyMap<string, LockedTask>,
): Promise<ThreadPlans> => {
  const electing = batches.filter(({ thread }) => !advances.has(thread.key));
  const elected = await planThreads(transaction, electing, locked);
  const plans = new Map(elected.plans);
  for (const { thread, changes } of batches) {
    const running = advances.get(thread.key);
    if (running !== undefined) plans.set(thread.key, decideAdvance(thread.size, changes.length, running));
  }
  return { plans, members: elected.members };
};

/**
 * Chooses the head of each locked thread after the thread was held or released (R22). The caller must also have locked
 * each thread's current member, which is its running task or else its head.
 */
export const electHeads = async (
  transaction: TaskTransaction,
  locked: LockedTasks,
  heldKeys: ReadonlySet<string>,
): Promise<void> => {
  const batches = [...locked.threads].map(([key, thread]) => ({
    thread,
    changes: [],
    isHeld: heldKeys.has(key),
  }));
  const threadPlans = await planThreads(transaction, batches, locked);
  deleteThreads(transaction.sql, endedThreadsOf(threadPlans));
  await writeThreads({ transaction, locked, changes: [], batches, threadPlans });
};

/** Returns the id of the task that became the head of this task's thread, if the caller may access the head's queue. */
export const promotedFor = (
  promotions: Promotions,
  { threadKey }: Pick<LockedTask, 'threadKey'>,
  caller: Caller,
): { promoted?: string } => {
  const promotion = threadKey === null ? undefined : promotions.get(threadKey);
  if (promotion === undefined || !coversQueue(caller, promotion.queue.name)) return {};
  return { promoted: promotion.member.id };
};

/** Returns the hold to put on a task's thread when the task dies, or null unless its queue holds on death (R23). */
export const holdOfDeath = (
  locked: LockedTasks,
  task: LockedTask,
  death: { readonly id: string; readonly type: string | null; readonly group: string | null },
): HoldRecord | null => {
  const thread = locked.threads.get(task.threadKey ?? '');
  if (thread === undefined) return null;
  const hold = decideDeathHold(queueOf(locked, task).configuration.onDeath, death, locked.nowMs);
  return hold && { ...thread, ...hold, queueId: task.queueId, heldBy: systemCaller.name, group: death.group };
};

const holdsOfDeaths = (locked: LockedTasks, changes: readonly Change[]): HoldRecord[] =>
  changes
    .filter((change) => change.kind === 'dead')
    .flatMap(({ id, task, failure }) => holdOfDeath(locked, task, { id, ...failure }) ?? []);

const batchesOf = (
  { threads }: LockedTasks,
  changes: readonly Change[],
  holds: readonly HoldRecord[],
): ThreadBatch[] => {
  const heldKeys = new Set(holds.map(({ key }) => key));
  const batches: ThreadBatch[] = [];
  for (const [key, ofThread] of Map.groupBy(changes, ({ task }) => task.threadKey)) {
    const thread = threads.get(key ?? '');
    if (thread === undefined) continue;
    const isHeld = thread.isHeld || heldKeys.has(thread.key);
    batches.push({ thread, changes: ofThread.map(threadChangeOf), isHeld });
  }
  return batches;
};

const threadChangeOf = (change: Change): ThreadChange => {
  if (!staysLive(change)) return { kind: 'leaves', id: change.id };
  if (change.kind === 'returned' && change.takesFront === true)
    return { kind: 'returns', id: change.id, scheduledAtMs: change.scheduledAtMs, isPinned: true };
  return decideReturn(change, returnCauseOf(change), change.queue.configuration.retryOrder);
};

const returnCauseOf = ({ kind, task }: Change): ReturnCause => {
  if (kind === 'retrying') return 'failure';
  return task.lease === null ? 'reschedule' : 'release';
};
