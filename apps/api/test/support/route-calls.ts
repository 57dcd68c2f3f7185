import { SpoolClient } from '@spool/client';
import { hiddenValue, type OwnSession, type Route, routes } from '@spool/contracts';
import type { Call } from '@spool/test-bed/caller.js';
import {
  callerForQueues,
  makeOperator,
  operatorPassword,
  signInNew,
} from '@spool/test-bed/support/callers.js';
import { everyQueueSetting } from '@spool/test-bed/support/every-setting.js';
import { makeDead, OperationCalls } from '@spool/test-bed/support/operation-calls.js';
import { startReceiver } from '@spool/test-bed/support/push-receiver.js';
import { freshName, type TestSpool } from '@spool/test-bed/support/spool.js';
import { repeat, TaskCalls } from '@spool/test-bed/support/task-calls.js';

/** A valid request, which a test changes. */
interface SampleRequest {
  readonly params?: Readonly<Record<string, string>>;
  /** Every parameter of the route with a valid value. */
  readonly query?: Readonly<Record<string, string>>;
  /** The required parameters. */
  readonly required?: Readonly<Record<string, string>>;
  readonly body?: unknown;
}

const hourMs = 3_600_000;
const anHourAgo = new Date(Date.now() - hourMs).toISOString();
const aDayAgo = new Date(Date.now() - 24 * hourMs).toISOString();
const byQueue = { queue: 'orders' };
const byThread = { threadId: 'ledger-7' };
const byTask = { id: '1' };
const byOperation = { id: '999999' };
const lease = { id: '1', leaseToken: '1' };
const paged = { limit: '1' };
const span = { from: '2026-01-01T00:00:00Z', to: '2100-01-01T00:00:00Z' };
const deadFilter = {
  queue: 'orders',
  queues: 'orders',
  threadId: 'customer-42',
  type: 'send-webhook',
  errorType: 'Broken',
  limitKey: 'acme',
  tag: 'order:4711',
  group: '0123456789abcdef',
  groups: '0123456789abcdef,fedcba9876543210',
  q: 'error:broken attempts:>1',
  ...span,
};
const error = { message: 'broken', type: 'Broken', stack: 'at work' };
const backoff = { type: 'fixed', initialMs: 0, factor: 2, maxMs: 1_000, jitter: 0 };
const newTask = {
  payload: { order: 1 },
  type: 'send-webhook',
  threadId: 'customer-42',
  scheduledAt: '2026-11-30T00:00:00Z',
  maxAttempts: 3,
  backoff,
  dedupKey: 'once',
  tags: ['order:4711'],
  traceparent: '00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01',
};
// Most installations of the tests allow no push.
const { push: _push, ...settingsWithoutPush } = everyQueueSetting;
const configuration = {
  ...settingsWithoutPush,
  maxAttempts: 3,
  backoff,
  keepaliveTimeoutMs: 30_000,
  maxRunMs: 0,
  deadLetter: { mode: 'retain' },
  retention: { completedMs: 1_000_000, deadMs: 1_000_000 },
  dedupWindowMs: 1_000,
  ordering: 'scheduled',
  retryOrder: 'compete',
  onDeath: 'advance',
  threadScope: 'installation',
  inheritPriority: false,
  breaker: {
    minAttempts: 1_000,
    failureRatio: 0.5,
    windowMs: 1_000,
    probeEveryMs: 100,
    rampMs: 0,
    refundAttempts: true,
    errorTypes: ['Broken'],
  },
  limits: { maxInProgress: 1_000, perKey: { rate: { tasks: 10, perMs: 1_000, burst: 2 } } },
  description: 'Orders',
};

const schedule = {
  queue: 'orders',
  task: { payload: { report: 1 }, type: 'report', threadId: 'reports', maxAttempts: 3, backoff },
  specs: [
    { cron: '0 0 1 1 *', timeZone: 'Europe/Berlin' },
    { everyMs: 86_400_000, anchor: '2100-01-01T00:00:00Z' },
  ],
  startAt: '2090-01-01T00:00:00Z',
  endAt: '2100-01-01T00:00:00Z',
  jitterMs: 1_000,
  overlap: 'queue',
  catchUp: 'latest',
  catchUpWindowMs: 60_000,
};
const bySchedule = { name: 'nightly' };
const byChannel = { name: 'on-call' };
const channel = { type: 'webhook', url: hiddenValue, minSeverity: 'critical', queues: ['orders*'], to: [] };

