import { limits } from '@spool/contracts';
import { rankOf, type ReadyPosition, splitRank, suspectLapses } from '@spool/thread-engine';
import type { Sql } from '../../database/pipelined-session.js';
import { idsOf } from '../../shared/collections.js';
import { leaseKeyOfTask } from '../leases/leases.js';
import { revisionColumn } from '../queues/queues.js';
import { textOrNull } from '../sql/column-values.js';
import { idValues, sortedBytes } from '../sql/key-lists.js';
import { type Condition, type Prepared, selectEach, valuesOf, whereOf } from '../sql/statements.js';
import { withReadyStoppers } from '../leases/stoppers.js';
import type { LiveTask } from '../tasks/tasks.js';

/*
 * The ready index sorts a queue's eligible tasks by lane, priority, time and id (ADR 37). The main lane, whose name is
 * the empty string, holds every task that is not parked (see `lanes.ts`).
 */

export const priorities = Array.from({ length: limits.leastUrgentPriority + 1 }, (_, priority) => priority);

/**
 * An SQL condition that lists every priority. It filters nothing, but turns a condition on `ready_at` into one index
 * range per priority. The database can then skip the tasks that wait in their threads or are not due.
 */
export const everyPriority = `ready_priority IN (${priorities.join(', ')})`;
/** The condition for the main lane of a queue; a range of `ready_at` may follow. */
export const inMainLane = `lane = '' AND ${everyPriority}`;
/** Matches ready tasks. The lower bound makes the index scan skip the waiting tasks, whose `ready_at` is NULL. */
export const isDue = "ready_at >= '1000-01-01' AND ready_at <= NOW(3)";
/** Like {@link isDue}, but also matches tasks that are due soon. The parameter says how soon, in microseconds. */
export const isDueSoon = "ready_at >= '1000-01-01' AND ready_at <= NOW(3) + INTERVAL ? MICROSECOND";
/**
 * The condition for entries at or after a {@link Bookmark}, whose times are the parameters. `id > 0` leaves out
 * stoppers, which are temporary rows that end a read (see `leases/stoppers.ts`).
 */
export const isAtBookmark = `id > 0 AND (${priorities.map((one) => `ready_priority = ${one} AND ready_at >= ?`).join(' OR ')})`;
/** The columns of a position, in the order of the index. */
export const positionColumns = 'ready_priority, ready_at, id';
/** The condition for entries after a position; its parameters are {@link positionValues}. */
export const isAfterPosition =
  '(ready_priority > ? OR ready_priority = ? AND ready_at >= ? AND (ready_at > ? OR ready_at = ? AND id > ?))';
/** The tasks of a queue's main lane; its parameter is the queue's id. */
export const fromMainLane = `FROM tasks FORCE INDEX (tasks_ready) WHERE queue_id = ? AND ${inMainLane}`;
/** The first ready tasks of the main lane. The parameters are the queue's id and the row limit. */
export const fromFirstReady = `${fromMainLane} AND ${isDue} ORDER BY ${positionColumns} LIMIT ?`;
/** The ready tasks of the main lane after a position, in order; its parameters are the queue's id and the position. */
export const fromReadyAfter = `${fromMainLane} AND ${isDue} AND ${isAfterPosition} ORDER BY ${positionColumns}`;

const fromBookmarkAfter = `${fromMainLane} AND ${isDue} AND ${isAtBookmark} AND ${isAfterPosition} ORDER BY ${positionColumns}`;

/** For each priority, the time at which a read of the main lane begins (see `bookmarks.ts`). */
export type Bookmark = readonly number[];

/** A bookmark at the very start of the index, which skips no task. */
export const indexStart: Bookmark = priorities.map(() => 0);

const endsOfMainLane = priorities.map((priority) => ({ lane: '', priority }));

/**
 * Runs `read` with a stopper after each priority's due tasks in the main lane. A stopper is a temporary row that ends
 * an index scan (see `leases/stoppers.ts`).
 */
