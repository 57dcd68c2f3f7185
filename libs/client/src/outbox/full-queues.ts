/** Workers free up space in a full queue all the time, so a longer pause would leave them idle. */
const longestPauseMs = 1_000;

/**
 * The full queues, whose rows a relay skips for a moment. Marking each of their rows as refused would delay other
 * queues.
 */
export class FullQueues {
  readonly #byName = new Map<string, { readonly retryAtMs: number; readonly quietUntilMs: number }>();

  constructor(private readonly refusedRetryMs: number) {}

  /** The queues to skip in a round that began at `nowMs`. */
  at(nowMs: number): string[] {
    return [...this.#byName].filter(([, { retryAtMs }]) => retryAtMs > nowMs).map(([name]) => name);
  }

  /** Notes that a queue is full. `isLogged` is true at most once per `refusedRetryMs`, as for a refused row. */
  add(queue: string, nowMs: number): { readonly retryAtMs: number; readonly isLogged: boolean } {
    const retryAtMs = nowMs + Math.ceil(Math.min(longestPauseMs, this.refusedRetryMs));
    const { quietUntilMs = 0 } = this.#byName.get(queue) ?? {};
    const isLogged = quietUntilMs <= nowMs;
    this.#byName.set(queue, {
      retryAtMs,
      quietUntilMs: isLogged ? nowMs + this.refusedRetryMs : quietUntilMs,
    });
    return { retryAtMs, isLogged };
  }
}
