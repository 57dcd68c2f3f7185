/**
 * Finds MariaDB and MySQL servers on this machine; on Debian and Ubuntu unpacks one where none is installed.
 *
 * @typedef {'mariadb' | 'mysql'} ServerKind
 * @typedef {{ kind: ServerKind, version: string }} ServerVersion
 *
 * @typedef {object} DatabaseServer
 * @property {ServerKind} kind
 * @property {string} version
 * @property {string} binary path of `mariadbd` or `mysqld`
 * @property {string} [baseDirectory] the `usr` folder of an unpacked server
 * @property {NodeJS.ProcessEnv} environment the environment to start its programs with
 */
import { spawnSync } from 'node:child_process';
import { existsSync, readdirSync, realpathSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { unpackedEnvironment, unpackPackages } from '../debian-packages.mjs';
import { withExclusiveLock } from '../processes.mjs';
import { createData } from './create-data.mjs';

const serverNames = ['mariadbd', 'mysqld'];

/** Folders that distributions use for servers without adding them to everybody's PATH. */
const serverFolders = ['/usr/sbin', '/usr/local/sbin', '/usr/libexec'];

/** Homebrew links no versioned formula, such as `mysql@8.4`, into PATH. */
const homebrewFolders = ['/opt/homebrew/opt', '/usr/local/opt', '/home/linuxbrew/.linuxbrew/opt'];

/** The oldest versions whose SQL Spool uses. @type {Record<ServerKind, readonly [number, number, number]>} */
const oldestSupported = { mariadb: [10, 6, 0], mysql: [8, 0, 13] };

/** Package sets with a server but without its system service, in releases of Debian and Ubuntu. */
const packageSets = [
  ['mariadb-server-core'],
  ['mariadb-server-core-10.6'],
  ['mysql-server-core'],
  ['mysql-server-core-8.0'],
];

/** `npm start` and the tests share one unpacked server. */
const unpackedServer = fileURLToPath(new URL('../../.data/database/server', import.meta.url));

/**
 * @param {NodeJS.Platform} platform
 * @param {ServerKind} [kind]
 */
export const installAdvice = (
  platform,
  kind = 'mariadb',
) => `Spool keeps its tasks in MySQL or MariaDB, and this machine has no suitable server. Do one of these:
  1. install one: ${platform === 'darwin' ? `brew install ${kind}` : `the package ${kind}-server`}; Spool starts a private server
  2. set DATABASE_URL=mysql://user:password@host:3306/name to a running server
  3. in a clone of Spool, docker compose -f docker/compose.yaml up: MySQL and Spool in containers
SPOOL_MYSQLD=/path/to/${kind === 'mysql' ? 'mysqld' : 'mariadbd'} names a server in an unusual place.`;

/**
 * Parses the output of `mysqld --version`. The name of the binary is not reliable: Debian's `mysqld` is a link to
 * MariaDB.
 *
 * @param {string} output
 * @returns {ServerVersion | undefined} undefined for another program
 */
export function parseServerVersion(output) {
  const version = /\bVer (\d+\.\d+\.\d+)/.exec(output)?.[1];
  if (version === undefined) return undefined;
  return { kind: /mariadb/i.test(output) ? 'mariadb' : 'mysql', version };
}

/**
 * @param {ServerVersion} server
 * @returns {boolean} whether Spool runs on it
 */
export function isSupported({ kind, version }) {
  const parts = version.split('.').map(Number);
  const oldest = oldestSupported[kind];
  const differing = oldest.findIndex((part, index) => parts[index] !== part);
  return differing === -1 || (parts[differing] ?? 0) > (oldest[differing] ?? 0);
}

/** @param {string} folder */
const formulaFoldersIn = (folder) =>
  (existsSync(folder) ? readdirSync(folder) : [])
    .filter((name) => /^(mariadb|mysql|percona-server)(@|$)/.test(name))
    .map((name) => path.join(folder, name, 'bin'));

/**
 * @param {string} searchPath the environment's PATH
 * @param {readonly string[]} [formulaFolders] where Homebrew keeps its formulae
 * @returns {string[]} the paths of possibly installed servers, in order of preference
 */
export function serverCandidates(searchPath, formulaFolders = homebrewFolders) {
  const onPath = searchPath.split(path.delimiter).filter((folder) => folder !== '');
  const folders = [...onPath, ...serverFolders, ...formulaFolders.flatMap(formulaFoldersIn)];
  return serverNames.flatMap((name) => [...new Set(folders)].map((folder) => path.join(folder, name)));
}

/**
 * Runs a binary to find out its kind and version.
 *
 * @param {string} binary
 * @param {Pick<DatabaseServer, 'baseDirectory' | 'environment'>} [context]
 * @param {(cause: string) => void} [onUnfit]
 * @returns {DatabaseServer | undefined} undefined when it does not run or is too old
 */
export function inspectServer(binary, context = { environment: process.env }, onUnfit = () => {}) {
  const options = { encoding: /** @type {const} */ ('utf8'), env: context.environment };
  const { status, stdout, stderr, error } = spawnSync(binary, ['--no-defaults', '--version'], options);
  const version = status === 0 ? parseServerVersion(stdout) : undefined;
  if (version !== undefined && isSupported(version)) return { ...version, binary, ...context };
  if (version !== undefined) onUnfit(`${binary} has the version ${version.version}, which is too old.`);
  else onUnfit(`${binary} does not run as a server. ${error?.message ?? stderr.trim().split('\n')[0]}`);
  return undefined;
}

/**
 * Finds at most one server of each kind: named ones first, then those on PATH.
 *
 * @param {object} [options]
 * @param {(string | undefined)[]} [options.named] binaries that the user named; each must be a supported server
 * @param {string} [options.searchPath]
 * @param {(cause: string) => void} [options.onUnfit] called for each installed server that is passed over
 * @returns {DatabaseServer[]}
 * @throws when a named binary is not a supported server
 */
export function findServers({ named = [], searchPath = process.env['PATH'] ?? '', onUnfit } = {}) {
  /** @type {Map<string, DatabaseServer>} */
  const byKind = new Map();
  for (const binary of named) {
    if (binary === undefined || binary === '') continue;
    const server = inspectServer(binary, undefined, (cause) => {
      throw new Error(`${binary} is not a server of MariaDB 10.6 or MySQL 8.0.13, or newer.\n${cause}`);
    });
    if (server !== undefined && !byKind.has(server.kind)) byKind.set(server.kind, server);
  }
  const installed = serverCandidates(searchPath).filter((candidate) => existsSync(candidate));
  for (const binary of new Set(installed.map((candidate) => realpathSync(candidate)))) {
    const server = inspectServer(binary, undefined, onUnfit);
    if (server !== undefined && !byKind.has(server.kind)) byKind.set(server.kind, server);
  }
  return [...byKind.values()];
}

/**
 * @param {string} root the folder that a server was unpacked into
 * @returns {DatabaseServer | undefined}
 */
function findUnpackedServer(root) {
  const environment = unpackedEnvironment(root);
  const candidates = serverCandidates('', []).map((candidate) => path.join(root, candidate));
  for (const candidate of candidates.filter((file) => existsSync(file))) {
    const server = inspectServer(candidate, { baseDirectory: path.join(root, 'usr'), environment });
    if (server !== undefined) return server;
  }
  return undefined;
}

/**
 * Unpacks a server into `root`, once for all processes, or finds the one that is already there.
 *
 * @param {string} root
 * @returns {Promise<DatabaseServer | undefined>} undefined where the system is not Debian or Ubuntu, or offers no server
 */
function unpackServer(root) {
  return withExclusiveLock(`${root}.lock`, async () => {
    const existing = findUnpackedServer(root);
    if (existing !== undefined) return existing;
    return unpackPackages(root, packageSets) ? findUnpackedServer(root) : undefined;
  });
}

/**
 * The servers for tests: those that `SPOOL_TEST_MYSQLD` and `SPOOL_MYSQLD` name and those installed, at most one of
 * each kind; without any, an unpacked one.
 *
 * @returns {Promise<DatabaseServer[]>} MariaDB first
 */
export async function findTestServers() {
  const servers = findServers({ named: [process.env['SPOOL_TEST_MYSQLD'], process.env['SPOOL_MYSQLD']] });
  if (servers.length > 0) return servers.sort((left, right) => left.kind.localeCompare(right.kind));
  const unpacked = await unpackServer(path.normalize(unpackedServer));
  return unpacked === undefined ? [] : [unpacked];
}

/** @type {readonly ServerKind[]} */
const kinds = ['mariadb', 'mysql'];

/**
 * Chooses the server for the private database, and creates its data when missing. Existing data keeps its kind of
 * server. Where no installed server works, one is unpacked.
 *
 * @param {string} directory the folder of the private database
 * @param {(message: string) => void} report
 * @returns {Promise<DatabaseServer>}
 * @throws an error that names the cause for each server, and says how to install one
 */
export async function chooseServer(directory, report) {
  const dataOf = (/** @type {ServerKind} */ kind) => path.join(directory, `data-${kind}`);
  const owner = kinds.find((kind) => existsSync(dataOf(kind)));
  const causes = owner === undefined ? [] : [`The data in ${directory} needs a server of the kind ${owner}.`];
  const isWorking = async (/** @type {DatabaseServer | undefined} */ server) => {
    if (server === undefined || (owner ?? server.kind) !== server.kind) return false;
    const files = { dataDirectory: dataOf(server.kind), logFile: path.join(directory, 'server.log') };
    return await createData(server, files).then(
      () => true,
      (error) => {
        causes.push(error instanceof Error ? error.message : String(error));
        return false;
      },
    );
  };
  const root = path.join(directory, 'server');
  const named = process.env['SPOOL_MYSQLD'] || undefined;
  // Data that an unpacked server wrote stays with it: a server that is installed later may be older, or confined.
  const mark = path.join(directory, 'uses-unpacked-server');
  const unpackedBefore = named === undefined && existsSync(mark) ? [findUnpackedServer(root)] : [];
  const installed = findServers({ named: [named], onUnfit: (cause) => causes.push(cause) });
  for (const server of [...unpackedBefore, ...installed]) {
    if (server !== undefined && (await isWorking(server))) return server;
    if (named !== undefined && server?.binary === named && owner === undefined)
      throw new Error(causes.at(-1));
  }
  if (existsSync('/etc/debian_version') && unpackedBefore[0] === undefined) {
    report('No suitable database server is installed: unpacking one (once, about 60 MB)');
    const unpacked = await unpackServer(root);
    if (unpacked === undefined) causes.push('apt-get could not download a server that runs here.');
    else if (await isWorking(unpacked)) {
      writeFileSync(mark, '');
      return unpacked;
    }
  }
  throw new Error([...causes, installAdvice(process.platform, owner)].join('\n'));
}
