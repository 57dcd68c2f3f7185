/** Creates the data directory of a database server. */
import { spawn } from 'node:child_process';
import {
  closeSync,
  cpSync,
  existsSync,
  mkdirSync,
  openSync,
  readFileSync,
  realpathSync,
  renameSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import path from 'node:path';
import { causeInLog } from './server-log.ts';
import type { DatabaseServer } from './find-server.ts';

/** The options of every start. `--no-defaults` must come first. */
export const commonOptions = ({ baseDirectory }: DatabaseServer) => [
  '--no-defaults',
  // A server refuses to run as root without this option; other users must not name a user.
  ...(process.getuid?.() === 0 ? ['--user=root'] : []),
  ...(baseDirectory === undefined ? [] : [`--basedir=${baseDirectory}`]),
];

/**
 * Creates the data directory when missing. It is created under another name and renamed at the end, so that an
 * interrupted start leaves no incomplete data.
 *
 * @param files `options`: settings that the data keeps for good, such as the page size
 * @param template an initialised data directory to copy
 * @throws an error with the cause when the server cannot initialise it
 */
export async function createData(
  server: DatabaseServer,
  {
    dataDirectory,
    logFile,
    options = [],
  }: { dataDirectory: string; logFile: string; options?: readonly string[] },
  template?: string,
) {
  if (existsSync(dataDirectory)) return;
  const unfinished = `${dataDirectory}.unfinished`;
  rmSync(unfinished, { recursive: true, force: true });
  mkdirSync(unfinished, { recursive: true, mode: 0o700 });
  if (template !== undefined && existsSync(template)) {
    cpSync(template, unfinished, { recursive: true });
    // MySQL keeps its server_uuid in this file, and two servers must not share one.
    rmSync(path.join(unfinished, 'auto.cnf'), { force: true });
  } else await initialise(server, unfinished, logFile, options);
  renameSync(unfinished, dataDirectory);
}

/** MariaDB 11 renamed the files from `mysql_…` to `mariadb_…`. */
const systemScripts = ['system_tables', 'performance_tables', 'system_tables_data'];

/**
 * The SQL that creates MariaDB's system tables. `mariadb-install-db` sends the same, but it needs programs of the client
 * package and fails in a path with a space.
 */
function systemTablesOf({ binary }: DatabaseServer) {
  const prefix = path.resolve(realpathSync(binary), '..', '..');
  const folders = [prefix, '/usr'].flatMap((base) =>
    ['share/mariadb', 'share/mysql', 'share'].map((folder) => path.join(base, folder)),
  );
  const files = folders
    .flatMap((folder) =>
      ['mariadb', 'mysql'].map((name) =>
        systemScripts.map((script) => path.join(folder, `${name}_${script}.sql`)),
      ),
    )
    .find((scripts) => scripts.every((file) => existsSync(file)));
  if (files === undefined)
    throw new Error(`${binary} lacks the SQL files of its system tables in ${prefix}/share.`);
  const head = 'CREATE DATABASE IF NOT EXISTS mysql;\nUSE mysql;\nSET @auth_root_socket=NULL;';
  return [head, ...files.map((file) => readFileSync(file, 'utf8'))].join('\n');
}

async function initialise(
  server: DatabaseServer,
  dataDirectory: string,
  logFile: string,
  settings: readonly string[],
) {
  const isMariaDb = server.kind === 'mariadb';
  const input = isMariaDb ? systemTablesOf(server) : '';
  const temporary = `${dataDirectory}.tmp`;
  const options = [...commonOptions(server), `--datadir=${dataDirectory}`, `--tmpdir=${temporary}`];
  options.push(...settings, isMariaDb ? '--bootstrap' : '--initialize-insecure');
  mkdirSync(temporary, { recursive: true, mode: 0o700 });
  const log = openSync(logFile, 'w', 0o600);
  const exit = new Promise<string | number>((resolve) => {
    const child = spawn(server.binary, options, { env: server.environment, stdio: ['pipe', log, log] });
    // A server that ends early reports the reason in its log.
    child.stdin?.on('error', () => {}).end(input);
    child.once('error', (error) => resolve(error.message));
    child.once('close', (code, signal) => resolve(code ?? signal ?? 1));
  });
  const outcome = await exit.finally(() => {
    closeSync(log);
    rmSync(temporary, { recursive: true, force: true });
  });
  if (outcome !== 0)
    throw new Error(
      `${server.binary} could not create ${dataDirectory} (${outcome}). ${causeInLog(logFile)}`,
    );
  // mariadb-upgrade reads from this file which version the data has.
  if (isMariaDb) writeFileSync(path.join(dataDirectory, 'mysql_upgrade_info'), `${server.version}-MariaDB`);
}
