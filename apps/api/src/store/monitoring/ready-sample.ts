/**
 * Reads the ready tasks behind the backlogs of paused and limited keys. Such a backlog stays in the main lane until
 * it is parked, which takes minutes, and never happens in a queue without workers (see `claim/lanes.ts`).
 *
 * The database skips a key's tasks in the index, without reading their rows. It still returns a sample of them. The
 * sample tells how many were skipped, and makes LIMIT end a read however long the backlog is.
 */

import type { Sql } from '../../database/pipelined-session.js';
import { inMainLane, isDue, positionColumns, type PositionRow, priorities } from '../claim/ready-index.js';
import { textOrNull } from '../sql/column-values.js';
import { sortedBytes } from '../sql/key-lists.js';
import { isSampled, sampleBound } from './id-sample.js';
import type { Restricted, RestrictedKey } from './restricted-keys.js';

/** Ready tasks of one limit key and type. */
export interface ReadyGroup {
  readonly limitKey: string | null;
  readonly type: string | null;
  readonly tasks: number;
  /** When the longest wait among them began. */
  readonly sinceMs: number;
  readonly firstId: string;
}

/** How many skipped tasks one task of the sample stands for. */
const sampleStep = 250;
/** A read by type also returns one in this many tasks that are not due, so that LIMIT soon ends a read of those. */
const notDueStep = 3;
/** Fewer tasks of restricted keys than this are counted one by one, so that a small number stays exact. */
export const leastSkipped = 1_000;
/** A page is part of a backlog if restricted keys have this share of it. */
const backlogShare = 0.2;

const most = {
  /** The rows of each priority's first page. The priorities share the rows of a later page. */
  atFront: 100,
  inPage: 1_000,
  pages: 100,
  /** The tasks without a restriction. */
  others: 2_000,
  /** The rows that are read to find the first tasks of each key. Later pages skip every paused or full key. */
  searchingRows: 5_000,
  /** The tasks of one priority, whether they are read or skipped. */
  covered: 1_000_000,
  /** The keys that a statement lists. Skipping any other paused key costs a read of its override for each task. */
  listedKeys: 500,
} as const;
/** A limited key is skipped once the tasks that were read would fill its room, within these bounds. */
const ofLimitedKey = { least: 100, most: 2_000 } as const;
/** The size of the sample from which {@link estimateRestricted} works, and the limit of its read. */
const estimate = { size: 3_000, rows: 3_600 } as const;

const columns = `${positionColumns}, limit_key, type, enqueued_at`;
/** Its parameters are {@link skipValues}. The first half names only columns of the index, so it is tested there. */
const isNotSkipped = `(${isSampled} OR limit_key IS NULL OR limit_key NOT IN (?))
  AND (? OR ${isSampled} OR NOT EXISTS (SELECT 1 FROM overrides o FORCE INDEX (PRIMARY)
    WHERE o.queue_id = t.queue_id AND o.limit_key = t.limit_key AND o.paused_until > NOW(3)))`;
const selectPage = `
  SELECT /* scan: ready tasks, up to a limit */ ${columns} FROM tasks t FORCE INDEX (tasks_ready)
  WHERE queue_id = ? AND lane = '' AND ready_priority = ? AND ready_at <= NOW(3)
    AND ready_at >= ? AND (ready_at > ? OR id > ?) AND ${isNotSkipped} ORDER BY ready_at, id LIMIT ?`;
const selectOfOtherTypes = (isOfOtherType: string): string => `
  SELECT /* scan: the tasks of types without a worker, up to a limit */ ${columns}, ${isDue} AS is_due
  FROM tasks t FORCE INDEX (tasks_by_type)
  WHERE queue_id = ? AND ${isOfOtherType} AND (${isSampled} OR ${isDue}) AND ${isNotSkipped} LIMIT ${most.others}`;
