// @nightly It visits every page in a browser.
import { beforeEach, describe, expect, it } from '@jest/globals';
import { noteBusyHour } from '@spool/test-bed/support/filled-tables.js';
import { fillForPicture } from '@spool/test-bed/support/picture.js';
import { rowsOf, setUpConsole } from './support/console.js';
import {
  expectGone,
  expectNoBarrier,
  expectShown,
  expectSoundPage,
  expectSteadyPage,
  expectText,
  picturesOf,
} from './support/page-checks.js';
import { findUnclearControls } from './support/speech.js';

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

// The queues recover 40 seconds after the set-up, and the end of their problems rightly moves an open page.
// So each test keeps the problems that it has read first.
beforeEach(async () => {
  const firstBodies = new Map<string, string>();
  await stage.tab.page.route(/\/v1\/problems/, async (route) => {
    const response = await route.fetch();
    const body = firstBodies.get(response.url()) ?? (await response.text());
    if (response.ok()) firstBodies.set(response.url(), body);
    await route.fulfill({ status: response.status(), contentType: 'application/json', body });
  });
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
  ['dead-tasks', '/dlq?view=tasks', 'answered 503'],
  ['threads', '/threads', 'customer-'],
  ['schedules', '/schedules', 'nightly-report'],
  ['schedule', '/schedules/nightly-report', '02:30:00.000'],
  ['workers', '/workers', 'orders-worker-1'],
  ['alerts', '/alerts?create=yes', 'Send alerts for'],
  ['activity', '/activity', 'created queue'],
  ['audit', '/audit?action=queue.put', 'queue.put'],
  ['audit-entry', '/audit?open=6', 'Address'],
  ['account', '/settings', 'Sessions'],
  ['operators', '/settings?part=operators', 'May sign in'],
  ['operator', '/settings?part=operators&open=1', 'Change password'],
  ['create-operator', '/settings?part=operators&create=yes', 'A random password'],
  ['api-keys', '/settings?part=keys', 'first key'],
  ['create-key', '/settings?part=keys&create=yes', 'dequeue, complete and fail tasks'],
] as const;
const pictured: readonly string[] = ['queue'];
const picturedInBoth: readonly string[] = ['overview'];

/** These repeat with one purpose: each error of a queue offers the queue's retry, and one button opens the other's form. */
const sameAction = /^button "(Retry now in \w+|Enqueue)"$/;

const pageOf = (path: string): string => path.replace(/\?.*/, '');
const isFirstOfPage = (path: string): boolean =>
  pages.find(([, other]) => pageOf(other) === pageOf(path))?.[1] === path;

const picturesOfPage = (name: string) => {
  if (picturedInBoth.includes(name)) return picturesOf(name);
  return pictured.includes(name) ? { light: `console-${name}-light` } : {};
};

describe('a page without barriers in light and in dark, on a desk and on a phone', () => {
  it.each(pages)('%s', async (name, path, text) => {
    // Alone in its document, a page cannot rely on the styles of another one. Its panels and tabs follow it.
    const page = await (isFirstOfPage(path) ? stage.load(path) : stage.open(path));

    await expectSoundPage(page, text, picturesOfPage(name));
    await page.setViewportSize({ width: 1280, height: 800 });
    expect((await findUnclearControls(page)).filter((control) => !sameAction.test(control))).toEqual([]);
  });

  it('a task beside its list', async () => {
    const page = await stage.open('/tasks?q=state:dead');
    await rowsOf(page, 'Tasks').nth(2).click();
    await page.getByRole('button', { name: 'Show the trace' }).click();
    await expectShown(page.getByText('at deliver'));

    await expectNoBarrier(page, { light: 'console-task-light' });
  });

  it('the popovers of buttons', async () => {
    const page = await stage.open('/tasks?q=queue:exports');
    await expectText(page, 'report');
    await page.getByRole('button', { name: 'Views' }).click();
    await expectShown(page.getByLabel('Name of the view'));
    await expectGone(page.getByLabel('Saved views: loading'));
    await expectNoBarrier(page);
    await page.keyboard.press('Escape');
    await expectGone(page.getByLabel('Name of the view'));

    await page.getByRole('button', { name: 'Account and display' }).click();
    await expectShown(page.getByRole('button', { name: 'Sign out' }));

    await expectNoBarrier(page);
  });

  it('the keys and the palette', async () => {
    const page = await stage.open('/tasks?q=queue:exports');
    await expectText(page, 'report');
    await page.keyboard.press('?');
    await expectShown(page.getByRole('dialog', { name: 'Keyboard shortcuts' }).getByText('Next row'));
    await expectNoBarrier(page);
    await page.keyboard.press('Escape');
    await expectGone(page.getByRole('dialog', { name: 'Keyboard shortcuts' }));

    await page.keyboard.press('ControlOrMeta+k');
    await expectShown(page.getByText('Create a queue'));

    await expectNoBarrier(page);
  });

  it('the sign-in form', async () => {
    const page = await stage.load('/sign-in', null);
    await expectShown(page.getByRole('heading', { name: 'Sign in to Spool' }));

    await expectSteadyPage(page);
  });
});
