import {
  eligibleAtMsAfter,
  isLimiting,
  type Member,
  rankOf,
  scheduleArrival,
  scheduleRestart,
  scheduleRetryInFront,
  type ThreadChange,
  type ThreadPlan,
} from '@spool/thread-engine';
import { batchesWithin } from '../batches.js';
import type { Sql } from '../database/pipelined-session.js';
import type { QueueRecord } from '../store/queues.js';
import { indexBy, readClock } from '../store/sql.js';
import { type InsertedIds, insertTaskRows, type TaskInsert, updateTasks } from '../store/tasks.js';
import { deleteHolds } from '../store/thread-holds.js';
import {
  lockOrCreateThreads,
  readThreadsWithCurrent,
  type ThreadRecord,
  type ThreadsWithCurrent,
  type ThreadUpdate,
  updateThreads,
} from '../store/threads.js';
import { inheritPriorities } from './priorities.js';
import type { TaskTransaction } from './task-transactions.js';
import {
  demotedMembers,
  planThreads,
  type ThreadBatch,
  type ThreadPlans,
  writePins,
} from './thread-plans.js';

/** A task to be inserted into its queue and thread, and the time that it asks for. */
export interface ThreadInsert {
  readonly queue: QueueRecord;
  readonly type: string | null;
  readonly priority: number;
  readonly limitKey: string | null;
  readonly thread: { readonly key: string; readonly threadId: string; readonly scopeQueueId: number } | null;
  /** `arrival`: scheduled at its arrival, unless it names a time (R4); `restart`: never before now (R9). */
  readonly kind: 'arrival' | 'restart';
  /** The dead task that is restarted. If its death holds the thread, it returns to the front and the hold ends (R23). */
  readonly dead?: Member;
  readonly requestedAtMs: number | null;
  readonly delayMs: number | null;
}

/** The times that an inserted task gets. */
export interface Placement {
  readonly scheduledAtMs: number;
  /** From when it may be dequeued; null while it waits in its thread. */
  readonly eligibleAtMs: number | null;
  readonly enqueuedAtMs: number;
  /** A ready task with a limited key begins in the lane of its key, so that no claim has to pass it (L3). */
  readonly isParked: boolean;
}

/** The new ids and times, by position. */
export interface InsertResult {
  readonly ids: InsertedIds;
  readonly placements: readonly Placement[];
}

/**
 * Inserts tasks into their threads and queues, in order: locks the threads or creates them, schedules each task
 * (R4, R9), elects (R2, R3), and calls `insertRows` to write the rows. The caller holds the queues against deletion.
 */
export const insertTasks = async (
  transaction: TaskTransaction,
  inserts: readonly ThreadInsert[],
  insertRows: (placements: readonly Placement[]) => Promise<InsertedIds>,
): Promise<InsertResult> => {
  const { sql } = transaction;
  const [{ threads, currentMembers }, nowMs] = await Promise.all([
    lockThreadsOf(sql, inserts),
    readClock(sql),
  ]);
  const schedule = scheduleAll(inserts, threads, nowMs);
  const batches = batchesOf(inserts, threads, schedule);
  const threadPlans = await planThreads(sql, batches, { ...nothingLocked, currentMembers });
  const placements = inserts.map((insert, index) => placementOf(insert, index, schedule, threadPlans));
  const ids = await insertRows(placements);
  countInserts(transaction, inserts, placements);
  writeThreads(transaction, threadPlans, schedule, ids);
  writePins(sql, threadPlans, threads);
  deleteHolds(
    sql,
    batches.filter(({ thread, isHeld }) => thread.isHeld && !isHeld).map(({ thread }) => thread.key),
  );
  await inheritPriorities(
    transaction,
    inserts.map(({ thread, queue }) => ({ threadKey: thread?.key ?? null, queue })),
  );
  return { ids, placements };
};

const countInserts = (
  { counters, stats, ready, lanes }: TaskTransaction,
  inserts: readonly ThreadInsert[],
  placements: readonly Placement[],
): void => {
  for (const [index, { queue, type, priority, limitKey }] of inserts.entries()) {
    const queueId = queue.id;
    counters.add(queueId, 'live', 1);
    stats.add(queueId, 'enqueued');
    const eligibleAtMs = placements[index]?.eligibleAtMs ?? null;
    if (eligibleAtMs === null) counters.add(queueId, 'waiting', 1);
    else ready.add(queueId, type, rankOf(priority, eligibleAtMs));
    if (limitKey !== null && placements[index]?.isParked === true) lanes.add(queueId, limitKey);
  }
};

const nothingLocked = { tasks: new Map(), leases: new Map(), earliestOthers: new Map() };

const lockThreadsOf = async (sql: Sql, inserts: readonly ThreadInsert[]): Promise<ThreadsWithCurrent> => {
  const threads = inserts.map(({ thread }) => thread).filter((thread) => thread !== null);
  const identities = indexBy(threads, ({ key }) => key);
  if (identities.size === 0) return { threads: new Map(), currentMembers: new Map() };
  lockOrCreateThreads(sql, [...identities.values()]);
  const locked = await readThreadsWithCurrent(sql, identities.keys());
  const collision = threads.find(({ key, threadId }) => locked.threads.get(key)?.threadId !== threadId);
  if (collision !== undefined) throw new Error(`Thread key ${collision.key} belongs to two thread ids.`);
  return locked;
};

interface Schedule {
  readonly nowMs: number;
  readonly scheduledAtMs: readonly number[];
  readonly lastArrivalMs: ReadonlyMap<string, number | null>;
}

