import { setTimeout as pause } from 'node:timers/promises';
import type { SpoolClient } from '@spool/client';

/** A task that a test enqueues. */
export type WorkItem = Parameters<SpoolClient['tasks']['enqueue']>[1];

/** Enqueues a task; returns its id. */
export const enqueue = async (client: SpoolClient, queue: string, item: WorkItem): Promise<string> =>
  (await client.tasks.enqueue(queue, item)).id;

/** Claims the next task of a queue; throws when there is none. */
export const takeOne = async (client: SpoolClient, queue: string, workerId = 'worker-1') => {
  const {
    tasks: [task],
  } = await client.tasks.dequeue(queue, { workerId });
  if (task === undefined) throw new Error(`Nothing is ready in ${queue}.`);
  return task;
};

/** Enqueues a task and fails it permanently; returns its id. */
export const makeDeadTask = async (
  client: SpoolClient,
  queue: string,
  item: WorkItem,
  error: { readonly message: string; readonly type?: string; readonly stack?: string },
): Promise<string> => {
  const id = await enqueue(client, queue, item);
  const { leaseToken } = await takeOne(client, queue);
  await client.tasks.fail(id, { leaseToken, error, retryable: false });
  return id;
};

/** Creates a queue with dead tasks of one batch; returns their ids. */
export const makeDeadBatch = async (client: SpoolClient, queue: string, count: number): Promise<string[]> => {
  await client.queues.put(queue, {});
  const items = Array.from({ length: count }, (_, number) => ({ payload: { number } }));
  const { tasks } = await client.tasks.enqueueBatch(queue, items);
  const { tasks: taken } = await client.tasks.dequeue(queue, { workerId: 'worker-1', max: count });
  const error = { type: 'HTTP_503', message: 'The receiver answered 503' };
  const failures = taken.map(({ id, leaseToken }) => ({ id, leaseToken, error, retryable: false }));
  await client.tasks.failBatch(failures);
  return tasks.map(({ id }) => id);
};

/** Creates a queue with dead tasks, each in a thread of its own; returns their ids. */
export const makeDeadThreads = async (
  client: SpoolClient,
  queue: string,
  count: number,
): Promise<string[]> => {
  await client.queues.put(queue, {});
  const ids: string[] = [];
  for (let number = 1; number <= count; number += 1) {
    const error = { type: 'HTTP_503', message: `The receiver of ${number} answered 503` };
    ids.push(
      await makeDeadTask(client, queue, { payload: { number }, threadId: `${queue}-${number}` }, error),
    );
  }
  return ids;
};

/** A thread with tasks in every state. */
export interface BusyThread {
  readonly threadId: string;
  readonly queue: string;
  /** The ended tasks: completed, retried and dead. */
  readonly pastIds: readonly string[];
  readonly deadId: string;
  readonly runningId: string;
  /** The waiting, due tasks in their order. */
  readonly waitingIds: readonly string[];
  readonly futureId: string;
}

const shortRunMs = 40;
/** Longer than the tests, so that no lease lapses. */
const keepaliveTimeoutMs = 600_000;

/** Fills a thread with ended, running, waiting, future and dead tasks. */
export const makeBusyThread = async (
  client: SpoolClient,
  { queue, threadId }: { readonly queue: string; readonly threadId: string },
): Promise<BusyThread> => {
  await client.queues.put(queue, { backoff: { type: 'fixed', initialMs: 0 }, keepaliveTimeoutMs });
  const enqueueSome = async (count: number): Promise<string[]> => {
    const tasks = Array.from({ length: count }, (_, number) => ({
      payload: { number },
      threadId,
      type: 'sync-account',
    }));
    const { tasks: made } = await client.tasks.enqueueBatch(queue, tasks);
    return made.map(({ id }) => id);
  };
  const pastIds = await enqueueSome(9);
  let deadId = '';
  for (let turn = 0; turn < pastIds.length + 1; turn += 1) {
    const { id, leaseToken } = await takeOne(client, queue, `worker-${1 + (turn % 3)}`);
    await pause(shortRunMs * (1 + (turn % 4)));
    if (turn === 3) {
      const error = { type: 'HTTP_503', message: 'The account service answered 503' };
      await client.tasks.fail(id, { leaseToken, error });
    } else if (turn === 6) {
      const error = { type: 'HTTP_410', message: 'The account was closed' };
      await client.tasks.fail(id, { leaseToken, error, retryable: false });
      deadId = id;
    } else await client.tasks.complete(id, { leaseToken });
  }
  const [runningId = '', ...waitingIds] = await enqueueSome(4);
  await takeOne(client, queue, 'worker-7');
  const [future] = (
    await client.tasks.enqueueBatch(queue, [
      { payload: 1, threadId, type: 'close-month', delayMs: 3_600_000 },
    ])
  ).tasks;
  return { threadId, queue, pastIds, deadId, runningId, waitingIds, futureId: future?.id ?? '' };
};