/** One for each route, which `routes.spec.ts` checks. */
export const sampleRequests: Readonly<Record<keyof typeof routes, SampleRequest>> = {
  putQueue: { params: { queue: 'scratch' }, body: configuration },
  patchQueue: { params: { queue: 'scratch' }, body: configuration },
  listQueues: { query: paged },
  listQueueNames: {},
  getQueueTotals: {},
  getQueue: { params: byQueue },
  getQueueBacklog: { params: byQueue },
  pauseQueue: { params: { queue: 'scratch' }, body: { reason: 'repairs' } },
  resumeQueue: { params: { queue: 'scratch' }, body: {} },
  purgeQueue: { params: { queue: 'scratch' }, body: { reason: 'a load test' } },
  openBreaker: { params: { queue: 'scratch' }, body: { reason: 'repairs' } },
  closeBreaker: { params: { queue: 'scratch' }, body: { reason: 'repaired' } },
  pauseLimitKey: {
    params: { queue: 'scratch' },
    body: { limitKey: 'acme', reason: 'floods', forMs: 1_000, shorten: true },
  },
  resumeLimitKey: { params: { queue: 'scratch' }, body: { limitKey: 'acme', reason: 'calm' } },
  setKeyLimits: {
    params: { queue: 'scratch' },
    body: {
      limitKey: 'acme',
      maxInProgress: 1,
      rate: { tasks: 1, perMs: 1_000, burst: 0 },
      until: '2100-01-01T00:00:00Z',
    },
  },
  removeKeyLimits: { params: { queue: 'scratch' }, body: { limitKey: 'acme' } },
  listLimitKeys: {
    query: { ...byQueue, limitKey: 'acme', prefix: 'ac', overridden: 'false', sort: 'dead', ...paged },
  },
  listOverrides: { query: { ...byQueue, limitKey: 'acme', ...paged } },
  getPushSecret: { params: { queue: 'scratch' } },
  rotatePushSecret: { params: { queue: 'scratch' }, body: {} },
  testPush: { params: { queue: 'scratch' }, body: { payload: { order: 1 } } },
  deleteQueue: { params: { queue: 'nowhere' } },
  enqueueTask: { params: byQueue, body: newTask },
  enqueueBatch: { params: byQueue, body: { tasks: [newTask, { payload: null, delayMs: 5, ttlMs: 60_000 }] } },
  listJoins: { query: { queue: 'orders', state: 'open', ...paged } },
  explainJoin: { params: { id: '1' } },
  getJoin: { params: { id: '1' } },
  closeJoin: { params: { id: '1' } },
  deleteJoin: { params: { id: '1' } },
  listTasks: {
    query: {
      queue: 'orders',
      state: 'ENQUEUED',
      phase: 'ready',
      threadId: 'customer-42',
      type: 'send-webhook',
      workerId: 'worker-1',
      priority: '5',
      limitKey: 'acme',
      tag: 'order:4711',
      joinId: '1',
      expired: 'true',
      endedFrom: span.from,
      endedTo: span.to,
      ...span,
      ...paged,
    },
  },
  getTask: { params: byTask, query: { waitMs: '1' } },
  getTaskChain: { params: byTask },
  explainTask: { params: byTask },
  rescheduleTask: { params: byTask, body: { scheduledAt: '2026-11-30T00:00:00Z', priority: 1 } },
  deleteTask: { params: { id: '999999' } },
  deleteTasks: { body: { ids: ['999999'] } },
  dequeue: { params: byQueue, body: { max: 1, waitMs: 0, workerId: 'worker-1', keepaliveTimeoutMs: 1_000 } },
  exchange: {
    params: byQueue,
    body: {
      complete: [{ ...lease, result: { ok: true } }],
      fail: [{ id: '2', leaseToken: '2', error }],
      dequeue: { max: 1, waitMs: 0, workerId: 'worker-1' },
    },
  },
  cancelDequeues: { params: byQueue, body: { dequeueIds: ['0123456789abcdef'] } },
  keepaliveTasks: { body: { items: [{ ...lease, extendMs: 1_000, progress: { done: 1 } }] } },
  completeTasks: {
    body: { items: [{ ...lease, result: { ok: true }, followUps: [{ ...newTask, queue: 'orders' }] }] },
  },
  failTasks: { body: { items: [{ ...lease, error, retryAfterMs: 0, retryable: true }] } },
  releaseTasks: { body: { items: [{ ...lease, delayMs: 0 }] } },
  keepaliveTask: { params: byTask, body: { leaseToken: '1', extendMs: 1_000, progress: { done: 1 } } },
  checkLeases: { body: { items: [lease] } },
  appendTaskLog: { params: byTask, body: { leaseToken: '1', lines: [{ message: 'sent', level: 'info' }] } },
  getTaskLog: { params: byTask },
  completeTask: { params: byTask, body: { leaseToken: '1', result: { ok: true } } },
  failTask: { params: byTask, body: { leaseToken: '1', error, retryAfterMs: 0, retryable: true } },
  pauseLimitKeyOfTask: { params: byTask, body: { leaseToken: '1', forMs: 1_000, reason: 'HTTP 429' } },
  releaseTask: { params: byTask, body: { leaseToken: '1', delayMs: 0 } },
  takeBackTasks: { body: { items: [{ id: '1' }], countsAttempt: false, reason: 'it hangs', dryRun: true } },
  takeBackTask: { params: byTask, body: { countsAttempt: false, reason: 'it hangs', dryRun: true } },
  listThreads: {
    query: { queue: 'orders', prefix: 'customer', threadId: 'customer-42', sort: 'size', ...paged },
  },
  getThread: { params: { threadId: 'customer-42' }, query: { queue: 'orders' } },
  listMembers: { params: { threadId: 'customer-42' }, query: { queue: 'orders', ...paged } },
  listMembersByQuery: {
    required: { threadId: 'customer-42' },
    query: { threadId: 'customer-42', queue: 'orders', ...paged },
  },
  listThreadHistory: {
    params: { threadId: 'customer-42' },
    query: { queue: 'orders', from: span.from, summary: 'true', ...paged },
  },
  listThreadHistoryByQuery: {
    required: { threadId: 'customer-42' },
    query: { threadId: 'customer-42', queue: 'orders', from: span.from, summary: 'true', ...paged },
  },
  listThreadStrips: { query: { show: 'active', queue: 'orders', prefix: 'customer-', ...paged } },
  getThreadStrip: {
    required: byThread,
    query: { ...byThread, queue: 'orders', taskId: '1' },
  },
  listThreadHolds: {
    query: { ...byQueue, ...byThread, group: '0123456789abcdef', sort: 'deaths-first', ...paged },
  },
  holdThread: { params: byThread, query: byQueue, body: { reason: 'audit', until: span.to } },
  holdThreadByBody: { query: byQueue, body: { ...byThread, reason: 'audit', until: span.to } },
  releaseThread: { params: byThread, query: byQueue, body: { reason: 'audited' } },
  releaseThreadByBody: { query: byQueue, body: { ...byThread, reason: 'audited' } },
  resolveThread: {
    params: byThread,
    query: byQueue,
    body: { action: 'skip', deadTaskId: '1', reason: 'known' },
  },
  resolveThreadByBody: {
    query: byQueue,
    body: { ...byThread, action: 'skip', deadTaskId: '1', reason: 'known' },
  },
  getNextTasks: { params: byQueue, query: paged },
  forecast: { body: { action: 'reschedule', filter: byQueue, scheduledAt: span.from } },
  listDeadTasks: { query: { ...deadFilter, ...paged } },
  getDeadTaskHistogram: { query: deadFilter },
  exportDeadTasks: { query: { ...deadFilter, ids: '999999', format: 'csv' } },
  listDeadTaskGroups: {
    query: {
      queue: 'orders',
      queues: 'orders',
      q: 'broken',
      status: 'resolved',
      sort: 'last-seen',
      ...paged,
    },
  },
  getDeadTaskGroup: { params: { group: '0123456789abcdef' } },
  updateDeadTaskGroup: {
    params: { group: '0123456789abcdef' },
    body: { status: 'resolved', note: 'Fixed in 2.1' },
  },
  restartDeadTasks: { body: { ids: ['999999'], scheduledAt: '2026-11-30T00:00:00Z', payload: { order: 2 } } },
  deleteDeadTasks: { body: { ids: ['999999'] } },
  createOperation: {
    query: paged,
    body: {
      action: 'restart',
      filter: {
        queue: 'orders',
        threadId: 'customer-42',
        type: 'send-webhook',
        errorType: 'Broken',
        tag: 'order:4711',
        group: '0123456789abcdef',
        ...span,
      },
      ratePerSecond: 10,
      canary: 5,
      dryRun: true,
      reason: 'repaired',
    },
  },
  listOperations: { query: { queue: 'orders', action: 'restart', state: 'running', ...paged } },
  getOperation: { params: byOperation },
  listOperationTasks: { params: { id: '1' }, query: { outcome: 'failed', ...paged } },
  putSchedule: { params: { name: 'scratch' }, body: schedule },
  patchSchedule: { params: bySchedule, body: schedule },
  listSchedules: { query: { queue: 'orders', ...paged } },
  getSchedule: { params: bySchedule },
  listScheduleRuns: { params: bySchedule, query: paged },
  pauseSchedule: { params: bySchedule, body: { note: 'repairs' } },
  resumeSchedule: { params: bySchedule, body: {} },
  triggerSchedule: { params: bySchedule, body: {} },
  backfillSchedule: {
    params: bySchedule,
    body: { from: '2026-01-01T00:00:00Z', to: '2026-01-02T00:00:00Z', dryRun: true },
  },
  deleteSchedule: { params: { name: 'nowhere' } },
  declareQueue: { params: byQueue, query: { replace: 'true', dryRun: 'true' }, body: configuration },
  declareSchedule: {
    params: bySchedule,
    query: { replace: 'true', dryRun: 'true' },
    body: { ...schedule, specs: [{ cron: '@yearly' }] },
  },
  checkQueue: {
    params: byQueue,
    body: { configuration, assumedQueues: [{ name: 'parked', forwardsTo: 'orders' }] },
  },
  checkSchedule: { params: bySchedule, body: { configuration: schedule, assumedThreadScope: 'queue' } },
  previewSchedule: {
    body: { specs: schedule.specs, startAt: '2090-01-01T00:00:00Z', endAt: '2100-01-01T00:00:00Z' },
  },
  pauseOperation: { params: byOperation, body: {} },
  resumeOperation: { params: byOperation, body: {} },
  resumeOperationGroup: { params: { ...byOperation, group: '0123456789abcdef' }, body: { restart: 'rest' } },
  cancelOperation: { params: byOperation, body: {} },
  undoOperation: { params: byOperation, body: {} },
  searchTasks: { query: { q: 'state:dead broken', ...paged } },
  getSuggestions: { query: { text: 'customer-42', limitKeys: 'true' }, required: { text: 'customer-42' } },
  listViews: {},
  saveView: { body: { name: 'Dead', filter: 'state:dead', shared: true } },
  deleteView: { params: { id: '999999' } },
  signIn: { body: { username: 'nobody', password: 'nothing' } },
  getSession: {},
  signOut: {},
  changePassword: { body: { currentPassword: 'not the password', newPassword: 'another password' } },
  listSessions: { query: paged },
  endSession: { params: { id: '0123456789abcdef01234567' } },
  getSignInWays: {},
  beginProviderSignIn: { body: { from: '/tasks?q=state:dead' } },
  finishProviderSignIn: { body: { query: '?code=1&state=2' } },
  signOutAtProvider: {},
  listApiKeys: { query: paged },
  createApiKey: {
    body: { name: 'a service', scopes: ['read'], queues: ['orders*'], expiresAt: '2100-01-01T00:00:00Z' },
  },
  rotateApiKey: { params: { id: 'unknown' }, body: { overlapMs: 1_000 } },
  deleteApiKey: { params: { id: 'unknown' } },
  listOperators: { query: paged },
  createOperator: {
    body: { username: 'ann', role: 'viewer', queues: ['orders*'], password: 'a long password' },
  },
  getOperator: { params: { id: '999999' } },
  updateOperator: {
    params: { id: '999999' },
    body: { role: 'viewer', queues: ['orders*'], enabled: true, password: 'a long password' },
  },
  deleteOperator: { params: { id: '999999' } },
  listActivity: { query: { queue: 'orders', ...paged } },
  listAudit: {
    query: {
      id: '1',
      actor: 'operator:admin',
      action: 'queue.put',
      actions: 'queue.put,queue.patch',
      target: 'queue:orders',
      ...span,
      ...paged,
    },
  },
  listProblems: { query: { queue: 'orders', queues: 'orders', subjectType: 'queue', subjectId: 'orders' } },
  listRecentErrors: { query: { queue: 'orders' } },
  listPushResponses: { params: { queue: 'orders' } },
  listAlertChannels: {},
  getAlertChannel: { params: byChannel },
  putAlertChannel: { params: byChannel, body: channel },
  deleteAlertChannel: { params: { name: 'nowhere' } },
  getAlertChannelSecret: { params: byChannel },
  rotateAlertChannelSecret: { params: byChannel, body: {} },
  testAlertChannel: { params: byChannel, body: {} },
  listAlertSilences: {},
  createAlertSilence: {
    body: { queue: 'orders*', kind: 'dead-tasks', durationMs: 1_000, reason: 'repairs' },
  },
  deleteAlertSilence: { params: { id: '999999' } },
  listWorkers: { query: { queue: 'orders', name: 'worker', ...paged } },
  getStatistics: {
    // A recent span: hours since January exceed the limit of points.
    query: { queue: 'orders', from: aDayAgo, to: anHourAgo, step: '1h' },
  },
  listQueueActivity: { query: { queues: 'orders', ...paged } },
  createDeploy: { body: { note: 'billing 2.4.1', queue: 'orders' } },
  streamEvents: {},
  live: {},
  ready: {},
  metrics: {},
  openapi: {},
};

