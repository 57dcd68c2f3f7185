import type { Hold } from '@spool/thread-engine';
import type { Sql } from '../../database/pipelined-session.js';
import { hexOrNull, msOrNull } from '../sql/column-values.js';
import { deletionByKey } from '../sql/deletions.js';
import { keyValues } from '../sql/key-lists.js';
import { type Condition, valuesOf, whereOf, likePrefix } from '../sql/statements.js';
import type { ThreadIdentity } from './threads.js';

/** A hold on a thread (R22). Lock the thread before changing its hold. */
export interface HoldRecord extends ThreadIdentity, Hold {
  /**
   * The queue under which the hold is listed. Reading or changing the hold requires access to this queue, or to all
   * queues if the id is 0.
   */
  readonly queueId: number;
  /** The name of the caller who held the thread. */
  readonly heldBy: string;
  /** If a task's death caused the hold (R23), the error group of that task. */
  readonly group: string | null;
}

interface HoldRow {
  thread_key: Buffer;
  thread_id: Buffer;
  scope_queue_id: number;
  queue_id: number;
  reason: string;
  held_by: Buffer;
  held_at: Date;
  expires_at: Date | null;
  dead_task_id: string | null;
  error_group: Buffer | null;
}

const changingColumns = [
  'queue_id',
  'reason',
  'held_by',
  'held_at',
  'expires_at',
  'dead_task_id',
  'error_group',
];
const columns = `thread_key, thread_id, scope_queue_id, ${changingColumns.join(', ')}`;
const upsertHolds = `
  INSERT INTO thread_holds (${columns}) VALUES ?
  ON DUPLICATE KEY UPDATE ${changingColumns.map((name) => `${name} = VALUES(${name})`).join(', ')}`;
const selectByKey = `SELECT ${columns} FROM thread_holds FORCE INDEX (PRIMARY) WHERE thread_key IN (?)`;
export const fromExpiredHolds =
  'FROM thread_holds FORCE INDEX (thread_holds_by_expiry) WHERE expires_at <= NOW(3)';
/**
 * Selects the expired holds by expiry time. Ties are sorted by thread key, so that all replicas split a backlog into
 * the same batches.
 */
const selectExpired = (order: 'ASC' | 'DESC'): string => `
  SELECT thread_key, thread_id, scope_queue_id, queue_id ${fromExpiredHolds}
  ORDER BY expires_at ${order}, thread_key ${order} LIMIT ?`;
const selectOfScope = `
  SELECT /* scan: the holds of a queue */ ${columns} FROM thread_holds WHERE queue_id = ? AND scope_queue_id = queue_id`;
const countByQueue = `
  SELECT /* scan: holds are few and have no counter */ queue_id, COUNT(*) AS holds, COUNT(dead_task_id) AS deaths,
    MIN(held_at) AS first_at
  FROM thread_holds FORCE INDEX (thread_holds_by_queue) GROUP BY queue_id`;
const deleteByKey = deletionByKey('thread_holds', 'thread_key');

type HeldThread = ThreadIdentity & Pick<HoldRecord, 'queueId'>;
type HeldThreadRow = Pick<HoldRow, 'thread_key' | 'thread_id' | 'scope_queue_id' | 'queue_id'>;

const heldThreadOf = (row: HeldThreadRow): HeldThread => ({
  key: row.thread_key.toString('hex'),
  threadId: row.thread_id.toString('utf8'),
  scopeQueueId: row.scope_queue_id,
  queueId: row.queue_id,
});

const recordOf = (row: HoldRow): HoldRecord => ({
  ...heldThreadOf(row),
  reason: row.reason,
  heldBy: row.held_by.toString('utf8'),
  heldAtMs: row.held_at.getTime(),
  untilMs: msOrNull(row.expires_at),
  deadTaskId: row.dead_task_id,
  group: hexOrNull(row.error_group),
});

