import type { Database } from '../../database/database.js';
import type { Sql } from '../../database/pipelined-session.js';
import { pollQueues } from '../../store/bookmarks/bookmarked-reads.js';
import type { Bookmarks } from '../../store/bookmarks/bookmarks.js';
import { readCounters } from '../../store/queues/counters.js';
import {
  findQueuesWithLanes,
  type QueueStates,
  readCommitsDigest,
  readQueueStates,
  scanForDue,
  type Scanned,
} from '../../store/claim/idle-queues.js';
import type { QueueWait } from '../../store/claim/ready-index.js';

/**
 * How long the list of idle queues is reused if no replica commits anything. It must expire even then, because the
 * clock can jump, and manual changes to the database are not detected as commits.
 */
const trustedForMs = 1_000;
/**
 * If this many polls in a row find new commits, the database counts as busy. For the next second, polls skip the check
 * for commits and always scan the queues.
 */
const busyFrom = 4;
/** How far ahead a scan looks for due tasks: {@link trustedForMs}, plus a margin until the next poll. */
const aheadMs = trustedForMs + 200;
/** A queue with at least this many tasks is left out of the shared scan. Reading just its first task is cheaper. */
const largeFrom = 100;
const spareEntries = 2_000;
const recountAfterMs = { overflow: 1_000, usual: 60_000 } as const;

export interface DueQueues {
  /** Maps the id of each idle queue to its revision, which changes with the queue's settings and overrides. */
  readonly idle: ReadonlyMap<number, number>;
  /** Maps the id of a non-idle queue to the time until its next task is due, if a fresh scan found that time. */
  readonly waits: ReadonlyMap<number, QueueWait>;
}

interface Due {
  readonly digest: string;
  /** Maps the id of each non-idle queue to the time until its next task is due, or to null if that is unknown. */
  readonly waitsMs: ReadonlyMap<number, number | null>;
}

export const noneIdle: DueQueues = { idle: new Map(), waits: new Map() };

/**
 * Finds the queues that the poller can leave out: those that are paused, or have no task due within a
 * second. One scan reads all small queues, and its result holds until any replica commits something.
 */
export class IdleQueues {
  private last = { signature: '', untilMs: 0, idle: noneIdle.idle };
  private changesInRow = 0;
  private busyUntilMs = 0;
  private states: QueueStates = { digest: '', byId: new Map() };
  /** Cached queue sizes. They only decide how a queue is read, so a stale size cannot hide a task. */
  private sizes = { largeIds: new Set<number>(), maxEntries: spareEntries, countedAtMs: -Infinity };

  constructor(
    private readonly database: Database,
    private readonly bookmarks: Bookmarks,
  ) {}

  /**
   * Finds the idle queues, reusing the last scan if possible. `watchedIds` is called only for a new scan. A queue that
   * the scan did not cover is never reported as idle.
   */
  async find(watchedIds: () => readonly number[]): Promise<DueQueues> {
    const nowMs = performance.now();
    if (nowMs < this.busyUntilMs) return await this.findIdle(watchedIds());
    // Include the bookmarks, the positions at which reads of each queue begin (ADR 49). A bookmark that moves back can
    // reveal tasks even though nothing was committed.
    const places = [...this.bookmarks.byQueue.values()].map((bookmark) => bookmark.at(nowMs));
    const signature = `${await this.database.read(readCommitsDigest)} ${places.join()}`;
    const hasChanged = signature !== this.last.signature;
    this.changesInRow = hasChanged ? this.changesInRow + 1 : 0;
    if (this.changesInRow >= busyFrom) this.busyUntilMs = nowMs + trustedForMs;
    if (!hasChanged && nowMs < this.last.untilMs) return { ...noneIdle, idle: this.last.idle };
    const found = await this.findIdle(watchedIds());
    this.last = { signature, untilMs: nowMs + trustedForMs, idle: found.idle };
    return found;
  }

  private async findIdle(queueIds: readonly number[]): Promise<DueQueues> {
    let due = await this.findDue(queueIds);
    if (due.digest !== this.states.digest) {
      this.states = await this.database.readSnapshot(readQueueStates);
      due = await this.findDue(queueIds);
    }
    if (due.digest !== this.states.digest) return noneIdle;
    const found = { idle: new Map<number, number>(), waits: new Map<number, QueueWait>() };
    for (const id of queueIds) {
      const [state, waitMs] = [this.states.byId.get(id), due.waitsMs.get(id)];
      if (state === undefined) continue;
      if (waitMs === undefined) found.idle.set(id, state.revision);
      else if (waitMs !== null) found.waits.set(id, { ...state, waitMs });
    }
    return found;
  }

  /** Finds the queues that have a task due soon. Queues that are paused according to the cached states are skipped. */
  private async findDue(watchedIds: readonly number[]): Promise<Due> {
    const queueIds = watchedIds.filter((id) => this.states.byId.get(id)?.isPaused === false);
    if (this.sizes.largeIds.size > 0) await this.recount(queueIds, recountAfterMs.usual);
    const isApart = (id: number): boolean => this.sizes.largeIds.has(id) || this.bookmarks.byQueue.has(id);
    const { digest, waitsMs: scanned } = await this.scan(queueIds.filter((id) => !isApart(id)));
    if (scanned === null) await this.recount(queueIds, recountAfterMs.overflow);
    const read = await this.findDueInEach(scanned === null ? queueIds : queueIds.filter(isApart));
    // The time until the next task is unknown (null) for the queues in `read`. `findDueInEach` stops at the most urgent
    // task that is due soon, so it can miss a less urgent task that is due now.
    return { digest, waitsMs: new Map([...(scanned ?? []), ...read.map((id) => [id, null] as const)]) };
  }

  private async scan(queueIds: readonly number[]): Promise<Scanned> {
    const hasStoppers = this.bookmarks.isPurgeBehind && queueIds.length > 0;
    const { maxEntries } = this.sizes;
    const read = (sql: Sql) => scanForDue(sql, { queueIds, aheadMs, maxEntries, hasStoppers });
    const startedAtMs = performance.now();
    const scanned = await (hasStoppers ? this.database.readInTransaction(read) : this.database.read(read));
    const shareMs = (performance.now() - startedAtMs) / queueIds.length;
    for (const id of queueIds) this.bookmarks.noteUse(id, shareMs);
    return scanned;
  }

  private async findDueInEach(queueIds: readonly number[]): Promise<number[]> {
    const waits = await pollQueues(this.database, this.bookmarks, queueIds, aheadMs);
    const dueIds = queueIds.filter((id) => waits.get(id)?.waitMs !== Infinity);
    const limitedIds = queueIds.filter((id) => waits.get(id)?.hasHadLimits === true);
    if (limitedIds.length === 0) return dueIds;
    return [...dueIds, ...(await this.database.read((sql) => findQueuesWithLanes(sql, limitedIds)))];
  }

  private async recount(queueIds: readonly number[], afterMs: number): Promise<void> {
    if (performance.now() < this.sizes.countedAtMs + afterMs) return;
    const largeIds = new Set<number>();
    let maxEntries = spareEntries;
    for (const [id, { live }] of await this.database.read((sql) => readCounters(sql, queueIds)))
      if (live >= largeFrom) largeIds.add(id);
      else maxEntries += Math.max(0, live);
    this.sizes = { largeIds, maxEntries, countedAtMs: performance.now() };
  }
}