/** A route of the catalogue with a valid request. */
export interface CatalogueEntry {
  readonly name: string;
  readonly route: Route;
  readonly sample: SampleRequest;
}

const routeByName: Readonly<Record<string, Route>> = routes;

/** Every route of the API. */
export const catalogue: readonly CatalogueEntry[] = Object.entries(sampleRequests).flatMap(
  ([name, sample]) => {
    const route = routeByName[name];
    return route === undefined ? [] : [{ name, route, sample }];
  },
);

export const withBody = catalogue.filter(({ sample }) => sample.body !== undefined);
export const withParams = catalogue.filter(({ sample }) => sample.params !== undefined);
export const withQuery = catalogue.filter(({ sample }) => sample.query !== undefined);
/** The lists, without dry runs, which have pages too, and the next tasks, which have none. */
export const withPages = withQuery.filter(
  ({ route, sample }) =>
    route.method === 'GET' && sample.query?.['limit'] !== undefined && route !== routes.getNextTasks,
);

/** The values, percent-encoded. */
export const encoded = (values: Readonly<Record<string, string>> = {}): Record<string, string> =>
  Object.fromEntries(Object.entries(values).map(([name, value]) => [name, encodeURIComponent(value)]));

/** The address of a route from percent-encoded values. */
export const addressOf = (
  { path }: Route,
  params: Readonly<Record<string, string>>,
  query: Readonly<Record<string, string>> = {},
): string => {
  const address = path.replaceAll(/:(\w+)/g, (_, name: string) => params[name] ?? '');
  const pairs = Object.entries(query).map(([name, value]) => `${name}=${value}`);
  return pairs.length === 0 ? address : `${address}?${pairs.join('&')}`;
};

