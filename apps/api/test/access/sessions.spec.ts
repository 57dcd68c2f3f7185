import http from 'node:http';
import { describe, expect, it } from '@jest/globals';
import type { AuditEntry, OwnSession, Problem, Session } from '@spool/contracts';
import type { ExtraHeaders } from '@spool/test-bed/caller.js';
import {
  callerWithCookie,
  operatorPassword,
  signIn,
  signInAdmin,
  signInNew,
} from '@spool/test-bed/support/callers.js';
import { adminPassword, setUpSibling, setUpSpool } from '@spool/test-bed/support/spool.js';

const spool = setUpSpool({ environment: { SPOOL_PUBLIC_URL: 'https://spool.example' } });
const sibling = setUpSibling(spool);

const attemptSignIn = (username: string, password: string, headers: ExtraHeaders = {}) =>
  spool.callAnonymously<Session & Problem>('POST', '/v1/session', { username, password }, headers);

/** Signs in under another host name, which `fetch` does not send. */
const signInAs = (host: string): Promise<string> =>
  new Promise((resolve, reject) => {
    const headers = { host, 'content-type': 'application/json' };
    const request = http.request(`${spool.url}/v1/session`, { method: 'POST', headers });
    request.once('error', reject);
    request.once('response', (response) => {
      let text = '';
      response.on('data', (chunk: Buffer) => (text += chunk.toString('utf8')));
      response.once('end', () => resolve(`${response.statusCode} ${text}`));
    });
    request.end(JSON.stringify({ username: 'admin', password: adminPassword }));
  });

const newKey = { name: 'from the console', scopes: ['read'] };

describe('Signing in', () => {
  it('sets a cookie that is hidden from scripts and other sites', async () => {
    const { status, body, headers } = await attemptSignIn('admin', adminPassword);
    expect(status).toBe(200);
    expect(body).toMatchObject({ username: 'admin', role: 'admin' });
    expect(body.permissions).toEqual(['enqueue', 'work', 'read', 'operate', 'admin']);
    expect(headers.get('set-cookie')).toMatch(
      /^__Host-spool-session=[A-Za-z0-9_-]{43}; Path=\/; Secure; HttpOnly; SameSite=Strict$/,
    );
  });

  it('responds to an unknown user as to a wrong password', async () => {
    const wrong = await attemptSignIn('admin', 'not the password', {});
    const unknown = await attemptSignIn('nobody', 'not the password', {});
    expect([wrong.status, unknown.status]).toEqual([401, 401]);
    expect(unknown.body.detail).toBe(wrong.body.detail);
  });

  it('is rejected over plain HTTP from other hosts, and the error names the settings', async () => {
    const detail = await signInAs('spool.internal:3000');
    expect(detail).toMatch(/^403 .*SPOOL_PUBLIC_URL.*SPOOL_TRUSTED_PROXIES/);
  });

  it('is throttled over all replicas', async () => {
    const { operator } = await signInNew(spool);
    const attempt = (url: string, password: string) =>
      fetch(`${url}/v1/session`, {
        method: 'POST',
        headers: { 'content-type': 'application/json' },
        body: JSON.stringify({ username: operator.username, password }),
      });
    const urls = [spool.url, sibling.url];
    const guesses = await Promise.all(
      Array.from({ length: 10 }, (_, index) => attempt(urls[index % 2] ?? '', 'wrong')),
    );
    expect(guesses.filter(({ status }) => status === 401)).toHaveLength(5);
    const refused = await attempt(sibling.url, operatorPassword);
    expect(refused.status).toBe(429);
    expect(Number(refused.headers.get('retry-after'))).toBeGreaterThan(600);
    await spool.database.write((sql) =>
      sql.change('UPDATE sign_in_attempts SET began_at = NOW(3) - INTERVAL 15 MINUTE'),
    );
    expect((await attempt(sibling.url, operatorPassword)).status).toBe(200);
  });

  it('begins a session with a new token and ends the session of the request', async () => {
    const before = await signInAdmin(spool);
    const { headers } = await attemptSignIn('admin', adminPassword, { cookie: before.cookie });
    const after = headers.get('set-cookie')?.split(';')[0] ?? '';
    expect(after).not.toBe(before.cookie);
    expect((await before.call('GET', '/v1/session')).status).toBe(401);
    expect((await callerWithCookie(spool.url, after)('GET', '/v1/session')).status).toBe(200);
    const planted = '__Host-spool-session=AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA';
    await attemptSignIn('admin', adminPassword, { cookie: planted });
    const { status } = await spool.callAnonymously('GET', '/v1/session', undefined, { cookie: planted });
    expect(status).toBe(401);
  });

  it('is audited with operator and address, accepted or rejected', async () => {
    const { operator } = await signInNew(spool);
    await expect(signIn(spool.url, operator.username, 'wrong')).rejects.toThrow('401');
    const { items } = (
      await spool.call<{ items: AuditEntry[] }>('GET', `/v1/audit?actor=operator:${operator.username}`)
    ).body;
    expect(items.map(({ action, actor }) => [action, actor.id])).toEqual([
      ['session.refuse', null],
      ['session.begin', operator.id],
    ]);
    expect(items[0]).toMatchObject({ address: '127.0.0.1', requestId: expect.any(String) });
  });
});

