/** The outcomes that a superseded task adds when its lease or its reservation ends (D2). */
import { idsOf } from '../../shared/collections.js';
import { findSuperseded } from '../../store/tasks/superseded-tasks.js';
import type { TaskTransaction } from '../transaction/task-transactions.js';
import { cancellationOf, type Change, changeOf, type ChangeOptions, isCancellation } from './changes.js';
import { loadLockedTasks, type LockedTasks, type Outcome } from './locked-tasks.js';
import { vacatePlaces } from './vacated-places.js';

/** Changes with the rows that they need. */
export interface LockedChanges {
  readonly locked: LockedTasks;
  readonly changes: readonly Change[];
}

/** Locks further members of the locked threads. What was read ahead of those threads no longer holds. */
const withMembers = async (
  transaction: TaskTransaction,
  locked: LockedTasks,
  ids: readonly string[],
): Promise<LockedTasks> => {
  const more = await loadLockedTasks(transaction, ids, { areLeased: false });
  return {
    ...locked,
    queues: new Map([...more.queues, ...locked.queues]),
    tasks: new Map([...more.tasks, ...locked.tasks]),
    earliestOthers: new Map(),
  };
};

/** The tasks that the ending leases have reserved, and that have no outcome. */
const handedBackIds = (changes: readonly Change[], advances: ChangeOptions['advances']): string[] => {
  const reserved = new Set<readonly string[]>();
  for (const { task } of changes)
    if (task.lease?.reservation && advances?.has(task.lease.key) !== true)
      reserved.add(task.lease.reservation.ids);
  if (reserved.size === 0) return [];
  const changedIds = new Set(idsOf(changes));
  return [...reserved].flat().filter((id) => !changedIds.has(id));
};

/** Adds the moves of the newer tasks that take the places of cancelled tasks. */
const withSuccessors = async (transaction: TaskTransaction, given: LockedChanges): Promise<LockedChanges> => {
  const leaving = given.changes
    .filter((change) => change.task.passesPlace && isCancellation(change))
    .filter(({ task, queue }) => task.threadKey !== null && queue.configuration.retryOrder === 'block')
    .map(({ task }) => task);
  if (leaving.length === 0) return given;
  const newerIds = leaving.flatMap(({ supersededBy }) => supersededBy ?? []);
  const locked = await withMembers(transaction, given.locked, newerIds);
  const changedIds = new Set(idsOf(given.changes));
  const pairs = leaving.flatMap((older) => {
    const newer = locked.tasks.get(older.supersededBy ?? '');
    return newer?.threadKey === older.threadKey && !changedIds.has(newer.id) ? { older, newer } : [];
  });
  const places = vacatePlaces(
    transaction.sql,
    locked,
    pairs.map(({ older }) => older),
  );
  const moves = pairs.flatMap(({ older, newer: { id, attempt, scheduledAtMs } }): Outcome | [] => {
    const place = places.get(older.id);
    if (place === undefined) return [];
    const move = { kind: 'returned', id, attempt, scheduledAtMs, isSuccessor: true } as const;
    return place === 'front'
      ? { ...move, takesFront: true }
      : { ...move, scheduledAtMs: place.scheduledAtMs };
  });
  return { locked, changes: [...given.changes, ...moves.map((move) => changeOf(locked, move))] };
};

/**
 * Adds the cancellations of the superseded tasks that these changes hand back from a reservation, and the moves of the
 * tasks that take a place. Returns null at once if there can be neither, which is the usual case.
 */
export const withSupersededOutcomes = (
  transaction: TaskTransaction,
  given: LockedChanges,
  advances: ChangeOptions['advances'],
): Promise<LockedChanges> | null => {
  const reservedIds = handedBackIds(given.changes, advances);
  if (reservedIds.length === 0 && !given.changes.some(({ task }) => task.passesPlace)) return null;
  return withCancellations(transaction, given, reservedIds).then((all) => withSuccessors(transaction, all));
};

const withCancellations = async (
  transaction: TaskTransaction,
  given: LockedChanges,
  reservedIds: readonly string[],
): Promise<LockedChanges> => {
  const ids = await findSuperseded(transaction.sql, reservedIds);
  if (ids.length === 0) return given;
  const locked = await withMembers(transaction, given.locked, ids);
  const cancellations = ids.filter((id) => locked.tasks.get(id)?.lease === null).map(cancellationOf);
  return {
    locked,
    changes: [...given.changes, ...cancellations.map((outcome) => changeOf(locked, outcome))],
  };
};
