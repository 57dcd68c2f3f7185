/** Finds MariaDB and MySQL servers on this machine; on Debian and Ubuntu unpacks one where none is installed. */
import { spawnSync } from 'node:child_process';
import { existsSync, readdirSync, realpathSync, renameSync, rmSync } from 'node:fs';
import path from 'node:path';
import { unpackedEnvironment, unpackPackages } from '../system/debian-packages.ts';
import { withExclusiveLock } from '../system/processes.ts';
import { nameOf, upgradeOf, type ServerKind, type ServerVersion } from './server-versions.ts';

export type OnUnfit = (cause: string, tooOld?: ServerVersion) => void;

export interface DatabaseServer {
  kind: ServerKind;
  version: string;
  /** Path of `mariadbd` or `mysqld`. */
  binary: string;
  /** The `usr` folder of an unpacked server. */
  baseDirectory?: string;
  /** The environment to start its programs with. */
  environment: NodeJS.ProcessEnv;
}

const serverNames = ['mariadbd', 'mysqld'];

/** Folders that distributions use for servers without adding them to everybody's PATH. */
const serverFolders = ['/usr/sbin', '/usr/local/sbin', '/usr/libexec'];

/** Homebrew links no versioned formula, such as `mysql@8.4`, into PATH. */
const homebrewFolders = ['/opt/homebrew/opt', '/usr/local/opt', '/home/linuxbrew/.linuxbrew/opt'];

export const serverKinds: readonly ServerKind[] = ['mariadb', 'mysql'];

/** Package sets with a server but without its system service, in releases of Debian and Ubuntu. */
const packageSets = {
  mariadb: [['mariadb-server-core'], ['mariadb-server-core-10.6']],
  mysql: [['mysql-server-core'], ['mysql-server-core-8.0']],
};

/**
 * Parses the output of `mysqld --version`. The name of the binary is not reliable: Debian's `mysqld` is a link to
 * MariaDB.
 *
 * @returns undefined for another program
 */
export function parseServerVersion(output: string): ServerVersion | undefined {
  const version = /\bVer (\d+\.\d+\.\d+)/.exec(output)?.[1];
  if (version === undefined) return undefined;
  return { kind: /mariadb/i.test(output) ? 'mariadb' : 'mysql', version };
}

const formulaFoldersIn = (folder: string) =>
  (existsSync(folder) ? readdirSync(folder) : [])
    .filter((name) => /^(mariadb|mysql|percona-server)(@|$)/.test(name))
    .map((name) => path.join(folder, name, 'bin'));

/**
 * @param searchPath the environment's PATH
 * @param formulaFolders where Homebrew keeps its formulae
 * @returns the paths of possibly installed servers, in order of preference
 */
export function serverCandidates(
  searchPath: string,
  formulaFolders: readonly string[] = homebrewFolders,
): string[] {
  const onPath = searchPath.split(path.delimiter).filter((folder) => folder !== '');
  const folders = [...onPath, ...serverFolders, ...formulaFolders.flatMap(formulaFoldersIn)];
  return serverNames.flatMap((name) => [...new Set(folders)].map((folder) => path.join(folder, name)));
}

/**
 * Runs a binary to find out its kind and version.
 *
 * @returns undefined when it does not run or is too old
 */
export function inspectServer(
  binary: string,
  context: Pick<DatabaseServer, 'baseDirectory' | 'environment'> = { environment: process.env },
  onUnfit: OnUnfit = () => {},
): DatabaseServer | undefined {
  const options = { encoding: 'utf8' as const, env: context.environment };
  const { status, stdout, stderr, error } = spawnSync(binary, ['--no-defaults', '--version'], options);
  const version = status === 0 ? parseServerVersion(stdout) : undefined;
  if (version === undefined) {
    onUnfit(`${binary} does not run as a server. ${error?.message ?? stderr.trim().split('\n')[0]}`);
    return undefined;
  }
  const upgrade = upgradeOf(version);
  if (upgrade === undefined) return { ...version, binary, ...context };
  const needed = nameOf({ ...version, version: upgrade });
  onUnfit(`${binary} is ${nameOf(version)}, which is too old: Spool needs ${needed} or newer.`, version);
  return undefined;
}

interface Search {
  /** Binaries that the user named. Each must be a supported server. */
  named?: (string | undefined)[];
  searchPath?: string;
  /** Called for each installed server that is passed over. */
  onUnfit?: OnUnfit;
}

/**
 * Finds every server: named ones first, then those on PATH.
 *
 * @throws when a named binary is not a supported server
 */
export function findAllServers({
  named = [],
  searchPath = process.env['PATH'] ?? '',
  onUnfit,
}: Search = {}): DatabaseServer[] {
  const refuse: OnUnfit = (cause) => {
    throw new Error(cause);
  };
  const namedServers = named.map((binary) => (binary ? inspectServer(binary, undefined, refuse) : undefined));
  const installed = serverCandidates(searchPath).filter((candidate) => existsSync(candidate));
  const installedServers = [...new Set(installed.map((candidate) => realpathSync(candidate)))].map((binary) =>
    inspectServer(binary, undefined, onUnfit),
  );
  return [...namedServers, ...installedServers].filter((server) => server !== undefined);
}

export const firstOfEachKind = (servers: readonly DatabaseServer[]) =>
  servers.filter((server) => server === servers.find(({ kind }) => kind === server.kind));

/** Finds at most one server of each kind. */
export const findServers = (options?: Search) => firstOfEachKind(findAllServers(options));

/** @param root the folder that a server was unpacked into */
export function findUnpackedServer(root: string, onUnfit?: OnUnfit): DatabaseServer | undefined {
  const binary = serverCandidates('', [])
    .map((candidate) => path.join(root, candidate))
    .find((file) => existsSync(file));
  if (binary === undefined) return undefined;
  const context = { baseDirectory: path.join(root, 'usr'), environment: unpackedEnvironment(root) };
  return inspectServer(binary, context, onUnfit);
}

/**
 * Unpacks a server into `root`, once for all processes, or finds the one that is already there. Where the MariaDB of
 * the distribution is too old, its MySQL is tried. A server in `root` is replaced only by one that Spool runs on.
 *
 * @returns undefined where the system is not Debian or Ubuntu, or offers no server
 */
export function unpackServer(
  root: string,
  {
    kinds = serverKinds,
    onUnfit,
    unpack = unpackPackages,
  }: { kinds?: readonly ServerKind[]; onUnfit?: OnUnfit; unpack?: typeof unpackPackages } = {},
): Promise<DatabaseServer | undefined> {
  const onUnfitOffer: OnUnfit = (cause, tooOld) =>
    onUnfit?.(
      tooOld === undefined
        ? cause
        : `apt-get offers ${nameOf(tooOld)}, which is too old. It may offer a newer one after apt-get update.`,
    );
  return withExclusiveLock(`${root}.lock`, async () => {
    const existing = findUnpackedServer(root);
    if (existing !== undefined && kinds.includes(existing.kind)) return existing;
    const offer = `${root}.offer`;
    const isFitOffered = kinds.some(
      (kind) => unpack(offer, packageSets[kind]) && findUnpackedServer(offer, onUnfitOffer) !== undefined,
    );
    rmSync(isFitOffered ? root : offer, { recursive: true, force: true });
    if (!isFitOffered) return undefined;
    renameSync(offer, root);
    return findUnpackedServer(root);
  });
}
