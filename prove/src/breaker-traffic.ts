import { type OpenSpan, probesIn, violationOfProbes } from '@spool/oracle/timing.js';
import { ApiReader, RecordingClient } from './clients.js';
import { emptyRequest, type Item } from './history.js';
import type { Installation } from './installation.js';
import { drainQueue } from './limited-traffic.js';
import type { Random } from './random.js';
import type { Finding } from './stage.js';

const queue = 'breaker';
const keepaliveTimeoutMs = 1_000;
/** Any failure opens it, so every failed attempt is refunded, and a task of one attempt never dies. */
const breaker = { minAttempts: 1, failureRatio: 0.000_001, probeEveryMs: 150, rampMs: 100 };
const workerCount = 3;
const backlog = 30;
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
    await this.enqueue(this.clientNamed('producer'), backlog);
  }

  /** Runs the traffic as long as the condition holds. Each completed task is replaced by a new one. */
  async runWhile(condition: () => boolean): Promise<void> {
    const isAway = (): boolean => (this.dequeues += 1) % cycle.dequeues < cycle.away;
    await Promise.all(
      Array.from({ length: workerCount }, async (_, index) => {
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
