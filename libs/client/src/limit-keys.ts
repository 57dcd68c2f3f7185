import { routes } from '@spool/contracts';
import type { CallOptions, QueryOf, Transport } from './transport.js';

/**
 * Shows how each `limitKey`, such as each customer, is doing.
 *
 * @see `docs/guides/customers.md`
 */
export class LimitKeys {
  constructor(private readonly transport: Transport) {}

  /** Lists the keys of each queue with the counts of their tasks, the worst first. */
  list(query: QueryOf<typeof routes.listLimitKeys> = {}, options?: CallOptions) {
    return this.transport.call(routes.listLimitKeys, { query }, options);
  }
}
