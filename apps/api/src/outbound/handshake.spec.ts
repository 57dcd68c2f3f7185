import { once } from 'node:events';
import { Agent } from 'node:https';
import { createServer } from 'node:net';
import { connect } from 'node:tls';
import { Worker } from 'node:worker_threads';
import { afterEach, describe, expect, it, jest } from '@jest/globals';
import { makeCertificate } from '@spool/test-bed/support/certificates.js';
import { Endpoint } from './endpoint.js';

const guard = { proxyFor: () => null, addressesOf: async () => [{ address: '127.0.0.1', family: 4 }] };
const post = (port: number, timeoutMs: number) =>
  new Endpoint(`https://127.0.0.1:${port}/`, guard).post({ headers: {}, body: Buffer.from('{}'), timeoutMs });

/** This server has its own thread, so that it goes on while the test's thread is blocked. */
const serve = `
  const { parentPort, workerData } = require('node:worker_threads');
  const server = require('node:https').createServer(workerData, (request, response) => response.end('done'));
  server.listen(0, '127.0.0.1', () => parentPort.postMessage(server.address().port));`;

const block = (): void => void Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 100);

afterEach(() => jest.restoreAllMocks());

describe('A request over TLS', () => {
  it('succeeds if the server is quicker than Spool at each step of the handshake', async () => {
    const { key, cert } = await makeCertificate();
    const worker = new Worker(serve, { eval: true, workerData: { key, cert }, execArgv: [] });
    jest.spyOn(Agent.prototype, 'createConnection').mockImplementation((given) => {
      const socket = connect({ ...given, ca: cert }).once('secureConnect', block);
      block();
      return socket;
    });
    try {
      const [port] = await once(worker, 'message');
      expect(await post(port, 10_000)).toMatchObject({ kind: 'answered', status: 200 });
    } finally {
      await worker.terminate();
    }
  });

  it('counts as unreachable, and closes its connection, if the handshake never ends', async () => {
    const server = createServer().listen(0, '127.0.0.1').unref();
    await once(server, 'listening');
    const closed = once(server, 'connection').then(([socket]) => once(socket.resume(), 'close'));
    // A pause at the start of the request must not change which of its two timers fires first.
    jest.spyOn(guard, 'addressesOf').mockImplementationOnce(async () => {
      block();
      return [{ address: '127.0.0.1', family: 4 }];
    });
    expect(await post(server.address().port, 500)).toEqual({
      kind: 'unreachable',
      message: 'No connection within 500 ms.',
    });
    await closed;
    server.close();
  });

  it('ends at once if its endpoint is closed during the handshake', async () => {
    const server = createServer().listen(0, '127.0.0.1').unref();
    await once(server, 'listening');
    const endpoint = new Endpoint(`https://127.0.0.1:${server.address().port}/`, guard);
    const result = endpoint.post({ headers: {}, body: Buffer.from('{}'), timeoutMs: 3_600_000 });
    const [socket] = await once(server, 'connection');
    await once(socket, 'data');
    const closed = once(socket, 'close');
    endpoint.close();
    expect(await result).toMatchObject({ kind: 'unreachable' });
    await closed;
    server.close();
  });
});
