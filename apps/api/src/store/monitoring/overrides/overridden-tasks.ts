/**
 * Finds the ready tasks that an operator holds back on purpose with an override. The override either pauses the task's
 * limit key, or gives the key limits no higher than the queue's `perKey`. Such limits hold back only the tasks beyond
 * the key's room, which is its free slots and tokens. Queues without overrides are not queried.
 */
import { batchesWithin, exceedsPerKey } from '@spool/contracts';
import { allowanceOf, compareTaskIds, overrideAt } from '@spool/thread-engine';
import type { Sql } from '../../../database/pipelined-session.js';
import { indexBy } from '../../../shared/collections.js';
import {
  everyPriority,
  inMainLane as isInMainLane,
  isDue,
  positionColumns,
  priorities,
} from '../../claim/ready-index.js';
import { readRequestedTypes } from '../../leases/workers.js';
import { listOverrides, type OverrideNow, readOverrides, type StoredTerms } from '../../queues/overrides.js';
import type { QueueRecord } from '../../queues/queues.js';
import { textOrNull } from '../../sql/column-values.js';
import { idValues } from '../../sql/key-lists.js';
import { selectEach } from '../../sql/statements.js';
import { readLaneFronts, waitStartMsOf } from '../parked-tasks.js';
import { type KeyUsage, readKeyUsages } from './key-rooms.js';
import { mostTasks, type ReadyKeys } from './ready-keys.js';
import {
  countOf,
  groupOf,
  type GroupRow,
  keyOf,
  type MainLane,
  readMainLane,
  readOfOtherTypes,
  type ReadyGroup,
  wholeQueueTasks,
} from './ready-sample.js';
import { countRestricted } from './restricted-count.js';
import { readRestrictedKeys, type Restricted, restricts } from './restricted-keys.js';
import type { KeyReading, RoomWatch, UnusedRoom } from './room-watch.js';

/** An override that holds back a limit key: a pause, or lowered limits. If the key has both, this is the pause. */
export interface KeyRestriction {
  readonly limitKey: string;
  readonly isPause: boolean;
  readonly terms: StoredTerms;
}

/** A queue's ready tasks, split into those that overrides hold back (`count`) and the others. */
export interface OverriddenTasks {
  /** All ready tasks. This replaces the earlier count, because alerts subtract `count` from it. */
  readonly ready: number;
  readonly count: number;
  /** Whether `count` and `ignored` come from a sample. */
  readonly isEstimate: boolean;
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
  /** The limit keys of the tasks that were read, without the paused keys, unless a read of the queue's front would say more. */
  readonly readyKeys: ReadyKeys | undefined;
}

/**
 * Row limits. The lanes of limited keys that have room share `inLanes` tasks, whose types are read, and `parked` index
 * entries.
 */
const most = {
  atFront: 1_000,
  parked: 500_000,
  lanes: 1_000,
  inLanes: 10_000,
  inPausedLane: 100,
  pausedLanesAtOnce: 50,
  idsAtOnce: 1_000,
} as const;

const waitStart = 'CAST(MIN(GREATEST(r.ready_at, r.enqueued_at)) AS DATETIME(3))';
const groupColumns = `r.lane, r.type, COUNT(*) AS tasks, ${waitStart} AS since, MIN(r.id) AS first_id`;
const selectWholeMainLane = `
  (SELECT /* scan: only for a queue with few ready tasks */ r.limit_key AS lane, r.type, COUNT(*) AS tasks, ${waitStart} AS since, MIN(r.id) AS first_id
    FROM tasks r FORCE INDEX (tasks_ready) WHERE queue_id = ? AND ${isInMainLane} AND ${isDue} GROUP BY r.limit_key, r.type)`;
const selectOtherParked = `
  (SELECT /* scan: the lanes of overridden keys are passed */ ${groupColumns} FROM (
    SELECT STRAIGHT_JOIN t.id, t.lane, t.type, t.ready_at, t.enqueued_at FROM lanes n FORCE INDEX (lanes_by_position)
    LEFT JOIN overrides o FORCE INDEX (PRIMARY) ON o.queue_id = n.queue_id AND o.limit_key = n.lane
    JOIN tasks t FORCE INDEX (tasks_ready) ON t.queue_id = n.queue_id AND t.lane = n.lane AND t.ready_at <= NOW(3)
    WHERE n.queue_id = ? AND n.ready_priority = ? AND NOT (${restricts})
    ORDER BY n.ready_at, n.id LIMIT ${most.atFront}) r GROUP BY r.lane, r.type)`;
const fromLane = `FROM tasks FORCE INDEX (tasks_ready) WHERE queue_id = ? AND lane = ? AND ${everyPriority} AND ${isDue}
  ORDER BY ${positionColumns} LIMIT ?`;
const selectLaneFront = `
  (SELECT /* scan: the first tasks of a lane */ ${groupColumns}
    FROM (SELECT id, lane, type, ready_at, enqueued_at ${fromLane}) r GROUP BY r.lane, r.type)`;
