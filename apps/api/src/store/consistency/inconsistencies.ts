import { comparePositions, type ReadyPosition } from '@spool/thread-engine';
import type { Sql } from '../../database/pipelined-session.js';
import { countWithin } from '../../shared/collections.js';
import { isOutsideItsLane } from '../claim/lanes.js';
import { leaseKeyOf, leaseKeyOfTask } from '../leases/leases.js';
import {
  fromReadyAfter,
  positionOf,
  type PositionRow,
  type ReadyStep,
  stepValues,
} from '../claim/ready-index.js';
import { hexOrNull } from '../sql/column-values.js';

/**
 * A thread, or a task without a thread, whose rows contradict each other. `leaseKey` identifies it. `taskId` is set if
 * the problem was found while checking a task's row.
 */
export interface InconsistentRow {
  readonly leaseKey: string;
  readonly taskId: string | null;
}

/** The inconsistencies found in one page of a table. `next` is the next page's cursor, or null on the last page. */
export interface InconsistencyPage<Position> {
  readonly found: readonly InconsistentRow[];
  /** The lanes whose row in `lanes` is missing, or points past one of the lane's tasks. */
  readonly wrongLanes?: readonly { readonly queueId: number; readonly limitKey: string }[];
  readonly next: Position | null;
}

/** The check counts a thread's members only up to this number, so that very long threads stay cheap to check. */
const countedMembers = 1_000;
/** The maximum number of members to count across all threads of one page. */
const countedMembersPerPage = 5_000;

const ownKey = leaseKeyOfTask('t');
const membersOf = 'FROM tasks m FORCE INDEX (tasks_line) WHERE m.thread_key = h.thread_key';
const inOrder = 'ORDER BY m.thread_key, m.scheduled_at, m.id';

const selectThreadSizes =
  'SELECT thread_key, size FROM threads WHERE thread_key > ? ORDER BY thread_key LIMIT ?';
/**
 * Finds threads with a wrong `front_task_id` or `size`. If the thread has a lease, the front task must be the leased
 * task. Otherwise it must be the pinned or earliest member, and be eligible unless the thread is held.
 */
const selectInconsistentThreads = `
  SELECT h.thread_key FROM threads h FORCE INDEX (PRIMARY)
  LEFT JOIN leases l FORCE INDEX (PRIMARY) ON l.slot = h.thread_key
  LEFT JOIN tasks f FORCE INDEX (PRIMARY) ON f.id = h.front_task_id
  LEFT JOIN thread_holds o FORCE INDEX (PRIMARY) ON o.thread_key = h.thread_key
  WHERE h.thread_key > ? AND h.thread_key <= ? AND NOT (
    f.id IS NOT NULL AND f.thread_key <=> h.thread_key
    AND CASE WHEN l.slot IS NULL
      THEN (f.ready_at IS NULL) = (o.thread_key IS NOT NULL)
        AND (h.pinned = 1 OR f.id = (SELECT m.id ${membersOf} ${inOrder} LIMIT 1))
      ELSE f.ready_at IS NULL AND f.id = l.task_id END
    AND CASE WHEN h.size <= ${countedMembers}
      THEN h.size = (SELECT COUNT(*) ${membersOf})
      ELSE (SELECT m.id ${membersOf} ${inOrder} LIMIT 1 OFFSET ${countedMembers}) IS NOT NULL END)`;
/** Checks that each lease belongs to a live task, and has the right lease key for that task. */
const selectLeasePage = `
  SELECT l.slot, t.id IS NULL OR l.slot <> ${ownKey} AS is_inconsistent
  FROM leases l FORCE INDEX (PRIMARY) LEFT JOIN tasks t FORCE INDEX (PRIMARY) ON t.id = l.task_id
  WHERE l.slot > ? ORDER BY l.slot LIMIT ?`;
/**
 * Checks each task. A task without a thread must be either eligible or leased. For a task with a thread, the thread's
 * row must exist. If that task is eligible, it must be the thread's front task, and the thread must have no lease.
 */
const taskPage = `
  SELECT t.id, t.thread_key, t.ready_priority, t.ready_at, CASE WHEN t.thread_key IS NULL
    THEN (t.ready_at IS NULL) = (l.slot IS NULL)
    ELSE h.thread_key IS NULL OR (t.ready_at IS NOT NULL AND (l.slot IS NOT NULL OR h.front_task_id <> t.id))
    END AS is_inconsistent`;
const withThreadAndLease = `
  LEFT JOIN threads h FORCE INDEX (PRIMARY) ON h.thread_key = t.thread_key
  LEFT JOIN leases l FORCE INDEX (PRIMARY) ON l.slot = ${ownKey}`;
const selectTaskPage = `
  ${taskPage}, t.queue_id, IF(${isOutsideItsLane}, t.lane, NULL) AS wrong_lane
  FROM tasks t FORCE INDEX (PRIMARY) ${withThreadAndLease} WHERE t.id > ? ORDER BY t.id LIMIT ?`;
const selectReadyPage = `
  ${taskPage} FROM (SELECT id ${fromReadyAfter} LIMIT ?) r
  STRAIGHT_JOIN tasks t FORCE INDEX (PRIMARY) ON t.id = r.id ${withThreadAndLease}`;

interface TaskRow {
  id: string;
  thread_key: Buffer | null;
  is_inconsistent: number | string | null;
}

const isInconsistent = (row: { is_inconsistent: number | string | null }): boolean =>
  Number(row.is_inconsistent) === 1;

