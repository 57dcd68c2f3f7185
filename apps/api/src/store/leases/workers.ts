import { Injectable } from '@nestjs/common';
import { limits, type UnhandledType } from '@spool/contracts';
import { Database } from '../../database/database.js';
import type { Sql } from '../../database/pipelined-session.js';
import { secondMs } from '../../shared/time.js';
import { fromFirstReady } from '../claim/ready-index.js';
import { pushWorkerPrefix } from '../claim/suspects.js';
import { textOrNull } from '../sql/column-values.js';
import { sortedBytes } from '../sql/key-lists.js';
import { type Prepared, selectEach } from '../sql/statements.js';

/** A worker that dequeues from a queue. `types` is undefined if the worker accepts every task type. */
interface WorkerSeen {
  readonly workerId: string;
  readonly types?: TypesTaken;
}

interface TypesTaken {
  readonly list: readonly (string | null)[];
}

/** A worker's last call on a queue. */
interface WorkerCall extends WorkerSeen {
  readonly queueId: number;
}

/** A worker that has called in the last five minutes, or that holds a lease. */
export interface WorkerRecord {
  readonly workerId: string;
  readonly queueIds: readonly number[];
  readonly presentQueueIds: readonly number[];
  readonly lastCallAtMs: number;
  readonly leases: number;
}

/** How long a worker counts as active after its last call. */
const seenWithin = 'INTERVAL 5 MINUTE';
/** An idle worker asks again after the longest poll. Its call is stored a moment later. */
export const askedWithin = `INTERVAL ${limits.waitMs / secondMs + 5} SECOND`;
/**
 * The condition that a listed worker `w` is present in its queue, although it may hold no lease there. A replica that
 * pushes stops asking while the endpoint throttles, so it counts for as long as it is listed. So does a worker that is
 * busy in another queue.
 */
const isPresent = `(w.last_call_at > NOW(3) - ${askedWithin} OR w.worker_id LIKE '${pushWorkerPrefix}%'
        OR w.worker_id IN (SELECT b.worker_id FROM leases b))`;
const upsertCalls = (count: number): string => `
  INSERT INTO workers (worker_id, queue_id, types, last_call_at)
  VALUES ${Array.from({ length: count }, () => '(?, ?, ?, NOW(3))').join(', ')}
  ON DUPLICATE KEY UPDATE types = VALUES(types), last_call_at = NOW(3)`;
const nameContains = 'LOCATE(LOWER(?), LOWER(CONVERT(s.worker_id USING utf8mb4)) COLLATE utf8mb4_bin) > 0';
const selectSeen = (hasName: boolean): string => `
  SELECT /* scan: leases have no index by worker, and one pass counts them all */
    s.worker_id, GROUP_CONCAT(DISTINCT s.queue_id) AS queue_ids, MAX(s.called_at) AS last_call_at, SUM(s.leases) AS leases,
    GROUP_CONCAT(DISTINCT IF(s.is_present, s.queue_id, NULL)) AS present_ids
  FROM (
    SELECT w.worker_id, w.queue_id, w.last_call_at AS called_at, 0 AS leases, ${isPresent} AS is_present FROM workers w
    WHERE w.last_call_at > NOW(3) - ${seenWithin} AND w.queue_id IN (?) AND w.worker_id > ?
    UNION ALL
    SELECT l.worker_id, l.queue_id, MAX(COALESCE(l.heard_at, l.started_at)), COUNT(*), 1 FROM leases l
    WHERE l.queue_id IN (?) AND l.worker_id > ? GROUP BY l.worker_id, l.queue_id) s
  ${hasName ? `WHERE ${nameContains}` : ''} GROUP BY s.worker_id ORDER BY s.worker_id LIMIT ?`;
const countSeen = `
  SELECT /* scan: the workers and leases of these queues */ s.queue_id, COUNT(DISTINCT s.worker_id) AS workers,
    COUNT(DISTINCT IF(s.is_present, s.worker_id, NULL)) AS present FROM (
    SELECT queue_id, worker_id, ${isPresent} AS is_present FROM workers w FORCE INDEX (workers_by_queue)
    WHERE queue_id IN (?) AND last_call_at > NOW(3) - ${seenWithin}
    UNION
    SELECT queue_id, worker_id, 1 FROM leases FORCE INDEX (leases_by_queue) WHERE queue_id IN (?)) s
  GROUP BY s.queue_id`;
export const fromUnseenWorkers = `FROM workers WHERE last_call_at < NOW(3) - INTERVAL 1 DAY`;
const deleteUnseen = `DELETE ${fromUnseenWorkers} LIMIT ?`;

/** Sets each worker's last call time to now. */
const recordCalls = async (sql: Sql, calls: readonly WorkerCall[]): Promise<void> => {
  if (calls.length === 0) return;
  const rows = calls
    .map(({ workerId, queueId, types }) => ({
      bytes: Buffer.from(workerId, 'utf8'),
      queueId,
      types: types === undefined ? null : JSON.stringify(types.list),
    }))
    .sort((left, right) => left.bytes.compare(right.bytes) || left.queueId - right.queueId);
  await sql.change(
    upsertCalls(rows.length),
    rows.flatMap(({ bytes, queueId, types }) => [bytes, queueId, types]),
  );
};

