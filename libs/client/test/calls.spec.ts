import { afterAll, beforeAll, beforeEach, describe, expect, it } from '@jest/globals';
import { routes, type Route } from '@spool/contracts';
import { z } from 'zod';
import { NotSerializableError, SpoolClient, withDates, type CallMiddleware } from '../src/index.js';
import { accept, json, startRecordingServer, type RecordingServer } from './recording-server.js';

let server: RecordingServer;
let client: SpoolClient;

beforeAll(async () => {
  server = await startRecordingServer();
  client = new SpoolClient({ url: `${server.url}/`, apiKey: 'spool_1_secret' });
});

beforeEach(() => {
  server.requests.length = 0;
  server.respondWith(accept());
});

afterAll(() => server.stop());

const lease = { leaseToken: '7' };

/** Every call of the client, by the route that it makes. */
const everyCall: Record<string, () => Promise<unknown>> = {
  putQueue: () => client.queues.put('orders', { maxAttempts: 3 }),
  patchQueue: () => client.queues.patch('orders', { maxAttempts: 3 }),
  listQueues: () => client.queues.list(),
  listQueueNames: () => client.queues.names(),
  getQueueTotals: () => client.queues.totals(),
  getQueue: () => client.queues.get('orders'),
  getQueueBacklog: () => client.queues.backlog('orders'),
  pauseQueue: () => client.queues.pause('orders', { reason: 'a bad release' }),
  resumeQueue: () => client.queues.resume('orders'),
  pauseLimitKey: () => client.overrides.pause('orders', 'acme', { forMs: 1_000 }),
  resumeLimitKey: () => client.overrides.resume('orders', 'acme'),
  setKeyLimits: () => client.overrides.setLimits('orders', 'acme', { maxInProgress: 1 }),
  removeKeyLimits: () => client.overrides.removeLimits('orders', 'acme'),
  listLimitKeys: () => client.limitKeys.list({ sort: 'dead' }),
  listOverrides: () => client.overrides.list({ queue: 'orders' }),
  purgeQueue: () => client.queues.purge('orders'),
  openBreaker: () => client.queues.openBreaker('orders'),
  closeBreaker: () => client.queues.closeBreaker('orders'),
  getPushSecret: () => client.queues.pushSecret('orders'),
  rotatePushSecret: () => client.queues.rotatePushSecret('orders'),
  testPush: () => client.queues.testPush('orders'),
  deleteQueue: () => client.queues.delete('orders'),
  enqueueTask: () => client.tasks.enqueue('orders', { payload: null }),
  enqueueBatch: () => client.tasks.enqueueBatch('orders', [{ payload: 1 }, { payload: 2 }]),
  explainJoin: () => client.joins.explain('3'),
  getJoin: () => client.joins.get('3'),
  listJoins: () => client.joins.list({ queue: 'orders', state: 'open' }),
  closeJoin: () => client.joins.close('3'),
  deleteJoin: () => client.joins.delete('3'),
  listTasks: () => client.tasks.list({ state: 'ENQUEUED' }),
  getTask: () => client.tasks.get('12'),
  getTaskChain: () => client.tasks.chain('12'),
  explainTask: () => client.tasks.explain('12'),
  rescheduleTask: () => client.tasks.reschedule('12', '2026-11-30T01:02:03.004Z'),
  deleteTask: () => client.tasks.delete('12'),
  deleteTasks: () => client.tasks.deleteBatch(['12']),
  dequeue: () => client.tasks.dequeue('orders', { workerId: 'worker-1' }),
  exchange: () => client.tasks.exchange('orders', { complete: [{ id: '12', ...lease }] }),
  cancelDequeues: () => client.tasks.cancelDequeues('orders', ['0123456789abcdef']),
  keepaliveTasks: () => client.tasks.keepaliveBatch([{ id: '12', ...lease }]),
  completeTasks: () => client.tasks.completeBatch([{ id: '12', ...lease, result: { sent: true } }]),
  failTasks: () => client.tasks.failBatch([{ id: '12', ...lease, error: { message: 'no route' } }]),
  releaseTasks: () => client.tasks.releaseBatch([{ id: '12', ...lease }]),
  keepaliveTask: () => client.tasks.keepalive('12', lease),
  checkLeases: () => client.tasks.checkLeases([{ id: '12', ...lease }]),
  appendTaskLog: () => client.tasks.log('12', { ...lease, lines: [{ message: 'sent' }] }),
  getTaskLog: () => client.tasks.logs('12'),
  completeTask: () => client.tasks.complete('12', lease),
  failTask: () => client.tasks.fail('12', { ...lease, error: { message: 'no route' } }),
  pauseLimitKeyOfTask: () => client.tasks.pauseLimitKey('12', { ...lease, forMs: 1_000 }),
  releaseTask: () => client.tasks.release('12', lease),
  takeBackTasks: () => client.tasks.takeBackBatch({ items: [{ id: '12' }], dryRun: true }),
  takeBackTask: () => client.tasks.takeBack('12', { countsAttempt: false }),
  listThreads: () => client.threads.list({ sort: 'size' }),
  getThread: () => client.threads.get('customer-42'),
  listMembers: () => client.threads.members('customer-42'),
  listMembersByQuery: () => client.threads.members('..'),
  listThreadHistory: () => client.threads.history('customer-42'),
  listThreadHistoryByQuery: () => client.threads.history('..'),
  listThreadStrips: () => client.threads.strips({ show: 'stuck' }),
  getThreadStrip: () => client.threads.strip('customer-42'),
  listThreadHolds: () => client.threads.holds(),
  getNextTasks: () => client.queues.next('orders'),
  forecast: () => client.threads.forecast({ action: 'restart', ids: ['12'] }),
  holdThread: () => client.threads.hold('customer-42', { reason: 'audit' }),
  holdThreadByBody: () => client.threads.hold('..', { reason: 'audit' }),
  releaseThread: () => client.threads.release('customer-42', {}),
  releaseThreadByBody: () => client.threads.release('..', {}),
  resolveThread: () => client.threads.resolve('customer-42', { action: 'skip' }),
  resolveThreadByBody: () => client.threads.resolve('..', { action: 'skip' }),
  listDeadTasks: () => client.deadTasks.list({ queue: 'orders' }),
  getDeadTaskHistogram: () => client.deadTasks.histogram(),
  listDeadTaskGroups: () => client.deadTasks.groups(),
  getDeadTaskGroup: () => client.deadTasks.getGroup('0123456789abcdef'),
  updateDeadTaskGroup: () => client.deadTasks.updateGroup('0123456789abcdef', { status: 'resolved' }),
  restartDeadTasks: () => client.deadTasks.restart({ ids: ['12'] }),
  deleteDeadTasks: () => client.deadTasks.delete(['12']),
  createOperation: () => client.operations.create({ action: 'restart', filter: { queue: 'orders' } }),
  listOperations: () => client.operations.list({ state: 'running' }),
  getOperation: () => client.operations.get('17'),
  listOperationTasks: () => client.operations.tasks('17', { outcome: 'failed' }),
  pauseOperation: () => client.operations.pause('17'),
  resumeOperationGroup: () => client.operations.resumeGroup('17', '0123456789abcdef', { restart: 'canary' }),
  resumeOperation: () => client.operations.resume('17'),
  cancelOperation: () => client.operations.cancel('17'),
  undoOperation: () => client.operations.undo('17'),
  putSchedule: () =>
    client.schedules.put('nightly', { queue: 'orders', task: { payload: 1 }, specs: [{ cron: '@daily' }] }),
  patchSchedule: () => client.schedules.patch('nightly', { overlap: 'queue' }),
  listSchedules: () => client.schedules.list({ queue: 'orders' }),
  getSchedule: () => client.schedules.get('nightly'),
  listScheduleRuns: () => client.schedules.listRuns('nightly'),
  pauseSchedule: () => client.schedules.pause('nightly', { note: 'repairs' }),
  resumeSchedule: () => client.schedules.resume('nightly'),
  triggerSchedule: () => client.schedules.trigger('nightly'),
  backfillSchedule: () =>
    client.schedules.backfill('nightly', { from: '2026-11-30T00:00:00Z', to: '2026-12-01T00:00:00Z' }),
  deleteSchedule: () => client.schedules.delete('nightly'),
  declareQueue: () => client.queues.declare('orders', { maxAttempts: 3 }, { dryRun: true }),
  declareSchedule: () => client.schedules.declare('nightly', { overlap: 'queue' }),
  checkQueue: () => client.queues.check('orders', { configuration: {} }),
  checkSchedule: () =>
    client.schedules.check('nightly', {
      configuration: { queue: 'orders', task: { payload: 1 }, specs: [{ cron: '@daily' }] },
    }),
  previewSchedule: () => client.schedules.preview({ specs: [{ cron: '@daily' }] }),
  searchTasks: () => client.search.tasks({ q: 'state:dead order-7' }),
  getSuggestions: () => client.search.suggestions('order-7'),
  listViews: () => client.views.list(),
  saveView: () => client.views.save({ name: 'Dead', filter: 'state:dead' }),
  deleteView: () => client.views.delete('3'),
  signIn: () => client.session.signIn({ username: 'admin', password: 'secret' }),
  getSession: () => client.session.get(),
  signOut: () => client.session.signOut(),
  getSignInWays: () => client.session.ways(),
  beginProviderSignIn: () => client.session.beginAtProvider({ from: '/tasks' }),
  finishProviderSignIn: () => client.session.finishAtProvider({ query: '?code=1&state=2' }),
  signOutAtProvider: () => client.session.signOutAtProvider(),
  changePassword: () =>
    client.session.changePassword({ currentPassword: 'before', newPassword: 'long enough' }),
  listSessions: () => client.sessions.list(),
  endSession: () => client.sessions.delete('0123456789abcdef01234567'),
  listApiKeys: () => client.apiKeys.list(),
  createApiKey: () => client.apiKeys.create({ name: 'shop', scopes: ['enqueue'] }),
  rotateApiKey: () => client.apiKeys.rotate('k1'),
  deleteApiKey: () => client.apiKeys.delete('k1'),
  listOperators: () => client.operators.list(),
  createOperator: () => client.operators.create({ username: 'ann', role: 'viewer' }),
  getOperator: () => client.operators.get('2'),
  updateOperator: () => client.operators.update('2', { enabled: false }),
  deleteOperator: () => client.operators.delete('2'),
  listActivity: () => client.audit.activity(),
  listAudit: () => client.audit.list({ actor: 'operator:ann' }),
  listProblems: () => client.problems.list({ queue: 'orders' }),
  listRecentErrors: () => client.problems.recentErrors({ queue: 'orders' }),
  listPushResponses: () => client.queues.pushResponses('orders'),
  listAlertChannels: () => client.alerts.listChannels(),
  getAlertChannel: () => client.alerts.getChannel('on-call'),
  putAlertChannel: () => client.alerts.putChannel('on-call', { type: 'slack' }),
  deleteAlertChannel: () => client.alerts.deleteChannel('on-call'),
  getAlertChannelSecret: () => client.alerts.channelSecret('on-call'),
  rotateAlertChannelSecret: () => client.alerts.rotateChannelSecret('on-call'),
  testAlertChannel: () => client.alerts.testChannel('on-call'),
  listAlertSilences: () => client.alerts.listSilences(),
  createAlertSilence: () => client.alerts.createSilence({ durationMs: 60_000 }),
  deleteAlertSilence: () => client.alerts.deleteSilence('3'),
  listWorkers: () => client.workers.list(),
  getStatistics: () => client.statistics.get({ queue: 'orders', step: '1m' }),
  listQueueActivity: () => client.statistics.queues({ limit: 5 }),
  createDeploy: () => client.statistics.noteDeploy({ note: 'billing 2.4.1' }),
  live: () => client.health.live(),
  ready: () => client.health.ready(),
};

