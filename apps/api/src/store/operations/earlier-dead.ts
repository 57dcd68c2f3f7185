/**
 * Finds the dead tasks that a bulk restart or retry would overtake. A dead task is overtaken if the operation leaves it
 * dead, but runs a task of the same thread that originally ran after it.
 */
import { limits, type OperationPreview } from '@spool/contracts';
import type { Sql } from '../../database/pipelined-session.js';
import { deadTaskSearch, isOutdated } from '../dead-tasks/dead-task-search.js';
import { byFirstRun, firstRunColumns, withFirstTokens } from '../dead-tasks/first-runs.js';
import { type OperationSelection, subjectsOf } from './operation-subjects.js';
import { isDeadTaskTaken } from './pending-operations.js';
import { keyList, keyTable } from '../sql/key-lists.js';
import type { Prepared } from '../sql/statements.js';

const threadsInSample = 10;

const joinDead =
  'STRAIGHT_JOIN dead_tasks t FORCE INDEX (dead_tasks_by_thread) ON t.thread_key = k.thread_key';

/** The dead tasks that can be overtaken. A superseded task is meant to stay dead, unless the request names it. */
const inCoveredQueues = ({ coveredQueueIds, ids = [] }: OperationSelection) => {
  const { condition, parameters } = deadTaskSearch({
    queueIds: coveredQueueIds,
    threadKeys: null,
    before: null,
  });
  return ids.length === 0
    ? { condition: `${condition} AND NOT ${isOutdated}`, parameters }
    : {
        condition: `${condition} AND (NOT ${isOutdated} OR t.id IN (?))`,
        parameters: [...parameters, ids.map(BigInt)],
      };
};

const readThreadKeys = async (sql: Sql, [select, values]: Prepared): Promise<string[]> => {
  const rows = await sql.rows<{ thread_key: Buffer }>(`${select} /* scan: until the limit */ LIMIT ?`, [
    ...values,
    limits.previewSplitThreads,
  ]);
  return rows.map((row) => row.thread_key.toString('hex'));
};

const selectOneBeyond =
  'SELECT /* scan: until the offset */ id FROM dead_tasks FORCE INDEX (dead_tasks_by_death) LIMIT 1 OFFSET ?';

/**
 * Finds the threads that the restart would split, by restarting some of their dead tasks but not all. Most threads are
 * restarted completely, so the caller saves reading their attempts.
 *
 * If most dead tasks are selected, one scan of the table is cheaper than a lookup per thread. The result can then also
 * include threads without any selected task.
 */
const findSplitThreads = async (
  sql: Sql,
  selection: OperationSelection,
  selected: number,
  isRestarted: string,
): Promise<string[]> => {
  const { index, condition, parameters } = deadTaskSearch({ ...selection, before: null });
  const covered = inCoveredQueues(selection);
  const staysDead = `${covered.condition} AND t.thread_key IS NOT NULL AND NOT (${isRestarted})`;
  const values = [...covered.parameters, ...parameters];
  if ((await sql.rows(selectOneBeyond, [2 * selected])).length === 0) {
    const select = `SELECT DISTINCT t.thread_key FROM dead_tasks t FORCE INDEX (PRIMARY) WHERE ${staysDead}`;
    const keys = await readThreadKeys(sql, [select, values]);
    if (keys.length < limits.previewSplitThreads) return keys;
  }
  return await readThreadKeys(sql, [
    `SELECT DISTINCT t.thread_key FROM (
       SELECT DISTINCT t.thread_key FROM dead_tasks t FORCE INDEX (${index}) WHERE ${condition}) k
     ${joinDead} WHERE ${staysDead}`,
    [...parameters, ...values],
  ]);
};

/**
 * Builds a query with one row per thread in which the restart overtakes a dead task. `id` is the thread's earliest task
 * that stays dead.
 */
