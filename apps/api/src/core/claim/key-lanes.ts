/** Locks the first ready tasks whose keys have room, from the main lane and from the lanes of parked tasks (L3, ADR 37). */
import { comparePositions, type ReadyPosition } from '@spool/thread-engine';
import { groupBy, idsOf } from '../../shared/collections.js';
import { findParked, type Lane, type ParkedEntry, parkTasks } from '../../store/claim/lanes.js';
import { firstPosition, type ReadyTask } from '../../store/claim/ready-index.js';
import { QueueSeparated } from '../transaction/batch-errors.js';
import {
  filterOf,
  fittingResponse,
  type LockedReady,
  lockInMainLane,
  maxSharedPayloadBytes,
  type Selection,
} from './main-lane.js';
import { admit, type QueueRoom } from './rooms.js';

/** The entries behind a refusal that each step of parking checks. Other claims of the queue wait, so the steps end. */
const parkingSteps = [100, 400, 1_000, 1_000, 1_000, 1_000, 1_000];
const lanesPerPage = { first: 50, later: 1_000 } as const;
/** A queue that needs more steps of parking, pages of lanes or tries of a lock leaves a shared transaction. */
const maxSharedSteps = 2;
const depthGrowth = 4;

export const lockInAllLanes = async (selection: Selection): Promise<LockedReady> => {
  // Tasks stay parked when a limit is removed, so only a queue that never had one is sure to have no lanes.
  if (!selection.queue.hasHadLimits) return await lockInMainLane(selection);
  const { queue, wanted } = selection;
  const [main, firstLanes] = await Promise.all([lockUnrefused(selection), findFirstLanes(selection, wanted)]);
  const changedKeys = selection.transaction.lanes.keysOf(queue.id);
  if (main.end === 'unfinished' || firstLanes.length + changedKeys.length === 0) return main;
  const skippedIds = new Set<string>();
  // Parked tasks are chosen without a lock. Each round that cannot lock some of them chooses again without those.
  for (let round = 0; ; round += 1) {
    requireOwnTransaction(selection, round > maxSharedSteps);
    const merge = new LaneMerge(selection, main.tasks, skippedIds);
    // The rows of `lanes` are written at the commit, so they do not show what this transaction has parked.
    const changedLanes = changedKeys.map((limitKey) => ({ limitKey }));
    await merge.read(await admit(selection, changedLanes));
    for await (const lanes of openLanes(selection, firstLanes, wanted)) {
      await merge.read(lanes.filter((lane) => merge.hasRoomAfter(lane)));
      if (!lanes.every((lane) => merge.hasRoomAfter(lane))) break;
    }
    const chosen = fittingResponse(merge.chosen);
    const { locked, missed } = await lockParked(selection, chosen.filter(isParked));
    if (missed.length === 0)
      return { tasks: [...chosen.filter(isLocked), ...locked].sort(comparePositions), end: 'enough' };
    for (const { id } of missed) skippedIds.add(id);
    if (round === 0) continue;
    // A lane may begin with thousands of locked or expired tasks, so each further round tries twice as many.
    const lanes = [...new Set(missed.map(({ limitKey }) => limitKey))];
    const reads = lanes.map((limitKey) => ({ limitKey, depth: 2 * skippedIds.size }));
    const behind = await findParked(selection.transaction.sql, queue.id, reads, filterOf(selection));
    const untried = fittingResponse(behind.filter(({ id }) => !skippedIds.has(id)));
    for (const { id } of (await lockParked(selection, untried)).missed) skippedIds.add(id);
  }
};

const requireOwnTransaction = (
  { queue, isShared = false }: QueueRoom & { readonly isShared?: boolean },
  isNeeded: boolean,
): void => {
  if (isShared && isNeeded) throw new QueueSeparated(queue.name);
};

const lockParked = async (
  selection: Selection,
  entries: readonly ParkedEntry[],
): Promise<{ readonly locked: ReadyTask[]; readonly missed: ParkedEntry[] }> => {
  requireOwnTransaction(
    selection,
    entries.some(({ payloadBytes }) => payloadBytes > maxSharedPayloadBytes),
  );
  const locked = await selection.reader.lockIds(selection.queue.id, idsOf(entries));
  const lockedIds = new Set(idsOf(locked));
  return { locked, missed: entries.filter(({ id }) => !lockedIds.has(id)) };
};

