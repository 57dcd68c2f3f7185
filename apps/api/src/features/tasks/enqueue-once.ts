import type { EnqueuedTask } from '@spool/contracts';
import type { DirectClaims } from '../../core/claim/direct-claims.js';
import type { TaskTransaction } from '../../core/transaction/task-transactions.js';
import { firstOfEachKey, LockedKeys } from '../../http/idempotency.js';
import { RawJson } from '../../http/json.js';
import { idsOf } from '../../shared/collections.js';
import { withLastReplacements } from '../../core/change/deduplication.js';
import type { EnqueueCall } from './enqueue-call.js';
import { at, enqueueIn, readRepeated, type RepeatedTasks, responsesOf } from './enqueue.js';
import { spellingsOf, withSpellings } from './number-spellings.js';

/**
 * A reused `Idempotency-Key` is an outcome and not an error, so the other calls of the transaction need not run again.
 */
export type EnqueueOutcome = EnqueuedTask[] | 'key-reused';

/**
 * An `Idempotency-Key` that was assumed to be new already has a result. The transaction is rolled back, and must run
 * again without that assumption.
 */
export class KeyRepeated extends Error {
  override readonly name = 'KeyRepeated';
}

export interface EnqueueOptions {
  readonly direct?: DirectClaims;
  /**
   * Locks the queues and threads in the same round trip as the keys, and throws {@link KeyRepeated} if a key is not
   * new. A repeated call then waits for locks that it does not need, so only a transaction whose lock waits are
   * interrupted may set this.
   */
  readonly assumesNewKeys?: boolean;
}

/** Enqueues calls of which some have an `Idempotency-Key`. A repetition gets the response of its first call. */
export const enqueueOnce = async (
  transaction: TaskTransaction,
  calls: readonly EnqueueCall[],
  { direct, assumesNewKeys = false }: EnqueueOptions = {},
): Promise<EnqueueOutcome[]> => {
  const locking = LockedKeys.lock(
    transaction.sql,
    calls.flatMap(({ idempotency }) => idempotency ?? []),
  );
  const firstCalls = assumesNewKeys ? firstOfEachKey(calls) : (await locking).firstOf(calls);
  const requireFirst = async (): Promise<void> => {
    if ((await locking).firstOf(calls).length < firstCalls.length) throw new KeyRepeated();
  };
  // If all calls are repetitions, no queue is locked, so they get their responses even after the queue's deletion.
  const firsts =
    firstCalls.length === 0
      ? new Map<EnqueueCall, EnqueuedTask[]>()
      : await responsesOf(await enqueueIn(transaction, firstCalls, direct, requireFirst));
  const keys = await locking;
  for (const [call, tasks] of firsts)
    if (call.idempotency !== null) firsts.set(call, tasks.map(withPayloadLast));
  keys.store(
    [...firsts].flatMap(([{ idempotency }, tasks]) =>
      idempotency === null ? [] : [[idempotency, tasks.map(withoutTexts)] as const],
    ),
  );
  const stored = new Map<EnqueueCall, EnqueuedTask[]>();
  for (const call of calls) {
    const text = call.idempotency === null || firsts.has(call) ? null : keys.resultOf(call.idempotency);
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
 * A repeated response gets its payload as the last property. The first response does too, so that both have the same
 * text.
 */
const withPayloadLast = (task: EnqueuedTask): EnqueuedTask => {
  if (task.deduplicated === true) return task;
  const { payload, ...others } = task;
  return Object.assign(others, { payload });
};

/**
 * Payloads are not stored with the key: a repetition has the same ones, except for the spelling of numbers. All other
 * properties must be stored, because replicas of 0.4.0 return them as they are.
 */
const withoutTexts = (task: EnqueuedTask): EnqueuedTask => {
  if (task.deduplicated === true) return { id: task.id, deduplicated: true };
  const spellings = task.payload instanceof RawJson ? spellingsOf(task.payload.text) : null;
  return { ...task, payload: spellings ?? undefined };
};

const withTexts = (
  stored: readonly EnqueuedTask[],
  call: EnqueueCall,
  repeated: RepeatedTasks,
): EnqueuedTask[] => {
  const tasks = withLastReplacements(call.tasks);
  return stored.map((task, index) =>
    task.deduplicated === true
      ? repeated(call.queueName, task.id)
      : { ...task, payload: new RawJson(withSpellings(at(tasks, index).payload, task.payload)) },
  );
};
