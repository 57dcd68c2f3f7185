import { describe, expect, it } from '@jest/globals';
import { limits, type Problem } from '@spool/contracts';
import { LoadShedder } from '../../src/http/admission.js';
import { sendRaw } from '../support/fuzz-requests.js';
import { setUpSpool } from '../support/spool.js';
import { invalidAt, TaskCalls } from '../support/task-calls.js';

const spool = setUpSpool();

const keysPath = '/v1/api-keys';
const newKey = { name: 'a service', scopes: ['read'] };
const post = (body: unknown, headers = {}) => spool.call<Problem>('POST', keysPath, body, headers);
const codeOf = async (body: unknown, headers = {}): Promise<[number, string]> => {
  const answer = await post(body, headers);
  return [answer.status, answer.body.code];
};

describe('A request body', () => {
  it.each(['application/json', 'application/json; charset=utf-8', 'Application/JSON;x=y'])(
    'is read as %s',
    async (contentType) => {
      expect((await post(newKey, { 'content-type': contentType })).status).toBe(201);
    },
  );

  it.each([
    'text/plain',
    'application/x-www-form-urlencoded',
    'multipart/form-data; boundary=x',
    'application/problem+json',
    'application/jsonp',
    'nonsense',
  ])('is 415 as %s', async (contentType) => {
    const answer = await post(JSON.stringify(newKey), { 'content-type': contentType });
    expect([answer.status, answer.body.code]).toEqual([415, 'unsupported_media_type']);
    expect(answer.body.detail).toContain('application/json');
  });

  it('is 415 without a content type', async () => {
    const bytes = new TextEncoder().encode(JSON.stringify(newKey));
    expect(await codeOf(bytes, { 'content-type': null })).toEqual([415, 'unsupported_media_type']);
  });

  it.each<[string, unknown]>([
    ['broken JSON', '{"name":'],
    ['an array where an object belongs', [newKey]],
    ['null', null],
    ['a bare string', '"name"'],
    ['nothing', undefined],
    ['nothing, as JSON', ''],
    ['a byte order mark', `\uFEFF${JSON.stringify(newKey)}`],
    ['broken UTF-8', new Uint8Array([0x22, 0xff, 0x22])],
    ['a wrong type', { ...newKey, scopes: 'read' }],
    ['an unknown member', { ...newKey, admin: true }],
    ['__proto__ as a member', `{"name":"a","scopes":["read"],"__proto__":{"scopes":["admin"]}}`],
    ['constructor as a member', { ...newKey, constructor: { prototype: {} } }],
    ['an infinite number', '{"name":"a","scopes":["read"],"expiresAt":1e400}'],
    ['ten thousand levels', `${'['.repeat(10_000)}${']'.repeat(10_000)}`],
    ['sixty thousand levels without an end', '['.repeat(60_000)],
  ])('is 400 with %s', async (_, body) => {
    expect(await codeOf(body, { 'content-type': 'application/json' })).toEqual([400, 'validation_failed']);
  });

  it.each([
    [keysPath, limits.smallBodyBytes, '64 KiB'],
    ['/v1/queues/q/tasks', limits.taskBodyBytes, '1 MiB'],
    ['/v1/tasks/1/fail', limits.itemBodyBytes, '4 MiB'],
    ['/v1/queues/q/tasks/batch', limits.requestBodyBytes, '16 MiB: send smaller batches'],
  ])('of %s is read up to its limit, and 413 above it', async (path, most, shown) => {
    const bodyOf = (bytes: number) => `"${'x'.repeat(bytes - 2)}"`;
    const atLimit = await spool.call<Problem>('POST', path, bodyOf(most));
    expect([atLimit.status, atLimit.body.code]).toEqual([400, 'validation_failed']);
    const above = await spool.call<Problem>('POST', path, bodyOf(most + 1));
    expect([above.status, above.body.detail]).toEqual([413, `The body of this request may have ${shown}.`]);
    const chunk = `100000\r\n${'x'.repeat(0x100000)}\r\n`;
    const head = `POST ${path} HTTP/1.1\r\nhost: x\r\nauthorization: Bearer ${spool.apiKey}\r\ncontent-type: application/json\r\ntransfer-encoding: chunked\r\nconnection: close\r\n\r\n"`;
    const chunks = chunk.repeat(Math.ceil(most / 0x100000) + 1);
    expect(await sendRaw(spool.url, `${head.slice(0, -1)}1\r\n"\r\n${chunks}0\r\n\r\n`)).toMatch(
      /^HTTP\/1\.1 413 /,
    );
  });

  it.each([
    ['gzip', 'Content-Encoding "gzip"'],
    ['br, gzip', 'Content-Encoding "br, gzip"'],
  ])('is 415 by name with the content encoding %s', async (encoding, shown) => {
    const answer = await post(newKey, { 'content-encoding': encoding });
    expect([answer.status, answer.body.code]).toEqual([415, 'unsupported_media_type']);
    expect(answer.body.detail).toBe(`The ${shown} is not supported: send the body as it is.`);
    expect((await post(newKey, { 'content-encoding': 'identity' })).status).toBe(201);
  });

  it('that trickles is ended with 408', async () => {
    const head = `POST ${keysPath} HTTP/1.1\r\nhost: x\r\nauthorization: Bearer ${spool.apiKey}\r\ncontent-type: application/json\r\ncontent-length: 1000\r\n\r\n{`;
    const answer = await sendRaw(spool.url, head);
    expect(answer).toMatch(/^HTTP\/1\.1 408 /);
    expect(answer.toLowerCase()).toContain('connection: close');
    expect(answer).toContain('Less than 64 KiB of the body came within 10 s');
  });

  it('of an anonymous caller is not read', async () => {
    const { status } = await spool.callAnonymously('POST', keysPath, '{"broken":', {});
    expect(status).toBe(401);
  });

  it('releases its bytes after the response', async () => {
    const load = spool.application.app.get(LoadShedder);
    await post(newKey);
    while (load.openRequests > 0) await new Promise(setImmediate);
    expect(load.heldBytes).toBe(0);
  });
});

