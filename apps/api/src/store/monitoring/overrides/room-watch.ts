/**
 * Tells a limited key whose room stays unused from a key at its limit, which also has room for a moment between two
 * tasks. The database does not record since when a slot is free, so each replica compares its successive reads.
 *
 * A replica reads only when somebody asks for its problems or metrics, so a single read never finds unused room.
 */
import { allowanceOf } from '@spool/thread-engine';
import { type KeyUsage, leavesSlots, leavesTokens } from './key-rooms.js';

/** Room counts as unused once every read of this period has found it so, and until none of such a period has. */
export const steadyMs = 30_000;

/** One read of a limited key that has ready tasks. */
export interface KeyReading {
  readonly usage: KeyUsage;
  /** The lowest id among the key's ready tasks that a worker asks for. Null if no worker asks for any. */
  readonly frontId: string | null;
}

/** The room that a key has left unused for a while. */
export interface UnusedRoom {
  readonly tasks: number;
  /** When the key was last seen at its limit before that; 0 if never. Until then, its tasks have waited on purpose. */
  readonly sinceMs: number;
}

interface Watched {
  readonly frontId: string | null;
  readonly movedAtMs: number;
  readonly fullAtMs: number;
  /** The first and the latest of the recent reads that have found unused room, and the room at the latest. */
  readonly unused: { readonly fromMs: number; readonly toMs: number; readonly tasks: number } | null;
}

const isSteady = (unused: Watched['unused']): boolean =>
  unused !== null && unused.toMs - unused.fromMs >= steadyMs;

const afterReading = (before: Watched | undefined, { usage, frontId }: KeyReading): Watched => {
  const { nowMs } = usage;
  const { fullAtMs = 0, unused = null } = before ?? {};
  const tasks = allowanceOf(usage.limit, usage, nowMs);
  const hasMoved = before !== undefined && before.frontId !== frontId;
  const front = { frontId, movedAtMs: hasMoved ? nowMs : (before?.movedAtMs ?? 0) };
  const leavesRoom = leavesTokens(usage) && leavesSlots(usage, nowMs - front.movedAtMs < steadyMs);
  if (tasks > 0 && (frontId === null || leavesRoom))
    return { fullAtMs, unused: { fromMs: unused?.fromMs ?? nowMs, toMs: nowMs, tasks }, ...front };
  const isRecent = unused !== null && nowMs - unused.toMs < steadyMs;
  // A key that has room but may be about to use it neither begins nor ends a run of reads.
  return isRecent && (tasks > 0 || isSteady(unused))
    ? { fullAtMs, unused, ...front }
    : { fullAtMs: nowMs, unused: null, ...front };
};

/** Remembers the reads of the limited keys that have ready tasks. */
export class RoomWatch {
  private readonly queues = new Map<number, ReadonlyMap<string, Watched>>();

  /** Records a read of a queue's limited keys, and returns those that have left room unused for a while. */
  record(queueId: number, readings: ReadonlyMap<string, KeyReading>): Map<string, UnusedRoom> {
    const before = this.queues.get(queueId);
    const keys = new Map([...readings].map(([key, one]) => [key, afterReading(before?.get(key), one)]));
    this.queues.set(queueId, keys);
    const rooms = new Map<string, UnusedRoom>();
    for (const [key, { unused, fullAtMs, frontId }] of keys)
      // Room that no worker asks for is certain to stay unused.
      if (unused !== null && (frontId === null || isSteady(unused)))
        rooms.set(key, { tasks: unused.tasks, sinceMs: fullAtMs });
    return rooms;
  }

  /** The unused room that the latest reads of a key have found; 0 if they have found none. */
  lastRoomOf(queueId: number, limitKey: string): number {
    return this.queues.get(queueId)?.get(limitKey)?.unused?.tasks ?? 0;
  }

  /** Forgets all other queues. */
  keepOnly(queueIds: ReadonlySet<number>): void {
    for (const id of this.queues.keys()) if (!queueIds.has(id)) this.queues.delete(id);
  }
}
