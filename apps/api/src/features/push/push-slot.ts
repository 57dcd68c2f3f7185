import {
  type CompleteItem,
  type FailItem,
  freshMs,
  limits,
  type QueueConfiguration,
  type QueuePush,
} from '@spool/contracts';
import type { ClaimedTask } from '../../core/claim/lease-tasks.js';
import { leaseMsOf } from '../../outbound/push-lease.js';
import type { DeliveryFailure, DeliveryOutcome } from './delivery-outcome.js';
import type { Receiver } from './receiver.js';

/** The outcomes to report for the tasks delivered under one lease, in order (A3). */
export interface SlotReport {
  readonly complete: readonly CompleteItem[];
  readonly fail: readonly FailItem[];
  /**
   * The earliest time to send the report, by `performance.now()`. Until then the handler may still be running, so the
   * lease is kept to block the thread.
   */
  readonly notBeforeMs?: number | undefined;
}

export const emptyReport: SlotReport = { complete: [], fail: [] };

/** The end of a delivery. After `paused`, the task goes back to the queue without using an attempt. */
export type Delivered = DeliveryOutcome | { readonly kind: 'paused' };

/** What a delivery slot needs from its `QueuePusher`. */
export interface SlotHost {
  /**
   * Returns the endpoint to deliver a task to. Its settings are no older than the queue's settings when the task was
   * claimed. Returns null if the task must not be delivered.
   */
  receiverFor(task: ClaimedTask): Promise<Receiver | null>;
  deliver(receiver: Receiver, task: ClaimedTask): Promise<Delivered>;
  /**
   * Reports the tasks in `complete` as completed and `task` as running, and hands back the tasks reserved behind
   * `task`. Returns whether the report was accepted.
   */
  nameRunning(complete: readonly CompleteItem[], task: ClaimedTask): Promise<boolean>;
  handBack(task: ClaimedTask): Promise<void>;
  mayContinue(): boolean;
  /** Fires when the replica is shutting down and can no longer wait for deliveries. */
  readonly abandoned: AbortSignal;
}

/**
 * How long the endpoint's handler is given to finish. A handler that finishes within this time never overlaps with the
 * thread's next delivery.
 */
const handlerMsOf = ({ timeoutMs, graceMs }: QueuePush): number => timeoutMs + graceMs;

/**
 * The length of a lease that covers a whole delivery without a keepalive. If the queue no longer pushes, the length
 * hardly matters, because the task is handed back.
 */
export const leaseMsIn = ({ push, keepaliveTimeoutMs }: QueueConfiguration): number =>
  push === null ? keepaliveTimeoutMs : leaseMsOf(push);

/**
 * How many of a thread's following tasks to reserve with each claimed task: as many as can start before the reservation
 * goes stale (`freshMs`). Returns 0 if the average delivery time is still unknown, or if `maxRunMs` is shorter than the
 * lease that a delivery needs.
 */
export const lookaheadFor = (averageMs: number | null, configuration: QueueConfiguration): number => {
  const { maxRunMs } = configuration;
  if (averageMs === null || (maxRunMs !== 0 && maxRunMs < leaseMsIn(configuration))) return 0;
  return Math.min(limits.lookahead, Math.floor((0.8 * freshMs) / Math.max(averageMs, 0.1)));
};

const mayStillRun = (outcome: Delivered): boolean => 'mayStillRun' in outcome && outcome.mayStillRun;

/**
 * Builds the failure report for a task. The report is held back until `notBeforeMs`, so that wait is subtracted from
 * the endpoint's `Retry-After`.
 */
const failItemOf = (
  { id, leaseToken }: ClaimedTask,
  { error, retryable, retryAfterMs }: DeliveryFailure,
  notBeforeMs = 0,
): FailItem => {
  const waitMs = Math.max(0, Math.floor(notBeforeMs - performance.now()));
  return {
    id,
    leaseToken,
    error,
    retryable,
    retryAfterMs: retryAfterMs === undefined ? undefined : Math.max(0, retryAfterMs - waitMs),
  };
};

/**
 * Delivers the task of a lease and then the tasks reserved behind it, one at a time. Returns what is left to report.
 */
export const deliverLease = async (host: SlotHost, first: ClaimedTask): Promise<SlotReport> => {
  const receiver = await host.receiverFor(first);
  const complete: CompleteItem[] = [];
  for (const task of [first, ...(first.reservation ?? [])]) {
    const isStale = task !== first && performance.now() - first.confirmedAtMs >= freshMs;
    if (receiver === null || isStale || !host.mayContinue()) break;
    const handlerEndsAtMs = performance.now() + handlerMsOf(receiver.push);
    if (handlerEndsAtMs > task.leaseEndsAtMs) break;
    const delivery = host.deliver(receiver, task);
    const isSlow =
      first.reservation !== undefined &&
      (!(await endsWithin(delivery, freshMs)) || mayStillRun(await delivery));
    if (isSlow && (await host.nameRunning(complete, task))) complete.length = 0;
    const outcome = await delivery;
    if (host.abandoned.aborted) return emptyReport;
    if (outcome.kind === 'refused' || outcome.kind === 'paused') {
      // A report of completed tasks also hands back the rest of the reservation.
      if (complete.length === 0) await host.handBack(task);
      return { complete, fail: [] };
    }
    const notBeforeMs = outcome.mayStillRun ? handlerEndsAtMs : undefined;
    if (outcome.kind === 'failed')
      return { complete, fail: [failItemOf(task, outcome, notBeforeMs)], notBeforeMs };
    const { result, resultError } = outcome;
    complete.push({ result, resultError, id: task.id, leaseToken: task.leaseToken });
    if (isSlow || outcome.mayStillRun) return { complete, fail: [], notBeforeMs };
  }
  if (complete.length === 0) await host.handBack(first);
  return { complete, fail: [] };
};

const endsWithin = (work: Promise<unknown>, ms: number): Promise<boolean> =>
  new Promise((resolve) => {
    const timer = setTimeout(resolve, ms, false);
    const end = (): void => {
      clearTimeout(timer);
      resolve(true);
    };
    work.then(end, end);
  });
