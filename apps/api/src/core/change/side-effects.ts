/** Predicts what a change does to expiries (E5), joins (J3) and holds (R32). It locks and writes nothing. */
import { batchesWithin, limits, type OperationAction, type SideEffects } from '@spool/contracts';
import { isJoinOver } from '@spool/thread-engine';
import type { Sql } from '../../database/pipelined-session.js';
import { idsOf } from '../../shared/collections.js';
import {
  type ChangedTasks,
  countByJoin,
  countThreadsExpiringBy,
  findExpiringBy,
  findSuperseded,
} from '../../store/tasks/changed-tasks.js';
import { countErasedByJoin, findRemainingFollowUps } from '../../store/operations/erased-tasks.js';
import { noJoinTotals, readJoinTotals } from '../../store/joins/join-counts.js';
import { readJoins } from '../../store/joins/joins.js';
import { listQueues } from '../../store/queues/queues.js';

const sampleSize = 10;
const joinsAtOnce = 1_000;

interface Movement extends Pick<ChangedTasks, 'state'> {
  readonly leaves?: true;
  readonly returns?: true;
}

/** For each bulk action, whether it removes tasks or brings them back. `cancel` does both, because it can be undone. */
const movements: Readonly<Partial<Record<OperationAction, Movement>>> = {
  cancel: { state: 'live', leaves: true, returns: true },
  purge: { state: 'live', leaves: true },
  delete: { state: 'dead', leaves: true },
  drop: { state: 'dead', leaves: true },
  restart: { state: 'dead', returns: true },
  retry: { state: 'dead', returns: true },
  restore: { state: 'cancelled', returns: true },
};

/** A join that the change affects. `count` is how many of the join's tasks are selected. */
interface TouchedJoin {
  readonly id: string;
  readonly count: number;
  readonly isOpen: boolean;
  /** The queue of the batch that created the join. Only callers with access to that queue may see the join. */
  readonly queueId: number;
  /** How many fewer tasks the join waits for after the change. */
  readonly lost: number;
  /** How many of the selected tasks keep the join open, because they end without completing. */
  readonly blocking: number;
  readonly closes: boolean;
}

/** How many tasks of a join are selected, and how many of those stop being live or leave the DLQ. */
interface SelectedOfJoin {
  readonly joinId: string | null;
  readonly count: number;
  readonly live?: number;
  readonly inDlq?: number;
}

const readTouchedJoins = async (sql: Sql, groups: readonly SelectedOfJoin[]): Promise<TouchedJoin[]> => {
  const touched: TouchedJoin[] = [];
  const counted = groups.flatMap(({ joinId: id, ...counts }) => (id === null ? [] : { id, ...counts }));
  for (const batch of batchesWithin(counted, joinsAtOnce, () => 1)) {
    const [joins, totals] = await Promise.all([
      readJoins(sql, idsOf(batch)),
      readJoinTotals(sql, idsOf(batch)),
    ]);
    for (const { id, count, live = 0, inDlq = 0 } of batch) {
      const {
        state: joinState,
        waitsForDead = false,
        needsCompletion = false,
        queueId = 0,
      } = joins.get(id) ?? {};
      const before = totals.get(id) ?? noJoinTotals;
      const isOpen = joinState === 'open';
      const blocking = isOpen && needsCompletion ? live : 0;
      const lost = isOpen ? live - blocking + (waitsForDead ? inDlq : 0) : 0;
      const after = {
        live: before.live - live,
        dead: before.dead - inDlq,
        inDlq: before.inDlq - inDlq,
        removed: before.removed + live + inDlq,
        deletedDead: before.deletedDead + inDlq,
      };
      const closes = lost > 0 && isJoinOver({ ...after, waitsForDead, needsCompletion });
      touched.push({ id, count, isOpen, queueId, lost, blocking, closes });
    }
  }
  return touched;
};

/** Sums a field over the items. Returns undefined instead of 0, so that the response omits the field. */
const sumOf = <Name extends string>(
  items: readonly Readonly<Record<Name, number>>[],
  name: Name,
): number | undefined => items.reduce((sum, item) => sum + item[name], 0) || undefined;

/** Returns the length of a list and its first few entries, or undefined if the list is empty. */
export const sampled = <Item>(all: readonly Item[]): { count: number; sample: Item[] } | undefined =>
  all.length === 0 ? undefined : { count: all.length, sample: all.slice(0, sampleSize) };

