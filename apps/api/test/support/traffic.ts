import { setTimeout as pause } from 'node:timers/promises';
import { SpoolClient, Worker, type WorkerTask } from '@spool/client';
import type { LeasedTask } from '@spool/contracts';
import { type Choices, choicesOf } from '@spool/test-bed/support/choices.js';
import { SingleFileLedger } from '@spool/test-bed/support/consistency.js';
import { until } from '@spool/test-bed/support/eventually.js';
import type { TaskCalls } from '@spool/test-bed/support/task-calls.js';

const batchSize = 20;
const crowdThreads = 40;
const largestBacklog = 500;
const tasksAtOnce = 10;
/** One of this number of calls claims tasks for the shortest time and abandons them. */
const abandonOneOf = 25;
const shortestTimeoutMs = 1_000;

interface Result {
  readonly id: string;
  readonly status: string;
  readonly code?: string;
}

/** A random task: half have no thread, and some displace the head of their thread. */
const anyTask = (choices: Choices) => ({
  ...(choices.below(2) === 0 ? {} : { threadId: `crowd-${choices.below(crowdThreads)}` }),
  ...(choices.below(10) === 0
    ? { scheduledAt: new Date(Date.now() - choices.below(60_000)).toISOString() }
    : {}),
});

/** Many concurrent callers of one queue, with a record of their responses. */
export class MixedTraffic {
  /** Every task that was accepted. */
  readonly accepted = new Set<string>();
  /** The number of successful completions of each task. */
  readonly completions = new Map<string, number>();
  /** Descriptions of wrong results. */
  readonly faults: string[] = [];
  private readonly holders = new Map<string, string>();
  private readonly choices = choicesOf();
  private isEnqueuing = true;

  constructor(private readonly queue: string) {}

  /** Enqueues batches until {@link stopEnqueuing}, while the backlog is small. */
  async enqueueOn(calls: TaskCalls): Promise<void> {
    while (this.isEnqueuing) {
      if (this.accepted.size - this.completions.size > largestBacklog) await pause(5);
      else await this.noteFaults(() => this.enqueueBatch(calls));
    }
  }

  /** Ends the producers; the workers then complete every task. */
  stopEnqueuing(): void {
    this.isEnqueuing = false;
  }

  /** Works until every accepted task is complete, or a fault occurs. */
  async workOn(calls: TaskCalls, workerId: string): Promise<void> {
    while (this.isEnqueuing || (!this.isDone && this.faults.length === 0))
      await this.noteFaults(() => this.workOnce(calls, workerId));
  }

  private get isDone(): boolean {
    return this.completions.size === this.accepted.size;
  }

  private async enqueueBatch(calls: TaskCalls): Promise<void> {
    const tasks = await calls.enqueueBatch(
      this.queue,
      Array.from({ length: batchSize }, () => anyTask(this.choices)),
    );
    for (const { id } of tasks) this.accepted.add(id);
  }

  private async workOnce(calls: TaskCalls, workerId: string): Promise<void> {
    const isAbandoned = this.isEnqueuing && this.choices.below(abandonOneOf) === 0;
    const tasks = await calls.dequeue(this.queue, {
      max: tasksAtOnce,
      waitMs: 200,
      workerId,
      ...(isAbandoned ? { keepaliveTimeoutMs: shortestTimeoutMs } : {}),
    });
    for (const task of tasks) this.noteHolder(task);
    for (const { threadId } of tasks) if (threadId !== null) this.holders.delete(threadId);
    if (isAbandoned || tasks.length === 0) return;
    const [first, ...others] = tasks;
    const failed = first !== undefined && this.isEnqueuing && this.choices.below(2) === 0 ? [first] : [];
    const completed = failed.length === 0 ? tasks : others;
    if (completed.length > 0)
      for (const result of await calls.complete(completed)) this.noteCompletion(result);
    if (failed.length > 0)
      for (const result of await calls.fail(failed, { retryAfterMs: 0 })) this.noteRefusal(result);
  }

  private noteHolder({ id, threadId }: LeasedTask): void {
    if (threadId === null) return;
    const holder = this.holders.get(threadId);
    if (holder !== undefined) this.faults.push(`${id} was handed out while ${holder} of its thread ran.`);
    this.holders.set(threadId, id);
  }

