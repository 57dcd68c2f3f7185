/** How far the queue's `maxRunMs` lets a lease go. The limit can change while a task runs. */
export class RunLimit {
  #endsAtMs: number;
  #sentAtMs: number;

  /** From the response to a dequeue that was sent at this time. */
  constructor(sentAtMs: number, maxLeaseMs = Number.POSITIVE_INFINITY) {
    this.#endsAtMs = sentAtMs + maxLeaseMs;
    this.#sentAtMs = sentAtMs;
  }

  /** By the worker's monotonic clock. Infinite while the limit is not known to be near. */
  get endsAtMs(): number {
    return this.#endsAtMs;
  }

  /** Takes the result of a call that asked for `timeoutMs` more. An older service sends no `leaseMs`. */
  follow(leaseMs: number | undefined, timeoutMs: number, sentAtMs: number): void {
    if (leaseMs === undefined || sentAtMs < this.#sentAtMs) return;
    this.#endsAtMs = leaseMs < timeoutMs ? sentAtMs + leaseMs : Number.POSITIVE_INFINITY;
    this.#sentAtMs = sentAtMs;
  }
}

/** When to ask again whether a limit was raised: a second before the handler must stop, and then at halving distances. */
export const nextAskAtMs = (stopsAtMs: number, nowMs: number): number =>
  stopsAtMs - nowMs > 200 ? stopsAtMs - Math.min(1_000, (stopsAtMs - nowMs) / 2) : Number.POSITIVE_INFINITY;
