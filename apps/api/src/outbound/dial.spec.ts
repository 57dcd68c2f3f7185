import { once } from 'node:events';
import { type AddressInfo, connect, createServer, Socket } from 'node:net';
import { setTimeout as pause } from 'node:timers/promises';
import { Worker } from 'node:worker_threads';
import { afterEach, beforeEach, describe, expect, it, jest } from '@jest/globals';
import { dial } from './dial.js';

const addresses = (...texts: string[]) => texts.map((address) => ({ address, family: 4 }));
const never = new AbortController().signal;

/** A server whose backlog is full, so that the kernel ignores a handshake until its repetition after `accept`. */
const startCrowded = async () => {
  const gate = new Int32Array(new SharedArrayBuffer(4));
  const thread = new Worker(
    `const { parentPort, workerData } = require('node:worker_threads');
     const server = require('node:net').createServer((socket) => socket.on('error', () => {}));
     server.listen({ host: '127.0.0.1', port: 0, backlog: 1 }, () => {
       parentPort.postMessage(server.address().port);
       Atomics.wait(workerData, 0, 0);
     });`,
    { eval: true, workerData: gate },
  );
  const [port] = await once(thread, 'message');
  const crowd = [0, 1].map(() => connect(port, '127.0.0.1').on('error', () => undefined));
  await Promise.all(crowd.map((socket) => once(socket, 'connect')));
  const accept = () => Atomics.notify(gate, 0);
  return {
    port,
    accept,
    close: () => (crowd.forEach((socket) => socket.destroy()), accept(), thread.terminate()),
  };
};

const [silent, open, refusing] = ['silent.invalid', 'open.invalid', 'refusing.invalid'];

/**
 * Imitates three addresses of a server, because systems differ in their loopback addresses and in their backlogs. The
 * handshake with the silent one waits for `accept`.
 */
const imitateAddresses = async () => {
  const server = createServer((socket) => socket.on('error', () => undefined)).listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  const attempts = new Map<string, Socket>();
  const connectReally = Reflect.get(Socket.prototype, 'connect');
  const handshake = (socket: Socket) => socket.destroyed || connectReally.call(socket, port, '127.0.0.1');
  jest.spyOn(Socket.prototype, 'connect').mockImplementation(function (this: Socket, ...given) {
    const [{ host }] = given.flat();
    if (![silent, open, refusing].includes(host)) return connectReally.apply(this, given);
    attempts.set(host, this);
    if (host === open) handshake(this);
    if (host === refusing) this.destroy(new Error(`connect ECONNREFUSED ${host}`));
    return this;
  });
  return { port, attempts, accept: () => handshake(attempts.get(silent)), close: () => server.close() };
};

describe('Dialling', () => {
  let network: Awaited<ReturnType<typeof imitateAddresses>>;
  beforeEach(async () => void (network = await imitateAddresses()));
  afterEach(() => {
    jest.restoreAllMocks();
    for (const socket of network.attempts.values()) socket.destroy();
    network.close();
  });

  it('ends a slow handshake although the next address is unusable', async () => {
    const { port, attempts, accept } = network;
    const dialled = dial(addresses(silent, refusing), port, never);
    while (attempts.get(refusing)?.closed !== true) await pause(10);
    accept();
    expect(await dialled).toBe(attempts.get(silent));
    expect((await dialled).remotePort).toBe(port);
  });

  it('takes the next address while the first does not respond', async () => {
    const { port, attempts } = network;
    expect(await dial(addresses(silent, open), port, never)).toBe(attempts.get(open));
    expect(attempts.get(silent)?.destroyed).toBe(true);
  });

  it('gives up at its signal', async () => {
    const { port, attempts } = network;
    await expect(dial(addresses(silent), port, AbortSignal.timeout(50))).rejects.toThrow(
      'No connection in time',
    );
    expect(attempts.get(silent)?.destroyed).toBe(true);
  });

  it('names the error of each address', async () => {
    await once(network.close(), 'close');
    await expect(dial(addresses(open, refusing), network.port, never)).rejects.toThrow(
      /ECONNREFUSED 127\.0\.0\.1.*; .*refusing\.invalid/,
    );
  });
});

// These tests need the address 127.0.0.2, and Linux's size of a backlog.
describe('Dialling through the kernel of Linux @slow', () => {
  it('ends a slow handshake although the next address is unusable', async () => {
    const { port, accept, close } = await startCrowded();
    setTimeout(accept, 600);
    try {
      // Closing the server resets the socket, which then has no peer.
      const socket = await dial(addresses('127.0.0.1', '127.0.0.2'), port, never);
      expect(socket.remotePort).toBe(port);
      socket.destroy();
    } finally {
      await close();
    }
  });

  it('takes the next address while the first does not respond', async () => {
    const { port, close } = await startCrowded();
    const other = createServer().listen(port, '127.0.0.2');
    await once(other, 'listening');
    const socket = await dial(addresses('127.0.0.1', '127.0.0.2'), port, never).finally(close);
    expect(socket.remoteAddress).toBe('127.0.0.2');
    socket.destroy();
    other.close();
  });

  it('gives up at its signal, and names the error of each address', async () => {
    const { port, close } = await startCrowded();
    await expect(dial(addresses('127.0.0.1'), port, AbortSignal.timeout(50))).rejects.toThrow(
      'No connection in time',
    );
    await close();
    await expect(dial(addresses('127.0.0.1', '127.0.0.2'), port, never)).rejects.toThrow(
      /127\.0\.0\.1.*; .*127\.0\.0\.2/,
    );
  });
});
