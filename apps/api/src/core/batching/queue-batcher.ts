import { isBlocked } from '../../database/database-error.js';
import { mayBeOneCallersFault } from '../../database/database.js';
import { times } from '../../shared/timers.js';
import type { TransactionPurpose } from '../../telemetry/transaction-kinds.js';
import { CallsRefused, QueueSeparated } from './batch-errors.js';
import { KeyedCallBatchers, taskBatches } from './call-batcher.js';
import { Marks } from '../../shared/marks.js';
import type { SeparatedQueues, Separation } from './separated-queues.js';

/**
 * Which calls may share a transaction with a given call:
 * - `all-queues`: calls for any known queue.
 * - `unknown-queues`: calls for queues that this replica has not read yet. In a flood of such calls most of the queues
 *   do not exist, and each refusal rolls back the transaction, so they are kept apart from known queues.
 * - `own-queue`: only calls for the same queue.
 */
export type Sharing = 'all-queues' | 'unknown-queues' | 'own-queue';

export interface QueueBatcherOptions<Call> {
  readonly queueOf: (call: Call) => string;
  /** In a queue's separate transactions, only calls with the same key are merged. Defaults to the queue name. */
  readonly keyOf?: (call: Call) => string;
  /** The most tasks that a call can handle. This bounds the size of a transaction. */
  readonly sizeOf: (call: Call) => number;
  /**
   * How many tasks a call will probably handle, which decides whether it is small enough to share a transaction.
   * Defaults to `sizeOf`.
   */
  readonly expectedSizeOf?: (call: Call) => number;
  readonly bytesOf: (call: Call) => number;
  readonly sharingOf: (call: Call) => Sharing;
  /**
   * Whether a call never waits for a locked thread, and so can run while its queue is blocked. `keyOf` must give such
   * calls a different key from the calls that do wait.
   */
  readonly skipsLocks?: (call: Call) => boolean;
}

/** Whether the transaction of a batch is interrupted when it waits for a lock. */
export type LockWatch = Required<Pick<TransactionPurpose, 'isWatched'>>;

/**
 * A queue gets its own transactions while the total weight of its unanswered calls exceeds this. Each task adds 1 to
 * the weight, as does every `bytesPerWeight` bytes of data.
 */
export const maxSharedWeight = 100;
export const bytesPerWeight = 2_048;
/** After a shared transaction fails, each of its queues runs alone for this time, so only the faulty queue fails. */
const afterFailureMs = 1_000;
/**
 * How long a queue gets its own transactions after many small calls have together exceeded `maxSharedWeight`. Otherwise
 * its calls would be split between shared and separate transactions, doubling their number.
 */
const whenBusyMs = 500;
/** The most tasks that the transactions of one queue handle at once on a replica (L8). */
const maxSizeAtOnce = taskBatches.batchSize * taskBatches.largeBatchesAtOnce;

interface Entry<Call> {
  readonly call: Call;
  readonly queueName: string;
  readonly weight: number;
}

/**
 * The result of a call in a batch. `apart` means that the call must be retried in a transaction for its queue alone.
 */
type Outcome<Result> = { readonly result: Result } | { readonly error: unknown } | 'apart';

/** The calls of a queue that have no response yet. */
interface OpenCalls {
  weight: number;
  readonly shared: Set<Promise<unknown>>;
}

/**
 * Merges the calls of all queues into shared transactions (ADR 52). A queue that would hold up the others is separated,
 * which means that it gets transactions of its own. The reasons are large calls, refused calls and waits for a lock. A
 * call can move from a shared transaction to a separate one, but never back, so it cannot loop.
 */
export class QueueBatcher<Call extends object, Result> {
  private readonly shared: KeyedCallBatchers<Entry<Call>, Outcome<Result>>;
  private readonly own: KeyedCallBatchers<Entry<Call>, Outcome<Result>>;
  private readonly openByQueue = new Map<string, OpenCalls>();
  /**
   * The queues whose calls have just waited for a lock. Each batcher keeps its own set, because enqueues and the calls
   * of workers lock different rows.
   */
  private readonly blocked = new Marks();

