import type { Command, ItemResult } from '@spool/oracle/commands.js';
import { isLive, newInstallation, type Installation, type Task } from '@spool/oracle/installation.js';
import { perform } from '@spool/oracle/model.js';
import type { Attempt, FinalState, ListedTask, OperationRecord } from '../src/checker/evidence.js';
import { commandOf } from '../src/checker/replay.js';
import {
  emptyRequest,
  emptyResponse,
  type CallRequest,
  type CallResponse,
  type ClaimedTask,
  type EnqueuedTask,
  type Entry,
  type Item,
  type SentTask,
} from '../src/history.js';
import { Random } from '../src/random.js';
import { trafficQueues } from '../src/traffic/traffic-plan.js';

/** The start and the end of a call. */
export type Span = readonly [startedAtMs: number, endedAtMs: number];

/** An entry of a history; the response is null for an unknown call. */
export const makeEntry = (
  [startedAtMs, endedAtMs]: Span,
  request: Partial<CallRequest>,
  response: Partial<CallResponse> | null,
): Entry => ({
  startedAtMs,
  endedAtMs,
  request: { ...emptyRequest, ...request },
  status: response === null ? 'unknown' : 'answered',
  response: response === null ? null : { ...emptyResponse, ...response },
  reason: null,
});

/** Performs a command on the model, correctly or with a bug. */
export type Service = (model: Installation, command: Command, nowMs: number) => ItemResult[];

const threadIdOf = (task: Task | undefined): string | null => {
  const thread = task?.thread ?? null;
  return thread === null ? null : thread.slice(thread.indexOf('/') + 1);
};

const taskOf = (model: Installation, id: number): Task | undefined =>
  model.tasks.find((task) => task.id === id);

/** Changes the tasks of accepted items. */
const after =
  (kind: Command['kind'], change: (task: Task, model: Installation, nowMs: number) => void): Service =>
  (model, command, nowMs) => {
    const results = perform(model, command, nowMs);
    if (command.kind !== kind) return results;
    for (const { id, status } of results) {
      const task = taskOf(model, id);
      if (status === 'ok' && task !== undefined) change(task, model, nowMs);
    }
    return results;
  };

const without = (model: Installation, hidden: readonly Task[], run: () => ItemResult[]): ItemResult[] => {
  const { tasks } = model;
  model.tasks = tasks.filter((task) => !hidden.includes(task));
  try {
    return run();
  } finally {
    model.tasks = [...tasks.filter((task) => hidden.includes(task)), ...model.tasks].sort(
      (left, right) => left.id - right.id,
    );
  }
};

