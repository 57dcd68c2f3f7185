/**
 * Locks the first ready tasks of a queue's main lane. That lane has all ready tasks, except those that a claim has
 * parked because their limit key was full (see `key-lanes.ts`).
 */
import { limits } from '@spool/contracts';
import { comparePositions, type ReadyPosition } from '@spool/thread-engine';
import { countWithin, idsOf } from '../../shared/collections.js';
import {
  envelopeBytes,
  firstPosition,
  maxSharedPayloadBytes,
  type ReadyEntry,
  type ReadyTask,
} from '../../store/claim/ready-index.js';
import { QueueSeparated } from '../transaction/batch-errors.js';
import type { TaskTransaction } from '../transaction/task-transactions.js';
import {
  exactTasks,
  type ScanFilter,
  type TypeFilter,
  type TypeScan,
  withoutKeys,
  withoutSuspects,
} from '../transaction/type-scans.js';
import type { Availability } from './claim-request.js';
import type { QueueRoom } from './rooms.js';

/** Describes which ready tasks a claim wants to lock in one queue. */
export interface Selection extends QueueRoom {
  readonly transaction: TaskTransaction;
  readonly wanted: number;
  readonly types: TypeFilter | undefined;
  /** Whether the transaction also serves other queues or types. */
  readonly isShared: boolean;
  /** Set once the claim has as many suspects as its workers may get (R33). */
  readonly skipsSuspects?: true;
  /** Tasks that the claim has already locked and will keep. They count towards `wanted`. */
  readonly taken?: readonly ReadyTask[];
  /** The limit keys whose tasks the claim skips without parking them. */
  readonly refusedKeys?: readonly string[];
}

/** The ready tasks that a search has locked, in queue order. */
export interface LockedReady {
  readonly tasks: readonly ReadyTask[];
  /**
   * What the search has left. It is `blocked` only if nothing was searched, and can be `ready` although no task was
   * locked. `unfinished` means that the transaction has read as much as it may, and the next claim continues.
   */
  readonly end: Availability | 'unfinished';
  readonly retryInMs?: number;
}

/** Builds the filter for a claim's scan. Returns undefined if the claim accepts every task. */
export const filterOf = ({ types, skipsSuspects, refusedKeys = [] }: Selection): ScanFilter | undefined => {
  const filter = skipsSuspects === true ? withoutSuspects(types) : types;
  return refusedKeys.length === 0 ? filter : withoutKeys(filter, refusedKeys);
};

export const lockInMainLane = async (selection: Selection): Promise<LockedReady> => {
  const locks = new LockedPages(selection);
  const filter = filterOf(selection);
  const end = await (filter === undefined ? lockByPages(locks) : lockFiltered(locks, filter));
  return { tasks: [...locks.tasks.values()].sort(comparePositions), end };
};

/** Returns as many of the first entries as fit into one response. */
export const fittingResponse = <Entry extends ReadyEntry>(entries: readonly Entry[]): Entry[] =>
  entries.slice(0, countWithin(entries, limits.responseBytes, sizeOf));

const sizeOf = ({ payloadBytes }: ReadyEntry): number => payloadBytes + envelopeBytes;

type End = LockedReady['end'];

/** Collects the locked tasks of a selection, as many as are wanted and fit into a response. */
class LockedPages {
  readonly tasks = new Map<string, ReadyTask>();
  private bytesLeft: number = limits.responseBytes;
  private readonly maxPayloadBytes: number;
  /** How many more entries of the index may be read before the queue needs a transaction of its own. */
  private entriesLeft: number;

  constructor(readonly selection: Selection) {
    const { wanted, isShared, taken = [] } = selection;
    this.maxPayloadBytes = isShared ? maxSharedPayloadBytes : limits.responseBytes;
    this.entriesLeft = isShared ? wanted + exactTasks : Infinity;
    this.add(taken);
  }

  get missing(): number {
    return this.selection.wanted - this.tasks.size;
  }

  /** Reads and locks the page that follows `after`. Returns the position to continue from, or why the scan ended. */
  async lockPage(after: ReadyPosition, entries: number, filter?: ScanFilter): Promise<ReadyPosition | End> {
    const { reader, queue } = this.selection;
    const { bytesLeft: maxBytes, maxPayloadBytes } = this;
    this.spend(entries);
    const page = await reader.lockStep({
      queueId: queue.id,
      after,
      entries,
      maxBytes,
      maxPayloadBytes,
      filter,
    });
    this.requireSmall(page.entries);
    this.add(page.tasks.length > this.missing ? page.tasks.sort(comparePositions) : page.tasks);
    const [first] = page.entries;
    if (this.missing === 0 || (first !== undefined && sizeOf(first) > maxBytes)) return 'ready';
    const tried = countWithin(page.entries, maxBytes, sizeOf);
    if (tried === page.entries.length && tried < entries) return 'empty';
    return page.entries[tried - 1] ?? 'empty';
  }

