// @nightly It starts database servers of its own.
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, afterEach, beforeAll, describe, expect, it } from '@jest/globals';
import { OperationCalls } from '@spool/test-bed/support/operation-calls.js';
import { limits, type Problem } from '@spool/contracts';
import { type Call, callerOf } from '@spool/test-bed/caller.js';
import { DatabaseServer } from '@spool/test-bed/database-server.js';
import { type Connection, createConnection } from 'mysql2/promise';
import { expectConsistent } from '@spool/test-bed/support/consistency.js';
import { runProgram } from '@spool/test-bed/support/replicas.js';
import { freshName } from '@spool/test-bed/support/spool.js';
import { TaskCalls } from '@spool/test-bed/support/task-calls.js';
import { generateApiKey, writeApiKey } from '../../../src/shared/credentials.js';
import { readConfig } from '../../../src/config/config.js';
import { createApplication, type SpoolApplication } from '../../../src/create-application.js';
import { Database } from '../../../src/database/database.js';

/** MariaDB applies its `init_connect` to this account, and neither server lets it write while it is read-only. */
const account = { user: 'plain', password: 'plain-password' };
const apiKey = writeApiKey(generateApiKey());

let server: DatabaseServer;
let root: Connection;
let directory: string;

/** A replica in this process over a database of the server of this file. */
interface StartedReplica {
  readonly application: SpoolApplication;
  readonly call: Call;
  readonly tasks: TaskCalls;
}

/** For the tests of a server that changes while it runs. */
let shared: StartedReplica;
/** The replicas that end with the test. */
let started: StartedReplica[] = [];

beforeAll(async () => {
  server = await DatabaseServer.start(undefined, tmpdir(), ['--log-bin=binlog', '--server-id=1']);
  directory = await mkdtemp(path.join(tmpdir(), 'spool-settings-'));
  root = await createConnection({ uri: server.url });
  await root.query(`CREATE USER '${account.user}'@'127.0.0.1' IDENTIFIED BY '${account.password}'`);
  await root.query(`GRANT ALL PRIVILEGES ON \`spool%\`.* TO '${account.user}'@'127.0.0.1'`);
  shared = await startOn(await makeDatabase());
});

afterAll(async () => {
  await shared.application.close();
  await root.end();
  await server.close();
  await rm(directory, { recursive: true, force: true });
});

afterEach(async () => {
  await Promise.all(started.map(({ application }) => application.close()));
  started = [];
  for (const restore of restorations.splice(0).toReversed()) await restore();
});

const restorations: (() => Promise<unknown>)[] = [];

/** Changes a setting of the server for new sessions, until the test has ended: then it is the server's default. */
const setGlobal = async (name: string, value: string | number): Promise<void> => {
  restorations.push(() => root.query(`SET GLOBAL ${name} = DEFAULT`));
  await root.query(`SET GLOBAL ${name} = ?`, [value]);
};

const urlOf = (name: string): string => {
  const url = new URL(server.rootUrl);
  url.username = account.user;
  url.password = account.password;
  url.pathname = `/${name}`;
  return url.href;
};

const makeDatabase = async (characterSet = 'utf8mb4'): Promise<string> => {
  const name = `spool_${freshName(characterSet).replaceAll('-', '_')}`;
  await root.query(`CREATE DATABASE ${name} CHARACTER SET ${characterSet}`);
  return urlOf(name);
};

const startOn = async (databaseUrl: string): Promise<StartedReplica> => {
  const application = await createApplication({
    ...readConfig({
      DATABASE_URL: databaseUrl,
      SPOOL_DATA_DIR: path.join(directory, freshName('data')),
      SPOOL_API_KEY: apiKey,
      SPOOL_LOG_LEVEL: 'silent',
      SPOOL_DATABASE_WAIT_MS: '0',
    }),
    port: 0,
  });
  const call = callerOf(await application.listen(), apiKey);
  return { application, call, tasks: new TaskCalls(call) };
};

/** Starts a replica that ends with the test. */
const start = async (databaseUrl: string): Promise<StartedReplica> => {
  const replica = await startOn(databaseUrl);
  started.push(replica);
  return replica;
};

const words = 'é ñ ß 日本 😀 \\ \' "';

