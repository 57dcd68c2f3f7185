import { setTimeout as pause } from 'node:timers/promises';
import { PgBoss } from 'pg-boss';
import type { BenchTask } from '../../task.js';
import { callInAnyOrder, type PushHandler, type QueuesSide, tasksFetchedAhead } from '../side.js';

/** The pause after an empty fetch. It is multiplied by the number of queues, so that idle queues cost little. */
const pollMs = 2;

/**
 * pg-boss on PostgreSQL, with `key_strict_fifo` queues whose key is the thread. A loop fetches and completes batches,
 * because pg-boss's own worker waits at least half a second after a batch that is not full.
 */
export class PgBossQueues implements QueuesSide {
  private constructor(private readonly boss: PgBoss) {}

  static async open(connectionString: string): Promise<PgBossQueues> {
    const boss = new PgBoss({ connectionString, supervise: false, schedule: false });
    await boss.start();
    return new PgBossQueues(boss);
  }

  async prepare(queues: readonly string[]): Promise<void> {
    // A table of its own speeds up a busy queue, but many small queues are faster in one table.
    const partition = queues.length === 1;
    for (const queue of queues) await this.boss.createQueue(queue, { policy: 'key_strict_fifo', partition });
  }

  async add(task: BenchTask, queue: string): Promise<void> {
    await this.boss.send(queue, task, { singletonKey: task.threadId ?? String(task.number) });
  }

  async analyze(): Promise<void> {
    await this.boss.getDb().executeSql('ANALYZE');
  }

  startWorkers(queues: readonly string[], slots: number, handle: PushHandler): () => Promise<void> {
    let isStopped = false;
    const work = async (queue: string): Promise<void> => {
      while (!isStopped) {
        const jobs = await this.boss.fetch<BenchTask>(queue, { batchSize: tasksFetchedAhead });
        await callInAnyOrder(jobs, Math.min(slots, jobs.length), ({ data }) => handle(data));
        const ids = jobs.map(({ id }) => id);
        await (ids.length === 0 ? pause(pollMs * queues.length) : this.boss.complete(queue, ids));
      }
    };
    const working = Promise.all(queues.map(work));
    return async () => {
      isStopped = true;
      await working;
    };
  }

  async close(): Promise<void> {
    await this.boss.stop({ graceful: false });
  }
}
