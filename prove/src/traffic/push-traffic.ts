import { once } from 'node:events';
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { json } from 'node:stream/consumers';
import { setTimeout as pause } from 'node:timers/promises';
import { checkDeliveries, type Delivery } from '../checker/delivery-checks.js';
import { ApiReader } from './clients.js';
import type { Counts, Finding } from '../history.js';
import type { Installation } from '../installation.js';
import type { Random } from '../random.js';

/** Lets the replicas reach the receiver. */
export const pushEnvironment = { SPOOL_PUSH_ALLOW: '127.0.0.1' };

const push = { timeoutMs: 1_500, graceMs: 900, concurrency: 4 };
/** The rest of the time allows for the delays of a busy machine. */
const inTimeMs = 2_000;
/** A handler that outlasts its request takes this long: more than the grace after an early end of the request. */
const overrunMs = 1_700;
/** From then on a 503 counts as a gateway's. */
const lateMs = 1_050;
/** So many handlers outlast their request early in a run, so that a short one has some. */
const earlyOverruns = 8;
/** Retries block and nothing dies, so that each thread has one right order. */
const common = { retryOrder: 'block', maxAttempts: 1_000, backoff: { type: 'fixed', initialMs: 0 } };
const queues = [
  { queue: 'pushed', lookahead: 0 },
  { queue: 'pushed-ahead', lookahead: 12 },
];
const threadsPerQueue = 8;
const batchSize = 30;
const maxEnqueueTries = 50;

interface PushedTask {
  readonly threadId: string;
  readonly payload: number;
  readonly leaseExpiresAt: string;
}

/** Queues that push a few threads to a receiver which fails, stalls, hangs up, and responds as gateways do. */
export class PushTraffic {
  private readonly reader: ApiReader;
  private readonly receiver = createServer((request, response) => void this.receive(request, response));
  readonly threads = queues.flatMap((queue) =>
    Array.from({ length: threadsPerQueue }, (_, number) => ({
      ...queue,
      threadId: `${queue.queue}-${number}`,
      enqueued: 0,
      deliveries: [] as Delivery[],
      leaseExpiresAt: '',
    })),
  );
  private isTroubled = true;
  private outlasting = 0;
  private reserved = 0;

  constructor(
    installation: Installation,
    private readonly random: Random,
  ) {
    this.reader = new ApiReader(installation);
  }

  /** A delivery counts as a call. */
  get counts(): Pick<Counts, 'operations' | 'acknowledged' | 'tasks' | 'threads'> {
    const deliveries = this.threads.flatMap((thread) => thread.deliveries);
    return {
      operations: deliveries.length,
      acknowledged: deliveries.filter(({ isAccepted }) => isAccepted).length,
      tasks: this.threads.reduce((sum, { enqueued }) => sum + enqueued, 0),
      threads: this.threads.length,
    };
  }

  /** The measurements, for the report. */
  get summary(): string {
    const { operations, acknowledged, tasks } = this.counts;
    return (
      `${tasks} tasks took ${operations} deliveries, ${this.reserved} of them as reserved members. ` +
      `${this.outlasting} handlers outlasted their request, and ${acknowledged - tasks} accepted tasks came again.`
    );
  }

  async prepare(): Promise<void> {
    await once(this.receiver.listen(0, '127.0.0.1').unref(), 'listening');
    const url = `http://127.0.0.1:${(this.receiver.address() as AddressInfo).port}/tasks`;
    for (const { queue, lookahead } of queues)
      await this.reader.putQueue(queue, { ...common, lookahead, push: { ...push, url } });
  }

  /** Adds a batch to each thread whose last batch has begun, as long as the condition holds. */
  async runWhile(condition: () => boolean): Promise<void> {
    for (; condition(); await pause(20))
      for (const thread of this.threads)
        if ((thread.deliveries.at(-1)?.position ?? 0) >= thread.enqueued - batchSize)
          await this.enqueue(thread);
  }

