// @nightly It waits for real timeouts.
import { afterEach, beforeAll, describe, expect, it } from '@jest/globals';
import { SpoolClient } from '@spool/client';
import { hiddenValue, limits, type Problem } from '@spool/contracts';
import { pino } from 'pino';
import { Webhook } from 'standardwebhooks';
import { callerForQueues } from '@spool/test-bed/support/callers.js';
import { byHand, readRows } from '@spool/test-bed/support/database-faults.js';
import { eventually, until } from '@spool/test-bed/support/eventually.js';
import { stopJobs } from '@spool/test-bed/support/jobs.js';
import { startMailServer } from '@spool/test-bed/support/mail-server.js';
import { makeDead } from '@spool/test-bed/support/operation-calls.js';
import { type Delivery, loopbackAllowed, startReceiver } from '@spool/test-bed/support/push-receiver.js';
import { freshName, setUpSpool } from '@spool/test-bed/support/spool.js';
import { repeat, TaskCalls } from '@spool/test-bed/support/task-calls.js';
import { DataSource } from 'typeorm';
import { MergeToldAlerts1764810000000 } from '../../../src/database/migrations/1764810000000-merge-told-alerts.js';
import { AddressGuard } from '../../../src/outbound/address-guard.js';
import { QueueStatsRecorder } from '../../../src/core/statistics/stats-recorder.js';
import { Database } from '../../../src/database/database.js';
import type { AlertMessage } from '../../../src/features/alerts/message.js';
import { type AlertDependencies, SendAlerts } from '../../../src/features/alerts/send-alerts.job.js';
import { AlertSender } from '../../../src/features/alerts/sender.js';
import { GroupDeadTasks } from '../../../src/features/dead-tasks/group-dead-tasks.job.js';
import { ProblemFactsCache, ProblemsService } from '../../../src/features/monitoring/problems.service.js';
import { Keyring } from '../../../src/shared/keyring.js';

const spool = setUpSpool({ environment: loopbackAllowed });
const here = new TaskCalls(spool.call);
const client = () => new SpoolClient({ url: spool.url, apiKey: spool.apiKey });
const logLines: string[] = [];
const closers: (() => unknown)[] = [];

beforeAll(() => stopJobs(spool.application, SendAlerts));

afterEach(async () => {
  await byHand(spool, 'DELETE FROM alert_channels');
  await byHand(spool, 'DELETE FROM alert_silences');
  await Promise.all(closers.splice(0).map((close) => close()));
});

const readFindings = () => {
  const { app } = spool.application;
  const database = app.get(Database);
  return new ProblemsService(
    database,
    new ProblemFactsCache(database, app.get(QueueStatsRecorder)),
  ).findings();
};

/** The job of a replica that has just started. It waits for nothing, and reads past the cache. */
const newJob = (given: Partial<AlertDependencies> = {}) =>
  new SendAlerts({
    database: spool.application.app.get(Database),
    sender: spool.application.app.get(AlertSender),
    keyring: spool.application.app.get(Keyring),
    logger: pino({}, { write: (line) => void logLines.push(line) }),
    readFindings,
    baseUrl: 'https://spool.example',
    pace: { gapMs: 0, quietMs: 0 },
    ...given,
  });

const runOnThree = async (): Promise<void> => {
  await spool.application.app.get(GroupDeadTasks).run();
  await Promise.all([newJob().run(), newJob().run(), newJob().run()]);
};

/** A new queue, and a channel for it alone. */
const watch = async (respond?: (delivery: Delivery) => unknown, type: 'webhook' | 'slack' = 'webhook') => {
  const receiver = await startReceiver(respond);
  closers.push(receiver.close);
  const [queue, name] = [await here.makeQueue(), freshName('channel')];
  await client().alerts.putChannel(name, { type, url: `${receiver.url}/hush?key=hush`, queues: [queue] });
  const messages = (): AlertMessage[] => receiver.deliveries.map(({ body }) => JSON.parse(body));
  return { ...receiver, queue, name, messages, summaries: () => messages().map(({ data }) => data.summary) };
};

