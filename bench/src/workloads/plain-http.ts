import { setImmediate as nextTurn, setTimeout as pause } from 'node:timers/promises';
import { Ledger } from '../ledger.js';
import { median, type Reading, sized, type SizedReading, tasksText } from '../readings.js';
import type { RestCaller } from '../sides/rest-caller.js';
import { callOneByOne, callInAnyOrder, type OpenSide, type PushingSide } from '../sides/side.js';
import { queue } from '../sides/spool-side.js';
import { residentMemoryMb } from '../task-costs.js';
import { type BenchTask, readTask, TaskGenerator } from '../task.js';
import { Arrivals } from './arrivals.js';
import { memoryReading } from './latency.js';
import { Parts } from './parts.js';
import { rateOf, scaled, type Workload, type WorkloadRun } from './workload.js';

export const callers = 64;
const threadCount = 1_000;
/** Lets a side finish the task before, so that the next one is alone. */
const lonePauseMs = 10;

export const elapsedMsOf = async (work: () => Promise<unknown>): Promise<number> => {
  const startedAtMs = performance.now();
  await work();
  return performance.now() - startedAtMs;
};

export const measureAlone = async (
  metric: string,
  tasks: readonly BenchTask[],
  time: (task: BenchTask) => Promise<number>,
): Promise<SizedReading> => {
  const timesMs: number[] = [];
  for (const task of tasks) {
    await pause(lonePauseMs);
    timesMs.push(await time(task));
  }
  return { metric, unit: 'ms', value: median(timesMs), size: tasksText(tasks.length) };
};

/** The resident memory of the largest replica. */
export const serviceMemory = ({ serviceIds = [] }: OpenSide): Reading[] => {
  const megabytes = serviceIds.flatMap((id) => residentMemoryMb(id) ?? []);
  return memoryReading('memory of the service', megabytes.length === 0 ? null : Math.max(...megabytes));
};

/** Warms the side up with the same work at half the size, measures it, and reads its memory. */
export const measureWarm = async (
  side: OpenSide,
  size: number,
  measure: (size: number) => Promise<WorkloadRun>,
): Promise<WorkloadRun> => {
  const warm = await measure(size / 2);
  const { readings, violations } = await measure(size);
  return {
    readings: [...readings, ...sized('at the end', serviceMemory(side))],
    violations: [...new Set([...warm.violations, ...violations])],
  };
};

/** A worker ends when it gets no task: whoever holds a task of a thread comes back for the next one. */
export const exchangeAll = (
  ledger: Ledger,
  placeOf: (worker: number) => { readonly rest: RestCaller; readonly queueName: string },
  filter: { readonly types?: readonly string[] } = {},
): Promise<unknown> =>
  Promise.all(
    Array.from({ length: callers }, async (_, index) => {
      const { rest, queueName } = placeOf(index);
      const dequeue = { workerId: `worker-${index}`, waitMs: 0, ...filter };
      let held = await rest.exchange(queueName, dequeue);
      while (held !== undefined) {
        const task = readTask(held.payload);
        ledger.begin(task);
        await nextTurn();
        ledger.end(task, 'completed');
        held = await rest.exchange(queueName, dequeue, held);
      }
    }),
  );

export const postToHandler: Workload<PushingSide> = {
  title: 'From a POST to a pushed handler',
  purpose:
    'The whole way of a task, with enqueues and pushes at once. Restate has its database inside its service.',
  async run(side, fullSize, endpoint) {
    const generator = new TaskGenerator();
    const parts = new Parts(side, endpoint);
    const arrivals = new Arrivals();
    const add = (task: BenchTask) => side.add(task, queue);
    const deliver = (metric: string, tasks: readonly BenchTask[], send: typeof callOneByOne) =>
      parts.measure(metric, tasks.length, async () =>
        rateOf(tasks.length, await arrivals.time(tasks.length, () => send(tasks, callers, add))),
      );
    await side.pushTo(arrivals.handle, [queue]);
    return measureWarm(side, fullSize, async (size) => {
      const many = generator.spread(scaled(15_000, size), threadCount);
      const spread = await deliver('in 1,000 threads', many, callOneByOne);
      // Concurrent callers give a thread no defined order, so its tasks share one position.
      const hot = generator
        .spread(scaled(1_250, size, 10), 1, 'hot')
        .map((task) => ({ ...task, sequence: 0 }));
      const single = await deliver('in a single thread', hot, callInAnyOrder);
      const few = generator.spread(scaled(250, size, 5), threadCount, 'lone');
      const lone = await measureAlone('a lone task, median', few, (task) =>
        arrivals.time(1, () => add(task)),
      );
      return { readings: [...spread.readings, ...single.readings, lone], violations: arrivals.violations() };
    });
  },
};
