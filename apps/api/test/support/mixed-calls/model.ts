/** What each call does when it runs alone, by the guarantees. The model takes ids and tokens from Spool's answers. */
import { isDeepStrictEqual } from 'node:util';
import type { FollowUpInput, NewTaskInput, QueueConfiguration } from '@spool/contracts';
import { type Answer, type Call, type Claimed, type Item, type ItemAnswer, requestTextOf } from './calls.js';

/** What the tables say about a task. */
export interface StoredTask {
  readonly id: string;
  readonly queue: string;
  readonly threadId: string | null;
  readonly type: string | null;
  readonly priority: number;
  readonly limitKey: string | null;
  readonly tags: readonly string[];
  readonly expires: boolean;
  readonly isAwaited: boolean;
  readonly isJoined: boolean;
  readonly followsFrom: string | null;
  state: string;
  attempt: number;
  payload: unknown;
  result: unknown;
}

interface Task {
  readonly stored: StoredTask;
  /** Stands for `scheduledAt`. Calls of one group have the same time, and `Infinity` is not due. */
  time: number;
  /** Orders the members of a thread that have the same time. */
  turn: number;
  isPinned: boolean;
  /** The outcome of each token that has settled the task. */
  readonly outcomes: Map<string, string>;
}

export interface State {
  readonly queues: ReadonlyMap<string, QueueConfiguration>;
  readonly tasks: Map<string, Task>;
  /** By token: the task in progress, then those that are reserved. */
  readonly leases: Map<string, string[]>;
  readonly dedupKeys: Map<string, { readonly id: string; readonly content: string }>;
  readonly idempotencyKeys: Map<string, { readonly request: string; readonly answer: Answer }>;
  readonly heldThreads: Set<string>;
  readonly openBreakers: Set<string>;
  /** By queue and limit key, the slots that replace those of `perKey`. A paused key has none (L10, L11). */
  readonly ownSlots: Map<string, number>;
  readonly audited: Set<string>;
  /** The queue of each task that has been dequeued or reserved. */
  readonly starts: string[];
  /** The queues that have had room since the group began. */
  readonly hadRoom: Set<string>;
  time: number;
  turn: number;
}

export const emptyState = (queues: State['queues']): State => ({
  queues,
  tasks: new Map(),
  leases: new Map(),
  dedupKeys: new Map(),
  idempotencyKeys: new Map(),
  heldThreads: new Set(),
  openBreakers: new Set(),
  ownSlots: new Map(),
  audited: new Set(),
  starts: [],
  hadRoom: new Set(),
  time: 0,
  turn: 0,
});

export const copyOf = (state: State): State => ({
  ...state,
  tasks: new Map(
    Array.from(state.tasks, ([id, task]) => [
      id,
      { ...task, stored: { ...task.stored }, outcomes: new Map(task.outcomes) },
    ]),
  ),
  leases: new Map(Array.from(state.leases, ([token, ids]) => [token, [...ids]])),
  dedupKeys: new Map(state.dedupKeys),
  idempotencyKeys: new Map(state.idempotencyKeys),
  heldThreads: new Set(state.heldThreads),
  openBreakers: new Set(state.openBreakers),
  ownSlots: new Map(state.ownSlots),
  audited: new Set(state.audited),
  starts: [...state.starts],
  hadRoom: new Set(state.hadRoom),
});

/** Where the guarantees allow more than a serial order. */
export interface Leeway {
  /** `promoted` speaks of the whole transaction, so it is compared only for a call without company. */
  readonly hasCompany: boolean;
  /** Transactions ran at the same time: a claim skips what another has locked, and enqueues do not count each other (L8). */
  readonly hasOverlap: boolean;
}

const required = <Value>(value: Value | undefined): Value => {
  if (value === undefined) throw new Error('The model lacks a task or a queue.');
  return value;
};

const isLive = ({ stored }: Task): boolean => stored.state === 'ENQUEUED' || stored.state === 'IN_PROGRESS';

