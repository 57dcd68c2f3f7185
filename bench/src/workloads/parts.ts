import { startProfiles } from '../profiles.js';
import { type Reading, sized, tasksText } from '../readings.js';
import { callOneByOne, type Endpoint, type OpenSide } from '../sides/side.js';
import { startDatabaseTraffic, startProcessorTime } from '../task-costs.js';
import type { BenchTask } from '../task.js';
import { rateOf } from './workload.js';

/** Measures the parts of a run one after the other, each with its own costs. */
export class Parts {
  constructor(
    private readonly side: OpenSide,
    private readonly endpoint: Endpoint,
  ) {}

  /** `work` resolves with its rate. */
  async measure(metric: string, count: number, work: () => Promise<number>) {
    const writeProfiles = await startProfiles(this.side, this.endpoint, metric);
    const traffic = await startDatabaseTraffic(this.endpoint.url);
    const service = this.side.serviceIds ?? [];
    const processorTime = startProcessorTime({ database: this.endpoint.serverId, service });
    const rate: Reading = { metric, unit: 'tasks/s', value: await work() };
    const costs = [...processorTime(count), ...(await traffic(count))];
    await writeProfiles(count);
    const named = costs.map((cost) => ({ ...cost, metric: `${metric}: ${cost.metric}` }));
    return { rate, readings: sized(tasksText(count), [rate, ...named]) };
  }

  enqueue(
    metric: string,
    tasks: readonly BenchTask[],
    callerCount: number,
    call: (task: BenchTask) => Promise<void>,
  ) {
    return this.measure(metric, tasks.length, async () => {
      const startedAtMs = performance.now();
      await callOneByOne(tasks, callerCount, call);
      return rateOf(tasks.length, performance.now() - startedAtMs);
    });
  }
}
