/** Uses an installed package as its user would, from the first start to a restore. */
import { existsSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { expect } from '@jest/globals';
import { findFreePort } from '../system/free-port.ts';
import { chromium } from 'playwright-core';
import { endStarter, start, stop } from './installed-server.ts';
import { run } from './support.ts';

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
    await page.getByText('later tasks have already completed').waitFor();
    await page.getByRole('button', { name: 'Restart anyway' }).click();
    await page.getByText('Restarted task 1 as').waitFor();
  } finally {
    await browser.close();
  }
};

export const expectToWork = async (folder: string): Promise<void> => {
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
  expect(first.output).not.toMatch(/^\(node:\d+\)/m);
  for (const page of ['/docs', '/docs/start.js', '/docs/swagger-ui-bundle.js', '/openapi.json'])
    expect([page, (await fetch(url + page)).status]).toEqual([page, 200]);
  await spool('queues', 'create', 'orders');
  for (const step of ['"charge"', '"ship"'])
    await spool('enqueue', 'orders', step, '--thread', 'customer-42');
  expect(await run(folder, 'node', 'worker.js')).toBe('charge\nship\n');
  const { password } = JSON.parse(
    readFileSync(path.join(folder, '.data/first-credentials.json'), 'utf8'),
  ) as { password: string };
  expect(first.output).not.toContain(password);
  await restartInBrowser(url, password);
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
