// @nightly It follows long paths in a browser.
import { describe, expect, it } from '@jest/globals';
import type { Locator, Page } from 'playwright-core';
import { until } from '@spool/test-bed/support/eventually.js';
import { makeDead, OperationCalls } from '@spool/test-bed/support/operation-calls.js';
import { repeat, TaskCalls } from '@spool/test-bed/support/task-calls.js';
import { chooseAction, rowWith, setUpConsole } from './support/console.js';
import {
  expectGone,
  expectShown,
  expectSoundPage,
  expectSteadyPage,
  picturesOf,
} from './support/page-checks.js';

const stage = setUpConsole();
const calls = new TaskCalls(stage.spool.call);
const operations = new OperationCalls(stage.spool.call);

const maxTabs = 60;
const tasksAtOnce = 500;

/** Presses the Tab key until an element has the focus. */
const tabTo = async (page: Page, goal: Locator): Promise<void> => {
  await expectShown(goal);
  for (let step = 0; step < maxTabs; step += 1) {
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
  it('restarts all 2,500 tasks of its preview, shows its progress, and leaves the 100 that died later', async () => {
    await stage.client.queues.put('all', {});
    const failure = { error: { type: 'HTTP_503', message: 'The receiver answered 503' } };
    await makeDead(calls, 'all', repeat(2_500, { type: 'charge-card' }), failure);
    const page = await stage.open('/dlq?queue=all');
    await expectShown(
      page.getByRole('row').filter({ hasText: 'HTTP_503' }).getByRole('cell', { name: '2,500' }).first(),
    );
    await page.getByRole('link', { name: 'Restart all 2,500 of ' }).click();
    const start = page.getByRole('button', { name: 'Restart 2,500 tasks' });
    await expectShown(start);
    await expectShown(page.getByText(/^(died|enqueued) before/));
    await makeDead(calls, 'all', repeat(100, { type: 'late' }), failure);

    await page.getByText('Options', { exact: true }).click();
    await page.getByLabel('Canary').fill('');
    await start.click();

    await expectShown(page.getByRole('heading', { name: /Restart of 2,500 tasks/ }));
    await expectShown(status(page).getByText('All are restarted'));
    while ((await work('all', { max: tasksAtOnce })) > 0);
    await expectShown(status(page).getByText('All have finished: 2,500 completed.'));
    await expectShown(page.getByText('100 similar tasks are still dead.'));
    expect((await calls.deadTasks({ queue: 'all', limit: '200' })).map(({ type }) => type)).toEqual(
      Array.from({ length: 100 }, () => 'late'),
    );
  });

  it.each([
    ['restart', 'The bank is slow Late'],
    ['delete', 'of tasks that are no longer kept'],
  ])('that emptied a group by %s names the error "%s"', async (change, name) => {
    const queue = await calls.makeQueue();
    await makeDead(calls, queue, [{}], { error: { type: 'Late', message: 'The bank is slow' } });
    const group = (await stage.client.deadTasks.groups({ queue })).items[0]?.group ?? '';
    const { id } = await operations.create({ action: change, filter: { queue, group } });
    await until(
      'an empty group',
      async () => (await stage.client.deadTasks.groups({ queue })).items.length === 0,
    );

    const page = await stage.open(`/operations/${id}`);
    if (change === 'restart') await page.getByText('Details', { exact: true }).click();

    await expectShown(page.getByRole('link', { name }));
  });

  it('is paused, resumed and cancelled', async () => {
    await stage.client.queues.put('held', {});
    await makeDead(calls, 'held', withThreads(50, 'held'));
    const { id } = await operations.create({
      action: 'restart',
      filter: { queue: 'held' },
      ratePerSecond: 1,
    });
    const page = await stage.open('/operations');
    await page.getByRole('link', { name: `Restart ${id}` }).click();

    await action(page, 'Pause').press('Enter');
    await expectShown(status(page).getByText('wait until you resume the operation'));
    await operations.untilState(id, 'paused');
    await expectShown(action(page, 'Resume').and(page.locator(':focus[aria-disabled=false]')));
    await page.keyboard.press('Enter');
    await expectShown(action(page, 'Pause').and(page.locator(':focus')));
    await action(page, 'Cancel').click();
    await page.getByRole('button', { name: 'Keep the operation' }).click();
    await expectGone(page.getByRole('dialog'));
    expect(await operations.get(id)).toMatchObject({ state: 'running' });
    await action(page, 'Cancel').click();
    await page.getByRole('button', { name: 'Cancel the operation' }).click();

    await expectShown(status(page).getByText(/^Cancelled: \d+ tasks stay dead/));
    await expectGone(page.getByRole('dialog'));
    await expectGone(action(page, 'Cancel'));
  });
});

