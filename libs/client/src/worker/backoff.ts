import { boundedRetryAfterMs, jitteredDelayMs } from '../retry.js';

/** Delays requests after failures: exponentially, with jitter, or for as long as the service asks. */
export class Backoff {
  #failures = 0;
  #timer: ReturnType<typeof setTimeout> | null = null;

  /** `onEnd` is called at the end of a delay. */
  constructor(private readonly onEnd: () => void) {}

  /** Whether requests are delayed now. */
  get isActive(): boolean {
    return this.#timer !== null;
  }

  /** Starts a delay after a failed request, unless one is active. */
  recordFailure(error: unknown): void {
    if (this.#timer !== null) return;
    this.#failures += 1;
    const retryAfterMs = boundedRetryAfterMs(error);
    const growth = { initialMs: 100, maxMs: 5_000 };
    const delayMs = jitteredDelayMs(this.#failures, growth, { random: Math.random(), retryAfterMs });
    this.#timer = setTimeout(() => {
      this.#timer = null;
      this.onEnd();
    }, delayMs);
  }

  /** Resets the growth of the delays. */
  recordSuccess(): void {
    this.#failures = 0;
  }

  /** Cancels the delay. */
  stop(): void {
    if (this.#timer !== null) clearTimeout(this.#timer);
    this.#timer = null;
  }
}
