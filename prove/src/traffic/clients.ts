import { setTimeout as pause } from 'node:timers/promises';
import {
  auditEntry,
  deadTask,
  dequeueResponse,
  enqueuedTask,
  entriesOf,
  exchangeResponse,
  itemRefusal,
  leasedTask,
  operation,
  operationTask,
  pageOf,
  queue as queueSchema,
  routes,
  schedule as scheduleSchema,
  task,
  taskDetail,
  taskSummary,
  threadHistory,
  type AuditEntry,
  type DeadTask,
  type Join,
  type Operation,
  type OperationTask,
  type QueueCounts,
  type Schedule,
  type TaskDetail,
  type TaskSummary,
} from '@spool/contracts';
import type { WholeHistory } from '../checker/thread-history-checks.js';
import type { OverrideChange } from '@spool/oracle/overrides.js';
import { z } from 'zod';
import {
  emptyRequest,
  emptyResponse,
  nowMs,
  type CallRequest,
  type CallResponse,
  type ClaimedTask,
  type ClaimRequest,
  type EnqueuedTask,
  type Entry,
  type Item,
  type QueueCommand,
  type SentFollowUp,
  type SentTask,
  type ServiceResult,
} from '../history.js';
import type { Installation } from '../installation.js';
import type { Random } from '../random.js';
import { answerWithinMs } from '../faults/unanswered-calls.js';
import { markerIn, payloadOf } from '../payloads.js';

const itemResult = z.object({
  status: z.enum(['ok', 'error']),
  code: z.string().optional(),
  outcome: z.string().optional(),
  scheduledAt: z.string().optional(),
  leaseExpiresAt: z.string().optional(),
  newId: z.string().optional(),
  promoted: z.string().optional(),
  reservedIds: z.array(z.string()).optional(),
  followUpIds: z.array(z.string()).optional(),
});
const results = z.object({ results: z.array(z.union([itemResult, itemRefusal])) });
const batchResponse = z.object({ tasks: z.array(enqueuedTask) });

const serviceResultOf = (given: z.output<typeof itemResult>): ServiceResult => ({
  status: given.status,
  ...(given.code === undefined ? {} : { code: given.code }),
  ...(given.outcome === undefined ? {} : { outcome: given.outcome }),
  ...(given.scheduledAt === undefined ? {} : { scheduledAtMs: Date.parse(given.scheduledAt) }),
  ...(given.leaseExpiresAt === undefined ? {} : { leaseExpiresAtMs: Date.parse(given.leaseExpiresAt) }),
  ...(given.newId === undefined ? {} : { newId: Number(given.newId) }),
  ...(given.promoted === undefined ? {} : { promoted: Number(given.promoted) }),
  ...(given.reservedIds === undefined ? {} : { reservedIds: given.reservedIds.map(Number) }),
  ...(given.followUpIds === undefined ? {} : { followUpIds: given.followUpIds.map(Number) }),
});

const enqueuedTaskOf = (given: z.output<typeof enqueuedTask>): EnqueuedTask => {
  const id = Number(given.id);
  const repeated = given.deduplicated === true ? { deduplicated: true as const } : {};
  if (!('scheduledAt' in given)) return { id, scheduledAtMs: 0, enqueuedAtMs: 0, ...repeated };
  const { scheduledAt, enqueuedAt } = given;
  const shown = { queue: given.queue, marker: markerIn(given.payload) };
  return {
    id,
    scheduledAtMs: Date.parse(scheduledAt),
    enqueuedAtMs: Date.parse(enqueuedAt),
    shown,
    ...repeated,
  };
};

const claimedTaskOf = (given: z.output<typeof leasedTask>): ClaimedTask => ({
  id: Number(given.id),
  token: Number(given.leaseToken),
  queue: given.queue,
  threadId: given.threadId,
  type: given.type,
  marker: markerIn(given.payload),
  ...(given.tags === undefined ? {} : { tags: given.tags }),
  attempt: given.attempt,
  maxAttempts: given.maxAttempts,
  enqueuedAtMs: Date.parse(given.enqueuedAt),
  scheduledAtMs: Date.parse(given.scheduledAt),
  leaseExpiresAtMs: Date.parse(given.leaseExpiresAt),
  ...(given.possiblyRun === true ? { possiblyRun: true } : {}),
  ...(given.reservation === undefined ? {} : { reservation: given.reservation.map(claimedTaskOf) }),
});

