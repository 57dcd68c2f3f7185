/** Records how tasks leave their threads, and what becomes of them afterwards (R35). Lock a task before its events. */
import type { ThreadEventKind } from '@spool/contracts';
import type { Sql } from '../../database/pipelined-session.js';
import { type Cause, systemCause } from '../../shared/caller.js';
import { idList, idTable, rowLists, rowTable } from '../sql/key-lists.js';
import { hasExpired } from '../tasks/expired-tasks.js';
import { finishedState } from '../tasks/finished-tasks.js';
import { supersederOfEnded } from '../tasks/tasks.js';

/** The stored number of each kind. */
export const eventKinds = {
  completed: 0,
  died: 1,
  expired: 2,
  forwarded: 3,
  discarded: 4,
  cancelled: 5,
  superseded: 6,
  purged: 7,
  deleted: 8,
  dropped: 9,
  restarted: 10,
} as const satisfies Partial<Record<ThreadEventKind, number>>;

/** A task has at most one event of each step. The steps order the events that share a task and a millisecond. */
export const eventSteps = { left: 0, restarted: 1, deleted: 2, held: 3, released: 4 } as const;

/** What happens to a task, who causes it, and why. */
export interface TaskEvent extends Cause {
  readonly kind: keyof typeof eventKinds;
  /** The time of a drop. It is that of the end of the hold, so that the two events keep their order. */
  readonly atMs?: number | undefined;
}

const copied = [
  'queue_id',
  'thread_key',
  'type',
  'enqueued_at',
  'priority',
  'limit_key',
  'tags',
  'join_id',
  'ended_join',
  'restarted_from',
];
const own = ['kind', 'at', 'actor', 'reason', 'successor_id', 'kept_from'];
const replacing = own.map((name) => `${name} = VALUES(${name})`).join(', ');
const insertFirst = `
  INSERT INTO task_events (id, step, ${copied.join(', ')}, ${own.join(', ')})
  SELECT /* any order */ t.id, ${eventSteps.left}, ${copied.map((name) => `t.${name}`).join(', ')}`;

const copyLive = `${insertFirst}, j.kind, ?, ?, ?,
    IF(j.kind = ${eventKinds.superseded}, ${supersederOfEnded}, j.successor), IF(j.stays, NULL, ?)
  FROM ${rowTable({ id: 'BIGINT', kind: 'INT', successor: 'BIGINT', stays: 'INT' })} j
  STRAIGHT_JOIN tasks t FORCE INDEX (PRIMARY) ON t.id = j.id WHERE t.thread_key IS NOT NULL
  ON DUPLICATE KEY UPDATE ${replacing}`;

/** Adds the first event of an ended task that has none: it has completed, or it ended under an earlier release. */
const copyEnded = (table: string, facts: string, condition = 'TRUE'): string => `
  ${insertFirst}, ${facts}, IF(?, NOW(3), NULL)
  FROM ${idTable} j STRAIGHT_JOIN ${table} t FORCE INDEX (PRIMARY) ON t.id = j.id
  WHERE t.thread_key IS NOT NULL AND ${condition}
  ON DUPLICATE KEY UPDATE kept_from = VALUES(kept_from)`;
const bySystem = `'${systemCause.by}'`;
const { COMPLETED, FORWARDED, CANCELLED, RESTARTED } = finishedState;
const copyOfEnded = {
  dead_tasks: copyEnded(
    'dead_tasks',
    `IF(${hasExpired.dead_tasks}, ${eventKinds.expired}, ${eventKinds.died}), t.died_at, ${bySystem}, NULL, NULL`,
  ),
  // The record of a restarted task has lost the time of its death, so only its existing event is updated.
  finished_tasks: copyEnded(
    'finished_tasks',
    `CASE t.state WHEN ${COMPLETED} THEN ${eventKinds.completed} WHEN ${FORWARDED} THEN ${eventKinds.forwarded}
      ELSE ${eventKinds.cancelled} END, t.finished_at, IF(t.state = ${CANCELLED}, NULL, ${bySystem}), NULL, t.successor_id`,
    `t.state <> ${RESTARTED}`,
  ),
};

const firstEvent = `task_events e FORCE INDEX (PRIMARY) ON e.id = j.id AND e.step = ${eventSteps.left}`;
const withSuccessors = rowTable({ id: 'BIGINT', successor: 'BIGINT' });
const insertLater = `
  INSERT INTO task_events (id, step, queue_id, thread_key, type, kind, at, actor, reason, successor_id)
  SELECT /* any order */ e.id, ?, e.queue_id, e.thread_key, e.type, ?, COALESCE(?, NOW(3)), ?, ?, j.successor
  FROM ${withSuccessors} j STRAIGHT_JOIN ${firstEvent}
  ON DUPLICATE KEY UPDATE task_events.at = NOW(3)`;
