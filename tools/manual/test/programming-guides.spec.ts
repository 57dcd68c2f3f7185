// @nightly It compiles and runs the examples as programs.
import { once } from 'node:events';
import { createServer, type IncomingHttpHeaders, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { json } from 'node:stream/consumers';
import { describe, expect, it } from '@jest/globals';
import { SpoolClient } from '@spool/client';
import { makeSignal } from '@spool/test-bed/support/eventually.js';
import { codeOf } from '@spool/test-bed/support/manual.js';
import { forAllTests, setUpSpool } from '@spool/test-bed/support/spool.js';
import { testGuides } from './support/guide-examples.ts';
import { setUpTerminal } from './support/terminal.ts';

const spool = setUpSpool();
const terminal = setUpTerminal(spool);
const makeClient = () => new SpoolClient({ url: spool.url, apiKey: spool.apiKey });

/** Is busy at the first request for 500 cents, refuses 0 cents, fails at 1 cent, and never responds to 2 cents. */
const startBank = async () => {
  const transfers: IncomingHttpHeaders[] = [];
  const aborted = makeSignal();
  const transfer = async (cents: number, headers: IncomingHttpHeaders, response: ServerResponse) => {
    if (cents === 0) return response.writeHead(422).end('No amount.');
    if (cents === 1) return response.writeHead(500).end();
    if (cents === 2) {
      response.once('close', aborted.send);
      return makeClient().tasks.delete(String(/^task_(\d+)_/.exec(String(headers['idempotency-key']))?.[1]));
    }
    if (transfers.push(headers) === 1) return response.writeHead(429, { 'Retry-After': '1' }).end();
    return response.end(JSON.stringify({ booked: cents }));
  };
  const server = createServer((request, response) => {
    if (request.url === '/aborted') void aborted.received.then(() => response.end('aborted'));
    else
      void json(request).then((body) =>
        transfer((body as { cents: number }).cents, request.headers, response),
      );
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return { server, transfers, url: `http://127.0.0.1:${(server.address() as AddressInfo).port}` };
};
const bank = forAllTests(startBank, ({ server }) => server[Symbol.asyncDispose]());

const tasksIn = (queue: string) =>
  `await Promise.all((await spool.tasks.list({ queue: '${queue}' })).items.map(({ id }) => spool.tasks.get(id)))`;

describe('The guides on programming', () => {
  testGuides(
    terminal,
    {
      'deduplication.md': {
        check: [
          `[second.id === first.id, second.deduplicated, ${tasksIn('warnings')}, ${tasksIn('search')}]`,
          [true, true, [{ payload: { percent: 91 } }], [{ payload: { version: 3 } }]],
        ],
      },
      'expiry.md': {
        check: [
          '[sent, state, typeof (await spool.tasks.get(fresh.id)).expiresAt]',
          [['4711'], 'CANCELLED', 'string'],
        ],
      },
      'follow-ups.md': {
        check: [
          `[shipments, (await spool.tasks.list({ queue: 'checkout' })).items]`,
          [
            [{ state: 'COMPLETED', result: expect.stringMatching(/^Shipped after task \d+$/) }],
            [{ type: 'ship' }, { type: 'charge', attempt: 2 }],
          ],
        ],
      },
      'joins.md': {
        given: `const loadCustomers = async ({ after, limit }: { after: number; limit: number }) =>
            Array.from({ length: 510 }, (_, index) => ({ id: index + 1 })).slice(after, after + limit);
          const sendStatement = (_customer: unknown) => null;
          const countsAtEnd = async ({ join }: { join: { id: string } }): Promise<unknown> => {
            const { taskId } = await spool.joins.get(join.id);
            if (taskId !== undefined) return (await spool.tasks.waitFor(taskId)).result;
            await new Promise((resolve) => setTimeout(resolve, 100));
            return await countsAtEnd({ join });
          };`,
        check: [
          `[
            summary,
            await spool.joins.get(join.id),
            await Promise.all([await startStatements(), await startStatements()].map(countsAtEnd)),
          ]`,
          ['Sent 500 invoices of March', { state: 'closed' }, [{ completed: 512 }, { completed: 512 }]],
        ],
      },
      'order-and-holds.md': {
        check: [
          `(await spool.tasks.dequeue('ledger', { workerId: 'test', max: 9 })).tasks`,
          [{ payload: 'deposit' }],
        ],
      },
      'testing.md': { check: [`memory.tasks('reminders')`, [{ state: 'COMPLETED' }]] },
      'workers.md': {
        check: [
          `{
            receipt,
            label: await spool.tasks.waitFor((await spool.tasks.list({ queue: 'shipping' })).items[0]!.id),
            transfer: await spool.tasks.enqueueAndWait('transfers', { threadId: 'account-3', payload: { cents: 500 } }),
            refused: await spool.tasks.enqueueAndWait('transfers', { payload: { cents: 0 } }),
            failed: await spool.tasks.enqueueAndWait('transfers', { payload: { cents: 1 }, maxAttempts: 1 }),
            deleted: await spool.tasks
              .enqueue('transfers', { payload: { cents: 2 } })
              .then(() => fetch(process.env.BANK_URL + '/aborted'))
              .then((response) => response.text()),
          }`,
          {
            receipt: 'Paid 700',
            label: { state: 'COMPLETED' },
            transfer: {
              state: 'COMPLETED',
              result: { booked: 500 },
              history: [{ error: { type: 'RetryAfterError' } }, { outcome: 'completed' }],
            },
            refused: {
              state: 'DEAD',
              attempt: 1,
              error: { message: 'The bank refuses the transfer: No amount.' },
            },
            failed: { state: 'DEAD', error: { message: 'The bank responded with status 500.' } },
            deleted: 'aborted',
          },
        ],
      },
    },
    () => ({ BANK_URL: bank().url }),
  );

  it('workers.md repeats a transfer with the same key and a larger token', () => {
    const [first, second] = bank().transfers;
    expect(bank().transfers).toHaveLength(2);
    expect(first?.['idempotency-key']).toMatch(/^task_\d+_\d+$/);
    expect(second?.['idempotency-key']).toBe(first?.['idempotency-key']);
    expect(BigInt(String(second?.['fencing-token']))).toBeGreaterThan(
      BigInt(String(first?.['fencing-token'])),
    );
  });

  it('exact-numbers.md has a request whose numbers are kept', async () => {
    await makeClient().queues.put('orders');
    const response = await terminal.run(codeOf('docs/guides/exact-numbers.md', 'sh'));

    expect(response).toContain('spool-numbers: exact');
    expect(response).toContain('{"id":1541815603606036481,"price":19.90}');
  });

  it('expiry.md has commands that set the expiry of a queue and of a task', async () => {
    const client = makeClient();
    await client.queues.put('codes');
    await terminal.run(codeOf('docs/guides/expiry.md', 'sh'));

    expect(await client.queues.get('codes')).toMatchObject({ ttlMs: 300_000, onExpiry: 'cancel' });
    const [task] = (await client.tasks.list({ queue: 'codes' })).items;
    expect(Date.parse(task?.expiresAt ?? '') - Date.parse(task?.scheduledAt ?? '')).toBe(60_000);
  });
});
