import type { Ledger } from '../ledger.js';
import { inTurn } from '../sides/in-turn.js';
import { callInAnyOrder } from '../sides/side.js';
import { type SpoolSide, taskInput } from '../sides/spool-side.js';
import { type BenchTask, readTask, TaskGenerator } from '../task.js';
import { callers } from './plain-http.js';
import { queueNames } from './queue-names.js';

/** Every caller gets the same number of threads. */
const threadCount = 16 * callers;
const batchSize = 500;
const batchesInFlight = 8;

/** Tasks in new threads. Each thread has one caller and one queue, whatever the number of queues. */
export class Spread {
  private static readonly generator = new TaskGenerator();
  private static count = 0;
  readonly tasks: readonly BenchTask[];

  constructor(
    taskCount: number,
    queueCount: number,
    readonly queues: readonly string[] = queueNames(queueCount),
  ) {
    this.tasks = Spread.generator.spread(taskCount, threadCount, `spread-${++Spread.count}`);
  }

  queueOf(task: BenchTask): string {
    return inTurn(this.queues, this.threadOf(task));
  }

  private threadOf({ number }: BenchTask): number {
    return (number - (this.tasks[0]?.number ?? 0)) % threadCount;
  }
}

export const fillInBatches = (
  { client }: SpoolSide,
  spread: Spread,
  moreOf: (task: BenchTask) => Pick<BenchTask, 'type' | 'limitKey'>,
): Promise<void> =>
  callInAnyOrder(spread.queues, batchesInFlight, async (queue) => {
    const own = spread.tasks.filter((task) => spread.queueOf(task) === queue);
    const inputs = own.map((task) => taskInput({ ...moreOf(task), ...task }));
    while (inputs.length > 0) await client.tasks.enqueueBatch(queue, inputs.splice(0, batchSize));
  });

export const drainInBatches = ({ client }: SpoolSide, { queues }: Spread, ledger: Ledger): Promise<void> =>
  callInAnyOrder(queues, batchesInFlight, async (queue) => {
    const dequeue = { workerId: 'batches', max: batchSize };
    let complete: { id: string; leaseToken: string }[] = [];
    do {
      const { tasks } = await client.tasks.exchange(queue, { complete, dequeue });
      for (const { payload } of tasks) ledger.begin(readTask(payload));
      for (const { payload } of tasks) ledger.end(readTask(payload), 'completed');
      complete = tasks.map(({ id, leaseToken }) => ({ id, leaseToken }));
    } while (complete.length > 0);
  });
