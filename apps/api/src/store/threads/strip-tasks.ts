/**
 * Reads the tasks that the console shows in its overview of a thread (a strip): the tasks that ended most recently, and
 * those that run next.
 */
import type { TaskState } from '@spool/contracts';
import { compareTaskIds } from '@spool/thread-engine';
import type { Sql } from '../../database/pipelined-session.js';
import { finishedState } from '../tasks/finished-tasks.js';
import { msOrNull, textOrNull } from '../sql/column-values.js';
import { selectEach } from '../sql/statements.js';

export interface StripRecord {
  readonly id: string;
  readonly queueId: number;
  readonly type: string | null;
  readonly state: TaskState;
  readonly attempt: number;
  readonly scheduledAtMs: number;
  readonly startedAtMs: number | null;
  readonly endedAtMs: number | null;
  readonly expiresAtMs: number | null;
}

interface StripRow {
  readonly thread_key: Buffer;
  readonly id: string;
  readonly queue_id: number;
  readonly type: Buffer | null;
  readonly attempt: number;
  readonly scheduled_at: Date;
  readonly started_at?: Date | null;
  readonly ended_at?: Date;
  readonly expiry?: Date | null;
}

const columns = 't.thread_key, t.id, t.queue_id, t.type, t.attempt, t.scheduled_at';
const selectMembers = `(
  SELECT ${columns}, t.expiry FROM tasks t FORCE INDEX (tasks_line) WHERE t.thread_key = ? ORDER BY t.scheduled_at, t.id LIMIT ?)`;
const selectDead = `(
  SELECT ${columns}, t.died_at AS ended_at FROM dead_tasks t FORCE INDEX (dead_tasks_by_thread)
  WHERE t.thread_key = ? AND t.died_at >= ? ORDER BY t.died_at DESC, t.id DESC LIMIT ?)`;
const selectFinished = `(
  SELECT ${columns}, t.started_at, t.finished_at AS ended_at FROM finished_tasks t FORCE INDEX (finished_tasks_by_thread)
  WHERE t.finished_hour IN (?) AND t.state = ? AND t.thread_key = ? AND t.finished_at >= ?
  ORDER BY t.finished_hour DESC, t.finished_at DESC, t.id DESC LIMIT ?)`;
const countAhead = `
  SELECT COUNT(*) AS count FROM (SELECT /* scan: the members before a task */ 1 FROM tasks FORCE INDEX (tasks_line)
    WHERE thread_key = ? AND id <> ? AND (scheduled_at < ? OR scheduled_at = ? AND id < ?) LIMIT ?) ahead`;

const byThread = (state: TaskState, rows: readonly StripRow[]): (readonly [string, StripRecord])[] =>
  rows.map((row) => [
    row.thread_key.toString('hex'),
    {
      id: row.id,
      queueId: row.queue_id,
      type: textOrNull(row.type),
      state,
      attempt: row.attempt,
      scheduledAtMs: row.scheduled_at.getTime(),
      startedAtMs: msOrNull(row.started_at ?? null),
      endedAtMs: msOrNull(row.ended_at ?? null),
      expiresAtMs: msOrNull(row.expiry ?? null),
    },
  ]);

const sortedByThread = (
  entries: readonly (readonly [string, StripRecord])[],
  timeOf: (task: StripRecord) => number,
): Map<string, StripRecord[]> =>
  new Map(
    [...Map.groupBy(entries, ([key]) => key)].map(([key, own]) => [
      key,
      own
        .map(([, task]) => task)
        .sort((left, right) => timeOf(left) - timeOf(right) || compareTaskIds(left.id, right.id)),
    ]),
  );

/** Reads each thread's first `count` members by scheduled time. They may include the running member. */
export const readFirstMembers = async (
  sql: Sql,
  keys: readonly string[],
  count: number,
): Promise<Map<string, StripRecord[]>> => {
  const rows = await selectEach<StripRow>(
    sql,
    selectMembers,
    keys.map((key) => [Buffer.from(key, 'hex'), count]),
  );
  return sortedByThread(byThread('ENQUEUED', rows), ({ scheduledAtMs }) => scheduledAtMs);
};

export interface Period {
  readonly fromMs: number;
  /** The values of `finished_hour` to look into. */
  readonly hours: readonly number[];
}

/**
 * Reads each thread's most recently ended tasks in a period, up to `count` per state, sorted oldest first. Leaves out
 * cancelled tasks, which did not run, and restarted tasks, which continue as new tasks.
 */
export const readLastEnded = async (
  sql: Sql,
  keys: readonly string[],
  { fromMs, hours }: Period,
  count: number,
): Promise<Map<string, StripRecord[]>> => {
  const ranges = keys.map((key) => [Buffer.from(key, 'hex'), new Date(fromMs), count]);
  const readFinished = async (state: 'COMPLETED' | 'FORWARDED') => {
    const parameters =
      hours.length === 0 ? [] : ranges.map((range) => [hours, finishedState[state], ...range]);
    return byThread(state, await selectEach<StripRow>(sql, selectFinished, parameters));
  };
  const found = await Promise.all([
    readFinished('COMPLETED'),
    readFinished('FORWARDED'),
    selectEach<StripRow>(sql, selectDead, ranges).then((rows) => byThread('DEAD', rows)),
  ]);
  return sortedByThread(found.flat(), ({ endedAtMs }) => endedAtMs ?? 0);
};

/**
 * Counts the tasks of a thread that are scheduled before the task `id`, up to `most`. The task at the front of the
 * thread (`frontId`) is not counted.
 */
export const countMembersAhead = async (
  sql: Sql,
  { threadKey, frontId }: { readonly threadKey: string; readonly frontId: string | null },
  { id, scheduledAtMs }: Pick<StripRecord, 'id' | 'scheduledAtMs'>,
  most: number,
): Promise<number> => {
  const at = new Date(scheduledAtMs);
  const values = [Buffer.from(threadKey, 'hex'), BigInt(frontId ?? 0), at, at, BigInt(id), most];
  const [row] = await sql.rows<{ count: number | string }>(countAhead, values);
  return Number(row?.count ?? 0);
};
