import { hash } from 'node:crypto';
import { compareTaskIds, type Member, type MemberPriority } from '@spool/thread-engine';
import type { Sql } from '../../database/pipelined-session.js';
import { HexBytes } from '../../database/statement-text.js';
import { indexBy } from '../../shared/collections.js';
import { sqlTimeOrNull } from '../../shared/time.js';
import { readClock } from '../sql/clock.js';
import { hexOrNull, msOrNull, textOrNull } from '../sql/column-values.js';
import { deletionByKey } from '../sql/deletions.js';
import { insertedAt } from '../sql/generated-ids.js';
import { idValues, keyValues, rowTable } from '../sql/key-lists.js';
import { selectEach } from '../sql/statements.js';

/** The namespace of a thread id: a queue's id if that queue has its own threads, or 0 for the whole installation. */
export type ThreadScope = number;

const keyBytes = 16;

/** Computes a thread's key in hexadecimal: the first 16 bytes of a SHA-256 of scope and id, with the top bit set. */
export const threadKeyOf = (scope: ThreadScope, threadId: string): string => {
  const digest = hash('sha256', `${scope}\0${threadId}`, 'hex');
  return (Number.parseInt(digest.charAt(0), 16) | 8).toString(16) + digest.slice(1, 2 * keyBytes);
};

/** A thread as stored. */
export interface ThreadRecord extends ThreadIdentity {
  /** The IN_PROGRESS member, else the head; null for a thread that this transaction has just created. */
  readonly currentId: string | null;
  readonly size: number;
  /** The latest time assigned to a member that was enqueued without a `scheduledAt` (R4). */
  readonly lastArrivalMs: number | null;
  /** Whether the current member stays first in the thread regardless of its scheduled time (R23, R24). */
  readonly isPinned: boolean;
  readonly isHeld: boolean;
  /** If a task's death has put the thread on hold (R23), the id of that task. */
  readonly deadTaskId: string | null;
  /**
   * A lower bound for the scheduled times of the thread's tasks, where the search for its next task can start. Infinity
   * if the thread has no tasks, and null if the bound is unknown.
   */
  readonly lineStartMs: number | null;
  /** The row's change counter, as a decimal string. {@link updateThreads} increments it. */
  readonly decisions: string;
}

/**
 * A new lower bound for a thread's scheduled times (`lineStartMs`). `decisions` is the value that the thread's change
 * counter had when the bound was computed.
 */
export type LineStart = Pick<ThreadRecord, 'lineStartMs' | 'decisions'>;

/** Names a thread, whether or not it has members. */
export interface ThreadIdentity {
  readonly key: string;
  readonly threadId: string;
  readonly scopeQueueId: number;
}

/** A thread's row after a change. */
export interface ThreadUpdate {
  readonly thread: ThreadIdentity;
  /** The current member, given by its id or, for a new task, by its row index in the last INSERT. */
  readonly current: { readonly id: string } | { readonly insertedAt: number };
  readonly size: number;
  readonly lastArrivalMs: number | null;
  /** The new lower bound for the scheduled times of the thread's tasks. If omitted, the bound becomes unknown. */
  readonly line?: LineStart | undefined;
}

export interface ThreadRow {
  thread_key: Buffer;
  thread_id: Buffer;
  front_task_id: string;
  size: number;
  last_arrival_at: Date | null;
  scope_queue_id: number;
  pinned: number;
  held_at: Date | null;
  dead_task_id: string | null;
  line_start: Date | null;
  decisions: string;
}

/**
 * Selects a thread's `line_start` (a lower bound for its tasks' scheduled times) and its change counter `decisions`.
 * The bound reads as NULL if the counter has moved since the bound was written, because that change may have outdated it.
 */
export const lineColumns = (alias: string): string =>
  `IF(${alias}.line_decisions = ${alias}.decisions, ${alias}.line_start, NULL) AS line_start, ${alias}.decisions`;

const columns =
  't.thread_key, t.thread_id, t.front_task_id, t.size, t.last_arrival_at, t.scope_queue_id, t.pinned, ' +
  `o.held_at, o.dead_task_id, ${lineColumns('t')}`;
