import type { Database } from '../../database/database.js';
import type { Sql } from '../../database/pipelined-session.js';
import { isOutsideItsLane } from '../claim/lanes.js';
import { leaseKeyOfTask } from '../leases/leases.js';
import { failureNumber, outcomeNumber as outcome } from '../operations/operation-tasks.js';

/** Options for {@link checkConsistency}: which tasks should exist, and how to page through the tables. */
export interface ConsistencyCheckOptions {
  /** Every task id that the service has accepted, including the new ids of restarted and forwarded tasks. */
  readonly acceptedIds?: Iterable<string>;
  /** The accepted ids whose tasks were deleted, or are past their retention. */
  readonly deletedIds?: Iterable<string>;
  /** The approximate page size in rows. Defaults to 20,000. */
  readonly rowsAtOnce?: number;
  /** Called after each page, with a name for the rows being checked, such as "live tasks", and the page's row count. */
  readonly onPage?: (walk: string, rows: number) => void;
}

/**
 * Checks every row of an installation in one snapshot, without taking locks. Returns one sentence per inconsistency, up
 * to 20 of each kind. An empty list means that the data is consistent.
 */
export const checkConsistency = (
  database: Database,
  options: ConsistencyCheckOptions = {},
): Promise<readonly string[]> =>
  database.readSnapshot(async (sql) => [
    ...(await checkRows(sql, options)),
    ...(await findLostTasks(sql, options)),
  ]);

const sentencesPerCheck = 20;

const checkRows = async (sql: Sql, options: ConsistencyCheckOptions): Promise<string[]> => {
  const { rowsAtOnce = 20_000, onPage } = options;
  const found = new Map<string, string[]>();
  /**
   * Runs checks and adds their findings to `found`. They start together, so their statements share a network packet.
   */
  const runChecks = async (checks: readonly string[], page: Page | null): Promise<unknown> =>
    Promise.all(
      checks.map(async (check) => {
        const sentences = found.get(check) ?? [];
        const limit = sentencesPerCheck - sentences.length;
        if (limit > 0) found.set(check, [...sentences, ...(await runCheck(sql, check, page, limit))]);
      }),
    );
  for (const walk of walks) {
    let page = await findPage(sql, walk, walk.start, rowsAtOnce);
    while (page !== null) {
      await runChecks(walk.checks, page);
      onPage?.(walk.name, page.rows);
      page = await findPage(sql, walk, page.last, rowsAtOnce);
    }
  }
  await runChecks(sumChecks, null);
  // The checks of joins read the whole task tables, so an installation without joins skips them.
  if ((await sql.rows('SELECT 1 FROM joins LIMIT 1')).length > 0) await runChecks(joinChecks, null);
  return [...found.values()].flat();
};

/** One page of a table: the rows whose key is above `after`, up to and including `last`. */
interface Page {
  readonly after: string | Buffer;
  readonly last: string | Buffer;
  /**
   * The page's row count, capped at `rowsAtOnce`. The page can be larger, because it includes every row with the key
   * `last`.
   */
  readonly rows: number;
}

/** Finds the bounds of the next page, which has about `rowsAtOnce` rows. Returns null at the end of the table. */
export const findPage = async (
  sql: Sql,
  { table, key }: Walk,
  after: string | Buffer,
  rowsAtOnce: number,
): Promise<Page | null> => {
  const [page] = await sql.rows<{ last: string | Buffer | null; count: string }>(
    `SELECT MAX(page.place) AS last, COUNT(*) AS count
     FROM (SELECT w.${key} AS place FROM ${table} w WHERE w.${key} > ? ORDER BY w.${key} LIMIT ?) page`,
    [after, rowsAtOnce],
  );
  return page === undefined || page.last === null
    ? null
    : { after, last: page.last, rows: Number(page.count) };
};

/** Runs a check on one page, or on whole tables if `page` is null. Returns one sentence per inconsistency. */
export const runCheck = async (
  sql: Sql,
  check: string,
  page: Page | null,
  limit: number,
): Promise<string[]> => {
  const bounds = Array.from(check.matchAll(/\?/g), (_, index) =>
    index % 2 === 0 ? page?.after : page?.last,
  );
  const found = await sql.rows<{ sentence: Buffer | string }>(`${check} LIMIT ?`, [...bounds, limit]);
  return found.map(({ sentence }) => sentence.toString());
};

