// @nightly It follows restarts through their canaries in a browser.
import { expect, it } from '@jest/globals';
import { byHand } from '@spool/test-bed/support/database-faults.js';
import { until } from '@spool/test-bed/support/eventually.js';
import { makeDead } from '@spool/test-bed/support/operation-calls.js';
import { repeat, TaskCalls } from '@spool/test-bed/support/task-calls.js';
import type { Page } from 'playwright-core';
import { rowsOf, setUpConsole } from './support/console.js';
import { expectNoBarrier, expectShown, expectText } from './support/page-checks.js';

const stage = setUpConsole();
const calls = () => new TaskCalls(stage.spool.call);
const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });

/** Restarts three dead tasks of one thread, and waits for the canary task. */
const restartThread = async (option: string) => {
  const queue = await calls().makeQueue();
  await makeDead(calls(), queue, repeat(3, { threadId: queue }));
  const { id } = await stage.client.operations.create({ action: 'restart', filter: { queue }, [option]: 1 });
  await until('the canary', async () => (await stage.client.operations.get(id)).state === 'canary');
  return { queue, id };
};

it.each(['canary', 'canaryPerGroup'])(
  'A restart with %s says why it waits, and warns that later tasks would pass a retry',
  async (option) => {
    const { queue, id } = await restartThread(option);
    await stage.client.workers.list();
    await byHand(stage.spool, 'DELETE FROM workers');
    const page = await stage.open(`/operations/${id}`);
    const reasons = page.getByRole('region', { name: 'What the canary waits for' });
    await expectShown(reasons.getByText('no worker was seen'));
    await stage.client.queues.pause(queue);
    await expectShown(reasons.getByText('is paused'));
    await stage.client.queues.resume(queue);
    const error = { type: 'HTTP_503', message: 'The bank is away' };
    await calls().fail([await calls().takeOne(queue)], { error, retryAfterMs: 3_600_000 });
    await expectShown(reasons.getByText('retry is due'));
    await expectShown(reasons.getByText('The bank is away'));
    await expectNoBarrier(page);

    const expectWarning = async (name: string) => {
      await button(page, name).click();
      await expectShown(page.getByRole('dialog').getByText('2 later tasks will pass canary tasks'));
      await expectShown(button(page, 'Go on out of order'));
    };
    await expectWarning('Go on anyway');
    await page.keyboard.press('Escape');
    // A resume also ends the canary of a whole restart.
    if (option === 'canary') await button(page, 'Pause').click();
    await expectWarning(option === 'canary' ? 'Resume' : 'Restart 2 anyway');
    await button(page, 'Go on out of order').click();
    await expectText(page, 'All are restarted');
  },
);

it('A restart counts its completed canary tasks after an undo that has changed nothing', async () => {
  const { operations } = stage.client;
  const { queue, id } = await restartThread('canaryPerGroup');
  await calls().fail([await calls().takeOne(queue)], { retryable: false });
  await until('the stop', async () => (await operations.get(id)).state === 'paused');
  await operations.cancel(id);
  await calls().restart({ ids: (await operations.get(id)).groups[0].deadCanaries });
  await calls().complete([await calls().takeOne(queue)]);
  await operations.undo(id);
  await until('the undo', async () => (await operations.get(id)).undo === 'completed');

  const page = await stage.open(`/operations/${id}`);
  await expectText(page, 'The undo made no task dead again');
  await expectText(page, 'Now 1 completed and 2 are still dead.');
  expect(await page.locator('.operation-summary').textContent()).not.toContain('failed again');
  await stage.open('/operations');
  await expectShown(rowsOf(page, 'Operations').first().getByText('2 still dead'));
  expect(await rowsOf(page, 'Operations').first().innerText()).not.toContain('undone');
});