/** Services with one bug each, which the checker must detect. */
export const wrongServices: Readonly<Record<string, Service>> = {
  'a second member of a thread is handed out': (model, command, nowMs) =>
    command.kind === 'dequeue'
      ? without(
          model,
          model.tasks.filter(({ state }) => state === 'IN_PROGRESS'),
          () => perform(model, command, nowMs),
        )
      : perform(model, command, nowMs),
  'the head is the member with the smallest id': (model, command, nowMs) => {
    if (command.kind !== 'dequeue') return perform(model, command, nowMs);
    const isOlder = (task: Task, other: Task): boolean =>
      other.thread === task.thread && other.state === 'ENQUEUED' && other.id < task.id;
    const behind = model.tasks.filter(
      (task) =>
        task.thread !== null &&
        task.state === 'ENQUEUED' &&
        model.tasks.some((other) => isOlder(task, other)),
    );
    return without(model, behind, () => perform(model, command, nowMs));
  },
  'any token is accepted as the current one': (model, command, nowMs) => {
    if (command.kind !== 'complete' && command.kind !== 'keepalive') return perform(model, command, nowMs);
    const items = command.items.map(({ id, token }) => ({
      id,
      token: taskOf(model, id)?.lease?.token ?? token,
    }));
    return perform(model, { ...command, items }, nowMs);
  },
  'a completed task runs again': after('complete', (task) => {
    task.state = 'ENQUEUED';
  }),
  'a retry is due at once': after('fail', (task, _model, nowMs) => {
    task.scheduledAtMs = Math.min(task.scheduledAtMs, nowMs);
    task.eligibleAtMs = task.scheduledAtMs;
  }),
  'a release counts as an attempt': after('release', (task) => {
    task.attempt += 1;
  }),
  'a lapse does not count as an attempt': after('lapse', (task) => {
    if (task.state === 'ENQUEUED') task.attempt -= 1;
  }),
  'a lease gets the token of an earlier one': after('dequeue', (task, model) => {
    if (task.lease !== null) model.nextToken = task.lease.token;
  }),
  'a dead task is restarted twice': (model, command, nowMs) => {
    if (command.kind === 'restart')
      for (const id of command.ids) {
        const task = taskOf(model, id);
        if (task?.state === 'RESTARTED') task.state = 'DEAD';
      }
    return perform(model, command, nowMs);
  },
  'a restarted task gets an earlier time': after('restart', (task, model) => {
    const arrived = taskOf(model, task.replacedBy ?? 0);
    if (arrived !== undefined) arrived.scheduledAtMs = 0;
  }),
  'a deleted task is live again': after('delete', (task) => {
    task.state = 'ENQUEUED';
  }),
  'an undo reverts a restart that has started': (model, command, nowMs) => {
    if (command.kind === 'revert')
      for (const id of command.ids) {
        const task = taskOf(model, id);
        if (task?.state === 'ENQUEUED') task.attempt = 0;
      }
    return perform(model, command, nowMs);
  },
  'an undo leaves the restarted task': (model, command, nowMs) => {
    const results = perform(model, command, nowMs);
    for (const { id, status } of command.kind === 'revert' && results.length > 0 ? results : []) {
      const task = taskOf(model, id);
      if (status === 'ok' && task !== undefined) task.state = 'ENQUEUED';
    }
    return results;
  },
  "a task's own backoff is ignored": (model, command, nowMs) =>
    perform(
      model,
      command.kind === 'enqueue'
        ? { ...command, tasks: command.tasks.map(({ backoff: _backoff, ...task }) => task) }
        : command,
      nowMs,
    ),
  'a restarted task loses its type': after('restart', (task, model) => {
    const arrived = taskOf(model, task.replacedBy ?? 0);
    if (arrived !== undefined) arrived.type = null;
  }),
  'a key that was used before makes another task': (model, command, nowMs) => {
    if (command.kind === 'enqueue') model.dedupKeys = [];
    return perform(model, command, nowMs);
  },
  'a lapsed attempt is retried too late': after('lapse', (task) => {
    if (task.state === 'ENQUEUED') task.scheduledAtMs += 5;
  }),
  'a completed task has no result': after('complete', (task) => {
    delete task.result;
  }),
  'an earlier arrival does not displace the head': after('enqueue', (task, model) => {
    const before = model.tasks.filter(
      ({ thread, state, id }) => thread === task.thread && state === 'ENQUEUED' && id < task.id,
    );
    for (const other of before) other.scheduledAtMs = Math.min(other.scheduledAtMs, task.scheduledAtMs);
  }),
};

/** The history of a simulated run, and what is read after it. */
export interface Simulation {
  readonly entries: readonly Entry[];
  readonly operations: readonly OperationRecord[];
  readonly undosStartedAtMs: ReadonlyMap<string, number>;
  readonly readAtMs: number;
  readonly listed: readonly ListedTask[];
  readonly finalStates: ReadonlyMap<number, FinalState>;
  readonly attempts: ReadonlyMap<number, number>;
}

const startMs = 1_900_000_000_000;
const threads = ['A', 'B', null];
const queueNames = trafficQueues.map(({ name }) => name);
const types = [undefined, 'mail'];
const ownBackoff = { type: 'fixed', initialMs: 45, factor: 1, maxMs: 45 } as const;
const timeoutMs = 30;

interface StartedCall {
  readonly client: number;
  readonly request: CallRequest;
  readonly startedAtMs: number;
}

/** Clients with latencies and lost responses over the model, in simulated time. */
export class Simulator {
  private readonly model: Installation = newInstallation(trafficQueues);
  private readonly entries: Entry[] = [];
  private readonly attempts = new Map<number, (Attempt & { token: number })[]>();
  private readonly enqueuedAtMs = new Map<number, number>();
  private readonly operations: OperationRecord[] = [];
  private readonly undosStartedAtMs = new Map<string, number>();
  private lastSent: SentTask | null = null;
  private readonly held: ClaimedTask[] = [];
  private readonly dead: number[] = [];
  private readonly reportedIds: number[] = [];
  private nowMs = startMs;
  private readonly generations: number[];

  constructor(
    private readonly random: Random,
    private readonly clients: number,
    private readonly service: Service = perform,
  ) {
    this.generations = Array.from({ length: clients }, () => 0);
  }

