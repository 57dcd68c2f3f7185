import type { Sql } from '../../database/pipelined-session.js';
import { readCounters } from '../queues/counters.js';
import { searchBudgetMs } from '../dead-tasks/dead-task-search.js';
import { keyList, keyTable } from '../sql/key-lists.js';
import { type Condition, valuesOf, whereOf, likePrefix } from '../sql/statements.js';
import { selectLiveTasks, type TaskRecord } from '../tasks/task-views.js';
import { type HoldRecord, readHolds } from './thread-holds.js';
import { readEarliestOthers } from './earliest-members.js';

/** A thread with its current members. */
export interface ThreadView {
  readonly key: string;
  readonly threadId: string;
  readonly scopeQueueId: number;
  readonly size: number;
  readonly createdAtMs: number;
  readonly inProgress: TaskRecord | null;
  readonly head: TaskRecord | null;
  /**
   * The running task or head, if it is pinned. A pinned task stays first in the thread regardless of its scheduled time
   * (R23, R24).
   */
  readonly pinned: TaskRecord | null;
  readonly hold: HoldRecord | null;
}

/** A cursor in a list of threads. `sortValue` is the thread's size or creation time, depending on the sort order. */
export type ThreadPosition = readonly [sortValue: number, key: string];

/** A request for a page of threads: the filters, the cursor `after`, and the page size `rows`. */
export interface ThreadSelection {
  readonly sort: 'oldest' | 'size';
  readonly threadId: string | null;
  readonly prefix: string | null;
  /** Only threads with a member in one of these queues; null for any. */
  readonly queueIds: readonly number[] | null;
  readonly after: ThreadPosition | null;
  readonly rows: number;
}

interface ThreadRow {
  thread_key: Buffer;
  thread_id: Buffer;
  scope_queue_id: number;
  front_task_id: string;
  size: number;
  created_at: Date;
  pinned: number;
}

const columns =
  't.thread_key, t.thread_id, t.scope_queue_id, t.front_task_id, t.size, t.created_at, t.pinned';

/** The list query selects only these columns, because MySQL takes twice as long to sort whole rows. */
type ListedRow = Pick<ThreadRow, 'thread_key' | 'size' | 'created_at'>;

const keyOf = (row: ListedRow): string => row.thread_key.toString('hex');

const byId = (tasks: readonly TaskRecord[]): Map<string, TaskRecord> =>
  new Map(tasks.map((task) => [task.id, task]));

/** Adds each thread's running member, head and hold. A few queries serve all the threads together. */
const toViews = async (sql: Sql, rows: readonly ThreadRow[]): Promise<ThreadView[]> => {
  const currentIds = rows.map((row) => row.front_task_id);
  const current = byId(await selectLiveTasks(sql, currentIds));
  const isInProgress = (row: ThreadRow): boolean => (current.get(row.front_task_id)?.lease ?? null) !== null;
  const waiting = await readEarliestOthers(
    sql,
    rows.filter(isInProgress).map((row) => ({ threadKey: keyOf(row), excludedIds: [row.front_task_id] })),
  );
  const headIds = [...waiting.values()].flatMap((member) => member?.id ?? []);
  const heads = byId(await selectLiveTasks(sql, headIds));
  const holds = await readHolds(sql, rows.map(keyOf));
  return rows.map((row) => {
    const key = keyOf(row);
    const member = current.get(row.front_task_id) ?? null;
    const isRunning = isInProgress(row);
    return {
      key,
      threadId: row.thread_id.toString('utf8'),
      scopeQueueId: row.scope_queue_id,
      size: row.size,
      createdAtMs: row.created_at.getTime(),
      inProgress: isRunning ? member : null,
      head: isRunning ? (heads.get(waiting.get(key)?.id ?? '') ?? null) : member,
      pinned: row.pinned === 1 ? member : null,
      hold: holds.get(key) ?? null,
    };
  });
};

/** Reads threads in the order of `keys`. Unknown keys are left out. */
export const readThreads = async (sql: Sql, keys: readonly string[]): Promise<ThreadView[]> => {
  if (keys.length === 0) return [];
  const rows = await sql.rows<ThreadRow>(
    `SELECT ${columns} FROM threads t FORCE INDEX (PRIMARY) WHERE t.thread_key IN (?)`,
    [keys.map((key) => Buffer.from(key, 'hex'))],
  );
  const byKey = new Map(rows.map((row) => [keyOf(row), row]));
  return await toViews(
    sql,
    keys.flatMap((key) => byKey.get(key) ?? []),
  );
};

