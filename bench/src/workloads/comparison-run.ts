import type { SizedReading } from '../readings.js';
import { inTurn } from '../sides/in-turn.js';
import { callOneByOne, type QueuesSide } from '../sides/side.js';
import { type BenchTask, padded, TaskGenerator } from '../task.js';
import { Arrivals } from './arrivals.js';
import type { Parts } from './parts.js';
import { callers } from './plain-http.js';
import { queueNames } from './queue-names.js';
import { rateOf, scaled } from './workload.js';

export interface Traffic {
  readonly tasks: number;
  readonly threads: number;
  readonly queues: number;
  readonly lookahead?: number;
  readonly replicas?: number;
  readonly payloadBytes?: number;
}

const slots = 64;

/** Gives one product its tasks with one call for each enqueue, and runs them with handlers that do no work. */
export class Comparison {
  readonly arrivals = new Arrivals();
  private readonly generator = new TaskGenerator();
  private partCount = 0;

  constructor(
    private readonly side: QueuesSide,
    private readonly parts: Parts,
  ) {}

  /** Enqueues all tasks, and then starts the workers. The two steps have a rate each. */
  async withBacklog(
    enqueueMetric: string,
    processMetric: string,
    traffic: Traffic,
    size: number,
  ): Promise<SizedReading[]> {
    const { tasks, queues, add } = await this.prepare(traffic, size);
    const enqueued = await this.parts.enqueue(enqueueMetric, tasks, callers, add);
    await this.side.analyze?.();
    const processed = await this.process(processMetric, tasks.length, queues, () => Promise.resolve());
    return [...enqueued.readings, ...processed];
  }

  /** Enqueues while the workers run. */
  async endToEnd(metric: string, traffic: Traffic, size: number): Promise<SizedReading[]> {
    const { tasks, queues, add } = await this.prepare(traffic, size);
    return this.process(metric, tasks.length, queues, () => callOneByOne(tasks, callers, add));
  }

  private async prepare(traffic: Traffic, size: number) {
    const part = `part_${++this.partCount}`;
    const queues = queueNames(traffic.queues).map((name) => `${part}_${name}`);
    await this.side.prepare(queues, traffic);
    const { payloadBytes } = traffic;
    const tasks = this.generator.spread(scaled(traffic.tasks, size), traffic.threads, part);
    return {
      queues,
      tasks: payloadBytes === undefined ? tasks : tasks.map((task) => padded(task, payloadBytes)),
      add: (task: BenchTask) => this.side.add(task, inTurn(queues, task.number % traffic.threads)),
    };
  }

  /** Measures from the start of the workers until the last handler starts. */
  private async process(
    metric: string,
    count: number,
    queues: readonly string[],
    enqueue: () => Promise<void>,
  ): Promise<SizedReading[]> {
    let stop: (() => Promise<void>) | undefined;
    const start = (): Promise<void> => {
      stop = this.side.startWorkers(queues, slots, this.arrivals.handle);
      return enqueue();
    };
    try {
      const rate = async () => rateOf(count, await this.arrivals.time(count, start));
      return (await this.parts.measure(metric, count, rate)).readings;
    } finally {
      await stop?.();
    }
  }
}
