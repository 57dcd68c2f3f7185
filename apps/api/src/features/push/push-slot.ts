import { setTimeout as pause } from 'node:timers/promises';
import type { CompleteItem, FailItem, QueuePush } from '@spool/contracts';
import type { ClaimedTask } from '../../core/claim/claim.js';
import type { DeliveryOutcome } from './delivery-outcome.js';
import type { Receiver } from './receiver.js';

/** What one lease has to report, in order (A3). */
export interface SlotReport {
  readonly complete: readonly CompleteItem[];
  readonly fail: readonly FailItem[];
}

export const emptyReport: SlotReport = { complete: [], fail: [] };

/** What a slot needs from the pusher of its queue. */
export interface SlotHost {
  /** The receiver at this version of the queue or a later one; null where no delivery may start. */
  receiverFor(task: ClaimedTask): Promise<Receiver | null>;
  deliver(receiver: Receiver, task: ClaimedTask, timeoutMs: number): Promise<DeliveryOutcome>;
  /** Completes members, and names the next as running, with nothing behind it. Returns whether Spool accepted that. */
  nameRunning(complete: readonly CompleteItem[], task: ClaimedTask): Promise<boolean>;
  handBack(task: ClaimedTask): Promise<void>;
  mayContinue(): boolean;
  /** Fires when a stopping replica can wait no longer. */
  readonly abandoned: AbortSignal;
}

/** A reserved member starts only this long after its confirmation (A4). */
const freshMs = 100;

/** The number of members that will all start in time. None while the duration of deliveries is unknown. */
export const lookaheadFor = (averageMs: number | null): number =>
  averageMs === null ? 0 : Math.floor((0.8 * freshMs) / Math.max(averageMs, 0.1));

/** The timeout that leaves the grace within the lease; null where less than half of the queue's is left. */
const timeoutWithin = ({ leaseEndsAtMs }: ClaimedTask, { timeoutMs, graceMs }: QueuePush): number | null => {
  const leftMs = leaseEndsAtMs - performance.now() - graceMs;
  return leftMs < timeoutMs / 2 ? null : Math.min(timeoutMs, leftMs);
};

/** Delivers the task of a lease and the members behind it, one at a time. Returns what is left to report. */
export const deliverLease = async (host: SlotHost, first: ClaimedTask): Promise<SlotReport> => {
  const receiver = await host.receiverFor(first);
  const complete: CompleteItem[] = [];
  for (const task of [first, ...(first.reservation ?? [])]) {
    const timeoutMs = receiver === null ? null : timeoutWithin(task, receiver.push);
    const isStale = task !== first && performance.now() - first.confirmedAtMs >= freshMs;
    if (receiver === null || timeoutMs === null || isStale || !host.mayContinue()) break;
    const delivery = deliverWithGrace(host, receiver, task, timeoutMs);
    const isSlow = first.reservation !== undefined && !(await endsWithin(delivery, freshMs));
    if (isSlow && (await host.nameRunning(complete, task))) complete.length = 0;
    const outcome = await delivery;
    if (host.abandoned.aborted) return emptyReport;
    if (outcome.kind === 'refused') {
      if (complete.length === 0) await host.handBack(task);
      return { complete, fail: [] };
    }
    const lease = { id: task.id, leaseToken: task.leaseToken };
    if (outcome.kind === 'failed') {
      const { error, retryable, retryAfterMs } = outcome;
      return { complete, fail: [{ ...lease, error, retryable, retryAfterMs }] };
    }
    complete.push({ result: outcome.result, ...lease });
    if (isSlow) break;
  }
  if (complete.length === 0) await host.handBack(first);
  return { complete, fail: [] };
};

const deliverWithGrace = async (
  host: SlotHost,
  receiver: Receiver,
  task: ClaimedTask,
  timeoutMs: number,
): Promise<DeliveryOutcome> => {
  const outcome = await host.deliver(receiver, task, timeoutMs);
  if (outcome.kind === 'failed' && outcome.mayStillRun)
    await pause(receiver.push.graceMs, undefined, { signal: host.abandoned }).catch(() => undefined);
  return outcome;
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
