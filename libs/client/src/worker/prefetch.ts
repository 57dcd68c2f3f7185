import type { HeldTask } from './held-task.js';

const maxPrefetchedWaitMs = 100;

/**
 * How many tasks to hold in addition to the running tasks. Only tasks that would start within 100 ms are held, because
 * another worker could run the others. Returns 0 while the duration of runs is unknown (`averageRunMs` null).
 */
export const prefetchCount = (prefetch: number, concurrency: number, averageRunMs: number | null): number => {
  if (averageRunMs === null) return 0;
  const startedInTime = Math.floor((concurrency * maxPrefetchedWaitMs) / Math.max(averageRunMs, 1));
  return Math.min(prefetch, startedInTime);
};

const firstLimitMs = 500;
const longestLimitMs = 30_000;

/**
 * Finds the prefetched tasks that have waited too long, so that the worker can release them. A released task comes
 * straight back if no other worker takes it, so the limit doubles after each release. It resets when a run ends.
 */
export class WaitLimit {
  #limitMs = firstLimitMs;
  #timer: ReturnType<typeof setTimeout> | undefined;

  constructor(
    private readonly waiting: () => readonly HeldTask[],
    private readonly onLate: (late: readonly HeldTask[]) => void,
  ) {}

  /**
   * True once a prefetched task has waited too long, until a run ends. While true, the average run time is a poor
   * estimate.
   */
  get isStalled(): boolean {
    return this.#limitMs > firstLimitMs;
  }

  noteEndOfRun(): void {
    this.#limitMs = firstLimitMs;
  }

  /** Starts a timer for the task that has waited longest. */
  watch(): void {
    if (this.#timer !== undefined) return;
    const [oldest] = this.waiting();
    if (oldest === undefined) return;
    const leftMs = oldest.takenAtMs + this.#limitMs - performance.now();
    this.#timer = setTimeout(() => this.#check(), Math.max(1, Math.min(leftMs, firstLimitMs)));
  }

  stop(): void {
    clearTimeout(this.#timer);
  }

  #check(): void {
    this.#timer = undefined;
    const latestMs = performance.now() - this.#limitMs;
    const late = this.waiting().filter(({ takenAtMs }) => takenAtMs <= latestMs);
    if (late.length > 0) {
      this.#limitMs = Math.min(longestLimitMs, 2 * this.#limitMs);
      this.onLate(late);
    }
    this.watch();
  }
}
