/**
 * Finds the programs that tests run for real, such as a proxy or curl: installed ones, else the distribution's
 * packages, unpacked into a folder of the repository without administrator rights and without changing the system.
 */
import { existsSync } from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { unpackedEnvironment, unpackPackages } from './debian-packages.ts';
import { withExclusiveLock } from './processes.ts';

export interface FoundProgram {
  path: string;
  /** The folder that its packages were unpacked into; undefined when it is installed. */
  root: string | undefined;
  /** The environment to start it with. */
  environment: NodeJS.ProcessEnv;
}

/** The folder of all that the tests unpack. */
export const programCache = fileURLToPath(
  new URL('../../node_modules/.cache/spool-programs', import.meta.url),
);

/** Folders that distributions use without adding them to everybody's PATH. */
const systemFolders = ['/usr/local/sbin', '/usr/sbin', '/sbin'];
const unpackedFolders = ['usr/bin', 'usr/sbin', 'bin', 'sbin'];

/**
 * @param searchPath the environment's PATH
 * @returns the paths of a possibly installed program, in order of preference
 */
export function programCandidates(name: string, searchPath: string): string[] {
  const folders = [...searchPath.split(path.delimiter).filter((folder) => folder !== ''), ...systemFolders];
  return [...new Set(folders)].map((folder) => path.join(folder, name));
}

const installAdvice = (packages: readonly string[]) =>
  `install ${packages.join(' and ')}. ` +
  (existsSync('/etc/debian_version')
    ? 'apt-get could not download it, so check the network, the proxy and the sources of apt'
    : 'Only on Debian and Ubuntu can the tests unpack it themselves');

export const folderOfPackages = (packages: readonly string[]) => path.join(programCache, packages.join('+'));

/**
 * Unpacks packages into the cache, once for all processes.
 *
 * @returns the folder; undefined when the system does not offer the packages
 */
export async function unpackOnce(packages: readonly string[]): Promise<string | undefined> {
  const root = folderOfPackages(packages);
  return withExclusiveLock(`${root}.lock`, async () =>
    existsSync(root) || unpackPackages(root, [packages]) ? root : undefined,
  );
}

/**
 * Finds a file of packages that is not a program, such as a library that another program loads.
 *
 * @param wanted the file's absolute path without the first slash
 * @throws an error that says how to install it
 */
export async function findPackageFile({
  file,
  packages,
}: {
  file: string;
  packages: readonly string[];
}): Promise<FoundProgram> {
  const installed = path.join('/', file);
  if (existsSync(installed)) return { path: installed, root: undefined, environment: process.env };
  const root = await unpackOnce(packages);
  if (root !== undefined && existsSync(path.join(root, file))) {
    return { path: path.join(root, file), root, environment: unpackedEnvironment(root) };
  }
  throw new Error(`${installed} is not on this machine: ${installAdvice(packages)}.`);
}

/**
 * Finds a program on PATH, else in Debian's packages.
 *
 * @param wanted the packages without their dependencies
 * @throws an error that says how to install it
 */
export async function findProgram({
  name,
  packages,
}: {
  name: string;
  packages: readonly string[];
}): Promise<FoundProgram> {
  const installed = programCandidates(name, process.env['PATH'] ?? '').find((file) => existsSync(file));
  if (installed !== undefined) return { path: installed, root: undefined, environment: process.env };
  const root = await unpackOnce(packages);
  const unpacked = unpackedFolders
    .map((folder) => path.join(root ?? programCache, folder, name))
    .find((file) => existsSync(file));
  if (root !== undefined && unpacked !== undefined) {
    return { path: unpacked, root, environment: unpackedEnvironment(root) };
  }
  throw new Error(`The program ${name} is not on this machine: ${installAdvice(packages)}.`);
}
