// @nightly It starts many programs.
import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { open } from 'node:fs/promises';
import path from 'node:path';
import { beforeAll, describe, expect, it } from '@jest/globals';
import { callerOf } from '@spool/test-bed/caller.js';
import { DatabaseServer } from '@spool/test-bed/database-server.js';
import { findProgram } from '@spool/test-bed/machine.js';
import { programOf, shortLivedNodeOptions } from '@spool/test-bed/replica.js';
import { createConnection } from 'mysql2/promise';
import { setUpStore } from '@spool/test-bed/support/bare-store.js';
import { expectConsistent } from '@spool/test-bed/support/consistency.js';
import { byHand, countRows } from '@spool/test-bed/support/database-faults.js';
import { setUpFolder, until } from '@spool/test-bed/support/eventually.js';
import { runProgram } from '@spool/test-bed/support/replicas.js';
import { blockWith } from '@spool/test-bed/support/manual.js';
import {
  adminPassword,
  createTestDatabase,
  forAllTests,
  setUpSpool,
  startSpool,
} from '@spool/test-bed/support/spool.js';
import { TaskCalls } from '@spool/test-bed/support/task-calls.js';
import { createApplication } from '../../src/create-application.js';
import { connectDataSource } from '../../src/database/data-source.js';
import { Database } from '../../src/database/database.js';
import { migrations } from '../../src/database/migrations/index.js';
import { underMigrationLock } from '../../src/database/prepare-database.js';
import { migrateDown } from '../../src/database/run-migrations.js';
import { SteadyLoad } from '../support/traffic.js';

const packages = ['mariadb-client'];

const connectionOptions = (databaseUrl: string): string[] => {
  const { hostname, port, username, pathname } = new URL(databaseUrl);
  return [`--host=${hostname}`, `--port=${port}`, `--user=${username}`, pathname.slice(1)];
};

/** Runs a database client with a file as its input or output; throws its error output when it fails. */
const runClient = async (
  name: string,
  options: readonly string[],
  file: { readonly path: string; readonly flags: 'r' | 'w' },
): Promise<void> => {
  const program = await findProgram({ name, packages });
  const handle = await open(file.path, file.flags);
  try {
    const child = spawn(program.path, ['--no-defaults', ...options], {
      env: program.environment,
      stdio: file.flags === 'r' ? [handle.fd, 'ignore', 'pipe'] : ['ignore', handle.fd, 'pipe'],
    });
    let output = '';
    child.stderr?.on('data', (chunk: Buffer) => (output += chunk.toString('utf8')));
    const [code]: unknown[] = await once(child, 'close');
    if (code !== 0) throw new Error(`${name} ended with ${String(code)}:\n${output}`);
  } finally {
    await handle.close();
  }
};

/** Dumps a database under load, as in docs/running/back-up-and-restore.md. */
const dumpDatabase = (databaseUrl: string, file: string): Promise<void> =>
  runClient('mariadb-dump', ['--single-transaction', '--quick', ...connectionOptions(databaseUrl)], {
    path: file,
    flags: 'w',
  });

/** Restores a dump into an empty database. */
const restoreDatabase = (databaseUrl: string, file: string): Promise<void> =>
  runClient('mariadb', connectionOptions(databaseUrl), { path: file, flags: 'r' });

const spool = setUpSpool();

const checkWith = (
  env: Record<string, string>,
  ...options: string[]
): Promise<{ code: unknown; stdout: string; stderr: string }> =>
  new Promise((resolve) => {
    execFile(
      process.execPath,
      [...shortLivedNodeOptions, programOf('check'), ...options],
      { env },
      (error, stdout, stderr) => resolve({ code: error === null ? 0 : error.code, stdout, stderr }),
    );
  });
const check = (databaseUrl: string, ...options: string[]) =>
  checkWith({ DATABASE_URL: databaseUrl }, ...options);

