import { setTimeout as pause } from 'node:timers/promises';
import type { SpoolClient, WorkerTask } from '@spool/client';
import { readNumber, withConnection } from '../../day/connection.js';
import { Ledger } from '../../ledger.js';
import { inTurn } from '../../sides/in-turn.js';
import { JsonPoster } from '../../sides/json-poster.js';
import { sendBatches } from '../../sides/side.js';
import { type QueueSettings, type SpoolSide, taskInput } from '../../sides/spool-side.js';
import { type BenchTask, readTask, TaskGenerator } from '../../task.js';
import { batches, rateOf, stallTimeoutMs } from '../workload.js';

export const replicas = [0, 1, 2];
/** In rising order, because a run never stops a replica. */
export const replicaCounts = [1, replicas.length];

export const replicasText = (count: number): string => (count === 1 ? '1 replica' : `${count} replicas`);

export const workerOnEach = (replicaCount: number, concurrency: number): WorkerPlan[] =>
  replicas.slice(0, replicaCount).map((replica) => ({ replica, concurrency }));

/** A Node worker. */
export interface WorkerPlan {
  readonly replica: number;
  readonly concurrency: number;
  /** Without it, the worker takes every type. */
  readonly type?: string;
  /** How long a task takes, unless the worker stops first. */
  readonly handlerMs?: number;
}

export type TaskPlan = Partial<Pick<BenchTask, 'threadId' | 'limitKey' | 'type'>>;

const countUnparked = `
  SELECT COUNT(*) FROM tasks t JOIN queues q ON q.id = t.queue_id
  WHERE q.name = ? AND t.lane = '' AND t.ready_at IS NOT NULL`;

/** A queue on three replicas by default. It records when each task starts, and checks the order of threads. */
export class MeasuredQueue {
  readonly starts = new Map<number, { readonly task: BenchTask; readonly atMs: number }>();
  /** What the workers have recovered from. */
  readonly errors: unknown[] = [];
  private readonly generator = new TaskGenerator();
  private readonly ledger = new Ledger({ isOrdered: true });
  private readonly clients: readonly SpoolClient[];
  private readonly backlog = new Set<number>();

  private constructor(
    private readonly side: SpoolSide,
    readonly name: string,
  ) {
    this.clients = side.replicas.map(({ url, apiKey }) => new side.library.SpoolClient({ url, apiKey }));
  }

  static async create(
    side: SpoolSide,
    name: string,
    settings: QueueSettings,
    replicaCount = replicas.length,
  ): Promise<MeasuredQueue> {
    await side.prepare([name], replicaCount, settings);
    return new MeasuredQueue(side, name);
  }

  get violations(): string[] {
    const errors = this.errors.slice(0, 1).map((error) => `A worker had an error: ${String(error)}`);
    return [...this.ledger.violations(this.starts.size), ...errors];
  }

  next(plan: TaskPlan = {}): BenchTask {
    return { ...this.generator.next(plan.threadId ?? null), ...plan };
  }

  generate(count: number, planOf: (index: number) => TaskPlan): BenchTask[] {
    return Array.from({ length: count }, (_, index) => this.next(planOf(index)));
  }

  async enqueue(count: number, planOf: (index: number) => TaskPlan, priority = 5): Promise<BenchTask[]> {
    const tasks = this.generate(count, planOf);
    await sendBatches(tasks, batches.enqueue, async (batch) => {
      const inputs = batch.map((task) => ({ priority, ...taskInput(task) }));
      await this.side.client.tasks.enqueueBatch(this.name, inputs);
    });
    return tasks;
  }

  /** Enqueues one task with an ordinary client. Consecutive tasks go to different replicas. */
  async add(task: BenchTask): Promise<void> {
    await inTurn(this.clients, task.number).tasks.enqueue(this.name, taskInput(task));
  }

  /** Enqueues in batches. Consecutive batches go to different replicas. */
  async addBatches(tasks: readonly BenchTask[], shared: { readonly scheduledAt?: Date } = {}): Promise<void> {
    let sent = 0;
    await sendBatches(tasks, batches.enqueue, async (batch) => {
      const inputs = batch.map((task) => ({ ...shared, ...taskInput(task) }));
      await inTurn(this.clients, sent++).tasks.enqueueBatch(this.name, inputs);
    });
  }

