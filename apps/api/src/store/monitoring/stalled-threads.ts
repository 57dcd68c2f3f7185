/** Finds the threads in which the due tasks of late queues wait, and what blocks each thread. */
import { batchesWithin } from '@spool/contracts';
import { longWaitMs } from '@spool/thread-engine';
import type { Sql } from '../../database/pipelined-session.js';
import { indexBy } from '../../shared/collections.js';
import { minuteMs } from '../../shared/time.js';
import type { BlockingRetry } from './blocking-retries.js';
import type { QueueNumbers } from './installation-numbers.js';
import { sampleParked } from './parked-tasks.js';
import type { LeaseFacts } from './long-leases.js';
import { memberColumns, type MemberRow, type WaitingWalk } from './overdue-members.js';
import { type KeyRestriction, readRestrictionsOfTasks } from './overrides/overridden-tasks.js';
import { type SampledMember, sampleWaiting } from './waiting-sample.js';
import type { QueueRecord } from '../queues/queues.js';
import { fromFirstReady, inMainLane } from '../claim/ready-index.js';
import { textOrNull } from '../sql/column-values.js';
import { keyValues } from '../sql/key-lists.js';
import { selectEach } from '../sql/statements.js';
import { threadKeyOf } from '../threads/threads.js';

/** Once a task has waited this long, its queue is late, and Spool finds out what the queue's tasks wait for. */
export const lateMs = minuteMs;

/** What blocks a stalled thread: its hold if it has one, and otherwise its running task or its head. */
export interface Blocker {
  /** The queue of the blocking task or hold. 0 for a hold that belongs to no queue. */
  readonly queueId: number;
  /** The blocker's queue name and task id. Null if there is no such queue, or the caller may not see it. */
  readonly named: { readonly queue: string; readonly taskId: string; readonly key?: KeyRestriction } | null;
  readonly state:
    | 'held'
    | 'running'
    | 'running-long'
    | 'paused'
    | 'overridden'
    | 'open-breaker'
    | 'not-due'
    | 'no-workers'
    | 'ready';
  /** When the hold or the run began. If there is neither, when the blocking member is due. */
  readonly atMs: number;
}

/** One queue's waiting tasks in a stalled thread. `taskId` and `dueAtMs` describe the longest-waiting task. */
export interface StalledThread {
  readonly queueId: number;
  readonly thread: { readonly id: string; readonly scopeQueueId: number };
  readonly taskId: string;
  /** When the task became due, but not earlier than its enqueue. */
  readonly dueAtMs: number;
  /** The number of waiting tasks that were read. */
  readonly waiting: number;
  /** How many of the queue's tasks the thread stands for in a sample. Only sums over many threads mean something. */
  readonly estimate?: number;
  /** How many of the thread's tasks are in that sample. */
  readonly sampled?: number;
  /** The limit key of each waiting task that has one. */
  readonly limitKeys: readonly string[];
  readonly blocker: Blocker;
}

type Queue = Pick<
  QueueNumbers,
  'id' | 'name' | 'tasks' | 'workers' | 'openBreaker' | 'oldestReadyAgeMs' | 'overridden'
> & {
  readonly pausedSinceMs: number | null;
};

interface Known {
  readonly queues: readonly Queue[];
  readonly records: readonly QueueRecord[];
  readonly leases: readonly LeaseFacts[];
  readonly retries: readonly BlockingRetry[];
  readonly nowMs: number;
}

/**
 * Read limits: waiting tasks per queue, stuck threads per cause (such as holds or long leases), tasks per thread, and
 * running or ready threads per queue.
 */
const most = { waiting: 1_000, threads: 50, members: 50, running: 10 } as const;
/**
 * How many of their first waiting tasks to read in total from crowded queues, which have more than `most.waiting`.
 * `WaitingWalk` finds the other stalls, by paging through those queues over successive reads.
 */
const crowdedFirst = 3_000;
const keysAtOnce = 1_000;

