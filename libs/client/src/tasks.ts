import { routes, type EnqueuedTask } from '@spool/contracts';
import { EnqueueMerger } from './enqueue/merger.js';
import { localProblem } from './errors.js';
import { isRecord, type Serializable } from './json.js';
import { JsonBody, type BodyOf, type CallOptions, type QueryOf, type Transport } from './transport.js';
import { namingTask, waitForEnd } from './waiting.js';

type TaskRequest = Omit<BodyOf<typeof routes.enqueueTask>, 'payload'>;
type NullableMember = 'type' | 'threadId' | 'limitKey';
type WithoutNull<Value> = Value extends readonly unknown[] | Date
  ? Value
  : Value extends object
    ? { [Name in keyof Value]: WithoutNull<Exclude<Value[Name], null>> }
    : Value;

/** REST also takes null for a member that is not set. Programs read tasks of this type too, and expect none. */
type TaskMembers = Pick<TaskRequest, NullableMember> & WithoutNull<Omit<TaskRequest, NullableMember>>;

/** A task to enqueue. */
export type NewTask<Payload = unknown> = TaskMembers & {
  readonly payload: Payload & NoInfer<Serializable<Payload>>;
};

/** A task that a completion enqueues, by default in the queue of the completed task. It replaces no task. */
export type FollowUp = Omit<NewTask, 'dedupMode'> & { readonly queue?: string | undefined };

/** The task that is enqueued when a join ends, by default in the queue of its batch. Its `delayMs` counts from then. */
export type FinalTask = Omit<FollowUp, `dedup${string}` | 'awaited'>;

/** What makes a join of a batch. */
export interface NewJoin<Final = FinalTask> {
  /** For people, in the console and in `task.join`. */
  readonly name?: string | undefined;
  readonly task: Final;
  /** Whether the join stays open while one of its tasks is in the DLQ; default false. */
  readonly waitForDead?: boolean | undefined;
}

/** Tasks to enqueue, each with a payload of its own type. */
type NewTasks<Payloads extends readonly unknown[]> = {
  readonly [Index in keyof Payloads]: NewTask<Payloads[Index]>;
};

/** Whether the members of a task are what is sent. */
const isPlainTask = (task: unknown): task is Readonly<Record<string, unknown>> =>
  isRecord(task) && !(task instanceof JsonBody) && !('toJSON' in task);

/**
 * The tasks' calls for producers, operators and workers. A `…Batch` call takes up to 1,000 items and returns one result
 * per item, in request order. The single form rejects where the batch returns a refused item.
 */
export class Tasks {
  readonly #merger: EnqueueMerger;

  constructor(private readonly transport: Transport) {
    this.#merger = new EnqueueMerger(transport);
  }

  /**
   * Enqueues a task; `deduplicated` marks the first task of a repeated `dedupKey`. Concurrent calls may share a request
   * (`mergeEnqueues`). The key of a `JsonBody` allows no retry.
   */
  enqueue<Payload>(queue: string, task: NewTask<Payload> | JsonBody, options?: CallOptions) {
    if (this.transport.mergesEnqueues && isPlainTask(task)) return this.#merger.enqueue(queue, task, options);
    return this.transport.call(routes.enqueueTask, { params: { queue }, body: task }, options);
  }

  /** Enqueues up to 1,000 tasks, all or nothing; returns them in request order. */
  enqueueBatch<Payloads extends readonly unknown[]>(
    queue: string,
    tasks: NewTasks<Payloads>,
    options?: CallOptions,
  ) {
    return this.transport.call(routes.enqueueBatch, { params: { queue }, body: { tasks } }, options);
  }

