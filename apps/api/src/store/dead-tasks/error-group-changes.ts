import { Column, Entity, PrimaryColumn } from 'typeorm';
import type { Sql } from '../../database/pipelined-session.js';
import { sqlTime } from '../../shared/time.js';
import { EntityRows, HexColumn, TimeColumn } from '../tasks/columns.js';
import type { DeletedTask } from '../retention/deleted-tasks.js';
import { idList, idTable, rowLists, rowTable } from '../sql/key-lists.js';
import { lockOldest } from '../sql/pruning.js';
import type { Prepared } from '../sql/statements.js';

/**
 * The kinds of change to the DLQ that `error_group_changes` records. A `return` puts a task back into the DLQ. It is
 * not a new death, so a resolved error group stays resolved. For `unquote`, see {@link isUnquote}.
 */
const steps = { death: 1, removal: -1, return: 2, unquote: 0 } as const;

/** A journal entry: a change to the DLQ that has not been applied to the error groups' counts yet. */
@Entity('error_group_changes')
export class GroupChange {
  @PrimaryColumn('bigint', { name: 'task_id' }) declare readonly taskId: string;
  @TimeColumn('died_at') declare readonly diedAtMs: number;
  @Column('tinyint') declare readonly step: number;
  @Column('smallint') declare readonly times: number;
  /** Null for a task that had no group yet. */
  @HexColumn('error_group') declare readonly group: string | null;
  @Column('int', { name: 'queue_id' }) declare readonly queueId: number;
  @HexColumn('thread_key') declare readonly threadKey: string | null;
}

/** How many deaths a change stands for. */
export const deathsOf = ({ step, times }: GroupChange): number => (step === steps.death ? times : 0);

/** The change's effect on the number of dead tasks. Negative for a removal. */
export const addedDeadOf = ({ step, times }: GroupChange): number =>
  step === steps.removal ? -times : times;

/**
 * Whether the change records the deletion of a restarted task. An error group with no dead tasks left may still quote
 * that task's error text, which must then be removed.
 */
export const isUnquote = ({ step }: GroupChange): boolean => step === steps.unquote;

const changeRows = new EntityRows(GroupChange);
/** Builds the INSERT that records one kind of change (`step`) for a list of dead tasks. */
const insertChanges = (step: number, lock: '' | 'FOR UPDATE'): string => `
  INSERT INTO error_group_changes (task_id, died_at, step, times, error_group, queue_id, thread_key)
  SELECT d.id, d.died_at, ${step}, 1, d.error_group, d.queue_id, d.thread_key
  FROM ${idTable} j STRAIGHT_JOIN dead_tasks d FORCE INDEX (PRIMARY) ON d.id = j.id ${lock}
  ON DUPLICATE KEY UPDATE times = times + 1`;
const noteDeathsById = insertChanges(steps.death, '');
const noteReturnsById = insertChanges(steps.return, '');
/** Locks the tasks, so that two transactions that remove the same task record one removal. */
const noteRemovalsById = insertChanges(steps.removal, 'FOR UPDATE');
/** Records the deletion of restarted tasks. These entries have no error group, because a restarted task has none. */
const insertUnquotes = `
  INSERT INTO error_group_changes (task_id, died_at, step, times, queue_id)
  SELECT j.id, NOW(3), ${steps.unquote}, 0, j.queue FROM ${rowTable({ id: 'BIGINT', queue: 'BIGINT' })} j
  ON DUPLICATE KEY UPDATE times = 0`;
export const fromGroupChanges = `FROM error_group_changes WHERE task_id > 0`;
const selectAny = `SELECT 1 ${fromGroupChanges} LIMIT 1`;
const lockFold = 'SELECT id FROM error_group_folds WHERE id = 1 FOR UPDATE';
const selectFirstKeys = `
  SELECT task_id, died_at, step FROM error_group_changes FORCE INDEX (PRIMARY)
  WHERE task_id > 0 ORDER BY task_id, died_at, step LIMIT ?`;
const changesByKey = `${rowTable({ id: 'BIGINT', died: 'DATETIME(3)', step: 'INT' })} j
  STRAIGHT_JOIN error_group_changes c FORCE INDEX (PRIMARY)
    ON c.task_id = j.id AND c.died_at = j.died AND c.step = j.step`;
const selectChanges = `SELECT ${changeRows.select('c')} FROM ${changesByKey}`;
const deleteChanges = `DELETE c FROM ${changesByKey}`;

/** Records deaths in the journal. Each death inserts its own row, so deaths do not wait for a shared row. */
export const noteDeaths = (sql: Sql, ids: readonly string[]): void => {
  sql.defer(noteDeathsById, [idList(ids)]);
};

/** Records tasks that were put back into the DLQ as they had been. */
export const noteReturns = (sql: Sql, ids: readonly string[]): void => {
  sql.defer(noteReturnsById, [idList(ids)]);
};

/** Locks dead tasks and records that they leave the DLQ. */
export const noteRemovals = (sql: Sql, ids: readonly string[]): void => {
  sql.defer(noteRemovalsById, [idList(ids)]);
};

/** Records that restarted tasks were deleted, so that their error texts get removed from the groups (R8). */
export const noteUnquotes = (sql: Sql, tasks: readonly DeletedTask[]): void => {
  for (const list of rowLists(tasks.map(({ id, queueId }) => ({ id, queue: queueId }))))
    sql.defer(insertUnquotes, [list]);
};

/** Whether the journal has changes that the groups do not count yet. */
export const hasGroupChanges = async (sql: Sql): Promise<boolean> => (await sql.rows(selectAny)).length > 0;

/** Takes the lock that lets only one transaction at a time apply the journal to the groups' counts. */
export const holdGroupFold = async (sql: Sql): Promise<void> => {
  await sql.rows(lockFold);
};

interface KeyRow {
  task_id: string;
  died_at: Date;
  step: number;
}

const byKeys = (rows: readonly KeyRow[]): Prepared => [
  selectChanges,
  [
    JSON.stringify(
      rows.map(({ task_id: id, died_at: diedAt, step }) => ({ id, died: sqlTime(diedAt.getTime()), step })),
    ),
  ],
];

/**
 * Removes up to `limit` entries from the journal and returns them. Skips entries that open transactions have locked.
 */
export const takeGroupChanges = async (sql: Sql, limit: number): Promise<GroupChange[]> => {
  const rows = await lockOldest<KeyRow, Record<string, unknown>>(sql, [selectFirstKeys, []], byKeys, limit);
  const changes = rows.map(changeRows.entityOf);
  const keys = changes.map(({ taskId, diedAtMs, step }) => ({ id: taskId, died: sqlTime(diedAtMs), step }));
  for (const list of rowLists(keys)) await sql.change(deleteChanges, [list]);
  return changes;
};