const passedByRestart = async (
  sql: Sql,
  selection: OperationSelection,
  selected: number,
): Promise<Prepared> => {
  const { condition, parameters } = deadTaskSearch({ ...selection, before: null });
  const covered = inCoveredQueues(selection);
  const isRestarted = `(${condition} AND NOT ${isDeadTaskTaken}) IS TRUE`;
  const splitThreads = `SELECT UNHEX(j.hex) AS thread_key FROM ${keyTable} j`;
  const splitValues = [keyList(await findSplitThreads(sql, selection, selected, isRestarted))];
  const dead: Prepared = [
    `SELECT ${firstRunColumns}, ${isRestarted} AS is_restarted FROM (${splitThreads}) k ${joinDead} WHERE ${covered.condition}`,
    [...parameters, ...splitValues, ...covered.parameters],
  ];
  const [select, values] = await withFirstTokens(sql, dead, ['is_restarted']);
  return [
    `SELECT MIN(IF(p.place = 1, p.id, NULL)) AS id FROM (
       SELECT d.*, ROW_NUMBER() OVER (PARTITION BY d.thread_key ORDER BY d.is_restarted, ${byFirstRun('d')}) AS place
       FROM (${select}) d) p
     GROUP BY p.thread_key
     HAVING MIN(IF(p.is_restarted, NULL, p.first_token)) < MAX(IF(p.is_restarted, p.first_token, NULL))`,
    values,
  ];
};

/** Builds a query with one row per thread in which the retry overtakes a dead task. `id` is an overtaken task. */
const passedByRetry = async (sql: Sql, selection: OperationSelection): Promise<Prepared> => {
  const { table, parameters } = subjectsOf(selection);
  const covered = inCoveredQueues(selection);
  const dead: Prepared = [
    `SELECT ${firstRunColumns}, k.last_token
     FROM (SELECT t.thread_key, MAX(t.run_token) AS last_token FROM ${table} GROUP BY t.thread_key) k
     ${joinDead} WHERE ${covered.condition}`,
    [...parameters, ...covered.parameters],
  ];
  const [select, values] = await withFirstTokens(sql, dead, ['last_token']);
  return [
    `SELECT MIN(d.id) AS id FROM (${select}) d WHERE d.first_token < d.last_token GROUP BY d.thread_key`,
    values,
  ];
};

interface EarlierRow {
  id: string;
  name: string;
  type: Buffer | null;
  thread_id: Buffer;
  threads: string | number;
}

/**
 * Counts and samples the threads in which a restart or a retry would overtake a dead task. Returns undefined if there
 * are none, or if the operation has another action.
 */
export const findEarlierDead = async (
  sql: Sql,
  selection: OperationSelection,
  selected: number,
): Promise<OperationPreview['earlierDead']> => {
  const { action, queueIds } = selection;
  if (queueIds?.length === 0 || (action !== 'restart' && action !== 'retry-now')) return undefined;
  const [passed, parameters] =
    action === 'restart'
      ? await passedByRestart(sql, selection, selected)
      : await passedByRetry(sql, selection);
  const statement = `
    SELECT /* scan: every dead task of the selected threads */ t.id, q.name, t.type, t.thread_id, e.threads FROM (
      SELECT g.id, COUNT(*) OVER () AS threads FROM (${passed}) g ORDER BY g.id LIMIT ${threadsInSample}) e
    STRAIGHT_JOIN dead_tasks t FORCE INDEX (PRIMARY) ON t.id = e.id
    STRAIGHT_JOIN queues q FORCE INDEX (PRIMARY) ON q.id = t.queue_id ORDER BY t.id`;
  const rows = await sql.rows<EarlierRow>(statement, parameters);
  const sample = rows.map((row) => ({
    id: row.id,
    queue: row.name,
    ...(row.type !== null && { type: row.type.toString('utf8') }),
    threadId: row.thread_id.toString('utf8'),
  }));
  return rows[0] && { threadCount: Number(rows[0].threads), sample };
};
