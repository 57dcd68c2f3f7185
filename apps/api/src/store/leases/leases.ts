import { type Reservation, reservationMs } from '@spool/thread-engine';
import type { Sql } from '../../database/pipelined-session.js';
import { HexBytes } from '../../database/statement-text.js';
import { indexBy } from '../../shared/collections.js';
import { sqlTime } from '../../shared/time.js';
import { deletionByKey } from '../sql/deletions.js';
import { insertedAt, insertGeneratingAtEnd } from '../sql/generated-ids.js';
import { deferRows, idValues, keyValues, rowTable } from '../sql/key-lists.js';
import type { InsertedIds } from '../tasks/task-inserts.js';

const keyBytes = 16;

/**
 * The key of a task's lease: its thread's key, or the task's id in 16 bytes if it has no thread. This is the primary
 * key of `leases`, so the database refuses a second lease for a thread (R1). Only a thread's key has its top bit set,
 * so the two kinds cannot collide.
 */
export const leaseKeyOf = (taskId: string, threadKey: string | null): string =>
  threadKey ??
  BigInt(taskId)
    .toString(16)
    .padStart(keyBytes * 2, '0');

const leaseKeyIn = (threadKey: string, taskId: string): string =>
  `COALESCE(${threadKey}, UNHEX(LPAD(HEX(${taskId}), ${keyBytes * 2}, '0')))`;

/** {@link leaseKeyOf} as an SQL expression, for a row of `tasks` under an alias. */
export const leaseKeyOfTask = (alias: string): string => leaseKeyIn(`${alias}.thread_key`, `${alias}.id`);

const largestTaskId = 2n ** 63n - 1n;

/** Whether a lease key is a thread's key. */
export const isThreadKey = (leaseKey: string): boolean => Number.parseInt(leaseKey.charAt(0), 16) >= 8;

/**
 * Decodes the task id from the lease key of a task without a thread. Returns null if the key is too large for an id.
 */
export const taskIdOfLeaseKey = (leaseKey: string): string | null => {
  const id = BigInt(`0x${leaseKey}`);
  return id > largestTaskId ? null : id.toString();
};

/** A lease to be inserted. */
export interface NewLease {
  readonly key: string;
  readonly taskId: string;
  readonly queueId: number;
  readonly workerId: string;
  readonly startedAtMs: number;
  readonly expiresAtMs: number;
  /** How far a keepalive extends the lease by default. */
  readonly timeoutMs: number;
  readonly limitKey: string | null;
  /** A hash of the id of the dequeue call that got this lease, in hexadecimal. Undefined if the call had no id. */
  readonly dequeueDigest: string | undefined;
  /**
   * The time of the dequeue. Unlike `startedAtMs`, it stays the same when lookahead passes the lease to the next task.
   */
  readonly dequeuedAtMs: number;
  /** The next tasks of the thread that lookahead has reserved for this worker, or null if there are none. */
  readonly reservation: Reservation | null;
}

/** A worker's exclusive right to run a task, until it lapses. */
export interface Lease extends Omit<NewLease, 'limitKey' | 'dequeueDigest'> {
  readonly token: string;
}

/** The changes that a keepalive makes to a lease. */
export interface LeaseExtension {
  readonly key: string;
  readonly expiresAtMs: number;
  /** The progress reported, as JSON text; null keeps what was reported before. */
  readonly progress: string | null;
}

export interface LeaseRow {
  slot: Buffer;
  token: string;
  task_id: string;
  queue_id: number;
  worker_id: Buffer;
  started_at: Date;
  expires_at: Date;
  timeout_ms: number;
  reserved_ids: string | null;
  reserved_at: Date | null;
}

const columns =
  'l.slot, l.token, l.task_id, l.queue_id, l.worker_id, l.started_at, l.expires_at, l.timeout_ms, l.reserved_ids, l.reserved_at';