const failureOf = (type: string, message: string) => ({
  type,
  message,
  stack: `${type}: ${message}\n    at deliver (webhook.ts:41:11)\n    at run (worker.ts:88:20)`,
});

const unavailable = failureOf('HTTP_503', 'The receiver answered 503 Service Unavailable');
const timeout = failureOf('TimeoutError', 'No answer within 10,000 ms');
const removed = failureOf('HTTP_410', 'The receiver answered 410 Gone: this hook was removed by its owner');

const queues = [
  { name: 'orders', type: 'send-webhook' },
  { name: 'invoices', type: 'charge-card' },
  { name: 'emails', type: 'send-receipt' },
] as const;

const picturedDeaths = 14;
const picturedBacklog = 60;
/** Threads with work in each queue. */
const picturedThreads = 3;
const hourMs = 3_600_000;

const addDeadTasks = async (client: SpoolClient): Promise<void> => {
  for (let number = 0; number < picturedDeaths; number += 1) {
    const queue = queues[number % 7 === 3 ? 1 : number % 5 === 4 ? 2 : 0];
    const error = number % 4 === 1 ? timeout : number % 6 === 5 ? removed : unavailable;
    const payload = { order: 7_000 + number, total: 129.5, lines: [{ sku: 'A-1', count: 2 }], vip: false };
    await makeDeadTask(
      client,
      queue.name,
      { payload, type: queue.type, threadId: `customer-${40 + number * 3}` },
      error,
    );
  }
};

/** Adds tasks in every state: completed, in backoff, running, waiting, scheduled. */
const addLiveTasks = async (client: SpoolClient): Promise<void> => {
  for (const [index, { name, type }] of queues.entries()) {
    const firstCustomer = 101 + index * picturedThreads;
    await enqueue(client, name, { payload: null, type: 'clean-up' });
    const failed = await takeOne(client, name, `${name}-worker-2`);
    const retry = { error: timeout, retryAfterMs: hourMs };
    await client.tasks.fail(failed.id, { leaseToken: failed.leaseToken, ...retry });
    for (let number = 0; number < 8; number += 1) {
      const threadId = `customer-${firstCustomer + (number % picturedThreads)}`;
      await enqueue(client, name, { payload: { number }, type, threadId });
    }
    const done = await takeOne(client, name, `${name}-worker-1`);
    await client.tasks.complete(done.id, { leaseToken: done.leaseToken, result: { status: 204 } });
    await takeOne(client, name, `${name}-worker-1`);
    await enqueue(client, name, { payload: null, type: 'reminder', delayMs: hourMs });
  }
};

/** Fills an installation with dead tasks, a paused queue and a backlog without workers. */
export const fillForPicture = async (client: SpoolClient): Promise<void> => {
  for (const { name } of queues) await client.queues.put(name, { keepaliveTimeoutMs });
  await client.queues.patch('orders', { description: 'Webhooks to shops, in order for each customer' });
  await addDeadTasks(client);
  await client.queues.put('exports', {});
  await client.queues.pause('exports', { reason: 'The warehouse is being moved' });
  await client.queues.put('thumbnails', {});
  const scheduledAt = new Date(Date.now() - hourMs / 3).toISOString();
  const images = Array.from({ length: picturedBacklog }, (_, image) => ({
    payload: { image },
    type: 'resize',
    scheduledAt,
  }));
  await client.tasks.enqueueBatch('thumbnails', images);
  await addLiveTasks(client);
};

/** An error that is reported as `CarrierError`, and whose root cause is an `HttpError`. */
export const wrappedError = {
  type: 'CarrierError',
  message: 'Could not book',
  stack:
    'CarrierError: Could not book\n    at book (/app/ship.js:9:1)\nCaused by: HttpError: 401 Unauthorized\n    at callCarrier (/app/carrier.js:12:3)',
};

/** Makes a thread that a death in `shipping` holds, and in which a task of `emails` waits. */
export const makeHeldOrder = async (client: SpoolClient, threadId: string) => {
  await client.queues.put('shipping', { onDeath: 'hold' });
  await client.queues.put('emails', {});
  const deadId = await makeDeadTask(
    client,
    'shipping',
    { threadId, type: 'book-parcel', payload: 1 },
    wrappedError,
  );
  return { deadId, waitingId: await enqueue(client, 'emails', { threadId, type: 'send-mail', payload: 1 }) };
};
