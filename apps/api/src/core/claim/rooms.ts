import { type Keyed, Room, wholeQueue } from '@spool/thread-engine';
import type { Sql } from '../../database/pipelined-session.js';
import { readBreakers, storeBreakers } from '../../store/claim/breakers.js';
import { countLeases, readBuckets, storeBuckets } from '../../store/claim/limit-usage.js';
import type { StoredOverride } from '../../store/queues/overrides.js';
import { type QueueRecord, readQueuesNow } from '../../store/queues/queues.js';
import type { ReadyReader } from '../../store/claim/ready-reader.js';
import { readTurns, storeTurns } from '../../store/claim/turns.js';
import type { TypeFilter } from './type-filter.js';

export type StoredRoom = Room<StoredOverride>;

/** Callers that ask a queue for the same types. */
export interface Asking {
  readonly queue: QueueRecord;
  readonly types: TypeFilter | undefined;
}

/** Creates the room for a queue without limits. Only a paused limit key can hold a task back there. */
export const unlimitedRoom = ({ overridden }: QueueRecord): StoredRoom => new Room({}, undefined, overridden);

/**
 * Reads each queue's current row and its room: how many tasks the limits and the breaker allow to start. A room stays
 * accurate only while the queue's limits are locked. Turns (L9) are read only for `turnQueueIds`.
 */
export const readRooms = async (
  sql: Sql,
  queues: readonly QueueRecord[],
  turnQueueIds: readonly number[] = [],
): Promise<{ readonly rooms: Map<number, StoredRoom>; readonly queues: Map<number, QueueRecord> }> => {
  if (queues.length === 0) return { rooms: new Map(), queues: new Map() };
  const ids = queues.map(({ id }) => id);
  const bucketKeys = queues.map(({ id, configuration: { limits } }) => ({
    queueId: id,
    limitKeys: limits.rate === undefined ? [] : [wholeQueue],
  }));
  const [leases, buckets, breakers, turns, { queues: current, nowMs }] = await Promise.all([
    countLeases(sql, ids),
    readBuckets(sql, bucketKeys),
    readBreakers(sql, queues),
    readTurns(
      sql,
      ids.filter((id) => turnQueueIds.includes(id)),
    ),
    readQueuesNow(sql, ids),
  ]);
  const rooms = queues.map(({ id, configuration, overridden }, index): [number, StoredRoom] => [
    id,
    new Room(
      configuration.limits,
      {
        inProgress: leases.get(id) ?? new Map(),
        buckets: buckets[index] ?? new Map(),
        breaker: breakers.get(id) ?? null,
        turns: turns.get(id),
        nowMs,
      },
      overridden,
    ),
  ]);
  return { rooms: new Map(rooms), queues: current };
};

export const readRoom = async (
  sql: Sql,
  queue: QueueRecord,
  turnQueueIds: readonly number[] = [],
): Promise<StoredRoom> =>
  (await readRooms(sql, [queue], turnQueueIds)).rooms.get(queue.id) ?? unlimitedRoom(queue);

/** Stores the rate tokens, probes and turns of a claim. Slots need no write, as they are counted from the leases. */
export const storeRooms = (sql: Sql, rooms: ReadonlyMap<number, Room>): void => {
  const all = [...rooms];
  storeBreakers(
    sql,
    all.flatMap(([queueId, { breaker, hasStartedProbe }]) =>
      breaker !== null && hasStartedProbe ? [{ queueId, breaker: breaker.breaker }] : [],
    ),
  );
  storeBuckets(
    sql,
    all.flatMap(([queueId, { changedBuckets }]) =>
      Array.from(changedBuckets, ([limitKey, bucket]) => ({ queueId, limitKey, ...bucket })),
    ),
  );
  for (const [queueId, { turns }] of all) if (turns.hasChanged) storeTurns(sql, queueId, turns.stored);
};

/** A queue with its room. The reader loads the token buckets and overrides of keys as the room needs them. */
export interface QueueRoom {
  readonly reader: ReadyReader;
  readonly queue: QueueRecord;
  readonly room: StoredRoom;
}

/**
 * Keeps the tasks or lanes whose limit keys have room, in order. Loads any missing token buckets and overrides first.
 */
export const admit = async <Task extends Keyed>(
  { reader, queue: { id: queueId }, room }: QueueRoom,
  tasks: readonly Task[],
): Promise<readonly Task[]> => {
  const [ofBuckets, ofOverrides] = [room.keysWithoutBucket(tasks), room.keysWithoutOverride(tasks)];
  if (ofBuckets.length + ofOverrides.length === 0) return room.admit(tasks);
  const [buckets, overrides] = await Promise.all([
    ofBuckets.length === 0 ? [] : reader.readBuckets({ queueId, limitKeys: ofBuckets }),
    ofOverrides.length === 0 ? [] : reader.readOverrides({ queueId, limitKeys: ofOverrides }),
  ]);
  for (const [key, bucket] of buckets) room.addBucket(key, bucket);
  for (const key of ofOverrides) room.addOverride(key, null);
  for (const stored of overrides) room.addOverride(stored.limitKey, { stored, atMs: stored.nowMs });
  return room.admit(tasks);
};

/** Loads what the room needs in order to tell which notes of waiting callers could be served (L9). */
export const loadNotedKeys = async (queueRoom: QueueRoom): Promise<void> => {
  await admit(
    queueRoom,
    queueRoom.room.turns.notes.filter(({ limitKey }) => limitKey !== wholeQueue),
  );
};
