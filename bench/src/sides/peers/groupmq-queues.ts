import { Queue, Worker } from 'groupmq';
import { Redis } from 'ioredis';
import type { BenchTask } from '../../task.js';
import type { PushHandler, QueuesSide } from '../side.js';
import { groupOf } from './groupmq-side.js';

/** Many queues of groupmq. They share one connection, and each worker opens another to wait on. */
export class GroupmqQueues implements QueuesSide {
  private readonly redis: Redis;
  private readonly queues = new Map<string, Queue<BenchTask>>();

  constructor(redisUrl: string) {
    this.redis = new Redis(redisUrl, { maxRetriesPerRequest: null });
    // Every worker listens to the shared connection.
    this.redis.setMaxListeners(0);
  }

  prepare(queues: readonly string[]): Promise<void> {
    for (const namespace of queues) this.queues.set(namespace, new Queue({ redis: this.redis, namespace }));
    return Promise.resolve();
  }

  async add(task: BenchTask, queue: string): Promise<void> {
    await this.named(queue).add({ groupId: groupOf(task), data: task });
  }

  startWorker(queue: string, slots: number, handle: PushHandler): () => Promise<void> {
    const worker = new Worker<BenchTask>({
      queue: this.named(queue),
      concurrency: slots,
      handler: ({ data }) => handle(data),
    });
    const running = worker.run();
    return async () => {
      await worker.close();
      await running;
    };
  }

  close(): Promise<void> {
    this.redis.disconnect();
    return Promise.resolve();
  }

  private named(name: string): Queue<BenchTask> {
    const queue = this.queues.get(name);
    if (queue === undefined) throw new Error(`The queue ${name} was not prepared.`);
    return queue;
  }
}
