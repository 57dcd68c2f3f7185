/** Filters for dequeuing by task type, and a cache of how far this replica has scanned past tasks of other types. */
import { createHash } from 'node:crypto';
import { crc32 } from 'node:zlib';
import { comparePositions, everyTypeDigest, type ReadyPosition } from '@spool/thread-engine';
import { BoundedMap } from '../../shared/collections.js';
import { firstPosition, type ReadyFilter } from '../../store/claim/ready-index.js';
import type { ReadyTypes } from '../../store/claim/ready-notices.js';

/** Selects the tasks that a scan accepts. */
export interface ScanFilter extends ReadyFilter {
  /** A cache key, which is the same for filters that accept the same tasks. */
  readonly key: string;
  has(type: string | null): boolean;
}

/** The types that a caller of dequeue takes; null stands for tasks without a type. */
export class TypeFilter implements ScanFilter {
  readonly key: string;
  private readonly types: ReadonlySet<string | null>;

  constructor(types: readonly (string | null)[]) {
    this.types = new Set(types);
    const texts = [...this.types].map((type) => JSON.stringify(type));
    this.key = texts.sort((left, right) => (left < right ? -1 : 1)).join();
  }

  get list(): readonly (string | null)[] {
    return [...this.types];
  }

  has(type: string | null): boolean {
    return this.types.has(type);
  }
}

/** A short id of the types that callers take, which is stored with their notes and turns (L9). */
export const digestOf = (types: TypeFilter | undefined): number =>
  types === undefined ? everyTypeDigest : crc32(types.key);

/** Builds a filter that accepts the given types (by default all types), but skips suspects (R33). */
export const withoutSuspects = (types: TypeFilter | undefined): ScanFilter => ({
  key: `no suspects ${types?.key ?? ''}`,
  list: types?.list,
  skipsSuspects: true,
  has: (type) => types?.has(type) ?? true,
});

/** Extends a filter to skip tasks with any of these limit keys (L3). Without `filter`, all other tasks are accepted. */
export const withoutKeys = (filter: ScanFilter | undefined, refusedKeys: readonly string[]): ScanFilter => ({
  key: `${createHash('sha256').update(JSON.stringify(refusedKeys.toSorted())).digest('base64')} ${filter?.key ?? ''}`,
  list: filter?.list,
  skipsSuspects: filter?.skipsSuspects,
  refusedKeys,
  has: (type) => filter?.has(type) ?? true,
});

/** Whether `ready` may include a task that matches the filter. An undefined filter matches every task. */
export const includesFor = (ready: ReadyTypes, filter: TypeFilter | undefined): boolean =>
  filter === undefined || [...ready.keys()].some((type) => type === undefined || filter.has(type));

/** Returns the earliest queue position (rank) among the ready types that match the filter, or Infinity if none does. */
const earliestFor = (ready: ReadyTypes, filter: ScanFilter): number => {
  let firstRank = Infinity;
  for (const [type, rank] of ready)
    if (type === undefined || filter.has(type)) firstRank = Math.min(firstRank, rank);
  return firstRank;
};

/**
 * A scan's position is cached only if the scan skipped more tasks than this. Shorter scans always start from the front
 * of the queue, which keeps the order exact.
 */
export const exactTasks = 1_000;
/** After a scan, the next full scan waits for this multiple of the time that the scan took. */
export const pauseFactor = 20;
const maxKept = 200;
const depthKeptMs = 1_000;

/** A scan through a queue's ready index that skips the tasks that do not match a filter. */
export class TypeScan {
  /** How far the scan has got. No ready task up to this position matches the filter. */
  position = firstPosition;
  passedTasks = 0;
  /** How many entries a recent scan had to read in order to find its first task, or 0 if that is not known. */
  depth = 0;
  spentMs = 0;
  /** When the cached position expires. Infinity until the scan finds a task or reaches the end of the queue. */
  validUntilMs = Infinity;

