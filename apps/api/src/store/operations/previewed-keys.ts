import { actionTraits, limits, type OperationPreview, type OperationSubject } from '@spool/contracts';
import type { Sql } from '../../database/pipelined-session.js';
import { textOrNull } from '../sql/column-values.js';
import { type TaskTable, taskTables } from '../tasks/task-views.js';
import { type OperationSelection, subjectsOf } from './operation-subjects.js';

/** Each task costs a lookup, so a preview counts the keys of this many at most. */
const countedTasks = 10_000;

const tablesOf: Readonly<Partial<Record<OperationSubject, readonly TaskTable[]>>> = {
  task: taskTables,
  'dead task': ['dead_tasks'],
  'enqueued task': ['tasks'],
  'cancelled task': ['finished_tasks'],
};

/** Counts the tasks that an operation would change by their limit keys. Undefined for an action on threads. */
export const countKeysTouched = async (
  sql: Sql,
  selection: OperationSelection,
): Promise<OperationPreview['limitKeys']> => {
  const tables = tablesOf[actionTraits[selection.action].subject];
  if (tables === undefined) return undefined;
  const { table, parameters, isExcluded } = subjectsOf({ ...selection, rowsPerTable: countedTasks + 1 });
  const lookups = tables.map(
    (name) => `(SELECT k.limit_key FROM ${name} k FORCE INDEX (PRIMARY) WHERE k.id = c.id)`,
  );
  const rows = await sql.rows<{ limit_key: Buffer | null; count: string | number }>(
    `SELECT COALESCE(${lookups.join(', ')}) AS limit_key, COUNT(*) AS count
     FROM (SELECT t.id FROM ${table} WHERE NOT ${isExcluded} LIMIT ${countedTasks + 1}) c
     GROUP BY 1 ORDER BY 2 DESC, 1`,
    parameters,
  );
  const counts = rows.map((row) => ({ limitKey: textOrNull(row.limit_key), count: Number(row.count) }));
  const keys = counts.flatMap(({ limitKey, count }) => (limitKey === null ? [] : { limitKey, count }));
  return {
    count: keys.length,
    withoutKey: counts.find(({ limitKey }) => limitKey === null)?.count ?? 0,
    largest: keys.slice(0, limits.filterValues),
    isAtLeast: counts.reduce((sum, { count }) => sum + count, 0) > countedTasks,
  };
};