  /**
   * Locks the first entries, as many as are still wanted and fit into the response. Returns the last entry that it
   * tried, or null if the claim can take no more.
   */
  async lockEntries(entries: readonly ReadyEntry[]): Promise<ReadyEntry | null> {
    const [first] = entries;
    if (first === undefined || sizeOf(first) > this.bytesLeft) return null;
    const wanted = entries.slice(0, this.missing);
    const tried = wanted.slice(0, countWithin(wanted, this.bytesLeft, sizeOf));
    this.requireSmall(tried);
    this.add(await this.selection.reader.lockIds(this.selection.queue.id, idsOf(tried)));
    return this.missing === 0 ? null : (tried.at(-1) ?? first);
  }

  spend(entries: number): void {
    this.entriesLeft -= entries;
    if (this.entriesLeft < 0) throw new QueueSeparated(this.selection.queue.name);
  }

  private requireSmall(entries: readonly ReadyEntry[]): void {
    if (entries.some(({ payloadBytes }) => payloadBytes > this.maxPayloadBytes))
      throw new QueueSeparated(this.selection.queue.name);
  }

  private add(tasks: readonly ReadyTask[]): void {
    for (const task of tasks) {
      // Skip duplicates. A task can be found again on a later page if it moved between being read and being locked.
      if (this.missing === 0 || this.tasks.has(task.id)) continue;
      this.tasks.set(task.id, task);
      this.bytesLeft -= sizeOf(task);
    }
  }
}

/**
 * The page size starts to grow after this many pages in a row gave no task, to get past locked or expired tasks
 * quickly. It does not grow sooner, because a larger page can lock more tasks than the claim needs.
 */
const emptyPagesBeforeGrowth = 6;
const largestPage = 1_000;

const lockByPages = async (locks: LockedPages): Promise<End> => {
  let next: ReadyPosition | End = firstPosition;
  for (let emptyPages = 0; typeof next !== 'string';) {
    const { missing } = locks;
    const grown = emptyPages < emptyPagesBeforeGrowth ? 0 : Math.min(largestPage, 2 ** emptyPages);
    next = await locks.lockPage(next, Math.max(missing, grown));
    emptyPages = locks.missing === missing ? emptyPages + 1 : 0;
  }
  return next;
};

const stepEntries = { first: 20, growth: 4, most: 4_000 } as const;
/** The maximum number of non-matching tasks that a scan skips in one transaction. */
const mostPassed = 20_000;

/**
 * Locks the first tasks that match a filter. Task types are not indexed, so the scan has to read past other tasks. The
 * replica caches the scan's position for the next claim.
 */
const lockFiltered = async (locks: LockedPages, filter: ScanFilter): Promise<End> => {
  const { transaction, queue } = locks.selection;
  const { typeScans } = transaction.cache;
  // Rewind the cached scans, in case this transaction made a task ready in a range that they have already skipped.
  typeScans.notice(queue.id, transaction.ready.typesIn(queue.id));
  const scan = typeScans.begin(queue.id, filter, performance.now());
  let end: End = 'unfinished';
  try {
    end = locks.missing === 0 ? 'ready' : await scanAndLock(locks, scan);
    return end;
  } finally {
    typeScans.end(scan, end !== 'unfinished', performance.now());
  }
};

const scanAndLock = async (locks: LockedPages, scan: TypeScan): Promise<End> => {
  const { transaction, reader, queue } = locks.selection;
  const { filter } = scan;
  let after = scan.position;
  // Try to lock the first page directly. Most filters accept every type in their queue, so that is usually enough.
  if (
    after === firstPosition &&
    scan.depth === 0 &&
    locks.tasks.size === 0 &&
    reader.locksAsItReads(queue.id)
  ) {
    const next = await locks.lockPage(after, locks.missing, filter);
    if (typeof next === 'string') return next;
    if (locks.tasks.size > 0) after = next;
  }
  let entries = Math.max(locks.missing, stepEntries.first, scan.depth);
  // Stop after `mostPassed` tasks only if the next claim can resume from here. It cannot if the cached `scan.position`
  // is stuck at a task that another transaction has locked. Stopping then would make every scan cover the same range.
  for (let passed = 0; passed < mostPassed || scan.position !== after;) {
    const startedAtMs = performance.now();
    const limit = locks.missing;
    locks.spend(entries);
    const { found, end } = await reader.searchStep({ queueId: queue.id, after, entries, filter, limit });
    if (found.length > 0) {
      if (passed > 0 && passed <= exactTasks && locks.tasks.size === 0)
        transaction.cache.typeScans.noteDepth(
          scan,
          Math.min(passed + entries, stepEntries.most),
          performance.now(),
        );
      const last = await locks.lockEntries(found);
      if (last === null) return 'ready';
      if (last !== found.at(-1) || found.length === limit) {
        // Do not add to `passed` here. Otherwise a few locked tasks could end the scan, and hide the tasks after them.
        after = last;
        continue;
      }
    } else if (end !== null && locks.tasks.size === 0 && scan.position === after) {
      scan.pass(end, entries, performance.now() - startedAtMs);
    }
    if (end === null) return 'empty';
    passed += entries;
    // After skipping this many tasks, return what was found rather than keep the callers waiting for more.
    if (locks.tasks.size > 0 && passed > exactTasks) return 'ready';
    entries = Math.min(entries * stepEntries.growth, stepEntries.most);
    after = end;
  }
  return 'unfinished';
};
