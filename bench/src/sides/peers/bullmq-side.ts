import { randomUUID } from 'node:crypto';
import { Queue, Worker } from 'bullmq';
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

const queueName = 'bench';

/** BullMQ on Redis: jobs without groups, added in bulk, run by its own worker. */
export class BullmqSide implements OrdinarySide {
  readonly keepsOrder = false;
  private readonly connection: Redis;
  private readonly queue: Queue;

  constructor(redisUrl: string) {
    this.connection = new Redis(redisUrl, { maxRetriesPerRequest: null });
    this.queue = new Queue(queueName, { connection: this.connection });
  }

  async enqueue(tasks: readonly BenchTask[], load: Load): Promise<void> {
    await sendBatches(tasks, load, async (batch) => {
      await this.queue.addBulk(batch.map((task) => ({ name: 'task', data: task })));
    });
  }

  async add(task: BenchTask): Promise<void> {
    await this.queue.add('task', task);
  }

  async addRepeatably(task: BenchTask): Promise<void> {
    await this.queue.add('task', task, { jobId: randomUUID() });
  }

  async drain(consumer: Consumer): Promise<void> {
    const worker = new Worker(queueName, ({ data }: { data: unknown }) => handleJob(data, consumer), {
      connection: this.connection,
      concurrency: concurrencyOf(consumer.load),
    });
    await untilAborted(consumer.finished);
    await worker.close();
  }

  async close(): Promise<void> {
    await this.queue.close();
    this.connection.disconnect();
  }
}
