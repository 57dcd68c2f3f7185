/**
 * Reads the ready tasks behind the backlogs of paused and limited keys. Such a backlog is in the main lane if it was
 * delayed, and stays there while the queue has no workers (see `claim/lanes.ts`).
 *
 * The database skips a key's tasks in the index, without reading their rows. It still returns a sample of them. The
 * sample tells how many were skipped, and makes LIMIT end a read however long the backlog is.
 *
 * Take 100,000 tasks of the paused key `a`, with 10 tasks of `b` behind them. The first two pages return 1,100 tasks of
 * `a`, which tell how long `a` has waited. The third page skips `a`: it returns about 400 of its tasks, which count 250
 * times each, and the 10 tasks of `b`. That page is not full, so those 10 are all the other tasks.
 */

import type { Sql } from '../../../database/pipelined-session.js';
import { inMainLane, isDue, priorities } from '../../claim/ready-index.js';
import { textOrNull } from '../../sql/column-values.js';
import { sortedBytes } from '../../sql/key-lists.js';
import { isSampled, sampleBound } from '../id-sample.js';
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
/**
 * The rows of a page, which the priorities share: ten priorities get 100 rows each. Reads begin to skip keys only
 * after they have returned this many tasks of paused or limited keys, so a small backlog is counted exactly.
 */
export const pageRows = 1_000;

const most = {
  /**
   * Reading stops after this many tasks whose keys are neither paused nor limited. A limited key with more tasks has a
   * backlog, whatever its limit. An estimate also samples about this many tasks.
   */
  tasks: 2_000,
  pages: 100,
  /** The pages that look for the first tasks of each key. Later pages skip every paused key. */
  searchingPages: 5,
  /** The tasks of one priority, whether they are read or skipped. */
  covered: 1_000_000,
  /** The keys that a statement lists. Skipping any other paused key costs a read of its override for each task. */
  listedKeys: 500,
} as const;

/** A queue with at most this many ready tasks needs no sample, because its pages could return them all. */
export const wholeQueueTasks = most.tasks + pageRows;

const columns = `limit_key AS lane, type, 1 AS tasks, id AS first_id, ready_at,
  CAST(GREATEST(ready_at, enqueued_at) AS DATETIME(3)) AS since`;
/** Its parameters are the values of {@link skipping}. The first half names only columns of the index, so it is tested there. */
const isNotSkipped = `(${isSampled} OR limit_key IS NULL OR limit_key NOT IN (?))
  AND (? OR ${isSampled} OR NOT EXISTS (SELECT 1 FROM overrides o FORCE INDEX (PRIMARY)
    WHERE o.queue_id = t.queue_id AND o.limit_key = t.limit_key AND o.paused_until > NOW(3)))`;
const selectPage = `
  SELECT /* scan: ready tasks, up to a limit */ ${columns} FROM tasks t FORCE INDEX (tasks_ready)
  WHERE queue_id = ? AND t.lane = '' AND ready_priority = ? AND ready_at <= NOW(3)
    AND ready_at >= ? AND (ready_at > ? OR id > ?) AND ${isNotSkipped} ORDER BY ready_at, id LIMIT ?`;
const selectOfOtherTypes = (isOfOtherType: string): string => `
  SELECT /* scan: the tasks of types without a worker, up to a limit */ ${columns}, ${isDue} AS is_due
  FROM tasks t FORCE INDEX (tasks_by_type)
  WHERE queue_id = ? AND ${isOfOtherType} AND (${isSampled} OR ${isDue}) AND ${isNotSkipped} LIMIT ${most.tasks}`;
/** The database tests the sample inside the index only if it also needs a column of the row, such as `enqueued_at`. */
const selectSample = `
  SELECT /* scan: a sample of the ready tasks, up to a limit */ COUNT(*) AS tasks, SUM(limit_key IN (?)) AS found, MAX(enqueued_at) AS latest
  FROM (SELECT limit_key, enqueued_at FROM tasks FORCE INDEX (tasks_ready)
    WHERE queue_id = ? AND (${inMainLane} OR lane > '') AND ${isDue} AND ${isSampled} LIMIT ${2 * most.tasks}) r`;

/** The row of a {@link ReadyGroup}. `lane` has the limit key, also in the main lane. */
export interface GroupRow {
  readonly lane: Buffer | null;
  readonly type: Buffer | null;
  readonly tasks: number | string;
  readonly since: Date | null;
  readonly first_id: string;
}

type TaskRow = GroupRow & { readonly ready_at: Date };

export const groupOf = (row: GroupRow, weight = 1): ReadyGroup => ({
  limitKey: textOrNull(row.lane),
  type: textOrNull(row.type),
  tasks: Number(row.tasks) * weight,
  sinceMs: row.since?.getTime() ?? Infinity,
  firstId: row.first_id,
});