const selectByKey = `SELECT /* any order */ ${columns} FROM leases l FORCE INDEX (PRIMARY) WHERE l.slot IN (?)`;
const lockByKey = `${selectByKey} FOR UPDATE`;
const lockFreeByKey = `${lockByKey} SKIP LOCKED`;
const deleteByKey = deletionByKey('leases', 'slot');
const extendByKey = `
  UPDATE /* any order */ ${rowTable({ hex: 'CHAR(32) CHARACTER SET ascii', expires: 'DATETIME(3)', progress: 'TEXT CHARACTER SET utf8mb4' })} j
  STRAIGHT_JOIN leases l FORCE INDEX (PRIMARY) ON l.slot = UNHEX(j.hex)
  SET l.expires_at = j.expires, l.heard_at = NOW(3), l.progress = COALESCE(j.progress, l.progress)`;
const passByKey = `
  UPDATE /* any order */ ${rowTable({ hex: 'CHAR(32) CHARACTER SET ascii', task: 'BIGINT', started: 'DATETIME(3)', expires: 'DATETIME(3)', reserved: 'TEXT CHARACTER SET ascii', keeps: 'INT' })} j
  STRAIGHT_JOIN leases l FORCE INDEX (PRIMARY) ON l.slot = UNHEX(j.hex)
  SET l.task_id = j.task, l.started_at = j.started, l.expires_at = j.expires, l.heard_at = NOW(3),
    l.reserved_ids = j.reserved, l.progress = IF(j.keeps, l.progress, NULL)`;
const insertedColumns =
  'slot, task_id, queue_id, worker_id, started_at, expires_at, timeout_ms, limit_key, dequeue_digest';
const insertRows = `INSERT INTO leases (${insertedColumns}) VALUES ?`;
const insertReservingRows = `INSERT INTO leases (${insertedColumns}, reserved_ids, reserved_at) VALUES ?`;
const rowOfNewTask = `(${leaseKeyIn('?', insertedAt('?'))}, ${insertedAt('?')}, ?)`;
const insertRowsOfNewTasks = (count: number): string =>
  `INSERT INTO leases (${insertedColumns}) VALUES ${Array<string>(count).fill(rowOfNewTask).join(', ')}`;
export const fromLapsed = 'FROM leases l FORCE INDEX (leases_by_expiry) WHERE l.expires_at <= NOW(3)';
const selectLapsed = `
  SELECT l.task_id, l.queue_id, l.started_at, l.expires_at, l.slot, NOW(3) AS found_at
  ${fromLapsed} AND l.expires_at >= ? AND (l.expires_at > ? OR l.slot > ?)
  ORDER BY l.expires_at, l.slot LIMIT ?`;

export const leaseOf = (row: LeaseRow): Lease => ({
  key: row.slot.toString('hex'),
  token: row.token,
  taskId: row.task_id,
  queueId: row.queue_id,
  workerId: row.worker_id.toString('utf8'),
  startedAtMs: row.started_at.getTime(),
  expiresAtMs: row.expires_at.getTime(),
  timeoutMs: row.timeout_ms,
  dequeuedAtMs: (row.reserved_at ?? row.started_at).getTime(),
  reservation:
    row.reserved_ids === null || row.reserved_at === null
      ? null
      : { ids: row.reserved_ids.split(','), untilMs: row.reserved_at.getTime() + reservationMs },
});

const byKey = (rows: readonly LeaseRow[]): Map<string, Lease> => indexBy(rows.map(leaseOf), ({ key }) => key);

/** Locks leases in the order of their keys. */
export const lockLeases = async (sql: Sql, keys: readonly string[]): Promise<Map<string, Lease>> =>
  keys.length === 0 ? new Map() : byKey(await sql.rows<LeaseRow>(lockByKey, [keyValues(keys)]));

/** Locks and reads leases, skipping any that another transaction has locked. */
export const lockFreeLeases = async (sql: Sql, keys: readonly string[]): Promise<Map<string, Lease>> =>
  keys.length === 0 ? new Map() : byKey(await sql.rows<LeaseRow>(lockFreeByKey, [keyValues(keys)]));

/** Reads leases without a lock. */
export const readLeases = async (sql: Sql, keys: readonly string[]): Promise<Map<string, Lease>> =>
  keys.length === 0 ? new Map() : byKey(await sql.rows<LeaseRow>(selectByKey, [keyValues(keys)]));

