import { describe, expect, it, jest } from '@jest/globals';
import type { Locator, Page } from 'playwright-core';
import { expectHidden, expectShown, rowWith, setUpConsole } from '../support/console.js';
import { makeDead, OperationCalls } from '../support/operation-calls.js';
import { repeat, TaskCalls } from '../support/task-calls.js';
import { expectSoundPage, expectSteadyPage, picturesOf } from './page-checks.js';

jest.setTimeout(180_000);

const stage = setUpConsole();
const calls = new TaskCalls(stage.spool.call);
const operations = new OperationCalls(stage.spool.call);

const most = 60;
const tasksAtOnce = 500;

/** Presses the Tab key until an element has the focus. */
const tabTo = async (page: Page, goal: Locator): Promise<void> => {
  await goal.waitFor();
  for (let step = 0; step < most; step += 1) {
    if (await goal.evaluate((element) => element === element.ownerDocument.activeElement)) return;
    await page.keyboard.press('Tab');
  }
  throw new Error('The Tab key does not reach the element.');
};

/** Each task in a thread of its own: a shared thread would block the other queue. */
const withThreads = (count: number, queue: string) =>
  Array.from({ length: count }, (_, number) => ({ threadId: `${queue}-${number}`, type: 'charge-card' }));

/** Completes the ready tasks, except some that fail permanently. */
const work = async (
  queue: string,
  { max, failing = 0 }: { readonly max: number; readonly failing?: number },
) => {
  const held = await calls.dequeue(queue, { max });
  const error = { type: 'CardExpired', message: 'The card expired in October' };
  if (failing > 0) await calls.fail(held.slice(0, failing), { error, retryable: false });
  if (held.length > failing) await calls.complete(held.slice(failing));
  return held.length;
};

const status = (page: Page) => page.getByRole('status', { name: 'Operation status' });

const action = (page: Page, name: string) =>
  page.getByRole('main').getByRole('button', { name, exact: true });

describe('an operation', () => {
  it('T43: restarts all 2,500 tasks of its preview, shows its progress, and leaves the 100 that died later', async () => {
    await stage.client.queues.put('all', {});
    const failure = { error: { type: 'HTTP_503', message: 'The receiver answered 503' } };
    await makeDead(calls, 'all', withThreads(2_500, 'all'), failure);
    const { page, faults } = await stage.open('/dlq?queue=all');
    await page
      .getByRole('row')
      .filter({ hasText: 'HTTP_503' })
      .getByRole('cell', { name: '2,500' })
      .first()
      .waitFor();
    await page.getByRole('link', { name: 'Restart all 2,500 of this error' }).click();
    const start = page.getByRole('button', { name: 'Restart 2,500 tasks' });
    await start.waitFor();
    await page.waitForURL(/asOf=/);
    await makeDead(calls, 'all', repeat(100, { type: 'late' }), failure);

    await page.getByLabel('Canary').fill('');
    await start.click();

    await page.getByRole('heading', { name: /Restart of 2,500 tasks/ }).waitFor();
    await status(page).getByText('All are restarted, and verification is in progress').waitFor();
    while ((await work('all', { max: tasksAtOnce })) > 0);
    await expectShown(status(page).getByText('Completed and verified: 2,500 passed.'));
    expect((await calls.deadTasks({ queue: 'all', limit: '200' })).map(({ type }) => type)).toEqual(
      Array.from({ length: 100 }, () => 'late'),
    );
    expect(faults).toEqual([]);
  });

  it('is paused, resumed and cancelled', async () => {
    await stage.client.queues.put('held', {});
    await makeDead(calls, 'held', withThreads(50, 'held'));
    const { id } = await operations.create({
      action: 'restart',
      filter: { queue: 'held' },
      ratePerSecond: 1,
    });
    const { page } = await stage.open('/operations');
    await page.getByRole('link', { name: `Restart ${id}` }).click();

    await action(page, 'Pause').click();
    await status(page).getByText('wait until you resume the operation').waitFor();
    await operations.untilState(id, 'paused');
    await action(page, 'Resume').click();
    await action(page, 'Pause').waitFor();
    await action(page, 'Cancel').click();

    await expectShown(status(page).getByText(/^Cancelled: \d+ tasks stay in the DLQ/));
    await expectHidden(action(page, 'Cancel'));
  });
});

