import { setTimeout as pause } from 'node:timers/promises';
import { checkOverrides, type KeyLease, type OverrideSpan } from '../checker/override-checks.js';
import { emptyRequest, type Finding, type Item } from '../history.js';
import type { Installation } from '../installation.js';
import type { Random } from '../random.js';
import { RestCaller } from '../rest-caller.js';
import { ApiReader, RecordingClient } from './clients.js';
import { drainQueue } from './limited-traffic.js';

const keepaliveTimeoutMs = 1_000;
/** The claims of the second queue lock its limit row only while a key has its own limits. */
const slotsPerKey = { 'overridden-limits': 2, 'overridden-only': undefined };
type QueueName = keyof typeof slotsPerKey;
const queueNames = ['overridden-limits', 'overridden-only'] as const;
const limitKeys = ['a', 'b', 'c'];
const workersPerQueue = 3;
const backlog = 40;
/** Claims leave out the lane of a key that waits for two seconds or more. */
const longEndMs = 2_300;

type Limits = Pick<OverrideSpan, 'maxInProgress' | 'rate'>;
const ownLimits: readonly Limits[] = [
  { maxInProgress: 1 },
  { maxInProgress: 1 },
  { maxInProgress: 4 },
  { rate: { tasks: 2, perMs: 200, burst: 0 } },
  { maxInProgress: 3, rate: { tasks: 1, perMs: 3_600_000, burst: 1 } },
];

type Change =
  | { readonly action: 'resume' | 'remove-limits' }
  | { readonly action: 'pause'; readonly forMs?: number; readonly shorten: true }
  | ({ readonly action: 'set-limits'; readonly forMs?: number } & Limits);

/** Workers on two queues whose keys an operator keeps pausing, resuming and limiting (L10, L11). */
export class OverrideTraffic {
  readonly spans: OverrideSpan[] = [];
  readonly leases: KeyLease[] = [];
  private readonly reader: ApiReader;
  private readonly operator: RestCaller;
  private readonly keyOfMarker = new Map<string, string | undefined>();
  /** The latest span of the pause and of the limits of each key. */
  private readonly latest = new Map<string, OverrideSpan>();

  constructor(
    private readonly installation: Installation,
    private readonly random: Random,
  ) {
    this.reader = new ApiReader(installation);
    this.operator = new RestCaller(installation, random.fork());
  }

  /** The measurements, for the report. */
  get summary(): string {
    const pauses = this.spans.filter(({ isPaused }) => isPaused === true).length;
    return `${this.leases.length} leases were held against ${this.spans.length} changes of overrides, of which ${pauses} were pauses.`;
  }

  /** Creates the queues, with a backlog. */
  async prepare(): Promise<void> {
    for (const queue of queueNames) {
      const maxInProgress = slotsPerKey[queue];
      await this.reader.putQueue(queue, {
        limits: maxInProgress === undefined ? {} : { perKey: { maxInProgress } },
        keepaliveTimeoutMs,
        backoff: { type: 'fixed', initialMs: 0 },
        retryOrder: 'block',
        maxAttempts: 100,
      });
      await this.enqueue(this.clientNamed(`${queue}-producer`), queue, backlog);
    }
  }

  /** Runs the traffic as long as the condition holds. Each completed task is replaced by a new one. */
  async runWhile(condition: () => boolean): Promise<void> {
    const workers = queueNames.flatMap((queue) =>
      Array.from({ length: workersPerQueue }, async (_, index) => {
        const client = this.clientNamed(`${queue}-${index}`);
        while (condition()) await this.enqueue(client, queue, await this.work(client, queue));
      }),
    );
    const operators = queueNames.map(async (queue) => {
      for (; condition(); await pause(this.random.between(20, 200)))
        await this.change(queue, this.random.pick(limitKeys) ?? '', this.drawChange());
    });
    await Promise.all([...workers, ...operators]);
  }

