import type { Database } from '../../database/database.js';
import type { Sql } from '../../database/pipelined-session.js';
import { pollQueues } from '../../store/bookmarks/bookmarked-reads.js';
import type { Bookmarks } from '../../store/bookmarks/bookmarks.js';
import { readCounters } from '../../store/queues/counters.js';
import {
  findQueuesWithDue,
  findQueuesWithLanes,
  type QueueStates,
  readQueueStates,
  scanForDue,
  type Scanned,
} from '../../store/claim/idle-queues.js';
import type { QueueWait } from '../../store/claim/ready-index.js';

/** A queue with at least this many tasks is left out of the shared scan. Reading only its due tasks is cheaper. */
const largeFrom = 30;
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

/** Reads which queues have a task that is due soon. One scan reads all small queues, and the large queues are read apart. */
export class DueQueueReader {
  private states: QueueStates = { digest: '', byId: new Map() };
  /** Cached numbers of live tasks. They only decide how a queue is read, so a stale size cannot hide a task. */
  private readonly sizes = new Map<number, { readonly live: number; readonly countedAtMs: number }>();

  constructor(
    private readonly database: Database,
    private readonly bookmarks: Bookmarks,
  ) {}

  /** A queue is idle if it is paused, or has no task that is due within `aheadMs`. */
  async read(queueIds: readonly number[], aheadMs: number): Promise<DueQueues> {
    if (queueIds.length === 0) return noneIdle;
    let due = await this.findDue(queueIds, aheadMs);
    if (due.digest !== this.states.digest) {
      this.states = await this.database.readSnapshot(readQueueStates);
      for (const id of this.sizes.keys()) if (!this.states.byId.has(id)) this.sizes.delete(id);
      due = await this.findDue(queueIds, aheadMs);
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
  private async findDue(watchedIds: readonly number[], aheadMs: number): Promise<Due> {
    const queueIds = watchedIds.filter((id) => this.states.byId.get(id)?.isPaused === false);
    if (queueIds.some((id) => this.sizeOf(id) >= largeFrom))
      await this.recount(queueIds, recountAfterMs.usual);
    const isApart = (id: number): boolean => this.sizeOf(id) >= largeFrom || this.bookmarks.byQueue.has(id);
    const { digest, waitsMs: scanned } = await this.scan(
      queueIds.filter((id) => !isApart(id)),
      aheadMs,
    );
    const apartIds = scanned === null ? queueIds : queueIds.filter(isApart);
    if (scanned === null) await this.recount(queueIds, recountAfterMs.overflow);
    const read = await this.findDueApart(apartIds, aheadMs);
    // The time until the next task is unknown (null) for the queues in `read`, because their reads stop early.
    return { digest, waitsMs: new Map([...(scanned ?? []), ...read.map((id) => [id, null] as const)]) };
  }

  private async scan(queueIds: readonly number[], aheadMs: number): Promise<Scanned> {
    const hasStoppers = this.bookmarks.isPurgeBehind && queueIds.length > 0;
    const maxEntries = queueIds.reduce((sum, id) => sum + this.sizeOf(id), spareEntries);
    const read = (sql: Sql) => scanForDue(sql, { queueIds, aheadMs, maxEntries, hasStoppers });
    const startedAtMs = performance.now();
    const scanned = await (hasStoppers ? this.database.readInTransaction(read) : this.database.read(read));
    this.noteUse(queueIds, startedAtMs);
    return scanned;
  }

  private async findDueApart(queueIds: readonly number[], aheadMs: number): Promise<number[]> {
    if (queueIds.length === 0) return [];
    const markedIds = queueIds.filter((id) => this.bookmarks.byQueue.has(id));
    const otherIds = queueIds.filter((id) => !this.bookmarks.byQueue.has(id));
    const limitedIds = queueIds.filter((id) => this.states.byId.get(id)?.mayHaveLanes === true);
    const startedAtMs = performance.now();
    const [{ dueIds, unreadIds }, parkedIds] = await this.database.read((sql) =>
      Promise.all([findQueuesWithDue(sql, otherIds, aheadMs), findQueuesWithLanes(sql, limitedIds)]),
    );
    this.noteUse(otherIds, startedAtMs);
    const singleIds = [...markedIds, ...unreadIds];
    const waits = await pollQueues(this.database, this.bookmarks, singleIds, aheadMs);
    return [...dueIds, ...singleIds.filter((id) => waits.get(id)?.waitMs !== Infinity), ...parkedIds];
  }

  private noteUse(queueIds: readonly number[], startedAtMs: number): void {
    const shareMs = (performance.now() - startedAtMs) / queueIds.length;
    for (const id of queueIds) this.bookmarks.noteUse(id, shareMs);
  }

  private sizeOf(queueId: number): number {
    return this.sizes.get(queueId)?.live ?? 0;
  }

  /** Reads the sizes that are older than `afterMs`. */
  private async recount(queueIds: readonly number[], afterMs: number): Promise<void> {
    const countedAtMs = performance.now();
    const ids = queueIds.filter(
      (id) => countedAtMs >= (this.sizes.get(id)?.countedAtMs ?? -Infinity) + afterMs,
    );
    if (ids.length === 0) return;
    const counters = await this.database.read((sql) => readCounters(sql, ids));
    for (const id of ids) this.sizes.set(id, { live: Math.max(0, counters.get(id)?.live ?? 0), countedAtMs });
  }
}
