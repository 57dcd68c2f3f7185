// @slow It follows long paths in a browser.
import { expect, it } from '@jest/globals';
import { signInNew } from '@spool/test-bed/support/callers.js';
import { makeDead } from '@spool/test-bed/support/operation-calls.js';
import { hourMs, TaskCalls } from '@spool/test-bed/support/task-calls.js';
import { backdateEnqueues } from '@spool/test-bed/support/waits.js';
import { rowsOf, setUpConsole } from './support/console.js';
import { expectGone, expectShown, expectText } from './support/page-checks.js';

const stage = setUpConsole();
const calls = new TaskCalls(stage.spool.call);

it('The console says which customer waits, for how long and why', async () => {
  await calls.putQueue('orders', {});
  const scheduledAt = new Date(Date.now() - 3.5 * hourMs).toISOString();
  const order = { limitKey: 'globex', threadId: 'order-4711', scheduledAt };
  await calls.enqueueBatch(
    'orders',
    ['charge', 'ship'].map((type) => ({ type, ...order })),
  );
  await backdateEnqueues(stage.spool, 'orders');
  const { id, leaseToken } = await calls.takeOne('orders');
  await stage.client.tasks.pauseLimitKey(id, { leaseToken, forMs: 600_000, reason: 'HTTP 429' });
  await stage.spool.call('POST', `/v1/tasks/${id}/release`, { leaseToken });

  const page = await stage.open('/');
  await expectText(
    page,
    'Tasks of key globex have waited for up to 3 hours (HTTP 429). The key is paused in orders by key ',
  );
  await expectText(page, 'Key globex is paused (HTTP 429) in orders by key ');

  await stage.open('/threads/line?threadId=order-4711');
  await expectText(page, 'The pause ends at');
  await expectText(page, 'Runs that pause a key are not recorded.');
  await expectShown(rowsOf(page, 'Tasks of the thread').getByText('paused', { exact: true }));
  await expectGone(page.getByText('ready', { exact: true }));

  await stage.open(`/tasks/${id}`, await signInNew(stage.spool, { role: 'viewer' }));
  await expectText(page, 'key globex is paused (HTTP 429) in orders by key first key');
  await expectText(page, 'The pause ends in');
  await expectShown(page.getByTitle('Ready, but its limit key is paused.'));
});

it('A finished restart offers its own dead tasks and the similar ones with one button, at its rate', async () => {
  const queue = await calls.makeQueue({ onDeath: 'hold' });
  const die = (type: string, ...threadIds: string[]) =>
    makeDead(
      calls,
      queue,
      threadIds.map((threadId) => ({ threadId })),
      { error: { type, message: 'broken' } },
    );
  await die('Mail', 'a', 'b', 'c');
  const { id } = await stage.client.operations.create({
    action: 'restart',
    filter: { queue },
    ratePerSecond: 7,
  });
  const take = () => calls.takeOne(queue, { waitMs: 20_000 });
  await calls.fail([await take(), await take(), await take()], {
    error: { type: 'Mail', message: 'broken' },
    retryable: false,
  });
  await die('Price', 'd', 'e');
  await stage.client.overrides.pause(queue, 'globex');

  const page = await stage.open(`/dlq/plan?action=restart&queue=${queue}`);
  await expectText(page, `If a task has a key that is paused in ${queue} (globex), it would wait`);
  await stage.open(`/operations/${id}`);
  await expectText(page, '3 tasks are still dead.');
  await expectText(page, '2 similar tasks are still dead, and hold 2 threads.');
  expect(await page.getByRole('button', { name: /^Restart / }).allTextContents()).toEqual([
    'Restart 2 similar tasks',
    'Restart all 5 tasks',
  ]);
  await page.getByRole('button', { name: 'Restart all 5 tasks' }).click();
  for (let left = 5; left > 0; left -= 1) await calls.complete([await take()]);
  await expectText(page, '5 completed. No task of the same queue and error is dead.');
  const next = await stage.client.operations.get(new URL(page.url()).pathname.replace('/operations/', ''));
  expect(next).toMatchObject({ total: 5, ratePerSecond: 7 });
  expect(await calls.deadTasks({ queue })).toEqual([]);
});