  /** Ends every override and works off what is left. The pause of one key ends by itself. */
  async check(drainMs: number): Promise<Finding[]> {
    const stuck = await Promise.all(
      queueNames.map(async (queue): Promise<Finding[]> => {
        const client = this.clientNamed(`${queue}-closer`);
        for (const key of limitKeys) await this.change(queue, key, { action: 'pause', shorten: true });
        // This dequeue parks the tasks of all keys.
        await this.work(client, queue);
        for (const key of limitKeys)
          for (const action of ['remove-limits', 'resume'] as const)
            await this.change(queue, key, { action });
        await this.change(queue, 'a', { action: 'pause', forMs: longEndMs, shorten: true });
        const isEmpty = await drainQueue(this.reader, queue, longEndMs + drainMs, () =>
          this.work(client, queue),
        );
        return isEmpty ? [] : [{ rule: 'L10', text: `the tasks of ${queue} are never dequeued` }];
      }),
    );
    return [...stuck.flat(), ...checkOverrides(this.spans, this.leases), ...this.operator.internalErrors];
  }

  private drawChange(): Change {
    const { random } = this;
    const end = random.happens(30) ? { forMs: random.pick([100, 400, longEndMs]) ?? 0 } : {};
    if (random.happens(50))
      return random.happens(35) ? { action: 'pause', shorten: true, ...end } : { action: 'resume' };
    return random.happens(55)
      ? { action: 'set-limits', ...random.pick(ownLimits), ...end }
      : { action: 'remove-limits' };
  }

  private async change(queue: QueueName, limitKey: string, change: Change): Promise<void> {
    const { action, ...body } = change;
    const isOfPause = action === 'pause' || action === 'resume';
    const name = `${queue} ${limitKey} ${isOfPause ? 'pause' : 'limits'}`;
    const [previous, sentAtMs] = [this.latest.get(name), Date.now()];
    if (previous !== undefined) previous.toMs = Math.min(previous.toMs, sentAtMs);
    await this.operator.insist(`/v1/queues/${queue}/overrides/${action}`, { limitKey, ...body });
    const own: Limits = change.action === 'set-limits' ? change : {};
    const span: OverrideSpan = {
      queue,
      limitKey,
      fromMs: Date.now(),
      toMs: sentAtMs + ('forMs' in change ? (change.forMs ?? Infinity) : Infinity),
      ...(isOfPause
        ? { isPaused: action === 'pause' }
        : { maxInProgress: own.maxInProgress ?? slotsPerKey[queue], rate: own.rate }),
    };
    this.latest.set(name, span);
    this.spans.push(span);
  }

  private clientNamed(name: string): RecordingClient {
    return new RecordingClient(name, this.installation, this.random.fork());
  }

  /** Each client has its own threads, so their members arrive in the order of their ids. A thread mixes keys. */
  private async enqueue(client: RecordingClient, queue: QueueName, count: number): Promise<void> {
    const sent = Array.from({ length: count }, () => {
      const marker = `overridden-${this.keyOfMarker.size}`;
      const limitKey = this.random.pick([...limitKeys, ...limitKeys, undefined]);
      this.keyOfMarker.set(marker, limitKey);
      const threadId = this.random.happens(30) ? `${client.name}-${this.random.between(1, 3)}` : null;
      return { marker, threadId, ...(limitKey === undefined ? {} : { limitKey }) };
    });
    if (count > 0) await client.enqueue(queue, sent);
  }

  /** Takes tasks and completes them. Returns how many it completed. */
  private async work(client: RecordingClient, queue: QueueName): Promise<number> {
    const request = { max: this.random.between(1, 5), waitMs: 200, workerId: queue };
    const { response } = await client.dequeue(queue, request);
    const receivedAtMs = Date.now();
    const claimed = response?.claimed ?? [];
    if (claimed.length === 0) return 0;
    await pause(this.random.between(20, 80));
    for (const { id, token, threadId, marker, leaseExpiresAtMs } of claimed)
      this.leases.push({
        queue,
        limitKey: this.keyOfMarker.get(marker),
        threadId,
        id,
        token,
        startedAtMs: leaseExpiresAtMs - keepaliveTimeoutMs,
        receivedAtMs,
        heldUntilMs: Math.min(Date.now(), leaseExpiresAtMs),
      });
    const items = claimed.map(({ id, token }): Item => ({ verb: 'complete', id, token }));
    const settled = await client.call({ ...emptyRequest, queue, items });
    return (settled.response?.results ?? []).filter(({ status }) => status === 'ok').length;
  }
}
