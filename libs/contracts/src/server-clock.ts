/** The `Date` header has whole seconds. */
const resolutionMs = 1_000;

/**
 * The server's time, as the `Date` headers of its responses show it. The clock starts at the time of this machine, and
 * moves only as far as a response proves it wrong. It runs on monotonic time, so setting the machine's clock has no effect.
 */
export class ServerClock {
  readonly #monotonicMs: () => number;
  #offsetMs: number;

  constructor(monotonicMs: () => number, localNowMs: number) {
    this.#monotonicMs = monotonicMs;
    this.#offsetMs = localNowMs - monotonicMs();
  }

  nowMs(): number {
    return Math.round(this.#monotonicMs() + this.#offsetMs);
  }

  /** Sends a request, and corrects the clock by its response. */
  async observe<Response extends { readonly headers: { get(name: string): string | null } }>(
    send: () => Promise<Response>,
  ): Promise<Response> {
    const sentAtMs = this.#monotonicMs();
    const response = await send();
    const dateMs = Date.parse(response.headers.get('date') ?? '');
    // A response from a cache has the date of its original.
    if (Number.isNaN(dateMs) || Number(response.headers.get('age')) > 0) return response;
    const [leastMs, mostMs] = [dateMs - this.#monotonicMs(), dateMs + resolutionMs - sentAtMs];
    this.#offsetMs = Math.min(Math.max(this.#offsetMs, leastMs), mostMs);
    return response;
  }
}
