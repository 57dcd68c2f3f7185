/** The part of the demo without a worker: Spool posts the orders itself. */
import { createHmac } from 'node:crypto';
import type { IncomingHttpHeaders } from 'node:http';
import { type SpoolClient, SpoolProblem } from '@spool/client';
import { print, untilIdle } from './demo.js';
import { checkOrders, type Finding } from './proof.js';
import { type Order, type Receiver, startReceiver } from './receiver.js';

const customerCount = 100;
const failsOneIn = 40;
const testOrder: Order = { customer: 'nobody', order: -1 };

const statusOf = (order: number): number =>
  order !== testOrder.order && Math.random() * failsOneIn < 1 ? 503 : 204;

/** Spool generates the secret, because a given one would need `SPOOL_ENCRYPTION_KEY`. */
let signingKey = Buffer.alloc(0);

/** A real receiver uses a library of Standard Webhooks, which also checks the time. */
const isSigned = (body: string, headers: IncomingHttpHeaders): boolean => {
  const signed = [headers['webhook-id'], headers['webhook-timestamp'], body].join('.');
  return (
    headers['webhook-signature'] === `v1,${createHmac('sha256', signingKey).update(signed).digest('base64')}`
  );
};

/** Creates the queue. Returns why this Spool cannot push to the receiver; null if it can. */
const setUpPush = async (client: SpoolClient, queue: string, { url }: Receiver): Promise<string | null> => {
  try {
    await client.queues.put(queue, {
      push: { url, concurrency: 50 },
      maxAttempts: 20,
      backoff: { type: 'fixed', initialMs: 200 },
      threadScope: 'queue',
      description: 'The pushed orders of the demo',
    });
  } catch (error) {
    if (!(error instanceof SpoolProblem) || error.status >= 500) throw error;
    return error.errors[0]?.message ?? error.detail;
  }
  const { secret } = await client.queues.pushSecret(queue);
  signingKey = Buffer.from(secret.replace(/^whsec_/, ''), 'base64');
  const { error } = await client.queues.testPush(queue, { payload: testOrder });
  if (error === null) return null;
  await client.queues.delete(queue);
  return `Spool does not reach the receiver on this machine. ${error.message}`;
};

/** Has Spool push up to 1,000 orders, and checks the receiver's records. No findings where Spool may not push. */
export const pushOrders = async (client: SpoolClient, url: string, count: number): Promise<Finding[]> => {
  const queue = `demo${Date.now().toString(36)}.eu-west-1.shop-service.order-webhooks-push`;
  // The demo enqueued the payload.
  const receiver = await startReceiver(statusOf, (task) => (task as { payload: Order }).payload, isSigned);
  try {
    const obstacle = await setUpPush(client, queue, receiver);
    if (obstacle !== null) {
      print(`The demo leaves out push delivery: ${obstacle}`);
      return [];
    }
    print(`No worker now: Spool pushes ${count} more orders to the receiver itself: ${url}/queues/${queue}`);
    const orders = Array.from({ length: count }, (_, order) => {
      const customer = `customer-${order % customerCount}`;
      return { threadId: customer, payload: { customer, order } };
    });
    const [first] = (await client.tasks.enqueueBatch(queue, orders)).tasks;
    await untilIdle(client, queue, first !== undefined && 'enqueuedAt' in first ? first.enqueuedAt : '');
    // Another program may get the receiver's port next.
    await client.queues.patch(queue, { push: null });
    const deliveries = receiver.deliveries.filter(({ order }) => order !== testOrder.order);
    return checkOrders(deliveries, count).map((one) => ({
      ...one,
      statement: `with push, ${one.statement}`,
    }));
  } finally {
    receiver.close();
  }
};
