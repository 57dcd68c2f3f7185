import { routes } from '@spool/contracts';
import { explainMissingRoute, SpoolProblem } from './errors.js';
import { isRecord } from './json.js';
import type { BodyOf, CallOptions, JsonBody, QueryOf, Transport } from './transport.js';

/**
 * Keeps a `put` from overwriting somebody else's change. `onlyCreate` requires that the name is unused, and
 * `onlyVersion` requires that the stored `version` matches. Otherwise the call rejects with `precondition_failed`.
 */
export type PutCondition = { readonly onlyCreate: true } | { readonly onlyVersion: number };

/** The headers of a precondition. */
export const conditionHeaders = (condition: PutCondition | undefined): Record<string, string> => {
  if (condition === undefined) return {};
  return 'onlyCreate' in condition ? { 'if-none-match': '*' } : { 'if-match': `"${condition.onlyVersion}"` };
};

const hasNoSettings = (configuration: unknown): boolean =>
  isRecord(configuration) && Object.values(configuration).every((value) => value === undefined);

const hasCondition = (headers: object): boolean =>
  Object.keys(headers).some((name) => /^if-(none-)?match$/i.test(name));

const onProblem =
  <Result>(code: SpoolProblem['code'], recover: () => Result) =>
  (error: unknown): Result => {
    if (error instanceof SpoolProblem && error.code === code) return recover();
    throw error;
  };

/** Creates, configures, pauses and deletes queues. */
export class Queues {
  constructor(private readonly transport: Transport) {}

  /**
   * Creates a queue, or replaces all its settings. Settings that you leave out get their defaults, so use
   * {@link patch} to change only some. Without settings and without a `condition`, an existing queue stays as it is.
   *
   * @throws {SpoolProblem} `precondition_failed` if `options.condition` does not hold.
   * @see `docs/reference/queue-settings.md`
   */
  async put(
    queue: string,
    configuration: BodyOf<typeof routes.putQueue> = {},
    options: CallOptions & { readonly condition?: PutCondition } = {},
  ) {
    const { condition, ...rest } = options;
    const headers = { ...conditionHeaders(condition), ...rest.headers };
    const send = (more: Record<string, string> = {}) =>
      this.transport.call(
        routes.putQueue,
        { params: { queue }, body: configuration },
        { ...rest, headers: { ...headers, ...more } },
      );
    if (!hasNoSettings(configuration) || hasCondition(headers)) return await send();
    // A key with only the scope `admin` cannot read the queue, but an empty patch returns it too.
    return await send(conditionHeaders({ onlyCreate: true })).catch(
      onProblem('precondition_failed', () =>
        this.get(queue, rest).catch(onProblem('forbidden', () => this.patch(queue, {}, rest))),
      ),
    );
  }

  /** Changes a part of a queue's configuration; nested settings are merged. */
  patch(queue: string, part: BodyOf<typeof routes.patchQueue>, options?: CallOptions) {
    return this.transport.call(routes.patchQueue, { params: { queue }, body: part }, options);
  }

  /** Creates a queue, or changes the settings that differ, and returns the changes. With `dryRun`, it only compares. */
  declare(
    queue: string,
    settings: BodyOf<typeof routes.declareQueue>,
    query: QueryOf<typeof routes.declareQueue> = {},
    options?: CallOptions,
  ) {
    const request = { params: { queue }, query, body: settings };
    return this.transport.call(routes.declareQueue, request, options).catch(explainMissingRoute);
  }

  /** Checks whether Spool would accept a `put`, and changes nothing. A null `configuration` checks a `delete`. */
  check(queue: string, request: BodyOf<typeof routes.checkQueue>, options?: CallOptions) {
    return this.transport.call(routes.checkQueue, { params: { queue }, body: request }, options);
  }

  /** Lists queues with their task counts. The counts are at most 5 s old. */
  list(query: QueryOf<typeof routes.listQueues> = {}, options?: CallOptions) {
    return this.transport.call(routes.listQueues, { query }, options);
  }

  /** The names of all queues that the caller may read, in one response. It costs far less than {@link list}. */
  names(options?: CallOptions) {
    return this.transport.call(routes.listQueueNames, {}, options);
  }

