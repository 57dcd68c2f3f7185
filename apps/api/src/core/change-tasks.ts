import type { DeadLetterRecord } from '@spool/contracts';
import {
  type DeadRoute,
  decideDeadRoute,
  decideDeathHold,
  decideEligibleAtMs,
  decideFailure,
  decideForward,
  decideReturn,
  eligibleAtMsAfter,
  overtakeOf,
  rankOf,
  type ReturnCause,
  type ThreadChange,
} from '@spool/thread-engine';
import { type Caller, coversQueue, systemCaller } from '../auth/caller.js';
import type { TaskStep } from '../monitoring/tracing.js';
import { type AwaitedOutcome, insertAwaitedOutcomes } from '../store/awaited-outcomes.js';
import { insertDead } from '../store/dead-tasks.js';
import { fingerprintOf } from '../store/error-groups.js';
import { deleteFailedAttempts, insertFailedAttempts } from '../store/failed-attempts.js';
import {
  type FinishedInsert,
  insertCancelled,
  insertCompletedWithoutResult,
  insertFinished,
} from '../store/finished-tasks.js';
import { deleteLeases } from '../store/leases.js';
import {
  type CountKind,
  readRestartedFrom,
  storeOutcomes,
  type SubjectOutcome,
} from '../store/operation-tasks.js';
import { type QueueRecord, readQueues } from '../store/queues.js';
import { groupBy, idsOf } from '../store/sql.js';
import { deleteTags } from '../store/task-tags.js';
import { deleteTasks, parseBackoff, readPayloads, type TaskUpdate, updateTasks } from '../store/tasks.js';
import { type HoldRecord, storeHolds } from '../store/thread-holds.js';
import { deleteThreads, promoteMembers, type ThreadUpdate, updateThreads } from '../store/threads.js';
import type { Failure, LockedTask, LockedTasks, Outcome } from './locked-tasks.js';
import { inheritPriorities } from './priorities.js';
import { insertCopies, type TaskCopy } from './task-copies.js';
import type { TaskTransaction } from './task-transactions.js';
import {
  demotedMembers,
  memberOf,
  type PlannedMember,
  planThreads,
  type ThreadBatch,
  type ThreadPlans,
  writePins,
} from './thread-plans.js';

/** An outcome with its task and the task's queue. */
type Change = Outcome & { readonly task: LockedTask; readonly queue: QueueRecord };
type ChangeTo<Kind extends Outcome['kind']> = Extract<Change, { kind: Kind }>;
type FinalChange = ChangeTo<'completed' | 'dead' | 'deleted'>;

/** The options of {@link changeTasks}. */
export interface ChangeOptions {
  /** These threads are held instead of moving on. */
  readonly newHolds?: readonly HoldRecord[];
  /** Chooses the ids of promoted members that the caller leases in this transaction. They never become eligible. */
  readonly claimPromoted?: ((promotions: Promotions) => ReadonlySet<string>) | undefined;
}

interface Work extends Pick<ChangeOptions, 'claimPromoted'> {
  readonly transaction: TaskTransaction;
  readonly locked: LockedTasks;
  readonly changes: readonly Change[];
  readonly threadPlans: ThreadPlans;
}

/** A waiting member that became its thread's current member; its queue may be one that no changed task is in. */
export interface Promotion {
  readonly threadKey: string;
  readonly member: PlannedMember;
  readonly queue: QueueRecord;
  readonly eligibleAtMs: number;
}

type PromotedMember = Pick<Promotion, 'threadKey' | 'member'>;

/** The members that a batch of outcomes promoted, by thread key. */
export type Promotions = ReadonlyMap<string, Promotion>;

/**
 * Applies outcomes to locked live tasks and has their threads elect: the one path by which a task leaves its thread,
 * returns to it or moves in it (R1 to R8, R10). Each task has at most one outcome. The number of statements does not
 * depend on the number of outcomes.
 */
