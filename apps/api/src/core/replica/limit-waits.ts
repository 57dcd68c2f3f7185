/**
 * How long claims avoid waiting for locks after one such wait has failed. It exceeds the 20 seconds for which a frozen
 * replica keeps its locks.
 */
const cautiousForMs = 30_000;

/**
 * Decides whether a claim may wait for the lock on its queue's limits. The wait usually takes a few milliseconds. But a
 * frozen replica can hold these locks for many queues, and waiting for them would exhaust this replica's connections.
 * So after any lock wait times out or is interrupted, claims only try the lock. Waiting resumes for a queue once its
 * lock has been seen free or with a new holder.
 */
export class LimitWaits {
  private cautiousUntilMs = 0;
  private readonly movingIds = new Set<number>();
  /** Maps a queue id to its lock's acquisition count when the lock was last busy. A new count means a new holder. */
  private readonly turnsById = new Map<number, number>();
  private waiting = 0;

  /** At most `maxWaiting` transactions may wait at once. This protects the pool until a frozen replica is detected. */
  constructor(private readonly maxWaiting = Infinity) {}

  /** Whether a frozen replica may be holding the locks on this queue's limits. */
  mayBeFrozen(queueId: number): boolean {
    return (
      this.cautiousUntilMs > 0 && !this.movingIds.has(queueId) && performance.now() < this.cautiousUntilMs
    );
  }

  mayWait(queueId: number): boolean {
    return this.waiting < this.maxWaiting && !this.mayBeFrozen(queueId);
  }

  /** Counts a transaction as waiting until `statements` settles. */
  async during<Result>(statements: Promise<Result>): Promise<Result> {
    this.waiting += 1;
    try {
      return await statements;
    } finally {
      this.waiting -= 1;
    }
  }

  noteGivenUp(): void {
    this.cautiousUntilMs = performance.now() + cautiousForMs;
    this.movingIds.clear();
    this.turnsById.clear();
  }

  /**
   * Records an attempt to lock a queue's limits. `turns` is the lock's acquisition count if the lock was busy, and
   * undefined if it was free.
   */
  noteTried(queueId: number, turns: number | undefined): void {
    if (!this.mayBeFrozen(queueId)) return;
    if (turns !== undefined && turns === (this.turnsById.get(queueId) ?? turns)) {
      this.turnsById.set(queueId, turns);
      this.cautiousUntilMs = performance.now() + cautiousForMs;
      return;
    }
    this.turnsById.delete(queueId);
    this.movingIds.add(queueId);
  }
}
