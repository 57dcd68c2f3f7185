// @nightly It starts many programs.
import { randomBytes } from 'node:crypto';
import { afterEach, beforeEach, describe, expect, it } from '@jest/globals';
import { SpoolClient } from '@spool/client';
import { hiddenValue, limits } from '@spool/contracts';
import { callerOf } from '@spool/test-bed/caller.js';
import { Webhook } from 'standardwebhooks';
import { eventually, setUpFolder } from '@spool/test-bed/support/eventually.js';
import { loopbackAllowed, startReceiver } from '@spool/test-bed/support/push-receiver.js';
import { adminPassword, createTestDatabase, forAllTests } from '@spool/test-bed/support/spool.js';
import { recordStatements, withoutRecording } from '@spool/test-bed/support/statement-recorder.js';
import { TaskCalls } from '@spool/test-bed/support/task-calls.js';
import { readConfig } from '../../../src/config/config.js';
import { createApplication } from '../../../src/create-application.js';
import { Database } from '../../../src/database/database.js';
import { testMessageOf } from '../../../src/features/alerts/message.js';
import { SendAlerts } from '../../../src/features/alerts/send-alerts.job.js';
import { ConvertSecrets } from '../../../src/features/encryption/convert-secrets.job.js';
import { describeSurvey, surveySecrets } from '../../../src/features/encryption/secret-survey.js';
import { generateApiKey, writeApiKey } from '../../../src/shared/credentials.js';
import { Keyring } from '../../../src/shared/keyring.js';

const newKey = () => randomBytes(32).toString('base64');
const newSecret = (bytes = 32) => `whsec_${randomBytes(bytes).toString('base64')}`;
const [oldKey, nextKey] = [newKey(), newKey()];
const waitingMessage = testMessageOf({ channel: 'hook', baseUrl: 'https://spool.example', nowMs: 0 });
const apiKey = writeApiKey(generateApiKey());
const folder = setUpFolder();
const testDatabase = forAllTests(createTestDatabase, (database) => database.drop());
const closers: (() => unknown)[] = [];
let receiver: Awaited<ReturnType<typeof startReceiver>>;

/** A replica that has converted what it can. */
const start = async (...keys: string[]) => {
  const config = readConfig({
    ...loopbackAllowed,
    DATABASE_URL: testDatabase().url,
    SPOOL_DATA_DIR: folder(),
    SPOOL_API_KEY: apiKey,
    SPOOL_ADMIN_PASSWORD: adminPassword,
    SPOOL_LOG_LEVEL: 'silent',
    SPOOL_ENCRYPTION_KEY: keys.join(','),
  });
  const application = await createApplication({ ...config, port: 0 });
  const { app } = application;
  recordStatements(app.get(Database).dataSource);
  const url = await application.listen();
  let closing;
  const close = () => (closing ??= application.close());
  closers.push(close);
  const database = withoutRecording(app.get(Database));
  const convert = () => app.get(ConvertSecrets).run();
  await convert();
  const call = callerOf(url, apiKey);
  return {
    close,
    convert,
    call,
    database,
    client: new SpoolClient({ url, apiKey }),
    tasks: new TaskCalls(call),
    sendAlerts: () => app.get(SendAlerts).run(),
    query: (statement: string) => database.read((sql) => sql.rows(statement)),
    survey: async () =>
      describeSurvey(await database.read((sql) => surveySecrets(sql, app.get(Keyring))), app.get(Keyring)),
  };
};
type Replica = Awaited<ReturnType<typeof start>>;

const restart = async (replica: Replica, ...keys: string[]) => {
  await replica.close();
  return await start(...keys);
};

/** Every value of every table. */
const dumpOf = async ({ query }: Replica): Promise<string> => {
  const values: unknown[] = [];
  for (const table of await query('SHOW TABLES'))
    for (const row of await query(`SELECT * FROM ${String(Object.values(table)[0])}`))
      values.push(...Object.values(row));
  return values.map(String).join('\n');
};

const storedSecretsOf = ({ query }: Replica) =>
  Promise.all([
    query('SELECT url, headers, secret, previous_secret FROM push_targets'),
    query('SELECT url, secret, previous_secret FROM alert_channels ORDER BY name'),
  ]);

const pushOf = (secret: string) => ({
  url: `${receiver.url.replace('//', '//planted-user:planted-password@')}?token=planted-query`,
  headers: { 'X-Key': 'planted-header' },
  secret,
});
const mail = { type: 'email', from: 'a@shop.example', to: ['b@shop.example'], queues: ['none'] } as const;