/** A thread with its member in progress and its head, or null when it has no member (R10). */
export const readThread = async (sql: Sql, threadKey: string): Promise<ThreadView | null> =>
  (await readThreads(sql, [threadKey]))[0] ?? null;

/**
 * Returns the queue id of a thread's first member within `queueIds`, or null if there is no such member. A null
 * `queueIds` means all queues.
 */
export const findQueueOfMember = async (
  sql: Sql,
  threadKey: string,
  queueIds: readonly number[] | null,
): Promise<number | null> => {
  if (queueIds?.length === 0) return null;
  const conditions = ofThreadIn(threadKey, queueIds);
  const [row] = await sql.rows<{ queue_id: number }>(
    `SELECT queue_id FROM tasks FORCE INDEX (tasks_line) WHERE ${whereOf(conditions)} LIMIT 1`,
    valuesOf(conditions),
  );
  return row?.queue_id ?? null;
};

/** Whether a thread has a member in one of these queues. Always true if `queueIds` is null, which means all queues. */
export const hasMemberIn = async (
  sql: Sql,
  threadKey: string,
  queueIds: readonly number[] | null,
): Promise<boolean> => queueIds === null || (await findQueueOfMember(sql, threadKey, queueIds)) !== null;

const ofThreadIn = (threadKey: string, queueIds: readonly number[] | null): Condition[] => {
  const ofThread: Condition = ['thread_key = ?', Buffer.from(threadKey, 'hex')];
  return queueIds === null ? [ofThread] : [ofThread, ['queue_id IN (?)', queueIds]];
};

/** Counts a thread's dead tasks in the given queues. A null `queueIds` means all queues. */
export const countDeadOfThread = async (
  sql: Sql,
  threadKey: string,
  queueIds: readonly number[] | null,
): Promise<number> => {
  if (queueIds?.length === 0) return 0;
  const conditions = ofThreadIn(threadKey, queueIds);
  const [row] = await sql.rows<{ count: number | string }>(
    `SELECT COUNT(*) AS count FROM dead_tasks FORCE INDEX (dead_tasks_by_thread) WHERE ${whereOf(conditions)}`,
    valuesOf(conditions),
  );
  return Number(row?.count ?? 0);
};

const orders = {
  oldest: {
    after: '(t.created_at > ? OR (t.created_at = ? AND t.thread_key > ?))',
    by: 't.created_at, t.thread_key',
    /** Without this hint, MySQL and MariaDB would sort all threads. */
    index: 'FORCE INDEX FOR ORDER BY (threads_by_age)',
  },
  size: {
    after: '(t.size < ? OR (t.size = ? AND t.thread_key > ?))',
    by: 't.size DESC, t.thread_key',
    /** A table scan is five times as fast as reading every thread through one of these indexes. */
    index:
      'IGNORE INDEX (threads_by_id, threads_by_age) /* scan: an index by size would change with every arrival */',
  },
} as const;
const prefixIndex = 'FORCE INDEX (threads_by_id)';
const maxThreadsOfPrefix = 5_000;
const countPrefix = `
  SELECT COUNT(*) AS count FROM (
    SELECT 1 FROM threads ${prefixIndex} WHERE thread_id LIKE ? LIMIT ${maxThreadsOfPrefix + 1}) few`;

/** Chooses the index hint. A rare prefix uses the thread id index, and a common prefix uses the sort order's hint. */
const indexFor = async (sql: Sql, { sort, threadId, prefix }: ThreadSelection): Promise<string> => {
  if (threadId !== null) return '';
  if (prefix === null) return orders[sort].index;
  const [row] = await sql.rows<{ count: number | string }>(countPrefix, [likePrefix(prefix)]);
  return Number(row?.count ?? 0) <= maxThreadsOfPrefix ? prefixIndex : orders[sort].index;
};

const selectRows = async (sql: Sql, selection: ThreadSelection): Promise<ListedRow[]> => {
  const { sort, threadId, prefix, queueIds, after, rows } = selection;
  if (queueIds?.length === 0) return [];
  const conditions: Condition[] = [];
  if (threadId !== null) conditions.push(['t.thread_id = ?', Buffer.from(threadId, 'utf8')]);
  if (prefix !== null) conditions.push(['t.thread_id LIKE ?', likePrefix(prefix)]);
  if (queueIds !== null) {
    const members =
      'SELECT /* scan: threads without a member in these queues are passed over */ 1 FROM tasks m WHERE m.thread_key = t.thread_key AND m.queue_id IN (?)';
    conditions.push([`EXISTS (${members})`, queueIds]);
  }
  if (after !== null) {
    const [sortValue, key] = after;
    const value = sort === 'oldest' ? new Date(sortValue) : sortValue;
    conditions.push([orders[sort].after, value, value, Buffer.from(key, 'hex')]);
  }
  return await sql.rows<ListedRow>(
    `SELECT t.thread_key, t.size, t.created_at FROM threads t ${await indexFor(sql, selection)}
     WHERE ${whereOf(conditions)} ORDER BY ${orders[sort].by} LIMIT ?`,
    [...valuesOf(conditions), rows],
  );
};