export const changeTasks = async (
  transaction: TaskTransaction,
  locked: LockedTasks,
  outcomes: readonly Outcome[],
  { newHolds = [], claimPromoted }: ChangeOptions = {},
): Promise<Promotions> => {
  if (outcomes.length === 0) return new Map();
  const changes = outcomes.map((outcome) => changeOf(locked, outcome));
  const holds = [...newHolds, ...holdsOfDeaths(locked, changes)];
  storeHolds(transaction.sql, holds);
  const threadPlans = await planThreads(transaction.sql, batchesOf(locked, changes, holds), locked);
  const work: Work = { transaction, locked, changes, threadPlans, claimPromoted };
  countChanges(work);
  await insertDeaths(work);
  await insertCompletions(work);
  await keepAwaited(work);
  insertCancelled(transaction.sql, idsOf(changes.filter(isCancellation)), locked.nowMs);
  deleteEnded(work);
  await recordRestartEnds(work);
  insertFailures(work);
  deleteLeases(
    transaction.sql,
    changes.flatMap(({ task }) => task.lease?.key ?? []),
  );
  const promotions = await writeThreads(work);
  noteLimits(work);
  recordStats(work);
  recordSteps(work);
  return promotions;
};

/** Elects the heads of all locked threads after their holds have changed (R22). Their current members are locked too. */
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
  const threadPlans = await planThreads(transaction.sql, batches, locked);
  await writeThreads({ transaction, locked, changes: [], threadPlans });
};

/** The member that the batch promoted in a task's thread, unless the caller may not read its queue. */
export const promotedFor = (
  promotions: Promotions,
  { threadKey }: Pick<LockedTask, 'threadKey'>,
  caller: Caller,
): { promoted?: string } => {
  const promotion = threadKey === null ? undefined : promotions.get(threadKey);
  if (promotion === undefined || !coversQueue(caller, promotion.queue.name)) return {};
  return { promoted: promotion.member.id };
};

/** A failed attempt of a leased task. */
export interface FailedTask {
  readonly failure: Failure;
  readonly retryable: boolean;
  /** Replaces the backoff; null for none. */
  readonly retryAfterMs: number | null;
}

/** The outcome of a failed attempt: another attempt (R5) or death (R6). */
export const failedOutcome = (locked: LockedTasks, task: LockedTask, failed: FailedTask): Outcome => {
  const { failure, retryable, retryAfterMs } = failed;
  const queue = queueOf(locked, task);
  const own = parseBackoff(task.backoff);
  const decision = decideFailure({
    attempt: task.attempt,
    maxAttempts: task.maxAttempts,
    backoff: own ?? queue.configuration.backoff,
    retryable,
    retryAfterMs,
    nowMs: locked.nowMs,
    random: Math.random(),
  });
  if (decision.outcome === 'retrying')
    return { kind: 'retrying', id: task.id, scheduledAtMs: decision.scheduledAtMs, failure };
  const group = fingerprintOf({ queue: queue.name, ...failure });
  return { kind: 'dead', id: task.id, failure: { ...failure, group } };
};

/** The queue of a locked task. */
export const queueOf = (locked: LockedTasks, { queueId }: LockedTask): QueueRecord => {
  const queue = locked.queues.get(queueId);
  if (queue === undefined) throw new Error(`Queue ${queueId} has live tasks but no row.`);
  return queue;
};

const changeOf = (locked: LockedTasks, outcome: Outcome): Change => {
  const task = locked.tasks.get(outcome.id);
  if (task === undefined)
    throw new Error(`An outcome names task ${outcome.id}, which this transaction has not locked.`);
  return { task, queue: queueOf(locked, task), ...outcome };
};

const staysLive = (change: Change): change is ChangeTo<'retrying' | 'returned'> =>
  change.kind === 'retrying' || change.kind === 'returned';

const isFinal = (change: Change): change is FinalChange => !staysLive(change);

const isCancellation = (change: Change): boolean => change.kind === 'deleted' && change.isCancelled === true;

