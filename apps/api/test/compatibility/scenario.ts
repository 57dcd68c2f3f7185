import { setTimeout as pause } from 'node:timers/promises';
import type { LeasedTask, Page } from '@spool/contracts';
import { type Call, callerOf, type ExtraHeaders } from '@spool/test-bed/caller.js';

/** The credentials and tokens that the clients of a recorded installation hold. */
export interface Secrets {
  readonly apiKey: string;
  /** A key that only works the queue `orders`, before and after its rotation. */
  readonly workerKeys: readonly string[];
  readonly passwords: Readonly<Record<string, string>>;
  readonly cookie: string;
  readonly leases: readonly { readonly id: string; readonly leaseToken: string }[];
  /** Requests whose repetition must create nothing, and the id in their first response. */
  readonly repeatable: readonly { path: string; body: object; headers: ExtraHeaders; id: string }[];
}

/** The settings that give a recorded installation its first credentials. */
export const firstCredentials = {
  SPOOL_API_KEY: 'spool_recorded_0123456789abcdefghijklmnopqrstuvwxyz',
  SPOOL_ADMIN_PASSWORD: 'the password of a recording',
};

/** A payload that changes if it is parsed and written again. */
export const exactPayload = '{"id":1541815603606036481,"price":19.90}';

/** The reason of an operation that the recording makes a month old, so that only the audit log keeps its task. */
export const reasonToPrune = 'long ago';

const hourMs = 3_600_000;
const operatorPassword = 'pässword of an operator 🧵';
const text = 'Grüße 🧵 \'single\' "double" \\ \n <b>';

/** The body of a successful response; throws for any other. */
export const bodyOf = async <Body>(call: Call, ...request: Parameters<Call>): Promise<Body> => {
  const { status, body } = await call<Body>(...request);
  if (status >= 300) throw new Error(`${request[0]} ${request[1]}: ${status} ${JSON.stringify(body)}`);
  return body;
};

/** Fills an installation through its API. A release that adds a table or a state adds its calls here. */
export class Scenario {
  private readonly call: Call;
  private readonly leases: Secrets['leases'][number][] = [];
  private readonly repeatable: Secrets['repeatable'][number][] = [];

  constructor(private readonly url: string) {
    this.call = callerOf(url, firstCredentials.SPOOL_API_KEY);
  }

  async run(): Promise<Secrets> {
    const access = await this.writeAccess();
    await this.writeEndedTasks();
    await this.writeOperationToPrune();
    await this.writeLiveTasks();
    await this.writeLimitsAndHolds();
    await this.writeSchedules();
    const headers = { authorization: null, cookie: access.cookie, origin: this.url };
    await this.post('/v1/views', { name: 'Orders', filter: 'queue:orders', shared: true }, headers);
    await this.post('/v1/deploys', { note: 'version 7', queue: 'orders' });
    await this.writeRetriedDeaths();
    await this.writePushAndAlerts();
    await this.writeSteps();
    await this.writeLedger();
    await this.writeGroupCanaries();
    await this.writeOverrides();
    await this.writeSuspect();
    await this.writeVersions();
    await this.writeDocuments();
    return { ...access, leases: this.leases, repeatable: this.repeatable };
  }

  /** Enqueues a task and lets it die; returns its id. */
  async die(queue: string, task: object = {}): Promise<string> {
    const { id, leaseToken } = await this.lease(queue, task);
    const error = { type: 'HTTP_503', message: `The bank answered 503: ${text}`, stack: 'at charge' };
    await this.post(`/v1/tasks/${id}/fail`, { leaseToken, error, retryable: false });
    return id;
  }

  private post<Body = { id: string }>(path: string, body: object, headers: ExtraHeaders = {}): Promise<Body> {
    return bodyOf(this.call, 'POST', path, body, headers);
  }

  private put(path: string, body: object): Promise<unknown> {
    return bodyOf(this.call, 'PUT', path, body);
  }

  private putQueue(name: string, configuration: object = {}): Promise<unknown> {
    return this.put(`/v1/queues/${name}`, { keepaliveTimeoutMs: hourMs, ...configuration });
  }

  private async enqueue(queue: string, task: object = {}): Promise<string> {
    return (await this.post(`/v1/queues/${queue}/tasks`, { payload: { text, price: 1.5 }, ...task })).id;
  }

  private async enqueueRepeatably(task: object, headers: ExtraHeaders = {}): Promise<void> {
    const [path, body] = ['/v1/queues/orders/tasks', { payload: 'once', ...task }];
    this.repeatable.push({ path, body, headers, id: (await this.post(path, body, headers)).id });
  }