/** Sends text through every column that holds text, and reads it back; more rows than small limits let through. */
const useEverything = async ({ application, call, tasks }: StartedReplica): Promise<void> => {
  const queue = await tasks.makeQueue({ maxAttempts: 1, description: words });
  const accepted = await tasks.enqueueBatch(
    queue,
    Array.from({ length: 12 }, (_, index) => ({
      threadId: `${words} ${index % 4}`,
      type: words,
      payload: { [words]: words },
    })),
  );
  const [done, dead] = await tasks.dequeue(queue, { max: 2, workerId: words });
  if (done === undefined || dead === undefined) throw new Error('Two tasks were expected.');
  expect(done.payload).toEqual({ [words]: words });
  expect(await tasks.keepalive([done], { progress: words })).toMatchObject([{ status: 'ok' }]);
  expect(await tasks.task(done.id)).toMatchObject({
    type: words,
    lease: { workerId: words, progress: words },
  });
  await tasks.complete([done], { result: words });
  await tasks.fail([dead], { error: { message: words, type: words, stack: words } });
  expect(await tasks.task(done.id)).toMatchObject({ state: 'COMPLETED', result: words });
  expect(await tasks.task(dead.id)).toMatchObject({
    state: 'DEAD',
    history: [{ error: { message: words, type: words, stack: words } }],
  });
  const listed = await tasks.tasks({ queue, state: 'ENQUEUED' });
  expect(listed).toHaveLength(accepted.length - 2);
  expect((await call('GET', '/health/ready')).body).toMatchObject({ status: 'ok' });
  await expectConsistent({ database: application.app.get(Database) });
};

const ofMariadb = {
  tx_isolation: 'SERIALIZABLE',
  tx_read_only: 1,
  max_statement_time: 0.01,
  innodb_force_primary_key: 1,
};
const ofMysql = {
  transaction_isolation: 'SERIALIZABLE',
  transaction_read_only: 1,
  max_execution_time: 1,
  session_track_gtids: 'ALL_GTIDS',
  sql_require_primary_key: 1,
};

/** Each would change what statements do, if a session did not set its own value. */
const hostileSettings = (): Readonly<Record<string, string | number>> => ({
  init_connect: 'SET autocommit = 0, NAMES latin1',
  autocommit: 0,
  completion_type: 'CHAIN',
  character_set_server: 'latin1',
  collation_connection: 'latin1_swedish_ci',
  div_precision_increment: 0,
  foreign_key_checks: 0,
  group_concat_max_len: 4,
  innodb_lock_wait_timeout: 1,
  lock_wait_timeout: 1,
  max_allowed_packet: 16 * 1024 * 1024,
  max_join_size: 1,
  max_sort_length: 64,
  session_track_state_change: 1,
  session_track_transaction_info: 'CHARACTERISTICS',
  sql_auto_is_null: 1,
  sql_mode: 'ANSI,NO_BACKSLASH_ESCAPES,PIPES_AS_CONCAT,NO_ZERO_DATE',
  sql_safe_updates: 1,
  sql_select_limit: 2,
  time_zone: '-07:00',
  unique_checks: 0,
  ...(server.kind === 'mariadb' ? ofMariadb : ofMysql),
});

describe('A server whose settings change what statements do', () => {
  it('does not change what the service does, can be checked, and takes the largest batch in packets of 16 MiB', async () => {
    const databaseUrl = await makeDatabase();
    for (const [name, value] of Object.entries(hostileSettings())) await setGlobal(name, value);
    const replica = await start(databaseUrl);
    await useEverything(replica);
    expect(await runProgram('check', [], databaseUrl)).toMatchObject({
      code: 0,
      lines: expect.arrayContaining([expect.stringContaining('No inconsistencies.')]),
    });

    const { tasks } = replica;
    const pair = await tasks.makePair();
    for (const retryAfterMs of [120_000, 60_000])
      await tasks.fail([await tasks.takeOne(pair.queue)], { retryAfterMs });
    await new OperationCalls(tasks.call).run({ action: 'retry-now', filter: { queue: pair.queue } });
    const timeOf = async (id: string) => Date.parse((await tasks.task(id)).scheduledAt);
    expect((await timeOf(pair.second)) - (await timeOf(pair.first))).toBe(1);

    const queue = await tasks.makeQueue();
    // Each quote is escaped in JSON, and each byte of that in the statement.
    const payload = '"'.repeat(limits.payloadBytes / 2 - 8);
    const count = Math.floor(limits.requestBodyBytes / (limits.payloadBytes + 64)) - 1;
    const accepted = await tasks.enqueueBatch(
      queue,
      Array.from({ length: count }, () => ({ payload })),
    );
    expect(accepted).toHaveLength(count);
    const [first] = await tasks.dequeue(queue, { max: 1 });
    expect(first?.payload).toBe(payload);
  });
});

describe('A database whose default character set is', () => {
  it.each(['latin1', 'ascii', 'utf8mb3', 'ucs2', 'utf16'])('%s keeps text exactly', async (characterSet) => {
    await useEverything(await start(await makeDatabase(characterSet)));
  });
});

