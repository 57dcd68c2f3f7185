import { once } from 'node:events';
import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http';
import { connect, type Socket } from 'node:net';
import { afterEach, beforeEach, describe, expect, it } from '@jest/globals';
import { SpoolError } from '../shared/spool-error.js';
import { OpenConnections, type OpenResponse } from './server.js';

interface Arrived {
  readonly open: OpenResponse | SpoolError;
  readonly response: ServerResponse;
}

let server: Server;
let connections: OpenConnections;
let client: Socket;
let arrived: Arrived[];
let onArrival: () => void;

const arrive = (request: IncomingMessage, response: ServerResponse): void => {
  let open: OpenResponse | SpoolError;
  try {
    open = connections.responseTo(request, response);
  } catch (error) {
    if (!(error instanceof SpoolError)) throw error;
    open = error;
  }
  arrived.push({ open, response });
  onArrival();
};

beforeEach(async () => {
  arrived = [];
  onArrival = () => undefined;
  server = createServer(arrive);
  connections = new OpenConnections();
  connections.watch(server);
  server.listen(0, '127.0.0.1');
  await once(server, 'listening');
  const address = server.address();
  if (address === null || typeof address === 'string') throw new Error('The server has no port.');
  client = connect(address.port, '127.0.0.1');
  client.on('error', () => undefined);
});

afterEach(() => {
  client.destroy();
  server.closeAllConnections();
  server.close();
});

/** Sends requests in one go, and waits until they have arrived. */
const send = async (count: number): Promise<Arrived[]> => {
  const all = new Promise<void>((resolve) => {
    onArrival = () => {
      if (arrived.length === count) resolve();
    };
  });
  client.write('GET / HTTP/1.1\r\nhost: x\r\n\r\n'.repeat(count));
  await all;
  return arrived;
};

const openOf = (one: Arrived | undefined): OpenResponse => {
  if (one === undefined || one.open instanceof SpoolError) throw new Error('The request was refused.');
  return one.open;
};

describe('An open response', () => {
  it('fires when the caller disconnects before it is sent', async () => {
    const [only] = await send(1);
    const { disconnected } = openOf(only);
    expect(disconnected.aborted).toBe(false);
    client.destroy();
    await once(disconnected, 'abort');
    expect(openOf(only).disconnected.aborted).toBe(true);
  });

  it('does not fire when it was sent', async () => {
    const [only] = await send(1);
    const { disconnected } = openOf(only);
    only?.response.end('response');
    await new Promise<void>((resolve) => openOf(only).onEnd(resolve));
    client.destroy();
    expect(disconnected.aborted).toBe(false);
  });

  it('behind another one fires when the connection dies', async () => {
    const [first, second] = await send(2);
    const signals = [openOf(first).disconnected, openOf(second).disconnected];
    client.destroy();
    await Promise.all(signals.map((signal) => once(signal, 'abort')));
  });

  it('that was written behind another one fires when the connection dies before it is sent', async () => {
    const [, second] = await send(2);
    second?.response.end('response');
    const { disconnected } = openOf(second);
    client.destroy();
    await once(disconnected, 'abort');
  });

  it('has its turn when those before it were sent', async () => {
    const [first, second, third] = await send(3);
    let hasTurn = false;
    const turn = openOf(third)
      .turn()
      .then(() => (hasTurn = true));
    first?.response.end();
    await openOf(second).turn();
    expect(hasTurn).toBe(false);
    second?.response.end();
    await turn;
  });
});

describe('The turn of a response', () => {
  it('never comes when the connection dies before', async () => {
    const [, second] = await send(2);
    const turn = openOf(second).turn();
    client.resetAndDestroy();
    await expect(turn).rejects.toMatchObject({ code: 'unavailable' });
  });
});

describe('A connection', () => {
  it('may have sixteen requests open, and is closed when it goes on after refusals', async () => {
    const all = await send(32);
    const codes = all.map(({ open }) => (open instanceof SpoolError ? open.code : 'admitted'));
    expect(codes).toEqual([
      ...Array.from({ length: 16 }, () => 'admitted'),
      ...Array.from({ length: 16 }, () => 'rate_limited'),
    ]);
    client.write('GET / HTTP/1.1\r\nhost: x\r\n\r\n');
    await once(client, 'close');
  });

  it('is closed at the stop when it has no request, else after its last response', async () => {
    const [only] = await send(1);
    connections.stop();
    expect(client.destroyed).toBe(false);
    only?.response.end();
    client.resume();
    await once(client, 'close');
  });
});
