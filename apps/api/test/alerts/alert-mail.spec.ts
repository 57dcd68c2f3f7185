// @nightly It waits for real timeouts.
import { execFile } from 'node:child_process';
import { readFile } from 'node:fs/promises';
import path from 'node:path';
import { promisify } from 'node:util';
import { afterEach, beforeAll, expect, it } from '@jest/globals';
import type { AlertDelivery } from '@spool/contracts';
import type { Call } from '@spool/test-bed/caller.js';
import { setUpFolder, until } from '@spool/test-bed/support/eventually.js';
import { stopJobs } from '@spool/test-bed/support/jobs.js';
import { mailCredentials, mailUser, startMailServer } from '@spool/test-bed/support/mail-server.js';
import { makeDead } from '@spool/test-bed/support/operation-calls.js';
import { loopbackAllowed } from '@spool/test-bed/support/push-receiver.js';
import { setUpProcesses } from '@spool/test-bed/support/replicas.js';
import { setUpSpool } from '@spool/test-bed/support/spool.js';
import { TaskCalls } from '@spool/test-bed/support/task-calls.js';
import { SendAlerts } from '../../src/features/alerts/send-alerts.job.js';

const spool = setUpSpool({ environment: loopbackAllowed });
const startProcess = setUpProcesses(spool);
const folder = setUpFolder();
const servers: Awaited<ReturnType<typeof startMailServer>>[] = [];
const inFolder = (name: string): string => path.join(folder(), name);

beforeAll(async () => {
  // This replica does not trust the certificate.
  await stopJobs(spool.application, SendAlerts);
  const request = 'req -x509 -days 2 -nodes -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -subj /CN=mail';
  const files = ['-keyout', inFolder('key'), '-out', inFolder('cert')];
  await promisify(execFile)('openssl', [
    ...request.split(' '),
    '-addext',
    'subjectAltName=DNS:localhost',
    ...files,
  ]);
});

afterEach(() => Promise.all(servers.splice(0).map((server) => server.close())));

const startServer = async (options: object = {}) => {
  const [key, cert] = [await readFile(inFolder('key')), await readFile(inFolder('cert'))];
  const server = await startMailServer({ key, cert, ...options });
  servers.push(server);
  return server;
};

const tryAddress = async (url: string, call: Call = spool.call): Promise<string | null> => {
  const channel = { type: 'email', url, from: 'spool@shop.example', to: ['ops@shop.example'] };
  expect((await call('PUT', '/v1/alert-channels/mail', channel)).status).toBeLessThan(300);
  return (await call<AlertDelivery>('POST', '/v1/alert-channels/mail/test')).body.error;
};

it('A replica that trusts the authority mails over TLS and STARTTLS, with a password', async () => {
  const { call } = await startProcess({
    environment: { ...loopbackAllowed, NODE_EXTRA_CA_CERTS: inFolder('cert') },
  });
  const direct = await startServer({ secure: true, authOptional: false, authMethods: ['LOGIN'] });
  const upgrading = await startServer({ authOptional: false });
  expect(await tryAddress(`smtps://${mailCredentials}@localhost:${direct.port}`, call)).toBeNull();
  expect(await tryAddress(`smtp://ann:wrong@localhost:${upgrading.port}`, call)).toBe(
    'The mail server refused the login with 535. Check the user and the password, and that they may use SMTP.',
  );
  expect(await tryAddress(`smtp://${mailCredentials}@127.0.0.1:${upgrading.port}`, call)).toContain(
    'altnames',
  );
  expect(await tryAddress(`smtp://${mailCredentials}@localhost:${upgrading.port}`, call)).toBeNull();

  const tasks = new TaskCalls(call);
  await makeDead(tasks, await tasks.makeQueue(), [{}]);
  await until('the alert of the scheduled job', () => upgrading.mails.length === 2);
  const secured = { isSecure: true, user: mailUser.name };
  expect([...direct.mails, ...upgrading.mails]).toMatchObject([
    secured,
    secured,
    { ...secured, body: expect.stringContaining('has 1 dead task') },
  ]);
});

it('A password goes to no server whose certificate is not trusted', async () => {
  const { port, logins } = await startServer();
  expect(await tryAddress(`smtp://${mailCredentials}@localhost:${port}`)).toContain('NODE_EXTRA_CA_CERTS');
  expect(logins).toEqual([]);
});

it('A password goes without TLS only where the address says so', async () => {
  const { port, logins, mails } = await startServer({
    disabledCommands: ['STARTTLS'],
    allowInsecureAuth: true,
  });
  expect(await tryAddress(`smtp://${mailCredentials}@127.0.0.1:${port}`)).toContain('?tls=off');
  expect(logins).toEqual([]);
  expect(await tryAddress(`smtp://${mailCredentials}@127.0.0.1:${port}?tls=off`)).toBeNull();
  expect(mails).toMatchObject([{ isSecure: false, user: mailUser.name }]);
});

it('An address with the wrong scheme is told the other one', async () => {
  const [upgrading, direct] = [await startServer(), await startServer({ secure: true })];
  expect(await tryAddress(`smtps://localhost:${upgrading.port}`)).toContain('Use smtp://');
  expect(await tryAddress(`smtp://localhost:${direct.port}`)).toContain('use smtps://');
});

it('A refused login keeps the codes of the server, and not its words', async () => {
  const onAuth = (_login, _session, done) =>
    done(new Error('5.7.139 Basic authentication is disabled for hush'));
  const { port } = await startServer({ allowInsecureAuth: true, onAuth });
  const error = await tryAddress(`smtp://${mailCredentials}@127.0.0.1:${port}?tls=off`);
  expect([error?.includes('535 5.7.139.'), error?.includes('hush')]).toEqual([true, false]);
});