describe('an operator with a keyboard', () => {
  it('explains a blocked thread, restarts and undoes 213 of 243 dead tasks, and shares a link', async () => {
    await stage.client.queues.put('billing', {});
    await calls.enqueue('billing', { threadId: 'account-9' });
    await stage.client.queues.pause('billing', { reason: 'the ledger is being moved' });
    await stage.client.queues.put('charges', { maxAttempts: 1 });
    const outage = { error: { type: 'HTTP_503', message: 'The bank answered 503' } };
    await makeDead(calls, 'charges', withThreads(213, 'charges'), outage);
    const closed = { error: { type: 'AccountClosed', message: 'The account is closed' } };
    await makeDead(calls, 'charges', withThreads(30, 'charges'), closed);

    const page = await stage.open('/threads?queue=billing');
    await expectShown(rowWith(page, 'Threads', 'account-9'));
    await page.keyboard.press('j');
    await page.keyboard.press('Enter');
    await expectShown(page.getByText(/^No task is running: queue billing is paused/));

    await page.keyboard.press('g');
    await page.keyboard.press('d');
    const outages = page.getByRole('row').filter({ hasText: 'The bank answered 503' });
    await expectShown(outages.getByRole('cell', { name: '213' }).first());
    await tabTo(page, outages.getByRole('link', { name: /^Restart all/ }));
    await page.keyboard.press('Enter');
    const start = page.getByRole('button', { name: 'Restart 213 tasks' });
    await tabTo(page, page.getByText('Options', { exact: true }));
    await page.keyboard.press('Enter');
    await tabTo(page, page.getByLabel('Reason'));
    await page.keyboard.type('the bank is back');
    await tabTo(page, start);
    await page.keyboard.press('Enter');

    await expectShown(page.getByText('Waiting for 5 canary tasks'));
    await work('charges', { max: 5 });
    await expectShown(status(page).getByText('All are restarted'));
    await work('charges', { max: 100, failing: 13 });
    await expectShown(status(page).getByText('92 completed, 13 failed again and 108 have not finished'));
    const again = page.getByRole('table', { name: 'Failed again' });
    await expectShown(again.getByText('The card expired in October'));
    await expectShown(again.getByText('new error'));

    await tabTo(page, action(page, 'Undo'));
    await page.keyboard.press('Enter');
    await tabTo(page, page.getByRole('button', { name: 'Undo the restart' }));
    await page.keyboard.press('Enter');
    await expectShown(
      status(page).getByText('108 tasks are dead again; 105 had already started and are unchanged.'),
    );

    const { pathname, search } = new URL(page.url());
    await stage.load(pathname + search);
    await expectSoundPage(page, '108 tasks are dead again', picturesOf('operation'));
  });

  it('opens the list of operations, which has no barrier', async () => {
    const [latest] = (await operations.list('?limit=1')).items;
    const page = await stage.open('/operations');
    await expectSoundPage(page, `Restart ${latest?.id ?? ''}`);
  });
});

describe('an operation on live tasks', () => {
  it('moves the tasks of a filter and undoes that, cancels and restores one, and purges their queue', async () => {
    const [queue, toQueue] = [await calls.makeQueue(), await calls.makeQueue()];
    await calls.enqueueBatch(queue, withThreads(3, queue));
    const { id } = await calls.enqueue(queue);
    const page = await stage.open(`/tasks?q=queue:${queue}+type:charge-card`);
    await action(page, 'Change all').click();
    await page.getByRole('menuitem', { name: 'Move enqueued tasks' }).click();
    await expectShown(page.getByText(/^(died|enqueued) before/));
    await page.reload();
    await action(page, 'Move 3 tasks').click();
    await expectShown(page.getByText('Choose the new value.'));
    await page.getByLabel('New queue').fill(toQueue);
    await page.getByRole('option', { name: toQueue, exact: true }).click();
    await expectSteadyPage(page);
    await action(page, 'Move 3 tasks').click();
    await expectShown(status(page).getByText('3 tasks are moved.'));
    await action(page, 'Undo').click();
    await page.getByRole('button', { name: 'Undo the operation' }).click();
    await expectShown(status(page).getByText('Undone for 3 tasks.'));

    await stage.open(`/tasks/${id}`);
    await action(page, 'Cancel task').click();
    await action(page, 'Restore').click();
    await expectShown(page.getByText(`${id} is restored`));
    await page.getByRole('link', { name: queue }).first().click();
    await chooseAction(page, 'Purge');
    await action(page, 'Delete 4 tasks').click();
    await expectShown(status(page).getByText('4 tasks are deleted.'));
  });
});