const selectWaiting = `(
  SELECT id, queue_id, thread_key, limit_key, since FROM (SELECT ${memberColumns} FROM tasks FORCE INDEX (tasks_ready)
    WHERE queue_id = ? AND ${inMainLane} AND ready_at IS NULL LIMIT ?) w
  WHERE thread_key IS NOT NULL AND since < ?)`;
const selectMembers = `(
  SELECT id, queue_id, thread_key, limit_key, since FROM (SELECT ${memberColumns}, ready_at FROM tasks FORCE INDEX (tasks_line)
    WHERE thread_key = ? AND scheduled_at < ? ORDER BY scheduled_at, id LIMIT ${most.members}) m
  WHERE ready_at IS NULL AND since < ?)`;
const selectReadyThreads = `(
  SELECT t.thread_key FROM (SELECT thread_key ${fromFirstReady}) h
  STRAIGHT_JOIN threads t FORCE INDEX (PRIMARY) ON t.thread_key = h.thread_key WHERE t.size > 1 LIMIT ${most.threads})`;
const selectWithMembers = `
  SELECT /* any order */ thread_key FROM threads FORCE INDEX (PRIMARY) WHERE thread_key IN (?) AND size > 1`;
const selectRunningThreads = `(
  SELECT slot AS thread_key FROM leases FORCE INDEX (leases_by_queue) WHERE queue_id = ? LIMIT ${most.running})`;
const selectOldestHolds = `
  SELECT thread_key FROM thread_holds FORCE INDEX (thread_holds_by_age) WHERE held_at < ? ORDER BY held_at LIMIT ${most.threads}`;
const selectFronts = `
  SELECT t.thread_key, t.thread_id, t.scope_queue_id, t.front_task_id, f.queue_id, f.ready_at,
    l.task_id AS running_id, l.started_at, h.queue_id AS hold_queue_id, h.held_at
  FROM threads t FORCE INDEX (PRIMARY)
  LEFT JOIN tasks f FORCE INDEX (PRIMARY) ON f.id = t.front_task_id
  LEFT JOIN leases l FORCE INDEX (PRIMARY) ON l.slot = t.thread_key
  LEFT JOIN thread_holds h FORCE INDEX (PRIMARY) ON h.thread_key = t.thread_key
  WHERE t.thread_key IN (?)`;

interface KeyRow {
  readonly thread_key: Buffer;
}

interface FrontRow extends KeyRow {
  readonly thread_id: Buffer;
  readonly scope_queue_id: number;
  readonly front_task_id: string;
  readonly queue_id: number | null;
  readonly ready_at: Date | null;
  readonly running_id: string | null;
  readonly started_at: Date | null;
  readonly hold_queue_id: number | null;
  readonly held_at: Date | null;
}

const keyOf = (row: KeyRow): string => row.thread_key.toString('hex');

/** Whether a queue has more waiting tasks than one read covers. Counts of those tasks are then not exact. */
export const isCrowded = ({ tasks }: Pick<Queue, 'tasks'>): boolean =>
  tasks.waiting > 0 && tasks.waiting + tasks.in_progress > most.waiting;

/** Finds the threads in which tasks wait behind one of a queue's first `count` parked tasks. */
const readParkedThreads = async (sql: Sql, queueId: number, count: number): Promise<KeyRow[]> => {
  const keys = (await sampleParked(sql, [queueId], count)).tasks.flatMap(({ threadKey }) => threadKey ?? []);
  const rows = keys.length === 0 ? [] : await sql.rows<KeyRow>(selectWithMembers, [keyValues(keys)]);
  const byKey = indexBy(rows, keyOf);
  return keys.flatMap((key) => byKey.get(key) ?? []).slice(0, most.threads);
};

/**
 * Returns the keys of threads that are known to be stuck, or that are running and may have a backlog. Reading their
 * members directly finds late tasks long before a scan of a large queue would.
 */
