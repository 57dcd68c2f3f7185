/**
 * `npm run test:image`: builds docker/Dockerfile from the files that git does not ignore, and runs the image against a
 * database. It uses Docker where an engine answers, and else buildah. `--engine buildah` or `--engine docker` chooses.
 */
import '../../system/system-check.cjs';
import { chmodSync, cpSync, existsSync, mkdtempSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import type { Page } from 'playwright-core';
import { preparePackages } from '../../build/prepare.ts';
import { startPrivateDatabase } from '../../private-database/disposable-database.ts';
import { findTestServers } from '../find-test-servers.ts';
import { findFreePort } from '../../system/free-port.ts';
import { findBrowser } from '../../system/find-browser.ts';
import { listenForStop } from '../../system/processes.ts';
import { serverAdvice } from '../test-servers.ts';
import { buildWithBuildah } from './buildah.ts';
import { checks } from './checks.ts';
import { outputOf } from './commands.ts';
import { buildWithDocker } from './docker.ts';
import type { Container, Image } from './engine.ts';

const root = fileURLToPath(new URL('../../..', import.meta.url));
/** The image's own user, and one as OpenShift assigns it: in group 0, and not in /etc/passwd. */
const users = [undefined, '1000680000:0'];
const stepTimeoutMs = 180_000;

const { signal, exitCode } = listenForStop();
const counts = { passed: 0, failed: 0 };
const cleanUps: (() => unknown)[] = [];

function fail(error: unknown) {
  counts.failed += 1;
  console.error(error instanceof Error ? error.message : error);
}

async function chooseEngine() {
  const { engine } = parseArgs({ options: { engine: { type: 'string' } } }).values;
  if (engine === 'buildah') return buildWithBuildah;
  if (engine === 'docker') return buildWithDocker;
  if (engine !== undefined) throw new Error('Use: npm run test:image [-- --engine buildah | docker]');
  return await outputOf(['docker', 'version'], signal).then(
    () => buildWithDocker,
    () => buildWithBuildah,
  );
}

/** Only their owner can read the copies, as in a clone under `umask 077`. */
async function copyWorkingTree(checkout: string) {
  const listed = await outputOf([
    'git',
    '-C',
    root,
    'ls-files',
    '-z',
    '--cached',
    '--others',
    '--exclude-standard',
  ]);
  for (const file of listed.split('\0').filter((name) => name !== '' && existsSync(path.join(root, name)))) {
    const copy = path.join(checkout, file);
    cpSync(path.join(root, file), copy, { dereference: true, recursive: true });
    chmodSync(copy, statSync(copy).mode & 0o700);
  }
}

const inTime = (step: Promise<unknown>) =>
  Promise.race([
    step,
    wait(stepTimeoutMs, undefined, { ref: false }).then(() => {
      throw new Error(`This step did not end within ${stepTimeoutMs / 1000} seconds.`);
    }),
  ]);

async function waitUntilReady(container: Container) {
  while (!container.output().includes('Spool is ready at ')) {
    if (container.hasEnded()) throw new Error(`The container has ended:\n${container.output()}`);
    await wait(100);
  }
}

async function testContainer(
  image: Image,
  { user, directory, page }: { user: string | undefined; directory: string; page: Page },
) {
  const ids = user ?? image.config.User;
  console.log(`\nThe container of user ${ids}`);
  const database = await startPrivateDatabase({ directory: mkdtempSync(path.join(directory, 'database-')) });
  cleanUps.push(() => database.kill());
  const port = await findFreePort();
  const url = `http://127.0.0.1:${port}`;
  const variables = [`DATABASE_URL=${database.url}`, 'HOST=127.0.0.1', `PORT=${port}`];
  const container = await image.start({ user, variables });
  cleanUps.push(() => container.remove());
  await inTime(waitUntilReady(container));
  const spool = (...options: string[]) => container.exec(['spool', '--url', url, ...options]);
  for (const [title, check] of Object.entries(checks)) {
    signal.throwIfAborted();
    try {
      await inTime(check({ container, config: image.config, ids, url, page, spool }));
      counts.passed += 1;
      console.log(`  ✓ ${title}`);
    } catch (error) {
      console.log(`  ✕ ${title}`);
      fail(error);
    }
  }
  if (counts.failed > 0) console.log(container.output());
}

async function testImage() {
  if (process.platform !== 'linux') throw new Error('This test needs Linux.');
  const build = await chooseEngine();
  await preparePackages(root, { signal });
  if ((await findTestServers()).length === 0) throw new Error(serverAdvice);
  const executablePath = await findBrowser(root, console.log);
  const directory = mkdtempSync(path.join(tmpdir(), 'spool-image-'));
  cleanUps.push(() => rmSync(directory, { recursive: true, force: true, maxRetries: 5 }));
  const checkout = path.join(directory, 'checkout');
  await copyWorkingTree(checkout);
  console.log('Building the image; this takes a few minutes');
  const image = await build({ checkout, directory, signal });
  cleanUps.push(() => image.remove?.());
  const { chromium } = await import('playwright-core');
  // Playwright's own handler would exit before the clean-up.
  const browser = await chromium.launch({ executablePath, handleSIGINT: false });
  cleanUps.push(() => browser.close());
  for (const user of users) await testContainer(image, { user, directory, page: await browser.newPage() });
  console.log(`\nCovered: ${image.description}.`);
}

await testImage().catch(fail);
for (const cleanUp of cleanUps.toReversed()) await Promise.resolve().then(cleanUp).catch(fail);
console.log(`\n${counts.passed} passed, ${counts.failed} failed`);
process.exitCode = exitCode() || Math.min(counts.failed, 1);
