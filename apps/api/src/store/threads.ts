import { hash } from 'node:crypto';
import { compareTaskIds, type Member, type MemberPriority } from '@spool/thread-engine';
import type { Sql } from '../database/pipelined-session.js';
import { HexBytes } from '../database/statement-text.js';
import { indexBy } from '../shared/collections.js';
import { sqlTimeOrNull } from '../shared/time.js';
import {
  deletionByKey,
  hexOrNull,
  idValues,
  insertedAt,
  keyValues,
  msOrNull,
  type Prepared,
  rowTable,
  selectEach,
} from './sql.js';
import { liveColumns, type LiveTask, liveTaskOf, type LiveTaskRow } from './tasks.js';

/** The owner of a thread id: a queue whose thread ids are its own, or 0 for the whole installation. */
export type ThreadScope = number;

const keyBytes = 16;

/** A thread's key: a hash of scope and id, cut to 16 bytes, top bit 1; as hexadecimal digits. */
export const threadKeyOf = (scope: ThreadScope, threadId: string): string => {
  const digest = hash('sha256', `${scope}\0${threadId}`, 'hex');
  return (Number.parseInt(digest.charAt(0), 16) | 8).toString(16) + digest.slice(1, 2 * keyBytes);
};

/** A thread as stored. */
export interface ThreadRecord extends ThreadIdentity {
  /** The IN_PROGRESS member, else the head; null for a thread that this transaction has just created. */
  readonly currentId: string | null;
  readonly size: number;
  /** The largest time given to an arrival without an explicit one (R4). */
  readonly lastArrivalMs: number | null;
  /** Whether the current member stays in front, whatever its time (R23, R24). */
  readonly isPinned: boolean;
  readonly isHeld: boolean;
  /** The task whose death holds the thread (R23). */
  readonly deadTaskId: string | null;
}

/** Names a thread, whether or not it has members. */
export interface ThreadIdentity {
  readonly key: string;
  readonly threadId: string;
  readonly scopeQueueId: number;
}

/** A thread's row after a change. */
export interface ThreadUpdate {
  readonly key: string;
  /** The current member: a task's id, or the place of the task among those that the last INSERT inserted. */
  readonly current: { readonly id: string } | { readonly insertedAt: number };
  readonly size: number;
  readonly lastArrivalMs: number | null;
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
}

const columns =
  't.thread_key, t.thread_id, t.front_task_id, t.size, t.last_arrival_at, t.scope_queue_id, t.pinned, ' +
  'o.held_at, o.dead_task_id';
const fromThreads = `
  FROM threads t FORCE INDEX (PRIMARY) LEFT JOIN thread_holds o FORCE INDEX (PRIMARY) ON o.thread_key = t.thread_key`;
const byKeys = `${fromThreads} WHERE t.thread_key IN (?)`;
export const lockThreadsByKey = `SELECT /* any order */ ${columns} ${byKeys} FOR UPDATE`;
const selectThreadsWithCurrent = `
  SELECT /* any order */ ${columns}, m.id AS member_id, m.scheduled_at, m.queue_id, m.attempt, m.priority
  ${fromThreads} LEFT JOIN tasks m FORCE INDEX (PRIMARY) ON m.id = t.front_task_id
  WHERE t.thread_key IN (?)`;
const selectThreadsByKey = `SELECT /* any order */ ${columns} ${byKeys}`;
const upsertThreads = (count: number): string => `
  INSERT INTO threads (thread_key, thread_id, scope_queue_id, front_task_id, size, created_at)
  VALUES ${Array<string>(count).fill('(?, ?, ?, 0, 0, NOW(3))').join(', ')}
  ON DUPLICATE KEY UPDATE size = size`;
/**
 * A lock does not reach the other nodes of a Galera cluster, and a row that stays the same is in no write-set. Each
 * decision is therefore counted: two nodes that decide about one thread at once cannot both commit (ADR 34).
 */