export const stoppedAtEnds = <Result>(
  sql: Sql,
  queueId: number,
  read: () => Promise<Result>,
): Promise<Result> => withReadyStoppers(sql, queueId, endsOfMainLane, read);

/** The most bytes that a task adds to a response, apart from its payload. */
export const envelopeBytes = 3_200;

/** The largest payload that a claim takes in a shared transaction. This bounds how much that transaction reads. */
export const maxSharedPayloadBytes = 32 * 1_024;

/** The start of the ready index. */
export const firstPosition: ReadyPosition = { rank: 0, id: '0' };

/** The parameters of {@link isAfterPosition}. */
export const positionValues = ({ rank, id }: ReadyPosition): unknown[] => {
  const { priority, eligibleAtMs } = splitRank(rank);
  const time = new Date(eligibleAtMs);
  return [priority, priority, time, time, time, BigInt(id)];
};

/** A row with {@link positionColumns}. */
export interface PositionRow {
  ready_priority: number;
  ready_at: Date;
  id: string;
}

export const positionOf = (row: PositionRow): ReadyPosition => ({
  rank: rankOf(row.ready_priority, row.ready_at.getTime()),
  id: row.id,
});

/** An entry of the ready index, read without a lock: the task may be deleted before it is locked. */
export interface ReadyEntry extends ReadyPosition {
  readonly payloadBytes: number;
}

/** A ready task that is locked for a claim and has no lease yet. */
export interface ReadyTask extends LiveTask, ReadyEntry {
  readonly payload: string;
}

interface EntryRow extends PositionRow {
  payload_bytes: number;
}

/**
 * Selects one page (`step`) of the ready index: a fixed number of entries, whatever their task type. Filtering by type
 * here could scan the whole queue, so the caller filters in an outer query. `stepEnd` selects the page's last entry in
 * the same snapshot, and the next page begins after that entry.
 */
export const stepEntries = (step: ReadyStep): string =>
  `SELECT ${positionColumns}, payload_bytes, type, lapses, limit_key ${fromStep(step)} LIMIT ?`;
export const stepEnd = (step: ReadyStep, columns: string): string =>
  `(SELECT ${columns} ${fromStep(step)} LIMIT 1 OFFSET ?)`;
const selectReadyTypes = (step: ReadyStep): string => `
  (SELECT r.type, r.ready_priority, MIN(r.ready_at) AS first_at, MAX(r.ready_at) AS last_at, NULL AS end_id
    FROM (${stepEntries(step)}) r GROUP BY r.type, r.ready_priority)
  UNION ALL ${stepEnd(step, 'NULL, ready_priority, ready_at, ready_at, id')}`;
const markClaimedById = `
  UPDATE /* any order */ tasks t FORCE INDEX (PRIMARY) SET t.ready_at = NULL, t.lane = '', t.attempt = t.attempt + 1 WHERE t.id IN (?)`;
const selectWait = `
  SELECT q.id AS queue_id, TIMESTAMPDIFF(MICROSECOND, NOW(3), (
    SELECT ready_at ${fromMainLane} AND ${isDueSoon}
    ORDER BY ${positionColumns} LIMIT 1)) / 1000 AS wait_ms, q.had_limits, q.paused, ${revisionColumn}
  FROM queues q WHERE q.id = ?`;

/** A step is one page of a queue's main lane: up to `entries` ready tasks after the position `after`. */
export interface ReadyStep {
  readonly queueId: number;
  readonly after: ReadyPosition;
  readonly entries: number;
  /** If set, the step leaves out the tasks before this bookmark. Such a step needs a transaction. */
  readonly bookmark?: Bookmark | undefined;
}

/** The SQL from FROM to ORDER BY that selects a step's ready tasks. Its parameters are {@link stepValues}. */
export const fromStep = ({ bookmark }: ReadyStep): string =>
  bookmark === undefined ? fromReadyAfter : fromBookmarkAfter;

