/**
 * Remembers how far this replica has read past tasks of other types in the lanes of limit keys (see
 * `claim/key-lanes.ts`). `type-scans.ts` does the same for the main lane.
 */
import type { ReadyPosition } from '@spool/thread-engine';
import { pauseFactor, type ScanFilter } from './type-scans.js';

const maxKept = 200;
const longestKeptMs = 5_000;

/** What a read of one lane has found for a filter. */
export interface LaneScan {
  /** The rank of the lane's first task at that time. */
  readonly laneRank: number;
  /** The first task that the filter takes; null if the lane had none. */
  readonly first: ReadyPosition | null;
}

interface KeptScans {
  readonly queueId: number;
  readonly filter: ScanFilter;
  readonly byLane: Map<string, LaneScan>;
  readonly keptAtMs: number;
  validUntilMs: number;
}

/**
 * No index has the types of tasks, so a worker for one type would read all parked tasks of the other types in each
 * claim. A slow read is therefore remembered for twenty times as long as it took. A task that another replica parks
 * meanwhile is found that much later, unless it becomes the first task of its lane.
 */
export class LaneScans {
  private readonly kept = new Map<string, KeptScans>();

  /** The remembered reads by limit key. */
  of(queueId: number, filter: ScanFilter, nowMs: number): ReadonlyMap<string, LaneScan> | undefined {
    const key = keyOf(queueId, filter);
    if (nowMs >= (this.kept.get(key)?.validUntilMs ?? Infinity)) this.kept.delete(key);
    return this.kept.get(key)?.byLane;
  }

  keep(
    { queueId, filter }: Pick<KeptScans, 'queueId' | 'filter'>,
    scans: Iterable<readonly [string, LaneScan]>,
    { nowMs, spentMs }: { readonly nowMs: number; readonly spentMs: number },
  ): void {
    if (this.kept.size >= maxKept) this.kept.clear();
    const key = keyOf(queueId, filter);
    const kept = this.kept.get(key) ?? {
      queueId,
      filter,
      byLane: new Map(),
      keptAtMs: nowMs,
      validUntilMs: nowMs,
    };
    kept.validUntilMs = Math.min(kept.validUntilMs + pauseFactor * spentMs, kept.keptAtMs + longestKeptMs);
    for (const [limitKey, scan] of scans) kept.byLane.set(limitKey, scan);
    this.kept.set(key, kept);
  }

  /** Notes that this replica parks a task. */
  noteParked(queueId: number, limitKey: string, type: string | null): void {
    for (const kept of this.kept.values())
      if (kept.queueId === queueId && kept.filter.has(type)) kept.byLane.delete(limitKey);
  }
}

const keyOf = (queueId: number, filter: ScanFilter): string => `${queueId} ${filter.key}`;