const unsuitable: readonly (readonly [name: string, value: string | number, text: RegExp])[] = [
  [
    'max_allowed_packet',
    1024 * 1024,
    /max_allowed_packet of the database is 1048576: set max_allowed_packet to at least/,
  ],
  ['binlog_format', 'STATEMENT', /binlog_format of the database is STATEMENT: set binlog_format to ROW/],
  ...(process.env['SPOOL_TEST_SERVER'] === 'mariadb'
    ? [
        [
          'enforce_storage_engine',
          'MyISAM',
          /enforce_storage_engine of the database is MyISAM: unset/,
        ] as const,
      ]
    : []),
];

const revoke = `REVOKE INSERT ON \`spool%\`.* FROM '${account.user}'@'127.0.0.1'`;
const grant = `GRANT INSERT ON \`spool%\`.* TO '${account.user}'@'127.0.0.1'`;

/** Why a start fails. */
const failureOf = (starting: Promise<unknown>): Promise<string> =>
  starting.then(
    () => 'it started',
    (error: unknown) => String(error),
  );

describe('A setting that a session cannot change', () => {
  it.each(unsuitable)('%s = %s ends the start with its name, in one line', async (name, value, text) => {
    await setGlobal(name, value);
    const failure = await failureOf(start(await makeDatabase()));
    expect(failure).toMatch(/^ConfigError: The database of DATABASE_URL cannot be used: .+$/);
    expect(failure).toMatch(text);
  });

  it.each(unsuitable)(
    '%s = %s makes a running replica not ready, with its name, until it is fixed',
    async (name, value) => {
      const { call } = shared;
      await setGlobal(name, value);
      const { status, body } = await call<{ checks: { database: string } }>('GET', '/health/ready');
      expect([status, body.checks.database]).toEqual([503, expect.stringContaining(name)]);
      await restorations.pop()?.();
      expect((await call('GET', '/health/ready')).status).toBe(200);
    },
  );
});

interface Refusal {
  readonly fault: string;
  readonly cause: (name: string) => string;
  readonly remedy: (name: string) => string;
  readonly problem: { readonly status: number; readonly detail: RegExp; readonly retryAfter: string | null };
  readonly readiness: RegExp;
}

const refusals: readonly Refusal[] = [
  {
    fault: 'that is read-only',
    cause: () => 'SET GLOBAL read_only = 1',
    remedy: () => 'SET GLOBAL read_only = 0',
    problem: { status: 503, detail: /is read-only: try again/, retryAfter: '1' },
    readiness: /^is read-only$/,
  },
  {
    fault: 'that lacks a table',
    cause: (name) =>
      `RENAME TABLE ${name}.tasks TO ${name}.tasks_elsewhere, ${name}.transaction_marks TO ${name}.marks_elsewhere`,
    remedy: (name) =>
      `RENAME TABLE ${name}.tasks_elsewhere TO ${name}.tasks, ${name}.marks_elsewhere TO ${name}.transaction_marks`,
    problem: { status: 500, detail: /error 1146\): its schema .+ a retry will fail/, retryAfter: null },
    readiness: /error 1146/,
  },
  {
    fault: 'that lacks a column',
    cause: (name) => `ALTER TABLE ${name}.tasks RENAME COLUMN payload_bytes TO something_else`,
    remedy: (name) => `ALTER TABLE ${name}.tasks RENAME COLUMN something_else TO payload_bytes`,
    problem: { status: 500, detail: /error 1054\): its schema/, retryAfter: null },
    readiness: /^ok$/,
  },
];

describe('A database', () => {
  it('whose user lacks a right is refused at the start, with the right', async () => {
    const databaseUrl = await makeDatabase();
    await root.query(revoke);
    restorations.push(() => root.query(grant));
    expect(await failureOf(start(databaseUrl))).toMatch(
      /^ConfigError: The database of DATABASE_URL cannot be used: INSERT command denied .+: grant the user of DATABASE_URL all privileges on its database\.$/,
    );
  });

  it.each(refusals)(
    '$fault is reported once, and readiness says so until it is fixed',
    async ({ cause, remedy, problem, readiness }) => {
      const { call, tasks, application } = shared;
      const name = new URL(application.parts.config.databaseUrl).pathname.slice(1);
      const queue = await tasks.makeQueue();
      await root.query(cause(name));
      restorations.push(() => root.query(remedy(name)));

      const response = await call<Problem>('POST', `/v1/queues/${queue}/tasks`, { payload: 1 });
      expect(response.body.detail).toMatch(problem.detail);
      expect([response.status, response.headers.get('retry-after')]).toEqual([
        problem.status,
        problem.retryAfter,
      ]);
      const ready = await call<{ checks: { database: string } }>('GET', '/health/ready');
      expect(ready.body.checks.database).toMatch(readiness);
      expect(ready.status).toBe(ready.body.checks.database === 'ok' ? 200 : 503);

      await restorations.pop()?.();
      expect((await call('GET', '/health/ready')).status).toBe(200);
      expect((await call('POST', `/v1/queues/${queue}/tasks`, { payload: 1 })).status).toBe(201);
    },
  );
});
