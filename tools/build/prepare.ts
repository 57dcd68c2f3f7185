/** Installs the packages and builds the programs that a clone does not have yet. */
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { runQuietly, withExclusiveLock } from '../system/processes.ts';

/** @typedef {{ signal: AbortSignal }} Options */
/** @typedef {Options & { projects?: string[] }} BuildOptions `projects`: only these, and what they depend on */

/**
 * @typedef {{ version?: string, integrity?: string, link?: boolean, optional?: boolean, devOptional?: boolean }} LockedPackage
 * @typedef {{ packages?: Record<string, LockedPackage> }} Lockfile
 */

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
 * @param {string} root the repository
 * @param {() => Promise<void>} action
 * @param {Options} options
 */
function whileAlone(root, action, { signal }) {
  const onWait = () => console.log('Another process prepares packages and build: waiting for it');
  return withExclusiveLock(path.join(root, '.data', 'preparation.lock'), action, { signal, onWait });
}

/**
 * Installs missing packages.
 *
 * @param {string} root the repository
 * @param {Options} options
 */
export function preparePackages(root, options) {
  return whileAlone(root, () => ensurePackages(root, options), options);
}

/**
 * Installs missing packages and builds everything that has changed.
 *
 * @param {string} root the repository
 * @param {BuildOptions} options
 */
export function prepareBuild(root, options) {
  const prepare = async () => {
    await ensurePackages(root, options);
    await ensureBuild(root, options);
  };
  return whileAlone(root, prepare, options);
}

/**
 * Prepares the build and one project that it leaves out, such as the benchmark.
 *
 * @param {string} root the repository
 * @param {string} project the project's folder
 * @param {Options & { hasOwnPackages: boolean }} options
 */
export function prepareProject(root, project, { signal, hasOwnPackages }) {
  const run = (/** @type {string} */ program, /** @type {string[]} */ options) =>
    runQuietly(program, options, { cwd: root, signal });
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
 * @param {string} root the repository
 * @param {string} document its path in the repository
 * @param {AbortSignal} signal
 */
export async function formatDocument(root, document, signal) {
  if (signal.aborted || !existsSync(path.join(root, document))) return;
  await runQuietly(path.join(root, 'node_modules', '.bin', 'oxfmt'), [document], { cwd: root, signal });
}

/**
 * Whether npm's record of the installed packages contains all that the lockfile names. Optional packages do not count:
 * they depend on the machine.
 *
 * @param {Lockfile} wanted
 * @param {Lockfile} installed
 */
export function isInstalled(wanted, installed) {
  return Object.entries(wanted.packages ?? {}).every(([location, entry]) => {
    if (!location.includes('node_modules/') || entry.optional || entry.devOptional) return true;
    const found = installed.packages?.[location];
    return found !== undefined && found.version === entry.version && found.integrity === entry.integrity;
  });
}

/** @param {string} file @returns {Lockfile} */
const readLockfile = (file) => /** @type {Lockfile} */ (JSON.parse(readFileSync(file, 'utf8')));

/** @param {number} startedAt */
const secondsSince = (startedAt) => Math.round((performance.now() - startedAt) / 1000);

/**
 * @param {string} folder a folder with a lockfile
 * @param {Options} options
 */
async function ensurePackages(folder, { signal }) {
  const installed = path.join(folder, 'node_modules', '.package-lock.json');
  const wanted = readLockfile(path.join(folder, 'package-lock.json'));
  if (existsSync(installed) && isInstalled(wanted, readLockfile(installed))) return;
  console.log('Packages: installing (npm ci); this takes a minute or two');
  const startedAt = performance.now();
  const options = ['ci', '--include=dev', '--include=optional', '--no-audit', '--no-fund'];
  await runQuietly('npm', options, { cwd: folder, signal });
  console.log(`Packages: installed in ${secondsSince(startedAt)} s`);
}

/**
 * @param {string} root the repository
 * @param {BuildOptions} options
 */
async function ensureBuild(root, { signal, projects }) {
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
 * @param {unknown} error
 * @param {string} root the repository
 */
export function explainBuildFailure(error, root) {
  const explain = (/** @type {string} */ advice) =>
    new Error(`${String(error)}\n${advice}`, { cause: error });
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

/** @param {string} root */
function hashSources(root) {
  const hash = createHash('sha256');
  for (const sourceRoot of sourceRoots) {
    const location = path.join(root, sourceRoot);
    for (const file of path.extname(location) === '' ? listSources(location) : [location]) {
      hash.update(path.relative(root, file)).update('\0').update(readFileSync(file)).update('\0');
    }
  }
  return hash.digest('hex');
}

/**
 * @param {string} folder
 * @returns {string[]} the files below it that a build may read
 */
function listSources(folder) {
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
