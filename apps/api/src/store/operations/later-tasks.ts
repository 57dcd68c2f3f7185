/** Counts the tasks that belong behind dead tasks of their threads, but would run before their restarts. */
import { limits } from '@spool/contracts';
import { hasRunPast, isLaterTask } from '@spool/thread-engine';
import type { Sql } from '../../database/pipelined-session.js';
import { idsOf } from '../../shared/collections.js';
import { firstTokenOf } from '../dead-tasks/first-runs.js';
import { type Completion, readFinishedHours, selectCompletions } from '../search/finished-by-thread.js';
import { idValues } from '../sql/key-lists.js';
import { latestRun } from '../threads/thread-runs.js';
import { membersCounted, type SelectedTask, tasksAThread } from './restart-previews.js';

/** The selected dead tasks by the keys of their threads. */
type DeadByThread = ReadonlyMap<string, readonly SelectedTask[]>;

/** The rows that each thread may read. The threads of a page share one limit. */
const rowsForEach = ({ size }: DeadByThread, max: number): number =>
  Math.min(max, Math.ceil(limits.historyCompletions / size));

const selectRestarted = `
  SELECT t.id, t.restarted_from,
    (SELECT MAX(a.ended_at) FROM failed_attempts a FORCE INDEX (PRIMARY) WHERE a.task_id = t.id) AS died_at
  FROM finished_tasks t FORCE INDEX (PRIMARY) WHERE t.id IN (?)`;

/** How many earlier restarts of a task are followed. Each costs a statement. */
const restartsFollowed = 20;

/** When restarted tasks died for the first time, by id. A task that passed them then has still passed them. */
const readFirstDeaths = async (sql: Sql, dead: readonly SelectedTask[]): Promise<Map<string, number>> => {
  const deaths = new Map<string, number>();
  let idByOrigin = new Map(
    dead.flatMap(({ id, restartedFrom }) => (restartedFrom === null ? [] : [[restartedFrom, id] as const])),
  );
  for (let step = 0; step < restartsFollowed && idByOrigin.size > 0; step += 1) {
    const rows = await sql.rows<{ id: string; restarted_from: string | null; died_at: Date | null }>(
      selectRestarted,
      [idValues([...idByOrigin.keys()])],
    );
    const next = new Map<string, string>();
    for (const row of rows) {
      const id = idByOrigin.get(row.id);
      if (id === undefined) continue;
      if (row.died_at !== null) deaths.set(id, row.died_at.getTime());
      if (row.restarted_from !== null) next.set(row.restarted_from, id);
    }
    idByOrigin = next;
  }
  return deaths;
};

const selectFirstTokens = `
  SELECT t.id, ${firstTokenOf('t')} AS first_token FROM finished_tasks t FORCE INDEX (PRIMARY) WHERE t.id IN (?)`;

/** Only a task that was retried or restarted has an earlier run to look up. */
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

/** When restarted tasks died for the first time, by id. A task that overtook them after that death still counts. */
export interface RanPast {
  readonly counts: ReadonlyMap<string, number>;
  /** Set if a thread had too many completions: those before this time are not all counted. */
  readonly lookedBackToMs: number | null;
}

/** The number of later tasks of these queues that completed after one of the deaths, by thread. */
export const countRanPast = async (
  sql: Sql,
  threads: DeadByThread,
  queueIds: readonly number[],
): Promise<RanPast> => {
  const counts = new Map<string, number>();
  if (threads.size === 0 || queueIds.length === 0) return { counts, lookedBackToMs: null };
  const hours = await readFinishedHours(sql);
  const firstDeaths = await readFirstDeaths(sql, [...threads.values()].flat());
  const rows = rowsForEach(threads, membersCounted * tasksAThread);
  const reaches: number[] = [];
  await Promise.all(
    [...threads].map(async ([threadKey, tasks]) => {
      const dead = tasks.map((task) => ({ ...task, diedAtMs: firstDeaths.get(task.id) ?? task.diedAtMs }));
      const fromMs = Math.min(...dead.map(({ diedAtMs }) => diedAtMs));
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

const selectDueMembers = `
  SELECT t.id, t.scheduled_at, t.restarted_from,
    IF(t.attempt = 0 AND t.restarted_from IS NULL, NULL, ${firstTokenOf('t')}) AS first_token
  FROM tasks t FORCE INDEX (tasks_line) WHERE t.thread_key = ? AND t.scheduled_at <= ?
  ORDER BY t.scheduled_at DESC, t.id DESC LIMIT ?`;

interface MemberRow {
  id: string;
  scheduled_at: Date;
  restarted_from: string | null;
  first_token: string | null;
}

/** The number of later tasks that are due, by thread. A restart runs after them, unless the death holds the thread. */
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
      const rows = await sql.rows<MemberRow>(selectDueMembers, [
        Buffer.from(threadKey, 'hex'),
        new Date(nowMs),
        rowsForEach(threads, membersCounted),
      ]);
      const members = rows.map((row) => ({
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
