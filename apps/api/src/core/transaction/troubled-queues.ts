/** How long a queue stays apart after the last sign of its trouble. */
export const troubleMs = 5_000;
const sweepFrom = 1_000;

/** Names that are forgotten after a time. */
class Marks {
  private readonly untilMs = new Map<string, number>();
  private sweepAt = sweepFrom;

  add(name: string, forMs: number): void {
    if (this.untilMs.size >= this.sweepAt) {
      for (const known of this.untilMs.keys()) this.has(known);
      this.sweepAt = sweepFrom + 2 * this.untilMs.size;
    }
    this.untilMs.set(name, Math.max(performance.now() + forMs, this.untilMs.get(name) ?? 0));
  }

  has(name: string): boolean {
    const untilMs = this.untilMs.get(name);
    if (untilMs === undefined) return false;
    if (performance.now() < untilMs) return true;
    this.untilMs.delete(name);
    return false;
  }
}

/** The queues whose calls would hold up those of other queues on this replica, and so get transactions of their own. */
export class TroubledQueues {
  private readonly apart = new Marks();
  private readonly blocked = new Marks();
  private readonly waiting: (() => void)[] = [];
  private freeConnections: number;

  constructor(poolSize: number) {
    this.freeConnections = Math.max(1, Math.floor(poolSize / 2));
  }

  setApart(queueName: string, forMs = troubleMs): void {
    this.apart.add(queueName, forMs);
  }

  isApart(queueName: string): boolean {
    return this.apart.has(queueName);
  }

  /** Notes that a transaction of a queue has waited for a lock for long. */
  noteBlocked(queueName: string): void {
    this.setApart(queueName);
    this.blocked.add(queueName, troubleMs);
  }

  isBlocked(queueName: string): boolean {
    return this.blocked.has(queueName);
  }

  /** Runs a transaction of a blocked queue. All such transactions together take at most half of the pool. */
  async runBlocked<Result>(work: () => Promise<Result>): Promise<Result> {
    if (this.freeConnections > 0) this.freeConnections -= 1;
    else await new Promise<void>((resolve) => this.waiting.push(resolve));
    try {
      return await work();
    } finally {
      const next = this.waiting.shift();
      if (next === undefined) this.freeConnections += 1;
      else next();
    }
  }
}
