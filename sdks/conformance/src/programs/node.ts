/** The program of the Node client. */
import { existsSync } from 'node:fs';
import { createInterface } from 'node:readline';
import {
  JsonText,
  NonRetryableError,
  PauseLimitKeyError,
  RetryAfterError,
  SpoolClient,
  SpoolProblem,
  Worker,
  type WorkerTask,
} from '@spool/client';
import { type Order, orderType } from '../contract.js';
import { obeyWaits, print } from './obey.js';

const { SPOOL_URL: url = '', SPOOL_API_KEY: apiKey = '', SPOOL_QUEUE: queue = '' } = process.env;
const { CONFORMANCE_MODE, CONFORMANCE_SLOTS, CONFORMANCE_GRACE_MS } = process.env;
const client = new SpoolClient({ url, apiKey, json: 'text', retry: { idempotencyKeys: true } });

const errorOf = (message: string, { retryable, retryAfterMs, pauseMs }: Order): Error => {
  if (pauseMs !== undefined) return new PauseLimitKeyError(pauseMs, message);
  if (retryable === false) return new NonRetryableError(message);
  return retryAfterMs === undefined ? new Error(message) : new RetryAfterError(retryAfterMs, message);
};

const handle = async (task: WorkerTask) => {
  const { id, leaseToken, payload, signal } = task;
  print('start', id, leaseToken);
  signal.addEventListener('abort', () => print('stop', id, leaseToken));
  try {
    const order = JsonText.from(payload).parseExact() as Order;
    if (order.log !== undefined) task.log(order.log);
    if (order.progress !== undefined) task.progress(order.progress);
    await obeyWaits(order, signal);
    if (signal.aborted && order.onStop === 'return') return undefined;
    if (order.followUpQueue !== undefined)
      task.followUp({ queue: order.followUpQueue, type: 'next', payload });
    if (order.returnError === true) return new Error('Returned.');
    if (order.fail !== undefined && !existsSync(order.failUntil ?? '')) throw errorOf(order.fail, order);
    if (order.returnFunction === true) return () => print('called', id, leaseToken);
    return { text: order.text, serial: order.serial, amount: order.amount };
  } finally {
    print('end', id, leaseToken);
  }
};

const produce = async (command: string, argument: string): Promise<void> => {
  if (command === 'wait')
    return print('result', String((await client.tasks.waitFor(argument, { timeoutMs: 60_000 })).result));
  const task = { type: orderType, payload: new JsonText(argument) };
  const tasks =
    command === 'batch'
      ? (await client.tasks.enqueueBatch(queue, [task, task, task])).tasks
      : [await client.tasks.enqueue(queue, task)];
  print('enqueued', ...tasks.map(({ id }) => id));
};

if (CONFORMANCE_MODE === 'produce') {
  for await (const line of createInterface(process.stdin)) {
    const [command = '', ...rest] = line.split(' ');
    await produce(command, rest.join(' ')).catch((error: unknown) =>
      print('error', error instanceof SpoolProblem ? error.code : 'unknown'),
    );
  }
} else {
  const worker = new Worker({
    client,
    queue,
    concurrency: Number(CONFORMANCE_SLOTS),
    handlers: { [orderType]: handle },
  });
  process.once(
    'SIGTERM',
    () => void worker.stop({ graceMs: Number(CONFORMANCE_GRACE_MS) }).then(() => process.exit()),
  );
  await worker.start();
}
