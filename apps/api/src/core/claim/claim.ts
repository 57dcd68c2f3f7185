import type { QueueConfiguration } from '@spool/contracts';
import {
  admitSuspects,
  isExpiredAt,
  isSuspect,
  leaseExpiryMs,
  reservationMs,
  shareOut,
} from '@spool/thread-engine';
import { TransactionConflict } from '../../database/database-error.js';
import type { AuditContext } from '../../shared/caller.js';
import { idsOf } from '../../shared/collections.js';
import { waitStartMsOf } from '../../shared/wait-start.js';
import { recordAuditOfTasks } from '../../store/audit-log.js';
import {
  type InsertedLeases,
  insertLeases,
  type Lease,
  leaseKeyOf,
  type NewLease,
} from '../../store/leases.js';
import { findQueue, type QueueNow, type QueueRecord } from '../../store/queues.js';
import { markClaimed, type ReadyTask } from '../../store/ready-index.js';
import type { ReservedMember } from '../../store/reservations.js';
import { storeHolders } from '../../store/suspects.js';
import type { TaskAttributes } from '../../store/task-attributes.js';
import type { TaskStep } from '../../telemetry/tracing.js';
import type { TaskTransaction } from '../transaction/task-transactions.js';
import { lockWithinLimits } from './limited-claim.js';
import { type LockedReady, lockInMainLane, type ReadySelection, replaceSuspects } from './ready-tasks.js';
import { noReservations, type Reservations, reserveMembers } from './reserve.js';
import { Suspects } from './suspects.js';
import type { TypeFilter } from '../transaction/type-walks.js';

/** A caller's request for tasks of a queue. */
export interface ClaimRequest {
  readonly max: number;
  readonly workerId: string;
  /** The caller's own timeout, or null for the queue's. */
  readonly keepaliveTimeoutMs: number | null;
  /** Set for a push: the length of its lease by the queue's settings at the claim. `maxRunMs` does not cut it. */
  readonly leaseMsOf?: (configuration: QueueConfiguration) => number;
  /** Set where the caller takes only tasks of some types. */
  readonly types?: TypeFilter;
  /** Set where the caller asks for reserved members. */
  readonly lookahead?: number;
  /** Set where the caller gave its call an id. */
  readonly dequeueDigest?: string;
  /** Set where the audit log records the claim: it records operators, but no workers with keys. */
  readonly audit?: AuditContext;
}

type ShownToWorker =
  | 'id'
  | 'threadId'
  | 'type'
  | 'payload'
  | 'attempt'
  | 'maxAttempts'
  | 'isPossiblyRun'
  | 'scheduledAtMs'
  | 'enqueuedAtMs';

/** A task with the lease that its worker got. */
export interface ClaimedTask extends Pick<ReadyTask, ShownToWorker> {
  readonly attributes: TaskAttributes;
  readonly leaseToken: string;
  readonly leaseExpiresAtMs: number;
  /** Undefined where it has no reserved members. */
  readonly reservation: readonly ClaimedTask[] | undefined;
  /** When its reservation was confirmed, by `performance.now()`. */
  readonly confirmedAtMs: number;
  /** The lease lasts at least until then, by the same clock. */
  readonly leaseEndsAtMs: number;
  readonly queueVersion: number;
  readonly queueId: number;
  /** The keepalive timeout of its lease. */
  readonly timeoutMs: number;
  /** Of its queue at the claim; 0 for no limit. */
  readonly maxRunMs: number;
}

/** The tasks of each request of a claim, by position. */
export type ClaimShares = readonly (readonly ClaimedTask[])[];

/** A committed claim: the queue, null when there is no such queue, and the tasks of each request. */
export interface ClaimResult extends Pick<LockedReady, 'isUnfinished' | 'retryInMs'> {
  readonly queue: QueueRecord | null;
  readonly shares: ClaimShares;
  /** Set where it got nothing, although suspects are ready that another worker could get (R33). */
  readonly hasLeftSuspects?: boolean | undefined;
}

/** A claim within its transaction. Its lease tokens come with the commit, after which {@link sharesOf} has its tasks. */
export interface Claim extends Omit<ClaimResult, 'shares'> {
  /** The tasks of each request, by position. */
  readonly chosen: readonly (readonly ReadyTask[])[];
  /** Null where no task was claimed. */
  readonly leased: Leased | null;
}

interface Leased {
  readonly queue: QueueRecord;
  readonly leases: InsertedLeases;
  readonly reservations: Reservations;
  /** Of the transaction, by `performance.now()`. */
  readonly startedAtMs: number;
}

/**
 * Claims ready tasks in order for several requests (R2, R20). It locks no thread: only eligible tasks are in the
 * ready index, each thread has at most one, and the lease's primary key refuses a second holder (R1). It reads the
 * pause after the rows are locked, so that a pause holds from its response on (R14). All requests are for the same types.
 */
