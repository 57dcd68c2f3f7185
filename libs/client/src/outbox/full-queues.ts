/**
 * The longest time that a relay stops sending to a full queue. Workers keep draining the queue meanwhile, so with a
 * longer pause they could run out of tasks.
 */
const longestPauseMs = 1_000;

/**
 * Tracks which queues are full, so that a relay can briefly skip all outbox rows for those queues. Sending each row and
 * marking it as refused would hold up the rows for other queues.
 */
export class FullQueues {
  readonly #byName = new Map<string, { readonly retryAtMs: number; readonly quietUntilMs: number }>();

  constructor(private readonly refusedRetryMs: number) {}

  /** The queues to skip in a round that began at `nowMs`. */
  at(nowMs: number): string[] {
    return [...this.#byName].filter(([, { retryAtMs }]) => retryAtMs > nowMs).map(([name]) => name);
  }

  /** Records that a queue is full. `isLogged` tells the caller to log this, at most once per `refusedRetryMs`. */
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