const liveIn = (state: State, queue: string): Task[] =>
  [...state.tasks.values()].filter((task) => isLive(task) && task.stored.queue === queue);

const hasRoom = (state: State, queue: string): boolean =>
  liveIn(state, queue).length < (state.queues.get(queue)?.limits.maxLive ?? Infinity);

/** Lets time pass before the next group of calls. */
export const beginGroup = (state: State): void => {
  state.time += 1;
  state.hadRoom.clear();
  for (const queue of state.queues.keys()) if (hasRoom(state, queue)) state.hadRoom.add(queue);
};

const noteAudit = (state: State, { auditedAs }: Call): void => {
  if (auditedAs !== undefined) state.audited.add(auditedAs);
};

const schedule = (state: State, delayMs = 0): Pick<Task, 'time' | 'turn'> => ({
  time: delayMs > 0 ? Infinity : state.time,
  turn: (state.turn += 1),
});

const keyOf = (queue: string, { dedupKey }: NewTaskInput): string | null =>
  dedupKey === undefined || dedupKey === null ? null : `${queue} ${dedupKey}`;

const contentOf = ({ payload, type, threadId }: NewTaskInput): string =>
  JSON.stringify([payload, type, threadId]);

/** The task that a new one repeats. One that has started cannot be replaced. */
const firstOf = (state: State, queue: string, given: NewTaskInput) => {
  const first = state.dedupKeys.get(keyOf(queue, given) ?? '');
  if (first === undefined) return null;
  const task = required(state.tasks.get(first.id));
  if (given.dedupMode !== undefined) return task.stored.attempt === 0 ? { task, isConflict: false } : null;
  return { task, isConflict: given.dedupMatch !== 'key' && first.content !== contentOf(given) };
};

/** Stores a task under the id of the answer. Returns whether it was a duplicate, or null for a wrong id. */
const store = (
  state: State,
  { queue, id, ...links }: Pick<StoredTask, 'queue' | 'id' | 'isJoined' | 'followsFrom'>,
  given: NewTaskInput,
): boolean | null => {
  const first = firstOf(state, queue, given)?.task;
  if (first === undefined ? state.tasks.has(id) : first.stored.id !== id) return null;
  const key = keyOf(queue, given);
  if (key !== null && (first === undefined || given.dedupMode !== undefined))
    state.dedupKeys.set(key, { id, content: contentOf(given) });
  if (first !== undefined) {
    if (given.dedupMode !== undefined) first.stored.payload = given.payload;
    if (given.dedupMode === 'debounce') Object.assign(first, schedule(state, given.delayMs ?? 0));
    return true;
  }
  const stored = {
    id,
    queue,
    threadId: given.threadId ?? null,
    type: given.type ?? null,
    priority: given.priority ?? 5,
    limitKey: given.limitKey ?? null,
    tags: given.tags ?? [],
    expires: given.ttlMs !== undefined,
    isAwaited: given.awaited === true,
    state: 'ENQUEUED',
    attempt: 0,
    payload: given.payload,
    result: null,
    ...links,
  };
  state.tasks.set(id, {
    stored,
    ...schedule(state, given.delayMs ?? 0),
    isPinned: false,
    outcomes: new Map(),
  });
  return false;
};

const refusalOfTask = (state: State, call: Call, queue: string, given: NewTaskInput): string | null => {
  if (call.caller === 'workOnly') return 'forbidden';
  if (!state.queues.has(queue)) return 'queue_not_found';
  if (call.caller === 'withoutSharedThreads' && given.threadId !== undefined) return 'forbidden';
  const first = firstOf(state, queue, given);
  return first !== null && (first.isConflict || call.hasJoin === true) ? 'dedup_conflict' : null;
};