const readLikelyLate = async (
  sql: Sql,
  { queues, leases, retries }: Known,
  before: Date,
): Promise<Set<string>> => {
  const fronts = queues
    .filter((queue) => queue.oldestReadyAgeMs > longWaitMs || (isCrowded(queue) && queue.tasks.ready > 0))
    .map(
      ({ id, oldestReadyAgeMs }) =>
        [id, oldestReadyAgeMs > longWaitMs ? most.waiting : most.running] as const,
    );
  const ready = await Promise.all([
    selectEach<KeyRow>(sql, selectReadyThreads, fronts),
    ...fronts.map(([id, count]) => readParkedThreads(sql, id, count)),
  ]);
  const running = await selectEach<KeyRow>(
    sql,
    selectRunningThreads,
    queues.filter((queue) => isCrowded(queue) && queue.tasks.in_progress > 0).map(({ id }) => [id]),
  );
  const held = await sql.rows<KeyRow>(selectOldestHolds, [before]);
  const blocked = [leases, retries].flatMap((some: readonly Pick<LeaseFacts, 'thread'>[]) =>
    some
      .flatMap(({ thread }) =>
        thread === null || thread.waiting === 0 ? [] : threadKeyOf(thread.scopeQueueId, thread.id),
      )
      .slice(0, most.threads),
  );
  return new Set([...[...ready.flat(), ...running, ...held].map(keyOf), ...blocked]);
};

/** Finds the due members of late queues that are not eligible, longest wait first. This includes running members. */
const readOverdue = async (sql: Sql, known: Known, walk: WaitingWalk): Promise<SampledMember[]> => {
  const lateBefore = new Date(known.nowMs - lateMs);
  const before = new Date(known.nowMs - longWaitMs);
  const waiting = known.queues.filter(({ tasks }) => tasks.waiting > 0);
  const crowded = waiting.filter(isCrowded);
  const share = Math.min(most.waiting, Math.ceil(crowdedFirst / crowded.length));
  const first = await selectEach<MemberRow>(
    sql,
    selectWaiting,
    waiting.map((queue) => [queue.id, isCrowded(queue) ? share : most.waiting, new Date(known.nowMs)]),
  );
  const likelyLate = crowded.length > 0 ? await readLikelyLate(sql, known, before) : [];
  const further = await selectEach<MemberRow>(
    sql,
    selectMembers,
    keyValues(likelyLate).map((key) => [key, lateBefore, lateBefore]),
  );
  const lateIds = new Set([
    ...[...first, ...further].filter(({ since }) => since <= lateBefore).map((row) => row.queue_id),
    ...waiting.filter(({ oldestReadyAgeMs }) => oldestReadyAgeMs >= lateMs).map(({ id }) => id),
  ]);
  // A queue without a ready or running task has no backlog to measure.
  const measured = crowded.filter(({ id, tasks }) => lateIds.has(id) && tasks.ready + tasks.in_progress > 0);
  const sampled = await sampleWaiting(sql, measured, known.nowMs);
  const walked = await walk.next(
    sql,
    crowded.map(({ id }) => id),
    before,
  );
  for (const row of walked) lateIds.add(row.queue_id);
  // The sample comes last, so that a task that was read twice keeps its weight.
  return [...indexBy([...first, ...walked, ...further, ...sampled], ({ id }) => id).values()]
    .filter((row) => lateIds.has(row.queue_id))
    .sort((left, right) => left.since.getTime() - right.since.getTime());
};

const stateOfHead = (queue: Queue, readyAtMs: number, nowMs: number): Blocker['state'] => {
  if (queue.pausedSinceMs !== null) return 'paused';
  if (queue.openBreaker !== null) return 'open-breaker';
  if (readyAtMs > nowMs) return 'not-due';
  return queue.workers === 0 && queue.tasks.in_progress === 0 ? 'no-workers' : 'ready';
};

interface Lookups {
  readonly queues: ReadonlyMap<number, Queue>;
  readonly longTaskIds: ReadonlySet<string>;
  readonly restrictions: ReadonlyMap<string, KeyRestriction>;
  readonly nowMs: number;
}