const withoutMethod = ['metrics', 'openapi', 'streamEvents', 'exportDeadTasks'];

describe('The client and the route catalogue', () => {
  it('have a method for every route: add it to the client, and to everyCall in this file', () => {
    expect([...Object.keys(everyCall), ...withoutMethod].sort()).toEqual(Object.keys(routes).sort());
  });

  it.each(Object.entries<Route>(routes).filter(([name]) => name in everyCall))(
    'send %s as its route declares',
    async (name, route) => {
      await everyCall[name]?.();

      const { method, url, body } = server.lastRequest();
      const { pathname, searchParams } = new URL(url, server.url);
      expect(method).toBe(route.method);
      expect(pathname).toMatch(new RegExp(`^${route.path.replaceAll(/:[A-Za-z]+/g, '[^/]+')}$`));
      expect(route.query?.safeParse(Object.fromEntries(searchParams)).error).toBeUndefined();
      expect(route.body?.safeParse(body).error).toBeUndefined();
      expect(body === undefined).toBe(route.body === undefined);
    },
  );

  it.each([
    ['a page', '<html>'],
    ['no body', ''],
    ['null', 'null'],
    ['an empty object', '{}'],
    ['a list', '[]'],
    ['other JSON', '{"ok":true,"message":"Sign in."}'],
    ['a part of JSON', '{"tasks":['],
  ])('reject every call that gets a 200 with %s', async (_, text) => {
    server.respondWith(
      (response) => void response.writeHead(200, { 'content-type': 'application/json' }).end(text),
    );
    for (const call of Object.values(everyCall))
      await expect(call()).rejects.toMatchObject({ name: 'SpoolProblem', code: 'unexpected_answer' });
  });
});