/** Runs a non-locking statement that reads one page (`step`) of the main lane. */
export const readStep = <Row>(sql: Sql, step: ReadyStep, ...statement: Prepared): Promise<Row[]> =>
  step.bookmark === undefined
    ? sql.rows<Row>(...statement)
    : stoppedAtEnds(sql, step.queueId, () => sql.rows<Row>(...statement));

/** The parameters of {@link fromStep}, and then the value of the LIMIT or OFFSET that follows it. */
export const stepValues = (
  { queueId, after, entries, bookmark = [] }: ReadyStep,
  limitOrOffset = entries,
): unknown[] => [queueId, ...bookmark.map((atMs) => new Date(atMs)), ...positionValues(after), limitOrOffset];

/**
 * Builds the SELECT for one page (`step`) of the main lane. The SQL for any extra `columns` must begin with a comma.
 */
export const entriesOf = (step: ReadyStep, [columns, values]: Prepared = ['', []]): Prepared =>
  step.after === firstPosition && step.bookmark === undefined
    ? [
        `SELECT ${positionColumns}, payload_bytes${columns} ${fromFirstReady}`,
        [...values, step.queueId, step.entries],
      ]
    : [
        `SELECT ${positionColumns}, payload_bytes${columns} ${fromStep(step)} LIMIT ?`,
        [...values, ...stepValues(step)],
      ];

/** Reads one page (`step`) of the main lane in index order, without locking it. */
export const findReady = async (sql: Sql, step: ReadyStep): Promise<ReadyEntry[]> =>
  (await readStep<EntryRow>(sql, step, ...entriesOf(step))).map((row) => ({
    rank: rankOf(row.ready_priority, row.ready_at.getTime()),
    id: row.id,
    payloadBytes: row.payload_bytes,
  }));

/** The ready tasks that a claim wants. */
export interface ReadyFilter {
  /** The task types, where null stands for tasks without a type. Undefined means all types. */
  readonly list: readonly (string | null)[] | undefined;
  readonly skipsSuspects?: boolean | undefined;
  /** The limit keys whose tasks the claim skips. */
  readonly refusedKeys?: readonly string[];
}

const typeCondition = (types: readonly (string | null)[]): Condition => {
  const named = types.filter((type) => type !== null).map((type) => Buffer.from(type, 'utf8'));
  if (named.length === 0) return ['type IS NULL'];
  return [named.length < types.length ? '(type IN (?) OR type IS NULL)' : 'type IN (?)', named];
};

export const filterCondition = ({ list, skipsSuspects, refusedKeys = [] }: ReadyFilter): Condition => {
  const conditions: Condition[] = [
    ...(list === undefined ? [] : [typeCondition(list)]),
    ...(skipsSuspects === true ? [[`lapses < ${suspectLapses}`] as const] : []),
    ...(refusedKeys.length === 0
      ? []
      : [['(limit_key IS NULL OR limit_key NOT IN (?))', sortedBytes(refusedKeys)] as const]),
  ];
  return [whereOf(conditions), ...valuesOf(conditions)];
};

/**
 * The task types in one page of the main lane, each with the rank of its first task. A rank combines priority and time.
 */
export interface SeenTypes {
  readonly types: ReadonlyMap<string | null, number>;
  /** The rank of the page's last task, or 0 if the page is empty. */
  readonly lastRank: number;
  /** The last entry of the page, or null if the lane ends within the page. */
  readonly end: ReadyPosition | null;
}

/** Reads the task types in one page (`step`) of the main lane, without a lock. */
export const readReadyTypes = async (sql: Sql, step: ReadyStep): Promise<SeenTypes> => {
  const rows = await readStep<{
    type: Buffer | null;
    ready_priority: number;
    first_at: Date;
    last_at: Date;
    end_id: string | null;
  }>(sql, step, selectReadyTypes(step), [...stepValues(step), ...stepValues(step, step.entries - 1)]);
  const types = new Map<string | null, number>();
  let lastRank = 0;
  let end: ReadyPosition | null = null;
  for (const row of rows) {
    const type = textOrNull(row.type);
    const rank = rankOf(row.ready_priority, row.first_at.getTime());
    lastRank = Math.max(lastRank, rankOf(row.ready_priority, row.last_at.getTime()));
    if (row.end_id === null) types.set(type, Math.min(rank, types.get(type) ?? Infinity));
    else end = { id: row.end_id, rank };
  }
  return { types, lastRank, end };
};