/** A push and a channel of each type. Returns the signing secrets, each first before and then after a rotation. */
const plant = async ({ client }: Replica) => {
  const push = [newSecret(), newSecret(64)];
  for (const secret of push) await client.queues.put('pushed', { push: pushOf(secret) });
  const queues = ['none'];
  await client.alerts.putChannel('hook', { type: 'webhook', url: `${receiver.url}?planted-hook`, queues });
  await client.alerts.putChannel('slack', { type: 'slack', url: `${receiver.url}/planted-slack`, queues });
  await client.alerts.putChannel('mail', { ...mail, url: 'smtp://ops:planted-mail@127.0.0.1:25' });
  const hook = [await client.alerts.channelSecret('hook'), await client.alerts.rotateChannelSecret('hook')];
  return { push, hook: hook.map(({ secret }) => secret) };
};

const expectSignedBy = (secrets: readonly string[]): void => {
  const { body, headers } = receiver.deliveries.at(-1);
  expect(headers['webhook-signature'].split(' ')).toHaveLength(secrets.length);
  for (const secret of secrets) new Webhook(secret).verify(body, headers);
};

const expectPushed = async ({ tasks }: Replica, id: string, secrets: readonly string[]): Promise<void> => {
  const task = await eventually('the push', async () => {
    const found = await tasks.task(id);
    return found.state === 'COMPLETED' ? found : null;
  });
  expect(task.attempt).toBe(1);
  expect(receiver.deliveries.at(-1)).toMatchObject({
    path: '/tasks?token=planted-query',
    headers: { 'x-key': 'planted-header', authorization: `Basic ${btoa('planted-user:planted-password')}` },
  });
  expectSignedBy(secrets);
};

const expectWorking = async (replica: Replica, secrets: Awaited<ReturnType<typeof plant>>): Promise<void> => {
  await expectPushed(replica, (await replica.tasks.enqueue('pushed')).id, secrets.push);
  expect(await replica.client.alerts.testChannel('hook')).toEqual({ delivered: true, error: null });
  expectSignedBy(secrets.hook);
};

let plain: Replica;

beforeEach(async () => {
  receiver = await startReceiver();
  plain = await start('none');
  for (const table of ['queues', 'push_targets', 'alert_channels']) await plain.query(`DELETE FROM ${table}`);
});

afterEach(async () => {
  await Promise.all(closers.splice(0).map((close) => close()));
  receiver.close();
});

describe('With a key', () => {
  it.each(['written with it', 'converted to it'])('no table has a secret that was %s', async (how) => {
    const writer = how === 'written with it' ? await restart(plain, oldKey) : plain;
    const secrets = await plant(writer);
    expect((await dumpOf(writer)).includes('planted-')).toBe(writer === plain);
    const replica = writer === plain ? await restart(plain, oldKey) : writer;
    await expectWorking(replica, secrets);
    const dump = await dumpOf(replica);
    for (const text of ['planted-', 'whsec_', oldKey]) expect(dump).not.toContain(text);
  });

  it('the longest address, headers and secret fit', async () => {
    const { client } = await restart(plain, oldKey);
    const url = `${receiver.url}?`.padEnd(limits.urlCharacters, '€');
    const value = '"'.repeat(limits.pushHeaderCharacters);
    const push = { url, headers: { A: value, B: value }, secret: newSecret(64) };
    await client.queues.put('pushed', { push });
    await client.alerts.putChannel('hook', { type: 'webhook', url, queues: ['none'] });
    await client.queues.rotatePushSecret('pushed');
    const { unchangedSecrets } = await client.queues.check('pushed', { configuration: { push } });
    expect(unchangedSecrets).toEqual(['/push/url', '/push/headers/A', '/push/headers/B']);
  });

  it('a rolling rotation stops no delivery, and tells when the old key may go', async () => {
    const first = await restart(plain, oldKey, nextKey);
    const secrets = await plant(first);
    const second = await start(nextKey, oldKey);
    await expectWorking(first, secrets);
    await first.client.queues.put('pushed', { push: pushOf(secrets.push[1]) });
    await first.close();
    expect((await second.survey()).at(-1)).toContain('keep every key');
    await second.convert();
    const [nextId, oldId] = new Keyring([nextKey, oldKey]).ids;
    expect(await second.survey()).toEqual([
      `Stored secrets: 11 with the key ${nextId}, 0 with the key ${oldId}.`,
      'Every secret is encrypted with the first key: no other key is needed.',
    ]);
    await expectWorking(await restart(second, nextKey), secrets);
  });
});

