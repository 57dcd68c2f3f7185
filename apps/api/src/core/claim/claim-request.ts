import type { QueueConfiguration } from '@spool/contracts';
import type { AuditContext } from '../../shared/caller.js';
import type { TypeFilter } from '../transaction/type-walks.js';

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
  /** Set where the caller asks for reserved members. */
  readonly lookahead?: number;
  /** Set where the caller gave its call an id. */
  readonly dequeueDigest?: string;
  /** Set where the audit log records the claim: it records operators, but no workers with keys. */
  readonly audit?: AuditContext;
}

/** The requests of a transaction for the same types of one queue. Without requests it only shows that the queue exists. */
export interface ClaimGroup {
  readonly queueName: string;
  readonly requests: readonly ClaimRequest[];
}
