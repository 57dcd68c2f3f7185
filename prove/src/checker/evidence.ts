import type { Operation, OperationTask, TaskState, TaskSummary } from '@spool/contracts';
import type { ApiReader } from '../traffic/clients.js';
import {
  type ClaimedTask,
  emptyRequest,
  emptyResponse,
  type EnqueuedTask,
  type Entry,
  type Item,
  type SentTask,
  type ServiceResult,
} from '../history.js';
import { markerIn } from '../payloads.js';

/** Which task became which: restarted tasks and forwarded ones, with the times of their arrival as far as known. */
export interface Lineage {
  /** The tasks that were restarted or forwarded, by their new ids. */
  readonly sourceOf: ReadonlyMap<number, number>;
  readonly restartedAs: ReadonlyMap<number, number>;
  readonly forwardedAs: ReadonlyMap<number, number>;
  readonly enqueuedAtMs: ReadonlyMap<number, number>;
  readonly queueOf: ReadonlyMap<number, string>;
}

/** A lineage without any restart that an operation made, and without any forwarded task. */
export const noLineage: Lineage = {
  sourceOf: new Map(),
  restartedAs: new Map(),
  forwardedAs: new Map(),
  enqueuedAtMs: new Map(),
  queueOf: new Map(),
};

/** An operation with its tasks. */
export interface OperationRecord {
  readonly operation: Pick<Operation, 'id' | 'state' | 'undo' | 'createdAt' | 'finishedAt'>;
  readonly tasks: readonly Pick<OperationTask, 'id' | 'newId' | 'outcome'>[];
}

/** A listed task with its sources and successors. */
export type ListedTask = Pick<
  TaskSummary,
  'id' | 'queue' | 'enqueuedAt' | 'restartedFrom' | 'restartedAs' | 'forwardedAs'
> & { readonly deadLetter?: { readonly taskId: string } | undefined };

/**
 * Collects the lineage from the lists of tasks, where an old record names its successor and a new task its source, and
 * from the operations: a task that an operation restarted is known even after both were deleted.
 */
export const collectLineage = (
  listed: readonly ListedTask[],
  operations: readonly OperationRecord[],
): Lineage => {
  const restartedAs = new Map<number, number>();
  const forwardedAs = new Map<number, number>();
  const sourceOf = new Map<number, number>();
  const enqueuedAtMs = new Map<number, number>();
  const queueOf = new Map<number, string>();
  for (const { tasks } of operations)
    for (const { id, newId } of tasks) if (newId !== null) sourceOf.set(Number(newId), Number(id));
  for (const task of listed) {
    const id = Number(task.id);
    enqueuedAtMs.set(id, Date.parse(task.enqueuedAt));
    queueOf.set(id, task.queue);
    if (task.restartedAs !== undefined) restartedAs.set(id, Number(task.restartedAs));
    if (task.restartedFrom !== undefined) restartedAs.set(Number(task.restartedFrom), id);
    if (task.forwardedAs !== undefined) forwardedAs.set(id, Number(task.forwardedAs));
    // A restarted task keeps the record of the task that it was forwarded from.
    else if (task.deadLetter !== undefined && task.restartedFrom === undefined)
      forwardedAs.set(Number(task.deadLetter.taskId), id);
  }
  for (const [oldId, newId] of [...restartedAs, ...forwardedAs]) sourceOf.set(newId, oldId);
  return { sourceOf, restartedAs, forwardedAs, enqueuedAtMs, queueOf };
};

/** No transaction takes longer from the arrival of a task on. */
const transactionTimeoutMs = 30_000;

/** An entry for a change that no client called for. */
const operationEntry = (
  [startedAtMs, endedAtMs]: readonly [number, number],
  item?: Item,
  result: ServiceResult = { status: 'ok' },
): Entry => ({
  startedAtMs,
  endedAtMs,
  request: { ...emptyRequest, items: item === undefined ? [] : [item] },
  status: 'answered',
  response: { ...emptyResponse, results: item === undefined ? [] : [result] },
  reason: null,
});

/** When operations were undone: after the start of the undo by a client, and before they were read. */
interface OperationTimes {
  readonly undosStartedAtMs: ReadonlyMap<string, number>;
  readonly readAtMs: number;
}

/**
 * The changes that operations made to tasks, each as an entry of its own: the calls that start operations and undo
 * them return before the changes.
 */
