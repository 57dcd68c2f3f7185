import { execFile } from 'node:child_process';
import { subscribe, unsubscribe } from 'node:diagnostics_channel';
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import {
  createServer,
  setGlobalProxyFromEnv,
  type IncomingMessage,
  type Server,
  type ServerResponse,
} from 'node:http';
import { createServer as createSecureServer } from 'node:https';
import { connect, createServer as createTcpServer, type AddressInfo, type Socket } from 'node:net';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { text } from 'node:stream/consumers';
import { promisify } from 'node:util';
import { brotliCompressSync, deflateSync, gzipSync, zstdCompressSync } from 'node:zlib';
import { afterEach, describe, expect, it, jest } from '@jest/globals';
import { makeCertificate } from '@spool/test-bed/support/certificates.js';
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
const cleanUps: (() => unknown)[] = [];

const listen = async (server: Server, host = '127.0.0.1'): Promise<number> => {
  server.on('connection', (socket) => cleanUps.push(() => socket.destroy()));
  cleanUps.push(() => server.close());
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
  for (const cleanUp of cleanUps.splice(0)) cleanUp();
});

const enqueue = (options: SpoolClientOptions, signal?: AbortSignal) =>
  new SpoolClient({ retry: false, apiKey: 'key', ...options }).tasks.enqueue(
    'q',
    { payload: 'ž😀' },
    signal && { signal },
  );

/** Returns a function that fires the timer for connecting so many times, unless that has been stopped. */
const controlConnectTime = () => {
  const [started, cleared] = [jest.spyOn(globalThis, 'setInterval'), jest.spyOn(globalThis, 'clearInterval')];
  return (steps = 10): void => {
    const index = started.mock.calls.findIndex(([, delayMs]) => delayMs === 1_000);
    const isCleared = cleared.mock.calls.some(([timer]) => timer === started.mock.results[index].value);
    if (!isCleared) for (let step = 0; step < steps; step += 1) started.mock.calls[index][0]();
  };
};

/** The sockets that this process opens from now on. */
const watchSockets = (): Socket[] => {
  const sockets: Socket[] = [];
  const note = ({ socket }) => void sockets.push(socket);
  subscribe('net.client.socket', note);
  cleanUps.push(() => unsubscribe('net.client.socket', note));
  return sockets;
};

const encoded =
  (coding: string, body: Uint8Array | string): Respond =>
  (response) =>
    response.writeHead(200, { 'Content-Encoding': coding }).end(body);