/** A response with every member of a schema, an unknown member in each object, and unknown values of enumerations. */
const laterResponse = (schema, request, name = '') => {
  const { type, ...definition } = schema.def;
  const of = (inner, innerName = name) => laterResponse(inner, request, innerName);
  if (definition.innerType !== undefined) return of(definition.innerType);
  if (type === 'pipe') return of(definition.in);
  if (type === 'union') return of(definition.options[0]);
  if (type === 'literal') return definition.values[0];
  if (type === 'array') {
    const length = name === 'fail' ? 0 : (request?.[name]?.length ?? 1);
    return Array.from({ length }, () => of(definition.element));
  }
  if (type !== 'object') return { enum: 'added-later', number: 1, boolean: true }[type] ?? '12';
  const members = Object.entries(definition.shape).map(([key, member]) => [key, of(member, key)]);
  return { addedLater: { id: 'x', items: [null] }, ...Object.fromEntries(members) };
};

describe('A later service', () => {
  it.each(Object.entries<Route>(routes).filter(([name]) => name in everyCall))(
    'is understood by %s',
    async (name, route) => {
      const [status, schema] = Object.entries(route.responses).at(-1);
      server.respondWith((response, request) =>
        json(Number(status), schema === null ? undefined : laterResponse(schema, request.body))(
          response,
          request,
        ),
      );
      const result = JSON.stringify((await everyCall[name]()) ?? null);
      expect(result.includes('addedLater')).toBe(schema !== null);
    },
  );

  it('can send unknown events, kinds of changes and reasons for the end of a stream', async () => {
    const change = { changes: [{ kind: 'added-later', queues: null, addedLater: 1 }], addedLater: 1 };
    const stream = `event: later\ndata: {}\n\nevent: change\ndata: ${JSON.stringify(change)}\n\nevent: end\ndata: {"reason":"later"}\n\n`;
    server.respondWith(
      (response) => void response.writeHead(200, { 'content-type': 'text/event-stream' }).end(stream),
    );
    const events = [];
    for await (const event of client.events.follow()) if (events.push(event) === 2) break;
    const expected = { kind: 'change', changes: [{ kind: 'added-later', queues: null }] };
    expect(events).toEqual([expected, expected]);
  });
});

