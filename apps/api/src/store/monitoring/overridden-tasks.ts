/**
 * Finds the ready tasks that an operator holds back on purpose with an override. The override either pauses the task's
 * limit key, or gives the key limits no higher than the queue's `perKey`. Such limits hold back only the tasks beyond
 * the key's room, which is its free slots and tokens. Queues without overrides are not queried.
 */
import { allowanceOf, compareTaskIds, exceedsPerKey, overrideAt } from '@spool/thread-engine';
import type { Sql } from '../../database/pipelined-session.js';
import { batchesWithin, groupBy, indexBy } from '../../shared/collections.js';
import { everyPriority, isDue, positionColumns, priorities } from '../claim/ready-index.js';
import { readRequestedTypes } from '../leases/workers.js';
import { listOverrides, type OverrideNow, readOverrides, type StoredTerms } from '../queues/overrides.js';
import type { QueueRecord } from '../queues/queues.js';
import { textOrNull } from '../sql/column-values.js';
import { idValues } from '../sql/key-lists.js';
import { selectEach } from '../sql/statements.js';
import { type KeyUsage, readKeyUsages } from './key-rooms.js';
import type { KeyReading, RoomWatch, UnusedRoom } from './room-watch.js';

/** An override that holds back a limit key: a pause, or lowered limits. If the key has both, this is the pause. */
export interface KeyRestriction {
  readonly limitKey: string;
  readonly isPause: boolean;
  readonly terms: StoredTerms;
}

/** A queue's ready tasks, split into those that overrides hold back (`count`) and the others. */
export interface OverriddenTasks {
  readonly count: number;
  /**
   * The number of tasks that ages and problems ignore. Unlike `count`, it includes the tasks that fit into a key's room,
   * until that room has been unused for a while.
   */
  readonly ignored: number;
  /** Map from each limit key that is known to be held back to the time when its first task began to wait. */
  readonly sinceMsByKey: ReadonlyMap<string, number>;
  /** The limited keys whose tasks wait although the key has had room for a while. */
  readonly keysWithRoom: ReadonlyMap<string, UnusedRoom>;
  /** When the oldest ready task that is not ignored began to wait. Infinity if no such task was found. */
  readonly othersSinceMs: number;
  /** How many of the sampled tasks that are not ignored have a type that no worker asks for. */
  readonly unhandled: number;
  readonly unhandledTypes: readonly (string | null)[];
}

/**
 * Row limits. `behindOverridden` is for reading past the tasks of a paused key in the main lane. It must be large,
 * because in a queue without workers no claim parks those tasks (see `claim/lanes.ts`), so they pile up there. The
 * lanes of limited keys that have room share `inLanes` tasks, whose types are read, and `parked` index entries.
 */
const most = {
  atFront: 1_000,
  behindOverridden: 250_000,
  parked: 500_000,
  lanes: 1_000,
  inLanes: 10_000,
  inPausedLane: 100,
  pausedLanesAtOnce: 50,
  idsAtOnce: 1_000,
} as const;

/** The condition for an override `o` that keeps tasks waiting. Its parameters are {@link restrictionValues}. */
const restricts = `(o.paused_until > NOW(3) OR o.limited_until > NOW(3)
  AND (o.max_in_progress > ? OR o.rate_tasks * ? > o.rate_per_ms * ?) IS NOT TRUE) IS TRUE`;
const waitStart = 'CAST(MIN(GREATEST(r.ready_at, r.enqueued_at)) AS DATETIME(3))';
const selectMainLane = `
  (SELECT /* scan: the first ready tasks, up to a limit */ r.ready_priority, IF(${restricts}, r.limit_key, NULL) AS restricted_key,
    r.type, COUNT(*) AS tasks, ${waitStart} AS since, MIN(r.id) AS first_id
  FROM (SELECT id, queue_id, limit_key, type, ready_priority, ready_at, enqueued_at FROM tasks FORCE INDEX (tasks_ready)
    WHERE queue_id = ? AND lane = '' AND ready_priority = ? AND ${isDue} ORDER BY ready_at, id LIMIT ?) r
  LEFT JOIN overrides o FORCE INDEX (PRIMARY) ON o.queue_id = r.queue_id AND o.limit_key = r.limit_key
  GROUP BY r.ready_priority, restricted_key, r.type)`;
