import { isRefusal, mayBeFromGateway } from '../refusals.js';
import type { Settlement } from './settlement.js';

/**
 * `strikes`: the failures in a row after which substitutes are tried. `extensions`: the keepalives that may pass between
 * failures before the lease is given up. An error that is no refusal may be a partial outage, and gets more time.
 */
const afterRefusal = { strikes: 4, extensions: 6 };
const afterOtherError = { strikes: 8, extensions: 30 };

/** The failed sendings of one settlement. */
export class FailedSendings {
  /** Whether it waits for a delay of its own. */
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

  /** How often in a row it has failed alone while probes passed. */
  get blames(): number {
    return this.#blames;
  }

  /** The substitute to send next; negative for the original. */
  get substituteIndex(): number {
    return this.#strikes - this.#patience.strikes;
  }

  /** No keepalive passes in an outage, so an outage never leads here. */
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

  /** If the substitutes fail too, the content is not the cause. */
  returnToOriginal(): void {
    this.#strikes = 0;
  }
}