  /** The sums of the task counts of all queues that the caller may read. They are a few seconds old. */
  totals(options?: CallOptions) {
    return this.transport.call(routes.getQueueTotals, {}, options);
  }

  /** A queue with its counts. */
  get(queue: string, options?: CallOptions) {
    return this.transport.call(routes.getQueue, { params: { queue } }, options);
  }

  /** The limit keys with the most ENQUEUED tasks. `limitKeys.list` has more counts, and all keys. */
  backlog(queue: string, options?: CallOptions) {
    return this.transport.call(routes.getQueueBacklog, { params: { queue } }, options);
  }

  /** Lists the tasks that a dequeue would get next. Also lists the first tasks that cannot start yet, and why not. */
  next(queue: string, query: QueryOf<typeof routes.getNextTasks> = {}, options?: CallOptions) {
    return this.transport.call(routes.getNextTasks, { params: { queue }, query }, options);
  }

  /**
   * Stops handing out a queue's tasks until {@link resume}. Running tasks continue, and producers can still
   * enqueue.
   *
   * @see `docs/reference/guarantees.md#r14-pause`
   */
  pause(queue: string, request: BodyOf<typeof routes.pauseQueue> = {}, options?: CallOptions) {
    return this.transport.call(routes.pauseQueue, { params: { queue }, body: request }, options);
  }

  /** Resumes a queue. */
  resume(
    queue: string,
    { seen, ...options }: CallOptions & NonNullable<BodyOf<typeof routes.resumeQueue>> = {},
  ) {
    return this.transport.call(routes.resumeQueue, { params: { queue }, body: { seen } }, options);
  }

  /**
   * Starts a bulk operation that deletes the tasks that are ENQUEUED now, and returns that operation. Tasks that
   * are enqueued later stay.
   *
   * @see `docs/reference/guarantees.md#r25-bulk-changes`
   */
  purge(queue: string, request: BodyOf<typeof routes.purgeQueue> = {}, options?: CallOptions) {
    return this.transport.call(routes.purgeQueue, { params: { queue }, body: request }, options);
  }

  /**
   * Opens the circuit breaker of a queue. The queue then hands out only probes, until one of them completes.
   *
   * @throws {SpoolProblem} `conflict` if the queue has no breaker.
   * @see `docs/guides/breaker.md`
   */
  openBreaker(queue: string, request: BodyOf<typeof routes.openBreaker> = {}, options?: CallOptions) {
    return this.transport.call(routes.openBreaker, { params: { queue }, body: request }, options);
  }

  /**
   * Closes the circuit breaker of a queue without waiting for a probe.
   *
   * @throws {SpoolProblem} `conflict` if the queue has no breaker.
   * @see `docs/guides/breaker.md`
   */
  closeBreaker(queue: string, request: BodyOf<typeof routes.closeBreaker> = {}, options?: CallOptions) {
    return this.transport.call(routes.closeBreaker, { params: { queue }, body: request }, options);
  }

  /**
   * Returns the secret that signs a queue's push requests.
   *
   * @throws {SpoolProblem} `conflict` if the queue does not push.
   */
  pushSecret(queue: string, options?: CallOptions) {
    return this.transport.call(routes.getPushSecret, { params: { queue } }, options);
  }

  /** Creates a new push secret. Spool also signs with the old secret for a day. */
  rotatePushSecret(queue: string, options?: CallOptions) {
    return this.transport.call(routes.rotatePushSecret, { params: { queue }, body: {} }, options);
  }

  /** Sends a task of the type `spool.test` to a queue's push address, and returns the outcome. */
  testPush(queue: string, request: BodyOf<typeof routes.testPush> | JsonBody = {}, options?: CallOptions) {
    return this.transport.call(routes.testPush, { params: { queue }, body: request }, options);
  }

  /** Lists the last responses to a queue's deliveries, newest first. */
  pushResponses(queue: string, options?: CallOptions) {
    return this.transport.call(routes.listPushResponses, { params: { queue } }, options);
  }

  /**
   * Deletes an empty queue.
   *
   * @throws {SpoolProblem} `queue_not_empty` if the queue has waiting, running or dead tasks.
   */
  delete(queue: string, options?: CallOptions) {
    return this.transport.call(routes.deleteQueue, { params: { queue } }, options);
  }
}
