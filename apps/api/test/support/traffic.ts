import { setTimeout as pause } from 'node:timers/promises';
import { SpoolClient, Worker, type WorkerTask } from '@spool/client';
import type { LeasedTask } from '@spool/contracts';
import { type Choices, choicesOf } from '@spool/test-bed/support/choices.js';
import { SingleFileLedger } from '@spool/test-bed/support/consistency.js';
import { until } from '@spool/test-bed/support/eventually.js';
import type { TaskCalls } from '@spool/test-bed/support/task-calls.js';

const batchSize = 20;
const crowdThreads = 40;
const largestBacklog = 500;
const tasksAtOnce = 10;
/** One of this number of calls claims tasks for the shortest time and abandons them. */
const abandonOneOf = 25;
const shortestTimeoutMs = 1_000;

interface Result {
  readonly id: string;
  readonly status: string;
  readonly code?: string;
}

/** A random task: half have no thread, and some displace the head of their thread. */
const anyTask = (choices: Choices) => ({
  ...(choices.below(2) === 0 ? {} : { threadId: `crowd-${choices.below(crowdThreads)}` }),
  ...(choices.below(10) === 0
    ? { scheduledAt: new Date(Date.now() - choices.below(60_000)).toISOString() }
    : {}),
});

/** Many concurrent callers of one queue, with a record of their responses. */
export class MixedTraffic {
  /** Every task that was accepted. */
  readonly accepted = new Set<string>();
  /** The number of successful completions of each task. */
  readonly completions = new Map<string, number>();
  /** Descriptions of wrong results. */
  readonly faults: string[] = [];
  private readonly holders = new Map<string, string>();
  private readonly choices = choicesOf();
  private isEnqueuing = true;

  constructor(private readonly queue: string) {}

  /** Enqueues batches until {@link stopEnqueuing}, while the backlog is small. */
  async enqueueOn(calls: TaskCalls): Promise<void> {
    while (this.isEnqueuing) {
      if (this.accepted.size - this.completions.size > largestBacklog) await pause(5);
      else await this.noteFaults(() => this.enqueueBatch(calls));
    }
  }

  /** Ends the producers; the workers then complete every task. */
  stopEnqueuing(): void {
    this.isEnqueuing = false;
  }

  /** Works until every accepted task is complete, or a fault occurs. */
  async workOn(calls: TaskCalls, workerId: string): Promise<void> {
    while (this.isEnqueuing || (!this.isDone && this.faults.length === 0))
      await this.noteFaults(() => this.workOnce(calls, workerId));
  }

  private get isDone(): boolean {
    return this.completions.size === this.accepted.size;
  }

  private async enqueueBatch(calls: TaskCalls): Promise<void> {
    const tasks = await calls.enqueueBatch(
      this.queue,
      Array.from({ length: batchSize }, () => anyTask(this.choices)),
    );
    for (const { id } of tasks) this.accepted.add(id);
  }

  private async workOnce(calls: TaskCalls, workerId: string): Promise<void> {
    const isAbandoned = this.isEnqueuing && this.choices.below(abandonOneOf) === 0;
    const tasks = await calls.dequeue(this.queue, {
      max: tasksAtOnce,
      waitMs: 200,
      workerId,
      ...(isAbandoned ? { keepaliveTimeoutMs: shortestTimeoutMs } : {}),
    });
    for (const task of tasks) this.noteHolder(task);
    for (const { threadId } of tasks) if (threadId !== null) this.holders.delete(threadId);
    if (isAbandoned || tasks.length === 0) return;
    const [first, ...others] = tasks;
    const failed = first !== undefined && this.isEnqueuing && this.choices.below(2) === 0 ? [first] : [];
    const completed = failed.length === 0 ? tasks : others;
    if (completed.length > 0)
      for (const result of await calls.complete(completed)) this.noteCompletion(result);
    if (failed.length > 0)
      for (const result of await calls.fail(failed, { retryAfterMs: 0 })) this.noteRefusal(result);
  }

  private noteHolder({ id, threadId }: LeasedTask): void {
    if (threadId === null) return;
    const holder = this.holders.get(threadId);
    if (holder !== undefined) this.faults.push(`${id} was handed out while ${holder} of its thread ran.`);
    this.holders.set(threadId, id);
  }

  private noteCompletion(result: Result): void {
    this.noteRefusal(result);
    if (result.status === 'ok') this.completions.set(result.id, (this.completions.get(result.id) ?? 0) + 1);
  }

  private noteRefusal({ id, status, code }: Result): void {
    if (status !== 'ok') this.faults.push(`A worker that held ${id} was refused: ${code}.`);
  }

