import { routes, type EnqueuedTask } from '@spool/contracts';
import { EnqueueMerger } from './enqueue/merger.js';
import { localProblem } from './errors.js';
import { isRecord, type Serializable } from './json.js';
import { JsonBody, type BodyOf, type CallOptions, type QueryOf, type Transport } from './transport.js';
import { namingTask, waitForEnd } from './waiting.js';

type TaskRequest = Omit<BodyOf<typeof routes.enqueueTask>, 'payload' | 'outboxKey' | 'outboxWindowMs'>;
type NullableMember = 'type' | 'threadId' | 'limitKey';
type WithoutNull<Value> = Value extends readonly unknown[] | Date
  ? Value
  : Value extends object
    ? { [Name in keyof Value]: WithoutNull<Exclude<Value[Name], null>> }
    : Value;

/**
 * The fields of a new task, apart from its payload. The REST API accepts null for an unset field. This type allows null
 * only in the `NullableMember` fields, so that code that reads the other fields need not handle it.
 */
type TaskMembers = Pick<TaskRequest, NullableMember> & WithoutNull<Omit<TaskRequest, NullableMember>>;

/**
 * A task to enqueue. Only `payload` is required: any JSON value of up to 256 KiB. These are the common options:
 *
 * - `type` selects the worker's handler.
 * - `threadId`: tasks with the same id run one at a time. By default, a task can run beside any other.
 * - `delayMs` or `scheduledAt` makes the task run later. By default, it is due at once.
 * - `priority` goes from 0 (most urgent) to 9, and is 5 by default. It does not reorder a thread.
 * - `maxAttempts`, `backoff` and `ttlMs` override the settings of the queue.
 * - `dedupKey` prevents a second task with the same key within the dedup window.
 * - `dedupMode: 'debounce'` runs only the last of several enqueues with one key. `maxDelayMs` limits how long it waits.
 *
 * JSON has no `Infinity` or `NaN`. For an infinite duration such as `dedupWindowMs`, the client sends the longest
 * duration that Spool accepts. It throws a RangeError for `NaN`, and for an infinite `maxAttempts`, `delayMs`,
 * `maxDelayMs` or `ttlMs`.
 *
 * @see `docs/reference/task-fields.md#options-of-an-enqueue`
 */
export type NewTask<Payload = unknown> = TaskMembers & {
  readonly payload: Payload & NoInfer<Serializable<Payload>>;
};

/**
 * A task that Spool enqueues when another task completes. The default `queue` is that of the completed task.
 *
 * @see `docs/guides/follow-ups.md`
 */
export type FollowUp = Omit<NewTask, 'dedupMode' | 'maxDelayMs'> & { readonly queue?: string | undefined };

/**
 * The task that Spool enqueues when the tasks of a join have ended. Its `delayMs` counts from that moment. The
 * default `queue` is that of the batch.
 */
export type FinalTask = Omit<FollowUp, `dedup${string}` | 'awaited'>;

/** The final task and the options of a join. Pass it to {@link Tasks.enqueueJoin}. */
export interface NewJoin<Final = FinalTask> {
  /** A name for the join, which the console and `task.join` show. */
  readonly name?: string | undefined;
  /** The task to enqueue when all tasks of the join have ended. */
  readonly task: Final;
  /** Keeps the join open while one of its tasks is in the dead letter queue. The default is true. */
  readonly waitForDead?: boolean | undefined;
}

/** Tasks to enqueue, each with a payload of its own type. */
export type NewTasks<Payloads extends readonly unknown[]> = {
  readonly [Index in keyof Payloads]: NewTask<Payloads[Index]>;
};

/** Whether a task is a plain object, rather than a JsonBody or an object with `toJSON`. */
const isPlainTask = (task: unknown): task is Readonly<Record<string, unknown>> =>
  isRecord(task) && !(task instanceof JsonBody) && !('toJSON' in task);

/**
 * Enqueues, reads and changes tasks. To run tasks, use a `Worker`, which makes the calls for leases for you.
 *
 * A `…Batch` method takes up to 1,000 items, and returns one result per item in the same order. Check each result,
 * because Spool can refuse one item and accept the others. Only `enqueueBatch` is all or nothing.
 */
export class Tasks {
  readonly #merger: EnqueueMerger;

  constructor(private readonly transport: Transport) {
    this.#merger = new EnqueueMerger(transport);
  }