describe('A webhook', () => {
  it('gets one signed message when tasks begin to die, and one when they are restarted', async () => {
    const { queue, name, deliveries, messages, summaries } = await watch();
    await runOnThree();
    const ids = await makeDead(here, queue, [{ payload: 'card 4111' }]);
    await runOnThree();
    ids.push(...(await makeDead(here, queue, repeat(5))));
    await runOnThree();
    await here.restart({ ids });
    await runOnThree();
    await runOnThree();
    expect(summaries()).toEqual([
      `To review: Tasks are dying in ${queue}`,
      `Over: Tasks are dying in ${queue}`,
    ]);
    expect(messages()[0]?.data.began).toMatchObject([
      { kind: 'dead-tasks', queue, url: `https://spool.example/tasks/${ids[0]}` },
    ]);
    const webhook = new Webhook((await client().alerts.channelSecret(name)).secret);
    for (const { body, headers, path } of deliveries) {
      expect(webhook.verify(body, headers)).toMatchObject({ type: 'spool.alerts' });
      expect([path, body.includes('card 4111')]).toEqual(['/tasks/hush?key=hush', false]);
    }
  });

  it('hears of a full queue once, also if an earlier release has stored the alert apart', async () => {
    const { queue, summaries } = await watch();
    await here.putQueue(queue, { limits: { maxLive: 1 } });
    const { id } = await here.enqueue(queue);
    await runOnThree();
    const [{ told }] = await readRows(spool, 'SELECT told FROM alert_channels');
    const state = JSON.parse(told);
    expect(state.alerts).toMatchObject([{ kind: 'full-queue' }]);
    await byHand(spool, 'UPDATE alert_channels SET told = ?, told_newer_kinds = ?', [
      JSON.stringify({ ...state, alerts: [] }),
      JSON.stringify(state.alerts),
    ]);
    await new MergeToldAlerts1764810000000().up(spool.application.app.get(DataSource));
    await runOnThree();
    expect(await readRows(spool, 'SELECT told_newer_kinds FROM alert_channels')).toEqual([
      { told_newer_kinds: null },
    ]);
    await here.delete([id]);
    await runOnThree();
    expect(summaries()).toEqual(
      ['Outage', 'Over'].map((word) => `${word}: Room for tasks is running out in ${queue}`),
    );
  });

  it('is signed with both secrets for a day after a rotation', async () => {
    const { name, deliveries } = await watch();
    const { alerts } = client();
    const before = await alerts.channelSecret(name);
    const rotated = await alerts.rotateChannelSecret(name);
    const verify = async ({ secret }) => {
      await alerts.testChannel(name);
      return new Webhook(secret).verify(deliveries.at(-1).body, deliveries.at(-1).headers);
    };
    for (const secret of [before, rotated])
      expect(await verify(secret)).toMatchObject({ type: 'spool.test' });
    expect(Math.round((Date.parse(rotated.previousUntil) - Date.now()) / 3_600_000)).toBe(24);
    await byHand(spool, 'UPDATE alert_channels SET previous_until = NOW(3)');
    await expect(verify(before)).rejects.toThrow('No matching signature');
    expect(await alerts.channelSecret(name)).toEqual({ secret: rotated.secret, previousUntil: null });
    const slack = await watch(undefined, 'slack');
    await expect(alerts.rotateChannelSecret(slack.name)).rejects.toThrow('Only a webhook');
  });

  it('hears what is left when no task has died for five minutes', async () => {
    const { queue, messages } = await watch();
    const ids = await makeDead(here, queue, repeat(2));
    const age = (id: unknown) =>
      byHand(spool, 'UPDATE dead_tasks SET died_at = died_at - INTERVAL 5 MINUTE WHERE id = ?', [id]);
    await age(ids[0]);
    await runOnThree();
    await age(ids[1]);
    await runOnThree();
    expect(messages()[1]?.data.ended).toMatchObject([{ problems: [{ numbers: { deadTasks: 2 } }] }]);
  });

  it('hears nothing from a replica with older facts', async () => {
    const { queue, deliveries } = await watch();
    const ids = await makeDead(here, queue, repeat(1));
    const old = await readFindings();
    await runOnThree();
    await here.deleteDead(ids);
    await runOnThree();
    await newJob({ readFindings: () => Promise.resolve(old) }).run();
    expect(deliveries).toHaveLength(2);
  });

  it('gets a message again, with its id, when the lease of a replica that hangs has lapsed', async () => {
    const { queue, deliveries } = await watch(({ response }) => deliveries.length > 1 && response.end());
    await makeDead(here, queue, repeat(1));
    const hanging = newJob().run();
    await until('the first attempt', () => deliveries.length === 1);
    await runOnThree();
    expect(deliveries).toHaveLength(1);
    await byHand(spool, 'UPDATE alert_channels SET leased_until = NOW(3)');
    await runOnThree();
    deliveries[0]?.response.destroy();
    await hanging;
    expect(deliveries[1]?.headers['webhook-id']).toBe(deliveries[0]?.headers['webhook-id']);
    expect((await client().alerts.listChannels()).items).toMatchObject([{ error: null }]);
  });

  it('hears of a silenced problem when the silence has ended', async () => {
    const { queue, deliveries, summaries } = await watch();
    await client().alerts.createSilence({ queue, kind: 'dead-tasks', durationMs: 3_600_000 });
    await makeDead(here, queue, repeat(1));
    await runOnThree();
    expect(deliveries).toEqual([]);
    await byHand(spool, 'UPDATE dead_tasks SET died_at = died_at - INTERVAL 7 MINUTE');
    await runOnThree();
    await byHand(spool, 'UPDATE alert_silences SET ends_at = NOW(3)');
    await runOnThree();
    // No task has died since, so a later run ends the alert.
    await runOnThree();
    expect(summaries()).toEqual([
      `To review: Tasks are dying in ${queue}`,
      `Over: Tasks are dying in ${queue}`,
    ]);
    expect(await client().alerts.listSilences()).toEqual({ items: [] });
  });
});

