import { compareMembers, isolatedLapses, type ReservableMember, standingIds } from '@spool/thread-engine';
import type { Sql } from '../../database/pipelined-session.js';
import { HexBytes } from '../../database/statement-text.js';
import { indexBy } from '../../shared/collections.js';
import { sqlTime } from '../../shared/time.js';
import { readBreakers } from './breakers.js';
import type { Lease } from '../leases/leases.js';
import { findPausedLeases } from '../queues/overrides.js';
import { readQueuesNow } from '../queues/queues.js';
import { msOrNull, textOrNull } from '../sql/column-values.js';
import { idValues } from '../sql/key-lists.js';
import { selectEach } from '../sql/statements.js';
import { liveColumns, type LiveTask, liveTaskOf, type LiveTaskRow } from '../tasks/tasks.js';
import { readThreads, type ThreadRecord } from '../threads/threads.js';
import { payloadOf } from '../tasks/payloads.js';

/** A search for the first `limit` members of a thread, excluding the running member. */
export interface OthersSearch {
  readonly threadKey: string;
  readonly runningId: string;
  /**
   * The scheduled time at which the search starts, or null to read from the beginning. Set it only if no member is
   * earlier. The read then skips deleted index entries.
   */
  readonly fromMs: number | null;
  readonly limit: number;
}

/** A member that waits behind its thread's leased task. The payload is not loaded. */
export interface OtherMember extends ReservableMember {
  readonly payloadBytes: number;
}

interface OtherRow {
  place: number | string;
  id: string;
  scheduled_at: Date;
  queue_id: number;
  limit_key: Buffer | null;
  type: Buffer | null;
  attempt: number;
  possibly_run: number;
  payload_bytes: number;
  expiry: Date | null;
}

const selectOthers = `
  (SELECT ? AS place, id, scheduled_at, queue_id, limit_key, type, attempt, possibly_run, payload_bytes, expiry
    FROM tasks FORCE INDEX (tasks_line)
    WHERE thread_key = ? AND (scheduled_at > ? OR scheduled_at = ? AND id > ?) AND id <> ?
    ORDER BY thread_key, scheduled_at, id LIMIT ?)`;
const earliestTime = '1000-01-01';

const otherOf = (row: OtherRow): OtherMember => ({
  id: row.id,
  scheduledAtMs: row.scheduled_at.getTime(),
  queueId: row.queue_id,
  limitKey: textOrNull(row.limit_key),
  type: textOrNull(row.type),
  attempt: row.attempt,
  isPossiblyRun: row.possibly_run === 1,
  payloadBytes: row.payload_bytes,
  expiresAtMs: msOrNull(row.expiry),
});

/** Finds the members for each search, in running order and without a lock. The lists have the order of `searches`. */
export const findOthers = async (sql: Sql, searches: readonly OthersSearch[]): Promise<OtherMember[][]> => {
  const rows = await selectEach<OtherRow>(
    sql,
    selectOthers,
    searches.map(({ threadKey, runningId, fromMs, limit }, place) => {
      const from = fromMs === null ? earliestTime : sqlTime(fromMs);
      const id = BigInt(runningId);
      return [place, new HexBytes(threadKey), from, from, id, id, limit];
    }),
  );
  const byPlace = Map.groupBy(rows, ({ place }) => Number(place));
  // UNION does not guarantee the order of rows.
  return searches.map((_, place) => (byPlace.get(place) ?? []).map(otherOf).sort(compareMembers));
};

/**
 * Narrows each search to the index range that holds the thread's members: it starts at their lower time bound
 * (`lineStartMs`), and asks for no more members than exist. This avoids scanning deleted index entries that the
 * database cannot purge while an old snapshot is open.
 */
const withinLines = (
  searches: readonly OthersSearch[],
  threads: ReadonlyMap<string, ThreadRecord>,
): OthersSearch[] =>
  searches.map((search) => {
    const { size = 1, lineStartMs = null } = threads.get(search.threadKey) ?? {};
    const fromStartMs = lineStartMs === null || lineStartMs === Infinity ? null : lineStartMs - 1;
    return {
      ...search,
      fromMs: search.fromMs ?? fromStartMs,
      limit: Math.min(search.limit, Math.max(0, size - 1)),
    };
  });

