// @nightly It starts many programs.
import { once } from 'node:events';
import { readFile, rm } from 'node:fs/promises';
import { createServer } from 'node:http';
import path from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { rootCertificates } from 'node:tls';
import { parseEnv } from 'node:util';
import { describe, expect, it } from '@jest/globals';
import { createConnection } from 'mysql2/promise';
import { readConfig } from '@spool/api/config/config.js';
import { parseDatabaseUrl } from '@spool/api/config/database-url.js';
import { type Job, JOBS } from '@spool/api/scheduler/job-scheduler.js';
import { commandLineOf } from '@spool/cli/test/support/command-line.js';
import { until } from '@spool/test-bed/support/eventually.js';
import { makeDead, OperationCalls, workOff } from '@spool/test-bed/support/operation-calls.js';
import { blocksOf, blockWith } from '@spool/test-bed/support/manual.js';
import { createTestDatabase, forAllTests, freshName, setUpSpool } from '@spool/test-bed/support/spool.js';
import { TaskCalls } from '@spool/test-bed/support/task-calls.js';
import { runWithServer, tableOf, textOf } from './support/running-pages.ts';
import { setUpTerminal } from './support/terminal.ts';

const settingsOf = (page: string) =>
  Object.fromEntries(
    Object.entries(parseEnv(blocksOf(page, 'ini').join('\n'))).map(([name, value]) => [name, String(value)]),
  );

const spool = setUpSpool({ environment: { ...settingsOf('security.md'), SPOOL_PUSH_ALLOW: '127.0.0.1' } });
const terminal = setUpTerminal(spool);
const calls = new TaskCalls(spool.call);
const inFolder = (name: string): string => path.join(terminal.folder(), name);

/** Runs a line that starts with `spool` in this process, which is quicker than a shell. Returns what it prints. */
const runLine = async (
  line: string,
  placeholders: Readonly<Record<string, string>> = {},
): Promise<string> => {
  const [, ...words] = (line.match(/'[^']*'|\S+/g) ?? []).map(
    (word) => placeholders[word] ?? word.replaceAll("'", ''),
  );
  const first = await commandLineOf(spool).run(words);
  // A reader's terminal would ask for the confirmation.
  const isUnconfirmed = first.code === 2 && first.stderr.includes('--yes');
  const { code, stdout, stderr } = isUnconfirmed
    ? await commandLineOf(spool).run([...words, '--yes'])
    : first;
  if (code !== 0) throw new Error(`${line} ended with ${code}:\n${stdout}${stderr}`);
  return stdout.trim();
};

describe('The page on deployment', () => {
  const page = 'deploy.md';
  const database = forAllTests(createTestDatabase, (created) => created.drop());

  it('starts a server with its settings, whose health check responds as shown', async () => {
    expect(readConfig(settingsOf(page))).toMatchObject({ host: '0.0.0.0', drainDelayMs: 4_000 });
    await terminal.save('spool.env', blockWith(page, 'ini', 'DATABASE_URL'));
    const output = await runWithServer(
      terminal,
      blockWith(page, 'sh', 'spool server'),
      blockWith(page, 'sh', 'curl'),
      {
        DATABASE_URL: database().url,
        SPOOL_DRAIN_DELAY_MS: '0',
      },
    ).finally(() => rm(inFolder('spool.env')));
    expect(JSON.parse(output)).toEqual(JSON.parse(blockWith(page, 'json', 'checks')));
  });

  it('lists every background job', () => {
    const jobs = spool.application.app.get<readonly Job[]>(JOBS).map(({ name }) => name);
    const listed = tableOf('../reference/metrics-and-traces.md', 'Background jobs').map(
      ([name = '']) => name,
    );
    expect(listed.toSorted()).toEqual(jobs.toSorted());
  });
});