  /**
   * Enqueues 1 to 1,000 tasks, and a final task for when they and their follow-ups have ended (J1 to J4). The call has an
   * `Idempotency-Key`, so its retries are safe. Rejects with `dedup_conflict` if one of the tasks is a duplicate.
   */
  async enqueueJoin<Payloads extends readonly unknown[]>(
    queue: string,
    tasks: NewTasks<Payloads>,
    join: NewJoin,
    options?: CallOptions,
  ): Promise<{ tasks: EnqueuedTask[]; join: { id: string } }> {
    // Spool would take the batch, and no final task would ever come.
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

  /** A task in any state, with its history; `task_not_found` after its deletion or retention. */
  get(id: string, options?: CallOptions) {
    return this.transport.call(routes.getTask, { params: { id } }, options);
  }

  /**
   * Waits for the end of a task, and returns it: COMPLETED with its `result`, or in another state such as DEAD.
   * `timeoutMs` bounds the whole wait, which has no bound by default and outlasts outages. Rejects with `task_not_found`
   * after a deletion. Every error has the `taskId`, except the reason of the signal.
   */
  waitFor(id: string, options: CallOptions = {}) {
    return namingTask(id, waitForEnd(this.transport, id, options), options.signal);
  }

  /** Enqueues a task and then waits as {@link waitFor} does, whatever the queue retains. */
  async enqueueAndWait<Payload>(queue: string, task: NewTask<Payload>, options?: CallOptions) {
    const { id } = await this.enqueue<unknown>(queue, { ...task, awaited: true }, options);
    return await this.waitFor(id, options);
  }

  /** The latest lines that workers logged for a task, oldest first. */
  logs(id: string, options?: CallOptions) {
    return this.transport.call(routes.getTaskLog, { params: { id } }, options);
  }

  /** Adds lines to the log of a leased task (R12). */
  log(id: string, request: BodyOf<typeof routes.appendTaskLog>, options?: CallOptions) {
    return this.transport.call(routes.appendTaskLog, { params: { id }, body: request }, options);
  }

  /** Explains why a task is not running: codes, from the nearest cause to the root cause. */
  explain(id: string, options?: CallOptions) {
    return this.transport.call(routes.explainTask, { params: { id } }, options);
  }

  /** The tasks before and after a task, across follow-ups, restarts and forwards. */
  chain(id: string, options?: CallOptions) {
    return this.transport.call(routes.getTaskChain, { params: { id } }, options);
  }

  /** Reschedules an ENQUEUED task (R3); `task_not_enqueued` in any other state. */
  reschedule(id: string, scheduledAt: string | Date, options?: CallOptions) {
    return this.transport.call(routes.rescheduleTask, { params: { id }, body: { scheduledAt } }, options);
  }

  /** Gives an ENQUEUED task another priority, 0 (most urgent) to 9 (R20); `task_not_enqueued` in any other state. */
  setPriority(id: string, priority: number, options?: CallOptions) {
    return this.transport.call(routes.rescheduleTask, { params: { id }, body: { priority } }, options);
  }

  /** Deletes a task in any state and promotes the next of its thread (R8). */
  delete(id: string, options?: CallOptions) {
    return this.transport.call(routes.deleteTask, { params: { id } }, options);
  }

  /** Deletes tasks in any state (R8). */
  deleteBatch(ids: readonly string[], options?: CallOptions) {
    return this.transport.call(routes.deleteTasks, { body: { ids: [...ids] } }, options);
  }

  /** Dequeues tasks (R2), waiting up to `waitMs` for the first, which is added to the call's timeout. */
  dequeue(queue: string, request: BodyOf<typeof routes.dequeue>, options: CallOptions = {}) {
    const timeoutMs = this.transport.timeoutWithWait(request.waitMs ?? 0, options);
    return this.transport.call(
      routes.dequeue,
      { params: { queue }, body: request },
      { ...options, timeoutMs },
    );
  }

  /** Settles tasks and dequeues others in one transaction. It waits only if it did neither. */
  exchange(queue: string, request: BodyOf<typeof routes.exchange>, options: CallOptions = {}) {
    const timeoutMs = this.transport.timeoutWithWait(request.dequeue?.waitMs ?? 0, options);
    return this.transport.call(
      routes.exchange,
      { params: { queue }, body: request },
      { ...options, timeoutMs },
    );
  }

  /**
   * Cancels up to 100 dequeues or exchanges by the ids in their `Spool-Dequeue-Id` headers: their waits end and their
   * tasks are released (R11). Run no task of a call that you have cancelled.
   */
  cancelDequeues(queue: string, dequeueIds: readonly string[], options?: CallOptions) {
    const body = { dequeueIds: [...dequeueIds] };
    return this.transport.call(routes.cancelDequeues, { params: { queue }, body }, options);
  }

  /** Extends one lease (R12). */
  keepalive(id: string, lease: BodyOf<typeof routes.keepaliveTask>, options?: CallOptions) {
    return this.transport.call(routes.keepaliveTask, { params: { id }, body: lease }, options);
  }

  /** Extends leases (R12). */
  keepaliveBatch(items: BodyOf<typeof routes.keepaliveTasks>['items'], options?: CallOptions) {
    return this.transport.call(routes.keepaliveTasks, { body: { items } }, options);
  }

  /** Finds lost leases, without extending any. */
  checkLeases(items: BodyOf<typeof routes.checkLeases>['items'], options?: CallOptions) {
    return this.transport.call(routes.checkLeases, { body: { items } }, options);
  }

  /** Completes one task (R12), and enqueues its `followUps` in the same transaction (F1). */
  complete(id: string, lease: BodyOf<typeof routes.completeTask>, options?: CallOptions) {
    return this.transport.call(routes.completeTask, { params: { id }, body: lease }, options);
  }

  /** Completes tasks (R12), with up to 1,000 `followUps` in all (F1). */
  completeBatch(items: BodyOf<typeof routes.completeTasks>['items'], options?: CallOptions) {
    return this.transport.call(routes.completeTasks, { body: { items } }, options);
  }

  /** Fails one attempt: the task is retried (R5) or dead (R6). */
  fail(id: string, lease: BodyOf<typeof routes.failTask>, options?: CallOptions) {
    return this.transport.call(routes.failTask, { params: { id }, body: lease }, options);
  }

  /** Fails attempts (R5, R6). */
  failBatch(items: BodyOf<typeof routes.failTasks>['items'], options?: CallOptions) {
    return this.transport.call(routes.failTasks, { body: { items } }, options);
  }

  /** Releases one task; the attempt is not counted (R11). */
  release(id: string, lease: BodyOf<typeof routes.releaseTask>, options?: CallOptions) {
    return this.transport.call(routes.releaseTask, { params: { id }, body: lease }, options);
  }

  /** Takes a task back from its worker, as an operator (R7); with `dryRun` only returns the result. */
  takeBack(id: string, request: BodyOf<typeof routes.takeBackTask> = {}, options?: CallOptions) {
    return this.transport.call(routes.takeBackTask, { params: { id }, body: request }, options);
  }

  /** Takes tasks back from their workers, as an operator (R7). */
  takeBackBatch(request: BodyOf<typeof routes.takeBackTasks>, options?: CallOptions) {
    return this.transport.call(routes.takeBackTasks, { body: request }, options);
  }

  /** Releases tasks; the attempts are not counted (R11). */
  releaseBatch(items: BodyOf<typeof routes.releaseTasks>['items'], options?: CallOptions) {
    return this.transport.call(routes.releaseTasks, { body: { items } }, options);
  }
}
