import { expect, it } from '@jest/globals';
import type { Page } from 'playwright-core';
import { until } from '@spool/test-bed/support/eventually.js';
import { TaskCalls } from '@spool/test-bed/support/task-calls.js';
import { rowsOf, setUpConsole } from './support/console.js';

const stage = setUpConsole(async ({ spool }) => {
  const calls = new TaskCalls(spool.call);
  for (const queue of ['early', 'late']) {
    await calls.putQueue(queue);
    await calls.dequeue(queue, { workerId: `${queue}-worker` });
  }
});

/** Opens the list of queues with first pages of a single row, as if there were hundreds of queues and workers. */
const openWithCutPages = async (filterName: string): Promise<Page> => {
  const page = await stage.open('/activity');
  await page.route(/\/v1\/(workers|statistics\/queues)\?/, (route) => {
    const url = route.request().url();
    return route.continue({
      url: url.includes('queues=')
        ? url.replaceAll('queues=', `${filterName}=`)
        : url.replace('limit=200', 'limit=1'),
    });
  });
  await page.getByRole('link', { name: 'Queues', exact: true }).click();
  return page;
};

/** In/s, Out/s and Workers of a row. */
const activityOf = async (page: Page, row: number): Promise<string> =>
  (await rowsOf(page, 'Queues').nth(row).getByRole('cell').allInnerTexts()).slice(2, 5).join(' ');

it('shows the rates and workers of a queue that is on no first page', async () => {
  const page = await openWithCutPages('queues');
  await until('the late queue', async () => (await activityOf(page, 1)) === '0 0 1');
  expect(await activityOf(page, 0)).toBe('0 0 1');
});

it('shows dashes instead of zeros if a replica refuses the filter', async () => {
  const page = await openWithCutPages('unknownFilter');
  await page.waitForResponse((response) => response.status() === 400);
  await until('the early queue', async () => (await activityOf(page, 0)) === '0 0 –');
  expect(await activityOf(page, 1)).toBe('– – –');
});
