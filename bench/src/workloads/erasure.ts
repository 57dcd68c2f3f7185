import { setTimeout as pause } from 'node:timers/promises';
import type { SpoolClient } from '@spool/client';
import { sized, tasksText } from '../readings.js';
import { queue, type SpoolSide } from '../sides/spool-side.js';
import { rateOf, scaled, sideBySide, stallTimeoutMs, type Workload, type WorkloadRun } from './workload.js';

const otherQueue = 'bench-other';
const tag = 'customer:erased';
const workerId = 'bench';
const batchSize = 500;
const pollEveryMs = 100;
const callPauseMs = 10;

/** A quarter of the tasks completes, a quarter dies, and the rest waits in threads. */
const fill = async ({ tasks }: SpoolClient, batches: number): Promise<void> => {
  const batch = Array.from({ length: batchSize }, (_, index) => ({
    payload: { index },
    threadId: `order-${index}`,
    tags: [tag],
  }));
  for (let sent = 0; sent < batches; sent += 1) {
    await tasks.enqueueBatch(queue, batch);
    if (sent % 2 === 1) continue;
    const taken = await tasks.dequeue(queue, { workerId, max: batchSize });
    const leases = taken.tasks.map(({ id, leaseToken }) => ({ id, leaseToken }));
    const failure = { error: { message: 'No such address.' }, retryable: false };
    if (sent % 4 === 0) await tasks.completeBatch(leases);
    else await tasks.failBatch(leases.map((lease) => Object.assign(lease, failure)));
  }
};

/** Previews and erases, as the console does. Resolves with the number of erased tasks. */
const erase = async ({ operations }: SpoolClient): Promise<number> => {
  const request = { action: 'erase', filter: { tag } } as const;
  await operations.preview(request);
  const { id } = await operations.create(request);
  for (let last = { done: 0, atMs: performance.now() }; ; await pause(pollEveryMs)) {
    const { done, state } = await operations.get(id);
    if (done > last.done) last = { done, atMs: performance.now() };
    if (state !== 'running' || performance.now() - last.atMs > stallTimeoutMs) return done;
  }
};

/** Passes tasks through another queue until the signal aborts. */
const watch = async ({ client: { tasks }, api }: SpoolSide, ended: AbortSignal) => {
  const worst = { callMs: 0, memoryMb: 0 };
  const timed = async <Result>(call: Promise<Result>): Promise<Result> => {
    const startedAtMs = performance.now();
    const result = await call;
    worst.callMs = Math.max(worst.callMs, performance.now() - startedAtMs);
    return result;
  };
  while (!ended.aborted) {
    await timed(tasks.enqueue(otherQueue, { payload: null, threadId: 'other', tags: ['customer:kept'] }));
    for (const { id, leaseToken } of (await timed(tasks.dequeue(otherQueue, { workerId }))).tasks)
      await timed(tasks.complete(id, { leaseToken }));
    worst.memoryMb = Math.max(worst.memoryMb, api.memoryMb() ?? 0);
    await pause(callPauseMs);
  }
  return worst;
};

const measure = async (side: SpoolSide, batches: number): Promise<WorkloadRun> => {
  const { client } = side;
  const count = batches * batchSize;
  await fill(client, batches);
  const ended = new AbortController();
  const startedAtMs = performance.now();
  const [erased, worst] = await Promise.all([
    erase(client).finally(() => ended.abort()),
    watch(side, ended.signal),
  ]);
  const rate = rateOf(erased, performance.now() - startedAtMs);
  const { total: left } = await client.operations.preview({ action: 'erase', filter: { queue } });
  return {
    readings: sized(tasksText(count), [
      { metric: 'erased', unit: 'tasks/s', value: rate },
      { metric: 'slowest call of another queue', unit: 'ms', value: worst.callMs },
      { metric: 'peak memory of the service', unit: 'MB', value: worst.memoryMb },
    ]),
    violations:
      erased === count && left === 0 ? [] : [`${erased} of ${count} tasks were erased, and ${left} are left`],
  };
};

export const erasure: Workload<SpoolSide> = {
  title: 'Erasing the tasks of a tag',
  purpose:
    'Whether a large erasure needs more memory than a small one, and how long it delays the calls of another queue.',
  async run(side, size) {
    await side.client.queues.put(otherQueue);
    const erasing = (count: number) => measure(side, scaled(count / batchSize, size, 4));
    // The heap grows to its working size first.
    const warm = await erasing(30_000);
    const { readings, violations } = sideBySide({
      'small erasure': await erasing(10_000),
      'large erasure': await erasing(100_000),
    });
    return { readings, violations: [...warm.violations, ...violations] };
  },
};