/** Inserts or replaces the holds of locked threads. */
export const storeHolds = (sql: Sql, holds: readonly HoldRecord[]): void => {
  const rows = holds.map((hold) => [
    Buffer.from(hold.key, 'hex'),
    Buffer.from(hold.threadId, 'utf8'),
    hold.scopeQueueId,
    hold.queueId,
    hold.reason,
    Buffer.from(hold.heldBy, 'utf8'),
    new Date(hold.heldAtMs),
    hold.untilMs === null ? null : new Date(hold.untilMs),
    hold.deadTaskId,
    hold.group === null ? null : Buffer.from(hold.group, 'hex'),
  ]);
  if (rows.length > 0) sql.defer(upsertHolds, [rows]);
};

/** Deletes the holds of locked threads. */
export const deleteHolds = (sql: Sql, keys: readonly string[]): void => {
  if (keys.length > 0) sql.defer(...deleteByKey(keys));
};

/**
 * Deletes the holds on the threads that are private to a queue (`threadScope: 'queue'`). This is for when the queue is
 * deleted or changes its `threadScope`. The queue must have no live tasks. Returns the deleted holds.
 */
export const deleteHoldsOfScope = async (sql: Sql, queueId: number): Promise<HoldRecord[]> => {
  const holds = (await sql.rows<HoldRow>(selectOfScope, [queueId])).map(recordOf);
  deleteHolds(
    sql,
    holds.map(({ key }) => key),
  );
  return holds;
};

/** Returns a map from thread key to hold. Threads that are not held are left out. */
export const readHolds = async (sql: Sql, keys: readonly string[]): Promise<Map<string, HoldRecord>> => {
  const rows = keys.length === 0 ? [] : await sql.rows<HoldRow>(selectByKey, [keyValues(keys)]);
  return new Map(rows.map(recordOf).map((hold) => [hold.key, hold]));
};

/** Finds the threads whose holds have expired, without locking them. */
export const findExpiredHolds = async (
  sql: Sql,
  end: 'earliest' | 'latest',
  limit: number,
): Promise<HeldThread[]> =>
  (await sql.rows<HeldThreadRow>(selectExpired(end === 'earliest' ? 'ASC' : 'DESC'), [limit])).map(
    heldThreadOf,
  );

/** A request for a page of holds. A null filter matches every hold. */
export interface HoldSelection {
  readonly queueIds: readonly number[] | null;
  readonly keys: readonly string[] | null;
  readonly group: string | null;
  readonly prefix?: string | null;
  readonly after: (Pick<HoldRecord, 'heldAtMs' | 'key'> & { readonly isDeliberate?: boolean }) | null;
  readonly rows: number;
}

type HoldFilter = Omit<HoldSelection, 'after' | 'rows'>;

const conditionsOf = ({ queueIds, keys, group, prefix = null }: HoldFilter): Condition[] => {
  const conditions: Condition[] = [];
  if (queueIds !== null) conditions.push(['queue_id IN (?)', queueIds]);
  if (keys !== null) conditions.push(['thread_key IN (?)', keyValues(keys)]);
  if (group !== null) conditions.push(['error_group = ?', Buffer.from(group, 'hex')]);
  if (prefix !== null) conditions.push(['thread_id LIKE ?', likePrefix(prefix)]);
  return conditions;
};

const fromHolds = '/* scan: holds are few */ FROM thread_holds';

/** Counts the holds that match a filter, and how many of them were caused by a task's death. */
export const countMatchingHolds = async (
  sql: Sql,
  filter: HoldFilter,
): Promise<Omit<HoldCounts, 'sinceMs'>> => {
  if (filter.queueIds?.length === 0) return { threads: 0, deaths: 0 };
  const conditions = conditionsOf(filter);
  const [row] = await sql.rows<{ holds: number | string; deaths: number | string }>(
    `SELECT COUNT(*) AS holds, COUNT(dead_task_id) AS deaths ${fromHolds} WHERE ${whereOf(conditions)}`,
    valuesOf(conditions),
  );
  return { threads: Number(row?.holds ?? 0), deaths: Number(row?.deaths ?? 0) };
};

const pageOfHolds = (where: string): string =>
  `WHERE ${where} AND held_at >= ? AND (held_at > ? OR thread_key > ?) ORDER BY held_at, thread_key LIMIT ?`;

