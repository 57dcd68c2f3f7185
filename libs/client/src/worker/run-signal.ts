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
  #hasFired = false;

  /** Whether any code has the signal, and so can react to a lost lease. */
  get isUsed(): boolean {
    return this.#isUsed;
  }

  /** Whether the signal has fired, and the handler can know that. */
  get isHeeded(): boolean {
    return this.#isRead && this.#hasFired;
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
    this.#hasFired = true;
    this.#unwatched(() => this.#controller.abort(reason));
  }

  /** Runs `call` without counting its reads of the signal, which Node makes for its own use. */
  #unwatched<Result>(call: () => Result): Result {
    const wasRead = this.#isRead;
    const result = call();
    this.#isRead = wasRead;
    return result;
  }

  #watch(signal: AbortSignal): void {
    const watch = (name: string, counts: () => boolean) =>
      Object.defineProperty(signal, name, {
        configurable: true,
        get: (): unknown => {
          this.#isRead ||= counts();
          return this.#unwatched((): unknown => Reflect.get(AbortSignal.prototype, name, signal));
        },
      });
    // A listener, or the look of `AbortSignal.any`, can forward a later abort to the handler.
    for (const name of ['aborted', 'addEventListener']) watch(name, () => true);
    watch('reason', () => this.#hasFired);
    Object.defineProperty(signal, 'throwIfAborted', {
      configurable: true,
      value: () => {
        this.#isRead ||= this.#hasFired;
        this.#unwatched(() => AbortSignal.prototype.throwIfAborted.call(signal));
      },
    });
    this.#watchStateOfNode(signal);
  }

  /** In Node 26, `AbortSignal.any` bypasses the getter `aborted`, and reads the field behind it. */
  #watchStateOfNode(signal: AbortSignal): void {
    const field = Object.getOwnPropertySymbols(signal).find(({ description }) => description === 'kAborted');
    if (field === undefined) return;
    let state: unknown = Reflect.get(signal, field);
    Object.defineProperty(signal, field, {
      get: () => {
        this.#isRead = true;
        return state;
      },
      set: (value: unknown) => {
        state = value;
      },
    });
  }
}