describe('Addresses', () => {
  it.each([
    ['*', '/v1/threads/*'],
    ['a/b', '/v1/threads/a%2Fb'],
    ['%', '/v1/threads/%25'],
    ['a?b#c', '/v1/threads/a%3Fb%23c'],
    ['Köln 🚚', '/v1/threads/K%C3%B6ln%20%F0%9F%9A%9A'],
    ['...', '/v1/threads/...'],
  ])('carry the thread id %p in the path', async (threadId, path) => {
    await client.threads.get(threadId);

    expect(server.lastRequest().url).toBe(path);
  });

  it.each(['.', '..'])(
    'find the thread id %p, which no path can carry, through the list',
    async (threadId) => {
      const summary = { threadId, queue: null, size: 1, inProgress: null, head: null };
      server.respondWith(json(200, { items: [summary], nextCursor: null }));

      expect(await client.threads.get(threadId)).toEqual(summary);
      expect(server.lastRequest().url).toBe(`/v1/threads?threadId=${threadId}`);
    },
  );

  it.each(['.', '..'])('reject with thread_not_found when the list has no thread %p', async (threadId) => {
    await expect(client.threads.get(threadId)).rejects.toMatchObject({
      code: 'thread_not_found',
      status: 404,
    });
  });

  it('refuse an empty path parameter before any request', async () => {
    await expect(client.tasks.get('')).rejects.toThrow('"id" is missing');
    expect(server.requests).toEqual([]);
  });

  it('leave out undefined query parameters and encode the others', async () => {
    await client.deadTasks.list({ queue: undefined, threadId: 'a&b=c', limit: 100 });

    expect(server.lastRequest().url).toBe('/v1/dead-tasks?threadId=a%26b%3Dc&limit=100');
  });
});