const inconsistentTasks = (rows: readonly TaskRow[]): InconsistentRow[] =>
  rows.filter(isInconsistent).map(({ id, thread_key }) => ({
    leaseKey: leaseKeyOf(id, hexOrNull(thread_key)),
    taskId: id,
  }));

/** Checks the page of threads after `afterKey`. The page is shortened if its threads have many members to count. */
export const findInconsistentThreads = async (
  sql: Sql,
  afterKey: string,
  limit: number,
): Promise<InconsistencyPage<string>> => {
  const after = Buffer.from(afterKey, 'hex');
  const sizes = await sql.rows<{ thread_key: Buffer; size: number }>(selectThreadSizes, [after, limit]);
  const pageLength = countWithin(sizes, countedMembersPerPage, ({ size }) => Math.min(size, countedMembers));
  const last = sizes[pageLength - 1];
  if (last === undefined) return { found: [], next: null };
  const rows = await sql.rows<{ thread_key: Buffer }>(selectInconsistentThreads, [after, last.thread_key]);
  return {
    found: rows.map(({ thread_key }) => ({ leaseKey: thread_key.toString('hex'), taskId: null })),
    next: pageLength === sizes.length && sizes.length < limit ? null : last.thread_key.toString('hex'),
  };
};

/** Checks the page of leases after `afterKey`. */
export const findInconsistentLeases = async (
  sql: Sql,
  afterKey: string,
  limit: number,
): Promise<InconsistencyPage<string>> => {
  const rows = await sql.rows<{ slot: Buffer; is_inconsistent: number | string | null }>(selectLeasePage, [
    Buffer.from(afterKey, 'hex'),
    limit,
  ]);
  return {
    found: rows.filter(isInconsistent).map(({ slot }) => ({ leaseKey: slot.toString('hex'), taskId: null })),
    next: rows.length < limit ? null : (rows.at(-1)?.slot.toString('hex') ?? null),
  };
};

/** Checks the page of live tasks after `afterId`. */
export const findInconsistentTasks = async (
  sql: Sql,
  afterId: string,
  limit: number,
): Promise<InconsistencyPage<string>> => {
  const rows = await sql.rows<TaskRow & { queue_id: number; wrong_lane: Buffer | null }>(selectTaskPage, [
    afterId,
    limit,
  ]);
  const lanes = rows.flatMap(({ queue_id: queueId, wrong_lane: lane }) =>
    lane === null ? [] : [{ queueId, limitKey: lane.toString('utf8') }],
  );
  const wrongLanes = [...new Map(lanes.map((lane) => [`${lane.queueId} ${lane.limitKey}`, lane])).values()];
  return {
    found: inconsistentTasks(rows),
    wrongLanes,
    next: rows.length < limit ? null : (rows.at(-1)?.id ?? null),
  };
};

/** Checks one page of a queue's ready tasks, in the order of the ready index. */
export const findInconsistentReady = async (
  sql: Sql,
  step: ReadyStep,
): Promise<InconsistencyPage<ReadyPosition>> => {
  const rows = await sql.rows<TaskRow & PositionRow>(selectReadyPage, stepValues(step));
  const last = rows.map(positionOf).sort(comparePositions)[step.entries - 1];
  return { found: inconsistentTasks(rows), next: last ?? null };
};

/** The earliest member of a thread, with the values needed to rebuild the thread's row. */
export interface FirstMember {
  readonly id: string;
  readonly threadId: string;
  readonly queueId: number;
}

const members = 'FROM tasks m FORCE INDEX (tasks_line) WHERE m.thread_key = ?';
const selectFirstMember = `SELECT m.id, m.thread_id, m.queue_id ${members} ${inOrder} LIMIT 1`;
const selectEligibleMembers = `
  SELECT t.id FROM (SELECT m.id ${members} ${inOrder} LIMIT ${countedMembers}) j
  STRAIGHT_JOIN tasks t FORCE INDEX (PRIMARY) ON t.id = j.id WHERE t.ready_at IS NOT NULL`;
const countSomeMembers = `SELECT COUNT(*) AS count FROM (SELECT m.id ${members} LIMIT ${countedMembers + 1}) j`;
const countMembers = `SELECT COUNT(*) AS count ${members}`;

const parameterOf = (threadKey: string): [Buffer] => [Buffer.from(threadKey, 'hex')];

/** The earliest member of a thread, or null. */
export const readFirstMember = async (sql: Sql, threadKey: string): Promise<FirstMember | null> => {
  const [row] = await sql.rows<{ id: string; thread_id: Buffer | null; queue_id: number }>(
    selectFirstMember,
    parameterOf(threadKey),
  );
  return row === undefined
    ? null
    : { id: row.id, threadId: row.thread_id?.toString('utf8') ?? '', queueId: row.queue_id };
};

/** Returns the ids of a thread's eligible members. Only the first 1,000 members are checked. */
export const readEligibleMembers = async (sql: Sql, threadKey: string): Promise<string[]> =>
  (await sql.rows<{ id: string }>(selectEligibleMembers, parameterOf(threadKey))).map(({ id }) => id);

const count = async (sql: Sql, statement: string, threadKey: string): Promise<number> => {
  const [row] = await sql.rows<{ count: number | string }>(statement, parameterOf(threadKey));
  return Number(row?.count ?? 0);
};

/** Counts a thread's members. If both the count and `recordedSize` exceed 1,000, stops and returns `recordedSize`. */
export const readSize = async (sql: Sql, threadKey: string, recordedSize: number): Promise<number> => {
  const atLeast = await count(sql, countSomeMembers, threadKey);
  if (atLeast <= countedMembers) return atLeast;
  return recordedSize > countedMembers ? recordedSize : await count(sql, countMembers, threadKey);
};