/** The address of a sample request. */
export const sampleAddress = ({ route, sample }: CatalogueEntry): string =>
  addressOf(route, encoded(sample.params), encoded(sample.query));

/** A prepared call with one effect. */
export interface PreparedCall {
  readonly params?: Readonly<Record<string, string>>;
  readonly body?: unknown;
  /** The required session, if any. */
  readonly as?: Call;
}

const longLease = { keepaliveTimeoutMs: 600_000 };

/** Creates the resources that calls change. */
class Preparation {
  readonly tasks = new TaskCalls(this.spool.call);
  readonly operations = new OperationCalls(this.spool.call);

  constructor(readonly spool: TestSpool) {}

  async queue(): Promise<string> {
    const queue = freshName('audited');
    await this.tasks.putQueue(queue, longLease);
    return queue;
  }

  /** The installation must allow loopback. */
  async pushQueue(): Promise<string> {
    return await this.tasks.makeQueue({ push: { url: (await startReceiver()).url } });
  }

  async task() {
    return await this.tasks.enqueue(await this.queue());
  }

  async held() {
    const { queue } = await this.task();
    const { id, leaseToken } = await this.tasks.takeOne(queue);
    return { queue, id, leaseToken };
  }

  async dead(): Promise<string> {
    const [id = ''] = await makeDead(this.tasks, await this.queue(), [{}]);
    return id;
  }

