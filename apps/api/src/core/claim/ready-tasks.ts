import { limits } from '@spool/contracts';
import { comparePositions, type ReadyPosition } from '@spool/thread-engine';
import { countWithin, idsOf } from '../../shared/collections.js';
import { findQueueNow, type QueueNow, type QueueRecord } from '../../store/queues.js';
import {
  type Bookmark,
  envelopeBytes,
  firstPosition,
  type ReadyEntry,
  type ReadyTask,
} from '../../store/ready-index.js';
import { locksAsItReads, type Searched } from '../../store/ready-steps.js';
import { QueueSeparated } from '../transaction/batch-errors.js';
import type { TaskTransaction } from '../transaction/task-transactions.js';
import type { Allowances } from './allowances.js';
import { StepRounds } from './step-rounds.js';
import type { Suspects } from './suspects.js';
import {
  exactTasks,
  type TypeFilter,
  type TypeWalk,
  type WalkFilter,
  withoutSuspects,
} from '../transaction/type-walks.js';

const smallestPage = 20;
/** A claim beside others takes no larger task, so that their transaction reads no more than a few responses hold. */
export const maxSharedPayloadBytes = 32 * 1_024;

/** The ready tasks that a claim is to take. */
export interface ReadySelection {
  /** The queue as it was last read. */
  readonly queue: QueueRecord;
  readonly wanted: number;
  readonly types: TypeFilter | undefined;
  readonly suspects: Suspects;
  /** Whether its transaction also serves other queues or types. */
  readonly isShared: boolean;
  /** Set once the claim has as many suspects as its workers may get (R33). */
  readonly skipsSuspects?: true;
  /** Those of the wanted tasks that the claim has already: successors of an exchange, and suspects. */
  readonly taken?: readonly ReadyTask[];
}

/** Undefined where the claim takes every task. */
export const filterOf = ({ types, skipsSuspects }: ReadySelection): WalkFilter | undefined =>
  skipsSuspects === true ? withoutSuspects(types) : types;

/** Locked tasks in order, and their queue as it was after that; null if it was gone. */
export interface LockedReady {
  readonly tasks: readonly ReadyTask[];
  readonly queueNow: QueueNow | null;
  /** Whether the search found nothing so far, and the next goes on behind the tasks that it passed. */
  readonly isUnfinished: boolean;
  /** Set where the claim has reached the end of the ready tasks, and wanted more. */
  readonly isDrained?: boolean | undefined;
  /** The time until a rate allows a task that it holds back now (L6). */
  readonly retryInMs?: number | undefined;
  /** Set where the queue has limits. */
  readonly allowances?: Allowances;
}

/**
 * Locks the first ready tasks of main lanes, for each selection as many as are wanted and fit into a response. No task may
 * suit two of the selections, because a transaction does not skip its own locks.
 */
export const lockInMainLanes = (
  transaction: TaskTransaction,
  selections: readonly ReadySelection[],
): Promise<LockedReady[]> => {
  const rounds = new StepRounds(transaction.sql, selections.length);
  return Promise.all(selections.map((selection) => walkMainLane(transaction, rounds, selection)));
};

/** The same for one selection. */
export const lockInMainLane = (
  transaction: TaskTransaction,
  selection: ReadySelection,
): Promise<LockedReady> => walkMainLane(transaction, new StepRounds(transaction.sql, 1), selection);

const walkMainLane = async (
  transaction: TaskTransaction,
  rounds: StepRounds,
  selection: ReadySelection,
): Promise<LockedReady> => {
  const { cache, ready } = transaction;
  const locks = new ReadyLocks(rounds, selection, cache.bookmarks.of(selection.queue.id, ready));
  const filter = filterOf(selection);
  let isFinished = true;
  try {
    if (filter === undefined) await lockByPages(locks);
    else isFinished = await lockReadyOfTypes(transaction, locks, filter);
  } finally {
    rounds.endWalk();
  }
  return await locks.result(!isFinished);
};

/** Replaces the suspects that no worker of the claim may get by the next tasks of the main lane (R33). */
export const replaceSuspects = async (
  transaction: TaskTransaction,
  selection: ReadySelection,
  ready: LockedReady,
): Promise<LockedReady> => {
  const taken = await selection.suspects.keptOf(transaction.sql, ready.tasks);
  return taken === null
    ? ready
    : await lockInMainLane(transaction, { ...selection, taken, skipsSuspects: true });
};

