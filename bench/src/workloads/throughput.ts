/**
 * The workloads `batches-in-threads`, `batches-without-threads`, `single-thread` and `lapses`.
 *
 * The first three fill a queue and then drain it with handlers that do nothing. A batch has 500 tasks, and
 * four workers run at concurrency 250. groupmq has `autoBatch` turned on. In `single-thread`, the
 * sides with lookahead always get the full size.
 */
import { setTimeout as pause } from 'node:timers/promises';
import { type Reading, sized, tasksText } from '../readings.js';
import type { Endpoint, Side } from '../sides/side.js';
import { queue, type SpoolSide } from '../sides/spool-side.js';
import { startDatabaseTraffic, startProcessorTime } from '../task-costs.js';
import { type BenchTask, TaskGenerator } from '../task.js';
import { batches, fillAndDrain, type Loads, oneByOne, scaled, warmUp, type Workload } from './workload.js';

const threadCount = 1_000;

/** Tasks that are enqueued and drained, and what is measured while they are. */
interface Run {
  readonly side: Side;
  readonly tasks: readonly BenchTask[];
  readonly loads: Loads;
  readonly endpoint: Endpoint;
}

/** Enqueues and drains tasks; returns both rates, the processor time, packets and statements. */
const measure = async ({ side, tasks, loads, endpoint }: Run) => {
  const traffic = await startDatabaseTraffic(endpoint.url);
  const processorTime = startProcessorTime({ database: endpoint.serverId, service: side.serviceIds ?? [] });
  const { drainedPerSecond, enqueuedPerSecond, violations } = await fillAndDrain(side, tasks, loads);
  const drained: Reading = { metric: 'drained', unit: 'tasks/s', value: drainedPerSecond };
  const enqueued: Reading = { metric: 'enqueued', unit: 'tasks/s', value: enqueuedPerSecond };
  const costs = [...processorTime(tasks.length), ...(await traffic(tasks.length))];
  return { readings: sized(tasksText(tasks.length), [drained, enqueued, ...costs]), violations };
};

const bulkWorkload = (question: string, threads: number): Workload => ({
  question,
  answer: /^(drained|enqueued|CPU of the (database|service))$/,
  async run(side, size, endpoint) {
    const generator = new TaskGenerator();
    await warmUp(side, generator, batches, Math.min(threads, 20));
    const tasks = generator.spread(scaled(50_000, size), threads);
    return await measure({ side, tasks, loads: batches, endpoint });
  },
});

export const threads = bulkWorkload(
  'How fast are batches in 1,000 threads, and what does a task cost?',
  threadCount,
);

export const freeTasks = bulkWorkload('How fast are batches without threads, and what does a task cost?', 0);

export const hotThread: Workload = {
  question: 'How fast does a single thread run, and how many commits does lookahead save?',
  answer: /^(drained|commits)$/,
  async run(side, size, endpoint) {
    const generator = new TaskGenerator();
    await warmUp(side, generator, oneByOne);
    const tasks = generator.spread(scaled(5_000, size), 1, 'hot');
    const { readings, violations } = await measure({ side, tasks, loads: oneByOne, endpoint });
    return { readings: readings.filter(({ metric }) => metric !== 'enqueued'), violations };
  },
};

export const lapses: Workload<SpoolSide> = {
  question: 'How soon does Spool end thousands of leases that lapse at one instant?',
  answer: /^until/,
  async run(side, size) {
    const { tasks, queues } = side.client;
    const count = scaled(10_000, size);
    await side.enqueue(new TaskGenerator().spread(count, count), batches.enqueue);
    const lapsesAtMs = Date.now() + 2_000 + count;
    for (let held = 0; held < count;) {
      const request = { workerId: 'dying', max: 500, keepaliveTimeoutMs: lapsesAtMs - Date.now() };
      held += (await tasks.dequeue(queue, request)).tasks.length;
    }
    await pause(lapsesAtMs - Date.now());
    while ((await queues.get(queue)).counts.inProgress > 0) await pause(50);
    return {
      readings: [
        {
          metric: 'until Spool has ended the last lease',
          unit: 'ms',
          value: Date.now() - lapsesAtMs,
          size: tasksText(count),
        },
      ],
      violations: [],
    };
  },
};
