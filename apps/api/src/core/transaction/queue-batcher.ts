import { isBlocked } from '../../database/database-error.js';
import { mayBeOneCallersFault } from '../../database/database.js';
import { stallMs } from '../../database/stall-watch.js';
import type { TransactionPurpose } from '../../telemetry/transaction-kinds.js';
import { CallsRefused, QueueSeparated } from './batch-errors.js';
import { KeyedCallBatchers, taskBatches } from './call-batcher.js';
import type { TaskTransactions } from './task-transactions.js';
import type { SeparatedQueues } from './separated-queues.js';

/**
 * With whose calls a call may share a transaction. Queues that this replica has not read yet have a batcher of their own:
 * in a flood of calls, most such queues do not exist, and each refusal would roll back the calls of known queues.
 */
export type Sharing = 'all-queues' | 'unknown-queues' | 'own-queue';

export interface QueueBatcherOptions<Call> {
  readonly queueOf: (call: Call) => string;
  /** The calls of a queue that share its own transactions have the same key. The default is the queue. */
  readonly keyOf?: (call: Call) => string;
  readonly sizeOf: (call: Call) => number;
  readonly bytesOf: (call: Call) => number;
  readonly sharingOf: (call: Call) => Sharing;
  /** Such a call goes on while its queue is blocked. Its key must differ from those of the other calls. */
  readonly skipsLocks?: (call: Call) => boolean;
}

/** Whether the transaction of a batch is interrupted when it waits for a lock. */
export type LockWatch = Required<Pick<TransactionPurpose, 'isWatched'>>;

/** While the open calls of a queue weigh more, further calls get transactions of their own. A task weighs 1. */
export const maxSharedWeight = 100;
export const bytesPerWeight = 2_048;
/** The queues of a failed transaction are separated for this time, in which the queue that caused the failure fails alone. */
const afterFailureMs = 1_000;
/** A queue with many small calls is separated for this time, or its calls would be divided among twice the transactions. */
const whenBusyMs = 500;
/** The tasks in the transactions of one queue on a replica (L8). */
const maxSizeAtOnce = taskBatches.batchSize * taskBatches.largeBatchesAtOnce;

interface Entry<Call> {
  readonly call: Call;
  readonly queueName: string;
  readonly weight: number;
  /** A call that runs again moves down this list, and never back, so it ends. */
  stage: 'new' | 'separated' | 'blocked';
}

type Outcome<Result> = { readonly result: Result } | { readonly error: unknown } | 'again';
type Outcomes<Call, Result> = Map<Entry<Call>, Outcome<Result>>;

/** A watched transaction gives up a wait for a lock. That of a blocked queue waits, on a limited number of connections. */
type LockWait = 'watched' | 'unwatched' | 'blocked';

/** The calls of a queue that have no response yet. */
interface OpenCalls {
  weight: number;
  readonly shared: Set<Promise<unknown>>;
}

/** The key of a batcher is a {@link Sharing}. That of a queue's own batcher goes on with the key of its calls. */
const isShared = (key: string): boolean => !key.startsWith('own');

/**
 * Merges the calls of all queues into shared transactions, and separates each queue that would hold up the others: by
 * large calls, by refused calls, or by a wait for a lock (ADR 52).
 */
export class QueueBatcher<Call extends object, Result> {
  private readonly batchers: KeyedCallBatchers<Entry<Call>, Outcome<Result>>;
  private readonly openByQueue = new Map<string, OpenCalls>();

  /** `work` runs one transaction, and returns the result of each call by position. */
  constructor(
    private readonly transactions: Pick<TaskTransactions, 'separated' | 'spansQueues'>,
    private readonly work: (calls: readonly Call[], watch: LockWatch) => Promise<readonly Result[]>,
    private readonly options: QueueBatcherOptions<Call>,
  ) {
    this.batchers = new KeyedCallBatchers((key, entries) => this.run(key, entries), {
      ...taskBatches,
      sizeOf: ({ call }) => options.sizeOf(call),
    });
  }

  /** Adds a call; resolves with its result. */
  async submit(call: Call): Promise<Result> {
    const { queueOf, sizeOf, bytesOf } = this.options;
    const weight = Math.max(1, sizeOf(call)) + Math.floor(bytesOf(call) / bytesPerWeight);
    const entry: Entry<Call> = { call, queueName: queueOf(call), weight, stage: 'new' };
    const open = this.openByQueue.get(entry.queueName) ?? { weight: 0, shared: new Set() };
    this.openByQueue.set(entry.queueName, open);
    open.weight += weight;
    // A large call runs separately by its own weight, and says nothing about the next calls of its queue.
    if (weight <= maxSharedWeight && open.weight > maxSharedWeight)
      this.separated.add(entry.queueName, whenBusyMs);
    try {
      for (;;) {
        const outcome = await this.outcomeOf(entry, open);
        if (outcome === 'again') continue;
        if ('error' in outcome) throw outcome.error;
        return outcome.result;
      }
    } finally {
      open.weight -= weight;
      if (open.weight === 0) this.openByQueue.delete(entry.queueName);
    }
  }

