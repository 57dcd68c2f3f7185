import { setTimeout as pause } from 'node:timers/promises';
import { type OpenSpan, probesIn, violationOfProbes, violationOfRate } from '@spool/oracle/timing.js';
import { createConnection, type RowDataPacket } from 'mysql2/promise';
import { ApiReader, RecordingClient } from './clients.js';
import { emptyRequest, type Finding, type Item } from '../history.js';
import type { Installation } from '../installation.js';
import type { Random } from '../random.js';

const keepaliveTimeoutMs = 1_000;
const slots = { maxInProgress: 5, perKey: { maxInProgress: 2 } };
const rates = {
  rate: { tasks: 20, perMs: 1_000, burst: 4 },
  perKey: { rate: { tasks: 3, perMs: 500, burst: 0 } },
};
/** One queue for each kind of limit, so that neither hides a fault of the other. */
const queues = { slots, rates };
type QueueName = keyof typeof queues;
const queueNames = ['slots', 'rates'] as const;
const limitKeys = ['a', 'a', 'b', 'c', 'd', undefined];
const types = ['report', 'mail', 'invoice'] as const;
/** Each type has a worker, so that they take turns (L9). One more worker takes every type. */
const workersPerQueue = types.length + 1;
const backlog = 40;
const sampleEveryMs = 5;

/** Counts by the keys of the tasks, not by those that the service wrote into the leases. */
const countLeases = `
  SELECT t.limit_key, COUNT(*) AS count FROM leases l JOIN tasks t ON t.id = l.task_id
  JOIN queues q ON q.id = t.queue_id WHERE q.name = 'slots' GROUP BY t.limit_key`;

/** Repeats `work`, which counts the tasks that it ends, until a queue is empty. False if none ended for so long. */
export const drainQueue = async (
  reader: ApiReader,
  queue: string,
  timeoutMs: number,
  work: () => Promise<number>,
): Promise<boolean> => {
  for (let untilMs = performance.now() + timeoutMs; performance.now() < untilMs;) {
    if ((await work()) > 0) untilMs = performance.now() + timeoutMs;
    const { ready, waiting, backoff, inProgress } = await reader.counts(queue);
    if (ready + waiting + backoff + inProgress === 0) return true;
  }
  return false;
};

/** Producers and workers that press against the limits of two queues, while the leases are counted from outside. */
export class LimitedTraffic {
  private readonly reader: ApiReader;
  private readonly mostLeases = { ofQueue: 0, ofKey: 0 };
  private readonly keyOfMarker = new Map<unknown, string | undefined>();
  private samples = 0;

  constructor(
    private readonly installation: Installation,
    private readonly random: Random,
  ) {
    this.reader = new ApiReader(installation);
  }

  /** The measurements, for the report. */
  get summary(): string {
    const { ofQueue, ofKey } = this.mostLeases;
    return (
      `${this.samples} counts of leases found at most ${ofQueue} of ${slots.maxInProgress} in the queue and ` +
      `${ofKey} of ${slots.perKey.maxInProgress} for a key; ${this.ratedDequeues().length} dequeues were held against their rates.`
    );
  }

  /** Creates the queues, with a backlog. */
  async prepare(): Promise<void> {
    for (const queue of queueNames) {
      const backoff = { type: 'fixed', initialMs: 0 };
      await this.reader.putQueue(queue, { limits: queues[queue], keepaliveTimeoutMs, backoff });
      await this.enqueue(this.clientNamed('producer'), queue, backlog);
    }
  }

  /** Runs the traffic as long as the condition holds. Each completed task is replaced by a new one. */
  async runWhile(condition: () => boolean): Promise<void> {
    const workers = queueNames.flatMap((queue) =>
      Array.from({ length: workersPerQueue }, async (_, index) => {
        const client = this.clientNamed(`${queue}-${index}`);
        while (condition()) await this.enqueue(client, queue, await this.work(client, queue, types[index]));
      }),
    );
    await Promise.all([...workers, this.sampleWhile(condition)]);
  }

