/**
 * The workload `bulk-changes` times operations on 10,000 tasks in 1,000 threads, from the call that creates each until
 * it has finished. No worker runs.
 *
 * The last two variants repeat the restart, while callers enqueue 50 tasks per second into the same threads. With
 * `beside-calls`, they call a second replica. With `three-replicas`, they call each of three replicas in turn.
 */
import { setTimeout as pause } from 'node:timers/promises';
import { quantile, sized, tasksText } from '../readings.js';
import { inTurn } from '../sides/in-turn.js';
import { RestCaller } from '../sides/rest-caller.js';
import { splitBySender } from '../sides/side.js';
import { type SpoolSide, taskInput } from '../sides/spool-side.js';
import { TaskGenerator } from '../task.js';
import { chosenOf } from '../variants.js';
import { Parts } from './parts.js';
import { elapsedMsOf } from './plain-http.js';
import { rateOf, scaled, type Workload, type WorkloadRun } from './workload.js';

const actions = ['restart', 'delete', 'purge', 'cancel', 'erase'] as const;
type Action = (typeof actions)[number];
const replicaCounts = { 'beside-calls': 2, 'three-replicas': 3 } as const;
const variants = [...actions, 'beside-calls', 'three-replicas'] as const;
const threadCount = 1_000;
const callIntervalMs = 20;

/** Creates a queue with the tasks that the action selects: dead tasks or waiting tasks. */
const fill = async ({ client }: SpoolSide, queue: string, action: Action, count: number): Promise<void> => {
  await client.queues.put(queue, { maxAttempts: 1, onDeath: 'advance' });
  const tasks = new TaskGenerator().spread(count, threadCount, queue);
  for (const batch of splitBySender(tasks, { batchSize: 1_000, inFlight: 1 }).flat())
    await client.tasks.enqueueBatch(queue, batch.map(taskInput));
  if (action !== 'restart' && action !== 'delete') return;
  for (let dead = 0; dead < count;) {
    const held = (await client.tasks.dequeue(queue, { workerId: 'failing', max: 500 })).tasks;
    const error = { type: 'HTTP_503', message: 'The receiver answered 503' };
    await client.tasks.failBatch(held.map(({ id, leaseToken }) => ({ id, leaseToken, error })));
    dead += held.length;
  }
};

/** Runs an operation to its end, and returns its rate. Throws unless it has changed every task. */
const operate = async ({ client }: SpoolSide, queue: string, action: Action, count: number) => {
  const elapsedMs = await elapsedMsOf(async () => {
    let operation = await client.operations.create({ action, filter: { queue }, maxCount: count });
    while (operation.finishedAt === null) {
      await pause(50);
      operation = (await client.operations.list({ limit: 1 })).items[0] ?? operation;
    }
    if (operation.done !== count) throw new Error(`"${action}" changed ${operation.done} of ${count} tasks.`);
  });
  return rateOf(count, elapsedMs);
};

/** Enqueues at a steady rate until `work` has ended, whether or not earlier calls have returned. */
const timeCallsDuring = async (callers: readonly RestCaller[], queue: string, work: Promise<unknown>) => {
  const ended = work.then(() => true);
  const generator = new TaskGenerator();
  const calls: Promise<number>[] = [];
  do {
    // The factor is prime, so the calls meet the threads in another order than the operation does.
    const task = generator.next(`${queue}-${(calls.length * 389) % threadCount}`);
    const caller = inTurn(callers, calls.length);
    calls.push(elapsedMsOf(() => caller.add(task, queue)));
  } while (!(await Promise.race([ended, pause(callIntervalMs, false)])));
  return await Promise.all(calls);
};

const measure = async (
  side: SpoolSide,
  variant: (typeof variants)[number],
  queue: string,
  count: number,
): Promise<WorkloadRun['readings']> => {
  const hasCalls = variant === 'beside-calls' || variant === 'three-replicas';
  const action = hasCalls ? 'restart' : variant;
  if (hasCalls) await side.prepare([], replicaCounts[variant]);
  await fill(side, queue, action, count);
  const measured = new Parts(side, side.endpoint).measure(variant, count, () =>
    operate(side, queue, action, count),
  );
  if (!hasCalls) return (await measured).readings;
  const callers = side.replicas.slice(variant === 'beside-calls' ? 1 : 0).map((api) => new RestCaller(api));
  const timesMs = await timeCallsDuring(callers, queue, measured);
  for (const caller of callers) caller.close();
  return [
    ...(await measured).readings,
    ...sized(tasksText(timesMs.length), [
      { metric: `${variant}: an enqueue, median`, unit: 'ms', value: quantile(timesMs, 0.5) },
      { metric: `${variant}: an enqueue, 99th percentile`, unit: 'ms', value: quantile(timesMs, 0.99) },
    ]),
  ];
};

export const bulkChanges: Workload<SpoolSide> = {
  question: 'How fast does an operation change many tasks, and how long do other calls take meanwhile?',
  answer: /^[a-z-]+$|99th/,
  variants,
  async run(side, size, _endpoint, choice) {
    const readings: WorkloadRun['readings'][] = [];
    for (const variant of chosenOf(variants, choice)) {
      await measure(side, variant, `warm-${variant}`, scaled(2_000, size));
      readings.push(await measure(side, variant, variant, scaled(10_000, size)));
    }
    return { readings: readings.flat(), violations: [] };
  },
};
