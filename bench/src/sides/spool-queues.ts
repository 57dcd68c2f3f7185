import type { SpoolClient, WorkerTask } from '@spool/client';
import type { BenchTask } from '../task.js';
import { inTurn } from './in-turn.js';
import type { Profilable, PushHandler, QueuesSide } from './side.js';
import { type SpoolSide, taskInput } from './spool-side.js';

/** Many queues of Spool. Enqueues and workers take the replicas in turn, as behind a load balancer. */
export class SpoolQueues implements QueuesSide {
  private clients: readonly SpoolClient[] = [];
  private workerCount = 0;

  constructor(private readonly spool: SpoolSide) {}

  get serviceIds(): readonly number[] {
    return this.spool.serviceIds;
  }

  get replicas(): readonly Profilable[] {
    return this.spool.replicas;
  }

  async prepare(queues: readonly string[], replicas: number): Promise<void> {
    const { spool } = this;
    await spool.prepare(queues, replicas);
    this.clients = spool.replicas.map(({ url, apiKey }) => new spool.library.SpoolClient({ url, apiKey }));
  }

  async add(task: BenchTask, queue: string): Promise<void> {
    await inTurn(this.clients, task.number).tasks.enqueue(queue, taskInput(task));
  }

  startWorker(queue: string, slots: number, handle: PushHandler): () => Promise<void> {
    const errors: unknown[] = [];
    const worker = new this.spool.library.Worker({
      client: inTurn(this.clients, this.workerCount++),
      queue,
      concurrency: slots,
      handlers: ({ payload }: WorkerTask) => handle(payload),
    });
    worker.on('leaseLost', ({ loss }) => errors.push(new Error(`A lease was lost: ${loss}.`)));
    worker.on('error', ({ error }) => errors.push(error));
    void worker.start();
    return async () => {
      await worker.stop();
      if (errors.length > 0) throw new AggregateError(errors, `A worker had errors: ${String(errors[0])}`);
    };
  }

  close(): Promise<void> {
    return this.spool.close();
  }
}