/** The first of these tasks, as far as they fit into a response. */
export const fittingResponse = <Entry extends ReadyEntry>(entries: readonly Entry[]): Entry[] =>
  entries.slice(0, countWithin(entries, limits.responseBytes, sizeOf));

const sizeOf = ({ payloadBytes }: { readonly payloadBytes: number }): number => payloadBytes + envelopeBytes;

/** Locks ready tasks up to a number, as many as fit into a response. */
class ReadyLocks {
  private readonly tasks = new Map<string, ReadyTask>();
  private bytesLeft: number = limits.responseBytes;
  private queueNow: QueueNow | null = null;
  private readonly wanted: number;
  private readonly maxPayloadBytes: number;
  /** How many more entries the walk may read before it needs a transaction of its own. */
  private entriesLeft: number;
  readonly queue: QueueRecord;
  hasReachedEnd = false;

  constructor(
    private readonly rounds: StepRounds,
    { queue, wanted, isShared, taken = [] }: ReadySelection,
    private readonly bookmark: Bookmark | undefined,
  ) {
    this.maxPayloadBytes = isShared ? maxSharedPayloadBytes : limits.responseBytes;
    this.entriesLeft = isShared ? wanted + exactTasks : Infinity;
    this.queue = queue;
    this.wanted = wanted;
    this.add(taken);
  }

  /** How many more tasks are wanted. */
  get missing(): number {
    return this.wanted - this.tasks.size;
  }

  get isEmpty(): boolean {
    return this.tasks.size === 0;
  }

  get locksAsItReads(): boolean {
    return locksAsItReads(this.rounds.sql, { bookmark: this.bookmark });
  }

  /** Reads so many entries behind a position without a lock, and finds the first missing tasks that a filter takes. */
  async search(after: ReadyPosition, entries: number, filter: WalkFilter): Promise<Searched> {
    const { queue, bookmark, missing: limit } = this;
    this.spend(entries);
    const [searched, now] = await this.rounds.search({
      queueId: queue.id,
      after,
      entries,
      bookmark,
      filter,
      limit,
    });
    this.queueNow = now;
    return searched;
  }

  /** Locks those of a page that are wanted and fit. Returns the last that it tried, null when the first does not fit. */
  async lock(page: readonly ReadyEntry[]): Promise<ReadyEntry | null> {
    const [next] = page;
    if (next === undefined || sizeOf(next) > this.bytesLeft) return null;
    const wantedOfPage = page.slice(0, this.missing);
    const chosen = wantedOfPage.slice(0, countWithin(wantedOfPage, this.bytesLeft, sizeOf));
    this.requireSmall(chosen);
    const [tasks, now] = await this.rounds.lockIds({ queueId: this.queue.id, ids: idsOf(chosen) });
    this.queueNow = now;
    this.add(tasks);
    return chosen.at(-1) ?? next;
  }

  /**
   * Locks the missing tasks behind a position with one packet, as far as they fit. Returns the last that it tried, null at
   * the end of the index or of the response.
   */
  async lockAfter(after: ReadyPosition, pageSize: number, filter?: WalkFilter): Promise<ReadyEntry | null> {
    const { queue, missing, bytesLeft, bookmark, maxPayloadBytes } = this;
    this.spend(pageSize);
    const step = {
      queueId: queue.id,
      after,
      entries: pageSize,
      bookmark,
      maxBytes: bytesLeft,
      maxPayloadBytes,
      filter,
    };
    const [{ entries, tasks }, now] = await this.rounds.lock(step);
    this.requireSmall(entries);
    this.queueNow = now;
    this.add(tasks.length > missing ? tasks.sort(comparePositions) : tasks);
    const [first] = entries;
    if (first !== undefined && sizeOf(first) > bytesLeft) return null;
    const tried = countWithin(entries, bytesLeft, sizeOf);
    this.hasReachedEnd = tried === entries.length && tried < pageSize;
    return this.hasReachedEnd ? null : (entries[tried - 1] ?? null);
  }

  private spend(entries: number): void {
    this.entriesLeft -= entries;
    if (this.entriesLeft < 0) throw new QueueSeparated(this.queue.name);
  }

  private requireSmall(entries: readonly ReadyEntry[]): void {
    if (entries.some(({ payloadBytes }) => payloadBytes > this.maxPayloadBytes))
      throw new QueueSeparated(this.queue.name);
  }

