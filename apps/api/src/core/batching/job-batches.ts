import { isBlocked, isDatabaseDown } from '../../database/database-error.js';
import type { LockWatch } from './queue-batcher.js';
import type { Separation } from './separated-queues.js';

export interface JobWork<Item> {
  readonly keyOf: (item: Item) => string;
  /** Runs one transaction, and returns how much it has done. */
  readonly run: (items: readonly Item[], watch: LockWatch) => Promise<number>;
  /** Returns the keys that no other replica has processed or is processing. Not needed if `run` skips locked rows. */
  readonly findUntaken?: (keys: readonly string[]) => Promise<ReadonlySet<string>>;
  /** Called when an item fails in a batch of its own. The item stays due. */
  readonly onFailure: (item: Item, error: unknown) => unknown;
}

/**
 * `BlockedConnections` limits connections per queue, and all jobs count as one queue with this name. The space keeps it
 * distinct from real queue names.
 */
const allJobs = 'the jobs';
/** Backlogs below this size skip `findUntaken`, because they are usually finished before another replica finds them. */
const smallestBacklog = 50;

/**
 * Processes a job's due items from all queues in one batch. A failed batch is split in half and retried, so that one
 * corrupt item does not delay the others. An item whose row is locked waits in the background while the job continues.
 */
export class JobBatches<Item> {
  private readonly waitingKeys = new Set<string>();
  /** Serializes the calls to `findUntaken`, so that concurrent batches start in the order in which they were given. */
  private lastLook: Promise<unknown> = Promise.resolve();

  constructor(
    private readonly transactions: Separation,
    private readonly work: JobWork<Item>,
  ) {}

  withoutWaiting<Found extends Item>(items: readonly Found[]): Found[] {
    return items.filter((item) => !this.waitingKeys.has(this.work.keyOf(item)));
  }

  /**
   * Processes the due items, and returns how much work was done. `backlogSize` is the total number of due items,
   * including those outside this batch. Throws if the database is down.
   */
  async run(due: readonly Item[], backlogSize = due.length): Promise<number> {
    const items = this.withoutWaiting(backlogSize < smallestBacklog ? due : await this.withoutTaken(due));
    const [first] = items;
    if (first === undefined) return 0;
    const isWatched = this.transactions.spansQueues;
    try {
      return await this.work.run(items, { isWatched });
    } catch (error) {
      if (isDatabaseDown(error)) throw error;
      if (items.length > 1) {
        const middle = Math.ceil(items.length / 2);
        return (await this.run(items.slice(0, middle))) + (await this.run(items.slice(middle)));
      }
      if (isWatched && isBlocked(error)) this.waitBeside(first);
      else await this.work.onFailure(first, error);
      return 0;
    }
  }

  /**
   * Drops the items that another replica has taken, since all replicas find the same backlog. If a dropped item stays
   * due, a later run finds it again.
   */
  private async withoutTaken(items: readonly Item[]): Promise<readonly Item[]> {
    const { keyOf, findUntaken } = this.work;
    if (findUntaken === undefined) return items;
    const look = this.lastLook.then(() => findUntaken(items.map((item) => keyOf(item))));
    this.lastLook = look.catch(() => undefined);
    const untaken = await look;
    return items.filter((item) => untaken.has(keyOf(item)));
  }

  /**
   * Runs an item in the background, where it can wait for its lock. If that fails, a later run finds the item again.
   */
  private waitBeside(item: Item): void {
    const key = this.work.keyOf(item);
    this.waitingKeys.add(key);
    void this.transactions.separated.connections
      .use(allJobs, () => this.work.run([item], { isWatched: false }))
      .catch((error: unknown) => (isDatabaseDown(error) ? undefined : this.work.onFailure(item, error)))
      .catch(() => undefined)
      .finally(() => this.waitingKeys.delete(key));
  }
}
