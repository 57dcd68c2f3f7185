import { Injectable } from '@nestjs/common';
import { WorkersSeen } from '../../store/workers.js';
import type { Bookmarks } from '../transaction/bookmarks.js';
import { TaskTransactions } from '../transaction/task-transactions.js';
import { type ClaimRequest, type ClaimResult, claimTasks, sharesOf } from './claim.js';
import { RefusedLeases } from './refused-leases.js';

/** Runs the transaction of a dequeue, for all callers that wait in one queue. */
@Injectable()
export class Claims {
  constructor(
    private readonly transactions: TaskTransactions,
    private readonly workers: WorkersSeen,
    private readonly refusedLeases: RefusedLeases,
  ) {}

  get bookmarks(): Bookmarks {
    return this.transactions.bookmarks;
  }

  /** Records the call of a worker that begins to wait without a claim. */
  noteCall(queueId: number, request: ClaimRequest): void {
    this.workers.note(queueId, [request]);
  }

  async claim(queueName: string, requests: readonly ClaimRequest[]): Promise<ClaimResult> {
    try {
      return await this.claimOnce(queueName, requests);
    } catch (error) {
      await this.refusedLeases.repairOrThrow(queueName, error);
      return await this.claimOnce(queueName, requests);
    }
  }

  private async claimOnce(queueName: string, requests: readonly ClaimRequest[]): Promise<ClaimResult> {
    const purpose = { kind: 'dequeue', callers: requests.length } as const;
    const startedAtMs = performance.now();
    const claim = await this.transactions.run(purpose, (transaction) =>
      claimTasks(transaction, queueName, requests),
    );
    const { queue, isUnfinished, retryInMs, hasLeftSuspects } = claim;
    if (queue !== null) this.workers.note(queue.id, requests);
    if (queue !== null && claim.leased === null)
      this.bookmarks.noteUse(queue.id, performance.now() - startedAtMs);
    return { queue, shares: await sharesOf(claim), isUnfinished, retryInMs, hasLeftSuspects };
  }
}
