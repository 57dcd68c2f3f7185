import { Ledger } from '../ledger.js';
import { ratioReading, sized, tasksText } from '../readings.js';
import { RestCaller } from '../sides/rest-caller.js';
import type { OrdinarySide } from '../sides/side.js';
import type { SpoolSide } from '../sides/spool-side.js';
import { type BenchTask, TaskGenerator } from '../task.js';
import { Parts } from './parts.js';
import { batches, Drain, rateOf, scaled, sideBySide, type Workload, type WorkloadRun } from './workload.js';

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

const ordinaryCalls = (title: string, threads: number): Workload<OrdinarySide> => ({
  title,
  purpose: 'Each product as its README shows it: one task per call, and its own worker.',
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

/** W14. */
export const callsInThreads = ordinaryCalls('In 1,000 threads', threadCount);

/** W15. */
export const callsWithoutThreads = ordinaryCalls('Without threads', 0);

/** W16. */
export const restCalls: Workload<SpoolSide> = {
  title: `Plain REST, ${callers} callers`,
  purpose: 'The cost of an `Idempotency-Key` where no client merges the calls.',
  async run(side, size, endpoint) {
    const generator = new TaskGenerator();
    const parts = new Parts(side, endpoint);
    const rest = new RestCaller(side.api);
    const measure = async (count: number, threads: number): Promise<WorkloadRun> => {
      const enqueue = (metric: string, call: (task: BenchTask) => Promise<void>) =>
        parts.enqueue(metric, generator.spread(count, threads), callers, call);
      const plain = await enqueue('enqueued without a key', (task) => rest.add(task));
      const keyed = await enqueue('enqueued with an `Idempotency-Key`', (task) => rest.addRepeatably(task));
      const ratio = ratioReading('with a key ÷ without', keyed.rate, plain.rate);
      const ledger = new Ledger({ isOrdered: true });
      await new Drain({ side, ledger, load: batches.dequeue, target: 2 * count }).run();
      return {
        readings: [...plain.readings, ...keyed.readings, ...sized(tasksText(count), [ratio])],
        violations: ledger.violations(2 * count),
      };
    };
    try {
      const count = scaled(25_000, size);
      const warm = await measure(Math.ceil(count / 2), threadCount);
      const { readings, violations } = sideBySide({
        '1,000 threads': await measure(count, threadCount),
        'no threads': await measure(count, 0),
      });
      return { readings, violations: [...warm.violations, ...violations] };
    } finally {
      rest.close();
    }
  },
};
