import { execFile } from 'node:child_process';
import { once } from 'node:events';
import { mkdtemp, readFile, rm } from 'node:fs/promises';
import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { pathToFileURL } from 'node:url';
import { promisify } from 'node:util';
import type * as Contracts from '@spool/contracts';
import { DatabaseServer } from '@spool/test-bed/database-server.js';
import { findFreePort, type Replica, startReplica } from '@spool/test-bed/replica.js';
import { readCommands } from './commands.js';
import { readDeclarations } from './declarations.js';
import { documentedLabels, parseMetrics } from './metrics.js';
import type { OpenApi } from './openapi.js';
import { pathsToRead, readerOf } from './reads.js';
import { writeRelease } from './releases.js';
import { bodyOf, firstCredentials, reasonToPrune, Scenario } from './scenario.js';
import { parseSettings } from './settings.js';
import { StoredDatabase } from './stored-database.js';

/** Longer than the interval of every job of a replica. Pruning old records can take twice as long. */
const jobsMs = 6_000;

const addressOf = (server: Server): string => `http://127.0.0.1:${(server.address() as AddressInfo).port}`;

/** An identity provider that only describes itself, which is enough to begin a sign-in. */
const startProvider = async (): Promise<Server> => {
  const server = createServer((_request, response) => {
    const issuer = addressOf(server);
    const endpoints = ['authorization_endpoint', 'token_endpoint', 'jwks_uri'].map((name) => [
      name,
      `${issuer}/${name}`,
    ]);
    response.setHeader('content-type', 'application/json');
    response.end(JSON.stringify({ issuer, ...Object.fromEntries(endpoints) }));
  });
  await once(server.listen(0, '127.0.0.1').unref(), 'listening');
  return server;
};

/** Runs work on a replica of the release, and kills it. */
type WithReplica = <Result>(
  environment: Record<string, string>,
  work: (replica: Replica, openApi: OpenApi) => Promise<Result>,
) => Promise<Result>;

const replicasOf =
  (checkout: string, databaseUrl: string, dataDirectory: string): WithReplica =>
  async (environment, work) => {
    const port = await findFreePort();
    const replica = await startReplica({
      program: path.join(checkout, 'apps/api/dist/main.js'),
      apiKey: firstCredentials.SPOOL_API_KEY,
      environment: { ...firstCredentials, SPOOL_PUBLIC_URL: `http://127.0.0.1:${port}`, ...environment },
      databaseUrl,
      // Only the database is recorded, so no read may depend on the files of an earlier start.
      dataDirectory: await mkdtemp(path.join(dataDirectory, 'replica-')),
      port,
    });
    try {
      return await work(replica, await bodyOf(replica.call, 'GET', '/openapi.json'));
    } finally {
      await replica.kill();
    }
  };

const fill = async (database: StoredDatabase, withReplica: WithReplica) => {
  const environment = {
    SPOOL_OIDC_ISSUER: addressOf(await startProvider()),
    SPOOL_OIDC_CLIENT_ID: 'spool',
    SPOOL_OIDC_CLIENT_SECRET: 'a secret',
    SPOOL_OIDC_ROLES: 'operators=admin',
    SPOOL_PUSH_ALLOW: 'shop.invalid,slack.invalid,mail.invalid',
  };
  const secrets = await withReplica(environment, async ({ url }) => {
    const scenario = new Scenario(url);
    const written = await scenario.run();
    await database.query(
      `UPDATE operations SET finished_at = finished_at - INTERVAL 31 DAY WHERE reason = '${reasonToPrune}'`,
    );
    await pause(2 * jobsMs);
    // A job empties error_group_changes within a second, unless this row is locked.
    await database.query('BEGIN; SELECT * FROM error_group_folds FOR UPDATE');
    await scenario.die('last', { threadId: 'last' });
    return written;
  });
  await database.query('ROLLBACK');
  // A replica reports a slow queue only after very many tasks under a snapshot. This report is too old to count.
  await database.query(`
      INSERT INTO slow_queues (queue_id, slow_since, seen_at, read_ms)
      SELECT MIN(id), NOW(3) - INTERVAL 2 HOUR, NOW(3) - INTERVAL 1 HOUR, 20 FROM queues`);
  // Only a failover leaves a missing commit. This commit has arrived, so no replica reports a loss.
  await database.query(`
      INSERT INTO missing_commits (mark, committed_at, changed_at)
      SELECT mark, made_at, NOW(3) FROM transaction_marks ORDER BY made_at DESC LIMIT 1`);
  return secrets;
};

const record = async (checkout: string, name: string, database: StoredDatabase, withReplica: WithReplica) => {
  const inCheckout = (file: string): string => path.join(checkout, file);
  const contracts: typeof Contracts = await import(
    pathToFileURL(inCheckout('libs/contracts/dist/index.js')).href
  );
  const secrets = await fill(database, withReplica);
  const [tables, dump] = [await database.readTables(), await database.dump()];
  const empty = Object.keys(tables).filter((table) => tables[table]?.length === 0);
  if (empty.length > 0) throw new Error(`scenario.ts must also fill these tables: ${empty.join(', ')}.`);
  const nowMs = Math.ceil(Date.now() / 1_000) * 1_000;
  await database.stopClockAt(nowMs);
  return await withReplica({}, async ({ url, call }, openApi) => {
    const read = readerOf(url, secrets);
    for (const address of ['/v1/queues', '/v1/session']) await read(address);
    await pause(jobsMs);
    const reads: Record<string, unknown> = {};
    for (const address of pathsToRead(openApi, tables, contracts.taskState.options))
      reads[address] = await read(address);
    const missing = contracts.taskState.options.filter(
      (state) => !JSON.stringify(reads).includes(`"state":"${state}"`),
    );
    if (missing.length > 0) throw new Error(`scenario.ts must also leave tasks in ${missing.join(', ')}.`);
    const help = async (words: readonly string[]): Promise<string> =>
      (await promisify(execFile)(process.execPath, [inCheckout('apps/cli/bin/spool.js'), ...words, '--help']))
        .stdout;
    const labels = documentedLabels(
      await readFile(inCheckout('docs/reference/metrics-and-traces.md'), 'utf8'),
    );
    const migrations = (tables['migrations'] ?? []).map((row) => String(row['name']));
    return writeRelease({
      name,
      dump,
      stored: { ...secrets, migrations, nowMs, reads },
      interfaces: {
        limits: contracts.limits,
        commands: await readCommands(help),
        settings: parseSettings(await readFile(inCheckout('docs/reference/settings.md'), 'utf8')),
        metrics: parseMetrics(await bodyOf(call, 'GET', '/metrics'), labels),
      },
      openApi,
      declarations: readDeclarations(checkout),
    });
  });
};

/** Lets a built checkout fill a database, and records that and its interfaces. Returns the folder of the recording. */
export const recordRelease = async (checkout: string, name: string): Promise<string> => {
  const dataDirectory = await mkdtemp(path.join(tmpdir(), 'spool-record-'));
  // The definitions of MariaDB's tables load on both servers.
  const server = await DatabaseServer.start('mariadb');
  try {
    const database = await StoredDatabase.create(server, 'recorded');
    return await record(checkout, name, database, replicasOf(checkout, database.url, dataDirectory)).finally(
      () => database.close(),
    );
  } finally {
    await server.close();
    await rm(dataDirectory, { recursive: true, force: true });
  }
};
