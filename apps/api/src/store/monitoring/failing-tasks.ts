/**
 * Finds the live tasks that have failed. `failed_attempts` has no index by queue, so the candidates come from tasks in
 * backoff, from running retries, and from the latest failures.
 */
import { batchesWithin } from '@spool/contracts';
import type { Sql } from '../../database/pipelined-session.js';
import type { AttemptSummary, ListedError } from '../../shared/attempt-summary.js';
import { idsOf } from '../../shared/collections.js';
import { readLatestErrors } from '../tasks/failed-attempts.js';
import type { PhaseCounts } from './installation-numbers.js';
import { statisticsWidths } from './queue-stats.js';
import { inMainLane } from '../claim/ready-index.js';
import { idValues } from '../sql/key-lists.js';
import { selectEach } from '../sql/statements.js';

/** A live task whose last attempt failed in its current queue. */
export interface FailingTask {
  readonly id: string;
  readonly failures: number;
  readonly firstAtMs: number;
  readonly lastAtMs: number;
}

/** A queue's attempt counts over a recent period. The times are rounded down to the start of a statistics bucket. */
export interface AttemptPeriod {
  readonly failed: number;
  readonly completed: number;
  readonly firstFailureAtMs: number;
  readonly lastFailureAtMs: number;
}

export interface FailingWork {
  /** A sample of the failing tasks, most recent failure first. */
  readonly tasks: readonly FailingTask[];
  /** The last errors of these tasks, by task id. */
  readonly errors: ReadonlyMap<string, ListedError>;
  readonly lastCompletedAtMs: number | null;
  /** The attempt counts for two periods: the last two minutes and the last ten minutes. */
  readonly periods: readonly AttemptPeriod[];
}

interface QueueWithAttempts {
  readonly id: number;
  readonly tasks: PhaseCounts;
  readonly attempts: AttemptSummary;
}

/**
 * Read limits per queue. The queries scan `notDue` future tasks and `leases` running tasks. Each query returns the
 * `kept` tasks with the most attempts.
 */
const most = { notDue: 2_000, leases: 200, kept: 10 } as const;
const idsAtOnce = 1_000;
const periodsMs = [120_000, 600_000] as const;

const selectInBackoff = `(
  SELECT f.id FROM (SELECT id, attempt FROM tasks FORCE INDEX (tasks_ready)
    WHERE queue_id = ? AND ${inMainLane} AND ready_at > NOW(3) LIMIT ${most.notDue}) f
  WHERE f.attempt > 0 ORDER BY f.attempt DESC, f.id LIMIT ${most.kept})`;
const selectRunningRetries = `(
  SELECT t.id FROM (SELECT task_id FROM leases FORCE INDEX (leases_by_queue) WHERE queue_id = ? LIMIT ${most.leases}) l
  STRAIGHT_JOIN tasks t FORCE INDEX (PRIMARY) ON t.id = l.task_id
  WHERE t.attempt > 1 ORDER BY t.attempt DESC, t.id LIMIT ${most.kept})`;
const joinAttempt = (name: string, attempt: string): string =>
  `LEFT JOIN failed_attempts ${name} FORCE INDEX (PRIMARY) ON ${name}.task_id = t.id AND ${name}.attempt = ${attempt}
    AND COALESCE(${name}.queue_id, t.queue_id) = t.queue_id`;
/** Reads each task's first and last failure. For a running task, the last failure is the previous attempt (`b`). */
const selectFailures = `
  SELECT t.id, t.queue_id, COALESCE(a.attempt, b.attempt) AS failures, COALESCE(a.ended_at, b.ended_at) AS last_at,
    f.ended_at AS first_at
  FROM tasks t FORCE INDEX (PRIMARY)
  ${joinAttempt('a', 't.attempt')} ${joinAttempt('b', 'GREATEST(t.attempt, 1) - 1')} ${joinAttempt('f', '1')}
  WHERE t.id IN (?)`;
const selectBuckets = `
  SELECT /* scan: every bucket of ten minutes */ queue_id, bucket_at, failed, completed FROM statistics FORCE INDEX (PRIMARY)
  WHERE queue_id IN (?) AND width_s = ? AND bucket_at >= ?`;
const selectLastCompletion = `(
  SELECT /* scan: the buckets of a queue, back to its last completion */ queue_id, width_s, bucket_at
  FROM statistics FORCE INDEX (PRIMARY) WHERE queue_id = ? AND width_s = ? AND completed > 0 ORDER BY bucket_at DESC LIMIT 1)`;

interface FailureRow {
  readonly id: string;
  readonly queue_id: number;
  readonly failures: number | string | null;
  readonly first_at: Date | null;
  readonly last_at: Date | null;
}

