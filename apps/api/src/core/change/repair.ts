import {
  decideEligibleAtMs,
  decideRepair,
  rankOf,
  type ReadyPosition,
  type RepairKind,
  type RepairPlan,
  type StoredThread,
} from '@spool/thread-engine';
import type { Sql } from '../../database/pipelined-session.js';
import {
  counterNames,
  hasDrifted,
  lockCounterCorrections,
  readCounters,
  readDrifts,
} from '../../store/queues/counters.js';
import {
  findInconsistentReady,
  type InconsistencyPage,
  readEligibleMembers,
  readFirstMember,
  readSize,
} from '../../store/consistency/inconsistencies.js';
import {
  deleteLeases,
  isThreadKey,
  type Lease,
  leaseKeyOf,
  lockLeases,
  readLeases,
  taskIdOfLeaseKey,
} from '../../store/leases/leases.js';
import { findQueue, readQueues } from '../../store/queues/queues.js';
import { firstPosition } from '../../store/claim/ready-index.js';
import { readClock } from '../../store/sql/clock.js';
import { type LiveTask, lockTasks, type TaskUpdate, updateTasks } from '../../store/tasks/tasks.js';
import {
  deleteThreads,
  lockOrCreateThreads,
  lockThreads,
  readThreads,
  type ThreadIdentity,
  threadKeyOf,
  type ThreadRecord,
  updateThreads,
} from '../../store/threads/threads.js';
import type { TaskTransaction } from '../transaction/task-transactions.js';
import { type Inconsistency, type InconsistentThread, inconsistentThreads } from './find-inconsistencies.js';

/** Locks the rows of an inconsistency, checks them again and repairs them. Returns the kinds of fault that it fixed. */
export const repair = (
  transaction: TaskTransaction,
  inconsistency: Inconsistency,
): Promise<readonly RepairKind[]> => {
  switch (inconsistency.kind) {
    case 'thread':
      return repairThreads(transaction, [inconsistency]);
    case 'counters':
      return repairCounters(transaction, inconsistency.queueId);
    case 'lane':
      transaction.lanes.rebuild(inconsistency.queueId, inconsistency.limitKey);
      return Promise.resolve(['wrong_lane']);
  }
};

const readyRowsPerPage = 500;
const readyPages = 20;

/**
 * Repairs a queue after the database has refused a duplicate lease (R1). It searches the front of the queue for tasks
 * that are wrongly ready, because they already have a lease or another task in their thread comes first.
 */
export const repairReady = async (
  transaction: TaskTransaction,
  queueName: string,
): Promise<readonly RepairKind[]> => {
  const queue = await findQueue(transaction.sql, queueName);
  let position: ReadyPosition | null = queue === null ? null : firstPosition;
  for (let page = 0; queue !== null && position !== null && page < readyPages; page += 1) {
    const { found, next }: InconsistencyPage<ReadyPosition> = await findInconsistentReady(transaction.sql, {
      queueId: queue.id,
      after: position,
      entries: readyRowsPerPage,
    });
    if (found.length > 0) return await repairThreads(transaction, inconsistentThreads(found));
    position = next;
  }
  return [];
};

/** The locked rows of one thread (or of one task without a thread), and the engine's plan to repair them. */
interface DecidedRepair {
  readonly leaseKey: string;
  readonly lease: Lease | null;
  /** The thread's row; null for a task without a thread. */
  readonly row: ThreadRecord | null;
  /**
   * The thread's tasks that the repair needs: the task that the thread's row points to, the earliest task, and any that
   * are eligible or leased.
   */
  readonly members: readonly LiveTask[];
  readonly plan: RepairPlan;
}

const repairThreads = async (
  transaction: TaskTransaction,
  inconsistent: readonly InconsistentThread[],
): Promise<readonly RepairKind[]> => {
  const { sql } = transaction;
  const repairs = await lockAndDecide(sql, inconsistent);
  writeThreadRows(sql, repairs);
  await writeTaskRows(transaction, repairs);
  deleteLeases(
    sql,
    repairs.filter(({ plan }) => plan.deletesLease).map(({ leaseKey }) => leaseKey),
  );
  await recount(transaction, repairs);
  return repairs.flatMap(({ plan }) => plan.kinds);
};

/** The thread and lease rows that a repair reads before it locks any tasks. */
interface SurveyedRows {
  readonly threads: ReadonlyMap<string, ThreadRecord>;
  /** The keys of threads whose rows this transaction has just created. */
  readonly created: ReadonlySet<string>;
  readonly leases: ReadonlyMap<string, Lease>;
}