/** Applies an enqueue, and returns whether it can have got this answer. */
export const enqueue = (state: State, call: Call, answer: Answer, { hasOverlap }: Leeway): boolean => {
  const { queue, tasks = [], idempotencyKey } = call;
  const earlier = state.idempotencyKeys.get(idempotencyKey ?? '');
  if (earlier !== undefined)
    return earlier.request === requestTextOf(call)
      ? isDeepStrictEqual(answer, earlier.answer)
      : answer.error === 'idempotency_key_reused';
  const refusal = tasks.map((task) => refusalOfTask(state, call, queue, task)).find((code) => code !== null);
  if (refusal !== undefined) return answer.error === refusal;
  if (!hasRoom(state, queue) && tasks.some((task) => firstOf(state, queue, task) === null)) {
    if (answer.error === 'queue_full') return true;
    if (!hasOverlap || !state.hadRoom.has(queue)) return false;
  }
  if (answer.enqueued?.length !== tasks.length) return false;
  if (idempotencyKey !== undefined)
    state.idempotencyKeys.set(idempotencyKey, { request: requestTextOf(call), answer });
  return answer.enqueued.every(({ id, isDuplicate }, index) => {
    if (!isDuplicate) noteAudit(state, call);
    const links = { isJoined: call.hasJoin === true, followsFrom: null };
    return store(state, { queue, id, ...links }, required(tasks[index])) === isDuplicate;
  });
};

/** The ENQUEUED tasks of a thread in its order, or none while it runs or is held. */
const waitingIn = (state: State, threadId: string): Task[] => {
  const members = [...state.tasks.values()].filter(
    (task) => isLive(task) && task.stored.threadId === threadId,
  );
  if (state.heldThreads.has(threadId) || members.some(({ stored }) => stored.state === 'IN_PROGRESS'))
    return [];
  return members.sort(
    (left, right) =>
      Number(right.isPinned) - Number(left.isPinned) || left.time - right.time || left.turn - right.turn,
  );
};

const start = ({ stored }: Task): void => {
  if (stored.state === 'IN_PROGRESS') return;
  stored.state = 'IN_PROGRESS';
  stored.attempt += 1;
};

const refusalOfToken = (state: State, { id, leaseToken }: Item): string => {
  const task = state.tasks.get(id);
  if (task === undefined) return 'task_not_found';
  const outcome = task.outcomes.get(leaseToken);
  return outcome === undefined ? 'lease_lost' : `already_settled ${outcome}`;
};

/** The items that get `conflict`, because their report is out of order or names a running task that is gone (A3). */
const conflictsOf = (state: State, items: readonly Item[]): Item[] =>
  [...state.leases].flatMap(([token, ids]) => {
    const report = items.filter(({ leaseToken }) => leaseToken === token);
    const live = report.filter(({ id }) => ids.includes(id));
    const firsts = live.filter((item) => live.find(({ id }) => id === item.id) === item);
    const isInOrder = firsts.every(
      ({ id }, place) => id === ids[place] && (place === 0 || firsts[place - 1]?.kind === 'complete'),
    );
    return isInOrder && report.every((item) => item.kind !== 'running' || live.includes(item)) ? [] : live;
  });

/** Ends the attempt of a task, and returns the outcome that the answer names. */
const endAttempt = (state: State, task: Task, item: Item): string => {
  const { stored } = task;
  const { breaker, retryOrder, onDeath } = required(state.queues.get(stored.queue));
  if (item.kind === 'complete') {
    Object.assign(stored, { state: 'COMPLETED', result: item.result ?? null });
    task.outcomes.set(item.leaseToken, 'completed');
    state.hadRoom.add(stored.queue);
    return 'ok';
  }
  stored.state = item.retryable === false ? 'DEAD' : 'ENQUEUED';
  task.isPinned = retryOrder === 'block';
  if (item.kind === 'release') {
    stored.attempt -= 1;
    if (item.delayMs !== undefined) Object.assign(task, schedule(state, item.delayMs));
    return 'ok';
  }
  // The breakers of these queues open at the first failure.
  if (breaker !== null) state.openBreakers.add(stored.queue);
  Object.assign(task, schedule(state, item.retryAfterMs));
  const outcome = item.retryable === false ? 'dead' : 'retrying';
  task.outcomes.set(item.leaseToken, outcome);
  if (outcome === 'dead') state.hadRoom.add(stored.queue);
  if (outcome === 'dead' && onDeath === 'hold' && stored.threadId !== null)
    state.heldThreads.add(stored.threadId);
  return `ok ${outcome}`;
};

