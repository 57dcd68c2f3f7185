/** Workers make room all the time, so a longer pause would leave them idle. */
const longestPauseMs = 1_000;

/** The queues whose rows a relay leaves out for a moment. Marking each row of a flood would delay the other queues. */
export class FullQueues {
  readonly #byName = new Map<string, { readonly retryAtMs: number; readonly quietUntilMs: number }>();

  constructor(private readonly refusedRetryMs: number) {}

  /** The queues that a round which began at this time leaves out. */
  at(nowMs: number): string[] {
    return [...this.#byName].filter(([, { retryAtMs }]) => retryAtMs > nowMs).map(([name]) => name);
  }

  /** Notes a refusal. It is logged no more often than that of a refused row. */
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
