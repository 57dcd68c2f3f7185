/** The types that callers take, and how far this replica has passed the ready tasks of other types. */
import { createHash } from 'node:crypto';
import { crc32 } from 'node:zlib';
import { comparePositions, type ReadyPosition } from '@spool/thread-engine';
import { firstPosition, type ReadyFilter } from '../../store/claim/ready-index.js';
import type { ReadyTypes } from '../../store/claim/ready-notices.js';

/** The tasks that a scan takes. */
export interface ScanFilter extends ReadyFilter {
  /** Equal for filters that take the same tasks. */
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

  /** A short id of these types, which is stored with a yield (L9). */
  get digest(): number {
    return crc32(this.key);
  }

  /** The types, each once. */
  get list(): readonly (string | null)[] {
    return [...this.types];
  }

  has(type: string | null): boolean {
    return this.types.has(type);
  }
}

/** Takes the tasks of these types, or of all, that are no suspects (R33). */
export const withoutSuspects = (types: TypeFilter | undefined): ScanFilter => ({
  key: `no suspects ${types?.key ?? ''}`,
  list: types?.list,
  skipsSuspects: true,
  has: (type) => types?.has(type) ?? true,
});

/** Takes the tasks that another filter takes, or all tasks, unless they have one of these limit keys (L3). */
export const withoutKeys = (filter: ScanFilter | undefined, refusedKeys: readonly string[]): ScanFilter => ({
  key: `${createHash('sha256').update(JSON.stringify(refusedKeys.toSorted())).digest('base64')} ${filter?.key ?? ''}`,
  list: filter?.list,
  skipsSuspects: filter?.skipsSuspects,
  refusedKeys,
  has: (type) => filter?.has(type) ?? true,
});

/** Whether `ready` may have a task that the filter takes. A caller without a filter takes every task. */
export const includesFor = (ready: ReadyTypes, filter: TypeFilter | undefined): boolean =>
  filter === undefined || [...ready.keys()].some((type) => type === undefined || filter.has(type));

/** The first rank of a type that the filter takes; Infinity for none. */
const earliestFor = (ready: ReadyTypes, filter: ScanFilter): number => {
  let firstRank = Infinity;
  for (const [type, rank] of ready)
    if (type === undefined || filter.has(type)) firstRank = Math.min(firstRank, rank);
  return firstRank;
};

/** A scan that passed no more tasks than this is not kept: the next one begins at the first task again. */
export const exactTasks = 1_000;
/** A scan may begin at the first task again after this many times the duration of the last. */
export const pauseFactor = 20;
const maxKept = 200;

/** One scan along the ready index of a queue, past tasks that the filter does not take. */
export class TypeScan {
  /** No task up to here is ready for the filter. */
  position = firstPosition;
  passedTasks = 0;
  spentMs = 0;
  /** The scan is forgotten at this time; Infinity until it has found a task or the end. */
  validUntilMs = Infinity;

  constructor(
    readonly queueId: number,
    readonly filter: ScanFilter,
  ) {}

  /** A scan that goes on where this one is. */
  resumed(): TypeScan {
    return Object.assign(new TypeScan(this.queueId, this.filter), this);
  }

  /** Passes the tasks up to a position. Reading them took `spentMs`. */
  pass(position: ReadyPosition, tasks: number, spentMs: number): void {
    this.position = position;
    this.passedTasks += tasks;
    this.spentMs += spentMs;
  }

  /** Goes back for a task that became eligible behind this position. */
  goBackTo(rank: number): void {
    if (rank <= this.position.rank) this.position = { rank, id: '0' };
  }
}

/**
 * Remembers how far this replica has scanned each queue's ready index for callers that dequeue by type. A claim then
 * need not read past the same tasks of other types again. If this replica makes a task ready among the passed tasks,
 * the scan goes back at once. Such a task from another replica is found when the scan starts over, after twenty times
 * the time that the scan took.
 */
export class TypeScans {
  private readonly kept = new Map<string, TypeScan>();
  /** The running scans. Each has the rank of the earliest task that became eligible since that scan began. */
  private readonly running = new Map<TypeScan, number>();

  /** Begins a scan: at the first task, or where the last one ended. */
  begin(queueId: number, filter: ScanFilter, nowMs: number): TypeScan {
    const known = this.kept.get(keyOf(queueId, filter));
    const isValid = known !== undefined && nowMs < known.validUntilMs;
    const scan = isValid ? known.resumed() : new TypeScan(queueId, filter);
    this.running.set(scan, Infinity);
    return scan;
  }

  /** Ends a scan. `isFinished`: it has found a task or the end. */
  end(scan: TypeScan, isFinished: boolean, nowMs: number): void {
    scan.goBackTo(this.running.get(scan) ?? Infinity);
    this.running.delete(scan);
    if (scan.passedTasks <= exactTasks) return;
    if (isFinished) scan.validUntilMs = Math.min(scan.validUntilMs, nowMs + pauseFactor * scan.spentMs);
    const key = keyOf(scan.queueId, scan.filter);
    const known = this.kept.get(key);
    if (
      known !== undefined &&
      nowMs < known.validUntilMs &&
      comparePositions(scan.position, known.position) <= 0
    ) {
      known.validUntilMs = Math.min(known.validUntilMs, scan.validUntilMs);
      return;
    }
    if (known === undefined && this.kept.size >= maxKept) this.kept.clear();
    this.kept.set(key, scan);
  }

  /** Notes that tasks became eligible in a queue. */
  notice(queueId: number, ready: ReadyTypes): void {
    if (this.kept.size === 0 && this.running.size === 0) return;
    for (const scan of this.kept.values())
      if (scan.queueId === queueId) scan.goBackTo(earliestFor(ready, scan.filter));
    for (const [scan, unseenRank] of this.running)
      if (scan.queueId === queueId)
        this.running.set(scan, Math.min(unseenRank, earliestFor(ready, scan.filter)));
  }
}

const keyOf = (queueId: number, filter: ScanFilter): string => `${queueId} ${filter.key}`;
