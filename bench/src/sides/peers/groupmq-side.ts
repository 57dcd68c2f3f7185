import { randomUUID } from 'node:crypto';
import { Queue, Worker } from 'groupmq';
import { Redis } from 'ioredis';
import type { BenchTask } from '../../task.js';
import {
  concurrencyOf,
  handleJob,
  sendBatches,
  untilAborted,
  type Consumer,
  type Load,
  type OrdinarySide,
} from '../side.js';

export const groupOf = ({ threadId, number }: BenchTask): string => threadId ?? `free-${number}`;

/** groupmq on Redis: a group for each thread, run by its own worker. */
export class GroupmqSide implements OrdinarySide {
  readonly keepsOrder = true;
  private readonly redis: Redis;
  private readonly queue: Queue<BenchTask>;

  /** `isBatching` turns on groupmq's own batching, which is off by default and makes a lone call wait. */
  constructor(redisUrl: string, { isBatching }: { readonly isBatching: boolean }) {
    this.redis = new Redis(redisUrl, { maxRetriesPerRequest: null });
    const batching = isBatching && { size: 100, maxWaitMs: 2 };
    this.queue = new Queue({ redis: this.redis, namespace: 'bench', autoBatch: batching });
  }

  async enqueue(tasks: readonly BenchTask[], load: Load): Promise<void> {
    await sendBatches(tasks, load, async (batch) => {
      await Promise.all(
        batch.map((task) =>
          this.queue.add({
            groupId: groupOf(task),
            data: task,
            orderMs: task.number,
          }),
        ),
      );
    });
  }

  async add(task: BenchTask): Promise<void> {
    await this.queue.add({ groupId: groupOf(task), data: task });
  }

  async addRepeatably(task: BenchTask): Promise<void> {
    await this.queue.add({ groupId: groupOf(task), data: task, jobId: randomUUID() });
  }

  async drain(consumer: Consumer): Promise<void> {
    const worker = new Worker<BenchTask>({
      queue: this.queue,
      concurrency: concurrencyOf(consumer.load),
      handler: ({ data }) => handleJob(data, consumer),
    });
    const running = worker.run();
    await untilAborted(consumer.finished);
    await worker.close();
    await running;
  }

  async close(): Promise<void> {
    await this.queue.close();
    this.redis.disconnect();
  }
}
