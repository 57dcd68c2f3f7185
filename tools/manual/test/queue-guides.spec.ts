// @nightly It compiles and runs the examples as programs.
import { readFile } from 'node:fs/promises';
import { beforeAll, describe, expect, it } from '@jest/globals';
import { SpoolClient } from '@spool/client';
import { Webhook } from 'standardwebhooks';
import { eventually } from '@spool/test-bed/support/eventually.js';
import { codeBlocksOf, codeOf, inRepository } from '@spool/test-bed/support/manual.js';
import { makeDead } from '@spool/test-bed/support/operation-calls.js';
import { loopbackAllowed, startReceiver } from '@spool/test-bed/support/push-receiver.js';
import { forAllTests, setUpSpool } from '@spool/test-bed/support/spool.js';
import { repeat, TaskCalls } from '@spool/test-bed/support/task-calls.js';
import { testGuides } from './support/guide-examples.ts';
import { comparable } from './support/shown-output.ts';
import { setUpTerminal } from './support/terminal.ts';

const spool = setUpSpool({ environment: loopbackAllowed });
const terminal = setUpTerminal(spool);
const here = new TaskCalls(spool.call);
const makeClient = () => new SpoolClient({ url: spool.url, apiKey: spool.apiKey });
const endpoint = forAllTests(startReceiver, async ({ close }) => close());

const pushPage = 'docs/guides/push.md';
const [makeSecret, sendTestRequest] = codeBlocksOf(pushPage).filter(({ language }) => language === 'sh');
let pushSecret = '';

beforeAll(async () => {
  pushSecret = await terminal.run(`${makeSecret?.code}printenv SPOOL_PUSH_SECRET | tr -d '\\n'`);
  await here.putQueue('newsletters');
  await makeDead(here, 'newsletters', repeat(7), { error: { type: 'TimeoutError', message: 'Down.' } });
  await makeDead(here, 'newsletters', repeat(1), { error: { type: 'HTTP_400', message: 'Invalid.' } });
  await here.putQueue('webhooks');
  for (const message of ['Order 17 not found', 'Order 18 not found'])
    await makeDead(here, 'webhooks', [{ payload: 'dead' }], { error: { message } });
  await eventually('the error group', async () => {
    const { items } = await makeClient().deadTasks.groups({ queue: 'webhooks' });
    return items[0]?.count === 2 || null;
  });
  await here.enqueue('webhooks', { payload: 'in backoff' });
  await here.fail(await here.dequeue('webhooks'), { retryAfterMs: 3_600_000 });
});