  /**
   * Adds a task to a queue, and resolves once Spool has committed it. {@link NewTask} lists the options. If the
   * `dedupKey` matches an earlier task, you get that task with `deduplicated: true`.
   *
   * Concurrent calls may share a request, unless you turn off `mergeEnqueues`. The client does not look inside a
   * `JsonBody`, so a `dedupKey` in it does not make the client retry.
   *
   * @throws {SpoolProblem} `queue_not_found` if the queue does not exist, `queue_full` if it is at its maximum
   *   size, or `dedup_conflict` if the `dedupKey` belongs to a different task.
   * @see `docs/guides/deduplication.md#repeat-an-enqueue-safely`
   */
  enqueue<Payload>(queue: string, task: NewTask<Payload> | JsonBody, options?: CallOptions) {
    if (this.transport.mergesEnqueues && isPlainTask(task)) return this.#merger.enqueue(queue, task, options);
    return this.transport.call(routes.enqueueTask, { params: { queue }, body: task }, options);
  }

  /**
   * Enqueues up to 1,000 tasks in one transaction, and returns them in the same order. If Spool refuses one task,
   * it stores none. The errors are those of {@link enqueue}.
   */
  enqueueBatch<Payloads extends readonly unknown[]>(
    queue: string,
    tasks: NewTasks<Payloads>,
    options?: CallOptions,
  ) {
    return this.transport.call(routes.enqueueBatch, { params: { queue }, body: { tasks } }, options);
  }

  /**
   * Enqueues 1 to 1,000 tasks as a join. When these tasks and their follow-ups have ended, Spool enqueues
   * `join.task`. The client sends an `Idempotency-Key`, so its retries create no second join.
   *
   * @throws {SpoolProblem} `dedup_conflict` if one of the tasks is a duplicate.
   * @see `docs/guides/joins.md`
   */
  async enqueueJoin<Payloads extends readonly unknown[]>(
    queue: string,
    tasks: NewTasks<Payloads>,
    join: NewJoin,
    options?: CallOptions,
  ): Promise<{ tasks: EnqueuedTask[]; join: { id: string } }> {
    // Without this check, Spool would accept a plain batch, and never enqueue a final task.
    if (!isRecord(join))
      throw new TypeError('Pass the join as the third argument: enqueueJoin(queue, tasks, { task }).');
    const request = { params: { queue }, body: { tasks, join } };
    const response = await this.transport.call(
      routes.enqueueBatch,
      request,
      this.transport.withIdempotencyKey(options),
    );
    if (response.join === undefined)
      throw localProblem(
        'internal_error',
        'No Join',
        'The tasks were enqueued, but the response names no join.',
      );
    return { tasks: response.tasks, join: response.join };
  }

  /** Lists tasks, newest first, without payloads. */
  list(query: QueryOf<typeof routes.listTasks> = {}, options?: CallOptions) {
    return this.transport.call(routes.listTasks, { query }, options);
  }

  /**
   * Returns a task in any state, with the history of its attempts.
   *
   * @throws {SpoolProblem} `task_not_found` if the task was deleted, or if its queue no longer keeps it.
   */
  get(id: string, options?: CallOptions) {
    return this.transport.call(routes.getTask, { params: { id } }, options);
  }

  /**
   * Waits until a task has ended, and returns the task. Check its `state`: a COMPLETED task has the `result`, or a
   * `resultError` that says why that is missing. The call also resolves for a task that died or was cancelled.
   *
   * If the queue does not keep finished tasks, enqueue the
   * task with `awaited: true`, so that its outcome is kept for you.
   *
   * The wait continues through outages, even with `retry: false`. It has no time limit unless you pass `timeoutMs` to
   * this call. If the call rejects, the error has a `taskId` property, unless your own signal aborted the call.
   *
   * @throws {SpoolProblem} `task_not_found` if the task was deleted.
   */
  waitFor(id: string, options: CallOptions = {}) {
    return namingTask(id, waitForEnd(this.transport, id, options), options.signal);
  }

  /**
   * Enqueues a task, and waits for it as {@link waitFor} does. This works even if the queue keeps no finished
   * tasks.
   */
  async enqueueAndWait<Payload>(queue: string, task: NewTask<Payload>, options?: CallOptions) {
    const { id } = await this.enqueue<unknown>(queue, { ...task, awaited: true }, options);
    return await this.waitFor(id, options);
  }

  /** The latest lines that workers logged for a task, oldest first. */
  logs(id: string, options?: CallOptions) {
    return this.transport.call(routes.getTaskLog, { params: { id } }, options);
  }