describe('The program check', () => {
  const store = setUpStore();

  it('lists the checked rows and the inconsistencies', async () => {
    expect(await check(store.databaseUrl)).toEqual({
      code: 0,
      stdout: 'There are no tasks.\nNo inconsistencies.\n',
      stderr: '',
    });
    const [id = ''] = await store.enqueue([{ thread: 'a' }]);
    const sound = 'Checked 1 members of threads, 1 threads, 1 live tasks.\nNo inconsistencies.\n';
    expect(await check(store.databaseUrl)).toEqual({ code: 0, stdout: sound, stderr: '' });

    await store.byHand('UPDATE tasks SET ready_at = NULL WHERE id = ?', [id]);
    const corrupted = await check(store.databaseUrl, '--json');
    expect(corrupted.code).toBe(1);
    expect(JSON.parse(corrupted.stdout)).toEqual({
      contradictions: [
        expect.stringMatching(
          new RegExp(`^Nobody runs in thread \\w+, but its head, task ${id}, is not offered.$`),
        ),
        'Queue orders has 1 tasks waiting, but its counters say 0.',
      ],
      lookedAt: { 'members of threads': 1, threads: 1, 'live tasks': 1 },
    });
    expect((await check(store.databaseUrl)).stdout).toContain('Inconsistencies: 2;');
  });

  it('tells which keys the secrets need, and fails without them', async () => {
    const [key, other] = ['a', 'b'].map((digit) => digit.repeat(64));
    const keyed = await startSpool({
      environment: { SPOOL_ENCRYPTION_KEY: key, SPOOL_PUSH_ALLOW: '127.0.0.1' },
    });
    try {
      await new TaskCalls(keyed.call).putQueue('pushed', { push: { url: 'http://127.0.0.1:1/tasks' } });
      const withKeys = (keys: string) =>
        checkWith({ DATABASE_URL: keyed.databaseUrl, SPOOL_ENCRYPTION_KEY: keys });
      const results = await Promise.all([`${key}\n${other}`, other, '', 's3cret'].map(withKeys));
      expect(results).toMatchObject([
        { code: 0, stdout: expect.stringMatching(/3 with the key \w+, 0 with .*\n.*no other key is needed/) },
        { code: 1, stdout: expect.stringMatching(/The queue pushed: .* has only/) },
        { code: 1, stdout: expect.stringMatching(/The queue pushed: .* is not set/) },
        { code: 2, stderr: expect.stringContaining('SPOOL_ENCRYPTION_KEY must be keys of 32 bytes') },
      ]);
      expect(JSON.stringify(results)).not.toMatch(/aaaaaaaaa|s3cret/);
    } finally {
      await keyed.close();
    }
  });

  it('fails for a database that it cannot check', async () => {
    const absent = new URL(store.databaseUrl);
    absent.pathname = '/spool_that_is_not_there';
    for (const url of [absent.href, 'nonsense']) {
      const { code, stdout, stderr } = await check(url);
      expect({ code, stdout }).toEqual({ code: 2, stdout: '' });
      expect(stderr).toMatch(/^The database cannot be checked\. .*(spool_that_is_not_there|DATABASE_URL)/s);
    }
    const empty = await createTestDatabase();
    expect(await check(empty.url)).toEqual({
      code: 2,
      stdout: '',
      stderr: expect.stringContaining('Its schema is not that of this version'),
    });
    await empty.drop();
  });
});

