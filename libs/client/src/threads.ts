import { routes, type Thread, type ThreadSummary } from '@spool/contracts';
import { localProblem } from './errors.js';
import { isDotSegment, type BodyOf, type CallOptions, type QueryOf, type Transport } from './transport.js';

/** A thread. `next` and `deadCount` are missing for the ids `.` and `..`, which only the list returns. */
export type ThreadView = ThreadSummary & Partial<Pick<Thread, 'next' | 'ifItFails' | 'deadCount'>>;

const threadNotFound = (threadId: string) =>
  localProblem('thread_not_found', 'Not Found', `No thread "${threadId}" has members.`);

/** `queue` names a queue with its own threads. */
type Scoped<Body> = Body & QueryOf<typeof routes.getThread>;

/** Threads, their members, their history and their holds. */
export class Threads {
  constructor(private readonly transport: Transport) {}

  /** Lists threads, by age or size. */
  list(query: QueryOf<typeof routes.listThreads> = {}, options?: CallOptions) {
    return this.transport.call(routes.listThreads, { query }, options);
  }

  /** A thread: its running member, its head and when that runs; `queue` for a queue with its own threads. */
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

  /** Lists a thread's members, in running order. */
  members(threadId: string, query: QueryOf<typeof routes.listMembers> = {}, options?: CallOptions) {
    if (isDotSegment(threadId)) {
      return this.transport.call(routes.listMembersByQuery, { query: { ...query, threadId } }, options);
    }
    return this.transport.call(routes.listMembers, { params: { threadId }, query }, options);
  }

  /** Lists a thread's runs, newest first, also after its last member has left. */
  history(threadId: string, query: QueryOf<typeof routes.listThreadHistory> = {}, options?: CallOptions) {
    if (isDotSegment(threadId)) {
      const ofThread = { ...query, threadId };
      return this.transport.call(routes.listThreadHistoryByQuery, { query: ofThread }, options);
    }
    return this.transport.call(routes.listThreadHistory, { params: { threadId }, query }, options);
  }

  /** Plays a change on a copy: the order of each thread before and after. It changes nothing. */
  forecast(request: BodyOf<typeof routes.forecast>, options?: CallOptions) {
    return this.transport.call(routes.forecast, { body: request }, options);
  }

  /** Lists held threads, oldest hold first. */
  holds(query: QueryOf<typeof routes.listThreadHolds> = {}, options?: CallOptions) {
    return this.transport.call(routes.listThreadHolds, { query }, options);
  }

  /** Holds a thread: the member in progress continues, and no other is dequeued (R22). */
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

  /** Retries in front, skips or drops the dead task that holds a thread (R23). */
  resolve(threadId: string, request: Scoped<BodyOf<typeof routes.resolveThread>>, options?: CallOptions) {
    const { queue, ...body } = request;
    const query = { queue };
    return isDotSegment(threadId)
      ? this.transport.call(routes.resolveThreadByBody, { query, body: { ...body, threadId } }, options)
      : this.transport.call(routes.resolveThread, { params: { threadId }, query, body }, options);
  }
}
