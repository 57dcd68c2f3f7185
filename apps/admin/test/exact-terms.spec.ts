// @nightly It follows long paths in a browser.
import { describe, expect, it } from '@jest/globals';
import { makeDead } from '@spool/test-bed/support/operation-calls.js';
import { repeat, TaskCalls } from '@spool/test-bed/support/task-calls.js';
import { holdRequests, setUpConsole } from './support/console.js';
import { expectNoBarrier, expectRowCount, expectShown } from './support/page-checks.js';

const stage = setUpConsole();
const calls = new TaskCalls(stage.spool.call);

const button = (page, name) => page.getByRole('button', { name, exact: true });

/** A queue with the thread `tenant-1`, the key `acme`, and three tasks whose names contain both. */
const makeTenants = async () => {
  const queue = await calls.makeQueue();
  await makeDead(calls, queue, [
    { threadId: 'tenant-1', limitKey: 'acme' },
    { limitKey: 'acme' },
    ...[10, 11, 12].map((number) => ({
      threadId: `tenant-${number}`,
      type: 'acme-sync',
      limitKey: 'globex',
    })),
  ]);
  return queue;
};

describe('A word that is a whole thread id or limit key', () => {
  it.each([
    ['/dlq?queue=', 'Search dead tasks', 'Dead tasks'],
    ['/tasks?q=queue:', 'Filter tasks', 'Tasks'],
  ])('becomes a term on %s, until a click widens it', async (path, label, table) => {
    const page = await stage.open(path + (await makeTenants()));
    const search = async (text) => {
      await page.getByRole('textbox', { name: label }).fill(text);
      await page.keyboard.press('Enter');
    };
    await search('tenant-1');
    await expectShown(button(page, 'Remove thread:tenant-1'));
    await expectRowCount(page, table, 1);
    await expectNoBarrier(page);
    await button(page, 'Search everywhere for tenant-1').click();
    await expectRowCount(page, table, 4);
    await page.reload();
    await expectRowCount(page, table, 4);

    await button(page, 'Remove tenant-1').click();
    await search('tenant-1');
    await button(page, 'Remove thread:tenant-1').click();
    await search('acme');
    await expectShown(button(page, 'Remove key:acme'));
    await expectRowCount(page, table, 2);
  });

  it('still opens the task that has the same number as its id', async () => {
    const queue = await calls.makeQueue();
    const { id } = await calls.enqueue(queue);
    await calls.enqueue(queue, { threadId: id });
    const page = await stage.open('/tasks');
    await page.getByRole('textbox', { name: 'Filter tasks' }).fill(id);
    await page.keyboard.press('Enter');
    await expectShown(button(page, `Remove thread:${id}`));
    await expectShown(page.getByRole('complementary', { name: `Task ${id}` }));
  });

  it('narrows a preview before it can start, and a widened word stays wide there', async () => {
    const queue = await makeTenants();
    const page = await stage.open('/operations');
    const release = await holdRequests(page, /dead-tasks\?.*thread/);
    await page.goto(new URL(`/dlq/plan?action=delete&queue=${queue}&q=tenant-1`, page.url()).href);
    expect(await button(page, 'Delete 4 tasks').isDisabled()).toBe(true);
    release();
    await expectShown(button(page, 'Delete 1 task'));
    await expectShown(page.getByText('Limit keys: acme (1).'));

    await page.getByRole('link', { name: 'Change the times or the filter' }).click();
    await button(page, 'Search everywhere for tenant-1').click();
    await expectRowCount(page, 'Dead tasks', 4);
    await button(page, 'Delete matching…').click();
    await expectShown(page.getByText('Limit keys: globex (3), acme (1).'));
    await button(page, 'Delete 4 tasks').click();
    await expectShown(page.getByText('4 tasks are deleted.'));
  });

  it("stays a word if only a task outside the page's list has that name", async () => {
    const [queue, other] = [await calls.makeQueue(), await calls.makeQueue()];
    await makeDead(calls, other, [{ threadId: 'shop-2' }]);
    await makeDead(
      calls,
      queue,
      repeat(2).map((_, at) => ({ threadId: `shop-2${at}` })),
    );
    await calls.enqueue(queue, { threadId: 'shop-2' });
    const page = await stage.open(`/dlq/plan?action=delete&queue=${queue}&q=shop-2`);
    await button(page, 'Delete 2 tasks').click();
    await expectShown(page.getByText('2 tasks are deleted.'));
  });
});