  private async noteFaults(work: () => Promise<void>): Promise<void> {
    try {
      await work();
    } catch (error) {
      this.faults.push(String(error));
    }
  }
}

/** A member of a thread in the response of a dequeue. */
export interface TakenMember {
  readonly id: string;
  readonly threadId: string;
  readonly leaseToken: string;
  /** By the database's clock, as all times here: the tests run on its machine. */
  readonly startedAtMs: number;
  readonly expiresAtMs: number;
}

interface Lease extends TakenMember {
  /** The time until which it certainly lasted: before its worker's call to end it and before its lapse. */
  untilMs: number;
}

/**
 * The leases of workers. A lease begins at the time of the database and ends at the earliest possible time: two leases
 * that overlap here have overlapped.
 */
export class LeaseLog {
  private readonly leases = new Map<string, Lease>();
  private readonly tokenOfTask = new Map<string, string>();
  /** The time of the request to delete a task, which can precede the report of its dequeue. */
  private readonly deletingAtMs = new Map<string, number>();

  get size(): number {
    return this.leases.size;
  }

  noteTaken(taken: TakenMember): void {
    if (this.leases.has(taken.leaseToken)) throw new Error(`Token ${taken.leaseToken} was repeated.`);
    const untilMs = Math.min(taken.expiresAtMs, this.deletingAtMs.get(taken.id) ?? taken.expiresAtMs);
    this.leases.set(taken.leaseToken, { ...taken, untilMs });
    this.tokenOfTask.set(taken.id, taken.leaseToken);
  }

  /** Call before a request that ends a lease is sent. */
  noteEnding(leaseToken: string): void {
    const lease = this.leases.get(leaseToken);
    if (lease !== undefined) lease.untilMs = Math.min(lease.untilMs, Date.now());
  }

  /** Call before the request to delete a task. */
  noteDeleting(id: string): void {
    this.deletingAtMs.set(id, this.deletingAtMs.get(id) ?? Date.now());
    const token = this.tokenOfTask.get(id);
    if (token !== undefined) this.noteEnding(token);
  }

  /** Every overlap of two leases of a thread. */
  violations(): string[] {
    const byThread = new Map<string, Lease[]>();
    for (const lease of this.leases.values()) {
      const leases = byThread.get(lease.threadId) ?? [];
      leases.push(lease);
      byThread.set(lease.threadId, leases);
    }
    return [...byThread.values()].flatMap((leases) => violationsOf(leases));
  }
}

const violationsOf = (leases: readonly Lease[]): string[] => {
  const byToken = leases.toSorted((left, right) =>
    BigInt(left.leaseToken) < BigInt(right.leaseToken) ? -1 : 1,
  );
  return byToken.flatMap((later, index) => {
    const earlier = byToken[index - 1];
    if (earlier === undefined || later.startedAtMs >= earlier.untilMs) return [];
    return [
      `Thread ${later.threadId}: task ${later.id} with token ${later.leaseToken} began at ${later.startedAtMs}, ` +
        `but task ${earlier.id} with token ${earlier.leaseToken} was held until ${earlier.untilMs}.`,
    ];
  });
};

const keepaliveTimeoutMs = 1_000;
const longestWorkMs = 10;
const mostLive = 100;

type Ending = 'complete' | 'fail' | 'release' | 'die' | 'abandon';
/** In turn, so that each occurs on a slow machine too. */
const endings: readonly Ending[] = ['complete', 'fail', 'complete', 'die', 'complete', 'release', 'complete'];
/** An abandoned task blocks its thread for a second. */
const abandonEvery = 40;

const enough: Readonly<Record<string, number>> = {
  dequeued: 200,
  completed: 80,
  failed: 20,
  released: 20,
  died: 20,
  restarted: 10,
  deleted: 20,
  abandoned: 5,
};
const longestRunMs = 90_000;

/** Clients of several replicas that change the members of a few threads concurrently. */
export class HotTraffic {
  readonly leases = new LeaseLog();
  readonly acceptedIds = new Set<string>();
  readonly deletedIds = new Set<string>();
  /** The number of calls of each kind. */
  readonly done: Record<string, number> = {};
  private readonly dead: string[] = [];
  private readonly recent: string[] = [];
  private readonly choices = choicesOf();
  private live = 0;
  private rounds = 0;

  constructor(
    private readonly replicas: readonly TaskCalls[],
    private readonly queue: string,
    private readonly threads: readonly string[],
  ) {}

