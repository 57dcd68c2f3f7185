// @slow It concerns only upgrades.
import { afterEach, expect, it } from '@jest/globals';
import { SpoolClient } from '@spool/client';
import { createConnection } from 'mysql2/promise';
import { Webhook } from 'standardwebhooks';
import { setUpFolder } from '@spool/test-bed/support/eventually.js';
import { startMailServer } from '@spool/test-bed/support/mail-server.js';
import { loopbackAllowed, startReceiver } from '@spool/test-bed/support/push-receiver.js';
import { createTestDatabase } from '@spool/test-bed/support/spool.js';
import { readConfig } from '../../src/config/config.js';
import { createApplication } from '../../src/create-application.js';
import { ConvertSecrets } from '../../src/features/encryption/convert-secrets.job.js';
import { readReleases } from './releases.js';

const { dump, stored } = readReleases().find(({ name }) => name === 'ec917450');
const folder = setUpFolder();
const closers: (() => unknown)[] = [];

afterEach(async () => {
  for (const close of closers.splice(0).reverse()) await close();
});

/** The recorded database, whose push and channels lead to this machine. */
const restore = async (httpPort: number, mailPort: number) => {
  const database = await createTestDatabase();
  const connection = await createConnection({ uri: database.url, multipleStatements: true });
  closers.push(
    () => database.drop(),
    () => connection.end(),
  );
  const query = async (statement: string) => (await connection.query(statement))[0];
  await query(dump);
  const local = `REPLACE(REPLACE(url, 'shop.invalid', '127.0.0.1:${httpPort}'), 'slack.invalid', '127.0.0.1:${httpPort}')`;
  await query(`
    UPDATE push_targets SET url = ${local}, previous_until = UTC_TIMESTAMP() + INTERVAL 1 DAY;
    UPDATE alert_channels SET url = REPLACE(${local}, 'mail.invalid', '127.0.0.1:${mailPort}?tls=off')`);
  return { url: database.url, query };
};

it.each([
  ['without', ''],
  ['with', 'a'.repeat(64)],
])('the push and the channels of ec917450 work %s a key', async (_, key) => {
  const receiver = await startReceiver();
  const mailServer = await startMailServer({
    allowInsecureAuth: true,
    onAuth: ({ username, password }, _session, done) => done(null, { user: `${username}:${password}` }),
  });
  closers.push(receiver.close, mailServer.close);
  const { url, query } = await restore(receiver.port, mailServer.port);
  const [push] = await query('SELECT secret, previous_secret FROM push_targets');
  const [channel] = await query(`SELECT secret FROM alert_channels WHERE name = 'webhook'`);
  const config = readConfig({
    ...loopbackAllowed,
    DATABASE_URL: url,
    SPOOL_DATA_DIR: folder(),
    SPOOL_LOG_LEVEL: 'error',
    SPOOL_ENCRYPTION_KEY: key,
  });
  const application = await createApplication({ ...config, port: 0 });
  closers.push(() => application.close());
  const client = new SpoolClient({ url: await application.listen(), apiKey: stored.apiKey });
  await application.app.get(ConvertSecrets).run();

  const { id } = await client.tasks.enqueue('pushed', { payload: 1 });
  expect(await client.tasks.waitFor(id)).toMatchObject({ state: 'COMPLETED', attempt: 1 });
  for (const name of ['webhook', 'slack', 'email'])
    expect(await client.alerts.testChannel(name)).toEqual({ delivered: true, error: null });
  const sentTo = (path: string) => receiver.deliveries.findLast((delivery) => delivery.path === path);
  const [pushed, alerted] = ['/tasks', '/alerts'].map((path) => sentTo(`${path}?token=recorded-query`));
  expect(pushed.headers.authorization).toBe('Bearer recorded-token');
  for (const secret of Object.values(push))
    expect(new Webhook(secret).verify(pushed.body, pushed.headers)).toMatchObject({ id });
  expect(new Webhook(channel.secret).verify(alerted.body, alerted.headers)).toMatchObject({
    type: 'spool.test',
  });
  expect(sentTo('/services/recorded-path')).toBeDefined();
  expect(mailServer.mails).toMatchObject([{ user: 'ops:recorded-password' }]);

  const values: unknown[] = [];
  for (const table of await query('SHOW TABLES'))
    for (const row of await query(`SELECT * FROM ${String(Object.values(table)[0])}`))
      values.push(...Object.values(row));
  expect(/whsec_|recorded-(query|token|path|password)/.test(values.map(String).join())).toBe(key === '');
});