/** The database tests the sample inside the index only if it also needs a column of the row, such as `enqueued_at`. */
const selectSample = `
  SELECT /* scan: a sample of the ready tasks, up to a limit */ limit_key, enqueued_at FROM tasks FORCE INDEX (tasks_ready)
  WHERE queue_id = ? AND (${inMainLane} OR lane > '') AND ${isDue} AND ${isSampled} LIMIT ${estimate.rows}`;

interface TaskRow extends PositionRow {
  readonly limit_key: Buffer | null;
  readonly type: Buffer | null;
  readonly enqueued_at: Date;
}

/** The keys whose tasks a read skips. If they are too many to list, the read skips every paused key. */
interface Skipped {
  readonly listed: ReadonlySet<string>;
  readonly hasAllPaused: boolean;
}

const skippedOf = (wanted: Iterable<string>, { keys }: Restricted): Skipped => {
  const all = [...wanted].sort(
    (left, right) => Number(keys.get(left)?.isPause) - Number(keys.get(right)?.isPause),
  );
  return { listed: new Set(all.slice(0, most.listedKeys)), hasAllPaused: all.length > most.listedKeys };
};

const skips = ({ listed, hasAllPaused }: Skipped, key: string, { keys }: Restricted): boolean =>
  listed.has(key) || (hasAllPaused && keys.get(key)?.isPause === true);

const skipValues = ({ listed, hasAllPaused }: Skipped): unknown[] => {
  const bound = sampleBound(sampleStep);
  // No key is empty, and SQL has no empty list.
  return [bound, sortedBytes(['', ...listed]), !hasAllPaused, bound];
};

const groupOf = (row: TaskRow, tasks: number): ReadyGroup => ({
  limitKey: textOrNull(row.limit_key),
  type: textOrNull(row.type),
  tasks,
  sinceMs: Math.max(row.ready_at.getTime(), row.enqueued_at.getTime()),
  firstId: row.id,
});

export const countOf = (groups: readonly Pick<ReadyGroup, 'tasks'>[]): number =>
  groups.reduce((sum, { tasks }) => sum + tasks, 0);

/** What a read of the main lane has found. */
export interface MainLane {
  /** The tasks of restricted keys. A task of the sample counts for {@link sampleStep} tasks. */
  readonly restricted: ReadyGroup[];
  readonly others: ReadyGroup[];
  hasAllOthers: boolean;
  /** Whether the read stopped among the tasks of restricted keys, so that more of them probably follow. */
  readonly endsInBacklog: boolean;
}

/** How far the read of one priority has come. */
interface Scan {
  readonly priority: number;
  at: Date;
  id: bigint;
  covered: number;
  /** The share of restricted keys in the rows of the last page. */
  restrictedShare: number;
  /** How many tasks of each key the read has met. */
  readonly counts: Map<string, number>;
}

/** Whether this many tasks of a limited key are enough to tell how many of its tasks could start. */
const fillsRoom = ({ largestRoom }: RestrictedKey, tasks: number): boolean =>
  tasks >= Math.min(ofLimitedKey.most, Math.max(ofLimitedKey.least, largestRoom));

/** Whether a limited key with this many tasks has a backlog, so that its further tasks cannot start either. */
export const hasBacklog = (key: RestrictedKey, tasks: number): boolean =>
  tasks > key.largestRoom || fillsRoom(key, tasks);

/** The keys that a priority's next page skips, after `rows` tasks of restricted keys have been read. */
const skippedBy = ({ counts }: Scan, rows: number, restricted: Restricted): Skipped => {
  const hasSearched = rows >= most.searchingRows;
  const known = [...(rows < leastSkipped ? [] : restricted.keys)].filter(([key, one]) => {
    const tasks = counts.get(key) ?? 0;
    if (one.isPause) return tasks > 0 || hasSearched;
    return hasSearched ? hasBacklog(one, tasks) : fillsRoom(one, tasks);
  });
  return skippedOf(
    known.map(([key]) => key),
    restricted,
  );
};

