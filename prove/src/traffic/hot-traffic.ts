import { setTimeout as pause } from 'node:timers/promises';
import type { TaskAttempt } from '@spool/contracts';
import { checkPromisedLeases } from '../checker/lease-checks.js';
import { checkReservations, checkReservedLimits, type Stop } from '../checker/reservation-checks.js';
import { ApiReader, RecordingClient } from './clients.js';
import { type ClaimedTask, type Finding, nowMs } from '../history.js';
import type { Installation } from '../installation.js';
import type { Random } from '../random.js';
import { type Interference, ReservingWorker, type WorkerRecords } from './reserving-worker.js';
import { hourMs } from '../time.js';

/** Retries block and nothing dies, so that each thread has one right order. */
const common = {
  lookahead: 12,
  retryOrder: 'block',
  maxAttempts: 1_000,
  keepaliveTimeoutMs: 1_000,
  backoff: { type: 'fixed', initialMs: 0 },
};
const queues = [
  { ...common, name: 'hot-slots', ordering: 'fair', limits: { maxInProgress: 3 } },
  { ...common, name: 'hot-rate', limits: { rate: { tasks: 40, perMs: 500, burst: 10 } } },
];
const threads = queues.flatMap(({ name }) =>
  [1, 2, 3, 4].map((number) => ({ queue: name, threadId: `${name}-${number}` })),
);
type Thread = (typeof threads)[number];
const workersPerQueue = 3;
const batchSize = 15;
const stopMs = 50;
const maxCommandTries = 50;

/** Workers that reserve the members of a few threads, and an operator whose commands aim at the reservations. */
export class HotTraffic {
  private readonly reader: ApiReader;
  private readonly client: RecordingClient;
  private readonly workers: readonly { readonly queue: string; readonly worker: ReservingWorker }[];
  readonly records: WorkerRecords = { leases: [], skips: [] };
  readonly stops: Stop[] = [];
  private readonly removalsAtMs = new Map<number, number>();
  /** The ids of the last batch of each thread. */
  private readonly lastIds = new Map<string, number[]>();
  /** The calls before this one belong to other traffic. */
  private readonly firstEntry: number;
  private enqueued = 0;
  /** One stop at a time, so that no other release ends it early. */
  private isStopping = false;

  constructor(
    private readonly installation: Installation,
    private readonly random: Random,
  ) {
    const clientNamed = (name: string) => new RecordingClient(name, installation, random.fork());
    this.firstEntry = installation.recorder.entries.length;
    this.reader = new ApiReader(installation);
    this.client = clientNamed('operator');
    const interfere: Interference = (task, meanwhile) => this.interfere(task, meanwhile);
    this.workers = queues.flatMap(({ name: queue }) =>
      Array.from({ length: workersPerQueue }, (_, index) => ({
        queue,
        worker: new ReservingWorker(
          clientNamed(`${queue}-worker-${index}`),
          random.fork(),
          this.records,
          interfere,
        ),
      })),
    );
  }

  /** The measurements, for the report. */
  get summary(): string {
    const { leases, skips } = this.records;
    const started = leases.reduce((sum, { runs }) => sum + runs.length - 1, 0);
    const crashes = leases.filter(({ finishedAtMs }) => finishedAtMs === null).length;
    return (
      `Workers started ${started} reserved members in ${leases.length} leases, crashed ${crashes} times and skipped a member in ` +
      `${skips.length} reports; ${this.removalsAtMs.size} tasks were removed and threads stopped ${this.stops.length} times.`
    );
  }

  /** Creates the queues, with a backlog. */
  async prepare(): Promise<void> {
    for (const { name, ...configuration } of queues) await this.reader.putQueue(name, configuration);
    for (const thread of threads) await this.enqueue(thread);
  }

  /** Runs the traffic as long as the condition holds. */
  async runWhile(condition: () => boolean): Promise<void> {
    const repeat = async (work: () => Promise<unknown>): Promise<void> => {
      while (condition()) await work();
    };
    await Promise.all([
      ...this.workers.map(({ queue, worker }) => repeat(() => worker.work(queue))),
      repeat(() => this.refill()),
      repeat(() => this.interfereAtRandom()),
    ]);
  }

  /** Works off what is left, and checks the history. */
  async check(drainMs: number): Promise<Finding[]> {
    await this.drain(drainMs);
    const tasks = (await Promise.all(queues.map(({ name }) => this.reader.tasks(name)))).flat();
    const attempts = new Map<number, TaskAttempt[]>();
    for (const { id } of tasks.filter(({ attempt, state }) => attempt > 1 && state === 'COMPLETED'))
      attempts.set(Number(id), (await this.reader.task(Number(id)))?.history ?? []);
    const entries = this.installation.recorder.entries.slice(this.firstEntry);
    const finalStates = new Map(tasks.map((task) => [Number(task.id), task]));
    const history = {
      ...this.records,
      entries,
      stops: this.stops,
      removalsAtMs: this.removalsAtMs,
      finalStates,
      attempts,
    };
    const isExercised = history.leases.some(({ runs }) => runs.length > 1);
    return [
      ...checkReservations(history),
      ...checkPromisedLeases(entries),
      ...queues.flatMap((queue) => checkReservedLimits(history, queue)),
      ...(isExercised ? [] : [{ rule: 'A2', text: 'no worker started a reserved member' }]),
    ];
  }

