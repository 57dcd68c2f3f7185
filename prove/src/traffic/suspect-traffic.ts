import { setTimeout as pause } from 'node:timers/promises';
import { ApiReader, RecordingClient } from './clients.js';
import { type ClaimedTask, countEntries, type Finding, type Item } from '../history.js';
import type { Installation } from '../installation.js';
import { Random } from '../random.js';
import { goesOn, type Stage } from '../stage.js';

const queues = ['suspects', 'limited-suspects', 'shared-suspects'] as const;
/** Its suspects have attempts to spare. Those of the other queues are on their last, and therefore isolated. */
const sharedQueue = queues[2];
const tasksPerQueue = 40;
const workerCount = 3;
const callsPerQueue = 2;
const crashingLeaseMs = 1_000;
/** No lease of a worker that goes on lapses, however busy the machine is. */
const safeLeaseMs = 600_000;
const roundTimeoutMs = 60_000;

/** No attempt of these tasks fails in another way than by a lapse, so the third attempt is that of a suspect. */
const isSuspect = ({ attempt }: ClaimedTask): boolean => attempt > 2;

const completionOf = ({ id, token }: ClaimedTask): Item => ({ verb: 'complete', id, token });

/** Lets tasks lapse twice. Workers then race for them and for new tasks, each with calls to all replicas and queues. */
export class SuspectTraffic {
  readonly findings: Finding[] = [];
  suspectsRun = 0;
  private sent = 0;
  private completed = 0;

  constructor(
    private readonly installation: Installation,
    private readonly random: Random,
  ) {}

  /** Runs one round, and more while the condition holds and nothing was found. */
  async runWhile(condition: () => boolean): Promise<void> {
    const reader = new ApiReader(this.installation);
    const backoff = { type: 'fixed', initialMs: 0 } as const;
    await reader.putQueue(queues[0], { backoff, maxAttempts: 3 });
    await reader.putQueue(queues[1], {
      backoff,
      maxAttempts: 3,
      limits: { perKey: { maxInProgress: tasksPerQueue } },
    });
    await reader.putQueue(sharedQueue, { backoff });
    do await this.runRound();
    while (condition() && this.findings.length === 0);
  }

  private async runRound(): Promise<void> {
    const untilMs = performance.now() + roundTimeoutMs;
    await Promise.all(queues.map((queue) => this.makeSuspects(queue, untilMs)));
    await this.askBesideIsolated();
    // The race throws if a call times out, and the finding would be lost.
    if (this.findings.length > 0) return;
    for (const queue of queues) await this.enqueue(queue);
    const isOpen = (): boolean => this.completed < this.sent && performance.now() < untilMs;
    const workers = Array.from({ length: workerCount }, (_, index) => ({
      workerId: `worker-${index + 1}`,
      queuesOfSuspects: new Map<number, string>(),
    }));
    const calls = queues.flatMap((queue) => Array.from({ length: callsPerQueue }, () => queue));
    await Promise.all(workers.flatMap((worker) => calls.map((queue) => this.work(worker, queue, isOpen))));
    if (this.completed < this.sent)
      this.findings.push({
        rule: 'stuck',
        text: `${this.sent - this.completed} tasks beside suspects did not run`,
      });
  }

  /**
   * Asks for a suspect of the shared queue while holding an isolated suspect. The race seldom has this order, because
   * workers take many shared suspects at once, and so finish them first.
   */
  private async askBesideIsolated(): Promise<void> {
    const client = this.client('worker-0');
    const take = async (queue: string, waitMs: number): Promise<readonly ClaimedTask[]> => {
      const claim = { max: 1, waitMs, workerId: client.name, keepaliveTimeoutMs: safeLeaseMs };
      return (await client.dequeue(queue, claim)).response?.claimed ?? [];
    };
    const [isolated] = await take(queues[0], 10 * crashingLeaseMs);
    if (isolated === undefined) throw new Error('No isolated suspect was handed out.');
    const others = await take(sharedQueue, 3 * crashingLeaseMs);
    for (const { id } of isSuspect(isolated) ? others.filter(isSuspect) : [])
      this.findings.push({ rule: 'R33', text: `${client.name} got the suspect ${id} beside ${isolated.id}` });
    const { response } = await client.settle([isolated, ...others].map(completionOf));
    this.completed += response?.results.filter(({ status }) => status === 'ok').length ?? 0;
  }

  private async enqueue(queue: string): Promise<void> {
    const tasks = Array.from({ length: tasksPerQueue }, (_, index) => {
      const marker = `suspect-${(this.sent += 1)}`;
      return { marker, threadId: index % 2 === 0 ? marker : null, limitKey: `key-${index % 3}` };
    });
    const { response, reason } = await this.client('producer').enqueue(queue, tasks);
    if (response === null) throw new Error(`An enqueue failed: ${reason}`);
  }

  private async makeSuspects(queue: string, untilMs: number): Promise<void> {
    await this.enqueue(queue);
    const client = this.client('crashing');
    const request = {
      max: tasksPerQueue,
      waitMs: 2_000,
      workerId: client.name,
      keepaliveTimeoutMs: crashingLeaseMs,
    };
    for (let claims = 0; claims < 2 * tasksPerQueue && performance.now() < untilMs;)
      claims += (await client.dequeue(queue, request)).response?.claimed.length ?? 0;
  }

  private async work(
    {
      workerId,
      queuesOfSuspects,
    }: { readonly workerId: string; readonly queuesOfSuspects: Map<number, string> },
    queue: string,
    isOpen: () => boolean,
  ): Promise<void> {
    const client = this.client(workerId);
    let items: Item[] = [];
    while (isOpen()) {
      const claim = {
        max: this.random.between(1, 4),
        waitMs: 100,
        workerId,
        keepaliveTimeoutMs: safeLeaseMs,
      };
      // From the moment at which a completion is sent, the worker may get another suspect.
      for (const { id } of items) queuesOfSuspects.delete(id);
      const { response, reason } = await client.exchange(queue, items, claim);
      if (response === null) throw new Error(`An exchange failed: ${reason}`);
      this.completed += response.results.filter(({ status }) => status === 'ok').length;
      for (const { id } of response.claimed.filter(isSuspect)) {
        if ([...queuesOfSuspects.values()].some((other) => other !== sharedQueue || queue !== sharedQueue))
          this.findings.push({
            rule: 'R33',
            text: `${workerId} got the suspect ${id} beside ${[...queuesOfSuspects.keys()].join()}`,
          });
        queuesOfSuspects.set(id, queue);
        this.suspectsRun += 1;
      }
      items = response.claimed.map(completionOf);
      if (items.length > 0) await pause(this.random.between(1, 20));
    }
  }

  private client(name: string): RecordingClient {
    return new RecordingClient(name, this.installation, this.random.fork());
  }
}

export const suspectsStage: Stage = {
  name: 'suspects',
  description:
    'Tasks lapse twice. Workers then race for them on all replicas, and none may hold another beside an isolated one.',
  weight: 0.5,
  minOperations: 50,
  async run(context) {
    const installation = await context.open();
    const { entries } = installation.recorder;
    const traffic = new SuspectTraffic(installation, new Random(context.seed));
    await traffic.runWhile(() => goesOn(suspectsStage, context, entries.length));
    return {
      counts: countEntries(entries),
      findings: traffic.findings,
      notes: [`${traffic.suspectsRun} suspects ran.`],
    };
  },
};
