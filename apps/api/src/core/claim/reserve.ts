import { limits } from '@spool/contracts';
import { decideReservation, reservationSize, type ReservationTerms, type Room } from '@spool/thread-engine';
import type { Sql } from '../../database/pipelined-session.js';
import { idsOf } from '../../shared/collections.js';
import { type QueueNow, readQueues } from '../../store/queues/queues.js';
import { envelopeBytes, type ReadyTask } from '../../store/claim/ready-index.js';
import {
  findOthers,
  findOthersWithThreads,
  lockToReserve,
  type OtherMember,
  type ReservedMember,
} from '../../store/claim/reservations.js';
import { readClock } from '../../store/sql/clock.js';
import type { TaskTransaction } from '../transaction/task-transactions.js';
import type { ClaimRequest } from './claim-request.js';

/** The claimed tasks for each request: `shares[i]` belongs to `requests[i]`. */
interface Shares {
  readonly requests: readonly ClaimRequest[];
  readonly shares: readonly (readonly ReadyTask[])[];
}

export interface Reservations {
  /** The reserved members by the key of their thread. */
  readonly members: ReadonlyMap<string | null, readonly ReservedMember[]>;
  /**
   * When the reservations were checked, by `performance.now()`. They reflect every change, such as a pause or a
   * deletion, that Spool acknowledged before then (A4).
   */
  readonly confirmedAtMs: number;
}

export const noReservations: Reservations = { members: new Map(), confirmedAtMs: 0 };

interface Wish {
  readonly task: ReadyTask;
  readonly threadKey: string;
  readonly terms: ReservationTerms;
}

/**
 * Reserves the next tasks of each claimed task's thread for the same worker (A2, A7). Like the claim, this locks no
 * thread and waits for no row. It does lock the reserved tasks, so that an enqueue that wants to replace one of them
 * (`dedupMode`) sees the reservation.
 */
export const reserveMembers = async (
  { sql, cache }: TaskTransaction,
  queueNow: QueueNow,
  { requests, shares }: Shares,
  room: Room,
): Promise<Reservations> => {
  if (queueNow.queue.configuration.lookahead === 0) return noReservations;
  const wishes = requests.flatMap((request, index) => wishesOf(request, shares[index] ?? [], queueNow));
  if (wishes.length === 0 || !room.mayReserve) return noReservations;
  const { id } = queueNow.queue;
  // This read only serves to flush the transaction's queued writes. Reservations are valid for a short time from
  // `confirmedAtMs`, and the writes should not use up that time.
  if (wishes.length > 1) await readClock(sql);
  const confirmedAtMs = performance.now();
  const [found, queues] = await Promise.all([
    findReservable(sql, wishes, cache.bookmarks.isPurgeBehind),
    readQueues(sql, [id]),
  ]);
  const queue = queues.get(id);
  if (queue?.isPaused !== false || queue.configuration.lookahead === 0) return noReservations;
  // The key of a task may have been paused since the claim read its override.
  if (queue.overridesVersion !== queueNow.queue.overridesVersion) return noReservations;
  const locked = await lockToReserve(sql, idsOf(fittingBeside(shares.flat(), found.flat())));
  const members = wishes.flatMap(({ task, terms }, place) =>
    decideReservation(task, unchangedOf(found[place] ?? [], locked), terms),
  );
  const allowed = room.takeReserved(members, queueNow.nowMs);
  return { members: Map.groupBy(allowed, ({ threadKey }) => threadKey), confirmedAtMs };
};

const wishesOf = (
  { lookahead = 0, types }: ClaimRequest,
  tasks: readonly ReadyTask[],
  { queue, nowMs }: QueueNow,
): Wish[] => {
  const members = tasks.flatMap((task) =>
    task.threadKey === null || task.isPossiblyRun ? [] : [{ task, threadKey: task.threadKey }],
  );
  const max = reservationSize(
    { ofQueue: queue.configuration.lookahead, ofRequest: lookahead },
    { tasks: members.length, total: limits.reservedMembers },
  );
  return max === 0 ? [] : members.map((member) => ({ terms: { max, nowMs, types }, ...member }));
};

/**
 * Finds the tasks that could be reserved behind each claimed task. The search normally starts at the claimed task's
 * scheduled time. A pinned task is the head even if other tasks have earlier times, so its thread is searched from the
 * beginning.
 */
const findReservable = async (
  sql: Sql,
  wishes: readonly Wish[],
  isPurgeBehind: boolean,
): Promise<OtherMember[][]> => {
  const behind = wishes.map(({ task, threadKey, terms }) => ({
    threadKey,
    runningId: task.id,
    fromMs: task.scheduledAtMs,
    limit: terms.max,
  }));
  const [others, threads] = await findOthersWithThreads(sql, behind, isPurgeBehind);
  const pinned = behind.filter(({ threadKey }) => threads.get(threadKey)?.isPinned === true);
  const ofPinned = await findOthers(
    sql,
    pinned.map((search) => ({ ...search, fromMs: null })),
  );
  const byThread = new Map(pinned.map(({ threadKey }, place) => [threadKey, ofPinned[place]]));
  return wishes.map(({ task, threadKey, terms }, place) =>
    decideReservation(task, byThread.get(threadKey) ?? others[place] ?? [], terms),
  );
};

const fittingBeside = (claimed: readonly ReadyTask[], members: readonly OtherMember[]): OtherMember[] => {
  let bytes = claimed.reduce((sum, { payloadBytes }) => sum + payloadBytes + envelopeBytes, 0);
  return members.filter(({ payloadBytes }) => {
    bytes += payloadBytes + envelopeBytes;
    return bytes <= limits.responseBytes;
  });
};

/** Returns the locked rows for `found`, stopping at the first member that could not be locked or has changed. */
const unchangedOf = (
  found: readonly OtherMember[],
  locked: ReadonlyMap<string, ReservedMember>,
): ReservedMember[] => {
  const members: ReservedMember[] = [];
  for (const { id, scheduledAtMs, payloadBytes } of found) {
    const member = locked.get(id);
    if (member?.scheduledAtMs !== scheduledAtMs || member.payloadBytes !== payloadBytes) break;
    members.push(member);
  }
  return members;
};