/** The tasks to lock in order to repair one thread, or one task without a thread. */
interface Survey {
  readonly leaseKey: string;
  readonly row: ThreadRecord | null;
  readonly isRowCreated: boolean;
  readonly earliestId: string | null;
  readonly taskIds: readonly string[];
}

/** Locks threads, tasks and leases and decides the repairs. A thread whose lease changes meanwhile is left out. */
const lockAndDecide = async (
  sql: Sql,
  inconsistent: readonly InconsistentThread[],
): Promise<DecidedRepair[]> => {
  const leaseKeys = inconsistent.map(({ leaseKey }) => leaseKey);
  const threadKeys = leaseKeys.filter(isThreadKey);
  const created = await createMissingThreads(sql, threadKeys);
  const threads = await lockThreads(sql, threadKeys);
  const rows: SurveyedRows = { threads, created, leases: await readLeases(sql, leaseKeys) };
  const surveys: Survey[] = [];
  for (const thread of inconsistent) surveys.push(await surveyOf(sql, thread, rows));
  const tasks = await lockTasks(
    sql,
    surveys.flatMap(({ taskIds }) => taskIds),
  );
  const leases = await lockLeases(sql, leaseKeys);
  const repairs: DecidedRepair[] = [];
  for (const survey of surveys) {
    const lease = leases.get(survey.leaseKey) ?? null;
    if (lease === null || survey.taskIds.includes(lease.taskId))
      repairs.push(await decide(sql, survey, tasks, lease));
  }
  return repairs;
};

/** Creates the rows of threads that have members but no row; returns their keys. */
const createMissingThreads = async (sql: Sql, keys: readonly string[]): Promise<Set<string>> => {
  const present = await readThreads(sql, keys);
  const missing: ThreadIdentity[] = [];
  for (const key of keys.filter((one) => !present.has(one))) {
    const identity = await identityOf(sql, key);
    if (identity !== null) missing.push(identity);
  }
  if (missing.length > 0) lockOrCreateThreads(sql, missing);
  return new Set(missing.map(({ key }) => key));
};

/** Derives a thread's id and scope from its first task, for a thread that has lost its row. Null if it has no tasks. */
const identityOf = async (sql: Sql, key: string): Promise<ThreadIdentity | null> => {
  const member = await readFirstMember(sql, key);
  if (member === null) return null;
  const { threadId, queueId } = member;
  const scopeQueueId = [0, queueId].find((scope) => threadKeyOf(scope, threadId) === key);
  if (scopeQueueId === undefined)
    throw new Error(`The thread key of task ${member.id} is not that of its thread id.`);
  return { key, threadId, scopeQueueId };
};

const surveyOf = async (
  sql: Sql,
  { leaseKey, taskIds }: InconsistentThread,
  { threads, created, leases }: SurveyedRows,
): Promise<Survey> => {
  const row = threads.get(leaseKey) ?? null;
  const survey = { leaseKey, row, isRowCreated: created.has(leaseKey) };
  const seen = [...taskIds, leases.get(leaseKey)?.taskId ?? null];
  if (!isThreadKey(leaseKey))
    return { ...survey, earliestId: null, taskIds: distinct([taskIdOfLeaseKey(leaseKey), ...seen]) };
  const earliestId = (await readFirstMember(sql, leaseKey))?.id ?? null;
  const eligibleIds = await readEligibleMembers(sql, leaseKey);
  return {
    ...survey,
    earliestId,
    taskIds: distinct([earliestId, row?.currentId ?? null, ...eligibleIds, ...seen]),
  };
};

const distinct = (ids: readonly (string | null)[]): string[] => [...new Set(ids.filter((id) => id !== null))];

const decide = async (
  sql: Sql,
  { leaseKey, row, isRowCreated, earliestId, taskIds }: Survey,
  tasks: ReadonlyMap<string, LiveTask>,
  lease: Lease | null,
): Promise<DecidedRepair> => {
  const members = taskIds
    .flatMap((id) => tasks.get(id) ?? [])
    .filter((task) => leaseKeyOf(task.id, task.threadKey) === leaseKey);
  const thread: StoredThread | null =
    row === null
      ? null
      : {
          row: isRowCreated ? null : row,
          isHeld: row.isHeld,
          earliestId,
          size: await readSize(sql, leaseKey, row.size),
        };
  const plan = decideRepair({
    leasedTaskId: lease?.taskId ?? null,
    members: members.map((member) => ({ ...member, isEligible: member.eligibleAtMs !== null })),
    thread,
  });
  return { leaseKey, lease, row, members, plan };
};

