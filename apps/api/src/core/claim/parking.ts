/**
 * Finds the first tasks in the main lane whose limit keys have room (L3). A task whose key has no room is called
 * refused. Refused tasks at the front are parked, which moves them into the lanes of their keys (see `key-lanes.ts`).
 */
import type { Keyed } from '@spool/thread-engine';
import { idsOf } from '../../shared/collections.js';
import { type KeyedEntry, parkTasks } from '../../store/claim/lanes.js';
import type { ReadyTask } from '../../store/claim/ready-index.js';
import { QueueSeparated } from '../transaction/batch-errors.js';
import { type LockedReady, lockInMainLane, type Selection } from './main-lane.js';
import { admit } from './rooms.js';

/** Tasks are parked in steps. Each number is how many index entries one step looks ahead for more tasks to park. */
const firstSteps = [100, 400];
/**
 * How many index entries the last parking step checks. The number is bounded because the queue's other claims are
 * waiting. It is lower if there are many keys, because writing a lane's row costs more than parking a task.
 */
const lastStep = { fewKeys: 10, ofFewKeys: 4_000, ofManyKeys: 1_000 } as const;
/**
 * If a backlog of refused tasks is too long to scan past, claims stop trying for a while and only park tasks. That
 * pause is this multiple of the failed scan's duration.
 */
const restFactor = 10;
/** Bounds the scan past refused tasks: the number of rounds, and the entries checked for full keys in each round. */
const passing = { rounds: 5, entries: 1_000 } as const;

export const requireOwnTransaction = ({ queue, isShared }: Selection, isNeeded: boolean): void => {
  if (isShared && isNeeded) throw new QueueSeparated(queue.name);
};

/**
 * Locks the first tasks in the main lane that their limit keys allow. Parking a large backlog of refused tasks, such as
 * that of a paused key, takes seconds, and skipping a task is much faster. So a claim parks only the start of such a
 * backlog, and scans past the rest.
 */
export const lockUnrefused = async (selection: Selection): Promise<LockedReady> => {
  const { transaction, queue, wanted } = selection;
  const { longBacklogs } = transaction.cache;
  const isLong = longBacklogs.has(queue.name);
  const seenKeys = new Set<string>();
  let front = await lockInMainLane(selection);
  let allowed = await admit(selection, front.tasks);
  for (const entries of isLong ? [] : firstSteps) {
    if (allowed.length === front.tasks.length) break;
    for (const key of await park(selection, front.tasks, entries)) seenKeys.add(key);
    front = await lockInMainLane(selection);
    allowed = await admit(selection, front.tasks);
  }
  if (allowed.length === front.tasks.length) return front;
  requireOwnTransaction(selection, true);
  if (!isLong) {
    const startedAtMs = performance.now();
    const behind = await lockBehindRefused(selection, front.tasks, seenKeys);
    if (behind.end === 'unfinished')
      longBacklogs.add(queue.name, restFactor * (performance.now() - startedAtMs));
    allowed = behind.tasks;
  }
  // Skip parking if the claim found some tasks but fewer than it wanted. The worker will ask again and find nothing,
  // and that claim can do the parking.
  if (allowed.length === 0 || allowed.length === wanted) {
    for (const { limitKey } of front.tasks) if (limitKey !== null) seenKeys.add(limitKey);
    await park(
      selection,
      front.tasks,
      seenKeys.size <= lastStep.fewKeys ? lastStep.ofFewKeys : lastStep.ofManyKeys,
    );
  }
  return { tasks: allowed, end: allowed.length > 0 ? 'ready' : 'unfinished' };
};

/**
 * Parks the tasks whose limit keys have no room, among `first` and the `entries` index entries after them. Returns the
 * parked tasks' limit keys.
 */
const park = async (
  selection: Selection,
  first: readonly ReadyTask[],
  entries: number,
): Promise<Set<string>> => {
  const { transaction, queue, room } = selection;
  // Look ahead, because a full key probably has more tasks further on, and one statement can park them all.
  const tasks = [...first, ...(await findKeyedBehind(selection, first, entries))];
  const admitted = new Set(await admit(selection, tasks));
  const parked = await parkTasks(
    transaction.sql,
    queue.id,
    idsOf(tasks.filter((task) => !admitted.has(task))),
  );
  for (const { limitKey, type } of parked) transaction.noteParked(queue.id, limitKey, type);
  const keys = new Set(parked.map(({ limitKey }) => limitKey));
  for (const key of keys) {
    const untilMs = room.longWaitUntilMsOf(key);
    if (untilMs !== null) transaction.lanes.setWait(queue, key, untilMs);
  }
  return keys;
};

const findKeyedBehind = async (
  { reader, queue }: Selection,
  tasks: readonly ReadyTask[],
  entries: number,
): Promise<KeyedEntry[]> => {
  const after = tasks.at(-1);
  return after === undefined ? [] : await reader.findKeyed({ queueId: queue.id, after, entries });
};

/** Locks the first tasks whose keys have room, skipping the other tasks. Adds the keys that it sees to `seenKeys`. */
const lockBehindRefused = async (
  selection: Selection,
  front: readonly ReadyTask[],
  seenKeys: Set<string>,
): Promise<LockedReady> => {
  const { room } = selection;
  let met: readonly Keyed[] = front;
  let taken = await admit(selection, front);
  for (let round = 0; round < passing.rounds; round += 1) {
    for (const { limitKey } of met) if (limitKey !== null) seenKeys.add(limitKey);
    const full = room.lastAllowed(taken);
    const refusedKeys = [...seenKeys].filter((key) => room.ofKey(key) === 0 || full.has(key));
    const { tasks, end } = await lockInMainLane({ ...selection, taken, refusedKeys });
    taken = await admit(selection, tasks);
    if (taken.length === tasks.length) return { tasks, end };
    met = [...tasks, ...(await findKeyedBehind(selection, tasks, passing.entries))];
    await admit(selection, met);
  }
  return { tasks: taken, end: 'ready' };
};
