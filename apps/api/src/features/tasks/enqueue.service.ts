import { Injectable } from '@nestjs/common';
import type { EnqueuedTask, NewTask } from '@spool/contracts';
import { divideByCall, KeyedCallBatchers, taskBatches } from '../../core/transaction/call-batcher.js';
import { QueueStatsRecorder } from '../../core/transaction/stats-recorder.js';
import { TaskTransactions } from '../../core/transaction/task-transactions.js';
import { type Idempotency, keyReused } from '../../http/idempotency.js';
import type { AuditContext } from '../../shared/caller.js';
import { isReplacing } from '../../core/change/deduplication.js';
import { enqueueOnce, type EnqueueOutcome } from './enqueue-once.js';
import { at, type EnqueueCall, enqueueIn, responsesOf } from './enqueue.js';
import { QueueFull } from './queue-full.js';

/** Whether a call needs a transaction of its own: its effect depends on the call before it, or all tasks join. */
const runsAlone = ({ tasks, join }: EnqueueCall): boolean => join !== undefined || tasks.some(isReplacing);

/** Enqueues tasks, all of a request or none. Concurrent requests for one queue share a transaction. */
@Injectable()
export class EnqueueService {
  private readonly batchers: KeyedCallBatchers<EnqueueCall, EnqueueOutcome | QueueFull>;

  constructor(
    private readonly transactions: TaskTransactions,
    private readonly recorder: QueueStatsRecorder,
  ) {
    this.batchers = new KeyedCallBatchers((queueName, calls) => this.runAdmitted(queueName, calls), {
      ...taskBatches,
      sizeOf: (call) => (runsAlone(call) ? taskBatches.batchSize : call.tasks.length),
    });
  }

  /**
   * Enqueues tasks in order (R4). A task whose `dedupKey` was used within the queue's window is not enqueued: its result
   * is the first task of that key. Throws `queue_not_found`, `queue_full`, `idempotency_key_reused`, or
   * `dedup_conflict` for a key of another task.
   */
  async enqueue(
    queueName: string,
    tasks: readonly NewTask[],
    audit: AuditContext,
    idempotency: Idempotency | null,
  ): Promise<EnqueuedTask[]> {
    return await this.submit(queueName, { tasks, audit, idempotency });
  }

  /** The same for a batch, which may have a join. */
  async enqueueBatch(
    queueName: string,
    call: EnqueueCall,
  ): Promise<{ tasks: EnqueuedTask[]; join?: { id: string } }> {
    const tasks = await this.submit(queueName, call);
    const [first] = tasks;
    const id = call.join !== undefined && first !== undefined && 'joinId' in first ? first.joinId : undefined;
    return id === undefined ? { tasks } : { tasks, join: { id } };
  }

  private async submit(queueName: string, call: EnqueueCall): Promise<EnqueuedTask[]> {
    const outcome = await this.batchers.submit(queueName, call);
    if (outcome === 'key-reused') throw keyReused();
    if (!(outcome instanceof QueueFull)) return outcome;
    this.recorder.recordRefusal(outcome.queueId);
    throw outcome;
  }

  /** The batcher would repeat each call alone, so that a flood of a full queue would occupy every connection. */
  private async runAdmitted(
    queueName: string,
    calls: readonly EnqueueCall[],
  ): Promise<(EnqueueOutcome | QueueFull)[]> {
    try {
      return await this.runTogether(queueName, calls);
    } catch (error) {
      if (!(error instanceof QueueFull)) throw error;
      const others = calls.filter((call) => !error.refuses(call));
      const outcomes = others.length === 0 ? [] : await this.runAdmitted(queueName, others);
      return calls.map((call) => (error.refuses(call) ? error : at(outcomes, others.indexOf(call))));
    }
  }

  private async runTogether(queueName: string, calls: readonly EnqueueCall[]): Promise<EnqueueOutcome[]> {
    const purpose = { kind: 'enqueue', callers: calls.length, isTriedApart: true } as const;
    if (calls.some(({ idempotency }) => idempotency !== null))
      return await this.transactions.run(purpose, (transaction) =>
        enqueueOnce(transaction, queueName, calls),
      );
    const enqueued = await this.transactions.run(purpose, (transaction) =>
      enqueueIn(transaction, queueName, calls),
    );
    return divideByCall(
      calls.map(({ tasks }) => tasks),
      await responsesOf(enqueued),
    );
  }
}
