import { isBlocked } from '../../database/database-error.js';
import { mayBeOneCallersFault } from '../../database/database.js';
import { stallMs } from '../../database/stall-watch.js';
import type { TransactionPurpose } from '../../telemetry/transaction-kinds.js';
import { CallsRefused, QueueSeparated } from './batch-errors.js';
import { KeyedCallBatchers, taskBatches } from './call-batcher.js';
import type { TaskTransactions } from './task-transactions.js';
import type { TroubledQueues } from './troubled-queues.js';

/**
 * Whose transactions a call may share: those of all queues, of the queues that this replica has not read yet, or of its
 * own queue alone. Most unread queues of a flood do not exist, and the calls of known queues should not run again for them.
 */
export type Company = 'all' | 'unread' | 'own';

export interface QueueBatcherOptions<Call> {
  readonly queueOf: (call: Call) => string;
  /** The calls of a queue that share its own transactions have the same key. The default is the queue. */
  readonly keyOf?: (call: Call) => string;
  readonly sizeOf: (call: Call) => number;
  readonly bytesOf: (call: Call) => number;
  readonly companyOf: (call: Call) => Company;
  /** Such a call goes on while its queue is blocked. Its key must differ from those of the other calls. */
  readonly skipsLocks?: (call: Call) => boolean;
}

/** How the transaction of a batch waits for locks. */
export type Patience = Required<Pick<TransactionPurpose, 'isWatched'>>;

/** While the open calls of a queue weigh more, further calls get transactions of their own. A task weighs 1. */
export const maxSharedWeight = 100;
export const bytesPerWeight = 2_048;
/** The queues of a failed transaction stay apart for this time, in which the queue that caused it shows itself. */
const sortingOutMs = 1_000;
/** A queue with many small calls stays apart for this time, or its calls would be divided among twice the transactions. */
const crowdedMs = 500;
/** The tasks in the transactions of one queue on a replica (L8). */
const maxSizeAtOnce = taskBatches.batchSize * taskBatches.largeBatchesAtOnce;

interface Entry<Call> {
  readonly call: Call;
  readonly queueName: string;
  readonly weight: number;
  /** A call that runs again moves down this list, and never back, so it ends. */
  stage: 'new' | 'apart' | 'blocked';
}

type Outcome<Result> = { readonly result: Result } | { readonly error: unknown } | 'again';
type Outcomes<Call, Result> = Map<Entry<Call>, Outcome<Result>>;

/** A watched transaction gives up a wait for a lock. That of a blocked queue waits, on a limited number of connections. */
type Way = 'watched' | 'unwatched' | 'blocked';

/** The calls of a queue that have no response yet. */
interface OpenCalls {
  weight: number;
  readonly shared: Set<Promise<unknown>>;
}

/** The key of a batcher is a {@link Company}. That of a queue's own batcher goes on with the key of its calls. */
const isShared = (key: string): boolean => !key.startsWith('own');

/**
 * Merges the calls of all queues into shared transactions, and keeps apart each queue that would hold up the others: by
 * large calls, by refused calls, or by a wait for a lock (ADR 52).
 */
export class QueueBatcher<Call extends object, Result> {
  private readonly batchers: KeyedCallBatchers<Entry<Call>, Outcome<Result>>;
  private readonly openByQueue = new Map<string, OpenCalls>();

