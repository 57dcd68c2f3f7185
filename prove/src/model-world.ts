import {
  hasSlot,
  type Installation as Model,
  newInstallation,
  type Queue,
  type QueueSettings,
  readyTasks,
  retentionEndMs,
  type Task,
} from '@spool/oracle/installation.js';
import {
  type ItemResult as ModelResult,
  type LeaseProof,
  perform,
  retryDelayMs,
} from '@spool/oracle/model.js';
import { batchesOf, commandOf } from './checker/replay.js';
import { type Entry, type Item, nowMs, type SentTask, type ServiceResult } from './history.js';

const secondMs = 1_000;
const hourMs = 3_600_000;
const dayMs = 24 * hourMs;

/** Queues with different policies. Their names are made unique for each history. */
const policies: readonly QueueSettings[] = [
  {
    name: 'plain',
    maxAttempts: 3,
    // So far apart that a wrong delay differs by more than the duration of a call.
    backoff: { type: 'exponential', initialMs: 400, factor: 3, maxMs: 2_000 },
    keepaliveTimeoutMs: 60 * secondMs,
    maxRunMs: 90 * secondMs,
    dedupWindowMs: 1_500,
    inheritPriority: true,
    retention: { completedMs: dayMs, deadMs: 2 * dayMs },
  },
  {
    name: 'fair',
    ordering: 'fair',
    limits: { perKey: { maxInProgress: 1 } },
    maxAttempts: 2,
    backoff: { type: 'fixed', initialMs: 0, factor: 1, maxMs: 0 },
    keepaliveTimeoutMs: 45 * secondMs,
    deadLetter: { mode: 'forward', queue: 'plain' },
    retention: { completedMs: 0, deadMs: dayMs },
  },
  {
    name: 'own',
    threadScope: 'queue',
    maxAttempts: 1,
    backoff: { type: 'fixed', initialMs: hourMs, factor: 1, maxMs: hourMs },
    keepaliveTimeoutMs: 60 * secondMs,
    maxRunMs: 90 * secondMs,
    deadLetter: { mode: 'discard' },
    dedupWindowMs: 0,
    retention: { completedMs: 5_000, deadMs: dayMs },
  },
];

/** A restart or deletion of dead tasks that an operation carried out. */
export interface CompletedOperation {
  readonly id: string;
  readonly action: 'restart' | 'delete';
  /** The new ids of the restarted tasks, by the ids of the dead ones. */
  readonly newIds: ReadonlyMap<number, number>;
}

/** A dequeue that waits must get what comes due within this time. */
const soonMs = 1_200;
const expiryGuardMs = 2_000;
/** So much longer that a slow machine makes no difference. */
export const longWaitMs = 6_000;

/** The queues and threads of one history, and their model. */
export class ModelWorld {
  readonly model: Model;
  readonly queueNames: readonly string[];
  /** Every lease so far. */
  readonly leases: LeaseProof[] = [];
  readonly operations: CompletedOperation[] = [];
  /** The new ids of undone restarts. */
  readonly undoneIds = new Set<number>();
  /** Tasks whose retention ends soon or has ended: the service may have deleted them. */
  readonly expired = new Map<number, { readonly endMs: number }>();
  /** The times that restarts asked for, by the new task's id. */
  readonly restartTimes = new Map<number, number>();

  /** `prefix` makes the names of queues and threads unique. */
  constructor(private readonly prefix: string) {
    const queues = policies.map((policy) => this.named(policy));
    this.queueNames = queues.map(({ name }) => name);
    this.model = newInstallation(queues);
  }

  queue(choice: number): string {
    return this.queueNames[choice % this.queueNames.length] ?? '';
  }

  /** A thread of this history, or null for a free task. */
  thread(choice: number): string | null {
    const [name] = ['A', 'B', 'C', null].slice(choice % 4);
    return name === null || name === undefined ? null : `${this.prefix}-${name}`;
  }

  /** The tasks of which it is certain whether the service still has them. */
  get certainTasks(): Task[] {
    return this.model.tasks.filter(({ id }) => !this.expired.has(id));
  }

  /** Whether a task of the queue comes due soon and no lease ends until then, so that a dequeue must get it. */
  isWorthWaiting(queue: string): boolean {
    const fromMs = nowMs();
    const lapses = this.model.tasks.some(
      ({ lease }) => lease !== null && lease.expiresAtMs < fromMs + longWaitMs,
    );
    return (
      !lapses &&
      readyTasks(this.model, queue, fromMs).length === 0 &&
      readyTasks(this.model, queue, fromMs + soonMs).some((task) => hasSlot(this.model, task))
    );
  }

  /** Records the tasks whose retention has ended, or ends before the next commands are performed. */
  noteExpired(): void {
    const byMs = nowMs() + expiryGuardMs;
    for (const task of this.model.tasks) {
      const endMs = retentionEndMs(this.model, task);
      if (endMs !== null && endMs <= byMs && !this.expired.has(task.id)) this.expired.set(task.id, { endMs });
    }
  }

  private named(policy: QueueSettings): QueueSettings {
    const { name, deadLetter } = policy;
    const target =
      deadLetter?.mode === 'forward'
        ? { deadLetter: { ...deadLetter, queue: `${this.prefix}-${deadLetter.queue}` } }
        : {};
    return { ...policy, name: `${this.prefix}-${name}`, ...target };
  }
}

/** The longest time until a new lease lapses. */
export const leaseTermMs = ({ keepaliveTimeoutMs, maxRunMs }: Queue, timeoutMs?: number): number => {
  const wantedMs = timeoutMs ?? keepaliveTimeoutMs;
  return maxRunMs === 0 ? wantedMs : Math.min(wantedMs, maxRunMs);
};

