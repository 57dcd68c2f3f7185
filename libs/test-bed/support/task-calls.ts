import { afterEach, expect } from '@jest/globals';
import {
  completeResult,
  deadTask,
  deadTaskGroup,
  deleteResult,
  type dequeueRequest,
  dequeueResponse,
  type exchangeRequest,
  exchangeResponse,
  explanation,
  failResult,
  holdResult,
  keepaliveResult,
  type NewTaskInput,
  type Page,
  pageOf,
  type Problem,
  queue as queueSchema,
  type queueConfiguration,
  queueDetail,
  releaseResult,
  restartResult,
  resultsOf,
  takeBackResult,
  task,
  taskDetail,
  taskSummary,
  thread,
} from '@spool/contracts';
import type { ApiResponse, Call } from '@spool/test-bed/caller.js';
import { z } from 'zod';
import { LongPollQueues } from '@spool/api/core/long-poll/long-poll-queues.js';
import { TypeFilter } from '@spool/api/core/claim/type-filter.js';
import { expectNoRepairs } from './consistency.js';
import { until } from './eventually.js';
import { freshName, setUpSibling, setUpSpool, type TestSibling } from './spool.js';

/** A task and the token of its lease. */
export interface TaskLease {
  readonly id: string;
  readonly leaseToken: string;
}

/** The options of a failed attempt. */
export interface FailureOptions {
  readonly error?: {
    readonly message: string;
    readonly type?: string | null;
    readonly stack?: string | null;
  };
  readonly retryAfterMs?: number;
  readonly retryable?: boolean;
}

/** The ids of tasks, in their order. */
export const idsOf = (tasks: readonly { readonly id: string }[]): string[] => tasks.map(({ id }) => id);

/** A batch of equal tasks. */
export const repeat = (count: number, given: Partial<NewTaskInput> = {}): Partial<NewTaskInput>[] =>
  Array.from({ length: count }, () => given);

export const hourMs = 3_600_000;

/** The backoff of a queue whose retries are due at once. */
export const noBackoff = { type: 'fixed', initialMs: 0 } as const;

/** The leases of tasks, as the items of a request. */
export const leasesOf = (tasks: readonly TaskLease[]): TaskLease[] =>
  tasks.map(({ id, leaseToken }) => ({ id, leaseToken }));

const isOk = <Result extends { status: string }>(
  result?: Result,
): result is Extract<Result, { status: 'ok' }> => result?.status === 'ok';

/** The first result of a call; throws when it is an error. */
export const okOf = <Result extends { status: string }>([result]: readonly Result[]) => {
  if (!isOk(result)) throw new Error(`The item failed: ${JSON.stringify(result)}`);
  return result;
};

const tasksOfBatch = z.object({ tasks: z.array(task) });

const itemsOf = (tasks: readonly TaskLease[], options: object): object => ({
  items: tasks.map(({ id, leaseToken }) => ({ id, leaseToken, ...options })),
});

const queryOf = (names: Readonly<Record<string, string>>): string => new URLSearchParams(names).toString();

/** Parses a response by the contract; throws for another status or shape. */
export const parseResponse = <Schema extends z.ZodType>(
  schema: Schema,
  expectedStatus: number,
  { status, body }: ApiResponse<unknown>,
): z.output<Schema> => {
  if (status !== expectedStatus)
    throw new Error(`${expectedStatus} was expected, but ${status} came: ${JSON.stringify(body)}`);
  return schema.parse(body);
};

/** The calls on tasks of producers, workers and operators; each response is parsed by the contract. */
export class TaskCalls {
  constructor(readonly call: Call) {}

  async putQueue(queue: string, configuration: z.input<typeof queueConfiguration> = {}): Promise<void> {
    const { status, body } = await this.call('PUT', `/v1/queues/${queue}`, configuration);
    if (status !== 201 && status !== 200) throw new Error(`${status}: ${JSON.stringify(body)}`);
  }

  /** Creates a queue with a unique name; returns the name. */
  async makeQueue(configuration: z.input<typeof queueConfiguration> = {}, name = 'queue'): Promise<string> {
    const queue = freshName(name);
    await this.putQueue(queue, configuration);
    return queue;
  }

  /** Creates a queue with a thread of two members; returns their ids. */
  async makePair(configuration: z.input<typeof queueConfiguration> = {}) {
    const [queue, threadId] = [await this.makeQueue(configuration), freshName('thread')];
    const [first = '', second = ''] = idsOf(await this.enqueueBatch(queue, repeat(2, { threadId })));
    return { queue, threadId, first, second };
  }

