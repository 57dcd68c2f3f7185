import { Injectable } from '@nestjs/common';
import { limits } from '@spool/contracts';
import { CallBatcher } from '../../core/batching/call-batcher.js';
import { Database } from '../../database/database.js';
import { type CountedQueue, countQueues } from '../../store/queues/counters.js';

/**
 * A count is cheap, and is not cached, if it took less than `cheapCountMs` or read fewer than `cheapCountTasks` tasks.
 * The second test covers small counts that were slow only because the machine was busy.
 */
const cheapCountMs = 50;
const cheapCountTasks = 1_000;
/**
 * An expensive count is cached for this many times as long as it took, so that counting stays a small part of the load.
 */
const cacheFactor = 10;
const maxCacheMs = 4_500;
/**
 * How long an entry stays in the cache after it has expired. It cannot be removed at once, because a count that began
 * while the entry was fresh may still need it.
 */
const keptStaleMs = 60_000;

type Counts = ReadonlyMap<number, CountedQueue>;

/** Counts the tasks in queues. Cheap counts are always fresh, and expensive counts are up to five seconds old. */
@Injectable()
export class QueueCountsService {
  private readonly cache = new Map<
    number,
    { readonly counted: CountedQueue; readonly freshUntilMs: number }
  >();
  private readonly batcher: CallBatcher<readonly number[], Counts>;

  constructor(private readonly database: Database) {
    this.batcher = new CallBatcher(
      async (calls) => {
        const counts = await this.countAll([...new Set(calls.flat())]);
        return calls.map(() => counts);
      },
      {
        sizeOf: (queueIds) => queueIds.length,
        batchSize: limits.listItems,
        batchesAtOnce: 1,
        largeBatchesAtOnce: 1,
        mayRepeat: () => true,
      },
    );
  }

  /** Counts the tasks in these queues. Concurrent calls share one database read. */
  count(queueIds: readonly number[]): Promise<Counts> {
    return queueIds.length === 0 ? Promise.resolve(new Map()) : this.batcher.submit(queueIds);
  }

  private async countAll(queueIds: readonly number[]): Promise<Counts> {
    const startedMs = performance.now();
    for (const [id, { freshUntilMs }] of this.cache)
      if (freshUntilMs + keptStaleMs <= startedMs) this.cache.delete(id);
    const stale = queueIds.filter((id) => (this.cache.get(id)?.freshUntilMs ?? 0) <= startedMs);
    if (stale.length > 0) {
      const counts = await this.database.read((sql) => countQueues(sql, stale));
      const durationMs = performance.now() - startedMs;
      const walked = [...counts.values()].reduce(
        (sum, one) => sum + one.counts.scheduled + one.counts.backoff,
        0,
      );
      const isCheap = durationMs < cheapCountMs || walked < cheapCountTasks;
      const cacheMs = isCheap ? 0 : Math.min(maxCacheMs, durationMs * cacheFactor);
      for (const [id, counted] of counts) this.cache.set(id, { counted, freshUntilMs: startedMs + cacheMs });
    }
    return new Map(
      queueIds.flatMap((id) => {
        const cached = this.cache.get(id);
        return cached === undefined ? [] : [[id, cached.counted]];
      }),
    );
  }
}
