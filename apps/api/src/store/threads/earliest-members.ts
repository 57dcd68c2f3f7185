/** Finds the member that runs next in a thread. */
import { batchesWithin } from '@spool/contracts';
import type { Sql } from '../../database/pipelined-session.js';
import { HexBytes } from '../../database/statement-text.js';
import { indexBy } from '../../shared/collections.js';
import { sqlTime } from '../../shared/time.js';
import { maxSharedPayloadBytes } from '../claim/ready-index.js';
import { rowTable } from '../sql/key-lists.js';
import type { Prepared } from '../sql/statements.js';
import { liveColumns, type LiveTask, liveTaskOf, type LiveTaskRow } from '../tasks/tasks.js';
import { memberColumns, memberOf, type MemberRow, type ThreadMember, type ThreadRecord } from './threads.js';
import { payloadOf } from '../tasks/payloads.js';

/** A thread to search for its earliest member, and the members to ignore. */
export interface MemberExclusion {
  readonly threadKey: string;
  readonly excludedIds: readonly string[];
  /**
   * The scheduled time at which the search starts. No task of the thread may be earlier. Set it only if the thread is
   * known to have a task that is not excluded, because the index scan relies on a match to stop.
   */
  readonly fromMs?: number;
}

/**
 * Selects the earliest task in each of several threads. ORDER BY includes the thread key, or MySQL would read and sort
 * the whole thread. `LIMIT 1000000` stops the database from inlining the derived table `e`, which would run the
 * innermost subquery three times per thread.
 *
 * The `lock` clause goes on the innermost subquery, because a locking read sees only the current index entries. A plain
 * read is slower: it looks up the old version of every recently deleted entry.
 */
const earliestOfMany = (selected: string, lock: string): string => `
  SELECT ${selected} FROM (
    SELECT (
      SELECT m.id FROM tasks m FORCE INDEX (tasks_line)
      WHERE m.thread_key = UNHEX(j.hex) AND NOT FIND_IN_SET(m.id, j.excluded)
      ORDER BY m.thread_key, m.scheduled_at, m.id LIMIT 1 ${lock}) AS id
    FROM ${rowTable({ hex: 'CHAR(32) CHARACTER SET ascii', excluded: 'TEXT CHARACTER SET ascii' })} j LIMIT 1000000) e
  STRAIGHT_JOIN tasks t FORCE INDEX (PRIMARY) ON t.id = e.id`;
/** A simpler query for a single thread, which avoids the temporary table. */
const earliestOfOne = (selected: string, lock: string): string => `
  SELECT ${selected} FROM tasks t FORCE INDEX (tasks_line) WHERE t.thread_key = ? AND NOT FIND_IN_SET(t.id, ?)
  ORDER BY t.thread_key, t.scheduled_at, t.id LIMIT 1 ${lock}`;

/**
 * Selects the earliest task in each of `count` threads, starting from a given time in each. The `lock` clause goes on
 * the outer query, because a locking range scan could also lock the first task of the next thread in the index.
 */
const earliestFromTimes = (count: number, selected: string, lock: string): string => `
  SELECT ${selected} FROM (${Array<string>(count).fill(selectEarliestFrom).join(' UNION ALL ')}) e
  STRAIGHT_JOIN tasks t FORCE INDEX (PRIMARY) ON t.id = e.id ${lock}`;
const selectEarliestFrom = `
  (SELECT id FROM tasks FORCE INDEX (tasks_line) WHERE thread_key = ? AND scheduled_at >= ? AND NOT FIND_IN_SET(id, ?)
    ORDER BY thread_key, scheduled_at, id LIMIT 1)`;
const threadsPerStatement = 100;

type Lock = '' | 'FOR UPDATE';

const findEarliest = async <Row>(
  sql: Sql,
  exclusions: readonly MemberExclusion[],
  [selected, values]: Prepared,
  lock: Lock,
): Promise<Row[]> => {
  const timed = exclusions.flatMap(({ threadKey, fromMs, excludedIds }) =>
    fromMs === undefined ? [] : [[new HexBytes(threadKey), sqlTime(fromMs), excludedIds.join(',')]],
  );
  if (timed.length === 0) return await findFromStart<Row>(sql, exclusions, [selected, values], lock);
  const others = exclusions.filter(({ fromMs }) => fromMs === undefined);
  const found = await Promise.all([
    findFromStart<Row>(sql, others, [selected, values], lock),
    ...Array.from(
      batchesWithin(timed, threadsPerStatement, () => 1),
      (batch) => sql.rows<Row>(earliestFromTimes(batch.length, selected, lock), [...values, ...batch.flat()]),
    ),
  ]);
  return found.flat();
};

