import { times } from './timers.js';

/** A result is cached for `factor` times as long as it took to read, so that slow reads run less often. */
export interface Freshness {
  readonly factor: number;
  readonly leastMs: number;
}

/** Shares an expensive read among concurrent callers, and briefly caches its result. Failures are not cached. */
export class SharedRead<Result> {
  private result: Promise<Result> | null = null;
  private freshUntilMs = Infinity;

  constructor(private readonly freshness: Freshness) {}

  get isStale(): boolean {
    return performance.now() >= this.freshUntilMs;
  }

  read(readNow: () => Promise<Result>): Promise<Result> {
    if (this.result === null || this.isStale) this.result = this.timed(readNow);
    return this.result;
  }

  private async timed(readNow: () => Promise<Result>): Promise<Result> {
    const { factor, leastMs } = this.freshness;
    const startedMs = performance.now();
    this.freshUntilMs = Infinity;
    try {
      const result = await readNow();
      const endMs = performance.now();
      this.freshUntilMs =
        endMs + Math.min(times.maxSharedReadMs, Math.max(leastMs, (endMs - startedMs) * factor));
      return result;
    } catch (error) {
      this.freshUntilMs = 0;
      throw error;
    }
  }
}