  private async lease(queue: string, task: object = {}): Promise<Secrets['leases'][number]> {
    const id = await this.enqueue(queue, task);
    const { tasks } = await this.post<{ tasks: LeasedTask[] }>(`/v1/queues/${queue}/dequeue`, {
      workerId: 'wörker-1',
    });
    if (tasks[0]?.id !== id) throw new Error(`The task ${id} is not the next of ${queue}.`);
    return { id, leaseToken: tasks[0].leaseToken };
  }

  private async writeAccess(): Promise<Omit<Secrets, 'leases' | 'repeatable'>> {
    const { id, key } = await this.post<{ id: string; key: string }>('/v1/api-keys', {
      name: 'Workers',
      scopes: ['work'],
      queues: ['orders'],
      expiresAt: new Date(Date.now() + 1_000 * hourMs).toISOString(),
    });
    const rotated = await this.post<{ key: string }>(`/v1/api-keys/${id}/rotate`, {});
    const viewer = { username: 'viewer', password: operatorPassword };
    await this.post('/v1/operators', { ...viewer, role: 'viewer', queues: ['ord*'] });
    const anonymous = callerOf(this.url, null);
    const password = firstCredentials.SPOOL_ADMIN_PASSWORD;
    const { headers } = await anonymous('POST', '/v1/session', { username: 'admin', password });
    await anonymous('POST', '/v1/session', { ...viewer, password: 'a wrong password' });
    await bodyOf(anonymous, 'POST', '/v1/session/provider', { from: '/queues' });
    return {
      apiKey: firstCredentials.SPOOL_API_KEY,
      workerKeys: [key, rotated.key],
      passwords: { admin: password, viewer: operatorPassword },
      cookie: headers.get('set-cookie')?.split(';')[0] ?? '',
    };
  }

  private async writeEndedTasks(): Promise<void> {
    await this.putQueue('orders', { description: text, backoff: { type: 'fixed', initialMs: hourMs } });
    await this.putQueue('parked', { ordering: 'fair', threadScope: 'queue' });
    await this.putQueue('forwarding', { deadLetter: { mode: 'forward', queue: 'parked' } });
    await this.putQueue('repairs');
    await this.putQueue('last');
    const { id, leaseToken } = await this.lease('orders', { threadId: 'account-1', type: 'charge' });
    await this.post(`/v1/tasks/${id}/complete`, { leaseToken, result: { text } });
    await this.die('orders', { threadId: 'account-1', type: 'charge' });
    await this.die('forwarding', { threadId: 'forwarded' });
    await this.post('/v1/queues/parked/pause', { reason: text });
    for (const type of ['first', 'second']) await this.die('repairs', { threadId: 'repaired', type });
    const operation = await this.post('/v1/operations', {
      action: 'restart',
      filter: { queue: 'repairs' },
      reason: text,
    });
    await this.untilRead<{ state: string }>(
      `/v1/operations/${operation.id}`,
      ({ state }) => state === 'completed',
    );
    const { tasks } = await this.post<{ tasks: LeasedTask[] }>('/v1/queues/repairs/dequeue', {
      workerId: 'repairer',
    });
    for (const task of tasks)
      await this.post(`/v1/tasks/${task.id}/complete`, { leaseToken: task.leaseToken });
    const { items } = await this.untilRead<Page<{ group: string }>>(
      '/v1/dead-tasks/groups?queue=orders',
      (page) => page.items.length > 0,
    );
    await bodyOf(this.call, 'PATCH', `/v1/dead-tasks/groups/${items[0]?.group}`, {
      status: 'resolved',
      note: text,
    });
  }

  private async writeOperationToPrune(): Promise<void> {
    await this.putQueue('audited');
    await this.die('audited');
    const operation = { action: 'delete', filter: { queue: 'audited' }, reason: reasonToPrune };
    const { id } = await this.post('/v1/operations', operation);
    await this.untilRead<{ state: string }>(`/v1/operations/${id}`, ({ state }) => state === 'completed');
  }

  private async untilRead<Body>(path: string, holds: (body: Body) => boolean): Promise<Body> {
    for (let reads = 0; reads < 300; reads += 1) {
      const body = await bodyOf<Body>(this.call, 'GET', path);
      if (holds(body)) return body;
      await pause(100);
    }
    throw new Error(`${path} did not reach the expected state.`);
  }

