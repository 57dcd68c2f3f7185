import { setTimeout as pause } from 'node:timers/promises';
import { uniformFloat64 } from 'pure-rand/distribution/uniformFloat64';
import { xoroshiro128plus } from 'pure-rand/generator/xoroshiro128plus';
import { readTestSeed } from '@spool/test-bed/machine.js';
import { Ledger } from '../ledger.js';
import { median, quantile, type Reading } from '../readings.js';
import { inTurn } from '../sides/in-turn.js';
import type { QueuesSide } from '../sides/side.js';
import { padded, readTask, TaskGenerator } from '../task.js';
import { queueNames } from './queue-names.js';
import { rateOf, stallTimeoutMs } from './workload.js';

export const queues = queueNames(20);
const slots = 8;

interface Shape {
  readonly workersPerQueue: number;
  readonly handlerMs: number;
  readonly payloadBytes?: number;
}

/** Tasks per second, or as many as the side can take. */
type Load = number | 'peak';

export const loadText = (load: Load): string => (load === 'peak' ? 'at the peak' : `at ${load} per second`);

export const delayReadings = (delaysMs: readonly number[], elapsedMs: number): Reading[] => [
  { metric: 'completed', unit: 'tasks/s', value: rateOf(delaysMs.length, elapsedMs) },
  { metric: 'time to the start, median', unit: 'ms', value: median(delaysMs) },
  { metric: 'time to the start, p99', unit: 'ms', value: quantile(delaysMs, 0.99) },
];

/** Numbers from 0 to 1, the same for every side and round. */
const seededRandom = (): (() => number) => {
  const generator = xoroshiro128plus(readTestSeed());
  // The first numbers of a small seed are close to each other.
  generator.jump();
  return () => uniformFloat64(generator);
};

/** Producers and a handler for all queues. Each task has a thread of its own. */
export class Traffic {
  sent = 0;
  private readonly generator = new TaskGenerator();
  private readonly ledger = new Ledger({ isOrdered: true });
  private readonly unfinished = new Map<number, { readonly sentAtMs: number; readonly finish: () => void }>();
  private delaysMs: number[] = [];

  constructor(
    private readonly side: QueuesSide,
    private readonly shape: Shape = { workersPerQueue: 2, handlerMs: 20 },
  ) {}

  private readonly handle = async (payload: unknown): Promise<void> => {
    const task = readTask(payload);
    const waiting = this.unfinished.get(task.number);
    this.ledger.begin(task);
    if (waiting !== undefined) this.delaysMs.push(performance.now() - waiting.sentAtMs);
    await pause(this.shape.handlerMs);
    this.ledger.end(task, 'completed');
    this.unfinished.delete(task.number);
    waiting?.finish();
  };

  /** Returns the function that stops the workers, and resolves with their errors. */
  startWorkers(): () => Promise<string[]> {
    const stops = Array.from({ length: this.shape.workersPerQueue }, () =>
      this.side.startWorkers(queues, slots, this.handle),
    );
    return async () => {
      const errors = new Set<string>();
      await Promise.all(stops.map((stop) => stop().catch((error: unknown) => errors.add(String(error)))));
      return [...errors];
    };
  }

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
    // Twice the slots, so that a worker with a free slot finds a task.
    const unfinishedAtPeak = 2 * queues.length * this.shape.workersPerQueue * slots;
    const untilMs = performance.now() + durationMs;
    await Promise.all(
      Array.from({ length: unfinishedAtPeak }, async () => {
        while (performance.now() < untilMs) await this.runTask(random());
      }),
    );
  }

  private async runTask(drawn: number): Promise<void> {
    const { payloadBytes } = this.shape;
    const small = this.generator.next(`${queues[0]}-${++this.sent}`);
    const task = payloadBytes === undefined ? small : padded(small, payloadBytes);
    const finished = new Promise<void>((finish) => {
      this.unfinished.set(task.number, { sentAtMs: performance.now(), finish });
    });
    await this.side.add(task, inTurn(queues, Math.floor(drawn * queues.length)));
    await finished;
  }
}
