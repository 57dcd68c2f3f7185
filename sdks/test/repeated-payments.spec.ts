// @slow It builds both libraries, and kills a Spool for each language.
// @builds @spool/api @spool/client
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { json } from 'node:stream/consumers';
import { beforeAll, describe, expect, it } from '@jest/globals';
import { setUpFolder } from '@spool/test-bed/support/eventually.js';
import { forAllTests } from '@spool/test-bed/support/spool.js';
import { Installation } from '../conformance/src/installation.js';
import { buildTimeoutMs } from './java/maven.js';
import { setUpProcesses } from './java/processes.js';
import { exampleOf, languages } from './support/guide-workers.js';

/** The guide's worker that calls a bank, for two queues. */
const workersOf = (language: string): Record<string, string> => {
  const code = exampleOf('workers', 'A handler that calls another service', language);
  const imports = language === 'TypeScript' ? "import { NonRetryableError } from 'spool/client';\n" : '';
  return Object.fromEntries(
    ['transfers', 'parked'].map((queue) => [
      queue,
      imports + code.replaceAll(/(["'])transfers\1/g, `"${queue}"`),
    ]),
  );
};

/** Pays once for each key, and drops the connection instead of responding until `isResponding` is set. */
const startBank = async () => {
  const books = { centsByKey: new Map<string, number>(), requests: 0, isResponding: false };
  const server = createServer((request, response) => {
    void json(request).then((body) => {
      const key = String(request.headers['idempotency-key']);
      const cents = books.centsByKey.get(key) ?? (body as { cents: number }).cents;
      books.centsByKey.set(key, cents);
      books.requests += 1;
      return books.isResponding ? response.end(JSON.stringify({ paid: cents })) : response.destroy();
    });
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return { server, books, url: `http://127.0.0.1:${(server.address() as AddressInfo).port}` };
};

describe.each(languages)("The guide's handler in $language", ({ language, build, commandOf }) => {
  const folder = setUpFolder();
  const start = setUpProcesses();
  beforeAll(() => build(folder(), workersOf(language)), buildTimeoutMs);
  const bank = forAllTests(startBank, ({ server }) => server[Symbol.asyncDispose]());
  const spool = forAllTests(
    () => Installation.start(process.env['SPOOL_TEST_DATABASE_URL'] ?? '', folder()),
    (installation) => installation.close(),
  );

  const startWorker = (queue: string) =>
    start(commandOf(folder(), queue), {
      SPOOL_URL: spool().replica.url,
      SPOOL_API_KEY: spool().apiKey,
      BANK_URL: bank().url,
    });
  const endOf = (id = '') => spool().client.tasks.waitFor(id, { timeoutMs: 60_000 });
  const restart = async (id: string, payload?: unknown) => {
    const [result] = (await spool().client.deadTasks.restart({ ids: [id], payload })).results;
    if (result?.status !== 'ok') throw new Error(`Task ${id} was not restarted.`);
    return await endOf(result.newId);
  };

  it('pays once through three restarts, a forward and a killed Spool, and again after an edit', async () => {
    const { books } = bank();
    const { client } = spool();
    const worker = startWorker('transfers');
    await worker.until('its queue', async () => (await client.queues.list()).items.length > 0);
    await client.queues.patch('transfers', { maxAttempts: 2, backoff: { initialMs: 10 } });
    await client.queues.put('parked', { maxAttempts: 1 });

    const first = await endOf((await client.tasks.enqueue('transfers', { payload: { cents: 500 } })).id);
    const second = await restart(first.id);
    await client.queues.patch('transfers', { deadLetter: { mode: 'forward', queue: 'parked' } });
    const third = await restart(second.id);
    await spool().crash();
    await worker.end();
    startWorker('parked');
    const { items } = await spool().client.tasks.list({ queue: 'parked' });
    const forwarded = await endOf(items[0]?.id);
    const fourth = await restart(forwarded.id, { cents: 500 });

    const states = [first, second, third, forwarded, fourth].map(({ state }) => state);
    expect(states).toEqual(['DEAD', 'DEAD', 'FORWARDED', 'DEAD', 'DEAD']);
    expect(books.requests).toBeGreaterThanOrEqual(8);
    expect([...books.centsByKey]).toEqual([[fourth.idempotencyKey, 500]]);

    books.isResponding = true;
    expect((await restart(fourth.id, { cents: 700 })).state).toBe('COMPLETED');
    expect([...books.centsByKey.values()]).toEqual([500, 700]);
  }, 300_000);
});
