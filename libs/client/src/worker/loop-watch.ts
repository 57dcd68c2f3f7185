const tickMs = 100;
/** Two ticks, and some lateness. */
const blockedAfterMs = 300;

/** Notices that the event loop was blocked or the process frozen. A response is then older than it looks. */
export class LoopWatch {
  #timer: ReturnType<typeof setInterval> | undefined;
  #lastTickMs = 0;
  /** Timers run before sockets are read, so only the tick before the last proves that they were read. */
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
