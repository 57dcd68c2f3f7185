/**
 * The signal of one run. It tells whether the handler has read the signal, and so may have left its work because of it.
 * The AbortController creates its signal on first access, which saves work because most handlers never read it.
 */
export class RunSignal {
  /** The calls of the handler that have not ended. Middleware can make several. */
  openHandlers = 0;
  readonly #controller = new AbortController();
  #isUsed = false;
  #isRead = false;

  /** Whether any code has the signal, and so can react to a lost lease. */
  get isUsed(): boolean {
    return this.#isUsed;
  }

  /** Whether the signal has fired, and the handler can know that. */
  get isHeeded(): boolean {
    return this.#isRead && this.#controller.signal.aborted;
  }

  /** Middleware that takes the signal may only pass it on, so then it counts as read once somebody looks at it. */
  take(): AbortSignal {
    const { signal } = this.#controller;
    if (this.openHandlers > 0) this.#isRead = true;
    else if (!this.#isUsed) this.#watch(signal);
    this.#isUsed = true;
    return signal;
  }

  abort(reason: Error): void {
    this.#controller.abort(reason);
  }

  #watch(signal: AbortSignal): void {
    const inherited = (name: string): unknown => Reflect.get(AbortSignal.prototype, name, signal);
    const watch = (name: string, counts: () => boolean) =>
      Object.defineProperty(signal, name, {
        configurable: true,
        get: () => {
          this.#isRead ||= counts();
          return inherited(name);
        },
      });
    // A listener, or the look of `AbortSignal.any`, can forward a later abort to the handler.
    for (const name of ['aborted', 'addEventListener']) watch(name, () => true);
    for (const name of ['reason', 'throwIfAborted']) watch(name, () => inherited('aborted') === true);
  }
}