/**
 * Returns the tokens of new leases, by the `taskId` of each lease. The database generates the tokens, which arrive with
 * the response to the commit. Calling this before the commit may cost an extra round trip.
 */
export type NewTokens = () => Promise<Map<string, string>>;

const termsOf = (lease: NewLease): unknown[] => [
  lease.queueId,
  lease.workerId,
  sqlTime(lease.startedAtMs),
  sqlTime(lease.expiresAtMs),
  lease.timeoutMs,
  lease.limitKey,
  lease.dequeueDigest === undefined ? null : new HexBytes(lease.dequeueDigest),
];

/**
 * Inserts leases. The primary key rejects a second lease for the same thread or task (R1). If the tasks are new, pass
 * their `inserted` ids. Each `taskId` is then the task's place among those ids, and no lease may have a reservation.
 */
export const insertLeases = async (
  sql: Sql,
  leases: readonly NewLease[],
  inserted?: InsertedIds,
): Promise<NewTokens> => {
  if (leases.length === 0) return () => Promise.resolve(new Map());
  const sorted = leases.toSorted((left, right) => (left.key < right.key ? -1 : 1));
  const tokens =
    inserted?.known === null ? insertByPlace(sql, sorted) : await insertById(sql, sorted, inserted?.known);
  return async () => new Map((await tokens()).map((token, index) => [sorted[index]?.taskId ?? '', token]));
};

const insertById = (
  sql: Sql,
  leases: readonly NewLease[],
  newIds: readonly string[] | undefined,
): Promise<() => Promise<string[]>> => {
  const isReserving = leases.some(({ reservation }) => reservation !== null);
  const rows = leases.map((lease) => {
    const id = newIds?.[Number(lease.taskId)] ?? lease.taskId;
    const row = [
      new HexBytes(isThreadKey(lease.key) ? lease.key : leaseKeyOf(id, null)),
      id,
      ...termsOf(lease),
    ];
    if (isReserving) row.push(lease.reservation?.ids.join() ?? null, sqlTime(lease.dequeuedAtMs));
    return row;
  });
  return insertGeneratingAtEnd(sql, isReserving ? insertReservingRows : insertRows, rows);
};

/** Inserts the leases of tasks whose own INSERT is still queued, so that only the database knows their ids. */
const insertByPlace = (sql: Sql, leases: readonly NewLease[]): (() => Promise<string[]>) => {
  if (sql.marker === null) throw new Error('Tasks were inserted without their ids and without a marker.');
  const values = leases.flatMap((lease) => {
    const place = Number(lease.taskId);
    return [isThreadKey(lease.key) ? new HexBytes(lease.key) : null, place, place, termsOf(lease)];
  });
  return sql.marker.insertWithIds(sql, [insertRowsOfNewTasks(leases.length), values], leases.length);
};

const selectByToken = `
  SELECT l.token, l.task_id, l.reserved_ids, q.name AS queue FROM leases l FORCE INDEX (leases_by_token)
  STRAIGHT_JOIN queues q FORCE INDEX (PRIMARY) ON q.id = l.queue_id WHERE l.token IN (?)`;

/** Returns a map from lease token to the lease's queue name and task ids, including reserved members. Takes no lock. */
export const readLeasedTasks = async (
  sql: Sql,
  tokens: readonly string[],
): Promise<Map<string, { readonly ids: readonly string[]; readonly queue: string }>> => {
  const rows = await sql.rows<LeaseRow & { queue: string }>(selectByToken, [idValues(tokens)]);
  return new Map(
    rows.map((row) => [
      row.token,
      { ids: [row.task_id, ...(row.reserved_ids?.split(',') ?? [])], queue: row.queue },
    ]),
  );
};

const selectLimitKey = 'SELECT limit_key FROM leases FORCE INDEX (PRIMARY) WHERE slot = ? AND token IN (?)';

