// @nightly It starts many programs.
import { describe, expect, it } from '@jest/globals';
import { SpoolClient } from '@spool/client';
import { Webhook } from 'standardwebhooks';
import { listsHost } from '@spool/api/outbound/address-rules.js';
import { readConfig } from '@spool/api/config/config.js';
import { SendAlerts } from '@spool/api/features/alerts/send-alerts.job.js';
import { GroupDeadTasks } from '@spool/api/features/dead-tasks/group-dead-tasks.job.js';
import { AddressGuard } from '@spool/api/outbound/address-guard.js';
import { Endpoint } from '@spool/api/outbound/endpoint.js';
import { byHand } from '@spool/test-bed/support/database-faults.js';
import { eventually } from '@spool/test-bed/support/eventually.js';
import { startMailServer } from '@spool/test-bed/support/mail-server.js';
import { codeBlocksOf } from '@spool/test-bed/support/manual.js';
import { makeDead } from '@spool/test-bed/support/operation-calls.js';
import { loopbackAllowed, startReceiver } from '@spool/test-bed/support/push-receiver.js';
import { forAllTests, setUpSpool } from '@spool/test-bed/support/spool.js';
import { hourMs, TaskCalls } from '@spool/test-bed/support/task-calls.js';
import { comparable } from './support/shown-output.ts';
import { setUpTerminal } from './support/terminal.ts';

const spool = setUpSpool({ environment: { ...loopbackAllowed, SPOOL_PUBLIC_URL: 'https://spool.example' } });
const terminal = setUpTerminal(spool);
const here = new TaskCalls(spool.call);
const makeClient = () => new SpoolClient({ url: spool.url, apiKey: spool.apiKey });
const setUpReceiver = () => forAllTests(startReceiver, async ({ close }) => close());

/** The blocks of one language. Their number is checked, so that a new example does not go untested. */
const blocksOf = (guide: string, language: string, count: number): string[] => {
  const blocks = codeBlocksOf(`docs/guides/${guide}`).filter((block) => block.language === language);
  expect(blocks).toHaveLength(count);
  return blocks.map(({ code }) => code);
};

describe('The commands of the guide on alerts', () => {
  const [slack, webhook] = [setUpReceiver(), setUpReceiver()];
  const mailServer = forAllTests(
    () => startMailServer({ disabledCommands: ['STARTTLS'] }),
    ({ close }) => close(),
  );
  const run = (place: number) =>
    terminal.run(
      (blocksOf('alerts.md', 'sh', 4)[place] ?? '')
        .replace('mail.shop.example', `127.0.0.1:${mailServer().port}`)
        .replace('https://hooks.shop.example/alerts', webhook().url),
    );

  it('send a test message to Slack', async () => {
    await terminal.save('slack-url.txt', `${slack().url}\n`);
    await run(0);
    expect(slack().deliveries.map(({ body }) => JSON.parse(body).text)).toEqual([
      'Spool: Test of the channel on-call',
    ]);
    await makeClient().alerts.deleteChannel('on-call');
  });

  it('send a test message by e-mail', async () => {
    await run(1);
    expect(mailServer().mails).toMatchObject([
      { to: ['ops@shop.example'], head: expect.stringContaining('<spool@shop.example>') },
    ]);
    await makeClient().alerts.deleteChannel('team');
  });

  it('print the secret of a webhook, which then gets the message that the guide shows', async () => {
    const { app } = spool.application;
    await here.putQueue('orders');
    await makeDead(here, 'orders', [{}], { error: { type: 'HTTP_503', message: 'The shop is down.' } });
    await app.get(GroupDeadTasks).run();
    const secret = (await run(2)).trim().split('\n').at(-1) ?? '';
    const { body, headers } = await eventually('the alert', async () => {
      await app.get(SendAlerts).run();
      return webhook().deliveries[0] ?? null;
    });
    expect(comparable(body)).toEqual(comparable(blocksOf('alerts.md', 'json', 1).join('')));
    expect(new Webhook(secret).verify(body, headers)).toMatchObject({ type: 'spool.alerts' });
    await makeClient().alerts.deleteChannel('pager');
  });

  it('silence one kind of alert in one queue for two hours', async () => {
    await run(3);
    const { items } = await makeClient().alerts.listSilences();
    expect(items).toMatchObject([{ queue: 'orders', kind: 'dead-tasks' }]);
    expect((Date.parse(items[0]?.until ?? '') - Date.now()) / hourMs).toBeCloseTo(2, 1);
  });
});

describe('The commands of the guide on hot threads', () => {
  it('turn lookahead on, and get the responses that the guide shows', async () => {
    const [turnOn = '', dequeue = '', exchange = ''] = blocksOf('hot-threads.md', 'sh', 3);
    const [shownLease = '', shownReport = ''] = blocksOf('hot-threads.md', 'json', 2);
    await here.putQueue('ledger');
    await terminal.run(turnOn);
    const tasks = await here.enqueueBatch(
      'ledger',
      ['first', 'second', 'third', 'fourth'].map((payload) => ({ threadId: 'account-1', payload })),
    );

    const lease = await terminal.run(dequeue);
    const { leaseToken } = JSON.parse(lease);
    const withRealIds = (text: string) =>
      text.replaceAll(/"([1-47])"/g, (_, shown) => `"${tasks[Number(shown) - 1]?.id ?? leaseToken}"`);
    expect(comparable(lease)).toEqual(comparable(withRealIds(shownLease)));

    // A reservation lasts a second, which a busy machine can take to start curl.
    await byHand(spool, 'UPDATE leases SET reserved_at = reserved_at + INTERVAL 1 MINUTE');
    const report = await terminal.run(withRealIds(exchange));
    expect(comparable(report, ['waitedMs'])).toEqual(comparable(withRealIds(shownReport), ['waitedMs']));
  });
});

