/**
 * The workloads `calls-in-threads` and `calls-without-threads` use each product as its README shows it, with
 * its default settings. For the rows with idempotency keys, Spool's client has `idempotencyKeys` turned on,
 * and a peer gets a job id with each task.
 */
import { Ledger } from '../ledger.js';
import type { OrdinarySide } from '../sides/side.js';
import { type BenchTask, TaskGenerator } from '../task.js';
import { Parts } from './parts.js';
import { Drain, rateOf, scaled, type Workload, type WorkloadRun } from './workload.js';

const callers = 64;
const threadCount = 1_000;
const oneWorker = { batchSize: 64, inFlight: 1 };

const measureCalls = async (
  side: OrdinarySide,
  parts: Parts,
  nextTasks: (count: number) => BenchTask[],
  count: number,
): Promise<WorkloadRun> => {
  const add = (task: BenchTask) => side.add(task);
  const loneCount = Math.ceil(count / 10);
  const enqueued = [
    await parts.enqueue('enqueued by one caller', nextTasks(loneCount), 1, add),
    await parts.enqueue(`enqueued by ${callers} callers`, nextTasks(count), callers, add),
    await parts.enqueue(
      `enqueued by ${callers} callers with idempotency keys`,
      nextTasks(count),
      callers,
      (task) => side.addRepeatably(task),
    ),
  ];
  const target = loneCount + 2 * count;
  const ledger = new Ledger({ isOrdered: side.keepsOrder });
  const metric = `drained by one worker at concurrency ${oneWorker.batchSize}`;
  const drained = await parts.measure(metric, target, async () => {
    const { ended, elapsedMs } = await new Drain({ side, ledger, load: oneWorker, target }).run();
    return rateOf(ended, elapsedMs);
  });
  return {
    readings: [...enqueued, drained].flatMap(({ readings }) => readings),
    violations: ledger.violations(target),
  };
};

const ordinaryCalls = (where: string, threads: number): Workload<OrdinarySide> => ({
  question: `How fast is each product ${where}, with one task per call and its own worker?`,
  async run(side, size, endpoint) {
    const generator = new TaskGenerator();
    const measure = (count: number) =>
      measureCalls(side, new Parts(side, endpoint), (some) => generator.spread(some, threads), count);
    const count = scaled(50_000, size);
    const warm = await measure(Math.ceil(count / 5));
    const { readings, violations } = await measure(count);
    return { readings, violations: [...warm.violations, ...violations] };
  },
});

export const callsInThreads = ordinaryCalls('in 1,000 threads', threadCount);

export const callsWithoutThreads: Workload<OrdinarySide> = {
  ...ordinaryCalls('without threads', 0),
  answer: /^(enqueued|drained) by [^:]*$/,
};