const idsAtOnce = 10_000;
const selectPlaces = `
  SELECT id, 'live' AS place FROM tasks WHERE id IN (?) UNION ALL
  SELECT id, 'dead' AS place FROM dead_tasks WHERE id IN (?) UNION ALL
  SELECT id, 'finished' AS place FROM finished_tasks WHERE id IN (?)`;

/** Checks that every accepted task is still stored, and that no deleted task is (R13). */
const findLostTasks = async (
  sql: Sql,
  { acceptedIds = [], deletedIds = [] }: ConsistencyCheckOptions,
): Promise<string[]> => {
  const deleted = new Set(deletedIds);
  const ids = [...new Set([...acceptedIds, ...deleted])];
  const places = new Map<string, string[]>(ids.map((id) => [id, []]));
  for (let from = 0; from < ids.length; from += idsAtOnce) {
    const some = ids.slice(from, from + idsAtOnce);
    const rows = await sql.rows<{ id: string; place: string }>(selectPlaces, [some, some, some]);
    for (const { id, place } of rows) places.get(id)?.push(place);
  }
  return [...places].flatMap(([id, found]) => {
    if (deleted.has(id))
      return found.length === 0 ? [] : [`Deleted, and yet ${found.join(' and ')}: task ${id}.`];
    return found.length === 0 ? [`Accepted, and nowhere to be found: task ${id}.`] : [];
  });
};

/* Each check is a statement that returns inconsistencies as sentences, in a column of that name. */

/** Restricts `column` to the current page. Each use adds two parameters to a check: the lower and upper bound. */
const withinPage = (column: string): string => `${column} > ? AND ${column} <= ?`;

/** The CONCAT arguments that name a thread by its key in a check's message. */
const thread = (column: string): string => `'thread ', HEX(${column})`;

/** The CONCAT arguments that name a task by its id in a check's message. */
const task = (column: string): string => `'task ', ${column}`;

/** The distinct ids of leased tasks. This is a derived table, because the servers index such a table for a join. */
const held = '(SELECT DISTINCT task_id FROM leases)';

/** The leased tasks of the page's threads. Leases are matched by task id, so a lease with a wrong key still counts. */
const holders = `(
  SELECT t.thread_key, t.id FROM ${held} l JOIN tasks t ON t.id = l.task_id WHERE ${withinPage('t.thread_key')})`;

const withoutPayload = (table: string): string =>
  `SELECT CONCAT('Without its payload: ', ${task('t.id')}, '.') AS sentence FROM ${table} t
   WHERE ${withinPage('t.id')} AND t.payload = '' AND NOT EXISTS (SELECT 1 FROM payloads p WHERE p.id = t.id)`;

const storesApartIn = (table: string): string =>
  `EXISTS (SELECT 1 FROM ${table} t WHERE t.id = p.id AND t.payload = '')`;
/** R8: no payload outlives its task, or stays beside a newer payload in the task's row. */
const payloadChecks: readonly string[] = [
  `SELECT CONCAT('A payload is left of ', ${task('p.id')}, '.') AS sentence FROM payloads p WHERE ${withinPage('p.id')}
   AND NOT ${storesApartIn('tasks')} AND NOT ${storesApartIn('dead_tasks')} AND NOT ${storesApartIn('finished_tasks')}`,
];