  /**
   * Adds lines to the log of a running task. It needs the token of the current lease.
   *
   * @see `docs/reference/guarantees.md#r12-a-lease-is-proved-by-its-token`
   */
  log(id: string, request: BodyOf<typeof routes.appendTaskLog>, options?: CallOptions) {
    return this.transport.call(routes.appendTaskLog, { params: { id }, body: request }, options);
  }

  /** Explains why a task is not running. The reasons go from the nearest cause to the root cause. */
  explain(id: string, options?: CallOptions) {
    return this.transport.call(routes.explainTask, { params: { id } }, options);
  }

  /** Lists the earlier and later tasks that are linked to a task by follow-ups, restarts and forwards. */
  chain(id: string, options?: CallOptions) {
    return this.transport.call(routes.getTaskChain, { params: { id } }, options);
  }

  /**
   * Changes when a waiting task is due, which can also change its place in its thread.
   *
   * @throws {SpoolProblem} `task_not_enqueued` unless the task is ENQUEUED.
   * @see `docs/reference/guarantees.md#r3-displacement`
   */
  reschedule(id: string, scheduledAt: string | Date, options?: CallOptions) {
    return this.transport.call(routes.rescheduleTask, { params: { id }, body: { scheduledAt } }, options);
  }

  /**
   * Changes the priority of a waiting task, from 0 (most urgent) to 9. The order within its thread stays the same.
   *
   * @throws {SpoolProblem} `task_not_enqueued` unless the task is ENQUEUED.
   * @see `docs/reference/guarantees.md#r20-priority`
   */
  setPriority(id: string, priority: number, options?: CallOptions) {
    return this.transport.call(routes.rescheduleTask, { params: { id }, body: { priority } }, options);
  }

  /**
   * Deletes a task in any state. A running task loses its lease, and its thread continues without waiting for the
   * handler to stop.
   *
   * @throws {SpoolProblem} `task_not_found` if there is no such task.
   * @see `docs/reference/guarantees.md#r8-deletion-is-authoritative`
   */
  delete(id: string, options?: CallOptions) {
    return this.transport.call(routes.deleteTask, { params: { id } }, options);
  }

  /** Deletes up to 1,000 tasks as {@link Tasks.delete} does, and returns one result per id. A `reason` goes into the history of their threads. */
  deleteBatch(
    ids: readonly string[],
    { reason, ...options }: CallOptions & { readonly reason?: string | undefined } = {},
  ) {
    return this.transport.call(routes.deleteTasks, { body: { ids: [...ids], reason } }, options);
  }

  /**
   * Leases up to `max` ready tasks, by default one. If none is ready, Spool waits for up to `waitMs`, which is 0
   * by default. The client adds that wait to the timeout of the call.
   *
   * @see `docs/reference/worker-protocol.md`
   */
  dequeue(queue: string, request: BodyOf<typeof routes.dequeue>, options: CallOptions = {}) {
    const timeoutMs = this.transport.timeoutWithWait(request.waitMs ?? 0, options);
    return this.transport.call(
      routes.dequeue,
      { params: { queue }, body: request },
      { ...options, timeoutMs },
    );
  }

  /**
   * Completes or fails tasks and dequeues new ones, in one transaction. The call waits for tasks only if it has
   * neither settled nor found any.
   *
   * @see `docs/reference/worker-protocol.md`
   */
  exchange(queue: string, request: BodyOf<typeof routes.exchange>, options: CallOptions = {}) {
    const timeoutMs = this.transport.timeoutWithWait(request.dequeue?.waitMs ?? 0, options);
    return this.transport.call(
      routes.exchange,
      { params: { queue }, body: request },
      { ...options, timeoutMs },
    );
  }

  /**
   * Cancels up to 100 dequeues or exchanges, by the ids in their `Spool-Dequeue-Id` headers. Spool ends their
   * waits and releases their tasks. Do not run the tasks of a call that you have cancelled.
   *
   * @see `docs/reference/rest.md#cancelling-a-dequeue`
   */
  cancelDequeues(queue: string, dequeueIds: readonly string[], options?: CallOptions) {
    const body = { dequeueIds: [...dequeueIds] };
    return this.transport.call(routes.cancelDequeues, { params: { queue }, body }, options);
  }

