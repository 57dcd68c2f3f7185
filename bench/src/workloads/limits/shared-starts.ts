/**
 * How limit keys share the starts of a queue without limits. Each replica has a Node worker at concurrency 32, whose
 * handlers do nothing. With `threads`, each task is a thread of its own.
 *
 * In `small-customer`, one key has a backlog of 100,000 tasks. Once the workers are busy with it, a task of another key
 * arrives. The starts and the wait count from that enqueue call until the task starts.
 *
 * In `customer-shares`, three keys enqueue their backlogs one after the other. Then the workers start.
 *
 * In `keyless-share`, 1,000 keys together have as many tasks as there are without a key. The first half of the starts
 * counts.
 */
import { type Reading, sized, tasksText } from '../../readings.js';
import type { SpoolSide } from '../../sides/spool-side.js';
import { chosenOf } from '../../variants.js';
import { rateOf, scaled, sideBySide, type Workload, type WorkloadRun } from '../workload.js';
import {
  MeasuredQueue,
  replicaCounts,
  replicasText,
  type TaskPlan,
  type WorkerPlan,
  workerOnEach,
} from './measured-queue.js';

const shapes = ['no-threads', 'threads'] as const;
const concurrency = 32;
const countedStarts = 600;
const manyKeys = 1_000;

interface Scene {
  readonly queue: MeasuredQueue;
  readonly workers: readonly WorkerPlan[];
  readonly planOf: (limitKey: string, index: number) => TaskPlan;
  readonly size: number;
}

const inEachVariant = (
  measure: (scene: Scene) => Promise<WorkloadRun['readings']>,
): Pick<Workload<SpoolSide>, 'variants' | 'run'> => ({
  variants: [...shapes, ...replicaCounts],
  async run(side, size, _endpoint, choice) {
    const runs: Record<string, WorkloadRun> = {};
    for (const replicaCount of chosenOf(replicaCounts, choice))
      for (const shape of chosenOf(shapes, choice)) {
        const queue = await MeasuredQueue.create(side, `${shape}-${replicaCount}`, {}, replicaCount);
        const planOf = (limitKey: string, index: number): TaskPlan => ({
          limitKey,
          threadId: shape === 'threads' ? `${limitKey}-${index}` : null,
        });
        const readings = await measure({
          queue,
          workers: workerOnEach(replicaCount, concurrency),
          planOf,
          size,
        });
        runs[`${shape}, ${replicasText(replicaCount)}`] = { readings, violations: queue.violations };
      }
    return sideBySide(runs);
  },
});

export const smallCustomer: Workload<SpoolSide> = {
  question: "How soon does a small customer's task start behind the backlog of a large customer?",
  answer: /^(starts before|wait of)/,
  ...inEachVariant(async ({ queue, workers, planOf, size }) => {
    const count = scaled(100_000, size, 2 * countedStarts);
    await queue.enqueue(count, (index) => planOf('large', index));
    return await queue.withWorkers(workers, async () => {
      await queue.untilStarted(countedStarts);
      const [task, startsBefore] = [queue.next(planOf('small', 0)), queue.starts.size];
      const waitMs = await queue.waitOf(task);
      const overtaking = [...queue.starts.keys()].indexOf(task.number) - startsBefore;
      return sized(tasksText(count), [
        { metric: 'starts before the task', unit: 'tasks', value: overtaking },
        { metric: 'wait of the task', unit: 'ms', value: waitMs },
      ]);
    });
  }),
};

export const customerShares: Workload<SpoolSide> = {
  question: `How many of the first ${countedStarts} starts does each of three customers with backlogs get?`,
  answer: /^starts of/,
  ...inEachVariant(async ({ queue, workers, planOf, size }) => {
    const count = scaled(10_000, size, countedStarts);
    const keys = ['first', 'second', 'third'];
    for (const key of keys) await queue.enqueue(count, (index) => planOf(key, index));
    await queue.withWorkers(workers, () => queue.untilStarted(countedStarts));
    const started = [...queue.starts.values()].slice(0, countedStarts);
    const shares = keys.map((key): Reading => ({
      metric: `starts of the ${key} customer`,
      unit: 'tasks',
      value: started.filter(({ task }) => task.limitKey === key).length,
    }));
    return sized(`${tasksText(count)} each`, shares);
  }),
};

export const keylessShare: Workload<SpoolSide> = {
  question: 'Do the tasks without a key get every other start beside the backlogs of many keys?',
  ...inEachVariant(async ({ queue, workers, planOf, size }) => {
    const count = scaled(10_000, size, countedStarts);
    await queue.enqueue(count, (index) => planOf(`key-${index % manyKeys}`, index));
    await queue.enqueue(count, (index) => ({ threadId: planOf('none', index).threadId ?? null }));
    const startedAtMs = performance.now();
    const rate = await queue.withWorkers(workers, async () => {
      await queue.untilStarted(count);
      return rateOf(count, performance.now() - startedAtMs);
    });
    const started = [...queue.starts.values()].slice(0, count);
    const keyless = started.filter(({ task }) => task.limitKey === undefined).length;
    return sized(`${tasksText(count)} each`, [
      { metric: 'share of the tasks without a key', unit: 'ratio', value: keyless / count },
      { metric: 'starts', unit: 'tasks/s', value: rate },
    ]);
  }),
};
