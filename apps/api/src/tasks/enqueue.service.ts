import { Injectable } from '@nestjs/common';
import { defaultPriority, type EnqueuedTask, type NewTask } from '@spool/contracts';
import { phaseOf } from '@spool/thread-engine';
import { type AuditContext, requireSharedThreads } from '../auth/caller.js';
import { divideByCall, KeyedCallBatchers, taskBatches } from '../core/call-batcher.js';
import { insertTasks, type Placement, type ThreadInsert } from '../core/insert.js';
import { type TaskTransaction, TaskTransactions } from '../core/task-transactions.js';
import { TransactionConflict } from '../database/database-error.js';
import type { Sql } from '../database/pipelined-session.js';
import { runOnce } from '../http/idempotency.js';
import { RawJson } from '../http/json.js';
import { toTaskResponse } from '../http/task-presenter.js';
import { queueNotFound } from '../spool-error.js';
import { recordAuditOfTasks } from '../store/audit-log.js';
import { markAwaited, mayLoseOutcomes } from '../store/awaited-outcomes.js';
import { markChanged } from '../store/changes.js';
import { lockQueueShared, type QueueRecord, threadScopeOf } from '../store/queues.js';
import { idsOf } from '../store/sql.js';
import { storedTags } from '../store/task-tags.js';
import { readWholeTask } from '../store/task-views.js';
import { insertTaskRows, insertTaskRowsAtEnd, knownIds, type TaskInsert } from '../store/tasks.js';
import { isoTime } from '../time.js';
import {
  type AcceptedTask,
  applyDedupKeys,
  isReplacing,
  openWindows,
  threadOf,
  withLastReplacements,
} from './deduplication.js';

interface EnqueueCall {
  readonly tasks: readonly NewTask[];
  readonly audit: AuditContext;
}

/** Whether a call needs a transaction of its own: it commits with its key, or its effect depends on the call before it. */
const runsAlone = ({ tasks, audit }: EnqueueCall): boolean =>
  audit.idempotency !== undefined || tasks.some(isReplacing);

/** Enqueues tasks, all of a request or none. Concurrent requests for one queue share a transaction. */
@Injectable()
export class EnqueueService {
  private readonly batchers: KeyedCallBatchers<EnqueueCall, EnqueuedTask[]>;

  constructor(transactions: TaskTransactions) {
    this.batchers = new KeyedCallBatchers(
      async (queueName, calls) => {
        const purpose = { kind: 'enqueue', callers: calls.length, isTriedApart: true } as const;
        const responses = await transactions.run(purpose, (transaction) =>
          enqueueIn(transaction, queueName, calls),
        );
        return await responses();
      },
      { ...taskBatches, sizeOf: (call) => (runsAlone(call) ? taskBatches.batchSize : call.tasks.length) },
    );
  }

  /**
   * Enqueues tasks in order (R4). A task whose `dedupKey` was used within the queue's window is not enqueued: its result
   * is the first task of that key. Throws `queue_not_found`, or `dedup_conflict` for a key of another task.
   */
  enqueue(queueName: string, tasks: readonly NewTask[], audit: AuditContext): Promise<EnqueuedTask[]> {
    return this.batchers.submit(queueName, { tasks, audit });
  }
}

/** Enqueues in a transaction. The responses are there once it has ended, since the ids come with the commit. */
const enqueueIn = async (
  transaction: TaskTransaction,
  queueName: string,
  calls: readonly EnqueueCall[],
): Promise<() => Promise<EnqueuedTask[][]>> => {
  const [first] = calls;
  if (first?.audit.idempotency !== undefined) return await enqueueOnce(transaction, queueName, first);
  const tasks = calls.flatMap((call) => call.tasks);
  const needsIds =
    tasks.some(({ dedupKey, awaited }) => dedupKey !== undefined || awaited === true) ||
    calls.some(isAudited);
  return needsIds
    ? await enqueueStepwise(transaction, queueName, calls)
    : await enqueueAtOnce(transaction, queueName, calls);
};