const claimsOf = ({ tasks, leaseMs }: z.output<typeof dequeueResponse>) => ({
  claimed: tasks.map(claimedTaskOf),
  ...(leaseMs === undefined ? {} : { leaseMs }),
});

const isoTime = (timeMs: number): string => new Date(timeMs).toISOString();

const timeBody = (scheduledAtMs: number | undefined): object =>
  scheduledAtMs === undefined ? {} : { scheduledAt: isoTime(scheduledAtMs) };

/** A key that is no marker belongs to several tasks: the model lets the key alone decide. */
const sentBody = ({ marker, scheduledAtMs, expiresAtMs, isCompared, ...sent }: SentFollowUp): object => ({
  payload: payloadOf(marker),
  ...sent,
  ...(sent.dedupKey === undefined || sent.dedupKey === marker || isCompared === true
    ? {}
    : { dedupMatch: 'key' }),
  ...timeBody(scheduledAtMs),
  ...(expiresAtMs === undefined ? {} : { expiresAt: isoTime(expiresAtMs) }),
});

/** The error type of a failed attempt whose item names none. */
export const usualErrorType = 'OnPurpose';

const itemBody = (item: Extract<Item, { token: number }>): object => {
  const { verb: _verb, id, token, ...options } = item;
  const lease = { id: String(id), leaseToken: String(token) };
  if (item.verb === 'complete' && item.followUps !== undefined)
    return { ...lease, ...options, followUps: item.followUps.map(sentBody) };
  if (item.verb !== 'fail') return { ...lease, ...options };
  const { retryable, retryAfterMs, errorType = usualErrorType } = item;
  const error = { message: 'A failure on purpose.', type: errorType };
  return { ...lease, retryable, error, ...(retryAfterMs === undefined ? {} : { retryAfterMs }) };
};

/** An HTTP request, and how its response body is read. */
interface HttpRequest {
  readonly method: string;
  readonly path: string;
  readonly body: unknown;
  readonly headers?: Readonly<Record<string, string>>;
  readonly read: (body: unknown) => Partial<CallResponse>;
}

const post = (path: string, body: unknown, read: HttpRequest['read']): HttpRequest => ({
  method: 'POST',
  path,
  body,
  read,
});

const readResults = (body: unknown): Partial<CallResponse> => ({
  results: results.parse(body).results.map(serviceResultOf),
});

const itemsOf = (items: readonly Item[], verb: Item['verb']): object[] =>
  items.flatMap((item) => (item.verb === verb && 'token' in item ? [itemBody(item)] : []));

const requestForItems = (item: Item, items: readonly Item[]): HttpRequest => {
  const ids = items.map(({ id }) => String(id));
  switch (item.verb) {
    case 'delete':
      return post('/v1/tasks/delete', { ids }, readResults);
    case 'restart': {
      const payload = item.marker === undefined ? {} : { payload: payloadOf(item.marker) };
      const body = { ids, ...timeBody(item.scheduledAtMs), ...payload };
      return post('/v1/dead-tasks/restart', body, readResults);
    }
    case 'reschedule':
      return {
        method: 'PATCH',
        path: `/v1/tasks/${item.id}`,
        body: { scheduledAt: isoTime(item.scheduledAtMs) },
        read: (body) => ({
          results: [{ status: 'ok', scheduledAtMs: Date.parse(task.parse(body).scheduledAt) }],
        }),
      };
    default:
      return post(`/v1/tasks/${item.verb}`, { items: itemsOf(items, item.verb) }, readResults);
  }
};

const requestForSent = (queue: string, sent: readonly SentTask[]): HttpRequest => {
  const [first] = sent;
  if (first !== undefined && sent.length === 1)
    return post(`/v1/queues/${queue}/tasks`, sentBody(first), (body) => ({
      enqueued: [enqueuedTaskOf(enqueuedTask.parse(body))],
    }));
  return post(`/v1/queues/${queue}/tasks/batch`, { tasks: sent.map(sentBody) }, (body) => ({
    enqueued: batchResponse.parse(body).tasks.map(enqueuedTaskOf),
  }));
};

