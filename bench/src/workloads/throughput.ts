import { setTimeout as pause } from 'node:timers/promises';
import { Ledger } from '../ledger.js';
import { type Reading, sized, tasksText } from '../readings.js';
import { PushSide } from '../sides/push-side.js';
import type { Endpoint, Side } from '../sides/side.js';
import { queue, type SpoolSide } from '../sides/spool-side.js';
import { startDatabaseTraffic, startProcessorTime } from '../task-costs.js';
import { type BenchTask, type Outcome, TaskGenerator } from '../task.js';
import {
  batches,
  Drain,
  fillAndDrain,
  type Loads,
  oneByOne,
  rateOf,
  scaled,
  sideBySide,
  warmUp,
  type Workload,
} from './workload.js';

const threadCount = 1_000;

/** Tasks that are enqueued and drained, and what is measured while they are. */
interface Run {
  readonly side: Side;
  readonly tasks: readonly BenchTask[];
  readonly loads: Loads;
  readonly endpoint: Endpoint;
}

/** Enqueues and drains tasks; returns both rates, the processor time, packets and statements. */
const measure = async ({ side, tasks, loads, endpoint }: Run) => {
  const traffic = await startDatabaseTraffic(endpoint.url);
  const processorTime = startProcessorTime({ database: endpoint.serverId, service: side.serviceIds ?? [] });
  const { drainedPerSecond, enqueuedPerSecond, violations } = await fillAndDrain(side, tasks, loads);
  const drained: Reading = { metric: 'drained', unit: 'tasks/s', value: drainedPerSecond };
  const enqueued: Reading = { metric: 'enqueued', unit: 'tasks/s', value: enqueuedPerSecond };
  const costs = [...processorTime(tasks.length), ...(await traffic(tasks.length))];
  return { readings: sized(tasksText(tasks.length), [drained, enqueued, ...costs]), violations };
};

const bulkWorkload = (title: string, purpose: string, threads: number): Workload => ({
  title,
  purpose,
  async run(side, size, endpoint) {
    const generator = new TaskGenerator();
    await warmUp(side, generator, batches, Math.min(threads, 20));
    const tasks = generator.spread(scaled(50_000, size), threads);
    return await measure({ side, tasks, loads: batches, endpoint });
  },
});

export const threads = bulkWorkload(
  'Batches in 1,000 threads',
  'Keyed work, enqueued and then drained by handlers that do nothing.',
  threadCount,
);

export const freeTasks = bulkWorkload(
  'Batches without threads',
  'The same without keys, so that queues without groups can be compared.',
  0,
);

const pushConcurrency = 500;

export const pushed: Workload<SpoolSide> = {
  title: `Push in 1,000 threads at concurrency ${pushConcurrency}`,
  purpose: 'Push delivery: one signed request per task, to a receiver that responds at once.',
  async run(spool, size, endpoint, choice) {
    const side = await PushSide.open(spool, pushConcurrency);
    try {
      const { readings, violations } = await threads.run(side, size, endpoint, choice);
      return { readings: readings.filter(({ metric }) => metric !== 'enqueued'), violations };
    } finally {
      await side.close();
    }
  },
};

export const hotThread: Workload = {
  title: 'A single thread',
  purpose: 'The speed of single file: no task runs beside another.',
  async run(side, size, endpoint) {
    const generator = new TaskGenerator();
    await warmUp(side, generator, oneByOne);
    const tasks = generator.spread(scaled(5_000, size), 1, 'hot');
    const { readings, violations } = await measure({ side, tasks, loads: oneByOne, endpoint });
    return { readings: readings.filter(({ metric }) => metric !== 'enqueued'), violations };
  },
};

/** One attempt in ten fails and is retried, one task in a hundred dies; the same tasks in every run. */
class FailureSchedule {
  private readonly attempts = new Map<number, number>();
  private readonly dead = new Set<number>();

  decide({ number }: BenchTask): Outcome {
    const attempt = (this.attempts.get(number) ?? 0) + 1;
    this.attempts.set(number, attempt);
    if (number % 100 === 50 && !this.dead.has(number)) {
      this.dead.add(number);
      return 'dead';
    }
    return attempt <= 2 && number % 10 ** attempt === 1 ? 'retry' : 'completed';
  }

  get deadCount(): number {
    return this.dead.size;
  }
}