const countLane = `
  (SELECT /* scan: index entries, up to a limit */ r.lane, COUNT(*) AS tasks FROM (SELECT lane ${fromLane}) r GROUP BY r.lane)`;
const selectKeysOfTasks = `
  SELECT /* any order */ id, queue_id, limit_key FROM tasks FORCE INDEX (PRIMARY) WHERE id IN (?) AND limit_key IS NOT NULL`;

const earliestMsOf = (groups: readonly ReadyGroup[]): number =>
  groups.reduce((earliest, { sinceMs }) => Math.min(earliest, sinceMs), Infinity);
const roomOf = (usage: KeyUsage): number => allowanceOf(usage.limit, usage, usage.nowMs);

const readGroups = async (sql: Sql, select: string, values: readonly unknown[][]): Promise<ReadyGroup[]> =>
  (await selectEach<GroupRow>(sql, select, values)).map((row) => groupOf(row));

/** The database groups the tasks of a small queue, so that a replica fetches a few rows in place of thousands. */
const readWholeMainLane = async (sql: Sql, queueId: number, { keys }: Restricted): Promise<MainLane> => {
  const groups = Map.groupBy(await readGroups(sql, selectWholeMainLane, [[queueId]]), (group) =>
    keys.has(keyOf(group)),
  );
  return {
    restricted: groups.get(true) ?? [],
    others: groups.get(false) ?? [],
    hasAllOthers: true,
    endsInBacklog: false,
  };
};

/** Reads again the keys of which no task was found. Their tasks may have been parked before the main lane was read. */
const withLateLanes = async (
  sql: Sql,
  queue: QueueRecord,
  { keys, values }: Restricted,
  inMainLane: ReadonlyMap<string, unknown>,
): Promise<Restricted> => {
  const unseen = [...keys].filter(([key, one]) => one.laneSinceMs === undefined && !inMainLane.has(key));
  if (unseen.length === 0) return { keys, values };
  const { keys: later } = await readRestrictedKeys(sql, queue);
  const renewed = unseen.map(([key, one]) => [key, later.get(key) ?? one] as const);
  return { keys: new Map([...keys, ...renewed]), values };
};

/**
 * Splits a queue's ready tasks into those of paused or limited keys, and the others. Tasks that no read or sample has
 * reached count among the others.
 */
const readSplit = async (sql: Sql, queue: QueueRecord, ready: number) => {
  const first = await readRestrictedKeys(sql, queue);
  const main = await (ready <= wholeQueueTasks ? readWholeMainLane : readMainLane)(sql, queue.id, first);
  const inMainLane = Map.groupBy(main.restricted, keyOf);
  const [restricted, parked] = await Promise.all([
    withLateLanes(sql, queue, first, inMainLane),
    readGroups(
      sql,
      selectOtherParked,
      priorities.map((priority) => [queue.id, priority, ...first.values]),
    ),
  ]);
  const sinceMsByLane = new Map<string, number>();
  for (const [key, { laneSinceMs }] of restricted.keys)
    if (laneSinceMs !== undefined) sinceMsByLane.set(key, laneSinceMs);
  const sinceMsByKey = new Map(sinceMsByLane);
  for (const [key, rows] of inMainLane)
    sinceMsByKey.set(key, Math.min(earliestMsOf(rows), sinceMsByKey.get(key) ?? Infinity));
  const others = [...main.others, ...parked];
  const hasAllParked = countOf(parked) < most.atFront;
  const hasAllOthers = main.hasAllOthers && hasAllParked;
  // The backlog of one key can fill `parked`, and hide an older task of another key.
  const fronts = hasAllParked ? [] : await readLaneFronts(sql, [queue.id], new Set(restricted.keys.keys()));
  const [{ count, isEstimate }, usages] = await Promise.all([
    sinceMsByKey.size === 0
      ? { count: 0, isEstimate: false }
      : countRestricted(sql, queue.id, restricted, { ready, main, others: countOf(others), hasAllOthers }),
    // Only keys that are limited and not paused have a usage.
    readKeyUsages(sql, queue, [...sinceMsByKey.keys()]),
  ]);
  return {
    ready: hasAllOthers && count > 0 ? count + countOf(others) : ready,
    count,
    isEstimate,
    restricted,
    inMainLane,
    sinceMsByLane,
    sinceMsByKey,
    usages,
    others,
    frontsSinceMs: fronts.reduce((earliest, task) => Math.min(earliest, waitStartMsOf(task)), Infinity),
    hasAllParked,
    hasAllOthers,
  };
};

type Split = Awaited<ReturnType<typeof readSplit>>;

/** The ready tasks of a limited key. */
interface LimitedKey {
  readonly usage: KeyUsage;
  /** A sample of the tasks, by type. */
  readonly rows: readonly ReadyGroup[];
  /** The number of tasks that were found. Counting may stop when the key's room is filled. */
  readonly found: number;
}

