import { Agent } from 'node:http';
import { setTimeout as pause } from 'node:timers/promises';
import { Ledger } from '../ledger.js';
import { quantile, type Reading } from '../readings.js';
import { inTurn } from '../sides/in-turn.js';
import { RestCaller } from '../sides/rest-caller.js';
import type { SpoolSide } from '../sides/spool-side.js';
import { readTask, TaskGenerator } from '../task.js';
import { queueNames } from '../workloads/queue-names.js';
import { rateOf } from '../workloads/workload.js';
import type { Findings } from './day-workload.js';

export const loadedQueues = queueNames(20);
/** 100 tasks per second in all. */
const everyMs = 200;
const dequeueWaitMs = 20_000;
/** Closes an idle connection long before Spool does, so that no request meets a connection that is closing. */
const idleMs = 10_000;

/** Enqueues, dequeues and completes tasks with plain requests, so that no retry hides a failure. Times every call. */
export class TimedLoad {
  private readonly generator = new TaskGenerator();
  private readonly ledger = new Ledger({ isOrdered: true });
  private readonly callsMs: number[] = [];
  private readonly failures: string[] = [];
  private readonly phases: Reading[] = [];
  private sent = 0;
  private elapsedMs = 0;

  /** Loads the replicas of the sides in turn while the work lasts. */
  async during<Result>(
    phase: string,
    sides: readonly SpoolSide[],
    work: () => Promise<Result>,
  ): Promise<Result> {
    const callers = sides.flatMap(({ replicas }) =>
      replicas.map((replica) => new RestCaller(replica, new Agent({ keepAlive: true, timeout: idleMs }))),
    );
    const ended = new AbortController();
    const startedAtMs = performance.now();
    const earlierCalls = this.callsMs.length;
    const loops = loadedQueues.map(async (queue, index) => {
      await pause((index * everyMs) / loadedQueues.length);
      while (!ended.signal.aborted)
        await Promise.all([
          pause(everyMs),
          this.runTask(callers, queue).catch((error: unknown) => this.failures.push(String(error))),
        ]);
    });
    try {
      return await work();
    } finally {
      ended.abort();
      await Promise.all(loops);
      this.elapsedMs += performance.now() - startedAtMs;
      const value = quantile([0, ...this.callsMs.slice(earlierCalls)], 1);
      this.phases.push({ metric: `slowest call ${phase}`, unit: 'ms', value });
      for (const caller of callers) caller.close();
    }
  }

  findings(slowestAllowedMs: number): Findings {
    const { callsMs, failures } = this;
    const slowestMs = quantile(callsMs, 1);
    return {
      readings: [
        { metric: 'load', unit: 'tasks/s', value: rateOf(this.sent, this.elapsedMs) },
        { metric: 'calls', unit: 'calls', value: callsMs.length },
        { metric: 'failed calls', unit: 'calls', value: failures.length },
        { metric: 'time of a call, p99', unit: 'ms', value: quantile(callsMs, 0.99) },
        { metric: 'slowest call', unit: 'ms', value: slowestMs },
        ...this.phases,
      ],
      violations: [
        ...(failures.length > 0 ? [`${failures.length} calls failed, first: ${failures[0]}`] : []),
        ...(slowestMs > slowestAllowedMs ? [`A call took ${Math.round(slowestMs)} ms.`] : []),
        ...this.ledger.violations(this.sent),
      ],
    };
  }

  private async runTask(callers: readonly RestCaller[], queue: string): Promise<void> {
    const task = this.generator.next(`thread-${++this.sent}`);
    const callerOf = (step: number): RestCaller => inTurn(callers, task.number + step);
    await this.timed(callerOf(0).addRepeatably(task, queue));
    const leased = await this.timed(callerOf(1).exchange(queue, { workerId: queue, waitMs: dequeueWaitMs }));
    if (leased === undefined) throw new Error(`A dequeue of ${queue} got no task.`);
    this.ledger.begin(readTask(leased.payload));
    this.ledger.end(readTask(leased.payload), 'completed');
    await this.timed(callerOf(2).complete(leased));
  }

  private timed<Result>(call: Promise<Result>): Promise<Result> {
    const startedAtMs = performance.now();
    return call.finally(() => this.callsMs.push(performance.now() - startedAtMs));
  }
}