export const claimTasks = async (
  transaction: TaskTransaction,
  queueName: string,
  requests: readonly ClaimRequest[],
): Promise<Claim> => {
  const seen = await seeQueue(transaction, queueName);
  if (seen === null || seen.isPaused || requests.length === 0) return noTasks(seen, requests);
  const selection = readySelectionOf(seen, requests);
  const ready = seen.hasHadLimits
    ? await lockWithinLimits(transaction, selection)
    : await replaceSuspects(transaction, selection, await lockInMainLane(transaction, selection));
  return await claimLocked(transaction, selection, ready, requests);
};

/** The combined selection of several requests on a queue. */
export const readySelectionOf = (queue: QueueRecord, requests: readonly ClaimRequest[]): ReadySelection => ({
  queue,
  wanted: requests.reduce((sum, { max }) => sum + max, 0),
  types: requests[0]?.types,
  suspects: new Suspects(requests),
});

/**
 * Claims locked tasks. If their queue was deleted, limited or paused since it was `seen`, the transaction starts over,
 * and then sees the queue as it is.
 */
export const claimLocked = async (
  transaction: TaskTransaction,
  { queue: seen, suspects }: ReadySelection,
  { tasks: locked, queueNow, allowances, ...next }: LockedReady,
  requests: readonly ClaimRequest[],
): Promise<Claim> => {
  const { cache } = transaction;
  if (queueNow?.queue.id !== seen.id) {
    cache.forgetQueue(seen.name);
    throw new TransactionConflict(`Queue ${seen.name} was deleted.`);
  }
  cache.noteQueue(queueNow.queue);
  if (queueNow.queue.hasHadLimits && queueNow.queue.version !== seen.version)
    throw new TransactionConflict(`The limits of queue ${seen.name} may have changed.`);
  // The leases start at a time that was read after the locks (E1).
  const unexpired = locked.filter((task) => !isExpiredAt(task, queueNow.nowMs));
  // A task may have become a suspect between a read that skipped suspects and its lock.
  const tasks = admitSuspects(unexpired, suspects.freeWorkers.length);
  if (tasks.length === 0)
    return { ...noTasks(queueNow.queue, requests), ...next, hasLeftSuspects: suspects.areLeft };
  if (queueNow.queue.isPaused) throw new TransactionConflict(`Queue ${seen.name} was paused.`);
  const shares = shareOut(tasks, requests, suspects.freeWorkers);
  const reservations =
    queueNow.queue.configuration.lookahead === 0
      ? noReservations
      : await reserveMembers(
          transaction,
          queueNow,
          requests.map(({ lookahead, types }, index) => ({ tasks: shares[index] ?? [], lookahead, types })),
          allowances,
        );
  return await leaseTasks(transaction, queueNow, { tasks, shares, reservations }, requests);
};

/** Locked tasks, those of each request by position, and the members behind them. */
interface Chosen {
  readonly tasks: readonly ReadyTask[];
  readonly shares: readonly (readonly ReadyTask[])[];
  readonly reservations: Reservations;
}

/** Gives locked tasks to the requests, each with a lease. */
const leaseTasks = async (
  transaction: TaskTransaction,
  queueNow: QueueNow,
  { tasks, shares, reservations }: Chosen,
  requests: readonly ClaimRequest[],
): Promise<Claim> => {
  const { sql, cache } = transaction;
  const { queue } = queueNow;
  const leases = requests.flatMap((request, index) =>
    leasesOf(request, shares[index] ?? [], queueNow, reservations),
  );
  // The successors of an exchange were never eligible: their promotion has counted the attempt.
  markClaimed(sql, idsOf(tasks.filter(({ eligibleAtMs }) => eligibleAtMs !== null)));
  const suspectIds = new Set(idsOf(tasks.filter(isSuspect)));
  if (suspectIds.size > 0)
    storeHolders(
      sql,
      leases.filter(({ taskId }) => suspectIds.has(taskId)),
    );
  const inserted = await insertLeases(sql, leases);
  cache.noteLocations(tasks);
  for (const members of reservations.members.values()) cache.noteLocations(members);
  for (const [index, { audit, workerId }] of requests.entries()) {
    if (audit === undefined) continue;
    const ids = idsOf(shares[index] ?? []);
    recordAuditOfTasks(sql, audit, { ids, queues: [queue.name], after: { workerId } });
  }
  recordClaims(transaction, queueNow, tasks);
  const leased = { queue, leases: inserted, reservations, startedAtMs: transaction.startedAtMs };
  return { queue, chosen: shares, leased, isUnfinished: false };
};

