import { isExpiredAt } from './expiry.js';
import type { Member } from './ordering.js';
import { referTo, type ThreadPlan } from './thread.js';

/** A reservation ends this long after its dequeue (A2). */
export const reservationMs = 1_000;
/**
 * How long after the dequeue a reserved task can still start. A worker may start it up to 100 ms after Spool last
 * confirmed the reservation (A4).
 */
const lastStartMs = reservationMs + 100;

/** A thread member, with the fields that decide whether a lease may reserve it. */
export interface ReservableMember extends Member {
  readonly queueId: number;
  readonly limitKey: string | null;
  readonly type: string | null;
  readonly attempt: number;
  readonly isPossiblyRun: boolean;
  readonly expiresAtMs?: number | null;
}

const prefixWhile = <Item>(items: readonly Item[], holds: (item: Item, place: number) => boolean): Item[] => {
  const end = items.findIndex((item, place) => !holds(item, place));
  return end === -1 ? [...items] : items.slice(0, end);
};

/**
 * How many further tasks of its thread each dequeued task may reserve (A2). `tasks` is the number of dequeued tasks in
 * the response, and `total` is how many they may reserve together.
 */
export const reservationSize = (
  lookahead: { readonly ofQueue: number; readonly ofRequest: number },
  { tasks, total }: { readonly tasks: number; readonly total: number },
): number => Math.min(lookahead.ofQueue, lookahead.ofRequest, Math.floor(total / Math.max(1, tasks)));

/** A dequeue's conditions for reserving the thread members that follow a task. */
export interface ReservationTerms {
  readonly max: number;
  readonly nowMs: number;
  /** The task types that the worker handles; undefined for all types. */
  readonly types?: { has(type: string | null): boolean } | undefined;
}

/** Chooses the members that a task's lease reserves. `others` is the rest of the thread, in order (A2, A6, E1). */
export const decideReservation = <Other extends ReservableMember>(
  task: Pick<ReservableMember, 'queueId' | 'limitKey' | 'isPossiblyRun'>,
  others: readonly Other[],
  { max, nowMs, types }: ReservationTerms,
): Other[] =>
  prefixWhile(
    task.isPossiblyRun ? [] : others,
    (member, place) =>
      place < max &&
      member.scheduledAtMs <= nowMs &&
      member.queueId === task.queueId &&
      member.limitKey === task.limitKey &&
      types?.has(member.type) !== false &&
      member.attempt === 0 &&
      !member.isPossiblyRun &&
      !isExpiredAt(member, nowMs + lastStartMs),
  );

/** The later tasks of a thread that a lease has reserved, and that are not yet settled or handed back. */
export interface Reservation {
  readonly ids: readonly string[];
  readonly untilMs: number;
}

/** The state of a lease's thread and queue. */
export interface ReservationState {
  readonly nowMs: number;
  readonly queueId: number;
  /** True if the thread is held, the limit key or the queue is paused, the breaker is open, or lookahead is off. */
  readonly isStopped: boolean;
  /** The first members of the thread in order, without the running member. */
  readonly others: readonly Pick<ReservableMember, 'id' | 'scheduledAtMs' | 'queueId'>[];
}

/** The ids of the reserved tasks that the worker may still start (A5). */
export const standingIds = (
  { ids, untilMs }: Reservation,
  { nowMs, queueId, isStopped, others }: ReservationState,
): string[] =>
  prefixWhile(isStopped || nowMs >= untilMs ? [] : ids, (id, place) => {
    const other = others[place];
    return other?.id === id && other.queueId === queueId && other.scheduledAtMs <= nowMs;
  });

/** One item of a report. A report is everything that one call of a worker says about one lease. */
export interface ReportItem {
  readonly kind: 'complete' | 'fail' | 'release' | 'running';
  readonly id: string;
}

/** The tasks that a lease covers, in order: first the running task, then the reserved members. */
export interface LeaseLine {
  readonly ids: readonly string[];
  /** The members that have left the thread. */
  readonly goneIds: ReadonlySet<string>;
  /** The members that were moved to another queue. They can be settled, but the lease cannot pass to them. */
  readonly movedIds: ReadonlySet<string>;
}

/** What a report does to its lease. */
export type ReportDecision =
  | { readonly kind: 'out_of_order'; readonly id: string; readonly expectedId: string | null }
  | { readonly kind: 'running_is_gone'; readonly id: string }
  | {
      readonly kind: 'accepted';
      readonly settledIds: readonly string[];
      /** The tasks that the lease covers after the report; empty if the lease ends. */
      readonly ids: readonly string[];
    };

/**
 * Checks that a worker's report lists the lease's tasks in order, and decides which tasks it settles (A3). An item is
 * ignored if it settles a task outside the lease, or a task that the report has already settled.
 */
export const decideReport = (
  { ids, goneIds, movedIds }: LeaseLine,
  items: readonly ReportItem[],
): ReportDecision => {
  const live = ids.filter((id) => !goneIds.has(id));
  const liveIds = new Set(live);
  const gone = items.find(({ kind, id }) => kind === 'running' && (!liveIds.has(id) || movedIds.has(id)));
  if (gone !== undefined) return { kind: 'running_is_gone', id: gone.id };
  const settledIds = new Set<string>();
  let last: ReportItem | null = null;
  for (const item of items) {
    const { kind, id } = item;
    if (!liveIds.has(id) || (kind !== 'running' && settledIds.has(id))) continue;
    const expectedId: string | null =
      last === null || last.kind === 'complete' ? (live[settledIds.size] ?? null) : null;
    if (id !== expectedId) return { kind: 'out_of_order', id, expectedId };
    if (kind !== 'running') settledIds.add(id);
    last = item;
  }
  const rest = last?.kind === 'running' ? ids.slice(ids.indexOf(last.id)) : [];
  return { kind: 'accepted', settledIds: [...settledIds], ids: last === null ? ids : rest };
};

/**
 * Returns a thread's new state after its lease has passed to the reserved task `running` (A3). `completed` is the
 * number of tasks that finished before that task.
 */
export const decideAdvance = (size: number, completed: number, running: Member): ThreadPlan => ({
  size: size - completed,
  current: referTo(running),
  promoted: null,
  demotedId: null,
  isPinned: false,
});

/**
 * Returns the tasks to mark as possibly run when a lease lapses: the leased task and the tasks that it reserved. Such a
 * lapse does not use up an attempt (A6). Returns nothing if no task is reserved.
 */
export const possiblyRunIds = (taskId: string, reservation: Reservation | null): string[] =>
  reservation === null || reservation.ids.length === 0 ? [] : [taskId, ...reservation.ids];
