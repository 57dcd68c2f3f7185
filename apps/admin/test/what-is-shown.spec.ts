// @nightly It visits many pages in a browser.
import { describe, expect, it } from '@jest/globals';
import { SpoolClient } from '@spool/client';
import { signInNew } from '@spool/test-bed/support/callers.js';
import { until } from '@spool/test-bed/support/eventually.js';
import { enqueue, makeDeadTask, takeOne } from '@spool/test-bed/support/picture.js';
import { backdateEnqueues } from '@spool/test-bed/support/waits.js';
import { byHand } from '@spool/test-bed/support/database-faults.js';
import type { Locator, Page } from 'playwright-core';
import { rowsOf, setUpConsole, toast } from './support/console.js';
import { expectCount, expectGone, expectNoBarrier, expectShown } from './support/page-checks.js';

const nightly = { queue: 'mail', task: { payload: 1 }, specs: [{ cron: '30 2 * * *', timeZone: 'UTC' }] };

const stage = setUpConsole(async ({ client }) => {
  await client.queues.put('mail', {});
  await client.schedules.put('nightly', nightly);
});

const button = (scope: Page | Locator, name: string): Locator =>
  scope.getByRole('button', { name, exact: true });

describe('a form', () => {
  it('takes a count as the console shows it, and refuses one with a point', async () => {
    await stage.client.queues.put('counted', {});
    const page = await stage.open('/queues/counted?edit=yes');
    await expectShown(page.getByText('only to new tasks'));
    await page.getByLabel('Attempts', { exact: true }).fill('1.000');
    await button(page, 'Save').click();
    await expectShown(page.getByText('Write a whole number, such as 1000 or 1,000.'));

    await page.getByLabel('Attempts', { exact: true }).fill('1,000');
    await button(page, 'Save').click();

    await expectShown(toast(page, 'Changed counted'));
    expect((await stage.client.queues.get('counted')).maxAttempts).toBe(1_000);
  });

  it('says that its queue or schedule has been deleted', async () => {
    await stage.client.queues.put('gone', {});
    await stage.client.schedules.put('gone', nightly);
    for (const kind of ['schedule', 'queue']) {
      const page = await stage.open(`/${kind}s/gone?edit=yes`);
      await expectShown(button(page, 'Save'));
      await stage.client[`${kind}s`].delete('gone');
      await button(page, 'Save').click();
      await expectShown(toast(page, `The ${kind} has been deleted, so nothing was saved.`));
    }
  });

  it('refuses a past end of a hold at its field', async () => {
    await enqueue(stage.client, 'mail', { payload: 1, threadId: 'late' });
    const page = await stage.open('/threads/line?threadId=late');
    await button(page, 'Hold').click();
    await page.getByLabel('Until').fill('2020-01-01T12:00');
    await expectShown(page.getByRole('dialog').getByText('This time has passed.'));
    expect(await button(page, 'Hold thread').isDisabled()).toBe(true);
  });

  it.each(['/settings?part=operators&create=yes', '/settings?part=keys&create=yes', '/alerts?create=yes'])(
    'points out the queues that do not exist: %s',
    async (address) => {
      const page = await stage.open(address);
      const queues = page.getByRole('textbox', { name: 'Queues' });
      await queues.fill('ordres, Mail, ma*');
      await expectShown(page.getByText('No queue matches ordres or Mail yet.'));
      await queues.fill('mail');
      await expectGone(page.getByText('No queue matches'));
    },
  );

  it('does not open by its address for a role that cannot save it', async () => {
    const viewer = await signInNew(stage.spool, { queues: ['*'] });
    for (const address of [
      '/queues?create=yes',
      '/queues/mail?edit=yes',
      '/queues/mail?edit=push',
      '/queues/mail?enqueue=yes',
      '/schedules?create=yes',
      '/schedules/nightly?edit=yes',
      '/settings?part=operators&create=yes',
      '/settings?part=keys&create=yes',
    ]) {
      const panel = (await stage.open(address, viewer)).locator('.side-panel');
      await expectShown(panel.getByText('This needs the permission'));
      await expectCount(panel.locator('form'), 0);
    }
  });
});

