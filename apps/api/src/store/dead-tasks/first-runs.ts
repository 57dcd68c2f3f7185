/** Finds when tasks first ran, which is the order in which they come back (R29). */
import { compareTaskIds } from '@spool/thread-engine';
import type { Sql } from '../../database/pipelined-session.js';
import { idValues } from '../sql/key-lists.js';
import type { Prepared } from '../sql/statements.js';

const firstAttemptOf = (taskId: string): string =>
  `(SELECT fa.token FROM failed_attempts fa FORCE INDEX (PRIMARY) WHERE fa.task_id = ${taskId} AND fa.attempt = 1)`;

/**
 * The lease token with which a task first ran. NULL if the task has not failed and is not a restart. A restart gets the
 * token from the record of the task that it restarts. Releases up to 0.2.0 store no token in that record, so the
 * attempts of two generations are looked up as well.
 */
export const firstTokenOf = (task: string): string => `COALESCE(
  (SELECT COALESCE(fr.first_token, ${firstAttemptOf('fr.restarted_from')}, ${firstAttemptOf('fr.id')})
   FROM finished_tasks fr FORCE INDEX (PRIMARY) WHERE fr.id = ${task}.restarted_from),
  ${firstAttemptOf(`${task}.id`)})`;

/**
 * Like {@link firstTokenOf}, for a dead task `t`. A task that never ran borrows the earliest first token among the dead
 * tasks of its thread with larger ids, and so goes before them. The search begins at the attempts, because thousands of
 * tasks may have expired without an attempt.
 */
const firstTokenOfDead = `COALESCE(${firstTokenOf('t')}, (
  SELECT MIN(${firstTokenOf('fo')}) FROM failed_attempts fx FORCE INDEX (failed_attempts_by_thread)
  STRAIGHT_JOIN dead_tasks fo FORCE INDEX (PRIMARY) ON fo.id = fx.task_id
  WHERE fx.thread_key = t.thread_key AND fx.attempt = 1 AND fx.task_id > t.id))`;

/** Sorts the rows of this alias by their `first_token`, as the engine's `compareFirstRuns` does. */
export const byFirstRun = (rows: string): string =>
  `${rows}.first_token IS NULL, ${rows}.first_token, ${rows}.id`;

/** The columns that {@link withFirstTokens} needs of a dead task `t`. */
export const firstRunColumns = 't.id, t.thread_key, t.restarted_from, t.attempt';

/**
 * Each task searches its thread's attempts itself, unless the thread has more than this many attempts and more than
 * this many tasks that never ran.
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

/** The lenders: dead tasks `fo` that ran, in threads where a selected task never ran and must borrow a token. */
const fromLenders = (select: string): string => `
  FROM (SELECT DISTINCT t.thread_key FROM (${select}) t WHERE ${firstTokenOf('t')} IS NULL) k
  STRAIGHT_JOIN failed_attempts fx FORCE INDEX (failed_attempts_by_thread) ON fx.thread_key = k.thread_key
  STRAIGHT_JOIN dead_tasks fo FORCE INDEX (PRIMARY) ON fo.id = fx.task_id WHERE fx.attempt = 1`;

/**
 * Finds the lenders that first ran after a lender with a larger id. Once these are left out, a task's next lender by id
 * has the smallest token. SQL cannot find them in one pass, because MariaDB computes MIN over a window anew for each
 * row.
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
 * Turns a select of dead tasks with {@link firstRunColumns} into a select of `id`, `thread_key`, the columns in
 * `others` and `first_token`. The work grows with the sum of tasks and attempts, and not with their product.
 */
export const withFirstTokens = async (
  sql: Sql,
  dead: Prepared,
  others: readonly string[],
): Promise<Prepared> => {
  if (!(await hasCrowdedThread(sql, dead))) return searchedByEach(dead, others);
  const [select, parameters] = dead;
  // SQL has no empty list, and no task has the id 0.
  const overtaken = idValues(['0', ...(await findOvertaken(sql, dead))]);
  // From the largest id down, each lender begins a stretch of its thread, and is the only lender in it.
  // The `+ 0` keeps the planner from reading the whole table as the ranges between the overtaken ids.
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

/** The first tokens of dead tasks by id, read without a lock: a task keeps its token for as long as it is dead. */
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
