import { limits } from '@spool/contracts';
import type { BlockedTasks } from './blocked-tasks.js';
import { Dequeues, type DequeueParts } from './dequeues.js';
import { Poller, type PollerParts } from './polling.js';
import type { Runs } from './runs.js';

interface LimitedTypesParts extends DequeueParts, PollerParts {
  readonly runs: Runs;
  readonly blocked: BlockedTasks;
}

interface LimitedType {
  readonly type: string;
  readonly concurrency: number;
  readonly dequeues: Dequeues;
  readonly poller: Poller;
}

/**
 * Dequeues the task types that have their own concurrency. Each such type has a separate poll, which asks only for as
 * many tasks as the type has free slots. Its backlog therefore cannot fill the worker. A worker with a `*` handler has
 * no such polls, because its main dequeue cannot exclude a type.
 */
export class LimitedTypes {
  readonly #types: readonly LimitedType[];

  constructor(private readonly parts: LimitedTypesParts) {
    const { settings } = parts;
    this.#types = (settings.types === null ? [] : [...settings.concurrencyByType]).map(([type, ofType]) => {
      const dequeues = new Dequeues([type], parts);
      const concurrency = Math.min(ofType, settings.concurrency);
      return { type, concurrency, dequeues, poller: new Poller(dequeues, parts) };
    });
  }

  get pollers(): Poller[] {
    return this.#types.map(({ poller }) => poller);
  }

  /** The number of tasks of these types that run or wait. */
  get held(): number {
    return this.#types.reduce((sum, { type }) => sum + this.#heldOf(type), 0);
  }

  /** Whether the last dequeue of each type returned no task. */
  get isQueueEmpty(): boolean {
    return this.#types.every(({ dequeues }) => dequeues.isQueueEmpty);
  }

  /** Starts a poll for each type that has free slots and no poll. */
  poll(keepaliveTimeoutMs: number): void {
    const { runs, settings } = this.parts;
    if (runs.overdue >= settings.concurrency) return;
    for (const { type, concurrency, poller } of this.#types) {
      const free = poller.isPolling ? 0 : concurrency - this.#heldOf(type) - runs.overdueOf(type);
      if (free > 0) void poller.poll(Math.min(free, limits.dequeueTasks), keepaliveTimeoutMs);
    }
  }

  #heldOf(type: string): number {
    const { held, reservations, blocked } = this.parts;
    const tasks = [...held.in('waiting'), ...held.in('running')].map(({ task }) => task);
    const all = [...tasks, ...reservations.paused.map(({ next }) => next)].filter(
      (task) => task?.type === type,
    );
    return all.length - blocked.behindCancelled.filter(({ task }) => task.type === type).length;
  }
}
