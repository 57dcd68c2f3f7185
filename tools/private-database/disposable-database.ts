/** Private database servers for tests and benchmarks: root has no password, commits are durable. */
import { existsSync } from 'node:fs';
import path from 'node:path';
import { startSeekdb } from '../testing/seekdb/server.ts';
import { createData } from './create-data.ts';
import { findTestServers } from '../testing/find-test-servers.ts';
import { killServer, startServer, stopServer } from './server-process.ts';
import { compareVersions } from './server-versions.ts';
import type { PrivateDatabase } from './database-handle.ts';
import type { DatabaseServer } from './find-server.ts';

export interface PrivateDatabaseOptions {
  /** The folder of data, log and socket. A second start in the same folder finds the data of the first. */
  directory: string;
  /** Default: the kind that the environment variable `SPOOL_TEST_SERVER` names, else the first on this machine. */
  server?: 'mariadb' | 'mysql' | 'oceanbase';
  /** Default: a free port. */
  port?: number;
  /** Added to the server's command line. */
  options?: readonly string[];
  /** Added to the server's environment. */
  environment?: Readonly<Record<string, string>>;
}

const accounts = [
  "CREATE USER IF NOT EXISTS 'root'@'127.0.0.1' IDENTIFIED BY ''",
  "GRANT ALL PRIVILEGES ON *.* TO 'root'@'127.0.0.1' WITH GRANT OPTION",
  'CREATE DATABASE IF NOT EXISTS spool CHARACTER SET utf8mb4',
];

/** Names the folder of initialised data directories that servers of a test run copy. */
export const templatesVariable = 'SPOOL_TEST_DATA_TEMPLATES';

/**
 * Initialises a data directory that the servers of a test run copy: initialising takes MySQL seconds.
 *
 * @param directory the folder of the templates
 */
export function createDataTemplate(server: DatabaseServer, directory: string) {
  const dataDirectory = path.join(directory, server.kind);
  return createData(server, { dataDirectory, logFile: `${dataDirectory}.log` });
}

/**
 * Starts a server over the data in `directory`, which is created when missing.
 *
 * @param place `templates`: a folder of data templates
 */
export async function startDisposableDatabase(
  server: DatabaseServer,
  {
    directory,
    port,
    options = [],
    templates,
  }: { directory: string; port?: number; options?: readonly string[]; templates?: string },
): Promise<PrivateDatabase> {
  const running = await startServer(server, {
    directory,
    statements: accounts,
    options,
    ...(templates === undefined ? {} : { dataTemplate: path.join(templates, server.kind) }),
    ...(port === undefined ? {} : { port }),
  });
  const rootUrl = `mysql://root@127.0.0.1:${running.port}/`;
  return {
    kind: server.kind,
    version: server.version,
    url: `${rootUrl}spool`,
    rootUrl,
    port: running.port,
    pid: running.pid,
    stop: () => stopServer(running),
    kill: () => killServer(running),
  };
}

/** Starts a server of one kind, by default the kind of the current test run. */
export async function startPrivateDatabase({
  directory,
  server,
  port,
  options = [],
  environment = {},
}: PrivateDatabaseOptions): Promise<PrivateDatabase> {
  const kind = server ?? process.env['SPOOL_TEST_SERVER'];
  if (kind === 'oceanbase') return startSeekdb({ directory, port });
  const servers = await findTestServers();
  const found = servers.find((candidate) => kind === undefined || candidate.kind === kind);
  if (found === undefined) throw new Error(`This machine has no ${kind ?? 'MariaDB or MySQL'} server.`);
  const templates = process.env[templatesVariable] ?? '';
  const changed = { ...found, environment: { ...found.environment, ...environment } };
  return startDisposableDatabase(changed, {
    directory,
    options,
    ...(templates !== '' && existsSync(path.join(templates, found.kind)) ? { templates } : {}),
    ...(port === undefined ? {} : { port }),
  });
}

/** The kinds of server that this machine has, in the `oldest` version or a later one. */
export const findServerKinds = async (oldest: Partial<Record<DatabaseServer['kind'], string>> = {}) =>
  (await findTestServers())
    .filter(({ kind, version }) => compareVersions(version, oldest[kind] ?? '') >= 0)
    .map(({ kind }) => kind);
