import type { QueueConfiguration } from '@spool/contracts';
import type { AuditContext } from '../../shared/caller.js';
import type { QueueRecord } from '../../store/queues/queues.js';
import type { TypeFilter } from './type-filter.js';

/** A caller's request for tasks of a queue. */
export interface ClaimRequest {
  readonly max: number;
  readonly workerId: string;
  /** The caller's own timeout, or null for the queue's. */
  readonly keepaliveTimeoutMs: number | null;
  /** Set for pushes. Computes the lease duration from the queue's current settings. `maxRunMs` does not cap it. */
  readonly leaseMsOf?: (configuration: QueueConfiguration) => number;
  /** The task types that the caller accepts. Defaults to all types. */
  readonly types?: TypeFilter;
  /** How many further tasks of a thread the caller wants to reserve with each task (A2). */
  readonly lookahead?: number;
  /** A hash that identifies this call. Set only if the caller sent an id for the call. */
  readonly dequeueDigest?: string;
  /**
   * If set, the exchange claims only if its own transaction made tasks ready, such as the next task of a thread. It is
   * set when the queue is empty and other callers are already waiting, so that newly enqueued tasks go to those
   * callers.
   */
  readonly wantsOnlySuccessors?: true;
  /** Set if the caller can be delayed briefly, to leave a slot or token to workers for other task types (L9). */
  readonly mayYield?: true;
  /** How many claims in a row have just lost all their tasks to expiry (E1). */
  readonly expiredClaims?: number;
  /** Set if the claim must be audited. Operators are audited, but workers that use API keys are not. */
  readonly audit?: AuditContext;
}

/**
 * The requests in one transaction that want the same task types from the same queue. If `requests` is empty, the claim
 * only checks that the queue exists.
 */
export interface ClaimGroup {
  readonly queueName: string;
  readonly requests: readonly ClaimRequest[];
}

/**
 * Whether the caller uses exchanges, and so gets a thread's next task in the call that settles the previous one. Pushes
 * do (they set `leaseMsOf`), and so do the client libraries (they set `dequeueDigest`). Any other caller may complete a
 * task on one replica and dequeue on another, and that dequeue must find the thread's next task at once.
 */
export const isExchanging = ({ dequeueDigest, leaseMsOf }: ClaimRequest): boolean =>
  dequeueDigest !== undefined || leaseMsOf !== undefined;

/**
 * Whether a request may reserve further tasks of a thread (lookahead). Reservations expire quickly (A4), so such a
 * request must not be delayed by sharing a transaction with other queues.
 */
export const mayReserve = ({ configuration }: QueueRecord, { lookahead = 0 }: ClaimRequest): boolean =>
  configuration.lookahead > 0 && lookahead > 0;

/**
 * What a queue has for a group of callers. Searches, claims, long polls and the poller all use these words:
 * - `ready`: there may be tasks, so a claim is worth running.
 * - `empty`: no task is ready.
 * - `blocked`: a limit, the breaker or a pause may be holding tasks back.
 */
export type Availability = 'ready' | 'empty' | 'blocked';

export const askedOf = ({ requests }: ClaimGroup): number => requests.reduce((sum, { max }) => sum + max, 0);
