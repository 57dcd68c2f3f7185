import { limits } from '@spool/contracts';
import { Exchanges, type ExchangeParts } from './exchanges.js';

/**
 * Dequeues the types that have a concurrency of their own. Each has its own poll for its free slots, so the worker holds
 * no backlog of such a type in front of the others. A worker with `*` cannot leave a type out, and has no such polls.
 */
export class LimitedTypes {
  readonly #polls: { readonly type: string; readonly concurrency: number; readonly exchanges: Exchanges }[];

  constructor(private readonly parts: ExchangeParts) {
    const { settings } = parts;
    this.#polls = (settings.types === null ? [] : [...settings.concurrencyByType]).map(
      ([type, concurrency]) => ({
        type,
        concurrency: Math.min(concurrency, settings.concurrency),
        exchanges: new Exchanges({ ...parts, settings: { ...settings, types: [type] } }),
      }),
    );
  }

  /** The number of tasks of these types that run or wait. */
  get held(): number {
    return this.#polls.reduce((sum, { type }) => sum + this.#heldOf(type), 0);
  }

  get isPolling(): boolean {
    return this.#polls.some(({ exchanges }) => exchanges.isPolling);
  }

  /** Whether the last dequeue of each type returned no task. */
  get isQueueEmpty(): boolean {
    return this.#polls.every(({ exchanges }) => exchanges.isQueueEmpty);
  }

  /** Starts a poll for each type that has free slots and none. */
  poll(keepaliveTimeoutMs: number): void {
    for (const { type, concurrency, exchanges } of this.#polls) {
      const free = exchanges.isPolling ? 0 : concurrency - this.#heldOf(type);
      if (free > 0) void exchanges.poll(Math.min(free, limits.dequeueTasks), keepaliveTimeoutMs);
    }
  }

  /** Aborts the polls. */
  end(): void {
    for (const { exchanges } of this.#polls) exchanges.end();
  }

  #heldOf(type: string): number {
    const { held } = this.parts;
    return [...held.in('waiting'), ...held.in('running')].filter(({ task }) => task.type === type).length;
  }
}