  /** Runs calls, and then completes all remaining tasks. */
  run(calls: number): Simulation {
    const due: { atMs: number; run: () => void }[] = [];
    const at = (atMs: number, run: () => void): void => void due.push({ atMs, run });
    let remaining = calls;
    const startCall = (client: number): void => {
      if (remaining <= 0) return;
      remaining -= 1;
      const call = { client, request: this.nextRequest(client), startedAtMs: this.nowMs };
      const isLost = this.random.happens(6);
      const takesEffect = !isLost || this.random.happens(50);
      const effectMs = this.nowMs + this.random.between(0, 15) + (isLost ? this.random.between(0, 60) : 0);
      const endMs = isLost ? this.nowMs + 20 : effectMs + this.random.between(0, 15) + 0.5;
      let response: CallResponse | null = null;
      if (takesEffect) at(effectMs, () => (response = this.perform(call)));
      at(endMs, () => {
        this.record(call, isLost ? null : response);
        at(this.nowMs + this.random.between(0, 10), () => startCall(client));
      });
    };
    for (let client = 0; client < this.clients; client += 1) at(this.nowMs, () => startCall(client));
    while (due.length > 0) {
      due.sort((one, other) => one.atMs - other.atMs);
      const next = due.shift();
      if (next === undefined) break;
      this.nowMs = Math.max(this.nowMs, next.atMs);
      if (this.random.happens(30)) this.sweep();
      if (this.random.happens(3)) this.operate();
      if (this.random.happens(3)) this.undo();
      next.run();
    }
    this.drain();
    return {
      entries: this.entries,
      operations: this.operations,
      undosStartedAtMs: this.undosStartedAtMs,
      readAtMs: this.nowMs,
      listed: this.listed(),
      finalStates: this.finalStates(),
      attempts: this.finalAttempts(),
    };
  }

  /** Restarts or deletes a dead task, as an operation that no response reports. */
  private operate(): void {
    const dead = this.random.pick(this.model.tasks.filter(({ state }) => state === 'DEAD'));
    if (dead === undefined) return;
    const isRestart = this.random.happens(75);
    const [result] = this.performCommand({ kind: isRestart ? 'restart' : 'delete-dead', ids: [dead.id] });
    if (result?.status !== 'ok') return;
    const { newId } = result;
    if (newId !== undefined) this.recordArrival(newId, Math.floor(this.nowMs));
    const at = new Date(this.nowMs).toISOString();
    this.operations.push({
      operation: {
        id: String(this.operations.length + 1),
        state: 'completed',
        undo: null,
        createdAt: at,
        finishedAt: at,
      },
      tasks: [
        {
          id: String(dead.id),
          newId: newId === undefined ? null : String(newId),
          outcome: isRestart ? 'restarted' : 'deleted',
        },
      ],
    });
  }

  /** Undoes the last restart by an operation, if the task has not started. */
  private undo(): void {
    const index = this.operations.length - 1;
    const last = this.operations[index];
    const [task] = last?.tasks ?? [];
    const newId = task?.newId ?? null;
    if (last === undefined || task === undefined || newId === null || task.outcome !== 'restarted') return;
    this.undosStartedAtMs.set(last.operation.id, this.nowMs);
    const [result] = this.performCommand({ kind: 'revert', ids: [Number(newId)] });
    if (result?.status === 'ok')
      this.operations[index] = { ...last, tasks: [{ ...task, outcome: 'undone' }] };
  }

  private nextRequest(client: number): CallRequest {
    const roll = this.random.between(1, 100);
    const queue = this.random.pick(queueNames) ?? 'plain';
    // One of the last ten holds, so that some are used long after their lapse.
    const place = Math.max(0, this.held.length - 1 - this.random.between(0, 9));
    const [hold] = this.held.splice(place, this.random.happens(60) ? 1 : 0);
    if (roll <= 25) return { ...emptyRequest, ...this.sending(queue) };
    if (roll <= 55) return this.claim(client, queue);
    if (roll <= 60) return { ...emptyRequest, items: this.anyId((id) => ({ verb: 'delete', id })) };
    if (roll <= 68) {
      const scheduledAtMs = Math.floor(this.nowMs) + this.random.between(-50, 20);
      return { ...emptyRequest, items: this.anyId((id) => ({ verb: 'reschedule', id, scheduledAtMs })) };
    }
    const dead = new Set([this.random.pick(this.dead), this.random.pick(this.dead)]);
    const restarts = [...dead].flatMap((id): Item[] => (id === undefined ? [] : [{ verb: 'restart', id }]));
    if (roll <= 76 && restarts.length > 0) return { ...emptyRequest, items: restarts };
    if (hold === undefined) return this.claim(client, queue);
    const { id, token } = hold;
    if (this.random.happens(30)) this.held.push(hold);
    const item = this.random.pick<Item>([
      { verb: 'complete', id, token },
      { verb: 'complete', id, token, result: `result of ${token}` },
      {
        verb: 'fail',
        id,
        token,
        retryable: !this.random.happens(30),
        ...(this.random.happens(50) ? { retryAfterMs: this.random.between(0, 40) } : {}),
      },
      { verb: 'release', id, token },
      { verb: 'keepalive', id, token },
    ]);
    return { ...emptyRequest, items: item === undefined ? [] : [item] };
  }