/** Threads that were found, in order. */
export interface FoundThreads {
  readonly threads: readonly ThreadView[];
  /** The cursor to continue from, if the search stopped early. Null if the page is full or the list has ended. */
  readonly searchedTo: ThreadPosition | null;
}

/**
 * The most live tasks that the selected queues may have for their threads to be found with an SQL join, which reads all
 * of those tasks. Above this number, `walkThreads` checks the threads in batches instead.
 */
const maxJoinedTasks = 5_000;
const maxWalkedThreads = 2_000;
const threadsPerChunk = 100;
const selectWithMember = `
  SELECT /* scan: members in other queues are passed over */ j.hex FROM ${keyTable} j WHERE (
    SELECT 1 FROM tasks m FORCE INDEX (tasks_line) WHERE m.thread_key = UNHEX(j.hex) AND m.queue_id IN (?) LIMIT 1)`;

/** Walks the threads of all queues for a bounded time, and keeps those with a member in the selected queues. */
const walkThreads = async (sql: Sql, selection: ThreadSelection): Promise<FoundThreads> => {
  const { sort, queueIds, rows } = selection;
  const startedAtMs = performance.now();
  const unread = await selectRows(sql, { ...selection, queueIds: null, rows: maxWalkedThreads });
  // The query above can use up the whole time budget if it sorts by size or if many threads match the prefix. Leave at
  // least a third of the budget for the loop below.
  const deadlineMs = Math.max(startedAtMs + searchBudgetMs, performance.now() + searchBudgetMs / 3);
  const reachesEnd = unread.length < maxWalkedThreads;
  const found: ListedRow[] = [];
  let last: ListedRow | undefined;
  do {
    const chunk = unread.splice(0, threadsPerChunk);
    const withMember = await sql.rows<{ hex: string }>(selectWithMember, [
      keyList(chunk.map(keyOf)),
      queueIds,
    ]);
    const keys = new Set(withMember.map(({ hex }) => hex));
    found.push(...chunk.filter((row) => keys.has(keyOf(row))));
    last = chunk.at(-1);
  } while (unread.length > 0 && found.length < rows && performance.now() < deadlineMs);
  const threads = await readThreads(sql, found.slice(0, rows).map(keyOf));
  if (last === undefined || found.length >= rows || (reachesEnd && unread.length === 0))
    return { threads, searchedTo: null };
  return { threads, searchedTo: [sort === 'size' ? last.size : last.created_at.getTime(), keyOf(last)] };
};

/** Finds a page of matching threads, sorted as `selection.sort` says. */
export const searchThreads = async (sql: Sql, selection: ThreadSelection): Promise<FoundThreads> => {
  const counters = await readCounters(sql, selection.queueIds ?? []);
  const taskCount = [...counters.values()].reduce((sum, { live }) => sum + live, 0);
  if (taskCount > maxJoinedTasks) return await walkThreads(sql, selection);
  return { threads: await readThreads(sql, (await selectRows(sql, selection)).map(keyOf)), searchedTo: null };
};

const selectIdsAround = `
  (SELECT thread_id FROM threads ${prefixIndex} WHERE thread_id >= ? ORDER BY thread_id LIMIT ?) UNION ALL
  (SELECT thread_id FROM threads ${prefixIndex} WHERE thread_id < ? ORDER BY thread_id DESC LIMIT ?)`;

/** Returns the thread ids that sort just before and after `text`, up to `eachSide` in each direction, in any scope. */
export const readThreadIdsAround = async (sql: Sql, text: string, eachSide: number): Promise<string[]> => {
  const bytes = Buffer.from(text, 'utf8');
  const rows = await sql.rows<Pick<ThreadRow, 'thread_id'>>(selectIdsAround, [
    bytes,
    eachSide,
    bytes,
    eachSide,
  ]);
  return [...new Set(rows.map((row) => row.thread_id.toString('utf8')))];
};
