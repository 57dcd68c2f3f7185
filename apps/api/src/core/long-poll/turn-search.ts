/** Finds the ready tasks for which waiting callers may need a note (L9), without a lock. */
import { comparePositions, maxNotes, splitRank, type WantedTask } from '@spool/thread-engine';
import { firstPosition } from '../../store/claim/ready-index.js';
import type { FoundEntry, ReadyFilter } from '../../store/claim/ready-ranges.js';
import { findParked } from '../claim/open-lanes.js';
import { admit, type QueueRoom } from '../claim/rooms.js';

/** More tasks are checked than can get a note, because a note that has ended makes room for another. */
const maxTasks = 5 * maxNotes.ofTypes;
const pages = { most: 10, firstEntries: maxNotes.ofTypes, laterEntries: 500, refusedKeys: 1_000 } as const;

/**
 * Returns the tasks in queue order. A shallow search reads only the first tasks of the main lane and the first lanes,
 * where urgent tasks arrive. A deep search also skips the keys that have no room.
 */
export const findWanted = async (
  queueRoom: QueueRoom,
  filter: ReadyFilter,
  isDeep: boolean,
): Promise<WantedTask[]> => {
  const found = await Promise.all([
    findInMainLane(queueRoom, filter, isDeep ? pages.most : 1),
    findInLanes(queueRoom, filter, isDeep),
  ]);
  const first = found.flat().sort(comparePositions).slice(0, maxTasks);
  return first.map(({ limitKey, rank }) => ({ limitKey, priority: splitRank(rank).priority }));
};

const findInMainLane = async (
  queueRoom: QueueRoom,
  filter: ReadyFilter,
  maxPages: number,
): Promise<FoundEntry[]> => {
  const { reader, queue, room } = queueRoom;
  const firstOfKey = new Map<string | null, FoundEntry>();
  const unpaused = (): FoundEntry[] =>
    [...firstOfKey.values()].filter(({ limitKey }) => limitKey === null || !room.isKeyPaused(limitKey));
  let [after, entries] = [firstPosition, room.dependsOnKeys ? pages.firstEntries : 1];
  for (let page = 0; page < maxPages && unpaused().length < maxTasks; page += 1) {
    const refusedKeys = [...firstOfKey.keys()].flatMap((key) => key ?? []).slice(0, pages.refusedKeys);
    const search = { queueId: queue.id, lane: '', after, entries, filter: { refusedKeys, ...filter } };
    const tasks = await reader.search(search);
    for (const task of tasks) if (!firstOfKey.has(task.limitKey)) firstOfKey.set(task.limitKey, task);
    const last = tasks[entries - 1];
    // A task that its key allows would start before all later tasks, so those need no note.
    if ((await admit(queueRoom, tasks)).length > 0 || last === undefined) break;
    [after, entries] = [last, pages.laterEntries];
  }
  return unpaused();
};

/** Reads the lanes with the earliest positions. Behind many of those, a deep search looks up the lanes of its types. */
const findInLanes = async (
  queueRoom: QueueRoom,
  filter: ReadyFilter,
  isDeep: boolean,
): Promise<FoundEntry[]> => {
  const { reader, queue, room } = queueRoom;
  const earliest = await reader.findEarliestLanes(queue.id, isDeep ? maxTasks : maxNotes.ofTypes);
  const hasMore = isDeep && earliest.length === maxTasks;
  const ofTypes =
    hasMore && filter.types ? await reader.findParkedKeys(queue.id, filter.types, 'complete') : [];
  const keys = new Set([...earliest.map(({ limitKey }) => limitKey), ...(ofTypes ?? []).slice(0, maxTasks)]);
  const lanes = Array.from(keys, (limitKey) => ({ limitKey }));
  await admit(queueRoom, lanes);
  return await findParked(
    queueRoom,
    lanes.filter(({ limitKey }) => !room.isKeyPaused(limitKey)),
    filter,
  );
};