/**
 * Like {@link findOthers}, but also reads the threads' rows. If the database is behind in purging deleted index
 * entries, the threads are read first and used to narrow the searches.
 */
export const findOthersWithThreads = async (
  sql: Sql,
  searches: readonly OthersSearch[],
  isPurgeBehind: boolean,
): Promise<[OtherMember[][], Map<string, ThreadRecord>]> => {
  const keys = searches.map(({ threadKey }) => threadKey);
  if (!isPurgeBehind) return await Promise.all([findOthers(sql, searches), readThreads(sql, keys)]);
  const threads = await readThreads(sql, keys);
  return [await findOthers(sql, withinLines(searches, threads)), threads];
};

/** A member that a claim has locked in order to reserve it. */
export interface ReservedMember extends LiveTask {
  readonly payload: string;
}

const lockById = `
  SELECT ${liveColumns}, ${payloadOf('t', 'FOR UPDATE')} AS payload FROM tasks t FORCE INDEX (PRIMARY)
  WHERE t.id IN (?) FOR UPDATE SKIP LOCKED`;

/** Locks members and reads them with their payloads. Skips members that another transaction has locked, and those whose payload is missing. */
export const lockToReserve = async (
  sql: Sql,
  ids: readonly string[],
): Promise<Map<string, ReservedMember>> => {
  if (ids.length === 0) return new Map();
  const rows = await sql.rows<LiveTaskRow & { payload: string | null }>(lockById, [idValues(ids)]);
  const members = rows.flatMap((row) =>
    row.payload === null ? [] : Object.assign(liveTaskOf(row), { payload: row.payload }),
  );
  return indexBy(members, ({ id }) => id);
};

const markById = `
  UPDATE tasks t FORCE INDEX (PRIMARY) SET t.possibly_run = 1, t.lapses = LEAST(t.lapses + 1, ${isolatedLapses})
  WHERE t.id IN (?)`;

/**
 * Marks reserved tasks as possibly run (A6), and increments their counts of consecutive lapses, with the same cap as
 * the engine's `lapsesAfter` (R33). The caller must have locked their threads.
 */
export const markPossiblyRun = (sql: Sql, ids: readonly string[]): void => {
  if (ids.length > 0) sql.defer(markById, [idValues(ids)]);
};

/**
 * Returns a map from lease key to the ids of the tasks that lookahead still reserves for that lease. The list stored in
 * the lease can be out of date, because a command such as a pause or a hold does not update it. The list is therefore
 * checked against the current state of the thread and the queue (A5).
 */
export const readStandingIds = async (
  sql: Sql,
  leases: readonly Lease[],
  isPurgeBehind = false,
): Promise<Map<string, string[]>> => {
  const reserving = leases.flatMap(({ reservation, ...lease }) =>
    reservation === null ? [] : [{ reservation, ...lease }],
  );
  if (reserving.length === 0) return new Map();
  const searches = reserving.map(({ key, taskId, reservation }) => ({
    threadKey: key,
    runningId: taskId,
    fromMs: null,
    limit: reservation.ids.length,
  }));
  const [[others, threads], { queues, nowMs }] = await Promise.all([
    findOthersWithThreads(sql, searches, isPurgeBehind),
    readQueuesNow(
      sql,
      reserving.map(({ queueId }) => queueId),
    ),
  ]);
  const overridden = reserving.filter(({ queueId }) => queues.get(queueId)?.overridden !== 'none');
  const [breakers, pausedKeys] = await Promise.all([
    readBreakers(sql, [...queues.values()]),
    findPausedLeases(
      sql,
      overridden.map(({ key }) => key),
    ),
  ]);
  return new Map(
    reserving.map(({ key, queueId, reservation }, place) => {
      const queue = queues.get(queueId);
      const isStopped =
        threads.get(key)?.isHeld !== false ||
        pausedKeys.has(key) ||
        queue?.isPaused !== false ||
        queue.configuration.lookahead === 0 ||
        breakers.get(queueId)?.breaker.state === 'open';
      return [key, standingIds(reservation, { nowMs, queueId, isStopped, others: others[place] ?? [] })];
    }),
  );
};
