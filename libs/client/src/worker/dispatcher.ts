import type { BlockedTasks } from './blocked-tasks.js';
import { Dequeues, type DequeueParts } from './dequeues.js';
import type { KeyPauses } from './key-pauses.js';
import { LimitedTypes } from './limited-types.js';
import { namesRunning, Reporter } from './lookahead/reporting.js';
import type { Report } from './lookahead/reservation.js';
import { nextRequest, reportsToSend, type PendingResult } from './planning.js';
import { Poller, type PollerParts } from './polling.js';
import { prefetchCount } from './prefetch.js';
import type { Runs } from './runs.js';
import { followUpCountOf } from './settlement.js';
import { Settler } from './settling.js';

export interface DispatcherParts extends DequeueParts, PollerParts {
  readonly runs: Runs;
  readonly blocked: BlockedTasks;
  readonly keyPauses: KeyPauses;
}

/**
 * A task whose settlement was refused normally keeps its concurrency slot. Up to this many such tasks give up their
 * slots, if the content of their own settlement caused the refusal.
 */
const maxSetAside = 32;

const pendingOf = ({ bytes, followUps, isSentAlone, settled }: Report): PendingResult => ({
  bytes,
  followUps,
  isSentAlone,
  members: settled.length,
});

/** Passes the worker's state to `planning.ts`, and starts the polls, settlements and reports that it chooses. */
export class Dispatcher {
  readonly #ending = new AbortController();
  readonly #dequeues: Dequeues;
  readonly #poller: Poller;
  readonly #settler: Settler;
  readonly #reporter: Reporter;
  readonly #limitedTypes: LimitedTypes;
  /** The main poller, followed by a poller for each task type that has its own concurrency. */
  readonly pollers: readonly Poller[];

  constructor(private readonly parts: DispatcherParts) {
    const settling = { ...parts, ended: this.#ending.signal };
    this.#dequeues = new Dequeues(parts.settings.types, parts);
    this.#poller = new Poller(this.#dequeues, parts);
    this.#settler = new Settler(this.#dequeues, settling);
    this.#reporter = new Reporter(settling);
    this.#limitedTypes = new LimitedTypes(parts);
    this.pollers = [this.#poller, ...this.#limitedTypes.pollers];
  }

  get hasRequestsInFlight(): boolean {
    return (
      this.#settler.inFlight + this.#reporter.inFlight > 0 || this.pollers.some(({ isPolling }) => isPolling)
    );
  }

  /** Whether the last dequeue of every type returned no task. */
  get isQueueEmpty(): boolean {
    const hasOnlyLimitedTypes = this.parts.settings.types?.length === 0;
    return (hasOnlyLimitedTypes || this.#dequeues.isQueueEmpty) && this.#limitedTypes.isQueueEmpty;
  }

  /** Starts every request that is due, unless the worker is backing off. */
  dispatch(keepaliveTimeoutMs: number): void {
    const { backoff, blocked, isStopping } = this.parts;
    while (!backoff.isActive && this.#sendNext(keepaliveTimeoutMs));
    if (!backoff.isActive && !isStopping() && !blocked.pausesDequeues)
      this.#limitedTypes.poll(keepaliveTimeoutMs);
  }

  /** Aborts the settlements and reports in flight. They are not sent again. */
  end(): void {
    this.#ending.abort(new Error('The worker has ended.'));
  }

  /** Starts the next request. Returns false if there is none to send. */
  #sendNext(keepaliveTimeoutMs: number): boolean {
    const reports = this.parts.reservations.due(this.parts.runs.averageMs ?? 0);
    const naming = reports.filter(namesRunning);
    const count = reportsToSend(naming.map(pendingOf), this.#reporter.inFlight);
    if (count > 0) {
      void this.#reporter.report(naming.slice(0, count), keepaliveTimeoutMs);
      return true;
    }
    const lastReports = reports.filter((report) => !namesRunning(report));
    return this.#settleOrPoll(lastReports, keepaliveTimeoutMs);
  }

  #settleOrPoll(lastReports: readonly Report[], keepaliveTimeoutMs: number): boolean {
    const { held, reservations, sizer, blocked, isStopping } = this.parts;
    const unsent = [...held.in('unsent')].filter(({ failedSendings }) => failedSendings?.isDelayed !== true);
    const next = nextRequest({
      capacity: blocked.pausesDequeues ? 0 : this.#capacity + this.#limitedTypes.held,
      held: this.#occupied,
      requested: this.#dequeues.requested,
      pending: [
        ...unsent.map(({ settlement, isSentAlone }) => ({
          bytes: settlement?.bytes ?? 0,
          followUps: followUpCountOf(settlement),
          isSentAlone,
        })),
        ...lastReports.map(pendingOf),
      ],
      settling: this.#settler.inFlight,
      isPolling: this.#poller.isPolling || (!reservations.isEmpty && sizer.defersPoll(performance.now())),
      isReserving: sizer.reservedPerTask > 0,
      isStopping: isStopping(),
    });
    switch (next.kind) {
      case 'none':
        return false;
      case 'poll':
        void this.#poller.poll(next.max, keepaliveTimeoutMs);
        return true;
      case 'settle':
        void this.#settler.settle(
          unsent.slice(0, next.count),
          lastReports.slice(0, Math.max(0, next.count - unsent.length)),
          next.max,
          keepaliveTimeoutMs,
        );
        return true;
    }
  }

  /** How many tasks may be running or waiting, not counting the types that have their own concurrency. */
  get #capacity(): number {
    const { concurrency, prefetch, types } = this.parts.settings;
    if (this.parts.runs.overdue >= concurrency) return 0;
    const runMs = this.parts.expectedRunMs();
    const slotMs = runMs === null ? null : runMs * (1 + this.parts.sizer.reservedPerTask);
    return types?.length === 0 ? 0 : concurrency + prefetchCount(prefetch, concurrency, slotMs);
  }

  /**
   * The number of slots in use. Refused settlements count too, so that a worker stops taking tasks while it cannot
   * deliver their results.
   */
  get #occupied(): number {
    const { held, runs, blocked } = this.parts;
    let refused = 0;
    let blamed = 0;
    for (const stage of ['unsent', 'unreported', 'sending'] as const)
      for (const task of held.in(stage)) {
        // Count only refused settlements, which are sent alone. A reservation uses one slot, so only its first task
        // counts.
        if (!task.isSentAlone || (task.reservation?.members[0] ?? task) !== task) continue;
        refused += 1;
        if ((task.failedSendings?.blames ?? 0) > 0) blamed += 1;
      }
    const waiting = held.in('waiting').size - blocked.behindCancelled.length;
    return waiting + runs.busySlots + refused - Math.min(blamed, maxSetAside);
  }
}