/** Checks for each lease, paged by lease key. */
const leaseChecks: readonly string[] = [
  // Every lease belongs to a live task. The lease key is the thread's key, or the task's own key if it has no thread.
  `SELECT CONCAT('The lease with token ', l.token, ' holds ', ${task('l.task_id')}, ', which is not live.') AS sentence
   FROM leases l WHERE ${withinPage('l.slot')} AND NOT EXISTS (SELECT 1 FROM tasks t WHERE t.id = l.task_id)`,
  `SELECT CONCAT('The lease of ', ${task('t.id')}, ' is in slot ', HEX(l.slot), ', which is not that of its thread or its own.')
     AS sentence
   FROM leases l JOIN tasks t ON t.id = l.task_id
   WHERE ${withinPage('l.slot')}
   AND l.slot <> ${leaseKeyOfTask('t')}`,
  `SELECT CONCAT('The lease of ', ${task('t.id')}, ' names queue ', l.queue_id, ', but the task is in queue ', t.queue_id, '.')
     AS sentence
   FROM leases l JOIN tasks t ON t.id = l.task_id WHERE ${withinPage('l.slot')} AND l.queue_id <> t.queue_id`,
  // L5: a lease has the same limit key as its task.
  `SELECT CONCAT('The lease counts for another limit key than that of ', ${task('t.id')}, '.') AS sentence
   FROM leases l JOIN tasks t ON t.id = l.task_id WHERE ${withinPage('l.slot')} AND NOT l.limit_key <=> t.limit_key`,
  // R11: a leased task has begun at least one attempt.
  `SELECT CONCAT('In progress without an attempt: ', ${task('t.id')}, '.') AS sentence
   FROM leases l JOIN tasks t ON t.id = l.task_id WHERE ${withinPage('l.slot')} AND t.attempt = 0`,
  // R1, R2: no member is eligible while one is in progress.
  `SELECT CONCAT('In progress, yet offered for dequeue: ', ${task('t.id')}, '.') AS sentence
   FROM leases l JOIN tasks t ON t.id = l.task_id WHERE ${withinPage('l.slot')} AND t.ready_at IS NOT NULL`,
  // If most tasks have no thread, MariaDB 11.8 would read all tasks for each lease.
  `SELECT CONCAT('Offered for dequeue behind ', ${task('h.id')}, ', which is in progress: ', ${task('t.id')}, '.') AS sentence
   FROM leases l JOIN tasks h ON h.id = l.task_id
   JOIN tasks t FORCE INDEX (tasks_line) ON t.thread_key = h.thread_key AND t.id <> h.id
   WHERE ${withinPage('l.slot')} AND t.ready_at IS NOT NULL`,
];

/** Checks across all leases: no task or thread may have more than one lease. */
const leaseSumChecks: readonly string[] = [
  `SELECT CONCAT('There are ', COUNT(*), ' leases for ', ${task('l.task_id')}, '.') AS sentence
   FROM leases l GROUP BY l.task_id HAVING COUNT(*) > 1`,
  // R1: at most one task of a thread is in progress.
  `SELECT CONCAT('There are ', COUNT(*), ' members of thread ', HEX(t.thread_key), ' in progress.') AS sentence
   FROM leases l JOIN tasks t ON t.id = l.task_id WHERE t.thread_key IS NOT NULL GROUP BY t.thread_key HAVING COUNT(*) > 1`,
];

/**
 * The tasks of the page's threads, numbered within each thread. Place 1 is the task that is pinned to the front, if
 * there is one, and otherwise the earliest task.
 */
const orderedMembers = `(
  SELECT t.id, t.thread_key, t.ready_at, o.thread_key IS NOT NULL AS is_held,
    ROW_NUMBER() OVER (PARTITION BY t.thread_key ORDER BY p.thread_key IS NULL, t.scheduled_at, t.id) AS place
  FROM tasks t LEFT JOIN thread_holds o ON o.thread_key = t.thread_key
  LEFT JOIN threads p ON p.thread_key = t.thread_key AND p.front_task_id = t.id AND p.pinned = 1
  WHERE ${withinPage('t.thread_key')})`;
/** The expected `front_task_id` of each thread: the running member, or else the member in place 1. */
const currentMembers = `(
  SELECT n.thread_key, COALESCE(MAX(CASE WHEN h.id IS NOT NULL THEN n.id END), MAX(CASE WHEN n.place = 1 THEN n.id END)) AS id
  FROM ${orderedMembers} n LEFT JOIN ${holders} h ON h.id = n.id GROUP BY n.thread_key)`;
const sizes = `(
  SELECT t.thread_key, COUNT(*) AS count FROM tasks t WHERE ${withinPage('t.thread_key')} GROUP BY t.thread_key)`;

