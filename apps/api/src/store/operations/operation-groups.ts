/**
 * Stores the error groups of a bulk restart with `canaryPerGroup`, and each group's canary tasks: the few tasks that
 * are restarted first, as a trial. Both are stored in `operation_counts` under their own `kind` values.
 * Lock the operation before changing these rows.
 */
import type { OperationOutcome } from '@spool/contracts';
import type { CanaryGroup, CanaryTask, PendingRestart } from '@spool/thread-engine';
import type { Sql } from '../../database/pipelined-session.js';
import { type LatestRestart, readLatestRestarts } from './latest-restarts.js';
import { countKind, noGroup, outcomeNumber } from './operation-tasks.js';
import { namesByNumber } from '../sql/column-values.js';

const rowKind = {
  /**
   * One row per error group. `count` is the number of its canary tasks that belong to earlier trials. `sample_id` is
   * the position of the group's last task in the operation.
   */
  group: 30,
  /**
   * One row per canary task. `slot` is its index in the group, and `sample_id` is its position in the operation.
   * `count` is 1 if the task is from an earlier trial and is being retried in the current trial.
   */
  canary: 31,
  /** Marks a group that is restarted regardless of its canary results. */
  forced: 32,
} as const;

export interface StoredCanary extends CanaryTask {
  readonly id: string;
  /**
   * The new id that the task got when it was restarted. If the task was retried in a later canary trial, this is the id
   * from its latest restart.
   */
  readonly newId: string | null;
  /** The task's current id in the DLQ, or null if the task is not dead. */
  readonly deadId: string | null;
}

export interface StoredGroup extends CanaryGroup<StoredCanary> {
  readonly queue: string;
  readonly sampleTaskId: string;
}

export interface PendingPlace extends PendingRestart {
  readonly place: number;
}

const groupOfTask = `COALESCE(o.error_group, UNHEX('${noGroup}'))`;
/** The limit key of the restarted task `o`, in hexadecimal. It is null once Spool no longer keeps the task. */
export const keyOfRestarted = `HEX(COALESCE(
  (SELECT t.limit_key FROM tasks t FORCE INDEX (PRIMARY) WHERE t.id = o.new_id),
  (SELECT f.limit_key FROM finished_tasks f FORCE INDEX (PRIMARY) WHERE f.id = o.task_id)))`;
const intoCounts = 'INTO operation_counts (operation_id, kind, error_group, slot, count, sample_id)';
const insertGroups = `
  INSERT /* scan: every task of the operation */ ${intoCounts}
  SELECT ?, ${rowKind.group}, g.error_group, 0, 0, MAX(g.place)
  FROM (SELECT ${groupOfTask} AS error_group, o.place FROM operation_tasks o WHERE o.operation_id = ?) g
  GROUP BY g.error_group`;
const upsertRows = `INSERT ${intoCounts} VALUES ? ON DUPLICATE KEY UPDATE count = VALUES(count)`;
const selectRows = `
  SELECT /* scan: the groups of the operation */ c.kind, LOWER(HEX(c.error_group)) AS \`group\`, c.count, o.task_id, o.new_id,
    o.outcome, LOWER(HEX(o.thread_key)) AS thread_key, ${keyOfRestarted} AS limit_key, n.name AS queue
  FROM operation_counts c FORCE INDEX (PRIMARY)
  LEFT JOIN operation_tasks o FORCE INDEX (PRIMARY) ON o.operation_id = c.operation_id AND o.place = c.sample_id
  LEFT JOIN operation_queues n FORCE INDEX (PRIMARY) ON n.operation_id = c.operation_id AND n.queue_id = o.queue_id
  WHERE c.operation_id = ? AND c.kind BETWEEN ${rowKind.group} AND ${rowKind.forced} AND (o.place IS NOT NULL OR c.kind = ${rowKind.forced})
  ORDER BY c.kind, c.error_group, c.slot`;
const selectPending = `
  SELECT o.place, LOWER(HEX(${groupOfTask})) AS \`group\`, LOWER(HEX(o.thread_key)) AS threadKey,
    CASE WHEN h.dead_task_id = o.task_id THEN 'own' WHEN h.thread_key IS NOT NULL THEN 'other' END AS hold
  FROM operation_tasks o FORCE INDEX (operation_tasks_by_outcome)
  LEFT JOIN thread_holds h FORCE INDEX (PRIMARY) ON h.thread_key = o.thread_key
  WHERE o.operation_id = ? AND o.outcome = ${outcomeNumber.pending} AND o.place > ? ORDER BY o.outcome, o.place LIMIT ?`;
/**
 * Counts an operation's tasks by error group and outcome. If other rules of grouping assigned a task's group, the group
 * may be recomputed when the task dies again. A canary task must still count for the group that it tested, so the part
 * after UNION ALL adds 1 to that group and subtracts 1 from the task's current group.
 */
const countOutcomes = `
  SELECT /* scan: every task of the operation */ LOWER(HEX(g.error_group)) AS \`group\`, g.outcome, SUM(g.count) AS count FROM (
    SELECT ${groupOfTask} AS error_group, o.outcome, COUNT(*) AS count FROM operation_tasks o
    WHERE o.operation_id = ? GROUP BY o.error_group, o.outcome
    UNION ALL SELECT IF(s.step = 1, c.error_group, ${groupOfTask}), o.outcome, s.step
    FROM operation_counts c FORCE INDEX (PRIMARY)
    STRAIGHT_JOIN operation_tasks o FORCE INDEX (PRIMARY) ON o.operation_id = c.operation_id AND o.place = c.sample_id
    CROSS JOIN (SELECT 1 AS step UNION ALL SELECT -1) s
    WHERE c.operation_id = ? AND c.kind = ${rowKind.canary}) g
  GROUP BY g.error_group, g.outcome`;