const effectsOfLeaving = (
  joins: readonly TouchedJoin[],
  coveredQueueIds: Change['coveredQueueIds'],
): SideEffects => ({
  leaveJoin: sumOf(joins, 'lost'),
  blockJoin: sumOf(joins, 'blocking'),
  closedJoins: sampled(
    idsOf(joins.filter(({ closes, queueId }) => closes && (coveredQueueIds?.includes(queueId) ?? true))),
  ),
});

interface Change {
  readonly action: OperationAction;
  readonly scheduledAt?: number | undefined;
  /** The queues that the caller may access, or null for all. Joins and follow-ups in other queues are not listed. */
  readonly coveredQueueIds: readonly number[] | null;
  /** For `erase`: the joins whose final task (the task that a join enqueues when it ends) is erased too. */
  readonly deletedJoinIds?: readonly string[];
}

const unlessEmpty = (effects: SideEffects): SideEffects | undefined =>
  Object.values(effects).some((effect) => effect !== undefined) ? effects : undefined;

/** Predicts which tasks expire by their new time, and how many threads their deaths hold (E4). */
const predictExpiries = async (
  sql: Sql,
  tasks: ChangedTasks,
  atMs: number,
): Promise<SideEffects | undefined> => {
  const expireBeforeDue = await findExpiringBy(sql, tasks, atMs, sampleSize);
  if (expireBeforeDue === null) return undefined;
  const holdingQueueIds = (await listQueues(sql))
    .filter(({ configuration: { onDeath, onExpiry } }) => onDeath === 'hold' && onExpiry !== 'cancel')
    .map(({ id }) => id);
  const heldByExpiry = await countThreadsExpiringBy(sql, tasks, atMs, holdingQueueIds);
  return heldByExpiry === 0 ? { expireBeforeDue } : { expireBeforeDue, heldByExpiry };
};

/** Predicts the side effects of an action on the selected tasks. Returns undefined if there are none. */
export const predictSideEffects = async (
  sql: Sql,
  { action, scheduledAt, coveredQueueIds, deletedJoinIds = [] }: Change,
  selection: ChangedTasks['selection'],
): Promise<SideEffects | undefined> => {
  if (action === 'reschedule' && scheduledAt !== undefined)
    return await predictExpiries(sql, { state: 'live', selection }, scheduledAt);
  if (action === 'erase' && 'action' in selection) {
    const erased = await countErasedByJoin(sql, selection);
    const deleted = new Set<string | null>(deletedJoinIds);
    const leaving = erased
      .filter(({ joinId }) => !deleted.has(joinId))
      .map((group) => ({ ...group, count: group.live + group.inDlq }));
    return unlessEmpty({
      ...effectsOfLeaving(await readTouchedJoins(sql, leaving), coveredQueueIds),
      endedHolds: sumOf(erased, 'holds'),
      erasedFinalTasks: sampled(deletedJoinIds),
      remainingFollowUps: sampled(
        await findRemainingFollowUps(sql, selection, coveredQueueIds, limits.batchItems),
      ),
    });
  }
  const movement = movements[action];
  if (movement === undefined) return undefined;
  const groups = await countByJoin(sql, { state: movement.state, selection });
  const lowered = movement.state === 'dead' ? 'inDlq' : 'live';
  const joins = await readTouchedJoins(
    sql,
    movement.leaves ? groups.map((group) => ({ ...group, [lowered]: group.count })) : groups,
  );
  // A filter leaves superseded tasks out (D5).
  const mayReturnSuperseded =
    movement.leaves !== true && ('taskIds' in selection || selection.isByFilter !== true);
  return unlessEmpty({
    ...effectsOfLeaving(joins, coveredQueueIds),
    ...(mayReturnSuperseded && {
      returnSuperseded: sampled(await findSuperseded(sql, { state: movement.state, selection })),
    }),
    ...(movement.returns && {
      returnWithoutJoin: sumOf(
        joins.filter(({ isOpen, closes }) => !isOpen || closes),
        'count',
      ),
      returnWithoutExpiry: sumOf(groups, 'withExpiry'),
      returnExpired: sumOf(groups, 'expired'),
    }),
  });
};