/**
 * The queries that list all holds, the holds that someone set on purpose, and those caused by a task's death. The last
 * query avoids the index `thread_holds_by_age`, which lacks `dead_task_id`. With that index, it would have to read the
 * row of every older hold to reach a recent death.
 */
const selectKinds = {
  all: (where: string) => `SELECT ${columns} ${fromHolds} ${pageOfHolds(where)}`,
  deliberate: (where: string) =>
    `SELECT ${columns} ${fromHolds} ${pageOfHolds(`${where} AND dead_task_id IS NULL`)}`,
  deaths: (where: string) => `
    SELECT ${columns} FROM (
      SELECT thread_key AS found_key ${fromHolds} IGNORE INDEX (thread_holds_by_age)
      ${pageOfHolds(`${where} AND dead_task_id IS NOT NULL`)}) found
    STRAIGHT_JOIN thread_holds FORCE INDEX (PRIMARY) ON thread_key = found_key ORDER BY held_at, thread_key`,
};

export type HoldKind = keyof typeof selectKinds;

/** Lists the holds of one kind, oldest first. */
export const listHolds = async (
  sql: Sql,
  selection: HoldSelection,
  kind: HoldKind,
): Promise<HoldRecord[]> => {
  const { queueIds, after, rows } = selection;
  if (queueIds?.length === 0) return [];
  const conditions = conditionsOf(selection);
  const afterAt = new Date(after?.heldAtMs ?? 0);
  const values = [...valuesOf(conditions), afterAt, afterAt, Buffer.from(after?.key ?? '', 'hex'), rows];
  return (await sql.rows<HoldRow>(selectKinds[kind](whereOf(conditions)), values)).map(recordOf);
};

/** Lists the holds caused by deaths, followed by the other holds. Skips the query for a kind whose count is 0. */
const listDeathsFirst = async (
  sql: Sql,
  selection: HoldSelection,
  { threads, deaths }: Omit<HoldCounts, 'sinceMs'>,
): Promise<HoldRecord[]> => {
  const isPastDeaths = selection.after?.isDeliberate === true;
  const dead =
    isPastDeaths || deaths === 0 ? [] : await listHolds(sql, selection, deaths < threads ? 'deaths' : 'all');
  const rest = {
    ...selection,
    after: isPastDeaths ? selection.after : null,
    rows: selection.rows - dead.length,
  };
  return rest.rows === 0 || deaths === threads
    ? dead
    : [...dead, ...(await listHolds(sql, rest, 'deliberate'))];
};

/**
 * Lists a page of holds, oldest first. With `areDeathsFirst`, the holds caused by a task's death come before all
 * others. `total` is the number of matches across all pages.
 */
export const selectHolds = async (
  sql: Sql,
  selection: HoldSelection,
  areDeathsFirst: boolean,
): Promise<{ readonly holds: HoldRecord[]; readonly total: number }> => {
  const counts = await countMatchingHolds(sql, selection);
  const holds = await (areDeathsFirst
    ? listDeathsFirst(sql, selection, counts)
    : listHolds(sql, selection, 'all'));
  return { holds, total: counts.threads };
};

/** A queue's hold counts: all held threads, and those held by a death. `sinceMs` is when the oldest hold began. */
export interface HoldCounts {
  readonly threads: number;
  readonly deaths: number;
  readonly sinceMs: number;
}

/** The counts of a queue without holds. */
export const noHolds: HoldCounts = { threads: 0, deaths: 0, sinceMs: 0 };

/** Counts holds by queue id. */
export const countHolds = async (sql: Sql): Promise<Map<number, HoldCounts>> => {
  const rows = await sql.rows<{
    queue_id: number;
    holds: string;
    deaths: string;
    first_at: Date;
  }>(countByQueue);
  return new Map(
    rows.map((row) => [
      row.queue_id,
      { threads: Number(row.holds), deaths: Number(row.deaths), sinceMs: row.first_at.getTime() },
    ]),
  );
};
