import type { DeathHold, OperationPreview } from '@spool/contracts';
import type { Sql } from '../../database/pipelined-session.js';
import { deadTaskSearch } from '../dead-tasks/dead-task-search.js';
import { readDead } from '../dead-tasks/dead-tasks.js';
import type { OperationSelection } from '../operations/operation-subjects.js';
import { isDeadTaskTaken } from '../operations/pending-operations.js';
import { keyValues } from '../sql/key-lists.js';
import type { TaskRecord } from '../tasks/task-views.js';
import type { HoldRecord } from './thread-holds.js';

interface DeathHoldRow {
  dead_task_id: string;
  thread_id: Buffer;
  scope: string | null;
  waiting: number | string;
}

const columns = 'o.dead_task_id, o.thread_id, s.name AS scope, COALESCE(h.size, 0) AS waiting';
const joinThread = `
  LEFT JOIN threads h FORCE INDEX (PRIMARY) ON h.thread_key = o.thread_key
  LEFT JOIN queues s FORCE INDEX (PRIMARY) ON s.id = o.scope_queue_id`;
const selectByKey = `
  SELECT ${columns} FROM thread_holds o FORCE INDEX (PRIMARY) ${joinThread}
  WHERE o.thread_key IN (?) AND o.dead_task_id IS NOT NULL`;

const holdOf = (row: DeathHoldRow): DeathHold => ({
  threadId: row.thread_id.toString('utf8'),
  queue: row.scope,
  waiting: Number(row.waiting),
});

/** Returns a map from dead task id to the thread hold that the task's death caused. */
export const readDeathHolds = async (
  sql: Sql,
  tasks: readonly TaskRecord[],
): Promise<Map<string, DeathHold>> => {
  const keys = tasks.flatMap(({ state, threadKey }) => (state === 'DEAD' ? (threadKey ?? []) : []));
  const rows = keys.length === 0 ? [] : await sql.rows<DeathHoldRow>(selectByKey, [keyValues(keys)]);
  return new Map(rows.map((row) => [row.dead_task_id, holdOf(row)]));
};

const sampleSize = 10;

/** Counts and samples the threads that are on hold because a selected task died. Undefined if there are none. */
export const countHeldBySelected = async (
  sql: Sql,
  selection: OperationSelection,
): Promise<OperationPreview['heldThreads']> => {
  if (selection.queueIds?.length === 0) return undefined;
  const { condition, parameters } = deadTaskSearch({ ...selection, before: null });
  const rows = await sql.rows<DeathHoldRow & Record<'threads' | 'members', number | string>>(
    `SELECT /* scan: holds are few */ ${columns}, COUNT(*) OVER () AS threads, SUM(COALESCE(h.size, 0)) OVER () AS members
     FROM thread_holds o STRAIGHT_JOIN dead_tasks t FORCE INDEX (PRIMARY) ON t.id = o.dead_task_id ${joinThread}
     WHERE ${condition} AND NOT ${isDeadTaskTaken} ORDER BY waiting DESC, o.dead_task_id LIMIT ${sampleSize}`,
    parameters,
  );
  const [first] = rows;
  return first && { count: Number(first.threads), waiting: Number(first.members), sample: rows.map(holdOf) };
};

/** The ids of the tasks whose deaths caused these holds, and that have since left the DLQ. */
export const readGoneDeadTasks = async (
  sql: Sql,
  holds: readonly (HoldRecord | null)[],
): Promise<Set<string>> => {
  const ids = holds.flatMap((hold) => hold?.deadTaskId ?? []);
  const dead = await readDead(sql, ids);
  return new Set(ids.filter((id) => !dead.has(id)));
};