it("The commands of the guide on a thread's history print and export it", async () => {
  const { id } = await here.enqueue(await here.makeQueue(), { threadId: 'account-27' });
  await makeClient().tasks.deleteBatch([id], { reason: 'Sent twice' });
  const [commands] = blocksOf('thread-history.md', 'sh', 1);
  expect(await terminal.run(commands)).toMatch(/^0 completed, 1 did not[^]*deleted +Sent twice/);
  expect(await terminal.run('cat account-27.csv')).toMatch(/^"at","what".*\r\n.*"deleted".*"Sent twice"/);
});

describe('The commands of the guide on retries', () => {
  const run = (place: number) => terminal.run(blocksOf('retries-and-dead-tasks.md', 'sh', 3)[place] ?? '');
  const ofAnn = (payload: string) => ({ threadId: 'ann', payload });

  it('run the dead, the failed and the new tasks of a thread in their order', async () => {
    await here.putQueue('webhooks');
    await makeDead(here, 'webhooks', [ofAnn('dead')]);
    await here.enqueueBatch('webhooks', [ofAnn('in backoff'), ofAnn('new')]);
    await here.fail(await here.dequeue('webhooks'), { retryAfterMs: hourMs });
    await run(1);
    for (const payload of ['dead', 'in backoff', 'new']) {
      const tasks = await here.dequeue('webhooks');
      expect(tasks).toMatchObject([{ payload }]);
      await here.complete(tasks);
    }
  });

  it('copy dead tasks into a queue whose threads do not wait for production', async () => {
    await here.putQueue('webhooks');
    await makeDead(here, 'webhooks', [{ ...ofAnn('=1'), type: 'notify', priority: 2 }]);
    await here.enqueue('webhooks', ofAnn('in production'));
    await run(2);
    expect(await here.dequeue('webhooks-test')).toMatchObject([
      { ...ofAnn('=1'), type: 'notify', priority: 2 },
    ]);
    expect(await here.dequeue('webhooks')).toMatchObject([ofAnn('in production')]);
  });

  it('restart the first ten dead tasks of a search', async () => {
    await here.putQueue('webhooks');
    const error = { message: 'Deadlock found' };
    await makeDead(here, 'webhooks', [{ payload: 'one attempt' }], { error });
    await here.enqueueBatch(
      'webhooks',
      Array.from({ length: 12 }, (_, payload) => ({ payload })),
    );
    await here.fail(await here.dequeue('webhooks', { max: 20 }), { retryAfterMs: 0 });
    await here.fail(await here.dequeue('webhooks', { max: 20 }), { error, retryable: false });
    expect(await run(0)).toContain(error.message);
    const restarted = await here.dequeue('webhooks', { max: 20 });
    expect(restarted.map(({ payload }) => payload)).toEqual([0, 1, 2, 3, 4, 5, 6, 7, 8, 9]);
  });
});

describe('The settings of the guide on push', () => {
  const [proxy, internalHost] = [setUpReceiver(), setUpReceiver()];
  const configOf = (lines: string, more: Readonly<Record<string, string>> = {}) =>
    readConfig({
      DATABASE_URL: spool.databaseUrl,
      ...Object.fromEntries(
        lines
          .trim()
          .split('\n')
          .map((line) => line.split('=')),
      ),
      ...more,
    });
  /** Every name resolves to this machine, so no other host is asked or reached. */
  const guardOf = (config: ReturnType<typeof configOf>) =>
    new AddressGuard(
      config,
      () => Number(new URL(spool.url).port),
      async () => [{ address: '127.0.0.1', family: 4 }],
    );

  it('list a host, a pattern and a network, and a name allows no private address', async () => {
    const config = configOf(blocksOf('push.md', 'sh', 4)[2] ?? '');
    const listed = ['hooks.shop.example', 'eu.partner.example', '10.20.3.4'];
    const hosts = [...listed, 'shop.example', '10.21.3.4'];
    expect(hosts.filter((host) => listsHost(config.pushAllow, host))).toEqual(listed);
    expect(await guardOf(config).refusalOf('hooks.shop.example', internalHost().port)).toContain('public');
  });

  it('send requests through the proxy, except those to the listed hosts', async () => {
    const lines = blocksOf('push.md', 'sh', 4)[3] ?? '';
    const guard = guardOf(
      configOf(lines.replace('proxy.example:3128', `127.0.0.1:${proxy().port}`), loopbackAllowed),
    );
    const urlOf = (host: string) => `http://${host}:${internalHost().port}/tasks`;
    for (const host of ['hooks.shop.example', 'billing.internal.example']) {
      const endpoint = new Endpoint(urlOf(host), guard);
      await endpoint.post({ headers: {}, body: Buffer.from('{}'), timeoutMs: 30_000 });
      endpoint.close();
    }
    expect(proxy().deliveries).toMatchObject([
      {
        path: urlOf('hooks.shop.example'),
        headers: { 'proxy-authorization': `Basic ${btoa('user:password')}` },
      },
    ]);
    expect(internalHost().deliveries).toMatchObject([
      { headers: { host: `billing.internal.example:${internalHost().port}` } },
    ]);
  });
});
