import { limits } from '@spool/contracts';
import { mayBeOneCallersFault } from '../../database/database.js';
import { countWithin } from '../../shared/collections.js';
import { currentTraces, inTraces, type TraceContext } from '../../telemetry/tracing.js';

/** How a batcher merges calls. */
interface CallBatcherOptions<Call> {
  /** The size of a call. A call larger than a batch is a batch of its own. */
  readonly sizeOf: (call: Call) => number;
  readonly batchSize: number;
  readonly batchesAtOnce: number;
  /**
   * The limit on concurrent batches once the pending calls fill a quarter of a batch. It replaces `batchesAtOnce` then,
   * because waiting to merge more calls would gain nothing.
   */
  readonly largeBatchesAtOnce: number;
  /** Whether a batch that failed with this error did nothing, so that its calls may run again one by one. */
  readonly mayRepeat: (error: unknown) => boolean;
}

/** The options for calls that change tasks. */
export const taskBatches = {
  batchSize: limits.batchItems,
  batchesAtOnce: 2,
  largeBatchesAtOnce: 4,
  mayRepeat: mayBeOneCallersFault,
} as const;

interface PendingCall<Call, Result> {
  readonly call: Call;
  readonly traces: readonly TraceContext[];
  readonly resolve: (result: Result) => void;
  readonly reject: (error: unknown) => void;
}

/** How long pending calls may wait for more calls to join them. The limit matters if a running batch is blocked. */
const maxGatherMs = 20;

/**
 * Merges concurrent calls into batches, in arrival order. If no batch is running, a call starts at once. Much of a
 * batch's cost is fixed, so an additional batch waits briefly until as many calls are pending as are running. If a
 * batch fails without any effect, its calls are retried one by one, so that only the faulty call gets the error.
 */
export class CallBatcher<Call, Result> {
  private readonly pending: PendingCall<Call, Result>[] = [];
  private running = 0;
  private runningCalls = 0;
  private pendingSize = 0;
  private isStarting = false;
  private timer: NodeJS.Timeout | undefined;

  /** `work` runs a batch, and returns one result per call, in the same order. */
  constructor(
    private readonly work: (calls: readonly Call[]) => Promise<readonly Result[]>,
    private readonly options: CallBatcherOptions<Call>,
    private readonly onIdle?: () => void,
  ) {}

  /** Whether no call is pending and no batch runs. */
  get isIdle(): boolean {
    return this.running === 0 && this.pending.length === 0;
  }

  /** Adds a call; resolves with its result. */
  submit(call: Call): Promise<Result> {
    return new Promise((resolve, reject) => {
      this.pending.push({ call, traces: currentTraces(), resolve, reject });
      this.pendingSize += this.options.sizeOf(call);
      this.startSoon();
    });
  }

  /** Starts a batch on the next tick, so that requests that arrived together can all join it. */
  private startSoon(): void {
    if (this.isStarting) return;
    this.isStarting = true;
    process.nextTick(() => {
      this.isStarting = false;
      this.start();
    });
  }

  private start(hasWaited = false): void {
    while (this.pending.length > 0 && this.running < this.mostAtOnce()) {
      if (!hasWaited && !this.isLarge && this.pending.length < this.runningCalls) {
        this.timer ??= setTimeout(() => this.stopGathering(), maxGatherMs);
        return;
      }
      clearTimeout(this.timer);
      this.timer = undefined;
      const batch = this.takeBatch();
      this.running += 1;
      this.runningCalls += batch.length;
      void this.run(batch).finally(() => {
        this.running -= 1;
        this.runningCalls -= batch.length;
        this.start();
        if (this.isIdle) this.onIdle?.();
      });
    }
  }

  private stopGathering(): void {
    this.timer = undefined;
    this.start(true);
  }

  private get isLarge(): boolean {
    return this.pendingSize >= this.options.batchSize / 4;
  }

  private mostAtOnce(): number {
    return this.isLarge ? this.options.largeBatchesAtOnce : this.options.batchesAtOnce;
  }

  private takeBatch(): PendingCall<Call, Result>[] {
    const { batchSize, sizeOf } = this.options;
    const count = countWithin(this.pending, batchSize, ({ call }) => sizeOf(call));
    const batch = this.pending.splice(0, count);
    for (const { call } of batch) this.pendingSize -= sizeOf(call);
    return batch;
  }

  private async run(batch: readonly PendingCall<Call, Result>[]): Promise<void> {
    try {
      await this.runTogether(batch);
    } catch (error) {
      if (batch.length > 1 && this.options.mayRepeat(error))
        await Promise.all(batch.map((one) => this.run([one])));
      else for (const { reject } of batch) reject(error);
    }
  }

  private async runTogether(batch: readonly PendingCall<Call, Result>[]): Promise<void> {
    const results = await inTraces(
      batch.flatMap(({ traces }) => traces),
      () => this.work(batch.map(({ call }) => call)),
    );
    for (const [index, { resolve }] of batch.entries()) {
      const result = results[index];
      if (result === undefined) throw new Error('A call of the batch has no result.');
      resolve(result);
    }
  }
}

/** Keeps one batcher per key, such as a queue name. Batchers are created on demand, and dropped when idle. */
export class KeyedCallBatchers<Call, Result> {
  private readonly batchers = new Map<string, CallBatcher<Call, Result>>();

  constructor(
    private readonly work: (key: string, calls: readonly Call[]) => Promise<readonly Result[]>,
    private readonly options: CallBatcherOptions<Call>,
  ) {}

  /** Adds a call to the batcher of its key; resolves with its result. */
  submit(key: string, call: Call): Promise<Result> {
    let batcher = this.batchers.get(key);
    if (batcher === undefined) {
      batcher = new CallBatcher(
        (calls) => this.work(key, calls),
        this.options,
        () => this.batchers.delete(key),
      );
      this.batchers.set(key, batcher);
    }
    return batcher.submit(call);
  }
}

/** Splits a flat list of results into one list per call. Each call gets as many results as it has items. */
export const divideByCall = <Result>(
  calls: readonly { readonly length: number }[],
  results: readonly Result[],
): Result[][] => {
  let from = 0;
  return calls.map(({ length }) => {
    from += length;
    return results.slice(from - length, from);
  });
};