describe('a call on Node', () => {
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
    ['deflate', encoded('deflate', deflateSync(json))],
    ['Brotli', encoded('BR', brotliCompressSync(json))],
    ['Zstandard', encoded('zstd', zstdCompressSync(json))],
    ['an unknown coding', encoded('identity', json)],
  ])('reads %s', async (_, respond) => {
    const { url } = await serve(respond);
    expect(await enqueue({ url })).toEqual(result);
  });

  const lost = (code: string) => ({ name: 'SpoolConnectionError', cause: { code } });
  const truncated =
    (headers: object): Respond =>
    (response) =>
      response
        .writeHead(200, { 'content-length': 99, ...headers })
        .write(gzipSync(json).subarray(0, 20), () => response.destroy());

  it.each<[string, Respond, object]>([
    ['a closed connection', (response) => response.destroy(), lost('ECONNRESET')],
    ['a reset', (response) => response.socket?.resetAndDestroy(), lost('ECONNRESET')],
    ['a truncated body', truncated({}), lost('ECONNRESET')],
    ['truncated gzip', truncated({ 'content-encoding': 'gzip' }), lost('ECONNRESET')],
    ['broken gzip', encoded('gzip', json), lost('Z_DATA_ERROR')],
    ['an empty gzip body', encoded('gzip', ''), { code: 'unexpected_answer' }],
    [
      "a proxy's demand for credentials",
      (response) => response.writeHead(407).end(),
      { name: 'SpoolConnectionError' },
    ],
    [
      "a gateway's page",
      (response) => response.writeHead(503, { 'Retry-After': 2, 'X-Request-Id': ['a', 'b'] }).end('down'),
      { status: 503, requestId: 'a, b', retryAfterMs: 2_000 },
    ],
    ['a redirect without a target', (response) => response.writeHead(302).end(), { status: 302 }],
  ])('fails on %s, which may have had an effect', async (_, respond, expected) => {
    const { url, requests } = await serve(respond);
    const error = await enqueue({ url, retry: {} }).catch((thrown) => thrown);
    expect(error).toMatchObject(expected);
    expect(requests).toHaveLength(1);
  });

  it.each([301, 302, 303, 307, 308])('follows no redirect %i, and names its target', async (status) => {
    const location = 'https://ann:secret@spool.invalid/moved?state=secret';
    const { url } = await serve((response) => response.writeHead(status, { location }).end());
    await expect(enqueue({ url })).rejects.toMatchObject({
      code: 'unexpected_answer',
      detail: expect.stringContaining(`${status}, a redirect to https://spool.invalid/moved. `),
    });
  });

  it.each([
    [{}, { 'user-agent': 'node', 'accept-encoding': 'identity', authorization: 'Bearer key' }],
    [{ apiKey: 'from-a-file\n' }, { authorization: 'Bearer from-a-file' }],
    [
      { headers: { 'User-Agent': 'mine', Authorization: 'Basic a' } },
      { 'user-agent': 'mine', authorization: 'Basic a' },
    ],
    [{ headers: { 'x-a': 'é', 'x-b': '', 'x-c': 7 } }, { 'x-a': 'é', 'x-b': '', 'x-c': '7' }],
    [{ headers: { Host: 'other', 'Content-Length': '1' } }, { host: expect.stringContaining('127.0.0.1:') }],
  ])('with %j sends the headers %j', async (options: Partial<SpoolClientOptions>, headers) => {
    const { url, requests } = await serve(succeed);
    await enqueue({ url, ...options });
    expect(requests).toMatchObject([{ headers, body: '{"payload":"ž😀"}' }]);
  });

  it.each([{ 'x-a': 'ž😀' }, { 'x-a': 'a\r\nx-b: b' }, { 'x a': 'a' }])(
    'refuses the header %j',
    async (headers) => {
      const { url, requests } = await serve(succeed);
      await expect(enqueue({ url, headers })).rejects.toMatchObject({ name: 'SpoolConnectionError' });
      expect(requests).toEqual([]);
    },
  );

  it('refuses an address that is none, or has a password', async () => {
    const { port } = await serve(succeed);
    for (const url of ['', `localhost:${port}`, `http://a:b@127.0.0.1:${port}`])
      await expect(enqueue({ url })).rejects.toMatchObject({
        name: 'SpoolConnectionError',
        cause: { message: expect.stringContaining('must begin with http://') },
      });
  });

  it('knows that a refused connection had no effect', async () => {
    const { server, url } = await serve(succeed);
    await once(server.close(), 'close');
    expect(await enqueue({ url }).catch(hadNoEffect)).toBe(true);
  });

  it('knows that a handshake that times out had no effect', async () => {
    const server = createTcpServer();
    const url = `https://127.0.0.1:${await listen(server)}`;
    const passConnectTime = controlConnectTime();
    const outcome = enqueue({ url }).catch(hadNoEffect);
    await once(server, 'connection');
    passConnectTime();
    expect(await outcome).toBe(true);
  });

  it('has no timeout for connecting once it is connected', async () => {
    const { url } = await serve((response) => {
      passConnectTime();
      response.end(json);
    });
    const passConnectTime = controlConnectTime();
    expect(await enqueue({ url })).toEqual(result);
  });

  it('still connects after the process was blocked, which fires the timer once', async () => {
    const { url } = await serve(succeed);
    const passConnectTime = controlConnectTime();
    const block = () => queueMicrotask(() => passConnectTime(1));
    subscribe('net.client.socket', block);
    cleanUps.push(() => unsubscribe('net.client.socket', block));
    expect(await enqueue({ url })).toEqual(result);
  });

  it('gives up a body that the server has refused and does not read', async () => {
    const refusal = 'HTTP/1.1 413 Too Large\r\nContent-Length: 0\r\n\r\n';
    const server = createTcpServer((socket) => socket.once('data', () => socket.pause().write(refusal)));
    const sockets = watchSockets();
    const { tasks } = new SpoolClient({ url: `http://127.0.0.1:${await listen(server)}`, retry: false });
    const batch = Array.from({ length: 60 }, () => ({ payload: 'x'.repeat(200_000) }));
    await expect(tasks.enqueueBatch('q', batch)).rejects.toMatchObject({ status: 413 });
    expect(sockets.map(({ destroyed }) => destroyed)).toEqual([true]);
  });

  it('keeps every connection of a burst for the next one', async () => {
    const waiting: ServerResponse[] = [];
    const { url } = await serve((response) => {
      if (waiting.push(response) === 300) for (const each of waiting.splice(0)) each.end(json);
    });
    const sockets = watchSockets();
    await Promise.all(Array.from({ length: 300 }, () => enqueue({ url })));
    await new Promise(setImmediate);
    expect(sockets.filter(({ destroyed }) => !destroyed)).toHaveLength(300);
  });

  it('reaches localhost, under a path', async () => {
    const { port, requests } = await serve(succeed);
    await enqueue({ url: `http://localhost:${port}/my spool/` });
    expect(requests).toMatchObject([{ url: '/my%20spool/v1/queues/q/tasks' }]);
  });

  it('is not merged with others while a tracer gives each request its traceparent', async () => {
    const { url, requests } = await serve(succeed);
    const trace = ({ request }) => void request.setHeader('traceparent', 'mine');
    subscribe('http.client.request.created', trace);
    cleanUps.push(() => unsubscribe('http.client.request.created', trace));
    const { tasks } = new SpoolClient({ url });
    await Promise.all([1, 2, 3].map((payload) => tasks.enqueue('q', { payload })));
    expect(requests.map(({ headers }) => headers.traceparent)).toEqual(['mine', 'mine', 'mine']);
  });

  it('follows a proxy that the program sets later, with its password', async () => {
    const [spool, proxy] = [await serve(succeed), await serve(succeed)];
    await enqueue({ url: spool.url });
    cleanUps.push(setGlobalProxyFromEnv({ HTTP_PROXY: `http://a:b@127.0.0.1:${proxy.port}` }));
    await enqueue({ url: spool.url });
    expect(proxy.requests).toMatchObject([
      { url: `${spool.url}/v1/queues/q/tasks`, headers: { 'proxy-authorization': 'Basic YTpi' } },
    ]);
  });
});