  /** `work` runs one transaction, and returns the result of each call by position. */
  constructor(
    private readonly transactions: Separation,
    private readonly work: (calls: readonly Call[], watch: LockWatch) => Promise<readonly Result[]>,
    private readonly options: QueueBatcherOptions<Call>,
  ) {
    const batches = { ...taskBatches, sizeOf: ({ call }: Entry<Call>) => options.sizeOf(call) };
    this.shared = new KeyedCallBatchers(
      (_key, batch) => this.run(batch, (some) => this.runShared(some)),
      batches,
    );
    this.own = new KeyedCallBatchers((_key, batch) => this.run(batch, (some) => this.runOwn(some)), batches);
  }

  /** Adds a call; resolves with its result. */
  async submit(call: Call): Promise<Result> {
    const { queueOf, keyOf, sizeOf, expectedSizeOf = sizeOf, bytesOf, sharingOf } = this.options;
    const weight = Math.max(1, expectedSizeOf(call)) + Math.floor(bytesOf(call) / bytesPerWeight);
    const queueName = queueOf(call);
    const entry = { call, queueName, weight };
    const open = this.openByQueue.get(queueName) ?? { weight: 0, shared: new Set() };
    this.openByQueue.set(queueName, open);
    open.weight += weight;
    // If small calls have piled up, separate the queue for a while. A single large call does not trigger this: it runs
    // separately anyway, and says nothing about the calls that follow.
    if (weight <= maxSharedWeight && open.weight > maxSharedWeight) this.separated.add(queueName, whenBusyMs);
    try {
      const sharing = open.weight > maxSharedWeight || this.isApart(entry) ? 'own-queue' : sharingOf(call);
      let outcome: Outcome<Result> = 'apart';
      if (sharing !== 'own-queue') {
        const submitted = this.shared.submit(sharing, entry);
        open.shared.add(submitted);
        outcome = await submitted.finally(() => open.shared.delete(submitted));
      }
      if (outcome === 'apart') outcome = await this.own.submit(keyOf?.(call) ?? queueName, entry);
      if (outcome === 'apart') throw new Error('A call left the transaction of its own queue.');
      if ('error' in outcome) throw outcome.error;
      return outcome.result;
    } finally {
      open.weight -= weight;
      if (open.weight === 0) this.openByQueue.delete(queueName);
    }
  }

  private isApart({ queueName }: Entry<Call>): boolean {
    return this.separated.has(queueName) || this.blocked.has(queueName);
  }

  /**
   * Runs a batch, and retries it without any calls that were refused. Other errors that a single call may have caused
   * are rethrown, so that the batcher retries the calls one by one.
   */
  private async run(
    batch: readonly Entry<Call>[],
    runTogether: (entries: readonly Entry<Call>[]) => Promise<ReadonlyMap<Entry<Call>, Result>>,
  ): Promise<Outcome<Result>[]> {
    const errors = new Map<Entry<Call>, unknown>();
    let results: ReadonlyMap<Entry<Call>, Result> = new Map();
    for (let left = batch; left.length > 0; left = left.filter((entry) => !errors.has(entry))) {
      try {
        results = await runTogether(left);
        break;
      } catch (error) {
        if (error instanceof CallsRefused) this.refuse(left, error, errors);
        else if (mayBeOneCallersFault(error)) throw error;
        // If the database is down, or the commit may have taken effect, no call may run again.
        else for (const entry of left) errors.set(entry, error);
      }
    }
    return batch.map((entry) => {
      if (errors.has(entry)) return { error: errors.get(entry) };
      return results.has(entry) ? { result: required(results.get(entry)) } : 'apart';
    });
  }

