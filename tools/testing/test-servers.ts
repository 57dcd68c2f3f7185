/** The database servers of a test run. */
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import {
  createDataTemplate,
  startDisposableDatabase,
  templatesVariable,
} from '../private-database/disposable-database.ts';
import { useOrReplace } from './find-test-servers.ts';
import { startSeekdb } from './seekdb/server.ts';
import type { DatabaseServer } from '../private-database/find-server.ts';
import type { TestServer } from './test-run.ts';

const root = fileURLToPath(new URL('../..', import.meta.url));

const serverNames = { mariadb: 'MariaDB', mysql: 'MySQL' };

export const serverAdvice = `The tests start a private MariaDB or MySQL server, and this machine has none. Do one of these:
  1. install one: the package mariadb-server or mysql-server, or on macOS, brew install mariadb
  2. set SPOOL_TEST_MYSQLD=/path/to/mariadbd or /path/to/mysqld`;

/** A crash loses commits of these servers. Tests of durability start a server of their own. */
const testServerOptions = ['--innodb-flush-log-at-trx-commit=0', '--innodb-doublewrite=0'];
const testServerOptionsOfKind = { mariadb: [], mysql: ['--performance-schema=OFF'] };

/** Where the package is built, tests start its bundles, which load faster. */
export const bundledPrograms = { SPOOL_TEST_PROGRAMS: path.join(root, 'dist/spool/apps/api/dist') };

/** The folder of initialised data directories, which make starts cheap, as a variable. */
export const preparedFolders = (directory: string) => ({
  [templatesVariable]: path.join(directory, 'templates'),
});

/**
 * Creates the data that the servers of a run copy, which shows whether a server may use the run's folder.
 *
 * @returns that server, or the one that replaces it
 */
export const prepareServer = (found: DatabaseServer, directory: string): Promise<DatabaseServer> =>
  useOrReplace(found, (server) => createDataTemplate(server, preparedFolders(directory)[templatesVariable]));

async function startDatabase(
  found: DatabaseServer,
  { directory, browser }: { directory: string; browser?: string | undefined },
) {
  const templates = preparedFolders(directory)[templatesVariable];
  const server = await prepareServer(found, directory);
  const database = await startDisposableDatabase(server, {
    directory: path.join(directory, server.kind),
    options: [...testServerOptions, ...testServerOptionsOfKind[server.kind]],
    templates,
  });
  const environment = {
    SPOOL_TEST_SERVER: server.kind,
    SPOOL_TEST_DATABASE_URL: database.rootUrl,
    // Each server explains the statements that were sent to either.
    SPOOL_TEST_STATEMENTS: path.join(directory, 'statements'),
    // Servers that the tests start are of the same kind.
    SPOOL_MYSQLD: server.baseDirectory === undefined ? server.binary : '',
    ...(browser !== undefined && { CHROME_PATH: browser }),
    ...preparedFolders(directory),
  };
  const name = `${serverNames[server.kind]} ${server.version}`;
  return { server: { kind: server.kind, name, environment }, kill: () => database.kill() };
}

export async function startOceanBase(
  directory: string,
): Promise<{ servers: TestServer[]; kill: () => Promise<unknown> }> {
  const database = await startSeekdb({ directory: path.join(directory, 'oceanbase') });
  const { kind, version, rootUrl } = database;
  const environment = {
    SPOOL_TEST_SERVER: kind,
    SPOOL_TEST_DATABASE_URL: rootUrl,
    ...preparedFolders(directory),
  };
  return { servers: [{ kind, name: `OceanBase ${version}`, environment }], kill: () => database.kill() };
}

/** Starts all servers, or none. */
export async function startDatabases(
  servers: DatabaseServer[],
  { directory, browser }: { directory: string; browser?: string | undefined },
): Promise<{ servers: TestServer[]; kill: () => Promise<unknown> }> {
  const starts = await Promise.allSettled(
    servers.map((server) => startDatabase(server, { directory, browser })),
  );
  const databases = starts.filter((start) => start.status === 'fulfilled').map((start) => start.value);
  const kill = () => Promise.all(databases.map((database) => database.kill()));
  const failed = starts.find((start) => start.status === 'rejected');
  if (failed === undefined) return { servers: databases.map(({ server }) => server), kill };
  await kill();
  throw failed.reason;
}

/** @returns the servers that the run covered, and how to cover the other kind */
export function describeCoverage(servers: TestServer[]): string {
  const covered = servers.map(({ name }) => name).join(' and ');
  const missing = Object.values(serverNames).filter((name) => !covered.includes(name));
  const advice = missing.map((name) => ` Not covered: ${name}. tools/testing/README.md says how to add it.`);
  return `Covered: ${covered}.${advice.join('')}`;
}