/**
 * Lists a page of the workers that called these queues in the last five minutes, or hold leases in them. The page is
 * sorted by worker id, and starts after `after`.
 */
export const readWorkersSeen = async (
  sql: Sql,
  which: {
    readonly queueIds: readonly number[];
    readonly name?: string | undefined;
    readonly after: string;
    readonly limit: number;
  },
): Promise<WorkerRecord[]> => {
  if (which.queueIds.length === 0) return [];
  const after = Buffer.from(which.after, 'utf8');
  const names = which.name === undefined ? [] : [which.name];
  const rows = await sql.rows<{
    worker_id: Buffer;
    queue_ids: string;
    present_ids: string | null;
    last_call_at: Date;
    leases: string | number;
  }>(selectSeen(names.length > 0), [which.queueIds, after, which.queueIds, after, ...names, which.limit]);
  return rows.map((row) => ({
    workerId: row.worker_id.toString('utf8'),
    queueIds: row.queue_ids.split(',').map(Number),
    presentQueueIds: row.present_ids?.split(',').map(Number) ?? [],
    lastCallAtMs: row.last_call_at.getTime(),
    leases: Number(row.leases),
  }));
};

/** Counts the workers that {@link readWorkersSeen} lists, by queue id. A queue without workers has no entry. */
export const countWorkersSeen = async (
  sql: Sql,
  queueIds: readonly number[],
): Promise<Map<number, { readonly workers: number; readonly presentWorkers: number }>> => {
  if (queueIds.length === 0) return new Map();
  const rows = await sql.rows<{ queue_id: number; workers: string | number; present: string | number }>(
    countSeen,
    [queueIds, queueIds],
  );
  return new Map(
    rows.map((row) => [row.queue_id, { workers: Number(row.workers), presentWorkers: Number(row.present) }]),
  );
};

/** Deletes workers not seen for a day; returns how many rows. */
export const pruneWorkers = async (sql: Sql, limit: number): Promise<number> =>
  (await sql.change(deleteUnseen, [limit])).affectedRows;

/** Buffers this replica's worker calls in memory until {@link flush}, so that a dequeue needs no extra write. */
@Injectable()
export class WorkersSeen {
  private readonly calls = new Map<string, WorkerCall>();

  private lastFlush: Promise<unknown> = Promise.resolve();

  constructor(private readonly database: Database) {}

  /** Notes that workers dequeued from a queue. */
  note(queueId: number, callers: readonly WorkerSeen[]): void {
    for (const { workerId, types } of callers)
      this.calls.set(`${queueId}:${workerId}`, {
        workerId,
        queueId,
        ...(types === undefined ? {} : { types }),
      });
  }

  /** Stores the noted calls. It resolves only when the calls of earlier flushes are stored too. */
  flush(): Promise<void> {
    const flushed = this.lastFlush.then(() => this.store());
    this.lastFlush = flushed.catch(() => null);
    return flushed;
  }

  private async store(): Promise<void> {
    const calls = [...this.calls.values()];
    this.calls.clear();
    if (calls.length > 0) await this.database.writeWithoutWaking((sql) => recordCalls(sql, calls));
  }
}

/** The types that the workers of a queue ask for: `all` if one takes every type, `none` if no worker was seen. */
export type RequestedTypes = 'all' | 'none' | ReadonlySet<string | null>;

const mostWorkers = 2_000;
const mostTasks = 2_000;

const selectSeenWorkers = `
  SELECT types FROM workers FORCE INDEX (workers_by_queue)
  WHERE queue_id = ? AND last_call_at > NOW(3) - ${seenWithin} ORDER BY last_call_at LIMIT ${mostWorkers}`;
/** Selects the workers that ask for tasks or are busy. */
const selectPresentWorkers = `
  SELECT /* scan: the workers of one queue, and the leases */ k.types FROM (
    SELECT worker_id FROM workers w FORCE INDEX (workers_by_queue)
    WHERE queue_id = ? AND last_call_at > NOW(3) - ${seenWithin}
      AND ${isPresent}
    UNION
    SELECT worker_id FROM leases FORCE INDEX (leases_by_queue) WHERE queue_id = ?) p
  STRAIGHT_JOIN workers k FORCE INDEX (PRIMARY) ON k.worker_id = p.worker_id AND k.queue_id = ? LIMIT ${mostWorkers}`;
/**
 * Selects the distinct lists of task types that some workers ask for. It groups by a hash of each list, because
 * GROUP BY may compare only a prefix of long strings.
 */
const selectTypesOf = (workers: string): string =>
  `SELECT MIN(w.types) AS types, COUNT(*) AS workers FROM (${workers}) w GROUP BY SHA2(w.types, 256)`;
