const tickMs = 100;
/** A longer gap means that the loop was blocked. It allows for two ticks and some lateness. */
const blockedAfterMs = 300;

/** Notices that the event loop was blocked or the process frozen. A response is then older than it looks. */
export class LoopWatch {
  #timer: ReturnType<typeof setInterval> | undefined;
  #lastTickMs = 0;
  /** When the sockets were last known to be read. Timers run before reads, so this is the tick before the last. */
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
