import { Ledger } from '../ledger.js';
import { sized, type SizedReading, tasksText } from '../readings.js';
import type { Side } from '../sides/side.js';
import { TaskGenerator } from '../task.js';
import { Drain, type Loads, rateOf, scaled, warmUp, type Workload } from './workload.js';

const backlogSizes = [10_000, 100_000, 1_000_000];
const threadCount = 1_000;
const measuredTasks = 10_000;
const fillLoad = { batchSize: 1_000, inFlight: 4 };
const backlogLoads: Loads = {
  enqueue: { batchSize: 500, inFlight: 4 },
  dequeue: { batchSize: 250, inFlight: 4 },
};

/** Grows a backlog; at each size enqueues and drains the same number of tasks beside it. */
const measureBacklogs = async (side: Side, size: number) => {
  const generator = new TaskGenerator();
  await warmUp(side, generator, backlogLoads);
  const ledger = new Ledger({ isOrdered: side.keepsOrder });
  const count = scaled(measuredTasks, Math.min(1, size * 5));
  const readings: SizedReading[] = [];
  let filled = 0;
  for (const backlogSize of backlogSizes) {
    if (filled > 0 && backlogSize > 1_000_000 * size) break;
    const wanted = size < 0.1 ? scaled(backlogSize, size) : backlogSize;
    const label = wanted.toLocaleString('en');
    await side.enqueue(generator.spread(wanted - filled, threadCount, label), fillLoad);
    filled = wanted;
    const tasks = generator.spread(count, threadCount, `${label}-measured`);
    const startedAtMs = performance.now();
    await side.enqueue(tasks, backlogLoads.enqueue);
    const enqueuedMs = performance.now() - startedAtMs;
    const drain = new Drain({ side, ledger, load: backlogLoads.dequeue, target: count });
    const { ended, elapsedMs } = await drain.run();
    readings.push(
      ...sized(tasksText(count), [
        { metric: `drained at a backlog of ${label}`, unit: 'tasks/s', value: rateOf(ended, elapsedMs) },
        { metric: `enqueued at a backlog of ${label}`, unit: 'tasks/s', value: rateOf(count, enqueuedMs) },
      ]),
    );
  }
  // The rest of the backlog stays in the queue.
  return { readings, violations: ledger.violations(count * (readings.length / 2)) };
};

export const backlog: Workload = {
  question: 'Does a backlog in 1,000 threads slow Spool down?',
  answer: / at a backlog of /,
  run: measureBacklogs,
};

const manyMembers = 100_000;
const fewMembers = 300;
const freeTaskCount = 1_000;
const stepCount = 200;
const longThreadLoads: Loads = {
  enqueue: { batchSize: 1_000, inFlight: 1 },
  dequeue: { batchSize: 50, inFlight: 4 },
};
const oneByOne = { batchSize: 1, inFlight: 1 };

/** Drains free tasks beside a thread of `members` tasks, then runs some tasks of the thread itself. */
const measureBesideThread = async (side: Side, generator: TaskGenerator, members: number) => {
  const ledger = new Ledger({ isOrdered: side.keepsOrder });
  await side.enqueue(generator.spread(members, 1, `thread-of-${members}`), longThreadLoads.enqueue);
  await side.enqueue(generator.spread(freeTaskCount, 0), longThreadLoads.enqueue);
  const free = await new Drain({
    side,
    ledger,
    load: longThreadLoads.dequeue,
    target: freeTaskCount,
    counts: ({ threadId }) => threadId === null,
  }).run();
  const steps = await new Drain({ side, ledger, load: oneByOne, target: stepCount }).run();
  return {
    freePerSecond: rateOf(free.ended, free.elapsedMs),
    stepsPerSecond: rateOf(steps.ended, steps.elapsedMs),
    violations: ledger.violations(freeTaskCount + stepCount),
  };
};

export const longThread: Workload = {
  question: 'Does a long thread delay its own tasks, or tasks without a thread?',
  answer: / members$/,
  async run(side, size) {
    const generator = new TaskGenerator();
    await warmUp(side, generator, longThreadLoads);
    const readings: SizedReading[] = [];
    const violations: string[] = [];
    for (const members of [fewMembers, scaled(manyMembers, size, 1_000)]) {
      const measured = await measureBesideThread(side, generator, members);
      const label = `${members.toLocaleString('en')} members`;
      readings.push(
        {
          metric: `other tasks beside ${label}`,
          unit: 'tasks/s',
          value: measured.freePerSecond,
          size: tasksText(freeTaskCount),
        },
        {
          metric: `the thread of ${label}`,
          unit: 'tasks/s',
          value: measured.stepsPerSecond,
          size: tasksText(stepCount),
        },
      );
      violations.push(...measured.violations);
    }
    return { readings, violations };
  },
};