  /**
   * Takes the first tasks that are missing. A task that moved back in the index between its read and its lock is met
   * again on a later page, since a transaction does not skip its own locks.
   */
  private add(tasks: readonly ReadyTask[]): void {
    for (const task of tasks) {
      if (this.missing === 0 || this.tasks.has(task.id)) continue;
      this.tasks.set(task.id, task);
      this.bytesLeft -= sizeOf(task);
    }
  }

  /** The locked tasks, and the queue as it was after that. */
  async result(isUnfinished: boolean): Promise<LockedReady> {
    const queueNow = this.queueNow ?? (await findQueueNow(this.rounds.sql, this.queue.name));
    const isDrained = this.hasReachedEnd && this.missing > 0;
    return { tasks: [...this.tasks.values()].sort(comparePositions), queueNow, isUnfinished, isDrained };
  }
}

/** Pages grow behind many expired tasks. A grown page can lock more tasks than it takes, so the first ones do not. */
const emptyPagesBeforeGrowth = 6;
const largestPage = 1_000;

/** Reads the ready index page by page, to its end if need be, and locks what fits into a response. */
const lockByPages = async (locks: ReadyLocks): Promise<void> => {
  let position: ReadyPosition | null = firstPosition;
  for (let emptyPages = 0; position !== null && locks.missing > 0;) {
    const { missing } = locks;
    const grown = emptyPages < emptyPagesBeforeGrowth ? 0 : Math.min(largestPage, 2 ** emptyPages);
    position = await locks.lockAfter(position, Math.max(missing, grown));
    emptyPages = locks.missing === missing ? emptyPages + 1 : 0;
  }
};

const largestStep = 4_000;
const stepGrowth = 4;
/** One transaction passes no more tasks of other types than this. */
const mostPassed = 20_000;

/**
 * Walks the ready index in steps, past the tasks that the filter does not take, and locks the others as far as they fit into
 * a response. Behind `exactTasks` tasks it is content with what it has. A walk that has found nothing in `mostPassed` ends
 * unfinished, and the next one goes on. Returns whether it is finished.
 */
const lockReadyOfTypes = async (
  { ready, cache: { typeWalks } }: TaskTransaction,
  locks: ReadyLocks,
  filter: WalkFilter,
): Promise<boolean> => {
  // A task that an exchange has just made ready may be among those that an earlier walk passed.
  for (const [queueId, readyTypes] of ready.entries()) typeWalks.notice(queueId, readyTypes);
  const walk = typeWalks.begin(locks.queue.id, filter, performance.now());
  let isFinished = false;
  try {
    isFinished = await walkReady(locks, walk);
  } finally {
    typeWalks.end(walk, isFinished, performance.now());
  }
  return isFinished;
};

/** Returns whether it is finished: it has found a task, or the end of the index, or it could not pass one. */
const walkReady = async (locks: ReadyLocks, walk: TypeWalk): Promise<boolean> => {
  let after = walk.position;
  let entries = Math.max(locks.missing, smallestPage);
  // Most callers take every type of their queue, so the first tasks are all that they need.
  if (after === firstPosition && locks.isEmpty && locks.locksAsItReads) {
    const last = await locks.lockAfter(after, locks.missing, walk.filter);
    if (last === null || locks.missing === 0) return true;
    if (!locks.isEmpty) after = last;
  }
  for (let seen = 0; seen < mostPassed;) {
    const startedAtMs = performance.now();
    const limit = locks.missing;
    const { found, end } = await locks.search(after, entries, walk.filter);
    if (found.length > 0) {
      const last = await locks.lock(found);
      if (last === null || locks.missing === 0) return true;
      if (last !== found.at(-1) || found.length === limit) {
        // Locked tasks do not count as passed, or a few of them would hide the tasks behind.
        after = last;
        continue;
      }
    } else if (end !== null && locks.isEmpty && walk.position === after) {
      walk.pass(end, entries, performance.now() - startedAtMs);
    }
    seen += entries;
    entries = Math.min(entries * stepGrowth, largestStep);
    locks.hasReachedEnd = end === null;
    if (end === null || (!locks.isEmpty && seen > exactTasks)) return true;
    after = end;
  }
  return !locks.isEmpty || walk.position !== after;
};
