import { routes, utf8Bytes, type EnqueuedTask } from '@spool/contracts';
import type { Deadline } from '../deadline.js';
import { hasDedupKey } from '../retry.js';
import { bodyTextOf, type CallOptions } from '../transport.js';

/** A serialised copy of a task, taken when `enqueue` was called. */
export interface TaskSnapshot {
  readonly text: string;
  readonly isExact: boolean;
  readonly bytes: number;
  readonly hasDedupKey: boolean;
  /** The task's thread and dedup key. Calls that share either are stored in the order in which they were made. */
  readonly orderKeys: readonly string[];
  /**
   * Only calls with the same `group` can share a request. Null for a call that is always sent alone. The group says:
   * - Whether the task has a dedup key, because only such tasks are safe to retry.
   * - Whether it has a thread, because the API key may not be allowed to use threads.
   * - Whether it needs the header `Spool-Numbers: exact`. The header applies to the whole request, so Spool would also
   *   accept another task's number that has been rounded.
   */
  readonly group: string | null;
}

/** Serialises a task. Throws if JSON cannot represent a part of it. */
export const snapshotOf = (task: Readonly<Record<string, unknown>>, options: CallOptions): TaskSnapshot => {
  const { threadId, dedupKey, dedupMode } = task;
  const { text: written, isExact } = bodyTextOf(routes.enqueueTask, task);
  const text = written ?? '';
  const hasThread = typeof threadId === 'string';
  const orderKeys = hasThread ? [`thread ${threadId}`] : [];
  if (typeof dedupKey === 'string') orderKeys.push(`key ${dedupKey}`);
  const hasOptions = (options.signal ?? options.timeoutMs ?? options.headers) !== undefined;
  const isRepeatable = hasDedupKey(task);
  const group =
    hasOptions || (dedupMode ?? 'keep') !== 'keep' ? null : `${isRepeatable} ${hasThread} ${isExact}`;
  return { text, isExact, bytes: utf8Bytes(text), hasDedupKey: isRepeatable, orderKeys, group };
};

/** A call to `tasks.enqueue` that is waiting for its outcome. Only the first `resolve` or `reject` counts. */
export class PendingCall {
  readonly #outcome = Promise.withResolvers<EnqueuedTask>();
  readonly result = this.#outcome.promise;
  hasEnded = false;
  /** Whether the call was part of a refused batch, and must be sent alone. */
  isSeparated = false;

  constructor(
    readonly task: TaskSnapshot,
    readonly deadline: Deadline,
    readonly headers: CallOptions['headers'],
  ) {}

  resolve(task: EnqueuedTask): void {
    this.#end();
    this.#outcome.resolve(task);
  }

  reject(error: unknown): void {
    this.#end();
    this.#outcome.reject(error);
  }

  #end(): void {
    this.hasEnded = true;
    this.deadline.clear();
  }
}
