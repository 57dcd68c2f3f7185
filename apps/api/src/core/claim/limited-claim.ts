import { comparePositions, type ReadyPosition } from '@spool/thread-engine';
import type { Sql } from '../../database/pipelined-session.js';
import { groupBy, idsOf } from '../../shared/collections.js';
import { lockBreaker } from '../../store/breakers.js';
import { findKeyed, findLanes, findParked, type ParkedEntry, parkTasks } from '../../store/lanes.js';
import { lockLimits, wholeQueue } from '../../store/limit-usage.js';
import { findQueueNow, hasLimits, type QueueRecord } from '../../store/queues.js';
import { firstPosition, type ReadyTask } from '../../store/ready-index.js';
import { lockReady } from '../../store/ready-steps.js';
import type { TaskTransaction } from '../transaction/task-transactions.js';
import { Allowances } from './allowances.js';
import { type AllowedTasks, lockProbe } from './probes.js';
import {
  filterOf,
  fittingResponse,
  type LockedReady,
  lockInMainLane,
  type ReadySelection,
  replaceSuspects,
} from './ready-tasks.js';

const parkedPerStep = 1_000;
/** One transaction parks no more steps than this: the other claims of its queue wait for it. */
const parkingSteps = 5;
const depthGrowth = 4;

/**
 * Locks the first ready tasks that the limits of their queue allow, and takes their tokens (L1 to L4). The claims of a
 * limited queue take turns, so each counts the leases of all before it.
 */
export const lockWithinLimits = async (
  transaction: TaskTransaction,
  selection: ReadySelection,
): Promise<LockedReady> => {
  const { sql } = transaction;
  const { queue } = selection;
  if (!hasLimits(queue.configuration) && !(await hasLanes(sql, queue)))
    return await replaceSuspects(transaction, selection, await lockInMainLane(transaction, selection));
  lockBreaker(sql, queue);
  lockLimits(sql, queue.id);
  const allowances = await Allowances.read(sql, queue);
  const wanted = Math.min(selection.wanted, allowances.of(wholeQueue));
  const { tasks, retryInMs } =
    wanted === 0 ? { tasks: [] } : await lockAllowed(transaction, { ...selection, wanted }, allowances);
  const queueNow = await findQueueNow(sql, queue.name);
  if (tasks !== null && queueNow !== null) allowances.spend(tasks, queueNow.nowMs);
  return {
    tasks: tasks ?? [],
    queueNow,
    isUnfinished: tasks === null,
    retryInMs: retryInMs ?? allowances.retryInMs,
    allowances,
  };
};

const lockAllowed = async (
  transaction: TaskTransaction,
  selection: ReadySelection,
  allowances: Allowances,
): Promise<AllowedTasks> => {
  const lockFirst = (wanted: number) =>
    new LaneMerge(transaction, { ...selection, wanted }, allowances).lock();
  const probing = allowances.beginProbe();
  if (probing === null) return { tasks: await lockFirst(selection.wanted) };
  return await lockProbe(transaction.sql, { selection, allowances, lockFirst, ...probing });
};

const hasLanes = async (sql: Sql, { id }: QueueRecord): Promise<boolean> =>
  (await findLanes(sql, { queueId: id, after: firstPosition, entries: 1 })).length > 0;

/** The lanes in which the limits of a queue allow a claim now. It reads without a lock, for callers that wait (L6). */
export const findOpening = async (sql: Sql, queue: QueueRecord): Promise<'none' | 'main-lane' | 'parked'> => {
  const allowances = await Allowances.read(sql, queue);
  if (allowances.of(wholeQueue) === 0) return 'none';
  return (await allowances.openLanes(1).next()).done === true ? 'main-lane' : 'parked';
};

/** Merges the main lane of a queue with the lanes of keys that are not saturated, in the order of the queue. */
class LaneMerge {
  /** The first allowed tasks of all that were read, in order; at most as many as are wanted. */
  private chosen: (ReadyTask | ParkedEntry)[] = [];
  /** The keys of the tasks that this claim parked. The rows of their lanes are not updated yet. */
  private readonly parkedKeys = new Set<string>();
  /** Parked tasks that another transaction has locked. They must not hide the rest. */
  private readonly skippedIds = new Set<string>();

  constructor(
    private readonly transaction: TaskTransaction,
    private selection: ReadySelection,
    private readonly allowances: Allowances,
  ) {}

  /** Locks the tasks. Returns null when the main lane needs more than one transaction. */
  async lock(): Promise<ReadyTask[] | null> {
    const tasks = await this.merge();
    const taken = await this.selection.suspects.keptOf(this.transaction.sql, tasks ?? []);
    if (taken === null) return tasks;
    this.selection = { ...this.selection, taken, skipsSuspects: true };
    return await this.merge();
  }