const requestForExchange = (
  queue: string,
  items: readonly Item[],
  claim: ClaimRequest | null,
): HttpRequest => {
  const named = itemsOf(items, 'running');
  const body = {
    complete: itemsOf(items, 'complete'),
    fail: itemsOf(items, 'fail'),
    ...(named.length === 0 ? {} : { running: named }),
    ...(claim === null ? {} : { dequeue: claim }),
  };
  return post(`/v1/queues/${queue}/exchange`, body, (given) => {
    const { complete, fail, running = [], ...dequeued } = exchangeResponse.parse(given);
    return {
      results: [...complete, ...fail, ...running].map((one) => serviceResultOf(itemResult.parse(one))),
      ...claimsOf(dequeued),
    };
  });
};

/** Converts a call to its HTTP request. */
const toHttpRequest = (request: CallRequest): HttpRequest => {
  const { queue, sent, items, claim, queueCommand, idempotencyKey } = request;
  const [item] = items;
  if (queue === null) {
    if (item === undefined) throw new Error('An empty call cannot be sent.');
    return requestForItems(item, items);
  }
  const headers = idempotencyKey === undefined ? {} : { 'idempotency-key': idempotencyKey };
  if (sent.length > 0) return { ...requestForSent(queue, sent), headers };
  if (queueCommand !== null) return post(`/v1/queues/${queue}/${queueCommand}`, {}, () => ({}));
  if (claim !== null && item === undefined)
    return post(`/v1/queues/${queue}/dequeue`, claim, (body) => claimsOf(dequeueResponse.parse(body)));
  return requestForExchange(queue, items, claim);
};

/** Keeps clients from spinning while no replica runs. */
const pauseAfterFailureMs = 20;

const problem = z.object({ code: z.string() });

const parseBody = (text: string): unknown => (text === '' ? undefined : JSON.parse(text));

type CallEnd = Pick<Entry, 'status' | 'response' | 'reason'>;

/** The end of a call with an error status. A refused reschedule counts as the result of its one item. */
const refusalOf = (request: CallRequest, status: number, text: string): CallEnd => {
  const { code } = problem.parse(parseBody(text));
  if (status >= 500) return { status: 'unknown', response: null, reason: `${status} ${code}` };
  const [item] = request.items;
  if (item?.verb === 'reschedule')
    return {
      status: 'answered',
      response: { ...emptyResponse, results: [{ status: 'error', code }] },
      reason: null,
    };
  return { status: 'refused', response: null, reason: `${status} ${code}` };
};

const isRefusedConnection = (error: unknown): boolean => {
  const cause = error instanceof Error ? error.cause : undefined;
  return cause instanceof Error && 'code' in cause && cause.code === 'ECONNREFUSED';
};

/** A client that calls random replicas and records every call. It never retries. */
export class RecordingClient {
  constructor(
    readonly name: string,
    private readonly installation: Pick<
      Installation,
      'recorder' | 'runningIndexes' | 'urlOf' | 'credentials'
    >,
    private readonly random: Random,
    /** The time without a response after which it hangs up. */
    private readonly timeoutMs = answerWithinMs,
  ) {}

  /** Enqueues tasks, all or nothing. */
  enqueue(queue: string, sent: readonly SentTask[]): Promise<Entry> {
    return this.call({ ...emptyRequest, queue, sent });
  }

  dequeue(queue: string, claim: ClaimRequest): Promise<Entry> {
    return this.call({ ...emptyRequest, queue, claim });
  }

  /** Performs items of one verb; a reschedule has one item. */
  settle(items: readonly Item[]): Promise<Entry> {
    return this.call({ ...emptyRequest, items });
  }

  /** Completes tasks, fails tasks and claims others in one transaction. The items are in the order of a report (A3). */
  exchange(queue: string, items: readonly Item[], claim: ClaimRequest | null): Promise<Entry> {
    return this.call({ ...emptyRequest, queue, items, claim });
  }