/** Checks for each thread's members. They are paged by thread key, so a thread is never split across pages. */
const memberChecks: readonly string[] = [
  // R2: if no member is in progress, the head is the only eligible member.
  `SELECT CONCAT('Nobody runs in ', ${thread('n.thread_key')}, ', but its head, ', ${task('n.id')}, ', is not offered.') AS sentence
   FROM ${orderedMembers} n LEFT JOIN ${holders} h ON h.thread_key = n.thread_key
   WHERE n.place = 1 AND n.ready_at IS NULL AND h.id IS NULL AND NOT n.is_held`,
  `SELECT CONCAT('Offered for dequeue, but not the head of ', ${thread('n.thread_key')}, ': ', ${task('n.id')}, '.') AS sentence
   FROM ${orderedMembers} n WHERE n.place > 1 AND n.ready_at IS NOT NULL`,
  // R22: a held thread has no eligible task.
  `SELECT CONCAT('Offered for dequeue, but ', ${thread('t.thread_key')}, ' is held: ', ${task('t.id')}, '.') AS sentence
   FROM thread_holds o JOIN tasks t ON t.thread_key = o.thread_key
   WHERE ${withinPage('o.thread_key')} AND t.ready_at IS NOT NULL`,
  // R10: a thread with live tasks has a row in `threads`.
  `SELECT CONCAT('Without a row, but with members: ', ${thread('s.thread_key')}, '.') AS sentence
   FROM ${sizes} s WHERE NOT EXISTS (SELECT 1 FROM threads h WHERE h.thread_key = s.thread_key)`,
  // The next two joins have a fixed order, because OceanBase may otherwise compute the derived table once per thread.
  `SELECT CONCAT('The front of ', ${thread('h.thread_key')}, ' is ', ${task('f.id')}, ', but its row names ', h.front_task_id, '.')
     AS sentence
   FROM ${currentMembers} f STRAIGHT_JOIN threads h ON h.thread_key = f.thread_key WHERE f.id <> h.front_task_id`,
  `SELECT CONCAT('There are ', s.count, ' members of ', ${thread('h.thread_key')}, ', but its row says ', h.size, '.') AS sentence
   FROM ${sizes} s STRAIGHT_JOIN threads h ON h.thread_key = s.thread_key WHERE s.count <> h.size`,
];

/** Checks for each row of `threads`, paged by thread key. */
const threadChecks: readonly string[] = [
  // R10: a thread has a row only while it has live tasks.
  `SELECT CONCAT('Without a member: ', ${thread('h.thread_key')}, '.') AS sentence FROM threads h
   WHERE ${withinPage('h.thread_key')} AND NOT EXISTS (SELECT 1 FROM tasks t WHERE t.thread_key = h.thread_key)`,
  `SELECT CONCAT('A member is before the start of the line of ', ${thread('h.thread_key')}, '.') AS sentence FROM threads h
   WHERE ${withinPage('h.thread_key')} AND h.line_decisions = h.decisions
   AND EXISTS (SELECT 1 FROM tasks t WHERE t.thread_key = h.thread_key AND t.scheduled_at < h.line_start)`,
  // The key of a thread follows from its scope and id.
  `SELECT CONCAT('The key is not made from scope and id: ', ${thread('h.thread_key')}, '.') AS sentence FROM threads h
   WHERE ${withinPage('h.thread_key')}
   AND (SUBSTR(HEX(h.thread_key), 3) <> SUBSTR(UPPER(SHA2(CONCAT(h.scope_queue_id, CHAR(0), h.thread_id), 256)), 3, 30)
     OR ASCII(h.thread_key) < 128)`,
];

const covered = (alias: string): string =>
  `'task ', ${alias}.task_id, ' of operation ', ${alias}.operation_id`;

const restartedOnes = `${outcome.restarted}, ${outcome.passed}, ${outcome.failed_again}, ${outcome.removed}`;

