import { changeEvent, endEvent, routes, type ChangeEvent, type ChangeKind } from '@spool/contracts';
import { createParser, type EventSourceMessage } from 'eventsource-parser';
import { z } from 'zod';
import { isUnexpectedAnswer, SpoolConnectionError } from './errors.js';
import { isOutage, isTransient, jitteredDelayMs, wait } from './retry.js';
import type { BodyOf, CallOptions, QueryOf, Transport } from './transport.js';

/** An event of the service: a `change`, `reset` (read everything again), or a heartbeat (`alive`). */
export type SpoolEvent =
  | { readonly kind: 'ready' | 'reset' | 'alive' }
  | { readonly kind: 'change'; readonly changes: ChangeEvent['changes'] };

const reconnectDelays = { initialMs: 500, maxMs: 10_000 };

// A newer Spool version may send new kinds of changes, or new reasons for ending the stream. These schemas accept such
// unknown values, as the client does for every enum.
const changeOfAnyKind = changeEvent.shape.changes.element.extend({
  kind: z.custom<ChangeKind>((kind) => typeof kind === 'string'),
});
const changesOfAnyKind = changeEvent.extend({ changes: z.array(changeOfAnyKind) });
const endOfAnyReason = endEvent.extend({ reason: z.string() });

const eventOf = ({ event: name, data }: EventSourceMessage): SpoolEvent | null => {
  switch (name) {
    case 'change':
      return { kind: 'change', changes: changesOfAnyKind.parse(JSON.parse(data)).changes };
    case 'ready':
    case 'reset':
    case 'alive':
      return { kind: name };
    default:
      return null;
  }
};

interface Position {
  lastId: string | null;
}

/** Changes on all replicas, as they happen. */
export class Events {
  constructor(private readonly transport: Transport) {}

  /**
   * Yields changes until the signal fires. After a lost connection the stream reconnects and resumes; `reset` reports
   * that it could not resume. Throws SpoolProblem if Spool refuses the caller.
   */
  async *follow(options: Pick<CallOptions, 'signal'> = {}): AsyncGenerator<SpoolEvent, void, undefined> {
    const position: Position = { lastId: null };
    let failures = 0;
    let hasConnected = false;
    const isOver = (): boolean => options.signal?.aborted === true;
    while (!isOver()) {
      try {
        for await (const event of this.#stream(position, options)) {
          failures = 0;
          hasConnected = true;
          yield event;
        }
      } catch (error) {
        if (isOver()) return;
        // If the stream has connected before, treat a page that is not from Spool or a redirect to one, such as a
        // maintenance page, as a temporary outage and reconnect.
        const isPage = hasConnected && isUnexpectedAnswer(error) && error.status < 400;
        if (!(hasConnected ? isOutage(error) : isTransient(error)) && !isPage) throw error;
      }
      failures += 1;
      await wait(jitteredDelayMs(failures, reconnectDelays, { random: Math.random() }), options.signal);
    }
  }

  /** Yields the events of one stream, until it ends. */
  async *#stream(
    position: Position,
    { signal }: Pick<CallOptions, 'signal'>,
  ): AsyncGenerator<SpoolEvent, void, undefined> {
    const headers = position.lastId === null ? {} : { 'last-event-id': position.lastId };
    const parsed: EventSourceMessage[] = [];
    const parser = createParser({ onEvent: (streamed) => parsed.push(streamed) });
    const call = { headers, ...(signal === undefined ? {} : { signal }) };
    for await (const chunk of this.transport.stream(routes.streamEvents, call)) {
      parser.feed(chunk);
      for (const streamed of parsed.splice(0)) {
        position.lastId = streamed.id ?? position.lastId;
        if (streamed.event === 'end') {
          const { reason } = endOfAnyReason.parse(JSON.parse(streamed.data));
          throw new SpoolConnectionError(`Spool ended the stream of events: ${reason}.`);
        }
        const event = eventOf(streamed);
        if (event !== null) yield event;
      }
    }
  }
}

/** Rates, latencies and queue depth over time. */
export class Statistics {
  constructor(private readonly transport: Transport) {}

  /** Returns statistics for one queue, or for all queues that the caller may access. Defaults to the last hour. */
  get(query: QueryOf<typeof routes.getStatistics> = {}, options?: CallOptions) {
    return this.transport.call(routes.getStatistics, { query }, options);
  }

  /** Records that workers were deployed just now, for one queue or for all queues. */
  noteDeploy(deploy: BodyOf<typeof routes.createDeploy>, options?: CallOptions) {
    return this.transport.call(routes.createDeploy, { body: deploy }, options);
  }

  /** Lists queues with their rates over the last minute and their depths over the last hour. */
  queues(query: QueryOf<typeof routes.listQueueActivity> = {}, options?: CallOptions) {
    return this.transport.call(routes.listQueueActivity, { query }, options);
  }
}

/** The problems that need an operator. */
export class Problems {
  constructor(private readonly transport: Transport) {}

  /** Lists the problems of a queue, or of all queues of the caller, the most urgent first. */
  list(query: QueryOf<typeof routes.listProblems> = {}, options?: CallOptions) {
    return this.transport.call(routes.listProblems, { query }, options);
  }

  /** Lists the errors of recent failed attempts in a queue, or in all queues of the caller, newest first. */
  recentErrors(query: QueryOf<typeof routes.listRecentErrors> = {}, options?: CallOptions) {
    return this.transport.call(routes.listRecentErrors, { query }, options);
  }
}

/** Workers that have called Spool in the last few minutes. */
export class Workers {
  constructor(private readonly transport: Transport) {}

  /** Lists workers: their queues, leases and last call. */
  list(query: QueryOf<typeof routes.listWorkers> = {}, options?: CallOptions) {
    return this.transport.call(routes.listWorkers, { query }, options);
  }
}

/** The health of the service. */
export class Health {
  constructor(private readonly transport: Transport) {}

  /** Whether the process runs. */
  live(options?: CallOptions) {
    return this.transport.call(routes.live, {}, options);
  }

  /** Whether the database is reachable and its migrations are current; rejects with 503 otherwise. */
  ready(options?: CallOptions) {
    return this.transport.call(routes.ready, {}, options);
  }
}
