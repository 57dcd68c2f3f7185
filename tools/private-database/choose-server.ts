/** Chooses the server of the private database. */
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { unpackPackages } from '../system/debian-packages.ts';
import { createData } from './create-data.ts';
import {
  findAllServers,
  findUnpackedServer,
  firstOfEachKind,
  serverKinds,
  unpackServer,
  type DatabaseServer,
  type OnUnfit,
} from './find-server.ts';
import {
  compareVersions,
  isOfOlderLine,
  lineOf,
  nameOf,
  newestLineAfter,
  upgradeOf,
  type ServerKind,
  type ServerVersion,
} from './server-versions.ts';

/** Where servers come from. */
interface Machine {
  /** The binary that the user named. */
  named: string | undefined;
  find: typeof findAllServers;
  /** Undefined on a system without Debian's packages. */
  unpack: typeof unpackPackages | undefined;
}

const thisMachine = (): Machine => ({
  named: process.env['SPOOL_MYSQLD'] || undefined,
  find: findAllServers,
  unpack: existsSync('/etc/debian_version') ? unpackPackages : undefined,
});

/** @param line where the newest version does not do */
function packageOf(platform: NodeJS.Platform, kind: ServerKind, line?: string) {
  if (platform === 'darwin') return `brew install ${kind}${line === undefined ? '' : `@${line}`}`;
  return `the package ${kind}-server${line === undefined ? '' : ` of such a version`}`;
}

export const installAdvice = (
  platform: NodeJS.Platform,
) => `Spool keeps its tasks in MySQL or MariaDB, and this machine has no suitable server. Do one of these:
  1. install one: ${packageOf(platform, 'mariadb')}; Spool starts a private server
  2. set DATABASE_URL=mysql://user:password@host:3306/name to a running server
  3. in a clone of Spool, docker compose -f docker/compose.yaml up: MySQL and Spool in containers
SPOOL_MYSQLD=/path/to/mariadbd names a server in an unusual place.`;

/**
 * The advice for existing data. It names no other database, since that would lack the data.
 *
 * @param last the server that last ran over the data
 */
export function upgradeAdvice(directory: string, last: ServerVersion, platform: NodeJS.Platform) {
  const oldest = nameOf({ ...last, version: upgradeOf(last) ?? lineOf(last.version) });
  const newestLine = newestLineAfter(last);
  return (
    `The data in ${directory} is kept, and needs ${oldest} or newer${newestLine === undefined ? '' : `, up to ${newestLine}`}. ` +
    `Install it (${packageOf(platform, last.kind, newestLine)}), ` +
    `or name it in SPOOL_MYSQLD=/path/to/${last.kind === 'mysql' ? 'mysqld' : 'mariadbd'}, and start again.`
  );
}

/**
 * Notes the server that has run over the data, so that no later start chooses one of an older line.
 *
 * @param directory the folder of the private database
 */
export const noteServer = (directory: string, { kind, version }: ServerVersion) =>
  writeFileSync(path.join(directory, `version-${kind}`), version);

const versionIn = (file: string) =>
  existsSync(file) ? /^\d+\.\d+\.\d+/.exec(readFileSync(file, 'utf8'))?.[0] : undefined;