const selectOtherParked = `
  (SELECT /* scan: the lanes of overridden keys are passed */ r.type, COUNT(*) AS tasks, ${waitStart} AS since FROM (
    SELECT STRAIGHT_JOIN t.type, t.ready_at, t.enqueued_at FROM lanes n FORCE INDEX (lanes_by_position)
    LEFT JOIN overrides o FORCE INDEX (PRIMARY) ON o.queue_id = n.queue_id AND o.limit_key = n.lane
    JOIN tasks t FORCE INDEX (tasks_ready) ON t.queue_id = n.queue_id AND t.lane = n.lane AND t.ready_at <= NOW(3)
    WHERE n.queue_id = ? AND n.ready_priority = ? AND NOT (${restricts})
    ORDER BY n.ready_at, n.id LIMIT ${most.atFront}) r GROUP BY r.type)`;
const selectRestrictedLanes = `
  SELECT /* scan: a queue has a limited number of overrides */ o.limit_key, n.ready_at FROM overrides o FORCE INDEX (PRIMARY)
  STRAIGHT_JOIN lanes n FORCE INDEX (PRIMARY) ON n.queue_id = o.queue_id AND n.lane = o.limit_key
  WHERE o.queue_id = ? AND ${restricts}`;
const countRestrictedParked = `
  SELECT /* scan: index entries, up to a limit */ COUNT(*) AS tasks FROM (SELECT 1 FROM overrides o FORCE INDEX (PRIMARY)
    STRAIGHT_JOIN tasks t FORCE INDEX (tasks_ready) ON t.queue_id = o.queue_id AND t.lane = o.limit_key
    WHERE o.queue_id = ? AND ${restricts} AND t.ready_at <= NOW(3) LIMIT ${most.parked}) r`;
const fromLane = `FROM tasks FORCE INDEX (tasks_ready) WHERE queue_id = ? AND lane = ? AND ${everyPriority} AND ${isDue}
  ORDER BY ${positionColumns} LIMIT ?`;
const selectLaneFront = `
  (SELECT /* scan: the first tasks of a lane */ r.lane AS restricted_key, r.type, COUNT(*) AS tasks, ${waitStart} AS since,
    MIN(r.id) AS first_id FROM (SELECT id, lane, type, ready_at, enqueued_at ${fromLane}) r GROUP BY r.lane, r.type)`;
const countLane = `
  (SELECT /* scan: index entries, up to a limit */ r.lane, COUNT(*) AS tasks FROM (SELECT lane ${fromLane}) r GROUP BY r.lane)`;
const selectKeysOfTasks = `
  SELECT /* any order */ id, queue_id, limit_key FROM tasks FORCE INDEX (PRIMARY) WHERE id IN (?) AND limit_key IS NOT NULL`;

interface WaitRow {
  readonly type: Buffer | null;
  readonly tasks: number | string;
  readonly since: Date | null;
}

interface KeyRow extends WaitRow {
  readonly restricted_key: Buffer | null;
  readonly first_id: string;
}

interface MainRow extends KeyRow {
  readonly ready_priority: number;
}

const countOf = (rows: readonly Pick<WaitRow, 'tasks'>[]): number =>
  rows.reduce((sum, { tasks }) => sum + Number(tasks), 0);
const sinceMsOf = ({ since }: WaitRow): number => since?.getTime() ?? Infinity;
const earliestMsOf = (rows: readonly WaitRow[]): number =>
  rows.reduce((earliest, row) => Math.min(earliest, sinceMsOf(row)), Infinity);
const isRestricted = (row: MainRow): boolean => row.restricted_key !== null;
const keyOf = (row: KeyRow): string => textOrNull(row.restricted_key) ?? '';
const roomOf = (usage: KeyUsage): number => allowanceOf(usage.limit, usage, usage.nowMs);