describe('an operation on threads', () => {
  it('does not hold them without an end while the end is half typed', async () => {
    const queue = await calls.makeQueue();
    await calls.enqueueBatch(queue, withThreads(2, queue));
    const page = await stage.open(`/operations/plan?action=hold&queue=${queue}`);
    await page.getByLabel('Reason').fill('an audit');

    await page.getByLabel('Until').pressSequentially('12');

    await expectShown(page.getByText('Complete the date and the time'));
    expect(await action(page, 'Hold 2 threads').isDisabled()).toBe(true);
    await page.getByLabel('Until').fill('2099-01-02T03:04');
    await action(page, 'Hold 2 threads').click();
    await expectShown(page.getByText('2099-01-02 03:04:00.000 UTC'));
  });

  it('retries the held threads of one error group', async () => {
    const queue = await calls.makeQueue({ onDeath: 'hold' });
    await makeDead(calls, queue, withThreads(2, queue), { error: { type: 'Late', message: 'no answer' } });
    await makeDead(calls, queue, [{ threadId: queue }]);
    const page = await stage.open(`/threads?show=held&queue=${queue}`);
    await action(page, 'Change all').click();
    await page.getByRole('menuitem', { name: 'Restart failed threads' }).click();
    await expectShown(action(page, 'Restart 3 tasks'));
    await page.getByLabel('Error group').selectOption({ label: `no answer · Late in ${queue}` });
    await action(page, 'Restart 2 tasks').click();
    await expectShown(status(page).getByText('All are restarted'));
    await work(queue, { max: 3 });
    await expectShown(status(page).getByText('All have finished: 2 completed.'));
  });
});

describe('an erasure', () => {
  it('is offered for a list of every state, warns, and takes only the tasks of its join', async () => {
    const queue = await calls.makeQueue({ onDeath: 'hold' });
    const member = { payload: 1, threadId: queue };
    const { join } = await stage.client.tasks.enqueueJoin(queue, [member, member], { task: { payload: 2 } });
    await calls.fail([await calls.takeOne(queue)], { retryable: false });
    await makeDead(calls, queue, [{}]);
    const page = await stage.open(`/tasks?q=join:${join.id}+state:dead`);
    await action(page, 'Change all').click();
    await expectShown(page.getByRole('menuitem', { name: 'Delete dead tasks' }));
    await expectGone(page.getByRole('menuitem', { name: 'Erase' }));
    await page.getByRole('menuitem', { name: 'Restart dead tasks' }).click();
    await expectShown(action(page, 'Restart 1 task'));

    await stage.open(`/tasks?q=join:${join.id}`);
    await action(page, 'Change all').click();
    await page.getByRole('menuitem', { name: 'Erase tasks' }).click();
    await expectShown(page.getByText('1 held thread will go on'));
    await expectShown(page.getByText('1 task will not complete, which blocks its join'));
    await page.setViewportSize({ width: 390, height: 1000 });
    await action(page, 'Erase 2 tasks').click();
    await expectShown(status(page).getByText('2 tasks are erased.'));
    await expectGone(action(page, 'Undo'));
  });
});

describe('the side effects of a change', () => {
  const warning = (page: Page, text: string) =>
    page.getByRole('region', { name: 'Side effects' }).getByText(text);

  it('are shown before a postponement, a cancel and its undo', async () => {
    const queue = await calls.makeQueue();
    const { tasks } = await stage.client.tasks.enqueueJoin(queue, [{ payload: 1, ttlMs: 3_600_000 }], {
      task: { payload: 2 },
      waitForDead: false,
    });
    const plan = await stage.open(`/operations/plan?action=reschedule&queue=${queue}`);
    await plan.getByLabel('Run at').fill('2100-01-01T00:00');
    await expectShown(warning(plan, '1 task will expire before the new time'));
    await expectGone(warning(plan, 'join'));
    await plan.getByRole('main').getByRole('link', { name: queue }).first().click();
    await plan.getByRole('button', { name: 'Discard' }).click();

    const task = await stage.open(`/tasks/${tasks[0]?.id}`);
    await action(task, 'Reschedule').click();
    await task.getByLabel('Run at').fill('2100-01-01T00:00');
    await expectShown(warning(task, '1 task will expire before the new time'));
    await task.keyboard.press('Escape');
    await task.getByRole('button', { name: 'Discard' }).click();
    await action(task, 'Cancel task').click();
    await expectShown(warning(task, '1 join will close'));

    const page = await stage.open(`/operations/plan?action=cancel&queue=${queue}`);
    await expectShown(warning(page, '1 join will close'));
    await action(page, 'Cancel 1 task').click();
    await action(page, 'Undo').click();
    await expectShown(page.getByRole('dialog').getByText('1 task will belong to no join'));
  });

  it('are confirmed before an expired task is restarted', async () => {
    const { id } = await calls.enqueue(await calls.makeQueue(), { expiresAt: new Date(0).toISOString() });
    await until('the expiry', async () => (await calls.task(id)).state === 'DEAD');
    const page = await stage.open(`/tasks/${id}`);
    await action(page, 'Restart').click();
    await expectShown(warning(page, '1 expired task will run'));
    expect(await calls.task(id)).toMatchObject({ state: 'DEAD' });
    await page.getByRole('button', { name: 'Restart anyway' }).click();
    await until('the restart', async () => (await calls.task(id)).state === 'RESTARTED');
  });
});
