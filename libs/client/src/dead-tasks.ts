import {
  exportContentTypes,
  routes,
  traitsOf,
  type Operation,
  type OperationPreview,
} from '@spool/contracts';
import { SpoolConnectionError } from './errors.js';
import type { BodyOf, CallOptions, JsonBody, QueryOf, Transport } from './transport.js';

/** The dead letter queue. */
export class DeadTasks {
  constructor(private readonly transport: Transport) {}

  /** Lists dead tasks, newest death first. */
  list(query: QueryOf<typeof routes.listDeadTasks> = {}, options?: CallOptions) {
    return this.transport.call(routes.listDeadTasks, { query }, options);
  }

  /** Counts the dead tasks that match a filter, by their time of death. */
  histogram(query: QueryOf<typeof routes.getDeadTaskHistogram> = {}, options?: CallOptions) {
    return this.transport.call(routes.getDeadTaskHistogram, { query }, options);
  }

  /**
   * Streams an export of dead tasks as chunks of text, oldest death first. The call has no timeout and is not retried.
   * Throws a SpoolConnectionError if the export is cut short.
   */
  async *export(
    { ids, ...filter }: QueryOf<typeof routes.exportDeadTasks> = {},
    options: Omit<CallOptions, 'timeoutMs'> = {},
  ): AsyncGenerator<string, void> {
    const query = { ...filter, ids: ids?.toString() };
    const contentType = exportContentTypes[filter.format ?? 'jsonl'];
    let last = '\n';
    try {
      for await (const text of this.transport.stream(routes.exportDeadTasks, options, {
        query,
        contentType,
      })) {
        last = text.at(-1) ?? last;
        yield text;
      }
    } catch (error) {
      options.signal?.throwIfAborted();
      throw error;
    }
    // A complete export ends with a newline. Check for it, because a proxy may make a broken connection look like the
    // normal end of the response.
    if (last !== '\n') throw new SpoolConnectionError('The export broke off before its end.');
  }

  /** Returns an error group. Spool keeps an empty group for 30 days after its last task died. */
  getGroup(group: string, options?: CallOptions) {
    return this.transport.call(routes.getDeadTaskGroup, { params: { group } }, options);
  }

  /** Lists the error groups of dead tasks. */
  groups(query: QueryOf<typeof routes.listDeadTaskGroups> = {}, options?: CallOptions) {
    return this.transport.call(routes.listDeadTaskGroups, { query }, options);
  }

  /** Resolves or reopens an error group. A resolved group counts as regressed if another task dies with its error. */
  updateGroup(group: string, patch: BodyOf<typeof routes.updateDeadTaskGroup>, options?: CallOptions) {
    return this.transport.call(routes.updateDeadTaskGroup, { params: { group }, body: patch }, options);
  }

  /**
   * Enqueues dead tasks again, each as a new task with a fresh set of attempts. Returns one result per id, with
   * the `newId` or the reason for a refusal. A dead task is restarted at most once. The audit log keeps
   * the request's `reason`, and a task with a changed `payload` shows it in `edit`.
   *
   * @see `docs/reference/guarantees.md#r9-restart`
   */
  restart(request: BodyOf<typeof routes.restartDeadTasks> | JsonBody, options?: CallOptions) {
    return this.transport.call(routes.restartDeadTasks, { body: request }, options);
  }

  /** Deletes dead tasks; one result per id. The audit log keeps the `reason`. */
  delete(ids: readonly string[], options?: CallOptions & { readonly reason?: string | undefined }) {
    const body = { ids: [...ids], reason: options?.reason };
    return this.transport.call(routes.deleteDeadTasks, { body }, options);
  }
}

/** The action and filter of an operation, and its options. */
export type NewOperation = Omit<BodyOf<typeof routes.createOperation>, 'dryRun'>;

/** JSON leaves an undefined member out, so such a filter would select more than it seems to. */
const assertWholeFilter = ({ action, filter }: NewOperation): void => {
  if (traitsOf(action).isFinal !== true) return;
  for (const [name, value] of Object.entries({ ...filter })) {
    if (value === undefined || value === null)
      throw new TypeError(
        `"${action}" cannot be undone, and "${name}" of its filter has no value. Give it a value, or leave it out.`,
      );
  }
};

/**
 * Bulk changes of tasks and threads, which Spool carries out in the background.
 *
 * @see `docs/guides/bulk-changes.md`
 */
export class Operations {
  constructor(private readonly transport: Transport) {}

  /**
   * Starts an operation on everything that matches the filter now. Follow its progress with {@link get}.
   *
   * @throws {TypeError} If the action cannot be undone, and a member of the filter is undefined or null.
   */
  async create(operation: NewOperation, options?: CallOptions): Promise<Operation> {
    assertWholeFilter(operation);
    const response = await this.transport.call(routes.createOperation, { body: operation }, options);
    if ('threads' in response) throw new Error('Spool returned a preview instead of an operation.');
    return response;
  }

  /** Previews an operation, with a page of the threads that it would change. */
  async preview(
    operation: NewOperation,
    query: QueryOf<typeof routes.createOperation> = {},
    options?: CallOptions,
  ): Promise<OperationPreview> {
    const body = { ...operation, dryRun: true };
    const response = await this.transport.call(routes.createOperation, { query, body }, options);
    if (!('threads' in response)) throw new Error('Spool returned an operation instead of a preview.');
    return response;
  }

  /** Lists operations, newest first. */
  list(query: QueryOf<typeof routes.listOperations> = {}, options?: CallOptions) {
    return this.transport.call(routes.listOperations, { query }, options);
  }

  /** An operation with its progress and failures. */
  get(id: string, options?: CallOptions) {
    return this.transport.call(routes.getOperation, { params: { id } }, options);
  }

  /** Lists the tasks of an operation with their outcomes, in the order in which the operation processes them. */
  tasks(id: string, query: QueryOf<typeof routes.listOperationTasks> = {}, options?: CallOptions) {
    return this.transport.call(routes.listOperationTasks, { params: { id }, query }, options);
  }

  /** Pauses an operation on every replica. */
  pause(id: string, options?: CallOptions) {
    return this.transport.call(routes.pauseOperation, { params: { id }, body: {} }, options);
  }

  /**
   * Resumes an operation, even if its trial tasks (the canary) have not passed. With `canaryPerGroup`, the error groups
   * go on waiting for their trial tasks, unless you set `anyway`.
   */
  resume(id: string, { anyway, ...options }: CallOptions & { readonly anyway?: boolean | undefined } = {}) {
    return this.transport.call(routes.resumeOperation, { params: { id }, body: { anyway } }, options);
  }

  /**
   * Resumes the bulk restart of an error group that was stopped because its trial tasks (the canary) failed. You can
   * run another trial, or restart the rest of the group anyway. With `deadFirst`, the trial tasks that died again are
   * restarted before the others.
   */
  resumeGroup(
    id: string,
    group: string,
    request: BodyOf<typeof routes.resumeOperationGroup>,
    options?: CallOptions,
  ) {
    return this.transport.call(
      routes.resumeOperationGroup,
      { params: { id, group }, body: request },
      options,
    );
  }

  /** Stops an operation, and keeps the changes that it has made. */
  cancel(id: string, options?: CallOptions) {
    return this.transport.call(routes.cancelOperation, { params: { id }, body: {} }, options);
  }

  /** Cancels an operation and reverts what it did, as far as possible. */
  undo(id: string, options?: CallOptions) {
    return this.transport.call(routes.undoOperation, { params: { id }, body: {} }, options);
  }
}