  private async merge(): Promise<ReadyTask[] | null> {
    // Each further round skips at least one more task, so the rounds end with the locked tasks.
    for (;;) {
      if (!(await this.readMainLane())) return null;
      await this.readOpenLanes();
      const chosen = fittingResponse(this.chosen);
      const parkedIds = idsOf(chosen.filter((task) => !isLocked(task)));
      const parked = await lockReady(this.transaction.sql, this.selection.queue.id, parkedIds);
      if (parked.length === parkedIds.length)
        return [...chosen.filter(isLocked), ...parked].sort(comparePositions);
      const lockedIds = new Set(idsOf(parked));
      for (const id of parkedIds) if (!lockedIds.has(id)) this.skippedIds.add(id);
    }
  }

  private async readOpenLanes(): Promise<void> {
    const newLanes = [...this.parkedKeys].map((limitKey) => ({ limitKey }));
    await this.allowances.load(newLanes);
    await this.readLanes(this.allowances.admit(newLanes));
    for await (const lanes of this.allowances.openLanes(this.selection.wanted)) {
      await this.readLanes(lanes.filter((lane) => this.hasRoomAfter(lane)));
      if (!lanes.every((lane) => this.hasRoomAfter(lane))) break;
    }
  }

  /** Chooses the first tasks of the main lane, once none of them is refused. Returns whether it got that far. */
  private async readMainLane(): Promise<boolean> {
    for (let step = 0; step < parkingSteps; step += 1) {
      const { tasks, isUnfinished } = await lockInMainLane(this.transaction, this.selection);
      await this.allowances.load(tasks);
      const admitted = this.allowances.admit(tasks);
      const refused = tasks.find((task, index) => task !== admitted[index]);
      if (refused === undefined) {
        this.chosen = admitted;
        return !isUnfinished;
      }
      await this.parkFrom(refused);
    }
    return false;
  }

  /** Parks a task and those with keys behind it, so that no claim passes them again. */
  private async parkFrom(first: ReadyPosition): Promise<void> {
    const { sql, lanes, cache, ready } = this.transaction;
    const queueId = this.selection.queue.id;
    const bookmark = cache.bookmarks.of(queueId, ready);
    const behind = await findKeyed(sql, { queueId, after: first, entries: parkedPerStep, bookmark });
    for (const limitKey of await parkTasks(sql, queueId, [first.id, ...behind])) {
      this.parkedKeys.add(limitKey);
      lanes.add(queueId, limitKey);
    }
  }

  /** Reads an even share from each lane, then more from those whose next tasks may be among the first. */
  private async readLanes(lanes: readonly { readonly limitKey: string }[]): Promise<void> {
    const { queue, wanted } = this.selection;
    const filter = filterOf(this.selection);
    let keys = lanes.map(({ limitKey }) => limitKey);
    // A lane without tasks of some types need not be empty.
    if (filter === undefined) for (const key of keys) this.transaction.lanes.add(queue.id, key);
    for (let depth = Math.ceil(wanted / keys.length); keys.length > 0; depth *= depthGrowth) {
      const reads = keys.map((limitKey) => ({
        limitKey,
        depth: Math.min(depth, wanted, this.allowances.of(limitKey)) + this.skippedIds.size,
      }));
      const found = await findParked(this.transaction.sql, queue.id, reads, filter);
      for (const { limitKey } of found) this.transaction.lanes.add(queue.id, limitKey);
      this.choose(found.filter(({ id }) => !this.skippedIds.has(id)));
      keys = [...groupBy(found, ({ limitKey }) => limitKey)]
        .filter(([key, { length }]) => length >= depth && depth < this.allowances.of(key))
        .filter(([, tasks]) => tasks.every((task) => this.hasRoomAfter(task)))
        .map(([key]) => key);
    }
  }

  private choose(found: readonly ParkedEntry[]): void {
    const byId = new Map([...found, ...this.chosen].map((task) => [task.id, task]));
    this.chosen = this.allowances
      .admit([...byId.values()].sort(comparePositions))
      .slice(0, this.selection.wanted);
  }

  /** Whether a task right after a position would be among the chosen ones. */
  private hasRoomAfter(position: ReadyPosition): boolean {
    const last = this.chosen[this.selection.wanted - 1];
    return last === undefined || comparePositions(position, last) < 0;
  }
}

const isLocked = (task: ReadyTask | ParkedEntry): task is ReadyTask => 'payload' in task;
