/** Predicts what a change does to expiries (E5) and joins (J3). It locks and writes nothing. */
import type { OperationAction, SideEffects } from '@spool/contracts';
import { isJoinOver } from '@spool/thread-engine';
import type { Sql } from '../../database/pipelined-session.js';
import { batchesWithin, idsOf } from '../../shared/collections.js';
import {
  type ChangedOfJoin,
  type ChangedTasks,
  countByJoin,
  findExpiringBy,
} from '../../store/changed-tasks.js';
import { noJoinTotals, readJoinTotals } from '../../store/join-counts.js';
import { readJoins } from '../../store/joins.js';

const sampleSize = 10;
const joinsAtOnce = 1_000;

interface Movement extends Pick<ChangedTasks, 'state'> {
  readonly leaves?: true;
  readonly returns?: true;
}

/** The actions by which tasks leave or return. Cancelled tasks return by an undo. */
const movements: Readonly<Partial<Record<OperationAction, Movement>>> = {
  cancel: { state: 'live', leaves: true, returns: true },
  purge: { state: 'live', leaves: true },
  delete: { state: 'dead', leaves: true },
  drop: { state: 'dead', leaves: true },
  restart: { state: 'dead', returns: true },
  retry: { state: 'dead', returns: true },
  restore: { state: 'cancelled', returns: true },
};

/** A join with the number of its selected tasks. */
interface TouchedJoin {
  readonly id: string;
  readonly count: number;
  readonly isOpen: boolean;
  /** Whether it waits for the tasks, and they leave. */
  readonly losesTasks: boolean;
  readonly closes: boolean;
}

const readTouchedJoins = async (
  sql: Sql,
  groups: readonly ChangedOfJoin[],
  { state, leaves }: Movement,
): Promise<TouchedJoin[]> => {
  const touched: TouchedJoin[] = [];
  const counted = groups.flatMap(({ joinId: id, count }) => (id === null ? [] : { id, count }));
  const lowered = state === 'dead' ? 'inDlq' : 'live';
  for (const batch of batchesWithin(counted, joinsAtOnce, () => 1)) {
    const [joins, totals] = await Promise.all([
      readJoins(sql, idsOf(batch)),
      readJoinTotals(sql, idsOf(batch)),
    ]);
    for (const { id, count } of batch) {
      const { state: joinState, waitsForDead = false } = joins.get(id) ?? {};
      const before = totals.get(id) ?? noJoinTotals;
      const isOpen = joinState === 'open';
      const losesTasks = isOpen && leaves === true && (state === 'live' || waitsForDead);
      const closes =
        losesTasks && isJoinOver({ ...before, [lowered]: before[lowered] - count, waitsForDead });
      touched.push({ id, count, isOpen, losesTasks, closes });
    }
  }
  return touched;
};

/** Undefined for 0, which a response leaves out. */
const sumOf = <Name extends string>(
  items: readonly Readonly<Record<Name, number>>[],
  name: Name,
): number | undefined => items.reduce((sum, item) => sum + item[name], 0) || undefined;

/** The side effects of an action on some tasks; undefined for none. */
export const predictSideEffects = async (
  sql: Sql,
  { action, scheduledAt }: { readonly action: OperationAction; readonly scheduledAt?: number | undefined },
  selection: ChangedTasks['selection'],
): Promise<SideEffects | undefined> => {
  if (action === 'reschedule' && scheduledAt !== undefined) {
    const expireBeforeDue = await findExpiringBy(sql, { state: 'live', selection }, scheduledAt, sampleSize);
    return expireBeforeDue === null ? undefined : { expireBeforeDue };
  }
  const movement = movements[action];
  if (movement === undefined) return undefined;
  const groups = await countByJoin(sql, { state: movement.state, selection });
  const joins = await readTouchedJoins(sql, groups, movement);
  const closedIds = idsOf(joins.filter(({ closes }) => closes));
  const effects: SideEffects = {
    leaveJoin: sumOf(
      joins.filter(({ losesTasks }) => losesTasks),
      'count',
    ),
    closedJoins:
      closedIds.length === 0
        ? undefined
        : { count: closedIds.length, sample: closedIds.slice(0, sampleSize) },
    ...(movement.returns && {
      returnWithoutJoin: sumOf(
        joins.filter(({ isOpen, closes }) => !isOpen || closes),
        'count',
      ),
      returnWithoutExpiry: sumOf(groups, 'withExpiry'),
      returnExpired: sumOf(groups, 'expired'),
    }),
  };
  return Object.values(effects).some((effect) => effect !== undefined) ? effects : undefined;
};
