import { Injectable } from '@nestjs/common';
import type { EnqueuedTask, NewTask } from '@spool/contracts';
import { LongPollQueues } from '../../core/long-poll/long-poll-queues.js';
import { DirectClaimFailed } from '../../core/long-poll/direct-claims.js';
import { taskBatches } from '../../core/batching/call-batcher.js';
import { type Sharing, type LockWatch, QueueBatcher } from '../../core/batching/queue-batcher.js';
import { QueueStatsRecorder } from '../../core/statistics/stats-recorder.js';
import { TaskTransactions } from '../../core/transaction/task-transactions.js';
import { keyReused } from '../../http/idempotency.js';
import type { AuditContext } from '../../shared/caller.js';
import { isReplacing } from '../../core/change/deduplication.js';
import { enqueueOnce, type EnqueueOptions, type EnqueueOutcome, KeyRepeated } from './enqueue-once.js';
import type { EnqueueCall } from './enqueue-call.js';
import { enqueueIn, responsesOf } from './enqueue.js';
import { QueueFull } from './queue-full.js';

/**
 * Whether a call needs its own transaction. A call that replaces a task depends on the calls before it, and a join
 * would include every task in the transaction.
 */
const runsAlone = ({ tasks, join }: EnqueueCall): boolean => join !== undefined || tasks.some(isReplacing);

/** Enqueues each request's tasks atomically. Concurrent requests share a transaction, even across queues. */
@Injectable()
export class EnqueueService {
  private readonly batcher: QueueBatcher<EnqueueCall, EnqueueOutcome>;
  private readonly responses = new WeakMap<object, Promise<EnqueuedTask[]>>();

  constructor(
    private readonly transactions: TaskTransactions,
    private readonly recorder: QueueStatsRecorder,
    private readonly longPolls: LongPollQueues,
  ) {
    this.batcher = new QueueBatcher(transactions, (calls, watch) => this.runTogether(calls, watch), {
      queueOf: ({ queueName }) => queueName,
      sharingOf: (call) => this.sharingOf(call),
      bytesOf: ({ tasks }) => tasks.reduce((bytes, { payload }) => bytes + payload.length, 0),
      sizeOf: (call) => (runsAlone(call) ? taskBatches.batchSize : call.tasks.length),
    });
  }

  /**
   * Enqueues tasks in order (R4). If a task's `dedupKey` was already used within the queue's dedup window, the original
   * task is returned instead. Throws `dedup_conflict` if the key belongs to a different task. May also throw
   * `queue_not_found`, `queue_full` or `idempotency_key_reused`.
   */
  async enqueue(queueName: string, tasks: readonly NewTask[], audit: AuditContext): Promise<EnqueuedTask[]> {
    return await this.submit({ queueName, tasks, audit });
  }

  /** Like {@link enqueue}, but for a batch, which may have a join. */
  async enqueueBatch(
    queueName: string,
    call: Omit<EnqueueCall, 'queueName'>,
  ): Promise<{ tasks: EnqueuedTask[]; join?: { id: string } }> {
    const tasks = await this.submit({ queueName, ...call });
    const [first] = tasks;
    const id = call.join !== undefined && first !== undefined && 'joinId' in first ? first.joinId : undefined;
    return id === undefined ? { tasks } : { tasks, join: { id } };
  }

  private submit(call: EnqueueCall): Promise<EnqueuedTask[]> {
    const response = this.respondTo(call);
    this.responses.set(call, response);
    return response;
  }

  private async respondTo(call: EnqueueCall): Promise<EnqueuedTask[]> {
    try {
      const outcome = await this.batcher.submit(call);
      if (outcome === 'key-reused') throw keyReused();
      return outcome;
    } catch (error) {
      if (!(error instanceof QueueFull)) throw error;
      if (!(await error.isConfirmed(this.responses))) return await this.respondTo(call);
      this.recorder.recordRefusal(error.queueId);
      throw error;
    }
  }

  private sharingOf({ queueName }: EnqueueCall): Sharing {
    if (!this.transactions.spansQueues) return 'own-queue';
    return this.transactions.cache.queueNamed(queueName) === undefined ? 'unknown-queues' : 'all-queues';
  }

  /**
   * Runs calls in one transaction. If the batch is small and its queues are not blocked, two optimisations are tried:
   * claiming the new tasks for long-polling workers, and assuming that all idempotency keys are new. If either fails,
   * the batch is retried without them.
   */
  private async runTogether(calls: readonly EnqueueCall[], watch: LockWatch): Promise<EnqueueOutcome[]> {
    if (!watch.isWatched) return await this.runOnce(calls, watch);
    const direct = this.longPolls.directClaims();
    try {
      return await this.runOnce(calls, watch, { direct, assumesNewKeys: true });
    } catch (error) {
      if (!(error instanceof KeyRepeated || error instanceof DirectClaimFailed)) throw error;
    }
    return await this.runOnce(calls, watch);
  }

  private async runOnce(
    calls: readonly EnqueueCall[],
    watch: LockWatch,
    options: EnqueueOptions = {},
  ): Promise<EnqueueOutcome[]> {
    const { direct } = options;
    const purpose = { kind: 'enqueue', callers: calls.length, isTriedApart: true, ...watch } as const;
    const runner: Pick<TaskTransactions, 'run'> = direct ?? this.transactions;
    if (calls.some(({ audit }) => audit.idempotency !== undefined))
      return await runner.run(purpose, (transaction) => enqueueOnce(transaction, calls, options));
    const enqueued = await runner.run(purpose, (transaction) => enqueueIn(transaction, calls, direct));
    const responses = await responsesOf(enqueued);
    return calls.map((call) => responses.get(call) ?? []);
  }
}
