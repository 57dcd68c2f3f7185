/** The sections of docs/performance.md in their order, each with the text above its tables. */
export const sections = {
  'Ordinary calls':
    'Each product is used as its README shows it: a caller enqueues one task and waits for the response, and the ' +
    "product's own worker runs the tasks. Callers that can repeat safely use `idempotencyKeys` with Spool, and a " +
    "job id with a peer. Spool's client merges concurrent enqueues; plain REST sends one request per task.",
  'Batches and a single thread':
    'Tasks are enqueued 500 at a time, and then drained. Spool drains batches with four workers at concurrency 250. ' +
    'In a single thread, no task runs beside another.',
  'Under an open snapshot':
    'A dump or a long query keeps a snapshot open, and InnoDB cannot purge deleted index entries meanwhile. A step ' +
    'is one enqueue, dequeue and complete, and its time is the mean. The rate of batches covers both their enqueue ' +
    'and their drain.',
  'Latency, backlogs, failures and push':
    'Latency is measured at half of the peak rate, from the response to an enqueue until a worker has the task.',
};

/** The heading of a section. */
export type Section = keyof typeof sections;
