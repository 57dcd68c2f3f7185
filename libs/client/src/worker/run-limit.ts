import type { LeasedTask, LeaseTerms } from '@spool/contracts';

/** When a call was sent and answered, by the worker's monotonic clock. */
export interface CallTimes {
  readonly sentAtMs: number;
  readonly respondedAtMs: number;
}

/** Covers the rounding of both clocks, and their drift between two keepalives. */
const clockSlackMs = 50;

/**
 * How far the queue's `maxRunMs` lets a lease go. The limit can change while a task runs, and only the `leaseExpiresAt`
 * of a keepalive shows that. That time counts only where it contradicts the known limit, because its translation to the
 * worker's clock is early by the time that the dequeue has travelled.
 */
export class RunLimit {
  #endsAtMs: number;
  /** The worker's clock minus Spool's, at least. NaN for an older service. */
  readonly #offsetMs: number;
  /** Unless the limit cuts it, a keepalive's expiry is at least this far ahead of its sending. */
  #leadMs: number;
  #sentAtMs: number;

  constructor({ leaseExpiresAt }: LeasedTask, terms: LeaseTerms, { sentAtMs, respondedAtMs }: CallTimes) {
    this.#endsAtMs = sentAtMs + (terms.maxLeaseMs ?? Number.POSITIVE_INFINITY);
    this.#offsetMs = sentAtMs - Date.parse(terms.receivedAt ?? '');
    this.#leadMs = Date.parse(leaseExpiresAt) - respondedAtMs;
    this.#sentAtMs = sentAtMs;
  }

  /** By the worker's monotonic clock. After a raise, it is as far as Spool has extended the lease. */
  get endsAtMs(): number {
    return this.#endsAtMs;
  }

  /** Takes the result of a call that has extended the lease. */
  follow(leaseExpiresAt: string, { sentAtMs, respondedAtMs }: CallTimes): void {
    const expiresAtMs = Date.parse(leaseExpiresAt);
    const endsAtMs = expiresAtMs + this.#offsetMs;
    if (sentAtMs < this.#sentAtMs || Number.isNaN(endsAtMs)) return;
    const isCut = expiresAtMs - sentAtMs < this.#leadMs - clockSlackMs;
    if (isCut || endsAtMs > this.#endsAtMs) this.#endsAtMs = endsAtMs;
    this.#leadMs = expiresAtMs - respondedAtMs;
    this.#sentAtMs = sentAtMs;
  }
}

/** When to ask again whether a limit was raised: a second before the handler must stop, and then at halving distances. */
export const nextAskAtMs = (stopsAtMs: number, nowMs: number): number =>
  stopsAtMs - nowMs > 200 ? stopsAtMs - Math.min(1_000, (stopsAtMs - nowMs) / 2) : Number.POSITIVE_INFINITY;
