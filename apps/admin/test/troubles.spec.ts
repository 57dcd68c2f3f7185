// @nightly It follows long paths in a browser.
import { expect, it } from '@jest/globals';
import { TaskCalls, repeat } from '@spool/test-bed/support/task-calls.js';
import { makeTroubles } from '@spool/test-bed/support/troubles.js';
import { rowsOf, rowWith, setUpConsole, unfoldProblems } from './support/console.js';
import { expectCount, expectShown, expectSoundPage } from './support/page-checks.js';

const stage = setUpConsole(({ spool }) => makeTroubles(spool));

it.each([
  ['/', '3 problems'],
  ['/alerts', '3 problems'],
  ['/queues/orders', 'Retry now…'],
])('%s folds the problems of an outage under it', async (path, text) => {
  const page = await stage.open(path);
  const threads = page.getByRole('link', { name: 'is blocked by task' });
  await expectSoundPage(page, text);
  if (path === '/') await unfoldProblems(page, 'orders');
  expect(await threads.count()).toBe(0);
  await page.getByText('20 related problems: blocked thread').click();
  await expectCount(threads, 20);
});

it('A failing worker leads to its tasks, and is marked among the workers', async () => {
  const page = await stage.open('/');
  await page
    .getByRole('listitem')
    .filter({ hasText: 'A worker fails 12 of 12 attempts on pod-2' })
    .getByRole('link', { name: 'Open tasks' })
    .click();
  await expectCount(rowsOf(page, 'Tasks'), 12);
  await stage.open('/workers');
  await expectShown(rowWith(page, 'Workers', 'pod-2').getByRole('link', { name: /failing ?12/ }));
  await expectShown(rowWith(page, 'Workers', 'pod-1').getByRole('cell', { name: '30', exact: true }));
  await expectSoundPage(page, 'Completed');
});

it('The count of expired tasks leads to them', async () => {
  const page = await stage.open('/queues/codes');
  await expectSoundPage(page, 'Expired in 24 h');
  await page.getByRole('link', { name: 'Expired in 24 h 60' }).click();
  await expectShown(rowsOf(page, 'Tasks').first());
});

it('“Retry now…” fits its cell, and is not offered for tasks that only wait in threads', async () => {
  const calls = new TaskCalls(stage.spool.call);
  const { queue } = await calls.makePair();
  await calls.fail([await calls.takeOne(queue)], { retryAfterMs: 0 });
  const page = await stage.open('/');
  const cell = page.getByRole('cell', { name: 'Retry now in orders' });
  expect(await cell.evaluate((one) => one.scrollWidth - one.clientWidth)).toBe(0);
  await expectShown(rowWith(page, 'Errors', queue));
  expect(await page.getByRole('button', { name: `Retry now in ${queue}` }).count()).toBe(0);
});

it('Of 8 queues with 35 problems, the outage comes first, and the mildest are folded', async () => {
  const calls = new TaskCalls(stage.spool.call);
  for (const [queue, errors] of Object.entries({ crm: 4, ledger: 5, media: 6, refunds: 7, search: 10 })) {
    await calls.putQueue(queue);
    await calls.enqueueBatch(queue, repeat(errors * 4));
    // Without completions, the deaths would be an outage too.
    await calls.complete(await calls.dequeue(queue, { max: errors }));
    for (const letter of 'ABCDEFGHIJ'.slice(0, errors)) {
      const error = { type: `${letter}Error`, message: 'The receiver refused it. '.repeat(12) };
      await calls.fail(await calls.dequeue(queue, { max: 3 }), { error, retryable: false });
    }
  }
  const page = await stage.open('/');
  const health = page.getByRole('region', { name: 'Health' });
  await expectShown(health.getByText('35 problems'));

  await expectCount(health.getByRole('heading', { level: 3 }), 4);
  await health.getByRole('button', { name: 'Show 4 more' }).click();

  const queues = await health.getByRole('heading', { level: 3 }).allInnerTexts();
  expect(queues.slice(0, 6)).toEqual(['orders', 'codes', 'search', 'refunds', 'media', 'ledger']);
  expect(queues).toHaveLength(8);
});
