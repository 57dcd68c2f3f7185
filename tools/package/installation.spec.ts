import { cpSync, existsSync, readFileSync, readdirSync, renameSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { afterEach, describe, expect, it, jest } from '@jest/globals';
import { findFreePort } from '@spool/test-bed/replica.js';
import { chromium } from 'playwright-core';
import { endStarter, start, stop, stopAll } from './installed-server.js';
import { makeProject, packAll, root, run } from './support.js';

jest.setTimeout(900_000);

afterEach(stopAll);

/** Works the thread until it is empty. The first step dies unless the program is told that it is mended. */
const worker = `
  import { readFileSync } from 'node:fs';
  import { SpoolClient } from 'spool/client';
  const { url, apiKey } = JSON.parse(readFileSync('.data/first-credentials.json', 'utf8'));
  const spool = new SpoolClient({ url, apiKey });
  for (;;) {
    const { tasks: [task] } = await spool.tasks.dequeue('orders', { workerId: 'shop', max: 5 });
    if (task === undefined) break;
    const { id, leaseToken, payload } = task;
    console.log(payload);
    if (payload === 'charge' && process.argv[2] !== 'mended')
      await spool.tasks.fail(id, { leaseToken, error: { message: 'No card' }, retryable: false });
    else await spool.tasks.complete(id, { leaseToken });
  }`;

const restartInBrowser = async (url: string, password: string): Promise<void> => {
  const browser = await chromium.launch({ executablePath: process.env['CHROME_PATH'] ?? '' });
  try {
    const page = await browser.newPage();
    await page.goto(`${url}/dlq?queue=orders&view=tasks`);
    await page.getByRole('textbox', { name: 'Username' }).fill('admin');
    await page.getByRole('textbox', { name: 'Password' }).fill(password);
    await page.getByRole('button', { name: 'Sign in' }).click();
    await page.getByRole('button', { name: 'Restart 1' }).click();
    await page.getByText('Restarted task 1 as').waitFor();
  } finally {
    await browser.close();
  }
};

const expectToWork = async (folder: string): Promise<void> => {
  const spool = (...command: string[]) => run(folder, 'npx', '--no', '--', 'spool', ...command);
  const url = `http://127.0.0.1:${await findFreePort()}`;
  writeFileSync(path.join(folder, 'spool.env'), 'PORT=abc\n');
  await expect(start(folder)).rejects.toThrow('These settings are wrong:\n  PORT');
  expect(existsSync(path.join(folder, '.data'))).toBe(false);
  writeFileSync(path.join(folder, 'spool.env'), `PORT=${new URL(url).port}\n`);
  writeFileSync(path.join(folder, '.env'), 'DATABASE_URL=the-database-of-the-shop\n');
  writeFileSync(path.join(folder, 'worker.js'), worker);
  const first = await start(folder);
  expect(first.output).toContain(`Spool is ready at ${url}`);
  for (const page of ['/docs', '/docs/start.js', '/docs/swagger-ui-bundle.js', '/openapi.json'])
    expect([page, (await fetch(url + page)).status]).toEqual([page, 200]);
  await spool('queues', 'create', 'orders');
  for (const step of ['"charge"', '"ship"'])
    await spool('enqueue', 'orders', step, '--thread', 'customer-42');
  expect(await run(folder, 'node', 'worker.js')).toBe('charge\nship\n');
  await restartInBrowser(url, /password (\S+)/.exec(first.output)?.[1] ?? '');
  expect(await spool('check')).toContain('No inconsistencies.');
  await spool('backup', 'shop.backup');
  await stop(first.server);
  expect(existsSync(path.join(folder, '.data/database/running.json'))).toBe(false);

  expect(await spool('migrate', 'status')).toContain('The schema is current.');
  expect(await spool('reset-admin')).toContain('Sign in as "admin"');
  const second = await start(folder);
  expect(second.output).not.toContain('first start');
  expect(await run(folder, 'node', 'worker.js', 'mended')).toBe('charge\n');
  await endStarter(second.server, 'SIGTERM', folder);

  renameSync(path.join(folder, '.data/database'), path.join(folder, '.data/database.old'));
  expect(await spool('restore', 'shop.backup')).toContain('Restored');
  await start(folder);
  expect(await run(folder, 'node', 'worker.js', 'mended')).toBe('charge\n');
};

/** The working tree as a repository, so that the test also sees what is not committed. */
const commitWorkingTree = async (): Promise<string> => {
  const folder = path.join(path.dirname(makeProject()), 'repository');
  const files = (
    await run(root, 'git', 'ls-files', '-z', '--cached', '--others', '--exclude-standard')
  ).split('\0');
  for (const file of files.filter((name) => name !== '' && existsSync(path.join(root, name))))
    cpSync(path.join(root, file), path.join(folder, file));
  await run(folder, 'git', 'init');
  await run(folder, 'git', 'add', '--all');
  await run(
    folder,
    'git',
    '-c',
    'user.name=Test',
    '-c',
    'user.email=test@example.com',
    'commit',
    '-qm',
    'Test',
  );
  return folder;
};

describe('The package spool', () => {
  it('installs from its tarball, without tests, and keeps a thread over a death, a restart and a stop', async () => {
    const folder = makeProject();
    await run(folder, 'npm', 'install', '--prefer-offline', (await packAll())('spool'));
    const installed = path.join(folder, 'node_modules', 'spool');
    const files = readdirSync(installed, { recursive: true, encoding: 'utf8' });
    expect(files.filter((file) => /\.spec\.|(^|\/)(test|prove|bench)\//.test(file))).toEqual([]);
    expect(
      readFileSync(path.join(installed, 'dist/spool/apps/api/dist/third-party-licences.txt'), 'utf8'),
    ).toContain('fastify ');
    expect(files).toContain('dist/spool/sbom.cdx.json');
    await expectToWork(folder);
    expect(await run(folder, 'npx', '--no', 'spool', 'demo')).toContain('yes');
  });

  // Plug'n'Play refuses every package that is not declared, and pnpm hides most.
  it.each([
    ['@yarnpkg/cli-dist@4.19.0', 'yarn', '.pnp.cjs'],
    ['pnpm@10.34.10', 'pnpm', 'node_modules/.pnpm'],
  ])('serves and works under %s, and stops when that is killed', async (release, name, layout) => {
    const [tools, folder] = [makeProject(), makeProject()];
    await run(tools, 'npm', 'install', '--prefer-offline', '--ignore-scripts', release);
    const manager = path.join(tools, 'node_modules/.bin', name);
    const registry = (await run(tools, 'npm', 'config', 'get', 'registry')).trim();
    const settings = { npmRegistryServer: registry, enableGlobalCache: false, enableTelemetry: false };
    writeFileSync(path.join(folder, '.yarnrc.yml'), JSON.stringify(settings));
    await run(folder, manager, 'add', `spool@file:${(await packAll())('spool')}`);
    expect(existsSync(path.join(folder, layout))).toBe(true);
    const url = `http://127.0.0.1:${await findFreePort()}`;
    writeFileSync(path.join(folder, 'spool.env'), `PORT=${new URL(url).port}\n`);
    const { server } = await start(folder, [manager]);
    for (const page of ['/', '/docs', '/docs/swagger-ui.css', '/docs/swagger-ui-bundle.js'])
      expect([page, (await fetch(url + page)).status]).toEqual([page, 200]);
    const spool = (...command: string[]) => run(folder, manager, 'spool', '--url', url, ...command);
    await spool('queues', 'create', 'orders');
    await spool('enqueue', 'orders', '1');
    await spool('work', 'orders', '--exec', 'cat > worked', '--until-empty');
    expect(readFileSync(path.join(folder, 'worked'), 'utf8').trim()).toBe('1');
    expect(await spool('check')).toContain('No inconsistencies.');
    await endStarter(server, 'SIGKILL', folder);
  });

  it('does the same from a git URL', async () => {
    const folder = makeProject();
    await run(folder, 'npm', 'install', '--prefer-offline', `git+file://${await commitWorkingTree()}`);
    await expectToWork(folder);
  });
});
