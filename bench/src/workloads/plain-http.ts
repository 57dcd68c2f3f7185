import { setImmediate as nextTurn, setTimeout as pause } from 'node:timers/promises';
import { Ledger } from '../ledger.js';
import { median, memoryReading, type Reading, sized, type SizedReading, tasksText } from '../readings.js';
import type { RestCaller } from '../sides/rest-caller.js';
import type { OpenSide } from '../sides/side.js';
import { residentMemoryMb } from '../task-costs.js';
import { type BenchTask, readTask } from '../task.js';
import type { WorkloadRun } from './workload.js';

export const callers = 64;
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
