import { Queue, Worker } from 'groupmq';
import { Redis } from 'ioredis';
import type { BenchTask } from '../../task.js';
import type { PushHandler, QueuesSide, Usage } from '../side.js';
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

  prepare(queues: readonly string[], { threads = 1 }: Usage): Promise<void> {
    // A batch waits for further calls to its queue, so batching pays only if many callers share one queue.
    const autoBatch = threads > 1 && queues.length === 1 && { size: 64, maxWaitMs: 2 };
    for (const namespace of queues)
      this.queues.set(namespace, new Queue({ redis: this.redis, namespace, autoBatch }));
    return Promise.resolve();
  }

  async add(task: BenchTask, queue: string): Promise<void> {
    await this.named(queue).add({ groupId: groupOf(task), data: task });
  }

  startWorkers(queues: readonly string[], slots: number, handle: PushHandler): () => Promise<void> {
    const workers = queues.map(
      (queue) =>
        new Worker<BenchTask>({
          queue: this.named(queue),
          concurrency: slots,
          handler: ({ data }) => handle(data),
        }),
    );
    const running = Promise.all(workers.map((worker) => worker.run()));
    return async () => {
      await Promise.all(workers.map((worker) => worker.close()));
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
