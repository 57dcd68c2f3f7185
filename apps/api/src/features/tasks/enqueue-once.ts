import type { EnqueuedTask, NewTask } from '@spool/contracts';
import type { DirectClaims } from '../../core/long-poll/direct-claims.js';
import type { TaskTransaction } from '../../core/transaction/task-transactions.js';
import { firstOfEachKey, LockedKeys } from '../../http/idempotency.js';
import { RawJson } from '../../http/json.js';
import { idsOf } from '../../shared/collections.js';
import { isReplacing } from '../../core/change/deduplication.js';
import type { EnqueueCall } from './enqueue-call.js';
import { asDuplicate, at, enqueueIn, readRepeated, type RepeatedTasks, responsesOf } from './enqueue.js';
import { spellingsOf, withSpellings } from './number-spellings.js';

/**
 * The enqueued tasks, or `key-reused` if the call's `Idempotency-Key` was already used for a different request. That
 * case is returned instead of thrown, so that it does not roll back the other calls in the transaction.
 */
export type EnqueueOutcome = EnqueuedTask[] | 'key-reused';

/**
 * Thrown if an `Idempotency-Key` that was assumed to be new already has a result. The transaction is rolled back, and
 * must be retried without that assumption.
 */
export class KeyRepeated extends Error {
  override readonly name = 'KeyRepeated';
}

export interface EnqueueOptions {
  readonly direct?: DirectClaims;
  /**
   * Saves a round trip by locking queues and threads before it is known whether the idempotency keys are new. If a key
   * is not new, the enqueue throws {@link KeyRepeated}. Set this only if the transaction's lock waits can be
   * interrupted, because it makes a repeated call wait for locks that it does not need.
   */
  readonly assumesNewKeys?: boolean;
}

/** Enqueues a batch of calls, some with an `Idempotency-Key`. A repeated call gets the original call's response. */
export const enqueueOnce = async (
  transaction: TaskTransaction,
  calls: readonly EnqueueCall[],
  { direct, assumesNewKeys = false }: EnqueueOptions = {},
): Promise<EnqueueOutcome[]> => {
  const locking = LockedKeys.lock(
    transaction.sql,
    calls.flatMap(({ audit }) => audit.idempotency ?? []),
  );
  const firstCalls = assumesNewKeys ? firstOfEachKey(calls) : (await locking).firstOf(calls);
  const requireFirst = async (): Promise<void> => {
    if ((await locking).firstOf(calls).length < firstCalls.length) throw new KeyRepeated();
  };
  // If every call is a repeat, no queue is locked, so the calls get their stored responses even if the queue is gone.
  const firsts =
    firstCalls.length === 0
      ? new Map<EnqueueCall, EnqueuedTask[]>()
      : await responsesOf(await enqueueIn(transaction, firstCalls, direct, requireFirst));
  const keys = await locking;
  for (const [call, tasks] of firsts)
    if (call.audit.idempotency !== undefined) firsts.set(call, tasks.map(withPayloadLast));
  keys.store(
    [...firsts].flatMap(
      ([
        {
          audit: { idempotency },
        },
        tasks,
      ]) => (idempotency === undefined ? [] : [[idempotency, tasks.map(withoutTexts)] as const]),
    ),
  );
  const stored = new Map<EnqueueCall, EnqueuedTask[]>();
  for (const call of calls) {
    const { idempotency } = call.audit;
    const text = idempotency === undefined || firsts.has(call) ? null : keys.resultOf(idempotency);
    if (text !== null) stored.set(call, JSON.parse(text) as EnqueuedTask[]);
  }
  const duplicates = [...stored.values()].flat().filter((task) => task.deduplicated === true);
  const repeated = await readRepeated(transaction.sql, idsOf(duplicates));
  return calls.map((call) => {
    const tasks = stored.get(call);
    return tasks === undefined ? (firsts.get(call) ?? 'key-reused') : withTexts(tasks, call, repeated);
  });
};

/**
 * Moves `payload` to the last property, where a replayed response has it. The original response and its replays then
 * have identical text.
 */
const withPayloadLast = (task: EnqueuedTask): EnqueuedTask => {
  if (task.deduplicated === true) return task;
  const { payload, ...others } = task;
  return Object.assign(others, { payload });
};

/**
 * Strips the payload from a response before it is stored under its idempotency key. A replay takes the payload from the
 * repeated request, so only the way its numbers were written is kept.
 */
const withoutTexts = (task: EnqueuedTask): EnqueuedTask => {
  if (task.deduplicated === true) return { id: task.id, deduplicated: true };
  const spellings = task.payload instanceof RawJson ? spellingsOf(task.payload.text) : null;
  return { ...task, payload: spellings ?? undefined };
};

/**
 * Maps the id of each task that a request has created to the payload with which it was stored. That is the payload of
 * the request's last replacement for it. A row of an outbox that the request repeats replaces nothing (D4).
 */
const storedPayloadsOf = (
  stored: readonly EnqueuedTask[],
  tasks: readonly NewTask[],
): Map<string, string> => {
  const payloads = new Map<string, string>();
  const outboxKeys = new Set<string | undefined>();
  for (const [index, { id, deduplicated }] of stored.entries()) {
    const task = at(tasks, index);
    const isSentAgain = task.outboxKey !== undefined && outboxKeys.has(task.outboxKey);
    outboxKeys.add(task.outboxKey);
    if (deduplicated !== true || (isReplacing(task) && !isSentAgain)) payloads.set(id, task.payload);
  }
  return payloads;
};

const withTexts = (
  stored: readonly EnqueuedTask[],
  call: EnqueueCall,
  repeated: RepeatedTasks,
): EnqueuedTask[] => {
  const payloads = storedPayloadsOf(stored, call.tasks);
  const fresh = new Map<string, { readonly task: EnqueuedTask; readonly payload: string }>();
  return stored.map((task) => {
    if (task.deduplicated === true) {
      const first = fresh.get(task.id);
      return first === undefined ? repeated(call.queueName, task.id) : asDuplicate(first.task, first.payload);
    }
    const payload = withSpellings(payloads.get(task.id) ?? 'null', task.payload);
    fresh.set(task.id, { task, payload });
    return { ...task, payload: new RawJson(payload) };
  });
};