/** Skips the tasks of these keys. If they are too many to list, the read skips every paused key. */
const skipping = (wanted: Iterable<string>, { keys }: Restricted) => {
  const isPaused = (key: string): boolean => keys.get(key)?.isPause === true;
  const all = [...wanted].sort((left, right) => Number(isPaused(left)) - Number(isPaused(right)));
  const [listed, bound] = [new Set(all.slice(0, most.listedKeys)), sampleBound(sampleStep)];
  return {
    has: (key: string): boolean => listed.has(key) || (all.length > listed.size && isPaused(key)),
    // No key is empty, and SQL has no empty list.
    values: [bound, sortedBytes(['', ...listed]), all.length === listed.size, bound],
  };
};

export const keyOf = ({ limitKey }: ReadyGroup): string => limitKey ?? '';

export const countOf = (groups: readonly Pick<ReadyGroup, 'tasks'>[]): number =>
  groups.reduce((sum, { tasks }) => sum + tasks, 0);

/** What a read of the main lane has found. */
export interface MainLane {
  /** The tasks of restricted keys. A task of the sample counts for {@link sampleStep} tasks. */
  readonly restricted: ReadyGroup[];
  readonly others: ReadyGroup[];
  hasAllOthers: boolean;
  /** Whether the read stopped among the tasks of restricted keys, so that more of them probably follow. */
  endsInBacklog: boolean;
}

/** How far the read of one priority has come. */
interface Scan {
  readonly priority: number;
  last?: TaskRow;
  covered: number;
  others: number;
  /** How many tasks of each restricted key the read has met. */
  readonly counts: Map<string, number>;
}

/** Whether a limited key with this many tasks has a backlog, so that its further tasks cannot start either. */
export const hasBacklog = ({ largestRoom }: RestrictedKey, tasks: number): boolean =>
  tasks > Math.min(largestRoom, most.tasks);

/** The keys that a priority's next page skips: those whose backlogs it has met, and after the search every paused key. */
const keysToSkip = ({ counts }: Scan, { keys }: Restricted, found: MainLane, page: number): string[] =>
  [...(found.restricted.length < pageRows ? [] : keys)].flatMap(([key, one]) => {
    const isMet = one.isPause
      ? page > most.searchingPages || counts.has(key)
      : hasBacklog(one, counts.get(key) ?? 0);
    // With enough other tasks, the read only looks for the first tasks of this priority.
    return isMet || found.others.length >= most.tasks ? key : [];
  });

/** Reads a queue's main lane in pages. Each page skips the backlogs that the earlier pages have met. */
export const readMainLane = async (sql: Sql, queueId: number, restricted: Restricted): Promise<MainLane> => {
  const found: MainLane = { restricted: [], others: [], hasAllOthers: true, endsInBacklog: false };
  /** Returns whether the page has a task of a restricted key; null if the priority has no further task. */
  const readPage = async (scan: Scan, limit: number, page: number): Promise<boolean | null> => {
    const { priority, last, counts } = scan;
    const skipped = skipping(keysToSkip(scan, restricted, found, page), restricted);
    const [at, id] = [last?.ready_at ?? new Date(0), BigInt(last?.first_id ?? 0)];
    const rows = await sql.rows<TaskRow>(selectPage, [
      queueId,
      priority,
      at,
      at,
      id,
      ...skipped.values,
      limit,
    ]);
    const othersBefore = scan.others;
    for (const row of rows) {
      const key = textOrNull(row.lane) ?? '';
      const group = groupOf(row, skipped.has(key) ? sampleStep : 1);
      found[restricted.keys.has(key) ? 'restricted' : 'others'].push(group);
      if (restricted.keys.has(key)) counts.set(key, (counts.get(key) ?? 0) + group.tasks);
      else scan.others += 1;
      Object.assign(scan, { last: row, covered: scan.covered + group.tasks });
    }
    return rows.length < limit ? null : scan.others - othersBefore < limit;
  };
  let open = priorities.map((priority): Scan => ({ priority, covered: 0, others: 0, counts: new Map() }));
  for (let page = 0; open.length > 0; page += 1) {
    const limit = Math.ceil(pageRows / open.length);
    const ends = await Promise.all(open.map((scan) => readPage(scan, limit, page)));
    open = open.filter((scan, index) => {
      if (ends[index] === null) return false;
      // The longest wait can be at any priority, so each reads its first tasks whatever the others have supplied.
      const needsMore = found.others.length < most.tasks || scan.others < pageRows / priorities.length;
      if (needsMore && page < most.pages && scan.covered < most.covered) return true;
      found.hasAllOthers = false;
      found.endsInBacklog ||= ends[index] === true;
      return false;
    });
  }
  return found;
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
  const step = Math.min(sampleStep, Math.ceil(ready / most.tasks));
  const values = [sortedBytes([...keys]), queueId, sampleBound(step)];
  const [row] = await sql.rows<Record<'tasks' | 'found', number | string | null>>(selectSample, values);
  const [tasks, found] = [Number(row?.tasks), Number(row?.found)];
  const weight = tasks === 2 * most.tasks ? step : ready / Math.max(1, tasks);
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
    [queueId, named, sampleBound(notDueStep), ...skipping(keys, restricted).values],
  );
  return rows
    .filter((row) => Number(row.is_due) === 1 && !keys.has(textOrNull(row.lane) ?? ''))
    .map((row) => groupOf(row));
};
