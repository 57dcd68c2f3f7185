import { setTimeout as pause } from 'node:timers/promises';
import { injectAll } from '../faults/fault-stages.js';
import { cutEitherSide } from '../faults/faults.js';
import type { Finding } from '../history.js';
import type { Installation } from '../installation.js';
import { Random } from '../random.js';
import { type CallOptions, RestCaller } from '../rest-caller.js';
import { goesOn, type Stage } from '../stage.js';
import { ApiReader } from './clients.js';

const startOfWaitMs = 30;

export interface Task {
  readonly id: string;
  readonly payload: string;
  readonly leaseToken?: string;
  readonly scheduledAt?: string;
}

interface Response {
  readonly tasks: readonly Task[];
  readonly complete?: readonly { readonly status: string }[];
}

/** A call had no response, or a wrong one, so the state of its queue is unknown. */
class QueueLost extends Error {}

const textOf = (tasks: readonly Task[]): string =>
  tasks.map(({ id, payload }) => `${payload} ${id}`).join(', ') || 'nothing';

/**
 * Nearly empty queues, in which enqueues and exchanges claim their own tasks before they write them. Each queue has one
 * caller, so exactly one response is right. That also decides the order between threads, which the checker leaves open.
 */
export class QuietTraffic {
  readonly findings: Finding[] = [];
  readonly rest: RestCaller;
  protected readonly queuesAtOnce: number = 4;
  private queueCount = 0;

  constructor(
    protected readonly installation: Installation,
    protected readonly random: Random,
  ) {
    this.rest = new RestCaller(installation, random.fork());
  }

  async runWhile(condition: () => boolean): Promise<Finding[]> {
    const isOpen = (): boolean => condition() && this.findings.length === 0;
    const run = async (): Promise<void> => {
      while (isOpen()) {
        try {
          await this.runQueue(`quiet-${(this.queueCount += 1)}`, isOpen);
        } catch (error) {
          if (!(error instanceof QueueLost)) throw error;
        }
      }
    };
    await Promise.all(Array.from({ length: this.queuesAtOnce }, run));
    return [...this.findings, ...this.rest.internalErrors];
  }

  protected async runQueue(queue: string, isOpen: () => boolean): Promise<void> {
    await new ApiReader(this.installation).putQueue(queue, { keepaliveTimeoutMs: 600_000 });
    while (isOpen()) await this.runThread(queue);
  }

  /** A worker waits for a thread of three tasks. Before any of them, an urgent task or a pause may get in the way. */
  private async runThread(queue: string): Promise<void> {
    const waiting = this.post(queue, 'dequeue', { workerId: queue, max: 1, waitMs: 5_000 });
    waiting.catch(() => undefined);
    await pause(startOfWaitMs);
    const left = await this.mayEnqueueUrgent(queue);
    const tasks = ['first', 'second', 'third'].map((payload) => ({ threadId: queue, payload }));
    left.push(...(await this.post(queue, 'tasks/batch', { tasks })).tasks);
    let held = this.expect('R20', await waiting, left.splice(0, 1));
    while (held.length > 0) {
      left.unshift(...(await this.mayEnqueueUrgent(queue)));
      if (this.random.between(1, 6) === 1) {
        await this.post(queue, 'pause', {});
        held = this.expect('R14', await this.exchange(queue, held), []);
        await this.post(queue, 'resume', {});
      }
      held = this.expect('R20', await this.exchange(queue, held), left.splice(0, 1));
    }
  }

  private async mayEnqueueUrgent(queue: string): Promise<Task[]> {
    if (this.random.between(1, 8) > 1) return [];
    return [
      ...(await this.post(queue, 'tasks/batch', { tasks: [{ priority: 0, payload: 'urgent' }] })).tasks,
    ];
  }

  protected async exchange(
    queue: string,
    held: readonly Task[],
    wanted: object = { max: 1 },
    options: CallOptions = {},
  ): Promise<Response> {
    const complete = held.map(({ id, leaseToken }) => ({ id, leaseToken }));
    const response = await this.post(
      queue,
      'exchange',
      { complete, dequeue: { workerId: queue, ...wanted } },
      options,
    );
    if (response.complete?.some(({ status }) => status !== 'ok') === true)
      this.fail('R12', `the token of ${textOf(held)} was refused`);
    return response;
  }

  protected expect(rule: string, { tasks }: Response, expected: readonly Task[]): readonly Task[] {
    if (textOf(tasks) !== textOf(expected))
      this.fail(rule, `a worker got ${textOf(tasks)} in place of ${textOf(expected)}`);
    return tasks;
  }

  protected fail(rule: string, text: string): never {
    this.findings.push({ rule, text });
    throw new QueueLost();
  }

  protected async post(queue: string, path: string, body: object, options?: CallOptions): Promise<Response> {
    const response = await this.rest.post(`/v1/queues/${queue}/${path}`, body, options);
    if (response === undefined) throw new QueueLost();
    return response as Response;
  }
}

/** Runs a quiet traffic on two replicas, by default while COMMITs are cut. */
export const quietStage = (
  Traffic: typeof QuietTraffic,
  stage: Omit<Stage, 'run'>,
  faults = [cutEitherSide],
): Stage => ({
  ...stage,
  async run(context) {
    const installation = await context.open({ withProxies: true, replicas: 2 });
    const random = new Random(context.seed);
    const traffic = new Traffic(installation, random.fork());
    context.keep('calls', traffic.rest.calls);
    const [findings] = await Promise.all([
      traffic.runWhile(() => goesOn(stage, context, traffic.rest.calls.length)),
      injectAll(faults, { installation, random }, context.deadlineMs),
    ]);
    return { counts: traffic.rest.counts, findings };
  },
});

export const quietQueuesStage = quietStage(QuietTraffic, {
  name: 'quiet-queues',
  description: 'Workers wait in nearly empty queues, beside urgent tasks and pauses, while COMMITs are cut.',
  weight: 0.5,
  minOperations: 200,
});