export const entriesOfOperations = (
  operations: readonly OperationRecord[],
  { enqueuedAtMs }: Lineage,
  { undosStartedAtMs, readAtMs }: OperationTimes,
): Entry[] =>
  operations.flatMap(({ operation, tasks }) => {
    const createdAtMs = Date.parse(operation.createdAt) - clockSlackMs;
    const endMs =
      operation.finishedAt === null ? readAtMs : Date.parse(operation.finishedAt) + transactionTimeoutMs;
    return tasks.flatMap(({ id, newId, outcome }): Entry[] => {
      if (outcome === 'deleted')
        return [operationEntry([createdAtMs, endMs], { verb: 'delete-dead', id: Number(id) })];
      if (newId === null || outcome === 'failed') return [];
      const arrivedAtMs = enqueuedAtMs.get(Number(newId));
      const restart: Item = { verb: 'restart', id: Number(id) };
      const span = [
        arrivedAtMs === undefined ? createdAtMs : arrivedAtMs - clockSlackMs,
        arrivedAtMs === undefined ? endMs : Math.min(endMs, arrivedAtMs + transactionTimeoutMs),
      ] as const;
      const restarted = operationEntry(span, restart, { status: 'ok', newId: Number(newId) });
      if (outcome !== 'undone') return [restarted];
      const undoneFromMs = undosStartedAtMs.get(operation.id) ?? createdAtMs;
      const revert: Item = { verb: 'revert', id: Number(newId) };
      return [restarted, operationEntry([undoneFromMs, readAtMs], revert)];
    });
  });

/** A claimed task, and the time in which its worker certainly held it. */
export interface Hold {
  readonly entry: Entry;
  readonly claimed: ClaimedTask;
  readonly fromMs: number;
  /** The earliest time at which a call or a lapse can have ended the lease. */
  readonly untilMs: number;
}

/** An item of a call with its result; null without a response. */
export interface ItemRecord {
  readonly entry: Entry;
  readonly item: Item;
  readonly result: ServiceResult | null;
}

/** The holds and items of all clients. */
export interface Evidence {
  readonly holds: readonly Hold[];
  readonly records: readonly ItemRecord[];
  readonly recordsOfTask: ReadonlyMap<number, readonly ItemRecord[]>;
  readonly lineage: Lineage;
}

const endingVerbs = new Set<Item['verb']>(['complete', 'fail', 'release', 'delete']);

const addTo = <Key, Value>(groups: Map<Key, Value[]>, key: Key, value: Value): void => {
  const group = groups.get(key);
  if (group === undefined) groups.set(key, [value]);
  else group.push(value);
};

/** The earliest time at which an item can have ended a lease; a keepalive can shorten it as well. */
const earliestEnd = ({ entry, item }: ItemRecord): number => {
  if (item.verb !== 'keepalive') return endingVerbs.has(item.verb) ? entry.startedAtMs : Infinity;
  return item.extendMs === undefined ? Infinity : entry.startedAtMs + item.extendMs;
};

const certainEnd = (claimed: ClaimedTask, records: readonly ItemRecord[]): number => {
  const own = records.filter(({ item }) => !('token' in item) || item.token === claimed.token);
  return Math.min(claimed.leaseExpiresAtMs, ...own.map(earliestEnd));
};

/** Collects the holds and items of a history. */
export const collectEvidence = (entries: readonly Entry[], lineage = noLineage): Evidence => {
  const records = entries
    .filter(({ status }) => status !== 'refused')
    .flatMap((entry) =>
      entry.request.items.map((item, index): ItemRecord => {
        return { entry, item, result: entry.response?.results[index] ?? null };
      }),
    );
  const recordsOfTask = new Map<number, ItemRecord[]>();
  for (const record of records) addTo(recordsOfTask, record.item.id, record);
  const holds = entries.flatMap((entry) =>
    (entry.response?.claimed ?? []).map((claimed): Hold => {
      const untilMs = certainEnd(claimed, recordsOfTask.get(claimed.id) ?? []);
      return { entry, claimed, fromMs: entry.endedAtMs, untilMs };
    }),
  );
  return { holds, records, recordsOfTask, lineage };
};

const settledTokens = (records: readonly ItemRecord[]): Set<number> =>
  new Set(
    records.flatMap(({ item, result }) =>
      'token' in item && item.verb !== 'keepalive' && result?.status === 'ok' ? [item.token] : [],
    ),
  );