interface BucketRow {
  readonly queue_id: number;
  readonly bucket_at: Date;
  readonly failed: number;
  readonly completed: number;
}

const readCandidates = async (sql: Sql, queues: readonly QueueWithAttempts[]): Promise<string[]> => {
  const inBackoff = await selectEach<{ id: string }>(
    sql,
    selectInBackoff,
    queues.filter(({ tasks }) => tasks.backoff > 0).map(({ id }) => [id]),
  );
  const running = await selectEach<{ id: string }>(
    sql,
    selectRunningRetries,
    queues
      .filter(({ tasks, attempts }) => tasks.in_progress > 0 && attempts.failures !== null)
      .map(({ id }) => [id]),
  );
  const latest = queues
    .filter(
      ({ tasks }) => tasks.ready + tasks.backoff + tasks.scheduled + tasks.waiting + tasks.in_progress > 0,
    )
    .flatMap(({ attempts }) => attempts.failures?.latest ?? []);
  return [...new Set([...idsOf(inBackoff), ...idsOf(running), ...latest.map(({ taskId }) => taskId)])];
};

const failingTaskOf = ({ id, failures, first_at: firstAt, last_at: lastAt }: FailureRow): FailingTask[] => {
  if (lastAt === null) return [];
  // A task that was moved from another queue has no first attempt here, and counts as having failed once.
  const count = firstAt === null ? 1 : Number(failures);
  return [{ id, failures: count, firstAtMs: (firstAt ?? lastAt).getTime(), lastAtMs: lastAt.getTime() }];
};

const periodOf = (buckets: readonly BucketRow[], fromMs: number): AttemptPeriod => {
  const within = buckets.filter((row) => row.bucket_at.getTime() >= fromMs);
  const timesMs = within.filter(({ failed }) => failed > 0).map((row) => row.bucket_at.getTime());
  return {
    failed: within.reduce((sum, { failed }) => sum + failed, 0),
    completed: within.reduce((sum, { completed }) => sum + completed, 0),
    firstFailureAtMs: Math.min(...timesMs),
    lastFailureAtMs: Math.max(...timesMs),
  };
};

/**
 * Estimates each queue's last completion time as the end of its last statistics bucket with a completion. It serves
 * the queues whose summary of attempts has no completion.
 */
const readLastCompletions = async (sql: Sql, queueIds: readonly number[]): Promise<Map<number, number>> => {
  const rows = await selectEach<{ queue_id: number; width_s: number; bucket_at: Date }>(
    sql,
    selectLastCompletion,
    queueIds.flatMap((id) => Object.values(statisticsWidths).map((width) => [id, width])),
  );
  return new Map(
    [...Map.groupBy(rows, (row) => row.queue_id)].map(([id, ofQueue]) => [
      id,
      Math.min(...ofQueue.map((row) => row.bucket_at.getTime() + row.width_s * 1_000)),
    ]),
  );
};

/** Returns a map from queue id to its failing tasks. Queues that have never had a failure are not queried. */
export const readFailingWork = async (
  sql: Sql,
  queues: readonly QueueWithAttempts[],
  nowMs: number,
): Promise<Map<number, FailingWork>> => {
  const rows: FailureRow[] = [];
  const errors = new Map<string, ListedError>();
  for (const ids of batchesWithin(await readCandidates(sql, queues), idsAtOnce, () => 1)) {
    const failed = (await sql.rows<FailureRow>(selectFailures, [idValues(ids)])).filter(
      (row) => row.last_at !== null,
    );
    rows.push(...failed);
    for (const [id, error] of await readLatestErrors(sql, idsOf(failed))) errors.set(id, error);
  }
  const byQueue = Map.groupBy(rows, (row) => row.queue_id);
  const failing = queues.filter(({ id }) => byQueue.has(id));
  if (failing.length === 0) return new Map();
  const period = [
    failing.map(({ id }) => id),
    statisticsWidths.fine,
    new Date(nowMs - Math.max(...periodsMs)),
  ];
  const buckets = Map.groupBy(await sql.rows<BucketRow>(selectBuckets, period), (row) => row.queue_id);
  const completions = await readLastCompletions(
    sql,
    failing.filter(({ attempts }) => attempts.lastCompletedAtMs === null).map(({ id }) => id),
  );
  return new Map(
    failing.map(({ id, attempts }) => [
      id,
      {
        tasks: (byQueue.get(id) ?? [])
          .flatMap(failingTaskOf)
          .sort((left, right) => right.lastAtMs - left.lastAtMs),
        errors,
        lastCompletedAtMs: attempts.lastCompletedAtMs ?? completions.get(id) ?? null,
        periods: periodsMs.map((ms) => periodOf(buckets.get(id) ?? [], nowMs - ms)),
      },
    ]),
  );
};