  private async writeLiveTasks(): Promise<void> {
    const failing = await this.lease('orders', { threadId: 'retried', maxAttempts: 3 });
    await this.post(`/v1/tasks/${failing.id}/fail`, {
      leaseToken: failing.leaseToken,
      error: { message: text },
    });
    const traceparent = '00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01';
    const running = await this.lease('orders', { threadId: 'account-1', type: 'ship', traceparent });
    const { id, leaseToken } = running;
    await this.post(`/v1/tasks/${id}/keepalive`, { leaseToken, progress: { done: 0.5 } });
    await this.post(`/v1/tasks/${id}/logs`, { leaseToken, lines: [{ message: text }] });
    this.leases.push(running, await this.lease('orders'));
    for (const threadId of ['account-1', 'account-1', 'Konto/ü 🧵', 'Konto/ü 🧵'])
      await this.enqueue('orders', { threadId, backoff: { initialMs: 5 } });
    await this.enqueue('repairs', { threadId: 'account-1' });
    await this.enqueue('orders', { threadId: 'retried', delayMs: 2 * hourMs });
    await this.enqueueRepeatably({ dedupKey: 'invoice-7' });
    await this.enqueueRepeatably({ dedupKey: 'invoice-9', outboxKey: 'row-9' });
  }

  private async writeLimitsAndHolds(): Promise<void> {
    await this.enqueueRepeatably({ tags: ['eu', 'größe'], priority: 2 }, { 'idempotency-key': 'invoice-8' });
    await this.enqueue('orders', { type: 'obsolete', threadId: 'cancelled', tags: ['eu'] });
    const cancel = await this.post('/v1/operations', {
      action: 'cancel',
      filter: { queue: 'orders', type: 'obsolete' },
    });
    await this.untilRead<{ state: string }>(
      `/v1/operations/${cancel.id}`,
      ({ state }) => state === 'completed',
    );
    const rate = { tasks: 100, perMs: 24 * hourMs, burst: 100 };
    await this.putQueue('limited', {
      limits: { rate, perKey: { maxInProgress: 1 } },
      retention: { completedMs: 0 },
    });
    const { id, leaseToken } = await this.lease('limited', { awaited: true });
    await this.post(`/v1/tasks/${id}/complete`, { leaseToken, result: 7 });
    this.leases.push(await this.lease('limited', { limitKey: 'tenant-1' }));
    await this.enqueue('limited', { limitKey: 'tenant-1', awaited: true });
    // The key has no free slot, so this dequeue parks the task in a lane.
    await this.post('/v1/queues/limited/dequeue', { workerId: 'limited' });
    await this.putQueue('strict', { onDeath: 'hold', retryOrder: 'block', breaker: {} });
    await this.die('strict', { threadId: 'failed', tags: ['eu'] });
    await this.enqueue('strict', { threadId: 'failed' });
    await this.enqueue('strict', { threadId: 'held' });
    await this.post('/v1/threads/held/hold?queue=strict', { reason: text });
    await this.post('/v1/queues/strict/breaker/open', { reason: 'maintenance' });
  }

  /** `create` runs first and dies last. `pay` is then restarted alone, and dies a second time. */
  private async writeRetriedDeaths(): Promise<void> {
    await this.putQueue('outage', { maxAttempts: 2, lookahead: 10 });
    const failNext = async (retryAfterMs: number): Promise<string> => {
      const request = { workerId: 'outage', waitMs: 5_000 };
      const { tasks } = await this.post<{ tasks: LeasedTask[] }>('/v1/queues/outage/dequeue', request);
      const [{ id, leaseToken }] = tasks;
      await this.post(`/v1/tasks/${id}/fail`, { leaseToken, error: { message: 'down' }, retryAfterMs });
      return id;
    };
    for (const type of ['create', 'pay', 'ship']) await this.enqueue('outage', { threadId: 'outage', type });
    const ids: string[] = [];
    for (const retryAfterMs of [1_500, 100, 100, 0, 0, 0]) ids.push(await failNext(retryAfterMs));
    await this.post('/v1/dead-tasks/restart', { ids: [ids[1]] });
    for (const retryAfterMs of [0, 0]) await failNext(retryAfterMs);
  }