  /** Runs clients until each kind of call has occurred often enough; throws the first error. */
  async run(clients: number): Promise<void> {
    const roles = [
      this.produce,
      this.work,
      this.work,
      this.work,
      this.work,
      this.work,
      this.work,
      this.operate,
    ];
    const deadline = performance.now() + longestRunMs;
    await Promise.all(
      Array.from({ length: clients }, async (_, index) => {
        const role = roles[index % roles.length] ?? this.work;
        while (!this.isEnough) {
          if (performance.now() > deadline) throw new Error(`Too slow: ${JSON.stringify(this.done)}.`);
          await role();
        }
      }),
    );
  }

  private get isEnough(): boolean {
    return Object.entries(enough).every(([what, times]) => (this.done[what] ?? 0) >= times);
  }

  /** Completes all remaining tasks. */
  async drain(): Promise<void> {
    const threadsLeft = () => Promise.all(this.threads.map((threadId) => this.anyReplica().thread(threadId)));
    for (;;) {
      const taken = await this.take({ max: 50, waitMs: 200 });
      if (taken.length === 0 && (await threadsLeft()).every((thread) => thread === null)) return;
      await this.end('completed', taken, () => this.anyReplica().complete(taken));
    }
  }

  private anyReplica(): TaskCalls {
    return this.choices.oneOf(this.replicas);
  }

  private count(what: string, times = 1): void {
    this.done[what] = (this.done[what] ?? 0) + times;
  }

  private readonly produce = async (): Promise<void> => {
    if (this.live > mostLive) return await pause(longestWorkMs);
    const times = [{}, {}, { scheduledAt: '2001-01-01T00:00:00Z' }, { delayMs: 10 }];
    const given = Array.from({ length: 4 }, () => ({
      threadId: this.choices.oneOf(this.threads),
      maxAttempts: 3,
      ...this.choices.oneOf(times),
    }));
    const tasks = await this.anyReplica().enqueueBatch(this.queue, given);
    for (const { id } of tasks) {
      this.acceptedIds.add(id);
      this.recent.push(id);
    }
    this.live += tasks.length;
    this.count('enqueued', tasks.length);
  };

  private async take(request: { max: number; waitMs: number }): Promise<LeasedTask[]> {
    const workerId = 'worker-1';
    const taken = await this.anyReplica().dequeue(this.queue, { ...request, workerId, keepaliveTimeoutMs });
    for (const { id, threadId, leaseToken, leaseExpiresAt } of taken) {
      const expiresAtMs = Date.parse(leaseExpiresAt);
      const startedAtMs = expiresAtMs - keepaliveTimeoutMs;
      this.leases.noteTaken({ id, threadId: threadId ?? '', leaseToken, startedAtMs, expiresAtMs });
    }
    this.count('dequeued', taken.length);
    return taken;
  }

  private readonly work = async (): Promise<void> => {
    const taken = await this.take({ max: 2, waitMs: 1_000 });
    await pause(this.choices.below(longestWorkMs));
    if (taken.length === 0) return;
    this.rounds += 1;
    const isAbandoned = this.rounds % abandonEvery === 0;
    await this.settle(isAbandoned ? 'abandon' : (endings[this.rounds % endings.length] ?? 'complete'), taken);
  };

  private async settle(ending: Ending, taken: readonly LeasedTask[]): Promise<void> {
    const calls = this.anyReplica();
    switch (ending) {
      case 'complete':
        return await this.end('completed', taken, () => calls.complete(taken));
      case 'fail':
        return await this.end('failed', taken, () => calls.fail(taken, { retryAfterMs: 0 }));
      case 'release':
        return await this.end('released', taken, () => calls.release(taken));
      case 'die':
        return await this.routeDead(taken);
      case 'abandon':
        this.count('abandoned', taken.length);
    }
  }

  private async routeDead(taken: readonly LeasedTask[]): Promise<void> {
    await this.end('died', taken, () => this.anyReplica().fail(taken, { retryable: false }));
    this.dead.push(...taken.map(({ id }) => id));
  }

  /** Records the end of leases, and ends them. */
  private async end(
    what: string,
    taken: readonly LeasedTask[],
    send: () => Promise<readonly { readonly status: string }[]>,
  ): Promise<void> {
    if (taken.length === 0) return;
    for (const { leaseToken } of taken) this.leases.noteEnding(leaseToken);
    const settled = (await send()).filter(({ status }) => status === 'ok').length;
    if (what === 'completed' || what === 'died') this.live -= settled;
    this.count(what, settled);
  }