const textOf = ({ status, code = status, outcome }: ItemAnswer): string =>
  outcome === undefined ? code : `${code} ${outcome}`;

/** Applies an item that holds its lease, and returns the text of its answer. */
const applyItem = (state: State, call: Call, item: Item, { followUpIds = [] }: ItemAnswer): string => {
  const task = required(state.tasks.get(item.id));
  const ids = required(state.leases.get(item.leaseToken));
  start(task);
  if (item.kind === 'running') {
    if (item.handBack === true) ids.splice(1);
    return 'ok';
  }
  const { followUps = [] } = item;
  const queueOf = ({ queue }: FollowUpInput): string => queue ?? task.stored.queue;
  const refusal = followUps
    .map((followUp) => refusalOfTask(state, call, queueOf(followUp), followUp))
    .find((code) => code !== null);
  if (refusal !== undefined) return refusal;
  ids.shift();
  noteAudit(state, call);
  const outcome = endAttempt(state, task, item);
  const links = { isJoined: task.stored.isJoined, followsFrom: item.id };
  const areStored = followUps.every((followUp, index) => {
    const queue = queueOf(followUp);
    const limitKey = followUp.limitKey ?? (queue === task.stored.queue ? task.stored.limitKey : null);
    return (
      store(state, { queue, id: followUpIds[index] ?? '', ...links }, { ...followUp, limitKey }) !== null
    );
  });
  return areStored && followUpIds.length === followUps.length ? outcome : 'other follow-ups';
};

/** Applies the items of a call, and returns whether it can have got this answer. */
export const settle = (state: State, call: Call, answer: Answer, { hasCompany }: Leeway): boolean => {
  const { items = [] } = call;
  if (!state.queues.has(call.queue)) return answer.error === 'queue_not_found';
  const answers = answer.items ?? [];
  if (answers.length !== items.length) return false;
  if (call.caller === 'ofOtherQueues') return answers.every(({ code }) => code === 'task_not_found');
  const conflicts = conflictsOf(state, items);
  const refusedTokens = new Set<string>();
  const isExpected = items.every((item, place) => {
    const got = required(answers[place]);
    if (conflicts.includes(item) || refusedTokens.has(item.leaseToken)) return textOf(got) === 'conflict';
    if (state.leases.get(item.leaseToken)?.[0] !== item.id)
      return textOf(got) === refusalOfToken(state, item);
    const text = applyItem(state, call, item, got);
    if (!text.startsWith('ok')) refusedTokens.add(item.leaseToken);
    return textOf(got) === text;
  });
  for (const [token, [id = '']] of state.leases)
    if (state.tasks.get(id)?.stored.state !== 'IN_PROGRESS') state.leases.delete(token);
  const hasPromoted = ({ id, kind }: Item, place: number): boolean => {
    const { status, promoted } = required(answers[place]);
    if (status !== 'ok' || kind === 'running') return true;
    const head = waitingIn(state, state.tasks.get(id)?.stored.threadId ?? '')[0]?.stored.id;
    return (
      promoted === (items.some((item) => item.id === head && item.kind !== 'complete') ? undefined : head)
    );
  };
  return isExpected && (hasCompany || items.every(hasPromoted));
};

const tokensLeftIn = (state: State, queue: string): number => {
  const { rate } = required(state.queues.get(queue)).limits;
  // The periods of these queues are longer than the test, so only the burst counts.
  return rate === undefined ? Infinity : rate.burst - state.starts.filter((name) => name === queue).length;
};