describe('A channel that fails', () => {
  it('is a problem, delays no other, and gets its messages in order afterwards', async () => {
    let status = 410;
    const failing = await watch(
      ({ response }) => response.writeHead(status).end('channel_is_archived'),
      'slack',
    );
    const working = await watch();
    const ids = await makeDead(here, failing.queue, repeat(1));
    await makeDead(here, working.queue, repeat(1));
    await runOnThree();
    expect(working.deliveries).toHaveLength(1);
    const shown = await eventually(
      'the problem',
      async () => (await client().problems.list()).failingChannels ?? null,
    );
    expect(shown.map(({ message }) => message)).toEqual([
      `The alert channel ${failing.name} fails: The receiver responded with 410 (channel_is_archived).`,
    ]);
    const limited = await callerForQueues(spool, [failing.queue]);
    expect((await limited('GET', '/v1/problems')).body).not.toHaveProperty('failingChannels');

    await here.deleteDead(ids);
    await runOnThree();
    status = 200;
    failing.deliveries.length = 0;
    await client().alerts.testChannel(failing.name);
    await runOnThree();
    await runOnThree();
    expect(failing.deliveries.map(({ body }) => JSON.parse(body).text.split(' ')[1])).toEqual([
      'Test',
      'To',
      'Over:',
    ]);
    expect(await client().alerts.getChannel(failing.name)).toMatchObject({ error: null, failingSince: null });
  });

  it.each([
    [
      { cause: 'its size', status: 413, attempts: 1 },
      ({ body }) => body.length > 400,
      /^To review: Tasks are dying/,
    ],
    [
      { cause: 'the name of its queue', status: 403, attempts: 1 },
      ({ body }) => body.includes('queue-'),
      /^There are alerts/,
    ],
    [
      { cause: 'a crash of the receiver', status: 500, attempts: 3 },
      ({ body }) => body.includes('problems'),
      /^To review: Tasks are dying/,
    ],
  ])(
    'because of a message gets a short form, and then later alerts: %j',
    async ({ status, attempts }, isRefused, summary) => {
      let isFussy = true;
      const { queue, name, deliveries, messages } = await watch((delivery) =>
        delivery.response.writeHead(isFussy && isRefused(delivery) ? status : 200).end(),
      );
      const ids = await makeDead(here, queue, repeat(1));
      for (let attempt = 0; attempt < attempts; attempt += 1) {
        await byHand(spool, 'UPDATE alert_channels SET retry_at = NULL');
        await newJob().run();
      }
      // After a 500, the whole message gets one more try.
      const place = status === 500 ? -2 : -1;
      expect(messages().at(place)?.data).toMatchObject({
        summary: expect.stringMatching(summary),
        shortened: true,
        url: 'https://spool.example/',
      });
      expect(deliveries.at(place)?.headers['webhook-id']).not.toBe(deliveries[0]?.headers['webhook-id']);
      expect((await client().alerts.getChannel(name)).error).toMatch(
        new RegExp(`shortened form.* ${status}`),
      );
      isFussy = false;
      await here.deleteDead(ids);
      await runOnThree();
      await runOnThree();
      expect(messages().at(-1)?.data.ended).toMatchObject([{ queue }]);
      expect((await client().alerts.getChannel(name)).error).toBeNull();
    },
  );

  it.each([
    ['hangs', 3, () => undefined],
    ['responds with 504', 3, (response) => response.writeHead(504).end()],
    ['responds with 500', 3, (response) => response.writeHead(500).end()],
  ])(
    'because its receiver %s for a while gets the whole alert',
    async (_, failures, fail) => {
      let left = failures;
      const { queue, name, messages } = await watch(({ response }) =>
        (left -= 1) >= 0 ? fail(response) : response.writeHead(200).end(),
      );
      await makeDead(here, queue, repeat(1));
      for (let attempt = 0; attempt <= failures; attempt += 1) {
        await byHand(spool, 'UPDATE alert_channels SET retry_at = NULL');
        await runOnThree();
        await until(
          'the end of the attempt',
          async () =>
            (
              await readRows(
                spool,
                'SELECT 1 FROM alert_channels WHERE message_id IS NOT NULL AND leased_until IS NOT NULL',
              )
            ).length === 0,
        );
      }
      expect((await client().alerts.getChannel(name)).error).toBeNull();
      expect(messages().at(-1)?.data.began).toMatchObject([{ queue }]);
    },
    70_000,
  );

  it('keeps its failure through a test that passes, while its message has not arrived', async () => {
    const { queue, name } = await watch(({ body, response }) =>
      response.writeHead(body.includes('spool.test') ? 200 : 503).end(),
    );
    await makeDead(here, queue, repeat(1));
    await runOnThree();
    expect(await client().alerts.testChannel(name)).toEqual({ delivered: true, error: null });
    expect((await client().alerts.getChannel(name)).error).toContain('503');
  });

  it('shows its address in no response, log line or audit entry', async () => {
    const { queue, name, close } = await watch(({ path, response }) =>
      response.writeHead(404).end(`No ${path}`),
    );
    const { secret } = await client().alerts.channelSecret(name);
    const echoed = await client().alerts.testChannel(name);
    close();
    await makeDead(here, queue, repeat(1));
    await runOnThree();
    const channel = await client().alerts.getChannel(name);
    expect(channel).toMatchObject({ url: hiddenValue, error: expect.stringContaining('ECONNREFUSED') });
    const { items } = await client().audit.list({ target: `alert-channel:${name}` });
    expect(items.map(({ action }) => action.split('.')[1])).toEqual(['test', 'read-secret', 'put']);
    expect(logLines.join()).toContain(name);
    const everything = JSON.stringify([
      echoed,
      channel,
      logLines,
      items.map(({ before, after }) => [before, after]),
    ]);
    for (const part of ['hush', '127.0.0.1', secret]) expect(everything).not.toContain(part);
  });

  it('is not contacted by a replica whose guard refuses it', async () => {
    const { queue, name, deliveries } = await watch();
    const server = await startMailServer();
    closers.push(server.close);
    const mail = { from: 'spool@shop.example', to: ['ops@shop.example'], queues: [queue] };
    const url = `smtp://127.0.0.1:${server.port}?tls=off`;
    await client().alerts.putChannel(`${name}-mail`, { type: 'email', url, ...mail });
    await makeDead(here, queue, repeat(1));
    const sender = new AlertSender(new AddressGuard({ ...spool.config, pushAllow: [] }, () => 0));
    await newJob({ sender }).run();
    const refused = { error: expect.stringContaining('(hidden) is not in SPOOL_PUSH_ALLOW') };
    expect((await client().alerts.listChannels()).items).toMatchObject([refused, refused]);
    expect([deliveries, server.mails]).toEqual([[], []]);
  });
});

