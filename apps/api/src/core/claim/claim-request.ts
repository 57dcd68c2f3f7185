import type { QueueConfiguration } from '@spool/contracts';
import type { AuditContext } from '../../shared/caller.js';
import type { QueueRecord } from '../../store/queues/queues.js';
import type { TypeFilter } from '../transaction/type-scans.js';

/** A caller's request for tasks of a queue. */
export interface ClaimRequest {
  readonly max: number;
  readonly workerId: string;
  /** The caller's own timeout, or null for the queue's. */
  readonly keepaliveTimeoutMs: number | null;
  /** Set for a push: the length of its lease by the queue's settings at the claim. `maxRunMs` does not cut it. */
  readonly leaseMsOf?: (configuration: QueueConfiguration) => number;
  /** Set where the caller takes only tasks of some types. */
  readonly types?: TypeFilter;
  /** How many further tasks of a thread the caller wants to reserve with each task (A2). */
  readonly lookahead?: number;
  /** Set where the caller gave its call an id. */
  readonly dequeueDigest?: string;
  /**
   * Set for an exchange in a queue that is known to be empty. It claims only if its own transaction has made tasks
   * ready, and leaves new tasks to the callers that already wait.
   */
  readonly wantsOnlySuccessors?: true;
  /** Set where the caller may be kept waiting for a moment, in favour of the workers of other types (L9). */
  readonly mayYield?: true;
  /** Set where the audit log records the claim: it records operators, but no workers with keys. */
  readonly audit?: AuditContext;
}

/**
 * The requests of a transaction for the same types of one queue. Without requests it only shows that the queue exists.
 */
export interface ClaimGroup {
  readonly queueName: string;
  readonly requests: readonly ClaimRequest[];
}

/**
 * Whether a caller gets the next task of a thread by an exchange, and uses long polls only for other tasks. Push slots
 * do so, and so do the libraries, whose calls have ids. Any other caller may complete a task at one replica and dequeue
 * at another, and must then get the thread's next task at once.
 */
export const isExchanging = ({ dequeueDigest, leaseMsOf }: ClaimRequest): boolean =>
  dequeueDigest !== undefined || leaseMsOf !== undefined;

/**
 * A reservation is valid only briefly (A4), so a request that may get one does not wait for the work of other queues.
 */
export const mayReserve = ({ configuration }: QueueRecord, { lookahead = 0 }: ClaimRequest): boolean =>
  configuration.lookahead > 0 && lookahead > 0;
