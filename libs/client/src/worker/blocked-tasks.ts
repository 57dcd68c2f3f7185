import type { Exclusion } from './exclusion.js';
import type { HeldTask, HeldTasks } from './held-task.js';

const longestWaitMs = 5_000;

/**
 * The time at which a blocked task is released. Waiting counts towards `maxRunMs`, so a task waits for at most half of
 * that limit.
 */
const waitEndOf = ({ takenAtMs, limitStopsAtMs }: HeldTask): number =>
  takenAtMs + Math.min(longestWaitMs, (limitStopsAtMs - takenAtMs) / 2);

/**
 * Releases tasks that have waited too long for an earlier handler of their thread, so that another process can run
 * them. The worker then pauses its dequeues, because it would otherwise be the first to get those tasks again.
 */
export class BlockedTasks {
  #pausedUntilMs = 0;
  #timer: ReturnType<typeof setTimeout> | undefined;

  constructor(
    private readonly held: HeldTasks,
    private readonly exclusion: Exclusion,
    private readonly schedule: () => void,
  ) {}

  get pausesDequeues(): boolean {
    return this.#pausedUntilMs > 0;
  }

  /** The tasks that wait for a cancelled handler to return. They use no slot, so other threads can still run. */
  get behindCancelled(): HeldTask[] {
    return [...this.held.in('waiting')].filter((next) => this.exclusion.isBehindCancelled(next));
  }

  /**
   * Releases the blocked tasks that have waited too long, and sets a timer for the next check. Called in each turn of
   * the worker's loop.
   */
  watch(): void {
    const nowMs = performance.now();
    let nextAtMs = Number.POSITIVE_INFINITY;
    for (const next of this.held.in('waiting')) {
      if (!this.exclusion.isBlocked(next)) continue;
      // A poll that was already open when dequeues were paused can bring a released task back. While the task's thread
      // is left to other processes (`isYielded`), release the task again at once.
      const endMs = this.exclusion.isYielded(next, nowMs) ? nowMs : waitEndOf(next);
      if (endMs > nowMs) nextAtMs = Math.min(nextAtMs, endMs);
      else {
        this.#pausedUntilMs = Math.max(this.#pausedUntilMs, this.exclusion.yieldThread(next, nowMs));
        next.release();
      }
    }
    if (this.#pausedUntilMs > nowMs) nextAtMs = Math.min(nextAtMs, this.#pausedUntilMs);
    else this.#pausedUntilMs = 0;
    this.stop();
    if (Number.isFinite(nextAtMs)) this.#timer = setTimeout(this.schedule, Math.ceil(nextAtMs - nowMs));
  }

  stop(): void {
    clearTimeout(this.#timer);
  }
}