it('A mail has an error’s text as one line of plain text', async () => {
  const server = await startMailServer({ disabledCommands: ['STARTTLS'] });
  closers.push(server.close);
  const queue = await here.makeQueue();
  await client().alerts.putChannel('mail', {
    type: 'email',
    url: `smtp://127.0.0.1:${server.port}`,
    from: 'spool@shop.example',
    to: ['ops@shop.example', 'gone@shop.example'],
    queues: [queue],
  });
  await makeDead(here, queue, repeat(3), { error: { message: '<b>Größe</b>\rBcc: eve@shop.example' } });
  await runOnThree();
  await runOnThree();
  expect(server.mails).toMatchObject([{ to: ['ops@shop.example'] }]);
  const [{ head, body }] = server.mails;
  expect(head).toContain(`Subject: [Spool] Degraded: Tasks are dying in ${queue}`);
  expect(head).toMatch(/^Content-Type: text\/plain/m);
  expect(head).not.toContain('eve');
  expect(body).toMatch(/^ {2}<b>Größe<\/b> Bcc: eve@shop\.example is rising/m);
  expect((await client().alerts.getChannel('mail')).error).toBe('The mail server refused gone@shop.example.');
});

it('A mail server that is slow after DATA gets one copy, under a lease that is renewed', async () => {
  const accepts: (() => void)[] = [];
  const onData = (stream, _session, done) => stream.resume().on('end', () => accepts.push(done));
  const server = await startMailServer({ disabledCommands: ['STARTTLS'], onData });
  closers.push(server.close);
  const queue = await here.makeQueue();
  const mail = { from: 'spool@shop.example', to: ['ops@shop.example'], queues: [queue] };
  await client().alerts.putChannel('slow', {
    type: 'email',
    url: `smtp://127.0.0.1:${server.port}`,
    ...mail,
  });
  await makeDead(here, queue, repeat(1));
  const run = newJob().run();
  await until('the mail', () => accepts.length === 1);
  const leaseOf = async () =>
    Number((await readRows(spool, 'SELECT leased_until FROM alert_channels'))[0]?.leased_until);
  const first = await leaseOf();
  await run;
  await until('the renewal', async () => (await leaseOf()) > first);
  await runOnThree();
  accepts[0]?.();
  await until(
    'the end of the message',
    async () => (await client().alerts.getChannel('slow')).lastSentAt !== null,
  );
  expect([accepts.length, (await client().alerts.getChannel('slow')).error]).toEqual([1, null]);
});

