// @nightly It follows long paths in a browser.
import { readFile } from 'node:fs/promises';
import { describe, expect, it } from '@jest/globals';
import { limits } from '@spool/contracts';
import { makeDead, OperationCalls, workOff } from '@spool/test-bed/support/operation-calls.js';
import { hourMs, idsOf, repeat, TaskCalls } from '@spool/test-bed/support/task-calls.js';
import { rowsOf, setUpConsole, toast } from './support/console.js';
import { expectNoBarrier, expectRowCount, expectShown } from './support/page-checks.js';

const stage = setUpConsole();
const calls = new TaskCalls(stage.spool.call);

const button = (scope, name) => scope.getByRole('button', { name, exact: true });

/** Exports by a button of the page or of a toolbar, and counts the tasks of the file. */
const countExport = async (page, name) => {
  await button(page, name).click();
  const [file] = await Promise.all([
    page.waitForEvent('download'),
    page.getByRole('button', { name: /^JSON Lines/ }).click(),
  ]);
  return (await readFile(await file.path(), 'utf8')).trimEnd().split('\n').length;
};

describe('A searched error', () => {
  it.each(['oldest', 'newest'])('has its %s matches in its row, its export and its deletion', async (age) => {
    const queue = await calls.makeQueue();
    const fail = (count, name) =>
      makeDead(
        calls,
        queue,
        repeat(count).map((_, at) => ({ threadId: `${queue}-${count}-${at}` })),
        { error: { message: `No seats left in "${name}"` } },
      );
    const parts = [() => fail(4, 'acme'), () => fail(27, 'globex')];
    for (const part of age === 'oldest' ? parts : parts.toReversed()) await part();
    const page = await stage.open(`/dlq?queue=${queue}&q=acme`);
    await expectShown(rowsOf(page, 'Errors').filter({ hasText: '4 of 31' }));
    expect(await rowsOf(page, 'Errors').innerText()).toContain('acme');
    await expectShown(rowsOf(page, 'Errors').getByRole('cell', { name: '4', exact: true }));
    await rowsOf(page, 'Errors').getByRole('link').first().click();
    await expectRowCount(page, 'Dead tasks', 4);
    await page.goBack();
    await page.getByRole('link', { name: /^Restart 4 of/ }).click();
    await expectShown(button(page, 'Restart 4 tasks'));
    await page.goBack();

    await rowsOf(page, 'Errors').getByRole('checkbox').check();
    await expectShown(page.getByRole('toolbar').getByText('1 error, 4 tasks'));
    await expectNoBarrier(page);
    expect(await countExport(page, 'Export the selected errors')).toBe(4);
    await button(page, 'Delete…').click();
    await button(page, 'Delete 4 tasks').click();

    await expectShown(page.getByText('4 tasks are deleted.'));
    expect(await calls.deadTasks({ queue })).toHaveLength(27);
  });

  it('is marked if only its note matches, and then selects no task', async () => {
    const queue = await calls.makeQueue();
    const fail = (count, message) => makeDead(calls, queue, repeat(count), { error: { message } });
    await fail(5, 'The certificate has expired');
    const [{ group }] = (await stage.client.deadTasks.groups({ queue })).items;
    await stage.client.deadTasks.updateGroup(group, { status: 'open', note: 'JIRA-4711' });
    await fail(1, 'No seats left in "JIRA-4711"');
    await fail(2, 'No seats left in "globex"');
    const page = await stage.open(`/dlq?queue=${queue}&q=JIRA-4711`);
    const noted = rowsOf(page, 'Errors').filter({ hasText: 'found by its note' });
    await expectShown(noted.filter({ hasText: '0 of 5' }));
    expect(await noted.getByRole('link', { name: /^Restart/ }).count()).toBe(0);

    await noted.getByRole('checkbox').check();
    for (const name of ['Restart…', 'Delete…', 'Export the selected errors'])
      expect(await button(page.getByRole('toolbar'), name).isDisabled()).toBe(true);
    await rowsOf(page, 'Errors').filter({ hasText: '1 of 3' }).getByRole('checkbox').check();
    await expectShown(page.getByRole('toolbar').getByText('2 errors, 1 task'));
    await expectNoBarrier(page);
    await button(page, 'Delete…').click();

    await expectShown(button(page, 'Delete 1 task'));
  });
});

