// @slow It creates 450 queues and 250 workers.
import { describe, expect, it } from '@jest/globals';
import { until } from '@spool/test-bed/support/eventually.js';
import { enqueue, takeOne } from '@spool/test-bed/support/picture.js';
import type { Page } from 'playwright-core';
import { rowsOf, rowWith, setUpConsole } from './support/console.js';
import {
  expectGone,
  expectNoBarrier,
  expectParameter,
  expectShown,
  expectText,
  expectValue,
} from './support/page-checks.js';

const numbered = (prefix: string, count: number): string[] =>
  Array.from({ length: count }, (_, index) => `${prefix}-${String(index + 1).padStart(3, '0')}`);

/** Only the last queue and the last worker, by name and by age, have trouble. */
const [first, last, lastWorker] = ['team-001', 'team-450', 'worker-250'];
const threadId = 'order-7';

const stage = setUpConsole(async ({ client }) => {
  for (const queue of numbered('team', 449)) await client.queues.put(queue, {});
  for (const workerId of numbered('worker', 249)) await client.tasks.dequeue(first, { workerId });
  const error = { type: 'HTTP_503', message: 'The receiver answered 503' };
  await client.queues.put(last, { threadScope: 'queue', backoff: { initialMs: 3_600_000 } });
  for (const [queue, workerId] of [
    [first, 'worker-001'],
    [last, lastWorker],
  ]) {
    await enqueue(client, queue, { payload: null, threadId, type: `of-${queue}` });
    const { id, leaseToken } = await takeOne(client, queue, workerId);
    await client.tasks.complete(id, { leaseToken });
  }
  await client.tasks.enqueueBatch(
    last,
    Array.from({ length: 32 }, () => ({ payload: null })),
  );
  const { tasks } = await client.tasks.dequeue(last, { workerId: lastWorker, max: 32 });
  await client.tasks.failBatch(
    tasks.map(({ id, leaseToken }, index) => ({ id, leaseToken, error, retryable: index === 0 })),
  );
  await client.queues.patch('team-002', { deadLetter: { mode: 'forward', queue: last } });
  for (const queue of [first, last])
    await client.schedules.put(`report-of-${queue}`, {
      queue,
      specs: [{ cron: '0 3 1 1 *' }],
      task: { payload: null },
    });
  await until('the last worker', async () => (await client.workers.list({ queue: last })).items.length === 1);
});

const tile = (page: Page, label: string) =>
  page
    .getByRole('region', { name: 'Task counts' })
    .locator('.tile')
    .filter({ hasText: label })
    .locator('.tile-value');
const sidebarCount = (page: Page) => page.locator('.nav-count');
const picker = (page: Page, name: string) => page.getByRole('combobox', { name, exact: true });
const retryNow = (page: Page) => page.getByRole('button', { name: `Retry now in ${last}` });

const chooseByKeys = async (page: Page, label: string, text: string): Promise<void> => {
  await picker(page, label).pressSequentially(text);
  await expectShown(page.getByRole('option', { name: last }));
  await page.keyboard.press('Enter');
};

const expectOnlyOwnTask = async (page: Page, queue: string): Promise<void> => {
  const rows = rowsOf(page, 'Finished tasks of the thread');
  await expectShown(rows.filter({ hasText: `of-${queue}` }));
  expect(await rows.count()).toBe(1);
};