/** Enqueues a call with an `Idempotency-Key`. Payloads are not stored with the key: a repetition has the same ones. */
const enqueueOnce = async (
  transaction: TaskTransaction,
  queueName: string,
  call: EnqueueCall,
): Promise<() => Promise<EnqueuedTask[][]>> => {
  const stored = await runOnce(transaction.sql, call.audit, async () => {
    const responses = await enqueueStepwise(transaction, queueName, [call]);
    return (await responses()).flat().map(withoutTexts);
  });
  const repeated = await readRepeated(
    transaction.sql,
    queueName,
    idsOf(stored.filter((task) => task.deduplicated === true)),
  );
  const tasks = withLastReplacements(call.tasks);
  const responses = stored.map((task, index) =>
    task.deduplicated === true
      ? (repeated.get(task.id) ?? task)
      : { ...task, payload: new RawJson(at(tasks, index).payload) },
  );
  return () => Promise.resolve([responses]);
};

const withoutTexts = (task: EnqueuedTask): EnqueuedTask =>
  task.deduplicated === true ? { id: task.id, deduplicated: true } : { ...task, payload: null };

const isAudited = ({ audit }: EnqueueCall): boolean => audit.isAudited;

/**
 * Enqueues with two packets: one locks, one writes and commits. The tasks are made for the queue as it was seen last;
 * the transaction starts over when the lock shows that it has changed.
 */
const enqueueAtOnce = async (
  transaction: TaskTransaction,
  queueName: string,
  calls: readonly EnqueueCall[],
): Promise<() => Promise<EnqueuedTask[][]>> => {
  const { sql, cache } = transaction;
  const locking = lockQueue(transaction, queueName, calls);
  const seen = cache.queueNamed(queueName) ?? (await locking);
  const tasks = calls.flatMap((call) => call.tasks);
  const inserts = tasks.map((task) => toThreadInsert(task, seen));
  const inserting = insertTasks(transaction, inserts, async (placed) => {
    const queue = await locking;
    if (queue.id !== seen.id || queue.version !== seen.version)
      throw new TransactionConflict(`Queue ${queueName} has changed.`);
    return await insertTaskRowsAtEnd(
      sql,
      tasks.map((task, index) => toTaskInsert(task, queue, at(inserts, index), at(placed, index))),
    );
  });
  const [queue, { ids, placements }] = await Promise.all([locking, inserting]);
  return async () => {
    const all = await ids.all();
    const responses = tasks.map((task, index) =>
      toEnqueuedResponse(at(all, index), task, at(placements, index), queue),
    );
    return divideByCall(
      calls.map((call) => call.tasks),
      responses,
    );
  };
};

/** Locks a queue against deletion, and checks that callers may use its threads. Throws `queue_not_found`, `forbidden`. */
const lockQueue = async (
  { sql, cache }: TaskTransaction,
  queueName: string,
  calls: readonly EnqueueCall[],
): Promise<QueueRecord> => {
  const queue = await lockQueueShared(sql, queueName);
  if (queue === null) {
    cache.forgetQueue(queueName);
    throw queueNotFound(queueName);
  }
  cache.noteQueue(queue);
  for (const call of calls) requireThreads(call, queue);
  return queue;
};

/** Enqueues tasks whose ids the transaction itself needs: for deduplication, or for the audit log. */
const enqueueStepwise = async (
  transaction: TaskTransaction,
  queueName: string,
  calls: readonly EnqueueCall[],
): Promise<() => Promise<EnqueuedTask[][]>> => {
  const { sql } = transaction;
  const tasks = calls.flatMap((call) => call.tasks);
  const queue = await lockQueue(transaction, queueName, calls);
  const { sources, fresh, replaced } = await applyDedupKeys(transaction, queue, tasks);
  const inserts = fresh.map((task) => toThreadInsert(task, queue));
  const { ids: inserted, placements } = await insertTasks(transaction, inserts, async (placed) =>
    knownIds(
      await insertTaskRows(
        sql,
        fresh.map((task, index) => toTaskInsert(task, queue, at(inserts, index), at(placed, index))),
      ),
    ),
  );
  const ids = await inserted.all();
  const stored = [
    ...replaced,
    ...fresh.map((task, index) => ({ id: at(ids, index), task, ...at(placements, index) })),
  ];
  openWindows(sql, queue, stored);
  if (mayLoseOutcomes(queue)) markAwaited(sql, idsOf(stored.filter(({ task }) => task.awaited === true)));
  if (replaced.length > 0) await markChanged(sql, 'tasks', [queue.id]);

  const idOf = (source: AcceptedTask): string =>
    source.kind === 'known' ? source.taskId : at(ids, source.index);
  const repeated = await readRepeated(
    sql,
    queue.name,
    sources.filter(({ kind }) => kind !== 'new').map(idOf),
  );
  const responses = sources.map((source): EnqueuedTask => {
    const id = idOf(source);
    if (source.kind !== 'new') return repeated.get(id) ?? { id, deduplicated: true };
    return toEnqueuedResponse(id, at(fresh, source.index), at(placements, source.index), queue);
  });
  const result = divideByCall(
    calls.map((call) => call.tasks),
    responses,
  );
  for (const [index, call] of calls.entries()) recordEnqueued(sql, call, at(result, index), queue);
  return () => Promise.resolve(result);
};