const fromThreads = `
  FROM threads t FORCE INDEX (PRIMARY) LEFT JOIN thread_holds o FORCE INDEX (PRIMARY) ON o.thread_key = t.thread_key`;
const byKeys = `${fromThreads} WHERE t.thread_key IN (?)`;
const lockThreadsByKey = `SELECT /* any order */ ${columns} ${byKeys} FOR UPDATE`;
const selectThreadsWithCurrent = `
  SELECT /* any order */ ${columns}, m.id AS member_id, m.scheduled_at, m.queue_id, m.attempt, m.priority, m.limit_key, m.expiry,
    NOW(3) AS now
  ${fromThreads} LEFT JOIN tasks m FORCE INDEX (PRIMARY) ON m.id = t.front_task_id
  WHERE t.thread_key IN (?)`;
const selectThreadsByKey = `SELECT /* any order */ ${columns} ${byKeys}`;
const upsertThreads = (count: number): string => `
  INSERT INTO threads (thread_key, thread_id, scope_queue_id, front_task_id, size, created_at)
  VALUES ${Array<string>(count).fill('(?, ?, ?, 0, 0, NOW(3))').join(', ')}
  ON DUPLICATE KEY UPDATE size = size`;
/**
 * Updates threads, and increments the counter `decisions` so that each row changes even if its other values stay the
 * same. A Galera cluster does not share locks between nodes, and detects conflicts only on changed rows. The increment
 * therefore stops two nodes from committing concurrent decisions about one thread (ADR 34).
 *
 * The rows exist, but for a few rows an upsert costs half as much as an UPDATE through JSON_TABLE. A given
 * `front_task_id` of 0 or less is the negated place of a new task in the last INSERT.
 */
const updateThreadsByKey = `
  INSERT INTO threads (thread_key, thread_id, scope_queue_id, created_at, front_task_id, size, last_arrival_at, line_start, line_decisions)
  VALUES ? ON DUPLICATE KEY UPDATE
    front_task_id = IF(VALUES(front_task_id) > 0, VALUES(front_task_id), ${insertedAt('ABS(VALUES(front_task_id))')}),
    size = VALUES(size), last_arrival_at = VALUES(last_arrival_at), decisions = decisions + 1,
    line_start = VALUES(line_start), line_decisions = VALUES(line_decisions) + 1`;
/** The column `created_at` needs a value, although the upsert never stores it. */
const unusedTime = '1970-01-01';
const pinThreadsByKey =
  'UPDATE /* any order */ threads t FORCE INDEX (PRIMARY) SET t.pinned = ? WHERE t.thread_key IN (?)';
const deleteThreadsByKey = deletionByKey('threads', 'thread_key');

const noTask = '0';

export const threadRecordOf = (row: ThreadRow): ThreadRecord => ({
  key: hexOrNull(row.thread_key) ?? '',
  threadId: row.thread_id.toString('utf8'),
  currentId: row.front_task_id === noTask ? null : row.front_task_id,
  size: row.size,
  lastArrivalMs: msOrNull(row.last_arrival_at),
  scopeQueueId: row.scope_queue_id,
  isPinned: row.pinned === 1,
  isHeld: row.held_at !== null,
  deadTaskId: row.dead_task_id,
  lineStartMs: row.front_task_id === noTask ? Infinity : msOrNull(row.line_start),
  decisions: row.decisions,
});

const findThreads = async (
  sql: Sql,
  statement: string,
  keys: Iterable<string>,
): Promise<Map<string, ThreadRecord>> => {
  const values = keyValues(keys);
  const rows = values.length === 0 ? [] : await sql.rows<ThreadRow>(statement, [values]);
  return indexBy(rows.map(threadRecordOf), ({ key }) => key);
};

/** Locks and reads threads in key order. Treat a thread missing from the result as nonexistent in this transaction. */
export const lockThreads = (sql: Sql, keys: Iterable<string>): Promise<Map<string, ThreadRecord>> =>
  findThreads(sql, lockThreadsByKey, keys);

