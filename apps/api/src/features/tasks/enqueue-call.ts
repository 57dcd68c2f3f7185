import type { NewJoin, NewTask } from '@spool/contracts';
import type { Idempotency } from '../../http/idempotency.js';
import type { AuditContext } from '../../shared/caller.js';

/** One request to enqueue tasks. */
export interface EnqueueCall {
  readonly queueName: string;
  readonly tasks: readonly NewTask[];
  readonly audit: AuditContext;
  readonly idempotency: Idempotency | null;
  /** A call with a join has a transaction of its own. */
  readonly join?: NewJoin | undefined;
}
