/** How far the queue's `maxRunMs` lets a lease go. The limit can change while a task runs. */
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
   * Updates the limit after an extension by `timeoutMs`. A shorter `leaseMs` reveals the limit; older services send
   * none.
   */
  follow(leaseMs: number | undefined, timeoutMs: number, sentAtMs: number): void {
    if (leaseMs === undefined || sentAtMs < this.#sentAtMs) return;
    this.#endsAtMs = leaseMs < timeoutMs ? sentAtMs + leaseMs : Number.POSITIVE_INFINITY;
    this.#sentAtMs = sentAtMs;
  }
}

/**
 * When to ask again whether `maxRunMs` was raised: a second before the handler must stop, then after half of the time
 * left.
 */
export const nextAskAtMs = (stopsAtMs: number, nowMs: number): number =>
  stopsAtMs - nowMs > 200 ? stopsAtMs - Math.min(1_000, (stopsAtMs - nowMs) / 2) : Number.POSITIVE_INFINITY;
