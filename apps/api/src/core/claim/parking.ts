/** Finds the first tasks of the main lane that their keys allow, and parks the refused tasks in front of them (L3). */
import { idsOf } from '../../shared/collections.js';
import { parkTasks } from '../../store/claim/lanes.js';
import type { ReadyTask } from '../../store/claim/ready-index.js';
import { QueueSeparated } from '../transaction/batch-errors.js';
import { type LockedReady, lockInMainLane, type Selection } from './main-lane.js';
import { admit } from './rooms.js';

/** The entries behind a refusal that each step of parking checks. Other claims of the queue wait, so the steps end. */
const parkingSteps = [100, 400, 1_000];
/** How often a claim looks for further refused keys as it passes tasks, and among how many entries. */
const passing = { rounds: 5, entries: 1_000 } as const;
/** A queue that needs more steps of parking, pages of lanes or tries of a lock leaves a shared transaction. */
export const maxSharedSteps = 2;

export const requireOwnTransaction = ({ queue, isShared }: Selection, isNeeded: boolean): void => {
  if (isShared && isNeeded) throw new QueueSeparated(queue.name);
};

export const lockUnrefused = async (selection: Selection): Promise<LockedReady> => {
  const { transaction, reader, queue, room } = selection;
  const parkedKeys = new Set<string>();
  for (const [step, entries] of parkingSteps.entries()) {
    const main = await lockInMainLane(selection);
    const last = main.tasks.at(-1);
    if (last === undefined || (await admit(selection, main.tasks)).length === main.tasks.length) return main;
    requireOwnTransaction(selection, step === maxSharedSteps);
    // A full key probably has more tasks behind, and one statement parks them all.
    const tasks = [...main.tasks, ...(await reader.findKeyed({ queueId: queue.id, after: last, entries }))];
    const admitted = new Set(await admit(selection, tasks));
    const refusedIds = idsOf(tasks.filter((task) => !admitted.has(task)));
    for (const { limitKey, type } of await parkTasks(transaction.sql, queue.id, refusedIds)) {
      transaction.noteParked(queue.id, limitKey, type);
      parkedKeys.add(limitKey);
    }
    for (const key of parkedKeys) {
      const untilMs = room.longWaitUntilMsOf(key);
      if (untilMs !== null) transaction.lanes.setWait(queue, key, untilMs);
    }
  }
  return await lockBehindRefused(selection, [...parkedKeys]);
};

/**
 * A large backlog of refused tasks takes seconds to park, for example after its key was paused. Reading past a task is
 * many times quicker than parking it, so the claim reads past the rest, and later claims park it.
 */
const lockBehindRefused = async (
  selection: Selection,
  parkedKeys: readonly string[],
): Promise<LockedReady> => {
  const { reader, queue, room } = selection;
  const seenKeys = new Set(parkedKeys);
  let taken: readonly ReadyTask[] = selection.taken ?? [];
  for (let round = 0; round < passing.rounds; round += 1) {
    const full = room.lastAllowed(taken);
    const refusedKeys = [...seenKeys].filter((key) => room.ofKey(key) === 0 || full.has(key));
    const { tasks } = await lockInMainLane({ ...selection, taken, refusedKeys });
    taken = await admit(selection, tasks);
    const last = tasks.at(-1);
    if (last === undefined || taken.length === tasks.length) break;
    const behind = await reader.findKeyed({ queueId: queue.id, after: last, entries: passing.entries });
    await admit(selection, behind);
    for (const { limitKey } of [...tasks, ...behind]) if (limitKey !== null) seenKeys.add(limitKey);
  }
  return { tasks: taken, end: taken.length > 0 ? 'enough' : 'unfinished' };
};