/** Checks for each task that an operation covers, paged by operation id. */
const coveredTaskChecks: readonly string[] = [
  `SELECT CONCAT('Restarted and awaited, but not live: ', ${covered('c')}, '.') AS sentence FROM operation_tasks c
   WHERE ${withinPage('c.operation_id')} AND c.outcome = ${outcome.restarted}
   AND NOT EXISTS (SELECT 1 FROM tasks t WHERE t.id = c.new_id AND t.restarted_from = c.task_id)`,
  `SELECT CONCAT('Said to have ended, but its restart is live: ', ${covered('c')}, '.') AS sentence FROM operation_tasks c
   WHERE ${withinPage('c.operation_id')} AND c.outcome IN (${outcome.passed}, ${outcome.failed_again}, ${outcome.removed}, ${outcome.undone})
   AND NOT c.code <=> ${failureNumber.task_cancelled} AND EXISTS (SELECT 1 FROM tasks t WHERE t.id = c.new_id)`,
  `SELECT CONCAT('Said to have passed, but its restart is dead: ', ${covered('c')}, '.') AS sentence
   FROM operation_tasks c JOIN dead_tasks d ON d.id = c.new_id WHERE ${withinPage('c.operation_id')} AND c.outcome = ${outcome.passed}`,
  `SELECT CONCAT('Said to have failed again, but its restart completed: ', ${covered('c')}, '.') AS sentence
   FROM operation_tasks c JOIN finished_tasks f ON f.id = c.new_id AND f.state = 1
   WHERE ${withinPage('c.operation_id')} AND c.outcome = ${outcome.failed_again}`,
  `SELECT CONCAT('Restarted, and dead all the same: ', ${covered('c')}, '.') AS sentence
   FROM operation_tasks c JOIN dead_tasks d ON d.id = c.task_id WHERE ${withinPage('c.operation_id')} AND c.outcome IN (${restartedOnes})`,
  `SELECT CONCAT('Deleted, and dead all the same: ', ${covered('c')}, '.') AS sentence
   FROM operation_tasks c JOIN dead_tasks d ON d.id = c.task_id WHERE ${withinPage('c.operation_id')} AND c.outcome = ${outcome.deleted}`,
  `SELECT CONCAT('Undone, and its restart is kept: ', ${covered('c')}, '.') AS sentence
   FROM operation_tasks c JOIN finished_tasks f ON f.id = c.task_id AND f.successor_id = c.new_id
   WHERE ${withinPage('c.operation_id')} AND c.outcome = ${outcome.undone}`,
  `SELECT CONCAT('Of an operation that does not exist: ', ${covered('c')}, '.') AS sentence FROM operation_tasks c
   WHERE ${withinPage('c.operation_id')} AND NOT EXISTS (SELECT 1 FROM operations o WHERE o.id = c.operation_id)`,
];

const progress = {
  total: 'TRUE',
  done: `c.outcome IN (${restartedOnes}, ${outcome.deleted}, ${outcome.done})`,
  failed: `c.outcome = ${outcome.failed}`,
  undone: `c.outcome = ${outcome.undone}`,
};
const progressChecks = Object.entries(progress).map(
  ([column, holds]) => `
   SELECT CONCAT('Operation ', o.id, ' says ${column} ', o.${column}, ', but its tasks say ', COALESCE(r.count, 0), '.') AS sentence
   FROM operations o LEFT JOIN (
     SELECT c.operation_id, COUNT(*) AS count FROM operation_tasks c
     WHERE ${withinPage('c.operation_id')} AND ${holds} GROUP BY c.operation_id) r
   ON r.operation_id = o.id WHERE ${withinPage('o.id')} AND o.${column} <> COALESCE(r.count, 0)`,
);