it('tells two API keys of one name apart', async () => {
  const create = () => stage.client.apiKeys.create({ name: 'shop', scopes: ['admin'], queues: ['*'] });
  const [{ id, key }] = [await create(), await create()];
  await new SpoolClient({ url: stage.spool.url, apiKey: key }).queues.put('of-shop', {});

  const page = await stage.open('/settings?part=keys');
  await button(page, `Revoke shop (${id})`).click();
  await expectShown(page.getByText(`Revoke the key of shop (${id})?`));
  await stage.open('/audit?target=of-shop');
  await expectShown(page.getByRole('cell', { name: `key shop (${id})` }));
});

it('shows the whole values of an audit entry', async () => {
  const description = 'The invoices of the shop, which go out to the customers every night at two';
  await stage.client.queues.patch('mail', { description });
  const page = await stage.open('/audit?action=queue.patch');
  await rowsOf(page, 'Audit entries').first().getByText('queue.patch').click();

  const cell = page.getByRole('table', { name: 'Changes' }).getByRole('cell', { name: description });
  expect(await cell.evaluate((one) => one.scrollWidth <= one.clientWidth)).toBe(true);
  await expectNoBarrier(page);
});

it('names the task of a single restart, and says what has become of it after its undo', async () => {
  const { queues, operations, deadTasks, tasks } = stage.client;
  await queues.put('undone', {});
  const id = await makeDeadTask(stage.client, 'undone', { payload: 1 }, { message: 'Down' });
  const page = await stage.open(`/tasks/${id}`);
  await button(page, 'Restart').click();
  await button(page, 'Undo').click();
  await expectShown(toast(page, 'is dead again'));
  await deadTasks.restart({ ids: [id] });
  const { id: newId, leaseToken } = await takeOne(stage.client, 'undone');
  await tasks.complete(newId, { leaseToken });
  const [operation] = (await operations.list()).items;

  await stage.open(`/operations/${operation.id}`);
  await expectShown(page.getByText('The undo made 1 task dead again. Now 1 completed.'));
  await stage.open('/operations');
  await expectShown(page.getByText('1 completed'));
  await stage.open('/activity');
  await expectShown(page.getByText(`started operation ${operation.id} to restart task ${id} in undone`));
  await stage.open('/audit?action=dead-task.restart');
  await expectShown(page.getByRole('cell', { name: `task ${id}`, exact: true }));
});

describe('the list of threads', () => {
  const scheduledAt = new Date(Date.now() - 3_600_000).toISOString();

  it.each(['show=held', 'sort=size', 'show=all'])('names the queues of equal ids under %s', async (view) => {
    for (const queue of ['east', 'west']) {
      await stage.client.queues.put(queue, { threadScope: 'queue' });
      await enqueue(stage.client, queue, { payload: 1, threadId: 'twin' });
      await stage.client.threads.hold('twin', { queue, reason: 'An audit' });
    }
    const page = await stage.open(`/threads?${view}`);
    for (const queue of ['east', 'west'])
      await expectShown(page.getByRole('row').filter({ hasText: 'twin' }).getByText(`in ${queue}`));
  });

  it('says that no worker asks, as the page of the thread does, while a task is running', async () => {
    await stage.client.queues.put('busy', { keepaliveTimeoutMs: 3_600_000 });
    for (const threadId of ['busy-1', 'busy-2'])
      await enqueue(stage.client, 'busy', { payload: 1, threadId, scheduledAt });
    await backdateEnqueues(stage.spool, 'busy');
    await takeOne(stage.client, 'busy', 'silent');
    await until(
      'the call',
      async () => (await stage.client.workers.list({ queue: 'busy' })).items.length > 0,
    );
    await byHand(stage.spool, 'DELETE FROM workers');

    const page = await stage.open('/threads?show=all&queue=busy');

    await expectShown(page.getByText('No worker asks for tasks of busy.'));
  });

  it('says that it ends with its sample', async () => {
    const names = Array.from({ length: 50 }, (_, index) => `many-${index}`);
    for (const queue of names) {
      await stage.client.queues.put(queue, {});
      const many = Array.from({ length: queue === 'many-0' ? 30 : 1 }, (_, index) => `${queue}-${index}`);
      await stage.client.tasks.enqueueBatch(
        queue,
        many.map((threadId) => ({ payload: 1, threadId, scheduledAt })),
      );
    }
    await backdateEnqueues(stage.spool, ...names);

    const page = await stage.open('/threads?show=stuck&queue=many-0');

    await expectShown(page.getByText('Spool has looked only at a sample of the threads'));
  });
});
