import { Injectable } from '@nestjs/common';
import { type LeaseCheck, limits } from '@spool/contracts';
import { CallBatcher } from '../../core/batching/call-batcher.js';
import { Database } from '../../database/database.js';
import { type Caller, coversQueue } from '../../shared/caller.js';
import { idsOf } from '../../shared/collections.js';
import { readLeasedTasks } from '../../store/leases/leases.js';

interface CheckCall extends LeaseCheck {
  readonly caller: Caller;
}

/**
 * Lets workers check for lost leases between keepalives. A check neither writes nor locks, and concurrent calls share
 * one read.
 */
@Injectable()
export class LeaseCheckService {
  private readonly batcher = new CallBatcher((calls: readonly CheckCall[]) => this.findAll(calls), {
    sizeOf: ({ items }) => items.length,
    batchSize: limits.batchItems,
    batchesAtOnce: 1,
    largeBatchesAtOnce: 1,
    mayRepeat: () => false,
  });

  constructor(private readonly database: Database) {}

  /** Returns the ids of tasks whose lease token is no longer valid (R12), or whose queue the caller may not access. */
  findLost({ items }: LeaseCheck, caller: Caller): Promise<string[]> {
    return this.batcher.submit({ items, caller });
  }

  private async findAll(calls: readonly CheckCall[]): Promise<string[][]> {
    const tokens = calls.flatMap(({ items }) => items.map(({ leaseToken }) => leaseToken));
    const leased = await this.database.read((sql) => readLeasedTasks(sql, tokens));
    return calls.map(({ items, caller }) => {
      const lost = items.filter(({ id, leaseToken }) => {
        const task = leased.get(leaseToken);
        return task?.ids.includes(id) !== true || !coversQueue(caller, task.queue);
      });
      return idsOf(lost);
    });
  }
}
