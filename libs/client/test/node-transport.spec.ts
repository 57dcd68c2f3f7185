import { execFile, execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http';
import { createServer as createSecureServer } from 'node:https';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { text } from 'node:stream/consumers';
import { promisify } from 'node:util';
import { brotliCompressSync, deflateRawSync, deflateSync, gzipSync } from 'node:zlib';
import { afterEach, describe, expect, it, jest } from '@jest/globals';
import { SpoolClient, SpoolTimeoutError, type SpoolClientOptions } from '../src/index.js';
import { hadNoEffect } from '../src/retry.js';

type Respond = (response: ServerResponse, request: IncomingMessage) => unknown;

const result = {
  id: '1',
  queue: 'q',
  threadId: 'ž😀',
  state: 'ready',
  dueAt: '2026-01-01T00:00:00.000Z',
  maxAttempts: 3,
  deduplicated: false,
};
const json = JSON.stringify(result);
const succeed: Respond = (response) => response.end(json);
const servers: Server[] = [];

const listen = async (server: Server, host = '127.0.0.1'): Promise<number> => {
  servers.push(server);
  await once(server.listen(0, host), 'listening');
  return (server.address() as AddressInfo).port;
};

const serve = async (respond: Respond, host?: string) => {
  const requests: unknown[] = [];
  const server = createServer((request, response) => {
    void text(request).then((body) => {
      requests.push({ method: request.method, url: request.url, headers: request.headers, body });
      return respond(response, request);
    });
  });
  const port = await listen(server, host);
  return { server, port, url: `http://127.0.0.1:${port}`, requests };
};

afterEach(() => {
  jest.restoreAllMocks();
  for (const server of servers.splice(0)) server.close().closeAllConnections();
});

const enqueue = (options: SpoolClientOptions, signal?: AbortSignal) =>
  new SpoolClient({ retry: false, apiKey: 'key', ...options }).tasks.enqueue(
    'q',
    { payload: 'ž😀' },
    signal && { signal },
  );

const chainOf = (error: unknown): unknown[] => {
  if (typeof error !== 'object' || error === null) return [];
  const { name, message, code, status, title, requestId, retryAfterMs, cause } = error as Record<
    string,
    unknown
  >;
  return [{ name, message, code, status, title, requestId, retryAfterMs }, ...chainOf(cause)];
};

/** Makes a call with and without `fetch`, and expects the same outcome and the same requests. */
const compared = async (options: SpoolClientOptions, requests: unknown[] = []): Promise<unknown> => {
  const run = async (used: SpoolClientOptions) => ({
    outcome: await enqueue(used).catch(chainOf),
    requests: requests.splice(0),
  });
  const direct = await run(options);
  expect(direct).toEqual(await run({ ...options, fetch }));
  return direct.outcome;
};

const encoded =
  (coding: string, body: Uint8Array | string): Respond =>
  (response) =>
    response.writeHead(200, { 'Content-Encoding': coding }).end(body);

const redirect =
  (status: number, location: string, then = succeed): Respond =>
  (response, request) =>
    request.url?.startsWith('/v1') === true
      ? response.writeHead(status, { location }).end()
      : then(response, request);

describe('a call on Node, compared with fetch', () => {
  it.each<[string, Respond]>([
    ['a plain response', succeed],
    ['a byte order mark', (response) => response.end(`\uFEFF${json}`)],
    [
      'early hints',
      (response) => response.writeEarlyHints({ link: '</a>; rel=preload' }, () => response.end(json)),
    ],
    [
      'characters split between chunks',
      (response) => {
        for (const byte of Buffer.from(json)) response.write(Buffer.of(byte));
        response.end();
      },
    ],
    ['gzip', encoded('gzip', gzipSync(json))],
    ['gzip without its trailer', encoded('gzip', gzipSync(json).subarray(0, -8))],
    ['deflate', encoded('deflate', deflateSync(json))],
    ['raw deflate', encoded('deflate', deflateRawSync(json))],
    ['two codings', encoded('GZIP, br', brotliCompressSync(gzipSync(json)))],
    ['an unknown coding', encoded('identity', json)],
    ...[301, 302, 303, 307, 308].map((status): [string, Respond] => [
      `${status}`,
      redirect(status, '/moved?a=1'),
    ]),
  ])('reads %s', async (_, respond) => {
    const { url, requests } = await serve(respond);
    expect(await compared({ url }, requests)).toEqual(result);
  });

  it.each<[string, Respond, string]>([
    ['a closed connection', (response) => response.destroy(), 'UND_ERR_SOCKET'],
    ['a reset', (response) => response.socket?.resetAndDestroy(), 'ECONNRESET'],
    [
      'a truncated body',
      (response) => response.writeHead(200, { 'content-length': 99 }).write('{', () => response.destroy()),
      'terminated',
    ],
    ['broken gzip', encoded('gzip', json), 'Z_DATA_ERROR'],
    ['an empty gzip body', encoded('gzip', ''), 'unexpected_answer'],
    [
      "a gateway's page",
      (response) => response.writeHead(503, { 'Retry-After': 2, 'X-Request-Id': ['a', 'b'] }).end('down'),
      '"requestId":"a, b","retryAfterMs":2000',
    ],
    [
      'a redirect to a page',
      redirect(302, '/in?secret', (response) => response.end('hi')),
      'after a redirect',
    ],
    ['a redirect without a target', (response) => response.writeHead(302).end(), 'responded with 302'],
    ['a redirect to another scheme', redirect(307, `data:,{}`), 'scheme'],
    ['a misdirected request', (response) => response.writeHead(421).end(), 'responded with 421'],
  ])('fails on %s', async (_, respond, expected) => {
    const { url, requests } = await serve(respond);
    expect(JSON.stringify(await compared({ url }, requests))).toContain(expected);
  });

  it('keeps the key from another origin', async () => {
    const other = await serve((response, { headers }) => response.end(headers.authorization ?? json));
    const { url } = await serve(redirect(307, other.url));
    expect(await compared({ url }, other.requests)).toEqual(result);
  });

  it.each<Record<string, string>>([
    { 'User-Agent': 'mine', 'accept-encoding': 'identity' },
    { Authorization: 'Bearer other' },
    { 'x-a': ' padded\n', 'x-b': '' },
    { 'x-a': 'é' },
    { 'x-a': 'ž😀' },
    { 'x-a': 'a\r\nx-b: b' },
    { 'x a': 'a' },
    { 'if-match': '"1"' },
  ])('treats the headers %j alike', async (headers) => {
    const { url, requests } = await serve(succeed);
    expect(await compared({ url, headers }, requests)).toBeDefined();
  });

  it('refuses an address that is none, or has a password', async () => {
    const { port } = await serve(succeed);
    for (const url of ['', `http://a:b@127.0.0.1:${port}`])
      expect(JSON.stringify(await compared({ url }))).toContain('SpoolConnectionError');
  });

  it('knows that a refused connection had no effect', async () => {
    const { server, url } = await serve(succeed);
    await once(server.close(), 'close');
    expect(JSON.stringify(await compared({ url }))).toContain('ECONNREFUSED');
    expect(await enqueue({ url }).catch(hadNoEffect)).toBe(true);
  });

  it('reaches localhost', async () => {
    const { port } = await serve(succeed);
    expect(await compared({ url: `http://localhost:${port}` })).toEqual(result);
  });
});

describe('the connection of a call on Node', () => {
  it('is replaced after the server has closed it', async () => {
    const { url, requests } = await serve((response, { socket }) => response.end(json, () => socket.end()));
    const closed = new Promise((resolve) => {
      servers[0]?.once('connection', (socket) => socket.once('close', resolve));
    });
    await enqueue({ url });
    await closed;
    expect(await enqueue({ url })).toEqual(result);
    expect(requests).toHaveLength(2);
  });

  it('is closed by an abort', async () => {
    const controller = new AbortController();
    let closed: Promise<unknown> | undefined;
    const { url } = await serve((response) => {
      closed = once(response, 'close');
      response.write('{', () => controller.abort('enough'));
    });
    await expect(enqueue({ url }, controller.signal)).rejects.toBe('enough');
    await closed;
  });

  it('carries no request that was aborted while it connected', async () => {
    const { url, requests } = await serve(succeed);
    const controller = new AbortController();
    const call = enqueue({ url }, controller.signal);
    controller.abort('enough');
    await expect(call).rejects.toBe('enough');
    await enqueue({ url });
    expect(requests).toHaveLength(1);
  });

  it('is given up at the timeout', async () => {
    const { url } = await serve(() => undefined);
    await expect(enqueue({ url, timeoutMs: 20 })).rejects.toBeInstanceOf(SpoolTimeoutError);
  });
});

describe('a process that was frozen', () => {
  const burst = (options: SpoolClientOptions) => Promise.all([1, 2, 3].map(() => enqueue(options)));
  const freeze = async (durationMs: number): Promise<void> => {
    // A connection returns to its pool one turn after its response.
    await new Promise((resolve) => setTimeout(resolve, 10));
    jest.spyOn(Date, 'now').mockReturnValue(Date.now() + durationMs);
  };

  it.each([{}, { fetch }])(
    'uses no connection that the server has closed meanwhile (%#)',
    async (options) => {
      const { server, url, requests } = await serve(succeed);
      await burst({ url, ...options });
      await freeze(6_000);
      server.closeIdleConnections();
      await burst({ url, ...options });
      expect(requests).toHaveLength(6);
    },
  );

  it('uses no connection that has been idle for a minute, although it looks open', async () => {
    const sockets = new Set();
    const { url } = await serve((response, { socket }) => sockets.add(socket) && response.end(json));
    for (const count of [3, 6, 9]) {
      await burst({ url });
      expect(sockets.size).toBe(count);
      await freeze(60_000);
    }
  });
});

/** Globals and the environment belong to a process. The program prints how its call went, and must end by itself. */
const wayOfCall = async (url: string, { before = '', after = '', env = {} } = {}): Promise<string> => {
  const program = `
    ${before}
    const { SpoolClient } = await import('@spool/client');
    ${after}
    let way = 'direct';
    const read = Response.prototype.text;
    Response.prototype.text = function () { way = 'fetch'; return read.call(this); };
    const call = new SpoolClient({ url: '${url}', retry: false }).tasks.enqueue('q', { payload: 1 });
    console.log(await call.then(() => way, (error) => error.cause.cause.code));`;
  const { stdout } = await promisify(execFile)(process.execPath, ['--input-type=module', '-e', program], {
    env: { ...process.env, ...env },
  });
  return stdout.trim();
};

describe('a program on Node @nightly', () => {
  const wrap = 'const real = fetch; globalThis.fetch = function fetch(...all) { return real(...all); };';
  const dispatcher = (made: string) =>
    `new Headers();
    const keys = [2, 1].map((n) => Symbol.for('undici.globalDispatcher.' + n)).filter((key) => key in globalThis);
    const Agent = globalThis[keys[0]].constructor;
    for (const key of keys) globalThis[key] = new ${made};`;

  it.each([
    ['nothing replaced', {}, 'direct'],
    ['fetch wrapped before the import', { before: wrap }, 'fetch'],
    ['fetch proxied after the import', { after: 'globalThis.fetch = new Proxy(fetch, {});' }, 'fetch'],
    ['a configured dispatcher', { before: dispatcher('Agent({ connections: 1 })') }, 'fetch'],
    ['an interceptor', { after: dispatcher('Agent().compose((next) => (a, b) => next(a, b))') }, 'fetch'],
  ])(
    'calls with %s, and ends beside its idle connection',
    async (_, setUp, way) => {
      const { server, url } = await serve(succeed);
      server.keepAliveTimeout = 600_000;
      expect(await wayOfCall(url, setUp)).toBe(way);
    },
    60_000,
  );

  it('trusts a certificate only through NODE_EXTRA_CA_CERTS', async () => {
    const folder = mkdtempSync(path.join(tmpdir(), 'spool-client-'));
    try {
      const [key, cert] = [path.join(folder, 'key'), path.join(folder, 'cert')];
      const request = 'req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=localhost';
      execFileSync('openssl', [...request.split(' '), '-keyout', key, '-out', cert], { stdio: 'ignore' });
      const pair = { key: readFileSync(key), cert: readFileSync(cert) };
      const url = `https://localhost:${await listen(createSecureServer(pair, (_, response) => response.end(json)))}`;
      expect(await wayOfCall(url)).toBe('DEPTH_ZERO_SELF_SIGNED_CERT');
      expect(await wayOfCall(url, { env: { NODE_EXTRA_CA_CERTS: cert } })).toBe('direct');
    } finally {
      rmSync(folder, { recursive: true });
    }
  }, 60_000);
});