const updateThreadsByKey = `
  UPDATE /* any order */ ${rowTable({ hex: 'CHAR(32) CHARACTER SET ascii', front: 'BIGINT', place: 'INT', size: 'INT', arrival: 'DATETIME(3)' })} j
  STRAIGHT_JOIN threads t FORCE INDEX (PRIMARY) ON t.thread_key = UNHEX(j.hex)
  SET t.front_task_id = COALESCE(j.front, ${insertedAt('j.place')}), t.size = j.size, t.last_arrival_at = j.arrival, t.decisions = t.decisions + 1`;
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

/** Locks threads in the order of their keys. A thread that is not returned does not exist for this transaction. */
export const lockThreads = (sql: Sql, keys: Iterable<string>): Promise<Map<string, ThreadRecord>> =>
  findThreads(sql, lockThreadsByKey, keys);

/** Reads threads that this transaction has locked. */
export const readThreads = (sql: Sql, keys: Iterable<string>): Promise<Map<string, ThreadRecord>> =>
  findThreads(sql, selectThreadsByKey, keys);

type CurrentMember = Omit<ThreadMember, 'threadKey'>;

/** Threads by key, and their current members by id. */
export interface ThreadsWithCurrent {
  readonly threads: ReadonlyMap<string, ThreadRecord>;
  readonly currentMembers: ReadonlyMap<string, CurrentMember>;
}

/** Reads threads that this transaction has locked, and their current members without a lock. */
export const readThreadsWithCurrent = async (
  sql: Sql,
  keys: Iterable<string>,
): Promise<ThreadsWithCurrent> => {
  const rows = await sql.rows<ThreadRow & CurrentMemberRow>(selectThreadsWithCurrent, [keyValues(keys)]);
  const members = rows.map(currentMemberOf).filter((member) => member !== null);
  return {
    threads: indexBy(rows.map(threadRecordOf), ({ key }) => key),
    currentMembers: indexBy(members, ({ id }) => id),
  };
};

const currentMemberOf = (row: CurrentMemberRow): CurrentMember | null => {
  const { member_id: id, queue_id: queueId, attempt, priority } = row;
  return id === null ? null : { id, scheduledAtMs: row.scheduled_at.getTime(), queueId, attempt, priority };
};

/** Locks threads that get new members, and creates those that do not exist yet (R10). */
export const lockOrCreateThreads = (sql: Sql, threads: readonly ThreadIdentity[]): void => {
  const sorted = threads.toSorted((left, right) => (left.key < right.key ? -1 : 1));
  const values: unknown[] = [];
  for (const { key, threadId, scopeQueueId } of sorted)
    values.push(new HexBytes(key), threadId, scopeQueueId);
  sql.defer(upsertThreads(sorted.length), values);
};

/** Updates the rows of threads; deleted threads stay deleted. */
export const updateThreads = (sql: Sql, updates: readonly ThreadUpdate[]): void => {
  if (updates.length === 0) return;
  const rows = updates
    .toSorted((left, right) => (left.key < right.key ? -1 : 1))
    .map(({ key, current, size, lastArrivalMs }) => ({
      hex: key,
      front: 'id' in current ? current.id : undefined,
      place: 'id' in current ? undefined : current.insertedAt,
      size,
      arrival: sqlTimeOrNull(lastArrivalMs),
    }));
  sql.defer(updateThreadsByKey, [JSON.stringify(rows)]);
};

/** Pins or unpins the current members of locked threads. */
export const storePinned = (sql: Sql, keys: readonly string[], isPinned: boolean): void => {
  if (keys.length > 0) sql.defer(pinThreadsByKey, [isPinned ? 1 : 0, keyValues(keys)]);
};

/** Deletes threads whose last member has left (R10). */
export const deleteThreads = (sql: Sql, keys: readonly string[]): void => {
  if (keys.length > 0) sql.defer(...deleteThreadsByKey(keys));
};

/** A member of a thread that a decision may name. */
export interface ThreadMember extends Member {
  readonly queueId: number;
  readonly attempt: number;
  readonly priority: number;
  readonly threadKey: string;
}

/** A thread, and the members that a search for its earliest member leaves out. */
export interface MemberExclusion {
  readonly threadKey: string;
  readonly excludedIds: readonly string[];
}

interface CurrentMemberRow {
  member_id: string | null;
  scheduled_at: Date;
  queue_id: number;
  attempt: number;
  priority: number;
}