/** An attempt as the service records it. */
export interface Attempt {
  readonly attempt: number;
  readonly workerId: string;
  readonly startedAtMs: number;
  readonly endedAtMs: number | null;
  readonly outcome: 'completed' | 'failed' | 'lapsed' | null;
}

/** A task as it is read after the end of the history. */
export interface FinalState {
  readonly id: number;
  readonly marker: string;
  readonly queue: string;
  readonly threadId: string | null;
  readonly state: TaskState;
  readonly type: string | null;
  /** The result of a completed task as text; null without one. */
  readonly result: string | null;
  readonly enqueuedAtMs: number;
  readonly restartedFrom: number | null;
  readonly attempts: readonly Attempt[];
}

/** The tasks with changes that no response reports. Only the history in the service shows those changes. */
export const unresolvedTasks = (
  entries: readonly Entry[],
  { holds, records }: Evidence,
  finalAttempts: ReadonlyMap<number, number>,
): Set<number> => {
  const settled = settledTokens(records);
  const reportedIds = new Set([
    ...entries.flatMap(({ response }) => (response?.enqueued ?? []).map(({ id }) => id)),
    ...records.flatMap(({ result }) => result?.newId ?? []),
  ]);
  const released = new Set(
    records.flatMap(({ item, result }) =>
      item.verb === 'release' && result?.status === 'ok' ? [item.token] : [],
    ),
  );
  // A released dequeue does not count, so that a later one has the same attempt (R11).
  const attemptsSeen = new Map<number, Set<number>>();
  for (const { claimed } of holds.filter((hold) => !released.has(hold.claimed.token)))
    attemptsSeen.set(claimed.id, (attemptsSeen.get(claimed.id) ?? new Set()).add(claimed.attempt));
  return new Set([
    ...holds.flatMap(({ claimed }) =>
      settled.has(claimed.token) && reportedIds.has(claimed.id) ? [] : [claimed.id],
    ),
    ...records.flatMap(({ item, result }) => (result === null ? [item.id] : [])),
    ...[...finalAttempts].flatMap(([id, attempt]) =>
      attempt === (attemptsSeen.get(id)?.size ?? 0) && reportedIds.has(id) ? [] : [id],
    ),
  ]);
};

const readFinalState = async (reader: ApiReader, id: number): Promise<FinalState | null> => {
  const task = await reader.task(id);
  if (task === null) return null;
  return {
    id,
    marker: markerIn(task.payload),
    queue: task.queue,
    threadId: task.threadId,
    state: task.state,
    type: task.type,
    result: typeof task.result === 'string' ? task.result : null,
    enqueuedAtMs: Date.parse(task.enqueuedAt),
    restartedFrom: task.restartedFrom === undefined ? null : Number(task.restartedFrom),
    attempts: task.history.map(({ attempt, workerId, startedAt, endedAt, outcome }) => ({
      attempt,
      workerId,
      startedAtMs: Date.parse(startedAt),
      endedAtMs: endedAt === null ? null : Date.parse(endedAt),
      outcome,
    })),
  };
};

const concurrentReaders = 8;

/** The number of tasks whose final states are read although all their calls have a response. */
const sampleSize = 300;

/** A sample of the listed tasks: those that failed, then the completed ones, spread over the run. */
const sampleOf = (listed: readonly TaskSummary[]): number[] => {
  const order = ({ attempt, state }: TaskSummary): number =>
    attempt > 1 ? 0 : state === 'COMPLETED' ? 1 : 2;
  const sorted = listed.toSorted((left, right) => order(left) - order(right));
  const preferred = sorted.filter((task) => order(task) === 0);
  const step = Math.max(1, Math.floor(preferred.length / sampleSize));
  const spread = preferred.filter((_, index) => index % step === 0).slice(0, sampleSize - 50);
  return [...spread, ...sorted.filter((task) => order(task) === 1)]
    .slice(0, sampleSize)
    .map(({ id }) => Number(id));
};

/** Reads the final states of all unresolved tasks, and of a sample of the others. A deleted task has none. */
export const readFinalStates = async (
  reader: ApiReader,
  entries: readonly Entry[],
  evidence: Evidence,
  listed: readonly TaskSummary[],
): Promise<Map<number, FinalState>> => {
  const finalAttempts = new Map(listed.map(({ id, attempt }) => [Number(id), attempt]));
  const ids = [...new Set([...unresolvedTasks(entries, evidence, finalAttempts), ...sampleOf(listed)])];
  const finalStates = new Map<number, FinalState>();
  const read = async (): Promise<void> => {
    for (let id = ids.pop(); id !== undefined; id = ids.pop()) {
      const state = await readFinalState(reader, id);
      if (state !== null) finalStates.set(id, state);
    }
  };
  await Promise.all(Array.from({ length: concurrentReaders }, read));
  return finalStates;
};

