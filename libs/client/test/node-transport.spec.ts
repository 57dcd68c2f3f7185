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
import { afterEach, describe, expect, it, jest } from '@jest/globals';
import {
  SpoolClient,
  SpoolConnectionError,
  SpoolTimeoutError,
  type SpoolClientOptions,
} from '../src/index.js';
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

describe('a call on Node', () => {
  it('keeps the key from another origin after a redirect', async () => {
    const other = await serve((response, { headers }) => response.end(headers.authorization ?? json));
    const { url } = await serve((response) => response.writeHead(307, { location: other.url }).end());
    expect(await enqueue({ url })).toEqual(result);
  });

  it('says that a page came after a redirect', async () => {
    const other = await serve((response) => response.end('hi'));
    const { url } = await serve((response) => response.writeHead(302, { location: other.url }).end());
    await expect(enqueue({ url })).rejects.toThrow('after a redirect');
  });

  it.each<[string, Respond]>([
    ['a closed connection', (response) => response.destroy()],
    [
      'a truncated body',
      (response) => response.writeHead(200, { 'content-length': 99 }).write('{', () => response.destroy()),
    ],
  ])('may have had an effect after %s', async (_, respond) => {
    const error = await enqueue({ url: (await serve(respond)).url }).catch((thrown: unknown) => thrown);
    expect([error instanceof SpoolConnectionError, hadNoEffect(error)]).toEqual([true, false]);
  });

  it('knows that a refused connection had no effect', async () => {
    const { server, url } = await serve(succeed);
    await once(server.close(), 'close');
    expect(await enqueue({ url }).catch(hadNoEffect)).toBe(true);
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

  it.each([{}, { fetch }])(
    'uses no connection that has been idle for a minute, although it looks open (%#)',
    async (options) => {
      const sockets = new Set();
      const { url } = await serve((response, { socket }) => sockets.add(socket) && response.end(json));
      for (const count of [3, 6, 9]) {
        await burst({ url, ...options });
        expect(sockets.size).toBe(count);
        await freeze(60_000);
      }
    },
  );
});

/** Globals and the environment belong to a process. The program prints whose connections its call took, and must end by itself. */
const wayOfCall = async (url: string, { before = '', after = '', env = {} } = {}): Promise<string> => {
  const program = `
    let way = 'own';
    ${before}
    const { SpoolClient } = await import('@spool/client');
    ${after}
    new Headers();
    const shared = globalThis[Symbol.for('undici.globalDispatcher.2')] ?? globalThis[Symbol.for('undici.globalDispatcher.1')];
    shared.on('connect', () => (way = 'shared'));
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
    ['nothing replaced', {}, 'own'],
    ['fetch wrapped before the import', { before: wrap }, 'shared'],
    ['fetch proxied after the import', { after: 'globalThis.fetch = new Proxy(fetch, {});' }, 'shared'],
    ['a configured dispatcher', { before: dispatcher('Agent({ connections: 1 })') }, 'shared'],
    [
      'an interceptor',
      { after: dispatcher('Agent().compose((next) => (a, b) => (way = `shared`) && next(a, b))') },
      'shared',
    ],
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
      expect(await wayOfCall(url, { env: { NODE_EXTRA_CA_CERTS: cert } })).toBe('own');
    } finally {
      rmSync(folder, { recursive: true });
    }
  }, 60_000);
});
