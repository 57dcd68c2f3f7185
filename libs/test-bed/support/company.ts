/** A company's installation: long names that are alike, and errors that were captured from running libraries. */
import { readFileSync } from 'node:fs';
import type { SpoolClient } from '@spool/client';
import { enqueue, takeOne, type WorkItem } from './picture.js';

/** An error as a worker library reports it. `reason` has the words that an operator needs, and is model-labelled. */
export interface CapturedError {
  readonly name: string;
  readonly reason: string;
  readonly error: { readonly type: string; readonly message: string; readonly stack: string };
}

export const capturedErrors = JSON.parse(
  readFileSync(new URL('captured-errors.json', import.meta.url), 'utf8'),
) as readonly CapturedError[];

/** Returns a captured error by its name. */
export const captured = (name: string): CapturedError['error'] => {
  const found = capturedErrors.find((one) => one.name === name);
  if (found === undefined) throw new Error(`No captured error is called ${name}.`);
  return found.error;
};

const services = {
  'payments-clearing-service': ['transfers', 'transfers-instant', 'direct-debits'],
  'shipping-service': ['labels', 'returns'],
  'customer-notification-service': ['emails', 'returns'],
};

const queues = ['live.us-east-2', 'live.eu-west-1', 'staging.us-east-2'].flatMap((place) =>
  Object.entries(services).flatMap(([service, names]) => names.map((name) => `${place}.${service}.${name}`)),
);

/** The queues that have a part in the scene. */
export const companyQueues = {
  transfers: 'live.eu-west-1.payments-clearing-service.transfers',
  instant: 'live.eu-west-1.payments-clearing-service.transfers-instant',
  labels: 'live.us-east-2.shipping-service.labels',
  otherLabels: 'live.eu-west-1.shipping-service.labels',
  returns: 'live.us-east-2.shipping-service.returns',
  emails: 'live.us-east-2.customer-notification-service.emails',
} as const;

const { transfers, instant, labels, otherLabels, returns, emails } = companyQueues;

export const accountOf = (number: number): string => `DE893704004405320130${String(number).padStart(2, '0')}`;
const shipmentOf = (number: number): string => `tenant:northwind-${1_040 + number}:shipment:outbound-parcels`;
const keyOf = (number: number): string => `merchant/emea/northwind-trading-${310 + number}/api-credentials`;
const workerOf = (number: number): string => `shipping-service-worker-7d9f8b6c5d-x2k${number}p-production`;

const paymentTypes = ['SepaCreditTransferRequested', 'SepaCreditTransferReturned'].map(
  (name) => `com.acme.payments.clearing.events.${name}`,
);
const shippingTypes = [
  'com.acme.shipping.events.PrintLabelRequested',
  'com.acme.shipping.events.CancelLabelRequested',
  'com.acme.returns.events.PrintLabelRequested',
];

const pick = <Item>(items: readonly Item[], number: number): Item => items[number % items.length] as Item;

/** Longer than the tests, so that no lease lapses. */
const keepaliveTimeoutMs = 600_000;
const hourMs = 3_600_000;

const fail = async (client: SpoolClient, queue: string, item: WorkItem, error: CapturedError['error']) => {
  await enqueue(client, queue, item);
  const { id, leaseToken } = await takeOne(client, queue, workerOf(queue.length % 3));
  await client.tasks.fail(id, { leaseToken, error, retryable: false });
};

/** An outage of the clearing has killed transfers, which hold their accounts. Each captured error has killed a task. */
const addDeadTasks = async (client: SpoolClient): Promise<void> => {
  for (const [number, { error }] of capturedErrors.entries()) {
    const item = {
      payload: { number },
      threadId: shipmentOf(number),
      type: pick(shippingTypes, number >> 1),
    };
    await fail(client, pick([labels, returns, otherLabels], number), item, error);
  }
  const outage = ['spring-503-json', 'spring-502-html', 'spring-503-json', 'spring-422-problem'];
  for (let number = 0; number < 12; number += 1) {
    const queue = number % 6 === 5 ? instant : transfers;
    const item = { payload: { amount: 120 + number }, threadId: accountOf(number) };
    await fail(
      client,
      queue,
      { ...item, type: pick(paymentTypes, number >> 2) },
      captured(pick(outage, number)),
    );
    await enqueue(client, queue, { ...item, type: 'com.acme.payments.statements.events.StatementRequested' });
  }
};

/** Adds running tasks, tasks in backoff, and a backlog with paused keys. */
const addLiveTasks = async (client: SpoolClient): Promise<void> => {
  for (let number = 0; number < 4; number += 1) {
    const queue = pick([labels, returns], number);
    const item = { payload: { number }, type: pick(shippingTypes, number) };
    await enqueue(client, queue, { ...item, threadId: shipmentOf(50 + number) });
    const { id, leaseToken } = await takeOne(client, queue, workerOf(number));
    const error = captured(pick(['feign-429-json', 'requests-refused'], number));
    await client.tasks.fail(id, { leaseToken, error, retryAfterMs: hourMs });
    await enqueue(client, queue, { ...item, threadId: shipmentOf(60 + number) });
    await takeOne(client, queue, workerOf(number));
  }
  const scheduledAt = new Date(Date.now() - hourMs / 3).toISOString();
  const backlog = Array.from({ length: 8 }, (_, number) => ({
    payload: { number },
    type: `notifications.tasks.email.send_${pick(['dispatch', 'delivery'], number)}_confirmation`,
    threadId: `customer/5f0c2a9e-7b1d-4c58-9a3${number}-d41e8f6b7c20`,
    limitKey: keyOf(number % 4),
    scheduledAt,
  }));
  await client.tasks.enqueueBatch(emails, backlog);
  for (const number of [0, 1])
    await client.overrides.pause(emails, keyOf(number), { reason: 'Its mail server is down' });
};

/** Fills an installation with the queues, tasks, workers, keys and schedules of a company. */
export const fillForCompany = async (client: SpoolClient): Promise<void> => {
  for (const name of queues) {
    const onDeath = name === transfers || name === instant ? { onDeath: 'hold' as const } : {};
    await client.queues.put(name, { keepaliveTimeoutMs, ...onDeath });
  }
  await addDeadTasks(client);
  await addLiveTasks(client);
  for (const [number, place] of ['us-east-2', 'eu-west-1'].entries())
    for (const period of ['daily', 'monthly'])
      await client.schedules.put(`live.${place}.shipping-service.${period}-carrier-invoice-reconciliation`, {
        queue: pick([labels, otherLabels], number),
        task: { payload: null },
        specs: [{ cron: '30 2 1 1 *' }],
      });
};