/** The parameters of the SQL condition {@link restricts}. */
const restrictionValues = ({ configuration }: QueueRecord): unknown[] => {
  const { maxInProgress = null, rate } = configuration.limits.perKey ?? {};
  return [maxInProgress, rate?.perMs ?? null, rate?.tasks ?? null];
};

/**
 * Reads the first ready tasks of each priority. If overrides hold back most of them, reads again with a much higher
 * limit.
 */
const readMainLane = async (sql: Sql, queueId: number, restriction: readonly unknown[]) => {
  const read = (some: readonly number[], limit: number): Promise<MainRow[]> =>
    selectEach(
      sql,
      selectMainLane,
      some.map((priority) => [...restriction, queueId, priority, limit]),
    );
  const rows: MainRow[][] = [];
  let isWhole = true;
  for (const [priority, front] of groupBy(
    await read(priorities, most.atFront),
    (row) => row.ready_priority,
  )) {
    const readsOn = countOf(front) === most.atFront && countOf(front.filter(isRestricted)) * 2 > most.atFront;
    const found = readsOn ? await read([priority], most.behindOverridden) : front;
    isWhole &&= countOf(found) < (readsOn ? most.behindOverridden : most.atFront);
    rows.push(found);
  }
  return { rows: rows.flat(), isWhole };
};

/**
 * Splits a queue's ready tasks into those of paused or limited keys, and the others. In a queue too large to read
 * completely, the unread tasks count among the others.
 */
const readRestricted = async (sql: Sql, queue: QueueRecord, ready: number) => {
  const restriction = restrictionValues(queue);
  const ofQueue = [queue.id, ...restriction];
  const main = await readMainLane(sql, queue.id, restriction);
  const [parked, lanes] = await Promise.all([
    selectEach<WaitRow>(
      sql,
      selectOtherParked,
      priorities.map((priority) => [queue.id, priority, ...restriction]),
    ),
    sql.rows<{ limit_key: Buffer; ready_at: Date }>(selectRestrictedLanes, ofQueue),
  ]);
  const inMainLane = groupBy(main.rows.filter(isRestricted), keyOf);
  const sinceMsByLane = new Map(lanes.map((row) => [row.limit_key.toString('utf8'), row.ready_at.getTime()]));
  const sinceMsByKey = new Map(sinceMsByLane);
  for (const [key, rows] of inMainLane)
    sinceMsByKey.set(key, Math.min(earliestMsOf(rows), sinceMsByKey.get(key) ?? Infinity));
  const others = [...main.rows.filter((row) => !isRestricted(row)), ...parked];
  const hasAllOthers = main.isWhole && countOf(parked) < most.atFront;
  const count = hasAllOthers
    ? ready - countOf(others)
    : countOf([
        ...main.rows.filter(isRestricted),
        ...(await sql.rows<WaitRow>(countRestrictedParked, ofQueue)),
      ]);
  // Only keys that are limited and not paused have a usage.
  const usages = await readKeyUsages(sql, queue, [...sinceMsByKey.keys()]);
  return {
    count: sinceMsByKey.size === 0 ? 0 : count,
    inMainLane,
    sinceMsByLane,
    sinceMsByKey,
    usages,
    others,
  };
};

type Restricted = Awaited<ReturnType<typeof readRestricted>>;

/** The ready tasks of a limited key. */
interface LimitedKey {
  readonly usage: KeyUsage;
  /** A sample of the tasks, by type. */
  readonly rows: readonly KeyRow[];
  /** The number of tasks that were found. Counting may stop when the key's room is filled. */
  readonly found: number;
}

/**
 * Corrects the waits of paused keys from the first tasks of their lanes. The row of a lane is only a lower bound: its
 * task may be gone, or may have been enqueued with a time in the past. The read ends once no other lane can have an
 * older task.
 */