it('A purge is refused if a colleague has moved tasks in, although workers have kept the count down', async () => {
  const [queue, other] = [await calls.makeQueue(), await calls.makeQueue()];
  await calls.enqueue(other);
  await calls.enqueueBatch(queue, repeat(2));
  const page = await stage.open(`/operations/plan?action=purge&queue=${queue}`);
  const purge = page.getByRole('main').getByRole('button', { name: /2 tasks$/ });
  await expectShown(purge);
  await workOff(calls, queue);
  await new OperationCalls(stage.spool.call).run({
    action: 'move',
    filter: { queue: other },
    toQueue: queue,
  });

  await purge.click();

  await expectShown(toast(page, 'Another operation has worked on some of these tasks'));
  expect(await calls.tasks({ queue, state: 'ENQUEUED' })).toHaveLength(1);
});

describe('The hold of a colleague', () => {
  const fraud = { reason: 'FRAUD: do not run' };
  const makeThread = async () => {
    const queue = await calls.makeQueue();
    await calls.enqueue(queue, { threadId: queue });
    return queue;
  };
  const reasonOf = async (threadId) => (await stage.client.threads.get(threadId)).hold?.reason;

  it.each(['/threads/line?threadId=', '/threads?show=stuck&queue='])(
    'outlasts an earlier Release on %s',
    async (path) => {
      const threadId = await makeThread();
      await stage.client.threads.hold(threadId, { reason: 'Under review' });
      const page = await stage.open(path + threadId);
      const dialog = page.getByRole('dialog');
      await button(page, 'Release').click();
      await expectShown(dialog.getByText(/^Held by key .*Under review/));
      await stage.client.threads.hold(threadId, fraud);
      await expectShown(page.locator('main').getByText(fraud.reason).first());

      await button(dialog, 'Release').click();

      await expectShown(toast(page, 'The thread has got a new hold meanwhile'));
      expect(await reasonOf(threadId)).toBe(fraud.reason);
      await button(page.getByRole('main'), 'Release').press('Enter');
      await expectShown(dialog.getByText(fraud.reason));
      await expectNoBarrier(page);
      await button(dialog, 'Release').press('Enter');
      await expectShown(toast(page, 'The thread goes on'));
    },
  );

  it('is replaced only on request', async () => {
    const threadId = await makeThread();
    const page = await stage.open(`/threads/line?threadId=${threadId}`);
    await page.route(/\/hold(\?|$)/, async (route) => {
      if ((await reasonOf(threadId)) === undefined) await stage.client.threads.hold(threadId, fraud);
      await route.continue();
    });
    await button(page, 'Hold').click();
    await page.getByLabel('Reason').fill('Under review');

    await page.keyboard.press('Enter');

    await expectShown(toast(page, 'The thread has got a new hold meanwhile'));
    await expectShown(page.getByRole('dialog').getByText(fraud.reason));
    expect(await button(page, 'Hold thread').isDisabled()).toBe(true);
    await expectNoBarrier(page);
    await page.getByLabel('Replace this hold').check();
    await button(page, 'Hold thread').click();
    await expectShown(page.getByRole('region', { name: 'Hold' }).getByText('Under review'));
  });
});

it('A restart of one task warns of a later task that has completed, in its row and in an edit', async () => {
  const queue = await calls.makeQueue();
  const [id] = await makeDead(calls, queue, [{ threadId: queue }]);
  await calls.enqueue(queue, { threadId: queue });
  await workOff(calls, queue);
  const page = await stage.open(`/tasks/${id}`);
  const warning = page.getByRole('dialog').getByText('later tasks have already completed');
  await button(page, 'Edit and restart').click();
  await expectShown(warning);

  await stage.open(`/dlq?queue=${queue}&view=tasks`);
  await button(page, `Restart ${id}`).click();

  await expectShown(warning);
  await expectNoBarrier(page);
  expect(await calls.deadTasks({ queue })).toHaveLength(1);
  await button(page, 'Restart anyway').click();
  await expectShown(toast(page, `Restarted task ${id}`));
});