const selectRunningTypes = `
  SELECT DISTINCT t.type FROM (SELECT task_id FROM leases FORCE INDEX (leases_by_queue) WHERE queue_id = ? LIMIT ?) l
  STRAIGHT_JOIN tasks t FORCE INDEX (PRIMARY) ON t.id = l.task_id`;
const countReadyByType = `SELECT r.type, COUNT(*) AS ready FROM (SELECT type ${fromFirstReady}) r GROUP BY r.type`;
/** The search for the types that no worker asks for takes steps through the index by type. */
const typeSearch = { steps: 10, entries: 200, types: 100 } as const;
const selectOtherTypes = `
  SELECT DISTINCT e.type FROM (SELECT type FROM tasks FORCE INDEX (tasks_by_type)
    WHERE queue_id = ? AND type NOT IN (?) AND type > ? ORDER BY type LIMIT ${typeSearch.entries}) e ORDER BY e.type`;
const countParkedOfType = `(
  SELECT r.type, COUNT(*) AS ready FROM (SELECT type FROM tasks FORCE INDEX (tasks_by_type)
    WHERE queue_id = ? AND type <=> ? AND lane > '' LIMIT ?) r GROUP BY r.type)`;

interface TypeRow {
  readonly type: Buffer | null;
  readonly ready: number | string;
}

/**
 * Returns the task types of some workers, or `all` if there are too many workers to read. The types of running tasks
 * are included, because a worker that is busy with a long task does not dequeue.
 */
const readTypesOf = async (
  sql: Sql,
  queueId: number,
  [select, parameters]: Prepared,
): Promise<RequestedTypes> => {
  const rows = await sql.rows<{ types: string | null; workers: number | string }>(
    selectTypesOf(select),
    parameters,
  );
  if (rows.length === 0) return 'none';
  const workers = rows.reduce((sum, row) => sum + Number(row.workers), 0);
  if (workers >= mostWorkers || rows.some(({ types }) => types === null)) return 'all';
  // The cast is safe, because the lists were validated in the workers' requests.
  const listed = rows.flatMap(({ types }) => JSON.parse(types ?? '[]') as (string | null)[]);
  const running = await sql.rows<{ type: Buffer | null }>(selectRunningTypes, [queueId, mostTasks]);
  return new Set([...listed, ...running.map(({ type }) => textOrNull(type))]);
};

/** Returns the task types of the workers that have asked in the last half minute, or that are busy. */
export const readPresentTypes = (sql: Sql, queueId: number): Promise<RequestedTypes> =>
  readTypesOf(sql, queueId, [selectPresentWorkers, [queueId, queueId, queueId]]);

/**
 * Like {@link readPresentTypes}, but if no worker is present, those of the last five minutes count. A restart of all
 * workers therefore raises no alert.
 */
export const readRequestedTypes = async (sql: Sql, queueId: number): Promise<RequestedTypes> => {
  const present = await readPresentTypes(sql, queueId);
  return present === 'none' ? await readTypesOf(sql, queueId, [selectSeenWorkers, [queueId]]) : present;
};

/** Counts the parked tasks of other types than `requested`. It goes by type, because one lane can hide all others. */
const countParkedOfOtherTypes = async (
  sql: Sql,
  queueId: number,
  requested: ReadonlySet<string | null>,
): Promise<TypeRow[]> => {
  // No type is empty, and SQL has no empty list.
  const named = sortedBytes(['', ...[...requested].filter((type) => type !== null)]);
  const types: (Buffer | null)[] = requested.has(null) ? [] : [null];
  for (let step = 0; step < typeSearch.steps && types.length < typeSearch.types; step += 1) {
    const after = types.at(-1) ?? Buffer.alloc(0);
    const rows = await sql.rows<{ type: Buffer }>(selectOtherTypes, [queueId, named, after]);
    if (rows.length === 0) break;
    types.push(...rows.map(({ type }) => type));
  }
  const limit = Math.min(mostTasks, Math.ceil((typeSearch.steps * mostTasks) / types.length));
  return await selectEach<TypeRow>(
    sql,
    countParkedOfType,
    types.map((type) => [queueId, type, limit]),
  );
};

/**
 * Finds the task types that have ready tasks but no worker, most frequent first. Checks up to 2,000 tasks in the main
 * lane, and counts up to 2,000 parked tasks of each type. The result is empty if some worker accepts every type, or if
 * there are no workers.
 */
export const readUnhandledTypes = async (sql: Sql, queueId: number): Promise<UnhandledType[]> => {
  const requested = await readRequestedTypes(sql, queueId);
  if (requested === 'all' || requested === 'none') return [];
  const found = await Promise.all([
    sql.rows<TypeRow>(countReadyByType, [queueId, mostTasks]),
    countParkedOfOtherTypes(sql, queueId, requested),
  ]);
  const counts = new Map<string | null, number>();
  for (const row of found.flat()) {
    const type = textOrNull(row.type);
    if (!requested.has(type)) counts.set(type, (counts.get(type) ?? 0) + Number(row.ready));
  }
  return [...counts]
    .map(([type, ready]) => ({ type, ready }))
    .sort((left, right) => right.ready - left.ready);
};
