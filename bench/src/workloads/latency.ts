import { setTimeout as pause } from 'node:timers/promises';
import type { SpoolClient } from '@spool/client';
import { createConnection } from 'mysql2/promise';
import { Ledger } from '../ledger.js';
import { median, quantile, type Reading, sized, tasksText } from '../readings.js';
import type { SpoolSide } from '../sides/spool-side.js';
import { startProcessorTime } from '../task-costs.js';
import { type BenchTask, TaskGenerator } from '../task.js';
import { Drain, rateOf, scaled, sideBySide, warmUp, type Workload, type WorkloadRun } from './workload.js';

const durationMs = 60_000;
const leastDurationMs = 2_000;
const threadCount = 1_000;
const producers = 8;
const batchSize = 10;
const maxPending = 2_000;
const tickMs = 5;
const endTimeoutMs = 10_000;
const enqueueLoad = { batchSize, inFlight: 1 };
const dequeueLoad = { batchSize: 100, inFlight: 4 };

interface Phase {
  readonly side: SpoolSide;
  readonly generator: TaskGenerator;
  readonly seconds: number;
}

/** Three of ten tasks belong to threads. */
const mixedBatch = (generator: TaskGenerator): BenchTask[] =>
  Array.from({ length: batchSize }, (_, index) =>
    generator.next(index < 3 ? `thread-${Math.floor(Math.random() * threadCount)}` : null),
  );

/** Starts a drain without a target. Several producers enqueue concurrently, so the order in a thread is undefined. */
const startDrain = (side: SpoolSide, onBegin: (task: BenchTask) => void = () => {}) => {
  const ledger = new Ledger({ isOrdered: false });
  const target = Number.POSITIVE_INFINITY;
  const drain = new Drain({ side, ledger, load: dequeueLoad, target, onBegin });
  const drained = drain.run();
  return {
    drain,
    /** Waits for the remaining tasks, then stops; returns the violations. */
    finish: async (enqueued: number): Promise<string[]> => {
      const deadlineMs = performance.now() + endTimeoutMs;
      while (drain.endedCount < enqueued && performance.now() < deadlineMs) await pause(tickMs);
      drain.stop();
      await drained;
      return ledger.violations(enqueued);
    },
  };
};

/** Enqueues as fast as the workers keep up; returns the rate of ended tasks. */
const measurePeak = async ({ generator, side, seconds }: Phase) => {
  const { drain, finish } = startDrain(side);
  const startedAtMs = performance.now();
  let enqueued = 0;
  const produce = async (): Promise<void> => {
    while (performance.now() - startedAtMs < seconds * 1_000) {
      if (enqueued - drain.endedCount > maxPending) await pause(tickMs);
      else {
        enqueued += batchSize;
        await side.enqueue(mixedBatch(generator), enqueueLoad);
      }
    }
  };
  await Promise.all(Array.from({ length: producers }, produce));
  const perSecond = rateOf(drain.endedCount, performance.now() - startedAtMs);
  return { perSecond, violations: await finish(enqueued) };
};

/** Enqueues at a fixed rate; returns each task's delay from the response to the enqueue to its arrival at a worker. */
const measureDelays = async ({ generator, side, seconds }: Phase, perSecond: number) => {
  const respondedAtMs = new Map<number, number>();
  const begunAtMs = new Map<number, number>();
  const { finish } = startDrain(side, ({ number }) => void begunAtMs.set(number, performance.now()));
  const enqueueBatch = async (batch: readonly BenchTask[]): Promise<void> => {
    await side.enqueue(batch, enqueueLoad);
    const nowMs = performance.now();
    for (const { number } of batch) respondedAtMs.set(number, nowMs);
  };
  const startedAtMs = performance.now();
  const calls: Promise<void>[] = [];
  let enqueued = 0;
  for (let elapsedMs = 0; elapsedMs < seconds * 1_000; elapsedMs = performance.now() - startedAtMs) {
    for (; enqueued < (elapsedMs / 1_000) * perSecond; enqueued += batchSize) {
      calls.push(enqueueBatch(mixedBatch(generator)));
    }
    await pause(tickMs);
  }
  await Promise.all(calls);
  const violations = await finish(enqueued);
  const delaysMs = [...respondedAtMs].flatMap(([number, atMs]) => {
    const begunMs = begunAtMs.get(number);
    return begunMs === undefined ? [] : [Math.max(0, begunMs - atMs)];
  });
  return { delaysMs, violations };
};

const commitPauseMs = 50;
const commitTable = 'bench_commits';

