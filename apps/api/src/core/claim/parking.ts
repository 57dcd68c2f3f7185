/** Finds the first tasks of the main lane that their keys allow, and parks the refused tasks in front of them (L3). */
import type { Keyed } from '@spool/thread-engine';
import { idsOf } from '../../shared/collections.js';
import { type KeyedEntry, parkTasks } from '../../store/claim/lanes.js';
import type { ReadyTask } from '../../store/claim/ready-index.js';
import { QueueSeparated } from '../transaction/batch-errors.js';
import { type LockedReady, lockInMainLane, type Selection } from './main-lane.js';
import { admit } from './rooms.js';

/**
 * The entries behind a refusal that each step of parking checks. Other claims of the queue wait, so the steps end. Only a
 * claim that finds no task takes the last step.
 */
const parkingSteps = { usual: [100, 400], idle: 1_000 } as const;
/** While workers get tasks from behind a backlog, parking rests for this many times as long as it took. */
const restFactor = 20;
/** How often a claim looks for further refused keys as it passes tasks, and among how many entries. */
const passing = { rounds: 5, entries: 1_000 } as const;

export const requireOwnTransaction = ({ queue, isShared }: Selection, isNeeded: boolean): void => {
  if (isShared && isNeeded) throw new QueueSeparated(queue.name);
};

/**
 * A large backlog of refused tasks takes seconds to park, for example after its key was paused. Reading past a task is
 * many times quicker than parking it. So a claim parks only the beginning of such a backlog, and reads past the rest.
 */
export const lockUnrefused = async (selection: Selection): Promise<LockedReady> => {
  const { transaction, queue } = selection;
  const { parkingRests } = transaction.cache;
  const seenKeys = new Set<string>();
  let front = await lockInMainLane(selection);
  const isRefused = async (): Promise<boolean> =>
    (await admit(selection, front.tasks)).length < front.tasks.length;
  if (!(await isRefused())) return front;
  const startedAtMs = performance.now();
  const steps = parkingRests.has(queue.name) ? [] : parkingSteps.usual;
  for (const entries of steps) {
    for (const key of await park(selection, front.tasks, entries)) seenKeys.add(key);
    front = await lockInMainLane(selection);
    if (!(await isRefused())) return front;
  }
  if (steps.length > 0) parkingRests.add(queue.name, restFactor * (performance.now() - startedAtMs));
  const behind = await lockBehindRefused(selection, front.tasks, seenKeys);
  if (behind.tasks.length > 0) return { tasks: behind.tasks, end: 'enough' };
  requireOwnTransaction(selection, true);
  if (behind.end !== 'unfinished') await park(selection, front.tasks, parkingSteps.idle);
  return { tasks: [], end: 'unfinished' };
};

/** Parks the refused ones of the first tasks and of the entries behind them, and returns their keys. */
const park = async (
  selection: Selection,
  first: readonly ReadyTask[],
  entries: number,
): Promise<Set<string>> => {
  const { transaction, queue, room } = selection;
  // A full key probably has more tasks behind, and one statement parks them all.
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

/** Locks the first tasks whose keys have room, and passes the others. `seenKeys` collects the keys that it has met. */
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
  return { tasks: taken, end: 'enough' };
};
