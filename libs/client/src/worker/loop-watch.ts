const tickMs = 100;
/**
 * If the sockets may have gone unread for longer than this, the event loop counts as blocked. The value allows for two
 * timer ticks and some lateness.
 */
const blockedAfterMs = 300;

/**
 * Detects that the event loop was blocked or the process frozen. A response may then have arrived long before the
 * worker reads it.
 */
export class LoopWatch {
  #timer: ReturnType<typeof setInterval> | undefined;
  #lastTickMs = 0;
  /**
   * The last time at which the event loop is known to have read its sockets. Each turn runs timers before it reads, so
   * a tick proves only that the reads after the previous tick have happened. This is the time of that previous tick.
   */
  #readAtMs = 0;

  start(): void {
    this.#lastTickMs = this.#readAtMs = performance.now();
    this.#timer = setInterval(() => {
      this.#readAtMs = this.#lastTickMs;
      this.#lastTickMs = performance.now();
    }, tickMs).unref();
  }

  stop(): void {
    clearInterval(this.#timer);
  }

  /** The earliest time at which a response that is read now may have arrived. */
  arrivalMs(sentAtMs: number, nowMs: number): number {
    const earliestMs = Math.max(sentAtMs, this.#readAtMs);
    return nowMs - earliestMs > blockedAfterMs ? earliestMs : nowMs;
  }
}
