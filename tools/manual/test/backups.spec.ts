// @nightly It starts many programs.
import { mkdir, readFile } from 'node:fs/promises';
import { tmpdir, userInfo } from 'node:os';
import path from 'node:path';
import { beforeAll, describe, expect, it } from '@jest/globals';
import { callerOf } from '@spool/test-bed/caller.js';
import { DatabaseServer } from '@spool/test-bed/database-server.js';
import { findProgram } from '@spool/test-bed/machine.js';
import { createConnection, type RowDataPacket } from 'mysql2/promise';
import { readConfig } from '@spool/api/config/config.js';
import { createApplication } from '@spool/api/create-application.js';
import { generateApiKey, writeApiKey } from '@spool/api/shared/credentials.js';
import { blockWith } from '@spool/test-bed/support/manual.js';
import { adminPassword, forAllTests } from '@spool/test-bed/support/spool.js';
import { TaskCalls } from '@spool/test-bed/support/task-calls.js';
import { runWithServer } from './support/running-pages.ts';
import { setUpTerminal } from './support/terminal.ts';

const page = 'back-up-and-restore.md';
const apiKey = writeApiKey(generateApiKey());
// These commands call the database, not a service.
const terminal = setUpTerminal({ url: '', apiKey });
const inFolder = (name: string): string => path.join(terminal.folder(), name);
const shellWith = (text: string): string => blockWith(page, 'sh', text);

const source = forAllTests(
  () => DatabaseServer.start('mariadb', tmpdir(), [`--log-bin=${inFolder('binlog')}`, '--server-id=1']),
  (server) => server.close(),
);

const query = async (url: string, statements: string): Promise<RowDataPacket[]> => {
  const connection = await createConnection({ uri: url, multipleStatements: true });
  try {
    return (await connection.query<RowDataPacket[]>(statements))[0];
  } finally {
    await connection.end();
  }
};

const withReplica = async <Result>(url: string, work: (calls: TaskCalls) => Promise<Result>) => {
  const config = readConfig({
    DATABASE_URL: url,
    SPOOL_DATA_DIR: inFolder('replica'),
    SPOOL_API_KEY: apiKey,
    SPOOL_ADMIN_PASSWORD: adminPassword,
    SPOOL_LOG_LEVEL: 'error',
  });
  const replica = await createApplication({ ...config, port: 0 });
  try {
    return await work(new TaskCalls(callerOf(await replica.listen(), apiKey)));
  } finally {
    await replica.close();
  }
};

const packagesOfTools = {
  mariadb: ['mariadb-client'],
  'mariadb-dump': ['mariadb-client'],
  'mariadb-binlog': ['mariadb-server'],
  'mariadb-backup': ['mariadb-backup'],
};

/** Runs commands of the page with MariaDB's programs, on this server and within the terminal's folder. */
const runTools = async (script: string, server: DatabaseServer): Promise<void> => {
  const functions: string[] = [];
  for (const [name, packages] of Object.entries(packagesOfTools)) {
    const { path: program, environment } = await findProgram({ name, packages });
    const libraries = environment['LD_LIBRARY_PATH'] ?? '';
    functions.push(`${name}() { LD_LIBRARY_PATH='${libraries}' '${program}' --no-defaults "$@"; }`);
  }
  const { hostname, port } = new URL(server.url);
  const { uid, gid } = userInfo();
  const commands = script
    .replaceAll('--host=HOST --user=USER --password', `--host=${hostname} --port=${port} --user=root`)
    .replaceAll('/backup/full', inFolder('full'))
    .replaceAll('/var/lib/mysql', inFolder('restored'))
    .replace('mysql:mysql', `${uid}:${gid}`);
  await terminal.run([...functions, commands].join('\n'));
};

const waitingPayloads = async (url: string): Promise<unknown[]> =>
  (await query(url, 'SELECT payload FROM tasks ORDER BY id')).map((row) => JSON.parse(row['payload']));

const raisedTables = async (url: string): Promise<unknown[]> =>
  (
    await query(
      url,
      `SELECT table_name AS name FROM information_schema.tables
       WHERE table_schema = DATABASE() AND LENGTH(auto_increment) = 15 ORDER BY 1`,
    )
  ).map((row) => row['name']);

/** A new task id, lease token and join id. */
const issueIds = async (calls: TaskCalls): Promise<bigint[]> => {
  await calls.putQueue('ids');
  const { body } = await calls.call<{ join: { id: string } }>('POST', '/v1/queues/ids/tasks/batch', {
    tasks: [{ payload: 'in a join' }],
    join: { task: { payload: 'final' } },
  });
  const { id, leaseToken } = await calls.takeOne('ids');
  return [id, leaseToken, body.join.id].map(BigInt);
};

