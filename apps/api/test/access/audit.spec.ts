// @nightly It calls every route.
import { beforeAll, describe, expect, it } from '@jest/globals';
import { type AuditEntry, changesSomething, type Problem, type Route, routes } from '@spool/contracts';
import type { ApiResponse, Call } from '@spool/test-bed/caller.js';
import { operatorPassword, signInAdmin, signInNew } from '@spool/test-bed/support/callers.js';
import { sweepOnce } from '@spool/test-bed/support/eventually.js';
import { makeDead } from '@spool/test-bed/support/operation-calls.js';
import { adminPassword, freshName, setUpSpool } from '@spool/test-bed/support/spool.js';
import { idsOf, repeat, TaskCalls } from '@spool/test-bed/support/task-calls.js';
import { addressOf, prepareChangingCalls, type PreparedCall } from '../support/route-calls.js';

// Without log lines of the statements that the test makes fail.
const spool = setUpSpool({ environment: { SPOOL_LOG_LEVEL: 'silent', SPOOL_PUSH_ALLOW: '127.0.0.0/8' } });
const here = new TaskCalls(spool.call);
let admin: Call;

beforeAll(async () => {
  admin = (await signInAdmin(spool)).call;
});

type Log = { items: AuditEntry[]; nextCursor: string | null };

const read = async (query: string): Promise<Log> => (await spool.call<Log>('GET', `/v1/audit${query}`)).body;
const log = (query = ''): Promise<Log> => read(`?limit=200${query}`);

const routeByName: Readonly<Record<string, Route>> = routes;

const routeNamed = (name: string) => {
  const route = routeByName[name];
  if (route === undefined || !changesSomething(route)) throw new Error(`${name} changes nothing.`);
  return route;
};

/** An operation is recorded as the action on its tasks. */
const actionOf = (name: string): string =>
  name === 'createOperation' ? 'dead-task.restart' : routeNamed(name).action;

const make = (caller: Call, name: string, { params = {}, body, as = caller }: PreparedCall) => {
  const route = routeNamed(name);
  return as(route.method, addressOf(route, params), body);
};

/** Whether a route is audited for every caller. A handler's pause needs only "work", but it stops a customer. */
const isAdministrative = (name: string): boolean => {
  if (name === 'pauseLimitKeyOfTask') return true;
  // A declaration needs "admin" unless it is a dry run.
  if (name === 'declareQueue' || name === 'declareSchedule') return true;
  const { permission } = routeNamed(name);
  return typeof permission === 'string' || permission.some((one) => one === 'operate' || one === 'admin');
};

const entriesOf = async ({ headers }: ApiResponse<unknown>): Promise<AuditEntry[]> =>
  (await read('?limit=20')).items.filter(({ requestId }) => requestId === headers.get('x-request-id'));

/** Runs work while the audit log cannot be written. */
const withoutLog = async (work: () => Promise<void>): Promise<void> => {
  const rename = (from: string, to: string) =>
    spool.database.read((sql) => sql.rows(`RENAME TABLE ${from} TO ${to}`));
  await rename('audit_log', 'audit_log_away');
  try {
    await work();
  } finally {
    await rename('audit_log_away', 'audit_log');
  }
};

describe('Every call that changes something', () => {
  it('fails for an operator when it cannot be audited, and has one entry when it can', async () => {
    const calls = await prepareChangingCalls(spool);
    await withoutLog(async () => {
      for (const [name, call] of calls) {
        const { status } = await make(admin, name, call);
        expect([name, status]).toEqual([name, 500]);
      }
    });
    for (const [name, call] of calls) {
      const answer = await make(admin, name, call);
      expect([name, answer.status, answer.status < 300]).toEqual([name, answer.status, true]);
      const results = (answer.body as { results?: { status: string }[] } | undefined)?.results ?? [];
      expect([name, results.filter(({ status }) => status !== 'ok')]).toEqual([name, []]);
      const entries = await entriesOf(answer);
      expect([name, entries.map(({ action }) => action)]).toEqual([name, [actionOf(name)]]);
      expect(entries[0]).toMatchObject({ actor: { type: 'operator' }, address: '127.0.0.1' });
    }
  });

  it('is audited for a key where it needs "operate" or "admin", and costs no statement elsewhere', async () => {
    const takesKeys = (name: string) => typeof routeNamed(name).permission !== 'string';
    const calls = (await prepareChangingCalls(spool, takesKeys)).filter(([, { as }]) => as === undefined);
    await withoutLog(async () => {
      for (const [name, call] of calls.filter(([one]) => isAdministrative(one))) {
        expect([name, (await make(spool.call, name, call)).status]).toEqual([name, 500]);
      }
      for (const [name, call] of calls.filter(([one]) => !isAdministrative(one))) {
        const { status } = await make(spool.call, name, call);
        expect([name, status < 300]).toEqual([name, true]);
      }
    });
    for (const [name, call] of calls.filter(([one]) => isAdministrative(one))) {
      const answer = await make(spool.call, name, call);
      expect([name, answer.status < 300]).toEqual([name, true]);
      const entries = await entriesOf(answer);
      expect([name, entries.map(({ action, actor }) => [action, actor.type])]).toEqual([
        name,
        [[actionOf(name), 'api-key']],
      ]);
    }
  });
});