/** The model's results of a call, and the instants of its items, as far as the response shows them. */
export interface Expected {
  readonly enqueued: readonly ModelResult[];
  readonly results: readonly ModelResult[];
  readonly claimed: readonly ModelResult[];
  readonly instantsMs: readonly number[];
}

/** The instants of a call's effects by the database's clock, from its response, or else from its start. */
const instantsOf = (model: Model, { request, response, startedAtMs }: Entry) => {
  const startMs = Math.floor(startedAtMs);
  const [claimed] = response?.claimed ?? [];
  const queue = model.queues.find(({ name }) => name === request.queue);
  const ofItems = request.items.flatMap(
    (item, index) => instantFrom(model, item, response?.results[index]) ?? [],
  );
  const termMs = queue === undefined ? 0 : leaseTermMs(queue, request.claim?.keepaliveTimeoutMs);
  return {
    arrivalMs: response?.enqueued.find(({ deduplicated }) => deduplicated !== true)?.enqueuedAtMs ?? startMs,
    changeMs: ofItems[0] ?? startMs,
    ofItems,
    claimMs: claimed === undefined ? startMs : claimed.leaseExpiresAtMs - termMs,
  };
};

const instantFrom = (model: Model, item: Item, result: ServiceResult | undefined): number | null => {
  const task = model.tasks.find(({ id }) => id === item.id);
  if (result?.status !== 'ok' || result.scheduledAtMs === undefined || task === undefined) return null;
  if (item.verb === 'fail') return result.scheduledAtMs - (item.retryAfterMs ?? retryDelayMs(model, task));
  if (item.verb === 'release' && item.delayMs !== undefined) return result.scheduledAtMs - item.delayMs;
  return null;
};

const newTaskOf = (
  queue: string,
  { threadId, scheduledAtMs, maxAttempts, backoff, type, marker, dedupKey, priority, limitKey }: SentTask,
) => ({
  queue,
  threadId,
  payload: marker,
  ...(scheduledAtMs === undefined ? {} : { scheduledAtMs }),
  ...(maxAttempts === undefined ? {} : { maxAttempts }),
  ...(backoff === undefined ? {} : { backoff }),
  ...(type === undefined ? {} : { type }),
  ...(dedupKey === undefined ? {} : { dedupKey }),
  ...(priority === undefined ? {} : { priority }),
  ...(limitKey === undefined ? {} : { limitKey }),
});

/** Performs an answered call on the model at its instants, with the ids and tokens of its response. */
export const performOnModel = ({ model, restartTimes }: ModelWorld, entry: Entry): Expected => {
  const { request, response } = entry;
  const { arrivalMs, changeMs, ofItems, claimMs } = instantsOf(model, entry);
  const enqueued = request.sent.flatMap((sent, index) => {
    const reported = response?.enqueued[index];
    if (reported !== undefined && reported.deduplicated !== true) model.nextId = reported.id;
    return perform(model, { kind: 'enqueue', tasks: [newTaskOf(request.queue ?? '', sent)] }, arrivalMs);
  });
  const results = batchesOf(request.items, response?.results ?? []).flatMap((batch) => {
    const [first] = batch;
    if (first === undefined) return [];
    const newId = first.result?.status === 'ok' ? first.result.newId : undefined;
    if (newId !== undefined) {
      model.nextId = newId;
      if (first.item.verb === 'restart' && first.item.scheduledAtMs !== undefined)
        restartTimes.set(newId, first.item.scheduledAtMs);
    }
    const items = batch.map(({ item }) => item);
    return perform(model, commandOf(first.item, items), changeMs);
  });
  if (request.queueCommand !== null && request.queue !== null)
    perform(model, { kind: request.queueCommand, queue: request.queue }, changeMs);
  const claimed =
    request.claim === null || request.queue === null
      ? []
      : claimOneByOne(model, entry, request.queue, claimMs);
  return { enqueued, results, claimed, instantsMs: ofItems };
};

/** A task that the same call has forwarded gets its id from the claim. */
const setForwardedId = (model: Model, claimed: ModelResult, reportedId: number | undefined): ModelResult => {
  const task = model.tasks.find(({ id }) => id === claimed.id);
  const isKnown = model.tasks.some(({ id }) => id === reportedId);
  if (reportedId === undefined || isKnown || task === undefined || task.forwardedFrom === null)
    return claimed;
  const source = model.tasks.find(({ id }) => id === task.forwardedFrom);
  if (source !== undefined) source.replacedBy = reportedId;
  task.id = reportedId;
  return { ...claimed, id: reportedId };
};

const claimOneByOne = (
  model: Model,
  { request, response }: Entry,
  queue: string,
  claimMs: number,
): ModelResult[] => {
  if (request.claim === null) return [];
  const { max, workerId, keepaliveTimeoutMs, types } = request.claim;
  const options = {
    ...(keepaliveTimeoutMs === undefined ? {} : { keepaliveTimeoutMs }),
    ...(types === undefined ? {} : { types }),
  };
  const results: ModelResult[] = [];
  // One task at a time, so that each gets the token of the response.
  for (let index = 0; index < max; index += 1) {
    model.nextToken = response?.claimed[index]?.token ?? model.nextToken;
    const one = perform(model, { kind: 'dequeue', queue, max: 1, workerId, ...options }, claimMs);
    if (one.length === 0) break;
    results.push(...one.map((each) => setForwardedId(model, each, response?.claimed[index]?.id)));
  }
  return results;
};
