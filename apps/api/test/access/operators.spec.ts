import { readFile, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { describe, expect, it } from '@jest/globals';
import type { CreatedOperator, Operator, OperatorPatch, OwnSession, Problem, Queue } from '@spool/contracts';
import {
  callerForQueues,
  callerWithCookie,
  makeOperator,
  operatorPassword,
  signIn,
  signInAdmin,
  signInNew,
} from '@spool/test-bed/support/callers.js';
import { until } from '@spool/test-bed/support/eventually.js';
import { adminPassword, freshName, setUpSibling, setUpSpool } from '@spool/test-bed/support/spool.js';
import { TaskCalls } from '@spool/test-bed/support/task-calls.js';

const spool = setUpSpool();
const sibling = setUpSibling(spool);

const operators = async (address = '/v1/operators?limit=200') =>
  (await spool.call<{ items: Operator[]; nextCursor: string | null }>('GET', address)).body;

const patch = (id: string, changes: OperatorPatch) =>
  spool.call<Operator & Problem>('PATCH', `/v1/operators/${id}`, changes);

describe('An operator', () => {
  it('is created with a random password that is shown once, and signs in with it', async () => {
    const username = freshName('ann');
    const { status, body } = await spool.call<CreatedOperator>('POST', '/v1/operators', {
      username,
      role: 'operator',
      queues: ['orders*'],
    });
    expect(status).toBe(201);
    expect(body).toMatchObject({
      username,
      role: 'operator',
      queues: ['orders*'],
      source: 'local',
      enabled: true,
    });
    const { call } = await signIn(spool.url, username, body.password ?? '');
    expect((await call('GET', '/v1/session')).body).toMatchObject({
      username,
      queues: ['orders*'],
      source: 'local',
    });
    const { body: shown } = await spool.call<Operator>('GET', `/v1/operators/${body.id}`);
    expect(Date.parse(shown.lastSignedInAt ?? '')).not.toBeNaN();
    expect(JSON.stringify([shown, await operators()])).not.toContain(body.password);
  });

  it('needs a unique name and a long password', async () => {
    const { username } = await makeOperator(spool);
    const again = await spool.call<Problem>('POST', '/v1/operators', { username, role: 'viewer' });
    expect([again.status, again.body.code]).toEqual([409, 'conflict']);
    const short = await spool.call<Problem>('POST', '/v1/operators', {
      username: freshName('bob'),
      role: 'viewer',
      password: 'seven77',
    });
    expect([short.status, short.body.errors?.[0]?.path]).toEqual([400, '/password']);
    const { password } = await makeOperator(spool);
    expect(password).toBeUndefined();
  });

  it.each(['Password1', 'the name of ann-marie', 'spool-of-thread'])(
    'gets no weak password, such as %j, at its creation and later',
    async (password) => {
      const username = `ann-marie@${freshName('shop')}`;
      const wish = { username, role: 'viewer' };
      const made = await spool.call<Problem>('POST', '/v1/operators', { ...wish, password });
      const refusal = [made.status, made.body.code, made.body.errors?.[0]?.path];
      expect(refusal).toEqual([400, 'validation_failed', '/password']);
      const { body } = await spool.call<CreatedOperator>('POST', '/v1/operators', wish);
      const changed = await patch(body.id, { password });
      expect([changed.status, changed.body.errors]).toEqual([400, made.body.errors]);
      await signIn(spool.url, username, body.password ?? '');
    },
  );

  it('sees and changes only its queues', async () => {
    const here = new TaskCalls(spool.call);
    const [mine, theirs] = [freshName('mine'), freshName('theirs')];
    await here.putQueue(mine);
    await here.putQueue(theirs);
    const foreign = await here.enqueue(theirs);
    const { call } = await signInNew(spool, { role: 'operator', queues: ['mine*'] });
    const { items } = (await call<{ items: Queue[] }>('GET', '/v1/queues')).body;
    expect(items.map(({ name }) => name)).toEqual([mine]);
    expect((await call<Problem>('GET', `/v1/queues/${theirs}`)).body.code).toBe('queue_not_found');
    expect((await call<Problem>('POST', `/v1/queues/${theirs}/pause`, {})).body.code).toBe('queue_not_found');
    expect((await call('POST', `/v1/queues/${mine}/pause`, {})).status).toBe(200);
    expect((await call<Problem>('DELETE', `/v1/tasks/${foreign.id}`)).body.code).toBe('task_not_found');
  });

  it('manages operators only when it covers every queue', async () => {
    const { call } = await signInNew(spool, { role: 'admin', queues: ['orders*'] });
    const key = await callerForQueues(spool, ['orders*'], ['admin']);
    for (const one of [call, key]) {
      const attempt = { username: freshName('wider'), role: 'admin' };
      expect((await one<Problem>('POST', '/v1/operators', attempt)).body.code).toBe('forbidden');
      expect((await one<Problem>('GET', '/v1/operators')).body.code).toBe('forbidden');
      expect((await one<Problem>('GET', '/v1/audit')).body.code).toBe('forbidden');
    }
  });

  it.each<[string, OperatorPatch, boolean]>([
    ['a smaller role', { role: 'viewer' }, true],
    ['a larger role', { role: 'admin' }, false],
    ['fewer queues', { queues: ['orders*'] }, true],
    ['more queues', { queues: ['orders*', 'mail', 'more'] }, false],
    ['every queue', { queues: ['*'] }, false],
    ['another password', { password: 'another long password' }, true],
    ['a disabled account', { enabled: false }, true],
    ['an enabled account, unchanged', { enabled: true }, false],
  ])('given %s, keeps or loses its sessions on every replica at once', async (_, changes, ends) => {
    const { operator, cookie } = await signInNew(spool, { role: 'operator', queues: ['orders*', 'mail'] });
    const look = (url: string) => fetch(`${url}/v1/session`, { headers: { cookie } });
    expect((await look(sibling.url)).status).toBe(200);
    expect((await patch(operator.id, changes)).status).toBe(200);
    expect((await look(sibling.url)).status).toBe(ends ? 401 : 200);
    expect((await look(spool.url)).status).toBe(ends ? 401 : 200);
  });

  it('has its new rights from the response on', async () => {
    const { operator, call } = await signInNew(spool);
    const attempt = () => call('GET', '/v1/api-keys');
    expect((await attempt()).status).toBe(403);
    await patch(operator.id, { role: 'admin' });
    expect((await attempt()).status).toBe(200);
  });

  it('that is disabled is rejected like a wrong password, until it is enabled', async () => {
    const { id, username } = await makeOperator(spool);
    const attempt = (password: string) =>
      spool.callAnonymously<Problem>('POST', '/v1/session', { username, password });
    await patch(id, { enabled: false });
    const [barred, wrong] = [await attempt(operatorPassword), await attempt('wrong')];
    expect([barred.status, barred.body.detail]).toEqual([401, wrong.body.detail]);
    await patch(id, { enabled: true });
    expect((await attempt(operatorPassword)).status).toBe(200);
  });

  it('is deleted with its sessions; a new operator with its name is another one', async () => {
    const { operator, call } = await signInNew(spool);
    expect((await spool.call('DELETE', `/v1/operators/${operator.id}`)).status).toBe(204);
    expect((await call('GET', '/v1/session')).status).toBe(401);
    expect((await spool.call<Problem>('GET', `/v1/operators/${operator.id}`)).body.code).toBe('not_found');
    expect((await spool.call<Problem>('DELETE', `/v1/operators/${operator.id}`)).body.code).toBe('not_found');
    expect((await patch(operator.id, { role: 'admin' })).body.code).toBe('not_found');
    expect((await makeOperator(spool, { username: operator.username })).id).not.toBe(operator.id);
  });
});

describe('The last enabled administrator', () => {
  it('cannot be deleted, disabled, demoted or restricted, also by concurrent requests', async () => {
    const { items } = await operators();
    for (const { id, role, username } of items) {
      if (role === 'admin' && username !== 'admin') await spool.call('DELETE', `/v1/operators/${id}`);
    }
    const admin = items.find(({ username }) => username === 'admin')?.id ?? '';
    const changes: OperatorPatch[] = [{ enabled: false }, { role: 'operator' }, { queues: ['orders*'] }];
    for (const change of changes) {
      const { status, body } = await patch(admin, change);
      expect([status, body.code]).toEqual([409, 'conflict']);
      expect(body.detail).toContain('last enabled administrator');
    }
    expect((await spool.call<Problem>('DELETE', `/v1/operators/${admin}`)).body.code).toBe('conflict');
    const second = await makeOperator(spool, { role: 'admin' });
    const answers = await Promise.all([admin, second.id].map((id) => patch(id, { enabled: false })));
    expect(new Set(answers.map(({ status }) => status))).toEqual(new Set([200, 409]));
    await Promise.all([admin, second.id].map((id) => patch(id, { enabled: true })));
  });
});

describe('The list of operators', () => {
  it('is paged by name', async () => {
    for (let index = 0; index < 3; index += 1) await makeOperator(spool);
    const all = (await operators()).items.map(({ username }) => username);
    const seen: string[] = [];
    let cursor: string | null = '';
    while (cursor !== null) {
      const page = await operators(`/v1/operators?limit=2${cursor === '' ? '' : `&cursor=${cursor}`}`);
      seen.push(...page.items.map(({ username }) => username));
      cursor = page.nextCursor;
    }
    expect(seen).toEqual(all);
    expect(seen).toEqual(seen.toSorted());
  });
});

const newPassword = 'a new long password';

describe('An operator’s own password', () => {
  it('is changed with the old one; other sessions end, and its own gets a new token', async () => {
    const { operator, call } = await signInNew(spool);
    const other = await signIn(spool.url, operator.username, operatorPassword);
    const change = { currentPassword: operatorPassword, newPassword };
    const changed = await call('POST', '/v1/session/password', change);
    expect(changed.status).toBe(204);
    expect((await call('GET', '/v1/session')).status).toBe(401);
    const fresh = callerWithCookie(spool.url, changed.headers.get('set-cookie')?.split(';')[0] ?? '');
    const { items } = (await fresh<{ items: OwnSession[] }>('GET', '/v1/sessions')).body;
    expect(items.map(({ current }) => current)).toEqual([true]);
    expect((await other.call('GET', '/v1/session')).status).toBe(401);
    await expect(signIn(spool.url, operator.username, operatorPassword)).rejects.toThrow('401');
    await signIn(spool.url, operator.username, newPassword);
  });

  it('is not changed with a wrong one, or to a short one', async () => {
    const { operator, call } = await signInNew(spool);
    const attempt = (currentPassword: string, password: string) =>
      call<Problem>('POST', '/v1/session/password', { currentPassword, newPassword: password });
    const wrong = await attempt('wrong password', newPassword);
    expect([wrong.status, wrong.body.errors?.[0]?.path]).toEqual([400, '/currentPassword']);
    const short = await attempt(operatorPassword, 'seven77');
    expect([short.status, short.body.errors?.[0]?.path]).toEqual([400, '/newPassword']);
    await signIn(spool.url, operator.username, operatorPassword);
  });

  it('is not changed to a weak one', async () => {
    const { operator, call } = await signInNew(spool);
    const attempt = (password: string) =>
      call<Problem>('POST', '/v1/session/password', {
        currentPassword: operatorPassword,
        newPassword: password,
      });
    for (const weak of [
      'password1',
      'PASSWORD1',
      `${operator.username}!`,
      'spool1234',
      'iloveyou',
      '12345678',
    ]) {
      const { status, body } = await attempt(weak);
      expect([status, body.errors?.[0]?.path]).toEqual([400, '/newPassword']);
    }
    expect((await attempt(newPassword)).status).toBe(204);
  });

  it('cannot be guessed with a stolen session', async () => {
    const { call } = await signInNew(spool);
    const guess = { currentPassword: 'wrong password', newPassword };
    for (let attempt = 0; attempt < 5; attempt += 1) await call('POST', '/v1/session/password', guess);
    const right = await call<Problem>('POST', '/v1/session/password', {
      ...guess,
      currentPassword: operatorPassword,
    });
    expect([right.status, right.body.code]).toEqual([429, 'rate_limited']);
  });

  it('does not exist for an API key', async () => {
    const change = { currentPassword: adminPassword, newPassword };
    expect((await spool.call('POST', '/v1/session/password', change)).status).toBe(403);
  });
});

describe('The first operator’s password', () => {
  const fileIn = (directory: string) => path.join(directory, 'first-credentials.json');
  const kept = async (directory: string): Promise<Record<string, unknown>> =>
    JSON.parse(await readFile(fileIn(directory), 'utf8'));

  const waysFor = async (headers = {}) =>
    (await spool.call('GET', '/v1/session/ways', undefined, headers)).body;

  it('is mentioned to a browser on the machine, and not behind a proxy', async () => {
    expect(await waysFor()).toEqual({ local: true, provider: null, firstPassword: true });
    expect(await waysFor({ 'x-forwarded-proto': 'https' })).toEqual({ local: true, provider: null });
  });

  it('is removed from the file when it is changed, on other replicas too', async () => {
    const before = await kept(spool.dataDirectory);
    expect(before['password']).toBe(adminPassword);
    const { call } = await signInAdmin(spool);
    const change = { currentPassword: adminPassword, newPassword };
    expect((await call('POST', '/v1/session/password', change)).status).toBe(204);
    const { password: _password, ...rest } = before;
    expect(await kept(spool.dataDirectory)).toEqual(rest);
    expect(await waysFor()).not.toHaveProperty('firstPassword');
    // As if another replica had changed it: the file still has it here.
    await writeFile(fileIn(spool.dataDirectory), JSON.stringify(before));
    await until(
      'a file without the password',
      async () => !('password' in (await kept(spool.dataDirectory))),
    );
  });
});
