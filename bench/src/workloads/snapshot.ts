import { createConnection } from 'mysql2/promise';
import { ratioReading, type Reading, sized, tasksText } from '../readings.js';
import { queue, type SpoolSide } from '../sides/spool-side.js';
import { readTask, TaskGenerator } from '../task.js';
import { memoryReading } from './latency.js';
import { batches, fillAndDrain, type Loads, oneByOne, rateOf, scaled, type Workload } from './workload.js';

interface Shape {
  readonly threads: number;
  readonly loads: Loads;
  /** The queue's `lookahead` during batches. Steps run without it. */
  readonly lookahead: number;
}

/** Batches fill the queue with at most this many tasks, and then drain it. */
const maxBacklog = 10_000;
const stepWaitMs = 20_000;

class Traffic {
  readonly violations: string[] = [];
  private readonly generator = new TaskGenerator();

  constructor(
    private readonly side: SpoolSide,
    private readonly shape: Shape,
  ) {}

  /** Returns the tasks per second, over the time of both their enqueue and their drain. */
  async passBatches(count: number): Promise<number> {
    const { threads, loads, lookahead } = this.shape;
    await this.side.client.queues.patch(queue, { lookahead });
    const startedAtMs = performance.now();
    for (let left = count; left > 0; left -= maxBacklog) {
      const tasks = this.generator.spread(Math.min(left, maxBacklog), threads);
      this.violations.push(...(await fillAndDrain(this.side, tasks, loads)).violations);
    }
    return rateOf(count, performance.now() - startedAtMs);
  }

  /** Returns the mean time of a step, because a median would hide a rare slow read. */
  async passSteps(count: number): Promise<number> {
    const { tasks, queues } = this.side.client;
    await queues.patch(queue, { lookahead: 0 });
    const startedAtMs = performance.now();
    for (const task of this.generator.spread(count, this.shape.threads)) {
      await this.side.add(task);
      const [taken] = (await tasks.dequeue(queue, { workerId: 'stepper', max: 1, waitMs: stepWaitMs })).tasks;
      if (taken === undefined || readTask(taken.payload).number !== task.number)
        throw new Error('A step did not get the task that it had enqueued.');
      await tasks.complete(taken.id, { leaseToken: taken.leaseToken });
    }
    return (performance.now() - startedAtMs) / count;
  }
}

/** Keeps a snapshot open during the work, as a dump does. */
const underSnapshot = async <Result>(url: string, work: () => Promise<Result>): Promise<Result> => {
  const connection = await createConnection({ uri: url });
  try {
    await connection.query('SET SESSION TRANSACTION ISOLATION LEVEL REPEATABLE READ');
    await connection.query('START TRANSACTION WITH CONSISTENT SNAPSHOT');
    await connection.query('SELECT id FROM queues LIMIT 1');
    const result = await work();
    // This fails if the server has ended the connection, and with it the snapshot.
    await connection.query('COMMIT');
    return result;
  } finally {
    connection.destroy();
  }
};

const snapshotWorkload = (title: string, shape: Shape): Workload<SpoolSide> => ({
  title,
  purpose: 'Whether Spool slows down while a snapshot keeps InnoDB from purging deleted index entries.',
  async run(side, size, endpoint) {
    const passed = scaled(1_000_000, size);
    const batchCount = Math.min(50_000, Math.ceil(passed / 5));
    const stepCount = Math.min(1_000, Math.max(10, Math.ceil(passed / 250)));
    const traffic = new Traffic(side, shape);
    const measure = async (when: string) => {
      const perSecond = await traffic.passBatches(batchCount);
      const stepMs = await traffic.passSteps(stepCount);
      return {
        step: { metric: `a step ${when}`, unit: 'ms', value: stepMs } satisfies Reading,
        rate: { metric: `batches ${when}`, unit: 'tasks/s', value: perSecond } satisfies Reading,
        memory: memoryReading(`memory of the service ${when}`, side.api.memoryMb()),
      };
    };
    // A cold start would flatter the ratios.
    await measure('to warm up');
    const before = await measure('without a snapshot');
    const after = await underSnapshot(endpoint.url, async () => {
      await traffic.passBatches(passed);
      return await measure('under the snapshot');
    });
    const steps = `${stepCount.toLocaleString('en')} steps`;
    const later = `after ${tasksText(passed)} ran`;
    return {
      readings: [
        ...sized(steps, [before.step]),
        ...sized(`${steps} ${later}`, [
          after.step,
          ratioReading('a step, under ÷ without', after.step, before.step),
        ]),
        ...sized(tasksText(batchCount), [before.rate]),
        ...sized(`${tasksText(batchCount)} ${later}`, [
          after.rate,
          ratioReading('batches, under ÷ without', after.rate, before.rate),
        ]),
        ...sized(`after ${tasksText(2 * (batchCount + stepCount))}`, before.memory),
        ...sized(`after ${(passed + batchCount + stepCount).toLocaleString('en')} more`, after.memory),
      ],
      violations: traffic.violations,
    };
  },
});

export const snapshotInThreads = snapshotWorkload('In 1,000 threads', {
  threads: 1_000,
  loads: batches,
  lookahead: 0,
});

export const snapshotWithoutThreads = snapshotWorkload('Without threads', {
  threads: 0,
  loads: batches,
  lookahead: 0,
});

/** Without lookahead, a million members of one thread would take hours. */
export const snapshotInOneThread = snapshotWorkload('In one thread, batches with lookahead 100', {
  threads: 1,
  loads: oneByOne,
  lookahead: 100,
});