describe('The settings', () => {
  const mail = { type: 'email', from: 'spool@shop.example', to: ['ops@shop.example'] };

  it.each([
    [{ type: 'webhook' }, '/url'],
    [{ type: 'webhook', url: hiddenValue }, '/url'],
    [{ type: 'slack', url: 'smtp://hush.invalid' }, '/url'],
    [{ type: 'slack', to: mail.to }, '/to'],
    [{ ...mail, url: 'https://hush.invalid' }, '/url'],
    [{ ...mail, url: 'smtp://hush.invalid?sendmail=true' }, '/url'],
    [{ ...mail, url: 'smtps://hush.invalid?tls=off' }, '/url'],
    [{ ...mail, url: 'smtp://hush.invalid:99999' }, '/url'],
    [{ ...mail, from: null }, '/from'],
    [{ ...mail, to: ['ops@shop.example\r\nBcc: eve@shop.example'] }, '/to/0'],
    [{ ...mail, to: Array.from({ length: limits.alertRecipients + 1 }, () => mail.from) }, '/to'],
  ])('refuse %j', async (given, path) => {
    const { status, body } = await spool.call<Problem>('PUT', '/v1/alert-channels/wrong', given);
    expect([status, body.errors?.map((error) => error.path)]).toEqual([400, [path]]);
    expect(JSON.stringify(body)).not.toContain('hush');
  });

  it('refuse an address that the guard refuses', async () => {
    await expect(client().alerts.putChannel('own', { type: 'webhook', url: spool.url })).rejects.toThrow(
      'SPOOL_PUSH_ALLOW',
    );
  });

  it('keep the address, the secret and what was told through a change', async () => {
    const { queue, name, deliveries } = await watch();
    const secret = await client().alerts.channelSecret(name);
    await makeDead(here, queue, repeat(1));
    await runOnThree();
    await client().alerts.putChannel(name, { type: 'webhook', url: hiddenValue, queues: [queue, 'other'] });
    await runOnThree();
    expect(await client().alerts.testChannel(name)).toEqual({ delivered: true, error: null });
    expect([deliveries.length, await client().alerts.channelSecret(name)]).toEqual([2, secret]);
    await expect(client().alerts.putChannel(name, { type: 'slack' })).rejects.toThrow(
      'change its type, send a "url"',
    );
  });

  it('keep the limits of channels and silences among concurrent calls', async () => {
    const { url } = await watch();
    const refusals = async (count: number, call: () => Promise<{ status: number }>) =>
      (await Promise.all(Array.from({ length: count }, call)))
        .map(({ status }) => status)
        .filter((status) => status !== 201);
    const put = () => spool.call('PUT', `/v1/alert-channels/${freshName('many')}`, { type: 'slack', url });
    expect(await refusals(limits.alertChannels + 1, put)).toEqual([409, 409]);
    const silence = () => spool.call('POST', '/v1/alert-silences', { durationMs: limits.silenceMs });
    expect(await refusals(limits.alertSilences + 1, silence)).toEqual([409]);
  });

  it('read no facts without a channel', async () => {
    const job = newJob({ readFindings: () => Promise.reject(new Error('The facts were read.')) });
    await expect(job.run()).resolves.toBeUndefined();
  });
});
