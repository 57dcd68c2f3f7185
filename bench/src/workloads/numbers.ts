import type { WorkloadName } from './catalogue.js';

/** `--workload` also accepts these numbers. A new workload gets none. */
export const workloadsByNumber: ReadonlyMap<string, WorkloadName> = new Map([
  ['W1', 'batches-in-threads'],
  ['W2', 'batches-without-threads'],
  ['W3', 'single-thread'],
  ['W5', 'backlog'],
  ['W6', 'long-thread'],
  ['W8', 'plain-requests'],
  ['W11', 'lapses'],
  ['W14', 'calls-in-threads'],
  ['W15', 'calls-without-threads'],
  ['W16', 'plain-requests'],
  ['W17', 'snapshot-in-threads'],
  ['W21', 'plain-requests'],
  ['W23', 'empty-queues'],
  ['W26', 'libraries'],
  ['W29', 'requests-in-many-queues'],
  ['W31', 'push-in-many-queues'],
  ['W32', 'steady-load'],
  ['W34', 'isolation'],
  ['W36', 'comparison'],
  ['W37', 'large-key-tables'],
  ['W39', 'disk-space'],
]);