/** The last version in MySQL's own record, which also has the starts that Spool has not noted. */
function recordedVersionOf(dataDirectory: string) {
  const file = path.join(dataDirectory, 'mysql_upgrade_history');
  if (!existsSync(file)) return undefined;
  return [...readFileSync(file, 'utf8').matchAll(/"version":\s*"(\d+\.\d+\.\d+)/g)].at(-1)?.[1];
}

/**
 * The server that last ran over the data. Without a note or a record, that is the first one of its kind: a server that
 * is too old for this version may have served an earlier one.
 *
 * @param tooOld the servers that were passed over, in order of preference
 * @returns undefined where there is no data
 */
function lastServerOf(directory: string, tooOld: readonly ServerVersion[]): ServerVersion | undefined {
  const kind = serverKinds.find((candidate) => existsSync(path.join(directory, `data-${candidate}`)));
  if (kind === undefined) return undefined;
  const known = [
    versionIn(path.join(directory, `version-${kind}`)),
    recordedVersionOf(path.join(directory, `data-${kind}`)),
  ].filter((version) => version !== undefined);
  const newest = known.sort(compareVersions).at(-1);
  if (newest !== undefined) return { kind, version: newest };
  const created = versionIn(path.join(directory, `data-${kind}`, 'mysql_upgrade_info')) ?? '0.0.0';
  const passedOver = tooOld.find((server) => server.kind === kind)?.version ?? created;
  return { kind, version: isOfOlderLine(passedOver, created) ? created : passedOver };
}

/**
 * @param last the server that last ran over the data
 * @returns the lines that must run over the data before that version can
 */
function linesBetween(last: ServerVersion, version: string): string[] {
  const line = newestLineAfter(last);
  if (line === undefined || !isOfOlderLine(line, version)) return [];
  return [line, ...linesBetween({ ...last, version: line }, version)];
}

/**
 * @param last the server that last ran over the data
 * @returns why the next one cannot take the data over
 */
function obstacleOf(last: ServerVersion, next: ServerVersion): string | undefined {
  if (isOfOlderLine(next.version, last.version)) return 'is older than the data';
  const skipped = linesBetween(last, next.version);
  if (skipped.length === 0) return undefined;
  const starts = skipped.map((line) => `a start with MySQL ${line}`).join(' and then ');
  return `opens the data of MySQL ${lineOf(last.version)} only after ${starts}`;
}

/**
 * Chooses the server for the private database, and creates its data when missing. Existing data keeps its kind of
 * server, and goes to an older line only where the user names it. Where no installed server works, one is unpacked.
 *
 * @param directory the folder of the private database
 * @throws an error that names the cause for each server, and says which one to install
 */
export async function chooseServer(
  directory: string,
  report: (message: string) => void,
  { named, find, unpack }: Machine = thisMachine(),
): Promise<DatabaseServer> {
  const causes: string[] = [];
  const tooOld: ServerVersion[] = [];
  const onUnfit: OnUnfit = (cause, server) => {
    causes.push(cause);
    if (server !== undefined) tooOld.push(server);
  };
  const root = path.join(directory, 'server');
  // Data that an unpacked server wrote stays with it: a server that is installed later may be older, or confined.
  const mark = path.join(directory, 'uses-unpacked-server');
  const unpackedBefore =
    named === undefined && existsSync(mark) ? findUnpackedServer(root, onUnfit) : undefined;
  const installed = find({ named: [named], onUnfit });
  const last = lastServerOf(directory, tooOld);

  const isWorking = async (server: DatabaseServer) => {
    if (last !== undefined && last.kind !== server.kind) return false;
    const obstacle = last === undefined || server.binary === named ? undefined : obstacleOf(last, server);
    if (obstacle !== undefined) {
      causes.push(`${server.binary} is ${nameOf(server)}, which ${obstacle}.`);
      return false;
    }
    const dataDirectory = path.join(directory, `data-${server.kind}`);
    try {
      await createData(server, { dataDirectory, logFile: path.join(directory, 'server.log') });
      if (last === undefined) noteServer(directory, server);
      return true;
    } catch (error) {
      causes.push(error instanceof Error ? error.message : String(error));
      return false;
    }
  };

  // The next start prefers the first server of a kind, so no later one may create the data.
  const candidates = last === undefined ? firstOfEachKind(installed) : installed;
  for (const server of [unpackedBefore, ...candidates]) {
    if (server !== undefined && (await isWorking(server))) return server;
    if (named !== undefined && server?.binary === named && last === undefined) throw new Error(causes.at(-1));
  }
  if (unpack !== undefined && unpackedBefore === undefined) {
    const first = tooOld[0];
    const reason =
      first === undefined ? 'No suitable database server is installed' : `${nameOf(first)} is too old`;
    report(`${reason}: unpacking a server (once, about 60 MB)`);
    const kinds = last === undefined ? serverKinds : [last.kind];
    const unpacked = await unpackServer(root, { kinds, onUnfit, unpack });
    if (unpacked === undefined) causes.push('apt-get could not download a suitable server.');
    else if (await isWorking(unpacked)) {
      writeFileSync(mark, '');
      return unpacked;
    }
  }
  const advice =
    last === undefined ? installAdvice(process.platform) : upgradeAdvice(directory, last, process.platform);
  throw new Error([...causes, advice].join('\n'));
}