describe('The audit log', () => {
  it('has the state before and after, and the reason', async () => {
    const queue = freshName('audited');
    await admin('PUT', `/v1/queues/${queue}`, { maxAttempts: 3 });
    await admin('PATCH', `/v1/queues/${queue}`, { maxAttempts: 7 });
    await admin('POST', `/v1/queues/${queue}/pause`, { reason: 'repairs' });
    await admin('POST', `/v1/queues/${queue}/resume`);
    await admin('DELETE', `/v1/queues/${queue}`);
    const { items } = await log(`&target=queue:${queue}`);
    expect(items.map(({ action, reason, before, after }) => ({ action, reason, before, after }))).toEqual([
      {
        action: 'queue.delete',
        reason: null,
        before: expect.objectContaining({ maxAttempts: 7 }),
        after: null,
      },
      {
        action: 'queue.resume',
        reason: null,
        before: { paused: true, reason: 'repairs' },
        after: { paused: false, reason: null },
      },
      {
        action: 'queue.pause',
        reason: 'repairs',
        before: { paused: false, reason: null },
        after: { paused: true, reason: 'repairs' },
      },
      {
        action: 'queue.patch',
        reason: null,
        before: expect.objectContaining({ maxAttempts: 3 }),
        after: expect.objectContaining({ maxAttempts: 7 }),
      },
      { action: 'queue.put', reason: null, before: null, after: expect.objectContaining({ maxAttempts: 3 }) },
    ]);
    for (const entry of items) expect(entry).toMatchObject({ queue, target: { type: 'queue', id: queue } });
  });

  it('has one entry for a call on many tasks, with their number and their ids', async () => {
    const queue = freshName('audited');
    await here.putQueue(queue);
    const ids = await makeDead(here, queue, repeat(150));
    const answer = await admin('POST', '/v1/dead-tasks/delete', { ids });
    expect(await entriesOf(answer)).toMatchObject([
      { action: 'dead-task.delete', target: { type: 'task', id: null }, queue, after: { tasks: 150 } },
    ]);
    const [entry] = await entriesOf(answer);
    expect(entry?.after?.['ids']).toHaveLength(150);
    const again = await admin('POST', '/v1/dead-tasks/delete', { ids });
    expect(await entriesOf(again)).toEqual([]);
  });

  it('has one action for a restart by a call and by an operation, and lists both for their tasks', async () => {
    const queue = freshName('audited');
    await here.putQueue(queue);
    const [first = '', second = ''] = await makeDead(here, queue, repeat(2));
    await admin('POST', '/v1/dead-tasks/restart', { ids: [first] });
    const filter = { queue, ids: [second] };
    const { body } = await admin<{ id: string }>('POST', '/v1/operations', { action: 'restart', filter });
    const restart = { action: 'dead-task.restart', queue };
    expect((await log(`&target=task:${first}`)).items).toMatchObject([
      { ...restart, target: { type: 'task', id: first } },
    ]);
    expect((await log(`&target=task:${second}`)).items).toMatchObject([
      { ...restart, target: { type: 'operation', id: body.id } },
    ]);
    expect((await log('&action=dead-task.restart')).items.slice(0, 2)).toMatchObject([restart, restart]);
  });

  it('never holds a payload or a secret', async () => {
    const queue = freshName('audited');
    const secret = freshName('never-to-be-seen');
    await admin('PUT', `/v1/queues/${queue}`, {});
    await admin('POST', `/v1/queues/${queue}/tasks`, { payload: { secret } });
    const [dead = ''] = await makeDead(here, queue, [{ payload: { secret } }]);
    await admin('POST', '/v1/dead-tasks/restart', { ids: [dead], payload: { secret, again: secret } });
    const { operator, call } = await signInNew(spool);
    await call('POST', '/v1/session/password', { currentPassword: operatorPassword, newPassword: secret });
    await admin('PATCH', `/v1/operators/${operator.id}`, { password: `${secret}-2` });
    const created = await admin<{ key: string; id: string }>('POST', '/v1/api-keys', {
      name: 'k',
      scopes: ['read'],
    });
    const rotated = await admin<{ key: string }>('POST', `/v1/api-keys/${created.body.id}/rotate`, {});
    const made = await admin<{ password: string }>('POST', '/v1/operators', {
      username: freshName('ann'),
      role: 'viewer',
    });
    const rows = await spool.database.read((sql) => sql.rows<object>('SELECT * FROM audit_log'));
    const text = JSON.stringify(rows.map((row) => Object.values(row).map(String)));
    const keys = [created.body.key, rotated.body.key].map((key) => key.slice(-40));
    for (const one of [secret, adminPassword, operatorPassword, made.body.password, '$argon2', ...keys])
      expect(text).not.toContain(one);
  });

  it('is searched by actor, action, target and time, newest first, in pages', async () => {
    const { operator, call } = await signInNew(spool, { role: 'operator' });
    const queue = freshName('audited');
    await here.putQueue(queue);
    for (let round = 0; round < 3; round += 1) {
      await call('POST', `/v1/queues/${queue}/pause`, {});
      await call('POST', `/v1/queues/${queue}/resume`);
    }
    const actor = `&actor=operator:${operator.username}`;
    const all = (await log(actor)).items;
    expect(all.map(({ action }) => action)).toEqual([
      ...Array.from({ length: 3 }, () => ['queue.resume', 'queue.pause']).flat(),
      'session.begin',
    ]);
    expect((await log(`&actor=${operator.username}`)).items).toEqual(all);
    expect((await log(`${actor}&action=queue.pause`)).items).toHaveLength(3);
    expect((await log(`&target=queue:${queue}&action=queue.pause${actor}`)).items).toHaveLength(3);
    const [newest] = all;
    expect((await log(`${actor}&from=${newest?.at}`)).items[0]?.id).toBe(newest?.id);
    expect((await log(`${actor}&to=${all.at(-1)?.at}`)).items).toEqual([]);
    const paged: string[] = [];
    let page = await read(`?limit=2${actor}`);
    for (;;) {
      paged.push(...page.items.map(({ id }) => id));
      if (page.nextCursor === null) break;
      page = await read(`?limit=2${actor}&cursor=${page.nextCursor}`);
    }
    expect(paged).toEqual(all.map(({ id }) => id));
  });

  it.each(['actor=', 'action=unknown', 'target=', 'from=yesterday', 'cursor=foreign', 'queue=orders'])(
    'answers 400 to ?%s',
    async (query) => {
      expect((await spool.call<Problem>('GET', `/v1/audit?${query}`)).body.code).toBe('validation_failed');
    },
  );

  it('begins with the credentials of the first start', async () => {
    const { items } = await log('&actor=system');
    const actions = items.map(({ action }) => action);
    expect(actions.splice(-2).toSorted()).toEqual(['api-key.create', 'operator.create']);
    expect(actions).toEqual([]);
  });

  it('loses the entries past its retention, and no others', async () => {
    const { items } = await log('&action=queue.delete');
    const [kept, old] = items;
    await spool.database.write(async (sql) => {
      const age = (days: number, id?: string) =>
        sql.change('UPDATE audit_log SET at = NOW(3) - INTERVAL ? DAY WHERE id = ?', [days, id]);
      await age(399, kept?.id);
      await age(401, old?.id);
    });
    await sweepOnce(spool);
    const left = idsOf((await log('&action=queue.delete')).items);
    expect([kept, old].map((entry) => left.includes(entry?.id ?? ''))).toEqual([true, false]);
  });
});
