import { describe, expect, it } from '@jest/globals';
import { setUpConsole } from '../support/console.js';
import { noteBusyHour } from '../support/filled-tables.js';
import { fillForPicture } from '../support/picture.js';
import { expectNoBarrier, expectSoundPage, expectSteadyPage, picturesOf, untilShown } from './page-checks.js';

const stage = setUpConsole(async ({ client, spool }) => {
  await fillForPicture(client);
  await client.schedules.put('nightly-report', {
    queue: 'exports',
    task: { type: 'report', payload: { format: 'pdf' } },
    specs: [{ cron: '30 2 * * *', timeZone: 'UTC' }],
  });
  await client.schedules.trigger('nightly-report');
  await noteBusyHour(spool.database);
});

/** Each page: its name, its address, and a text that it shows, on a phone too, when it is complete. */
const pages = [
  ['overview', '/', 'problem'],
  ['queues', '/queues', 'thumbnails'],
  ['create-queue', '/queues?create=yes', 'Keepalive timeout'],
  ['queue', '/queues/orders', 'Maximum run time'],
  ['enqueue', '/queues/orders?enqueue=yes', 'Dedup key'],
  ['tasks', '/tasks', 'ready'],
  ['task', '/tasks/1?tab=payload', 'Copy as curl'],
  ['dlq', '/dlq', 'HTTP_503'],
  ['dead-tasks', '/dlq?view=tasks', 'HTTP_503'],
  ['threads', '/threads', 'customer-'],
  ['schedules', '/schedules', 'nightly-report'],
  ['schedule', '/schedules/nightly-report', '02:30:00.000'],
  ['workers', '/workers', 'orders-worker-1'],
  ['audit', '/audit?action=queue.put', 'queue.put'],
  ['audit-entry', '/audit?open=6', 'Address'],
  ['account', '/settings', 'Sessions'],
  ['operators', '/settings?part=operators', 'May sign in'],
  ['operator', '/settings?part=operators&open=1', 'Reset password'],
  ['create-operator', '/settings?part=operators&create=yes', 'A random password'],
  ['api-keys', '/settings?part=keys', 'first key'],
  ['create-key', '/settings?part=keys&create=yes', 'dequeue and settle tasks'],
] as const;
const pictured: readonly string[] = ['queues', 'tasks', 'audit-entry', 'operator', 'api-keys'];
const picturedInBoth: readonly string[] = ['overview', 'dlq'];

const picturesOfPage = (name: string) => {
  if (picturedInBoth.includes(name)) return picturesOf(name);
  return pictured.includes(name) ? { light: `console-${name}-light` } : {};
};

describe('a page without barriers in light and in dark, on a desk and on a phone', () => {
  it.each(pages)('%s', async (name, path, text) => {
    const { page, faults } = await stage.open(path);

    await expectSoundPage(page, text, picturesOfPage(name));

    expect(faults).toEqual([]);
  });

  it('a task beside its list', async () => {
    const { page, faults } = await stage.open('/tasks?q=state:dead');
    await page.getByRole('table', { name: 'Tasks' }).locator('.table-row').nth(2).click();
    await page.getByText('It is dead').waitFor();
    await page.getByText('at deliver').waitFor();

    await expectNoBarrier(page, { light: 'console-task-light' });

    expect(faults).toEqual([]);
  });

  it('the popovers of buttons', async () => {
    const { page, faults } = await stage.open('/tasks?q=state:ready');
    await untilShown(page, 'resize');
    await page.getByRole('button', { name: 'Views' }).click();
    await page.getByLabel('Name of the view').waitFor();
    await page.getByLabel('Saved views: loading').waitFor({ state: 'detached' });
    await expectNoBarrier(page);
    await page.keyboard.press('Escape');
    await page.getByLabel('Name of the view').waitFor({ state: 'detached' });

    await page.getByRole('button', { name: 'Account and display' }).click();
    await page.getByRole('button', { name: 'Sign out' }).waitFor();

    await expectNoBarrier(page);
    expect(faults).toEqual([]);
  });

  it('the keys and the palette', async () => {
    const { page, faults } = await stage.open('/tasks');
    await untilShown(page, 'ready');
    await page.keyboard.press('?');
    await page.getByRole('dialog', { name: 'Keyboard shortcuts' }).getByText('Next row').waitFor();
    await expectNoBarrier(page);
    await page.keyboard.press('Escape');
    await page.getByRole('dialog', { name: 'Keyboard shortcuts' }).waitFor({ state: 'detached' });

    await page.keyboard.press('ControlOrMeta+k');
    await page.getByText('Create a queue').waitFor();

    await expectNoBarrier(page);
    expect(faults).toEqual([]);
  });

  it('the sign-in form', async () => {
    const { page, faults } = await stage.openSignedOut('/sign-in');
    await page.getByRole('heading', { name: 'Sign in to Spool' }).waitFor();

    await expectSteadyPage(page);

    expect(faults).toEqual([]);
  });
});