describe('a stream on Node', () => {
  const lines = { 'content-type': 'text/csv' };
  const exportOf = (url: string, options = {}) =>
    new SpoolClient({ url }).deadTasks.export({ format: 'csv' }, options);

  it('is decompressed', async () => {
    const { url } = await serve((response) =>
      response.writeHead(200, { ...lines, 'content-encoding': 'gzip' }).end(gzipSync('a\n')),
    );
    expect(await Array.fromAsync(exportOf(url))).toEqual(['a\n']);
  });

  it.each(['return', 'abort'])('closes its connection at the %s', async (ending) => {
    let closed: Promise<unknown> | undefined;
    const { url } = await serve((response) => {
      closed = once(response, 'close');
      response.writeHead(200, lines).write('a\n');
    });
    const controller = new AbortController();
    const stream = exportOf(url, { signal: controller.signal });
    await stream.next();
    const end = (ending === 'return' ? stream.return() : stream.next()).catch((reason) => reason);
    if (ending === 'abort') controller.abort('enough');
    expect(await end).toEqual(ending === 'abort' ? 'enough' : { done: true });
    await closed;
  });

  it('fails if its connection breaks between two reads', async () => {
    const { url, server } = await serve((response) => response.writeHead(200, lines).write('a\n'));
    const stream = exportOf(url);
    await stream.next();
    server.closeAllConnections();
    await expect(stream.next()).rejects.toMatchObject({ name: 'SpoolConnectionError' });
  });
});