const selectAnyReady = `
  SELECT queue_id FROM tasks FORCE INDEX (tasks_ready) WHERE queue_id IN (?) AND ${inMainLane} AND ${isDue} LIMIT 1`;

/** Returns one of these queues that has a ready task in its main lane, or undefined. Takes no lock. */
export const findQueueWithReady = async (
  sql: Sql,
  queueIds: readonly number[],
): Promise<number | undefined> =>
  (await sql.rows<{ queue_id: number }>(selectAnyReady, [queueIds]))[0]?.queue_id;

/** Increments each task's attempt count, and removes the tasks from the ready index. */
export const markClaimed = (sql: Sql, ids: readonly string[]): void => {
  if (ids.length > 0) sql.defer(markClaimedById, [idValues(ids)]);
};

/** The result of polling a queue: how soon its waiting callers may get a task. */
export interface QueueWait {
  /** The time until a task in the main lane is due. 0 if a task is due now, and Infinity if none is due soon. */
  readonly waitMs: number;
  readonly hasHadLimits: boolean;
  readonly isPaused: boolean;
  readonly revision: number;
}

export interface WaitRow {
  queue_id: number;
  wait_ms: string | number | null;
  had_limits: number;
  paused: number;
  revision: number | string;
}

export const waitOf = (row: WaitRow): QueueWait => ({
  waitMs: Math.max(0, Number(row.wait_ms ?? Infinity)),
  hasHadLimits: row.had_limits === 1,
  isPaused: row.paused === 1,
  revision: Number(row.revision),
});

/** Checks each queue's main lane for a task that is due within `aheadMs`. The result leaves out deleted queues. */
export const readWaits = async (
  sql: Sql,
  queueIds: readonly number[],
  aheadMs: number,
): Promise<Map<number, QueueWait>> => {
  const rows = await selectEach<WaitRow>(
    sql,
    selectWait,
    queueIds.map((id) => [id, aheadMs * 1_000, id]),
  );
  return new Map(rows.map((row) => [row.queue_id, waitOf(row)]));
};

/** Matches the tasks `t` with one priority in the main lane. The parameters are the queue's id and the priority. */
export const ofPriority = "WHERE t.queue_id = ? AND t.lane = '' AND t.ready_priority = ?";
const selectNotDue = `
  (SELECT t.id FROM tasks t FORCE INDEX (tasks_ready) ${ofPriority} AND t.ready_at > NOW(3)
    ORDER BY t.ready_at, t.id LIMIT ?)`;
const selectWaiting = `
  (SELECT /* scan: tasks in progress are passed over */ t.id FROM tasks t FORCE INDEX (tasks_ready)
    LEFT JOIN leases l FORCE INDEX (PRIMARY) ON l.slot = ${leaseKeyOfTask('t')} AND l.task_id = t.id
    ${ofPriority} AND t.ready_at IS NULL AND l.slot IS NULL LIMIT ?)`;

/**
 * Finds the ids of tasks that are not ready. For each priority, returns up to `limit` tasks that are not due yet, and
 * up to `limit` tasks that wait for their threads.
 */
export const findNotReady = async (sql: Sql, queueId: number, limit: number): Promise<string[]> => {
  const parameters = priorities.map((priority) => [queueId, priority, limit]);
  const found = await Promise.all(
    [selectNotDue, selectWaiting].map((select) => selectEach<{ id: string }>(sql, select, parameters)),
  );
  return idsOf(found.flat());
};
