/** Gives each task that a claim has chosen a lease. */
import { leaseExpiryMs, reservationMs } from '@spool/thread-engine';
import { idsOf, indexBy } from '../../shared/collections.js';
import { waitStartMsOf } from '../../shared/wait-start.js';
import { recordAuditOfTasks } from '../../store/access/audit-log.js';
import { insertLeases, type Lease, leaseKeyOf, type NewLease } from '../../store/leases/leases.js';
import type { QueueNow, QueueRecord } from '../../store/queues/queues.js';
import type { ReadyTask } from '../../store/claim/ready-index.js';
import type { ReservedMember } from '../../store/claim/reservations.js';
import type { TaskAttributes } from '../../store/tasks/task-attributes.js';
import type { InsertedIds } from '../../store/tasks/task-inserts.js';
import type { TaskStep } from '../../telemetry/tracing.js';
import type { TaskTransaction } from '../transaction/task-transactions.js';
import type { ClaimRequest } from './claim-request.js';
import { noReservations, type Reservations } from './reserve.js';
import { undoClaim } from './undo-claim.js';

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
  /** The next tasks of the thread that the lease reserves (A2); undefined if there are none. */
  readonly reservation: readonly ClaimedTask[] | undefined;
  /** When the reservation was confirmed, by `performance.now()`. */
  readonly confirmedAtMs: number;
  /** The lease lasts at least until this time, by `performance.now()`. */
  readonly leaseEndsAtMs: number;
  readonly queueVersion: number;
  readonly queueId: number;
  /** The keepalive timeout of its lease. */
  readonly timeoutMs: number;
  /** The queue's `maxRunMs` at the time of the claim; 0 for no limit. */
  readonly maxRunMs: number;
}

/** The claimed tasks for each request, in the same order as the requests. */
export type ClaimShares = readonly (readonly ClaimedTask[])[];

/**
 * The tasks chosen for a group of requests, and the further tasks reserved with them (lookahead). `shares[i]` has the
 * tasks for `requests[i]`.
 */
export interface Chosen {
  readonly queueNow: QueueNow;
  readonly requests: readonly ClaimRequest[];
  readonly shares: readonly (readonly ReadyTask[])[];
  readonly reservations: Reservations;
}

/**
 * Inserts the leases of all queues with one statement. Returns a function that takes one entry of `all`, and returns
 * that entry's tasks with their lease tokens. Call that function after the commit.
 *
 * Tasks that were chosen before their insert have their places in that insert as ids. `inserted` has their real ids.
 */
export const insertLeasesOf = async (
  transaction: TaskTransaction,
  all: readonly Chosen[],
  inserted?: InsertedIds,
): Promise<(chosen: Chosen) => ClaimShares> => {
  const { sql, ready, startedAtMs } = transaction;
  const leases = all.flatMap(({ requests, shares, queueNow, reservations }) =>
    requests.flatMap((request, index) => leasesOf(request, shares[index] ?? [], queueNow, reservations)),
  );
  if (leases.length === 0) return () => [];
  // These tasks are now taken, so the commit need not wake waiting callers for them.
  for (const { queueNow, shares } of all) ready.remove(queueNow.queue.id, shares.flat());
  const readTokens = await insertLeases(sql, leases, inserted);
  for (const chosen of all) await recordClaims(transaction, chosen, inserted);

  const claimed = new Map<Chosen, ClaimShares>();
  const readClaimed = async (): Promise<void> => {
    const [tokens, newIds] = [await readTokens(), await inserted?.all()];
    const byTask = indexBy(leases, ({ taskId }) => taskId);
    for (const chosen of all) {
      const origin = { queue: chosen.queueNow.queue, startedAtMs };
      const withLease = (task: ReadyTask): ClaimedTask => {
        const [lease, token] = [byTask.get(task.id), tokens.get(task.id)];
        if (lease === undefined || token === undefined)
          throw new Error(`Task ${task.id} was claimed without a lease.`);
        const stored = withId(task, newIds);
        noteClaimed(transaction, chosen, stored);
        return claimedOf(stored, { token, ...lease }, chosen.reservations, origin);
      };
      claimed.set(
        chosen,
        chosen.shares.map((share) => share.map(withLease)),
      );
    }
  };
  transaction.afterCommit.push(readClaimed);
  // A hanging commit can still succeed after the callers have been sent an error. In that case, undo the claim so that
  // the tasks lose no attempt (R11).
  transaction.afterLateCommit.push(async (transactions) => {
    await readClaimed();
    await undoClaim(transactions, [...claimed.values()].flat(2));
  });
  return (chosen) => {
    const shares = claimed.get(chosen);
    if (shares === undefined) throw new Error('The tasks of a claim were read before its commit.');
    return shares;
  };
};

const withId = (task: ReadyTask, newIds: readonly string[] | undefined): ReadyTask =>
  newIds === undefined ? task : { ...task, id: newIds[Number(task.id)] ?? '' };

const recordClaims = async (
  { sql, counters, stats }: TaskTransaction,
  { queueNow: { queue, nowMs }, requests, shares }: Chosen,
  inserted: InsertedIds | undefined,
): Promise<void> => {
  const tasks = shares.flat();
  counters.add(queue.id, 'inProgress', tasks.length);
  for (const task of tasks) stats.addDuration(queue.id, 'wait', nowMs - waitStartMsOf(task));
  for (const [index, { audit, workerId }] of requests.entries()) {
    if (audit === undefined) continue;
    const newIds = await inserted?.all();
    const ids = (shares[index] ?? []).map((task) => withId(task, newIds).id);
    recordAuditOfTasks(sql, audit, { ids, queues: [queue.name], after: { workerId } });
  }
};

const noteClaimed = (
  { cache, steps }: TaskTransaction,
  { queueNow: { queue, nowMs }, reservations }: Chosen,
  task: ReadyTask,
): void => {
  cache.noteLocations([task, ...(reservations.members.get(task.threadKey) ?? [])]);
  if (task.traceparent !== null) steps.push(waitStepOf(queue, task, task.traceparent, nowMs));
};

/** The database rounds its time down, so a lease can appear to start this much earlier than its transaction. */
const clockPrecisionMs = 1;

const claimedOf = (
  task: ReservedMember,
  lease: Lease,
  { members, confirmedAtMs }: Reservations,
  origin: { readonly queue: QueueRecord; readonly startedAtMs: number },
): ClaimedTask => ({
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
  reservation: members.get(task.threadKey)?.map((member) => claimedOf(member, lease, noReservations, origin)),
  confirmedAtMs,
  leaseEndsAtMs: origin.startedAtMs + lease.expiresAtMs - lease.startedAtMs - clockPrecisionMs,
  queueVersion: origin.queue.version,
  queueId: origin.queue.id,
  timeoutMs: lease.timeoutMs,
  maxRunMs: origin.queue.configuration.maxRunMs,
});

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

/** Builds the trace step for the time that a task waited between becoming due and being claimed. */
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