/** Reads threads without locking them. The result stays current only if this transaction already holds their locks. */
export const readThreads = (sql: Sql, keys: Iterable<string>): Promise<Map<string, ThreadRecord>> =>
  findThreads(sql, selectThreadsByKey, keys);

type CurrentMember = Omit<ThreadMember, 'threadKey'>;

/** Threads by key, and their current members by id. */
export interface ThreadsWithCurrent {
  readonly threads: ReadonlyMap<string, ThreadRecord>;
  readonly currentMembers: ReadonlyMap<string, CurrentMember>;
  /** The database's time, read after the threads were locked. */
  readonly nowMs: number;
}

/** Reads threads that this transaction has locked, and their current members without a lock. */
export const readThreadsWithCurrent = async (
  sql: Sql,
  keys: Iterable<string>,
): Promise<ThreadsWithCurrent> => {
  const rows = await sql.rows<ThreadRow & CurrentMemberRow & { now: Date }>(selectThreadsWithCurrent, [
    keyValues(keys),
  ]);
  const members = rows.map(currentMemberOf).filter((member) => member !== null);
  return {
    threads: indexBy(rows.map(threadRecordOf), ({ key }) => key),
    currentMembers: indexBy(members, ({ id }) => id),
    nowMs: rows[0]?.now.getTime() ?? (await readClock(sql)),
  };
};

const currentMemberOf = (row: CurrentMemberRow): CurrentMember | null => {
  const { member_id: id, queue_id: queueId, attempt, priority } = row;
  return id === null
    ? null
    : {
        id,
        scheduledAtMs: row.scheduled_at.getTime(),
        queueId,
        attempt,
        priority,
        limitKey: textOrNull(row.limit_key),
        expiresAtMs: msOrNull(row.expiry),
      };
};

/** Locks threads that get new members, and creates those that do not exist yet (R10). */
export const lockOrCreateThreads = (sql: Sql, threads: readonly ThreadIdentity[]): void => {
  const sorted = threads.toSorted((left, right) => (left.key < right.key ? -1 : 1));
  const values: unknown[] = [];
  for (const { key, threadId, scopeQueueId } of sorted)
    values.push(new HexBytes(key), threadId, scopeQueueId);
  sql.defer(upsertThreads(sorted.length), values);
};

/** Updates the rows of threads that this transaction has locked. */
export const updateThreads = (sql: Sql, updates: readonly ThreadUpdate[]): void => {
  if (updates.length === 0) return;
  const rows = updates
    .toSorted((left, right) => (left.thread.key < right.thread.key ? -1 : 1))
    .map(({ thread, current, size, lastArrivalMs, line }) => [
      new HexBytes(thread.key),
      thread.threadId,
      thread.scopeQueueId,
      unusedTime,
      'id' in current ? BigInt(current.id) : -current.insertedAt,
      size,
      sqlTimeOrNull(lastArrivalMs),
      line && sqlTimeOrNull(line.lineStartMs),
      line?.decisions,
    ]);
  sql.defer(updateThreadsByKey, [rows]);
};

/** Pins or unpins the current members of locked threads. */
export const storePinned = (sql: Sql, keys: readonly string[], isPinned: boolean): void => {
  if (keys.length > 0) sql.defer(pinThreadsByKey, [isPinned ? 1 : 0, keyValues(keys)]);
};

/** Deletes threads whose last member has left (R10). */
export const deleteThreads = (sql: Sql, keys: readonly string[]): void => {
  if (keys.length > 0) sql.defer(...deleteThreadsByKey(keys));
};

/** A thread member, with the fields needed to make and store a decision about the thread. */
export interface ThreadMember extends Member {
  readonly queueId: number;
  readonly attempt: number;
  readonly priority: number;
  readonly limitKey: string | null;
  readonly expiresAtMs: number | null;
  readonly threadKey: string;
}

interface CurrentMemberRow extends Omit<MemberRow, 'id' | 'thread_key'> {
  member_id: string | null;
}

export interface MemberRow {
  id: string;
  scheduled_at: Date;
  queue_id: number;
  attempt: number;
  priority: number;
  limit_key: Buffer | null;
  expiry: Date | null;
  /** Null only if the data is inconsistent: a thread's row points to a task that has no thread. */
  thread_key: Buffer | null;
}

