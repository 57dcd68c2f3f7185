/** Tracks the deadline that the queue's `maxRunMs` sets for a lease. The setting can change while a task runs. */
export class RunLimit {
  #endsAtMs: number;
  #sentAtMs: number;

  /** `sentAtMs` is when the dequeue was sent, and `maxLeaseMs` comes from its response. */
  constructor(sentAtMs: number, maxLeaseMs = Number.POSITIVE_INFINITY) {
    this.#endsAtMs = sentAtMs + maxLeaseMs;
    this.#sentAtMs = sentAtMs;
  }

  /** When the limit ends the lease, by the worker's monotonic clock. Infinity unless the limit is known to be near. */
  get endsAtMs(): number {
    return this.#endsAtMs;
  }

  /**
   * Updates the limit after a request to extend the lease by `timeoutMs`. If Spool granted a shorter `leaseMs`, the
   * lease has reached the limit.
   */
  follow(leaseMs: number | undefined, timeoutMs: number, sentAtMs: number): void {
    if (leaseMs === undefined || sentAtMs < this.#sentAtMs) return;
    this.#endsAtMs = leaseMs < timeoutMs ? sentAtMs + leaseMs : Number.POSITIVE_INFINITY;
    this.#sentAtMs = sentAtMs;
  }
}

/**
 * When to check next whether `maxRunMs` was raised. The first check is a second before the handler must stop, and each
 * later check comes after half of the remaining time.
 */
export const nextAskAtMs = (stopsAtMs: number, nowMs: number): number =>
  stopsAtMs - nowMs > 200 ? stopsAtMs - Math.min(1_000, (stopsAtMs - nowMs) / 2) : Number.POSITIVE_INFINITY;
