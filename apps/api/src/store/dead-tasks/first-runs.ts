/** Finds the order in which tasks first ran. Restarts and retries put tasks back in that order (R29). */
import { compareTaskIds } from '@spool/thread-engine';
import type { Sql } from '../../database/pipelined-session.js';
import { idValues } from '../sql/key-lists.js';
import type { Prepared } from '../sql/statements.js';

const firstAttemptOf = (taskId: string): string =>
  `(SELECT fa.token FROM failed_attempts fa FORCE INDEX (PRIMARY) WHERE fa.task_id = ${taskId} AND fa.attempt = 1)`;

/**
 * SQL for the lease token of a task's first run. Tokens only grow, so they give the order of runs. The result is NULL
 * if the task has never failed and is not a restart.
 *
 * A restart uses the `first_token` of the task that it was restarted from (`fr`).
 */
export const firstTokenOf = (task: string): string => `COALESCE(
  (SELECT fr.first_token FROM finished_tasks fr FORCE INDEX (PRIMARY) WHERE fr.id = ${task}.restarted_from),
  ${firstAttemptOf(`${task}.id`)})`;

/**
 * Like {@link firstTokenOf}, for a dead task `t`. A task that died without running has no token, so it borrows one. It
 * takes the smallest token among the later dead tasks (by id) of its thread, and so sorts before those tasks.
 *
 * The subquery starts from `failed_attempts`, to avoid scanning what may be thousands of tasks that expired without
 * running. Adding 0 to the id keeps OceanBase from deriving a range of `dead_tasks`, and reading it for every task.
 */
const firstTokenOfDead = `COALESCE(${firstTokenOf('t')}, (
  SELECT MIN(${firstTokenOf('fo')}) FROM failed_attempts fx FORCE INDEX (failed_attempts_by_thread)
  STRAIGHT_JOIN dead_tasks fo FORCE INDEX (PRIMARY) ON fo.id = fx.task_id
  WHERE fx.thread_key = t.thread_key AND fx.attempt = 1 AND fx.task_id + 0 > t.id))`;

/** Sorts the rows of this alias by their `first_token`, as the engine's `compareFirstRuns` does. */
export const byFirstRun = (rows: string): string =>
  `${rows}.first_token IS NULL, ${rows}.first_token, ${rows}.id`;

/** The columns of a dead task `t` that {@link withFirstTokens} needs. */
export const firstRunColumns = 't.id, t.thread_key, t.restarted_from, t.attempt';

/**
 * The threshold above which {@link withFirstTokens} uses window functions instead of one subquery per task. It does so
 * if a thread has more than this many failed attempts, and more than this many tasks that never ran.
 */
const fewInThread = 10;

const scan = '/* scan: the selected dead tasks, and the attempts of their threads */';

const hasCrowdedThread = async (sql: Sql, [select, parameters]: Prepared): Promise<boolean> => {
  const statement = `
    SELECT ${scan} 1 FROM (
      SELECT t.thread_key FROM (${select}) t WHERE t.attempt = 0 GROUP BY t.thread_key HAVING COUNT(*) > ${fewInThread}) k
    WHERE (SELECT COUNT(*) FROM failed_attempts fx FORCE INDEX (failed_attempts_by_thread)
      WHERE fx.thread_key = k.thread_key) > ${fewInThread} LIMIT 1`;
  return (await sql.rows(statement, parameters)).length > 0;
};

/**
 * A dead task that never ran has no lease token to sort by, so it borrows one from a "lender": a dead task of its
 * thread that did run. This FROM clause finds the possible lenders, as `fo`, for the tasks in `select`.
 */
const fromLenders = (select: string): string => `
  FROM (SELECT DISTINCT t.thread_key FROM (${select}) t WHERE ${firstTokenOf('t')} IS NULL) k
  STRAIGHT_JOIN failed_attempts fx FORCE INDEX (failed_attempts_by_thread) ON fx.thread_key = k.thread_key
  STRAIGHT_JOIN dead_tasks fo FORCE INDEX (PRIMARY) ON fo.id = fx.task_id WHERE fx.attempt = 1`;