  /** Enqueues one task, and returns the milliseconds from the call until it starts. Workers must be running. */
  async waitOf(task: BenchTask): Promise<number> {
    const sentAtMs = performance.now();
    await this.add(task);
    for (;;) {
      const start = this.starts.get(task.number);
      if (start !== undefined) return start.atMs - sentAtMs;
      await this.untilStarted(this.starts.size + 1);
    }
  }

  /** Enqueues tasks until so many of those that this method has enqueued are waiting. */
  async topUp(count: number, planOf: (index: number) => TaskPlan, priority?: number): Promise<void> {
    const tasks = await this.enqueue(Math.max(0, Math.ceil(count) - this.backlog.size), planOf, priority);
    for (const { number } of tasks) this.backlog.add(number);
  }

  /** Runs workers until `work` has ended. */
  async withWorkers<Result>(plans: readonly WorkerPlan[], work: () => Promise<Result>): Promise<Result> {
    const stops = plans.map((plan) => this.startWorker(plan));
    try {
      return await work();
    } finally {
      await Promise.all(stops.map((stop) => stop()));
    }
  }

  /** The tasks per second that start from the start of these workers on. */
  rateWith(plans: readonly WorkerPlan[], durationMs: number): Promise<number> {
    const [before, startedAtMs] = [this.starts.size, performance.now()];
    return this.withWorkers(plans, async () => {
      await pause(durationMs);
      return rateOf(this.starts.size - before, performance.now() - startedAtMs);
    });
  }

  /** Throws if tasks stop starting before so many have started. */
  async untilStarted(count: number): Promise<void> {
    for (let [seen, seenAtMs] = [0, 0]; this.starts.size < count; await pause(1)) {
      if (seenAtMs === 0 || this.starts.size > seen) [seen, seenAtMs] = [this.starts.size, performance.now()];
      if (performance.now() - seenAtMs > stallTimeoutMs) throw new Error(`${count - seen} tasks never ran.`);
    }
  }

  /** Waits until the tasks of {@link topUp} have started. */
  untilBacklogStarted(): Promise<void> {
    return this.untilStarted(this.starts.size + this.backlog.size);
  }

  /** Dequeues until all ready tasks are parked. None of them may be able to start. */
  async park(): Promise<void> {
    await withConnection(this.side.endpoint.url, async (connection) => {
      while ((await readNumber(connection, countUnparked, [this.name])) > 0) {
        if ((await this.dequeue(1)).length > 0) throw new Error('A task that had to wait was handed out.');
      }
    });
  }

  /** Takes tasks outside the record of starts. */
  async dequeue(max: number, types?: string[]) {
    const request = { workerId: 'set-up', max, types, keepaliveTimeoutMs: 600_000 };
    return (await this.side.client.tasks.dequeue(this.name, request)).tasks;
  }

  /** Pauses, resumes or limits one key. */
  async override(action: 'pause' | 'resume' | 'set-limits', body: object): Promise<void> {
    const { url, apiKey } = this.side.api;
    const poster = new JsonPoster(`${url}/v1`, { authorization: `Bearer ${apiKey}` });
    await poster.post(`/queues/${this.name}/overrides/${action}`, body, 200).finally(() => poster.close());
  }

  private startWorker({ replica, concurrency, type, handlerMs = 0 }: WorkerPlan): () => Promise<void> {
    const running = new Set<() => void>();
    let isStopping = false;
    const handle = async ({ payload }: WorkerTask): Promise<void> => {
      const task = readTask(payload);
      this.starts.set(task.number, { task, atMs: performance.now() });
      this.backlog.delete(task.number);
      this.ledger.begin(task);
      await new Promise<void>((resolve) => {
        const end = (): void => {
          clearTimeout(timer);
          running.delete(end);
          resolve();
        };
        const timer = setTimeout(end, isStopping ? 0 : handlerMs);
        running.add(end);
      });
      this.ledger.end(task, 'completed');
    };
    const worker = new this.side.library.Worker({
      client: inTurn(this.clients, replica),
      queue: this.name,
      concurrency,
      handlers: type === undefined ? handle : { [type]: handle },
    });
    worker.on('error', ({ error }) => this.errors.push(error));
    void worker.start();
    return async () => {
      isStopping = true;
      for (const end of running) end();
      await worker.stop();
    };
  }
}