const readWaitStarts = async (
  sql: Sql,
  queueId: number,
  { inMainLane, sinceMsByLane, sinceMsByKey, usages }: Restricted,
): Promise<Map<string, number>> => {
  const paused = [...sinceMsByLane]
    .filter(([key]) => !usages.has(key))
    .sort(([, left], [, right]) => left - right)
    .slice(0, most.lanes);
  const starts = new Map(sinceMsByKey);
  let oldestMs = Infinity;
  for (let at = 0; (paused[at]?.[1] ?? Infinity) < oldestMs; at += most.pausedLanesAtOnce) {
    const keys = paused.slice(at, at + most.pausedLanesAtOnce).map(([key]) => key);
    const sample = Math.min(most.inPausedLane, Math.floor(most.inLanes / paused.length));
    const values = keys.map((key) => [queueId, Buffer.from(key, 'utf8'), sample]);
    const fronts = groupBy(await selectEach<KeyRow>(sql, selectLaneFront, values), keyOf);
    for (const key of keys) {
      const rows = [...(inMainLane.get(key) ?? []), ...(fronts.get(key) ?? [])];
      if (rows.length === 0) starts.delete(key);
      else starts.set(key, earliestMsOf(rows));
      oldestMs = Math.min(oldestMs, earliestMsOf(rows));
    }
  }
  return starts;
};

/** Reads the limited keys that have ready tasks. The lane of a key at its limit is not read. */
const readLimitedKeys = async (
  sql: Sql,
  queue: QueueRecord,
  { inMainLane, sinceMsByLane, usages }: Restricted,
  watch: RoomWatch,
): Promise<Map<string, LimitedKey>> => {
  const lanes = [...usages]
    .map(([key, usage]) => ({
      key,
      room: Math.max(roomOf(usage), watch.lastRoomOf(queue.id, key)),
      sinceMs: sinceMsByLane.get(key) ?? Infinity,
    }))
    .filter(({ room, sinceMs }) => room > 0 && sinceMs < Infinity)
    .sort((left, right) => left.sinceMs - right.sinceMs)
    .slice(0, most.lanes);
  const sample = Math.min(most.atFront, Math.floor(most.inLanes / lanes.length));
  const valuesOf = (key: string, limit: number): unknown[] => [queue.id, Buffer.from(key, 'utf8'), limit];
  const [fronts, counts] = await Promise.all([
    selectEach<KeyRow>(
      sql,
      selectLaneFront,
      lanes.map(({ key }) => valuesOf(key, sample)),
    ),
    selectEach<{ lane: Buffer; tasks: number | string }>(
      sql,
      countLane,
      lanes
        .filter(({ room }) => room > sample)
        .map(({ key, room }) => valuesOf(key, Math.min(room, Math.floor(most.parked / lanes.length)))),
    ),
  ]);
  const [frontsByKey, countsByKey] = [
    groupBy(fronts, keyOf),
    groupBy(counts, ({ lane }) => textOrNull(lane)),
  ];
  const keys = new Map<string, LimitedKey>();
  for (const [key, usage] of usages) {
    const [main, front] = [inMainLane.get(key) ?? [], frontsByKey.get(key) ?? []];
    const found = countOf(main) + countOf(countsByKey.get(key) ?? front);
    if (found > 0 || roomOf(usage) === 0) keys.set(key, { usage, rows: [...main, ...front], found });
  }
  return keys;
};

const readingOf = ({ usage, rows }: LimitedKey, isAskedFor: (row: WaitRow) => boolean): KeyReading => {
  const ids = rows.filter(isAskedFor).map((row) => row.first_id);
  return { usage, frontId: ids.toSorted(compareTaskIds)[0] ?? null };
};