/** The tasks of a committed claim, with their leases. */
export const sharesOf = async ({ chosen, leased }: Claim): Promise<ClaimShares> => {
  if (leased === null) return chosen.map(() => []);
  const leases = await leased.leases.byTask();
  return chosen.map((share) =>
    share.map((task) => claimedOf(task, leases.get(task.id), leased.reservations, leased)),
  );
};

const recordClaims = (
  { counters, stats, steps }: TaskTransaction,
  { queue, nowMs }: QueueNow,
  tasks: readonly ReadyTask[],
): void => {
  counters.add(queue.id, 'inProgress', tasks.length);
  for (const task of tasks) {
    stats.addDuration(queue.id, 'wait', nowMs - waitStartMsOf(task));
    if (task.traceparent !== null) steps.push(waitStepOf(queue, task, task.traceparent, nowMs));
  }
};

/** The database rounds its time down, so a lease can start this much before its transaction. */
const clockPrecisionMs = 1;

const claimedOf = (
  task: ReservedMember,
  lease: Lease | undefined,
  { members, confirmedAtMs }: Reservations,
  origin: Pick<Leased, 'queue' | 'startedAtMs'>,
): ClaimedTask => {
  if (lease === undefined) throw new Error(`Task ${task.id} was claimed without a lease.`);
  return {
    id: task.id,
    threadId: task.threadId,
    type: task.type,
    payload: task.payload,
    attempt: task.attempt + 1,
    maxAttempts: task.maxAttempts,
    isPossiblyRun: task.isPossiblyRun,
    scheduledAtMs: task.scheduledAtMs,
    enqueuedAtMs: task.enqueuedAtMs,
    attributes: task,
    leaseToken: lease.token,
    leaseExpiresAtMs: lease.expiresAtMs,
    reservation: members
      .get(task.threadKey)
      ?.map((member) => claimedOf(member, lease, noReservations, origin)),
    confirmedAtMs,
    leaseEndsAtMs: origin.startedAtMs + lease.expiresAtMs - lease.startedAtMs - clockPrecisionMs,
    queueVersion: origin.queue.version,
    queueId: origin.queue.id,
    timeoutMs: lease.timeoutMs ?? origin.queue.configuration.keepaliveTimeoutMs,
    maxRunMs: origin.queue.configuration.maxRunMs,
  };
};

const noTasks = (queue: QueueRecord | null, requests: readonly ClaimRequest[]): Claim => ({
  queue,
  chosen: requests.map(() => []),
  leased: null,
  isUnfinished: false,
});

/** A queue as it was seen last, unless it was paused; null when there is none. */
const seeQueue = async ({ sql, cache }: TaskTransaction, queueName: string): Promise<QueueRecord | null> => {
  const known = cache.queueNamed(queueName);
  if (known !== undefined && !known.isPaused) return known;
  const queue = await findQueue(sql, queueName);
  if (queue !== null) cache.noteQueue(queue);
  return queue;
};

const leasesOf = (
  { keepaliveTimeoutMs, leaseMsOf, workerId, dequeueDigest }: ClaimRequest,
  tasks: readonly ReadyTask[],
  { queue: { id: queueId, configuration }, nowMs }: QueueNow,
  reservations: Reservations,
): NewLease[] => {
  const timeoutMs = leaseMsOf?.(configuration) ?? keepaliveTimeoutMs ?? configuration.keepaliveTimeoutMs;
  const expiresAtMs = leaseExpiryMs({
    startedAtMs: nowMs,
    nowMs,
    extendMs: timeoutMs,
    maxRunMs: leaseMsOf === undefined ? configuration.maxRunMs : 0,
  });
  const reservationOf = (members: readonly ReservedMember[] | undefined): NewLease['reservation'] =>
    members === undefined ? null : { ids: idsOf(members), untilMs: nowMs + reservationMs };
  return tasks.map(({ id, threadKey, limitKey }) => ({
    key: leaseKeyOf(id, threadKey),
    taskId: id,
    queueId,
    workerId,
    startedAtMs: nowMs,
    expiresAtMs,
    timeoutMs,
    limitKey,
    dequeueDigest,
    dequeuedAtMs: nowMs,
    reservation: reservationOf(reservations.members.get(threadKey)),
  }));
};

/** The time that a claimed task spent in its queue since it was due. */
const waitStepOf = (
  { name }: QueueRecord,
  { id, threadId, attempt, enqueuedAtMs, scheduledAtMs }: ReadyTask,
  traceparent: string,
  claimedAtMs: number,
): TaskStep => ({
  kind: 'wait',
  traceparent,
  queue: name,
  taskId: id,
  threadId,
  attempt: attempt + 1,
  fromMs: Math.min(claimedAtMs, waitStartMsOf({ enqueuedAtMs, scheduledAtMs })),
  toMs: claimedAtMs,
});