describe('A path', () => {
  it('takes any percent-encoded thread id, and a long id is 400', async () => {
    const call = (id: string) => spool.call<Problem>('GET', `/v1/threads/${encodeURIComponent(id)}`);
    for (const id of ['*', 'a/b', '%', '50%25', 'ä ö', '😀'.repeat(63)]) {
      expect([id, (await call(id)).body.code]).toEqual([id, 'thread_not_found']);
    }
    for (const id of ['x'.repeat(256), 'x'.repeat(5_000), 'new\nline']) {
      const { status, body } = await call(id);
      expect([status, body.errors?.[0]?.path]).toEqual([400, '/threadId']);
    }
  });
});

describe('A malformed HTTP message', () => {
  it.each([
    ['no HTTP at all', 'hello\r\n\r\n', 400],
    ['headers without end', `GET / HTTP/1.1\r\nx: ${'x'.repeat(20_000)}\r\n\r\n`, 400],
    [
      'two lengths',
      'POST /v1/session HTTP/1.1\r\nhost: x\r\ncontent-length: 1\r\ncontent-length: 2\r\n\r\nxx',
      400,
    ],
    ['an unknown method', 'BREW / HTTP/1.1\r\nhost: x\r\n\r\n', 400],
    ['a path with a NUL', 'GET /v1/tasks/%00 HTTP/1.1\r\nhost: x\r\nconnection: close\r\n\r\n', 401],
    ['an absolute address', 'GET http://x/v1/tasks HTTP/1.1\r\nhost: x\r\nconnection: close\r\n\r\n', 401],
    ['no host', 'GET /v1/queues HTTP/1.1\r\nconnection: close\r\n\r\n', 400],
    ['two hosts', 'GET /v1/queues HTTP/1.1\r\nhost: x\r\nHost: y\r\nconnection: close\r\n\r\n', 400],
    [
      'two keys',
      'GET /v1/queues HTTP/1.1\r\nhost: x\r\nauthorization: Bearer a\r\nauthorization: Bearer b\r\nconnection: close\r\n\r\n',
      400,
    ],
    [
      'an unknown expectation',
      'POST /v1/session HTTP/1.1\r\nhost: x\r\nexpect: 200-ok\r\ncontent-length: 0\r\nconnection: close\r\n\r\n',
      400,
    ],
    [
      'an encoded transfer',
      'POST /v1/session HTTP/1.1\r\nhost: x\r\ncontent-type: application/json\r\ntransfer-encoding: gzip, chunked\r\nconnection: close\r\n\r\n2\r\n{}\r\n0\r\n\r\n',
      415,
    ],
    ['a star', 'OPTIONS * HTTP/1.1\r\nhost: x\r\nconnection: close\r\n\r\n', 401],
  ])('with %s gets a problem document', async (_, bytes, status) => {
    const answer = await sendRaw(spool.url, bytes);
    expect(answer).toMatch(new RegExp(`^HTTP/1\\.1 ${status} `));
    expect(answer.toLowerCase()).toContain('content-type: application/problem+json');
  });
});