/**
 * Corrects the waits of paused keys from the first tasks of their lanes, because the very first may have been enqueued
 * with a time in the past. The read ends once no other lane can have an older task.
 */
const readWaitStarts = async (
  sql: Sql,
  queueId: number,
  { inMainLane, sinceMsByLane, sinceMsByKey, usages }: Split,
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
    const fronts = Map.groupBy(await readGroups(sql, selectLaneFront, values), keyOf);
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
  { inMainLane, sinceMsByLane, usages }: Split,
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
    readGroups(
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
    Map.groupBy(fronts, keyOf),
    new Map(counts.map(({ lane, tasks }) => [textOrNull(lane), Number(tasks)])),
  ];
  const keys = new Map<string, LimitedKey>();
  for (const [key, usage] of usages) {
    const [main, front] = [inMainLane.get(key) ?? [], frontsByKey.get(key) ?? []];
    const found = countOf(main) + (countsByKey.get(key) ?? countOf(front));
    if (found > 0 || roomOf(usage) === 0) keys.set(key, { usage, rows: [...main, ...front], found });
  }
  return keys;
};

const readingOf = ({ usage, rows }: LimitedKey, isAskedFor: (row: ReadyGroup) => boolean): KeyReading => {
  const ids = rows.filter(isAskedFor).map((row) => row.firstId);
  return { usage, frontId: ids.toSorted(compareTaskIds)[0] ?? null };
};

const readyKeysOf = (
  { others, hasAllOthers }: Split,
  limited: ReadonlyMap<string, LimitedKey>,
): ReadyKeys => {
  const counts = new Map<string | null, number>([...limited].map(([key, { found }]) => [key, found]));
  for (const { limitKey, tasks } of others) counts.set(limitKey, (counts.get(limitKey) ?? 0) + tasks);
  return { counts, isWhole: hasAllOthers };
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
  const split = await readSplit(sql, queue, ready);
  const { sinceMsByKey, others } = split;
  const limited = await readLimitedKeys(sql, queue, split, watch);
  const requested = sinceMsByKey.size === 0 ? 'all' : await readRequestedTypes(sql, queue.id);
  const isUnhandled = ({ type }: ReadyGroup): boolean =>
    typeof requested !== 'string' && !requested.has(type);
  const isAskedFor = (row: ReadyGroup): boolean => hasWorkers && !isUnhandled(row);
  const rooms = watch.record(
    queue.id,
    new Map([...limited].map(([key, one]) => [key, readingOf(one, isAskedFor)])),
  );
  let [count, ignored] = [split.count, split.count];
  const byType =
    split.hasAllOthers || typeof requested === 'string'
      ? []
      : await readOfOtherTypes(sql, queue.id, requested, {
          restricted: split.restricted,
          limitedKeys: split.usages.keys(),
        });
  const counted = [...others, ...byType];
  let [othersSinceMs, unhandled] = [
    Math.min(earliestMsOf(counted), split.frontsSinceMs),
    Math.max(countOf(others.filter(isUnhandled)), countOf(byType)),
  ];
  for (const [key, { usage, rows, found }] of limited) {
    count -= Math.min(found, roomOf(usage));
    const room = rooms.get(key);
    if (room === undefined) continue;
    ignored -= Math.min(found, room.tasks);
    unhandled += Math.min(countOf(rows.filter(isUnhandled)), room.tasks);
    if (room.tasks > 0) counted.push(...rows);
    othersSinceMs = Math.min(othersSinceMs, Math.max(earliestMsOf(rows), room.sinceMs));
  }
  const withinReady = (tasks: number): number => Math.min(split.ready, Math.max(0, tasks));
  return {
    ready: split.ready,
    count: withinReady(count),
    isEstimate: split.isEstimate,
    ignored: withinReady(ignored),
    sinceMsByKey: needsWaits ? await readWaitStarts(sql, queue.id, split) : sinceMsByKey,
    keysWithRoom: rooms,
    othersSinceMs,
    unhandled,
    unhandledTypes: [...new Set(counted.filter(isUnhandled).map(({ type }) => type))],
    readyKeys:
      withinReady(ignored) >= mostTasks && split.hasAllParked ? readyKeysOf(split, limited) : undefined,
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
    for (const [queueId, ofQueue] of Map.groupBy(rows, (row) => row.queue_id)) {
      const queue = overridden.get(queueId);
      if (queue === undefined) continue;
      const byKey = Map.groupBy(ofQueue, (row) => row.limit_key.toString('utf8'));
      const [stored = []] = await readOverrides(sql, [{ queueId, limitKeys: [...byKey.keys()] }]);
      for (const restriction of stored.flatMap((one) => restrictionOf(one, queue)))
        for (const { id } of byKey.get(restriction.limitKey) ?? []) found.set(id, restriction);
    }
  }
  return found;
};
