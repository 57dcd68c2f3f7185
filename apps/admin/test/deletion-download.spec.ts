// @nightly It follows long paths in a browser.
import { readFile } from 'node:fs/promises';
import { describe, expect, it } from '@jest/globals';
import { limits } from '@spool/contracts';
import { until } from '@spool/test-bed/support/eventually.js';
import { makeDead, OperationCalls } from '@spool/test-bed/support/operation-calls.js';
import { idsOf, repeat, TaskCalls } from '@spool/test-bed/support/task-calls.js';
import { holdRequests, setUpConsole, toast } from './support/console.js';
import { expectNoBarrier, expectShown } from './support/page-checks.js';

const stage = setUpConsole(undefined, { SPOOL_REDACTED_PATHS: '/pin' });
const calls = new TaskCalls(stage.spool.call);
const operations = new OperationCalls(stage.spool.call);

const button = (page, name) => page.getByRole('button', { name, exact: true });
const openDeletion = (query) => stage.open(`/dlq/plan?action=delete&${query}`);

const download = async (page) => {
  const [file] = await Promise.all([
    page.waitForEvent('download'),
    button(page, 'Download these tasks').click(),
  ]);
  return await readFile(await file.path(), 'utf8');
};

describe('The deletion of dead tasks', () => {
  it('claims no earlier export', async () => {
    const queue = await calls.makeQueue();
    await makeDead(calls, queue, repeat(2));
    const page = await stage.open(`/dlq?queue=${queue}&view=tasks`);
    await button(page, 'Export').click();
    await page.getByRole('button', { name: /^Short CSV/ }).click();
    await expectShown(toast(page, /2 tasks/));
    await makeDead(calls, queue, repeat(1));
    await button(page, 'Delete matching…').click();

    await expectShown(button(page, 'Delete 3 tasks'));
    expect(await page.locator('body').innerText()).not.toMatch(/exported|saved/i);
  });

  it('hands over the export unchanged, names redacted tasks, and waits for the download', async () => {
    const queue = await calls.makeQueue();
    await makeDead(calls, queue, [{ payload: { pin: 1234 } }, { payload: 'Grüße 🧵\n'.repeat(9_000) }]);
    const page = await openDeletion(`queue=${queue}`);
    const release = await holdRequests(page, /dead-tasks\/export/);
    const text = download(page);
    await expectShown(button(page, 'Cancel the export'));
    expect(await button(page, 'Delete 2 tasks').isDisabled()).toBe(true);
    release();

    expect(await text).toBe((await Array.fromAsync(stage.client.deadTasks.export({ queue }))).join(''));
    await expectShown(page.getByText('The file lacks the hidden values of 1 task'));
    await expectNoBarrier(page);
  });

  it('spares a task that an undo has made dead again since the download', async () => {
    const queue = await calls.makeQueue();
    const [undone, restarted] = await makeDead(calls, queue, repeat(4));
    const { id } = await operations.create({ action: 'restart', filter: { ids: [undone] } });
    await operations.untilState(id, 'completed');
    const page = await openDeletion(`queue=${queue}`);
    await download(page);
    await expectShown(page.getByText('No value was redacted.'));
    await stage.client.operations.undo(id);
    await stage.client.deadTasks.restart({ ids: [restarted] });
    await button(page, 'Delete 3 tasks').click();

    await expectShown(page.getByText('2 tasks are deleted.'));
    await until('the undo', async () => (await stage.client.operations.get(id)).undo === 'completed');
    expect(idsOf(await calls.deadTasks({ queue }))).toEqual([undone]);
  });

  it('counts again if the tasks have changed before the download', async () => {
    const queue = await calls.makeQueue();
    const [id] = await makeDead(calls, queue, repeat(3));
    const page = await openDeletion(`queue=${queue}`);
    await expectShown(button(page, 'Delete 3 tasks'));
    await stage.client.deadTasks.restart({ ids: [id] });
    await button(page, 'Download these tasks').click();

    await expectShown(toast(page, 'The preview has 3 tasks, but 2 arrived.'));
    await expectShown(button(page, 'Delete 2 tasks'));
    expect((await download(page)).trimEnd().split('\n')).toHaveLength(2);
  });

  it('downloads up to 1,000 tasks', async () => {
    const queue = await calls.makeQueue();
    const [id] = await makeDead(calls, queue, repeat(limits.batchItems + 1));
    const page = await openDeletion(`queue=${queue}`);
    await button(page, 'Download these tasks').hover();
    await expectShown(page.getByText('This page downloads 1,000 tasks at most.'));
    await stage.client.deadTasks.delete([id]);
    await page.reload();

    expect((await download(page)).trimEnd().split('\n')).toHaveLength(limits.batchItems);
    await page.getByLabel('Type 1,000 to confirm').fill('1000');
    await button(page, 'Delete 1,000 tasks').click();
    await expectShown(page.getByText('1,000 tasks are deleted.'));
  }, 120_000);
});
