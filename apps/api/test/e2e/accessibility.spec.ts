import { describe, expect, it } from '@jest/globals';
import type { Page } from 'playwright-core';
import { findBarriers, setUpConsole, takePicture } from '../support/console.js';
import { noteBusyHour } from '../support/filled-tables.js';
import { fillForPicture } from '../support/picture.js';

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

const phone = { width: 390, height: 844 };
const colorSchemes = ['light', 'dark'] as const;

/** Each page: its name, its address, and a text that it shows, on a phone too, when it is complete. */
const pages = [
  ['overview', '/', 'problem'],
  ['queues', '/queues', 'thumbnails'],
  ['create-queue', '/queues?create=yes', 'Keepalive timeout'],
  ['queue', '/queues/orders', 'Maximum run time'],
  ['enqueue', '/queues/orders?enqueue=yes', 'Dedup key'],
  ['tasks', '/tasks', 'ready'],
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
const pictured: readonly string[] = [
  'overview',
  'queues',
  'tasks',
  'dlq',
  'audit-entry',
  'operator',
  'api-keys',
];
const picturedInDark: readonly string[] = ['overview', 'dlq'];

/** Buttons that their cell cuts off, and facts that overlap the next one. */
const partsCutOff = `[
  ...[...document.querySelectorAll('.cell button')].filter(
    (button) => button.getBoundingClientRect().right > button.closest('.cell').getBoundingClientRect().right,
  ),
  ...[...document.querySelectorAll('.facts dd')].filter((fact) => fact.scrollWidth > fact.clientWidth),
].map((part) => part.textContent)`;

/** How far parts of the page moved while it loaded: 1 is all of the page by its whole height. */
const layoutShift = `(() => {
  const observer = new PerformanceObserver(() => {});
  observer.observe({ type: 'layout-shift', buffered: true });
  return observer.takeRecords().reduce((sum, { value, hadRecentInput }) => sum + (hadRecentInput ? 0 : value), 0);
})()`;
const maxLayoutShift = 0.02;

const untilShown = (page: Page, text: string): Promise<void> =>
  page.getByText(text).filter({ visible: true }).first().waitFor();

const choose = async (page: Page, colorScheme: (typeof colorSchemes)[number]): Promise<void> => {
  await page.emulateMedia({ colorScheme });
  await page.locator(`html[data-mantine-color-scheme="${colorScheme}"]`).waitFor();
};

const expectNoBarrier = async (page: Page): Promise<void> => {
  for (const colorScheme of colorSchemes) {
    await choose(page, colorScheme);
    expect([colorScheme, ...(await findBarriers(page))]).toEqual([colorScheme]);
  }
};

describe('a page without barriers in light and in dark, on a desk and on a phone', () => {
  it.each(pages)('%s', async (name, path, text) => {
    const { page, faults } = await stage.open(path);
    await untilShown(page, text);
    expect(await page.evaluate(layoutShift)).toBeLessThan(maxLayoutShift);
    if (pictured.includes(name)) await takePicture(page, `console-${name}-light`);
    await expectNoBarrier(page);
    if (picturedInDark.includes(name)) await takePicture(page, `console-${name}-dark`);

    await page.setViewportSize(phone);
    await untilShown(page, text);

    expect(await findBarriers(page)).toEqual([]);
    const overflow = await page.evaluate('document.documentElement.scrollWidth - window.innerWidth');
    expect(overflow).toBeLessThanOrEqual(0);
    expect(await page.evaluate(partsCutOff)).toEqual([]);
    expect(faults).toEqual([]);
  });

  it('a task beside its list', async () => {
    const { page, faults } = await stage.open('/tasks?q=state:dead');
    await page.getByRole('table', { name: 'Tasks' }).locator('.table-row').nth(2).click();
    await page.getByText('It is dead').waitFor();
    await page.getByText('at deliver').waitFor();
    await takePicture(page, 'console-task-light');
    await expectNoBarrier(page);

    await page.getByRole('tab', { name: 'Payload' }).click();
    await page.getByText('order', { exact: true }).waitFor();

    await expectNoBarrier(page);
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

    await expectNoBarrier(page);

    expect(faults).toEqual([]);
  });
});
