/**
 * Reads the front of the main lane for a deal (`dealing.ts`), without a lock. Tasks with a limit key are there until
 * the job `park-backlogs` has moved them, for example just after their backoff. They are dealt with their keys.
 */
import { type Backlog, splitRank } from '@spool/thread-engine';
import { firstPosition } from '../../store/claim/ready-index.js';
import type { FoundEntry, ReadyFilter } from '../../store/claim/ready-ranges.js';
import type { DealRequest } from './deal-request.js';
import { admit } from './rooms.js';

const spareEntries = 20;
/** The size of a page that follows tasks with a key. */
const keyedEntries = 500;
const maxSkippedKeys = 1_000;
/** A deal that has enough tasks reads at most this many pages to find other keys, or tasks without a key. */
const maxPages = 6;
/** After a deal has searched behind a backlog only to be fair, other deals leave that out for this many times as long. */
const restFactor = 9;

export class MainFront {
  readonly byKey = new Map<string, FoundEntry[]>();
  /** Whether a read has skipped the tasks of some keys. */
  hasSkippedKeys = false;
  hasMore = true;
  pages = 0;
  private readonly withoutKey: FoundEntry[] = [];
  private after = firstPosition;
  private isAmongKeys = false;
  /** Whether the tasks that were read could fill the claim. No later task is more urgent than they are. */
  private hasEnough = false;
  private readonly isResting: boolean;

  constructor(
    private readonly request: DealRequest,
    private readonly skippedIds: ReadonlySet<string>,
  ) {
    this.isResting = request.cache.restingSearches.has(request.queue.name);
  }

  get backlog(): Backlog<FoundEntry> {
    const tasks = this.withoutKey.filter(({ id }) => !this.skippedIds.has(id));
    if (!this.hasMore) return { tasks };
    // Half a step less urgent, the unread tasks are dealt only where a less urgent task or none would be.
    const isLast = this.hasEnough && this.isAmongKeys && (this.isResting || this.pages >= maxPages);
    const priority = splitRank(this.after.rank).priority + (isLast ? 0.5 : 0);
    return { tasks, unread: { priority, count: this.request.wanted } };
  }

  async readMore(filter: ReadyFilter): Promise<void> {
    const { reader, queue, wanted, cache } = this.request;
    const skippedKeys = this.keysToSkip();
    const isOnlyForFairness = this.hasEnough && this.isAmongKeys && this.pages > 1;
    const entries = Math.max(
      wanted + spareEntries + this.skippedIds.size,
      this.isAmongKeys ? keyedEntries : 0,
    );
    const startedAtMs = performance.now();
    const found = await reader.search({
      queueId: queue.id,
      lane: '',
      after: this.after,
      entries,
      filter: { ...filter, refusedKeys: [...(filter.refusedKeys ?? []), ...skippedKeys] },
    });
    if (isOnlyForFairness)
      cache.restingSearches.add(queue.name, restFactor * (performance.now() - startedAtMs));
    this.hasSkippedKeys ||= skippedKeys.length > 0;
    this.pages += 1;
    this.after = found.at(-1) ?? this.after;
    this.hasMore = found.length === entries;
    this.isAmongKeys = found.some(({ limitKey }) => limitKey !== null);
    for (const task of found) this.listOf(task.limitKey).push(task);
    if (!this.isAmongKeys) return;
    const unskipped = [...this.byKey.values(), this.withoutKey]
      .flat()
      .filter(({ id }) => !this.skippedIds.has(id));
    this.hasEnough = (await admit(this.request, unskipped)).length >= wanted;
  }

  /**
   * The keys whose further tasks the next read skips within the index. The second page skips only keys without room,
   * so that a short run of other keys is dealt exactly.
   */
  private keysToSkip(): string[] {
    const { room, isShared, requireOwnTransaction } = this.request;
    if (this.pages === 1 && isShared) return [];
    const isFull = ([key, tasks]: [string, FoundEntry[]]): boolean =>
      tasks.filter(({ id }) => !this.skippedIds.has(id)).length >= room.ofKey(key);
    const keys = [...this.byKey].filter((entry) => isFull(entry) || (this.hasEnough && this.pages > 1));
    // Nothing bounds how many tasks such a read skips.
    if (keys.length > 0) requireOwnTransaction();
    return keys.slice(-maxSkippedKeys).map(([key]) => key);
  }

  private listOf(limitKey: string | null): FoundEntry[] {
    if (limitKey === null) return this.withoutKey;
    const tasks = this.byKey.get(limitKey) ?? [];
    this.byKey.set(limitKey, tasks);
    return tasks;
  }
}
