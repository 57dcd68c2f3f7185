// @nightly It tries each undo against a later change.
import { describe, expect, it } from '@jest/globals';
import { until } from '@spool/test-bed/support/eventually.js';
import { makeDeadTask, takeOne } from '@spool/test-bed/support/picture.js';
import { freshName } from '@spool/test-bed/support/spool.js';
import type { Locator, Page } from 'playwright-core';
import { chooseAction, setUpConsole, toast } from './support/console.js';
import { expectShown } from './support/page-checks.js';

const stage = setUpConsole();

const button = (scope: Page | Locator, name: string | RegExp): Locator =>
  scope.getByRole('button', { name, exact: true });
const newQueue = async (): Promise<string> => (await stage.client.queues.put(freshName('undo'), {})).name;
const error = { message: 'The receiver is away' };

describe.each([
  {
    noun: 'queue',
    create: newQueue,
    pause: (name: string) => stage.client.queues.pause(name),
    read: (name: string) => stage.client.queues.get(name),
  },
  {
    noun: 'schedule',
    create: async () => {
      const queue = await newQueue();
      const specs = [{ cron: '30 2 * * *', timeZone: 'UTC' }];
      return (await stage.client.schedules.put(queue, { queue, task: { payload: 1 }, specs })).name;
    },
    pause: (name: string) => stage.client.schedules.pause(name),
    read: (name: string) => stage.client.schedules.get(name),
  },
])('The undo on a $noun', ({ noun, create, pause, read }) => {
  const pauseInConsole = async () => {
    const name = await create();
    const page = await stage.open(`/${noun}s/${name}`);
    await button(page, `Pause ${name}`).click();
    await button(page, `Pause ${noun}`).click();
    await expectShown(toast(page, `Paused ${name}`));
    return { name, page };
  };

  it('ends the own pause', async () => {
    const { name, page } = await pauseInConsole();
    await button(page, 'Undo').click();
    await expectShown(toast(page, `Resumed ${name}`));
    expect(await read(name)).toMatchObject({ paused: false });
  });

  it('leaves a later pause of a colleague', async () => {
    const { name, page } = await pauseInConsole();
    await pause(name);
    await button(page, 'Undo').click();
    await expectShown(toast(page, 'has got a new pause meanwhile'));
    expect(await read(name)).toMatchObject({ paused: true });
  });

  it('does not replace the pause that has followed a resume', async () => {
    const name = await create();
    await pause(name);
    const page = await stage.open(`/${noun}s/${name}`);
    await button(page, `Resume ${name}`).click();
    await expectShown(toast(page, `Resumed ${name}`));
    const { updatedAt } = await pause(name);
    await button(page, 'Undo').click();
    await expectShown(toast(page, 'has got a new pause meanwhile'));
    expect(await read(name)).toMatchObject({ paused: true, updatedAt });
  });
});

it('keeps a priority that a colleague has set since', async () => {
  const { id } = await stage.client.tasks.enqueue(await newQueue(), { payload: 1 });
  const page = await stage.open(`/tasks/${id}`);
  await chooseAction(page, 'Prioritize');
  await page.getByRole('combobox', { name: 'Priority' }).selectOption('1');
  await button(page, 'Set priority').click();
  await expectShown(button(page, 'Undo'));
  await stage.client.tasks.setPriority(id, 2);

  await button(page, 'Undo').click();

  await expectShown(toast(page, 'has changed again since'));
  expect(await stage.client.tasks.get(id)).toMatchObject({ priority: 2 });
});

describe('The undo of a restart', () => {
  const undo = async (page: Page): Promise<void> => {
    await button(page, 'Undo').click();
    await button(page, 'Undo the restart').click();
  };

  it('includes the canary tasks that were restarted once more', async () => {
    const { client } = stage;
    const queue = await newQueue();
    for (const payload of [1, 2, 3]) await makeDeadTask(client, queue, { payload }, error);
    const { id } = await client.operations.create({
      action: 'restart',
      filter: { queue },
      canaryPerGroup: 2,
    });
    await until('the canary', async () => (await client.operations.get(id)).done === 2);
    for (const task of [await takeOne(client, queue), await takeOne(client, queue)])
      await client.tasks.fail(task.id, { leaseToken: task.leaseToken, error, retryable: false });
    const page = await stage.open(`/operations/${id}`);
    await button(page, 'Restart the 2 that died and go on').click();
    await expectShown(page.getByText(/Canary tasks that died were restarted in operation \d+/));
    await until(
      'the second restart',
      async () => (await client.operations.get(id)).canaryRestarts?.[0]?.done === 2,
    );

    await undo(page);

    await expectShown(page.getByText('2 tasks are dead again.'));
    expect((await client.deadTasks.list({ queue })).items).toHaveLength(3);
  });

  it('does not say that a cancelled task had started', async () => {
    const { client } = stage;
    const id = await makeDeadTask(client, await newQueue(), { payload: 1 }, error);
    const page = await stage.open(`/tasks/${id}`);
    await button(page, 'Restart').click();
    await expectShown(toast(page, 'Restarted task'));
    const ids = [(await client.tasks.get(id)).restartedAs ?? ''];
    const cancel = await client.operations.create({ action: 'cancel', filter: { ids } });
    await until('the cancellation', async () => (await client.operations.get(cancel.id)).done === 1);

    await button(page, 'Undo').click();

    await expectShown(toast(page, 'had been cancelled or deleted'));
  });

  it('does not say that a deleted task had started', async () => {
    const { client } = stage;
    const queue = await newQueue();
    for (const payload of [1, 2]) await makeDeadTask(client, queue, { payload }, error);
    const { id } = await client.operations.create({ action: 'restart', filter: { queue } });
    await until('the restart', async () => (await client.operations.get(id)).done === 2);
    await client.tasks.delete((await client.operations.tasks(id)).items[0]?.newId ?? '');

    await undo(await stage.open(`/operations/${id}`));

    await expectShown(stage.tab.page.getByText('1 task is dead again; 1 had been cancelled or deleted.'));
  });
});
