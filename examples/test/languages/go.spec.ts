import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { createServer, type RequestListener, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import path from 'node:path';
import { afterEach, beforeAll, describe, expect, it } from '@jest/globals';
import { expectConsistent } from '@spool/test-bed/support/consistency.js';
import { setUpFolder } from '@spool/test-bed/support/eventually.js';
import { codeBlocksOf, codeOf, inRepository } from '@spool/test-bed/support/manual.js';
import { freshName, setUpSpool } from '@spool/test-bed/support/spool.js';
import { buildInGo, buildTimeoutMs, type Command, run, setUpPrograms } from './programs.js';
import { setUpProxies } from './proxy.js';

const spool = setUpSpool({ atEnd: expectConsistent });
const folder = setUpFolder();
const start = setUpPrograms();
const startProxy = setUpProxies();
const examples = inRepository('examples/go');
const variables = () => ({ SPOOL_URL: spool.url, SPOOL_API_KEY: spool.apiKey });

describe('The examples in Go', () => {
  it(
    'pass go vet and gofmt',
    async () => {
      expect(await run(examples, ['go', 'vet', './...'])).toBe('');
      expect(await run(examples, ['gofmt', '-d', '.'])).toBe('');
    },
    buildTimeoutMs,
  );

  it(
    'pass the tests of mishaps under the race detector',
    async () => {
      const source = readFileSync(path.join(examples, 'test/mishaps_test.go'), 'utf8');
      const output = await run(examples, ['go', 'test', '-race', '-count=1', '-v', './test'], variables());
      expect(output.match(/(?<=^--- PASS: )\w+/gm)?.sort()).toEqual(
        source.match(/(?<=^func )Test\w+/gm)?.sort(),
      );
    },
    buildTimeoutMs,
  );
});

describe('The guide to Go', () => {
  const page = 'docs/guides/go.md';
  const module = setUpFolder();

  it(
    'runs a worker with two types in a fresh module, with fewer than 50 lines',
    async () => {
      const [program = '', producer = ''] = codeBlocksOf(page)
        .filter(({ language }) => language === 'go')
        .map(({ code }) => code);
      expect(program.trimEnd().split('\n').length).toBeLessThan(50);
      await run(module(), ['bash', '-ec', codeOf(page, 'sh')], {
        SPOOL_CLONE: inRepository(''),
        ...variables(),
      });
      writeFileSync(path.join(module(), 'main.go'), program);
      writeFileSync(path.join(module(), 'order/main.go'), producer);
      expect(await run(module(), ['gofmt', '-d', '.'])).toBe('');
      await run(module(), ['go', 'build', '-buildvcs=false', '.'], { GOPROXY: 'off' });
      const worker = start([path.join(module(), 'shop')], variables());
      await run(module(), ['go', 'run', './order'], variables());
      await worker.until('the shipment', () => worker.errors().includes('shipped 7\n'));
      worker.terminate();
      expect(await worker.ended).toBe(0);
    },
    buildTimeoutMs,
  );
});

describe('An idle worker in Go', () => {
  let command: Command;
  beforeAll(async () => {
    command = await buildInGo('worker', folder());
  }, buildTimeoutMs);

  const servers: Server[] = [];
  afterEach(() => {
    for (const server of servers.splice(0)) server.close().closeAllConnections();
  });
  const serve = async (listener: RequestListener) => {
    const server = createServer(listener).listen(0, '127.0.0.1');
    servers.push(server);
    await once(server, 'listening');
    return `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  };

  const startIdle = async (changes: Record<string, string>) => {
    const queue = freshName('idle');
    await spool.call('PUT', `/v1/queues/${queue}`, {});
    const worker = start(command, { SPOOL_QUEUE: queue, ...variables(), ...changes });
    return {
      ...worker,
      queue,
      untilLogged: (cause: RegExp) => worker.until(`a line with ${cause}`, () => cause.test(worker.errors())),
      async expectQuickEnd() {
        const startedAt = performance.now();
        worker.terminate();
        expect(await worker.ended).toBe(0);
        expect(performance.now() - startedAt).toBeLessThan(5_000);
      },
    };
  };

  /** Starts a worker behind a proxy, and waits for its first long poll. */
  const startPolling = async () => {
    const calls: string[] = [];
    const proxy = await startProxy(spool.url, {
      faultOf: (action) => void calls.push(action),
    });
    const worker = await startIdle({ SPOOL_URL: proxy.url });
    await worker.until('a long poll', () => calls.length > 1);
    return { proxy, worker };
  };

  it('ends within five seconds of SIGTERM, and logs nothing', async () => {
    const { worker } = await startPolling();
    await worker.expectQuickEnd();
    expect(worker.errors()).toBe('');
  });

  it('logs the cause when Spool goes away, and ends within five seconds', async () => {
    const { proxy, worker } = await startPolling();
    proxy.close();
    await worker.untilLogged(new RegExp(`unavailable queue=${worker.queue} .*(EOF|reset|refused)`));
    await worker.expectQuickEnd();
  });

  it('ends within five seconds if the server never answers its first call', async () => {
    let requests = 0;
    const worker = await startIdle({ SPOOL_URL: await serve(() => (requests += 1)) });
    await worker.until('a request', () => requests > 0);
    await worker.expectQuickEnd();
  });

  it.each<[string, RequestListener, RegExp]>([
    ['never answers', () => undefined, /unavailable .*deadline exceeded/],
    ['sends an error page', (_, response) => response.writeHead(502).end('<html>'), /502 Bad Gateway"/],
    ['is another website', (_, response) => response.end('<html>'), /does not come from Spool/],
    ['redirects', (_, response) => response.writeHead(301, { location: '/' }).end(), /301 Moved/],
  ])('logs the cause if the server %s, and ends within five seconds', async (_, listener, cause) => {
    const url = await serve(listener);
    const worker = await startIdle({ SPOOL_URL: url.replace('//', '//ann:hunter2@') });
    await worker.untilLogged(cause);
    await worker.expectQuickEnd();
    expect(worker.errors()).not.toContain('hunter2');
  });

  it.each([
    ['a wrong API key', { SPOOL_API_KEY: 'wrong' }, /401 unauthenticated/],
    ['a missing queue', { SPOOL_QUEUE: 'missing' }, /404 queue_not_found/],
    ['a lease that is no number', { LEASE_MS: '30s' }, /LEASE_MS/],
  ])('fails at its start with %s', async (_, changes, cause) => {
    const worker = await startIdle(changes);
    expect(await worker.ended).toBe(1);
    expect(worker.errors()).toMatch(cause);
  });
});
