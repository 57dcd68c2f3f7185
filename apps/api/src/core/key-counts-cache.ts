import { Injectable } from '@nestjs/common';
import { Database } from '../database/database.js';
import { timeOnServer } from '../store/bookmarks/timed-reads.js';
import { countByKey, type QueueKeyCounts } from '../store/queues/key-counts.js';
import type { QueueRecord } from '../store/queues/queues.js';

export interface SharedKeyCounts extends QueueKeyCounts {
  /** The database's time of the count. */
  readonly countedAtMs: number;
}

interface Entry {
  readonly counts: Promise<SharedKeyCounts>;
  /** How long the database took to count. */
  costMs: number;
}

/** A replica counts in at most this part of the time. Three replicas thus stay below a twentieth of a database core. */
const shareOfTime = 1 / 75;
/** A count that was slow only because the database hung must not stay for an hour. */
const longestShareMs = 120_000;
const shortestShareMs = 2_000;

/**
 * How long a count is shared. Together, the counts of all queues keep to {@link shareOfTime}. The square roots give a
 * flooded queue most of that time, but leave enough to keep the small queues fresh.
 */
export const shareMsOf = (costMs: number, costsMs: readonly number[]): number =>
  Math.min(
    longestShareMs,
    (Math.sqrt(costMs) * costsMs.reduce((sum, one) => sum + Math.sqrt(one), 0)) / shareOfTime,
  );

/** Counts the tasks of each limit key when somebody asks, and lets callers share the counts of each queue. */
@Injectable()
export class KeyCountsCache {
  private readonly entries = new Map<number, Entry>();

  constructor(private readonly database: Database) {}

  /** Returns a map from queue id to its counts. A queue that never had a key is left out, and costs nothing. */
  async of(queues: readonly QueueRecord[]): Promise<Map<number, SharedKeyCounts>> {
    const ids = queues.flatMap(({ id, mayHaveLanes }) => (mayHaveLanes ? id : []));
    const stale = ids.filter((id) => !this.entries.has(id));
    if (stale.length > 0) void this.count(stale);
    const shared = ids.flatMap(
      (id) => this.entries.get(id)?.counts.then((counts) => [id, counts] as const) ?? [],
    );
    return new Map(await Promise.all(shared));
  }

  private async count(ids: readonly number[]): Promise<void> {
    const started = ids.map((id) => {
      const { promise: counts, resolve, reject } = Promise.withResolvers<SharedKeyCounts>();
      const entry: Entry = { counts, costMs: 0 };
      this.entries.set(id, entry);
      return { id, entry, resolve, reject };
    });
    try {
      const reads = await this.database.readSnapshot((sql) =>
        Promise.all(
          started.map(async (one) => ({ one, ...(await timeOnServer(sql, () => countByKey(sql, one.id))) })),
        ),
      );
      for (const { one, tookMs } of reads) one.entry.costMs = Math.max(0, tookMs);
      const costsMs = Array.from(this.entries.values(), ({ costMs }) => costMs);
      for (const { one, result, nowMs } of reads) {
        const shareMs = Math.max(shortestShareMs, shareMsOf(one.entry.costMs, costsMs));
        setTimeout(() => this.entries.delete(one.id), shareMs).unref();
        one.resolve({ ...result, countedAtMs: nowMs });
      }
    } catch (error) {
      for (const { id, reject } of started) {
        this.entries.delete(id);
        reject(error);
      }
    }
  }
}