describe('The guides on queues', () => {
  testGuides(
    {
      ...terminal,
      save: (file, text) =>
        terminal.save(file, text.replaceAll('http://127.0.0.1:8080/tasks', endpoint().url)),
    },
    {
      'breaker.md': {
        check: [
          `[breakerStatus, (await spool.queues.get('carrier')).breakerStatus]`,
          [{ state: 'open' }, { state: 'closed', rampUntil: expect.any(String) }],
        ],
      },
      'delayed-tasks.md': {
        check: [
          `await Promise.all([inAnHour, onNewYear].map(async ({ id }) =>
            Math.round(Math.abs(Date.parse((await spool.tasks.get(id)).scheduledAt) - Date.now()) / 3_600_000)))`,
          [1, 0],
        ],
      },
      'stopping-tasks.md': {
        given: `await spool.queues.put('running', {});
          const { id: runningId } = await spool.tasks.enqueue('running', { payload: 1 });
          await spool.tasks.dequeue('running', { workerId: 'guide' });`,
        check: [
          `[(await spool.tasks.waitFor(report.id)).state, await spool.tasks.get(runningId).catch(({ code }) => code)]`,
          ['CANCELLED', 'task_not_found'],
        ],
      },
      'bulk-changes.md': {
        check: [
          '[eligible, progress, await spool.operations.get(id)]',
          [7, { total: 7, canary: 5, ratePerSecond: 50 }, { total: 1, undo: expect.any(String) }],
        ],
      },
      'erasing.md': {
        check: [
          '[total, erasure, ofShop]',
          [1, { action: 'erase', total: 1, queues: ['parcels'] }, { total: 1, queues: ['parcels'] }],
        ],
      },
      'customers.md': {
        check: [
          "[worst.items.length > 0, (await spool.limitKeys.list({ queue: 'invoices' })).items]",
          [true, [{ limitKey: 'acme', counts: { ready: 1, failing: 0, dead: 0 } }]],
        ],
      },
      'thread-history.md': {
        check: [
          '[events, summary]',
          [[{ kind: 'deleted', reason: 'Sent twice' }], { completed: 0, notCompleted: 1 }],
        ],
      },
      'hot-threads.md': { check: ["(await spool.queues.get('ledger')).lookahead", 100] },
      'priorities-and-limits.md': {
        given: `import { once } from 'node:events';
        import { createServer } from 'node:http';
        import { Worker } from 'spool/client';
        const deliverTwice = async () => {
          const paths: unknown[] = [];
          const server = createServer((request, response) =>
            response.writeHead(paths.push(request.url) === 1 ? 429 : 200, { 'retry-after': '600' }).end());
          await once(server.listen(0, '127.0.0.1'), 'listening');
          const origin = 'http://127.0.0.1:' + (server.address() as { port: number }).port;
          await spool.queues.put('hooks', { maxAttempts: 1 });
          const ids: string[] = [];
          for (const path of ['/first', '/second'])
            ids.push((await spool.tasks.enqueue('hooks', { threadId: 'hooks', limitKey: 'acme', payload: { url: origin + path } })).id);
          const worker = new Worker({ client: spool, queue: 'hooks', handlers: deliver });
          await new Promise((resolve) => { worker.on('settled', resolve); void worker.start(); });
          const { pause } = (await spool.overrides.list({ queue: 'hooks' })).items[0];
          await spool.overrides.resume('hooks', 'acme');
          const ended = await Promise.all(ids.map((id) => spool.tasks.waitFor(id)));
          await worker.stop();
          return { paths, attempts: ended.map(({ attempt }) => attempt), pause };
        };`,
        check: [
          `[await spool.queues.get('exports'), await spool.tasks.dequeue('exports', { workerId: 'test', max: 9 }),
            overrides.items, await deliverTwice()]`,
          [
            { ordering: 'fair', limits: { maxInProgress: 10, perKey: { maxInProgress: 2 } } },
            { tasks: [{ payload: 'audit', priority: 0 }, { payload: 'monthly' }] },
            [{ limitKey: 'globex', pause: { reason: 'Their server is down' }, limits: { maxInProgress: 1 } }],
            { paths: ['/first', '/first', '/second'], attempts: [1, 1], pause: { reason: 'HTTP 429' } },
          ],
        ],
      },
      'push.md': {
        check: [
          "await spool.queues.get('parcels')",
          { maxAttempts: 20, breaker: { minAttempts: 5 }, push: { timeoutMs: 30_000, graceMs: 5_000 } },
        ],
      },
      'retries-and-dead-tasks.md': {
        given: `const thrownAt = (status: number) => {
          try { checkStatus(status); } catch (error) { return { ...(error as object), name: (error as Error).name }; }
          return null;
        };
        const takeThree = async () => {
          const payloads: unknown[] = [];
          for (let call = 0; call < 3 && payloads.length < 3; call += 1) {
            const { tasks } = await spool.tasks.dequeue('webhooks', { workerId: 'test', max: 3, waitMs: 20_000 });
            payloads.push(...tasks.map(({ payload }) => payload));
          }
          return payloads.sort();
        };`,
        check: [
          `[groups.items, [200, 429, 410, 500].map(thrownAt), await takeThree()]`,
          [
            [{ count: 2 }],
            [null, { retryAfterMs: 30_000 }, { name: 'NonRetryableError' }, { name: 'Error' }],
            ['dead', 'dead', 'in backoff'],
          ],
        ],
      },
      'schedules.md': {
        check: [
          `[preview.items.length, (await spool.schedules.listRuns('nightly-report')).items.length >= 3,
            (await spool.tasks.dequeue('reports', { workerId: 'test' })).tasks]`,
          [20, true, [{ type: 'report', payload: { format: 'pdf' }, schedule: { name: 'nightly-report' } }]],
        ],
      },
    },
    () => ({ SPOOL_PUSH_SECRET: pushSecret }),
  );

  it('push.md shows the request that the endpoint gets, signed with the secret of its first command', async () => {
    const { path, headers, body } = await eventually('a delivery', () => endpoint().deliveries[0] ?? null);
    const [head = '', shownBody = ''] = codeOf('docs/guides/push.md', 'http').split(/\n\n|\n+(?=HTTP\/)/);
    const [requestLine, ...shownHeaders] = head.split('\n');
    const formOf = (header: string) =>
      header.replace(/v1,[\w+/]{43}=$/, '(a signature)').replaceAll(/\d+/g, '(a number)');
    expect(requestLine).toBe(`POST ${path} HTTP/1.1`);
    expect(Object.entries(headers).map(([name, value]) => formOf(`${name}: ${String(value)}`))).toEqual(
      expect.arrayContaining(shownHeaders.map(formOf)),
    );
    const varying = ['id', 'leaseToken', 'idempotencyKey'];
    expect(comparable(body, varying)).toEqual(comparable(shownBody, varying));
    expect(new Webhook(pushSecret).verify(body, headers)).toMatchObject({ payload: 'ship' });
  });

  it('push.md has a command that sends a test request', async () => {
    await terminal.run(sendTestRequest?.code ?? '');
    expect(endpoint().deliveries.map(({ task }) => task.type)).toContain('spool.test');
  });
});