/** A step of a call in one thread. Values that no response reports are null. */
export type Step =
  | { readonly kind: 'arrives'; readonly queue: string; readonly sent: SentTask; readonly arrival: Arrival }
  | {
      readonly kind: 'items';
      readonly items: readonly Item[];
      readonly results: readonly (ServiceResult | null)[];
    }
  | {
      readonly kind: 'claimed';
      readonly queue: string;
      readonly claimed: ClaimedTask;
      readonly timeoutMs: number;
    }
  | {
      readonly kind: 'claimed-unseen';
      readonly queue: string;
      readonly id: number;
      readonly attempt: Attempt;
    };

/** The arrival of a task. Without a response `scheduledAtMs` is null and follows from `enqueuedAtMs`. */
type Arrival = Pick<EnqueuedTask, 'id' | 'enqueuedAtMs'> & { readonly scheduledAtMs: number | null };

/** The part of a call that concerns one thread, or one free task and its restarts. */
export interface ThreadEvent {
  readonly entry: Entry;
  /** Whether the call may have had no effect. */
  readonly isOptional: boolean;
  /** The call took effect between `fromMs` and `untilMs`. */
  readonly fromMs: number;
  readonly untilMs: number;
  readonly steps: readonly Step[];
}

/** The history of one thread, in the order in which its calls started. */
export interface ThreadHistory {
  readonly name: string;
  readonly events: readonly ThreadEvent[];
}

/** Facts about single tasks, from the whole history. */
export interface TaskFacts {
  readonly finalStates: ReadonlyMap<number, FinalState>;
  /** The times of arrival, by the database's clock. */
  readonly enqueuedAtMs: ReadonlyMap<number, number>;
  /** The new ids of restarted tasks. */
  readonly restartedAs: ReadonlyMap<number, number>;
  /** The new ids of forwarded tasks. */
  readonly forwardedAs: ReadonlyMap<number, number>;
  /** The tasks that were restarted or forwarded, by their new ids. */
  readonly sourceOf: ReadonlyMap<number, number>;
  /** The queues of the listed tasks. */
  readonly queueOf: ReadonlyMap<number, string>;
  /** The ids of tasks by marker. A restarted task keeps its marker and is left out. */
  readonly idOfMarker: ReadonlyMap<string, number>;
  /** The call by which each task arrived. */
  readonly arrivedBy: ReadonlyMap<number, Entry>;
  /** Tokens with an acknowledged settlement, whose leases did not lapse. */
  readonly settledTokens: ReadonlySet<number>;
  /** Tasks that were deleted, or may have been, and so have no final state. */
  readonly deletedIds: ReadonlySet<number>;
}

/**
 * The call by which each task arrived: the one whose response names it. If there is none, it is the first of the calls
 * without a response that sent it, because that call may have taken effect at any time after its start.
 */
const arrivalCalls = (
  entries: readonly Entry[],
  idOfMarker: ReadonlyMap<string, number>,
): Map<number, Entry> => {
  const calls = new Map<number, Entry>();
  for (const entry of entries)
    for (const { id, deduplicated } of entry.response?.enqueued ?? [])
      if (deduplicated !== true) calls.set(id, entry);
  const unknown = entries.filter(({ status }) => status === 'unknown');
  for (const entry of unknown.toSorted((left, right) => left.startedAtMs - right.startedAtMs))
    for (const { marker } of entry.request.sent) {
      const id = idOfMarker.get(marker);
      if (id !== undefined && !calls.has(id)) calls.set(id, entry);
    }
  return calls;
};

