// @nightly it starts a database server of its own, and fills it
import { randomBytes } from 'node:crypto';
import { tmpdir } from 'node:os';
import { afterEach, beforeEach, describe, expect, it } from '@jest/globals';
import { DatabaseServer } from '@spool/test-bed/database-server.js';
import { expectConsistent } from '@spool/test-bed/support/consistency.js';
import { eventually } from '@spool/test-bed/support/eventually.js';
import { forAllTests, startSpool, type TestSpool } from '@spool/test-bed/support/spool.js';
import { TaskCalls } from '@spool/test-bed/support/task-calls.js';
import { setUpTimers } from '@spool/test-bed/support/timers.js';
import { openConnection } from '../../../src/database/data-source.js';
import { waitTimeoutSeconds } from '../../../src/database/server/settings.js';
import { withWholeTables } from '../../../src/database/server/whole-tables.js';
import { query } from '../../support/backups.js';

const timers = setUpTimers();
const account = "'plain'@'127.0.0.1'";

/** A data file with a maximum size gives the error of a full disk, and needs no mount. */
const server = forAllTests(
  async () => {
    const started = await DatabaseServer.start(undefined, tmpdir(), [
      '--skip-log-bin',
      '--innodb-data-file-path=ibdata1:12M:autoextend:max:32M',
      '--innodb-autoextend-increment=4',
    ]);
    await query(
      started.url,
      `CREATE USER ${account} IDENTIFIED BY 'first'; GRANT ALL ON spool.* TO ${account}`,
    );
    return started;
  },
  (started) => started.close(),
);
const asRoot = (statement: string) => query(server().url, statement);

let spool: TestSpool;
let queue: string;

beforeEach(async () => {
  await asRoot('DROP DATABASE spool; CREATE DATABASE spool');
  const url = Object.assign(new URL(server().url), { username: 'plain', password: 'first' });
  spool = await startSpool({ environment: { DATABASE_URL: url.href, SPOOL_LOG_LEVEL: 'fatal' } });
  queue = await new TaskCalls(spool.call).makeQueue();
});
afterEach(() => spool.close());

const enqueue = (payload: unknown = 1) => spool.call('POST', `/v1/queues/${queue}/tasks`, { payload });

const readiness = async (): Promise<unknown[]> => {
  const { status, body } = await spool.call('GET', '/health/ready');
  return [status, body.checks.database];
};

const problem = async (): Promise<unknown[]> => {
  const { status, body } = await spool.call('GET', '/v1/problems');
  return [status, body.writesRefused?.message];
};

const failInserts = (table: string, number: number, condition = 'TRUE') =>
  asRoot(`
    CREATE TRIGGER failing BEFORE INSERT ON ${table} FOR EACH ROW
    IF ${condition} THEN SIGNAL SQLSTATE 'HY000' SET MYSQL_ERRNO = ${number}; END IF`);

describe('A database that cannot store a write', () => {
  const full = expect.stringContaining('may be full');

  it('is reported although small writes commit, until no write has failed for a while', async () => {
    // MariaDB and MySQL 8.0 can abort when they roll back on a full disk, so there a trigger gives the error.
    if (/^mysql (?!8\.0\.)/.test(server().name))
      await asRoot('ALTER TABLE payloads TABLESPACE innodb_system');
    else await failInserts('tasks', 1114, 'NEW.payload_bytes > 100');
    expect([await readiness(), await problem()]).toEqual([
      [200, 'ok'],
      [200, undefined],
    ]);
    let response = await enqueue();
    for (let count = 0; response.status === 201 && count < 1_000; count += 1)
      response = await enqueue(randomBytes(100_000).toString('hex'));
    expect(response).toMatchObject({ status: 503, body: { detail: full } });
    await new TaskCalls(spool.call).makeQueue();
    expect([await readiness(), await problem()]).toEqual([
      [200, full],
      [200, full],
    ]);

    timers.set({ failedWritesMs: 0 });
    expect([await readiness(), await problem()]).toEqual([
      [200, 'ok'],
      [200, undefined],
    ]);
  });

  it('is in the list of problems, even if nothing commits', async () => {
    await failInserts('transaction_marks', 1114);
    expect((await enqueue()).status).toBe(503);
    expect([await readiness(), await problem()]).toEqual([
      [503, full],
      [200, full],
    ]);
  });

  it('gives 503 for the error of a full tmpdir', async () => {
    await failInserts('tasks', 3);
    expect(await enqueue()).toMatchObject({ status: 503, body: { detail: full } });
  });

  it('stores small tasks beside large ones that do not fit into the tmpdir', async () => {
    await failInserts('tasks', 3, 'NEW.payload_bytes > 1000');
    const payloads = Array.from({ length: 40 }, (_, index) => (index % 4 === 3 ? 'x'.repeat(2_000) : 'x'));
    const responses = await Promise.all(
      payloads.map((payload) => spool.call('POST', `/v1/queues/${queue}/tasks`, { payload })),
    );
    expect(responses.map(({ status }) => status)).toEqual(payloads.map((text) => (text === 'x' ? 201 : 503)));
  });
});

