import type { SpoolClient, WorkerTask } from '@spool/client';
import type { BenchTask } from '../task.js';
import { inTurn } from './in-turn.js';
import { type Profilable, type PushHandler, type QueuesSide, tasksFetchedAhead, type Usage } from './side.js';
import { type SpoolSide, taskInput } from './spool-side.js';

/** Many queues of Spool. Enqueues and workers take the replicas in turn, as behind a load balancer. */
export class SpoolQueues implements QueuesSide {
  readonly hasLookahead = true;
  private clients: readonly SpoolClient[] = [];
  private workerCount = 0;
  private workerOptions: { readonly prefetch?: number } = {};

  constructor(private readonly spool: SpoolSide) {}

  get serviceIds(): readonly number[] {
    return this.spool.serviceIds;
  }

  get replicas(): readonly Profilable[] {
    return this.spool.replicas;
  }

  async prepare(
    queues: readonly string[],
    { replicas = 1, lookahead = 0, threads = 1 }: Usage,
  ): Promise<void> {
    const { spool } = this;
    // Only a single queue with many threads has enough ready tasks for a large prefetch.
    this.workerOptions = threads > 1 && queues.length === 1 ? { prefetch: tasksFetchedAhead } : {};
    await spool.prepare(queues, replicas, { lookahead });
    this.clients = spool.replicas.map(({ url, apiKey }) => new spool.library.SpoolClient({ url, apiKey }));
  }

  async add(task: BenchTask, queue: string): Promise<void> {
    await inTurn(this.clients, task.number).tasks.enqueue(queue, taskInput(task));
  }

  startWorkers(queues: readonly string[], slots: number, handle: PushHandler): () => Promise<void> {
    const errors: unknown[] = [];
    const workers = queues.map(
      (queue) =>
        new this.spool.library.Worker({
          client: inTurn(this.clients, this.workerCount++),
          queue,
          concurrency: slots,
          ...this.workerOptions,
          handlers: ({ payload }: WorkerTask) => handle(payload),
        }),
    );
    for (const worker of workers) {
      worker.on('leaseLost', ({ loss }) => errors.push(new Error(`A lease was lost: ${loss}.`)));
      worker.on('error', ({ error }) => errors.push(error));
      void worker.start();
    }
    return async () => {
      await Promise.all(workers.map((worker) => worker.stop()));
      if (errors.length > 0) throw new AggregateError(errors, `A worker had errors: ${String(errors[0])}`);
    };
  }

  close(): Promise<void> {
    return this.spool.close();
  }
}