let lostIds: bigint[];
let stopTime: string;

const expectIdsToGrowAfterRaise = async (url: string): Promise<void> => {
  await query(url, blockWith(page, 'sql', 'AUTO_INCREMENT'));
  expect(await raisedTables(url)).toEqual(['joins', 'leases', 'tasks']);
  const ids = await withReplica(url, issueIds);
  expect(ids.map((id, index) => id > (lostIds[index] ?? id))).toEqual([true, true, true]);
};

beforeAll(async () => {
  await query(source().rootUrl, 'DROP DATABASE spool');
  await query(source().rootUrl, blockWith('databases-and-scale.md', 'sql', 'CREATE USER'));
  const url = source().url.replace('root@', 'spool:choose-a-password@');
  await withReplica(url, async (calls) => {
    await calls.putQueue('orders');
    await calls.enqueue('orders', { payload: 'before the backups' });
    await terminal.run(shellWith('spool backup monday'), { environment: { DATABASE_URL: url } });
    await runTools(shellWith('mariadb-dump') + shellWith('--prepare'), source());
    await calls.enqueue('orders', { payload: 'in the first log' });
    await query(source().url, 'FLUSH BINARY LOGS');
    await calls.enqueue('orders', { payload: 'in the second log' });
    // The log dates this mistake an hour ahead, so that the test need not wait for a later second.
    await query(source().url, 'SET timestamp = UNIX_TIMESTAMP() + 3600; DELETE FROM tasks');
    stopTime = new Date(Date.now() + 1_800_000).toISOString().slice(0, 19).replace('T', ' ');
    lostIds = await issueIds(calls);
  });
});

describe('The pages on upgrades and backups', () => {
  it('restores into the private database, and moves that to another server', async () => {
    const list = 'spool tasks --queue orders --json';
    await mkdir(inFolder('.data/database'), { recursive: true });
    expect(await runWithServer(terminal, shellWith('database.old'), list)).toContain('"ENQUEUED"');

    await query(source().rootUrl, 'CREATE DATABASE moved');
    const url = `${source().rootUrl}moved`;
    const move = shellWith('move.backup').replace('mysql://user:password@host:3306/spool', url);
    expect(await runWithServer(terminal, move, list)).toContain('"ENQUEUED"');
    expect(await waitingPayloads(url)).toEqual(['before the backups']);
    expect(await raisedTables(url)).toEqual([
      'alert_silences',
      'audit_log',
      'deploys',
      'joins',
      'leases',
      'operations',
      'saved_views',
      'tasks',
    ]);
  });

  it('restores a physical backup, and then a point in time', async () => {
    await runTools(shellWith('--copy-back'), source());
    const restored = await DatabaseServer.start('mariadb', tmpdir(), [`--datadir=${inFolder('restored')}`]);
    try {
      expect(await waitingPayloads(restored.url)).toEqual(['before the backups']);

      const info = await readFile(inFolder('full/xtrabackup_binlog_info'), 'utf8').catch(() =>
        readFile(inFolder('full/mariadb_backup_binlog_info'), 'utf8'),
      );
      const [firstLog = '', position = ''] = info.split(/\s+/);
      const logs = (await query(source().url, 'SHOW BINARY LOGS')).map((row) => String(row['Log_name']));
      const replay = shellWith('mariadb-binlog')
        .replace('POSITION', position)
        .replace('2027-03-01 09:59:00', stopTime)
        .replace('binlog.000042 binlog.000043', logs.filter((log) => log >= firstLog).join(' '));
      await runTools(`export TZ=UTC\n${replay}`, restored);

      expect(await waitingPayloads(restored.url)).toEqual([
        'before the backups',
        'in the first log',
        'in the second log',
      ]);
      await expectIdsToGrowAfterRaise(restored.url);
    } finally {
      await restored.close();
    }
  });

  it('restores a dump, which is current and consistent', async () => {
    await query(source().rootUrl, 'DROP DATABASE spool');
    await runTools(shellWith('CREATE DATABASE'), source());
    expect(await waitingPayloads(source().url)).toEqual(['before the backups']);
    await expectIdsToGrowAfterRaise(source().url);

    const output = await terminal.run(
      blockWith('upgrade.md', 'sh', 'spool migrate up') + shellWith('spool check'),
      {
        environment: { DATABASE_URL: source().url },
      },
    );
    expect(output).toContain('The schema is current.');
    expect(output).toContain('No inconsistencies.');
  });
});
