/** The search for the member that is next in a thread. */
import type { Sql } from '../../database/pipelined-session.js';
import { HexBytes } from '../../database/statement-text.js';
import { batchesWithin, indexBy } from '../../shared/collections.js';
import { sqlTime } from '../../shared/time.js';
import { rowTable } from '../sql/key-lists.js';
import type { Prepared } from '../sql/statements.js';
import { memberColumns, memberOf, type MemberRow, type ThreadMember, type ThreadRecord } from './threads.js';

/** A thread, and the members that a search for its earliest member leaves out. */
export interface MemberExclusion {
  readonly threadKey: string;
  readonly excludedIds: readonly string[];
  /**
   * No member is earlier than this time. Set it only if a member that is not excluded exists, since that ends the read.
   */
  readonly fromMs?: number;
}

/**
 * Selects the earliest member of many threads. ORDER BY includes the key, or MySQL would read and sort the whole
 * thread. The outer LIMIT keeps the servers from merging the derived table, which would run the inner read three times
 * per thread. With a lock, the inner read takes index entries as they are, and does not look up the old version of each
 * entry that was just deleted.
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

/** The inner reads lock nothing, because a read that locks may go on to the first member of the next thread. */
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

/** Finds the earliest member of each thread except the excluded ones, by thread key; null for none. */
export type EarliestSearch = (
  sql: Sql,
  exclusions: readonly MemberExclusion[],
) => Promise<Map<string, ThreadMember | null>>;

/** A search in a locked thread, with that thread's row. All excluded ids must be members of the thread. */
export interface LineSearch extends MemberExclusion {
  readonly thread: Pick<ThreadRecord, 'size' | 'lineStartMs'> | undefined;
}

/** Begins each search at the thread's `lineStartMs`, to avoid the deleted index entries that an old snapshot keeps. */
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
  // Another program may have moved a member before `lineStartMs`, so a search that found nothing runs again in full.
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
