/** Writes what a batch of changes adds to the histories of threads (R35). */
import { systemCause } from '../../shared/caller.js';
import { insertHoldEvents } from '../../store/threads/hold-events.js';
import { type Departure, insertDepartures, type TaskEvent } from '../../store/threads/task-events.js';
import type { HoldRecord } from '../../store/threads/thread-holds.js';
import { type Change, type ChangeTo, isForgotten, routeOf, type Work } from './changes.js';
import type { LockedTasks } from './locked-tasks.js';

/** The reason names no error, because it outlasts the deletion of its task (R8). */
const deathOf = ({ task: { attempt, maxAttempts }, failure }: ChangeTo<'dead'>): TaskEvent => ({
  ...systemCause,
  kind: 'died',
  reason: `Attempt ${attempt} of ${maxAttempts} ${failure.lapsed ? 'lapsed' : 'failed'}.`,
});

const eventOf = (locked: LockedTasks, change: Change): TaskEvent | null => {
  if (change.kind === 'deleted') return change.event;
  if (change.kind !== 'dead') return null;
  const event = change.event ?? deathOf(change);
  const route = routeOf(locked, change);
  return route === 'retain' ? event : { ...event, kind: route === 'forward' ? 'forwarded' : 'discarded' };
};

/**
 * Records the members that leave without completing, and the holds of their deaths. `copyIds` maps each forwarded task
 * to its copy. Completions and tasks without a thread cause no statement.
 */
export const insertEvents = (
  { transaction: { sql }, locked, changes }: Work,
  holds: readonly HoldRecord[],
  copyIds: ReadonlyMap<string, string>,
): void => {
  const departures: Departure[] = [];
  for (const change of changes) {
    const event = change.task.threadKey === null ? null : eventOf(locked, change);
    if (event === null) continue;
    const { id } = change;
    departures.push({ id, successorId: copyIds.get(id), stays: !isForgotten(locked, change), ...event });
  }
  insertDepartures(sql, departures, locked.nowMs);
  insertHoldEvents(
    sql,
    holds.map((hold) => ({ ...systemCause, kind: 'held', hold, reason: `Task ${hold.deadTaskId} died.` })),
    locked.nowMs,
  );
};
