import type { EnqueuedTask } from '@spool/contracts';
import type { CallOptions, Transport } from '../transport.js';
import { deliver } from './delivery.js';
import { EnqueueLine } from './line.js';
import { PendingCall, snapshotOf } from './pending-call.js';

/** Sends concurrent enqueues for one queue as batches. Each call keeps its own result, error and timeout. */
export class EnqueueMerger {
  readonly #lines = new Map<string, EnqueueLine>();

  constructor(private readonly transport: Transport) {}

  async enqueue(
    queue: string,
    task: Readonly<Record<string, unknown>>,
    options: CallOptions = {},
  ): Promise<EnqueuedTask> {
    const call = new PendingCall(
      snapshotOf(task, options),
      this.transport.deadlineOf(options),
      options.headers && { ...options.headers },
    );
    if (call.deadline.aborted) call.reject(call.deadline.reason);
    else this.#lineOf(queue).add(call);
    return await call.result;
  }

  #lineOf(queue: string): EnqueueLine {
    const line =
      this.#lines.get(queue) ??
      new EnqueueLine(
        (calls) => deliver(this.transport, queue, calls),
        () => this.#lines.delete(queue),
      );
    this.#lines.set(queue, line);
    return line;
  }
}