describe('the connection of a call on Node', () => {
  it.each([
    ['timeout=72', 55_000],
    ['timeout=5, max=100', 3_000],
    ['max=100', 4_000],
    ['timeout=2', 'closed'],
  ])('after "Keep-Alive: %s" has the idle time %s', async (hint, idleMs) => {
    const { url } = await serve((response) => response.setHeader('keep-alive', hint).end(json));
    let socket: Socket | undefined;
    const note = (message) => void (socket = message.socket);
    subscribe('net.client.socket', note);
    await enqueue({ url }).finally(() => unsubscribe('net.client.socket', note));
    await new Promise((resolve) => setImmediate(resolve));
    expect(socket?.destroyed ? 'closed' : socket?.timeout).toBe(idleMs);
  });

  it('is replaced after the server has closed it', async () => {
    const { server, url, requests } = await serve((response, { socket }) =>
      response.end(json, () => socket.end()),
    );
    const closed = new Promise((resolve) => {
      server.once('connection', (socket) => socket.once('close', resolve));
    });
    await enqueue({ url });
    await closed;
    expect(await enqueue({ url })).toEqual(result);
    expect(requests).toHaveLength(2);
  });

  it('is not reused right after its response, when its closing may be on the way', async () => {
    const sockets: unknown[] = [];
    const { url } = await serve((response, { socket }) => sockets.push(socket) && response.end(json));
    const now = jest.spyOn(performance, 'now');
    for (const nowMs of [0, 0, 0, 100]) {
      now.mockReturnValue(nowMs);
      await enqueue({ url });
    }
    expect(sockets.map((socket) => sockets.indexOf(socket))).toEqual([0, 1, 0, 0]);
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

/** The environment belongs to a process. The program prints how its call went, and must end by itself. */
const outcomeOf = async (url: string, env = {}): Promise<string> => {
  const program = `
    const { SpoolClient } = await import('@spool/client');
    const call = new SpoolClient({ url: '${url}', retry: false }).tasks.enqueue('q', { payload: 1 });
    console.log(await call.then(({ state }) => state, (error) => error.cause.code));`;
  const { stdout } = await promisify(execFile)(process.execPath, ['--input-type=module', '-e', program], {
    env: { ...process.env, ...env },
  });
  return stdout.trim();
};

describe('a program on Node @nightly', () => {
  const serveSecurely = async () => {
    const pair = await makeCertificate();
    const folder = mkdtempSync(path.join(tmpdir(), 'spool-client-'));
    cleanUps.push(() => rmSync(folder, { recursive: true }));
    writeFileSync(path.join(folder, 'cert'), pair.cert);
    const server = createSecureServer({ keepAliveTimeout: 600_000, ...pair }, (_, response) =>
      response.end(json),
    );
    const port = await listen(server);
    return {
      port,
      url: `https://localhost:${port}`,
      trust: { NODE_EXTRA_CA_CERTS: path.join(folder, 'cert') },
    };
  };

  it('trusts a certificate only through NODE_EXTRA_CA_CERTS, and ends beside its idle connection', async () => {
    const { url, trust } = await serveSecurely();
    expect([await outcomeOf(url), await outcomeOf(url, trust)]).toEqual([
      'DEPTH_ZERO_SELF_SIGNED_CERT',
      'ready',
    ]);
  }, 30_000);

  it.each([
    ['https_proxy', '', 1],
    ['http_proxy', '', 1],
    ['https_proxy', 'other localhost', 0],
  ])(
    'follows %s and no_proxy=%s with NODE_USE_ENV_PROXY',
    async (variable, hosts, count) => {
      const { port, url, trust } = await serveSecurely();
      let tunnels = 0;
      const proxy = createServer().on('connect', (_, socket) => {
        tunnels += 1;
        const target = connect(port, '127.0.0.1', () => socket.write('HTTP/1.1 200 OK\r\n\r\n'));
        socket.on('error', () => target.destroy()).pipe(target);
        target.on('error', () => socket.destroy()).pipe(socket);
      });
      const none = { https_proxy: '', HTTPS_PROXY: '', NO_PROXY: '' };
      const env = {
        ...none,
        ...trust,
        NODE_USE_ENV_PROXY: '1',
        no_proxy: hosts,
        [variable]: `http://127.0.0.1:${await listen(proxy)}`,
      };
      expect([await outcomeOf(url, env), tunnels]).toEqual(['ready', count]);
    },
    30_000,
  );
});