  private readonly operate = async (): Promise<void> => {
    await pause(longestWorkMs);
    const dying = this.dead.splice(0, 2);
    if (dying.length > 0) await this.restart(dying);
    if (this.choices.below(100) >= 3 || this.recent.length === 0) return;
    const victim = this.choices.oneOf(this.recent.slice(-50));
    this.leases.noteDeleting(victim);
    const [result] = await this.anyReplica().delete([victim]);
    if (result?.status !== 'ok') return;
    this.deletedIds.add(victim);
    this.live -= 1;
    this.count('deleted');
  };

  private async restart(ids: readonly string[]): Promise<void> {
    for (const result of await this.anyReplica().restart({ ids })) {
      if (result.status !== 'ok') continue;
      this.acceptedIds.add(result.newId);
      this.live += 1;
      this.recent.push(result.newId);
      this.count('restarted');
    }
  }
}

/** The target of a load. */
export interface LoadTarget {
  readonly url: string;
  readonly apiKey: string;
  readonly queue: string;
}

const producers = 4;
const workers = 2;
const concurrency = 8;
const mostUnfinished = 60;
const restMs = 10;
const slowRestMs = 250;
const step = 10;

/** Producers that never repeat a request, and workers, until {@link SteadyLoad.finish}. */
export class SteadyLoad {
  readonly ledger = new SingleFileLedger();
  /** Every response of 500 and above, and every call without a response. */
  readonly failures: string[] = [];
  readonly lostLeases: string[] = [];
  readonly queue: string;
  private readonly workers: readonly Worker[];
  private readonly producing: readonly Promise<void>[];
  private isFinishing = false;
  private isSlow = false;

  private constructor({ url, apiKey, queue }: LoadTarget) {
    this.queue = queue;
    const client = new SpoolClient({ url, apiKey, fetch: this.fetch, retry: false });
    this.producing = Array.from({ length: producers }, (_, number) => this.produce(client, queue, number));
    this.workers = Array.from({ length: workers }, () => {
      const worker = new Worker({ client, queue, concurrency, handlers: this.handle });
      worker.on('error', () => undefined);
      worker.on('leaseLost', ({ task, loss }) => this.lostLeases.push(`${task.id}: ${loss}`));
      void worker.start();
      return worker;
    });
  }

  static start(target: LoadTarget): SteadyLoad {
    return new SteadyLoad(target);
  }

  /** Waits until this number of further tasks is acknowledged and most are complete. */
  async untilMore(count: number): Promise<void> {
    const { acknowledgedIds } = this.ledger;
    const goal = acknowledgedIds.size + count;
    // In steps: the timeout is for missing progress, not for a slow machine.
    for (let next = acknowledgedIds.size + step; next < goal + step; next += step)
      await until(`${next} acknowledged tasks`, () => acknowledgedIds.size >= Math.min(next, goal));
    await until('most of them to run', () => this.ledger.unfinished < mostUnfinished);
  }

  /** Sends few requests during a wait for a replica that the proxy does not use. */
  async slowDownFor(wait: Promise<unknown>): Promise<void> {
    this.isSlow = true;
    await wait;
    this.isSlow = false;
  }

  /** Ends the producers, then the workers after the last task. */
  async finish(): Promise<void> {
    this.isFinishing = true;
    await Promise.all(this.producing);
    await until('the last tasks', () => this.ledger.unfinished === 0);
    await Promise.all(this.workers.map((worker) => worker.stop()));
  }

  private readonly fetch: typeof fetch = async (input, init) => {
    try {
      const response = await fetch(input, init);
      if (response.status >= 500)
        this.failures.push(`${response.status}, Retry-After: ${response.headers.get('retry-after')}`);
      return response;
    } catch (error) {
      if (init?.signal?.aborted !== true) this.failures.push('no answer');
      throw error;
    }
  };

  private async produce(client: SpoolClient, queue: string, number: number): Promise<void> {
    for (let count = 0; !this.isFinishing; count += 1) {
      if (this.isSlow) await pause(slowRestMs);
      if (this.ledger.unfinished >= mostUnfinished) {
        await pause(restMs);
        continue;
      }
      const threadId = count % 4 === 0 ? null : `thread-${number}-${count % 4}`;
      // A rejected request is counted as a failure and not repeated.
      const task = await client.tasks.enqueue(queue, { threadId, payload: count }).catch(() => null);
      if (task === null) await pause(restMs);
      else this.ledger.noteAcknowledged(task.id);
    }
  }

  private readonly handle = async (task: WorkerTask): Promise<void> => {
    this.ledger.noteBegin(task);
    await pause(1);
    this.ledger.noteEnd(task);
  };
}
