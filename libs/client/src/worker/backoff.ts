import { boundedRetryAfterMs, jitteredDelayMs } from '../retry.js';

/**
 * The cap on `Retry-After`. After an outage, Spool keeps leases valid for a grace period (R7). This cap plus the
 * longest backoff must fit into that period, so that the worker reports in time.
 */
const longestRetryAfterMs = 15_000;

/** Delays requests after failures: exponentially, with jitter, or for as long as the service asks. */
export class Backoff {
  #failures = 0;
  #endsAtMs = 0;
  #lastError: unknown = null;
  #timer: ReturnType<typeof setTimeout> | null = null;

  /** `onEnd` is called at the end of a delay. */
  constructor(private readonly onEnd: () => void) {}

  /** Whether requests are delayed now. */
  get isActive(): boolean {
    return this.#timer !== null;
  }

  /** The error of the last request; null if Spool has accepted it. */
  get lastError(): unknown {
    return this.#lastError;
  }

  /** Starts a delay after a failed request, or prolongs the active one if `Retry-After` asks for more. */
  recordFailure(error: unknown): void {
    this.#lastError = error;
    const retryAfterMs = Math.min(boundedRetryAfterMs(error), longestRetryAfterMs);
    const nowMs = performance.now();
    if (this.#timer === null) this.#failures += 1;
    else if (retryAfterMs > 0 && nowMs + retryAfterMs > this.#endsAtMs) clearTimeout(this.#timer);
    else return;
    const growth = { initialMs: 100, maxMs: 5_000 };
    const delayMs = jitteredDelayMs(this.#failures, growth, { random: Math.random(), retryAfterMs });
    this.#endsAtMs = nowMs + delayMs;
    this.#timer = setTimeout(() => {
      this.#timer = null;
      this.onEnd();
    }, delayMs);
  }

  /** Resets the growth of the delays. */
  recordSuccess(): void {
    this.#failures = 0;
    this.#lastError = null;
  }

  /**
   * Forgets the last error after a short request has succeeded. The failure count is kept, so that the delays keep
   * growing if a gateway passes short requests but fails every long poll.
   */
  recordRecovery(): void {
    this.#lastError = null;
  }

  /** Cancels the delay. */
  stop(): void {
    if (this.#timer !== null) clearTimeout(this.#timer);
    this.#timer = null;
  }
}