describe('A session', () => {
  it('returns the operator, and ends on sign-out', async () => {
    const { cookie } = await signInAdmin(spool);
    const get = () => spool.callAnonymously<Session>('GET', '/v1/session', undefined, { cookie });
    expect((await get()).body).toMatchObject({ username: 'admin', role: 'admin' });
    const ended = await spool.callAnonymously('DELETE', '/v1/session', undefined, { cookie });
    expect([ended.status, ended.headers.get('set-cookie')]).toEqual([
      204,
      expect.stringContaining('__Host-spool-session=; Max-Age=0'),
    ]);
    expect((await get()).status).toBe(401);
  });

  it('is not stored in plain text', async () => {
    const { cookie } = await signInAdmin(spool);
    const rows = await spool.database.read((sql) => sql.rows('SELECT * FROM sessions'));
    expect(JSON.stringify(rows)).not.toContain(cookie.slice(-43));
  });

  it.each([
    ['eight idle hours', 'last_used_at = NOW(3) - INTERVAL 481 MINUTE'],
    ['twenty-four hours in all', 'expires_at = NOW(3) - INTERVAL 1 SECOND'],
  ])('ends after %s', async (_, change) => {
    const { cookie } = await signInAdmin(spool);
    await spool.database.write((sql) => sql.change(`UPDATE sessions SET ${change}`));
    const { status } = await spool.callAnonymously('GET', '/v1/session', undefined, { cookie });
    expect(status).toBe(401);
  });

  it.each<[string, ExtraHeaders]>([
    ['the same origin', { origin: '<own>' }],
    ['the public address', { origin: 'https://spool.example' }],
    ['a program without a page', {}],
    ['the same site by Sec-Fetch-Site', { 'sec-fetch-site': 'same-origin' }],
  ])('accepts a change from %s', async (_, headers) => {
    const { cookie } = await signInAdmin(spool);
    const given = headers['origin'] === '<own>' ? { origin: spool.url } : headers;
    const { status } = await spool.callAnonymously('POST', '/v1/api-keys', newKey, { cookie, ...given });
    expect(status).toBe(201);
  });

  it('does not exist for an API key', async () => {
    expect((await spool.call<Problem>('GET', '/v1/session')).body.code).toBe('forbidden');
  });
});

describe('An operator’s own sessions', () => {
  it('are listed with their origin, newest first, and ended one by one', async () => {
    const { operator, call } = await signInNew(spool);
    const { headers } = await attemptSignIn(operator.username, operatorPassword, {
      'user-agent': 'a browser',
    });
    const other = callerWithCookie(spool.url, headers.get('set-cookie')?.split(';')[0] ?? '');
    const list = async (query = '') =>
      (await call<{ items: OwnSession[]; nextCursor: string | null }>('GET', `/v1/sessions${query}`)).body;
    const { items } = await list();
    expect(items.map(({ current }) => current)).toEqual([false, true]);
    expect(items[0]).toMatchObject({ address: '127.0.0.1', userAgent: 'a browser' });
    const first = await list('?limit=1');
    const second = await list(`?limit=1&cursor=${first.nextCursor}`);
    expect([...first.items, ...second.items].map(({ id }) => id)).toEqual(items.map(({ id }) => id));
    expect(second.nextCursor).toBeNull();
    const [{ id } = { id: '' }] = items;
    expect((await call('DELETE', `/v1/sessions/${id}`)).status).toBe(204);
    expect((await other('GET', '/v1/session')).status).toBe(401);
    expect((await call<Problem>('DELETE', `/v1/sessions/${id}`)).body.code).toBe('not_found');
  });

  it('do not include those of others', async () => {
    const mine = await signInNew(spool);
    const theirs = await signInNew(spool);
    const [session] = (await theirs.call<{ items: OwnSession[] }>('GET', '/v1/sessions')).body.items;
    expect((await mine.call<Problem>('DELETE', `/v1/sessions/${session?.id}`)).body.code).toBe('not_found');
    expect((await theirs.call('GET', '/v1/session')).status).toBe(200);
  });

  it('do not exist for an API key', async () => {
    expect((await spool.call('GET', '/v1/sessions')).status).toBe(403);
    expect((await spool.call('DELETE', '/v1/sessions/0123456789abcdef01234567')).status).toBe(403);
  });
});