const holdsBack = (
  { isPause, limitKey }: KeyRestriction,
  { overridden }: Queue,
  state: Blocker['state'],
): boolean =>
  isPause || ((state === 'ready' || state === 'running') && overridden?.keysWithRoom.has(limitKey) !== true);

const blockerOf = (row: FrontRow, { queues, longTaskIds, restrictions, nowMs }: Lookups): Blocker | null => {
  const queueId = row.hold_queue_id ?? row.queue_id ?? 0;
  const queue = queues.get(queueId);
  const taskId = row.front_task_id;
  const where =
    queue === undefined ? { queueId: 0, named: null } : { queueId, named: { queue: queue.name, taskId } };
  if (row.held_at !== null) return { ...where, state: 'held', atMs: row.held_at.getTime() };
  const atMs = (row.started_at ?? row.ready_at)?.getTime();
  if (queue === undefined || atMs === undefined) return null;
  const isRunning = row.started_at !== null;
  if (isRunning && longTaskIds.has(taskId)) return { ...where, state: 'running-long', atMs };
  const state = isRunning ? 'running' : stateOfHead(queue, atMs, nowMs);
  const key = restrictions.get(taskId);
  if (key !== undefined && holdsBack(key, queue, state))
    return { queueId, named: { queue: queue.name, taskId, key }, state: 'overridden', atMs };
  return { ...where, state, atMs };
};

/**
 * Returns the task ids of the longest stalls for each cause. The limit is per cause, so that many harmless stalls
 * cannot crowd out the others.
 */
const longestOfEachCause = (stalls: readonly StalledThread[]): string[] => {
  const sorted = stalls.toSorted((left, right) => left.dueAtMs - right.dueAtMs);
  const alike = Map.groupBy(
    sorted,
    ({ queueId, blocker }) => `${queueId} ${blocker.queueId} ${blocker.state}`,
  );
  return [...alike.values()].flatMap((some) => some.slice(0, most.threads).map(({ taskId }) => taskId));
};

/** Finds the stalled threads. Queues without waiting tasks are not queried. */
export const readStalledThreads = async (
  sql: Sql,
  known: Known,
  walk: WaitingWalk,
): Promise<StalledThread[]> => {
  const members = Map.groupBy(await readOverdue(sql, known, walk), keyOf);
  const fronts: FrontRow[] = [];
  for (const keys of batchesWithin(members.keys(), keysAtOnce, () => 1))
    fronts.push(...(await sql.rows<FrontRow>(selectFronts, [keyValues(keys)])));
  const heads = fronts.map((row) => ({ id: row.front_task_id, queueId: row.queue_id }));
  const lookups = {
    restrictions: await readRestrictionsOfTasks(sql, known.records, heads),
    queues: indexBy(known.queues, ({ id }) => id),
    longTaskIds: new Set(known.leases.map(({ taskId }) => taskId)),
    nowMs: known.nowMs,
  };
  const stalls = fronts.flatMap((row) => {
    const blocker = blockerOf(row, lookups);
    const currentId = row.held_at === null ? row.front_task_id : row.running_id;
    const waiting = (members.get(keyOf(row)) ?? []).filter(({ id }) => id !== currentId);
    const thread = { id: row.thread_id.toString('utf8'), scopeQueueId: row.scope_queue_id };
    return [...Map.groupBy(waiting, (member) => member.queue_id)].flatMap(([queueId, ofQueue]) => {
      const [first] = ofQueue;
      if (first === undefined || blocker === null) return [];
      const dueAtMs = first.since.getTime();
      const limitKeys = ofQueue.flatMap((member) => textOrNull(member.limit_key) ?? []);
      const weights = ofQueue.flatMap(({ weight }) => weight ?? []);
      return {
        queueId,
        thread,
        taskId: first.id,
        dueAtMs,
        waiting: ofQueue.length,
        estimate: weights.reduce((sum, weight) => sum + weight, 0),
        sampled: weights.length,
        limitKeys,
        blocker,
      };
    });
  });
  walk.watch(longestOfEachCause(stalls));
  return stalls;
};
