import { setTimeout as pause } from 'node:timers/promises';
import { ApiReader, RecordingClient } from '../traffic/clients.js';
import {
  type CallResponse,
  type ClaimedTask,
  type Entry,
  type Finding,
  type Item,
  nowMs,
  type SentTask,
} from '../history.js';
import type { Installation } from '../installation.js';
import type { Random } from '../random.js';
import { hourMs } from '../time.js';

/** The queue of these tasks. */
export const earlyQueue = 'early';
/** The guarantees let a replica overlook a task for this long. */
const maxOverlookedMs = 5_000;
/** Long enough for a replica to move its bookmark past the old tasks of a round's preparation. */
const settleMs = 2_500;
const stepPauseMs = 50;

const responseOf = ({ response, reason }: Entry): CallResponse => {
  const refusal = response?.results.find(({ status }) => status === 'error');
  if (response === null || refusal !== undefined)
    throw new Error(`A call failed: ${reason ?? refusal?.code}`);
  return response;
};

/** The calls of one round through the replica that changes the tasks. */
class Writer {
  constructor(
    private readonly client: RecordingClient,
    private readonly newTask: () => SentTask,
    readonly longAgoMs: number,
  ) {}

  async enqueue(task: Partial<SentTask> = {}): Promise<number> {
    const sent = { ...this.newTask(), scheduledAtMs: this.longAgoMs, ...task };
    const [enqueued] = responseOf(await this.client.enqueue(earlyQueue, [sent])).enqueued;
    if (enqueued === undefined) throw new Error('An enqueue returned no task.');
    return enqueued.id;
  }

  /** A replica knows its own commits at once, so one dequeue must find the task. */
  async enqueueAndClaim(task: Partial<SentTask> = {}): Promise<Pick<ClaimedTask, 'id' | 'token'>> {
    const id = await this.enqueue(task);
    const request = { max: 1, waitMs: 0, workerId: this.client.name };
    const [claimed] = responseOf(await this.client.dequeue(earlyQueue, request)).claimed;
    if (claimed?.id !== id)
      throw new Error(`A replica did not hand out task ${id}, which it had just accepted.`);
    return { id, token: claimed.token };
  }

  /** Returns the id under which the task lives on. */
  async apply(item: Item): Promise<number> {
    return responseOf(await this.client.settle([item])).results[0]?.newId ?? item.id;
  }

  async setHeld(threadId: string, isHeld: boolean): Promise<void> {
    if (!(await this.client.setHeld(threadId, isHeld)))
      throw new Error(`${threadId} did not change its hold.`);
  }
}

/** Prepares a task that is not eligible. The function that it returns makes the task eligible, and returns its id. */
type Way = (writer: Writer, threadId: string) => Promise<() => Promise<number>>;

const ways: Readonly<Record<string, Way>> = {
  'an enqueue with an early time': (writer) => Promise.resolve(() => writer.enqueue()),
  'the promotion of an old member': async (writer, threadId) => {
    const head = await writer.enqueueAndClaim({ threadId });
    const id = await writer.enqueue({ threadId });
    return async () => {
      await writer.apply({ verb: 'complete', ...head });
      return id;
    };
  },
  'a release': async (writer) => {
    const lease = await writer.enqueueAndClaim();
    return () => writer.apply({ verb: 'release', ...lease });
  },
  'a retry that blocks its thread': async (writer, threadId) => {
    const lease = await writer.enqueueAndClaim({ threadId });
    return () => writer.apply({ verb: 'fail', ...lease, retryable: true });
  },
  'a restart with an early time': async (writer) => {
    const lease = await writer.enqueueAndClaim();
    await writer.apply({ verb: 'fail', ...lease, retryable: false });
    return () => writer.apply({ verb: 'restart', id: lease.id, scheduledAtMs: writer.longAgoMs });
  },
  'a move to an early time': async (writer) => {
    const id = await writer.enqueue({ scheduledAtMs: Math.floor(nowMs()) + hourMs });
    return () => writer.apply({ verb: 'reschedule', id, scheduledAtMs: writer.longAgoMs });
  },
  'the end of a hold': async (writer, threadId) => {
    await writer.setHeld(threadId, true);
    const id = await writer.enqueue({ threadId });
    return async () => {
      await writer.setHeld(threadId, false);
      return id;
    };
  },
};

