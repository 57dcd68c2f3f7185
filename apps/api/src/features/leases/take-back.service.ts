import { Injectable } from '@nestjs/common';
import type { ItemRefusal, TakeBackBatch, TakeBackResult } from '@spool/contracts';
import { takeBack } from '../../core/change/take-back.js';
import { TaskTransactions } from '../../core/transaction/task-transactions.js';
import { once } from '../../http/idempotency.js';
import type { AuditContext } from '../../shared/caller.js';

type Results = readonly (TakeBackResult | ItemRefusal)[];

/** Thrown to roll back a dry run's transaction and pass its results out. */
class Previewed extends Error {
  constructor(readonly results: Results) {
    super('A preview was rolled back.');
  }
}

/** Takes tasks back from workers. */
@Injectable()
export class TakeBackService {
  constructor(private readonly transactions: TaskTransactions) {}

  /**
   * Ends the leases of tasks, and returns a result for each item. With `dryRun`, nothing changes. `check` can refuse the
   * whole call before the commit, which leaves its idempotency key free.
   */
  async takeBack(
    { dryRun, ...request }: TakeBackBatch,
    audit: AuditContext,
    check?: (results: Results) => unknown,
  ): Promise<Results> {
    try {
      return await this.transactions.run(
        { kind: 'settle' },
        once(audit, async (transaction) => {
          const results = await takeBack(transaction, request, audit);
          check?.(results);
          if (dryRun) throw new Previewed(results);
          return results;
        }),
      );
    } catch (error) {
      if (error instanceof Previewed) return error.results;
      throw error;
    }
  }
}
