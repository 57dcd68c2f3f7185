import type { NewJoin, NewTask } from '@spool/contracts';
import type { AuditContext } from '../../shared/caller.js';

/** One request to enqueue tasks. */
export interface EnqueueCall {
  readonly queueName: string;
  readonly tasks: readonly NewTask[];
  readonly audit: AuditContext;
  /** The join to create for these tasks. A call with a join never shares its transaction with other calls. */
  readonly join?: NewJoin | undefined;
}
