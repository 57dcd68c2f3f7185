import { routes } from '@spool/contracts';
import type { CallOptions, QueryOf, Transport } from './transport.js';

/** The search of the console. */
export class Search {
  constructor(private readonly transport: Transport) {}

  /** Searches tasks, newest first. A page can be short or empty; the search has ended when `nextCursor` is null. */
  tasks(query: QueryOf<typeof routes.searchTasks>, options?: CallOptions) {
    return this.transport.call(routes.searchTasks, { query }, options);
  }

  /** The task whose id is the text, and the queues and threads that the text may mean. */
  suggestions(text: string, options?: CallOptions) {
    return this.transport.call(routes.getSuggestions, { query: { text } }, options);
  }
}
