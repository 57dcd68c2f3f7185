import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { appendFile, chown, mkdtemp, rm, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { promisify } from 'node:util';
import { mysql2Driver, pgDriver, type OutboxDriver } from '@spool/client/outbox';
import { DatabaseServer, findServerKinds } from '@spool/test-bed/database-server.js';
import { findFreePort } from '@spool/test-bed/replica.js';
import { until } from './eventually.js';
import { createPool } from 'mysql2/promise';
import { Pool } from 'pg';

const run = promisify(execFile);
const postgres = process.env['SPOOL_TEST_POSTGRES'] ?? '';

export const shopKinds = [...(await findServerKinds()), ...(postgres === '' ? [] : ['postgres' as const])];
export const password = 'p@ss/wo#rd 100%';

/** An application's database server. Its user `relay` needs the password and TLS, and has no privileges yet. */
export interface ShopServer {
  readonly url: string;
  /** Signed by itself, for `localhost`. */
  readonly certificate: string;
  /** Of the administrator. */
  readonly driver: OutboxDriver<unknown>;
  connect(): Promise<{ query(statement: string): Promise<unknown>; release(): void }>;
  crash(): Promise<void>;
  restart(): Promise<void>;
  close(): Promise<void>;
}

type Started = Omit<ShopServer, 'certificate'>;

const startMysql = async (kind: DatabaseServer['kind'], folder: string): Promise<Started> => {
  const server = await DatabaseServer.start(kind, undefined, [
    `--ssl-cert=${folder}/server.crt`,
    `--ssl-key=${folder}/server.key`,
    // A relay must not depend on the server's default.
    '--transaction-isolation=READ-UNCOMMITTED',
  ]);
  const pool = createPool(server.url);
  await pool.query(`CREATE USER relay IDENTIFIED BY '${password}' REQUIRE SSL`);
  return {
    url: server.url.replace('root@127.0.0.1', 'relay@localhost'),
    driver: mysql2Driver(pool),
    connect: () => pool.getConnection(),
    crash: () => server.kill(),
    restart: () => server.restart(),
    close: () => pool.end().finally(() => server.close()),
  };
};

const startPostgres = async (folder: string, options: { cwd: string }): Promise<Started> => {
  const port = await findFreePort();
  await run(
    path.join(path.dirname(postgres), 'initdb'),
    '-D data -U root -E UTF8 --no-locale -N'.split(' '),
    options,
  );
  await writeFile(
    `${folder}/data/pg_hba.conf`,
    'host all root 127.0.0.1/32 trust\nhostssl all relay 127.0.0.1/32 scram-sha-256\nhost all plain 127.0.0.1/32 scram-sha-256\nlocal all all scram-sha-256\n',
  );
  // An option of the command would win over a test's ALTER SYSTEM.
  await appendFile(`${folder}/data/postgresql.conf`, 'ssl = on\n');
  const pool = new Pool({ host: '127.0.0.1', port, user: 'root', database: 'postgres' }).on(
    'error',
    () => undefined,
  );
  const settings = ['--ssl_cert_file=../server.crt', '--ssl_key_file=../server.key', '--fsync=off'];
  const start = async () => {
    const child = spawn(
      postgres,
      ['-D', 'data', '-h', '127.0.0.1', '-p', `${port}`, '-k', folder, ...settings],
      {
        ...options,
        stdio: 'ignore',
      },
    );
    const exit = once(child, 'exit');
    await until('PostgreSQL', () =>
      pool.query('SELECT 1').then(
        () => true,
        () => false,
      ),
    );
    // SIGQUIT ends all its processes without a checkpoint.
    return async () => {
      if (child.kill('SIGQUIT')) await exit;
    };
  };
  let crash = await start();
  await pool.query(`CREATE USER relay PASSWORD '${password}'`);
  return {
    url: `postgres://relay@localhost:${port}/postgres`,
    driver: pgDriver(pool),
    connect: () => pool.connect(),
    crash: () => crash(),
    restart: async () => void (crash = await start()),
    close: () => pool.end().finally(crash),
  };
};

export const startShopServer = async (kind: (typeof shopKinds)[number]): Promise<ShopServer> => {
  // PostgreSQL refuses to run as root, and another user cannot enter the folder of the test run.
  const nobody = kind === 'postgres' && process.getuid?.() === 0 ? { uid: 65_534, gid: 65_534 } : null;
  const folder = await mkdtemp('/tmp/spool-shop-');
  if (nobody !== null) await chown(folder, nobody.uid, nobody.gid);
  const options = { cwd: folder, ...nobody };
  const request =
    'req -x509 -days 2 -nodes -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -subj /CN=localhost';
  await run('openssl', `${request} -keyout server.key -out server.crt`.split(' '), options);
  const server = kind === 'postgres' ? await startPostgres(folder, options) : await startMysql(kind, folder);
  return {
    ...server,
    certificate: `${folder}/server.crt`,
    close: () => server.close().finally(() => rm(folder, { recursive: true, force: true })),
  };
};
