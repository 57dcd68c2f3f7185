import { randomBytes } from 'node:crypto';

/** A task of the benchmark. It travels as the payload, so that a worker can record which task it received. */
export interface BenchTask {
  /** Unique in its run. */
  readonly number: number;
  readonly threadId: string | null;
  /** Position in its thread, from 0; 0 for tasks without a thread. */
  readonly sequence: number;
  readonly limitKey?: string;
  readonly type?: string;
  /** Pads the payload to the size of a small order. */
  readonly note: string;
}

/** How a worker ends a task; a `released` task was claimed but not started. */
export type Outcome = 'completed' | 'released';

const note = 'Every payload of the benchmark is about as long as this sentence, like a small order.';

/** Generates tasks with unique numbers and consecutive positions in their threads. */
export class TaskGenerator {
  private generated = 0;
  private readonly threadLengths = new Map<string, number>();

  /** The next task of a thread; null: a task without a thread. */
  next(threadId: string | null): BenchTask {
    const number = this.generated++;
    if (threadId === null) return { number, threadId, sequence: 0, note };
    const sequence = this.threadLengths.get(threadId) ?? 0;
    this.threadLengths.set(threadId, sequence + 1);
    return { number, threadId, sequence, note };
  }

  /** Tasks distributed over `threads` threads in turn; 0: tasks without a thread. */
  spread(count: number, threads: number, prefix = 'thread'): BenchTask[] {
    return Array.from({ length: count }, (_, index) =>
      this.next(threads === 0 ? null : `${prefix}-${index % threads}`),
    );
  }
}

/** The text is random, because a repeated letter would make compression look far better than it is. */
export const padded = (task: BenchTask, payloadBytes: number): BenchTask => {
  const length = payloadBytes - JSON.stringify({ ...task, note: '' }).length;
  return { ...task, note: randomBytes(length).toString('base64url').slice(0, length) };
};

/** Reads a task from a payload. Throws for anything else. */
export const readTask = (payload: unknown): BenchTask => {
  if (typeof payload === 'object' && payload !== null && 'number' in payload && 'sequence' in payload) {
    return payload as BenchTask;
  }
  throw new Error(`The payload is not a benchmark task: ${JSON.stringify(payload)}`);
};
