import type { Sql } from '../../database/pipelined-session.js';
import { deadTaskSearch, holdsItsThread } from '../dead-tasks/dead-task-search.js';
import { byFirstRun, firstRunColumns, firstTokenOf, withFirstTokens } from '../dead-tasks/first-runs.js';
import type { OperationSelection } from './operation-subjects.js';
import { isDeadTaskTaken } from './pending-operations.js';
import { keyValues } from '../sql/key-lists.js';

/** The maximum number of dead tasks that a dry run lists per thread. */
export const tasksAThread = 10;

/** A thread with dead tasks that the operation would restart. */
export interface SelectedThread {
  readonly key: string;
  readonly threadId: string;
  readonly queueName: string;
  readonly count: number;
}

/** A dead task of a {@link SelectedThread}. */
export interface SelectedTask {
  readonly threadKey: string;
  readonly id: string;
  readonly queue: string;
  readonly type: string | undefined;
  readonly holdsThread: boolean;
  /** The lease token of the task's first run. Null if it never ran. */
  readonly firstToken: string | null;
  readonly restartedFrom: string | null;
  readonly scheduledAtMs: number;
  readonly diedAtMs: number;
}

/**
 * Chooses the index for listing dead tasks by thread. A filter by id, thread or error group is selective, so it uses
 * the index that was chosen for the filter (`own`). Any other filter uses the index by thread.
 */
const threadIndex = ({ ids, threadKeys, group }: OperationSelection, own: string): string =>
  ids === undefined && threadKeys === null && group === undefined ? 'dead_tasks_by_thread' : own;

/** Lists a page of the threads that have selected dead tasks, sorted by thread key. */
export const selectThreadsTouched = async (
  sql: Sql,
  selection: OperationSelection,
  { afterKey, rows }: { readonly afterKey: string | null; readonly rows: number },
): Promise<SelectedThread[]> => {
  if (selection.queueIds?.length === 0) return [];
  const { index, condition, parameters } = deadTaskSearch({ ...selection, before: null });
  const statement = `
    SELECT /* scan: every dead task that the filter selects */ c.thread_key, c.thread_id, q.name, c.count FROM (
      SELECT t.thread_key, MIN(t.thread_id) AS thread_id, MIN(t.queue_id) AS queue_id, COUNT(*) AS count
      FROM dead_tasks t FORCE INDEX (${threadIndex(selection, index)})
      WHERE ${condition} AND t.thread_key > ? AND NOT ${isDeadTaskTaken}
      GROUP BY t.thread_key ORDER BY t.thread_key LIMIT ?) c
    JOIN queues q ON q.id = c.queue_id ORDER BY c.thread_key`;
  const found = await sql.rows<{
    thread_key: Buffer;
    thread_id: Buffer;
    name: string;
    count: string | number;
  }>(statement, [...parameters, Buffer.from(afterKey ?? '', 'hex'), rows]);
  return found.map((row) => ({
    key: row.thread_key.toString('hex'),
    threadId: row.thread_id.toString('utf8'),
    queueName: row.name,
    count: Number(row.count),
  }));
};

interface TaskRow {
  thread_key: Buffer;
  id: string;
  name: string;
  type: Buffer | null;
  holds: string | number;
  own_token: string | null;
  restarted_from: string | null;
  scheduled_at: Date;
  died_at: Date;
}

/**
 * Returns the first few selected dead tasks of each thread, in the order in which they would run after a restart. A
 * task whose death put its thread on hold comes first (R23).
 */