interface MemberRow {
  id: string;
  scheduled_at: Date;
  queue_id: number;
  attempt: number;
  priority: number;
  /** Null where an inconsistent thread names a task without a thread. */
  thread_key: Buffer | null;
}

const memberColumns = 't.id, t.scheduled_at, t.queue_id, t.attempt, t.priority, t.thread_key';
const selectMembers = `SELECT /* any order */ ${memberColumns} FROM tasks t FORCE INDEX (PRIMARY) WHERE t.id IN (?)`;
/**
 * The order names the key as well: without it MySQL reads and sorts the whole thread. The outer LIMIT keeps the
 * servers from merging the derived table, which would run the inner read three times a thread. An inner read that
 * locks takes index entries as they are, and does not look up the old version of each entry just deleted.
 */
const earliestOfMany = (selected: string, lock: string): string => `
  SELECT ${selected} FROM (
    SELECT (
      SELECT m.id FROM tasks m FORCE INDEX (tasks_line)
      WHERE m.thread_key = UNHEX(j.hex) AND NOT FIND_IN_SET(m.id, j.excluded)
      ORDER BY m.thread_key, m.scheduled_at, m.id LIMIT 1 ${lock}) AS id
    FROM ${rowTable({ hex: 'CHAR(32) CHARACTER SET ascii', excluded: 'TEXT CHARACTER SET ascii' })} j LIMIT 1000000) e
  STRAIGHT_JOIN tasks t FORCE INDEX (PRIMARY) ON t.id = e.id`;
/** One thread needs no temporary table. */
const earliestOfOne = (selected: string, lock: string): string => `
  SELECT ${selected} FROM tasks t FORCE INDEX (tasks_line) WHERE t.thread_key = ? AND NOT FIND_IN_SET(t.id, ?)
  ORDER BY t.thread_key, t.scheduled_at, t.id LIMIT 1 ${lock}`;

const memberOf = (row: MemberRow): ThreadMember => ({
  id: row.id,
  scheduledAtMs: row.scheduled_at.getTime(),
  queueId: row.queue_id,
  attempt: row.attempt,
  priority: row.priority,
  threadKey: hexOrNull(row.thread_key) ?? '',
});

/** Reads members by id; the caller holds their threads' locks, so their order stays as it is. */
export const readMembers = async (sql: Sql, ids: readonly string[]): Promise<Map<string, ThreadMember>> => {
  if (ids.length === 0) return new Map();
  const rows = await sql.rows<MemberRow>(selectMembers, [idValues(ids)]);
  return indexBy(rows.map(memberOf), ({ id }) => id);
};

const findEarliest = async <Row>(
  sql: Sql,
  exclusions: readonly MemberExclusion[],
  [selected, values]: Prepared,
  lock: '' | 'FOR UPDATE',
): Promise<Row[]> => {
  const given = exclusions.map(({ threadKey, excludedIds }) => ({
    hex: threadKey,
    excluded: excludedIds.join(','),
  }));
  const [first] = given;
  if (first === undefined) return [];
  return given.length === 1
    ? await sql.rows(earliestOfOne(selected, lock), [...values, new HexBytes(first.hex), first.excluded])
    : await sql.rows(earliestOfMany(selected, lock), [...values, JSON.stringify(given)]);
};

const byThread = <Other extends ThreadMember>(
  exclusions: readonly MemberExclusion[],
  members: readonly Other[],
): Map<string, Other | null> => {
  const found: Map<string, Other | null> = indexBy(members, ({ threadKey }) => threadKey);
  for (const { threadKey } of exclusions) if (!found.has(threadKey)) found.set(threadKey, null);
  return found;
};

/** Finds the earliest member of each thread except the excluded ones, by thread key; null for none. */
export type EarliestSearch<Other extends ThreadMember = ThreadMember> = (
  sql: Sql,
  exclusions: readonly MemberExclusion[],
) => Promise<Map<string, Other | null>>;

/** Reads them without a lock. */
export const readEarliestOthers: EarliestSearch = async (sql, exclusions) => {
  const rows = await findEarliest<MemberRow>(sql, exclusions, [memberColumns, []], '');
  return byThread(exclusions, rows.map(memberOf));
};