  /** The queue has no task and the channels cover no queue, so nothing is sent to their addresses. */
  private async writePushAndAlerts(): Promise<void> {
    const headers = { authorization: 'Bearer recorded-token' };
    await this.putQueue('pushed', {
      push: { url: 'http://shop.invalid/tasks?token=recorded-query', headers },
    });
    await this.post('/v1/queues/pushed/push/secret/rotate', {});
    const channels = {
      webhook: { url: 'http://shop.invalid/alerts?token=recorded-query' },
      slack: { url: 'http://slack.invalid/services/recorded-path' },
      email: {
        url: 'smtp://ops:recorded-password@mail.invalid',
        from: 'a@mail.invalid',
        to: ['b@mail.invalid'],
      },
    };
    await this.post('/v1/alert-silences', { durationMs: 100 * hourMs, reason: text });
    for (const [type, channel] of Object.entries(channels))
      await this.put(`/v1/alert-channels/${type}`, { type, queues: ['none-*'], ...channel });
  }

  /** A join that has ended, an open join that has grown by a follow-up, and a task that expires in four days. */
  private async writeSteps(): Promise<void> {
    for (const queue of ['steps', 'summaries']) await this.putQueue(queue);
    const completeInJoin = async (name: string, followUps: readonly object[]): Promise<string> => {
      const join = { name, task: { queue: 'summaries', type: name, payload: { text } }, waitForDead: true };
      const batch = { tasks: [{ threadId: name, payload: 1 }], join };
      const created = await this.post<{ join: { id: string } }>('/v1/queues/steps/tasks/batch', batch);
      const request = { workerId: 'steps' };
      const { tasks } = await this.post<{ tasks: LeasedTask[] }>('/v1/queues/steps/dequeue', request);
      for (const { id, leaseToken } of tasks)
        await this.post(`/v1/tasks/${id}/complete`, { leaseToken, followUps });
      return created.join.id;
    };
    const ended = await completeInJoin('ended', []);
    await this.untilRead<{ state: string }>(`/v1/joins/${ended}`, ({ state }) => state === 'closed');
    await completeInJoin('grown', [{ payload: 2 }]);
    await this.enqueue('steps', { threadId: 'expiring', ttlMs: 96 * hourMs });
  }

  /** A full queue, whose only task has exact numbers. One task before it was erased, and another has expired. */
  private async writeLedger(): Promise<void> {
    await this.putQueue('ledger', { limits: { maxLive: 1 }, onExpiry: 'cancel' });
    await this.die('ledger', { threadId: 'erased', tags: ['customer:4711'] });
    const erasure = await this.post('/v1/operations', { action: 'erase', filter: { tag: 'customer:4711' } });
    const expiring = await this.enqueue('ledger', { ttlMs: 1_000 });
    for (const [path, end] of [
      [`/v1/operations/${erasure.id}`, 'completed'],
      [`/v1/tasks/${expiring}`, 'CANCELLED'],
    ])
      await this.untilRead<{ state: string }>(path, ({ state }) => state === end);
    const path = '/v1/queues/ledger/tasks';
    await bodyOf(this.call, 'POST', path, `{"payload":${exactPayload}}`, { 'spool-numbers': 'exact' });
    const { status } = await this.call('POST', path, { payload: 'refused' });
    if (status !== 409) throw new Error(`The full queue responded with ${status}.`);
  }

  /** A restart with a canary for each error group, of which one has passed and one has died. */
  private async writeGroupCanaries(): Promise<void> {
    await this.putQueue('deployed');
    const fail = ({ id, leaseToken }: Secrets['leases'][number], type: string | null) =>
      this.post(`/v1/tasks/${id}/fail`, { leaseToken, error: { type, message: text }, retryable: false });
    for (const type of ['Fixed', 'Broken', 'Broken'])
      await fail(await this.lease('deployed', { type }), type);
    await this.untilRead<Page<object>>(
      '/v1/dead-tasks/groups?queue=deployed',
      ({ items }) => items.length === 2,
    );
    const restart = { action: 'restart', filter: { queue: 'deployed' }, canaryPerGroup: 1 };
    const { id } = await this.post('/v1/operations', restart);
    for (let canaries = 0; canaries < 2; canaries += 1) {
      const request = { workerId: 'deployed', waitMs: 20_000 };
      const [task] = (await this.post<{ tasks: LeasedTask[] }>('/v1/queues/deployed/dequeue', request)).tasks;
      if (task.type === 'Broken') await fail(task, task.type);
      else await this.post(`/v1/tasks/${task.id}/complete`, { leaseToken: task.leaseToken });
    }
    await this.untilRead<{ state: string }>(`/v1/operations/${id}`, ({ state }) => state === 'paused');
  }