const updateKeptFrom = `UPDATE /* any order */ ${idTable} j STRAIGHT_JOIN ${firstEvent} SET e.kept_from = COALESCE(?, NOW(3))`;
const updateSuccessor = `
  UPDATE /* any order */ ${withSuccessors} j STRAIGHT_JOIN ${firstEvent} SET e.successor_id = j.successor
  WHERE e.kind = ${eventKinds.superseded} AND e.successor_id IS NULL`;
const deleteFromStep = `
  DELETE /* any order */ e FROM ${idTable} j STRAIGHT_JOIN task_events e FORCE INDEX (PRIMARY) ON e.id = j.id WHERE e.step >= ?`;

/** The ids of the tasks that have a thread. Only they have events, so the others need no statement. */
export const memberIdsOf = (
  tasks: readonly { readonly id: string; readonly threadId: string | null }[],
): string[] => tasks.flatMap(({ id, threadId }) => (threadId === null ? [] : id));

const causeValues = ({ by, reason }: Cause): unknown[] => [Buffer.from(by, 'utf8'), reason];

/** A live member that leaves its thread. */
export interface Departure extends TaskEvent {
  readonly id: string;
  readonly successorId: string | undefined;
  /** Whether the task goes on to `dead_tasks` or `finished_tasks`. Its event then stays as long as it does. */
  readonly stays: boolean;
}

/** Records the departures of tasks that are still in `tasks`. It sends one statement for each cause. */
export const insertDepartures = (sql: Sql, departures: readonly Departure[], nowMs: number): void => {
  const now = new Date(nowMs);
  for (const alike of Map.groupBy(departures, ({ by, reason }) => `${by}\n${reason}`).values()) {
    const rows = alike.map(({ id, kind, successorId, stays }) => ({
      id,
      kind: eventKinds[kind],
      successor: successorId,
      stays: Number(stays),
    }));
    for (const list of rowLists(rows))
      sql.defer(copyLive, [now, ...causeValues(alike[0] ?? systemCause), now, list]);
  }
};

/** Records the restarts of members that are still in `dead_tasks`. */
export const insertRestarts = (
  sql: Sql,
  restarts: readonly { readonly id: string; readonly newId: string }[],
  cause: Cause,
  nowMs: number,
): void => {
  if (restarts.length === 0) return;
  sql.defer(copyOfEnded.dead_tasks, [false, idList(restarts.map(({ id }) => id))]);
  const rows = JSON.stringify(restarts.map(({ id, newId }) => ({ id, successor: newId })));
  sql.defer(insertLater, [
    eventSteps.restarted,
    eventKinds.restarted,
    new Date(nowMs),
    ...causeValues(cause),
    rows,
  ]);
};

/** Records the deletions of members that are still in `table`. */
export const insertDeletions = (
  sql: Sql,
  table: keyof typeof copyOfEnded,
  ids: readonly string[],
  event: TaskEvent,
): void => {
  if (ids.length === 0) return;
  sql.defer(copyOfEnded[table], [true, idList(ids)]);
  if (table === 'finished_tasks') startRetention(sql, ids, null);
  const at = event.atMs === undefined ? null : new Date(event.atMs);
  const rows = JSON.stringify(ids.map((id) => ({ id })));
  sql.defer(insertLater, [eventSteps.deleted, eventKinds[event.kind], at, ...causeValues(event), rows]);
};

/** Starts the retention of the events of tasks that are being deleted. It counts from `fromMs`, or else from now. */
export const startRetention = (sql: Sql, ids: readonly string[], fromMs: number | null): void =>
  sql.defer(updateKeptFrom, [idList(ids), fromMs === null ? null : new Date(fromMs)]);

/** Names the newer task in the events of tasks that were cancelled for it before it had an id. */
export const nameNewerTasks = (
  sql: Sql,
  tasks: readonly { readonly id: string; readonly newerId: string }[],
): void => {
  const rows = tasks.map(({ id, newerId }) => ({ id, successor: newerId }));
  if (rows.length > 0) sql.defer(updateSuccessor, [JSON.stringify(rows)]);
};

/** Deletes the events of tasks from a step on: by default all of them. */
export const deleteTaskEvents = (
  sql: Sql,
  ids: readonly string[],
  from: 'left' | 'restarted' = 'left',
): void => {
  if (ids.length > 0) sql.defer(deleteFromStep, [idList(ids), eventSteps[from]]);
};