const endsHold = (
  insert: ThreadInsert,
  threads: ReadonlyMap<string, ThreadRecord>,
): insert is ThreadInsert & { readonly dead: Member } =>
  insert.dead !== undefined && insert.dead.id === threads.get(insert.thread?.key ?? '')?.deadTaskId;

const scheduleAll = (
  inserts: readonly ThreadInsert[],
  threads: ReadonlyMap<string, ThreadRecord>,
  nowMs: number,
): Schedule => {
  const lastArrivalMs = new Map([...threads].map(([key, thread]) => [key, thread.lastArrivalMs]));
  const scheduledAtMs = inserts.map((insert) => {
    const { kind, thread, delayMs } = insert;
    const requestedAtMs = delayMs === null ? insert.requestedAtMs : nowMs + delayMs;
    if (endsHold(insert, threads)) return scheduleRetryInFront(requestedAtMs, insert.dead, nowMs);
    if (kind === 'restart') return scheduleRestart(requestedAtMs, nowMs);
    const last = thread === null ? null : (lastArrivalMs.get(thread.key) ?? null);
    const scheduled = scheduleArrival({ requestedAtMs, nowMs, lastArrivalMs: last });
    if (thread !== null) lastArrivalMs.set(thread.key, scheduled.lastArrivalMs);
    return scheduled.scheduledAtMs;
  });
  return { nowMs, scheduledAtMs, lastArrivalMs };
};

const batchesOf = (
  inserts: readonly ThreadInsert[],
  threads: ReadonlyMap<string, ThreadRecord>,
  { scheduledAtMs, nowMs }: Schedule,
): ThreadBatch[] => {
  const batches = new Map<string, { thread: ThreadRecord; changes: ThreadChange[]; isHeld: boolean }>();
  for (const [arrival, insert] of inserts.entries()) {
    const thread = threads.get(insert.thread?.key ?? '');
    if (thread === undefined) continue;
    const batch = batches.get(thread.key) ?? { thread, changes: [], isHeld: thread.isHeld };
    const isPinned = endsHold(insert, threads);
    batch.changes.push({
      kind: 'arrives',
      arrival,
      scheduledAtMs: scheduledAtMs[arrival] ?? nowMs,
      isPinned,
    });
    if (isPinned) batch.isHeld = false;
    batches.set(thread.key, batch);
  }
  return [...batches.values()];
};

const placementOf = (
  { thread, queue, limitKey }: ThreadInsert,
  arrival: number,
  schedule: Schedule,
  { plans }: ThreadPlans,
): Placement => {
  const { nowMs } = schedule;
  const { ordering, limits } = queue.configuration;
  const scheduledAtMs = schedule.scheduledAtMs[arrival] ?? nowMs;
  const plan = thread === null ? null : plans.get(thread.key);
  const member = { kind: 'arrival', arrival, scheduledAtMs, eligibleAtMs: null } as const;
  const eligibleAtMs = plan === undefined ? null : eligibleAtMsAfter(plan, member, { ordering, nowMs });
  const isParked =
    limitKey !== null && isLimiting(limits.perKey) && eligibleAtMs !== null && eligibleAtMs <= nowMs;
  return { scheduledAtMs, eligibleAtMs, enqueuedAtMs: nowMs, isParked };
};

const writeThreads = (
  { sql, counters }: TaskTransaction,
  threadPlans: ThreadPlans,
  schedule: Schedule,
  ids: InsertedIds,
): void => {
  const demoted = demotedMembers(threadPlans);
  for (const { queueId } of demoted) counters.add(queueId, 'waiting', 1);
  updateTasks(
    sql,
    demoted.map(({ id, scheduledAtMs, attempt }) => ({ id, scheduledAtMs, attempt, eligibleAtMs: null })),
  );
  const updates = [...threadPlans.plans].map(([key, { current, size }]) => {
    if (current === null) throw new Error(`Thread ${key} has new members but no current one.`);
    const lastArrivalMs = schedule.lastArrivalMs.get(key) ?? null;
    return { key, current: currentOf(current, ids), size, lastArrivalMs };
  });
  updateThreads(sql, updates);
};

const currentOf = (
  current: NonNullable<ThreadPlan['current']>,
  { known }: InsertedIds,
): ThreadUpdate['current'] => {
  if (current.kind === 'member') return { id: current.id };
  const id = known?.[current.arrival];
  return id === undefined ? { insertedAt: current.arrival } : { id };
};

/** A task to be inserted whose payload is that of another task. */
export interface TaskCopy extends Omit<TaskInsert, 'payload'> {
  /** The task whose payload is copied. */
  readonly sourceId: string;
  /** Replaces that payload. */
  readonly payload?: string;
}

const payloadBytesAtOnce = 8 * 1024 * 1024;

/**
 * Inserts copies in order; returns their ids. `readPayloads` reads the payloads of sources as JSON texts by id, a few
 * megabytes at a time.
 */
export const insertCopies = async (
  sql: Sql,
  copies: readonly TaskCopy[],
  readPayloads: (sql: Sql, ids: readonly string[]) => Promise<Map<string, string>>,
): Promise<string[]> => {
  const ids: string[] = [];
  for (const batch of batchesWithin(copies, payloadBytesAtOnce, ({ payloadBytes }) => payloadBytes)) {
    const payloads = await readPayloads(
      sql,
      batch.map(({ sourceId }) => sourceId),
    );
    const rows = batch.map(({ sourceId, payload, ...copy }) => ({
      ...copy,
      payload: payload ?? payloads.get(sourceId) ?? 'null',
    }));
    ids.push(...(await insertTaskRows(sql, rows)));
  }
  return ids;
};