  /** Ends when the queues are empty, or no worker got a lease for so long. */
  private async drain(timeoutMs: number): Promise<void> {
    let untilMs = performance.now() + timeoutMs;
    const hasMembers = async (queue: string): Promise<boolean> =>
      (await this.reader.tasks(queue, 'ENQUEUED')).length > 0 ||
      (await this.reader.tasks(queue, 'IN_PROGRESS')).length > 0;
    const workOff = async ({ queue, worker }: HotTraffic['workers'][number]): Promise<void> => {
      worker.isTroubled = false;
      while (await worker.work(queue)) untilMs = performance.now() + timeoutMs;
    };
    // A task that lapses between the two lists is in neither, so the queues must be empty twice.
    for (let timesEmpty = 0; timesEmpty < 2 && performance.now() < untilMs;) {
      await Promise.all(this.workers.map(workOff));
      const found = await Promise.all(queues.map(({ name }) => hasMembers(name)));
      timesEmpty = found.includes(true) ? 0 : timesEmpty + 1;
    }
  }

  private newTask(threadId: string) {
    this.enqueued += 1;
    return { marker: `hot-${this.enqueued}`, threadId };
  }

  private async enqueue({ queue, threadId }: Thread): Promise<void> {
    const { response } = await this.client.enqueue(
      queue,
      Array.from({ length: batchSize }, () => this.newTask(threadId)),
    );
    if (response !== null)
      this.lastIds.set(
        threadId,
        response.enqueued.map(({ id }) => id),
      );
  }

  /** Adds a batch to each thread whose last batch has begun. */
  private async refill(): Promise<void> {
    for (const thread of threads) {
      const [firstId = 0] = this.lastIds.get(thread.threadId) ?? [];
      const lease = this.records.leases.findLast(({ task }) => task.threadId === thread.threadId);
      const lastRunId = lease?.runs.at(-1)?.id ?? 0;
      if (lastRunId >= firstId) await this.enqueue(thread);
    }
    await pause(20);
  }

  /** Aims a command at one of the latest reservations, and so races with its worker. */
  private async interfereAtRandom(): Promise<void> {
    await pause(this.random.between(30, 150));
    const recent = this.records.leases.slice(-30).filter(({ task }) => task.reservation !== undefined);
    const lease = this.random.pick(recent.slice(-2));
    if (lease !== undefined) await this.interfere(lease.task, () => pause(stopMs));
  }

  private async interfere(task: ClaimedTask, meanwhile: () => Promise<void>): Promise<void> {
    if (this.isStopping || this.random.happens(50)) {
      await this.changeMember(task);
      await meanwhile();
      return;
    }
    this.isStopping = true;
    await this.stopThreads(task, meanwhile);
    this.isStopping = false;
  }

  private async changeMember(task: ClaimedTask): Promise<void> {
    if (this.random.happens(35)) {
      const early = { ...this.newTask(task.threadId ?? ''), scheduledAtMs: Math.floor(nowMs()) - hourMs };
      await this.client.enqueue(task.queue, [early]);
      return;
    }
    const { id } = this.random.pick([task, ...(task.reservation ?? [])]) ?? task;
    if (this.removalsAtMs.has(id)) return;
    this.removalsAtMs.set(id, nowMs());
    if (this.random.happens(75)) await this.client.settle([{ verb: 'delete', id }]);
    else await this.client.startOperation({ action: 'cancel', filter: { ids: [String(id)] } });
  }

  /** Holds a thread or pauses its queue, for a moment. */
  private async stopThreads(task: ClaimedTask, meanwhile: () => Promise<void>): Promise<void> {
    const isPause = this.random.happens(25);
    const stopped = threads.filter(({ queue, threadId }) =>
      isPause ? queue === task.queue : threadId === task.threadId,
    );
    const set = async (isStopped: boolean): Promise<void> => {
      for (let tries = 0; tries < maxCommandTries; tries += 1, await pause(100)) {
        const isDone = isPause
          ? (await this.client.sendQueueCommand(task.queue, isStopped ? 'pause' : 'resume')).status ===
            'answered'
          : await this.client.setHeld(task.threadId ?? '', isStopped);
        if (isDone) return;
      }
      throw new Error(`No replica accepts a command to ${task.threadId}.`);
    };
    await set(true);
    const fromMs = nowMs();
    await meanwhile();
    this.stops.push(...stopped.map(({ threadId }) => ({ threadId, fromMs, untilMs: nowMs() })));
    await set(false);
  }
}
