/** A frozen replica keeps its locks for 20 seconds. */
const cautiousForMs = 30_000;

/**
 * Decides whether a claim may wait for the lock of its queue's limits. Such a wait usually takes a few milliseconds.
 * But a frozen replica keeps the locks of many queues, and waiting for those would use up this replica's connections.
 * So after any wait for a lock was given up, claims try the lock without waiting. They wait again in a queue once its
 * lock has been seen free, or has changed hands.
 */
export class LimitWaits {
  private cautiousUntilMs = 0;
  private readonly movingIds = new Set<number>();
  /** How often each queue's lock had been taken when a claim last found it busy. A new number means a new holder. */
  private readonly turnsById = new Map<number, number>();
  private waiting = 0;

  /** `maxWaiting` transactions may wait at once, which bounds the harm until the first wait is given up. */
  constructor(private readonly maxWaiting = Infinity) {}

  /** Whether a frozen transaction may hold the limits or the lanes of a queue. */
  mayBeFrozen(queueId: number): boolean {
    return (
      this.cautiousUntilMs > 0 && !this.movingIds.has(queueId) && performance.now() < this.cautiousUntilMs
    );
  }

  mayWait(queueId: number): boolean {
    return this.waiting < this.maxWaiting && !this.mayBeFrozen(queueId);
  }

  /** Counts a transaction as waiting until its statements have their response. */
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
   * Notes a try of the lock. `turns` is undefined if the claim got the lock, else how often the lock has been taken.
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