const outcomeByNumber = namesByNumber(outcomeNumber);

/** Stores one row for each error group among a new operation's tasks. Returns the number of groups. */
export const insertOperationGroups = async (sql: Sql, operationId: string): Promise<number> =>
  (await sql.change(insertGroups, [operationId, operationId])).affectedRows;

interface Row {
  readonly kind: number;
  readonly group: string;
  readonly count: number;
  readonly task_id: string;
  readonly new_id: string | null;
  readonly outcome: number;
  readonly thread_key: string | null;
  readonly limit_key: string | null;
  readonly queue: string;
}

const restartStates: Partial<Record<LatestRestart['state'], CanaryTask['restart']>> = {
  restarting: 'running',
  live: 'running',
  completed: 'completed',
};

const canaryOf = (row: Row, latest: LatestRestart | undefined): StoredCanary => ({
  id: row.task_id,
  newId: row.count === 1 ? (latest?.id ?? row.new_id) : row.new_id,
  threadKey: row.thread_key,
  limitKey: row.limit_key,
  // The cast is safe, because only restarted tasks are stored as canary tasks.
  outcome: outcomeByNumber.get(row.outcome) as CanaryTask['outcome'],
  isDead: latest?.state === 'dead',
  deadId: latest?.state === 'dead' ? latest.id : null,
  restart: latest && restartStates[latest.state],
  isRetried: row.count === 1,
});

export const readOperationGroups = async (sql: Sql, operationId: string): Promise<StoredGroup[]> => {
  const groups = new Map<string, StoredGroup & { canaries: StoredCanary[]; isForced: boolean }>();
  const rows = await sql.rows<Row>(selectRows, [operationId]);
  const died = rows.filter(
    ({ kind, outcome }) => kind === rowKind.canary && outcome === outcomeNumber.failed_again,
  );
  const latest = await readLatestRestarts(
    sql,
    died.flatMap(({ new_id }) => new_id ?? []),
  );
  for (const row of rows) {
    const { kind, group, queue, count: superseded, task_id: sampleTaskId } = row;
    const known = groups.get(group);
    if (kind === rowKind.group)
      groups.set(group, { group, queue, sampleTaskId, superseded, canaries: [], isForced: false });
    else if (kind === rowKind.canary) known?.canaries.push(canaryOf(row, latest.get(row.new_id ?? '')));
    else if (known !== undefined) known.isForced = true;
  }
  return [...groups.values()];
};

/** Lists an operation's pending tasks after the position `afterPlace`, in processing order. */
export const readPendingPlaces = (
  sql: Sql,
  operationId: string,
  afterPlace: number,
  limit: number,
): Promise<PendingPlace[]> => sql.rows<PendingPlace>(selectPending, [operationId, afterPlace, limit]);

/** Counts an operation's tasks, and returns a function that gives the count for a group and an outcome. */
export const countGroupOutcomes = async (
  sql: Sql,
  operationId: string,
): Promise<(group: string, outcome: OperationOutcome) => number> => {
  const rows = await sql.rows<{ group: string; outcome: number; count: string | number }>(countOutcomes, [
    operationId,
    operationId,
  ]);
  const counts = new Map(rows.map(({ group, outcome, count }) => [`${group} ${outcome}`, Number(count)]));
  return (group, outcome) => counts.get(`${group} ${outcomeNumber[outcome]}`) ?? 0;
};

/** Records restarted tasks as canary tasks for their error groups. */
export const storeCanaries = (
  sql: Sql,
  operationId: string,
  groups: readonly StoredGroup[],
  tasks: readonly PendingPlace[],
): void => {
  const rows = groups.flatMap(({ group, canaries }) =>
    tasks
      .filter((task) => task.group === group)
      .map(({ place }, index) => [
        operationId,
        rowKind.canary,
        Buffer.from(group, 'hex'),
        canaries.length + index,
        0,
        place,
      ]),
  );
  if (rows.length > 0) sql.defer(upsertRows, [rows]);
};

/**
 * Stores an operator's decision about an error group: either to restart its tasks regardless of the canary results, or
 * to run a new canary trial.
 */
export const storeOperationGroup = (sql: Sql, operationId: string, group: StoredGroup): void => {
  const kind = group.isForced ? rowKind.forced : rowKind.group;
  const key = Buffer.from(group.group, 'hex');
  // The canary rows already exist, so the upsert changes only `count` and ignores the 0 for `sample_id`.
  const canaries = group.canaries.map(({ isRetried }, slot) => [
    operationId,
    rowKind.canary,
    key,
    slot,
    isRetried === true ? 1 : 0,
    0,
  ]);
  sql.defer(upsertRows, [[[operationId, kind, key, 0, group.superseded, 0], ...canaries]]);
};

/**
 * Stores how many of the operation's restarted tasks have ended so far. It is called when no more tasks can be
 * restarted for now. The operation then waits for this number to change before it looks again.
 */
export const storeEndsSeen = (sql: Sql, operationId: string, ends: number): void => {
  sql.defer(upsertRows, [[[operationId, countKind.endsSeen, Buffer.from(noGroup, 'hex'), 0, ends, 0]]]);
};