  /** A key that is paused and has its own limits. Its parked task goes on in two hours, when the pause ends. */
  private async writeOverrides(): Promise<void> {
    await this.putQueue('customers');
    const terms = { limitKey: 'Kunde/ü 🧵', reason: text };
    const rate = { tasks: 100, perMs: hourMs, burst: 100 };
    await this.post('/v1/queues/customers/overrides/set-limits', { ...terms, maxInProgress: 2, rate });
    await this.post('/v1/queues/customers/overrides/pause', { ...terms, forMs: 2 * hourMs });
    await this.enqueue('customers', { limitKey: terms.limitKey });
    await this.post('/v1/queues/customers/dequeue', { workerId: 'customers' });
  }

  /** A task that has lapsed twice, and runs for the third time. */
  private async writeSuspect(): Promise<void> {
    await this.putQueue('crashing', { backoff: { initialMs: 1 } });
    await this.enqueue('crashing', { threadId: 'suspect' });
    const take = (keepaliveTimeoutMs: number) =>
      this.post<{ tasks: LeasedTask[] }>('/v1/queues/crashing/dequeue', {
        workerId: 'crashing',
        waitMs: 20_000,
        keepaliveTimeoutMs,
      });
    await take(1_000);
    await take(1_000);
    const [{ id, leaseToken }] = (await take(hourMs)).tasks;
    this.leases.push({ id, leaseToken });
  }

  /** A superseded task that has ended, another that still runs, and a task that a worker has released. */
  private async writeVersions(): Promise<void> {
    await this.putQueue('versions');
    const versionOf = (key: string) => ({ threadId: key, dedupKey: key, dedupMode: 'replace' });
    const older = await this.lease('versions', versionOf('replaced'));
    await this.enqueue('versions', versionOf('replaced'));
    await this.post(`/v1/tasks/${older.id}/fail`, { leaseToken: older.leaseToken, error: { message: text } });
    const request = { workerId: 'versions' };
    const [newer] = (await this.post<{ tasks: LeasedTask[] }>('/v1/queues/versions/dequeue', request)).tasks;
    await this.post(`/v1/tasks/${newer.id}/complete`, { leaseToken: newer.leaseToken, resultError: text });
    this.leases.push(await this.lease('versions', versionOf('superseded')));
    await this.enqueue('versions', versionOf('superseded'));
    const { id, leaseToken } = await this.lease('versions', versionOf('released'));
    await this.post(`/v1/tasks/${id}/release`, { leaseToken });
  }

  /** A thread whose payloads have rows of their own. Its history has a completion, a death, a deletion and a hold. */
  private async writeDocuments(): Promise<void> {
    await this.putQueue('documents');
    const taskOf = (type: string) => ({
      threadId: 'document',
      type,
      payload: { type, text: text.repeat(100) },
    });
    const { id, leaseToken } = await this.lease('documents', taskOf('completed'));
    await this.post(`/v1/tasks/${id}/complete`, { leaseToken });
    await this.die('documents', taskOf('dead'));
    await bodyOf(this.call, 'DELETE', `/v1/tasks/${await this.enqueue('documents', taskOf('deleted'))}`);
    await this.enqueue('documents', taskOf('waiting'));
    await this.post('/v1/threads/document/hold?queue=documents', { reason: text });
    await this.post('/v1/threads/document/release?queue=documents', {});
  }

  private async writeSchedules(): Promise<void> {
    await this.putQueue('reports');
    const specs = {
      interval: { everyMs: 6 * hourMs },
      nightly: { cron: '30 2 * * *', timeZone: 'Europe/Berlin' },
      'question-mark': { cron: '0 12 * * ? *' },
      abbreviation: { cron: '0 9 * * *', timeZone: 'BST' },
    };
    for (const [name, spec] of Object.entries(specs)) {
      const task = { payload: { text }, type: name, threadId: name };
      const schedule = {
        queue: 'reports',
        task,
        specs: [spec],
        overlap: 'queue',
        catchUpWindowMs: 48 * hourMs,
      };
      const { status, body } = await this.call('PUT', `/v1/schedules/${name}`, schedule);
      // Spool may refuse the last two.
      if (status >= 300 && ['interval', 'nightly'].includes(name)) throw new Error(JSON.stringify(body));
    }
    // This schedule runs only its latest missed time, so it is due just once in the 26 hours that the test skips.
    await this.put('/v1/schedules/defaults', {
      queue: 'reports',
      task: { payload: null, type: 'defaults' },
      specs: [{ cron: `0 ${(new Date().getUTCHours() + 12) % 24} * * *` }],
    });
    await this.post('/v1/schedules/nightly/trigger', {});
  }
}