  /** Waits until the queues are empty or nothing was pushed for so long, and checks the receiver's records. */
  async check(drainMs: number): Promise<Finding[]> {
    this.isTroubled = false;
    const open = await this.drain(drainMs).finally(() => this.receiver.close().closeAllConnections());
    return [
      ...this.threads.flatMap((thread) => checkDeliveries(thread, inTimeMs)),
      ...(open === 0 ? [] : [{ rule: 'stuck', text: `${open} pushed tasks did not complete` }]),
      ...(this.reserved > 0 ? [] : [{ rule: 'A2', text: 'no reserved member was pushed' }]),
    ];
  }

  /** Returns the number of tasks that have not completed. */
  private async drain(timeoutMs: number): Promise<number> {
    const quietMs = (): number =>
      performance.now() -
      Math.max(...this.threads.map(({ deliveries }) => deliveries.at(-1)?.startedAtMs ?? 0));
    for (; ; await pause(200)) {
      const counts = await Promise.all(queues.map(({ queue }) => this.reader.counts(queue)));
      const open = counts.reduce((left, { completed }) => left - completed, this.counts.tasks);
      if (open === 0 || quietMs() > timeoutMs) return open;
    }
  }

  /** The dedup keys make it safe to repeat a call whose replica has ended. */
  private async enqueue(thread: PushTraffic['threads'][number]): Promise<void> {
    const { queue, threadId, enqueued } = thread;
    const tasks = Array.from({ length: batchSize }, (_, index) => ({
      threadId,
      payload: enqueued + index,
      dedupKey: `${threadId}-${enqueued + index}`,
    }));
    for (let tries = 1; thread.enqueued === enqueued; tries += 1) {
      try {
        await this.reader.enqueue(queue, tasks);
        thread.enqueued += batchSize;
      } catch (error) {
        if (tries === maxEnqueueTries) throw error;
        await pause(100);
      }
    }
  }

  private async receive(request: IncomingMessage, response: ServerResponse): Promise<void> {
    // A replica can be killed while it sends the body.
    const task = (await json(request).catch(() => null)) as PushedTask | null;
    const thread = this.threads.find(({ threadId }) => threadId === task?.threadId);
    if (task === null || thread === undefined) return void response.destroy();
    // The members of a reservation share one lease.
    if (thread.lookahead > 0 && thread.leaseExpiresAt === task.leaseExpiresAt) this.reserved += 1;
    thread.leaseExpiresAt = task.leaseExpiresAt;
    const delivery = {
      position: task.payload,
      startedAtMs: performance.now(),
      endedAtMs: Infinity,
      isAccepted: false,
    };
    thread.deliveries.push(delivery);
    const status = await this.handle(response);
    delivery.endedAtMs = performance.now();
    delivery.isAccepted = status === 204;
    if (!response.headersSent) response.writeHead(status).end();
  }

  /** Returns the status of the handler. Some handlers run on after their request has ended. */
  private async handle(response: ServerResponse): Promise<number> {
    const { random } = this;
    const happens = (percent: number): boolean => this.isTroubled && random.happens(percent);
    if (!happens(this.outlasting < earlyOverruns ? 20 : 1)) {
      await pause(happens(2) ? random.between(110, 250) : 1);
      return happens(4) ? 503 : 204;
    }
    this.outlasting += 1;
    const overrun = pause(overrunMs);
    const trouble = random.pick(['stalls', 'hangs-up', 'breaks-off', 'gives-up-early', 'gives-up-late']);
    if (trouble === 'hangs-up') response.destroy();
    else if (trouble === 'breaks-off') response.writeHead(500).write('half', () => response.destroy());
    else if (trouble === 'gives-up-early') response.writeHead(random.pick([502, 504, 520, 524]) ?? 504).end();
    else if (trouble === 'gives-up-late') await pause(lateMs).then(() => response.writeHead(503).end());
    await overrun;
    return 500;
  }
}
