/**
 * The workloads `snapshot-in-threads` and `snapshot-with-keys`. An open snapshot keeps InnoDB from purging deleted
 * index entries. Each workload measures batches and single steps, first without a snapshot, and then after many tasks
 * have run under a snapshot. Those are 50,000 tasks by default, 200,000 with `--size 4`, and 1,000,000 in the full
 * benchmark. In `snapshot-with-keys`, each thread belongs to one of 50 limit keys, and the queue has no limits.
 */
import { createConnection } from 'mysql2/promise';
import { memoryReading, ratioReading, type Reading, sized, tasksText } from '../readings.js';
import { queue, type SpoolSide } from '../sides/spool-side.js';
import { type BenchTask, readTask, TaskGenerator } from '../task.js';
import { batches, fillAndDrain, rateOf, scaled, type Workload } from './workload.js';

const threadCount = 1_000;
/** Batches fill the queue with at most this many tasks, and then drain it. */
const maxBacklog = 10_000;
const stepWaitMs = 20_000;

class Traffic {
  readonly violations: string[] = [];
  private readonly generator = new TaskGenerator();

  constructor(
    private readonly side: SpoolSide,
    private readonly keyCount: number,
  ) {}

  /** Returns the tasks per second, over the time of both their enqueue and their drain. */
  async passBatches(count: number): Promise<number> {
    const startedAtMs = performance.now();
    for (let left = count; left > 0; left -= maxBacklog) {
      const tasks = this.nextTasks(Math.min(left, maxBacklog));
      this.violations.push(...(await fillAndDrain(this.side, tasks, batches)).violations);
    }
    return rateOf(count, performance.now() - startedAtMs);
  }

  /** Returns the mean time of a step, because a median would hide a rare slow read. */
  async passSteps(count: number): Promise<number> {
    const { tasks } = this.side.client;
    const startedAtMs = performance.now();
    for (const task of this.nextTasks(count)) {
      await this.side.add(task);
      const [taken] = (await tasks.dequeue(queue, { workerId: 'stepper', max: 1, waitMs: stepWaitMs })).tasks;
      if (taken === undefined || readTask(taken.payload).number !== task.number)
        throw new Error('A step did not get the task that it had enqueued.');
      await tasks.complete(taken.id, { leaseToken: taken.leaseToken });
    }
    return (performance.now() - startedAtMs) / count;
  }

  private nextTasks(count: number): BenchTask[] {
    const tasks = this.generator.spread(count, threadCount);
    if (this.keyCount === 0) return tasks;
    return tasks.map((task, index) => ({ limitKey: `customer-${index % this.keyCount}`, ...task }));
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

const snapshotWorkload = (where: string, keyCount: number): Workload<SpoolSide> => ({
  question: `Does an open snapshot, such as that of a backup, slow Spool down ${where}? A step is one enqueue, one dequeue and one completion.`,
  answer: /^(a step|batches)/,
  async run(side, size, endpoint) {
    const passed = scaled(1_000_000, size);
    const batchCount = Math.min(50_000, Math.ceil(passed / 5));
    const stepCount = Math.min(1_000, Math.max(10, Math.ceil(passed / 250)));
    const traffic = new Traffic(side, keyCount);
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

export const snapshotInThreads = snapshotWorkload('in 1,000 threads', 0);

export const snapshotWithKeys = snapshotWorkload('in 1,000 threads of 50 limit keys', 50);
