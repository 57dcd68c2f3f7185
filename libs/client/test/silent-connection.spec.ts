import { once } from 'node:events';
import { createSecureServer } from 'node:http2';
import type { AddressInfo, Socket } from 'node:net';
import tls from 'node:tls';
import { afterEach, beforeAll, describe, expect, it, jest } from '@jest/globals';
import { makeCertificate } from '@spool/test-bed/support/certificates.js';
import { SpoolClient, type SpoolClientOptions } from '../src/index.js';

const enqueued = {
  id: '1',
  queue: 'q',
  threadId: 'a',
  state: 'ready',
  dueAt: '2026-01-01T00:00:00.000Z',
  maxAttempts: 3,
  deduplicated: false,
};
let pair: { key: Buffer; cert: Buffer };
const cleanUps: (() => unknown)[] = [];

beforeAll(async () => {
  pair = await makeCertificate();
}, 120_000);

afterEach(() => {
  jest.restoreAllMocks();
  for (const cleanUp of cleanUps.splice(0)) cleanUp();
});

/**
 * A gateway that offers HTTP/2. The connection that carries the first call to Spool never responds again. A call that
 * meets the silence is aborted, as its timeout would do.
 */
const startGateway = async () => {
  const { connect } = tls;
  jest.spyOn(tls, 'connect').mockImplementation((options) => connect({ ...options, ca: pair.cert }));
  let silentPort: number | undefined;
  let controller: AbortController;
  const server = createSecureServer({ allowHTTP1: true, ...pair }, ({ url, socket }, response) => {
    if (url === '/') return void response.end();
    silentPort ??= socket.remotePort;
    if (socket.remotePort === silentPort) controller.abort('silent');
    else if (url.includes('/export')) response.writeHead(200, { 'content-type': 'text/csv' }).end();
    else response.end(JSON.stringify(enqueued));
  });
  server.on('connection', (socket: Socket) => cleanUps.push(() => socket.destroy()));
  cleanUps.push(() => server.close());
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const outcomeOf = (call: (signal: AbortSignal) => Promise<unknown>) => {
    controller = new AbortController();
    return call(controller.signal).then(
      () => 'answered',
      (error: unknown) => error,
    );
  };
  return { url: `https://localhost:${(server.address() as AddressInfo).port}`, outcomeOf };
};

const enqueue = (options: SpoolClientOptions) => (signal: AbortSignal) =>
  new SpoolClient({ retry: false, ...options }).tasks.enqueue('q', { payload: 1 }, { signal });

describe('a silent connection to a gateway with HTTP/2', () => {
  it.each<[string, (url: string) => (signal: AbortSignal) => Promise<unknown>]>([
    ['a plain call', (url) => enqueue({ url })],
    ['a call with middleware', (url) => enqueue({ url, middleware: [(_, next) => next()] })],
    [
      'a stream',
      (url) => (signal) => new SpoolClient({ url }).deadTasks.export({ format: 'csv' }, { signal }).next(),
    ],
  ])('fails only the first of two: %s', async (_, callTo) => {
    const { url, outcomeOf } = await startGateway();
    expect([await outcomeOf(callTo(url)), await outcomeOf(callTo(url))]).toEqual(['silent', 'answered']);
  });

  it("fails only one call after the program's own fetch has connected", async () => {
    const { url, outcomeOf } = await startGateway();
    await (await fetch(url)).text();
    const call = enqueue({ url });
    expect([await outcomeOf(call), await outcomeOf(call)]).toEqual(['silent', 'answered']);
  });
});
