import type { TaskDetail, TaskSummary } from '@spool/contracts';
import type { ItemResult as ModelResult, LeaseProof, NewTask } from '@spool/oracle/commands.js';
import { retryDelayMs } from '@spool/oracle/failures.js';
import {
  hasSlot,
  type Installation as Model,
  isExpiredAt,
  newInstallation,
  phaseOf,
  type Queue,
  type QueueSettings,
  readyTasks,
  retentionEndMs,
  type Task,
} from '@spool/oracle/installation.js';
import { perform } from '@spool/oracle/model.js';
import { holderOf, standingMembers } from '@spool/oracle/reservation.js';
import { clockSlackMs } from '../checker/evidence.js';
import { batchesOf, commandOf, formatResult } from '../checker/replay.js';
import { type ApiReader, usualErrorType } from '../traffic/clients.js';
import {
  type CallResponse,
  type ClaimedTask,
  type Entry,
  type Item,
  nowMs,
  type SentTask,
  type ServiceResult,
} from '../history.js';
import { markerIn } from '../payloads.js';
import { dayMs, hourMs } from '../time.js';

const secondMs = 1_000;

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
    lookahead: 4,
    retention: { completedMs: dayMs, deadMs: 2 * dayMs },
  },
  {
    name: 'fair',
    ordering: 'fair',
    onExpiry: 'cancel',
    limits: { perKey: { maxInProgress: 1 } },
    lookahead: 2,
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

  /** Its own worker, because the suspects that a worker holds count across all queues (R33). */
  get workerId(): string {
    return `${this.prefix}-commands`;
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

  /** Whether a task of the queue comes due soon and no lease ends and no task expires until then, so that a dequeue must get it. */
  isWorthWaiting(queue: string): boolean {
    const fromMs = nowMs();
    const somethingEnds = this.model.tasks.some(
      (task) =>
        (task.lease?.expiresAtMs ?? Infinity) < fromMs + longWaitMs ||
        (task.state === 'ENQUEUED' && isExpiredAt(task, fromMs + longWaitMs)),
    );
    return (
      !somethingEnds &&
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
const leaseTermMs = ({ keepaliveTimeoutMs, maxRunMs }: Queue, timeoutMs?: number): number => {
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
const instantsOf = (model: Model, { request, response, startedAtMs }: Entry, stored: FollowUpInstants) => {
  const startMs = Math.floor(startedAtMs);
  const [claimed] = response?.claimed ?? [];
  const queue = model.queues.find(({ name }) => name === request.queue);
  const ofItems = [
    ...request.items.flatMap((item, index) => instantFrom(model, item, response?.results[index]) ?? []),
    ...[stored.startedAtMs, stored.arrivedAtMs].filter((atMs) => atMs !== undefined),
    ...forwardingInstants(model, request.items, response?.claimed ?? []),
  ];
  const termMs = queue === undefined ? 0 : leaseTermMs(queue, request.claim?.keepaliveTimeoutMs);
  return {
    arrivalMs: response?.enqueued.find(({ deduplicated }) => deduplicated !== true)?.enqueuedAtMs ?? startMs,
    changeMs: ofItems[0] ?? startMs,
    ofItems,
    claimMs: claimed === undefined ? startMs : claimed.leaseExpiresAtMs - termMs,
  };
};

/** A death shows its instant only if the same exchange hands out the forwarded copy. */
const forwardingInstants = (
  model: Model,
  items: readonly Item[],
  claimed: readonly ClaimedTask[],
): number[] => {
  const failed = items.filter(({ verb }) => verb === 'fail').map(({ id }) => taskNamed(model, id)?.payload);
  return claimed
    .filter(({ id, marker }) => taskNamed(model, id) === undefined && failed.includes(marker))
    .map(({ enqueuedAtMs }) => enqueuedAtMs);
};

const instantFrom = (model: Model, item: Item, result: ServiceResult | undefined): number | null => {
  const task = model.tasks.find(({ id }) => id === item.id);
  if (item.verb === 'running' && task?.lease === null && result?.leaseExpiresAtMs !== undefined)
    return result.leaseExpiresAtMs - (holderOf(model, item.token)?.lease.timeoutMs ?? 0);
  if (result?.status !== 'ok' || result.scheduledAtMs === undefined || task === undefined) return null;
  // A cancelled task keeps its time, whatever delay the item has asked for (D2).
  if (result.outcome === 'cancelled') return null;
  // A reserved member fails its first attempt.
  const failed = { ...task, attempt: Math.max(1, task.attempt) };
  if (item.verb === 'fail') return result.scheduledAtMs - (item.retryAfterMs ?? retryDelayMs(model, failed));
  if (item.verb === 'release' && item.delayMs !== undefined) return result.scheduledAtMs - item.delayMs;
  return null;
};

const newTaskOf = (queue: string, { marker, ...sent }: SentTask): NewTask => ({
  ...sent,
  queue,
  payload: marker,
});

/** The items of a call. Each follow-up has its payload, and the id of the response if that id is new. */
const itemsForModel = (
  model: Model,
  { request, response }: Entry,
  { arrivedAtMs }: FollowUpInstants,
): Item[] => {
  const known = new Set(model.tasks.map(({ id }) => id));
  return request.items.map((item, index) => {
    if (item.verb !== 'complete' || item.followUps === undefined) return item;
    const followUps = item.followUps.map((followUp, place) => {
      const id = response?.results[index]?.followUpIds?.[place];
      const isNew = id !== undefined && !known.has(id);
      if (isNew) known.add(id);
      return {
        ...followUp,
        payload: followUp.marker,
        ...(isNew && { id }),
        ...(arrivedAtMs !== undefined && { arrivedAtMs }),
      };
    });
    return { ...item, followUps };
  });
};

/** The instants of a call with follow-ups. No response has them, but the tasks show them. */
export interface FollowUpInstants {
  /** When its follow-ups arrived. */
  readonly arrivedAtMs?: number;
  /** When a refused member became the task in progress (F3). */
  readonly startedAtMs?: number;
}

export const readFollowUpInstants = async (
  { model }: ModelWorld,
  { response, request }: Entry,
  reader: ApiReader,
): Promise<FollowUpInstants> => {
  const results = response?.results ?? [];
  const newId = results
    .flatMap(({ followUpIds = [] }) => followUpIds)
    .find((id) => taskNamed(model, id) === undefined);
  const refused = request.items.find(
    ({ id }, index) =>
      taskNamed(model, id)?.lease === null &&
      ['queue_not_found', 'dedup_conflict'].includes(results[index]?.code ?? ''),
  );
  const arrivedAt = newId === undefined ? undefined : (await reader.task(newId))?.enqueuedAt;
  const startedAt = refused && (await reader.task(refused.id))?.lease?.startedAt;
  return {
    ...(arrivedAt !== undefined && { arrivedAtMs: Date.parse(arrivedAt) }),
    ...(startedAt !== undefined && { startedAtMs: Date.parse(startedAt) }),
  };
};

/** Performs an answered call on the model at its instants, with the ids and tokens of its response. */
export const performOnModel = (
  { model, restartTimes }: ModelWorld,
  entry: Entry,
  instants: FollowUpInstants = {},
): Expected => {
  const { response } = entry;
  const request = { ...entry.request, items: itemsForModel(model, entry, instants) };
  const { arrivalMs, changeMs, ofItems, claimMs } = instantsOf(model, entry, instants);
  const enqueued = request.sent.flatMap((sent, index) => {
    const accepted = response?.enqueued[index];
    if (accepted !== undefined && accepted.deduplicated !== true) model.nextId = accepted.id;
    return perform(model, { kind: 'enqueue', tasks: [newTaskOf(request.queue ?? '', sent)] }, arrivalMs);
  });
  const isExchange = request.queue !== null;
  const reported = request.items.filter(
    (item) => item.verb === 'complete' || item.verb === 'fail' || item.verb === 'running',
  );
  const exchanged = isExchange ? perform(model, { kind: 'report', items: reported }, changeMs) : [];
  const results = batchesOf(isExchange ? [] : request.items, response?.results ?? []).flatMap((batch) => {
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
  return { enqueued, results: [...exchanged, ...results], claimed, instantsMs: ofItems };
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

/** The model has a task that the same call has forwarded under another id, with the same payload. */
const idsInModel = (model: Model, claimed: ClaimedTask | undefined): number[] => {
  if (claimed === undefined) return [];
  const task =
    taskNamed(model, claimed.id) ?? model.tasks.findLast(({ payload }) => payload === claimed.marker);
  return [task?.id ?? claimed.id];
};

const claimOneByOne = (
  model: Model,
  { request, response, startedAtMs }: Entry,
  queue: string,
  claimMs: number,
): ModelResult[] => {
  if (request.claim === null) return [];
  const { max, workerId, keepaliveTimeoutMs, types, lookahead = 0 } = request.claim;
  const options = {
    lookahead,
    // The history does not say which replica served a call, so the rounds are judged within each response.
    replica: String(startedAtMs),
    ...(keepaliveTimeoutMs === undefined ? {} : { keepaliveTimeoutMs }),
    ...(types === undefined ? {} : { types }),
  };
  const results: ModelResult[] = [];
  // One task at a time, so that each gets the token of the response.
  for (let index = 0; index < max; index += 1) {
    model.nextToken = response?.claimed[index]?.token ?? model.nextToken;
    const chosenIds = idsInModel(model, response?.claimed[index]);
    const one = perform(model, { kind: 'dequeue', queue, max: 1, workerId, chosenIds, ...options }, claimMs);
    if (one.length === 0) break;
    results.push(...one.map((each) => setForwardedId(model, each, response?.claimed[index]?.id)));
  }
  return results;
};

const textOf = (value: unknown): string =>
  typeof value === 'string' ? value : (JSON.stringify(value) ?? '-');

/** A task as a line of the lists. */
type Line = Pick<Task, 'id' | 'queue' | 'type' | 'attempt' | 'maxAttempts' | 'scheduledAtMs'> & {
  readonly reserved?: boolean | undefined;
  readonly possiblyRun?: boolean | undefined;
  readonly lease: { readonly expiresAtMs: number; readonly progress?: unknown } | null;
};

const formatLine = (state: string, phase: string | null, line: Line): string => {
  const { id, queue, type, attempt, maxAttempts, scheduledAtMs, lease } = line;
  const isShown = state === 'ENQUEUED' || state === 'IN_PROGRESS';
  const time = isShown ? ` at ${scheduledAtMs}` : '';
  const held = lease === null ? '' : ` until ${lease.expiresAtMs} with progress ${textOf(lease.progress)}`;
  const marks = `${line.reserved === true ? ' reserved' : ''}${isShown && line.possiblyRun === true ? ' possibly run' : ''}`;
  return `${id} ${type ?? '-'} of ${queue} ${state} ${phase ?? '-'} attempt ${attempt} of ${maxAttempts}${time}${held}${marks}`;
};

const isReserved = (model: Model, id: number, atMs: number): boolean =>
  model.tasks.some(
    (task) => task.lease !== null && standingMembers(model, { task, lease: task.lease }, atMs).includes(id),
  );

/** The line that the lists must show for a task. A phase that changes within the span is not compared. */
const shownByModel = (model: Model, task: Task, [fromMs, untilMs]: readonly [number, number]): string => {
  const phases = new Set([phaseOf(model, task, fromMs), phaseOf(model, task, untilMs)]);
  const phase = task.state !== 'ENQUEUED' ? null : phases.size === 1 ? [...phases][0] : 'either';
  const reserved = isReserved(model, task.id, untilMs + clockSlackMs);
  return formatLine(task.state, phase ?? null, { ...task, reserved, possiblyRun: task.isPossiblyRun });
};

const lineOf = (summary: TaskSummary): Line => ({
  ...summary,
  id: Number(summary.id),
  scheduledAtMs: Date.parse(summary.scheduledAt),
  lease:
    summary.lease === undefined
      ? null
      : { expiresAtMs: Date.parse(summary.lease.expiresAt), progress: summary.lease.progress },
});

/** The differences between the lists of tasks and the model. A task past its retention may be there or not. */
export const compareLists = (
  { model, expired }: ModelWorld,
  listed: readonly TaskSummary[],
  spanMs: readonly [number, number],
): string[] => {
  const expected = new Map(
    model.tasks
      .filter(({ state }) => state !== 'DELETED' && state !== 'DISCARDED')
      .map((task) => [task.id, shownByModel(model, task, spanMs)]),
  );
  const differences: string[] = [];
  for (const one of listed) {
    const id = Number(one.id);
    const shown = expected.get(id) ?? 'nothing';
    expected.delete(id);
    const phase = shown.includes(' either ') ? 'either' : one.phase;
    const [atFirst, atLast] = [
      isReserved(model, id, spanMs[0]),
      isReserved(model, id, spanMs[1] + clockSlackMs),
    ];
    // The mark of a reservation that ends within the span is not compared.
    const actual = formatLine(one.state, phase, {
      ...lineOf(one),
      reserved: atFirst === atLast ? one.reserved : atLast,
    });
    if (actual !== shown) differences.push(`the service has ${actual}, the model ${shown}`);
  }
  for (const [id, shown] of expected)
    if (!expired.has(id)) differences.push(`the service has nothing, the model ${shown}`);
  return differences;
};

const compareResults = (results: readonly ServiceResult[], expected: readonly ModelResult[]): string[] =>
  results.flatMap((result, index) => {
    const model = expected[index];
    // The instant of a keepalive is known from its own result only.
    const { leaseExpiresAtMs: _expiry, ...rest } = result;
    const { promoted, ...others }: Partial<ServiceResult> = { ...model };
    // The model names a promoted head in each item of a thread, the service not in items of dead tasks.
    const isNamed = result.promoted === undefined && results.some((other) => other.promoted === promoted);
    const wanted: Partial<ServiceResult> =
      isNamed || promoted === undefined ? others : { ...others, promoted };
    const [actual, shown] = [formatResult(rest), formatResult(wanted)];
    return actual === shown ? [] : [`item ${index + 1} was answered "${actual}", the model says "${shown}"`];
  });

const compareEnqueued = (enqueued: CallResponse['enqueued'], expected: Expected['enqueued']): string[] =>
  enqueued.flatMap(({ id, scheduledAtMs, deduplicated }, index) => {
    const model = expected[index];
    const isRepeated = model?.status === 'ok' && model.deduplicated === true;
    if (model?.status !== 'ok' || model.id !== id || isRepeated !== (deduplicated === true))
      return [`task ${id} is ${deduplicated === true ? 'known' : 'new'}, the model says ${textOf(model)}`];
    return isRepeated || model.scheduledAtMs === scheduledAtMs
      ? []
      : [`task ${id} is scheduled at ${scheduledAtMs}, the model says ${model.scheduledAtMs}`];
  });

/** The tasks that a response hands out, as text: all that they were sent with. */
const compareClaimed = (
  { tasks }: Model,
  claimed: CallResponse['claimed'],
  expected: Expected['claimed'],
): string[] => {
  const show = ({
    id,
    token,
    attempt,
    maxAttempts,
    type,
    marker,
    scheduledAtMs,
    possiblyRun,
  }: ClaimedTask): string =>
    [`${id}#${token}`, attempt, maxAttempts, type, marker, scheduledAtMs, possiblyRun].join(' ');
  const actual = claimed.map((one) => [one, ...(one.reservation ?? [])].map(show).join(' before ')).join();
  const wanted = expected
    .flatMap((one) => {
      if (one.status !== 'ok') return [];
      const line = [one.id, ...(one.reservedIds ?? [])].flatMap(
        (id) => tasks.find((task) => task.id === id) ?? [],
      );
      // A reserved member is handed out with the attempt that it would run.
      const shown = line.map(({ id, attempt, maxAttempts, type, payload, scheduledAtMs, isPossiblyRun }) =>
        [
          `${id}#${one.token}`,
          Math.max(1, attempt),
          maxAttempts,
          type,
          payload,
          scheduledAtMs,
          isPossiblyRun,
        ].join(' '),
      );
      return [shown.join(' before ')];
    })
    .join();
  return actual === wanted
    ? []
    : [`"${actual || 'nothing'}" was handed out, the model says "${wanted || 'nothing'}"`];
};

/** The differences between a response and the results of the model. */
export const compareResponse = (model: Model, response: CallResponse, expected: Expected): string[] => [
  ...compareEnqueued(response.enqueued, expected.enqueued),
  ...compareResults(response.results, expected.results),
  ...compareClaimed(model, response.claimed, expected.claimed),
];

/**
 * The differences in time: each effect has its instant within the call, so that delays and leases are neither shorter
 * nor longer than they must be (R5).
 */
export const compareTimes = (
  model: Model,
  { request, response, startedAtMs, endedAtMs }: Entry,
  expected: Expected,
): string[] => {
  const check = (what: string, lateMs: number): string[] => {
    const isRight = lateMs >= -clockSlackMs && lateMs <= endedAtMs - startedAtMs + clockSlackMs;
    return isRight ? [] : [`${what} ${Math.round(lateMs)} ms after the start of its call`];
  };
  const extended = (response?.results ?? []).flatMap(({ leaseExpiresAtMs }, index) => {
    const result = expected.results[index];
    const wantedMs = result?.status === 'ok' ? result.leaseExpiresAtMs : undefined;
    return leaseExpiresAtMs === undefined || wantedMs === undefined
      ? []
      : check(`the lease of item ${index + 1} was extended as if`, leaseExpiresAtMs - wantedMs);
  });
  const queue = model.queues.find(({ name }) => name === request.queue);
  const termMs = queue === undefined ? 0 : leaseTermMs(queue, request.claim?.keepaliveTimeoutMs);
  const leased = (response?.claimed ?? []).flatMap(({ id, leaseExpiresAtMs }) =>
    check(`the lease of task ${id} begins`, leaseExpiresAtMs - termMs - startedAtMs),
  );
  const changed = expected.instantsMs.flatMap((atMs) =>
    check('a task is scheduled as if its item took effect', atMs - startedAtMs),
  );
  return [...extended, ...leased, ...changed];
};

const taskNamed = (model: Model, id: number | null): Task | undefined =>
  id === null ? undefined : model.tasks.find((task) => task.id === id);

/** The dead task that a task was forwarded from, itself or before it was restarted. */
const sourceOf = (model: Model, task: Task): Task | undefined => {
  const parent = taskNamed(model, task.restartedFrom ?? task.forwardedFrom);
  return parent === undefined || task.forwardedFrom !== null ? parent : sourceOf(model, parent);
};

/** The attempts of a task. The time of the last failure of a dead task is not known to the model. */
const historyOf = ({ state, attempt, failures }: Task): string => {
  const isLive = state === 'ENQUEUED' || state === 'IN_PROGRESS' || state === 'COMPLETED';
  const failed = failures.map((one, index) => {
    const time = isLive || index < failures.length - 1 ? ` at ${one.endedAtMs}` : '';
    return one.errorType === 'KEEPALIVE_LAPSED'
      ? `${one.attempt} lapsed KEEPALIVE_LAPSED${time}`
      : `${one.attempt} failed ${one.errorType === 'Error' ? usualErrorType : one.errorType}${time}`;
  });
  const last = { COMPLETED: `${attempt} completed`, IN_PROGRESS: `${attempt} runs` };
  const end = state === 'COMPLETED' || state === 'IN_PROGRESS' ? [last[state]] : [];
  return [...failed, ...end].join(', ');
};

const reportedHistoryOf = ({ history, state }: TaskDetail): string => {
  const isLive = state === 'ENQUEUED' || state === 'IN_PROGRESS' || state === 'COMPLETED';
  const failures = history.filter(({ outcome }) => outcome === 'failed' || outcome === 'lapsed').length;
  return history
    .map(({ attempt, outcome, error, endedAt }, index) => {
      const isTimed = error !== undefined && (isLive || index < failures - 1);
      const time = isTimed && endedAt !== null ? ` at ${Date.parse(endedAt)}` : '';
      return `${attempt} ${outcome ?? 'runs'}${error === undefined ? '' : ` ${error.type}`}${time}`;
    })
    .join(', ');
};

/** The successor of a task in one of the states that have one. */
const successorOf = (task: Task, state: Task['state']): string =>
  String(task.state === state ? task.replacedBy : '-');

const threadIdOf = (thread: string | null): string =>
  thread === null ? '-' : thread.slice(thread.indexOf('/') + 1);

/** The fields of a task that the lists do not show. */
const expectedFields = (model: Model, task: Task): Readonly<Record<string, string>> => {
  const source = sourceOf(model, task);
  return {
    threadId: threadIdOf(task.thread),
    payload: textOf(task.payload),
    result: task.state === 'COMPLETED' ? textOf(task.result) : '-',
    restartedFrom: String(task.restartedFrom ?? '-'),
    followsFrom: String(task.followsFrom ?? '-'),
    joinId: String(task.joinId ?? '-'),
    limitKey: task.limitKey ?? '-',
    supersededBy: String(task.state === 'FORWARDED' ? '-' : (task.supersededBy ?? '-')),
    expiresAt: String(task.retainedFromMs === null ? (task.expiresAtMs ?? '-') : '-'),
    restartedAs: successorOf(task, 'RESTARTED'),
    forwardedAs: successorOf(task, 'FORWARDED'),
    deadLetter:
      source === undefined
        ? '-'
        : `${source.id} of ${source.queue} in ${threadIdOf(source.thread)}, attempt ${source.attempt}`,
    history: historyOf(task),
  };
};

const reportedFields = (detail: TaskDetail): Readonly<Record<string, string>> => {
  const { threadId, payload, result, deadLetter } = detail;
  return {
    threadId: threadId ?? '-',
    payload: textOf(markerIn(payload)),
    result: textOf(result),
    restartedFrom: detail.restartedFrom ?? '-',
    followsFrom: detail.followsFrom ?? '-',
    joinId: detail.joinId ?? '-',
    limitKey: detail.limitKey ?? '-',
    supersededBy: detail.supersededBy ?? '-',
    expiresAt: String(
      (detail.state === 'ENQUEUED' || detail.state === 'IN_PROGRESS') && detail.expiresAt !== undefined
        ? Date.parse(detail.expiresAt)
        : '-',
    ),
    restartedAs: detail.restartedAs ?? '-',
    forwardedAs: detail.forwardedAs ?? '-',
    deadLetter:
      deadLetter === undefined
        ? '-'
        : `${deadLetter.taskId} of ${deadLetter.queue} in ${deadLetter.threadId ?? '-'}, attempt ${deadLetter.attempt}`,
    history: reportedHistoryOf(detail),
  };
};

/** The differences between a task's details and the model; `detail` is null for a task that is not found. */
export const compareDetails = (model: Model, task: Task, detail: TaskDetail | null): string[] => {
  if (detail === null) return [`task ${task.id} is not found, the model has it ${task.state}`];
  const reported = reportedFields(detail);
  return Object.entries(expectedFields(model, task)).flatMap(([name, expected]) =>
    reported[name] === expected
      ? []
      : [`${name} of task ${task.id} is "${reported[name]}", the model says "${expected}"`],
  );
};

const concurrentReaders = 8;

/** Reads every task of a history and returns the differences between their details and the model. */
export const findDetailDifferences = async (world: ModelWorld, reader: ApiReader): Promise<string[]> => {
  const remaining = world.certainTasks.filter(({ state }) => state !== 'DELETED' && state !== 'DISCARDED');
  const differences: string[] = [];
  const read = async (): Promise<void> => {
    for (let task = remaining.pop(); task !== undefined; task = remaining.pop())
      differences.push(...compareDetails(world.model, task, await reader.task(task.id)));
  };
  await Promise.all(Array.from({ length: concurrentReaders }, read));
  return differences;
};
