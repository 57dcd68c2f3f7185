import { isBlocked, isDatabaseDown } from '../../database/database-error.js';
import type { LockWatch } from './queue-batcher.js';
import type { TaskTransactions } from './task-transactions.js';

export interface JobWork<Item> {
  readonly keyOf: (item: Item) => string;
  /** Runs one transaction, and returns how much it has done. */
  readonly run: (items: readonly Item[], watch: LockWatch) => Promise<number>;
  /** Returns the keys whose items no other replica has done or is doing. Not needed if `run` skips locked rows. */
  readonly findUntaken?: (keys: readonly string[]) => Promise<ReadonlySet<string>>;
  /** Gets an item that has failed alone. The item stays due. */
  readonly onFailure: (item: Item, error: unknown) => unknown;
}

/** The jobs together count as one blocked queue. No queue's name has a space. */
const allJobs = 'the jobs';
/** A smaller backlog is usually done before another replica finds it, so `findUntaken` would only cost time. */
const smallestBacklog = 50;

/**
 * Runs the due items of all queues together. A batch that fails runs again in halves, so that one corrupt item does not
 * delay the others. An item whose row is locked waits beside the job, which goes on without it.
 */
export class JobBatches<Item> {
  private readonly waitingKeys = new Set<string>();
  /**
   * Concurrent batches call `findUntaken` one after another, so that they start in the order of their queues' turns.
   */
  private lastLook: Promise<unknown> = Promise.resolve();

  constructor(
    private readonly transactions: Pick<TaskTransactions, 'separated' | 'spansQueues'>,
    private readonly work: JobWork<Item>,
  ) {}

  withoutWaiting<Found extends Item>(items: readonly Found[]): Found[] {
    return items.filter((item) => !this.waitingKeys.has(this.work.keyOf(item)));
  }

  /** Returns how much was done. `backlogSize` also counts items beyond this batch. Throws when the database is down. */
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

  /** All replicas find the same backlog. An item that is left out, and stays due, is found again by a later run. */
  private async withoutTaken(items: readonly Item[]): Promise<readonly Item[]> {
    const { keyOf, findUntaken } = this.work;
    if (findUntaken === undefined) return items;
    const look = this.lastLook.then(() => findUntaken(items.map((item) => keyOf(item))));
    this.lastLook = look.catch(() => undefined);
    const untaken = await look;
    return items.filter((item) => untaken.has(keyOf(item)));
  }

  /** After a failure, a later run of the job finds the item again. */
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