/** Splits a queue's ready tasks into those that overrides hold back and the rest. */
export const readOverriddenTasks = async (
  sql: Sql,
  queue: QueueRecord,
  {
    ready,
    hasWorkers,
    needsWaits,
  }: { readonly ready: number; readonly hasWorkers: boolean; readonly needsWaits: boolean },
  watch: RoomWatch,
): Promise<OverriddenTasks> => {
  const restricted = await readRestricted(sql, queue, ready);
  const { sinceMsByKey, others } = restricted;
  const limited = await readLimitedKeys(sql, queue, restricted, watch);
  const requested = sinceMsByKey.size === 0 ? 'all' : await readRequestedTypes(sql, queue.id);
  const isUnhandled = ({ type }: WaitRow): boolean =>
    typeof requested !== 'string' && !requested.has(textOrNull(type));
  const isAskedFor = (row: WaitRow): boolean => hasWorkers && !isUnhandled(row);
  const rooms = watch.record(
    queue.id,
    new Map([...limited].map(([key, one]) => [key, readingOf(one, isAskedFor)])),
  );
  let [count, ignored] = [restricted.count, restricted.count];
  let [othersSinceMs, unhandled] = [earliestMsOf(others), countOf(others.filter(isUnhandled))];
  const counted = [...others];
  for (const [key, { usage, rows, found }] of limited) {
    count -= Math.min(found, roomOf(usage));
    const room = rooms.get(key);
    if (room === undefined) continue;
    ignored -= Math.min(found, room.tasks);
    unhandled += Math.min(countOf(rows.filter(isUnhandled)), room.tasks);
    if (room.tasks > 0) counted.push(...rows);
    othersSinceMs = Math.min(othersSinceMs, Math.max(earliestMsOf(rows), room.sinceMs));
  }
  const withinReady = (tasks: number): number => Math.min(ready, Math.max(0, tasks));
  return {
    count: withinReady(count),
    ignored: withinReady(ignored),
    sinceMsByKey: needsWaits ? await readWaitStarts(sql, queue.id, restricted) : sinceMsByKey,
    keysWithRoom: rooms,
    othersSinceMs,
    unhandled,
    unhandledTypes: [...new Set(counted.filter(isUnhandled).map(({ type }) => textOrNull(type)))],
  };
};

const restrictionOf = (stored: OverrideNow, { configuration }: QueueRecord): KeyRestriction[] => {
  const { pause, limits } = overrideAt(stored, stored.nowMs);
  const isLowered = limits !== null && !exceedsPerKey(limits, configuration.limits.perKey ?? {});
  const terms = pause ?? (isLowered ? limits : null);
  return terms === null ? [] : [{ limitKey: stored.limitKey, isPause: pause !== null, terms }];
};

/** The paused keys of a queue, and those with lowered limits. */
export const readRestrictions = async (
  sql: Sql,
  queue: QueueRecord,
  rows: number,
): Promise<KeyRestriction[]> => {
  if (queue.overridden === 'none') return [];
  const stored = await listOverrides(sql, {
    queueIds: [queue.id],
    limitKey: undefined,
    after: [0, ''],
    rows,
  });
  return stored.flatMap((one) => restrictionOf(one, queue));
};

/** Returns a map from task id to the restriction on the task's limit key. Unrestricted tasks are left out. */
export const readRestrictionsOfTasks = async (
  sql: Sql,
  queues: readonly QueueRecord[],
  tasks: readonly { readonly id: string; readonly queueId: number | null }[],
): Promise<Map<string, KeyRestriction>> => {
  const overridden = indexBy(
    queues.filter((queue) => queue.overridden !== 'none'),
    ({ id }) => id,
  );
  const ids = tasks.flatMap(({ id, queueId }) => (overridden.has(queueId ?? 0) ? id : []));
  const found = new Map<string, KeyRestriction>();
  for (const some of batchesWithin(ids, most.idsAtOnce, () => 1)) {
    const rows = await sql.rows<{ id: string; queue_id: number; limit_key: Buffer }>(selectKeysOfTasks, [
      idValues(some),
    ]);
    for (const [queueId, ofQueue] of groupBy(rows, (row) => row.queue_id)) {
      const queue = overridden.get(queueId);
      if (queue === undefined) continue;
      const byKey = groupBy(ofQueue, (row) => row.limit_key.toString('utf8'));
      const [stored = []] = await readOverrides(sql, [{ queueId, limitKeys: [...byKey.keys()] }]);
      for (const restriction of stored.flatMap((one) => restrictionOf(one, queue)))
        for (const { id } of byKey.get(restriction.limitKey) ?? []) found.set(id, restriction);
    }
  }
  return found;
};
