/**
 * The workload `plain-requests`. In one queue, 64 callers enqueue with and without an `Idempotency-Key`, and
 * then make one exchange per task. No client merges these requests.
 *
 * Every server has its own process and is called by the same code. Each side warms up with the whole workload
 * at half the size. Fastify gets four times as many requests, so that it runs for about as long as Spool.
 */
import { Ledger } from '../ledger.js';
import { ratioReading, sized, tasksText } from '../readings.js';
import type { RestSide } from '../sides/http-sides.js';
import { queue } from '../sides/spool-side.js';
import { type BenchTask, TaskGenerator } from '../task.js';
import { chosenOf } from '../variants.js';
import { Parts } from './parts.js';
import { callers, elapsedMsOf, exchangeAll, measureAlone, measureWarm } from './plain-http.js';
import { rateOf, scaled, sideBySide, type Workload, type WorkloadRun } from './workload.js';

const threadCounts = { threads: 1_000, 'no-threads': 0 };
const variants = ['threads', 'no-threads'] as const;
const enqueuedMetric = `enqueued by ${callers} callers`;
const drainedMetric = `drained by ${callers} workers`;

type NextTasks = (count: number) => BenchTask[];

const overRest = async (
  { rest, storesTasks }: RestSide,
  parts: Parts,
  next: NextTasks,
  count: number,
): Promise<WorkloadRun> => {
  const add = (task: BenchTask): Promise<void> => rest.add(task);
  const plain = await parts.enqueue(enqueuedMetric, next(count), callers, add);
  const few = next(Math.max(5, Math.round(count / 80)));
  const lone = await measureAlone('a lone enqueue, median', few, (task) => elapsedMsOf(() => add(task)));
  if (!storesTasks) return { readings: [...plain.readings, lone], violations: [] };
  const keyed = await parts.enqueue('enqueued with an `Idempotency-Key`', next(count), callers, (task) =>
    rest.addRepeatably(task),
  );
  const ratio = sized(tasksText(count), [ratioReading('with a key ÷ without', keyed.rate, plain.rate)]);
  const total = 2 * count + few.length;
  const ledger = new Ledger({ isOrdered: true });
  const drained = await parts.measure(drainedMetric, total, async () =>
    rateOf(total, await elapsedMsOf(() => exchangeAll(ledger, () => ({ rest, queueName: queue })))),
  );
  return {
    readings: [...plain.readings, lone, ...keyed.readings, ...ratio, ...drained.readings],
    violations: ledger.violations(total),
  };
};

export const plainRequests: Workload<RestSide> = {
  question:
    'What does a task in a thread cost with one request per call? Fastify stores nothing, so it shows the cost of HTTP alone.',
  answer: /^(enqueued by 64 callers|drained by 64 workers)(: CPU of the (database|service))?, threads$/,
  variants,
  run(side, fullSize, endpoint, choice) {
    const generator = new TaskGenerator();
    const parts = new Parts(side, endpoint);
    return measureWarm(side, fullSize, async (size) => {
      const count = scaled(20_000, size);
      const runs: Record<string, WorkloadRun> = {};
      for (const variant of chosenOf(variants, choice)) {
        const next: NextTasks = (some) => generator.spread(some, threadCounts[variant]);
        runs[variant] = await overRest(side, parts, next, count);
      }
      return sideBySide(runs);
    });
  },
};
