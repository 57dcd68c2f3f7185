// @slow It waits for real timeouts.
import { afterEach, describe, expect, it } from '@jest/globals';
import { Worker } from '@spool/client';
import { expectConsistent } from '@spool/test-bed/support/consistency.js';
import { eventually, expireLeases, makeSignal, until } from '@spool/test-bed/support/eventually.js';
import { setUpProcesses } from '@spool/test-bed/support/replicas.js';
import { freshName, setUpSpool } from '@spool/test-bed/support/spool.js';
import { TaskCalls } from '@spool/test-bed/support/task-calls.js';
import {
  recordOf,
  startWorkerProcess,
  untilSettled,
  type WorkerProcess,
  type WorkerProcessOptions,
} from '@spool/test-bed/support/worker-processes.js';

const spool = setUpSpool();
const here = new TaskCalls(spool.call);
const startProcess = setUpProcesses(spool);
const processes: WorkerProcess[] = [];

afterEach(async () => {
  for (const worker of processes) worker.signal('SIGKILL');
  await Promise.all(processes.splice(0).map((worker) => worker.ended()));
  await expectConsistent(spool);
});

const startWorker = (queue: string, more: Partial<WorkerProcessOptions> = {}): WorkerProcess => {
  const { url, apiKey } = spool;
  const worker = startWorkerProcess({ url, apiKey, queue, workerId: freshName('process'), ...more });
  processes.push(worker);
  return worker;
};

describe('A worker process that gets SIGTERM', () => {
  it('finishes its task, claims no other, and ends', async () => {
    const queue = await here.makeQueue();
    const running = await here.enqueue(queue, { type: 'slow', payload: 400 });
    const worker = startWorker(queue);
    await worker.untilPrinted(`began ${running.id}`);

    worker.signal('SIGTERM');
    await worker.untilPrinted('stopping');
    const late = await here.enqueue(queue, { type: 'quick' });

    expect(await worker.ended()).toBe(0);
    expect(worker.lines()).toEqual(expect.arrayContaining([`completed ${running.id}`, 'stopped']));
    expect(await here.task(running.id)).toMatchObject({ state: 'COMPLETED' });
    expect(await here.task(late.id)).toMatchObject({ state: 'ENQUEUED', phase: 'ready', attempt: 0 });
  });

  it('releases an unfinished task after the grace, without an attempt', async () => {
    const queue = await here.makeQueue();
    const { id } = await here.enqueue(queue, { type: 'slow', payload: 600_000, maxAttempts: 1 });
    const worker = startWorker(queue, { graceMs: 100 });
    await worker.untilPrinted(`began ${id}`);

    worker.signal('SIGTERM');

    expect(await worker.ended()).toBe(0);
    expect(worker.lines()).toContain(`released ${id}`);
    expect(await here.task(id)).toMatchObject({ state: 'ENQUEUED', phase: 'ready', attempt: 0 });
  });

  it('ends at once while it waits for tasks', async () => {
    const queue = await here.makeQueue();
    const { id } = await here.enqueue(queue, { type: 'quick' });
    const worker = startWorker(queue);
    await worker.untilPrinted(`completed ${id}`);

    worker.signal('SIGTERM');

    expect(await worker.ended()).toBe(0);
    const late = await here.enqueue(queue, { type: 'quick' });
    expect(await here.task(late.id)).toMatchObject({ state: 'ENQUEUED', attempt: 0 });
  });
});

describe('A worker process that gets SIGKILL', () => {
  it('loses its lease, and another worker runs the task', async () => {
    const queue = await here.makeQueue({
      keepaliveTimeoutMs: 600_000,
      backoff: { type: 'fixed', initialMs: 0 },
    });
    const [{ id } = { id: '' }, next] = await here.enqueueBatch(queue, [
      { type: 'slow', payload: 600_000, threadId: queue },
      { type: 'quick', threadId: queue },
    ]);
    const killed = startWorker(queue);
    await killed.untilPrinted(`began ${id}`);
    killed.signal('SIGKILL');
    expect(await killed.ended()).toBeNull();
    await expireLeases(spool, [id]);

    const successor = new Worker({ url: spool.url, apiKey: spool.apiKey, queue, handlers: () => undefined });
    const record = recordOf(successor);
    void successor.start();
    await untilSettled(record, 2);
    await successor.stop();

    // The lapsed task returns behind its sibling (R5).
    expect(record.settled.map(({ task }) => task.id)).toEqual([next?.id, id]);
    const { history, state } = await here.task(id);
    expect(state).toBe('COMPLETED');
    expect(history).toMatchObject([
      { attempt: 1, error: { type: 'KEEPALIVE_LAPSED' } },
      { attempt: 2, outcome: 'completed' },
    ]);
  });
});

describe('A worker during an outage of Spool', () => {
  it('continues afterwards, settles the finished tasks, and runs none twice', async () => {
    const replica = await startProcess();
    const queue = await here.makeQueue({ keepaliveTimeoutMs: 60_000 });
    const { received: finished, send: finish } = makeSignal();
    const runs: string[] = [];
    const worker = new Worker({
      url: replica.url,
      apiKey: spool.apiKey,
      queue,
      handlers: async ({ id }) => {
        runs.push(id);
        await finished;
      },
    });
    const record = recordOf(worker);
    void worker.start();
    const before = await here.enqueueBatch(queue, [{}, {}, {}]);
    await until('three runs', () => worker.counts.running === 3);

    await replica.kill();
    finish();
    await until('failed tries', () => record.error.filter(({ during }) => during === 'settling').length >= 3);
    expect(worker.counts.unsettled).toBe(3);
    await startProcess({ port: replica.port });
    await untilSettled(record, 3);
    const after = await here.enqueue(queue);
    await untilSettled(record, 4);
    await worker.stop();

    const ids = [...before, after].map(({ id }) => id);
    expect(runs.toSorted()).toEqual(ids.toSorted());
    for (const id of ids) expect(await here.task(id)).toMatchObject({ state: 'COMPLETED', attempt: 1 });
    expect(record.leaseLost).toEqual([]);
  });

  it('abandons a task whose lease has lapsed, and stops in bounded time', async () => {
    const replica = await startProcess();
    const queue = await here.makeQueue({
      // It has to last until the replica is killed, also on a busy machine.
      keepaliveTimeoutMs: 5_000,
      backoff: { type: 'fixed', initialMs: 0 },
    });
    const { id } = await here.enqueue(queue);
    const { received: finished, send: finish } = makeSignal();
    const worker = new Worker({
      url: replica.url,
      apiKey: spool.apiKey,
      queue,
      handlers: () => finished,
    });
    const record = recordOf(worker);
    void worker.start();
    await until('the run', () => worker.counts.running === 1);

    await replica.kill();
    // The worker would keep the result of a handler that has finished, so this handler runs past its lease.
    await eventually('the loss', () => record.leaseLost[0] ?? null);
    finish();
    await worker.stop({ graceMs: 0 });

    expect(record.leaseLost).toMatchObject([{ task: { id }, loss: 'lapsed' }]);
    const again = await eventually('the second lease', async () => (await here.dequeue(queue))[0] ?? null);
    expect(again).toMatchObject({ id, attempt: 2 });
    await here.complete([again]);
  });
});
