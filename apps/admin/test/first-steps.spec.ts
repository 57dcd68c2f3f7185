// @nightly It follows long paths in a browser.
// @builds @spool/client
import { backdateEnqueues } from '@spool/test-bed/support/waits.js';
import { copyFile, mkdir, mkdtemp, rm, symlink, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { describe, expect, it } from '@jest/globals';
import type { Page } from 'playwright-core';
import { signInNew } from '@spool/test-bed/support/callers.js';
import { inRepository, runShell } from '@spool/test-bed/support/manual.js';
import { forAllTests } from '@spool/test-bed/support/spool.js';
import { setUpConsole } from './support/console.js';
import {
  expectGone,
  expectNoBarrier,
  expectShown,
  expectSoundPage,
  expectText,
  expectValue,
  expectCount,
} from './support/page-checks.js';

const stage = setUpConsole();

const folder = forAllTests(
  () => mkdtemp(path.join(tmpdir(), 'first-steps-')),
  (made) => rm(made, { recursive: true }),
);

/** Makes the folder a clone in which Spool was started. */
const prepareClone = async (): Promise<void> => {
  await copyFile(inRepository('package.json'), path.join(folder(), 'package.json'));
  await mkdir(path.join(folder(), 'dist/spool'), { recursive: true });
  await symlink(inRepository('libs'), path.join(folder(), 'dist/spool/libs'));
  await symlink(inRepository('node_modules'), path.join(folder(), 'node_modules'));
  await mkdir(path.join(folder(), '.data'));
  const credentials = JSON.stringify({ apiKey: stage.spool.apiKey });
  await writeFile(path.join(folder(), '.data/first-credentials.json'), credentials);
};

const stepsOf = (page: Page) => page.getByRole('region', { name: 'First steps' });
const click = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).click();

/** Opens the Overview, and expects that it has no first steps and makes no call for them. */
const expectNoSteps = async (): Promise<void> => {
  const calls: string[] = [];
  stage.tab.page.on('request', (request) => calls.push(request.url()));
  const page = await stage.open('/');
  await expectShown(page.getByRole('region', { name: 'Task counts' }));
  expect(await stepsOf(page).count()).toBe(0);
  expect(calls.filter((url) => url.includes('/v1/tasks?'))).toEqual([]);
};

describe('the first steps', () => {
  it('fit the role and the queues of the operator', async () => {
    const page = await stage.open('/', await signInNew(stage.spool, { role: 'operator', queues: ['*'] }));
    await expectText(page, 'An administrator creates queues.');

    await stage.open('/', await signInNew(stage.spool, { role: 'admin', queues: ['shop-*'] }));
    await expectValue(page.getByLabel('Name of the queue'), 'shop-hello');
  });

  it('stay hidden in a browser that hid them, until they are asked for', async () => {
    const page = await stage.open('/');
    await click(page, 'Hide the first steps');
    await click(page, 'Undo');
    await click(page, 'Hide the first steps');
    await page.reload();
    await click(page, 'Show the first steps');

    await expectSoundPage(page, '0 of 4 done');
  });

  it('are not shown in an installation with many queues, many tasks or an old queue', async () => {
    const { queues, tasks } = stage.client;
    const others = ['b', 'c', 'd'];
    for (const name of ['a', ...others]) await queues.put(name, {});
    await expectNoSteps();

    // The open page follows each change, so the next sign of use comes before the last one goes.
    const batch = await tasks.enqueueBatch(
      'a',
      Array.from({ length: 101 }, () => ({ payload: 1 })),
    );
    for (const name of others) await queues.delete(name);
    await expectNoSteps();

    await stage.spool.database.write((sql) =>
      sql.change("UPDATE queues SET created_at = created_at - INTERVAL 25 HOUR WHERE name = 'a'", []),
    );
    await tasks.deleteBatch(batch.tasks.map(({ id }) => id));
    await expectNoSteps();
    await queues.delete('a');
  });

  it('lead to a queue, two threads, a worker that runs and a restart, and then go away', async () => {
    const page = await stage.open('/');
    await page.getByLabel('Name of the queue').fill('No good');
    await expectShown(page.locator('.step-form [aria-invalid=true]'));
    await page.getByLabel('Name of the queue').fill('mail');
    await click(page, 'Create queue');
    await expectText(page, '1 of 4 done');
    await expectShown(page.locator('summary:focus', { hasText: 'Enqueue two threads' }));
    await page.keyboard.press('Tab');
    await page.keyboard.press('Enter');
    await expectText(page, '2 of 4 done');
    await stage.spool.database.write((sql) =>
      sql.change(
        'UPDATE tasks SET scheduled_at = scheduled_at - INTERVAL 1 MINUTE, ready_at = ready_at - INTERVAL 1 MINUTE',
        [],
      ),
    );
    await backdateEnqueues(stage.spool, 'mail');
    await expectShown(page.getByRole('heading', { name: 'No problems and 1 note' }));
    await expectNoBarrier(page);
    const codeOf = (name: string) => page.getByRole('region', { name, exact: true }).innerText();
    await prepareClone();
    await writeFile(path.join(folder(), 'worker.mjs'), await codeOf('Worker'));
    const commands = await codeOf('Commands');
    // sdks/test/first-steps.spec.ts runs these two, which need more than Node.
    for (const [name, file] of [
      ['Java', 'Worker.java'],
      ['Python', 'worker.py'],
    ]) {
      await page.getByRole('tab', { name }).click();
      await expectText(page, `Save this worker as ${file}`);
      expect(await codeOf('Worker')).toContain(`("${new URL(page.url()).origin}")`);
      expect(await codeOf('Commands')).toContain(file);
    }
    await page.getByRole('tab', { name: 'Push' }).click();
    const pushLink = page.getByRole('link', { name: 'Set the push address of mail' });
    expect(await pushLink.getAttribute('href')).toBe('/queues/mail?edit=push');

    const restart = async () => {
      await expectText(page, '3 of 4 done');
      await expectShown(page.getByRole('region', { name: 'History' }).getByText('The first try fails.'));
      for (const name of ['Sample threads', 'History'])
        await expectShown(
          page.getByRole('region', { name }).getByText('sample-ship', { exact: true }).last(),
        );
      await click(page, 'Restart the dead task');
    };
    const [output] = await Promise.all([
      runShell(commands, { folder: folder(), interruptAfterLines: 6 }),
      restart(),
    ]);

    expect(output.match(/\w+(?= sample-order-1)/g)).toEqual(['charge', 'pack', 'ship']);
    expect(output).toMatch(/: ship, but fail once\n$/);
    await expectCount(
      page.getByRole('region', { name: 'Sample threads' }).getByRole('link', { name: 'completed' }),
      6,
    );
    await expectText(page, '4 of 4 done');
    await expectNoBarrier(page);
    await stepsOf(page).getByRole('link', { name: 'Dead tasks' }).click();
    await expectGone(stepsOf(page));
    await page.getByRole('link', { name: 'Overview' }).click();
    await expectShown(page.getByRole('region', { name: 'Task counts' }));
    await expectGone(stepsOf(page));
  });
});