/** Collects the facts about single tasks. */
export const collectTaskFacts = (
  entries: readonly Entry[],
  { holds, records, lineage }: Evidence,
  finalStates: ReadonlyMap<number, FinalState>,
): TaskFacts => {
  const enqueuedAtMs = new Map(lineage.enqueuedAtMs);
  const restartedAs = new Map(lineage.restartedAs);
  const sourceOf = new Map(lineage.sourceOf);
  const queueOf = new Map(lineage.queueOf);
  const idOfMarker = new Map<string, number>();
  for (const { item, result } of records)
    if (item.verb === 'restart' && result?.newId !== undefined) sourceOf.set(result.newId, item.id);
  for (const { id, restartedFrom } of finalStates.values())
    if (restartedFrom !== null) {
      restartedAs.set(restartedFrom, id);
      sourceOf.set(id, restartedFrom);
    }
  const add = (id: number, marker: string, timeMs: number): void => {
    if (timeMs > 0) enqueuedAtMs.set(id, timeMs);
    if (!sourceOf.has(id)) idOfMarker.set(marker, id);
  };
  for (const { claimed } of holds) {
    queueOf.set(claimed.id, claimed.queue);
    add(claimed.id, claimed.marker, claimed.enqueuedAtMs);
  }
  for (const state of finalStates.values()) add(state.id, state.marker, state.enqueuedAtMs);
  for (const { request, response } of entries)
    for (const [index, { id, enqueuedAtMs: timeMs }] of (response?.enqueued ?? []).entries())
      add(id, request.sent[index]?.marker ?? '', timeMs);
  const deletedIds = new Set(
    records.flatMap(({ item, result }) =>
      (item.verb === 'delete' || item.verb === 'delete-dead') && result?.status !== 'error' ? [item.id] : [],
    ),
  );
  return {
    finalStates,
    enqueuedAtMs,
    restartedAs,
    forwardedAs: lineage.forwardedAs,
    sourceOf,
    queueOf,
    idOfMarker,
    arrivedBy: arrivalCalls(entries, idOfMarker),
    settledTokens: settledTokens(records),
    deletedIds,
  };
};

/** The name of a thread with its scope, so that equal ids in two scopes differ. */
export type NameThread = (queue: string, threadId: string) => string;

/** The task that was restarted as this one. A forwarded task begins a history of its own. */
const restartedFrom = (id: number, { sourceOf, forwardedAs }: TaskFacts): number | undefined => {
  const source = sourceOf.get(id);
  return source === undefined || forwardedAs.get(source) === id ? undefined : source;
};

/** Returns a function that names the thread history of a task: the one of the task as which it was sent. */
const historyNames = (
  entries: readonly Entry[],
  { holds }: Evidence,
  facts: TaskFacts,
  nameThread: NameThread,
) => {
  const threadOf = new Map<number, string | null>();
  const add = (id: number, queue: string, threadId: string | null): void =>
    void threadOf.set(id, threadId === null ? null : nameThread(queue, threadId));
  for (const { claimed } of holds) add(claimed.id, claimed.queue, claimed.threadId);
  for (const { id, queue, threadId } of facts.finalStates.values()) add(id, queue, threadId);
  for (const { request, response } of entries)
    for (const [index, { id }] of (response?.enqueued ?? []).entries())
      add(id, request.queue ?? '', request.sent[index]?.threadId ?? null);
  return (id: number): string => {
    let first = id;
    for (let old = restartedFrom(first, facts); old !== undefined; old = restartedFrom(first, facts))
      first = old;
    const thread = threadOf.get(first) ?? threadOf.get(id) ?? null;
    return thread === null ? `task ${first}` : `thread ${thread}`;
  };
};

/** The start of a lease by the database's clock. */
const claimedAtMs = (claimed: ClaimedTask, { request }: Entry): number =>
  claimed.leaseExpiresAtMs - (request.claim?.keepaliveTimeoutMs ?? 0);

/** The attempts without a response to their worker, by worker id. */
const unseenAttempts = ({ holds }: Evidence, { finalStates }: TaskFacts) => {
  const seen = new Set(holds.map(({ claimed, entry }) => `${claimed.id} ${claimedAtMs(claimed, entry)}`));
  const unseen = new Map<string, { task: FinalState; attempt: Attempt }[]>();
  for (const task of finalStates.values())
    for (const attempt of task.attempts)
      if (!seen.has(`${task.id} ${attempt.startedAtMs}`)) addTo(unseen, attempt.workerId, { task, attempt });
  return unseen;
};

type AddStep = (name: string, step: Step) => void;