describe('The program migrate', () => {
  const database = forAllTests(createTestDatabase, (created) => created.drop());
  const names = migrations.map((migration) => new migration().name);
  const migrate = (...options: string[]) => runProgram('migrate', options, database().url);
  const marked = (word: string): string[] => names.map((name) => `${word}  ${name}`);

  it('lists and runs the missing migrations, before which no replica with SPOOL_MIGRATIONS=manual starts', async () => {
    const start = () =>
      createApplication({ ...spool.config, databaseUrl: database().url, migrations: 'manual' });
    const behind = [...marked('missing'), 'Bring it up to date with: spool migrate up'];
    expect(await migrate('status')).toEqual({ code: 1, lines: behind });
    expect(await migrate('up', '--dry-run')).toEqual({ code: 1, lines: [...marked('would run'), ...behind] });
    await expect(start()).rejects.toThrow('run spool migrate up');

    expect(await migrate('up')).toEqual({ code: 0, lines: [...marked('applied'), 'The schema is current.'] });
    const replica = await start();
    const ready = await callerOf(await replica.listen(), null)('GET', '/health/ready');
    await replica.close();
    expect(ready.status).toBe(200);
  });

  const asUpgraded = () =>
    underMigrationLock({ url: database().url }, (dataSource) =>
      dataSource.query('UPDATE schema_floor SET floor = 1764807000000, payloads_from = NULL'),
    );

  it('stores payloads apart only once an upgrade is finished, and then reverts nothing', async () => {
    const refusal = { code: 2, lines: [expect.stringContaining('0.13.0 cannot read')] };
    expect(await migrate('down')).toEqual(refusal);
    await asUpgraded();
    const replica = await createApplication({ ...spool.config, databaseUrl: database().url });
    try {
      const calls = new TaskCalls(callerOf(await replica.listen(), spool.apiKey));
      const [queue, payload, stored] = [
        await calls.makeQueue(),
        'x'.repeat(2_000),
        { database: replica.app.get(Database) },
      ];
      const isApart = async () => {
        const { id } = await calls.enqueue(queue, { payload });
        return (await countRows(stored, `payloads WHERE id = ${id}`)) === 1;
      };
      expect(await migrate('finish', '--dry-run')).toMatchObject({ code: 0 });
      expect(await countRows(stored, 'schema_floor WHERE floor = 1764807000000')).toBe(1);
      expect(await migrate('finish')).toMatchObject({ code: 0 });
      expect(await countRows(stored, 'schema_floor WHERE payloads_from > NOW() + INTERVAL 5 MINUTE')).toBe(1);
      expect([await isApart(), await migrate('down')]).toEqual([false, refusal]);
      await byHand(stored, 'UPDATE schema_floor SET payloads_from = NOW(3)');
      await until('the first payload apart', isApart);
      expect(new Set((await calls.dequeue(queue, { max: 500 })).map((task) => task.payload))).toEqual(
        new Set([payload]),
      );
    } finally {
      await replica.close();
    }
  });

  it('reverts the newest, one at a time, but none of the last release', async () => {
    await asUpgraded();
    const last = names.at(-1) ?? '';
    expect((await migrate('down', '--dry-run')).lines[0]).toBe(`would revert  ${last}`);
    expect((await migrate('down')).lines).toContain(`missing  ${last}`);
    await underMigrationLock({ url: database().url }, async (dataSource) => {
      for (const _ of names.filter((name) => name.slice(-13) > '1764807000000').slice(1))
        await migrateDown(dataSource);
    });
    const refused = await migrate('down');
    expect(refused).toEqual({ code: 2, lines: [expect.stringContaining('restore a backup')] });
  });

  it('prints its usage', async () => {
    expect(await migrate('sideways')).toEqual({ code: 2, lines: [expect.stringMatching(/^Usage: /)] });
    expect(await migrate('up', '--force')).toEqual({ code: 2, lines: [expect.stringMatching(/^Usage: /)] });
  });
});

describe('The program reset-admin', () => {
  const signIn = (username: string, password: string) =>
    spool.callAnonymously('POST', '/v1/session', { username, password });

  const resetPassword = async (...options: string[]): Promise<string> => {
    const { code, lines } = await runProgram('reset-admin', options, spool.databaseUrl);
    expect(code).toBe(0);
    return lines[0]?.split(' ').at(-1) ?? '';
  };

  it('restores a disabled administrator with a new password, and ends the old sessions', async () => {
    const { headers } = await signIn('admin', adminPassword);
    const cookie = headers.get('set-cookie')?.split(';')[0] ?? '';
    await spool.database.write((sql) => sql.change(`UPDATE operators SET enabled = 0, role = 'viewer'`));

    const password = await resetPassword();

    expect((await signIn('admin', adminPassword)).status).toBe(401);
    const back = await signIn('admin', password);
    expect([back.status, back.body]).toEqual([200, expect.objectContaining({ role: 'admin' })]);
    const old = await spool.callAnonymously('GET', '/v1/session', undefined, { cookie });
    expect(old.status).toBe(401);
    const { body } = await spool.call<{ items: object[] }>('GET', '/v1/audit?action=operator.update');
    expect(body.items).toEqual([
      expect.objectContaining({ reason: expect.stringContaining('reset-admin.js') }),
    ]);
  });

  it('creates an administrator with a new name', async () => {
    const password = await resetPassword('rescue');
    expect((await signIn('rescue', password)).status).toBe(200);
  });

  it('rejects a name that can look like another', async () => {
    const { code, lines } = await runProgram('reset-admin', ['ad\u202emin'], spool.databaseUrl);
    expect([code, lines]).toEqual([2, [expect.stringContaining('U+202A to U+202E')]]);
  });
});

