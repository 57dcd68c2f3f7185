import { setImmediate as nextTurn } from 'node:timers/promises';
import { systemAuditContext } from '@spool/api/shared/caller.js';
import type { ClaimedTask } from '@spool/api/core/claim/lease-tasks.js';
import { applyReports } from '@spool/api/core/change/report.js';
import { claimTasks } from '@spool/api/core/claim/claim.js';
import { arrivalOf, insertPlaced, placeTasks } from '@spool/api/core/change/insert.js';
import { Notifier } from '@spool/api/core/transaction/notifier.js';
import { QueueStatsRecorder } from '@spool/api/core/transaction/stats-recorder.js';
import { TaskTransactions } from '@spool/api/core/transaction/task-transactions.js';
import { connectDataSource } from '@spool/api/database/data-source.js';
import { Database } from '@spool/api/database/database.js';
import { prepareDatabase } from '@spool/api/database/prepare-database.js';
import { createQueue, findQueue, type QueueRecord } from '@spool/api/store/queues/queues.js';
import { queueConfiguration } from '@spool/contracts';
import { type BenchTask, readTask } from '../task.js';
import { type Consumer, type Load, sendBatches, type Side } from './side.js';

const queueName = 'bench';
const poolSize = 10;
const pollMs = 2;
const audit = { ...systemAuditContext('task.complete'), isAudited: false };

/** The lower bound for Spool: the statements of its store in the same order, in one process and without HTTP. */
export class PlainSqlSide implements Side {
  readonly keepsOrder = true;

  private constructor(
    private readonly transactions: TaskTransactions,
    private readonly queue: QueueRecord,
    readonly close: () => Promise<void>,
  ) {}

  /** Migrates an empty database and creates the queue. */
  static async open(databaseUrl: string): Promise<PlainSqlSide> {
    await prepareDatabase({ server: { url: databaseUrl }, afterMigrations: async () => {} });
    const dataSource = await connectDataSource({ url: databaseUrl, poolSize });
    const database = new Database(dataSource);
    await database.write((sql) => createQueue(sql, queueName, queueConfiguration.parse({})));
    const queue = await database.read((sql) => findQueue(sql, queueName));
    if (queue === null) throw new Error('The queue is missing right after its creation.');
    const transactions = new TaskTransactions(database, new Notifier(), new QueueStatsRecorder(database));
    return new PlainSqlSide(transactions, queue, () => dataSource.destroy());
  }

  async enqueue(tasks: readonly BenchTask[], load: Load): Promise<void> {
    await sendBatches(tasks, load, (batch) => this.insert(batch));
  }

  async drain(consumer: Consumer): Promise<void> {
    const workers = Array.from({ length: consumer.load.inFlight }, (_, index) => `worker-${index}`);
    await Promise.all(workers.map((workerId) => this.work(workerId, consumer)));
  }

  private insert(batch: readonly BenchTask[]): Promise<void> {
    const arrivals = batch.map((task) =>
      arrivalOf(this.queue, { threadId: task.threadId, payload: JSON.stringify(task) }),
    );
    return this.transactions.run({ kind: 'enqueue' }, async (transaction) => {
      await insertPlaced(transaction, await placeTasks(transaction, arrivals), { needsIds: false });
    });
  }

  private async work(workerId: string, { load, finished, begin, end }: Consumer): Promise<void> {
    let completed: ClaimedTask[] = [];
    while (!finished.aborted || completed.length > 0) {
      const claimed = await this.exchange(completed, workerId, finished.aborted ? 0 : load.batchSize);
      const begun = claimed.map(({ payload }) => readTask(JSON.parse(payload)));
      for (const task of begun) begin(task);
      await nextTurn();
      for (const task of begun) end(task, 'completed');
      completed = claimed;
      if (begun.length === 0) await new Promise((resolve) => setTimeout(resolve, pollMs));
    }
  }

  /** Completes and claims in one transaction, like the call `exchange`. */
  private async exchange(completed: readonly ClaimedTask[], workerId: string, max: number) {
    const items = completed.map(
      ({ id, leaseToken }) => ({ kind: 'complete', id, leaseToken, audit }) as const,
    );
    const requests = max === 0 ? [] : [{ max, workerId, keepaliveTimeoutMs: null }];
    const claims = await this.transactions.run({ kind: 'exchange' }, async (transaction) => {
      if (items.length > 0) await applyReports(transaction, { items, running: [] });
      return await claimTasks(transaction, [{ queueName, requests }]);
    });
    return (await claims[0]?.shares())?.flat() ?? [];
  }
}