const addArrivals = (entry: Entry, facts: TaskFacts, add: (id: number, step: Step) => void): void => {
  const { request, response, status } = entry;
  const queue = request.queue ?? '';
  for (const [index, sent] of request.sent.entries()) {
    const enqueued = response?.enqueued[index];
    const id = status === 'unknown' ? facts.idOfMarker.get(sent.marker) : enqueued?.id;
    const enqueuedAtMs = enqueued?.enqueuedAtMs ?? facts.enqueuedAtMs.get(id ?? 0);
    if (id === undefined || enqueuedAtMs === undefined || facts.arrivedBy.get(id) !== entry) continue;
    if (enqueued?.deduplicated === true) continue;
    const arrival = { id, enqueuedAtMs, scheduledAtMs: enqueued?.scheduledAtMs ?? null };
    add(id, { kind: 'arrives', queue, sent, arrival });
  }
};

const addItems = ({ request, response }: Entry, nameOf: (id: number) => string, add: AddStep): void => {
  const indexesOf = new Map<string, number[]>();
  for (const [index, { id }] of request.items.entries()) addTo(indexesOf, nameOf(id), index);
  for (const [name, indexes] of indexesOf) {
    const items = indexes.flatMap((index) => request.items[index] ?? []);
    add(name, { kind: 'items', items, results: indexes.map((index) => response?.results[index] ?? null) });
  }
};

/** An event whose effect is proved is not optional, even without a response; it only has no latest time. */
const eventOf = (entry: Entry, steps: readonly Step[]): ThreadEvent => {
  const isUnknown = entry.status === 'unknown';
  const isProved = steps.some(({ kind }) => kind === 'arrives' || kind === 'claimed-unseen');
  return {
    entry,
    steps,
    isOptional: isUnknown && !isProved,
    fromMs: entry.startedAtMs,
    untilMs: isUnknown ? Infinity : entry.endedAtMs,
  };
};

/** The arrivals of forwarded tasks, each in a history of its own. */
const forwardedArrivals = ({ forwardedAs, enqueuedAtMs, queueOf }: TaskFacts): Map<number, ThreadEvent> => {
  const arrivals = new Map<number, ThreadEvent>();
  for (const id of forwardedAs.values()) {
    const atMs = enqueuedAtMs.get(id);
    const queue = queueOf.get(id);
    if (atMs === undefined || queue === undefined) continue;
    const entry = operationEntry([atMs - clockSlackMs, atMs + transactionTimeoutMs]);
    const sent = { marker: '', threadId: null };
    const arrival = { id, enqueuedAtMs: atMs, scheduledAtMs: atMs };
    arrivals.set(id, eventOf(entry, [{ kind: 'arrives', queue, sent, arrival }]));
  }
  return arrivals;
};

/** Splits a history into those of its threads. */
export const splitByThread = (
  entries: readonly Entry[],
  evidence: Evidence,
  facts: TaskFacts,
  nameThread: NameThread,
): ThreadHistory[] => {
  const nameOf = historyNames(entries, evidence, facts, nameThread);
  const unseen = unseenAttempts(evidence, facts);
  const threads = new Map<string, ThreadEvent[]>();
  const lastUnknownClaim = new Map<string, Entry>();
  for (const entry of entries)
    if (entry.status === 'unknown' && entry.request.claim !== null)
      lastUnknownClaim.set(entry.request.claim.workerId, entry);
  for (const entry of entries.toSorted((left, right) => left.startedAtMs - right.startedAtMs)) {
    if (entry.status === 'refused') continue;
    const { claim, queue } = entry.request;
    const parts = new Map<string, Step[]>();
    const add: AddStep = (name, step) => addTo(parts, name, step);
    const addFor = (id: number, step: Step): void => add(nameOf(id), step);
    addArrivals(entry, facts, addFor);
    addItems(entry, nameOf, add);
    for (const claimed of entry.response?.claimed ?? []) {
      const timeoutMs = claim?.keepaliveTimeoutMs ?? 0;
      addFor(claimed.id, { kind: 'claimed', queue: queue ?? '', claimed, timeoutMs });
    }
    if (claim !== null && lastUnknownClaim.get(claim.workerId) === entry)
      for (const { task, attempt } of unseen.get(claim.workerId) ?? [])
        addFor(task.id, { kind: 'claimed-unseen', queue: task.queue, id: task.id, attempt });
    for (const [name, steps] of parts) addTo(threads, name, eventOf(entry, steps));
  }
  for (const [id, arrival] of forwardedArrivals(facts))
    threads.set(nameOf(id), [arrival, ...(threads.get(nameOf(id)) ?? [])]);
  return [...threads].map(([name, events]) => ({ name, events }));
};

/** How far the database's clock, in whole milliseconds, may differ from the clients' clock. */
export const clockSlackMs = 250;