/** Checks that the caller may use the threads of its tasks. Throws `forbidden`. */
const requireThreads = ({ tasks, audit }: EnqueueCall, queue: QueueRecord): void => {
  if (threadScopeOf(queue) !== 0) return;
  if (tasks.some(({ threadId }) => (threadId ?? null) !== null)) requireSharedThreads(audit.caller);
};

/** An item of a list that has one for every task. */
const at = <Item>(items: readonly Item[], index: number): Item => {
  const item = items[index];
  if (item === undefined) throw new Error(`Item ${index} of a batch is missing.`);
  return item;
};

const toThreadInsert = (task: NewTask, queue: QueueRecord): ThreadInsert => ({
  queue,
  type: task.type ?? null,
  priority: task.priority ?? defaultPriority,
  limitKey: task.limitKey ?? null,
  thread: threadOf(task, queue),
  kind: 'arrival',
  requestedAtMs: task.scheduledAt ?? null,
  delayMs: task.delayMs ?? null,
});

const toTaskInsert = (
  task: NewTask,
  queue: QueueRecord,
  { thread, priority, limitKey }: ThreadInsert,
  { scheduledAtMs, eligibleAtMs, enqueuedAtMs, isParked }: Placement,
): TaskInsert => ({
  scheduledAtMs,
  eligibleAtMs,
  enqueuedAtMs,
  queueId: queue.id,
  threadKey: thread?.key ?? null,
  threadId: task.threadId ?? null,
  type: task.type ?? null,
  attempt: 0,
  maxAttempts: task.maxAttempts ?? queue.configuration.maxAttempts,
  backoff: task.backoff === undefined ? null : JSON.stringify(task.backoff),
  payload: task.payload,
  payloadBytes: Buffer.byteLength(task.payload),
  traceparent: task.traceparent ?? null,
  restartedFrom: null,
  deadLetter: null,
  schedule: null,
  priority,
  limitKey,
  tags: storedTags(task.tags),
  isParked,
});

/** A new task from the inserted values, without a read. */
const toEnqueuedResponse = (
  id: string,
  task: NewTask,
  { scheduledAtMs, eligibleAtMs, enqueuedAtMs }: Placement,
  queue: QueueRecord,
): EnqueuedTask => ({
  id,
  queue: queue.name,
  threadId: task.threadId ?? null,
  type: task.type ?? null,
  state: 'ENQUEUED',
  phase: phaseOf({ isQueuePaused: queue.isPaused, eligibleAtMs, attempt: 0, nowMs: enqueuedAtMs }),
  attempt: 0,
  maxAttempts: task.maxAttempts ?? queue.configuration.maxAttempts,
  priority: task.priority ?? defaultPriority,
  limitKey: task.limitKey ?? undefined,
  tags: task.tags?.length === 0 ? undefined : task.tags,
  scheduledAt: isoTime(scheduledAtMs),
  enqueuedAt: isoTime(enqueuedAtMs),
  payload: new RawJson(task.payload),
});

/** The first tasks of repeated keys in their present state; those that were deleted or moved away are missing. */
const readRepeated = async (
  sql: Sql,
  queueName: string,
  ids: readonly string[],
): Promise<Map<string, EnqueuedTask>> => {
  const responses = new Map<string, EnqueuedTask>();
  for (const id of new Set(ids)) {
    const whole = await readWholeTask(sql, id);
    if (whole?.task.queue !== queueName) continue;
    responses.set(id, { ...toTaskResponse(whole.task, whole.texts), deduplicated: true });
  }
  return responses;
};

const recordEnqueued = (
  sql: Sql,
  { tasks, audit }: EnqueueCall,
  responses: readonly EnqueuedTask[],
  { name }: QueueRecord,
): void => {
  if (!audit.isAudited) return;
  const changed = responses.filter(
    ({ deduplicated }, index) => deduplicated !== true || isReplacing(at(tasks, index)),
  );
  recordAuditOfTasks(sql, audit, { ids: [...new Set(idsOf(changed))], queues: [name] });
};
