import { setTimeout as pause } from 'node:timers/promises';
import { uniformFloat64 } from 'pure-rand/distribution/uniformFloat64';
import { xoroshiro128plus } from 'pure-rand/generator/xoroshiro128plus';
import { readTestSeed } from '@spool/test-bed/machine.js';
import { Ledger } from '../ledger.js';
import { startProfiles } from '../profiles.js';
import { median, quantile, type Reading, sized } from '../readings.js';
import { inTurn } from '../sides/in-turn.js';
import type { Endpoint, QueuesSide } from '../sides/side.js';
import { startDatabaseTraffic, startProcessorShare, startProcessorTime } from '../task-costs.js';
import { readTask, TaskGenerator } from '../task.js';
import { chosenOf, durationMsOf } from '../variants.js';
import { secondsText } from './latency.js';
import { serviceMemory } from './plain-http.js';
import { countText, queueNames } from './queue-names.js';
import { rateOf, stallTimeoutMs, type Workload } from './workload.js';

const queues = queueNames(20);
const workersPerQueue = 2;
const slots = 8;
const handlerMs = 20;
const loads = [30, 100, 300, 'peak'] as const;
type Load = (typeof loads)[number];
/** Twice the slots, so that a worker with a free slot finds a task. */
const unfinishedAtPeak = 2 * queues.length * workersPerQueue * slots;
const fullDurationMs = 60_000;
const warmUpRate = 300;
/** Lets the last completions of one load end before the next is counted. */
const restMs = 500;

/** Numbers from 0 to 1, the same for every side and round. */
const seededRandom = (): (() => number) => {
  const generator = xoroshiro128plus(readTestSeed());
  // The first numbers of a small seed are close to each other.
  generator.jump();
  return () => uniformFloat64(generator);
};

/** Producers and a handler for all queues. Each task has a thread of its own. */
class Traffic {
  private readonly generator = new TaskGenerator();
  private readonly ledger = new Ledger({ isOrdered: true });
  private readonly unfinished = new Map<number, { readonly sentAtMs: number; readonly finish: () => void }>();
  private delaysMs: number[] = [];
  private sent = 0;

  constructor(private readonly side: QueuesSide) {}

  readonly handle = async (payload: unknown): Promise<void> => {
    const task = readTask(payload);
    const waiting = this.unfinished.get(task.number);
    this.ledger.begin(task);
    if (waiting !== undefined) this.delaysMs.push(performance.now() - waiting.sentAtMs);
    await pause(handlerMs);
    this.ledger.end(task, 'completed');
    this.unfinished.delete(task.number);
    waiting?.finish();
  };

  /** Returns each task's time from its enqueue call to its start. Throws if an enqueue fails, or if tasks stop coming. */
  async run(load: Load, durationMs: number): Promise<number[]> {
    this.delaysMs = [];
    let stallCheck: NodeJS.Timeout | undefined;
    const stalled = new Promise<never>((_, reject) => {
      let seen = 0;
      stallCheck = setInterval(() => {
        if (seen === this.delaysMs.length) reject(new Error(`${this.unfinished.size} tasks never ran.`));
        seen = this.delaysMs.length;
      }, stallTimeoutMs);
    });
    try {
      await Promise.race([
        stalled,
        load === 'peak' ? this.keepBusy(durationMs) : this.arrive(load, durationMs),
      ]);
    } finally {
      clearInterval(stallCheck);
    }
    return this.delaysMs;
  }

  violations(): string[] {
    return this.ledger.violations(this.sent);
  }

  /** A Poisson process: no arrival waits for an earlier task. */
  private async arrive(perSecond: number, durationMs: number): Promise<void> {
    const random = seededRandom();
    const startedAtMs = performance.now();
    const tasks: Promise<void>[] = [];
    for (let atMs = 0; atMs < durationMs; atMs -= (Math.log(1 - random()) * 1_000) / perSecond) {
      const aheadMs = startedAtMs + atMs - performance.now();
      if (aheadMs > 0) await pause(aheadMs);
      const task = this.runTask(random());
      // The failure is thrown below. Until then it must not count as unhandled.
      task.catch(() => {});
      tasks.push(task);
    }
    await Promise.all(tasks);
  }

  private async keepBusy(durationMs: number): Promise<void> {
    const random = seededRandom();
    const untilMs = performance.now() + durationMs;
    await Promise.all(
      Array.from({ length: unfinishedAtPeak }, async () => {
        while (performance.now() < untilMs) await this.runTask(random());
      }),
    );
  }

  private async runTask(drawn: number): Promise<void> {
    const task = this.generator.next(`thread-${++this.sent}`);
    const finished = new Promise<void>((finish) => {
      this.unfinished.set(task.number, { sentAtMs: performance.now(), finish });
    });
    await this.side.add(task, inTurn(queues, Math.floor(drawn * queues.length)));
    await finished;
  }
}

const measure = async (
  side: QueuesSide,
  endpoint: Endpoint,
  part: string,
  run: () => Promise<number[]>,
): Promise<Reading[]> => {
  const processes = { database: endpoint.serverId, service: side.serviceIds ?? [] };
  const writeProfiles = await startProfiles(side, endpoint, part);
  const traffic = await startDatabaseTraffic(endpoint.url);
  const [processorTime, processorShare] = [startProcessorTime(processes), startProcessorShare(processes)];
  const startedAtMs = performance.now();
  const delaysMs = await run();
  const count = delaysMs.length;
  const readings: Reading[] = [
    { metric: 'completed', unit: 'tasks/s', value: rateOf(count, performance.now() - startedAtMs) },
    { metric: 'time to the start, median', unit: 'ms', value: median(delaysMs) },
    { metric: 'time to the start, p99', unit: 'ms', value: quantile(delaysMs, 0.99) },
    ...processorShare().map((share) => ({ ...share, metric: share.metric.replace('CPU', 'load') })),
    ...processorTime(count),
    ...(await traffic(count)),
    ...serviceMemory(side),
  ];
  await writeProfiles(count);
  return readings.map((reading) => ({ ...reading, metric: `${part}: ${reading.metric}` }));
};

/** W32 and W33. */
export const steadyLoad = (replicas: number): Workload<QueuesSide> => ({
  title: `A steady load in ${queues.length} queues, ${countText(replicas, 'replica')}`,
  purpose: 'What a task costs, and how long it waits, when tasks arrive one by one and at the peak.',
  isAboutCosts: true,
  variants: loads,
  async run(side, size, endpoint, choice) {
    await side.prepare(queues, replicas);
    const durationMs = durationMsOf(fullDurationMs, size, choice);
    const traffic = new Traffic(side);
    const stops = queues.flatMap((queue) =>
      Array.from({ length: workersPerQueue }, () => side.startWorker(queue, slots, traffic.handle)),
    );
    const readings: Reading[] = [];
    await traffic.run(warmUpRate, durationMs);
    for (const load of chosenOf(loads, choice)) {
      await pause(restMs);
      const part = load === 'peak' ? 'at the peak' : `at ${load} per second`;
      readings.push(...(await measure(side, endpoint, part, () => traffic.run(load, durationMs))));
    }
    const errors = new Set<string>();
    await Promise.all(stops.map((stop) => stop().catch((error: unknown) => errors.add(String(error)))));
    return {
      readings: sized(secondsText(durationMs / 1_000), readings),
      violations: [...traffic.violations(), ...errors],
    };
  },
});
