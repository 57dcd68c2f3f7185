/**
 * In the workload `due-backlog`, 20,000 delayed tasks of a paused limit key fall due at one instant, while a Node worker
 * waits at each replica. From then on, tasks without a key arrive one after the other for three seconds. A wait lasts
 * from the enqueue call until the handler starts. The round is wrong if a task of the paused key starts.
 */
import { setTimeout as pause } from 'node:timers/promises';
import { median, sized, tasksText } from '../../readings.js';
import type { SpoolSide } from '../../sides/spool-side.js';
import { chosenOf } from '../../variants.js';
import { scaled, sideBySide, type Workload, type WorkloadRun } from '../workload.js';
import { MeasuredQueue, replicaCounts, replicasText, workerOnEach } from './measured-queue.js';

const limitKey = 'paused';
const [warmUpMs, measuredMs, idleMs] = [500, 3_000, 10];
/** Leaves time for the enqueues and the warm-up. */
const delayMsOf = (count: number): number => 3_000 + count / 4;

const waitsDuring = async (queue: MeasuredQueue, durationMs: number): Promise<number[]> => {
  const waitsMs: number[] = [];
  for (const endMs = performance.now() + durationMs; performance.now() < endMs; await pause(idleMs))
    waitsMs.push(await queue.waitOf(queue.next()));
  return waitsMs;
};

const measure = async (side: SpoolSide, replicaCount: number, count: number): Promise<WorkloadRun> => {
  const queue = await MeasuredQueue.create(side, `due-${replicaCount}`, {}, replicaCount);
  await queue.override('pause', { limitKey });
  const scheduledAt = new Date(Date.now() + delayMsOf(count));
  await queue.addBatches(
    queue.generate(count, () => ({ limitKey })),
    { scheduledAt },
  );
  const waitsMs = await queue.withWorkers(workerOnEach(replicaCount, 10), async () => {
    await waitsDuring(queue, warmUpMs);
    if (Date.now() > scheduledAt.getTime())
      throw new Error('The backlog fell due before the measurement began.');
    await pause(scheduledAt.getTime() - Date.now() + 1);
    return await waitsDuring(queue, measuredMs);
  });
  const handedOut = [...queue.starts.values()].filter(({ task }) => task.limitKey === limitKey).length;
  return {
    readings: sized(tasksText(count), [
      { metric: 'wait of the first task', unit: 'ms', value: waitsMs[0] ?? 0 },
      { metric: 'median wait', unit: 'ms', value: median(waitsMs) },
      { metric: 'longest wait', unit: 'ms', value: Math.max(...waitsMs) },
    ]),
    violations: [
      ...queue.violations,
      ...(handedOut > 0 ? [`${handedOut} tasks of the paused key started`] : []),
    ],
  };
};

export const dueBacklog: Workload<SpoolSide> = {
  question: "How long does a task wait when a paused customer's delayed backlog falls due?",
  answer: /^(wait of|longest wait)/,
  variants: replicaCounts,
  async run(side, size, _endpoint, choice) {
    const runs: Record<string, WorkloadRun> = {};
    for (const replicaCount of chosenOf(replicaCounts, choice))
      runs[replicasText(replicaCount)] = await measure(side, replicaCount, scaled(20_000, size));
    return sideBySide(runs);
  },
};