  private async outcomeOf(entry: Entry<Call>, open: OpenCalls): Promise<Outcome<Result>> {
    const { call, queueName, stage } = entry;
    const { sharingOf, keyOf } = this.options;
    const mayShare =
      stage === 'new' && open.weight <= maxSharedWeight && !this.transactions.separated.has(queueName);
    const sharing = mayShare ? sharingOf(call) : 'own-queue';
    if (sharing === 'own-queue')
      return await this.batchers.submit(`own ${keyOf?.(call) ?? queueName}`, entry);
    const outcome = this.batchers.submit(sharing, entry);
    open.shared.add(outcome);
    try {
      return await outcome;
    } finally {
      open.shared.delete(outcome);
    }
  }

  private async run(key: string, batch: readonly Entry<Call>[]): Promise<Outcome<Result>[]> {
    const outcomes: Outcomes<Call, Result> = new Map();
    for (;;) {
      // A queue may have been separated since its call arrived.
      const entries = batch.filter(
        (entry) => !outcomes.has(entry) && (!isShared(key) || this.staysShared(entry)),
      );
      if (entries.length === 0) return batch.map((entry) => outcomes.get(entry) ?? 'again');
      const wait = this.lockWaitOf(key, entries);
      try {
        const results = await this.runTogether(key, entries, wait);
        for (const [index, entry] of entries.entries())
          outcomes.set(entry, { result: required(results[index]) });
      } catch (error) {
        if (error instanceof CallsRefused) this.refuse(entries, error, outcomes);
        else if (error instanceof QueueSeparated && isShared(key)) this.separated.add(error.queueName);
        else for (const entry of entries) outcomes.set(entry, this.outcomeAfter(error, wait, entry, entries));
      }
    }
  }

  private staysShared(entry: Entry<Call>): boolean {
    if (this.separated.has(entry.queueName)) entry.stage = 'separated';
    return entry.stage === 'new';
  }

  private lockWaitOf(key: string, entries: readonly Entry<Call>[]): LockWait {
    const watched = this.transactions.spansQueues ? 'watched' : 'unwatched';
    if (isShared(key)) return watched;
    const { skipsLocks } = this.options;
    const isBlockedCall = ({ stage, queueName, call }: Entry<Call>): boolean =>
      stage === 'blocked' || (this.separated.isBlocked(queueName) && skipsLocks?.(call) !== true);
    if (entries.some(isBlockedCall)) return 'blocked';
    // A statement of a large batch may well run for long.
    return entries.reduce((sum, { weight }) => sum + weight, 0) > maxSharedWeight ? 'unwatched' : watched;
  }

  private async runTogether(
    key: string,
    entries: readonly Entry<Call>[],
    wait: LockWait,
  ): Promise<readonly Result[]> {
    const calls = entries.map(({ call }) => call);
    const { queueName } = required(entries[0]);
    const open = required(this.openByQueue.get(queueName));
    // The queue's calls in shared transactions count too, or a full queue could exceed its limit by more (L8).
    if (!isShared(key) && open.weight > maxSizeAtOnce) await Promise.allSettled(open.shared);
    if (wait !== 'blocked') return await this.work(calls, { isWatched: wait === 'watched' });
    return await this.separated.connections.use(queueName, async () => {
      // The mark would otherwise expire during a long wait, and the next call would stall a shared transaction again.
      const stillBlocked = setInterval(() => this.separated.noteBlocked(queueName), 2 * stallMs);
      try {
        return await this.work(calls, { isWatched: false });
      } finally {
        clearInterval(stillBlocked);
      }
    });
  }

  /** A refusal costs the other calls a rollback, so further calls of its queue run separately. */
  private refuse(
    entries: readonly Entry<Call>[],
    refused: CallsRefused,
    outcomes: Outcomes<Call, Result>,
  ): void {
    for (const entry of entries) {
      const error = refused.errorOf(entry.call);
      if (error === undefined) continue;
      outcomes.set(entry, { error });
      if (error.code !== 'queue_not_found') this.separated.add(entry.queueName);
    }
  }

  /** Throws the error where the calls are of one queue, and so have to run one by one. */
  private outcomeAfter(
    error: unknown,
    wait: LockWait,
    entry: Entry<Call>,
    entries: readonly Entry<Call>[],
  ): Outcome<Result> {
    // If the database is down, or the commit may have taken effect, no call may run again.
    if (!mayBeOneCallersFault(error)) return { error };
    // The error does not say which queue caused it, so each queue tries alone.
    if (entries.some(({ queueName }) => queueName !== entry.queueName)) {
      this.separated.add(entry.queueName, afterFailureMs);
      entry.stage = 'separated';
      return 'again';
    }
    if (!isBlocked(error)) throw error;
    this.separated.noteBlocked(entry.queueName);
    if (wait !== 'watched') throw error;
    // The watch has cut the wait short. The call now waits for the lock, where that holds up no other queue.
    entry.stage = 'blocked';
    return 'again';
  }

  private get separated(): SeparatedQueues {
    return this.transactions.separated;
  }
}

const required = <Value>(value: Value | undefined): Value => {
  if (value === undefined) throw new Error('A call of the batch is missing.');
  return value;
};