  /** Works off what is left, and finds overruns (L1 to L3) and tasks that a leaked slot holds up (L5). */
  async check(drainMs: number): Promise<Finding[]> {
    const stuck = await Promise.all(queueNames.map((queue) => this.drain(queue, drainMs)));
    const findings = stuck.flat();
    const { ofQueue, ofKey } = this.mostLeases;
    if (ofQueue > slots.maxInProgress) findings.push({ rule: 'L1', text: `the queue had ${ofQueue} leases` });
    if (ofKey > slots.perKey.maxInProgress) findings.push({ rule: 'L1', text: `a key had ${ofKey} leases` });
    const dequeues = this.ratedDequeues();
    for (const key of new Set(limitKeys)) {
      const times = dequeues
        .filter(({ limitKey }) => key === undefined || limitKey === key)
        .map(({ atMs }) => atMs);
      const violation = violationOfRate(key === undefined ? rates.rate : rates.perKey.rate, times);
      if (violation !== null) findings.push({ rule: 'L2', text: `${key ?? 'the queue'} had ${violation}` });
    }
    return findings;
  }

  private clientNamed(name: string): RecordingClient {
    return new RecordingClient(name, this.installation, this.random.fork());
  }

  private async enqueue(client: RecordingClient, queue: QueueName, count: number): Promise<void> {
    const sent = Array.from({ length: count }, () => {
      const marker = `limited-${this.keyOfMarker.size}`;
      const limitKey = this.random.pick(limitKeys);
      this.keyOfMarker.set(marker, limitKey);
      const threadId = this.random.happens(30) ? `${queue}-${this.random.between(1, 8)}` : null;
      return {
        marker,
        threadId,
        type: this.random.pick(types) ?? types[0],
        priority: this.random.between(4, 6),
        ...(limitKey === undefined ? {} : { limitKey }),
      };
    });
    if (count > 0) await client.call({ ...emptyRequest, queue, sent });
  }

  /** Takes tasks and completes most; the others fail or lapse. Returns how many it completed. */
  private async work(client: RecordingClient, queue: QueueName, type?: string): Promise<number> {
    const { response } = await client.dequeue(queue, {
      max: this.random.between(1, 5),
      waitMs: 400,
      workerId: `${queue}-${type ?? 'any'}`,
      ...(type === undefined ? {} : { types: [type] }),
    });
    await pause(this.random.between(5, 40));
    const items = (response?.claimed ?? [])
      .filter(() => !this.random.happens(1))
      .map(({ id, token }): Item =>
        this.random.happens(15)
          ? { verb: 'fail', id, token, retryable: true }
          : { verb: 'complete', id, token },
      )
      .sort((left, right) => left.verb.localeCompare(right.verb));
    if (items.length === 0) return 0;
    const settled = await client.call({ ...emptyRequest, queue, items });
    return items.filter(
      ({ verb }, index) => verb === 'complete' && settled.response?.results[index]?.status === 'ok',
    ).length;
  }

  private async drain(queue: QueueName, timeoutMs: number): Promise<Finding[]> {
    const client = this.clientNamed('closer');
    const isEmpty = await drainQueue(this.reader, queue, timeoutMs, () => this.work(client, queue));
    return isEmpty ? [] : [{ rule: 'L5', text: `the tasks of ${queue} are never dequeued` }];
  }

  private async sampleWhile(condition: () => boolean): Promise<void> {
    const connection = await createConnection({ uri: this.installation.databaseUrl });
    const most = this.mostLeases;
    try {
      for (; condition(); await pause(sampleEveryMs)) {
        const [rows] = await connection.query<RowDataPacket[]>(countLeases);
        const countOf = (row: RowDataPacket): number => Number(row['count']);
        most.ofQueue = Math.max(
          most.ofQueue,
          rows.reduce((sum, row) => sum + countOf(row), 0),
        );
        most.ofKey = Math.max(most.ofKey, ...rows.filter((row) => row['limit_key'] !== null).map(countOf));
        this.samples += 1;
      }
    } finally {
      await connection.end();
    }
  }

  /** The answered dequeues of the queue with rates, at the starts of their leases by the database's clock. */
  private ratedDequeues(): { atMs: number; limitKey: string | undefined }[] {
    return this.installation.recorder.entries
      .flatMap(({ request, response }) => (request.queue === 'rates' ? (response?.claimed ?? []) : []))
      .map(({ leaseExpiresAtMs, marker }) => ({
        atMs: leaseExpiresAtMs - keepaliveTimeoutMs,
        limitKey: this.keyOfMarker.get(marker),
      }));
  }
}

const queue = 'breaker';
/** Any failure opens it, so every failed attempt is refunded, and a task of one attempt never dies. */
const breaker = { minAttempts: 1, failureRatio: 0.000_001, probeEveryMs: 150, rampMs: 100 };
const breakerWorkers = 3;
const breakerBacklog = 30;
/** The provider is away for the first dequeues of each cycle. They are counted, so a slow machine has outages too. */
const cycle = { dequeues: 12, away: 7 };

