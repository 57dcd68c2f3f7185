/** Pure functions that decide which request a worker sends next. */
import { limits } from '@spool/contracts';

/** A settlement that has not been sent: its approximate size, and whether it needs a request of its own. */
export interface PendingResult {
  readonly bytes: number;
  readonly isSentAlone: boolean;
  /** If this is the report of a reservation, the number of tasks that it settles. */
  readonly members?: number;
  readonly followUps?: number;
}

/** The state that decides the next request of a worker. */
export interface WorkerState {
  /** The number of tasks that may be running or waiting. */
  readonly capacity: number;
  /** The number of tasks that are running or waiting. */
  readonly held: number;
  /** The number of tasks asked for by requests in flight. */
  readonly requested: number;
  readonly pending: readonly PendingResult[];
  /** The number of settling requests in flight. */
  readonly settling: number;
  readonly isPolling: boolean;
  readonly isStopping: boolean;
  /**
   * Whether dequeues return reserved tasks (lookahead). If so, only one settling request is in flight at a time. A
   * second would delay the first one's response, whose reserved tasks may start only for a short time (A4).
   */
  readonly isReserving?: boolean;
}

/**
 * The next request: `settle` sends the first `count` results and dequeues up to `max` tasks in the same round trip,
 * `poll` waits for tasks, `none` waits for the requests in flight.
 */
type NextRequest =
  | { readonly kind: 'settle'; readonly count: number; readonly max: number }
  | { readonly kind: 'poll'; readonly max: number }
  | { readonly kind: 'none' };

/**
 * The maximum number of settling requests in flight. With two, the worker prepares one while the service processes the
 * other.
 */
const maxSettling = 2;
const maxResults = 500;
/**
 * The size limit for the settlements in one request. It is well below the body limit, because sizes are counted in
 * characters, and a character can take three bytes.
 */
export const maxRequestBytes = limits.requestBodyBytes / 4;

/** How many of the first results fit into one request. */
const resultsThatFit = (pending: readonly PendingResult[]): number => {
  let bytes = 0;
  let items = 0;
  let followUps = 0;
  let count = 0;
  for (const result of pending) {
    bytes += result.bytes;
    items += result.members ?? 1;
    followUps += result.followUps ?? 0;
    const fits =
      count < maxResults &&
      items <= limits.batchItems &&
      followUps <= limits.followUps &&
      bytes <= maxRequestBytes &&
      !result.isSentAlone;
    if (count > 0 && !fits) break;
    count += 1;
    if (result.isSentAlone) break;
  }
  return count;
};

/** How many reports for running reservations to put in the next request. These reports go before all other requests. */
export const reportsToSend = (due: readonly PendingResult[], inFlight: number): number =>
  inFlight < maxSettling ? resultsThatFit(due) : 0;

/** Decides a worker's next request. It never waits to fill a batch: later results go into a later request. */
export const nextRequest = (state: WorkerState): NextRequest => {
  const { capacity, held, requested, pending, settling, isPolling, isStopping } = state;
  const free = Math.max(0, capacity - held - requested);
  const max = isStopping ? 0 : Math.min(free, limits.dequeueTasks);
  if (pending.length > 0) {
    if (settling >= (state.isReserving === true ? 1 : maxSettling)) return { kind: 'none' };
    const count = resultsThatFit(pending);
    // Do not dequeue while many reserved tasks still wait to be settled. A dequeue can bring more tasks than one
    // request can settle, so the worker would fall further behind.
    const isBehind = pending.slice(count).reduce((sum, { members = 0 }) => sum + members, 0) >= maxResults;
    // Do not add a dequeue to a settlement that is sent alone after a refusal. It may be refused again, and the dequeue
    // would fail with it.
    return { kind: 'settle', count, max: pending[0]?.isSentAlone === true || isBehind ? 0 : max };
  }
  return max > 0 && !isPolling ? { kind: 'poll', max } : { kind: 'none' };
};
