/** Counts of completed and failed attempts per worker, queue and minute. */
import { batchesWithin, workerAttemptMinutes } from '@spool/contracts';
import type { Sql } from '../../database/pipelined-session.js';
import { minuteMs } from '../../shared/time.js';
import { sortedBytes } from '../sql/key-lists.js';
import { selectEach } from '../sql/statements.js';

/** A placeholder id for all workers that are not counted individually. No real worker can have this id. */
export const otherWorkers = '';

export interface AttemptCounts {
  readonly completed: number;
  readonly failed: number;
}

export interface WorkerCounts extends AttemptCounts {
  readonly queueId: number;
  readonly workerId: string;
}

/** A worker's attempts in one queue. The times are rounded down to the minute. */
export interface WorkerFacts {
  readonly workerId: string;
  readonly whole: AttemptCounts;
  /** The attempts of this minute and the one before. */
  readonly recent: AttemptCounts;
  readonly lastAtMs: number;
  readonly firstFailureAtMs: number | null;
}

/** The maximum number of rows to read per queue. With very many workers, only the most recent minutes fit. */
const mostRows = 5_000;
const rowsAtOnce = 1_000;
const keptFrom = `NOW(3) - INTERVAL ${workerAttemptMinutes} MINUTE`;

const upsertCounts = `
  INSERT INTO worker_attempts (queue_id, minute_at, worker_id, completed, failed) VALUES ?
  ON DUPLICATE KEY UPDATE completed = completed + VALUES(completed), failed = failed + VALUES(failed)`;
const selectOfWorkers = `
  SELECT worker_id, SUM(completed) AS completed, SUM(failed) AS failed
  FROM worker_attempts FORCE INDEX (worker_attempts_by_worker)
  WHERE worker_id IN (?) AND queue_id IN (?) AND minute_at >= ${keptFrom} GROUP BY worker_id`;
const selectOfQueue = `(
  SELECT a.queue_id, a.worker_id, SUM(a.completed) AS completed, SUM(a.failed) AS failed,
    SUM(a.completed * a.is_recent) AS recent_completed, SUM(a.failed * a.is_recent) AS recent_failed,
    MAX(a.minute_at) AS last_at, CAST(MIN(IF(a.failed > 0, a.minute_at, NULL)) AS DATETIME) AS first_failure_at
  FROM (
    SELECT queue_id, minute_at, worker_id, completed, failed, minute_at > NOW(3) - INTERVAL 2 MINUTE AS is_recent
    FROM worker_attempts FORCE INDEX (PRIMARY)
    WHERE queue_id = ? AND minute_at >= ${keptFrom} ORDER BY minute_at DESC LIMIT ${mostRows}) a
  GROUP BY a.queue_id, a.worker_id)`;
export const fromOldWorkerAttempts = `
  FROM worker_attempts WHERE minute_at < ${keptFrom} ORDER BY minute_at`;
const deleteOld = `DELETE ${fromOldWorkerAttempts} LIMIT ?`;

type Amount = number | string;

interface CountsRow {
  readonly worker_id: Buffer;
  readonly completed: Amount;
  readonly failed: Amount;
}

interface FactsRow extends CountsRow {
  readonly queue_id: number;
  readonly recent_completed: Amount;
  readonly recent_failed: Amount;
  readonly last_at: Date;
  readonly first_failure_at: Date | null;
}

const countsOf = (row: CountsRow): AttemptCounts => ({
  completed: Number(row.completed),
  failed: Number(row.failed),
});

const factsOf = (row: FactsRow): WorkerFacts => ({
  workerId: row.worker_id.toString('utf8'),
  whole: countsOf(row),
  recent: { completed: Number(row.recent_completed), failed: Number(row.recent_failed) },
  lastAtMs: row.last_at.getTime(),
  firstFailureAtMs: row.first_failure_at?.getTime() ?? null,
});

/** Adds counts to the minute that contains `atMs`. Rows are sorted so that all replicas lock them in the same order. */
export const addWorkerAttempts = (sql: Sql, counts: readonly WorkerCounts[], atMs: number): void => {
  const minute = new Date(atMs - (atMs % minuteMs));
  const rows = counts
    .map((one) => ({ bytes: Buffer.from(one.workerId, 'utf8'), ...one }))
    .sort((left, right) => left.queueId - right.queueId || left.bytes.compare(right.bytes))
    .map(({ queueId, bytes, completed, failed }) => [queueId, minute, bytes, completed, failed]);
  for (const batch of batchesWithin(rows, rowsAtOnce, () => 1)) sql.defer(upsertCounts, [batch]);
};

/** Returns a map from worker id to the worker's attempt counts, summed over the given queues. */
export const readWorkerAttempts = async (
  sql: Sql,
  workerIds: readonly string[],
  queueIds: readonly number[],
): Promise<Map<string, AttemptCounts>> => {
  if (workerIds.length === 0) return new Map();
  const rows = await sql.rows<CountsRow>(selectOfWorkers, [sortedBytes(workerIds), queueIds]);
  return new Map(rows.map((row) => [row.worker_id.toString('utf8'), countsOf(row)]));
};

/** Returns a map from queue id to the recent attempt counts of each worker in that queue. */
export const readWorkerFacts = async (
  sql: Sql,
  queueIds: readonly number[],
): Promise<Map<number, WorkerFacts[]>> => {
  const rows = await selectEach<FactsRow>(
    sql,
    selectOfQueue,
    queueIds.map((id) => [id]),
  );
  return new Map(
    [...Map.groupBy(rows, (row) => row.queue_id)].map(([id, ofQueue]) => [id, ofQueue.map(factsOf)]),
  );
};

/** Deletes up to `limit` rows that are too old to be read again, and returns the number deleted. */
export const pruneWorkerAttempts = async (sql: Sql, limit: number): Promise<number> =>
  (await sql.change(deleteOld, [limit])).affectedRows;
