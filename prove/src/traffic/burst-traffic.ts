import type { QueueSettings } from '@spool/oracle/installation.js';
import { ApiReader, RecordingClient } from './clients.js';
import {
  type CallRequest,
  type ClaimedTask,
  emptyRequest,
  type Entry,
  type Finding,
  type Item,
  markerOf,
  type SentFollowUp,
  type SentTask,
} from '../history.js';
import type { Installation } from '../installation.js';
import type { Random } from '../random.js';

const backoff = { type: 'fixed', initialMs: 20, factor: 1, maxMs: 20 } as const;

/** Queues without limits, whose calls share transactions. Their threads span them. */
export const teamQueues: readonly QueueSettings[] = Array.from({ length: 8 }, (_, index) => ({
  name: `team-${index + 1}`,
  // A task shows whose settings it got.
  maxAttempts: 2 + (index % 3),
  backoff: { ...backoff, initialMs: 10 + index, maxMs: 10 + index },
}));
const teamNames = teamQueues.map(({ name }) => name);

/** A queue that is deleted and created again. Its tasks do not die, and share no thread with those of other queues. */
export const deletedQueue = 'short-lived';
const deletedSettings = { maxAttempts: 100, backoff };
const fullQueue = 'full';
const missingQueue = 'missing';

const enqueuesPerBurst = 6;
/** The threads change, which bounds the size of each history. */
const burstsPerThread = 6;
const concurrentThreads = 6;
const keepaliveTimeoutMs = 2_000;
const typeLists: readonly (readonly (string | null)[])[] = [[null, 'type-1'], [null, 'type-2'], ['type-1']];

const tagOf = (queue: string): string => `for:${queue}`;

/** A worker of one queue, which makes one call in each burst. */
class BurstWorker {
  private held: readonly ClaimedTask[] = [];
  private generation = 0;

  constructor(
    private readonly queue: string,
    private readonly random: Random,
  ) {}

  /** Reports its tasks and asks for more, or waits for tasks. */
  async act(client: RecordingClient): Promise<void> {
    const { queue, random } = this;
    const items = this.takeItems();
    const types = random.happens(35) ? random.pick(typeLists) : undefined;
    const { status, response } = await client.exchange(queue, items, {
      max: random.between(1, 3),
      waitMs: items.length === 0 && random.happens(70) ? 100 : 0,
      // The checker knows only the last lost dequeue of a worker id.
      workerId: `${queue}.${this.generation}`,
      keepaliveTimeoutMs,
      ...(types === undefined ? {} : { types }),
    });
    if (status === 'unknown') this.generation += 1;
    this.held = response?.claimed ?? [];
  }

  async finish(client: RecordingClient): Promise<void> {
    const items = this.takeItems();
    if (items.length > 0) await client.exchange(this.queue, items, null);
  }

  private takeItems(): Item[] {
    const { held, random } = this;
    this.held = [];
    const failed = held.filter(() => this.queue !== deletedQueue && random.happens(20));
    const completed = held.filter((task) => !failed.includes(task));
    return [
      ...completed.map(({ id, token }): Item => ({ verb: 'complete', id, token })),
      ...failed.map(({ id, token }): Item => ({ verb: 'fail', id, token, retryable: random.happens(75) })),
    ];
  }
}

/** Sends the calls of many queues to one replica in the same instant, so that its transactions span queues. */
export class BurstTraffic {
  private readonly workers: readonly BurstWorker[];
  private readonly pausedQueues = new Set<string>();
  private bursts = 0;
  private markers = 0;
  private deletions = 0;
  private lastId: number | null = null;
  private takenKey: { readonly queue: string; readonly dedupKey: string } | null = null;

  constructor(
    private readonly installation: Installation,
    private readonly random: Random,
  ) {
    this.workers = [...teamNames, deletedQueue].map((queue) => new BurstWorker(queue, random.fork()));
  }

  get summary(): string {
    return `${this.bursts} bursts of calls spanned queues, and ${this.deletions} times a queue was deleted.`;
  }

  async prepare(): Promise<void> {
    const reader = new ApiReader(this.installation);
    for (const { name, ...configuration } of teamQueues) await reader.putQueue(name, configuration);
    await reader.putQueue(deletedQueue, deletedSettings);
    await reader.putQueue(fullQueue, { limits: { maxLive: 1 } });
    await reader.enqueue(fullQueue, [{ payload: null }]);
  }

  /** Sends one burst, and waits for its responses. */
  async act(): Promise<void> {
    this.bursts += 1;
    const client = this.clientOfOneReplica();
    const queues = Array.from({ length: enqueuesPerBurst }, () => this.teamQueue());
    const calls = [
      ...this.workers.map((worker) => () => worker.act(client)),
      ...queues.map((queue, index) => () => this.enqueue(client, queue, queues.indexOf(queue) === index)),
      () => this.sendRefused(client),
      () => this.useDeletedQueue(client),
      // A replica does not hear of what another one changes.
      () => this.operate(this.random.happens(50) ? client : this.clientOfOneReplica()),
      () => this.deleteOrCreate(this.random.happens(50) ? client : this.clientOfOneReplica()),
    ];
    const shuffled = calls
      .map((call) => ({ call, place: this.random.between(1, 1_000) }))
      .toSorted((left, right) => left.place - right.place);
    await Promise.all(shuffled.map(({ call }) => call()));
  }

  /** Reports the tasks that the workers hold. */
  async finish(): Promise<void> {
    const client = this.clientOfOneReplica();
    await Promise.all(this.workers.map((worker) => worker.finish(client)));
  }