const writeThreadRows = (sql: Sql, repairs: readonly DecidedRepair[]): void => {
  const changed = repairs.flatMap(({ row, plan: { thread } }) =>
    row === null || thread === 'unchanged' ? [] : [{ row, thread }],
  );
  deleteThreads(
    sql,
    changed.flatMap(({ row, thread }) => (thread === 'none' ? row.key : [])),
  );
  updateThreads(
    sql,
    changed.flatMap(({ row, thread }) =>
      thread === 'none'
        ? []
        : [
            {
              thread: row,
              lastArrivalMs: row.lastArrivalMs,
              current: { id: thread.currentId },
              size: thread.size,
            },
          ],
    ),
  );
};

/** Writes the repairs to the task rows: which tasks are eligible to run, and any corrected attempt counts. */
const writeTaskRows = async (
  { sql, ready }: TaskTransaction,
  repairs: readonly DecidedRepair[],
): Promise<void> => {
  const promoted = repairs.flatMap(({ members, plan }) => members.filter(({ id }) => id === plan.promotedId));
  const queues = await readQueues(
    sql,
    promoted.map(({ queueId }) => queueId),
  );
  const nowMs = await readClock(sql);
  const eligibleAtMsOf = (task: LiveTask, { promotedId, demotedIds }: RepairPlan): number | null => {
    if (demotedIds.includes(task.id)) return null;
    if (task.id !== promotedId) return task.eligibleAtMs;
    const ordering = queues.get(task.queueId)?.configuration.ordering ?? 'scheduled';
    return decideEligibleAtMs(ordering, task.scheduledAtMs, nowMs);
  };
  const updates = repairs.flatMap(({ members, plan }) =>
    members
      .filter(({ id }) => plan.demotedIds.includes(id) || plan.promotedId === id || plan.attempts.has(id))
      .map((task): TaskUpdate => {
        const attempt = plan.attempts.get(task.id) ?? task.attempt;
        const { id, scheduledAtMs } = task;
        return { id, scheduledAtMs, attempt, eligibleAtMs: eligibleAtMsOf(task, plan) };
      }),
  );
  updateTasks(sql, updates);
  for (const { queueId, type, priority, scheduledAtMs } of promoted)
    ready.add(queueId, type, rankOf(priority, scheduledAtMs));
};

/**
 * After a repair, a queue's counters are recomputed only if it has at most this many live tasks. Larger queues are left
 * to the consistency check.
 */
const recountedTasks = 50_000;

/**
 * Corrects the counters of the affected queues, because rows that were edited outside Spool leave the counters wrong.
 */
const recount = async (transaction: TaskTransaction, repairs: readonly DecidedRepair[]): Promise<void> => {
  const repaired = repairs.filter(({ plan }) => plan.kinds.length > 0);
  const queueIds = new Set(
    repaired.flatMap(({ members, lease }) => [
      ...members.map(({ queueId }) => queueId),
      ...(lease === null ? [] : [lease.queueId]),
    ]),
  );
  const totals = await readCounters(transaction.sql, [...queueIds]);
  const recounted = [...queueIds].filter((id) => (totals.get(id)?.live ?? 0) <= recountedTasks);
  await correctCounters(transaction, recounted);
  for (const one of repaired) countMoves(transaction, one, new Set(recounted));
};

/** Adjusts the `waiting` counter for promoted and demoted tasks, in the queues that are too large to recount. */
const countMoves = (
  { counters }: TaskTransaction,
  { lease, members, plan: { demotedIds, promotedId } }: DecidedRepair,
  recounted: ReadonlySet<number>,
): void => {
  for (const { id, queueId } of members) {
    if (recounted.has(queueId)) continue;
    if (demotedIds.includes(id) && id !== lease?.taskId) counters.add(queueId, 'waiting', 1);
    if (id === promotedId) counters.add(queueId, 'waiting', -1);
  }
};

/**
 * Recounts the queues' tasks, including this transaction's changes, and corrects the counters. Returns whether any
 * counter was wrong.
 */
const correctCounters = async (
  { sql, counters }: TaskTransaction,
  queueIds: readonly number[],
): Promise<boolean> => {
  await lockCounterCorrections(sql, queueIds);
  const drifts = await readDrifts(sql, queueIds);
  for (const { queueId, excess } of drifts)
    for (const name of counterNames) counters.add(queueId, name, -excess[name]);
  return drifts.some(hasDrifted);
};

const repairCounters = async (
  transaction: TaskTransaction,
  queueId: number,
): Promise<readonly RepairKind[]> =>
  (await correctCounters(transaction, [queueId])) ? ['wrong_counters'] : [];
