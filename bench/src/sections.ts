/** The sections of docs/performance.md in their order, each with the text above its tables. */
export const sections = {
  'Many queues':
    'MySQL with a binary log syncs that log, and each group of commits waits 2 ms in place of a standby. MariaDB and ' +
    'the peers have no such wait. Under a steady load, tasks arrive at random times, each in a new thread. Each ' +
    'queue has two Node workers with 8 slots, and a handler takes 20 ms. The time to the start counts from the ' +
    'beginning of the enqueue call. The load and the CPU of the service are sums over its replicas, and its memory ' +
    'is that of the largest replica.',
  'Ordinary calls':
    'These workloads use each product as its README shows. A caller enqueues one task and waits for the response, ' +
    "and the product's own worker runs the tasks. In the rows with idempotency keys, Spool's client has " +
    "`idempotencyKeys` turned on, and a peer gets a job id with each task. Spool's client merges concurrent " +
    'enqueues into batches. The rows for plain REST send one request per task.',
  'Plain HTTP':
    'A service that does not use the Node client sends one request per task. An exchange completes one task and ' +
    'dequeues the next. The bare Fastify parses an enqueue and stores nothing, so it shows the cost of HTTP alone, ' +
    'and both enqueues and exchanges are compared with that one rate. Restate is a durable server that runs one ' +
    "handler at a time per key. Restate's memory includes its storage, while Spool's excludes the database.",
  'Node, Java and Python':
    'One worker process drains tasks in 1,000 threads, after a warm-up with as many tasks. Each handler only prints ' +
    'when it starts and ends. The Java worker has a heap of at most 128 MB.',
  'At rest':
    'Each queue has one worker that waits in a long poll, and no task is due. A wake-up lasts from the start of an ' +
    'enqueue on another replica, or from the time at which the task falls due, until the worker has the task.',
  'Batches and a single thread':
    'These workloads first enqueue all tasks, 500 per call, and then drain the queue. Spool drains with four ' +
    'workers at concurrency 250. A single thread is the slowest case, because each task waits for the task before it.',
  'Under an open snapshot':
    'A backup or a long query keeps a snapshot of the database open. InnoDB cannot purge deleted index entries ' +
    'during that time, which slows down reads. A step is one enqueue, one dequeue and one completion, and the table ' +
    'shows the mean time of a step. The rate of batches includes both the enqueue and the drain.',
  'Latency, backlogs, failures and push':
    'Latency is the time from the response to an enqueue until a worker has the task. The benchmark measures ' +
    'latency at half of the peak rate.',
  'A day of history': 'MySQL holds the completed tasks of 24 hours, with dead and waiting tasks beside them.',
};

/** The heading of a section. */
export type Section = keyof typeof sections;