export const selectFirstOfThreads = async (
  sql: Sql,
  selection: OperationSelection,
  threadKeys: readonly string[],
): Promise<SelectedTask[]> => {
  if (threadKeys.length === 0) return [];
  const { condition, parameters } = deadTaskSearch({ ...selection, before: null });
  const dead = `
    SELECT ${firstRunColumns}, t.queue_id, t.scheduled_at, t.died_at FROM dead_tasks t FORCE INDEX (dead_tasks_by_thread)
    WHERE t.thread_key IN (?) AND ${condition} AND NOT ${isDeadTaskTaken}`;
  const others = ['queue_id', 'scheduled_at', 'died_at'];
  const [select, values] = await withFirstTokens(sql, [dead, [keyValues(threadKeys), ...parameters]], others);
  const statement = `
    SELECT /* scan: every dead task of the threads */ c.thread_key, c.id, q.name, c.scheduled_at, c.died_at, c.holds,
      s.type, s.restarted_from, ${firstTokenOf('s')} AS own_token FROM (
      SELECT d.*, ROW_NUMBER() OVER (PARTITION BY d.thread_key ORDER BY d.holds DESC, ${byFirstRun('d')}) AS place FROM (
        SELECT t.*, ${holdsItsThread} AS holds
        FROM (${select}) t) d) c
    STRAIGHT_JOIN dead_tasks s FORCE INDEX (PRIMARY) ON s.id = c.id
    JOIN queues q ON q.id = c.queue_id WHERE c.place <= ${tasksAThread} ORDER BY c.thread_key, c.place`;
  return (await sql.rows<TaskRow>(statement, values)).map((row) => ({
    threadKey: row.thread_key.toString('hex'),
    id: row.id,
    queue: row.name,
    type: row.type?.toString('utf8'),
    holdsThread: Number(row.holds) === 1,
    firstToken: row.own_token,
    restartedFrom: row.restarted_from,
    scheduledAtMs: row.scheduled_at.getTime(),
    diedAtMs: row.died_at.getTime(),
  }));
};

/** A preview stops counting a thread's members at this number. */
export const membersCounted = 1_000;

/** How many of a thread's live tasks would run before (`ahead`) and after (`behind`) its restarted tasks. */
export interface ThreadSurroundings {
  readonly ahead: number;
  readonly behind: number;
}

const countMembers = (comparison: string): string => `(SELECT COUNT(*) FROM (
  SELECT 1 FROM tasks m FORCE INDEX (tasks_line)
  WHERE m.thread_key = ? AND m.scheduled_at ${comparison} ? LIMIT ${membersCounted}) counted)`;
/** Selects the retry `t` that blocks a thread and is not due yet. It runs before a restart all the same. */
export const fromLatePinned = `
  FROM threads h FORCE INDEX (PRIMARY) STRAIGHT_JOIN tasks t FORCE INDEX (PRIMARY) ON t.id = h.front_task_id
  WHERE h.thread_key = ? AND h.pinned AND t.scheduled_at > ?`;
const surroundings = `SELECT ? AS hex, ${countMembers('<=')} AS ahead, ${countMembers('>')} AS behind,
  (SELECT COUNT(*) ${fromLatePinned}) AS pinned`;

interface SurroundingsRow {
  hex: string | Buffer;
  ahead: string | number;
  behind: string | number;
  pinned: string | number;
}

/**
 * Counts, per thread, the live tasks that would run before and after a task restarted at `nowMs`. The threads are given
 * by `firsts`, which has one dead task from each.
 */
export const readSurroundings = async (
  sql: Sql,
  firsts: readonly SelectedTask[],
  nowMs: number,
): Promise<Map<string, ThreadSurroundings>> => {
  if (firsts.length === 0) return new Map();
  const now = new Date(nowMs);
  const parameters = firsts.flatMap(({ threadKey }) => {
    const key = Buffer.from(threadKey, 'hex');
    return [threadKey, key, now, key, now, key, now];
  });
  const statement = firsts.map(() => surroundings).join(' UNION ALL ');
  const rows = await sql.rows<SurroundingsRow>(statement, parameters);
  return new Map(
    rows.map(({ hex, ahead, behind, pinned }) => [
      hex.toString(),
      { ahead: Number(ahead) + Number(pinned), behind: Number(behind) - Number(pinned) },
    ]),
  );
};
