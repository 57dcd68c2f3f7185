import { Ledger } from '../ledger.js';
import type { SizedReading } from '../readings.js';
import type { Consumer, Endpoint, Load, OpenSide, Side } from '../sides/side.js';
import type { BenchTask, Outcome, TaskGenerator } from '../task.js';
import type { Choice } from '../variants.js';

/** The result of one run of a workload on one side. */
export interface WorkloadRun {
  readonly readings: readonly SizedReading[];
  /** The violations that the ledger counted, as texts; the readings of a run that has any do not count. */
  readonly violations: readonly string[];
}

/**
 * Work for a side, measured and checked; `size` is a factor on the numbers of tasks and on durations, `endpoint` the
 * side's database.
 */
export interface Workload<Needed extends OpenSide = Side> {
  /** What the workload asks, without a size, which each reading states. */
  readonly question: string;
  /** Matches the few metrics that `--save` writes to bench/results.md. Without it, the workload has no saved section. */
  readonly answer?: RegExp;
  /** What `--variant` can name. */
  readonly variants?: readonly (string | number)[];
  run(side: Needed, size: number, endpoint: Endpoint, choice: Choice): Promise<WorkloadRun>;
}

/** Several runs as one, with the name of each in its metrics. */
export const sideBySide = (runs: Readonly<Record<string, WorkloadRun>>): WorkloadRun => ({
  readings: Object.entries(runs).flatMap(([name, { readings }]) =>
    readings.map((reading) => ({ ...reading, metric: `${reading.metric}, ${name}` })),
  ),
  violations: Object.values(runs).flatMap(({ violations }) => violations),
});

/** The loads of the producers and of the workers. */
export interface Loads {
  readonly enqueue: Load;
  readonly dequeue: Load;
}

/** 1,000 concurrent tasks in total: with 1,000 threads no more can run. */
export const batches: Loads = {
  enqueue: { batchSize: 500, inFlight: 4 },
  dequeue: { batchSize: 250, inFlight: 4 },
};

/** Only one task of a thread can be claimed at a time. */
export const oneByOne: Loads = {
  enqueue: { batchSize: 500, inFlight: 1 },
  dequeue: { batchSize: 1, inFlight: 1 },
};

/** A scaled number of tasks, at least `least` or the whole count. */
export const scaled = (count: number, size: number, least = 100): number =>
  Math.max(Math.min(least, count), Math.round(count * size));

/** Tasks per second. */
export const rateOf = (count: number, elapsedMs: number): number => (count * 1_000) / elapsedMs;

/** The options of a drain. */
export interface DrainOptions {
  readonly side: Side;
  readonly ledger: Ledger;
  readonly load: Load;
  /** The number of tasks that must be completed. */
  readonly target: number;
  /** Whether a task counts towards the target; default: all do. */
  readonly counts?: (task: BenchTask) => boolean;
}

/** A drain without progress for this long ends; its missing tasks show in the ledger. */
export const stallTimeoutMs = 30_000;

/** Has a side work tasks off until the target is reached or `stop` is called. */
export class Drain {
  private readonly finished = new AbortController();
  private readonly startedAtMs = performance.now();
  private lastEndMs = this.startedAtMs;
  private ended = 0;

  constructor(private readonly options: DrainOptions) {}

  /** Stops claiming tasks. */
  stop(): void {
    this.finished.abort();
  }

  /** Resolves when the last outcome is reported, with the time from the start to the last end. */
  async run(): Promise<{ readonly ended: number; readonly elapsedMs: number }> {
    const stallCheck = setInterval(() => {
      if (performance.now() - this.lastEndMs > stallTimeoutMs) this.stop();
    }, 1_000);
    try {
      await this.options.side.drain(this.consumer());
    } finally {
      clearInterval(stallCheck);
    }
    return { ended: this.ended, elapsedMs: this.lastEndMs - this.startedAtMs };
  }

  private consumer(): Consumer {
    const { ledger, load } = this.options;
    return {
      load,
      finished: this.finished.signal,
      begin: (task) => ledger.begin(task),
      end: (task, outcome) => this.end(task, outcome),
    };
  }

  private end(task: BenchTask, outcome: Outcome): void {
    this.options.ledger.end(task, outcome);
    if (outcome === 'released') return;
    this.lastEndMs = performance.now();
    if (this.options.counts?.(task) === false) return;
    this.ended += 1;
    if (this.ended >= this.options.target) this.stop();
  }
}

/** Enqueues all tasks, then works them all off. */
export const fillAndDrain = async (side: Side, tasks: readonly BenchTask[], loads: Loads) => {
  const startedAtMs = performance.now();
  await side.enqueue(tasks, loads.enqueue);
  const filledMs = performance.now() - startedAtMs;
  const ledger = new Ledger({ isOrdered: side.keepsOrder });
  const drain = new Drain({ side, ledger, load: loads.dequeue, target: tasks.length });
  const { ended, elapsedMs } = await drain.run();
  return {
    enqueuedPerSecond: rateOf(tasks.length, filledMs),
    drainedPerSecond: rateOf(ended, elapsedMs),
    violations: ledger.violations(tasks.length),
  };
};

const warmUpTasks = 200;

/** Runs a few tasks before the measurement, so that connections are open and code is compiled. */
export const warmUp = async (
  side: Side,
  generator: TaskGenerator,
  loads: Loads,
  threads = 20,
): Promise<void> => {
  await fillAndDrain(side, generator.spread(warmUpTasks, threads, 'warm-up'), loads);
};