const findFromStart = async <Row>(
  sql: Sql,
  exclusions: readonly MemberExclusion[],
  [selected, values]: Prepared,
  lock: Lock,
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

const byThread = (
  exclusions: readonly MemberExclusion[],
  members: readonly ThreadMember[],
): Map<string, ThreadMember | null> => {
  const found: Map<string, ThreadMember | null> = indexBy(members, ({ threadKey }) => threadKey);
  for (const { threadKey } of exclusions) if (!found.has(threadKey)) found.set(threadKey, null);
  return found;
};

/** Returns a map from thread key to the thread's earliest member that is not excluded, or null if there is none. */
export type EarliestSearch = (
  sql: Sql,
  exclusions: readonly MemberExclusion[],
) => Promise<Map<string, ThreadMember | null>>;

/** A search in a locked thread, with that thread's row. All excluded ids must be members of the thread. */
export interface LineSearch extends MemberExclusion {
  readonly thread: Pick<ThreadRecord, 'size' | 'lineStartMs'> | undefined;
}

/**
 * Finds each thread's earliest task that is not excluded. The search starts at the thread's `lineStartMs`, a lower
 * bound for its tasks' scheduled times. This skips the index entries of deleted tasks, which the database has to keep
 * while an old snapshot is open.
 */
export const searchFromLineStarts = async (
  sql: Sql,
  lines: readonly LineSearch[],
  search: EarliestSearch,
): Promise<Map<string, ThreadMember | null>> => {
  const filled = lines.filter(({ thread, excludedIds }) => thread?.size !== excludedIds.length);
  const found = await search(
    sql,
    filled.map(({ thread, ...exclusion }) => {
      const fromMs = thread?.lineStartMs ?? Infinity;
      return fromMs === Infinity ? exclusion : { fromMs, ...exclusion };
    }),
  );
  // If a search found nothing, repeat it without the lower bound. A program other than Spool may have rescheduled a
  // task to a time before `lineStartMs`.
  const missed = filled.filter(({ threadKey }) => found.get(threadKey) === null);
  for (const [key, other] of await search(sql, missed)) found.set(key, other);
  for (const { threadKey } of lines) if (!found.has(threadKey)) found.set(threadKey, null);
  return found;
};

/** Reads the earliest members without a lock. */
export const readEarliestOthers: EarliestSearch = async (sql, exclusions) => {
  const rows = await findEarliest<MemberRow>(sql, exclusions, [memberColumns, []], '');
  return byThread(exclusions, rows.map(memberOf));
};

/** Reads and locks the earliest members. The caller must hold the locks of their threads. */
export const lockEarliestOthers: EarliestSearch = async (sql, exclusions) => {
  const rows = await findEarliest<MemberRow>(sql, exclusions, [memberColumns, []], 'FOR UPDATE');
  return byThread(exclusions, rows.map(memberOf));
};

/** A member with all that a claim needs. */
export interface WholeMember extends LiveTask {
  readonly threadKey: string;
  readonly payload: string;
}

export const isWhole = (member: object): member is WholeMember => 'payload' in member;

const wholeColumns = `${liveColumns}, IF(t.payload_bytes <= ${maxSharedPayloadBytes}, ${payloadOf('t', 'FOR UPDATE')}, NULL) AS payload`;

/** Like {@link lockEarliestOthers}, but each member is a {@link WholeMember} unless its payload is very large or missing. */
export const lockWholeEarliestOthers: EarliestSearch = async (sql, exclusions) => {
  type Row = LiveTaskRow & MemberRow & { payload: string | null };
  const rows = await findEarliest<Row>(sql, exclusions, [wholeColumns, []], 'FOR UPDATE');
  return byThread(
    exclusions,
    rows.map((row) =>
      row.payload === null
        ? memberOf(row)
        : Object.assign(liveTaskOf(row), memberOf(row), { payload: row.payload }),
    ),
  );
};
