import { deadTask, pageOf, task as taskSchema, type TaskSummary } from '@spool/contracts';
import { z } from 'zod';
import { checkExpiry, checkStrictThread, type ExpiryRecord, type Start } from '../checker/expiry-checks.js';
import type { Finding } from '../history.js';
import { patientQueue, StepTraffic } from './step-traffic.js';
import { type Handout, leaseMs } from './step-workers.js';

const enqueued = z.object({ tasks: z.array(taskSchema.pick({ id: true, scheduledAt: true })) });

const strict = { ...patientQueue, retryOrder: 'block', onDeath: 'hold' };
const queueTtlMs = 150;
const threadsPerQueue = 4;
const membersPerBatch = 6;
const freePerBatch = 8;
const lastOfBatch = 'last';

interface SentTask {
  readonly id: string;
  readonly expiresAtMs: number | null;
}

/** Tasks that expire at about the time of their dequeue: without threads, and in strict threads that die or cancel. */
export class ExpiryTraffic extends StepTraffic {
  protected readonly queues = {
    codes: { ...patientQueue, ttlMs: queueTtlMs },
    'strict-die': strict,
    'strict-cancel': { ...strict, onExpiry: 'cancel' },
  };
  protected readonly workerQueues = Object.keys(this.queues);
  private readonly free: SentTask[] = [];
  private readonly threads = ['strict-die', 'strict-cancel'].flatMap((queue) =>
    Array.from({ length: threadsPerQueue }, (_, number) => ({
      queue,
      threadId: `${queue}-${number}`,
      members: [] as SentTask[],
      /** True until a worker has received the last member of its last batch. */
      isBusy: false,
    })),
  );
  private readonly diedAt = new Map<string, string>();
  private batches = 0;

  get summary(): string {
    const sent = [...this.free, ...this.threads.flatMap(({ members }) => members)];
    const expiring = sent.filter(({ expiresAtMs }) => expiresAtMs !== null).length;
    const inState = (...states: string[]): number =>
      this.tasks.filter(({ state }) => states.includes(state)).length;
    return `Of ${expiring} tasks with an expiry, ${inState('DEAD', 'RESTARTED')} died and ${inState('CANCELLED')} were cancelled.`;
  }

  protected async produce(): Promise<void> {
    const { random } = this;
    const free = Array.from({ length: freePerBatch }, () => ({
      payload: null,
      ...(random.happens(30) && { delayMs: random.between(1, 200) }),
      ...(random.happens(80) && { ttlMs: random.between(1, random.happens(50) ? 60 : 600) }),
    }));
    const idle = random.pick(this.threads.filter(({ isBusy }) => !isBusy));
    await Promise.all([
      this.enqueue('codes', free, this.free),
      idle !== undefined && this.enqueueMembers(idle),
    ]);
  }

  protected handle({ payload, threadId }: Handout['task']): object[] {
    const thread = this.threads.find((one) => one.threadId === threadId);
    if (thread !== undefined && payload === lastOfBatch) thread.isBusy = false;
    return [];
  }

  /** A restart of the task that holds a strict thread is its retry (R23). */
  protected override async operate(): Promise<void> {
    const { items } = pageOf(deadTask).parse(await this.rest.get('/v1/dead-tasks?queue=strict-die'));
    for (const { id, diedAt } of items) this.diedAt.set(id, diedAt);
    const ids = items.map(({ id }) => id);
    if (ids.length > 0) await this.rest.insist('/v1/dead-tasks/restart', { ids });
  }

  protected hasSeenAll(): boolean {
    return this.threads.every(({ isBusy }) => !isBusy);
  }

  protected async findViolations(): Promise<Finding[]> {
    for (const { id, diedAt } of await this.reader.deadTasks('codes')) this.diedAt.set(id, diedAt);
    const tasks = new Map(this.tasks.map((task) => [task.id, task]));
    const starts = new Map<string, Start[]>();
    for (const { task, isReserved } of this.workers.handouts) {
      const start = {
        atMs: Date.parse(task.leaseExpiresAt) - leaseMs,
        token: Number(task.leaseToken),
        isReserved,
      };
      starts.set(task.id, [...(starts.get(task.id) ?? []), start]);
    }
    const recordOf = ({ id, expiresAtMs }: SentTask): ExpiryRecord => {
      const { state, finishedAt, restartedAs = id } = tasks.get(id) ?? {};
      const leftAt = state === 'CANCELLED' ? finishedAt : this.diedAt.get(id);
      return {
        id,
        expiresAtMs,
        starts: starts.get(id) ?? [],
        leftAtMs: leftAt === undefined ? null : Date.parse(leftAt),
        laterStarts: restartedAs === id ? [] : (starts.get(restartedAs) ?? []),
        hasCompleted: tasks.get(restartedAs)?.state === 'COMPLETED',
      };
    };
    const sent = [...this.free, ...this.threads.flatMap(({ members }) => members)];
    return [
      ...this.threads.flatMap(({ queue, members }) =>
        checkStrictThread(members.map(recordOf), queue === 'strict-cancel'),
      ),
      ...sent.map(recordOf).flatMap(checkExpiry),
      ...this.tasks.flatMap(checkEnd),
    ];
  }

  /** The last member has no expiry, so that a worker receives it. The long times meet reservations and lapses. */
  private async enqueueMembers(thread: ExpiryTraffic['threads'][number]): Promise<void> {
    const { random } = this;
    const { queue, threadId, members } = thread;
    const tasks = Array.from({ length: membersPerBatch - 1 }, () => ({
      threadId,
      payload: null,
      ...(random.happens(50) && { ttlMs: random.between(1, random.happens(50) ? 60 : 1_500) }),
    }));
    thread.isBusy = true;
    await this.enqueue(queue, [...tasks, { threadId, payload: lastOfBatch }], members);
  }

  private async enqueue(
    queue: string,
    tasks: readonly { readonly payload: unknown; readonly threadId?: string; readonly ttlMs?: number }[],
    sent: SentTask[],
  ): Promise<void> {
    this.batches += 1;
    const options = { idempotencyKey: `expiring-${this.batches}` };
    const response = enqueued.parse(
      await this.rest.insist(`/v1/queues/${queue}/tasks/batch`, { tasks }, options),
    );
    for (const [index, { id, scheduledAt }] of response.tasks.entries()) {
      const ttlMs = tasks[index]?.ttlMs ?? (queue === 'codes' ? queueTtlMs : null);
      sent.push({ id, expiresAtMs: ttlMs === null ? null : Date.parse(scheduledAt) + ttlMs });
    }
  }
}

/** E3, E5: no handler of this traffic lets a task die, and nobody cancels one. */
const checkEnd = ({ id, queue, state, error, restartedFrom, expiresAt }: TaskSummary): Finding[] => {
  if (restartedFrom !== undefined && expiresAt !== undefined)
    return [{ rule: 'E5', text: `the restarted task ${id} has an expiry` }];
  const cancels = queue === 'strict-cancel';
  const isWrong = state === 'DEAD' ? cancels || error?.type !== 'EXPIRED' : state === 'CANCELLED' && !cancels;
  return isWrong
    ? [{ rule: 'E3', text: `task ${id} of ${queue} is ${state}, with the error ${error?.type}` }]
    : [];
};