describe('The pages on connections', () => {
  it('have settings that verify the database and follow a password file', async () => {
    const [authority = ''] = rootCertificates;
    await terminal.save('ca.pem', authority);
    await terminal.save('password', 'old');
    const config = readConfig({
      ...settingsOf('connecting.md'),
      SPOOL_DATABASE_PASSWORD_FILE: inFolder('password'),
      SPOOL_DATABASE_TLS_CA: inFolder('ca.pem'),
    });
    expect(config).toMatchObject({ databaseTls: 'verify-identity', databaseTlsCa: authority });
    await terminal.save('password', 'new');
    expect(config.databaseCredentialFiles?.read()).toEqual({ user: 'spool', password: 'new' });
  });

  it('have URLs that Spool reads', () => {
    const urls = ['connecting.md', 'oceanbase.md'].flatMap(
      (page) => textOf(page).match(/(jdbc:)?mysql:\/\/[^\s`]+/g) ?? [],
    );
    expect(urls.map((url) => parseDatabaseUrl(url))).toMatchObject([
      { host: 'database.example', user: 'spool', password: 'choose-a-password', database: 'spool' },
      { host: 'host', port: 3_306, user: 'spool', password: 'secret' },
      { host: '::1' },
      { user: 'spool', password: '' },
      { user: 'spool', password: '' },
      { port: 2_881, user: 'root' },
    ]);
  });
});

describe('The page on access', () => {
  const page = 'access.md';
  const run = (text: string, ID = '') => runLine(blockWith(page, 'sh', text), { ID });
  const statusOf = async (key: string, queue: string) =>
    (await spool.callWith(key)('POST', `/v1/queues/${queue}/tasks`, { payload: 1 })).status;

  it('creates, rotates and revokes a key for some queues', async () => {
    for (const queue of ['shop-mail', 'billing']) await calls.putQueue(queue);
    const key = await run('keys create');
    expect([await statusOf(key, 'shop-mail'), await statusOf(key, 'billing')]).toEqual([201, 404]);

    const id = key.split('_')[1];
    const rotated = await run('keys rotate', id);
    expect(rotated).not.toBe(key);
    expect([await statusOf(key, 'shop-mail'), await statusOf(rotated, 'shop-mail')]).toEqual([201, 201]);

    await run('keys revoke', id);
    expect([await statusOf(key, 'shop-mail'), await statusOf(rotated, 'shop-mail')]).toEqual([401, 401]);
  });

  it('creates an operator, which the audit log shows', async () => {
    const password = await run('operators create');
    const { body } = await spool.callAnonymously('POST', '/v1/session', { username: 'anna', password });
    expect(body).toMatchObject({ role: 'operator' });
    expect(await run('spool audit')).toContain('operator.create');
  });

  it('has valid settings for an identity provider', () => {
    const config = readConfig({ DATABASE_URL: spool.databaseUrl, ...settingsOf(page) });
    expect(config.oidcRoles.get('on-call')?.role).toBe('operator');
  });
});

describe('The page on security', () => {
  it('redacts a payload as shown, but not for a worker', async () => {
    const [payload, redacted] = blocksOf('security.md', 'json').map((block) => JSON.parse(block));
    const { id, queue } = await calls.enqueue(await calls.makeQueue(), { payload });
    expect((await calls.task(id)).payload).toEqual(redacted);
    expect((await calls.takeOne(queue)).payload).toEqual(payload);
  });
});

describe('The page on encryption', () => {
  const page = 'encryption.md';
  const database = forAllTests(createTestDatabase, (created) => created.drop());
  const withoutKeyIds = (text: string): string => text.replaceAll(/key [0-9a-f]{8}/g, 'key');

  it('encrypts the secrets of a push, as the check then says', async () => {
    const environment = { DATABASE_URL: database().url, SPOOL_PUSH_ALLOW: '127.0.0.1' };
    const push = { url: `${spool.url}/tasks`, headers: { 'x-token': 'secret' } };
    const createQueue = `curl --fail -X PUT http://127.0.0.1:3000/v1/queues/pushed -d '${JSON.stringify({ push })}' \
      -H "Authorization: Bearer $SPOOL_API_KEY" -H 'Content-Type: application/json'`;
    await runWithServer(terminal, blockWith(page, 'sh', 'openssl'), createQueue, environment);

    const keys = `${await readFile(inFolder('spool.key'), 'utf8')}${'a'.repeat(64)}`;
    const output = await terminal.run(blockWith(page, 'sh', 'spool check'), {
      environment: { ...environment, SPOOL_ENCRYPTION_KEY: keys },
    });
    expect(withoutKeyIds(output)).toContain(withoutKeyIds(blockWith(page, 'text', 'Stored secrets')));
  });
});

describe('The runbooks', () => {
  const page = 'runbooks.md';
  const linesWith = (text: string): string[] => blockWith(page, 'sh', text).trim().split('\n');

  it('pause a queue, and restart its dead tasks', async () => {
    await calls.putQueue('orders');
    const tasks = Array.from({ length: 7 }, () => ({}));
    await makeDead(calls, 'orders', tasks, { error: { type: 'TimeoutError', message: 'down' } });
    const { id } = await calls.enqueue('orders');

    await runLine(blockWith(page, 'sh', 'queues pause'));
    const [problems = '', explain = ''] = linesWith('spool problems');
    expect(await runLine(problems)).toContain('orders');
    expect(await runLine(explain, { ID: id })).toMatch(/paused/i);

    const [resume = '', preview = '', restart = ''] = linesWith('dead restart');
    await runLine(resume);
    await runLine(preview);
    expect(await calls.deadTasks({ queue: 'orders' })).toHaveLength(7);
    const completed: string[] = [];
    await Promise.all([
      runLine(restart),
      until('all tasks have run', async () => completed.push(...(await workOff(calls, 'orders'))) === 8),
    ]);
    expect(await calls.deadTasks({ queue: 'orders' })).toEqual([]);
  });

  it('have statements that the database runs', async () => {
    const connection = await createConnection({ uri: spool.databaseUrl, multipleStatements: true });
    const resultOf = async (text: string) =>
      JSON.stringify((await connection.query(blockWith(page, 'sql', text)))[0]);
    try {
      expect(await resultOf('SHOW PROCESSLIST')).toContain('INNODB MONITOR OUTPUT');
      expect(await resultOf('data_length')).toContain('"mb"');
      expect(await resultOf('OPTIMIZE')).toContain('"OK"');
      await connection.query('START TRANSACTION WITH CONSISTENT SNAPSHOT');
      await until('the open transaction is listed', async () => {
        // The server refreshes its list of transactions only after 100 ms without a read.
        await pause(150);
        return (await resultOf('p.host')).includes('trx_started');
      });
    } finally {
      await connection.end();
    }
  });

  describe('have commands in their text that succeed', () => {
    const operations = new OperationCalls(spool.call);
    const receiver = forAllTests(
      async () => {
        const server = createServer((_request, response) => response.writeHead(204).end());
        await once(server.listen(0, '127.0.0.1'), 'listening');
        return server;
      },
      (server) => server[Symbol.asyncDispose](),
    );
    const receiverUrl = (): string =>
      `http://127.0.0.1:${Reflect.get(Object(receiver().address()), 'port')}/`;

    const makeWaiting = async () =>
      await calls.enqueue(await calls.makeQueue(), { threadId: freshName('thread') });
    const makeDeadTask = async () => {
      const queue = await calls.makeQueue();
      const [ID = ''] = await makeDead(calls, queue, [{}, {}]);
      return { ID, NAME: queue };
    };
    const create = async (method: 'PUT' | 'POST', address: string, request: object) =>
      (await spool.call<{ id: string; join: { id: string } }>(method, address, request)).body;
    const makeJoin = async () => {
      const NAME = await calls.makeQueue();
      const batch = { tasks: [{ payload: 1 }], join: { task: { payload: 2 }, waitForDead: true } };
      return { ID: (await create('POST', `/v1/queues/${NAME}/tasks/batch`, batch)).join.id, NAME };
    };

    /** What each command acts on, as the values of its placeholders. The first match applies. */
    const subjects: readonly (readonly [RegExp, () => Promise<Record<string, string>>])[] = [
      [/ --expired /, async () => ({ NAME: await calls.makeQueue() })],
      [/ thread show/, async () => ({ ID: (await makeWaiting()).threadId ?? '' })],
      [/ take-back/, async () => ({ ID: (await calls.takeOne((await makeWaiting()).queue)).id })],
      [/ dead (restart|delete)/, makeDeadTask],
      [
        / joins close/,
        async () => {
          const { ID, NAME } = await makeJoin();
          await operations.run({ action: 'cancel', filter: { queue: NAME } });
          return { ID };
        },
      ],
      [/join/, makeJoin],
      [/ tasks /, async () => ({ ID: (await makeWaiting()).id })],
      [
        / --group GROUP/,
        async () => {
          const filter = { queue: (await makeDeadTask()).NAME };
          const { id } = await operations.create({ action: 'restart', filter, canaryPerGroup: 1 });
          return { ID: id, GROUP: (await operations.get(id)).groups?.[0]?.group ?? '' };
        },
      ],
      [
        / operations /,
        async () => {
          const filter = { queue: (await makeDeadTask()).NAME };
          const { id } = await operations.create({ action: 'restart', filter, canary: 1 });
          await create('POST', `/v1/operations/${id}/pause`, {});
          return { ID: id };
        },
      ],
      [
        / push /,
        async () => ({ NAME: await calls.makeQueue({ push: { url: receiverUrl() } }), URL: receiverUrl() }),
      ],
      [/ breaker close/, async () => ({ NAME: await calls.makeQueue({ breaker: {} }) })],
      [
        / schedules /,
        async () => {
          const [NAME, queue] = [freshName('schedule'), await calls.makeQueue()];
          await create('PUT', `/v1/schedules/${NAME}`, {
            queue,
            task: { payload: 1 },
            specs: [{ cron: '0 3 * * *' }],
          });
          return { NAME };
        },
      ],
      [
        / operators /,
        async () => {
          await terminal.save('password', 'a long new phrase');
          await runLine('spool operators create ben');
          return { NAME: 'ben', FILE: inFolder('password') };
        },
      ],
      [
        / keys /,
        async () => ({ ID: (await runLine('spool keys create leaked --scope read')).split('_')[1] ?? '' }),
      ],
      [/ NAME/, async () => ({ NAME: await calls.makeQueue() })],
    ];

    // The commands that open the database themselves run in maintenance.spec.ts.
    const lines = [...new Set(textOf(page).match(/(?<=`)spool (?!check|migrate|reset-admin)[^`]+(?=`)/g))];

    it.each(lines)('%s', async (line) => {
      const placeholders = await subjects.find(([pattern]) => pattern.test(line))?.[1]();
      const withId = / dead (restart|delete)$/.test(line) ? `${line} ID` : line;
      await expect(runLine(withId, placeholders)).resolves.toEqual(expect.any(String));
    });
  });
});