describe('A dump taken under load and read into another server', () => {
  const folder = setUpFolder();
  const other = forAllTests(
    () => DatabaseServer.start(),
    (server) => server.close(),
  );
  /** Raised ids have 15 digits. */
  const moveOn = 10n ** 14n;
  // A download would block the load.
  beforeAll(() => findProgram({ name: 'mariadb-dump', packages }));

  it('has every task acknowledged before it, is consistent, and repeats no token', async () => {
    const dump = path.join(folder(), 'spool.sql');
    const before = new TaskCalls(spool.call);
    const { id, queue } = await before.enqueue(await before.makeQueue());
    const load = SteadyLoad.start({ url: spool.url, apiKey: spool.apiKey, queue: await before.makeQueue() });
    await load.untilMore(200);
    const acceptedIds = [...load.ledger.acknowledgedIds, id];
    await dumpDatabase(spool.databaseUrl, dump);
    const claimedAfterDump = await before.takeOne(queue);
    await load.finish();

    await restoreDatabase(other().url, dump);
    const dataSource = await connectDataSource({ url: other().url, poolSize: 2 });
    const database = new Database(dataSource);
    await expectConsistent({ database }, { acceptedIds });
    const connection = await createConnection({ uri: other().url, multipleStatements: true });
    await connection.query(blockWith('back-up-and-restore.md', 'sql', 'AUTO_INCREMENT'));
    await connection.end();

    const replica = await createApplication({ ...spool.config, databaseUrl: other().url });
    try {
      const after = new TaskCalls(callerOf(await replica.listen(), spool.apiKey));
      expect(await after.complete([claimedAfterDump])).toMatchObject([
        { id, status: 'error', code: 'lease_lost' },
      ]);
      const again = await after.takeOne(queue);
      expect([again.id, again.attempt, BigInt(again.leaseToken) >= moveOn]).toEqual([id, 1, true]);
      const fresh = await after.enqueue(queue);
      expect(BigInt(fresh.id)).toBeGreaterThanOrEqual(moveOn);
      await after.complete([again]);
      await expectConsistent({ database }, { acceptedIds: [...acceptedIds, fresh.id] });
    } finally {
      await replica.close();
      await dataSource.destroy();
    }
  });
});

describe('The programs of the database', () => {
  it('take any password apart from the URL, and ignore the settings of the service', async () => {
    const url = new URL(spool.databaseUrl);
    const password = String.raw`p@ss/w:o?r#d %41 100% it's "\n" $ä`;
    const asRoot = await createConnection({ uri: url.href });
    url.username = `of${url.pathname.slice(-12)}`;
    url.password = '';
    const account = [url.username, url.hostname];
    await asRoot.query('CREATE USER ?@? IDENTIFIED BY ?', [...account, password]);
    try {
      await asRoot.query('GRANT ALL ON ??.* TO ?@?', [url.pathname.slice(1), ...account]);
      const environment = { SPOOL_DATABASE_PASSWORD: password, SPOOL_OIDC_CLIENT_SECRET: 'without the rest' };
      const results = await Promise.all([
        runProgram('migrate', ['up'], url.href, environment),
        runProgram('check', [], url.href, environment),
        runProgram('reset-admin', ['another'], url.href, environment),
      ]);
      expect(results).toMatchObject([{ code: 0 }, { code: 0 }, { code: 0 }]);
    } finally {
      await asRoot.query('DROP USER ?@?', account);
      await asRoot.end();
    }
  });
});