/** Reads a queue's main lane in pages. Each page skips the backlogs that the earlier pages have met. */
export const readMainLane = async (sql: Sql, queueId: number, restricted: Restricted): Promise<MainLane> => {
  const found: MainLane = { restricted: [], others: [], hasAllOthers: true, endsInBacklog: false };
  /** Returns whether the read goes on after this page. */
  const readPage = async (scan: Scan, limit: number): Promise<boolean> => {
    const { priority, at, id, counts } = scan;
    const skipped = skippedBy(scan, found.restricted.length, restricted);
    const rows = await sql.rows<TaskRow>(selectPage, [
      queueId,
      priority,
      at,
      at,
      id,
      ...skipValues(skipped),
      limit,
    ]);
    for (const row of rows) {
      const key = textOrNull(row.limit_key) ?? '';
      const group = groupOf(row, skips(skipped, key, restricted) ? sampleStep : 1);
      found[restricted.keys.has(key) ? 'restricted' : 'others'].push(group);
      counts.set(key, (counts.get(key) ?? 0) + group.tasks);
      Object.assign(scan, { at: row.ready_at, id: BigInt(row.id), covered: scan.covered + group.tasks });
    }
    scan.restrictedShare =
      rows.filter((row) => restricted.keys.has(textOrNull(row.limit_key) ?? '')).length / limit;
    if (rows.length === limit && scan.covered >= most.covered) found.hasAllOthers = false;
    return rows.length === limit && scan.covered < most.covered;
  };
  let open = priorities.map((priority): Scan => ({
    priority,
    at: new Date(0),
    id: 0n,
    covered: 0,
    restrictedShare: 0,
    counts: new Map(),
  }));
  for (let page = 0; open.length > 0 && page < most.pages && found.others.length < most.others; page += 1) {
    const limit = page === 0 ? most.atFront : Math.ceil(most.inPage / open.length);
    const goesOn = await Promise.all(open.map((scan) => readPage(scan, limit)));
    open = open.filter((_, index) => goesOn[index]);
  }
  return {
    ...found,
    hasAllOthers: found.hasAllOthers && open.length === 0,
    endsInBacklog: open.some(({ restrictedShare }) => restrictedShare >= backlogShare),
  };
};

/**
 * Estimates how many of a queue's `ready` tasks have one of these keys. It takes their share of a sample, so that a
 * large backlog does not blur the number of the few other tasks. Tasks beyond the end of the sample do not count.
 */
export const estimateRestricted = async (
  sql: Sql,
  queueId: number,
  ready: number,
  keys: ReadonlySet<string>,
) => {
  const step = Math.min(sampleStep, Math.ceil(ready / estimate.size));
  const rows = await sql.rows<Pick<TaskRow, 'limit_key'>>(selectSample, [queueId, sampleBound(step)]);
  const found = rows.filter((row) => keys.has(textOrNull(row.limit_key) ?? '')).length;
  const weight = rows.length === estimate.rows ? step : ready / Math.max(1, rows.length);
  return { count: Math.round(found * weight), isEstimate: step > 1 };
};

/** Finds ready tasks that have none of these types, in all lanes. Skips the paused keys, and `limitedKeys`. */
export const readOfOtherTypes = async (
  sql: Sql,
  queueId: number,
  types: ReadonlySet<string | null>,
  { restricted, limitedKeys }: { readonly restricted: Restricted; readonly limitedKeys: Iterable<string> },
): Promise<ReadyGroup[]> => {
  const keys = new Set(limitedKeys);
  for (const [key, { isPause }] of restricted.keys) if (isPause) keys.add(key);
  const named = sortedBytes(['', ...[...types].filter((type) => type !== null)]);
  const rows = await sql.rows<TaskRow & { is_due: number | string | null }>(
    selectOfOtherTypes(types.has(null) ? 'type NOT IN (?)' : '(type IS NULL OR type NOT IN (?))'),
    [queueId, named, sampleBound(notDueStep), ...skipValues(skippedOf(keys, restricted))],
  );
  return rows
    .filter((row) => Number(row.is_due) === 1 && !keys.has(textOrNull(row.limit_key) ?? ''))
    .map((row) => groupOf(row, 1));
};