/**
 * Finds the lenders (see {@link fromLenders}) that ran out of order: a task of the same thread with a higher id ran
 * before them. Once these are excluded, tokens ascend with ids, so a task that never ran can simply borrow the token of
 * the next lender by id.
 *
 * This is not done in SQL, because MariaDB recomputes MIN over a window for every row.
 */
const findOvertaken = async (sql: Sql, [select, parameters]: Prepared): Promise<string[]> => {
  const lenders = await sql.rows<{ id: string; thread: string; token: string }>(
    `SELECT ${scan} fo.id, HEX(k.thread_key) AS thread, ${firstTokenOf('fo')} AS token ${fromLenders(select)}
     ORDER BY fo.id DESC`,
    parameters,
  );
  const smallest = new Map<string, string>();
  const overtaken: string[] = [];
  for (const { id, thread, token } of lenders) {
    if (compareTaskIds(token, smallest.get(thread) ?? token) > 0) overtaken.push(id);
    else smallest.set(thread, token);
  }
  return overtaken;
};

const columnsOf = (alias: string, others: readonly string[]): string =>
  ['id', 'thread_key', ...others].map((column) => `${alias}.${column}`).join(', ');

const searchedByEach = ([select, parameters]: Prepared, others: readonly string[]): Prepared => [
  `SELECT ${columnsOf('t', others)}, ${firstTokenOfDead} AS first_token FROM (${select}) t`,
  parameters,
];

/**
 * Wraps a query for dead tasks to add each task's `first_token`. The query must select {@link firstRunColumns}. The
 * result has `id`, `thread_key`, the columns in `others` and `first_token`. The cost grows with the sum of tasks and
 * attempts, not with their product.
 */
export const withFirstTokens = async (
  sql: Sql,
  dead: Prepared,
  others: readonly string[],
): Promise<Prepared> => {
  if (!(await hasCrowdedThread(sql, dead))) return searchedByEach(dead, others);
  const [select, parameters] = dead;
  // An empty IN list is invalid SQL, so add the id 0, which no task has.
  const overtaken = idValues(['0', ...(await findOvertaken(sql, dead))]);
  // Tasks that never ran borrow a token from a task that did. Each thread is read in descending order of id. Every row
  // with a token to lend (`lent`) starts a new `stretch`, and the other rows of that stretch borrow its token.
  //
  // Adding 0 to `fo.id` stops the planner from turning NOT IN into index ranges, which would scan the whole table.
  return [
    `SELECT ${scan} ${columnsOf('w', others)}, COALESCE(w.own, CAST(w.borrowed AS SIGNED)) AS first_token FROM (
       SELECT s.*, SUM(s.lent) OVER (PARTITION BY s.thread_key, s.stretch ORDER BY s.lent DESC ROWS UNBOUNDED PRECEDING) AS borrowed FROM (
         SELECT u.*, COUNT(u.lent) OVER (PARTITION BY u.thread_key ORDER BY u.id DESC ROWS UNBOUNDED PRECEDING) AS stretch FROM (
           SELECT ${columnsOf('t', others)}, ${firstTokenOf('t')} AS own, NULL AS lent FROM (${select}) t
           UNION ALL SELECT fo.id, k.thread_key, ${'NULL, '.repeat(others.length)}NULL, ${firstTokenOf('fo')}
           ${fromLenders(select)} AND fo.id + 0 NOT IN (?)) u) s) w
     WHERE w.lent IS NULL`,
    [...parameters, ...parameters, overtaken],
  ];
};

const selectById = `SELECT ${firstRunColumns} FROM dead_tasks t FORCE INDEX (PRIMARY) WHERE t.id IN (?)`;

/**
 * Returns a map from dead task id to the lease token of the task's first run. No lock is needed, because that token
 * does not change.
 */
export const readFirstTokens = async (
  sql: Sql,
  ids: readonly string[],
): Promise<Map<string, string | null>> => {
  if (ids.length === 0) return new Map();
  const dead: Prepared = [selectById, [idValues(ids)]];
  const statement =
    ids.length > fewInThread ? await withFirstTokens(sql, dead, []) : searchedByEach(dead, []);
  const rows = await sql.rows<{ id: string; first_token: string | null }>(...statement);
  return new Map(rows.map((row) => [row.id, row.first_token]));
};