  constructor(
    readonly queueId: number,
    readonly filter: ScanFilter,
  ) {}

  /** Returns a copy of this scan that continues from the same position. */
  resumed(): TypeScan {
    return Object.assign(new TypeScan(this.queueId, this.filter), this);
  }

  /** Advances the scan to `position`, after it has skipped `tasks` tasks in `spentMs`. */
  pass(position: ReadyPosition, tasks: number, spentMs: number): void {
    this.position = position;
    this.passedTasks += tasks;
    this.spentMs += spentMs;
  }

  /** Rewinds the scan if a task with this rank became eligible in the range that was already skipped. */
  goBackTo(rank: number): void {
    if (rank <= this.position.rank) this.position = { rank, id: '0' };
  }
}

/**
 * Caches how far this replica has scanned each queue's ready index for each filter, so that claims do not skip the same
 * tasks again and again. If this replica makes a task ready in the skipped range, the scan is rewound at once. If
 * another replica does, the task is found when the cached position expires, after twenty times the scan's duration.
 */
export class TypeScans {
  private readonly kept = new BoundedMap<string, TypeScan>(maxKept);
  /**
   * The depths of scans that were too short to be cached. A type that takes turns with a backlog ahead of it makes such
   * a scan in every claim, which needs several round trips unless its first page is large enough.
   */
  private readonly depths = new BoundedMap<string, { readonly depth: number; readonly untilMs: number }>(
    maxKept,
  );
  /** Maps each running scan to the lowest rank among the matching tasks that became eligible since it began. */
  private readonly running = new Map<TypeScan, number>();

  /** Starts a scan at the cached position if that is still valid, and otherwise at the front of the queue. */
  begin(queueId: number, filter: ScanFilter, nowMs: number): TypeScan {
    const known = this.kept.get(scanKeyOf(queueId, filter));
    const isValid = known !== undefined && nowMs < known.validUntilMs;
    const scan = isValid ? known.resumed() : new TypeScan(queueId, filter);
    const recent = isValid ? undefined : this.depths.get(scanKeyOf(queueId, filter));
    scan.depth = recent !== undefined && nowMs < recent.untilMs ? recent.depth : 0;
    this.running.set(scan, Infinity);
    return scan;
  }

  noteDepth({ queueId, filter }: TypeScan, depth: number, nowMs: number): void {
    this.depths.set(scanKeyOf(queueId, filter), { depth, untilMs: nowMs + depthKeptMs });
  }

  /** Ends a scan, and caches its position if it was long. `isFinished` means it found a task or reached the end. */
  end(scan: TypeScan, isFinished: boolean, nowMs: number): void {
    scan.goBackTo(this.running.get(scan) ?? Infinity);
    this.running.delete(scan);
    if (scan.passedTasks <= exactTasks) return;
    if (isFinished) scan.validUntilMs = Math.min(scan.validUntilMs, nowMs + pauseFactor * scan.spentMs);
    const key = scanKeyOf(scan.queueId, scan.filter);
    const known = this.kept.get(key);
    if (
      known !== undefined &&
      nowMs < known.validUntilMs &&
      comparePositions(scan.position, known.position) <= 0
    ) {
      known.validUntilMs = Math.min(known.validUntilMs, scan.validUntilMs);
      return;
    }
    this.kept.set(key, scan);
  }

  /** Rewinds a queue's scans so that they find tasks that have just become eligible. */
  notice(queueId: number, ready: ReadyTypes): void {
    if (this.kept.size === 0 && this.running.size === 0) return;
    for (const scan of this.kept.values())
      if (scan.queueId === queueId) scan.goBackTo(earliestFor(ready, scan.filter));
    for (const [scan, unseenRank] of this.running)
      if (scan.queueId === queueId)
        this.running.set(scan, Math.min(unseenRank, earliestFor(ready, scan.filter)));
  }
}

export const scanKeyOf = (queueId: number, filter: ScanFilter): string => `${queueId} ${filter.key}`;