export const failures: Workload<SpoolSide> = {
  title: '10 % of the attempts fail, 1 % die',
  purpose: 'The cost of failures, and the rate at which dead tasks are restarted in bulk and run again.',
  async run(side, size) {
    const generator = new TaskGenerator();
    await warmUp(side, generator, batches);
    const tasks = generator.spread(scaled(20_000, size, 1_000), threadCount);
    await side.enqueue(tasks, batches.enqueue);
    // A failed task becomes due again after its backoff: later members of its thread may run first.
    const ledger = new Ledger({ isOrdered: false });
    const schedule = new FailureSchedule();
    const decide = (task: BenchTask) => schedule.decide(task);
    const options = { side, ledger, load: batches.dequeue, decide };
    const drained = await new Drain({ ...options, target: tasks.length }).run();
    const startedAtMs = performance.now();
    const restarted = await side.restartDead();
    const restartMs = performance.now() - startedAtMs;
    await new Drain({ ...options, target: restarted }).run();
    const lost =
      restarted === schedule.deadCount ? [] : [`${schedule.deadCount} died, ${restarted} restarted`];
    return {
      readings: [
        {
          metric: 'drained',
          unit: 'tasks/s',
          value: rateOf(drained.ended, drained.elapsedMs),
          size: tasksText(tasks.length),
        },
        {
          metric: 'restarted',
          unit: 'tasks/s',
          value: rateOf(restarted, restartMs),
          size: tasksText(restarted),
        },
      ],
      violations: [...ledger.violations(tasks.length), ...lost],
    };
  },
};

export const saturatedKey: Workload<SpoolSide> = {
  title: '1,000 limited keys beside a saturated key',
  purpose: 'Whether a saturated key delays the others: it must not.',
  async run(side, size, endpoint) {
    const generator = new TaskGenerator();
    const keyed = (count: number, keyOf: (index: number) => string): BenchTask[] =>
      generator.spread(count, 0).map((task, index) => ({ ...task, limitKey: keyOf(index) }));
    const measureOthers = () =>
      measure({
        side,
        tasks: keyed(scaled(10_000, size), (index) => `key-${index % 1_000}`),
        loads: batches,
        endpoint,
      });
    await side.client.queues.patch(queue, { limits: { perKey: { maxInProgress: 1 } } });
    await measureOthers();
    const alone = await measureOthers();
    const saturated = scaled(100_000, size);
    await side.enqueue(
      keyed(saturated, () => 'saturated'),
      batches.enqueue,
    );
    await side.client.tasks.dequeue(queue, { workerId: 'holder', keepaliveTimeoutMs: 3_600_000 });
    return sideBySide({ alone, [`behind ${tasksText(saturated)}`]: await measureOthers() });
  },
};

export const replicas: Workload<SpoolSide> = {
  title: 'Batches in 1,000 threads on several replicas',
  purpose: 'The gain and the cost of further replicas on one database.',
  async run(side, size, endpoint) {
    const generator = new TaskGenerator();
    const measureOnce = async () => {
      await fillAndDrain(
        side,
        generator.spread(scaled(15_000, size), threadCount, `warm-up-${side.serviceIds.length}`),
        batches,
      );
      const tasks = generator.spread(scaled(50_000, size), threadCount, `of-${side.serviceIds.length}`);
      return await measure({ side, tasks, loads: batches, endpoint });
    };
    const one = await measureOnce();
    await side.scaleOut();
    await side.scaleOut();
    return sideBySide({ 'one replica': one, 'three replicas': await measureOnce() });
  },
};

export const lapses: Workload<SpoolSide> = {
  title: 'Leases that lapse at one instant',
  purpose: 'How soon the threads of a fleet that has died move on.',
  async run(side, size) {
    const { tasks, queues } = side.client;
    const count = scaled(10_000, size);
    await side.enqueue(new TaskGenerator().spread(count, count), batches.enqueue);
    const lapsesAtMs = Date.now() + 2_000 + count;
    for (let held = 0; held < count;) {
      const request = { workerId: 'dying', max: 500, keepaliveTimeoutMs: lapsesAtMs - Date.now() };
      held += (await tasks.dequeue(queue, request)).tasks.length;
    }
    await pause(lapsesAtMs - Date.now());
    while ((await queues.get(queue)).counts.inProgress > 0) await pause(50);
    return {
      readings: [
        {
          metric: 'until Spool has ended the last lease',
          unit: 'ms',
          value: Date.now() - lapsesAtMs,
          size: tasksText(count),
        },
      ],
      violations: [],
    };
  },
};