  private claim(client: number, queue: string): CallRequest {
    const workerId = `client-${client}.${this.generations[client]}`;
    const claim = { max: this.random.between(1, 3), waitMs: 0, workerId, keepaliveTimeoutMs: timeoutMs };
    return { ...emptyRequest, queue, claim };
  }

  /** A new task, or the last one with a key again. */
  private sending(queue: string): Pick<CallRequest, 'queue' | 'sent'> {
    const isRepeat = this.random.happens(15) && this.lastSent !== null;
    if (isRepeat && this.lastSent !== null) return { queue: 'plain', sent: [this.lastSent] };
    const task = this.newTask();
    if (!this.random.happens(20)) return { queue, sent: [task] };
    this.lastSent = { ...task, dedupKey: task.marker };
    return { queue: 'plain', sent: [this.lastSent] };
  }

  private newTask(): SentTask {
    const early = this.random.happens(30)
      ? { scheduledAtMs: Math.floor(this.nowMs) - this.random.between(0, 100) }
      : {};
    const marker = `m${this.random.between(0, 0x7fffffff)}`;
    const type = this.random.pick(types);
    return {
      marker,
      threadId: this.random.pick(threads) ?? null,
      ...early,
      ...(type === undefined ? {} : { type }),
      ...(this.random.happens(20) ? { backoff: ownBackoff } : {}),
    };
  }

  private anyId(make: (id: number) => Item): Item[] {
    // Clients have only the ids that a response reports.
    const id = this.random.pick(this.reportedIds);
    return id === undefined ? [{ verb: 'delete', id: 999_999 }] : [make(id)];
  }

  private performCommand(command: Command): ItemResult[] {
    return this.service(this.model, command, Math.floor(this.nowMs));
  }

  private perform({ request }: StartedCall): CallResponse {
    const nowMs = Math.floor(this.nowMs);
    const enqueued = request.sent.map((sent): EnqueuedTask => {
      const tasks = [{ queue: request.queue ?? '', payload: sent.marker, ...sent }];
      const [result] = this.performCommand({ kind: 'enqueue', tasks });
      if (result?.status !== 'ok') throw new Error('A task was not accepted.');
      const { id, scheduledAtMs = 0 } = result;
      if (result.deduplicated === true) return { id, enqueuedAtMs: 0, scheduledAtMs: 0, deduplicated: true };
      this.recordArrival(id, nowMs);
      return { id, enqueuedAtMs: nowMs, scheduledAtMs };
    });
    return {
      enqueued,
      results: this.performItems(request.items, nowMs),
      claimed: this.performClaim(request, nowMs),
    };
  }

  /** Restarts tasks in their old order, and returns the results in the order of the request. */
  private performItems(items: readonly Item[], nowMs: number): CallResponse['results'] {
    const placeOf = ({ verb, id }: Item): number =>
      verb === 'restart' ? (this.model.tasks.find((task) => task.id === id)?.scheduledAtMs ?? 0) : 0;
    const inOrder = [...items.entries()].toSorted(
      ([, left], [, right]) =>
        placeOf(left) - placeOf(right) || (left.verb === 'restart' ? left.id - right.id : 0),
    );
    const results: CallResponse['results'][number][] = [];
    for (const [index, item] of inOrder) results[index] = this.performItem(item, nowMs);
    return results;
  }

  private recordArrival(id: number, nowMs: number): void {
    this.enqueuedAtMs.set(id, nowMs);
  }

  /** Records when the tasks arrived that were forwarded just now. */
  private recordForwarded(): void {
    for (const { id, forwardedFrom } of this.model.tasks)
      if (forwardedFrom !== null && !this.enqueuedAtMs.has(id))
        this.recordArrival(id, Math.floor(this.nowMs));
  }

  private performItem(item: Item, nowMs: number): CallResponse['results'][number] {
    const [result] = this.performCommand(commandOf(item, [item]));
    if (result === undefined) throw new Error('An item has no result.');
    if (result.status === 'ok') {
      if (item.verb === 'complete' || item.verb === 'fail')
        this.endAttempt(item.id, item.verb === 'complete' ? 'completed' : 'failed');
      if (item.verb === 'release') this.attempts.get(item.id)?.pop();
      if (result.outcome === 'dead') this.dead.push(item.id);
      if (result.newId !== undefined) this.recordArrival(result.newId, nowMs);
      this.recordForwarded();
    }
    return result;
  }