/** Workers whose provider comes and goes, on a queue with a breaker. */
export class BreakerTraffic {
  /** The measurements of the check, for the report. */
  summary = '';
  private readonly reader: ApiReader;
  private enqueued = 0;
  private dequeues = 0;

  constructor(
    private readonly installation: Installation,
    private readonly random: Random,
  ) {
    this.reader = new ApiReader(installation);
  }

  /** Creates the queue, with a backlog. */
  async prepare(): Promise<void> {
    const backoff = { type: 'fixed', initialMs: 0 };
    await this.reader.putQueue(queue, { breaker, maxAttempts: 1, keepaliveTimeoutMs, backoff });
    await this.enqueue(this.clientNamed('producer'), breakerBacklog);
  }

  /** Runs the traffic as long as the condition holds. Each completed task is replaced by a new one. */
  async runWhile(condition: () => boolean): Promise<void> {
    const isAway = (): boolean => (this.dequeues += 1) % cycle.dequeues < cycle.away;
    await Promise.all(
      Array.from({ length: breakerWorkers }, async (_, index) => {
        const client = this.clientNamed(String(index));
        while (condition()) await this.enqueue(client, await this.work(client, isAway));
      }),
    );
  }

  /** Works off what is left, and finds early probes (B2), a breaker that never closes (B3) and deaths (B5). */
  async check(drainMs: number): Promise<Finding[]> {
    const findings: Finding[] = [];
    const closer = this.clientNamed('closer');
    if (!(await drainQueue(this.reader, queue, drainMs, () => this.work(closer, () => false))))
      findings.push({ rule: 'B3', text: 'the tasks are never dequeued' });
    const startsMs = this.installation.recorder.entries
      .flatMap(({ request, response }) => (request.queue === queue ? (response?.claimed ?? []) : []))
      .map(({ leaseExpiresAtMs }) => leaseExpiresAtMs - keepaliveTimeoutMs);
    const spans = await this.readOpenSpans();
    for (const span of spans) {
      const violation = violationOfProbes(breaker.probeEveryMs, span, startsMs);
      if (violation !== null) findings.push({ rule: 'B2', text: violation });
    }
    const dead = await this.reader.tasks(queue, 'DEAD');
    if (dead.length > 0) findings.push({ rule: 'B5', text: `${dead.length} tasks died in an outage` });
    const probes = spans.flatMap((span) => probesIn(span, startsMs));
    this.summary = `A breaker opened ${spans.length} times and handed out ${probes.length} probes; ${dead.length} tasks died.`;
    return findings;
  }

  private clientNamed(name: string): RecordingClient {
    return new RecordingClient(`${queue}-${name}`, this.installation, this.random.fork());
  }

  private async enqueue(client: RecordingClient, count: number): Promise<void> {
    const sent = Array.from({ length: count }, () => ({
      marker: `${queue}-${(this.enqueued += 1)}`,
      threadId: this.random.happens(30) ? `${queue}-${this.random.between(1, 8)}` : null,
    }));
    if (count > 0) await client.call({ ...emptyRequest, queue, sent });
  }

  /** Takes tasks, and fails them while the provider is away. Returns how many it completed. */
  private async work(client: RecordingClient, isAway: () => boolean): Promise<number> {
    const request = { max: this.random.between(2, 5), waitMs: 200, workerId: queue };
    const claimed = (await client.dequeue(queue, request)).response?.claimed ?? [];
    if (claimed.length === 0) return 0;
    const fails = isAway();
    const items = claimed.map(({ id, token }): Item =>
      fails ? { verb: 'fail', id, token, retryable: true } : { verb: 'complete', id, token },
    );
    const { response } = await client.call({ ...emptyRequest, queue, items });
    return fails ? 0 : (response?.results ?? []).filter(({ status }) => status === 'ok').length;
  }

  /** The times in which the breaker was open, from the audit log. */
  private async readOpenSpans(): Promise<OpenSpan[]> {
    const changes = (await this.reader.audit(`queue:${queue}`))
      .filter(({ actor }) => actor.type === 'system')
      .map(({ action, after }) => ({ action, atMs: Date.parse(String(after?.['since'])) }))
      .toReversed();
    return changes.flatMap(({ action, atMs }, index) =>
      action === 'queue.open-breaker' ? [{ fromMs: atMs, toMs: changes[index + 1]?.atMs ?? Infinity }] : [],
    );
  }
}
