import { setTimeout as pause } from 'node:timers/promises';
import type { LeasedTask, SpoolClient } from '@spool/client';
import { queue } from '../sides/spool-side.js';

const retentionMs = 120_000;
const configuration = {
  retention: { completedMs: retentionMs, deadMs: retentionMs },
  dedupWindowMs: retentionMs,
  backoff: { type: 'fixed', initialMs: 100 },
  limits: { maxLive: 100_000, perKey: { maxInProgress: 5, rate: { tasks: 100, perMs: 1_000 } } },
} as const;
const drainTimeoutMs = 60_000;

/** Error groups ignore numbers, so a new error needs a new word. */
const wordOf = (number: number): string =>
  [...String(number)].map((digit) => 'ghjkmnprst'.charAt(Number(digit))).join('');

const leaseOf = ({ id, leaseToken }: LeasedTask) => ({ id, leaseToken });
const failureOf = (task: LeasedTask) => ({
  ...leaseOf(task),
  error: { message: `The supplier ${wordOf(Number(task.id))} refused.` },
  retryable: task.type !== 'dying',
});
const fails = ({ type, attempt }: LeasedTask): boolean =>
  type === 'dying' || (type === 'failing' && attempt === 1);

const typeOf = (number: number): string => {
  if (number % 100 === 0) return 'dying';
  return number % 20 === 0 ? 'failing' : 'plain';
};

/** About 100 tasks per second, in which every name is used for only a moment. */
export class Traffic {
  enqueued = 0;
  ended = 0;
  /** From the start of a single enqueue until a worker has the task. */
  readonly latenciesMs: number[] = [];
  private turn = 0;
  private isProducing = true;

  constructor(
    private readonly clients: readonly [SpoolClient, SpoolClient],
    private readonly untilMs: number,
  ) {}

  async run(): Promise<void> {
    await this.client().queues.put(queue, configuration);
    await Promise.all([this.produce(), this.work('a'), this.work('b')]);
  }

  /** As behind a load balancer, one replica hands a task out and the other may complete the task. */
  private client(): SpoolClient {
    this.turn += 1;
    return this.clients[this.turn % 2 === 0 ? 0 : 1];
  }

  private async produce(): Promise<void> {
    await Promise.all([
      this.every(110, () =>
        this.client().tasks.enqueue(queue, {
          ...this.newTask(),
          threadId: `timed-${this.enqueued}`,
          type: 'timed',
          payload: performance.now(),
        }),
      ),
      this.every(1_000, () => this.client().tasks.enqueueBatch(queue, this.newTasks(70))),
      this.every(1_000, () => {
        this.enqueued += 1;
        return this.client().tasks.enqueueJoin(queue, this.newTasks(20), {
          task: { payload: null },
          waitForDead: false,
        });
      }),
      this.every(5_000, () => this.useShortLivedQueue()),
    ]);
    this.isProducing = false;
  }

  private async every(intervalMs: number, call: () => Promise<unknown>): Promise<void> {
    for (let dueMs = performance.now(); dueMs < this.untilMs; dueMs += intervalMs) {
      await pause(Math.max(0, dueMs - performance.now()));
      await call();
    }
  }

  private newTask() {
    const number = (this.enqueued += 1);
    return {
      type: typeOf(number),
      payload: { order: number },
      threadId: `thread-${Math.floor(number / 3)}`,
      limitKey: `tenant-${Math.floor(number / 10)}`,
      dedupKey: `order-${number}`,
      tags: [`customer:${number}`],
      ttlMs: retentionMs,
    };
  }

  private newTasks(count: number) {
    return Array.from({ length: count }, () => this.newTask());
  }

  private async work(name: string): Promise<void> {
    while (
      (this.isProducing || this.ended < this.enqueued) &&
      performance.now() < this.untilMs + drainTimeoutMs
    ) {
      const workerId = `${name}-${Math.floor(performance.now() / 1_000)}`;
      const { tasks } = await this.client().tasks.dequeue(queue, { workerId, max: 50, waitMs: 1_000 });
      for (const { type, payload } of tasks)
        if (type === 'timed') this.latenciesMs.push(performance.now() - Number(payload));
      if (tasks.length > 0) await this.settle(queue, tasks);
      this.ended += tasks.filter((task) => task.type === 'dying' || !fails(task)).length;
    }
  }

  private async settle(name: string, tasks: readonly LeasedTask[]): Promise<void> {
    await this.client().tasks.exchange(name, {
      complete: tasks.filter((task) => !fails(task)).map(leaseOf),
      fail: tasks.filter(fails).map(failureOf),
    });
  }

  private async useShortLivedQueue(): Promise<void> {
    const name = `short-lived-${this.turn}`;
    const types = ['plain', 'dying'];
    await this.client().queues.put(name, configuration);
    await this.client().tasks.enqueueBatch(
      name,
      types.map((type) => ({ type, payload: null, limitKey: name })),
    );
    for (const type of types) {
      const { tasks } = await this.client().tasks.dequeue(name, {
        workerId: name,
        types: [type],
        waitMs: 5_000,
      });
      await this.settle(name, tasks);
      await pause(1_500);
      if (type === 'dying') await this.client().tasks.deleteBatch(tasks.map(({ id }) => id));
    }
    await Promise.all([this.client().problems.list(), this.client().queues.get(name)]);
    await this.client().queues.delete(name);
  }
}
