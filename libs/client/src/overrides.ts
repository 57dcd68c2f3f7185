import { routes } from '@spool/contracts';
import type { BodyOf, CallOptions, QueryOf, Transport } from './transport.js';

type WithoutKey<Body> = Omit<Body, 'limitKey'>;

/**
 * Pauses or limits one `limitKey` of a queue, such as one customer. Changes need the scope `operate`.
 *
 * @see `docs/guides/priorities-and-limits.md#pause-or-limit-one-customer`
 */
export class Overrides {
  constructor(private readonly transport: Transport) {}

  /** Lists the keys that are paused or have their own limits, in one queue or in all queues. */
  list(query: QueryOf<typeof routes.listOverrides> = {}, options?: CallOptions) {
    return this.transport.call(routes.listOverrides, { query }, options);
  }

  /**
   * Stops handing out the tasks of a key until {@link resume}, or until the end that `forMs` or `until` gives. Running
   * tasks continue. If the key already has a pause that ends later, that pause stays, unless you pass `shorten: true`.
   */
  pause(
    queue: string,
    limitKey: string,
    request: WithoutKey<BodyOf<typeof routes.pauseLimitKey>> = {},
    options?: CallOptions,
  ) {
    const body = { ...request, limitKey };
    return this.transport.call(routes.pauseLimitKey, { params: { queue }, body }, options);
  }

  /** Ends the pause of a key, if it has one. The key keeps its own limits. */
  resume(
    queue: string,
    limitKey: string,
    request: WithoutKey<BodyOf<typeof routes.resumeLimitKey>> = {},
    options?: CallOptions,
  ) {
    const body = { ...request, limitKey };
    return this.transport.call(routes.resumeLimitKey, { params: { queue }, body }, options);
  }

  /**
   * Replaces a key's own limits. If you omit `maxInProgress` or `rate`, the queue's `perKey` value applies.
   *
   * @throws {SpoolProblem} `forbidden` if the limits allow more than `perKey`, and the API key lacks the scope `admin`.
   */
  setLimits(
    queue: string,
    limitKey: string,
    request: WithoutKey<BodyOf<typeof routes.setKeyLimits>>,
    options?: CallOptions,
  ) {
    const body = { ...request, limitKey };
    return this.transport.call(routes.setKeyLimits, { params: { queue }, body }, options);
  }

  /** Removes a key's own limits, so that `perKey` applies again. A paused key stays paused. */
  removeLimits(
    queue: string,
    limitKey: string,
    request: WithoutKey<BodyOf<typeof routes.removeKeyLimits>> = {},
    options?: CallOptions,
  ) {
    const body = { ...request, limitKey };
    return this.transport.call(routes.removeKeyLimits, { params: { queue }, body }, options);
  }
}