const isWanted = ({ dequeue }: Call, { stored }: Task): boolean =>
  dequeue?.types?.includes(stored.type) ?? true;

/** The tasks of which a dequeue may take one more, the first in order of the queue first. */
const claimableBy = (state: State, call: Call): Task[] => {
  const { maxInProgress = Infinity, perKey } = required(state.queues.get(call.queue)).limits;
  const live = liveIn(state, call.queue);
  const running = live.filter(({ stored }) => stored.state === 'IN_PROGRESS');
  if (state.openBreakers.has(call.queue) || running.length >= maxInProgress) return [];
  if (tokensLeftIn(state, call.queue) <= 0) return [];
  const hasSlot = ({ stored: { limitKey } }: Task): boolean =>
    limitKey === null ||
    running.filter(({ stored }) => stored.limitKey === limitKey).length <
      (state.ownSlots.get(`${call.queue} ${limitKey}`) ?? perKey?.maxInProgress ?? Infinity);
  const isHead = (task: Task): boolean =>
    task.stored.threadId === null || waitingIn(state, task.stored.threadId)[0] === task;
  return live
    .filter((task) => !running.includes(task) && task.time < Infinity)
    .filter((task) => isWanted(call, task) && hasSlot(task) && isHead(task))
    .sort((left, right) => left.stored.priority - right.stored.priority || left.time - right.time);
};

/** The ids that a dequeue may reserve behind a head (A2). */
const reservableBehind = (state: State, call: Call, head: Task): string[] => {
  const behind = waitingIn(state, head.stored.threadId ?? '').slice(1);
  const end = behind.findIndex(
    (task) =>
      task.time === Infinity ||
      task.stored.queue !== call.queue ||
      task.stored.limitKey !== head.stored.limitKey ||
      task.stored.attempt > 0 ||
      !isWanted(call, task),
  );
  const most = Math.min(call.dequeue?.lookahead ?? 0, required(state.queues.get(call.queue)).lookahead);
  return behind.slice(0, end < 0 ? most : Math.min(most, end)).map(({ stored }) => stored.id);
};

const lease = (state: State, call: Call, claimed: Claimed, mayMiss: boolean): boolean => {
  const claimable = claimableBy(state, call);
  const [first] = claimable;
  const task = claimable.find(({ stored }) => stored.id === claimed.id);
  if (task === undefined || first === undefined) return false;
  // Limit keys take turns in any order, but each key keeps its own (R20).
  const ofKey = claimable.find(({ stored }) => stored.limitKey === task.stored.limitKey);
  if (!mayMiss && (task.stored.priority !== first.stored.priority || task.time !== ofKey?.time)) return false;
  const { reservedIds } = claimed;
  const reservable = reservableBehind(state, call, task);
  const mayReserveFewer = mayMiss || tokensLeftIn(state, call.queue) < Infinity;
  if (!isDeepStrictEqual(reservedIds, mayReserveFewer ? reservable.slice(0, reservedIds.length) : reservable))
    return false;
  start(task);
  state.leases.set(claimed.leaseToken, [claimed.id, ...reservedIds]);
  state.starts.push(call.queue, ...reservedIds.map(() => call.queue));
  noteAudit(state, call);
  const { attempt, payload } = task.stored;
  return tokensLeftIn(state, call.queue) >= 0 && claimed.attempt === attempt && claimed.payload === payload;
};

/** Applies the dequeue of a call, and returns whether it can have got this answer. */
export const claim = (state: State, call: Call, { error, claimed }: Answer, mayMiss: boolean): boolean => {
  if (!state.queues.has(call.queue)) return error === 'queue_not_found';
  const max = call.dequeue?.max ?? 0;
  if (claimed === undefined || claimed.length > max) return false;
  if (!claimed.every((one) => lease(state, call, one, mayMiss))) return false;
  return mayMiss || claimed.length === max || claimableBy(state, call).length === 0;
};