  /** Pauses or resumes a queue. */
  sendQueueCommand(queue: string, queueCommand: QueueCommand): Promise<Entry> {
    return this.call({ ...emptyRequest, queue, queueCommand });
  }

  /** Holds or releases a thread. Returns whether that was acknowledged. */
  async setHeld(threadId: string, isHeld: boolean): Promise<boolean> {
    const response = await this.post(`/v1/threads/${threadId}/${isHeld ? 'hold' : 'release'}`, {
      reason: 'proof',
    });
    // A release that is repeated after a lost response finds no hold.
    return response !== null && response.status < (isHeld ? 300 : 500);
  }

  /** Starts an operation. Returns its id; null without a response that has one. */
  async startOperation(request: object): Promise<string | null> {
    const { status, text } = (await this.post('/v1/operations', request)) ?? {};
    return status === 202 ? operation.parse(parseBody(text ?? '')).id : null;
  }

  /** Sends a command to an operation. The recorder keeps the time of the first undo. */
  async commandOperation(id: string, command: 'pause' | 'resume' | 'cancel' | 'undo'): Promise<void> {
    const { undosStartedAtMs } = this.installation.recorder;
    if (command === 'undo' && !undosStartedAtMs.has(id)) undosStartedAtMs.set(id, nowMs());
    await this.post(`/v1/operations/${id}/${command}`, {});
  }

  /** Creates or replaces a queue, or deletes it for null. Returns whether that was acknowledged. */
  async changeQueue(queue: string, configuration: object | null): Promise<boolean> {
    const method = configuration === null ? 'DELETE' : 'PUT';
    const response = await this.unrecorded({
      method,
      path: `/v1/queues/${queue}`,
      body: configuration ?? undefined,
    });
    return response !== null && response.status < 300;
  }

  private post(path: string, body: object): Promise<{ status: number; text: string } | null> {
    return this.unrecorded({ method: 'POST', path, body });
  }

  private async unrecorded(
    request: Omit<HttpRequest, 'read'>,
  ): Promise<{ status: number; text: string } | null> {
    const url = this.installation.urlOf(this.random.pick(this.installation.runningIndexes) ?? 0);
    if (url === null) return null;
    try {
      return await this.fetch(url, request, this.timeoutMs);
    } catch {
      return null;
    }
  }

  /** Calls a running replica. Errors of the service and the network are recorded, never thrown. */
  async call(request: CallRequest): Promise<Entry> {
    const replica = this.random.pick(this.installation.runningIndexes) ?? 0;

    const startedAtMs = nowMs();
    const end = await this.send(this.installation.urlOf(replica), request);
    const entry = { startedAtMs, endedAtMs: nowMs(), request, ...end };
    this.installation.recorder.add(entry);
    if (end.status !== 'answered') await pause(pauseAfterFailureMs);
    return entry;
  }

  private async send(url: string | null, request: CallRequest): Promise<CallEnd> {
    if (url === null) return { status: 'refused', response: null, reason: 'no replica is running' };
    const httpRequest = toHttpRequest(request);
    let status: number;
    let text: string;
    try {
      ({ status, text } = await this.fetch(url, httpRequest, this.timeoutMs + (request.claim?.waitMs ?? 0)));
    } catch (error) {
      if (isRefusedConnection(error))
        return { status: 'refused', response: null, reason: 'connection refused' };
      return { status: 'unknown', response: null, reason: 'the connection broke or timed out' };
    }
    if (status >= 400) return refusalOf(request, status, text);
    const response = { ...emptyResponse, ...httpRequest.read(parseBody(text)) };
    return { status: 'answered', response, reason: null };
  }

  private fetch(
    url: string,
    { method, path, body, headers }: Omit<HttpRequest, 'read'>,
    timeoutMs: number,
  ): Promise<{ status: number; text: string }> {
    return this.installation.recorder.unanswered.watch(
      `${method} ${url}${path}`,
      timeoutMs,
      async (signal) => {
        const response = await fetch(`${url}${path}`, {
          method,
          headers: {
            ...this.installation.credentials,
            ...(body !== undefined && { 'content-type': 'application/json' }),
            ...headers,
          },
          body: JSON.stringify(body),
          signal,
        });
        return { status: response.status, text: await response.text() };
      },
    );
  }
}

