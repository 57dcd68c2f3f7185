import { routes, type Thread, type ThreadSummary } from '@spool/contracts';
import { localProblem } from './errors.js';
import { isDotSegment, type BodyOf, type CallOptions, type QueryOf, type Transport } from './transport.js';

/**
 * A thread, as `threads.get` returns it. The ids `.` and `..` cannot appear in a URL path, so those threads are read
 * through the list call, and lack `next`, `ifItFails` and `deadCount`.
 */
export type ThreadView = ThreadSummary & Partial<Pick<Thread, 'next' | 'ifItFails' | 'deadCount'>>;

const threadNotFound = (threadId: string) =>
  localProblem('thread_not_found', 'Not Found', `No thread "${threadId}" has members.`);

/** Adds `queue`, which is needed for a queue with `threadScope: 'queue'`. */
type Scoped<Body> = Body & QueryOf<typeof routes.getThread>;

/**
 * Reads and holds threads. A thread is the set of unfinished tasks with one `threadId`. For a queue with
 * `threadScope: 'queue'`, also pass `queue` in the query or request.
 *
 * @see `docs/concepts.md#threads`
 */
export class Threads {
  constructor(private readonly transport: Transport) {}

  /** Lists threads, by age or size. */
  list(query: QueryOf<typeof routes.listThreads> = {}, options?: CallOptions) {
    return this.transport.call(routes.listThreads, { query }, options);
  }

  /**
   * Returns a thread with its running task, its next task, and when the next task can run.
   *
   * @throws {SpoolProblem} `thread_not_found` if there is no such thread.
   */
  async get(
    threadId: string,
    query: QueryOf<typeof routes.getThread> = {},
    options?: CallOptions,
  ): Promise<ThreadView> {
    if (!isDotSegment(threadId)) {
      return this.transport.call(routes.getThread, { params: { threadId }, query }, options);
    }
    const { items } = await this.list({ ...query, threadId }, options);
    const [found] = items;
    if (found === undefined) throw threadNotFound(threadId);
    return found;
  }

  /** Lists the unfinished tasks of a thread, in the order in which they will run. */
  members(threadId: string, query: QueryOf<typeof routes.listMembers> = {}, options?: CallOptions) {
    if (isDotSegment(threadId)) {
      return this.transport.call(routes.listMembersByQuery, { query: { ...query, threadId } }, options);
    }
    return this.transport.call(routes.listMembers, { params: { threadId }, query }, options);
  }

  /**
   * Lists the attempts that ran in a thread, newest first. Each page also has the `events` of its time: holds, and tasks
   * that left without completing. This also works after the thread has ended.
   */
  history(threadId: string, query: QueryOf<typeof routes.listThreadHistory> = {}, options?: CallOptions) {
    if (isDotSegment(threadId)) {
      const ofThread = { ...query, threadId };
      return this.transport.call(routes.listThreadHistoryByQuery, { query: ofThread }, options);
    }
    return this.transport.call(routes.listThreadHistory, { params: { threadId }, query }, options);
  }

  /**
   * Previews how a change would affect the order of tasks, and changes nothing. It covers up to 100 tasks, and
   * returns `complete: false` if there may be more.
   *
   * @see `docs/guides/order-and-holds.md#why-is-a-task-not-running`
   */
  forecast(request: BodyOf<typeof routes.forecast>, options?: CallOptions) {
    return this.transport.call(routes.forecast, { body: request }, options);
  }

  /** Lists threads with their recent and waiting tasks. Stuck threads come first, each with its reason. */
  strips(query: QueryOf<typeof routes.listThreadStrips> = {}, options?: CallOptions) {
    return this.transport.call(routes.listThreadStrips, { query }, options);
  }

  /**
   * Returns the tasks that ended in a thread, the task at its front, and the tasks that wait.
   *
   * @throws {SpoolProblem} `thread_not_found` if the thread has no task that Spool still keeps, and no hold.
   */
  strip(
    threadId: string,
    query: Omit<QueryOf<typeof routes.getThreadStrip>, 'threadId'> = {},
    options?: CallOptions,
  ) {
    return this.transport.call(routes.getThreadStrip, { query: { ...query, threadId } }, options);
  }

  /** Lists held threads, oldest hold first. */
  holds(query: QueryOf<typeof routes.listThreadHolds> = {}, options?: CallOptions) {
    return this.transport.call(routes.listThreadHolds, { query }, options);
  }

  /**
   * Puts a thread on hold, so that workers get none of its tasks. A task that is already running continues.
   *
   * @see `docs/reference/guarantees.md#r22-hold`
   */
  hold(threadId: string, request: Scoped<BodyOf<typeof routes.holdThread>>, options?: CallOptions) {
    const { queue, ...body } = request;
    const query = { queue };
    return isDotSegment(threadId)
      ? this.transport.call(routes.holdThreadByBody, { query, body: { ...body, threadId } }, options)
      : this.transport.call(routes.holdThread, { params: { threadId }, query, body }, options);
  }

  /** Ends the hold of a thread, if it has one. */
  release(
    threadId: string,
    request: Scoped<BodyOf<typeof routes.releaseThread>> = {},
    options?: CallOptions,
  ) {
    const { queue, ...body } = request;
    const query = { queue };
    return isDotSegment(threadId)
      ? this.transport.call(routes.releaseThreadByBody, { query, body: { ...body, threadId } }, options)
      : this.transport.call(routes.releaseThread, { params: { threadId }, query, body }, options);
  }

  /**
   * Ends a hold that a dead task caused. `retry` restarts that task at the front of the thread, `skip` leaves it
   * in the dead letter queue, and `drop` deletes it.
   *
   * @see `docs/reference/guarantees.md#r23-a-death-that-holds`
   */
  resolve(threadId: string, request: Scoped<BodyOf<typeof routes.resolveThread>>, options?: CallOptions) {
    const { queue, ...body } = request;
    const query = { queue };
    return isDotSegment(threadId)
      ? this.transport.call(routes.resolveThreadByBody, { query, body: { ...body, threadId } }, options)
      : this.transport.call(routes.resolveThread, { params: { threadId }, query, body }, options);
  }
}