  async pause(queue: string, reason?: string) {
    return await this.post(queueSchema, `/v1/queues/${queue}/pause`, { reason });
  }

  async resume(queue: string) {
    return await this.post(queueSchema, `/v1/queues/${queue}/resume`);
  }

  /** Reads a resource. */
  async read<Schema extends z.ZodType>(schema: Schema, path: string) {
    return parseResponse(schema, 200, await this.call('GET', path));
  }

  /** Sends a command. */
  async post<Schema extends z.ZodType>(schema: Schema, path: string, body?: unknown) {
    return parseResponse(schema, 200, await this.call('POST', path, body));
  }

  /** The items of every page of a list. `path` has a query. */
  async pages<Item>(schema: z.ZodType<Page<Item>>, path: string, cursor = ''): Promise<Item[][]> {
    const { items, nextCursor } = await this.read(schema, path + cursor);
    return [
      [...items],
      ...(nextCursor === null ? [] : await this.pages(schema, path, `&cursor=${nextCursor}`)),
    ];
  }

  /** Enqueues a task, by default with the payload null. */
  async enqueue(queue: string, given: Partial<NewTaskInput> = {}) {
    const response = await this.call('POST', `/v1/queues/${queue}/tasks`, { payload: null, ...given });
    return parseResponse(task, 201, response);
  }

  /** Enqueues a batch; returns the tasks in request order. */
  async enqueueBatch(queue: string, given: readonly Partial<NewTaskInput>[]) {
    const tasks = given.map((one) => ({ payload: null, ...one }));
    const response = await this.call('POST', `/v1/queues/${queue}/tasks/batch`, { tasks });
    return parseResponse(tasksOfBatch, 201, response).tasks;
  }

  async dequeue(queue: string, given: Partial<z.input<typeof dequeueRequest>> = {}) {
    const request = { workerId: 'worker-1', ...given };
    return (await this.post(dequeueResponse, `/v1/queues/${queue}/dequeue`, request)).tasks;
  }

  /** Dequeues one task; throws when there is none. */
  async takeOne(queue: string, given: Partial<z.input<typeof dequeueRequest>> = {}) {
    const [taken] = await this.dequeue(queue, { ...given, max: 1 });
    if (taken === undefined) throw new Error(`Nothing could be dequeued from ${queue}.`);
    return taken;
  }

  async exchange(queue: string, request: z.input<typeof exchangeRequest>) {
    return await this.post(exchangeResponse, `/v1/queues/${queue}/exchange`, request);
  }

  /** A queue with its counts. */
  async queue(name: string) {
    return await this.read(queueDetail, `/v1/queues/${name}`);
  }

  async keepalive(tasks: readonly TaskLease[], options: { extendMs?: number; progress?: unknown } = {}) {
    return await this.perItem('/v1/tasks/keepalive', itemsOf(tasks, options), keepaliveResult);
  }

  async complete(tasks: readonly TaskLease[], options: { result?: unknown; followUps?: object[] } = {}) {
    return await this.perItem('/v1/tasks/complete', itemsOf(tasks, options), completeResult);
  }

  async fail(
    tasks: readonly TaskLease[],
    { error = { message: 'broken' }, ...options }: FailureOptions = {},
  ) {
    return await this.perItem('/v1/tasks/fail', itemsOf(tasks, { error, ...options }), failResult);
  }

  async release(tasks: readonly TaskLease[], options: { delayMs?: number } = {}) {
    return await this.perItem('/v1/tasks/release', itemsOf(tasks, options), releaseResult);
  }

  /** The distinct codes of a keepalive, a completion, a failure and a release with one lease. */
  async codesOfEveryCall(held: TaskLease): Promise<string[]> {
    const codes = new Set<string>();
    for (const verb of ['keepalive', 'complete', 'fail', 'release'] as const)
      for (const result of await this[verb]([held])) codes.add(result.status === 'ok' ? 'ok' : result.code);
    return [...codes];
  }

  async takeBack(
    ids: readonly string[],
    options: { countsAttempt?: boolean; dryRun?: boolean; reason?: string } = {},
  ) {
    const items = ids.map((id) => ({ id }));
    return await this.perItem('/v1/tasks/take-back', { items, ...options }, takeBackResult);
  }

  async delete(ids: readonly string[]) {
    return await this.perItem('/v1/tasks/delete', { ids }, deleteResult);
  }

