import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { fileURLToPath } from 'node:url';
import { createConnection } from 'mysql2/promise';
import { findFreePort } from '@spool/test-bed/machine.js';
import type { ServerName } from '../sides/catalogue.js';
import type { Endpoint } from '../sides/side.js';
import { findPostgresql, type PostgresqlServer, startPostgresql } from './postgresql.js';
import { findRestate, startRestate } from './restate.js';
import { startServer } from './server-process.js';
import path from 'node:path';

/** A server of Spool's that runs for the benchmark only. */
export interface SqlServer {
  readonly name: ServerName;
  readonly kind: 'mariadb' | 'mysql' | 'oceanbase';
  readonly version: string;
  /** The URL of root, without a database name. */
  readonly rootUrl: string;
  /** The server's process. */
  readonly pid: number;
}

const bufferPoolBytes = 1024 ** 3;
const redoLogBytes = 1024 ** 3;
const redoLogVariable = { mariadb: 'innodb_log_file_size', mysql: 'innodb_redo_log_capacity' };

const runStatements = async (url: string, statements: readonly string[]): Promise<void> => {
  const connection = await createConnection({ uri: url });
  try {
    for (const statement of statements) await connection.query(statement);
  } finally {
    await connection.end();
  }
};

/** Gives the server as much memory as PostgreSQL has; commits stay durable. */
const tune = async ({ kind, rootUrl }: SqlServer): Promise<void> => {
  if (kind === 'oceanbase') return;
  await runStatements(rootUrl, [
    `SET GLOBAL innodb_buffer_pool_size = ${bufferPoolBytes}`,
    `SET GLOBAL ${redoLogVariable[kind]} = ${redoLogBytes}`,
    'SET GLOBAL innodb_flush_log_at_trx_commit = 1',
  ]);
};

const redisProgram = 'redis-server';

const findRedis = (): string | null => {
  const { stdout, status } = spawnSync(redisProgram, ['--version'], { encoding: 'utf8' });
  return status === 0 ? (/v=(\S+)/.exec(stdout)?.[1] ?? null) : null;
};

/** Starts an empty Redis with an fsync before each response. */
const startRedis = async (directory: string) => {
  const port = await findFreePort();
  const durability = ['--appendonly', 'yes', '--appendfsync', 'always'];
  const options = ['--bind', '127.0.0.1', '--port', String(port), '--dir', directory, ...durability];
  return startServer([redisProgram, ...options], port);
};

const fastifyProgram = fileURLToPath(new URL('bare-fastify.js', import.meta.url));

const fastifyVersion = (): string =>
  (createRequire(import.meta.url)('fastify/package.json') as { version: string }).version;

/** The servers of the benchmark. Each run gets an empty database, or an empty server, of its own. */
export class BenchServers {
  private readonly directory = mkdtempSync(path.join(tmpdir(), 'spool-bench-'));
  private allocationCount = 0;

  private constructor(
    private readonly sqlServers: readonly SqlServer[],
    private readonly postgresql: PostgresqlServer | null,
    /** The versions of the servers that are available. */
    readonly versions: ReadonlyMap<ServerName, string>,
  ) {}

  /** Prepares the SQL servers, which are already running, and starts PostgreSQL where it is needed. */
  static async open(
    sqlServers: readonly SqlServer[],
    needed: ReadonlySet<ServerName>,
  ): Promise<BenchServers> {
    const versions = new Map<ServerName, string>(sqlServers.map(({ name, version }) => [name, version]));
    for (const server of sqlServers) await tune(server);
    const redis = findRedis();
    if (redis !== null) versions.set('redis-fsync', redis);
    if (needed.has('fastify')) versions.set('fastify', fastifyVersion());
    const restate = needed.has('restate') ? findRestate() : null;
    if (restate !== null) versions.set('restate', restate);
    const programs = needed.has('postgresql') ? findPostgresql() : null;
    if (programs !== null) versions.set('postgresql', programs.version);
    const postgresql = programs === null ? null : await startPostgresql(programs.folder);
    return new BenchServers(sqlServers, postgresql, versions);
  }

  /** Creates an empty database or server for one run. Throws where the server is not available. */
  async allocate(server: ServerName): Promise<{ endpoint: Endpoint; release: () => Promise<void> }> {
    const name = `bench_${++this.allocationCount}`;
    const directory = path.join(this.directory, name);
    mkdirSync(directory);
    const { drop, ...created } = await this.create(server, name, directory);
    return {
      endpoint: { ...created, directory, keptFolder: this.directory },
      release: async () => {
        await drop();
        rmSync(directory, { recursive: true, force: true });
      },
    };
  }

  private async create(server: ServerName, name: string, directory: string) {
    switch (server) {
      case 'mariadb':
      case 'mysql':
      case 'mysql-binlog':
      case 'oceanbase': {
        const found = this.sqlServers.find((one) => one.name === server);
        if (found === undefined) throw new Error(`${server} is not available.`);
        const { rootUrl, pid } = found;
        await runStatements(rootUrl, [`CREATE DATABASE ${name} CHARACTER SET utf8mb4`]);
        const drop = () => runStatements(rootUrl, [`DROP DATABASE ${name}`]);
        return { url: `${rootUrl}${name}`, serverId: pid, drop };
      }
      case 'redis-fsync': {
        const redis = await startRedis(directory);
        const url = `redis://127.0.0.1:${redis.port}`;
        return { url, serverId: redis.processId, drop: () => redis.stop() };
      }
      case 'fastify': {
        const port = await findFreePort();
        const { processId, stop } = await startServer([process.execPath, fastifyProgram, String(port)], port);
        return { url: `http://127.0.0.1:${port}`, serverId: processId, drop: stop };
      }
      case 'restate': {
        const { port, adminUrl, processId, stop } = await startRestate(directory);
        return { url: `http://127.0.0.1:${port}`, adminUrl, serverId: processId, drop: stop };
      }
      case 'postgresql': {
        const { postgresql } = this;
        if (postgresql === null) throw new Error('PostgreSQL is not available.');
        return {
          url: await postgresql.createDatabase(name),
          serverId: postgresql.processId,
          drop: () => postgresql.dropDatabase(name),
        };
      }
    }
  }

  /** Stops PostgreSQL and removes all files. */
  async close(): Promise<void> {
    await this.postgresql?.stop();
    rmSync(this.directory, { recursive: true, force: true });
  }
}
