import { isRefusal, mayBeFromGateway } from '../refusals.js';
import type { Settlement } from './settlement.js';

/**
 * The retry limits for a settlement that cannot be sent:
 *
 * - `strikes`: after this many failures in a row, the worker tries stripped-down settlements (`substitutes.ts`).
 * - `extensions`: once keepalives have extended the lease between failures this many times, the worker gives up the
 *   lease.
 *
 * A refusal is a 4xx other than 401, 408 and 429. Any other status, or a closed connection, may be a partial outage, so
 * its limits are higher.
 *
 * With the default timers, 4 refusals take about a second, and 8 other failures about 8 seconds. Six extensions take
 * about a minute, and 30 about five minutes.
 */
const afterRefusal = { strikes: 4, extensions: 6 };
const afterOtherError = { strikes: 8, extensions: 30 };

/** Tracks the failed attempts to send one settlement. */
export class FailedSendings {
  /** Whether the settlement is waiting for its own retry delay. */
  isDelayed = false;
  #count = 0;
  #blames = 0;
  #strikes = 0;
  #extensions = 0;
  #patience = afterRefusal;

  constructor(
    readonly original: Settlement,
    private leaseEndsAtMs: number,
  ) {}

  get count(): number {
    return this.#count;
  }

  /**
   * How many times in a row this settlement was found to be the cause of a failure: it failed when sent alone, while
   * test requests succeeded. See `resending.ts`.
   */
  get blames(): number {
    return this.#blames;
  }

  /** Which stripped-down settlement (`substitutes.ts`) to send next. A negative index means the original. */
  get substituteIndex(): number {
    return this.#strikes - this.#patience.strikes;
  }

  /**
   * Whether to stop retrying and give up the lease. A failure counts only if a keepalive has succeeded since the
   * previous failure, so an outage never makes a settlement hopeless.
   */
  get isHopeless(): boolean {
    return this.#extensions >= this.#patience.extensions;
  }

  add(error: unknown, isBlamed: boolean, leaseEndsAtMs: number): void {
    const patience = isRefusal(error) ? afterRefusal : afterOtherError;
    if (patience !== this.#patience) this.returnToOriginal();
    this.#patience = patience;
    this.#count += 1;
    this.#blames = isBlamed ? this.#blames + 1 : 0;
    this.#strikes = isBlamed && mayBeFromGateway(error) ? this.#strikes + 1 : 0;
    if (leaseEndsAtMs > this.leaseEndsAtMs) this.#extensions += 1;
    this.leaseEndsAtMs = leaseEndsAtMs;
  }

  /** Switches back to the original settlement. If even the substitutes fail, the content was not the problem. */
  returnToOriginal(): void {
    this.#strikes = 0;
  }
}
