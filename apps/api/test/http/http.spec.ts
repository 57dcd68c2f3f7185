import { beforeAll, describe, expect, it } from '@jest/globals';
import { limits, type Problem, type Route } from '@spool/contracts';
import { setUpSpool } from '@spool/test-bed/support/spool.js';
import { idsOf, invalidAt, TaskCalls } from '@spool/test-bed/support/task-calls.js';
import { rawPost, sendRaw } from '../support/fuzz-requests.js';
import { addressOf, catalogue, prepareChangingCalls } from '../support/route-calls.js';

const spool = setUpSpool({ environment: { SPOOL_PUSH_ALLOW: '127.0.0.0/8' } });
const tasks = new TaskCalls(spool.call);

const get = (path: string, headers = {}) => spool.call('GET', path, undefined, headers);
const creates = ({ responses }: Route): boolean => 201 in responses || 202 in responses;

const keysPath = '/v1/api-keys';
const newKey = { name: 'a service', scopes: ['read'] };
const post = (body: unknown, headers = {}) => spool.call<Problem>('POST', keysPath, body, headers);
const codeOf = async (body: unknown, headers = {}): Promise<[number, string]> => {
  const answer = await post(body, headers);
  return [answer.status, answer.body.code];
};

/** The service waits ten seconds for this body, while the other tests run. */
let trickling: Promise<string>;

