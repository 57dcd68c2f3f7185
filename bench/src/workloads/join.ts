import type { Worker, WorkerTask } from '@spool/client';
import { ratioReading, type Reading, sized, tasksText } from '../readings.js';
import { untilAborted } from '../sides/side.js';
import { queue, type SpoolSide } from '../sides/spool-side.js';
import { batches, rateOf, scaled, type Workload } from './workload.js';

const pageSize = 500;
const sampleEveryMs = 100;
const stallTimeoutMs = 30_000;

/** One run of a number of items. A page follows up with its items and the next page. */
class PagedRun {
  readonly violations: string[] = [];
  peakMb = 0;
  private readonly finished = new AbortController();
  private readonly runs: Uint8Array;
  private ended = 0;
  private lastEndMs = 0;

  constructor(
    private readonly side: SpoolSide,
    private readonly items: number,
    private readonly hasJoin: boolean,
  ) {
    this.runs = new Uint8Array(items);
  }

  /** Resolves with the rate up to the last item, and the time from there to the final task. */
  async measure(): Promise<{ rate: number; closingMs: number }> {
    const { client, api } = this.side;
    const first = [{ type: 'page', payload: 0 }];
    if (this.hasJoin)
      await client.tasks.enqueueJoin(queue, first, { task: { type: 'final', payload: null } });
    else await client.tasks.enqueueBatch(queue, first);
    const startedAtMs = performance.now();
    this.lastEndMs = startedAtMs;
    const sample = (): void => {
      this.peakMb = Math.max(this.peakMb, api.memoryMb() ?? 0);
      if (performance.now() - this.lastEndMs > stallTimeoutMs) this.stall();
    };
    const sampling = setInterval(sample, sampleEveryMs);
    const workers = Array.from({ length: batches.dequeue.inFlight }, () => this.startWorker());
    await untilAborted(this.finished.signal);
    const closingMs = performance.now() - this.lastEndMs;
    clearInterval(sampling);
    sample();
    await Promise.all(workers.map((worker) => worker.stop()));
    const wrong = this.runs.filter((times) => times !== 1).length;
    if (wrong > 0) this.violations.push(`${wrong} items did not run exactly once`);
    return { rate: rateOf(this.ended, this.lastEndMs - startedAtMs), closingMs };
  }

  private stall(): void {
    if (!this.finished.signal.aborted) this.violations.push(`the run stalled after ${this.ended} items`);
    this.finished.abort();
  }

  private startWorker(): Worker {
    const handlers = {
      page: (task: WorkerTask) => this.loadPage(task),
      item: (task: WorkerTask) => this.runItem(task),
      final: (task: WorkerTask) => this.checkEnd(task),
    };
    const worker = new this.side.library.Worker({
      client: this.side.client,
      queue,
      handlers,
      concurrency: batches.dequeue.batchSize,
    });
    worker.on('error', ({ error }) => this.violations.push(`a worker had an error: ${String(error)}`));
    void worker.start();
    return worker;
  }

  private loadPage(task: WorkerTask): void {
    const from = Number(task.payload);
    const until = Math.min(this.items, from + pageSize);
    // The next page goes first, so that the workers do not run dry.
    if (until < this.items) task.followUp({ type: 'page', payload: until });
    for (let item = from; item < until; item += 1) task.followUp({ type: 'item', payload: item });
  }

  private runItem({ payload }: WorkerTask): void {
    this.runs[Number(payload)] = (this.runs[Number(payload)] ?? 0) + 1;
    this.ended += 1;
    this.lastEndMs = performance.now();
    if (this.ended === this.items && !this.hasJoin) this.finished.abort();
  }

  private checkEnd({ join }: WorkerTask): void {
    const tasks = this.items + Math.ceil(this.items / pageSize);
    if (join?.counts.completed !== tasks || this.ended !== this.items)
      this.violations.push(`the join ended after ${this.ended} items, with ${JSON.stringify(join?.counts)}`);
    this.finished.abort();
  }
}

export const largeJoin: Workload<SpoolSide> = {
  title: 'A join that grows by follow-ups',
  purpose: 'What a join costs its tasks in rate, and the service in memory.',
  async run(side, size) {
    const items = scaled(100_000, size, 2 * pageSize);
    const [warm, plain, joined] = [
      new PagedRun(side, Math.ceil(items / 5), true),
      new PagedRun(side, items, false),
      new PagedRun(side, items, true),
    ];
    await warm.measure();
    const without: Reading = {
      metric: 'drained without a join',
      unit: 'tasks/s',
      value: (await plain.measure()).rate,
    };
    const { rate, closingMs } = await joined.measure();
    const within: Reading = { metric: 'drained in a join', unit: 'tasks/s', value: rate };
    return {
      readings: sized(tasksText(items), [
        without,
        within,
        ratioReading('in a join ÷ without', within, without),
        { metric: 'from the last completion until the final task runs', unit: 'ms', value: closingMs },
        { metric: 'peak memory of the service without a join', unit: 'MB', value: plain.peakMb },
        { metric: 'peak memory of the service with a join', unit: 'MB', value: joined.peakMb },
      ]),
      violations: [warm, plain, joined].flatMap(({ violations }) => violations),
    };
  },
};