/**
 * Makes old tasks eligible through one replica, and dequeues only from another, which stays busy with new tasks.
 * Clients that call random replicas would hide a stranded task, because its own replica finds it.
 */
export class EarlyTasks {
  readonly findings: Finding[] = [];
  private readonly delaysMs: number[] = [];
  private sent = 0;

  constructor(
    private readonly installation: Installation,
    private readonly random: Random,
  ) {}

  /** The measurements, for the report. */
  get summary(): string {
    const longestMs = Math.round(Math.max(0, ...this.delaysMs));
    return `Another replica found ${this.delaysMs.length} early tasks, each within ${longestMs} ms.`;
  }

  async prepare(): Promise<void> {
    await new ApiReader(this.installation).putQueue(earlyQueue, {
      retryOrder: 'block',
      backoff: { type: 'fixed', initialMs: 0 },
      keepaliveTimeoutMs: 60_000,
    });
  }

  /** Runs one round, and more while the condition holds and nothing was found. */
  async runWhile(condition: () => boolean): Promise<void> {
    let round = this.random.between(1, 9);
    do await this.runRound((round += 1));
    while (condition() && this.findings.length === 0);
  }

  private async runRound(round: number): Promise<void> {
    const [writing, reading] = [this.clientOf(round), this.clientOf(round + 1)];
    // Each round goes further back, because a bookmark stays at the tasks of the last one.
    const longAgoMs = Math.floor(nowMs()) - round * hourMs;
    const prepared = [];
    for (const [index, [way, prepare]] of Object.entries(ways).entries()) {
      // With a priority of its own, a task is not found merely because another one is.
      const priority = (round + index) % 10;
      const key = priority % 2 === 0 ? {} : { limitKey: `key-${index % 3}` };
      const writer = new Writer(writing, () => ({ ...this.newTask(), ...key, priority }), longAgoMs);
      prepared.push({ way, makeEligible: await prepare(writer, `early-${round}-${index}`) });
    }
    for (const untilMs = nowMs() + settleMs; nowMs() < untilMs;) await this.step(reading);
    const awaited = new Map<number, { way: string; sinceMs: number }>();
    for (const { way, makeEligible } of prepared)
      awaited.set(await makeEligible(), { way, sinceMs: nowMs() });
    while (awaited.size > 0) {
      const { startedAtMs, ids } = await this.step(reading);
      for (const [id, { way, sinceMs }] of awaited) {
        const delayMs = startedAtMs - sinceMs;
        if (ids.includes(id)) this.delaysMs.push(delayMs);
        else if (delayMs <= maxOverlookedMs) continue;
        else {
          const text = `another replica overlooks task ${id} ${Math.round(delayMs)} ms after ${way}`;
          this.findings.push({ rule: 'stuck', text });
        }
        awaited.delete(id);
      }
    }
  }

  /** Enqueues a new task, and completes all that one dequeue gets. */
  private async step(client: RecordingClient): Promise<{ startedAtMs: number; ids: number[] }> {
    await pause(stepPauseMs);
    responseOf(await client.enqueue(earlyQueue, [this.newTask()]));
    const entry = await client.dequeue(earlyQueue, { max: 50, waitMs: 0, workerId: client.name });
    const items = responseOf(entry).claimed.map(({ id, token }): Item => ({ verb: 'complete', id, token }));
    if (items.length > 0) responseOf(await client.settle(items));
    return { startedAtMs: entry.startedAtMs, ids: items.map(({ id }) => id) };
  }

  private newTask(): SentTask {
    this.sent += 1;
    return { marker: `early-${this.sent}`, threadId: null };
  }

  private clientOf(turn: number): RecordingClient {
    const { installation } = this;
    const index = turn % installation.indexes.length;
    const { recorder, credentials } = installation;
    const only = { recorder, credentials, runningIndexes: [index], urlOf: () => installation.urlOf(index) };
    return new RecordingClient(`early-${index + 1}`, only, this.random.fork());
  }
}
