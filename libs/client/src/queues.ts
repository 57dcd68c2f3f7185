import { routes } from '@spool/contracts';
import type { BodyOf, CallOptions, JsonBody, QueryOf, Transport } from './transport.js';

/** The precondition of a `put`, which is otherwise refused with `precondition_failed`. */
export type PutCondition = { readonly onlyCreate: true } | { readonly onlyVersion: number };

/** The headers of a precondition. */
export const conditionHeaders = (condition: PutCondition | undefined): Record<string, string> => {
  if (condition === undefined) return {};
  return 'onlyCreate' in condition ? { 'if-none-match': '*' } : { 'if-match': `"${condition.onlyVersion}"` };
};

/** Queues: configuration, counts, pause. */
export class Queues {
  constructor(private readonly transport: Transport) {}

  /** Creates a queue, or replaces its configuration. Settings that are left out get their defaults. */
  put(
    queue: string,
    configuration: BodyOf<typeof routes.putQueue> = {},
    options: CallOptions & { readonly condition?: PutCondition } = {},
  ) {
    const { condition, ...rest } = options;
    const headers = { ...conditionHeaders(condition), ...rest.headers };
    return this.transport.call(
      routes.putQueue,
      { params: { queue }, body: configuration },
      { ...rest, headers },
    );
  }

  /** Changes a part of a queue's configuration; nested settings are merged. */
  patch(queue: string, part: BodyOf<typeof routes.patchQueue>, options?: CallOptions) {
    return this.transport.call(routes.patchQueue, { params: { queue }, body: part }, options);
  }

  /** What would come of a `put`, or of a `delete` for the configuration null. It changes nothing. */
  check(queue: string, request: BodyOf<typeof routes.checkQueue>, options?: CallOptions) {
    return this.transport.call(routes.checkQueue, { params: { queue }, body: request }, options);
  }

  /** Lists queues with their counts, at most 5 s old. */
  list(query: QueryOf<typeof routes.listQueues> = {}, options?: CallOptions) {
    return this.transport.call(routes.listQueues, { query }, options);
  }

  /** A queue with its counts. */
  get(queue: string, options?: CallOptions) {
    return this.transport.call(routes.getQueue, { params: { queue } }, options);
  }

  /** The limit keys with the most ENQUEUED tasks. The counts of a large queue are estimates. */
  backlog(queue: string, options?: CallOptions) {
    return this.transport.call(routes.getQueueBacklog, { params: { queue } }, options);
  }

  /** The tasks that would be dequeued next, and the first that may not yet, each with its reason. */
  next(queue: string, query: QueryOf<typeof routes.getNextTasks> = {}, options?: CallOptions) {
    return this.transport.call(routes.getNextTasks, { params: { queue }, query }, options);
  }

  /** Pauses a queue on every replica (R14). */
  pause(queue: string, request: BodyOf<typeof routes.pauseQueue> = {}, options?: CallOptions) {
    return this.transport.call(routes.pauseQueue, { params: { queue }, body: request }, options);
  }

  /** Resumes a queue. */
  resume(queue: string, options?: CallOptions) {
    return this.transport.call(routes.resumeQueue, { params: { queue }, body: {} }, options);
  }

  /** Deletes the ENQUEUED tasks of a queue; returns the operation that does it. Later arrivals stay (R25). */
  purge(queue: string, request: BodyOf<typeof routes.purgeQueue> = {}, options?: CallOptions) {
    return this.transport.call(routes.purgeQueue, { params: { queue }, body: request }, options);
  }

  /** Opens the breaker of a queue until a probe completes (B6); `conflict` for a queue without one. */
  openBreaker(queue: string, request: BodyOf<typeof routes.openBreaker> = {}, options?: CallOptions) {
    return this.transport.call(routes.openBreaker, { params: { queue }, body: request }, options);
  }

  /** Closes the breaker of a queue without a probe (B6); `conflict` for a queue without one. */
  closeBreaker(queue: string, request: BodyOf<typeof routes.closeBreaker> = {}, options?: CallOptions) {
    return this.transport.call(routes.closeBreaker, { params: { queue }, body: request }, options);
  }

  /** The secret with which a queue signs its deliveries; `conflict` for a queue that does not push. */
  pushSecret(queue: string, options?: CallOptions) {
    return this.transport.call(routes.getPushSecret, { params: { queue } }, options);
  }

  /** Makes a new signing secret. The old one signs too for a day. */
  rotatePushSecret(queue: string, options?: CallOptions) {
    return this.transport.call(routes.rotatePushSecret, { params: { queue }, body: {} }, options);
  }

  /** Posts a task of the type `spool.test` to a queue's push address, and returns what came of it. */
  testPush(queue: string, request: BodyOf<typeof routes.testPush> | JsonBody = {}, options?: CallOptions) {
    return this.transport.call(routes.testPush, { params: { queue }, body: request }, options);
  }

  /** Lists the last responses to a queue's deliveries, newest first. */
  pushResponses(queue: string, options?: CallOptions) {
    return this.transport.call(routes.listPushResponses, { params: { queue } }, options);
  }

  /** Deletes a queue that has neither live nor dead tasks; otherwise `queue_not_empty`. */
  delete(queue: string, options?: CallOptions) {
    return this.transport.call(routes.deleteQueue, { params: { queue } }, options);
  }
}
