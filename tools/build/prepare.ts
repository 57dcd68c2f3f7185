/** Installs the packages and builds the programs that a clone does not have yet. */
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { runQuietly, withExclusiveLock } from '../system/processes.ts';

interface Options {
  signal: AbortSignal;
}

/** `projects`: only these, and what they depend on. */
type BuildOptions = Options & { projects?: string[] };

interface LockedPackage {
  version?: string;
  integrity?: string;
  link?: boolean;
  optional?: boolean;
  devOptional?: boolean;
}

interface Lockfile {
  packages?: Record<string, LockedPackage>;
}

const sourceRoots = [
  'apps',
  'examples/src',
  'libs',
  'sdks/conformance/src',
  'tsconfig.base.json',
  'package-lock.json',
  'package.json',
  'tools',
];
const outputs = ['apps/api/dist/main.js', 'apps/admin/dist/index.html', 'dist/spool/package.json'];
const unbuiltFolders = new Set(['node_modules', 'dist', 'test', 'support', '.data']);

/**
 * Runs `action` while no other process prepares the same clone.
 *
 * @param root the repository
 */
function whileAlone(root: string, action: () => Promise<void>, { signal }: Options) {
  const onWait = () => console.log('Another process prepares packages and build: waiting for it');
  return withExclusiveLock(path.join(root, '.data', 'preparation.lock'), action, { signal, onWait });
}

/**
 * Installs missing packages.
 *
 * @param root the repository
 */
export function preparePackages(root: string, options: Options) {
  return whileAlone(root, () => ensurePackages(root, options), options);
}

/**
 * Installs missing packages and builds everything that has changed.
 *
 * @param root the repository
 */
export function prepareBuild(root: string, options: BuildOptions) {
  const prepare = async () => {
    await ensurePackages(root, options);
    await ensureBuild(root, options);
  };
  return whileAlone(root, prepare, options);
}

/**
 * Prepares the build and one project that it leaves out, such as the benchmark.
 *
 * @param root the repository
 * @param project the project's folder
 */
export function prepareProject(
  root: string,
  project: string,
  { signal, hasOwnPackages }: Options & { hasOwnPackages: boolean },
) {
  const run = (program: string, options: string[]) => runQuietly(program, options, { cwd: root, signal });
  const prepare = async () => {
    await ensurePackages(root, { signal });
    await ensureBuild(root, { signal });
    if (hasOwnPackages) {
      await ensurePackages(project, { signal });
      // The checks of `npm test` do not have these packages.
      await run(path.join(root, 'node_modules', '.bin', 'tsc'), ['-p', project]);
    }
    await run(process.execPath, [path.join(root, 'tools', 'build', 'compile.ts'), project]);
  };
  return whileAlone(root, prepare, { signal });
}

/**
 * Formats a document that a program has written.
 *
 * @param root the repository
 * @param document its path in the repository
 */
export async function formatDocument(root: string, document: string, signal: AbortSignal) {
  if (signal.aborted || !existsSync(path.join(root, document))) return;
  await runQuietly(path.join(root, 'node_modules', '.bin', 'oxfmt'), [document], { cwd: root, signal });
}

/**
 * Whether npm's record of the installed packages contains all that the lockfile names. Optional packages do not count:
 * they depend on the machine.
 */
export function isInstalled(wanted: Lockfile, installed: Lockfile) {
  return Object.entries(wanted.packages ?? {}).every(([location, entry]) => {
    if (!location.includes('node_modules/') || entry.optional || entry.devOptional) return true;
    const found = installed.packages?.[location];
    return found !== undefined && found.version === entry.version && found.integrity === entry.integrity;
  });
}

const readLockfile = (file: string): Lockfile => JSON.parse(readFileSync(file, 'utf8')) as Lockfile;

const secondsSince = (startedAt: number) => Math.round((performance.now() - startedAt) / 1000);

/** @param folder a folder with a lockfile */
async function ensurePackages(folder: string, { signal }: Options) {
  const installed = path.join(folder, 'node_modules', '.package-lock.json');
  const wanted = readLockfile(path.join(folder, 'package-lock.json'));
  if (existsSync(installed) && isInstalled(wanted, readLockfile(installed))) return;
  console.log('Packages: installing (npm ci); this takes a minute or two');
  const startedAt = performance.now();
  const options = ['ci', '--include=dev', '--include=optional', '--no-audit', '--no-fund'];
  await runQuietly('npm', options, { cwd: folder, signal });
  console.log(`Packages: installed in ${secondsSince(startedAt)} s`);
}

/** @param root the repository */
async function ensureBuild(root: string, { signal, projects }: BuildOptions) {
  // In node_modules, so that newly installed packages cause a new build.
  const record = path.join(root, 'node_modules', '.cache', 'spool-build');
  const sources = hashSources(root);
  const isCurrent = existsSync(record) && readFileSync(record, 'utf8') === sources;
  if (isCurrent && outputs.every((output) => existsSync(path.join(root, output)))) return;
  console.log(`Build: running${projects === undefined ? '' : ` for ${projects.join(', ')}`}`);
  const startedAt = performance.now();
  rmSync(record, { force: true });
  const nx = path.join(root, 'node_modules', '.bin', 'nx');
  const selection = projects === undefined ? [] : ['-p', ...projects];
  await runQuietly(nx, ['run-many', '-t', 'build', ...selection], { cwd: root, signal }).catch((error) => {
    throw explainBuildFailure(error, root);
  });
  mkdirSync(path.dirname(record), { recursive: true });
  if (projects === undefined) writeFileSync(record, sources);
  console.log(`Build: done in ${secondsSince(startedAt)} s`);
}

/**
 * Adds the remedy to a failure that the place of the repository has caused.
 *
 * @param root the repository
 */
export function explainBuildFailure(error: unknown, root: string) {
  const explain = (advice: string) => new Error(`${String(error)}\n${advice}`, { cause: error });
  // Nx obeys the `.gitignore` of every folder above an unpacked archive. A home folder whose settings are kept in git
  // often ignores `*`, and Nx then crashes on a workspace without files.
  if (String(error).includes("(reading 'allWorkspaceFiles')"))
    return explain(
      'The build finds no files, probably because a .gitignore in a folder above Spool ignores them. ' +
        "Run `git init` in Spool's folder, or move that folder elsewhere.",
    );
  if (/[#?]/.test(root))
    return explain(`The bundler cannot read a path with # or ?. Rename the folder ${root}.`);
  return error;
}

function hashSources(root: string) {
  const hash = createHash('sha256');
  for (const sourceRoot of sourceRoots) {
    const location = path.join(root, sourceRoot);
    for (const file of path.extname(location) === '' ? listSources(location) : [location]) {
      hash.update(path.relative(root, file)).update('\0').update(readFileSync(file)).update('\0');
    }
  }
  return hash.digest('hex');
}

/** @returns the files below it that a build may read */
function listSources(folder: string): string[] {
  if (!existsSync(folder)) return [];
  const entries = readdirSync(folder, { withFileTypes: true });
  return entries
    .sort((left, right) => (left.name < right.name ? -1 : 1))
    .flatMap((entry) => {
      const file = path.join(folder, entry.name);
      if (entry.isDirectory()) return unbuiltFolders.has(entry.name) ? [] : listSources(file);
      return /\.spec\.tsx?$/.test(entry.name) ? [] : [file];
    });
}
