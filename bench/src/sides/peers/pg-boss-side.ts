import { setImmediate as nextTurn } from 'node:timers/promises';
import { PgBoss } from 'pg-boss';
import { readTask, type BenchTask } from '../../task.js';
import { sendBatches, type Consumer, type Load, type Side } from '../side.js';

const queue = 'bench';
const pollMs = 2;

/** pg-boss on PostgreSQL, for tasks without threads. A loop of batches is faster than pg-boss's polling worker. */
export class PgBossSide implements Side {
  /** Jobs of one insert have the same creation time, and their order is undefined. */
  readonly keepsOrder = false;

  private constructor(private readonly boss: PgBoss) {}

  /** Installs pg-boss into an empty database and creates the queue. */
  static async open(databaseUrl: string): Promise<PgBossSide> {
    const boss = new PgBoss({ connectionString: databaseUrl, supervise: false, schedule: false });
    await boss.start();
    await boss.createQueue(queue);
    return new PgBossSide(boss);
  }

  async enqueue(tasks: readonly BenchTask[], load: Load): Promise<void> {
    await sendBatches(tasks, load, async (batch) => {
      await this.boss.insert(
        queue,
        batch.map((task) => ({ data: task })),
      );
    });
  }

  async drain(consumer: Consumer): Promise<void> {
    await Promise.all(Array.from({ length: consumer.load.inFlight }, () => this.work(consumer)));
  }

  private async work({ load, finished, begin, end }: Consumer): Promise<void> {
    while (!finished.aborted) {
      const jobs = await this.boss.fetch<BenchTask>(queue, { batchSize: load.batchSize });
      if (jobs.length === 0) {
        await new Promise((resolve) => setTimeout(resolve, pollMs));
        continue;
      }
      const tasks = jobs.map(({ data }) => readTask(data));
      for (const task of tasks) begin(task);
      await nextTurn();
      for (const task of tasks) end(task, 'completed');
      await this.boss.complete(
        queue,
        jobs.map(({ id }) => id),
      );
    }
  }

  async close(): Promise<void> {
    await this.boss.stop({ graceful: false });
  }
}
