/**
 * The workload `comparison` gives every product the same tasks, with one call for each enqueue and handlers that do
 * no work. Each part has new queues and new threads. Each side warms up with the whole workload at half the size.
 * bench/README.md lists the settings of each product.
 */
import type { SizedReading } from '../readings.js';
import type { QueuesSide } from '../sides/side.js';
import { chosenOf } from '../variants.js';
import { comparedRates } from './compared-rates.js';
import { Comparison, type Traffic } from './comparison-run.js';
import { Parts } from './parts.js';
import { measureWarm } from './plain-http.js';
import type { Workload } from './workload.js';

const manyThreads: Traffic = { tasks: 5_000, threads: 1_000, queues: 1 };
const backlog: Traffic = { ...manyThreads, tasks: 10_000 };
const oneThread: Traffic = { tasks: 500, threads: 1, queues: 1 };

const variants = [
  'backlog',
  'large-backlog',
  'end-to-end',
  'queues',
  'thread-backlog',
  'thread',
  'lookahead',
  'backlog-lookahead',
] as const;
type Measure = (run: Comparison, size: number) => Promise<SizedReading[]>;

const measures: Readonly<Record<(typeof variants)[number], Measure>> = {
  backlog: (run, size) => run.withBacklog(comparedRates.enqueue, comparedRates.process, backlog, size),
  'large-backlog': (run, size) =>
    run.withBacklog(
      '1,000 threads: enqueue 20 KB',
      comparedRates.processLarge,
      { ...manyThreads, payloadBytes: 20_000 },
      size,
    ),
  'end-to-end': (run, size) => run.endToEnd(comparedRates.endToEnd, manyThreads, size),
  queues: (run, size) => run.endToEnd(comparedRates.manyQueues, { ...manyThreads, queues: 20 }, size),
  'thread-backlog': (run, size) =>
    run.withBacklog(comparedRates.loneEnqueue, comparedRates.processThread, oneThread, size),
  thread: (run, size) => run.endToEnd(comparedRates.threadEndToEnd, oneThread, size),
  lookahead: (run, size) =>
    run.withBacklog(
      'One thread: enqueue with lookahead',
      comparedRates.lookahead,
      { ...oneThread, lookahead: 100 },
      size,
    ),
  'backlog-lookahead': (run, size) =>
    run.withBacklog(
      '1,000 threads: enqueue with lookahead',
      '1,000 threads: process a backlog with lookahead',
      { ...backlog, lookahead: 100 },
      size,
    ),
};

export const comparison: Workload<QueuesSide> = {
  question: 'How fast is each product when all products sync every commit, and none waits for a standby?',
  variants,
  run(side, fullSize, endpoint, choice) {
    const run = new Comparison(side, new Parts(side, endpoint));
    const chosen = chosenOf(variants, choice).filter(
      (one) => !one.endsWith('lookahead') || side.hasLookahead,
    );
    return measureWarm(side, fullSize, async (size) => {
      const readings: SizedReading[] = [];
      for (const variant of chosen) readings.push(...(await measures[variant](run, size)));
      return { readings, violations: run.arrivals.violations() };
    });
  },
};
