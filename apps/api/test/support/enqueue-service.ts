import { DirectClaims } from '../../src/core/long-poll/direct-claims.js';
import { EnqueueService } from '../../src/features/tasks/enqueue.service.js';

/** The service of a replica at which no caller waits. */
export const enqueueServiceOver = (transactions) =>
  new EnqueueService(transactions, null, {
    directClaims: () => new DirectClaims(new Map(), null, transactions),
  });