describe('The response to an invalid request', () => {
  it('is a problem document with a code and the request’s id', async () => {
    const { status, headers, body } = await spool.call<Problem>('GET', '/v1/nothing');
    expect(status).toBe(404);
    expect(headers.get('content-type')).toContain('application/problem+json');
    expect(body).toMatchObject({ status: 404, code: 'not_found', type: 'urn:spool:problem:not_found' });
    expect(body.requestId).toBe(headers.get('x-request-id'));
  });

  it('is 401 before it is 404 or 405', async () => {
    for (const path of ['/v1/nothing', '/nothing', '/v1/session', '/metrics', '/v1/queues']) {
      const { status, headers, body } = await spool.callAnonymously<Problem>('PATCH', path, {});
      expect([path, status, body.code]).toEqual([path, 401, 'unauthenticated']);
      expect(headers.get('www-authenticate')).toBe('Bearer');
    }
  });

  it.each([
    ['no credentials', {}, 'Send an API key as "Authorization: Bearer <key>", or sign in.'],
    ['another kind of credentials', { authorization: 'Basic YTpi' }, /^Send an API key/],
    ['no key of ours', { authorization: 'Bearer abc' }, 'This API key is unknown, revoked or expired.'],
    [
      'a key that is not there',
      { authorization: `Bearer spool_0123456789ab_${'0'.repeat(64)}` },
      /unknown, revoked/,
    ],
    [
      'a session that is not there',
      { cookie: `__Host-spool-session=${'0'.repeat(43)}` },
      /^This session has ended/,
    ],
  ])('advises on %s', async (_case, headers, detail) => {
    const { status, body } = await spool.callAnonymously<Problem>('GET', '/v1/queues', undefined, headers);
    expect(status).toBe(401);
    expect(body.detail).toMatch(detail);
  });

  it('is 405 with the methods that the path has', async () => {
    const { status, headers, body } = await spool.call<Problem>('PATCH', '/v1/session', {});
    expect([status, body.code]).toEqual([405, 'method_not_allowed']);
    expect(headers.get('allow')).toBe('POST, GET, DELETE, HEAD');
  });

  it('is 400 for a path whose percent-encoding is broken', async () => {
    const { status, body } = await spool.call<Problem>('GET', '/v1/tasks/%zz');
    expect([status, body.code]).toEqual([400, 'validation_failed']);
  });

  it('names an unknown query parameter, also where the route takes none', async () => {
    const { status, body } = await spool.call<Problem>('GET', '/health/live?verbose=1');
    expect(status).toBe(400);
    expect(body.errors).toEqual([{ path: '/verbose', message: 'There is no "verbose" here.' }]);
  });
});

const tasks = new TaskCalls(spool.call);

describe('A displayed name', () => {
  const refused = async (path: string, body: object) => {
    const { status, body: problem } = await spool.call<Problem>('POST', path, body);
    return [status, problem.code, problem.errors?.map((issue) => issue.path)];
  };

  it.each(['ann\u202Enimda', 'ann\u2067', 'a\u001b[2J', 'a\ud800'])(
    'such as %j is rejected by every route that sets it',
    async (name) => {
      const queue = await tasks.makeQueue();
      const key = { name, scopes: ['read'] };
      expect(await refused('/v1/api-keys', key)).toEqual(invalidAt('/name'));
      const operator = { username: name, role: 'viewer' };
      expect(await refused('/v1/operators', operator)).toEqual(invalidAt('/username'));
      const dequeue = { workerId: name };
      expect(await refused(`/v1/queues/${queue}/dequeue`, dequeue)).toEqual(invalidAt('/workerId'));
      expect(await refused(`/v1/queues/${queue}/exchange`, { dequeue })).toEqual(
        invalidAt('/dequeue/workerId'),
      );
      const credentials = { username: name, password: 'a password of nobody' };
      expect(await refused('/v1/session', credentials)).toEqual(invalidAt('/username'));
    },
  );
});