describe('an operator with a keyboard', () => {
  it('explains a blocked thread, restarts and undoes 2,113 of 2,413 dead tasks, and shares a link', async () => {
    await stage.client.queues.put('billing', {});
    await calls.enqueue('billing', { threadId: 'account-9' });
    await stage.client.queues.pause('billing', { reason: 'the ledger is being moved' });
    await stage.client.queues.put('charges', { maxAttempts: 1 });
    const outage = { error: { type: 'HTTP_503', message: 'The bank answered 503' } };
    await makeDead(calls, 'charges', withThreads(2_113, 'charges'), outage);
    const closed = { error: { type: 'AccountClosed', message: 'The account is closed' } };
    await makeDead(calls, 'charges', withThreads(300, 'charges'), closed);

    const { page, faults } = await stage.open('/threads?queue=billing');
    await rowWith(page, 'Threads', 'account-9').waitFor();
    await page.keyboard.press('j');
    await page.keyboard.press('Enter');
    await page.getByText(/^No task is running: queue billing is paused/).waitFor();

    await page.keyboard.press('g');
    await page.keyboard.press('d');
    const outages = page.getByRole('row').filter({ hasText: 'The bank answered 503' });
    await outages.getByRole('cell', { name: '2,113' }).first().waitFor();
    await tabTo(page, outages.getByRole('link', { name: /^Restart all/ }));
    await page.keyboard.press('Enter');
    const start = page.getByRole('button', { name: 'Restart 2,113 tasks' });
    await tabTo(page, page.getByLabel('Reason'));
    await page.keyboard.type('the bank is back');
    await tabTo(page, start);
    await page.keyboard.press('Enter');

    await status(page).getByText('The canary of 5 tasks is restarted').waitFor();
    await work('charges', { max: 5 });
    await status(page).getByText('All are restarted, and verification is in progress').waitFor();
    await work('charges', { max: tasksAtOnce, failing: 13 });
    await status(page).getByText('492 passed, 13 failed again and 1,608 have not finished').waitFor();
    const again = page.getByRole('table', { name: 'Failed again' });
    await again.getByText('The card expired in October').waitFor();
    await again.getByText('new error').waitFor();

    await tabTo(page, action(page, 'Undo'));
    await page.keyboard.press('Enter');
    await tabTo(page, page.getByRole('button', { name: 'Undo the restart' }));
    await page.keyboard.press('Enter');
    await status(page)
      .getByText('1,608 are back in the DLQ; 505 had already started and are unchanged.')
      .waitFor();
    expect(faults).toEqual([]);

    const { pathname, search } = new URL(page.url());
    await page.close();
    const colleague = await stage.open(pathname + search);
    await expectSoundPage(colleague.page, '1,608 are back in the DLQ', {
      ...picturesOf('operation'),
      'phone-light': 'console-operation-phone',
    });
  });

  it('opens the list of operations, which has no barrier', async () => {
    const [latest] = (await operations.list('?limit=1')).items;
    const { page, faults } = await stage.open('/operations');
    await expectSoundPage(page, `Restart ${latest?.id ?? ''}`, picturesOf('operations'));
    expect(faults).toEqual([]);
  });
});

describe('an operation on live tasks', () => {
  it('moves the tasks of a filter and undoes that, cancels and restores one, and purges their queue', async () => {
    const [queue, toQueue] = [await calls.makeQueue(), await calls.makeQueue()];
    await calls.enqueueBatch(queue, withThreads(3, queue));
    const { id } = await calls.enqueue(queue);
    const { page, faults } = await stage.open(`/tasks?q=queue:${queue}+type:charge-card`);
    await action(page, 'Change all').click();
    await page.getByRole('menuitem', { name: 'Move enqueued tasks' }).click();
    await page.waitForURL(/asOf=/);
    await page.reload();
    await action(page, 'Move 3 tasks').click();
    await page.getByText('Choose the new value.').waitFor();
    await page.getByLabel('New queue').selectOption(toQueue);
    await expectSteadyPage(page);
    await action(page, 'Move 3 tasks').click();
    await status(page).getByText('3 tasks are moved.').waitFor();
    await action(page, 'Undo').click();
    await page.getByRole('button', { name: 'Undo the operation' }).click();
    await status(page).getByText('Undone for 3 tasks.').waitFor();
    expect(faults).toEqual([]);

    const { page: task } = await stage.open(`/tasks/${id}`);
    await action(task, 'Cancel task').click();
    await action(task, 'Restore').click();
    await task.getByText(`${id} is restored`).waitFor();
    await task.getByRole('link', { name: queue }).first().click();
    await action(task, 'Purge').click();
    await action(task, 'Delete 4 tasks').click();
    await status(task).getByText('4 tasks are deleted.').waitFor();
  });
});

describe('an operation on threads', () => {
  it('retries the held threads of one error group', async () => {
    const queue = await calls.makeQueue({ onDeath: 'hold' });
    await makeDead(calls, queue, withThreads(2, queue), { error: { type: 'Late', message: 'no answer' } });
    await makeDead(calls, queue, [{ threadId: queue }]);
    const { page, faults } = await stage.open(`/threads?show=held&queue=${queue}`);
    await action(page, 'Change all').click();
    await page.getByRole('menuitem', { name: 'Retry failed threads' }).click();
    await action(page, 'Retry 3 threads').waitFor();
    await page.getByLabel('Error group').selectOption({ label: `${queue}: Late no answer` });
    await action(page, 'Retry 2 threads').click();
    await status(page).getByText('verification is in progress').waitFor();
    await work(queue, { max: 3 });
    await status(page).getByText('Completed and verified: 2 passed.').waitFor();
    expect(faults).toEqual([]);
  });
});