  /** A thread that a death holds. */
  async heldThread() {
    const thread = { threadId: freshName('ledger') };
    await makeDead(this.tasks, await this.tasks.makeQueue({ onDeath: 'hold' }), [thread]);
    return thread;
  }

  async group(): Promise<string> {
    const queue = await this.queue();
    await makeDead(this.tasks, queue, [{}]);
    return (await this.tasks.deadGroups(queue))[0]?.group ?? '';
  }

  /** An operation that waits for its canary. */
  async operation(): Promise<string> {
    const queue = await this.queue();
    await makeDead(this.tasks, queue, repeat(3));
    return (await this.operations.create({ action: 'restart', filter: { queue }, canary: 1 })).id;
  }

  /** A schedule with a time each day. */
  async schedule(): Promise<string> {
    const name = freshName('audited');
    const { status } = await this.spool.call('PUT', `/v1/schedules/${name}`, {
      queue: await this.queue(),
      task: { payload: { secret: 'payload' } },
      specs: [{ cron: '@daily' }],
    });
    if (status !== 201) throw new Error(`The schedule was answered with ${status}.`);
    return name;
  }

  /** The installation must allow loopback. */
  async alertChannel(): Promise<string> {
    const name = freshName('audited');
    const given = { type: 'webhook', url: (await startReceiver()).url, queues: ['none'] };
    await this.spool.call('PUT', `/v1/alert-channels/${name}`, given);
    return name;
  }