/** Map from `operation_counts.kind` to the condition for the tasks that it counts. */
const kinds = {
  1: `c.outcome = ${outcome.passed}`,
  2: `c.outcome = ${outcome.failed_again} AND c.new_group = c.error_group`,
  3: `c.outcome = ${outcome.failed_again} AND NOT c.new_group <=> c.error_group`,
  4: `c.outcome = ${outcome.removed}`,
  ...Object.fromEntries(
    Object.values(failureNumber).map((code) => [code, `c.outcome = ${outcome.failed} AND c.code = ${code}`]),
  ),
};
const countChecks = Object.entries(kinds).map(
  ([kind, holds]) => `
   SELECT CONCAT('Operation ', o.id, ' counts ', COALESCE(s.count, 0), ' of kind ${kind}, but its tasks say ',
     COALESCE(r.count, 0), '.') AS sentence
   FROM operations o
   LEFT JOIN (SELECT operation_id, SUM(count) AS count FROM operation_counts
     WHERE ${withinPage('operation_id')} AND kind = ${kind} GROUP BY operation_id) s
     ON s.operation_id = o.id
   LEFT JOIN (SELECT c.operation_id, COUNT(*) AS count FROM operation_tasks c
     WHERE ${withinPage('c.operation_id')} AND ${holds} GROUP BY c.operation_id) r
     ON r.operation_id = o.id
   WHERE ${withinPage('o.id')} AND COALESCE(s.count, 0) <> COALESCE(r.count, 0)`,
);

/** Checks for each operation, paged by id. */
const operationChecks: readonly string[] = [...progressChecks, ...countChecks];

/** Checks across all operations. */
const operationSumChecks: readonly string[] = [
  `SELECT CONCAT('Restarted ', COUNT(*), ' times by operations: task ', c.task_id, '.') AS sentence FROM operation_tasks c
   WHERE c.outcome IN (${restartedOnes}) GROUP BY c.task_id HAVING COUNT(*) > 1`,
];

const countedInJoins = (table: string): string =>
  `(SELECT t.join_id, COUNT(*) AS count FROM ${table} t WHERE t.join_id IS NOT NULL GROUP BY t.join_id)`;
const joinSums =
  '(SELECT join_id, SUM(live) AS live, SUM(in_dlq) AS in_dlq FROM join_counts GROUP BY join_id)';

const joinChecks: readonly string[] = [
  // J2: a join's `live` count equals its number of live tasks.
  `SELECT CONCAT('Join ', j.id, ' has ', COALESCE(t.count, 0), ' live tasks, but counts ', COALESCE(c.live, 0), '.') AS sentence
   FROM joins j LEFT JOIN ${countedInJoins('tasks')} t ON t.join_id = j.id LEFT JOIN ${joinSums} c ON c.join_id = j.id
   WHERE COALESCE(t.count, 0) <> COALESCE(c.live, 0)`,
  // J3: if an open join waits for dead tasks, its `in_dlq` count equals its number of tasks in the DLQ.
  `SELECT CONCAT('Join ', j.id, ' has ', COALESCE(t.count, 0), ' tasks in the DLQ, but counts ', COALESCE(c.in_dlq, 0), '.') AS sentence
   FROM joins j LEFT JOIN ${countedInJoins('dead_tasks')} t ON t.join_id = j.id LEFT JOIN ${joinSums} c ON c.join_id = j.id
   WHERE j.state = 'open' AND j.wait_for_dead = 1 AND COALESCE(t.count, 0) <> COALESCE(c.in_dlq, 0)`,
];