it('names the limit of a group, and no read-only server, if a writable server refuses a commit', async () => {
  // Only the marker of an enqueue holds ids, and it shares its packet with the COMMIT.
  await failInserts('transaction_marks', 3100, 'NEW.first_id IS NOT NULL');
  expect(await enqueue()).toMatchObject({
    status: 503,
    body: { detail: expect.stringContaining('group_replication_transaction_size_limit') },
  });
  expect(spool.database.writeRefusal).toBeNull();
  expect(await problem()).toEqual([200, undefined]);
  expect(await new TaskCalls(spool.call).dequeue(queue)).toEqual([]);
  await expectConsistent(spool);
});

it.each([
  ['PASSWORD EXPIRE', 'refuses an expired password'],
  ['ACCOUNT LOCK', 'refuses a locked account'],
  ["IDENTIFIED BY 'second'", 'refuses the user or the password'],
])('after %s, readiness says that the database %s', async (change, reason) => {
  await asRoot(`ALTER USER ${account} ${change}`);
  try {
    for (const { id } of await asRoot(
      "SELECT id AS id FROM information_schema.processlist WHERE user = 'plain'",
    ))
      // The connection may have ended by itself.
      await asRoot(`KILL ${id}`).catch(() => undefined);
    const named = await eventually('a cause', async () => {
      const found = await readiness();
      return String(found[1]).startsWith('refuses') ? found : null;
    });
    expect(named).toEqual([503, reason]);
    expect(await enqueue()).toMatchObject({ status: 503, body: { detail: expect.stringContaining(reason) } });
  } finally {
    await asRoot(`ALTER USER ${account} IDENTIFIED BY 'first' ACCOUNT UNLOCK`);
  }
});

it('repeats a read whose index was replaced after its snapshot began', async () => {
  await enqueue();
  let attempts = 0;
  const rows = await spool.database.readSnapshot(async (sql) => {
    await sql.rows('SELECT 1 FROM queues');
    attempts += 1;
    if (attempts === 1) await asRoot('ALTER TABLE tasks ADD KEY newer (queue_id, attempt)');
    return await sql.rows('SELECT id FROM tasks FORCE INDEX (newer) WHERE queue_id > 0');
  });
  expect([attempts, rows.length]).toEqual([2, 1]);
});

it('ends a session that stalls inside a packet as soon as an idle one, but waits longer for a backup', async () => {
  const select = 'SELECT @@net_read_timeout + 0e0 AS reading, @@net_write_timeout + 0e0 AS writing';
  expect(await spool.database.read((sql) => sql.rows(select))).toEqual([
    { reading: waitTimeoutSeconds, writing: waitTimeoutSeconds },
  ]);
  const connection = await openConnection({ url: server().url });
  await withWholeTables(connection, async (tables) => {
    await tables.beginSnapshot();
    expect((await connection.query(select))[0]).toMatchObject([{ writing: 60 }]);
  });
});