beforeAll(() => {
  trickling = sendRaw(spool.url, rawPost(spool.apiKey, keysPath, '{', 1_000));
});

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
    ['/v1/queues/q/tasks', limits.taskBodyBytes, '2 MiB'],
    ['/v1/tasks/1/fail', limits.itemBodyBytes, '4 MiB'],
    ['/v1/queues/q/tasks/batch', limits.requestBodyBytes, '16 MiB: send smaller batches'],
  ])('of %s is read up to its limit, and 413 above it', async (path, most, shown) => {
    const bodyOf = (bytes: number) => `"${'x'.repeat(bytes - 2)}"`;
    const atLimit = await spool.call<Problem>('POST', path, bodyOf(most));
    expect([atLimit.status, atLimit.body.code]).toEqual([400, 'validation_failed']);
    const above = await spool.call<Problem>('POST', path, bodyOf(most + 1));
    expect([above.status, above.body.detail]).toEqual([
      413,
      `The body of this request may have at most ${shown}.`,
    ]);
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

  it('of an anonymous caller is not read', async () => {
    const { status } = await spool.callAnonymously('POST', keysPath, '{"broken":', {});
    expect(status).toBe(401);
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

describe('A query', () => {
  it.each([
    ['threadId=%ff', '/threadId'],
    ['threadId=a&threadId=b', '/threadId'],
    ['threadId=%00', '/threadId'],
    ['threadId=%zz', '/threadId'],
    ['threadId=%ED%A0%80', '/threadId'],
  ])('%s is refused, because it would change', async (query, path) => {
    const { status, body } = await spool.call<Problem>('GET', `/v1/tasks?${query}`);
    expect([status, body.errors?.map((issue) => issue.path)]).toEqual([400, [path]]);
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

describe('Every call that creates', () => {
  it('names a Location', async () => {
    const creating = catalogue.filter(({ route }) => creates(route));
    const isCreating = (name: string) => creating.some((entry) => entry.name === name);
    const prepared = new Map(await prepareChangingCalls(spool, isCreating));
    for (const { name, route } of creating) {
      const { params = {}, body, as = spool.call } = prepared.get(name) ?? {};
      const first = await as(route.method, addressOf(route, params), body);
      const location = first.headers.get('location');
      const found = location === null ? null : (await get(location)).status;
      // A key can only be deleted at its address.
      const expected = name === 'createApiKey' ? 405 : 200;
      expect([name, first.status < 300, found]).toEqual([name, true, first.status === 200 ? null : expected]);
    }
  });
});

describe('A read', () => {
  it('gets 304 for its ETag until the resource changes', async () => {
    const queue = await tasks.makeQueue();
    const { id } = await tasks.enqueue(queue);
    for (const [path, change] of [
      [`/v1/tasks/${id}`, { priority: 1 }],
      [`/v1/queues/${queue}`, { maxAttempts: 1 }],
    ] as const) {
      const condition = { 'if-none-match': `"other", ${(await get(path)).headers.get('etag')}` };
      expect(await get(path, condition)).toMatchObject({ status: 304, body: undefined });
      expect((await spool.call('HEAD', path, undefined, condition)).status).toBe(304);
      await spool.call('PATCH', path, change);
      expect((await get(path, condition)).status).toBe(200);
    }
  });

  it.each([
    [2_000, 'br, gzip', 'gzip'],
    [2_000, 'gzip;q=0', null],
    [2_000, 'identity', null],
    [1, 'gzip', null],
  ])('of %d characters for %s has the encoding %s', async (length, accepted, encoding) => {
    const { id, payload } = await tasks.enqueue(await tasks.makeQueue(), { payload: 'é'.repeat(length) });
    const { headers, body } = await get(`/v1/tasks/${id}`, { 'accept-encoding': accepted });
    expect([headers.get('content-encoding'), body['payload']]).toEqual([encoding, payload]);
    expect(headers.get('vary')).toBe('Accept-Encoding');
  });

  it('lists tasks of several states, over pages', async () => {
    const queue = await tasks.makeQueue();
    const [completed, , dead, enqueued] = idsOf(await tasks.enqueueBatch(queue, [{}, {}, {}, {}]));
    const taken = await tasks.dequeue(queue, { max: 3, keepaliveTimeoutMs: 600_000 });
    await tasks.complete(taken.slice(0, 1));
    await tasks.fail(taken.slice(2), { retryable: false });
    const path = `/v1/tasks?queue=${queue}&state=COMPLETED,ENQUEUED&state=DEAD&limit=2`;
    const { body } = await get(path);
    expect(body).toMatchObject({ items: [{ id: enqueued }, { id: dead }] });
    const next = await get(`${path}&cursor=${String(body['nextCursor'])}`);
    expect(next.body).toMatchObject({ items: [{ id: completed }], nextCursor: null });
    expect((await get('/v1/tasks?state=DEAD,GONE')).status).toBe(400);
  });
});

describe('A request', () => {
  it.each([
    ['application/xml', 406],
    ['application/json;q=0', 406],
    ['application/json; charset=UTF-8', 200],
    ['text/html, application/*;q=0.1', 200],
  ])('that accepts %s gets %d', async (accept, status) => {
    expect((await get('/v1/workers', { accept })).status).toBe(status);
  });

  it.each([
    ['r'.repeat(limits.requestIdCharacters), true],
    ['r'.repeat(limits.requestIdCharacters + 1), false],
    ['=SUM(A1)', false],
  ])('keeps the id %s: %s', async (id, isKept) => {
    const { headers, body } = await get('/v1/tasks/999999', { 'x-request-id': id });
    expect([headers.get('x-request-id') === id, body['requestId'] === id]).toEqual([isKept, isKept]);
  });
});

describe('A request of a page', () => {
  const shop = 'https://shop.example';
  const open = setUpSpool({ environment: { SPOOL_CORS_ORIGINS: shop } });

  it('is allowed for the origins of the setting, never with cookies', async () => {
    const ask = (origin: string) =>
      open.callAnonymously('OPTIONS', '/v1/queues/orders', undefined, {
        origin,
        'access-control-request-method': 'PUT',
        'access-control-request-headers': 'authorization',
      });
    const { status, headers } = await ask(shop);
    expect([status, headers.get('access-control-allow-origin')]).toEqual([204, shop]);
    expect(headers.get('access-control-allow-headers')).toBe('authorization');
    expect(headers.has('access-control-allow-credentials')).toBe(false);
    expect((await ask('https://evil.example')).headers.has('access-control-allow-origin')).toBe(false);
    const refusal = await open.call('GET', '/v1/tasks/999999', undefined, { origin: shop });
    expect(refusal.headers.get('access-control-allow-origin')).toBe(shop);
    expect((await open.call('GET', '/v1/queues')).headers.get('vary')).toBe('Origin, Accept-Encoding');
  });
});

describe('A body that trickles', () => {
  it('is ended with 408 @nightly', async () => {
    const answer = await trickling;
    expect(answer).toMatch(/^HTTP\/1\.1 408 /);
    expect(answer.toLowerCase()).toContain('connection: close');
    expect(answer).toContain('Less than 64 KiB of the body came within 10 s');
  });
});
