import { setTimeout as pause } from 'node:timers/promises';
import { SpoolClient, SpoolProblem, Worker, type WorkerTask } from '@spool/client';
import { z } from 'zod';
import type { Enqueue, Run } from '../checker/failover-checks.js';
import type { Counts } from '../history.js';
import type { Installation } from '../installation.js';
import type { Random } from '../random.js';
import { answerWithinMs } from '../faults/unanswered-calls.js';

const queue = 'orders';
const threadIds = Array.from({ length: 12 }, (_, index) => `thread-${index + 1}`);
/** Slower than the producers, so a fault meets results that are still to be reported, and successors that wait. */
const handlerMs = 400;
const betweenEnqueuesMs = { least: 200, most: 400 } as const;
/** An older task runs at once, so that a backlog is soon gone. */
const freshMs = 1_000;
const joinPercent = 20;

const payloadSchema = z.object({ name: z.string(), sentAtMs: z.number() });

/** Producers and workers of `@spool/client`, on a queue with default settings. Each replica has one worker. */
export class FailoverTraffic {
  readonly enqueues: Enqueue[] = [];
  readonly runs: Run[] = [];
  /** What the workers reported, for the history of a broken stage. */
  readonly troubles: { atMs: number; text: string }[] = [];
  /** One for each replica. They do not retry, so each call shows what the replica responds. */
  readonly clients: readonly SpoolClient[];
  private readonly workers: readonly Worker[];
  private producers: readonly Promise<void>[] = [];
  private isProducing = true;
  private sent = 0;

  constructor(
    installation: Installation,
    private readonly random: Random,
  ) {
    const headers = installation.credentials;
    const urls = installation.indexes.flatMap((index) => installation.urlOf(index) ?? []);
    this.clients = urls.map(
      (url) =>
        new SpoolClient({ url, headers, retry: false, mergeEnqueues: false, timeoutMs: answerWithinMs }),
    );
    this.workers = urls.map((url) => this.createWorker(new SpoolClient({ url, headers })));
  }

  get counts(): Partial<Counts> {
    const { enqueues, runs } = this;
    const tasks = enqueues.filter(({ id }) => id !== null).length;
    return {
      operations: enqueues.length + runs.length,
      acknowledged: tasks + runs.length,
      unknown: enqueues.length - tasks,
      tasks,
      threads: threadIds.length,
    };
  }

  clientOf(index: number): SpoolClient {
    const client = this.clients[index % this.clients.length];
    if (client === undefined) throw new Error('No replica is running.');
    return client;
  }

  async start(): Promise<void> {
    await this.clientOf(0).queues.put(queue, {});
    await Promise.all(this.workers.map((worker) => worker.start()));
    this.producers = threadIds.map((threadId, index) => this.produce(this.clientOf(index), threadId));
  }

  /** Whether every producer has had a task confirmed that it sent after this time. */
  isConfirmingSince(sinceMs: number): boolean {
    const confirmed = this.enqueues.filter(({ id, fromMs }) => id !== null && fromMs > sinceMs);
    return threadIds.every((threadId) => confirmed.some((one) => one.threadId === threadId));
  }

  /** Whether every thread has run a task that was sent after this time. */
  isAdvancingSince(sinceMs: number): boolean {
    const names = new Set(this.enqueues.filter(({ fromMs }) => fromMs > sinceMs).map(({ name }) => name));
    const advanced = new Set(this.runs.filter(({ name }) => names.has(name)).map(({ threadId }) => threadId));
    return threadIds.every((threadId) => advanced.has(threadId));
  }

  /** Whether no task is left that could still run. */
  async isDrained(): Promise<boolean> {
    const { items } = await this.clientOf(0).tasks.list({
      queue,
      state: ['ENQUEUED', 'IN_PROGRESS'],
      limit: 1,
    });
    return items.length === 0;
  }

  /** Sends one task, some of them in a join, and records the outcome. */
  async enqueue({ tasks }: SpoolClient, threadId: string): Promise<Enqueue> {
    this.sent += 1;
    const name = `task ${this.sent} of ${threadId}`;
    const fromMs = performance.now();
    const task = { threadId, payload: { name, sentAtMs: fromMs } };
    const send = async (): Promise<Partial<Enqueue>> => {
      if (!this.random.happens(joinPercent)) return { id: (await tasks.enqueue(queue, task)).id };
      const final = { payload: { name: `the final task after ${name}`, sentAtMs: fromMs } };
      const response = await tasks.enqueueJoin(queue, [task], { task: final });
      return { id: response.tasks[0]?.id ?? null, joinId: response.join.id };
    };
    const outcome = await send().catch((error: unknown) => ({
      errorStatus: error instanceof SpoolProblem ? error.status : null,
    }));
    const unknown = { id: null, joinId: null, errorStatus: null };
    const enqueue = { name, threadId, fromMs, untilMs: performance.now(), ...unknown, ...outcome };
    this.enqueues.push(enqueue);
    return enqueue;
  }

  async stopProducers(): Promise<void> {
    this.isProducing = false;
    await Promise.all(this.producers);
  }

  async stop(): Promise<void> {
    await this.stopProducers();
    await Promise.all(this.workers.map((worker) => worker.stop({ graceMs: 2 * handlerMs })));
  }

  private async produce(client: SpoolClient, threadId: string): Promise<void> {
    while (this.isProducing) {
      await this.enqueue(client, threadId);
      await pause(this.random.between(betweenEnqueuesMs.least, betweenEnqueuesMs.most));
    }
  }

  private createWorker(client: SpoolClient): Worker {
    const worker = new Worker({ client, queue, handlers: (task) => this.handle(task) });
    const note = (text: string): void => void this.troubles.push({ atMs: performance.now(), text });
    worker.on('error', ({ error, during }) => note(`${during}: ${error.message}`));
    worker.on('leaseLost', ({ task, loss }) => note(`lost task ${task.id}: ${loss}`));
    return worker;
  }

  private async handle({ id, threadId, leaseToken: token, attempt, payload }: WorkerTask): Promise<void> {
    const { name, sentAtMs } = payloadSchema.parse(payload);
    const fromMs = performance.now();
    if (fromMs - sentAtMs < freshMs) await pause(handlerMs);
    this.runs.push({ name, threadId, id, token, attempt, fromMs, untilMs: performance.now() });
  }
}