/** Commits one row twenty times a second beside the load; `stop` returns the times in milliseconds. */
const startCommitProbe = async (databaseUrl: string) => {
  const connection = await createConnection({ uri: databaseUrl });
  await connection.query(
    `CREATE TABLE IF NOT EXISTS ${commitTable} (id BIGINT AUTO_INCREMENT PRIMARY KEY, note VARCHAR(20) NOT NULL)`,
  );
  const timesMs: number[] = [];
  let isStopped = false;
  const probing = (async () => {
    while (!isStopped) {
      const startedAtMs = performance.now();
      await connection.query(`INSERT INTO ${commitTable} (note) VALUES ('one row')`);
      timesMs.push(performance.now() - startedAtMs);
      await pause(commitPauseMs);
    }
  })();
  return {
    stop: async (): Promise<number[]> => {
      isStopped = true;
      await probing;
      await connection.end();
      return timesMs;
    },
  };
};

/** No reading where the system does not tell the memory. */
export const memoryReading = (metric: string, megabytes: number | null): Reading[] =>
  megabytes === null ? [] : [{ metric, unit: 'MB', value: megabytes }];

export const secondsText = (seconds: number): string => `${Number(seconds.toPrecision(3))} s`;

export const mixed: Workload<SpoolSide> = {
  title: 'Enqueue and drain at once, 30 % in threads',
  purpose:
    'The peak rate; then, at half of it, the time from the response to the enqueue to the arrival at a worker.',
  async run(side, size) {
    const generator = new TaskGenerator();
    await warmUp(side, generator, { enqueue: enqueueLoad, dequeue: dequeueLoad });
    const seconds = Math.max(leastDurationMs, durationMs * size) / 2_000;
    const memoryBefore = side.api.memoryMb();
    const peak = await measurePeak({ generator, side, seconds });
    const probe = await startCommitProbe(side.endpoint.url);
    const delays = await measureDelays({ generator, side, seconds }, peak.perSecond / 2);
    const commitsMs = await probe.stop();
    return {
      readings: sized(secondsText(seconds), [
        { metric: 'peak rate', unit: 'tasks/s', value: peak.perSecond },
        { metric: 'latency, p50', unit: 'ms', value: quantile(delays.delaysMs, 0.5) },
        { metric: 'latency, p99', unit: 'ms', value: quantile(delays.delaysMs, 0.99) },
        {
          metric: 'time of a database commit under that load, p50',
          unit: 'ms',
          value: quantile(commitsMs, 0.5),
        },
        ...memoryReading('memory of the service before', memoryBefore),
        ...memoryReading('memory of the service after', side.api.memoryMb()),
      ]),
      violations: [...peak.violations, ...delays.violations],
    };
  },
};

const hourParts = 6;
const hourTasksPerSecond = 100;

export const hour: Workload<SpoolSide> = {
  title: `A steady ${hourTasksPerSecond} tasks per second`,
  purpose: 'Whether the cost of a task or the memory grows with time: neither must.',
  async run(side, size, endpoint) {
    const phase = { generator: new TaskGenerator(), side, seconds: (3_600 * size) / hourParts };
    const parts: Record<string, WorkloadRun> = {};
    for (let part = 1; part <= hourParts; part += 1) {
      const processorTime = startProcessorTime({ database: endpoint.serverId, service: side.serviceIds });
      const { delaysMs, violations } = await measureDelays(phase, hourTasksPerSecond);
      const readings = [
        ...processorTime(delaysMs.length),
        ...memoryReading('memory of the service', side.api.memoryMb()),
      ];
      parts[`part ${part}`] = { readings: sized(secondsText(phase.seconds), readings), violations };
    }
    return sideBySide(parts);
  },
};

const wakeupCount = 100;
const leastWakeups = 10;
/** Long enough for the long poll to wait on the server before the task is enqueued. */
const settleMs = 40;

/** The delays from the response to an enqueue to the arrival of the task at a client in a long poll. */
const measureWakeups = async (side: SpoolSide, client: SpoolClient, count: number): Promise<number[]> => {
  const generator = new TaskGenerator();
  const delaysMs: number[] = [];
  for (let round = 0; round < count; round += 1) {
    const polled = side.awaitOne(client);
    await pause(settleMs);
    await side.enqueue([generator.next(null)], { batchSize: 1, inFlight: 1 });
    const respondedAtMs = performance.now();
    const { atMs, complete } = await polled;
    delaysMs.push(Math.max(0, atMs - respondedAtMs));
    await complete();
  }
  return delaysMs;
};

export const idle: Workload<SpoolSide> = {
  title: 'The wake-up of an idle worker',
  purpose:
    'The time from the response to an enqueue until a waiting worker has the task. A time of 0 means that the worker had the task first.',
  async run(side, size) {
    const count = scaled(wakeupCount, size, leastWakeups);
    const same = await measureWakeups(side, side.client, count);
    const other = await measureWakeups(side, await side.openReplica(), count);
    return {
      readings: sized(tasksText(count), [
        { metric: 'same replica, median', unit: 'ms', value: median(same) },
        { metric: 'same replica, p99', unit: 'ms', value: quantile(same, 0.99) },
        { metric: 'other replica, median', unit: 'ms', value: median(other) },
        { metric: 'other replica, p99', unit: 'ms', value: quantile(other, 0.99) },
      ]),
      violations: [],
    };
  },
};
