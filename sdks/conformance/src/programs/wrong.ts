/**
 * A deliberately wrong program, which shows that each case can fail. Do not copy it. It works while nothing goes wrong,
 * but it rounds numbers, cancels no dequeue, never looks at threads or at the times of a lease, and repeats no report.
 * Where a case needs a further mistake, the program recognises the case by the name of its queue.
 */
import { randomUUID } from 'node:crypto';
import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';
import { dequeueIdHeader } from '@spool/contracts';
import { callerOf } from '@spool/test-bed/caller.js';
import { type Order, orderType } from '../contract.js';
import { obeyWaits, print } from './obey.js';

interface Task {
  readonly id: string;
  readonly leaseToken: string;
  readonly payload: Order;
}

interface Body {
  readonly id?: string;
  readonly tasks?: Task[];
  readonly keepaliveTimeoutMs?: number;
}

const {
  SPOOL_URL = '',
  SPOOL_API_KEY = '',
  SPOOL_QUEUE: queue = '',
  CONFORMANCE_MODE,
  CONFORMANCE_SLOTS,
} = process.env;
const call = callerOf(SPOOL_URL, SPOOL_API_KEY);
const running = new Map<Task, AbortController>();
let hasHung = false;
let isStopping = false;
const isIn = (...names: string[]): boolean => names.includes(queue);

/** The status is 0 without a response. */
const post = async (path: string, sent: object): Promise<Body & { readonly status: number }> => {
  const repeatsId = isIn('repeated-dequeue-id') && path.endsWith('/dequeue');
  const headers = { 'spool-numbers': 'exact', ...(repeatsId && { [dequeueIdHeader]: randomUUID() }) };
  const tryOnce = () => call<Body>('POST', `/v1/${path}`, sent, headers).catch(() => null);
  const response = (await tryOnce()) ?? (repeatsId ? await tryOnce() : null);
  const body = { ...response?.body, status: response?.status ?? 0 };
  if (body.status !== 200 && isIn('outage-log')) process.stderr.write(`A call for ${queue} has failed.\n`);
  if ('addedLater' in body) throw new Error('The response has an unknown field.');
  return body;
};

const send = ({ id, leaseToken }: Task, action: string, fields: object = {}) =>
  post(`tasks/${id}/${action}`, { leaseToken, ...fields });

const keepAlive = async (task: Task, stop: AbortController): Promise<void> => {
  if (isIn('long-handler') || stop.signal.aborted) return;
  if (isIn('frozen-spool')) setTimeout(() => stop.abort(), 2_000);
  const { status } = await send(task, 'keepalive', { progress: task.payload.progress });
  if (status === 0 && isIn('random-kills')) return;
  if (status === 0 || (status === 409 && !isIn('take-back', 'max-run', 'max-run-lowered', 'frozen-worker')))
    stop.abort();
  if (stop.signal.aborted) running.delete(task);
  // Stands for a keepalive that was on its way at the stop.
  if (stop.signal.aborted && isIn('unstoppable-keepalives'))
    await sleep(1_000).then(() => send(task, 'keepalive'));
};

const complete = async (task: Task): Promise<void> => {
  const { text, serial, amount, log } = task.payload;
  if (log !== undefined && isIn('hanging-log')) await send(task, 'logs');
  const { status } = await send(task, 'complete', { result: { text, serial, amount } });
  if (status === 0 && isIn('lost-exchange')) await run(task, 5_000);
  else if (status === 0 && isIn('random-kills')) await sleep(200).then(() => run(task, 5_000));
  else if (status === 429 && isIn('retry-after')) await complete(task);
  else if (status === 403 || isIn('result-error')) await send(task, 'complete');
  else if (status >= 400) await send(task, 'fail', { error: { message: 'Refused.' } });
};

const run = async (task: Task, keepaliveEveryMs: number): Promise<void> => {
  const { id, leaseToken, payload } = task;
  if (isIn('blocked-task') && hasHung && payload.text === undefined) {
    setInterval(() => void send(task, 'keepalive'), keepaliveEveryMs);
    return;
  }
  if (payload.ignoreStopUntil !== undefined) hasHung = true;
  const stop = new AbortController();
  if (isIn('max-run-raised', 'max-run-removed') && payload.waitFor !== undefined)
    setTimeout(() => stop.abort(), 2_000);
  running.set(task, stop);
  print('start', id, leaseToken);
  stop.signal.addEventListener('abort', () => print('stop', id, leaseToken));
  const timer = setInterval(() => void keepAlive(task, stop), keepaliveEveryMs);
  await Promise.allSettled([obeyWaits(payload, stop.signal)]);
  clearInterval(timer);
  print('end', id, leaseToken);
  running.delete(task);
  if (payload.fail !== undefined) await send(task, 'fail', { error: { message: payload.fail } });
  else if (payload.returnFunction === true) await send(task, 'fail', { error: { message: 'No JSON.' } });
  else if (!stop.signal.aborted) await complete(task);
};

const shutDown = async (): Promise<void> => {
  isStopping = true;
  for (const [task, stop] of running) {
    stop.abort();
    while (isIn('lost-release', 'sigterm-early-return', 'sigterm-partial-result') && running.has(task))
      await sleep(10);
    if (isIn('lost-release', 'sigterm-unstoppable')) await send(task, 'release');
    if (isIn('sigterm-early-return', 'sigterm-partial-result')) await complete(task);
  }
  process.exit();
};

const work = async (): Promise<never> => {
  process.once('SIGTERM', () => void shutDown());
  for (;;) {
    const max = isStopping ? 0 : Number(CONFORMANCE_SLOTS) - running.size;
    const workerId = isIn('poison-task') ? randomUUID() : 'wrong';
    const response =
      max > 0 ? await post(`queues/${queue}/dequeue`, { workerId, max, waitMs: 20_000 }) : null;
    while (isIn('refused-dequeues') && response?.status === 404) await sleep(1_000);
    const { tasks = [], keepaliveTimeoutMs = 60_000 } = response ?? {};
    for (const task of tasks) void run(task, keepaliveTimeoutMs / 3);
    // The pause would otherwise come from waiting for each response on a busy machine.
    if (isIn('pauses') && response !== null && tasks.length === 0)
      await Promise.all(Array.from({ length: 200 }, () => post(`queues/${queue}/dequeue`, {})));
    else if (tasks.length === 0) await sleep(response === null ? 10 : 200);
  }
};

const produce = async (): Promise<void> => {
  for await (const line of createInterface(process.stdin)) {
    const [command, argument = ''] = line.split(' ');
    const enqueue = async () =>
      (await post(`queues/${queue}/tasks`, { type: orderType, payload: JSON.parse(argument) as unknown })).id;
    if (command === 'wait') await call('GET', `/v1/tasks/${argument}`).catch(() => null);
    const id = command === 'wait' ? undefined : ((await enqueue()) ?? (await enqueue()));
    print(id === undefined ? 'error unknown' : `enqueued ${id}`);
  }
};

await (CONFORMANCE_MODE === 'produce' ? produce() : work());