/** The response to a batch with a join. */
export const openedJoin = z.object({
  tasks: z.array(task.pick({ id: true, enqueuedAt: true })),
  join: z.object({ id: z.string() }),
});

const page = pageOf(taskSummary);
/** The replica of `SPOOL_PROVE_BESIDE` may be of a release without events. */
const historyPage = threadHistory.partial({ events: true });
const operationPage = pageOf(operation);
const operationTaskPage = pageOf(operationTask);

/** A 503 response is retried for this long. */
const retryTimeoutMs = 30_000;
const retryPauseMs = 100;
/** Longer than any fault, because these calls must not fail. */
const readerTimeoutMs = 60_000;

/** Calls an installation outside of its history. */
export class ApiReader {
  constructor(
    private readonly installation: Pick<
      Installation,
      'recorder' | 'runningIndexes' | 'urlOf' | 'credentials'
    >,
  ) {}

  /** All tasks of a queue, in one state or in any. */
  tasks(queue: string, state?: TaskSummary['state']): Promise<TaskSummary[]> {
    return this.all(page, '/v1/tasks', { queue, ...(state === undefined ? {} : { state }) });
  }

  /** The tasks of all queues that have a tag. */
  taggedTasks(tag: string): Promise<TaskSummary[]> {
    return this.all(page, '/v1/tasks', { tag });
  }

  deadTasks(queue: string): Promise<DeadTask[]> {
    return this.all(pageOf(deadTask), '/v1/dead-tasks', { queue });
  }

  /** The whole history of the thread that an id names in a queue. */
  async threadHistory(queue: string, threadId: string): Promise<WholeHistory> {
    let summary: WholeHistory['summary'];
    const parse = (body: unknown) => {
      const read = historyPage.parse(body);
      summary ??= read.summary;
      return {
        items: entriesOf({ items: read.items, events: read.events ?? [] }),
        nextCursor: read.nextCursor,
      };
    };
    const entries = await this.all({ parse }, '/v1/thread-history', { queue, threadId, summary: 'true' });
    return { entries, summary };
  }

  /** The entries of the audit log about a target, newest first. */
  audit(target: string): Promise<AuditEntry[]> {
    return this.all(pageOf(auditEntry), '/v1/audit', { target });
  }

  /** All operations, newest first. */
  operations(): Promise<Operation[]> {
    return this.all(operationPage, '/v1/operations');
  }

  async operation(id: string): Promise<Operation> {
    return operation.parse(await this.get(`/v1/operations/${id}`));
  }

  /** The tasks that an operation covers, in the order in which it takes them. */
  operationTasks(id: string): Promise<OperationTask[]> {
    return this.all(operationTaskPage, `/v1/operations/${id}/tasks`);
  }

  async counts(queue: string): Promise<QueueCounts> {
    return queueSchema.parse(await this.get(`/v1/queues/${queue}`)).counts;
  }

  /** A task with its payload and attempts; null if it does not exist. */
  async task(id: number): Promise<TaskDetail | null> {
    const body = await this.get(`/v1/tasks/${id}`);
    return body === null ? null : taskDetail.parse(body);
  }

  /** Creates a queue or replaces its configuration. */
  async putQueue(queue: string, configuration: object): Promise<void> {
    await this.send('PUT', `/v1/queues/${queue}`, configuration);
  }

  /** Holds or releases the thread that an id names in a queue. */
  async setHeld(queue: string, threadId: string, isHeld: boolean): Promise<void> {
    await this.send('POST', `/v1/threads/${threadId}/${isHeld ? 'hold' : 'release'}?queue=${queue}`, {
      reason: 'proof',
    });
  }

  /** Lets a thread go on that a dead task holds. */
  async skipDeath(queue: string, threadId: string): Promise<void> {
    await this.send('POST', `/v1/threads/${threadId}/resolve?queue=${queue}`, { action: 'skip' });
  }

  async changeOverride(queue: string, limitKey: string, change: OverrideChange): Promise<void> {
    const send = (action: string, body = {}) =>
      this.send('POST', `/v1/queues/${queue}/overrides/${action}`, { limitKey, ...body });
    if ('isPaused' in change) await send(change.isPaused ? 'pause' : 'resume');
    else await (change.maxInProgress === null ? send('remove-limits') : send('set-limits', change));
  }