  async restart(request: {
    readonly ids: readonly string[];
    readonly scheduledAt?: string;
    readonly payload?: unknown;
  }) {
    return await this.perItem('/v1/dead-tasks/restart', request, restartResult);
  }

  async deleteDead(ids: readonly string[]) {
    return await this.perItem('/v1/dead-tasks/delete', { ids }, deleteResult);
  }

  async task(id: string) {
    return await this.read(taskDetail, `/v1/tasks/${id}`);
  }

  /** The HTTP status of a read of a task. */
  async statusOf(id: string): Promise<number> {
    return (await this.call('GET', `/v1/tasks/${id}`)).status;
  }

  async explain(id: string) {
    return await this.read(explanation, `/v1/tasks/${id}/explain`);
  }

  /** The first page of a list of tasks. */
  async tasks(names: Readonly<Record<string, string>>) {
    return (await this.read(pageOf(taskSummary), `/v1/tasks?${queryOf(names)}`)).items;
  }

  /** The first page of the DLQ. */
  async deadTasks(names: Readonly<Record<string, string>>) {
    return (await this.read(pageOf(deadTask), `/v1/dead-tasks?${queryOf(names)}`)).items;
  }

  /** The first page of the groups of a queue's dead tasks. */
  async deadGroups(queue: string) {
    return (await this.read(pageOf(deadTaskGroup), `/v1/dead-tasks/groups?queue=${queue}`)).items;
  }

  /** A thread, or null when it does not exist. */
  async thread(threadId: string) {
    const response = await this.call<{ code?: string }>('GET', `/v1/threads/${encodeURIComponent(threadId)}`);
    if (response.status === 404 && response.body.code === 'thread_not_found') return null;
    return parseResponse(thread, 200, response);
  }

  /** Holds, releases or resolves a thread. */
  async command(threadId: string, command: 'hold' | 'release' | 'resolve', body: object = {}) {
    return await this.post(holdResult, `/v1/threads/${threadId}/${command}`, body);
  }

  private async perItem<Result extends z.ZodType>(path: string, body: object, result: Result) {
    return (await this.post(resultsOf(result), path, body)).results;
  }
}

/** One installation with its calls; after each test its rows are consistent, and it has repaired nothing. */
export const setUpReplica = () => {
  const spool = setUpSpool();
  afterEach(() => expectNoRepairs(spool));
  return { spool, here: new TaskCalls(spool.call) };
};

/** One installation of two replicas, as {@link setUpReplica}. */
export const setUpReplicas = () => {
  const spool = setUpSpool();
  const sibling = setUpSibling(spool);
  afterEach(() => expectNoRepairs(spool, sibling));
  return { spool, sibling, here: new TaskCalls(spool.call), elsewhere: new TaskCalls(sibling.call) };
};

const mostTries = 20;
const lockConflictText = 'Another transaction holds a lock that this request needs';

const isLockConflict = ({ status, body }: ApiResponse<unknown>): boolean =>
  status === 503 &&
  typeof body === 'object' &&
  body !== null &&
  String(Reflect.get(body, 'detail')).startsWith(lockConflictText);

/** Repeats a call after a lock timeout, which a busy machine can cause. Returns every other response. */
export const withConflictRetries =
  (call: Call): Call =>
  async <Body>(...request: Parameters<Call>) => {
    for (let tries = 1; ; tries += 1) {
      const response = await call<Body>(...request);
      if (tries === mostTries || !isLockConflict(response)) return response;
    }
  };

/** The durations of calls. */
export class CallTimes {
  private readonly timesMs: number[] = [];

  /** Makes a call and records its duration. */
  async of<Result>(call: () => Promise<Result>): Promise<Result> {
    const startedAt = performance.now();
    const result = await call();
    this.timesMs.push(performance.now() - startedAt);
    return result;
  }

  /** The 95th percentile. Throws without calls. */
  get p95Ms(): number {
    const sorted = [...this.timesMs].sort((left, right) => left - right);
    const value = sorted[Math.ceil(sorted.length * 0.95) - 1];
    if (value === undefined) throw new Error('No calls were timed.');
    return value;
  }
}

/** The p95 of a call of constant cost with noise; a cost that grows with the size is far above it. */
export const flatLimitMs = (smallest: CallTimes): number => 3 * smallest.p95Ms + 20;

const enqueuedAtOnce = 1_000;
const takenAtOnce = 100;

