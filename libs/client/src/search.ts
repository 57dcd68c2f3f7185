import { routes } from '@spool/contracts';
import type { BodyOf, CallOptions, QueryOf, Transport } from './transport.js';

/** The search of the console. */
export class Search {
  constructor(private readonly transport: Transport) {}

  /** Searches tasks, newest first. A page can be short or empty; the search has ended when `nextCursor` is null. */
  tasks(query: QueryOf<typeof routes.searchTasks>, options?: CallOptions) {
    return this.transport.call(routes.searchTasks, { query }, options);
  }

  /**
   * Suggests tasks, queues and threads that match a search text. With `limitKeys`, it also looks for live tasks that
   * have the text as their limit key.
   */
  suggestions(text: string, { limitKeys, ...options }: CallOptions & { readonly limitKeys?: boolean } = {}) {
    return this.transport.call(
      routes.getSuggestions,
      { query: { text, ...(limitKeys === true && { limitKeys }) } },
      options,
    );
  }
}

/** The saved searches of operators. These calls need a session. */
export class Views {
  constructor(private readonly transport: Transport) {}

  /** Lists the operator's own views and the views that others have shared, ordered by name. */
  list(options?: CallOptions) {
    return this.transport.call(routes.listViews, {}, options);
  }

  /** Saves a view, or replaces the operator's view of that name. */
  save(view: BodyOf<typeof routes.saveView>, options?: CallOptions) {
    return this.transport.call(routes.saveView, { body: view }, options);
  }

  /** Deletes one of the operator's views. An administrator of all queues can also delete shared views. */
  delete(id: string, options?: CallOptions) {
    return this.transport.call(routes.deleteView, { params: { id } }, options);
  }
}
