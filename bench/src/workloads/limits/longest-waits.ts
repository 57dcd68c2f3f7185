/**
 * The workload `longest-waits` times the two cases in which a task type waits longest for its turn at a limit.
 *
 * With `four-types`, four busy types share the three slots of a key for ten seconds. The figure is the longest time in
 * which one of the types starts no task. With `deep`, three tasks of an idle worker arrive one after the other behind
 * 100,000 tasks of another type. A task that has not started after two minutes makes the round wrong.
 */
import { setTimeout as pause } from 'node:timers/promises';
import { inTurn } from '../../sides/in-turn.js';
import { secondsText, sized, tasksText } from '../../readings.js';
import type { SpoolSide } from '../../sides/spool-side.js';
import { chosenOf, durationMsOf } from '../../variants.js';
import { scaled, sideBySide, type Workload, type WorkloadRun } from '../workload.js';
import { MeasuredQueue, type WorkerPlan } from './measured-queue.js';

const variants = ['four-types', 'deep'] as const;
const handlerMs = 25;
const slots = 3;
const patienceMs = 120_000;

const workersOf = (types: readonly string[]): WorkerPlan[] =>
  types.map((type, replica) => ({ type, replica, concurrency: 8, handlerMs }));

const amongBusyTypes = async (side: SpoolSide, durationMs: number): Promise<WorkloadRun> => {
  const types = ['invoice', 'mail', 'report', 'sync'];
  const queue = await MeasuredQueue.create(side, 'busy', { limits: { perKey: { maxInProgress: slots } } });
  const count = types.length * Math.ceil((slots * durationMs) / handlerMs);
  await queue.enqueue(count, (index) => ({ limitKey: 'customer', type: inTurn(types, index) }));
  const fromMs = performance.now();
  await queue.withWorkers(workersOf(types), () => pause(durationMs));
  const waitsMs = types.flatMap((type) => {
    const startsMs = [...queue.starts.values()].flatMap(({ task, atMs }) => (task.type === type ? atMs : []));
    return [...startsMs, fromMs + durationMs].map((atMs, index) => atMs - (startsMs[index - 1] ?? fromMs));
  });
  return {
    readings: sized(secondsText(durationMs / 1_000), [
      { metric: 'longest wait', unit: 'ms', value: Math.max(...waitsMs) },
    ]),
    violations: queue.violations,
  };
};

const behindBacklog = async (side: SpoolSide, count: number): Promise<WorkloadRun> => {
  const queue = await MeasuredQueue.create(side, 'deep', { limits: { maxInProgress: slots } });
  const waitsMs: number[] = [];
  // The backlog comes first, so that no claim of the idle worker has read past it yet.
  await queue.enqueue(count, () => ({ type: 'report' }));
  await queue.withWorkers(workersOf(['report', 'mail']), async () => {
    while (waitsMs.length < 3) {
      await pause(500);
      const sentAtMs = performance.now();
      const [{ number } = { number: -1 }] = await queue.enqueue(1, () => ({ type: 'mail' }));
      while (!queue.starts.has(number) && performance.now() - sentAtMs < patienceMs) await pause(5);
      waitsMs.push(performance.now() - sentAtMs);
    }
  });
  const longestMs = Math.max(...waitsMs);
  return {
    readings: sized(tasksText(count), [
      { metric: 'shortest wait', unit: 'ms', value: Math.min(...waitsMs) },
      { metric: 'longest wait', unit: 'ms', value: longestMs },
    ]),
    violations: [...queue.violations, ...(longestMs < patienceMs ? [] : ['a task did not get its turn'])],
  };
};

export const longestWaits: Workload<SpoolSide> = {
  question: 'How long does a type wait for its turn among four busy types, or behind a large backlog?',
  answer: /^longest wait/,
  variants,
  async run(side, size, _endpoint, choice) {
    const runs: Record<string, WorkloadRun> = {};
    for (const variant of chosenOf(variants, choice))
      runs[variant] = await (variant === 'deep'
        ? behindBacklog(side, scaled(100_000, size))
        : amongBusyTypes(side, durationMsOf(10_000, size, choice)));
    return sideBySide(runs);
  },
};