/** Enqueues tasks; `threadOf` returns the thread of each, null for none. */
export const enqueueMany = async (
  calls: TaskCalls,
  queue: string,
  { count, threadOf }: { readonly count: number; readonly threadOf: (index: number) => string | null },
): Promise<void> => {
  for (let from = 0; from < count; from += enqueuedAtOnce) {
    const length = Math.min(enqueuedAtOnce, count - from);
    const tasks = Array.from({ length }, (_, index) => ({ threadId: threadOf(from + index) }));
    await calls.enqueueBatch(queue, tasks);
  }
};

/** Completes all ready tasks and times the dequeues; returns the number of tasks. */
export const drainTiming = async (calls: TaskCalls, queue: string, times: CallTimes): Promise<number> => {
  for (let drained = 0; ;) {
    const taken: readonly TaskLease[] = await times.of(() => calls.dequeue(queue, { max: takenAtOnce }));
    if (taken.length === 0) return drained;
    await calls.complete(taken);
    drained += taken.length;
  }
};

/** A rejected enqueue: status, code and the paths of its issues. */
export type Refusal = [status: number, code: string, paths: string[] | undefined];

export const invalidAt = (...paths: string[]): Refusal => [400, 'validation_failed', paths];

export const tooLargeAt = (...paths: string[]): Refusal => [413, 'payload_too_large', paths];

/** Attempts to enqueue invalid tasks. */
export const refusedEnqueues = (tasks: TaskCalls) => {
  const refusalOf = async (queue: string, body: unknown, path = 'tasks'): Promise<Refusal> => {
    const { status, body: problem } = await tasks.call<Problem>('POST', `/v1/queues/${queue}/${path}`, body);
    return [status, problem.code, problem.errors?.map((error) => error.path)];
  };
  const expectNothingIn = async (queue: string): Promise<void> => {
    expect(await tasks.tasks({ queue })).toEqual([]);
  };
  return { refusalOf, expectNothingIn };
};

/** Creates two items for every list, so that each has a second page. */
export const makeListFixtures = async (tasks: TaskCalls): Promise<void> => {
  await tasks.putQueue('orders');
  await tasks.putQueue('scratch');
  const member = { threadId: 'customer-42', type: 'send-webhook' };
  await tasks.enqueueBatch('orders', [{}, {}, member, member, { threadId: 'customer-43' }]);
  const [dying, alsoDying, running] = await tasks.dequeue('orders', { max: 3, workerId: 'worker-1' });
  await tasks.dequeue('scratch', { workerId: 'worker-2' });
  if (dying === undefined || alsoDying === undefined || running === undefined)
    throw new Error('Nothing is ready.');
  await tasks.fail([dying], { error: { message: 'broken', type: 'Broken' }, retryable: false });
  await tasks.fail([alsoDying], { error: { message: 'late', type: 'Late' }, retryable: false });
  await tasks.fail([running], { retryAfterMs: 0 });
  await tasks.dequeue('orders', { max: 3, workerId: 'worker-1' });
  await tasks.enqueueBatch('scratch', [{}, {}]);
  await tasks.fail(await tasks.dequeue('scratch', { max: 2 }), { retryable: false });
  for (const _ of ['over two tasks', 'over none'])
    await tasks.call('POST', '/v1/operations', { action: 'delete', filter: { queue: 'scratch' } });
  for (const name of ['nightly', 'yearly']) {
    await tasks.call('PUT', `/v1/schedules/${name}`, {
      queue: 'orders',
      task: { payload: { report: name } },
      specs: [{ cron: '@yearly' }],
      overlap: 'queue',
    });
    for (const _ of ['once', 'twice']) await tasks.call('POST', `/v1/schedules/${name}/trigger`);
  }
  for (const threadId of ['ledger-1', 'ledger-2']) await tasks.command(threadId, 'hold', { reason: 'audit' });
  for (const limitKey of ['initech', 'globex'])
    await tasks.call('POST', '/v1/queues/orders/overrides/pause', { limitKey });
  await tasks.call('POST', '/v1/api-keys', { name: 'another', scopes: ['read'] });
};

/** Waits until this number of callers, of these types or of all, have found no task in a queue and wait for one. */
export const untilWaiting = async (
  { application }: Pick<TestSibling, 'application'>,
  queue: string,
  callers = 1,
  types?: readonly (string | null)[],
): Promise<void> => {
  const filter = types === undefined ? undefined : new TypeFilter(types);
  await until(
    `${callers} callers who wait on ${queue}`,
    () => application.app.get(LongPollQueues).find(queue, filter)?.waitingCount === callers,
  );
};