  /** Creates the deleted queue again, and returns the queues that may have tasks to drain. */
  async reopen(): Promise<string[]> {
    await new ApiReader(this.installation).putQueue(deletedQueue, deletedSettings);
    return [...teamNames, deletedQueue];
  }

  /** Tags have a table of their own, whose rows must name the tasks that were sent with them. */
  async checkTags(): Promise<Finding[]> {
    const reader = new ApiReader(this.installation);
    const check = async (queue: string): Promise<Finding[]> => {
      const [all, tagged] = await Promise.all([reader.tasks(queue), reader.taggedTasks(tagOf(queue))]);
      const wanted = new Set(
        all.flatMap(({ id, tags }) => (tags?.includes(tagOf(queue)) === true ? [id] : [])),
      );
      const found = new Set(tagged.map(({ id }) => id));
      const wrong = [...wanted, ...found].filter((id) => wanted.has(id) !== found.has(id));
      const text = `the tag ${tagOf(queue)} misses or wrongly finds tasks ${wrong.slice(0, 10).join(', ')}`;
      return wrong.length === 0 ? [] : [{ rule: 'tags', text }];
    };
    return (await Promise.all(teamNames.map(check))).flat();
  }

  private clientOfOneReplica(): RecordingClient {
    const { installation, random } = this;
    const { recorder, credentials } = installation;
    const runningIndexes = [random.pick(installation.runningIndexes) ?? 0];
    const urlOf = (index: number): string | null => installation.urlOf(index);
    return new RecordingClient('burst', { recorder, credentials, runningIndexes, urlOf }, random.fork());
  }

  private teamQueue(): string {
    return this.random.pick(teamNames) ?? 'team-1';
  }

  private newTask(queue: string): SentTask {
    const { random } = this;
    this.markers += 1;
    const generation = Math.floor(this.bursts / burstsPerThread);
    const thread = queue === deletedQueue ? queue : random.between(1, concurrentThreads);
    return {
      marker: markerOf(`b${this.markers}`),
      threadId: random.happens(60) ? `b${generation}-${thread}` : null,
      ...(random.happens(30) ? { type: `type-${random.between(1, 2)}` } : {}),
      ...(queue !== deletedQueue && random.happens(30) ? { tags: [tagOf(queue)] } : {}),
    };
  }

  /** The queues of a burst use the same `dedupKey`, each at most once, because a key applies within one queue. */
  private async enqueue(client: RecordingClient, queue: string, mayUseKey: boolean): Promise<void> {
    const { random } = this;
    const dedupKey = mayUseKey && random.happens(35) ? `key-${this.bursts}` : null;
    const task = { ...this.newTask(queue), ...(dedupKey === null ? {} : { dedupKey }) };
    const sent = random.happens(10) ? [task, this.newTask(queue)] : [task];
    const key = random.happens(40) ? { idempotencyKey: `request-${this.markers}` } : null;
    const send = (): Promise<Entry> => client.call({ ...emptyRequest, queue, sent, ...key });
    const [{ response }] = await Promise.all([send(), key !== null && random.happens(20) ? send() : null]);
    if (response === null) return;
    this.lastId = response.enqueued[0]?.id ?? null;
    if (dedupKey !== null) this.takenKey = { queue, dedupKey };
  }

  private async sendRefused(client: RecordingClient): Promise<void> {
    const { takenKey } = this;
    const sent = [this.newTask(this.teamQueue())];
    const claim = { max: 1, waitMs: 0, workerId: missingQueue };
    const requests: Partial<CallRequest>[] = [
      { queue: missingQueue, sent, dueRefusal: 'queue_not_found' },
      { queue: missingQueue, claim, dueRefusal: 'queue_not_found' },
      { queue: fullQueue, sent, dueRefusal: 'queue_full' },
    ];
    if (takenKey !== null) {
      const { queue, dedupKey } = takenKey;
      const conflicting: SentFollowUp = { ...this.newTask(queue), dedupKey, isCompared: true };
      requests.push({ queue, sent: [conflicting], dueRefusal: 'dedup_conflict' });
    }
    const chosen = requests.filter(() => this.random.happens(30));
    await Promise.all(chosen.map((request) => client.call({ ...emptyRequest, ...request })));
  }

  private async useDeletedQueue(client: RecordingClient): Promise<void> {
    if (!this.random.happens(35)) return;
    const { response } = await client.enqueue(deletedQueue, [this.newTask(deletedQueue)]);
    this.installation.recorder.addPossiblyDiscarded((response?.enqueued ?? []).map(({ id }) => id));
  }

  private async deleteOrCreate(client: RecordingClient): Promise<void> {
    const roll = this.random.between(1, 100);
    if (roll <= 30) this.deletions += Number(await client.changeQueue(deletedQueue, null));
    else if (roll <= 65) await client.changeQueue(deletedQueue, deletedSettings);
  }

  private async operate(client: RecordingClient): Promise<void> {
    const roll = this.random.between(1, 100);
    const [paused] = this.pausedQueues;
    if (roll <= 25) {
      if (this.lastId !== null) await client.settle([{ verb: 'delete', id: this.lastId }]);
    } else if (roll <= 45) {
      const queue = this.teamQueue();
      this.pausedQueues.add(queue);
      await client.sendQueueCommand(queue, 'pause');
    } else if (roll <= 85 && paused !== undefined) {
      const { status } = await client.sendQueueCommand(paused, 'resume');
      if (status === 'answered') this.pausedQueues.delete(paused);
    }
  }
}
