/** Finds the limit keys that have an error. */
import type { ErrorKeys } from '@spool/contracts';
import type { Sql } from '../../database/pipelined-session.js';
import type { ErrorTally } from '../../shared/attempt-summary.js';
import { type KeyCount, keyless } from '../../shared/error-counts.js';
import { textOrNull } from '../sql/column-values.js';
import { idList, idTable } from '../sql/key-lists.js';
import { selectEach } from '../sql/statements.js';

/** No index has both the group and the key, so the groups of one read share this many rows. */
const mostDeadTasks = 10_000;

const countDeadByKey = `(
  SELECT /* scan: the newest tasks of a group */ ? AS grp, d.limit_key, COUNT(*) AS tasks FROM (
    SELECT limit_key FROM dead_tasks FORCE INDEX (dead_tasks_by_group)
    WHERE error_group = ? ORDER BY died_at DESC, id DESC LIMIT ?) d
  GROUP BY d.limit_key)`;
const selectKeyedQueue = `(
  SELECT queue_id FROM dead_tasks FORCE INDEX (dead_tasks_by_key) WHERE queue_id = ? AND limit_key IS NOT NULL LIMIT 1)`;
const selectKeysOfTasks = `
  SELECT j.id, COALESCE(t.limit_key, d.limit_key, f.limit_key) AS limit_key FROM ${idTable} j
  LEFT JOIN tasks t FORCE INDEX (PRIMARY) ON t.id = j.id
  LEFT JOIN dead_tasks d FORCE INDEX (PRIMARY) ON d.id = j.id
  LEFT JOIN finished_tasks f FORCE INDEX (PRIMARY) ON f.id = j.id`;

interface Group {
  readonly group: string;
  readonly count: number;
}

/** How many rows to read of each group. What a small group does not need goes to the larger ones. */
const sharesOf = (groups: readonly Group[]): (Group & { readonly rows: number })[] => {
  let left = mostDeadTasks;
  return groups
    .toSorted((one, other) => one.count - other.count)
    .map(({ group, count }, index) => {
      const rows = Math.max(1, Math.floor(left / (groups.length - index)));
      left -= Math.min(rows, count);
      return { group, count, rows };
    });
};

/** Returns a map from error group to the keys of its dead tasks. A group without keys has no entry. */
export const readKeysOfGroups = async (
  sql: Sql,
  groups: readonly (Group & { readonly queueId: number })[],
): Promise<Map<string, ErrorKeys>> => {
  const queueIds = Array.from(new Set(groups.map(({ queueId }) => queueId)), (id) => [id]);
  const keyed = await selectEach<{ queue_id: number }>(sql, selectKeyedQueue, queueIds);
  const shares = sharesOf(groups.filter(({ queueId }) => keyed.some((row) => row.queue_id === queueId)));
  const found = await selectEach<{ grp: string; limit_key: Buffer | null; tasks: number | string }>(
    sql,
    countDeadByKey,
    shares.map(({ group, rows }) => [group, Buffer.from(group, 'hex'), rows]),
  );
  const byGroup = Map.groupBy(found, ({ grp }) => grp);
  return new Map(
    shares.flatMap(({ group, count, rows }) => {
      const all = byGroup.get(group) ?? [];
      const keys = all
        .flatMap(({ limit_key: key, tasks }) => (key === null ? [] : { key, tasks: Number(tasks) }))
        .sort((left, right) => right.tasks - left.tasks || left.key.compare(right.key));
      if (keys[0] === undefined) return [];
      const [isAtLeast, hasKeyless] = [count > rows, keys.length < all.length];
      return [[group, { count: keys.length, isAtLeast, hasKeyless, largest: keys[0].key.toString('utf8') }]];
    }),
  );
};

const largestFirst = ({ keys = [] }: ErrorTally): KeyCount[] =>
  keys.filter(([digest]) => digest !== keyless).sort((left, right) => right[1] - left[1]);

/** Adds the keys of their failed attempts to errors that have any. */
export const withKeysOfAttempts = async <Tally extends ErrorTally>(
  sql: Sql,
  tallies: readonly Tally[],
): Promise<(Tally & { readonly limitKeys?: ErrorKeys })[]> => {
  const ids = tallies.flatMap((tally) => largestFirst(tally)[0]?.[2] ?? []);
  if (ids.length === 0) return [...tallies];
  const rows = await sql.rows<{ id: string; limit_key: Buffer | null }>(selectKeysOfTasks, [idList(ids)]);
  const names = new Map(rows.map(({ id, limit_key: key }) => [id, textOrNull(key)]));
  return tallies.map((tally) => {
    const [all, keys] = [tally.keys ?? [], largestFirst(tally)];
    if (keys[0] === undefined) return tally;
    const limitKeys = {
      count: keys.length,
      isAtLeast: all.reduce((sum, [, count]) => sum + count, 0) < tally.count,
      hasKeyless: keys.length < all.length,
      largest: names.get(keys[0][2]) ?? undefined,
    };
    return { ...tally, limitKeys };
  });
};