describe('Headers', () => {
  it('carry the API key as a bearer token', async () => {
    await client.queues.list();

    expect(server.lastRequest().headers.authorization).toBe('Bearer spool_1_secret');
  });

  it('carry no authorization without a key', async () => {
    await new SpoolClient({ url: server.url }).queues.list();

    expect(server.lastRequest().headers.authorization).toBeUndefined();
  });

  it.each([
    ['if-none-match', '*', { onlyCreate: true }],
    ['if-match', '"4"', { onlyVersion: 4 }],
  ] as const)('carry the precondition %s: %s', async (header, value, condition) => {
    await client.queues.put('orders', {}, { condition });

    expect(server.lastRequest().headers[header]).toBe(value);
  });
});

describe('An application with messages of its own for zod', () => {
  const applied = { ...z.config() };
  afterAll(() => void z.config(applied));

  it('keeps them, because the client configures nothing for the whole process', () => {
    z.config(z.locales.de());
    expect(z.string().safeParse(1).error?.issues[0]?.message).toBe(
      'Ungültige Eingabe: erwartet string, erhalten Zahl',
    );
  });
});

const time = '2026-11-30T01:02:03.004Z';
const cyclic: { self?: unknown } = {};
cyclic.self = cyclic;
const nested = (levels: number): unknown => (levels === 0 ? 1 : [nested(levels - 1)]);