  async apiKey(): Promise<string> {
    await callerForQueues(this.spool, ['*'], ['read']);
    const { body } = await this.spool.call<{ items: { id: string }[] }>('GET', '/v1/api-keys?limit=1');
    return body.items[0]?.id ?? '';
  }
}

const brokenError = { message: 'broken' };
const oneItem = ({ id, leaseToken }: { id: string; leaseToken: string }, fields: object = {}) => ({
  items: [{ id, leaseToken, ...fields }],
});

const withOverride = async (given, action: string, more: object) => {
  const queue = await given.queue();
  await given.tasks.call('POST', `/v1/queues/${queue}/overrides/${action}`, { limitKey: 'acme', ...more });
  return { params: { queue }, body: { limitKey: 'acme' } };
};

/** One for each changing route, which `routes.spec.ts` checks. */
export const preparations: Readonly<Record<string, (given: Preparation) => Promise<PreparedCall>>> = {
  putQueue: async () => ({ params: { queue: freshName('audited') }, body: {} }),
  declareQueue: async () => ({ params: { queue: freshName('audited') }, body: {} }),
  patchQueue: async (given) => ({ params: { queue: await given.queue() }, body: { maxAttempts: 2 } }),
  pauseQueue: async (given) => ({ params: { queue: await given.queue() }, body: { reason: 'repairs' } }),
  resumeQueue: async (given) => ({ params: { queue: await given.queue() } }),
  purgeQueue: async (given) => ({ params: { queue: await given.queue() } }),
  openBreaker: async ({ tasks }) => ({ params: { queue: await tasks.makeQueue({ breaker: {} }) } }),
  closeBreaker: async ({ tasks }) => ({ params: { queue: await tasks.makeQueue({ breaker: {} }) } }),
  pauseLimitKey: async (given) => ({ params: { queue: await given.queue() }, body: { limitKey: 'acme' } }),
  resumeLimitKey: (given) => withOverride(given, 'pause', {}),
  setKeyLimits: async (given) => ({
    params: { queue: await given.queue() },
    body: { limitKey: 'acme', maxInProgress: 1 },
  }),
  removeKeyLimits: (given) => withOverride(given, 'set-limits', { maxInProgress: 1 }),
  rotatePushSecret: async (given) => ({ params: { queue: await given.pushQueue() } }),
  testPush: async (given) => ({ params: { queue: await given.pushQueue() } }),
  deleteQueue: async (given) => ({ params: { queue: await given.queue() } }),
  enqueueTask: async (given) => ({ params: { queue: await given.queue() }, body: { payload: 1 } }),
  enqueueBatch: async (given) => ({
    params: { queue: await given.queue() },
    body: { tasks: [{ payload: 1 }, { payload: 2 }] },
  }),
  rescheduleTask: async (given) => ({
    params: { id: (await given.task()).id },
    body: { scheduledAt: '2100-01-01T00:00:00Z' },
  }),
  deleteTask: async (given) => ({ params: { id: (await given.task()).id } }),
  deleteTasks: async (given) => ({ body: { ids: [(await given.task()).id, await given.dead()] } }),
  dequeue: async (given) => ({ params: { queue: (await given.task()).queue }, body: { workerId: 'w' } }),
  exchange: async (given) => {
    const held = await given.held();
    return { params: { queue: held.queue }, body: { complete: oneItem(held).items } };
  },
  cancelDequeues: async (given) => {
    const { queue } = await given.task();
    const dequeueId = '0123456789abcdef';
    const { tasks } = new SpoolClient({ url: given.spool.url, apiKey: given.spool.apiKey });
    await tasks.dequeue(queue, { workerId: 'w' }, { headers: { 'spool-dequeue-id': dequeueId } });
    return { params: { queue }, body: { dequeueIds: [dequeueId] } };
  },
  keepaliveTasks: async (given) => ({ body: oneItem(await given.held()) }),
  completeTasks: async (given) => ({ body: oneItem(await given.held()) }),
  failTasks: async (given) => ({ body: oneItem(await given.held(), { error: brokenError }) }),
  releaseTasks: async (given) => ({ body: oneItem(await given.held()) }),
  keepaliveTask: async (given) => ofOne(await given.held()),
  appendTaskLog: async (given) => ofOne(await given.held(), { lines: [{ message: 'sent' }] }),
  completeTask: async (given) => ofOne(await given.held()),
  failTask: async (given) => ofOne(await given.held(), { error: brokenError }),
  takeBackTasks: async (given) => ({
    body: { items: [{ id: (await given.held()).id }], reason: 'it hangs' },
  }),
  takeBackTask: async (given) => ({ params: { id: (await given.held()).id }, body: {} }),
  pauseLimitKeyOfTask: async (given) => {
    const queue = await given.queue();
    await given.tasks.enqueue(queue, { limitKey: 'acme' });
    return ofOne(await given.tasks.takeOne(queue), { forMs: 1_000 });
  },
  releaseTask: async (given) => ofOne(await given.held()),
  updateDeadTaskGroup: async (given) => ({
    params: { group: await given.group() },
    body: { status: 'resolved', note: 'Fixed in 2.1' },
  }),
  restartDeadTasks: async (given) => ({
    body: { ids: [await given.dead()], payload: { secret: 'payload' } },
  }),
  deleteDeadTasks: async (given) => ({ body: { ids: [await given.dead(), await given.dead()] } }),
  createOperation: async (given) => {
    const { queue } = await given.tasks.task(await given.dead());
    return { body: { action: 'restart', filter: { queue }, reason: 'repaired' } };
  },
  putSchedule: async (given) => ({
    params: { name: freshName('audited') },
    body: { queue: await given.queue(), task: { payload: 1 }, specs: [{ cron: '@daily' }] },
  }),
  declareSchedule: async (given) => ({
    params: { name: freshName('audited') },
    body: { queue: await given.queue(), task: { payload: 1 }, specs: [{ cron: '@daily' }] },
  }),
  patchSchedule: async (given) => ({ params: { name: await given.schedule() }, body: { overlap: 'allow' } }),
  pauseSchedule: async (given) => ({ params: { name: await given.schedule() }, body: { note: 'repairs' } }),
  resumeSchedule: async (given) => ({ params: { name: await given.schedule() } }),
  triggerSchedule: async (given) => ({ params: { name: await given.schedule() } }),
  backfillSchedule: async (given) => ({
    params: { name: await given.schedule() },
    body: { from: '2026-01-01T00:00:00Z', to: '2026-01-03T00:00:00Z' },
  }),
  closeJoin: async (given) => {
    const batch = { tasks: [{ payload: 1 }], join: { task: { payload: 2 } } };
    const path = `/v1/queues/${await given.queue()}/tasks/batch`;
    const { body } = await given.tasks.call<{ tasks: { id: string }[]; join: { id: string } }>(
      'POST',
      path,
      batch,
    );
    await given.tasks.delete(body.tasks.map(({ id }) => id));
    return { params: body.join };
  },
  deleteJoin: async (given) => {
    const batch = { tasks: [{ payload: 1 }], join: { task: { payload: 2 } } };
    const path = `/v1/queues/${await given.queue()}/tasks/batch`;
    const { body } = await given.tasks.call<{ join: { id: string } }>('POST', path, batch);
    return { params: body.join };
  },
  deleteSchedule: async (given) => ({ params: { name: await given.schedule() } }),
  pauseOperation: async (given) => ({ params: { id: await given.operation() } }),
  resumeOperation: async (given) => {
    const id = await given.operation();
    await given.operations.command(id, 'pause');
    return { params: { id } };
  },
  resumeOperationGroup: async (given) => {
    const queue = await given.queue();
    await makeDead(given.tasks, queue, repeat(3));
    const { id } = await given.operations.create({ action: 'restart', filter: { queue }, canaryPerGroup: 1 });
    const { groups } = await given.operations.get(id);
    return { params: { id, group: groups?.[0]?.group ?? '' }, body: { restart: 'rest' } };
  },
  cancelOperation: async (given) => ({ params: { id: await given.operation() } }),
  undoOperation: async (given) => ({ params: { id: await given.operation() } }),
  signIn: async (given) => {
    const { username } = await makeOperator(given.spool);
    return { body: { username, password: operatorPassword }, as: given.spool.callAnonymously };
  },
  signOut: async (given) => ({ as: (await signInNew(given.spool)).call }),
  signOutAtProvider: async (given) => ({ as: (await signInNew(given.spool)).call }),
  changePassword: async (given) => ({
    as: (await signInNew(given.spool)).call,
    body: { currentPassword: operatorPassword, newPassword: 'another long password' },
  }),
  endSession: async (given) => {
    const { call } = await signInNew(given.spool);
    const { body } = await call<{ items: OwnSession[] }>('GET', '/v1/sessions');
    return { as: call, params: { id: body.items[0]?.id ?? '' } };
  },
  saveView: async (given) => ({
    as: (await signInNew(given.spool)).call,
    body: { name: 'Dead', filter: 'state:dead' },
  }),
  deleteView: async (given) => {
    const { call } = await signInNew(given.spool);
    const { body } = await call<{ id: string }>('POST', '/v1/views', { name: 'Dead', filter: 'state:dead' });
    return { as: call, params: { id: body.id } };
  },
  holdThread: async () => ({ params: byThread, body: { reason: 'audit' } }),
  holdThreadByBody: async () => ({ body: { threadId: '..', reason: 'audit' } }),
  releaseThread: async () => ({ params: byThread }),
  releaseThreadByBody: async () => ({ body: { threadId: '..' } }),
  resolveThread: async (given) => ({ params: await given.heldThread(), body: { action: 'retry' } }),
  resolveThreadByBody: async (given) => ({ body: { ...(await given.heldThread()), action: 'drop' } }),
  createDeploy: async () => ({ body: { note: 'billing 2.4.1' } }),
  putAlertChannel: async (given) => ({
    params: { name: await given.alertChannel() },
    body: { type: 'webhook', minSeverity: 'critical', queues: ['none'] },
  }),
  deleteAlertChannel: async (given) => ({ params: { name: await given.alertChannel() } }),
  rotateAlertChannelSecret: async (given) => ({ params: { name: await given.alertChannel() } }),
  testAlertChannel: async (given) => ({ params: { name: await given.alertChannel() } }),
  createAlertSilence: async () => ({ body: { durationMs: hourMs } }),
  deleteAlertSilence: async ({ spool }) => {
    const { body } = await spool.call<{ id: string }>('POST', '/v1/alert-silences', { durationMs: hourMs });
    return { params: { id: body.id } };
  },
  createApiKey: async () => ({ body: { name: 'a service', scopes: ['read'] } }),
  rotateApiKey: async (given) => ({ params: { id: await given.apiKey() }, body: {} }),
  deleteApiKey: async (given) => ({ params: { id: await given.apiKey() } }),
  createOperator: async () => ({ body: { username: freshName('ann'), role: 'viewer' } }),
  updateOperator: async (given) => ({
    params: { id: (await makeOperator(given.spool)).id },
    body: { role: 'operator', password: 'another long password' },
  }),
  deleteOperator: async (given) => ({ params: { id: (await makeOperator(given.spool)).id } }),
};

const ofOne = (
  { id, leaseToken }: { id: string; leaseToken: string },
  fields: object = {},
): PreparedCall => ({
  params: { id },
  body: { leaseToken, ...fields },
});

/** Prepares a call of every changing route, or of the selected ones, each with its own resources. */
export const prepareChangingCalls = async (
  spool: TestSpool,
  isSelected: (name: string) => boolean = () => true,
): Promise<[string, PreparedCall][]> => {
  const given = new Preparation(spool);
  const prepared: [string, PreparedCall][] = [];
  for (const [name, prepare] of Object.entries(preparations))
    if (isSelected(name)) prepared.push([name, await prepare(given)]);
  return prepared;
};