  /** `work` runs one transaction, and returns the result of each call by position. */
  constructor(
    private readonly transactions: Pick<TaskTransactions, 'troubled' | 'spansQueues'>,
    private readonly work: (calls: readonly Call[], patience: Patience) => Promise<readonly Result[]>,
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
    if (weight <= maxSharedWeight && open.weight > maxSharedWeight)
      this.troubled.setApart(entry.queueName, crowdedMs);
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
    const { companyOf, keyOf } = this.options;
    const mayShare =
      stage === 'new' && open.weight <= maxSharedWeight && !this.transactions.troubled.isApart(queueName);
    const company = mayShare ? companyOf(call) : 'own';
    if (company === 'own') return await this.batchers.submit(`own ${keyOf?.(call) ?? queueName}`, entry);
    const outcome = this.batchers.submit(company, entry);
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
      // A queue may have been set apart since its call arrived.
      const entries = batch.filter(
        (entry) => !outcomes.has(entry) && (!isShared(key) || this.staysIn(entry)),
      );
      if (entries.length === 0) return batch.map((entry) => outcomes.get(entry) ?? 'again');
      const way = this.wayOf(key, entries);
      try {
        const results = await this.runTogether(key, entries, way);
        for (const [index, entry] of entries.entries())
          outcomes.set(entry, { result: required(results[index]) });
      } catch (error) {
        if (error instanceof CallsRefused) this.refuse(entries, error, outcomes);
        else if (error instanceof QueueSeparated && isShared(key)) this.troubled.setApart(error.queueName);
        else for (const entry of entries) outcomes.set(entry, this.outcomeAfter(error, way, entry, entries));
      }
    }
  }

  private staysIn(entry: Entry<Call>): boolean {
    if (this.troubled.isApart(entry.queueName)) entry.stage = 'apart';
    return entry.stage === 'new';
  }

  private wayOf(key: string, entries: readonly Entry<Call>[]): Way {
    const watched = this.transactions.spansQueues ? 'watched' : 'unwatched';
    if (isShared(key)) return watched;
    const { skipsLocks } = this.options;
    const isBlockedCall = ({ stage, queueName, call }: Entry<Call>): boolean =>
      stage === 'blocked' || (this.troubled.isBlocked(queueName) && skipsLocks?.(call) !== true);
    if (entries.some(isBlockedCall)) return 'blocked';
    // A statement of a large batch may well run for long.
    return entries.reduce((sum, { weight }) => sum + weight, 0) > maxSharedWeight ? 'unwatched' : watched;
  }

  private async runTogether(
    key: string,
    entries: readonly Entry<Call>[],
    way: Way,
  ): Promise<readonly Result[]> {
    const calls = entries.map(({ call }) => call);
    const { queueName } = required(entries[0]);
    const open = required(this.openByQueue.get(queueName));
    if (!isShared(key) && open.weight > maxSizeAtOnce) await Promise.allSettled(open.shared);
    if (way !== 'blocked') return await this.work(calls, { isWatched: way === 'watched' });
    return await this.troubled.connections.use(queueName, async () => {
      const stillBlocked = setInterval(() => this.troubled.noteBlocked(queueName), 2 * stallMs);
      try {
        return await this.work(calls, { isWatched: false });
      } finally {
        clearInterval(stillBlocked);
      }
    });
  }

  /** A refusal costs the other calls a rollback, so further calls of its queue run apart. */
  private refuse(
    entries: readonly Entry<Call>[],
    refused: CallsRefused,
    outcomes: Outcomes<Call, Result>,
  ): void {
    for (const entry of entries) {
      const error = refused.errorOf(entry.call);
      if (error === undefined) continue;
      outcomes.set(entry, { error });
      if (error.code !== 'queue_not_found') this.troubled.setApart(entry.queueName);
    }
  }

  /** Throws the error where the calls are of one queue, and so have to run one by one. */
  private outcomeAfter(
    error: unknown,
    way: Way,
    entry: Entry<Call>,
    entries: readonly Entry<Call>[],
  ): Outcome<Result> {
    if (!mayBeOneCallersFault(error)) return { error };
    if (entries.some(({ queueName }) => queueName !== entry.queueName)) {
      this.troubled.setApart(entry.queueName, sortingOutMs);
      entry.stage = 'apart';
      return 'again';
    }
    if (!isBlocked(error)) throw error;
    this.troubled.noteBlocked(entry.queueName);
    if (way !== 'watched') throw error;
    entry.stage = 'blocked';
    return 'again';
  }

  private get troubled(): TroubledQueues {
    return this.transactions.troubled;
  }
}

const required = <Value>(value: Value | undefined): Value => {
  if (value === undefined) throw new Error('A call of the batch is missing.');
  return value;
};
