/** Counts the tasks that originally came after a dead task in their thread, but would run before its restart. */
import { limits } from '@spool/contracts';
import { hasRunPast, isLaterTask } from '@spool/thread-engine';
import type { Sql } from '../../database/pipelined-session.js';
import { idsOf } from '../../shared/collections.js';
import { firstTokenOf } from '../dead-tasks/first-runs.js';
import { type Completion, readFinishedHours, selectCompletions } from '../search/finished-by-thread.js';
import { idList, idTable, idValues } from '../sql/key-lists.js';
import { latestRun } from '../threads/thread-runs.js';
import { fromLatePinned, membersCounted, type SelectedTask, tasksAThread } from './restart-previews.js';

/** Map from thread key to the thread's selected dead tasks. */
type DeadByThread = ReadonlyMap<string, readonly SelectedTask[]>;

/**
 * Returns how many rows to read per thread. The threads share one total limit equally, and none gets more than `max`.
 */
const rowsForEach = ({ size }: DeadByThread, max: number): number =>
  Math.min(max, Math.ceil(limits.historyCompletions / size));

const selectFirstFailures = `
  SELECT j.id, f.restarted_from,
    (SELECT MIN(a.ended_at) FROM failed_attempts a FORCE INDEX (PRIMARY) WHERE a.task_id = j.id) AS failed_at
  FROM ${idTable} j LEFT JOIN finished_tasks f FORCE INDEX (PRIMARY) ON f.id = j.id`;

/** How many restarts to follow back through a task's history. Each step takes one query. */
const restartsFollowed = 20;

/**
 * Returns the time of each dead task's first failure, also before its restarts. Later tasks can overtake a task from
 * then on, while it waits for a retry.
 */
const readFirstFailures = async (sql: Sql, dead: readonly SelectedTask[]): Promise<Map<string, number>> => {
  const failures = new Map<string, number>();
  const origins = new Map(dead.map(({ id, restartedFrom }) => [id, restartedFrom]));
  let deadIdOf = new Map(dead.map(({ id }) => [id, id]));
  for (let step = 0; step <= restartsFollowed && deadIdOf.size > 0; step += 1) {
    const rows = await sql.rows<{ id: string; restarted_from: string | null; failed_at: Date | null }>(
      selectFirstFailures,
      [idList([...deadIdOf.keys()])],
    );
    const next = new Map<string, string>();
    for (const row of rows) {
      const id = deadIdOf.get(row.id);
      if (id === undefined) continue;
      if (row.failed_at !== null) failures.set(id, row.failed_at.getTime());
      const origin = origins.get(row.id) ?? row.restarted_from;
      if (origin !== null) next.set(origin, id);
    }
    deadIdOf = next;
  }
  return failures;
};

const selectFirstTokens = `
  SELECT t.id, ${firstTokenOf('t')} AS first_token FROM finished_tasks t FORCE INDEX (PRIMARY) WHERE t.id IN (?)`;

/** Adds the lease token of each task's first run. It is looked up only for tasks that were retried or restarted. */
const withTokens = async (sql: Sql, completions: readonly Completion[]) => {
  const ids = idsOf(
    completions.filter(({ attempt, restartedFrom }) => attempt > 1 || restartedFrom !== null),
  );
  const rows =
    ids.length === 0
      ? []
      : await sql.rows<{ id: string; first_token: string | null }>(selectFirstTokens, [idValues(ids)]);
  const tokens = new Map(rows.map((row) => [row.id, row.first_token]));
  return completions.map((completed) => ({ ...completed, firstToken: tokens.get(completed.id) ?? null }));
};

/** For each thread key, the number of later tasks that have overtaken a dead task and completed. */
export interface RanPast {
  readonly counts: ReadonlyMap<string, number>;
  /** Set if a thread had too many completions to read. The counts may then miss completions before this time. */
  readonly lookedBackToMs: number | null;
}

/**
 * Counts, per thread, the tasks that have overtaken one of the given dead tasks: they came after it in the thread, and
 * have completed since its first failure. Looks only at `queueIds`.
 */
export const countRanPast = async (
  sql: Sql,
  threads: DeadByThread,
  queueIds: readonly number[],
): Promise<RanPast> => {
  const counts = new Map<string, number>();
  if (threads.size === 0 || queueIds.length === 0) return { counts, lookedBackToMs: null };
  const hours = await readFinishedHours(sql);
  const failures = await readFirstFailures(sql, [...threads.values()].flat());
  const rows = rowsForEach(threads, membersCounted * tasksAThread);
  const reaches: number[] = [];
  await Promise.all(
    [...threads].map(async ([threadKey, tasks]) => {
      const dead = tasks.map((task) => ({ ...task, failedAtMs: failures.get(task.id) ?? task.diedAtMs }));
      const fromMs = Math.min(...dead.map(({ failedAtMs }) => failedAtMs));
      const completions = await withTokens(
        sql,
        await selectCompletions(sql, hours, { threadKey, queueIds, fromMs, before: latestRun, rows }),
      );
      counts.set(
        threadKey,
        completions.filter((completed) => dead.some((task) => hasRunPast(task, completed))).length,
      );
      const last = completions[rows - 1];
      if (last !== undefined) reaches.push(last.endedAtMs);
    }),
  );
  return { counts, lookedBackToMs: reaches.length === 0 ? null : Math.max(...reaches) };
};

const memberColumns = `t.id, t.scheduled_at, t.restarted_from,
    IF(t.attempt = 0 AND t.restarted_from IS NULL, NULL, ${firstTokenOf('t')}) AS first_token`;
const selectDueMembers = `
  SELECT ${memberColumns}
  FROM tasks t FORCE INDEX (tasks_line) WHERE t.thread_key = ? AND t.scheduled_at <= ?
  ORDER BY t.scheduled_at DESC, t.id DESC LIMIT ?`;
const selectLatePinned = `SELECT ${memberColumns} ${fromLatePinned}`;

interface MemberRow {
  id: string;
  scheduled_at: Date;
  restarted_from: string | null;
  first_token: string | null;
}

/**
 * Counts, per thread, the tasks that originally came after a dead task, but would run before its restart. Ignores a
 * dead task that has put its thread on hold, because the restart of such a task runs first.
 */
export const countLaterAhead = async (
  sql: Sql,
  threads: DeadByThread,
  nowMs: number,
): Promise<Map<string, number>> => {
  const counts = new Map<string, number>();
  await Promise.all(
    [...threads].map(async ([threadKey, tasks]) => {
      const dead = tasks.filter(({ holdsThread }) => !holdsThread);
      if (dead.length === 0) return;
      const values = [Buffer.from(threadKey, 'hex'), new Date(nowMs)];
      const rows = await Promise.all([
        sql.rows<MemberRow>(selectDueMembers, [...values, rowsForEach(threads, membersCounted)]),
        sql.rows<MemberRow>(selectLatePinned, values),
      ]);
      const members = rows.flat().map((row) => ({
        id: row.id,
        scheduledAtMs: row.scheduled_at.getTime(),
        restartedFrom: row.restarted_from,
        firstToken: row.first_token,
      }));
      counts.set(threadKey, members.filter((one) => dead.some((task) => isLaterTask(task, one))).length);
    }),
  );
  return counts;
};
