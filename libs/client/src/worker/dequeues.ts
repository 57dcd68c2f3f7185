import { dequeueIdHeader, keepaliveTimeoutHeader, type LeasedTask, type LeaseTerms } from '@spool/contracts';
import type { WorkerEmitter } from './events.js';
import { clockOffsetMsOf } from './expiry.js';
import { stopMarginMs, type HeldTask, type HeldTasks } from './held-task.js';
import {
  keepaliveDelayMs,
  leaseEndAfterWaitMs,
  promisedEndMs,
  type CallTimes,
  type Leases,
} from './leases.js';
import type { DequeueSize, DequeueSizer } from './lookahead/dequeue-sizer.js';
import type { Reservations } from './lookahead/reservations.js';
import type { LoopWatch } from './loop-watch.js';
import type { WorkerSettings } from './options.js';
import { RunLimit } from './run-limit.js';

export interface DequeueParts {
  readonly settings: WorkerSettings;
  readonly held: HeldTasks;
  readonly leases: Leases;
  readonly events: WorkerEmitter;
  readonly loopWatch: LoopWatch;
  readonly sizer: DequeueSizer;
  readonly reservations: Reservations;
  /** The expected duration of a run; null while it is unknown. */
  readonly expectedRunMs: () => number | null;
  readonly isStopping: () => boolean;
  readonly onTaken: (taken: readonly HeldTask[]) => void;
}

/**
 * Builds dequeue requests for a set of task types, and registers the tasks that arrive. A dequeue is sent either as a
 * poll or together with settlements.
 */
export class Dequeues {
  #requested = 0;
  #isQueueEmpty = false;
  readonly #types: { readonly types?: string[] };

  /** `types` is null for all types. */
  constructor(
    types: readonly string[] | null,
    private readonly parts: DequeueParts,
  ) {
    this.#types = types === null ? {} : { types: [...types] };
  }

  /** The number of tasks asked for by requests in flight. */
  get requested(): number {
    return this.#requested;
  }

  /** Whether the last dequeue returned no task. */
  get isQueueEmpty(): boolean {
    return this.#isQueueEmpty;
  }

  /** Sizes a dequeue for `free` slots. Its tasks count as requested until {@link end}. */
  begin(free: number): DequeueSize {
    const size = this.parts.sizer.sizeOf(free, this.parts.expectedRunMs(), performance.now());
    this.#requested += size.max;
    return size;
  }

  end({ max }: DequeueSize): void {
    this.#requested -= max;
  }

  bodyOf(size: DequeueSize) {
    const { workerId, keepaliveTimeoutMs } = this.parts.settings;
    return {
      ...size,
      workerId,
      ...(keepaliveTimeoutMs === null ? {} : { keepaliveTimeoutMs }),
      ...this.#types,
    };
  }

  /** The header `Spool-Keepalive-Timeout` makes Spool put the queue's timeout on each task, for its handler. */
  headersOf(dequeueId: string): Record<string, string> {
    const headers = { [dequeueIdHeader]: dequeueId };
    const hasOwnTimeout = this.parts.settings.keepaliveTimeoutMs !== null;
    return hasOwnTimeout ? headers : { [keepaliveTimeoutHeader]: 'queue', ...headers };
  }

  /**
   * Adds the tasks of a dequeue response to the tasks that the worker holds. `terms.leaseMs` is needed only if the
   * dequeue was a long poll.
   */
  take(tasks: readonly LeasedTask[], read: CallTimes, terms: LeaseTerms): void {
    const { held, leases, reservations, events, loopWatch, isStopping, onTaken } = this.parts;
    this.#isQueueEmpty = tasks.length === 0;
    const [first] = tasks;
    if (first === undefined) return;
    const timeoutMs = terms.keepaliveTimeoutMs;
    if (timeoutMs === undefined) throw new TypeError('The response has tasks, but no keepaliveTimeoutMs.');
    const now = { wallMs: Date.now(), monotonicMs: performance.now() };
    const arrivedAtMs = loopWatch.arrivalMs(read.sentAtMs, now.monotonicMs);
    const unreadMs = now.monotonicMs - arrivedAtMs;
    const times = { sentAtMs: read.sentAtMs, respondedAtMs: Math.min(read.respondedAtMs, arrivedAtMs) };
    const promisedMs = promisedEndMs(read, terms);
    const neededMs = keepaliveDelayMs(timeoutMs, false) + stopMarginMs(timeoutMs);
    const isLate = promisedMs !== null && promisedMs - now.monotonicMs < neededMs;
    // If the response arrived late or was read late, its leases are stale: they may lapse before the first keepalive.
    // Their tasks are released below, which uses up no attempt. A stale lease gets the latest possible `endsAtMs`,
    // because the release is worth sending for as long as the lease could be valid.
    const isStale = isLate || unreadMs > timeoutMs / 2;
    const grant = {
      endsAtMs: isStale ? now.monotonicMs + timeoutMs : (promisedMs ?? leaseEndAfterWaitMs(times, timeoutMs)),
      askedAtMs: read.sentAtMs,
      unreadMs,
      timeoutMs,
      isTakenAtStop: isStopping(),
      clockOffsetMs: clockOffsetMsOf(first, timeoutMs, times, now),
    };
    const taken = tasks.map((task) => {
      const own = { limit: new RunLimit(read.sentAtMs, terms.maxLeaseMs), ...grant };
      return task.reservation === undefined
        ? held.add(task, own)
        : reservations.hold(task, own, times.sentAtMs);
    });
    leases.watchUntil(grant.endsAtMs);
    events.emit('taken', { tasks: taken.map(({ task }) => task) });
    if (isStale) for (const stale of taken) stale.release();
    onTaken(taken);
  }
}
