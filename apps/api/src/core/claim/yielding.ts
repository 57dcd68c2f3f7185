/**
 * Keeps the workers of some task types from taking every slot or token of a limit (L9). A claim that has passed an
 * earlier task of another type yields: it leaves the last slot or token free for a moment. The engine's `yields.ts` has
 * the rule.
 */
import { comparePositions, wholeQueue } from '@spool/thread-engine';
import type { ReadyTask } from '../../store/claim/ready-index.js';
import { findPassed } from '../../store/claim/yields.js';
import type { TypeFilter } from '../transaction/type-scans.js';
import type { LockedReady, Selection } from './main-lane.js';
import { admit } from './rooms.js';

/**
 * Bounds the search for tasks of other types that a claim has skipped: how many lanes it reads, and how many index
 * entries beyond the number of claimed tasks.
 */
const searched = { lanes: 20, entries: 100 } as const;

/** Locks tasks with `lock`, but leaves a limit's last slot or token free during a yield. May also start a yield. */
export const lockYielding = async (
  selection: Selection,
  types: TypeFilter,
  lock: (selection: Selection) => Promise<LockedReady>,
): Promise<LockedReady> => {
  const { room } = selection;
  const { current } = room.yields;
  for (const one of current) if (one.types === types.digest) room.leftFree.add(one.limitKey);
  const passedLanes = new Set<string>();
  const locked = await lock({ ...selection, passedLanes });
  const lastTasks = room.lastAllowed(locked.tasks);
  const leftBefore = room.leftFree.size;
  for (const { limitKey, position } of current) {
    const last = lastTasks.get(limitKey);
    if (last !== undefined && comparePositions(last, position) >= 0) room.leftFree.add(limitKey);
  }
  if (passedLanes.size > 0) await startYields({ ...selection, types, passedLanes }, lastTasks, locked.tasks);
  return room.leftFree.size === leftBefore ? locked : await lock(selection);
};

/**
 * Starts a yield for each limit whose last slot or token this claim would take while an earlier task of another type is
 * waiting. That earlier task counts only if its own limit key has room. `lastTasks` maps each limit to the task that
 * would use it up.
 */
const startYields = async (
  selection: Selection & { readonly types: TypeFilter; readonly passedLanes: ReadonlySet<string> },
  lastTasks: ReadonlyMap<string, ReadyTask>,
  tasks: readonly ReadyTask[],
): Promise<void> => {
  const { transaction, queue, room, types, passedLanes } = selection;
  const mayYield = (key: string): boolean => lastTasks.has(key) && room.yields.mayStart(key);
  // Choose the lanes to search. The queue's limit concerns all lanes. A key's limit concerns only that key's lane,
  // because the tasks of a full key are parked there.
  const lanes = [...passedLanes]
    .filter((lane) => mayYield(wholeQueue) || mayYield(lane))
    .slice(0, searched.lanes);
  const last = tasks.at(-1);
  if (lanes.length === 0 || last === undefined) return;
  const search = { queueId: queue.id, lanes, last, entries: tasks.length + searched.entries };
  const found = await findPassed(transaction.sql, search, types);
  // If the search was cut off, there may be more skipped tasks. Assume that one of them could start.
  const unseen = found
    .slice(searched.entries - 1, searched.entries)
    .map((task) => ({ ...task, limitKey: null }));
  for (const passed of [...(await admit(selection, found)), ...unseen])
    for (const limitKey of [passed.limitKey ?? wholeQueue, wholeQueue]) {
      const later = lastTasks.get(limitKey);
      if (later === undefined || !mayYield(limitKey) || comparePositions(passed, later) > 0) continue;
      room.yields.start({ limitKey, types: types.digest, position: { rank: later.rank, id: later.id } });
      room.leftFree.add(limitKey);
      // Make the commit wake this replica's callers that are waiting for the skipped task.
      transaction.ready.add(queue.id, passed.type, passed.rank);
    }
};