describe('The guide on schedules', () => {
  /** The first times of an expression from Monday, 1 January 2091. */
  const timesOf = async (cron: string, timeZone = 'UTC', startAt = '2091-01-01T00:00:00Z') => {
    const { items } = await makeClient().schedules.preview({ specs: [{ cron, timeZone }], startAt });
    return items.map(({ dueAt }) => dueAt.slice(5, 16));
  };

  it('describes the times of each expression in its table', async () => {
    const page = await readFile(inRepository('docs/guides/schedules.md'), 'utf8');
    const found: Record<string, string[]> = {};
    for (const cron of page.match(/(?<=^\| `)[@*\d][^`]*/gm) ?? [])
      found[cron] = (await timesOf(cron)).slice(0, 4);
    expect(found).toEqual({
      '*/15 9-17 * * MON-FRI': ['01-01T09:00', '01-01T09:15', '01-01T09:30', '01-01T09:45'],
      '@daily': ['01-01T00:00', '01-02T00:00', '01-03T00:00', '01-04T00:00'],
      '0 0 L * *': ['01-31T00:00', '02-28T00:00', '03-31T00:00', '04-30T00:00'],
      '0 0 15W * *': ['01-15T00:00', '02-15T00:00', '03-15T00:00', '04-16T00:00'],
      '0 0 ? * FRI#2': ['01-12T00:00', '02-09T00:00', '03-09T00:00', '04-13T00:00'],
      '0 0 1-7 * +SUN': ['01-07T00:00', '02-04T00:00', '03-04T00:00', '04-01T00:00'],
    });
  });

  it('names the days of an expression with both day fields', async () => {
    const days = (await timesOf('0 0 */2 * MON')).map((time) => Number(time.slice(3, 5)));
    expect(days.slice(0, 7)).toEqual([1, 3, 5, 7, 8, 9, 11]);
  });

  it('names the times of the nights in which the clocks change', async () => {
    const inBerlin = (startAt: string) => timesOf('30 2 * * *', 'Europe/Berlin', startAt);
    expect((await inBerlin('2091-03-25T00:00:00Z')).slice(0, 2)).toEqual(['03-25T01:00', '03-26T00:30']);
    expect((await inBerlin('2091-10-28T00:00:00Z')).slice(0, 2)).toEqual(['10-28T00:30', '10-29T01:30']);
  });
});

describe('The guide on priorities and limits', () => {
  it('pauses and limits a customer with the command line, and ends both', async () => {
    await here.putQueue('by-hand');
    const commands = codeOf('docs/guides/priorities-and-limits.md', 'sh').replaceAll('exports', 'by-hand');
    expect(await terminal.run(commands)).toMatch(
      /^globex +by-hand +yes until .* 1 in progress; 10 in 1m.* Their server is down$/m,
    );
    expect((await makeClient().overrides.list({ queue: 'by-hand' })).items).toEqual([]);
  });
});

describe('The guide on delayed tasks', () => {
  it('delays a task by an hour with the command line', async () => {
    await here.putQueue('later');
    await terminal.run(codeOf('docs/guides/delayed-tasks.md', 'sh').replaceAll('reminders', 'later'));
    const { items } = await makeClient().tasks.list({ queue: 'later' });
    const hours = items.map(({ scheduledAt }) =>
      Math.round((Date.parse(scheduledAt) - Date.now()) / 3_600_000),
    );
    expect(hours).toEqual([1]);
  });
});