/** Checks for each live task, paged by id. */
const taskChecks: readonly string[] = [
  withoutPayload('tasks'),
  // R2: a task without a thread is either eligible or leased.
  `SELECT CONCAT('Without a thread, in nobody''s hands, and not offered: ', ${task('t.id')}, '.') AS sentence
   FROM tasks t LEFT JOIN ${held} l ON l.task_id = t.id
   WHERE ${withinPage('t.id')} AND t.thread_key IS NULL AND t.ready_at IS NULL AND l.task_id IS NULL`,
  `SELECT CONCAT('Offered before its time: ', ${task('t.id')}, '.') AS sentence
   FROM tasks t WHERE ${withinPage('t.id')} AND t.ready_at < t.scheduled_at`,
  `SELECT CONCAT('Another thread id than that of ', ${thread('h.thread_key')}, ' is on ', ${task('t.id')}, '.') AS sentence
   FROM tasks t JOIN threads h ON h.thread_key = t.thread_key WHERE ${withinPage('t.id')} AND NOT t.thread_id <=> h.thread_id`,
  `SELECT CONCAT('A thread id without a thread, or the reverse, is on ', ${task('t.id')}, '.') AS sentence
   FROM tasks t WHERE ${withinPage('t.id')} AND (t.thread_id IS NULL) <> (t.thread_key IS NULL)`,
  // E2: every task with an expiry has a row in `expiry_checks`.
  `SELECT CONCAT('With an expiry that nothing checks: ', ${task('t.id')}, '.') AS sentence FROM tasks t
   WHERE ${withinPage('t.id')} AND t.expiry IS NOT NULL
   AND NOT EXISTS (SELECT 1 FROM expiry_checks c WHERE c.task_id = t.id)`,
  // L5: claims can find every parked task through its row in `lanes`.
  `SELECT CONCAT('Parked where no dequeue finds it: ', ${task('t.id')}, '.') AS sentence
   FROM tasks t WHERE ${withinPage('t.id')} AND ${isOutsideItsLane}`,
  // R11: a task gets no more attempts than its limit.
  `SELECT CONCAT('More attempts than allowed: ', ${task('t.id')}, '.') AS sentence
   FROM tasks t WHERE ${withinPage('t.id')} AND t.attempt > t.max_attempts`,
  `SELECT CONCAT('Enqueued, with no attempt left: ', ${task('t.id')}, '.') AS sentence
   FROM tasks t LEFT JOIN ${held} l ON l.task_id = t.id
   WHERE ${withinPage('t.id')} AND t.attempt = t.max_attempts AND l.task_id IS NULL`,
  `SELECT CONCAT('Of a queue that does not exist: ', ${task('t.id')}, '.') AS sentence FROM tasks t
   WHERE ${withinPage('t.id')} AND NOT EXISTS (SELECT 1 FROM queues q WHERE q.id = t.queue_id)`,
  // R13: a task is in only one of the three task tables.
  `SELECT CONCAT('Both live and dead: ', ${task('t.id')}, '.') AS sentence
   FROM tasks t JOIN dead_tasks d ON d.id = t.id WHERE ${withinPage('t.id')}`,
  `SELECT CONCAT('Both live and finished: ', ${task('t.id')}, '.') AS sentence
   FROM tasks t JOIN finished_tasks f ON f.id = t.id WHERE ${withinPage('t.id')}`,
];

/** Checks for each dead task, paged by id. */
const deadTaskChecks: readonly string[] = [
  withoutPayload('dead_tasks'),
  // R13: a task is in only one of the three task tables.
  `SELECT CONCAT('Both dead and finished: ', ${task('d.id')}, '.') AS sentence
   FROM dead_tasks d JOIN finished_tasks f ON f.id = d.id WHERE ${withinPage('d.id')}`,
];

const isGone = (id: string): string => `NOT EXISTS (SELECT 1 FROM tasks t WHERE t.id = ${id})
   AND NOT EXISTS (SELECT 1 FROM dead_tasks d WHERE d.id = ${id})
   AND NOT EXISTS (SELECT 1 FROM finished_tasks f WHERE f.id = ${id})`;

/** Checks for each failed attempt, paged by task id. */
const failedAttemptChecks: readonly string[] = [
  // R8: a task's history is deleted together with the task.
  `SELECT CONCAT('The history remains of ', ${task('a.task_id')}, ', which is gone.') AS sentence
   FROM failed_attempts a WHERE ${withinPage('a.task_id')} AND ${isGone('a.task_id')}`,
];

/** Checks for each row of `task_tags`, paged by tag. */
const tagChecks: readonly string[] = [
  `SELECT CONCAT('A tag remains of ', ${task('g.task_id')}, ', which is gone.') AS sentence
   FROM task_tags g WHERE ${withinPage('g.tag')} AND ${isGone('g.task_id')}`,
];

const counted = {
  live: 'SELECT t.queue_id FROM tasks t',
  in_progress: `SELECT t.queue_id FROM ${held} l JOIN tasks t ON t.id = l.task_id`,
  waiting: `SELECT t.queue_id FROM tasks t LEFT JOIN ${held} l ON l.task_id = t.id WHERE t.ready_at IS NULL AND l.task_id IS NULL`,
  dead: 'SELECT d.queue_id FROM dead_tasks d',
  completed: 'SELECT f.queue_id FROM finished_tasks f WHERE f.state = 1',
};