export const memberColumns =
  't.id, t.scheduled_at, t.queue_id, t.attempt, t.priority, t.limit_key, t.expiry, t.thread_key';
const selectMembers = `SELECT /* any order */ ${memberColumns} FROM tasks t FORCE INDEX (PRIMARY) WHERE t.id IN (?)`;
export const memberOf = (row: MemberRow): ThreadMember => ({
  id: row.id,
  scheduledAtMs: row.scheduled_at.getTime(),
  queueId: row.queue_id,
  attempt: row.attempt,
  priority: row.priority,
  limitKey: textOrNull(row.limit_key),
  expiresAtMs: msOrNull(row.expiry),
  threadKey: hexOrNull(row.thread_key) ?? '',
});

/** Reads members by id. The caller must have locked their threads, so that the members' order cannot change. */
export const readMembers = async (sql: Sql, ids: readonly string[]): Promise<Map<string, ThreadMember>> => {
  if (ids.length === 0) return new Map();
  const rows = await sql.rows<MemberRow>(selectMembers, [idValues(ids)]);
  return indexBy(rows.map(memberOf), ({ id }) => id);
};

/**
 * How many of a thread's first tasks are checked for a more urgent priority that the head should inherit (R21). The
 * limit keeps the check cheap in a thread of any size.
 */
const inheritedMembers = 1_000;
const selectPriorities = `
  SELECT m.thread_key, m.queue_id, MIN(m.priority) AS priority FROM (
    SELECT thread_key, queue_id, priority FROM tasks FORCE INDEX (tasks_line)
    WHERE thread_key = ? ORDER BY scheduled_at, id LIMIT ${inheritedMembers}) m
  GROUP BY m.thread_key, m.queue_id`;

/** For each thread and queue, returns the most urgent priority among the thread's first 1,000 members. */
export const readMemberPriorities = async (
  sql: Sql,
  keys: Iterable<string>,
): Promise<(MemberPriority & { readonly threadKey: string | null })[]> => {
  const rows = await selectEach<MemberRow>(
    sql,
    selectPriorities,
    keyValues(keys).map((key) => [key]),
  );
  return rows.map((row) => ({
    threadKey: hexOrNull(row.thread_key),
    queueId: row.queue_id,
    priority: row.priority,
  }));
};

/** A waiting member that becomes its thread's current member. */
export interface MemberPromotion {
  readonly memberId: string;
  readonly eligibleAtMs: number;
  /** Whether the member goes into the lane of its limit key (see `claim/lanes.ts`). */
  readonly isParked: boolean;
  /** The thread's size. */
  readonly size: number;
  readonly line?: LineStart | undefined;
}

const promoteById = `
  UPDATE /* any order */ ${rowTable({ id: 'BIGINT', ready: 'DATETIME(3)', size: 'INT', line: 'DATETIME(3)', seen: 'BIGINT', parked: 'INT' })} j
  STRAIGHT_JOIN tasks t FORCE INDEX (PRIMARY) ON t.id = j.id
  STRAIGHT_JOIN threads h FORCE INDEX (PRIMARY) ON h.thread_key = t.thread_key
  SET t.ready_at = j.ready, t.lane = COALESCE(IF(j.parked, t.limit_key, NULL), ''), h.front_task_id = t.id, h.size = j.size,
    h.line_start = j.line, h.line_decisions = j.seen`;

/** Makes each member eligible, and stores it as its thread's current member along with the thread's new size. */
export const promoteMembers = (sql: Sql, promotions: readonly MemberPromotion[]): void => {
  if (promotions.length === 0) return;
  const rows = promotions
    .toSorted((left, right) => compareTaskIds(left.memberId, right.memberId))
    .map(({ memberId, eligibleAtMs, isParked, size, line }) => ({
      id: memberId,
      parked: isParked ? 1 : undefined,
      ready: sqlTimeOrNull(eligibleAtMs),
      size,
      line: line && sqlTimeOrNull(line.lineStartMs),
      seen: line?.decisions,
    }));
  sql.defer(promoteById, [JSON.stringify(rows)]);
};