describe('a console with 450 queues and 250 workers', () => {
  it('counts the last queue in the tiles and the sidebar, and offers its retry', async () => {
    const page = await stage.open('/');

    await expectShown(tile(page, 'Dead').filter({ hasText: /^31$/ }));
    await expectShown(tile(page, 'Backoff').filter({ hasText: /^1$/ }));
    await expectShown(sidebarCount(page).filter({ hasText: /^31 dead$/ }));
    await expectShown(retryNow(page));
    await expectShown(
      page.getByRole('region', { name: 'Health' }).getByRole('listitem').first().filter({ hasText: last }),
    );
  });

  it('shows the worker and the chart of the last queue on Queues', async () => {
    const page = await stage.open(`/queues?name=${last}`);
    const row = rowsOf(page, 'Queues').filter({ hasText: last });
    await expectShown(row.locator('.depth-sparkline'));

    const headers = await page
      .getByRole('table', { name: 'Queues' })
      .getByRole('columnheader')
      .allTextContents();
    await expectShown(row.getByRole('cell').nth(headers.indexOf('Workers')).filter({ hasText: /^1$/ }));
  });

  it.each(['/threads', '/workers', '/joins', '/schedules'])('filters %s by the last queue', async (path) => {
    const page = await stage.open(path);
    await picker(page, 'Queue').click();
    await expectText(page, '400 more. Type to narrow the list.');

    await chooseByKeys(page, 'Queue', '450');
    await expectParameter(page, 'queue', last);

    await picker(page, 'Queue').click();
    await page.getByRole('option', { name: 'All queues' }).click();
    await expectParameter(page, 'queue', null);
  });

  it('takes the only match of a part of a name at Tab', async () => {
    const page = await stage.open('/workers');
    await picker(page, 'Queue').fill('450');
    await expectShown(page.getByRole('option', { name: last }));
    await picker(page, 'Queue').press('Tab');
    await expectParameter(page, 'queue', last);
  });

  it('lists the schedules of one queue, and reads no counts for the sidebar or the picker', async () => {
    const paths: string[] = [];
    const note = (request) => paths.push(new URL(request.url()).pathname);
    stage.tab.page.on('request', note);
    const page = await stage.open(`/schedules?queue=${last}`);

    await expectShown(rowWith(page, 'Schedules', `report-of-${last}`));
    await expectShown(sidebarCount(page).filter({ hasText: '31' }));
    page.off('request', note);
    expect(await rowsOf(page, 'Schedules').count()).toBe(1);
    expect(paths.filter((path) => path.startsWith('/v1/queue') && path !== '/v1/queue-names')).toEqual([]);
    await picker(page, 'Queue').click();
    await expectNoBarrier(page);
  });

  it('offers the last queue for a move', async () => {
    const page = await stage.open(`/operations/plan?action=move&queue=${last}`);

    await chooseByKeys(page, 'New queue', '450');

    await expectValue(picker(page, 'New queue'), last);
  });

  it('pauses a key in the last queue', async () => {
    const page = await stage.open(`/queues/${first}`);
    await page.getByRole('button', { name: 'More actions' }).click();
    await page.getByRole('menuitem', { name: /Pause a key/ }).click();
    await page.getByLabel('Limit key').fill('acme');

    await chooseByKeys(page, 'Queues', '450');
    await page.getByLabel('Limit key').click();
    await page.getByRole('button', { name: 'Pause key', exact: true }).click();

    await expectText(page, `Paused key acme in ${first}, ${last}`);
  });

  it('keeps the forwarding to the last queue through Tab, Escape and a save', async () => {
    const page = await stage.open('/queues/team-002?edit=yes');
    const target = picker(page, 'Forwarded to');
    await expectShown(page.getByText('Dead and completed tasks'));
    if (!(await target.isVisible())) await page.getByText('Dead and completed tasks').click();
    await expectValue(target, last);

    await target.fill('team-1');
    await target.press('Escape');
    await expectValue(target, last);
    await target.focus();
    await target.press('Tab');
    await page.getByLabel('Dead tasks stay').selectOption('for a limited time');
    await page.getByLabel('Dead tasks are kept').fill('2d');
    await page.getByRole('button', { name: 'Save' }).click();

    await expectGone(target);
    expect(await stage.client.queues.get('team-002')).toMatchObject({
      deadLetter: { queue: last },
      retention: { deadMs: 172_800_000 },
    });
  });

  it('keeps the own thread of the last queue apart from the thread of the installation', async () => {
    await expectOnlyOwnTask(await stage.open(`/threads/line?threadId=${threadId}`), first);
    await expectOnlyOwnTask(await stage.open(`/threads/line?threadId=${threadId}&queue=${last}`), last);
  });
});