it('A superseded task names its replacement, and runs again only after a question', async () => {
  const queue = await calls.makeQueue();
  const edit = (payload) =>
    stage.client.tasks.enqueue(queue, { payload, dedupKey: 'record', dedupMode: 'replace' });
  const dead = await edit(1);
  await calls.fail([await calls.takeOne(queue)], { retryable: false });
  const cancelled = await edit(2);
  const running = await calls.takeOne(queue);
  const newest = await edit(3);
  await calls.fail([running]);
  const page = await stage.open(`/tasks?q=queue:${queue}`);
  await expectShown(rowsOf(page, 'Tasks').filter({ hasText: new RegExp(`superseded\\s*by ${newest.id}`) }));
  await expectNoBarrier(page);

  await stage.open(`/tasks/${cancelled.id}`);
  await expectShown(page.getByText(`The newer task ${newest.id} has replaced it.`));
  await button(page, 'Restore').click();
  await expectShown(
    page.getByRole('dialog').getByText(`task ${newest.id} has replaced task ${cancelled.id}`),
  );

  await stage.open(`/dlq?queue=${queue}&view=tasks`);
  await button(page, `Restart ${dead.id}`).click();
  await expectShown(page.getByRole('dialog').getByText(`has replaced task ${dead.id}`));
  await expectNoBarrier(page);
  expect(idsOf(await calls.tasks({ queue, state: 'ENQUEUED' }))).toEqual([newest.id]);
});

it('The retry of one task shows a preview if it takes other tasks of its thread along', async () => {
  const queue = await calls.makeQueue({ backoff: { type: 'fixed', initialMs: hourMs } });
  const [{ id }] = await calls.enqueueBatch(queue, [{ threadId: queue }, { threadId: queue }]);
  for (const _ of repeat(2)) await calls.fail([await calls.takeOne(queue)]);
  const page = await stage.open(`/tasks/${id}`);

  await button(page, 'Retry now').click();

  await expectRowCount(page, 'Examples', 2);
  expect(await calls.dequeue(queue)).toEqual([]);
});

it('The restart of a whole thread leaves out the thread of the same id in another queue', async () => {
  const [queue, other] = [await calls.makeQueue({ threadScope: 'queue' }), await calls.makeQueue()];
  const [, id] = await makeDead(calls, queue, [{ threadId: queue }, { threadId: queue }]);
  await makeDead(calls, other, [{ threadId: queue }]);
  const page = await stage.open(`/dlq/plan?ids=${id}`);

  await page.getByRole('link', { name: 'Restart the whole thread in order' }).click();

  await expectShown(button(page, 'Restart 2 tasks'));
});

it('The active threads offer no change of all threads', async () => {
  const page = await stage.open('/threads');
  await button(page, 'Change all').hover();
  await expectShown(page.getByText('A bulk change cannot select the active threads.'));
});

it('A searched error has its count behind many newer deaths of another queue', async () => {
  const [queue, flood] = [await calls.makeQueue(), await calls.makeQueue()];
  for (const name of ['globex', 'initech'])
    await makeDead(calls, queue, repeat(2), { error: { message: `No seats left in "${name}"` } });
  for (let dead = 0; dead < limits.histogramTextTasks; dead += 100) await makeDead(calls, flood, repeat(100));

  const page = await stage.open('/dlq?q=initech');

  await expectShown(rowsOf(page, 'Errors').filter({ hasText: '2 of 4' }));
  await page.getByRole('link', { name: /^Restart 2 of/ }).click();
  await expectShown(button(page, 'Restart 2 tasks'));
}, 120_000);
