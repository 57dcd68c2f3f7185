import { once } from 'node:events';
import type { AddressInfo } from 'node:net';
import { afterEach, beforeEach, describe, expect, it, jest } from '@jest/globals';
import { Worker } from '@spool/client';
import { MemorySpool } from '@spool/client/testing';
import { createExpressShop } from '../src/express-shop.js';
import { handlers } from '../src/handlers.js';
import { SpoolWorkers } from '@spool/nestjs';
import { createNestShop } from '../src/nest-shop.js';

jest.setTimeout(120_000);

let spool: MemorySpool;
const stops: (() => unknown)[] = [];

beforeEach(() => {
  spool = new MemorySpool({ queues: { orders: { retryOrder: 'block' } } });
});
afterEach(() => Promise.all(stops.splice(0).map((stop) => stop())));

const order = (url: string, id: string, cents: number) =>
  fetch(`${url}/orders`, {
    method: 'POST',
    headers: { 'content-type': 'application/json', connection: 'close' },
    body: JSON.stringify({ id, customer: 'ann', cents }),
  });

describe('The Express shop', () => {
  it('charges an order once, reminds a day later, and reports a declined card', async () => {
    const server = createExpressShop(spool.client).listen(0, '127.0.0.1');
    const worker = new Worker({ client: spool.client, queue: 'orders', handlers });
    stops.push(
      () => server.close(),
      () => worker.stop(),
    );
    await Promise.all([once(server, 'listening'), worker.start()]);
    const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
    const chargeOf = ({ headers }: Response) => fetch(`${url}${headers.get('location')}`);

    await order(url, 'a', 500);
    const charge = await chargeOf(await order(url, 'a', 500));
    expect(await charge.json()).toEqual({ receipt: 'receipt-a' });
    expect(spool.tasks()).toMatchObject([
      { state: 'COMPLETED' },
      { type: 'order.remind', phase: 'scheduled' },
    ]);

    spool.advance(86_400_000);
    await spool.drain();
    expect(spool.tasks().at(-1)).toMatchObject({ type: 'order.remind', state: 'COMPLETED' });
    expect((await chargeOf(await order(url, 'b', 200_000))).status).toBe(402);
  });
});

describe('The NestJS shop', () => {
  it('responds with the result of its own processor', async () => {
    const app = await createNestShop({ client: spool.client });
    stops.push(() => app.close());
    await app.listen(0, '127.0.0.1');
    const url = await app.getUrl();

    expect(await (await order(url, 'a', 500)).json()).toEqual({ receipt: 'receipt-a' });
    expect((await order(url, 'b', -1)).status).toBe(400);
    expect(await (await fetch(`${url}/health`)).json()).toEqual({ spool: { status: 'up' } });
  });

  it('fails its health probe with 503 while Spool is away, and no probe after a deliberate stop', async () => {
    let isAway = false;
    const client = spool.client.child({
      fetch: (url: string, init) => (isAway ? Promise.reject(new Error('Away.')) : spool.fetch(url, init)),
    });
    const app = await createNestShop({ client });
    stops.push(() => app.close());
    await app.listen(0, '127.0.0.1');
    const url = await app.getUrl();
    const statuses = () =>
      Promise.all(['health', 'alive'].map(async (path) => (await fetch(`${url}/${path}`)).status));

    expect(await statuses()).toEqual([200, 200]);
    isAway = true;
    expect(await statuses()).toEqual([503, 200]);
    isAway = false;
    await app.get(SpoolWorkers).stop();
    expect(await statuses()).toEqual([200, 200]);
  });
});
