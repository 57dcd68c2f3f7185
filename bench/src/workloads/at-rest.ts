/**
 * The workload `empty-queues`. Each worker renews a long poll every 20 s, and the renewals are spread evenly.
 *
 * The workload first measures the processor time of one replica. That takes 2 s by default, with a resolution
 * of 0.5 % of a core. `--size 10` includes periodic work that 2 s can miss. A `--size` below 0.5 also reduces
 * the number of queues.
 *
 * The workload then starts a second replica, and times the wake-ups while a worker waits in every queue. A
 * wake-up begins when a task is enqueued on the other replica, or when a task becomes due. The wake-up ends
 * when the worker has the task.
 */
import { setTimeout as pause } from 'node:timers/promises';
import type { SpoolClient } from '@spool/client';
import { median, memoryReading, type Reading, sized, type SizedReading, tasksText } from '../readings.js';
import { RestCaller } from '../sides/rest-caller.js';
import { callInAnyOrder } from '../sides/side.js';
import { type SpoolSide, taskInput } from '../sides/spool-side.js';
import { startProcessorShare } from '../task-costs.js';
import { TaskGenerator } from '../task.js';
import { Arrivals } from './arrivals.js';
import { batches, scaled, warmUp, type Workload } from './workload.js';

const queueCounts = [0, 200, 1_000];
const pollWaitMs = 20_000;
const startGroup = 50;
const dueAfterMs = 100;
const warmUpWakeups = 2;
/** Only a size below this one has fewer queues: a size is mainly the length of the measurement. */
const sizeWithAllQueues = 0.05;

/** Shares from 0 to 1 that are spread evenly over any range of indexes. */
const evenShare = (index: number): number => (index * 0.618_034) % 1;

const queueName = (index: number): string => `idle-${index}`;

/** Queues with one worker each, which waits in long polls. */
class IdleQueues {
  readonly arrivals = new Arrivals();
  readonly errors = new Set<string>();
  private readonly rest: RestCaller;
  private isClosed = false;
  count = 0;

  constructor(private readonly side: SpoolSide) {
    this.rest = new RestCaller(side.api);
  }

  async growTo(count: number): Promise<void> {
    const added = Array.from({ length: count - this.count }, (_, index) => this.count + index);
    await callInAnyOrder(added, 8, (index) => this.side.client.queues.put(queueName(index), {}));
    for (const index of added) {
      void this.work(index);
      // This call queues up behind the first polls, whose cost must not reach into the measurement.
      if ((index + 1) % startGroup === 0)
        await this.rest.exchange(queueName(index), { workerId: 'probe', waitMs: 0 });
    }
    this.count = count;
  }

  close(): void {
    this.isClosed = true;
    this.rest.close();
  }

  private async work(index: number): Promise<void> {
    const [name, workerId] = [queueName(index), `worker-${index}`];
    try {
      // The first polls end at different times, so that a short measurement has its share of renewed polls.
      let held = await this.rest.exchange(name, {
        workerId,
        waitMs: Math.round(evenShare(index) * pollWaitMs),
      });
      while (!this.isClosed) {
        if (held !== undefined) await this.arrivals.handle(held.payload);
        held = await this.rest.exchange(name, { workerId, waitMs: pollWaitMs }, held);
      }
    } catch (error) {
      if (!this.isClosed) this.errors.add(`A worker failed: ${String(error).replace(name, '*')}`);
    }
  }
}

/** The tasks come through another replica, so the replica of the workers must find them in the database. */
const measureWakeups = async (other: SpoolClient, queues: IdleQueues, count: number): Promise<Reading[]> => {
  const generator = new TaskGenerator();
  const measure = async (metric: string, delayMs: number): Promise<Reading[]> => {
    const timesMs: number[] = [];
    for (let index = 0; index < warmUpWakeups + count; index += 1) {
      // Without this, each enqueue would come at the same point between two of the replica's looks.
      await pause(evenShare(index) * 50);
      const task = generator.next(null);
      const name = queueName(Math.floor(evenShare(task.number) * queues.count));
      const due = delayMs === 0 ? {} : { scheduledAt: new Date(Date.now() + delayMs).toISOString() };
      const send = () => other.tasks.enqueue(name, { ...taskInput(task), ...due });
      const elapsedMs = await queues.arrivals.time(1, send);
      if (index >= warmUpWakeups) timesMs.push(elapsedMs - delayMs);
    }
    return [
      { metric: `${metric}, median`, unit: 'ms', value: median(timesMs) },
      { metric: `${metric}, longest`, unit: 'ms', value: Math.max(...timesMs) },
    ];
  };
  return [
    ...(await measure('wake-up for a task from another replica', 0)),
    ...(await measure('wake-up for a task that falls due', dueAfterMs)),
  ];
};

export const emptyQueues: Workload<SpoolSide> = {
  question:
    'What do idle queues with a waiting worker each cost, and how soon does such a worker get a task?',
  answer: /: CPU of the service and database$|^1,000 queues: memory|, median$/,
  async run(side, size, endpoint) {
    await warmUp(side, new TaskGenerator(), batches);
    const queues = new IdleQueues(side);
    const durationMs = scaled(20_000, size);
    const queuesText = () => `${queues.count.toLocaleString('en')} queues`;
    const readings: SizedReading[] = [];
    try {
      for (const count of queueCounts) {
        await queues.growTo(Math.ceil(count * Math.min(1, size / sizeWithAllQueues)));
        await pause(durationMs / 4);
        const readShares = startProcessorShare({ database: endpoint.serverId, service: side.serviceIds });
        await pause(durationMs);
        for (const one of [...readShares(), ...memoryReading('memory of the service', side.api.memoryMb())])
          readings.push({
            ...one,
            metric: `${queuesText()}: ${one.metric}`,
            size: `${durationMs / 1_000} s`,
          });
      }
      const count = scaled(90, size, 3);
      const wakeups = await measureWakeups(await side.openReplica(), queues, count);
      return {
        readings: [...readings, ...sized(`${tasksText(count)}, ${queuesText()}`, wakeups)],
        violations: [...queues.errors, ...queues.arrivals.violations()],
      };
    } finally {
      queues.close();
    }
  },
};
