/** `npm run demo`: delivers order webhooks in single file for each customer and checks the receiver's records. */
import type { SpoolClient } from '@spool/client';
import { print, runDemo, untilIdle } from './demo.js';
import { checkDeliveries, type Finding } from './proof.js';
import { pushOrders } from './push.js';
import { startReceiver, startWorker, type Receiver, type Webhook } from './receiver.js';

const queue = 'webhooks';
const orderCount = 5_000;
const pushedCount = 1_000;
/** Each customer is a thread. */
const customerCount = 200;
const workerCount = 4;
const batchSize = 500;
const pageSize = 200;
const refusedOneIn = 250;
const maxAttemptsOfRefused = 3;
const maxAttempts = 20;
const failsOneIn = 40;

/** The orders that the receiver refuses until it is repaired. */
const refusedOrders: ReadonlySet<number> = new Set(
  Array.from({ length: orderCount / refusedOneIn }, (_, index) => index * refusedOneIn + 7),
);

let isRepaired = false;

/** The receiver fails at random. It refuses some orders until it is repaired, and those have too few attempts for bad luck. */
const statusOf = (order: number): number => {
  if (refusedOrders.has(order)) return isRepaired ? 204 : 422;
  return Math.random() * failsOneIn < 1 ? 503 : 204;
};

const typeOf = (order: number): string =>
  `com.example.shop.webhooks.${order % 3 === 0 ? 'OrderShipped' : 'OrderPlaced'}`;

const taskFor = (order: number, run: string, url: string) => {
  const customer = `${run}-tenant:northwind-trading:customer:${4_700_000 + (order % customerCount)}`;
  const payload: Webhook = { url, body: { customer, order } };
  const attempts = refusedOrders.has(order) ? maxAttemptsOfRefused : maxAttempts;
  return { type: typeOf(order), threadId: customer, maxAttempts: attempts, payload };
};

/** Creates the queue and enqueues every order in the thread of its customer; returns the time of the last count. */
const enqueueOrders = async (client: SpoolClient, run: string, receiverUrl: string): Promise<string> => {
  await client.queues.put(queue, {
    backoff: { type: 'fixed', initialMs: 200 },
    description: 'The order webhooks of the demo',
  });
  for (let first = 0; first < orderCount; first += batchSize) {
    const orders = Array.from({ length: batchSize }, (_, index) => first + index);
    await client.tasks.enqueueBatch(
      queue,
      orders.map((order) => taskFor(order, run, receiverUrl)),
    );
  }
  const { countedAt } = await client.queues.get(queue);
  return countedAt;
};

/** Lists the dead orders of this run. */
const listDead = async (client: SpoolClient, run: string): Promise<string[]> => {
  const ids: string[] = [];
  let cursor: string | undefined;
  do {
    const page = await client.deadTasks.list({
      queue,
      limit: pageSize,
      ...(cursor === undefined ? {} : { cursor }),
    });
    ids.push(...page.items.filter(({ threadId }) => threadId?.startsWith(`${run}-`)).map(({ id }) => id));
    cursor = page.nextCursor ?? undefined;
  } while (cursor !== undefined);
  return ids;
};

/** Restarts dead tasks; returns the time at which the first of them was enqueued again. */
const restart = async (client: SpoolClient, ids: string[]): Promise<string> => {
  const { results } = await client.deadTasks.restart({ ids });
  const [first] = results;
  if (first?.status !== 'ok' || results.some(({ status }) => status !== 'ok'))
    throw new Error('A dead order could not be restarted.');
  const { enqueuedAt } = await client.tasks.get(first.newId);
  return enqueuedAt;
};

const deliverAll = async (client: SpoolClient, url: string, receiver: Receiver): Promise<Finding[]> => {
  const run = `demo${Date.now().toString(36)}`;
  print(
    `Enqueueing ${orderCount} order webhooks of ${customerCount} customers, a thread for each: ${url}/threads`,
  );
  const enqueuedAt = await enqueueOrders(client, run, receiver.url);
  const workers = Array.from({ length: workerCount }, (_, index) =>
    startWorker(client, { queue, workerId: `${run}-worker-${index + 1}` }),
  );
  print(`${workerCount} workers deliver them to a receiver that is slow and fails at random.`);
  await untilIdle(client, queue, enqueuedAt);

  const dead = await listDead(client, run);
  print(
    `${dead.length} orders died because the receiver refuses them. It is repaired, and they are restarted: ${url}/dlq`,
  );
  isRepaired = true;
  await untilIdle(client, queue, dead.length === 0 ? '' : await restart(client, dead));
  await Promise.all(workers.map((worker) => worker.stop()));
  for (const id of await listDead(client, run)) {
    const { history } = await client.tasks.get(id);
    print(`Task ${id} died again: ${history.map(({ error }) => error?.message).join(' ')}`);
  }
  return checkDeliveries(receiver.deliveries, { orders: orderCount, refusedOrders, deadListed: dead.length });
};

await runDemo(async (client, url) => {
  const receiver = await startReceiver(statusOf);
  const ofWorkers = await deliverAll(client, url, receiver).finally(() => receiver.close());
  return [...ofWorkers, ...(await pushOrders(client, url, pushedCount))];
});
