import { Room } from '@spool/thread-engine';
import type { Database } from '../../database/database.js';
import type { Sql } from '../../database/pipelined-session.js';
import { pollQueues, pollTypes } from '../../store/claim/bookmarked-reads.js';
import type { Bookmarks } from '../../store/claim/bookmarks.js';
import { hasLimits, type QueueRecord } from '../../store/queues/queues.js';
import type { QueueWait } from '../../store/claim/ready-index.js';
import { ReadyReader } from '../../store/claim/ready-reader.js';
import type { Notifier } from '../transaction/notifier.js';
import { type DueQueues, IdleQueues, noneIdle } from './idle-queues.js';
import { findFirstLanes, openLanes } from './key-lanes.js';
import type { LongPollQueue } from './long-poll-queue.js';
import { readRooms } from './rooms.js';
import { TypePoll } from './type-poll.js';

export const pollEveryMs = 50;
/** With fewer long polls, a read of each queue costs no more than finding the idle ones. */
const findsIdleFrom = 3;
/** The poll for types begins no further step after this time; the next poll goes on with the next queue. */
const typePollMs = 25;

/** Whether the limits of a queue let a claim take tasks: none at all, some parked ones, or only those of the main lane. */
type Opening = 'none' | 'parked' | 'main-lane' | 'main-lane-beside-full-keys';

/** Finds out, without a lock, for which waiting callers a claim is worth its transaction. */
export class Poller {
  private readonly idleQueues: IdleQueues;
  private readonly typePoll = new TypePoll();
  private typePolls = 0;

  constructor(
    private readonly database: Database,
    private readonly bookmarks: Bookmarks,
    private readonly notifier: Notifier,
  ) {
    this.idleQueues = new IdleQueues(database, bookmarks);
  }

  /** Updates the states of these callers. Returns the time until the next poll, which is short if a task falls due. */
  async poll(all: readonly LongPollQueue[]): Promise<number> {
    const { idle, waits: known } =
      all.length < findsIdleFrom ? noneIdle : await this.idleQueues.find(() => queueIdsOf(all));
    const busy: LongPollQueue[] = [];
    for (const callers of all) {
      const { queue } = callers;
      if (queue !== null && idle.get(queue.id) === queue.version) callers.notePolled('empty');
      else busy.push(callers);
    }
    const waits = await this.readWaits(queueIdsOf(busy), known);
    const running: (readonly [LongPollQueue, QueueRecord, number])[] = [];
    for (const callers of busy) {
      const { queue } = callers;
      const wait = waits.get(queue?.id ?? 0);
      // A claim answers the callers of a deleted queue, and reads new settings.
      if (queue === null || wait?.version !== queue.version) callers.noteReady();
      else if (wait.isPaused) callers.notePolled('empty');
      else running.push([callers, queue, wait.waitMs]);
    }
    const startedAtMs = performance.now();
    const openings = await this.readOpenings(running.map(([, queue]) => queue));
    const tookMs = performance.now() - startedAtMs;
    let nextMs = pollEveryMs;
    const typed: LongPollQueue[] = [];
    for (const [callers, { id }, waitMs] of running) {
      const opening = openings.get(id) ?? 'main-lane';
      const isDue = opening !== 'none' && waitMs === 0;
      if (opening === 'parked' || (isDue && callers.types === undefined)) callers.noteReady();
      else if (opening !== 'main-lane') callers.notePolled('blocked', tookMs);
      else if (!isDue) callers.notePolled('empty');
      if (isDue && callers.types !== undefined) typed.push(callers);
      if (opening !== 'none' && waitMs > 0) nextMs = Math.min(nextMs, Math.ceil(waitMs));
    }
    await this.pollTypes(queueIdsOf(typed));
    return nextMs;
  }

  private async readWaits(
    queueIds: readonly number[],
    known: DueQueues['waits'],
  ): Promise<Map<number, QueueWait>> {
    const unknownIds = queueIds.filter((id) => !known.has(id));
    return new Map([...known, ...(await pollQueues(this.database, this.bookmarks, unknownIds, pollEveryMs))]);
  }

  /** The openings of those queues that have limits, or may still have parked tasks (L6). */
  private async readOpenings(queues: readonly QueueRecord[]): Promise<Map<number, Opening>> {
    const limited = [...new Map(queues.map((queue) => [queue.id, queue])).values()].filter(
      ({ hasHadLimits }) => hasHadLimits,
    );
    return limited.length === 0 ? new Map() : await this.database.read((sql) => readOpenings(sql, limited));
  }

  /** Notifies of the types that are ready in these queues, in turn as far as the time allows. */
  private async pollTypes(queueIds: readonly number[]): Promise<void> {
    const now = (): number => performance.now();
    const untilMs = now() + typePollMs;
    for (let count = 0; count < queueIds.length && now() <= untilMs; count += 1) {
      this.typePolls += 1;
      const queueId = queueIds[this.typePolls % queueIds.length] ?? 0;
      const ready = await this.typePoll.step(
        queueId,
        (step) => pollTypes(this.database, this.bookmarks, step),
        now,
      );
      this.notifier.notifyReady(queueId, ready);
    }
  }
}

const readOpenings = async (sql: Sql, queues: readonly QueueRecord[]): Promise<Map<number, Opening>> => {
  const reader = new ReadyReader(sql);
  const { rooms } = await readRooms(
    sql,
    queues.filter(({ configuration }) => hasLimits(configuration)),
  );
  const openingOf = async (queue: QueueRecord): Promise<Opening> => {
    const queueRoom = { reader, queue, room: rooms.get(queue.id) ?? new Room({}) };
    if (queueRoom.room.ofQueue === 0) return 'none';
    const lanes = await findFirstLanes(queueRoom, 1);
    if (lanes.length === 0) return 'main-lane';
    return (await openLanes(queueRoom, lanes, 1).next()).done === true
      ? 'main-lane-beside-full-keys'
      : 'parked';
  };
  return new Map(await Promise.all(queues.map(async (queue) => [queue.id, await openingOf(queue)] as const)));
};

const queueIdsOf = (all: readonly LongPollQueue[]): number[] => [
  ...new Set(all.flatMap(({ queue }) => queue?.id ?? [])),
];
