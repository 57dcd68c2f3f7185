/**
 * What limit keys cost in a queue without limits. Each variant has a new queue, and a Node worker at each replica.
 *
 * `keys-on-one-replica` and `keys-on-three-replicas` fill the queue in three ways: by one caller, by 64 callers with
 * one task per call, and in batches of 500. The calls go to all replicas. Then workers at concurrency 64 drain the
 * queue with handlers that do nothing. With `threads`, the tasks are spread over 1,000 threads.
 *
 * In `lone-task`, 200 tasks of the variant run first. Then each task arrives in the idle queue, in a new thread. The
 * wait lasts from the enqueue call until the handler starts.
 */
import { setTimeout as pause } from 'node:timers/promises';
import { median, quantile, sized, tasksText } from '../../readings.js';
import type { SpoolSide } from '../../sides/spool-side.js';
import { startDatabaseTraffic } from '../../task-costs.js';
import type { BenchTask } from '../../task.js';
import { chosenOf } from '../../variants.js';
import { Parts } from '../parts.js';
import { rateOf, scaled, sideBySide, type Workload, type WorkloadRun } from '../workload.js';
import { MeasuredQueue, replicaCounts, replicasText, type TaskPlan, workerOnEach } from './measured-queue.js';

const keyPlans = {
  'no-keys': () => ({}),
  'rare-keys': (index) => (index % 100 === 0 ? { limitKey: `customer-${(index / 100) % 10}` } : {}),
  'one-key': () => ({ limitKey: 'customer' }),
  '50-keys': (index) => ({ limitKey: `customer-${index % 50}` }),
  'unique-keys': (index) => ({ limitKey: `customer-${index}` }),
} satisfies Record<string, (index: number) => TaskPlan>;

type Keys = keyof typeof keyPlans;
const allKeys = Object.keys(keyPlans) as Keys[];
const shapes = ['no-threads', 'threads'] as const;
const [callers, concurrency, threadCount] = [64, 64, 1_000];

interface RateCase {
  readonly name: string;
  readonly keys: Keys;
  readonly shape: (typeof shapes)[number];
  readonly replicaCount: number;
}

const measureRates = async (
  side: SpoolSide,
  { name, keys, shape, replicaCount }: RateCase,
  count: number,
): Promise<WorkloadRun> => {
  const queue = await MeasuredQueue.create(side, name, {}, replicaCount);
  const loneCount = Math.ceil(count / 30);
  const tasks = queue.generate(loneCount + 2 * count, (index) => ({
    threadId: shape === 'threads' ? `thread-${index % threadCount}` : null,
    ...keyPlans[keys](index),
  }));
  const parts = new Parts(side, side.endpoint);
  const metricOf = (part: string): string => `${part}, ${keys}, ${shape}`;
  const add = (task: BenchTask) => queue.add(task);
  const measured = [
    await parts.enqueue(metricOf('enqueued by one caller'), tasks.slice(0, loneCount), 1, add),
    await parts.enqueue(
      metricOf(`enqueued by ${callers} callers`),
      tasks.slice(loneCount, -count),
      callers,
      add,
    ),
    await parts.measure(metricOf('enqueued in batches'), count, async () => {
      const startedAtMs = performance.now();
      await queue.addBatches(tasks.slice(-count));
      return rateOf(count, performance.now() - startedAtMs);
    }),
    await parts.measure(metricOf('drained'), tasks.length, () => {
      const startedAtMs = performance.now();
      return queue.withWorkers(workerOnEach(replicaCount, concurrency), async () => {
        await queue.untilStarted(tasks.length);
        return rateOf(tasks.length, performance.now() - startedAtMs);
      });
    }),
  ];
  return { readings: measured.flatMap(({ readings }) => readings), violations: queue.violations };
};

export const keyedRates = (replicaCount: number): Workload<SpoolSide> => ({
  question: `How fast are tasks with limit keys enqueued and drained on ${replicasText(replicaCount)}, without limits?`,
  answer: /^(enqueued by 64 callers|drained), [^:]*$/,
  variants: [...allKeys, ...shapes],
  async run(side, size, _endpoint, choice) {
    const count = scaled(10_000, size);
    const cases = chosenOf(shapes, choice).flatMap((shape) =>
      chosenOf(allKeys, choice).map((keys) => ({ name: `${keys}-${shape}`, keys, shape, replicaCount })),
    );
    const violations: string[] = [];
    for (const one of cases) {
      const warmUp = { ...one, name: `warm-up-${one.name}` };
      violations.push(...(await measureRates(side, warmUp, Math.ceil(count / cases.length))).violations);
    }
    const runs: WorkloadRun[] = [];
    for (const one of cases) runs.push(await measureRates(side, one, count));
    return {
      readings: runs.flatMap(({ readings }) => readings),
      violations: [...violations, ...runs.flatMap((run) => run.violations)],
    };
  },
});

const loneKeys = ['no-keys', 'rare-keys', '50-keys'] as const;
const earlierCount = 200;
/** Lets the worker report the last task and poll again. */
const idleMs = 10;

const measureWaits = async (
  side: SpoolSide,
  keys: Keys,
  replicaCount: number,
  count: number,
): Promise<WorkloadRun> => {
  const queue = await MeasuredQueue.create(side, `${keys}-${replicaCount}`, {}, replicaCount);
  const planOf = (index: number): TaskPlan => ({ threadId: `thread-${index}`, ...keyPlans[keys](index) });
  const waitsOf = async (tasks: readonly BenchTask[]): Promise<number[]> => {
    const waitsMs: number[] = [];
    for (const task of tasks) {
      waitsMs.push(await queue.waitOf(task));
      await pause(idleMs);
    }
    return waitsMs;
  };
  await queue.enqueue(earlierCount, planOf);
  const readings = await queue.withWorkers(workerOnEach(replicaCount, 8), async () => {
    await queue.untilStarted(earlierCount);
    await waitsOf(queue.generate(Math.ceil(count / 3), planOf));
    const traffic = await startDatabaseTraffic(side.endpoint.url);
    const waitsMs = await waitsOf(queue.generate(count, planOf));
    return sized(tasksText(count), [
      { metric: 'median wait', unit: 'ms', value: median(waitsMs) },
      { metric: '90th percentile of the waits', unit: 'ms', value: quantile(waitsMs, 0.9) },
      ...(await traffic(count)),
    ]);
  });
  return { readings, violations: queue.violations };
};

export const loneTask: Workload<SpoolSide> = {
  question: 'How long does a lone task wait in a queue that has had tasks with limit keys?',
  answer: /^median wait/,
  variants: [...loneKeys, ...replicaCounts],
  async run(side, size, _endpoint, choice) {
    const runs: Record<string, WorkloadRun> = {};
    for (const replicaCount of chosenOf(replicaCounts, choice))
      for (const keys of chosenOf(loneKeys, choice))
        runs[`${keys}, ${replicasText(replicaCount)}`] = await measureWaits(
          side,
          keys,
          replicaCount,
          scaled(400, size, 10),
        );
    return sideBySide(runs);
  },
};
