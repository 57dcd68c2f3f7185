import { setTimeout as pause } from 'node:timers/promises';
import { PgBoss } from 'pg-boss';
import type { BenchTask } from '../../task.js';
import { callInAnyOrder, type PushHandler, type QueuesSide, tasksFetchedAhead, type Usage } from '../side.js';

/** The pause after an empty fetch. It is multiplied by the number of queues, so that idle queues cost little. */
const pollMs = 2;

/**
 * pg-boss on PostgreSQL, with `key_strict_fifo` queues whose key is the thread. Under full load, a loop fetches and
 * completes batches, because pg-boss's own worker waits at least half a second after a batch that is not full.
 */
export class PgBossQueues implements QueuesSide {
  private notify = false;

  private constructor(private readonly boss: PgBoss) {}

  static async open(connectionString: string): Promise<PgBossQueues> {
    const boss = new PgBoss({ connectionString, supervise: false, schedule: false, useListenNotify: true });
    await boss.start();
    return new PgBossQueues(boss);
  }

  async prepare(queues: readonly string[], { hasWaitingWorkers = false }: Usage): Promise<void> {
    this.notify = hasWaitingWorkers;
    // A table of its own speeds up a busy queue, but many small queues are faster in one table.
    const partition = queues.length === 1;
    for (const queue of queues)
      await this.boss.createQueue(queue, { policy: 'key_strict_fifo', partition, notify: this.notify });
  }

  async add(task: BenchTask, queue: string): Promise<void> {
    await this.boss.send(queue, task, { singletonKey: task.threadId ?? String(task.number) });
  }

  async analyze(): Promise<void> {
    await this.boss.getDb().executeSql('ANALYZE');
  }

  startWorkers(queues: readonly string[], slots: number, handle: PushHandler): () => Promise<void> {
    if (this.notify) return this.startNotifiedWorkers(queues, slots, handle);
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

  /** A notification makes every worker of its queue fetch, so the slots are one worker's batch, not `localConcurrency`. */
  private startNotifiedWorkers(queues: readonly string[], batchSize: number, handle: PushHandler) {
    const started = Promise.all(
      queues.map((queue) =>
        this.boss.work(queue, { batchSize, burstWhenBatchFull: true }, async (jobs) => {
          await Promise.all(jobs.map(({ data }) => handle(data)));
        }),
      ),
    );
    return async (): Promise<void> => {
      await started;
      await Promise.all(queues.map((queue) => this.boss.offWork(queue)));
    };
  }
}