  /** Creates a schedule or replaces its configuration. */
  async putSchedule(name: string, configuration: object): Promise<void> {
    await this.send('PUT', `/v1/schedules/${name}`, configuration);
  }

  /** Pauses a schedule, which has no run after that. */
  async pauseSchedule(name: string): Promise<Schedule> {
    return scheduleSchema.parse(await this.send('POST', `/v1/schedules/${name}/pause`, {}));
  }

  /** Enqueues tasks outside the recorded history; returns their ids. */
  async enqueue(queue: string, tasks: readonly object[]): Promise<string[]> {
    const body = await this.send('POST', `/v1/queues/${queue}/tasks/batch`, { tasks });
    return routes.enqueueBatch.responses[201].parse(body).tasks.map(({ id }) => id);
  }

  /** Enqueues a batch with a join outside the recorded history. */
  async openJoin(queue: string, batch: object): Promise<z.output<typeof openedJoin>> {
    return openedJoin.parse(await this.send('POST', `/v1/queues/${queue}/tasks/batch`, batch));
  }

  /** Null if there is no such join. */
  async join(id: number): Promise<Join | null> {
    const body = await this.get(`/v1/joins/${id}`);
    return body === null ? null : routes.getJoin.responses[200].parse(body);
  }

  async closeJoin(id: number): Promise<void> {
    await this.send('POST', `/v1/joins/${id}/close`);
  }

  async deleteJoin(id: number): Promise<void> {
    await this.send('DELETE', `/v1/joins/${id}`);
  }

  /** Begins the purge of a queue. */
  async purge(queue: string): Promise<Operation> {
    return operation.parse(await this.send('POST', `/v1/queues/${queue}/purge`, {}));
  }

  /** Creates an operation on dead tasks. */
  async createOperation(request: object): Promise<Operation> {
    return operation.parse(await this.send('POST', '/v1/operations', request));
  }

  /** Undoes the restarts of an operation that have not started. */
  async undoOperation(id: string): Promise<void> {
    await this.send('POST', `/v1/operations/${id}/undo`, {});
  }

  /** The items of all pages of a list. */
  private async all<Element>(
    schema: { parse: (body: unknown) => { items: Element[]; nextCursor: string | null } },
    path: string,
    filter: Readonly<Record<string, string>> = {},
  ): Promise<Element[]> {
    const found: Element[] = [];
    let cursor: string | null = null;
    do {
      const query = new URLSearchParams({ ...filter, limit: '200' });
      if (cursor !== null) query.set('cursor', cursor);
      const { items, nextCursor } = schema.parse(await this.get(`${path}?${query.toString()}`));
      found.push(...items);
      cursor = nextCursor;
    } while (cursor !== null);
    return found;
  }

  private get(path: string): Promise<unknown> {
    return this.send('GET', path);
  }

  private async send(method: string, path: string, body?: object): Promise<unknown> {
    const deadlineMs = performance.now() + retryTimeoutMs;
    let response = await this.fetchFromReplica(method, path, body);
    while (response.status === 503 && performance.now() < deadlineMs) {
      await response.body?.cancel();
      await pause(retryPauseMs);
      response = await this.fetchFromReplica(method, path, body);
    }
    if (response.status === 404 || response.status === 204) return null;
    if (!response.ok) throw new Error(`${method} ${path}: ${response.status} ${await response.text()}`);
    return await response.json();
  }

  private async fetchFromReplica(method: string, path: string, body?: object): Promise<Response> {
    const url = this.installation.urlOf(this.installation.runningIndexes[0] ?? 0);
    if (url === null) throw new Error('No replica is running.');
    return await this.installation.recorder.unanswered.watch(
      `${method} ${url}${path}`,
      readerTimeoutMs,
      (signal) =>
        fetch(`${url}${path}`, {
          method,
          headers: {
            ...this.installation.credentials,
            ...(body !== undefined && { 'content-type': 'application/json' }),
          },
          ...(body === undefined ? {} : { body: JSON.stringify(body) }),
          signal,
        }),
    );
  }
}
