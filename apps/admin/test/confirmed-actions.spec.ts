// @nightly It follows long paths in a browser.
import { describe, expect, it } from '@jest/globals';
import { signInNew } from '@spool/test-bed/support/callers.js';
import { makeDead, OperationCalls } from '@spool/test-bed/support/operation-calls.js';
import { repeat, TaskCalls } from '@spool/test-bed/support/task-calls.js';
import { rowsOf, setUpConsole, toast } from './support/console.js';
import { expectParameter, expectRowCount, expectShown, expectValue } from './support/page-checks.js';

const stage = setUpConsole();
const calls = new TaskCalls(stage.spool.call);
const operations = new OperationCalls(stage.spool.call);

const button = (page, name) => page.getByRole('main').getByRole('button', { name, exact: true });

/** A colleague's restart that has restarted its first task, and keeps the others waiting. */
const takeTasks = async (ids) => {
  const { id } = await operations.create({ action: 'restart', filter: { ids }, canary: 1 });
  return await operations.untilState(id, 'canary');
};

const search = async (page, text) => {
  const field = page.getByRole('textbox', { name: 'Search dead tasks' });
  await field.fill(text);
  await field.press('Enter');
  await field.blur();
};

describe('A bulk action', () => {
  it('on everything says so, needs its count typed, and is counted again at each visit', async () => {
    const queue = await calls.makeQueue();
    await makeDead(calls, queue, repeat(2));
    const page = await stage.open('/tasks');
    await expectRowCount(page, 'Tasks', 2);
    await button(page, 'Change all').click();
    await expectShown(page.getByRole('menuitem').first());
    expect(await page.getByRole('menuitem').allInnerTexts()).toEqual([
      'Restart dead tasks…',
      'Delete dead tasks…',
      'Erase tasks…',
    ]);
    await page.getByRole('menuitem', { name: 'Erase' }).click();
    await expectShown(button(page, 'Erase 2 tasks'));
    await page.goBack();
    await expectRowCount(page, 'Tasks', 2);
    await calls.enqueue(queue);
    await page.goForward();

    await expectShown(page.getByText('This covers every task in all of your queues'));
    await page.getByLabel('Type 3 to confirm').fill('2');
    await page.keyboard.press('Enter');
    expect(await button(page, 'Erase 3 tasks').isDisabled()).toBe(true);
    await page.getByRole('textbox', { name: 'Type 3 to confirm' }).fill('3');
    await button(page, 'Erase 3 tasks').click();
    await expectShown(page.getByText('3 tasks are erased.'));
  });

  it('deletes nothing when a colleague frees more tasks than its button says', async () => {
    const queue = await calls.makeQueue();
    const other = await takeTasks((await makeDead(calls, queue, repeat(31))).slice(3));
    const page = await stage.open(`/dlq/plan?action=delete&queue=${queue}`);
    await expectShown(
      page.getByRole('link', {
        name: `operation ${other.id}, a restart by ${other.createdBy.replace(':', ' ')}`,
      }),
    );
    await page.getByLabel('Reason').fill('obsolete');
    await operations.command(other.id, 'cancel');

    await button(page, 'Delete 3 tasks').click();

    await expectShown(toast(page, 'more than the confirmed 3 tasks. Nothing was changed.'));
    await button(page, 'Preview again').click();
    await button(page, 'Delete 30 tasks').click();
    await expectShown(page.getByText('30 tasks are deleted.'));
    await expectShown(page.getByText('obsolete'));
  });

  it('that came second names the first, unless that one is hidden', async () => {
    const [queue, foreign] = [await calls.makeQueue(), await calls.makeQueue()];
    const ids = [...(await makeDead(calls, foreign, [{}])), ...(await makeDead(calls, queue, repeat(2)))];
    const session = await signInNew(stage.spool, { role: 'operator', queues: [queue] });
    const page = await stage.open(`/dlq/plan?queue=${queue}`, session);
    await expectShown(button(page, 'Restart 2 tasks'));
    await takeTasks(ids);
    const advice = page.getByText('an operation that you may not see. Ask an administrator about it.');

    await button(page, 'Restart 2 tasks').click();

    await expectShown(page.getByText('Nothing was restarted: every matching task was already in another'));
    await expectShown(page.getByText('nothing done', { exact: true }));
    await expectShown(advice);
    await stage.open(`/dlq?queue=${queue}`, session);
    await rowsOf(page, 'Errors').getByRole('link').first().click();
    await expectShown(advice);
    await button(page, `Restart ${ids[1]}`).click();
    await expectShown(toast(page, 'The task waits for its turn in an operation that you may not see'));
    await stage.open(`/tasks/${ids[1]}`, session);
    await expectShown(advice);
  });
});

it('The deletion of ticked tasks warns of a join that closes, and of the restart of a colleague', async () => {
  const queue = await calls.makeQueue();
  await stage.client.tasks.enqueueJoin(queue, [{ payload: 1 }], { waitForDead: true, task: { payload: 2 } });
  await calls.fail([await calls.takeOne(queue)], { retryable: false });
  const other = await takeTasks(await makeDead(calls, queue, repeat(2)));
  const page = await stage.open(`/dlq?view=tasks&queue=${queue}`);

  await page.getByRole('checkbox', { name: 'Select all loaded' }).check();
  await button(page, 'Delete selected').click();

  await expectShown(page.getByRole('dialog').getByText('1 join will close'));
  await expectShown(page.getByRole('dialog').getByRole('link', { name: `operation ${other.id}` }));
});

describe('The search of dead tasks', () => {
  it('finds a cause among the errors and the tasks, and restarts the first matches', async () => {
    const queue = await calls.makeQueue();
    await makeDead(calls, queue, repeat(4), { error: { message: 'Failed', stack: 'Caused by: Deadlock' } });
    await makeDead(calls, queue, repeat(2));
    const page = await stage.open(`/dlq?queue=${queue}`);
    await expectRowCount(page, 'Errors', 2);
    await search(page, 'error:deadlock');
    await expectRowCount(page, 'Errors', 1);
    await page.getByLabel('Status', { exact: true }).selectOption('resolved');
    await expectShown(page.getByRole('heading', { name: 'Nothing matches' }));

    await page.getByRole('link', { name: 'Search every dead task' }).click();
    await expectRowCount(page, 'Dead tasks', 4);
    await search(page, 'attempts:x');
    await expectShown(page.getByText('Write a number of attempts'));
    expect(await button(page, 'Delete matching…').isDisabled()).toBe(true);
    await button(page, 'Remove attempts:x').click();
    await button(page, 'Restart matching…').click();
    await expectShown(button(page, 'Restart 4 tasks'));
    await page.getByText('Options', { exact: true }).click();
    await page.getByLabel('Only the first').fill('3');
    await button(page, 'Restart 3 tasks').click();

    await expectShown(page.getByRole('heading', { name: /^Restart of 3 tasks/ }));
    await page.getByText('Details', { exact: true }).click();
    await expectShown(page.getByText('search error:deadlock'));
    await page.goBack();
    await expectValue(page.getByLabel('Only the first'), '3');
  });

  it('keeps the exact values of an address', async () => {
    const queue = await calls.makeQueue();
    await makeDead(calls, queue, [{ threadId: 'a *' }, { threadId: 'a b' }], {
      error: { type: 'Old', message: 'x' },
    });
    const page = await stage.open(`/dlq?queue=${queue}&thread=a+*&error=Old`);
    await expectRowCount(page, 'Dead tasks', 1);

    await button(page, 'Remove errorType:Old').click();

    await expectParameter(page, 'error', null);
    await expectParameter(page, 'thread', 'a *');
  });
});
