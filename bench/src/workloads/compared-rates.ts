import type { SideName } from '../sides/catalogue.js';

/** The metrics of the workload `comparison`, which are also the rows of the README's table. */
export const comparedRates = {
  enqueue: '1,000 threads: enqueue, 64 callers',
  process: '1,000 threads: process a backlog',
  processLarge: '1,000 threads: the same with 20 KB',
  endToEnd: '1,000 threads: end to end',
  manyQueues: '1,000 threads: end to end, 20 queues',
  loneEnqueue: 'One thread: enqueue, one caller',
  threadEndToEnd: 'One thread: end to end',
  processThread: 'One thread: process a backlog',
  lookahead: 'One thread: the same with lookahead',
} as const;

/** The tasks per second of the workload `everyday-load`. */
export const everydayLoads = [30, 100] as const;
export const totalProcessorTime = 'CPU per task in all';

/** The sides of the workloads `comparison` and `everyday-load`, with the heads of their columns. */
export const comparedProducts: ReadonlyMap<SideName, string> = new Map([
  ['spool-mysql', 'Spool'],
  ['pg-boss', 'pg-boss'],
  ['graphile-worker', 'graphile-worker'],
  ['restate', 'Restate'],
  ['groupmq-fsync', 'groupmq'],
]);
