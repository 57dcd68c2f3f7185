import type { Database } from '../../database/database.js';
import type { Sql } from '../../database/pipelined-session.js';
import { readCounters } from '../../store/counters.js';
import {
  findQueuesWithLanes,
  type QueueStates,
  readCommitsDigest,
  readQueuesDigest,
  readQueueStates,
  scanForDue,
} from '../../store/queue-survey.js';
import type { Bookmarks } from '../transaction/bookmarks.js';
import { lookIntoEach } from './queue-waits.js';

/** A survey is repeated after this time even without a commit: a clock may step, and a change by hand leaves no marker. */
const trustedForMs = 1_000;
/** Reaches beyond the first search after that time. */
const aheadMs = trustedForMs + 200;
/** From this number of tasks on, a look into a queue costs less than a scan of its entries. */
const largeFrom = 100;
const spareEntries = 2_000;
const recountAfterMs = { overflow: 1_000, usual: 60_000 } as const;

/** The versions of idle queues, by id. */
export type IdleVersions = ReadonlyMap<number, number>;

/**
 * Finds the queues that the search for due tasks can leave out: those that are paused, or have no task due within a
 * second. A survey reads all small queues in one scan, and its result holds until any replica commits something.
 */
export class IdleQueues {
  private last = { signature: '', untilMs: 0, idle: new Map<number, number>() };
  private states: QueueStates = { digest: '', byId: new Map() };
  /** The sizes only choose between two reads, so wrong ones hide no task. */
  private sizes = { largeIds: new Set<number>(), maxEntries: spareEntries, countedAtMs: -Infinity };

  constructor(
    private readonly database: Database,
    private readonly bookmarks: Bookmarks,
  ) {}

  /** `watchedIds` is called only for a new survey. A queue that the last survey did not cover is not idle. */
  async find(watchedIds: () => readonly number[]): Promise<IdleVersions> {
    const nowMs = performance.now();
    // A bookmark that goes back uncovers tasks without a commit.
    const places = [...this.bookmarks.byQueue.values()].map((bookmark) => bookmark.at(nowMs));
    const signature = `${await this.database.read(readCommitsDigest)} ${places.join()}`;
    if (signature !== this.last.signature || nowMs >= this.last.untilMs)
      this.last = { signature, untilMs: nowMs + trustedForMs, idle: await this.survey(watchedIds()) };
    return this.last.idle;
  }

  private async survey(queueIds: readonly number[]): Promise<Map<number, number>> {
    if ((await this.database.read(readQueuesDigest)) !== this.states.digest)
      this.states = await this.database.readSnapshot(readQueueStates);
    const { byId } = this.states;
    const dueIds = await this.findDue(queueIds.filter((id) => byId.get(id)?.isPaused === false));
    const idle = new Map<number, number>();
    for (const id of queueIds) {
      const state = byId.get(id);
      if (state !== undefined && !dueIds.has(id)) idle.set(id, state.version);
    }
    return idle;
  }

  private async findDue(queueIds: readonly number[]): Promise<Set<number>> {
    if (this.sizes.largeIds.size > 0) await this.recount(queueIds, recountAfterMs.usual);
    const isApart = (id: number): boolean => this.sizes.largeIds.has(id) || this.bookmarks.byQueue.has(id);
    const apartIds = queueIds.filter(isApart);
    const scanned = await this.scan(queueIds.filter((id) => !isApart(id)));
    if (scanned !== null) return new Set([...scanned, ...(await this.findDueInEach(apartIds))]);
    await this.recount(queueIds, recountAfterMs.overflow);
    return new Set(await this.findDueInEach(queueIds));
  }

  private async scan(queueIds: readonly number[]): Promise<Set<number> | null> {
    if (queueIds.length === 0) return new Set();
    const hasStoppers = this.bookmarks.isPurgeBehind;
    const { maxEntries } = this.sizes;
    const read = (sql: Sql) => scanForDue(sql, { queueIds, aheadMs, maxEntries, hasStoppers });
    const startedAtMs = performance.now();
    const dueIds = await (hasStoppers ? this.database.readInTransaction(read) : this.database.read(read));
    const shareMs = (performance.now() - startedAtMs) / queueIds.length;
    for (const id of queueIds) this.bookmarks.noteUse(id, shareMs);
    return dueIds;
  }

  private async findDueInEach(queueIds: readonly number[]): Promise<number[]> {
    const waits = await lookIntoEach(this.database, this.bookmarks, queueIds, aheadMs);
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
