/**
 * Finds the programs that tests run for real, such as a proxy or a browser: installed ones, else the distribution's
 * packages, unpacked into a folder of the repository without administrator rights and without changing the system.
 *
 * @typedef {object} FoundProgram
 * @property {string} path
 * @property {string | undefined} root the folder that its packages were unpacked into; undefined when it is installed
 * @property {NodeJS.ProcessEnv} environment the environment to start it with
 */
import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { unpackedEnvironment, unpackPackages } from './debian-packages.mjs';
import { withExclusiveLock } from './processes.mjs';

const cache = fileURLToPath(new URL('../../node_modules/.cache/spool-programs', import.meta.url));

/** Folders that distributions use without adding them to everybody's PATH. */
const systemFolders = ['/usr/local/sbin', '/usr/sbin', '/sbin'];
const unpackedFolders = ['usr/bin', 'usr/sbin', 'bin', 'sbin'];

/**
 * @param {string} name
 * @param {string} searchPath the environment's PATH
 * @returns {string[]} the paths of a possibly installed program, in order of preference
 */
export function programCandidates(name, searchPath) {
  const folders = [...searchPath.split(path.delimiter).filter((folder) => folder !== ''), ...systemFolders];
  return [...new Set(folders)].map((folder) => path.join(folder, name));
}

/** @param {readonly string[]} packages */
const installAdvice = (packages) =>
  `install ${packages.join(' and ')}, or run on Debian or Ubuntu, where the packages are unpacked`;

/**
 * Unpacks packages into the cache, once for all processes.
 *
 * @param {readonly string[]} packages
 * @returns {Promise<string | undefined>} the folder; undefined when the system does not offer the packages
 */
async function unpackOnce(packages) {
  const root = path.join(cache, packages.join('+'));
  return withExclusiveLock(`${root}.lock`, async () =>
    existsSync(root) || unpackPackages(root, [packages]) ? root : undefined,
  );
}

/**
 * Finds a file of packages that is not a program, such as a library that another program loads.
 *
 * @param {{ file: string, packages: readonly string[] }} wanted the file's absolute path without the first slash
 * @returns {Promise<FoundProgram>}
 * @throws an error that says how to install it
 */
export async function findPackageFile({ file, packages }) {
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
 * @param {{ name: string, packages: readonly string[] }} wanted the packages without their dependencies
 * @returns {Promise<FoundProgram>}
 * @throws an error that says how to install it
 */
export async function findProgram({ name, packages }) {
  const installed = programCandidates(name, process.env['PATH'] ?? '').find((file) => existsSync(file));
  if (installed !== undefined) return { path: installed, root: undefined, environment: process.env };
  const root = await unpackOnce(packages);
  const unpacked = unpackedFolders
    .map((folder) => path.join(root ?? cache, folder, name))
    .find((file) => existsSync(file));
  if (root !== undefined && unpacked !== undefined) {
    return { path: unpacked, root, environment: unpackedEnvironment(root) };
  }
  throw new Error(`The program ${name} is not on this machine: ${installAdvice(packages)}.`);
}

/** The headless shell comes first: it has no window of its own to draw, and takes two thirds of the processor time. */
const browserNames = [
  'chromium-headless-shell',
  'chromium',
  'chromium-browser',
  'google-chrome',
  'google-chrome-stable',
  'chrome',
];
const macBrowsers = [
  '/Applications/Google Chrome.app/Contents/MacOS/Google Chrome',
  '/Applications/Chromium.app/Contents/MacOS/Chromium',
];
const downloadTimeoutMs = 240_000;
const versionTimeoutMs = 30_000;

const browserAdvice = `The browser tests need Chromium or Chrome, and none runs on this machine. Do one of these:
  1. install it: the package chromium-headless-shell or chromium, or Google Chrome
  2. set CHROME_PATH=/path/to/chrome
  3. download one with Playwright: npx playwright-core install --with-deps chromium`;

/** @param {string} browser */
function isWorkingBrowser(browser) {
  if (!existsSync(browser)) return false;
  return spawnSync(browser, ['--version'], { stdio: 'ignore', timeout: versionTimeoutMs }).status === 0;
}

/**
 * @param {string} command
 * @param {string[]} options
 */
function runInstaller(command, options) {
  const env = { ...process.env, DEBIAN_FRONTEND: 'noninteractive' };
  spawnSync(command, options, { stdio: 'ignore', timeout: downloadTimeoutMs, env });
}

function findInstalledBrowser() {
  const folders = (process.env['PATH'] ?? '').split(path.delimiter).filter((folder) => folder !== '');
  const candidates = browserNames.flatMap((name) => folders.map((folder) => path.join(folder, name)));
  return [...candidates, ...macBrowsers].find(isWorkingBrowser);
}

/**
 * @param {string} root the repository
 * @param {(message: string) => void} report
 */
async function downloadBrowser(root, report) {
  const { chromium } = await import('playwright-core');
  if (isWorkingBrowser(chromium.executablePath())) return chromium.executablePath();
  report('Browser: none is installed, downloading one with Playwright');
  const client = path.join(root, 'node_modules', 'playwright-core', 'cli.js');
  runInstaller(process.execPath, [client, 'install', '--no-shell', 'chromium']);
  return isWorkingBrowser(chromium.executablePath()) ? chromium.executablePath() : undefined;
}

/** @param {(message: string) => void} report */
function installBrowser(report) {
  if (process.getuid?.() !== 0 || !existsSync('/etc/debian_version')) return undefined;
  report('Browser: installing a package');
  runInstaller('apt-get', ['update']);
  for (const name of ['chromium-headless-shell', 'chromium']) {
    runInstaller('apt-get', ['install', '-y', '--no-install-recommends', name]);
    const found = findInstalledBrowser();
    if (found !== undefined) return found;
  }
  return undefined;
}

/**
 * The browser for the tests: `CHROME_PATH`, else an installed one, else Playwright's, else, for root on Debian or
 * Ubuntu, the package.
 *
 * @param {string} root the repository
 * @param {(message: string) => void} report
 * @returns {Promise<string>} its path
 * @throws an error that says how to get one
 */
export async function findBrowser(root, report) {
  const named = process.env['CHROME_PATH'] ?? '';
  if (named !== '') {
    if (isWorkingBrowser(named)) return named;
    throw new Error(`CHROME_PATH=${named} does not run.\n${browserAdvice}`);
  }
  const found = findInstalledBrowser() ?? (await downloadBrowser(root, report)) ?? installBrowser(report);
  if (found === undefined) throw new Error(browserAdvice);
  return found;
}
