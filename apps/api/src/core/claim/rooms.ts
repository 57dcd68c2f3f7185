import { type Keyed, Room, wholeQueue } from '@spool/thread-engine';
import type { Sql } from '../../database/pipelined-session.js';
import { readBreakers, storeBreakers } from '../../store/claim/breakers.js';
import { countLeases, readBuckets, storeBuckets } from '../../store/claim/limit-usage.js';
import { type QueueRecord, readQueuesNow } from '../../store/queues/queues.js';
import type { ReadyReader } from '../../store/claim/ready-reader.js';

/** Reads the rooms of queues and the queues themselves, by id. A room stays valid only under the locks of a claim. */
export const readRooms = async (
  sql: Sql,
  queues: readonly QueueRecord[],
): Promise<{ readonly rooms: Map<number, Room>; readonly queues: Map<number, QueueRecord> }> => {
  if (queues.length === 0) return { rooms: new Map(), queues: new Map() };
  const ids = queues.map(({ id }) => id);
  const bucketKeys = queues.map(({ id, configuration: { limits } }) => ({
    queueId: id,
    limitKeys: limits.rate === undefined ? [] : [wholeQueue],
  }));
  const [leases, buckets, breakers, { queues: current, nowMs }] = await Promise.all([
    countLeases(sql, ids),
    readBuckets(sql, bucketKeys),
    readBreakers(sql, queues),
    readQueuesNow(sql, ids),
  ]);
  const rooms = queues.map(({ id, configuration }, index): [number, Room] => [
    id,
    new Room(configuration.limits, {
      inProgress: leases.get(id) ?? new Map(),
      buckets: buckets[index] ?? new Map(),
      breaker: breakers.get(id) ?? null,
      nowMs,
    }),
  ]);
  return { rooms: new Map(rooms), queues: current };
};

/** The same for one queue. */
export const readRoom = async (sql: Sql, queue: QueueRecord): Promise<Room> =>
  (await readRooms(sql, [queue])).rooms.get(queue.id) ?? new Room({});

/** Writes the tokens and the probes that a claim has taken. Its slots are the leases themselves. */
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
};

/** A queue with its room, and the reader for what the room still lacks. */
export interface QueueRoom {
  readonly reader: ReadyReader;
  readonly queue: QueueRecord;
  readonly room: Room;
}

/** Of tasks or lanes in order, those that their keys allow. It reads the buckets of keys that the room has not seen. */
export const admit = async <Task extends Keyed>(
  { reader, queue, room }: QueueRoom,
  tasks: readonly Task[],
): Promise<readonly Task[]> => {
  const limitKeys = room.keysWithoutBucket(tasks);
  if (limitKeys.length > 0)
    for (const [key, bucket] of await reader.readBuckets({ queueId: queue.id, limitKeys }))
      room.addBucket(key, bucket);
  return room.admit(tasks);
};
