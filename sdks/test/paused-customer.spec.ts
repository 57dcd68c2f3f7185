// @slow It builds both libraries, and kills a Spool for each language.
// @builds @spool/api @spool/client
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { beforeAll, describe, expect, it } from '@jest/globals';
import { setUpFolder } from '@spool/test-bed/support/eventually.js';
import { forAllTests } from '@spool/test-bed/support/spool.js';
import { Installation } from '../conformance/src/installation.js';
import { FaultyProxy } from '../conformance/src/proxy.js';
import { Transcript } from '../conformance/src/transcript.js';
import { buildTimeoutMs } from './java/maven.js';
import { setUpProcesses } from './java/processes.js';
import { exampleOf, languages } from './support/guide-workers.js';

const queue = 'webhooks';
const refusalMs = 4_000;
const numbers = (count: number): number[] => Array.from({ length: count }, (_, index) => index);
const threadIds = ['acme', 'globex'].flatMap((customer) => numbers(3).map((one) => `${customer}-${one}`));

const workerOf = (language: string): string =>
  exampleOf('priorities-and-limits', 'Pause a customer from a handler', language) +
  (language === 'TypeScript'
    ? `await new Worker({ client: spool, queue: '${queue}', handlers: deliver, concurrency: 4, logger: console }).start();`
    : '');

/** Refuses the customer `globex` for four seconds, from its fourth request of a thread on. */
const startPartner = async () => {
  const accepted = new Map(threadIds.map((threadId): [string, number[]] => [threadId, []]));
  let refusesUntilMs: number | undefined;
  const server = createServer(({ url = '' }, response) => {
    const [, threadId = '', number] = url.split('/');
    const isGlobex = threadId.startsWith('globex');
    if (isGlobex && number === '3') refusesUntilMs ??= Date.now() + refusalMs;
    const isRefused = isGlobex && Date.now() < (refusesUntilMs ?? 0);
    if (!isRefused) accepted.get(threadId)?.push(Number(number));
    response.writeHead(isRefused ? 429 : 200, { 'retry-after': String(refusalMs / 1_000) }).end();
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return { server, accepted, url: `http://127.0.0.1:${(server.address() as AddressInfo).port}` };
};

describe.each(languages)("The guide's handler in $language", ({ language, build, commandOf }) => {
  const folder = setUpFolder();
  const start = setUpProcesses();
  beforeAll(() => build(folder(), { [queue]: workerOf(language) }), buildTimeoutMs);
  const partner = forAllTests(startPartner, ({ server }) => server[Symbol.asyncDispose]());
  const spool = forAllTests(
    () => Installation.start(process.env['SPOOL_TEST_DATABASE_URL'] ?? '', folder()),
    (installation) => installation.close(),
  );
  const proxy = forAllTests(
    async () =>
      new FaultyProxy(
        () => spool().replica.url,
        { onRequest: () => undefined, onReply: () => undefined },
        new Transcript(),
      ),
    async (started) => started.close(),
  );

  it('uses no attempt and keeps the order, although Spool is killed before it answers the pause', async () => {
    await spool().client.queues.put(queue, { maxAttempts: 1, lookahead: 10 });
    const { key } = await spool().client.apiKeys.create({ name: queue, scopes: ['work'] });
    const { tasks } = await spool().client.tasks.enqueueBatch(
      queue,
      numbers(10).flatMap((number) =>
        threadIds.map((threadId) => ({
          threadId,
          limitKey: threadId.split('-')[0],
          payload: { url: `${partner().url}/${threadId}/${number}` },
        })),
      ),
    );
    let restarted: Promise<void> | undefined;
    proxy().before = ({ path }) => {
      if (restarted !== undefined || !path.endsWith('/pause-limit-key')) return undefined;
      restarted = spool().crash({ leaseGraceMs: 30_000 });
      return 'drop';
    };

    const worker = start(commandOf(folder(), queue), {
      SPOOL_URL: await proxy().listen(),
      SPOOL_API_KEY: key,
    });
    await worker.until(
      'every delivery',
      () => [...partner().accepted.values()].flat().length >= tasks.length,
    );
    await restarted;

    const { client } = spool();
    const ended = await Promise.all(tasks.map(({ id }) => client.tasks.waitFor(id, { timeoutMs: 60_000 })));
    expect(new Set(ended.map(({ state, attempt }) => `${state} ${attempt}`))).toEqual(
      new Set(['COMPLETED 1']),
    );
    expect([...partner().accepted.values()]).toEqual(threadIds.map(() => numbers(10)));
    expect((await client.audit.list({ action: 'limit-key.pause' })).items[0]).toMatchObject({
      reason: 'HTTP 429',
      after: { limitKey: 'globex' },
    });
    expect(await worker.end()).not.toMatch(/PauseLimitKey|lease is lost/);
  }, 300_000);
});
