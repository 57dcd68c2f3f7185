// @builds @spool/api
// @nightly starts a replica as a process, and may wait for leases to end
import { randomBytes } from 'node:crypto';
import { mkdtempSync, renameSync, rmSync, statSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from '@jest/globals';
import type { Call } from '@spool/test-bed/caller.js';
import { StatementProxy } from '@spool/test-bed/database-proxies.js';
import { startReplica } from '@spool/test-bed/replica.js';
import { expectConsistent } from '@spool/test-bed/support/consistency.js';
import { byHand, countRows, holdOpen, readRows } from '@spool/test-bed/support/database-faults.js';
import { eventually, until } from '@spool/test-bed/support/eventually.js';
import { createTestDatabase, forAllTests, freshName, isOceanBase } from '@spool/test-bed/support/spool.js';
import { noBackoff, TaskCalls } from '@spool/test-bed/support/task-calls.js';
import { type Connection, createConnection, type RowDataPacket } from 'mysql2/promise';
import { readDatabaseConfig } from '../../../src/config/config.js';
import { backUp } from '../../../src/database/backup/back-up.js';
import { connectDataSource, databaseServerOf } from '../../../src/database/data-source.js';
import { errorNumberOf } from '../../../src/database/database-error.js';
import { Database, withDatabase } from '../../../src/database/database.js';
import { LivenessProbe, type ProbeTimeouts } from '../../../src/database/liveness.js';
import { prepareDatabase } from '../../../src/database/prepare-database.js';
import { generateApiKey, writeApiKey } from '../../../src/shared/credentials.js';

const afterMigrations = () => Promise.resolve();
const testDatabase = forAllTests(
  async () => {
    const created = await createTestDatabase();
    await prepareDatabase({ server: { url: created.url }, afterMigrations });
    return created;
  },
  (created) => created.drop(),
);
const [oldPassword, newPassword] = ['hush-old', 'hush-new %41/é'];
const unknownConnection = 1094;
/** The tests reach seekdb through its socket, which has no address. */
const host = isOceanBase() ? '%' : '127.0.0.1';
const cleanUps: (() => unknown)[] = [];
let root: Connection;
let folder: string;
let file: string;

beforeEach(async () => {
  root = await createConnection({ uri: testDatabase().url });
  folder = mkdtempSync(path.join(tmpdir(), 'spool-rotation-'));
  file = path.join(folder, 'secret');
  symlinkSync('..data/secret', file);
});

afterEach(async () => {
  for (const cleanUp of cleanUps.splice(0).toReversed()) await cleanUp();
  await root.end();
  rmSync(folder, { recursive: true });
});

/** Replaces the file as Kubernetes does, by swapping a link to its folder. */
const mount = (secret: string): void => {
  const version = mkdtempSync(path.join(folder, '..version'));
  writeFileSync(path.join(version, 'secret'), `${secret}\n`);
  symlinkSync(version, path.join(folder, '..next'));
  renameSync(path.join(folder, '..next'), path.join(folder, '..data'));
};

const databaseName = (): string => new URL(testDatabase().url).pathname.slice(1);

/** The user has the server's default authentication, which is `caching_sha2_password` on MySQL. */
const createUser = async (password = oldPassword, tables = ['*']): Promise<string> => {
  const user = `rotating_${randomBytes(6).toString('hex')}`;
  await root.query(`CREATE USER ?@'${host}' IDENTIFIED BY ?`, [user, password]);
  cleanUps.push(() => root.query(`DROP USER IF EXISTS ?@'${host}'`, [user]));
  for (const table of tables)
    await root.query(`GRANT ALL ON ??.${table} TO ?@'${host}'`, [databaseName(), user]);
  return user;
};

const changePassword = (user: string) =>
  root.query(`ALTER USER ?@'${host}' IDENTIFIED BY ?`, [user, newPassword]);

const endConnectionsOf = (user: string) =>
  until('the end of all connections', async () => {
    const [rows] = await root.query<RowDataPacket[]>(
      'SELECT id AS id FROM information_schema.processlist WHERE user = ?',
      [user],
    );
    for (const { id } of rows)
      await root.query('KILL ?', [id]).catch((error: unknown) => {
        if (errorNumberOf(error) !== unknownConnection) throw error;
      });
    return rows.length === 0;
  });

const urlOf = (username: string, password = '', base = testDatabase().url): string =>
  Object.assign(new URL(base), { username, password: encodeURIComponent(password) }).href;

const serverOfFile = () => databaseServerOf(readDatabaseConfig({ DATABASE_URL_FILE: file }));

/** Repeats a call as a client does, but only after a 503 that asks for it. */
const retrying =
  (call: Call): Call =>
  <Body>(...[method, address, body]: Parameters<Call>) => {
    const headers = address.endsWith('/tasks') ? { 'idempotency-key': freshName('key') } : {};
    return eventually('a response other than 503', async () => {
      const response = await call<Body>(method, address, body, headers);
      return response.status === 503 && response.headers.has('retry-after') ? null : response;
    });
  };

/** Producers and workers. `finish` stops the producers, and waits until every accepted task is completed. */
const startLoad = (calls: TaskCalls, queue: string) => {
  const [accepted, completed] = [new Set<string>(), new Set<string>()];
  const stage = { isProducing: true, isWorking: true };
  const produce = async (threadId: string): Promise<void> => {
    while (stage.isProducing)
      accepted.add((await calls.enqueue(queue, { threadId: `${threadId}-${accepted.size % 10}` })).id);
  };
  const work = async (): Promise<void> => {
    while (stage.isWorking) {
      const tasks = await calls.dequeue(queue, { max: 20, waitMs: 50 });
      if (tasks.length === 0) continue;
      for (const { id, status } of await calls.complete(tasks)) if (status === 'ok') completed.add(id);
    }
  };
  const producers = Promise.all(['a', 'b', 'c'].map(produce));
  const all = Promise.all([producers, work(), work()]);
  const untilCompleted = (count: number) =>
    Promise.race([all, until(`${count} completions`, () => completed.size >= count)]);
  return {
    untilProgress: () => untilCompleted(completed.size + 20),
    finish: async () => {
      stage.isProducing = false;
      await producers;
      await untilCompleted(accepted.size);
      stage.isWorking = false;
      await all;
      return { accepted, completed };
    },
  };
};

describe('A password that rotates', () => {
  it('under load causes only 503 until the file has it, loses no task, and is in no log', async () => {
    const [user, apiKey] = [await createUser(), writeApiKey(generateApiKey())];
    mount(oldPassword);
    const replica = await startReplica({
      databaseUrl: urlOf(user),
      dataDirectory: folder,
      apiKey,
      environment: { SPOOL_DATABASE_PASSWORD_FILE: file, SPOOL_API_KEY: apiKey, SPOOL_LOG_LEVEL: 'debug' },
    });
    cleanUps.push(() => replica.kill());
    const statusOf = async (check: string) => (await replica.call('GET', `/health/${check}`)).status;
    const calls = new TaskCalls(retrying(replica.call));
    // A claim whose COMMIT is cut off keeps its tasks until their leases end.
    const queue = await calls.makeQueue({ keepaliveTimeoutMs: 1_000, maxAttempts: 100, backoff: noBackoff });
    const load = startLoad(calls, queue);
    await load.untilProgress();

    await changePassword(user);
    await endConnectionsOf(user);
    const refused = await replica.call('POST', `/v1/queues/${queue}/tasks`, { payload: null });
    expect([refused.status, refused.headers.get('retry-after')]).toEqual([503, '1']);
    expect([await statusOf('live'), await statusOf('ready')]).toEqual([200, 503]);
    mount('');
    await until('a warning', () => replica.output().includes('SPOOL_DATABASE_PASSWORD_FILE is empty'));
    mount(newPassword);
    await load.untilProgress();

    const { accepted, completed } = await load.finish();
    expect(completed).toEqual(accepted);
    expect([await statusOf('ready'), await replica.stop()]).toEqual([200, 0]);
    expect(replica.output().match(/use a new password/g)).toHaveLength(1);
    expect(replica.output()).not.toContain('hush');
    await withDatabase({ url: testDatabase().url }, async (database) => {
      expect(await countRows({ database }, 'tasks')).toBe(0);
      await expectConsistent({ database });
    });
  });

  it('reaches the connections of migrations and backups, and outlasts its file', async () => {
    const user = await createUser();
    mount(urlOf(user, oldPassword));
    const server = serverOfFile();
    await changePassword(user);
    mount(urlOf(user, newPassword));
    await prepareDatabase({ server, afterMigrations });
    rmSync(file);
    const backup = path.join(folder, 'backup');
    await backUp(server, backup, new AbortController().signal);
    expect(statSync(backup).size).toBeGreaterThan(0);
  });
});

describe('A user that rotates', () => {
  const increment = 'UPDATE tally SET total = total + 1';

  /** A pool whose connections are those of a first user, while the file names a second. */
  const rotatedPool = async (base?: string, timeouts?: ProbeTimeouts) => {
    await root.query('CREATE TABLE tally (total INT) SELECT 0 AS total');
    cleanUps.push(() => root.query('DROP TABLE tally'));
    // An open connection keeps its privileges on a whole database, but loses those on tables at once.
    const first = await createUser(oldPassword, ['tally', 'transaction_marks']);
    const second = await createUser(newPassword);
    mount(urlOf(first, oldPassword, base));
    const server = serverOfFile();
    const dataSource = await connectDataSource({ ...server, poolSize: 6 });
    cleanUps.push(() => dataSource.destroy());
    const database = new Database(dataSource, undefined, new LivenessProbe(server, timeouts));
    const read = () =>
      readRows({ database }, "SELECT total, SUBSTRING_INDEX(USER(), '@', 1) AS user FROM tally");
    await Promise.all(Array.from({ length: 5 }, read));
    mount(urlOf(second, newPassword, base));
    return { database, first, second, read };
  };

  it.each(['before', 'after'] as const)(
    'resolves a COMMIT of the old user that is lost %s it ran',
    async (side) => {
      const proxy = await StatementProxy.start(testDatabase().url);
      cleanUps.push(() => proxy.close());
      const pool = await rotatedPool(proxy.url);
      proxy.arm({ atStatement: 'COMMIT', side, keepsRefusing: false });
      await byHand(pool, increment);
      expect(await pool.read()).toEqual([{ total: 1, user: pool.second }]);
    },
  );

  it('repeats a slow transaction of the old user, which the new user cannot see, with one effect', async () => {
    const pool = await rotatedPool(undefined, { silenceMs: 300, probeMs: 10_000 });
    const blocker = await holdOpen({ databaseUrl: testDatabase().url }, increment, []);
    let runs = 0;
    const writing = pool.database.write((sql) => {
      runs += 1;
      return sql.change(increment, []);
    });
    await until('a second run', () => runs > 1).finally(() => blocker.end());
    await writing;
    // seekdb shows the statement to the new user, so the lock timeout repeats the transaction on the old connection.
    expect(await pool.read()).toEqual([{ total: 1, user: isOceanBase() ? pool.first : pool.second }]);
  });

  it('fails no call when the old user is removed while its connections are open', async () => {
    const pool = await rotatedPool();
    await root.query(`REVOKE ALL PRIVILEGES, GRANT OPTION FROM ?@'${host}'`, [pool.first]);
    await root.query(`DROP USER ?@'${host}'`, [pool.first]);
    await Promise.all([byHand(pool, increment), pool.read(), byHand(pool, increment)]);
    expect(await pool.read()).toEqual([{ total: 2, user: pool.second }]);
  });

  it('is told of a privilege that the new user lacks', async () => {
    const pool = await rotatedPool();
    await root.query(`REVOKE UPDATE ON ??.* FROM ?@'${host}'`, [databaseName(), pool.second]);
    await endConnectionsOf(pool.first);
    await expect(byHand(pool, increment)).rejects.toThrow('grant the user of DATABASE_URL all privileges');
  });
});
