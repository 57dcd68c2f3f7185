/** `npm run demo:outage`: the same orders and the same outage, in a queue with a breaker and in one without. */
import { setTimeout as pause } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import type { SpoolClient } from '@spool/client';
import { print, runDemo, untilIdle } from './demo.js';
import { checkOutage, type Finding, type OutageRecord } from './proof.js';
import { type Receiver, startReceiver, startWorker, type Webhook } from './receiver.js';

const ordersPerSecond = 20;
const customerCount = 200;
const secondMs = 1_000;
const reportEverySeconds = 15;
const retries = { maxAttempts: 3, backoff: { type: 'fixed', initialMs: secondMs } } as const;
const breaker = { minAttempts: 10, failureRatio: 0.25, probeEveryMs: 2_000, rampMs: 3_000 };

/** A queue that delivers orders to a provider of its own. */
class Shop {
  private orders = 0;
  private lastEnqueuedAt = '';

  constructor(
    private readonly client: SpoolClient,
    readonly queue: string,
    private readonly provider: Receiver,
  ) {}

  /** Enqueues the orders of one second. */
  async takeOrders(): Promise<void> {
    const orders = Array.from({ length: ordersPerSecond }, () => {
      const order = (this.orders += 1);
      const customer = `customer-${order % customerCount}`;
      const payload: Webhook = { url: this.provider.url, body: { customer, order } };
      return { threadId: customer, tags: [`order:${order}`], payload };
    });
    const [first] = (await this.client.tasks.enqueueBatch(this.queue, orders)).tasks;
    if (first !== undefined && 'enqueuedAt' in first) this.lastEnqueuedAt = first.enqueuedAt;
  }

  async describe(): Promise<string> {
    const { counts, breakerStatus } = await this.client.queues.get(this.queue);
    const name = breakerStatus === undefined ? 'no breaker' : `breaker ${breakerStatus.state}`;
    return `${name}: ${counts.ready + counts.waiting + counts.backoff} wait, ${counts.dead} dead`;
  }

  /** Waits until every order is delivered or dead. */
  async finish(): Promise<OutageRecord> {
    const { dead } = await untilIdle(this.client, this.queue, this.lastEnqueuedAt);
    return { orders: this.orders, dead, deliveries: this.provider.deliveries };
  }
}

/** Orders arrive for so many seconds. */
const takeOrdersFor = async (seconds: number, shops: readonly Shop[]): Promise<void> => {
  for (let second = 1; second <= seconds; second += 1) {
    await Promise.all([pause(secondMs), ...shops.map((shop) => shop.takeOrders())]);
    if (second % reportEverySeconds !== 0) continue;
    const states = await Promise.all(shops.map((shop) => shop.describe()));
    print(`${String(second).padStart(5)} s  ${states.join('  |  ')}`);
  }
};

const playOutage = async (client: SpoolClient, url: string, seconds: number): Promise<Finding[]> => {
  const run = `outage-${Date.now().toString(36)}`;
  const closers: (() => unknown)[] = [];
  let isAway = false;
  const openShop = async (queue: string, settings: { readonly breaker?: typeof breaker }): Promise<Shop> => {
    await client.queues.put(queue, { ...retries, ...settings, threadScope: 'queue' });
    const provider = await startReceiver(() => (isAway ? 503 : 204));
    const worker = startWorker(client, { queue, workerId: `${queue}-worker` });
    closers.push(
      () => worker.stop(),
      () => provider.close(),
    );
    return new Shop(client, queue, provider);
  };
  try {
    const guarded = await openShop(`${run}-breaker`, { breaker });
    const plain = await openShop(`${run}-plain`, {});
    print(
      `Two queues get ${ordersPerSecond} orders a second. One has a breaker: ${url}/queues/${guarded.queue}`,
    );
    await takeOrdersFor(1, [guarded, plain]);
    await Promise.all([guarded.finish(), plain.finish()]);
    isAway = true;
    print(`The provider is away for ${seconds} s.`);
    await takeOrdersFor(seconds, [guarded, plain]);
    const withoutBreaker = await plain.finish();
    isAway = false;
    print('The provider is back. The next probe closes the breaker.');
    return checkOutage(await guarded.finish(), withoutBreaker);
  } finally {
    for (const close of closers) await close();
  }
};

const { seconds } = parseArgs({ options: { seconds: { type: 'string', default: '120' } } }).values;
if (/^[1-9]\d*$/.test(seconds)) await runDemo((client, url) => playOutage(client, url, Number(seconds)));
else {
  process.stderr.write('--seconds is the length of the outage, such as 10.\n');
  process.exitCode = 2;
}
