/** Private database servers for tests and benchmarks: root has no password, commits are durable. */
import { existsSync } from 'node:fs';
import path from 'node:path';
import { startSeekdb } from '../testing/seekdb/server.ts';
import { createData } from './create-data.ts';
import { findTestServers } from '../testing/find-test-servers.ts';
import { killServer, startServer, stopServer } from './server-process.ts';
import { compareVersions } from './server-versions.ts';

/** @typedef {import('./find-server.ts').DatabaseServer} DatabaseServer */
/** @typedef {import('./disposable-database.ts').PrivateDatabase} PrivateDatabase */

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
 * @param {DatabaseServer} server
 * @param {string} directory the folder of the templates
 */
export function createDataTemplate(server, directory) {
  const dataDirectory = path.join(directory, server.kind);
  return createData(server, { dataDirectory, logFile: `${dataDirectory}.log` });
}

/**
 * Starts a server over the data in `directory`, which is created when missing.
 *
 * @param {DatabaseServer} server
 * @param {{ directory: string, port?: number, options?: readonly string[], templates?: string }} place `templates`: a
 *   folder of data templates
 * @returns {Promise<PrivateDatabase>}
 */
export async function startDisposableDatabase(server, { directory, port, options = [], templates }) {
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

/**
 * Starts a server of one kind, by default the kind of the current test run; see `disposable-database.d.mts`.
 *
 * @param {import('./disposable-database.ts').PrivateDatabaseOptions} options
 */
export async function startPrivateDatabase({ directory, server, port, options = [], environment = {} }) {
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

/** @param {Partial<Record<DatabaseServer['kind'], string>>} [oldest] */
export const findServerKinds = async (oldest = {}) =>
  (await findTestServers())
    .filter(({ kind, version }) => compareVersions(version, oldest[kind] ?? '') >= 0)
    .map(({ kind }) => kind);