/** Reads and locks them; the caller holds the threads' locks. */
export const lockEarliestOthers: EarliestSearch = async (sql, exclusions) => {
  const rows = await findEarliest<MemberRow>(sql, exclusions, [memberColumns, []], 'FOR UPDATE');
  return byThread(exclusions, rows.map(memberOf));
};

/** The member behind a task in progress, with all that a claim needs. */
export interface Successor extends LiveTask {
  readonly threadKey: string;
  readonly enqueuedAtMs: number;
  /** Null where it was too large to be read ahead. */
  readonly payload: string | null;
}

/** The most bytes of payloads that are read ahead for successors, which may not be claimed after all. */
const readAheadBytes = 1024 * 1024;
const successorColumns = `${liveColumns}, t.enqueued_at, IF(t.payload_bytes <= ?, t.payload, NULL) AS payload`;

/** Locks the same members as {@link lockEarliestOthers}, and reads them whole. */
export const lockSuccessors: EarliestSearch<Successor> = async (sql, exclusions) => {
  const rows = await findEarliest<LiveTaskRow & { enqueued_at: Date; payload: string | null }>(
    sql,
    exclusions,
    [successorColumns, [Math.floor(readAheadBytes / exclusions.length)]],
    'FOR UPDATE',
  );
  const successors = rows.map((row): Successor => {
    const task = liveTaskOf(row);
    const { enqueued_at: enqueuedAt, payload } = row;
    return Object.assign(task, {
      threadKey: task.threadKey ?? '',
      enqueuedAtMs: enqueuedAt.getTime(),
      payload,
    });
  });
  return byThread(exclusions, successors);
};

/** A head inherits from so many members, so that a decision costs little in a thread of any size (R21). */
const inheritedMembers = 1_000;
const selectPriorities = `
  SELECT m.thread_key, m.queue_id, MIN(m.priority) AS priority FROM (
    SELECT thread_key, queue_id, priority FROM tasks FORCE INDEX (tasks_line)
    WHERE thread_key = ? ORDER BY scheduled_at, id LIMIT ${inheritedMembers}) m
  GROUP BY m.thread_key, m.queue_id`;

/** The most urgent priority in each queue among the first members of these threads. */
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
  /** Null for a member that is claimed at once: its attempt is counted instead. */
  readonly eligibleAtMs: number | null;
  /** The thread's size. */
  readonly size: number;
}

const promoteOne = `
  UPDATE /* any order */ tasks t FORCE INDEX (PRIMARY)
  STRAIGHT_JOIN threads h FORCE INDEX (PRIMARY) ON h.thread_key = t.thread_key
  SET t.ready_at = ?, t.attempt = t.attempt + ?, h.front_task_id = t.id, h.size = ? WHERE t.id IN (?)`;
const promoteMany = `
  UPDATE /* any order */ ${rowTable({ id: 'BIGINT', ready: 'DATETIME(3)', size: 'INT' })} j
  STRAIGHT_JOIN tasks t FORCE INDEX (PRIMARY) ON t.id = j.id
  STRAIGHT_JOIN threads h FORCE INDEX (PRIMARY) ON h.thread_key = t.thread_key
  SET t.ready_at = j.ready, t.attempt = t.attempt + (j.ready IS NULL), h.front_task_id = t.id, h.size = j.size`;

/** Writes promotions: each member becomes eligible or is claimed, and its thread's row names it and the new size. */
export const promoteMembers = (sql: Sql, promotions: readonly MemberPromotion[]): void => {
  const [first, ...others] = promotions;
  if (first === undefined) return;
  if (others.length === 0) {
    const ready = sqlTimeOrNull(first.eligibleAtMs);
    sql.defer(promoteOne, [ready, ready === null ? 1 : 0, first.size, idValues([first.memberId])]);
    return;
  }
  const rows = promotions
    .toSorted((left, right) => compareTaskIds(left.memberId, right.memberId))
    .map(({ memberId, eligibleAtMs, size }) => ({ id: memberId, ready: sqlTimeOrNull(eligibleAtMs), size }));
  sql.defer(promoteMany, [JSON.stringify(rows)]);
};