  private noteCompletion(result: Result): void {
    this.noteRefusal(result);
    if (result.status === 'ok') this.completions.set(result.id, (this.completions.get(result.id) ?? 0) + 1);
  }

  private noteRefusal({ id, status, code }: Result): void {
    if (status !== 'ok') this.faults.push(`A worker that held ${id} was refused: ${code}.`);
  }

  private async noteFaults(work: () => Promise<void>): Promise<void> {
    try {
      await work();
    } catch (error) {
      this.faults.push(String(error));
    }
  }
}

/** The target of a load. */
export interface LoadTarget {
  readonly url: string;
  readonly apiKey: string;
  readonly queue: string;
}

const producers = 4;
const workers = 2;
const concurrency = 8;
const mostUnfinished = 60;
const restMs = 10;
const slowRestMs = 250;
const step = 10;

/** Producers that never repeat a request, and workers, until {@link SteadyLoad.finish}. */
export class SteadyLoad {
  readonly ledger = new SingleFileLedger();
  /** Every response of 500 and above, and every call without a response. */
  readonly failures: string[] = [];
  readonly lostLeases: string[] = [];
  readonly queue: string;
  private readonly workers: readonly Worker[];
  private readonly producing: readonly Promise<void>[];
  private isFinishing = false;
  private isSlow = false;

  private constructor({ url, apiKey, queue }: LoadTarget) {
    this.queue = queue;
    const client = new SpoolClient({ url, apiKey, fetch: this.fetch, retry: false });
    this.producing = Array.from({ length: producers }, (_, number) => this.produce(client, queue, number));
    this.workers = Array.from({ length: workers }, () => {
      const worker = new Worker({ client, queue, concurrency, handlers: this.handle });
      worker.on('error', () => undefined);
      worker.on('leaseLost', ({ task, loss }) => this.lostLeases.push(`${task.id}: ${loss}`));
      void worker.start();
      return worker;
    });
  }

  static start(target: LoadTarget): SteadyLoad {
    return new SteadyLoad(target);
  }

  /** Waits until this number of further tasks is acknowledged and most are complete. */
  async untilMore(count: number): Promise<void> {
    const { acknowledgedIds } = this.ledger;
    const goal = acknowledgedIds.size + count;
    // In steps: the timeout is for missing progress, not for a slow machine.
    for (let next = acknowledgedIds.size + step; next < goal + step; next += step)
      await until(`${next} acknowledged tasks`, () => acknowledgedIds.size >= Math.min(next, goal));
    await until('most of them to run', () => this.ledger.unfinished < mostUnfinished);
  }

  /** Sends few requests during a wait for a replica that the proxy does not use. */
  async slowDownFor(wait: Promise<unknown>): Promise<void> {
    this.isSlow = true;
    await wait;
    this.isSlow = false;
  }

  /** Ends the producers, then the workers after the last task. */
  async finish(): Promise<void> {
    this.isFinishing = true;
    await Promise.all(this.producing);
    await until('the last tasks', () => this.ledger.unfinished === 0);
    await Promise.all(this.workers.map((worker) => worker.stop()));
  }

  private readonly fetch: typeof fetch = async (input, init) => {
    try {
      const response = await fetch(input, init);
      if (response.status >= 500)
        this.failures.push(`${response.status}, Retry-After: ${response.headers.get('retry-after')}`);
      return response;
    } catch (error) {
      if (init?.signal?.aborted !== true) this.failures.push('no answer');
      throw error;
    }
  };

  private async produce(client: SpoolClient, queue: string, number: number): Promise<void> {
    for (let count = 0; !this.isFinishing; count += 1) {
      if (this.isSlow) await pause(slowRestMs);
      if (this.ledger.unfinished >= mostUnfinished) {
        await pause(restMs);
        continue;
      }
      const threadId = count % 4 === 0 ? null : `thread-${number}-${count % 4}`;
      // A rejected request is counted as a failure and not repeated.
      const task = await client.tasks.enqueue(queue, { threadId, payload: count }).catch(() => null);
      if (task === null) await pause(restMs);
      else this.ledger.noteAcknowledged(task.id);
    }
  }

  private readonly handle = async (task: WorkerTask): Promise<void> => {
    this.ledger.noteBegin(task);
    await pause(1);
    this.ledger.noteEnd(task);
  };
}
