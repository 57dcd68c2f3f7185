import { routes } from '@spool/contracts';
import type { CallOptions, QueryOf, Transport } from './transport.js';

/**
 * Reads, closes and deletes joins. A join enqueues a final task once all tasks of a batch have ended. To create a join, call
 * `tasks.enqueueJoin`.
 */
export class Joins {
  constructor(private readonly transport: Transport) {}

  /** Returns a join with its task counts. A closed join also has the id of its final task. */
  get(id: string, options?: CallOptions) {
    return this.transport.call(routes.getJoin, { params: { id } }, options);
  }

  /** Counts the tasks that an open join is still waiting for, grouped by queue and by why they have not ended. */
  explain(id: string, options?: CallOptions) {
    return this.transport.call(routes.explainJoin, { params: { id } }, options);
  }

  /** Lists joins, newest first. */
  list(query: QueryOf<typeof routes.listJoins> = {}, options?: CallOptions) {
    return this.transport.call(routes.listJoins, { query }, options);
  }

  /**
   * Enqueues the final task of a blocked join, although its tasks have not all completed. Returns the closed join.
   *
   * @throws {SpoolProblem} `conflict` if the join still has live tasks.
   */
  close(id: string, options?: CallOptions) {
    return this.transport.call(routes.closeJoin, { params: { id } }, options);
  }

  /**
   * Deletes an open join, so that its final task is never enqueued. Its other tasks stay.
   *
   * @throws {SpoolProblem} `conflict` if the join is already closed.
   */
  delete(id: string, options?: CallOptions) {
    return this.transport.call(routes.deleteJoin, { params: { id } }, options);
  }
}
