import { DatabaseUnavailable } from '../../database/database-error.js';

/** How long a transaction may wait for its turn in {@link BlockedConnections}. It matches the pool's own timeout. */
export const maxWaitMs = 10_000;

interface Waiting {
  readonly queueName: string;
  readonly start: () => void;
}

/**
 * Lets transactions that may block on a lock use at most half of the connection pool. No single queue may use all of
 * that half, or its long lock waits would hold up other queues that need only a short wait.
 */
export class BlockedConnections {
  private readonly waiting = new Set<Waiting>();
  /** The queue of each running transaction. */
  private readonly running: string[] = [];
  readonly max: number;

  constructor(poolSize: number) {
    this.max = Math.max(1, Math.floor(poolSize / 2));
  }

  /** Runs `work` once the queue may use a connection. Throws `unavailable` if none becomes free in time. */
  async use<Result>(queueName: string, work: () => Promise<Result>): Promise<Result> {
    await new Promise<void>((resolve, reject) => {
      const timer = setTimeout(() => {
        this.waiting.delete(waiting);
        reject(
          new DatabaseUnavailable(
            'Another transaction holds a lock that this queue needs: try again shortly.',
          ),
        );
      }, maxWaitMs);
      const start = (): void => {
        clearTimeout(timer);
        resolve();
      };
      const waiting = { queueName, start };
      this.waiting.add(waiting);
      this.startWaiting();
    });
    try {
      return await work();
    } finally {
      this.running.splice(this.running.indexOf(queueName), 1);
      this.startWaiting();
    }
  }

  private startWaiting(): void {
    for (const waiting of this.waiting) {
      if (this.running.length === this.max) return;
      if (this.running.filter((name) => name === waiting.queueName).length >= Math.max(1, this.max - 1))
        continue;
      this.waiting.delete(waiting);
      this.running.push(waiting.queueName);
      waiting.start();
    }
  }
}