/** Reads the limit key that all tasks of a lease share (A2). Null if they have none, or if the lease has ended. */
export const readLimitKeyOfLease = async (sql: Sql, key: string, token: string): Promise<string | null> => {
  const [row] = await sql.rows<{ limit_key: Buffer | null }>(selectLimitKey, [
    new HexBytes(key),
    idValues([token]),
  ]);
  return row?.limit_key?.toString('utf8') ?? null;
};

const selectByDequeue = `
  SELECT /* scan: the leases of one queue: cancels are rare, and every claim would pay for an index by dequeue */
    l.task_id, l.token, l.dequeue_digest FROM leases l FORCE INDEX (leases_by_queue)
  WHERE l.queue_id = ? AND l.dequeue_digest IN (?) AND l.heard_at IS NULL`;

/**
 * Finds the leases that the given dequeue calls created, without locking them. Leaves out leases that have had a
 * keepalive, because those have evidently reached their workers.
 */
export const findLeasesOfDequeues = async (
  sql: Sql,
  queueId: number,
  digests: readonly string[],
): Promise<{ readonly id: string; readonly leaseToken: string; readonly digest: string }[]> => {
  const rows = await sql.rows<LeaseRow & { dequeue_digest: Buffer }>(selectByDequeue, [
    queueId,
    keyValues(digests),
  ]);
  return rows.map((row) => ({
    id: row.task_id,
    leaseToken: row.token,
    digest: row.dequeue_digest.toString('hex'),
  }));
};

export const extendLeases = async (sql: Sql, extensions: readonly LeaseExtension[]): Promise<void> => {
  const rows = extensions
    .toSorted((left, right) => (left.key < right.key ? -1 : 1))
    .map(({ key, expiresAtMs, progress }) => ({ hex: key, expires: sqlTime(expiresAtMs), progress }));
  await deferRows(sql, extendByKey, rows);
};

/** Passes each lease on to the reserved task that its worker now reports as running (lookahead, A3). */
export const passLeases = async (
  sql: Sql,
  leases: readonly (Lease & { readonly keepsProgress: boolean })[],
): Promise<void> => {
  const rows = leases
    .toSorted((left, right) => (left.key < right.key ? -1 : 1))
    .map((lease) => ({
      hex: lease.key,
      task: lease.taskId,
      started: sqlTime(lease.startedAtMs),
      expires: sqlTime(lease.expiresAtMs),
      reserved: lease.reservation?.ids.join(),
      keeps: lease.keepsProgress ? 1 : 0,
    }));
  await deferRows(sql, passByKey, rows);
};

/**
 * Whether lookahead reserved this task under the lease. If so, the lease's worker may already have started the task.
 */
export const hasReserved = (lease: Lease | undefined, id: string): boolean =>
  lease?.reservation?.ids.includes(id) === true;

export const deleteLeases = (sql: Sql, keys: readonly string[]): void => {
  if (keys.length > 0) sql.defer(...deleteByKey(keys));
};

/** A cursor for paging through leases by expiry time. */
export type LeasePosition = Pick<Lease, 'key' | 'expiresAtMs'>;

export type LapsedLease = LeasePosition &
  Pick<Lease, 'taskId' | 'queueId' | 'startedAtMs'> & { readonly foundAtMs: number };

/**
 * Lists a page of the leases that have lapsed by the database's clock, earliest expiry first. `after` is the cursor, or
 * null for the first page.
 */
export const findLapsed = async (
  sql: Sql,
  after: LeasePosition | null,
  limit: number,
): Promise<LapsedLease[]> => {
  const from = new Date(after?.expiresAtMs ?? 0);
  const afterKey = Buffer.from(after?.key ?? '', 'hex');
  const rows = await sql.rows<LeaseRow & { found_at: Date }>(selectLapsed, [from, from, afterKey, limit]);
  return rows.map((row) => ({
    key: row.slot.toString('hex'),
    taskId: row.task_id,
    queueId: row.queue_id,
    startedAtMs: row.started_at.getTime(),
    foundAtMs: row.found_at.getTime(),
    expiresAtMs: row.expires_at.getTime(),
  }));
};
