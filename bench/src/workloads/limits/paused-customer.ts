/**
 * The workload `paused-customer` pauses a limit key that has 100,000 waiting tasks, in a queue without limits. With
 * `threads`, each ten of them are a thread. The tasks of 100 other keys are behind them, and take 10 ms each.
 *
 * The rate of the other keys is measured right after the pause, and again when the paused tasks are parked. A queue without
 * the paused key gives the usual rate, before and after. The waits last from the pause until a task starts.
 * The round is wrong if a task of the key starts during the pause, or if a thread is out of order in the first
 * seconds after the resume.
 */
import { setTimeout as pause } from 'node:timers/promises';
import { ratioReading, type Reading, sized, tasksText } from '../../readings.js';
import type { SpoolSide } from '../../sides/spool-side.js';
import { chosenOf, durationMsOf } from '../../variants.js';
import { rateOf, scaled, sideBySide, type Workload, type WorkloadRun } from '../workload.js';
import { MeasuredQueue, replicas } from './measured-queue.js';

const limitKey = 'paused';
const [concurrency, handlerMs] = [10, 10];
const awaitedCount = 1_000;
const workers = replicas.map((replica) => ({ replica, concurrency, handlerMs }));
const shapes = ['no-threads', 'threads'] as const;

const measure = async (
  side: SpoolSide,
  shape: (typeof shapes)[number],
  count: number,
  turnMs: number,
): Promise<WorkloadRun> => {
  const usualQueue = await MeasuredQueue.create(side, `${shape}-usual`, {});
  const queue = await MeasuredQueue.create(side, shape, {});
  const most = Math.max(awaitedCount, (workers.length * concurrency * turnMs) / handlerMs);
  const topUp = (one: MeasuredQueue) => one.topUp(most, (index) => ({ limitKey: `other-${index % 100}` }));
  const turn = async (one: MeasuredQueue, metric: string): Promise<Reading> => {
    await topUp(one);
    return { metric, unit: 'tasks/s', value: await one.rateWith(workers, turnMs) };
  };
  const ofCustomer = (index: number) => ({
    limitKey,
    threadId: shape === 'threads' ? `thread-${Math.floor(index / 10)}` : null,
  });
  const countStarted = (): number =>
    [...queue.starts.values()].filter(({ task }) => task.limitKey === limitKey).length;

  await queue.enqueue(count, ofCustomer);
  await turn(usualQueue, 'warm-up');
  const before = await turn(usualQueue, 'as usual');
  await topUp(queue);
  await queue.override('pause', { limitKey });
  const pausedAtMs = performance.now();
  await queue.enqueue(100, ofCustomer, 0);
  const first = await queue.withWorkers(workers, async (): Promise<Reading> => {
    await pause(turnMs);
    const value = rateOf(queue.starts.size, performance.now() - pausedAtMs);
    await queue.untilStarted(awaitedCount);
    return { metric: 'right after the pause', unit: 'tasks/s', value };
  });
  const waitsMs = Array.from(queue.starts.values(), ({ atMs }) => atMs - pausedAtMs).slice(0, awaitedCount);
  const waits: Reading[] = [
    { metric: 'wait of the first other task', unit: 'ms', value: Math.min(...waitsMs) },
    { metric: 'wait of the last of 1,000 other tasks', unit: 'ms', value: Math.max(...waitsMs) },
  ];
  await queue.withWorkers([{ replica: 0, concurrency: 250 }], () => queue.untilBacklogStarted());
  await queue.park();
  const later = await turn(queue, 'later');
  const usual = { ...before, value: (before.value + (await turn(usualQueue, 'as usual')).value) / 2 };
  const handedOut = countStarted();
  await queue.override('resume', { limitKey });
  const resumed: Reading = {
    metric: 'after the resume',
    unit: 'tasks/s',
    value: await queue.rateWith(workers, turnMs),
  };
  const ratios = [first, later].map((one) => ratioReading(`${one.metric} ÷ usual`, one, usual));
  const duringPause: Reading = { metric: 'handed out during the pause', unit: 'tasks', value: handedOut };
  return {
    readings: sized(tasksText(count), [usual, first, ...waits, later, ...ratios, duringPause, resumed]),
    violations: [
      ...usualQueue.violations,
      ...queue.violations,
      ...(handedOut > 0 ? [`${handedOut} tasks of the paused key started`] : []),
      ...(countStarted() === handedOut ? ['no task of the key started after the resume'] : []),
    ],
  };
};

export const pausedCustomer: Workload<SpoolSide> = {
  question: 'Do the other customers keep their rate when a customer with a large backlog is paused?',
  answer: /^(wait of|as usual,|later,)/,
  variants: shapes,
  async run(side, size, _endpoint, choice) {
    const runs: Record<string, WorkloadRun> = {};
    for (const shape of chosenOf(shapes, choice))
      runs[shape] = await measure(side, shape, scaled(100_000, size), durationMsOf(2_000, size, choice));
    return sideBySide(runs);
  },
};
