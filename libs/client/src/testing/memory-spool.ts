import { limits, queueConfiguration, queueName, type routes, type TaskDetail } from '@spool/contracts';
import { duration, fromDigits } from '../durations.js';
import { sendableBody } from '../json.js';
import { valueOf } from '../json-text.js';
import type { Outbox } from '../outbox/outbox.js';
import { SpoolClient } from '../spool-client.js';
import type { BodyOf } from '../transport.js';
import { wholeNumber } from '../worker/options.js';
import { expireTasks } from './expiry.js';
import { batchHandlers, closeJoins } from './joins.js';
import { lapse, leaseHandlers } from './leases.js';
import { MemoryOutbox } from './outbox.js';
import { overrideHandlers } from './overrides.js';
import { putQueue, queueHandlers, threadHandlers } from './queues.js';
import { findStartable } from './ready-tasks.js';
import { toDetail } from './responses.js';
import { fetchOf, validate } from './router.js';
import { nextRuns } from './schedule-runs.js';
import { scheduleHandlers } from './schedules.js';
import { Store, type TaskRecord } from './store.js';
import { cancelHandedBack } from './superseded-tasks.js';
import { taskHandlers } from './tasks.js';

export { createTestTask, type TestTask } from './task-for-test.js';

/** The initial state of a {@link MemorySpool}. */
export interface MemorySpoolOptions {
  /** A map from queue name to settings. The queues are created in this order. */
  readonly queues?: Readonly<Record<string, BodyOf<typeof routes.putQueue>>>;
  /** The start time of the simulated clock. Defaults to the current time. */
  readonly now?: Date;
}

/** The options of {@link MemorySpool.drain}. */
export interface DrainOptions {
  /** Waits for this queue only. Set it if your tasks have follow-ups in the queue of another service. */
  readonly queue?: string;
  /** How long to wait, in milliseconds of real time. Defaults to 30,000, or to 2,000 while no task is running. */
  readonly timeoutMs?: number;
}

/** How long `drain` waits for a worker to take a ready task. A running worker takes it at once. */
const untakenMs = 2_000;

/**
 * The maximum number of schedule runs in one call of `advance`. Without it, a long advance would seem to hang if a
 * schedule runs every second.
 */
const maxRunsPerAdvance = 100_000;

/**
 * A Spool in memory, for tests. It uses the same code as the real service to validate requests, and to decide on
 * order, retries, holds and limits. Its clock stands still until {@link advance}. If you use a feature that it lacks,
 * the call rejects with a SpoolProblem of status 501 that names the feature.
 *
 * It supports these features:
 *
 * - Declaring, creating, changing, reading, pausing and resuming queues and schedules, and triggering and deleting
 *   schedules.
 * - All calls with which producers enqueue tasks and workers process tasks.
 * - Listing tasks by queue, state, type, thread or tag, and rescheduling and deleting them.
 * - Deduplication with `maxDelayMs`, superseded tasks and `outboxKey`.
 * - Follow-ups, joins, expiry and lookahead.
 * - Exact numbers. Enqueue a `JsonText` to imitate a producer in another language. {@link tasks} returns a number that
 *   JavaScript cannot hold as a string, and `client.child({ json: 'text' })` reads the stored text.
 * - Pausing and limiting one limit key, and listing these overrides.
 * - Listing, restarting and deleting dead tasks.
 * - Listing the tasks of a thread, and holding, releasing and resolving threads.
 *
 * It differs from the real service in these ways:
 *
 * - Backoffs have no jitter, so each retry waits for the full delay.
 * - Error messages and log lines are not shortened.
 * - A queue has no `breakerStatus`, and the secrets of its `push` are not hidden.
 * - Stack traces are not read. Listed tasks have no `rootCause`, and the `rootCause` of a hold is the reported error.
 * - The `group` of a dead task and the `unhandledTypes` of a queue are always empty.
 *
 * @see `docs/guides/testing.md`
 */
export class MemorySpool {
  /** A client of this Spool, for producers and for workers. */
  readonly client: SpoolClient;
  /**
   * Pass this function as the `fetch` option if your code creates its own client. It serves the REST API at any
   * address.
   */
  readonly fetch: typeof fetch;
  /**
   * An outbox that needs no database. It validates each task like a real outbox, but enqueues the task at once, so a
   * rollback cannot undo the enqueue. Pass any object as the transaction. If the MemorySpool refuses the task,
   * `enqueue` rejects.
   */
  readonly outbox: Outbox<object>;
  readonly #store: Store;

  /** Throws an Error for an invalid or unsupported configuration. */
  constructor({ queues = {}, now = new Date() }: MemorySpoolOptions = {}) {
    const store = new Store(now.getTime());
    for (const [name, configuration = {}] of Object.entries(queues)) {
      const sendable = sendableBody(configuration, false);
      putQueue(store, validate(queueName, name), validate(queueConfiguration, sendable));
    }
    const serve = fetchOf({
      ...queueHandlers(store),
      ...overrideHandlers(store),
      ...taskHandlers(store),
      ...batchHandlers(store),
      ...leaseHandlers(store),
      ...threadHandlers(store),
      ...scheduleHandlers(store),
      live: () => ({ status: 'ok' }),
      ready: () => ({ status: 'ok' }),
    });
    this.#store = store;
    this.fetch = (address, init) =>
      serve(address, init).finally(() => {
        this.#runJobs();
        store.notify();
      });
    this.client = new SpoolClient({ url: 'http://spool.invalid', fetch: this.fetch, retry: false });
    this.outbox = new MemoryOutbox(this.client);
  }