const counterChecks = Object.entries(counted).map(
  ([column, rows]) => `
   SELECT CONCAT('Queue ', q.name, ' has ', COALESCE(r.count, 0), ' tasks ${column.replace('_', ' ')}, but its counters say ',
     COALESCE(c.count, 0), '.') AS sentence
   FROM queues q
   LEFT JOIN (SELECT queue_id, COUNT(*) AS count FROM (${rows}) found GROUP BY queue_id) r ON r.queue_id = q.id
   LEFT JOIN (SELECT queue_id, SUM(${column}) AS count FROM counters GROUP BY queue_id) c ON c.queue_id = q.id
   WHERE COALESCE(r.count, 0) <> COALESCE(c.count, 0)`,
);

/**
 * Checks that each error group's stored count, plus its pending changes in `error_group_changes`, equals its number of
 * dead tasks.
 */
const groupCheck = `
   SELECT CONCAT('Group ', HEX(k.error_group), ' has ', COALESCE(d.dead, 0), ' dead tasks in ', COALESCE(d.threads, 0),
     ' threads, but counts ', COALESCE(g.dead, 0), ' in ', COALESCE(g.threads, 0), '.') AS sentence
   FROM (SELECT error_group FROM error_groups UNION SELECT error_group FROM dead_tasks WHERE error_group IS NOT NULL) k
   LEFT JOIN error_groups g ON g.error_group = k.error_group
   LEFT JOIN (SELECT error_group, COUNT(*) AS dead, COUNT(DISTINCT thread_key) AS threads FROM dead_tasks GROUP BY error_group) d
     ON d.error_group = k.error_group
   LEFT JOIN (SELECT error_group, SUM(SIGN(step) * times) AS dead FROM error_group_changes GROUP BY error_group) j
     ON j.error_group = k.error_group
   WHERE COALESCE(g.dead, 0) + COALESCE(j.dead, 0) <> COALESCE(d.dead, 0)
     OR (j.dead IS NULL AND COALESCE(g.threads, 0) <> COALESCE(d.threads, 0))`;

/** Checks that run on whole tables. Each scans an index and aggregates to one row per queue, group or lease. */
const sumChecks: readonly string[] = [...leaseSumChecks, ...counterChecks, groupCheck, ...operationSumChecks];

/** Describes how to page through one table along an index, and which checks to run on each page. */
interface Walk {
  /** What progress reports call these rows. */
  readonly name: string;
  readonly table: string;
  /** The column to page by, which must be first in an index. Rows with the same value always share a page. */
  readonly key: string;
  /** Smaller than every value of the key. */
  readonly start: string;
  readonly checks: readonly string[];
}

const smallestId = '0';
const smallestKey = '';

/** All table walks that {@link checkConsistency} runs. */
export const walks: readonly Walk[] = [
  { name: 'leases', table: 'leases', key: 'slot', start: smallestKey, checks: leaseChecks },
  { name: 'members of threads', table: 'tasks', key: 'thread_key', start: smallestKey, checks: memberChecks },
  { name: 'threads', table: 'threads', key: 'thread_key', start: smallestKey, checks: threadChecks },
  { name: 'live tasks', table: 'tasks', key: 'id', start: smallestId, checks: taskChecks },
  { name: 'dead tasks', table: 'dead_tasks', key: 'id', start: smallestId, checks: deadTaskChecks },
  {
    name: 'finished tasks',
    table: 'finished_tasks',
    key: 'id',
    start: smallestId,
    checks: [withoutPayload('finished_tasks')],
  },
  { name: 'payloads', table: 'payloads', key: 'id', start: smallestId, checks: payloadChecks },
  { name: 'tags', table: 'task_tags', key: 'tag', start: smallestKey, checks: tagChecks },
  {
    name: 'failed attempts',
    table: 'failed_attempts',
    key: 'task_id',
    start: smallestId,
    checks: failedAttemptChecks,
  },
  {
    name: 'tasks of operations',
    table: 'operation_tasks',
    key: 'operation_id',
    start: smallestId,
    checks: coveredTaskChecks,
  },
  { name: 'operations', table: 'operations', key: 'id', start: smallestId, checks: operationChecks },
];