  /**
   * Extends the lease of a running task, by default by the keepalive timeout of its dequeue.
   *
   * @throws {SpoolProblem} `lease_lost` if the lease has lapsed or was taken back.
   * @see `docs/reference/guarantees.md#r12-a-lease-is-proved-by-its-token`
   */
  keepalive(id: string, lease: BodyOf<typeof routes.keepaliveTask>, options?: CallOptions) {
    return this.transport.call(routes.keepaliveTask, { params: { id }, body: lease }, options);
  }

  /** Extends several leases as {@link keepalive} does, and returns one result per item. */
  keepaliveBatch(items: BodyOf<typeof routes.keepaliveTasks>['items'], options?: CallOptions) {
    return this.transport.call(routes.keepaliveTasks, { body: { items } }, options);
  }

  /** Finds lost leases, without extending any. */
  checkLeases(items: BodyOf<typeof routes.checkLeases>['items'], options?: CallOptions) {
    return this.transport.call(routes.checkLeases, { body: { items } }, options);
  }

  /**
   * Completes a task with an optional `result`, and enqueues its `followUps` in the same transaction.
   *
   * @throws {SpoolProblem} `lease_lost` if the lease has lapsed or was taken back.
   * @see `docs/reference/guarantees.md#r12-a-lease-is-proved-by-its-token`
   */
  complete(id: string, lease: BodyOf<typeof routes.completeTask>, options?: CallOptions) {
    return this.transport.call(routes.completeTask, { params: { id }, body: lease }, options);
  }

  /** Completes several tasks, and returns one result per item. The items can have 1,000 `followUps` in total. */
  completeBatch(items: BodyOf<typeof routes.completeTasks>['items'], options?: CallOptions) {
    return this.transport.call(routes.completeTasks, { body: { items } }, options);
  }

  /**
   * Reports a failed attempt. Spool retries the task after its backoff. The task dies instead if this was its last
   * attempt, or if the failure is not retryable.
   *
   * @throws {SpoolProblem} `lease_lost` if the lease has lapsed or was taken back.
   * @see `docs/guides/retries-and-dead-tasks.md`
   */
  fail(id: string, lease: BodyOf<typeof routes.failTask>, options?: CallOptions) {
    return this.transport.call(routes.failTask, { params: { id }, body: lease }, options);
  }

  /** Reports several failed attempts as {@link fail} does, and returns one result per item. */
  failBatch(items: BodyOf<typeof routes.failTasks>['items'], options?: CallOptions) {
    return this.transport.call(routes.failTasks, { body: { items } }, options);
  }

  /**
   * Gives a leased task back to its queue, without using up an attempt.
   *
   * @throws {SpoolProblem} `lease_lost` if the lease has lapsed or was taken back.
   * @see `docs/reference/guarantees.md#r11-attempts`
   */
  release(id: string, lease: BodyOf<typeof routes.releaseTask>, options?: CallOptions) {
    return this.transport.call(routes.releaseTask, { params: { id }, body: lease }, options);
  }

  /**
   * Pauses the `limitKey` of a leased task for `forMs`, and needs only the scope `work`. You keep the lease, so
   * {@link release} the task afterwards. A handler throws a `PauseLimitKeyError` instead, and its worker does both.
   *
   * @see `docs/reference/worker-protocol.md#pausing-a-limit-key`
   */
  pauseLimitKey(id: string, request: BodyOf<typeof routes.pauseLimitKeyOfTask>, options?: CallOptions) {
    return this.transport.call(routes.pauseLimitKeyOfTask, { params: { id }, body: request }, options);
  }

  /**
   * Ends the lease of a running task without its token, for example because the worker hangs. With `dryRun`, the
   * call only reports what would happen.
   *
   * @see `docs/reference/guarantees.md#r7-lapse`
   */
  takeBack(id: string, request: BodyOf<typeof routes.takeBackTask> = {}, options?: CallOptions) {
    return this.transport.call(routes.takeBackTask, { params: { id }, body: request }, options);
  }

  /** Takes several tasks back from their workers, as {@link takeBack} does. */
  takeBackBatch(request: BodyOf<typeof routes.takeBackTasks>, options?: CallOptions) {
    return this.transport.call(routes.takeBackTasks, { body: request }, options);
  }

  /** Gives several leased tasks back as {@link release} does, and returns one result per item. */
  releaseBatch(items: BodyOf<typeof routes.releaseTasks>['items'], options?: CallOptions) {
    return this.transport.call(routes.releaseTasks, { body: { items } }, options);
  }
}
