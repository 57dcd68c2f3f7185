/** Finds or fetches the Chromium in which the tests open the console. */
import { spawnSync } from 'node:child_process';
import { existsSync, writeFileSync } from 'node:fs';
import { homedir } from 'node:os';
import path from 'node:path';
import { folderOfPackages, unpackOnce } from './find-program.ts';

/** The headless shell comes first: it has no window of its own to draw, and takes two thirds of the processor time. */
const browserNames = [
  'chromium-headless-shell',
  'chromium',
  'chromium-browser',
  'google-chrome',
  'google-chrome-stable',
  'chrome',
];
/** A user of a Mac who is no administrator installs into the home folder. */
const macBrowsers = ['/', homedir()].flatMap((base) =>
  ['Google Chrome', 'Chromium'].map((name) =>
    path.join(base, `Applications/${name}.app/Contents/MacOS/${name}`),
  ),
);
/** The browser looks for the data of `chromium-common` beside itself, even if that package is installed. */
const browserPackages = ['chromium-headless-shell', 'chromium-common', 'fonts-dejavu-core'];
const downloadTimeoutMs = 240_000;
const versionTimeoutMs = 30_000;

const browserAdvice = `The browser tests need Chromium or Chrome, and none runs on this machine. Do one of these:
  1. install it: the package chromium-headless-shell or chromium, or Google Chrome
  2. set CHROME_PATH=/path/to/chrome
  3. download one with Playwright: npx playwright-core install --with-deps chromium`;

function isWorkingBrowser(browser: string) {
  if (!existsSync(browser)) return false;
  return spawnSync(browser, ['--version'], { stdio: 'ignore', timeout: versionTimeoutMs }).status === 0;
}

function runInstaller(command: string, options: string[]) {
  const env = { ...process.env, DEBIAN_FRONTEND: 'noninteractive' };
  spawnSync(command, options, { stdio: 'ignore', timeout: downloadTimeoutMs, env });
}

function findInstalledBrowser() {
  const folders = (process.env['PATH'] ?? '').split(path.delimiter).filter((folder) => folder !== '');
  const candidates = browserNames.flatMap((name) => folders.map((folder) => path.join(folder, name)));
  return [...candidates, ...macBrowsers].find(isWorkingBrowser);
}

async function findPlaywrightBrowser() {
  const { chromium } = await import('playwright-core');
  return [chromium.executablePath()].find(isWorkingBrowser);
}

/**
 * Without a font, the browser draws no text, and every text is zero pixels wide. Fontconfig ignores the prefix
 * `relative` on a cache, and would write that cache into the working directory.
 */
const fontSettings = `<fontconfig>
  <dir prefix="relative">usr/share/fonts</dir>
  <cachedir prefix="xdg">fontconfig</cachedir>
  <alias><family>sans-serif</family><prefer><family>DejaVu Sans</family></prefer></alias>
  <alias><family>serif</family><prefer><family>DejaVu Serif</family></prefer></alias>
  <alias><family>monospace</family><prefer><family>DejaVu Sans Mono</family></prefer></alias>
</fontconfig>
`;

/** The script gives the unpacked browser its libraries and fonts, so `CHROME_PATH` can name it like any other. */
const startScript = `#!/bin/sh
root=$(dirname "$0")
for folder in "$root"/lib/*-linux-gnu "$root"/usr/lib/*-linux-gnu "$root"/usr/lib/*-linux-gnu/pulseaudio; do
  LD_LIBRARY_PATH=$folder\${LD_LIBRARY_PATH:+:$LD_LIBRARY_PATH}
done
export LD_LIBRARY_PATH FONTCONFIG_FILE="$root/fonts.conf" XDG_CACHE_HOME="$root/cache"
exec "$root/usr/lib/chromium/chromium-headless-shell" "$@"
`;

async function unpackBrowser(report: (message: string) => void) {
  if (!existsSync('/etc/debian_version')) return undefined;
  const script = path.join(folderOfPackages(browserPackages), 'start-browser');
  if (isWorkingBrowser(script)) return script;
  report("Browser: none is installed, trying to unpack the distribution's (once, about 200 MB)");
  const root = await unpackOnce(browserPackages);
  if (root === undefined) return undefined;
  writeFileSync(path.join(root, 'fonts.conf'), fontSettings);
  writeFileSync(script, startScript, { mode: 0o755 });
  return [script].find(isWorkingBrowser);
}

/** @param root the repository */
function downloadBrowser(root: string, report: (message: string) => void) {
  report('Browser: downloading one with Playwright');
  const client = path.join(root, 'node_modules', 'playwright-core', 'cli.js');
  runInstaller(process.execPath, [client, 'install', '--no-shell', 'chromium']);
  return findPlaywrightBrowser();
}

function installBrowser(report: (message: string) => void) {
  if (process.getuid?.() !== 0 || !existsSync('/etc/debian_version')) return undefined;
  report('Browser: installing a package');
  runInstaller('apt-get', ['update']);
  for (const name of ['chromium-headless-shell', 'chromium']) {
    runInstaller('apt-get', ['install', '-y', '--no-remove', '--no-install-recommends', name]);
    const found = findInstalledBrowser();
    if (found !== undefined) return found;
  }
  return undefined;
}

/**
 * The browser for the tests: `CHROME_PATH`, else one that is on the machine, else Debian's unpacked package, else
 * Playwright's download. As the last resort, root installs the package.
 *
 * @param root the repository
 * @returns its path
 * @throws an error that says how to get one
 */
export async function findBrowser(root: string, report: (message: string) => void): Promise<string> {
  const named = process.env['CHROME_PATH'] ?? '';
  if (named !== '') {
    if (isWorkingBrowser(named)) return named;
    throw new Error(`CHROME_PATH=${named} does not run.\n${browserAdvice}`);
  }
  const found =
    findInstalledBrowser() ??
    (await findPlaywrightBrowser()) ??
    (await unpackBrowser(report)) ??
    (await downloadBrowser(root, report)) ??
    installBrowser(report);
  if (found === undefined) throw new Error(browserAdvice);
  return found;
}