/** The hold that a death puts on the thread of a locked task, if the task's queue asks for one (R23). */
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
  for (const [key, ofThread] of groupBy(changes, ({ task }) => task.threadKey)) {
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

const targetOf = ({ forwardTargets }: LockedTasks, { configuration }: QueueRecord): QueueRecord | undefined =>
  configuration.deadLetter.queue === undefined
    ? undefined
    : forwardTargets.get(configuration.deadLetter.queue);

const routeOf = (locked: LockedTasks, { queue }: ChangeTo<'dead'>): DeadRoute => {
  const { deadLetter, retention } = queue.configuration;
  return decideDeadRoute({
    mode: deadLetter.mode,
    retentionMs: retention.deadMs,
    hasTarget: targetOf(locked, queue) !== undefined,
  });
};

/** The token with which a worker failed the last attempt; null after a lapse. */
const settledTokenOf = ({ failure, task }: ChangeTo<'dead'>): string | null =>
  failure.lapsed ? null : (task.lease?.token ?? null);

/** Moves dead tasks as their queues' policies say (R6): into the DLQ, into another queue, or nowhere. */
const insertDeaths = async (work: Work): Promise<void> => {
  const { transaction, locked, changes } = work;
  const byRoute = groupBy(
    changes.filter((change) => change.kind === 'dead'),
    (death) => routeOf(locked, death),
  );
  await forwardDead(work, byRoute.get('forward') ?? []);
  const retained = byRoute.get('retain') ?? [];
  await insertDead(
    transaction.sql,
    retained.map((death) => ({
      id: death.id,
      diedAtMs: locked.nowMs,
      errorType: death.failure.type,
      errorMessage: death.failure.message,
      group: death.failure.group,
      token: settledTokenOf(death),
    })),
  );
};

/** Enqueues dead tasks into the forward targets of their queues, and keeps them as FORWARDED (R6, R13). */
const forwardDead = async (
  { transaction, locked }: Work,
  deaths: readonly ChangeTo<'dead'>[],
): Promise<void> => {
  const copies = deaths.map((death) => forwardedCopyOf(locked, death));
  for (const { queueId, type, attributes } of copies) {
    transaction.counters.add(queueId, 'live', 1);
    transaction.stats.add(queueId, 'enqueued');
    transaction.ready.add(queueId, type, rankOf(attributes.priority, locked.nowMs));
  }
  const newIds = await insertCopies(transaction.sql, copies, readPayloads);
  await insertFinished(
    transaction.sql,
    deaths.map((death, index) => ({
      ...finishedInsertOf(locked, death.task),
      state: 'FORWARDED',
      token: settledTokenOf(death),
      successorId: newIds[index] ?? null,
      errorType: death.failure.type,
      errorMessage: death.failure.message,
    })),
  );
};

const forwardedCopyOf = (locked: LockedTasks, { task, queue, failure }: ChangeTo<'dead'>): TaskCopy => {
  const target = targetOf(locked, queue);
  if (target === undefined) throw new Error(`Task ${task.id} is forwarded to a queue that is not locked.`);
  const { nowMs } = locked;
  const origin: DeadLetterRecord = {
    taskId: task.id,
    queue: queue.name,
    threadId: task.threadId,
    attempt: task.attempt,
    diedAt: new Date(nowMs).toISOString(),
    error: { type: failure.type, message: failure.message },
  };
  return {
    ...decideForward(target.configuration, nowMs),
    sourceId: task.id,
    queueId: target.id,
    threadKey: null,
    threadId: null,
    type: task.type,
    enqueuedAtMs: nowMs,
    payloadBytes: task.payloadBytes,
    attributes: {
      ...task,
      backoff: null,
      restartedFrom: null,
      deadLetter: JSON.stringify(origin),
      schedule: null,
    },
    isParked: false,
  };
};

const finishedInsertOf = (
  { nowMs }: LockedTasks,
  { id, lease }: LockedTask,
): Omit<FinishedInsert, 'state'> => ({
  id,
  endedAtMs: nowMs,
  result: null,
  workerId: lease?.workerId ?? '',
  startedAtMs: lease?.startedAtMs ?? nowMs,
  token: lease?.token ?? null,
  successorId: null,
  errorType: null,
  errorMessage: null,
});

const isRetained = ({ queue }: ChangeTo<'completed'>): boolean =>
  queue.configuration.retention.completedMs > 0;

/** Keeps completed tasks until their retention ends. */
const insertCompletions = async ({ transaction: { sql }, locked, changes }: Work): Promise<void> => {
  const retained = changes.filter((change) => change.kind === 'completed').filter(isRetained);
  const isPlain = ({ result, task }: ChangeTo<'completed'>): boolean =>
    result === null && task.lease !== null;
  insertCompletedWithoutResult(
    sql,
    retained.filter(isPlain).map(({ id }) => id),
    locked.nowMs,
  );
  await insertFinished(
    sql,
    retained
      .filter((completion) => !isPlain(completion))
      .map(({ task, result }) => ({ state: 'COMPLETED', ...finishedInsertOf(locked, task), result })),
  );
};

/** Keeps the outcomes that reads wait for, whatever the queues retain. Other tasks cost no statement. */
const keepAwaited = async ({ transaction, locked, changes }: Work): Promise<void> => {
  const awaited = changes
    .filter(({ task }) => task.isAwaited)
    .flatMap((change): AwaitedOutcome[] => {
      const ended = { id: change.id, endedAtMs: locked.nowMs, result: null, error: null };
      if (change.kind === 'completed') return [{ ...ended, state: 'COMPLETED', result: change.result }];
      if (isCancellation(change)) return [{ ...ended, state: 'CANCELLED' }];
      if (change.kind !== 'dead') return [];
      const { type, message } = change.failure;
      return [{ ...ended, state: 'DEAD', error: { type, message } }];
    });
  if (awaited.length > 0) await insertAwaitedOutcomes(transaction.sql, awaited);
};

/** Whether a task is gone without a record, so that its history goes with it. */
const isForgotten = (locked: LockedTasks, change: Change): boolean => {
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

/** Counts each task out of the place that it leaves, and one that ends into the place where it is kept. */
const countChanges = ({ transaction: { counters }, locked, changes }: Work): void => {
  for (const change of changes) {
    const { queueId, lease, eligibleAtMs } = change.task;
    if (lease !== null) counters.add(queueId, 'inProgress', -1);
    else if (eligibleAtMs === null) counters.add(queueId, 'waiting', -1);
    if (isFinal(change)) counters.add(queueId, 'live', -1);
    if (change.kind === 'completed' && isRetained(change)) counters.add(queueId, 'completed', 1);
    if (change.kind === 'dead' && routeOf(locked, change) === 'retain') counters.add(queueId, 'dead', 1);
  }
};

/** Deletes ended tasks from the live table, and the history of those that leave no record. */
const deleteEnded = ({ transaction, locked, changes }: Work): void => {
  const ended = changes.filter(isFinal);
  const ids = idsOf(ended);
  deleteTasks(transaction.sql, ids);
  transaction.cache.forgetLocations(ids);
  const forgotten = ended.filter((change) => isForgotten(locked, change));
  deleteFailedAttempts(transaction.sql, idsOf(forgotten));
  deleteTags(
    transaction.sql,
    forgotten.map(({ task }) => task),
  );
};

/** Inserts failed attempts, except those of tasks that leave no record. */
const insertFailures = ({ transaction, locked, changes }: Work): void => {
  const failures = changes
    .filter((change) => change.kind === 'retrying' || change.kind === 'dead')
    .filter((change) => !isForgotten(locked, change));
  insertFailedAttempts(
    transaction.sql,
    failures.flatMap(({ task, task: { lease }, failure }) =>
      lease === null
        ? []
        : [
            {
              taskId: task.id,
              queueId: task.queueId,
              threadKey: task.threadKey,
              attempt: task.attempt,
              token: lease.token,
              lapsed: failure.lapsed,
              workerId: lease.workerId,
              startedAtMs: lease.startedAtMs,
              endedAtMs: locked.nowMs,
              errorType: failure.type,
              errorMessage: failure.message,
              errorStack: failure.stack,
            },
          ],
    ),
  );
};

interface RestartEnd {
  readonly outcome: 'passed' | 'failed_again' | 'removed';
  readonly kind: CountKind;
  readonly newGroup: string | null;
}

const restartEndOf = (change: FinalChange, groupBefore: string | null): RestartEnd => {
  switch (change.kind) {
    case 'completed':
      return { outcome: 'passed', kind: 'passed', newGroup: null };
    case 'deleted':
      return { outcome: 'removed', kind: 'removed', newGroup: null };
    case 'dead': {
      const { group } = change.failure;
      const kind = group === groupBefore ? 'failedAgainAlike' : 'failedAgainAnew';
      return { outcome: 'failed_again', kind, newGroup: group };
    }
  }
};

/** Records the ends of restarted tasks for the operations that restarted them. Other tasks cost nothing here. */
const recordRestartEnds = async ({ transaction, changes }: Work): Promise<void> => {
  const ended = changes.filter(isFinal).filter(({ task }) => task.restartedFrom !== null);
  if (ended.length === 0) return;
  const restarted = await readRestartedFrom(
    transaction.sql,
    ended.flatMap(({ task }) => task.restartedFrom ?? []),
  );
  const outcomes: SubjectOutcome[] = [];
  for (const change of ended) {
    const covered = restarted.get(change.id);
    if (covered === undefined) continue;
    const { operationId, place } = covered;
    const { outcome, kind, newGroup } = restartEndOf(change, covered.group);
    const code = isCancellation(change) ? 'task_cancelled' : null;
    outcomes.push({ operationId, place, outcome, code, newId: change.id, newGroup });
    transaction.operationCounts.add({ operationId, kind, group: newGroup, sampleId: change.id });
  }
  storeOutcomes(transaction.sql, outcomes);
};

/** Writes the plans: the times of tasks that stay live, the members that become eligible or wait, the threads' rows. */
const writeThreads = async (work: Work): Promise<Promotions> => {
  const { transaction, locked, threadPlans } = work;
  const returned = returnedTasks(work);
  const demoted = demotedMembers(threadPlans).filter(({ id }) => !returned.has(id));
  const members = promotedMembers(work, returned);
  const otherQueueIds = members.map(({ member }) => member.queueId).filter((id) => !locked.queues.has(id));
  const promotions = promotionsOf(locked, members, await readQueues(transaction.sql, otherQueueIds));
  for (const { queueId } of demoted) transaction.counters.add(queueId, 'waiting', 1);
  updateTasks(transaction.sql, [
    ...returned.values(),
    ...demoted.map(({ id, scheduledAtMs, attempt }) => ({ id, scheduledAtMs, attempt, eligibleAtMs: null })),
  ]);
  writePromotions(work, promotions);
  writeOtherThreads(work, promotions);
  writePins(transaction.sql, threadPlans, locked.threads);
  await inheritPriorities(transaction, [
    ...work.changes.map(({ task: { threadKey }, queue }) => ({ threadKey, queue })),
    ...promotions.values(),
  ]);
  return promotions;
};

/** The rows of the tasks that stay live, with their new times and attempts, by id. */
const returnedTasks = ({ transaction, locked, changes, threadPlans }: Work): Map<string, TaskUpdate> => {
  const updates = new Map<string, TaskUpdate>();
  for (const change of changes.filter(staysLive)) {
    const { id, scheduledAtMs, task, queue } = change;
    const plan = task.threadKey === null ? null : threadPlans.plans.get(task.threadKey);
    const member = { kind: 'member', id, scheduledAtMs, eligibleAtMs: task.eligibleAtMs } as const;
    const { ordering } = queue.configuration;
    // A member whose thread has no row waits until that is repaired.
    const eligibleAtMs =
      plan === undefined ? null : eligibleAtMsAfter(plan, member, { ordering, nowMs: locked.nowMs });
    const attempt = change.kind === 'returned' ? change.attempt : task.attempt;
    updates.set(id, { id, scheduledAtMs, attempt, eligibleAtMs });
    if (eligibleAtMs === null) transaction.counters.add(task.queueId, 'waiting', 1);
    else transaction.ready.add(task.queueId, task.type, rankOf(task.priority, eligibleAtMs));
  }
  return updates;
};

/** The waiting members that the plans promote. */
const promotedMembers = (
  { threadPlans }: Work,
  returned: ReadonlyMap<string, TaskUpdate>,
): PromotedMember[] => {
  const members: PromotedMember[] = [];
  for (const [threadKey, { promoted }] of threadPlans.plans)
    if (promoted?.kind === 'member' && !returned.has(promoted.id))
      members.push({ threadKey, member: memberOf(threadPlans, promoted.id) });
  return members;
};

const promotionsOf = (
  locked: LockedTasks,
  members: readonly PromotedMember[],
  otherQueues: ReadonlyMap<number, QueueRecord>,
): Promotions => {
  const promotions = new Map<string, Promotion>();
  for (const { threadKey, member } of members) {
    const queue = locked.queues.get(member.queueId) ?? otherQueues.get(member.queueId);
    if (queue === undefined) throw new Error(`Queue ${member.queueId} has live tasks but no row.`);
    const eligibleAtMs = decideEligibleAtMs(queue.configuration.ordering, member.scheduledAtMs, locked.nowMs);
    promotions.set(threadKey, { threadKey, member, queue, eligibleAtMs });
  }
  return promotions;
};

const writePromotions = ({ transaction, threadPlans, claimPromoted }: Work, promotions: Promotions): void => {
  const claimedIds = claimPromoted?.(promotions);
  const rows = [...promotions.values()].map(({ threadKey, member, eligibleAtMs }) => {
    const size = threadPlans.plans.get(threadKey)?.size ?? 0;
    transaction.counters.add(member.queueId, 'waiting', -1);
    if (claimedIds?.has(member.id) === true) return { memberId: member.id, eligibleAtMs: null, size };
    transaction.ready.add(member.queueId, undefined, rankOf(member.priority, eligibleAtMs));
    return { memberId: member.id, eligibleAtMs, size };
  });
  promoteMembers(transaction.sql, rows);
};

/** Updates the rows of threads without a promotion; threads whose last member has left are deleted (R10). */
const writeOtherThreads = ({ transaction, locked, threadPlans }: Work, promotions: Promotions): void => {
  const ended: string[] = [];
  const updates: ThreadUpdate[] = [];
  for (const [key, { current, size }] of threadPlans.plans) {
    if (promotions.has(key)) continue;
    const lastArrivalMs = locked.threads.get(key)?.lastArrivalMs ?? null;
    if (current?.kind === 'member') updates.push({ key, current: { id: current.id }, size, lastArrivalMs });
    else ended.push(key);
  }
  deleteThreads(transaction.sql, ended);
  updateThreads(transaction.sql, updates);
};

/** Notes the slots that were freed (L6), and the lanes that tasks may have left. */
const noteLimits = ({ transaction: { ready, lanes }, changes }: Work): void => {
  for (const { task, queue } of changes) {
    if (!queue.hasHadLimits) continue;
    if (task.lease !== null) ready.addFreedSlot(queue.id);
    else if (task.limitKey !== null && task.eligibleAtMs !== null) lanes.add(queue.id, task.limitKey);
  }
};

/** Counts how attempts ended, and how long they ran. */
const recordStats = ({ transaction: { stats }, locked, changes }: Work): void => {
  for (const change of changes) {
    if (change.kind === 'returned' || change.kind === 'deleted') continue;
    const { queueId, lease } = change.task;
    if (lease !== null) stats.addDuration(queueId, 'run', locked.nowMs - lease.startedAtMs);
    stats.add(queueId, change.kind === 'completed' ? 'completed' : 'failed');
    if (change.kind === 'dead') stats.add(queueId, 'died');
    if (change.kind !== 'completed' && change.failure.lapsed) stats.add(queueId, 'lapsed');
    if (ranBeforeEarlierArrival(locked, change.task)) stats.add(queueId, 'overtook');
  }
};

/** The next member's `restartedFrom` is not read, so the metric leaves out overtakes of a restart. */
const ranBeforeEarlierArrival = (
  { earliestOthers }: LockedTasks,
  { id, threadKey, attempt, restartedFrom }: LockedTask,
): boolean => {
  const next = earliestOthers.get(threadKey ?? '') ?? null;
  const later = next && { taskId: next.id, attempt: next.attempt, restartedFrom: null };
  return overtakeOf({ taskId: id, attempt, restartedFrom }, later) !== null;
};

const stepOf = (change: Exclude<Change, { kind: 'deleted' }>): Pick<TaskStep, 'kind' | 'outcome'> => {
  switch (change.kind) {
    case 'completed':
      return { kind: 'complete', outcome: 'completed' };
    case 'returned':
      return { kind: 'release', outcome: 'returned' };
    case 'retrying':
    case 'dead':
      return { kind: 'fail', outcome: change.failure.lapsed ? 'lapsed' : change.kind };
  }
};

/** Records the ends of attempts on tasks that belong to a trace. */
const recordSteps = ({ transaction: { steps }, locked, changes }: Work): void => {
  for (const change of changes) {
    const { task, queue } = change;
    if (change.kind === 'deleted' || task.traceparent === null || task.lease === null) continue;
    steps.push({
      ...stepOf(change),
      traceparent: task.traceparent,
      queue: queue.name,
      taskId: task.id,
      threadId: task.threadId,
      attempt: task.attempt,
      fromMs: locked.nowMs,
      toMs: null,
    });
  }
};
