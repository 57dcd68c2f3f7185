/**
 * Caches how far this replica has scanned each limit key's lane for a set of task types (see `claim/key-lanes.ts`).
 * `type-scans.ts` does the same for the main lane.
 */
import type { ReadyPosition } from '@spool/thread-engine';
import { BoundedMap } from '../../shared/collections.js';
import { pauseFactor, type ScanFilter, scanKeyOf } from './type-scans.js';

const maxKept = 200;
const longestKeptMs = 5_000;

/** What a read of one lane has found for a filter. */
export interface LaneScan {
  /** The rank of the lane's first task when the lane was read. */
  readonly laneRank: number;
  /** The first task that matches the filter; null if no task in the lane matched. */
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
 * Task types are not indexed, so every claim for one type would have to scan all parked tasks of other types. The
 * result of a slow scan is therefore cached for twenty times the scan's duration. A task that another replica parks
 * meanwhile can be missed until the cache expires, unless it becomes the first task in its lane.
 */
export class LaneScans {
  private readonly kept = new BoundedMap<string, KeptScans>(maxKept);

  /** Returns the cached scans for a queue and a filter, as a map by limit key. */
  of(queueId: number, filter: ScanFilter, nowMs: number): ReadonlyMap<string, LaneScan> | undefined {
    const key = scanKeyOf(queueId, filter);
    if (nowMs >= (this.kept.get(key)?.validUntilMs ?? Infinity)) this.kept.delete(key);
    return this.kept.get(key)?.byLane;
  }

  keep(
    { queueId, filter }: Pick<KeptScans, 'queueId' | 'filter'>,
    scans: Iterable<readonly [string, LaneScan]>,
    { nowMs, spentMs }: { readonly nowMs: number; readonly spentMs: number },
  ): void {
    const key = scanKeyOf(queueId, filter);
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

  /** Invalidates a lane's cached scans when this replica parks a matching task there. */
  noteParked(queueId: number, limitKey: string, type: string | null): void {
    for (const kept of this.kept.values())
      if (kept.queueId === queueId && kept.filter.has(type)) kept.byLane.delete(limitKey);
  }
}