  private performClaim({ queue, claim }: CallRequest, nowMs: number): ClaimedTask[] {
    if (claim === null || queue === null) return [];

    return this.performCommand({ kind: 'dequeue', queue, ...claim }).flatMap((result): ClaimedTask[] => {
      if (result.status !== 'ok') return [];
      const { id, attempt = 0, token = 0, leaseExpiresAtMs = 0 } = result;
      const task = this.model.tasks.find((one) => one.id === id);
      const { workerId } = claim;
      const started = { attempt, workerId, startedAtMs: nowMs, endedAtMs: null, outcome: null, token };
      this.attempts.set(id, [...(this.attempts.get(id) ?? []), started]);
      return [
        {
          id,
          token,
          queue,
          threadId: threadIdOf(task),
          type: task?.type ?? null,
          marker: String(task?.payload),
          attempt,
          maxAttempts: task?.maxAttempts ?? 0,
          enqueuedAtMs: this.enqueuedAtMs.get(id) ?? 0,
          scheduledAtMs: task?.scheduledAtMs ?? 0,
          leaseExpiresAtMs,
        },
      ];
    });
  }

  private endAttempt(id: number, outcome: 'completed' | 'failed' | 'lapsed'): void {
    const attempts = this.attempts.get(id) ?? [];
    const last = attempts.pop();
    if (last !== undefined) attempts.push({ ...last, outcome, endedAtMs: Math.floor(this.nowMs) });
  }

  private sweep(): void {
    for (const { id, status } of this.performCommand({ kind: 'lapse' }))
      if (status === 'ok') this.endAttempt(id, 'lapsed');
    this.recordForwarded();
  }

  private record({ client, request, startedAtMs }: StartedCall, response: CallResponse | null): void {
    this.held.push(...(response?.claimed ?? []));
    for (const { id } of [...(response?.enqueued ?? []), ...(response?.claimed ?? [])])
      this.reportedIds.push(id);
    if (response === null) this.generations[client] = (this.generations[client] ?? 0) + 1;
    this.entries.push(makeEntry([startedAtMs, this.nowMs], request, response));
  }

  private drain(): void {
    for (let rounds = 0; rounds < 500 && this.model.tasks.some(isLive); rounds += 1) {
      for (const queue of queueNames) {
        const request = this.claim(0, queue);
        const claiming = { client: 0, request, startedAtMs: this.nowMs };
        const response = this.perform(claiming);
        this.nowMs += 1;
        this.record(claiming, response);
        for (const { id, token } of response.claimed) {
          const items: Item[] = [{ verb: 'complete', id, token }];
          const settling = { client: 0, request: { ...emptyRequest, items }, startedAtMs: this.nowMs };
          this.record(settling, this.perform(settling));
        }
      }
      this.nowMs += 10;
      this.sweep();
    }
  }

  private finalAttempts(): Map<number, number> {
    return new Map(this.visible().map(({ id, attempt }) => [id, attempt]));
  }

  private visible() {
    return this.model.tasks.filter(({ state }) => state !== 'DELETED' && state !== 'DISCARDED');
  }

  private listed(): ListedTask[] {
    return this.visible().map(({ id, queue, state, restartedFrom, forwardedFrom, replacedBy }) => ({
      id: String(id),
      queue,
      enqueuedAt: new Date(this.enqueuedAtMs.get(id) ?? 0).toISOString(),
      ...(restartedFrom === null ? {} : { restartedFrom: String(restartedFrom) }),
      ...(forwardedFrom === null ? {} : { deadLetter: { taskId: String(forwardedFrom) } }),
      ...(state === 'RESTARTED' ? { restartedAs: String(replacedBy) } : {}),
      ...(state === 'FORWARDED' ? { forwardedAs: String(replacedBy) } : {}),
    }));
  }

  private finalStates(): Map<number, FinalState> {
    return new Map(
      this.visible().map((task): [number, FinalState] => {
        const { id, queue, state, restartedFrom, type, payload, result } = task;
        const final: FinalState = {
          id,
          marker: String(payload),
          queue,
          threadId: threadIdOf(task),
          state: state === 'DELETED' || state === 'DISCARDED' ? 'DEAD' : state,
          type,
          result: typeof result === 'string' ? result : null,
          enqueuedAtMs: this.enqueuedAtMs.get(id) ?? 0,
          restartedFrom,
          attempts: this.attempts.get(id) ?? [],
        };
        return [id, final];
      }),
    );
  }
}