/** Locks the first tasks of the main lane, and parks those that their keys refuse, until none of the first is refused. */
const lockUnrefused = async (selection: Selection): Promise<LockedReady> => {
  const { transaction, reader, queue } = selection;
  for (const [step, entries] of parkingSteps.entries()) {
    const main = await lockInMainLane(selection);
    const last = main.tasks.at(-1);
    if (last === undefined || (await admit(selection, main.tasks)).length === main.tasks.length) return main;
    requireOwnTransaction(selection, step === maxSharedSteps);
    // A full key probably has more tasks behind, and one statement parks them all.
    const tasks = [...main.tasks, ...(await reader.findKeyed({ queueId: queue.id, after: last, entries }))];
    const admitted = new Set(await admit(selection, tasks));
    const refusedIds = idsOf(tasks.filter((task) => !admitted.has(task)));
    for (const key of await parkTasks(transaction.sql, queue.id, refusedIds))
      transaction.lanes.add(queue.id, key);
  }
  return { tasks: [], end: 'unfinished' };
};

/** The first page of a queue's lanes, for a reader that wants so many tasks. */
export const findFirstLanes = ({ reader, queue }: QueueRoom, wanted: number): Promise<Lane[]> =>
  reader.findLanes({
    queueId: queue.id,
    after: firstPosition,
    entries: Math.max(wanted, lanesPerPage.first),
  });

/** The lanes whose keys have room, in order, in portions that start at `wanted` and grow. */
export const openLanes = async function* (
  queueRoom: QueueRoom & { readonly isShared?: boolean },
  firstLanes: readonly Lane[],
  wanted: number,
): AsyncGenerator<Lane[]> {
  const { reader, queue } = queueRoom;
  let [lanes, entries, portion] = [firstLanes, Math.max(wanted, lanesPerPage.first), wanted];
  for (let page = 1; ; page += 1) {
    for (const open = [...(await admit(queueRoom, lanes))]; open.length > 0; portion *= 2)
      yield open.splice(0, portion);
    const after = lanes[entries - 1];
    if (after === undefined) return;
    requireOwnTransaction(queueRoom, page === maxSharedSteps);
    entries = lanesPerPage.later;
    lanes = await reader.findLanes({ queueId: queue.id, after, entries });
  }
};

/** Merges the first tasks of lanes into the locked tasks of the main lane, in the order of the queue. */
class LaneMerge {
  constructor(
    private readonly selection: Selection,
    /** The first allowed tasks of all that were read, in order; at most as many as are wanted. */
    public chosen: readonly (ReadyTask | ParkedEntry)[],
    /** Parked tasks that another transaction has locked. */
    private readonly skippedIds: ReadonlySet<string>,
  ) {}

  /** Reads an even share from each lane, then more from those whose next tasks may be among the first. */
  async read(lanes: readonly { readonly limitKey: string }[]): Promise<void> {
    const { transaction, queue, room, wanted } = this.selection;
    const filter = filterOf(this.selection);
    let keys = lanes.map(({ limitKey }) => limitKey);
    // The commit deletes the rows of empty lanes. A lane without tasks of some types need not be empty.
    if (filter === undefined) for (const key of keys) transaction.lanes.add(queue.id, key);
    for (let depth = Math.ceil(wanted / keys.length); keys.length > 0; depth *= depthGrowth) {
      const reads = keys.map((limitKey) => ({
        limitKey,
        depth: Math.min(depth, wanted, room.ofKey(limitKey)) + this.skippedIds.size,
      }));
      const found = await findParked(transaction.sql, queue.id, reads, filter);
      for (const { limitKey } of found) transaction.lanes.add(queue.id, limitKey);
      const candidates = [...found.filter(({ id }) => !this.skippedIds.has(id)), ...this.chosen];
      const byId = new Map(candidates.map((task) => [task.id, task]));
      this.chosen = room.admit([...byId.values()].sort(comparePositions)).slice(0, wanted);
      keys = [...groupBy(found, ({ limitKey }) => limitKey)]
        .filter(([key, { length }]) => length >= depth && depth < room.ofKey(key))
        .filter(([, tasks]) => tasks.every((task) => this.hasRoomAfter(task)))
        .map(([key]) => key);
    }
  }

  /** Whether a task right after a position would be among the chosen ones. */
  hasRoomAfter(position: ReadyPosition): boolean {
    const last = this.chosen[this.selection.wanted - 1];
    return last === undefined || comparePositions(position, last) < 0;
  }
}

const isLocked = (task: ReadyTask | ParkedEntry): task is ReadyTask => 'payload' in task;
const isParked = (task: ReadyTask | ParkedEntry): task is ParkedEntry => !isLocked(task);
