/**
 * The signal of one run. Whoever takes the signal, handler or middleware, may leave work undone because of it. The
 * AbortController creates its signal on first access, which saves work because most handlers never take it.
 */
export class RunSignal {
  readonly #controller = new AbortController();
  #isTaken = false;

  /** Whether any code has the signal, and so can react to it. */
  get isTaken(): boolean {
    return this.#isTaken;
  }

  take(): AbortSignal {
    this.#isTaken = true;
    return this.#controller.signal;
  }

  abort(reason: Error): void {
    this.#controller.abort(reason);
  }
}