describe('A replica that lacks the key', () => {
  const withoutKey = async (...keys: string[]) => {
    const writer = await restart(plain, oldKey);
    const secrets = await plant(writer);
    const stored = await storedSecretsOf(writer);
    return { secrets, stored, replica: await restart(writer, ...keys) };
  };
  const reason = `needs the key with the id ${new Keyring([oldKey]).firstId}`;

  it('writes no alert, which would be outdated when the key is back', async () => {
    const writer = await restart(plain, oldKey);
    await writer.client.queues.put('pushed', { push: { url: receiver.url } });
    await writer.client.alerts.putChannel('hook', { type: 'webhook', url: receiver.url });
    const { call, tasks, query, sendAlerts } = await restart(writer, nextKey);
    await tasks.enqueue('pushed');
    await eventually('the problem', async () => (await call('GET', '/v1/problems')).body.items.length > 0);
    await query('UPDATE alert_channels SET checked_at = NULL');
    await sendAlerts();
    expect(await query('SELECT message_id, checked_at FROM alert_channels')).toEqual([
      { message_id: null, checked_at: null },
    ]);
  });

  it.each([
    ['none', []],
    ['another', [nextKey]],
  ])('and has %s says so, changes nothing, and serves the rest', async (_, keys) => {
    const { secrets, stored, replica } = await withoutKey(...keys);
    const { call, client, tasks, query } = replica;
    const { id } = await tasks.enqueue('pushed');
    await query(
      `UPDATE alert_channels SET message_id = 'alert_1', message = '${JSON.stringify(waitingMessage)}' WHERE name = 'hook'`,
    );
    await replica.sendAlerts();
    const problems = await eventually('the problems', async () => {
      const { body } = await call('GET', '/v1/problems');
      return body.items.length > 0 && body.failingChannels?.length === 3 ? body : null;
    });
    const message = expect.stringContaining(reason);
    expect(problems).toMatchObject({
      items: [{ kind: 'refused-push', message }],
      failingChannels: [{ message }, { message }, { message }],
    });
    for (const owner of ['/v1/queues/pushed/push', '/v1/alert-channels/hook'])
      for (const [method, path] of [
        ['GET', 'secret'],
        ['POST', 'secret/rotate'],
        ['POST', 'test'],
      ])
        expect((await call(method, `${owner}/${path}`)).body).toMatchObject({ status: 409, detail: message });

    const { push } = await client.queues.patch('pushed', { maxAttempts: 1, push: { concurrency: 2 } });
    await client.queues.put('pushed', { push });
    await client.alerts.putChannel('slack', { type: 'slack', minSeverity: 'info', queues: ['none'] });
    const worked = await tasks.makeQueue();
    await tasks.enqueue(worked);
    await tasks.complete([await tasks.takeOne(worked)]);
    expect([await storedSecretsOf(replica), receiver.deliveries]).toEqual([stored, []]);
    expect(await query('SELECT 1 FROM alert_channels WHERE attempts > 0')).toEqual([]);

    await replica.close();
    const right = await start(oldKey);
    await expectPushed(right, id, secrets.push);
    await right.sendAlerts();
    expect(receiver.deliveries.at(-1)?.headers['webhook-id']).toBe('alert_1');
    expect((await right.client.alerts.listChannels()).items.map(({ error }) => error)).toEqual([
      null,
      null,
      null,
    ]);
  });

  it('hands back the task of a push that another replica has encrypted under it', async () => {
    const secrets = await plant(plain);
    await expectWorking(plain, secrets);
    const other = await start(oldKey);
    await other.client.queues.patch('pushed', { description: 'A new version' });
    await other.close();
    const { id } = await plain.tasks.enqueue('pushed');
    await eventually(
      'the refusal',
      async () => (await plain.query('SELECT refusal FROM push_targets'))[0].refusal,
    );
    expect(await plain.tasks.task(id)).toMatchObject({ state: 'ENQUEUED', attempt: 0 });
    await (await start('none', oldKey)).close();
    await expectPushed(plain, id, secrets.push);
  });

  it('takes the secrets anew, but only all of them', async () => {
    const { replica } = await withoutKey(nextKey);
    const { call, client, tasks } = replica;
    const { id } = await tasks.enqueue('pushed');
    const { body } = await call('PATCH', '/v1/queues/pushed', { push: { headers: { Other: 'a' } } });
    expect(body.errors).toEqual(
      ['/push/url', '/push/headers/X-Key', '/push/secret'].map((path) => ({
        path,
        message: expect.stringContaining(reason),
      })),
    );
    const secret = newSecret();
    await client.queues.patch('pushed', { push: pushOf(secret) });
    await expectPushed(replica, id, [secret]);

    await client.alerts.putChannel('mail', { ...mail, url: 'smtp://127.0.0.1:25' });
    for (const [name, type] of [
      ['slack', 'slack'],
      ['hook', 'webhook'],
    ] as const)
      await client.alerts.putChannel(name, { type, url: receiver.url, queues: ['none'] });
    await expect(client.alerts.testChannel('hook')).rejects.toThrow('rotate the secret');
    const rotated = await client.alerts.rotateChannelSecret('hook');
    await expectWorking(replica, { push: [secret], hook: [rotated.secret] });
    expect((await replica.survey()).at(-1)).toContain('no other key is needed');
    expect((await client.alerts.getChannel('hook')).url).toBe(hiddenValue);
  });
});