  /** The current time on the simulated clock. */
  get now(): Date {
    return new Date(this.#store.nowMs);
  }

  /**
   * Returns the tasks of a queue, or of all queues, oldest first. It includes tasks in every state, with their
   * payloads and results.
   */
  tasks(queue?: string): TaskDetail[] {
    const store = this.#store;
    return store
      .list(queue === undefined ? undefined : store.queue(queue))
      .map((task) => toDetail(store, task))
      .map((task) => ({
        ...task,
        payload: valueOf(task.payload),
        result: valueOf(task.result),
        lease: task.lease && { ...task.lease, progress: valueOf(task.lease.progress) },
      }));
  }

  /**
   * Moves the clock forward by up to 400 days. Tasks become due or expire, schedules enqueue their tasks, and holds and
   * overrides end. Leases lapse, even if their handlers are still running.
   *
   * No handler runs during the call, so a schedule with the default `overlap` skips runs after the first. Advance one
   * period at a time, and call {@link drain} after each period.
   *
   * @throws {RangeError} If more than 100,000 schedule runs become due in one call.
   */
  advance(durationMs: number): void {
    const store = this.#store;
    const endMs = store.nowMs + wholeNumber('durationMs', durationMs, [0, limits.delayMs]);
    let runs = 0;
    for (let next = this.#nextEvent(); next !== undefined && next.atMs <= endMs; next = this.#nextEvent()) {
      if ('isRun' in next && (runs += 1) > maxRunsPerAdvance)
        throw new RangeError(
          `Schedules are due more than ${maxRunsPerAdvance} times in this advance: pause the frequent ones first.`,
        );
      store.nowMs = next.atMs;
      next.act();
      this.#runJobs();
    }
    store.nowMs = endMs;
    store.notify();
  }

  /**
   * Waits until your workers have finished every task that can run now. It does not move the clock, so it does not
   * wait for tasks that are due later.
   *
   * The call rejects after 30 seconds of real time if tasks are still unfinished. It rejects after only 2 seconds if
   * a task is ready but no task is running, which usually means that you have not started a worker. Your own
   * `timeoutMs` replaces both limits.
   */
  async drain({ queue, timeoutMs: given }: DrainOptions = {}): Promise<void> {
    const store = this.#store;
    const timeoutMs = duration('timeoutMs', fromDigits(given ?? 30_000));
    this.#runJobs();
    const endsAtMs = performance.now() + timeoutMs;
    const leftMs = () => Math.max(0, endsAtMs - performance.now());
    const isBusy = () => store.list().some(({ lease }) => lease !== null);
    let left: TaskRecord | undefined;
    const isDrained = () => (left = this.#firstUnfinished(queue)) === undefined;
    let isUntaken = false;
    while (!isDrained() && leftMs() > 0 && !isUntaken) {
      const wasBusy = isBusy();
      const mayGiveUp = !wasBusy && given === undefined;
      let hasChanged = false;
      const waitMs = mayGiveUp ? Math.min(untakenMs, leftMs()) : leftMs();
      await store.until(() => (hasChanged = isDrained() || isBusy() !== wasBusy), waitMs, null);
      isUntaken = mayGiveUp && !hasChanged;
    }
    if (left === undefined) return;
    const otherwise = queue === undefined ? ', or wait for another queue only with drain({ queue })' : '';
    const reason =
      left.lease === null ? `is ready: start a worker for its type${otherwise}` : 'is still in progress';
    throw new Error(
      `Not drained within ${isUntaken ? untakenMs : timeoutMs} ms. Task ${left.id} of "${left.queue.name}" ${reason}.`,
    );
  }

  /** Does at once what the service does in the background. */
  #runJobs(): void {
    cancelHandedBack(this.#store);
    expireTasks(this.#store);
    closeJoins(this.#store);
    // The final task of a join may already be expired when it is enqueued.
    expireTasks(this.#store);
  }

  #firstUnfinished(name: string | undefined): TaskRecord | undefined {
    const store = this.#store;
    for (const queue of name === undefined ? store.queues.values() : [store.queue(name)]) {
      const task = store.list(queue).find(({ lease }) => lease !== null) ?? findStartable(store, queue);
      if (task !== undefined) return task;
    }
    return undefined;
  }

  #nextEvent() {
    const store = this.#store;
    const leases = store.list().flatMap((task) => {
      const { lease } = task;
      return lease === null ? [] : { atMs: lease.expiresAtMs, act: () => lapse(store, { task, lease }) };
    });
    const holds = [...store.threads.values()].flatMap((thread) => {
      const until = thread.hold?.until ?? null;
      return until === null ? [] : { atMs: Date.parse(until), act: () => store.setHold(thread, null) };
    });
    const tasks = store
      .list()
      .flatMap(({ state, expiresAtMs: atMs }) =>
        state === 'ENQUEUED' && atMs !== null && atMs > store.nowMs
          ? { atMs, act: () => expireTasks(store) }
          : [],
      );
    return [...leases, ...holds, ...tasks, ...nextRuns(store)].sort(
      (left, right) => left.atMs - right.atMs,
    )[0];
  }
}