describe('A payload', () => {
  it.each<[string, unknown, string]>([
    ['an instance of Map', { byId: new Map() }, '/byId'],
    ['an instance of Promise', Promise.resolve(), ''],
    ['an instance of Error', [new Error('Lost.')], '/0'],
    ['NaN', { lines: [{ price: Number.NaN }] }, '/lines/0/price'],
    ['undefined', undefined, ''],
    ['undefined', [1, undefined], '/1'],
    ['a function', { send: () => 1 }, '/send'],
    ['a bigint', 1n, ''],
    ['binary', Buffer.from('a'), ''],
    ['an invalid Date', new Date('never'), ''],
    ['contains itself', cyclic, '/self'],
    ['more than 100 levels', nested(101), '/0'.repeat(100)],
  ])('is refused with "%s" and the path, before it is sent', async (reason, payload, path) => {
    await expect(client.tasks.enqueueBatch('orders', [{ payload: 1 }, { payload }])).rejects.toMatchObject({
      name: 'NotSerializableError',
      path: `/tasks/1/payload${path}`,
      message: expect.stringContaining(reason),
    });
    expect(server.requests).toEqual([]);
  });

  it('is refused with a NotSerializableError, alone or in a batch', async () => {
    const calls = [
      client.tasks.enqueue('orders', { payload: { ids: new Set([1]) } }),
      client.tasks.enqueue('orders', { payload: undefined }),
      client.tasks.enqueueBatch('orders', [{ payload: 1 }, { payload: { send: () => 1 } }]),
    ];
    await Promise.all(calls.map((call) => expect(call).rejects.toBeInstanceOf(NotSerializableError)));
  });

  it('may have Dates, undefined members, repeated objects and 100 levels', async () => {
    const shared = { id: 1 };
    const payload = { at: new Date(time), note: undefined, both: [shared, shared], deep: nested(99) };
    await client.tasks.enqueueBatch('orders', [{ payload }] as const);
    expect(server.lastRequest().body).toEqual({ tasks: [{ payload: { ...payload, at: time } }] });
  });
});

describe('A time', () => {
  it('may be a Date in a body and in a query', async () => {
    await client.tasks.enqueue('orders', { payload: 1, scheduledAt: new Date(time) });
    await client.tasks.list({ from: new Date(time) });
    expect(server.requests).toMatchObject([
      { body: { scheduledAt: time } },
      { url: `/v1/tasks?from=${encodeURIComponent(time)}` },
    ]);
  });

  it('of a response becomes a Date on request, except in a payload', async () => {
    server.respondWith(
      accept({
        enqueuedAt: time,
        payload: { paidAt: time },
        history: [{ startedAt: time, endedAt: null }],
      }),
    );
    const task = withDates(await client.tasks.get('1'));
    expect(task.enqueuedAt.toISOString()).toBe(time);
    expect(task).toMatchObject({
      payload: { paidAt: time },
      history: [{ startedAt: new Date(time), endedAt: null }],
    });
  });
});

describe('A list', () => {
  it('yields the items of all pages, past an empty one', async () => {
    const task = { queue: 'orders', threadId: null, state: 'ENQUEUED', maxAttempts: 1 };
    const pages = [
      {
        items: [
          { ...task, id: '3' },
          { ...task, id: '2' },
        ],
        nextCursor: 'a',
      },
      { items: [], nextCursor: 'b' },
      { items: [{ ...task, id: '1' }], nextCursor: null },
    ];
    server.respondWith((response, request) => json(200, pages.shift())(response, request));
    const ids: string[] = [];
    for await (const { id } of client.tasks.list({ queue: 'orders' })) ids.push(id);
    expect(ids).toEqual(['3', '2', '1']);
    expect(server.lastRequest().url).toBe('/v1/tasks?queue=orders&cursor=b');
  });
});

describe('A child client', () => {
  it('adds its headers and middleware to those of its parent, which keeps its own', async () => {
    const named =
      (name: string): CallMiddleware =>
      (call, next) => {
        call.headers['x-steps'] = `${call.headers['x-steps'] ?? call.route} ${name}`;
        return next();
      };
    const parent = client.child({ headers: { 'x-shop': 'a' }, middleware: [named('outer')] });
    await parent.child({ headers: { 'x-request-id': 'r' }, middleware: [named('inner')] }).tasks.get('1');
    await parent.tasks.get('1');
    expect(server.requests.map(({ headers }) => headers)).toMatchObject([
      { 'x-shop': 'a', 'x-request-id': 'r', 'x-steps': '/v1/tasks/:id outer inner' },
      { 'x-steps': '/v1/tasks/:id outer' },
    ]);
  });
});
