import { once } from 'node:events';
import { connect, createServer } from 'node:net';
import { Worker } from 'node:worker_threads';
import { describe, expect, it } from '@jest/globals';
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

describe('Dialling', () => {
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