  /** Runs a shared transaction. The result omits the calls whose queues are separated before or during the run. */
  private async runShared(batch: readonly Entry<Call>[]): Promise<ReadonlyMap<Entry<Call>, Result>> {
    const entries = batch.filter((entry) => !this.isApart(entry));
    const queueNames = new Set(entries.map(({ queueName }) => queueName));
    const isWatched = this.transactions.spansQueues;
    try {
      return entries.length === 0 ? new Map() : await this.resultsOf(entries, isWatched);
    } catch (error) {
      if (error instanceof QueueSeparated) this.separated.add(error.queueName);
      else if (error instanceof CallsRefused || !mayBeOneCallersFault(error)) throw error;
      // The error does not say which queue caused it, so each queue tries alone.
      else if (queueNames.size > 1) for (const name of queueNames) this.separated.add(name, afterFailureMs);
      else if (!this.noteIfBlocked(required(entries[0]), error) || !isWatched) throw error;
      return await this.runShared(entries);
    }
  }

  /**
   * Runs one queue's calls in their own transaction. If that is interrupted while waiting for a lock, it is retried
   * through `BlockedConnections`, where it is allowed to wait.
   */
  private async runOwn(entries: readonly Entry<Call>[]): Promise<ReadonlyMap<Entry<Call>, Result>> {
    const first = required(entries[0]);
    const open = required(this.openByQueue.get(first.queueName));
    // With this many tasks pending, let the queue's shared transactions finish first. Otherwise concurrent enqueues
    // could exceed the queue's `maxLive` by more than L8 allows.
    if (open.weight > maxSizeAtOnce) await Promise.allSettled(open.shared);
    if (!this.blocked.has(first.queueName) || this.options.skipsLocks?.(first.call) === true) {
      // Only small batches are interrupted when they seem blocked. A large batch can be slow without waiting for a
      // lock.
      const isSmall = entries.reduce((sum, { weight }) => sum + weight, 0) <= maxSharedWeight;
      const isWatched = isSmall && this.transactions.spansQueues;
      try {
        return await this.resultsOf(entries, isWatched);
      } catch (error) {
        if (!this.noteIfBlocked(first, error) || !isWatched) throw error;
      }
    }
    return await this.separated.connections.use(first.queueName, async () => {
      // Keep the queue in `blocked` during a long wait, or its next call would stall a shared transaction again.
      const stillBlocked = setInterval(
        () => this.blocked.add(first.queueName, times.separatedMs),
        2 * times.stallMs,
      );
      return await this.resultsOf(entries, false).finally(() => clearInterval(stillBlocked));
    });
  }

  private async resultsOf(
    entries: readonly Entry<Call>[],
    isWatched: boolean,
  ): Promise<Map<Entry<Call>, Result>> {
    const results = await this.work(
      entries.map(({ call }) => call),
      { isWatched },
    );
    return new Map(entries.map((entry, index) => [entry, required(results[index])]));
  }

  private noteIfBlocked({ queueName }: Entry<Call>, error: unknown): boolean {
    if (isBlocked(error)) this.blocked.add(queueName, times.separatedMs);
    return isBlocked(error);
  }

  /**
   * Records the refused calls' errors. A refusal rolls back the other calls too, so the refused call's queue gets its
   * own transactions for a while, if that queue exists.
   */
  private refuse(
    entries: readonly Entry<Call>[],
    refused: CallsRefused,
    errors: Map<Entry<Call>, unknown>,
  ): void {
    for (const entry of entries) {
      const error = refused.errorOf(entry.call);
      if (error === undefined) continue;
      errors.set(entry, error);
      if (error.code !== 'queue_not_found') this.separated.add(entry.queueName);
    }
  }

  private get separated(): SeparatedQueues {
    return this.transactions.separated;
  }
}

const required = <Value>(value: Value | undefined): Value => {
  if (value === undefined) throw new Error('A call of the batch is missing.');
  return value;
};
