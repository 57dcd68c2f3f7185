// @nightly It follows long paths in a browser.
import { describe, expect, it } from '@jest/globals';
import type { Page } from 'playwright-core';
import { repeat, TaskCalls } from '@spool/test-bed/support/task-calls.js';
import { endTimeToLive } from '@spool/test-bed/support/waits.js';
import { rowsOf, setUpConsole, toast } from './support/console.js';
import { expectCount, expectRowCount, expectShown, expectSoundPage } from './support/page-checks.js';

const stage = setUpConsole();
const tasks = new TaskCalls(stage.spool.call);

const fact = (page: Page, name: string) =>
  page.locator('.facts > div', { has: page.locator('dt').getByText(name, { exact: true }) }).locator('dd');

describe('follow-ups', () => {
  it('show the dead step on their origin, also when the chain is folded, and link back', async () => {
    const queue = await tasks.makeQueue();
    await tasks.enqueue(queue);
    const { id, leaseToken } = await tasks.takeOne(queue);
    const followUps = repeat(12, { type: '<b>ship</b>', payload: null, maxAttempts: 1 });
    const { followUpIds = [] } = await stage.client.tasks.complete(id, { leaseToken, followUps });

    await tasks.fail((await tasks.dequeue(queue, { max: 12, keepaliveTimeoutMs: 600_000 })).slice(-1));

    const page = await stage.load(`/tasks/${id}`);
    await expectSoundPage(page, 'is dead, and 11 other tasks have not completed.');
    await expectCount(rowsOf(page, 'Steps'), 10);
    await expectShown(rowsOf(page, 'Steps').last().getByText('dead'));
    await page.getByRole('button', { name: 'Show all 13' }).click();
    await expectCount(rowsOf(page, 'Steps'), 13);
    await page.getByRole('region', { name: 'Explanation' }).getByRole('link').click();
    await expectShown(page.getByRole('heading', { name: new RegExp(`Task ${followUpIds[11]}$`) }));
    await fact(page, 'Follows from').getByRole('link').click();
    await expectShown(page.getByRole('heading', { name: new RegExp(`Task ${id}$`) }));

    await stage.open(`/tasks?q=queue:${queue}&open=${followUpIds[11]}`);
    await expectShown(rowsOf(page, 'Steps').first());
    await expectShown(rowsOf(page, 'Tasks').first());
    await page.keyboard.press('j');
    await expectShown(page.getByRole('complementary', { name: `Task ${followUpIds[10]}` }));
  });
});

describe('joins', () => {
  const markup = '<img src="/x" onerror="window.ran=1">';

  /** A join of three tasks: one has completed, one is dead and one runs. */
  const makeJoin = async () => {
    const queue = await tasks.makeQueue({ maxAttempts: 1 });
    const { join } = await stage.client.tasks.enqueueJoin(queue, repeat(3, { payload: null }), {
      name: markup,
      task: { type: markup, payload: null },
      waitForDead: true,
    });
    await tasks.complete([await tasks.takeOne(queue)]);
    const dead = await tasks.takeOne(queue);
    await tasks.fail([dead]);
    const running = await tasks.takeOne(queue, { keepaliveTimeoutMs: 600_000 });
    await tasks.enqueue(queue, { delayMs: 3_600_000 });
    return { id: join.id, queue, dead, running };
  };

  it('are listed with their progress, and lead to the tasks that they wait for', async () => {
    const { id, queue, dead } = await makeJoin();
    const page = await stage.load(`/joins?queue=${queue}`);
    await expectSoundPage(page, 'onerror=');
    await expectShown(rowsOf(page, 'Joins').getByText('Progress: 1 completed, 1 dead, 1 live'));
    await rowsOf(page, 'Joins').getByRole('link', { name: id, exact: true }).click();
    await expectShown(page.getByRole('heading', { name: markup }));
    expect(await page.locator('img[src="/x"]').count()).toBe(0);

    await page
      .getByRole('region', { name: 'Waits for' })
      .getByRole('listitem')
      .filter({ hasText: 'running' })
      .getByRole('link', { name: '1 task' })
      .click();
    await expectRowCount(page, 'Tasks', 1);
    await page.goBack();
    await page.getByRole('link', { name: 'All tasks of this join' }).click();
    await expectRowCount(page, 'Tasks', 3);
    await page.goBack();
    await page.getByRole('link', { name: '1 dead task' }).click();
    await expectRowCount(page, 'Tasks', 1);
    await rowsOf(page, 'Tasks').getByRole('link', { name: dead.id, exact: true }).click();
    await fact(page, 'Join').getByRole('link').click();
    await expectShown(page.getByRole('heading', { name: markup }));
  });

  it('are reached from their problem, and show the final task when they close', async () => {
    const { id, queue, dead, running } = await makeJoin();
    await tasks.complete([running]);
    const page = await stage.open(`/queues/${queue}`);
    await page.getByRole('region', { name: 'Problems' }).locator(`a[href="/joins/${id}"]`).click();
    await expectShown(page.getByText('Only dead tasks keep this join open.'));

    await stage.client.tasks.delete(dead.id);
    await fact(page, 'Task').getByRole('link').click();
    await expectShown(fact(page, 'Final task of join').getByRole('link', { name: id }));
  });

  it('say why their tasks wait, and restart only their own dead tasks', async () => {
    const [{ id, queue, running }] = [await makeJoin(), await makeJoin()];
    await tasks.release([running]);
    await tasks.pause(queue);
    const page = await stage.open(`/joins/${id}`);
    await expectShown(page.getByText(`It is not running because queue ${queue} is paused`));
    await page.getByRole('button', { name: 'Restart dead tasks' }).click();
    await expectShown(page.getByRole('button', { name: /^Restart 1 / }));
  });

  it('that cancelled tasks block offer to restore those, or to run the final task anyway', async () => {
    const queue = await tasks.makeQueue();
    const { join } = await stage.client.tasks.enqueueJoin(queue, [{ payload: 1 }], { task: { payload: 2 } });
    await stage.client.operations.create({ action: 'cancel', filter: { queue } });
    const page = await stage.open(`/joins/${join.id}`);
    await expectShown(page.getByText('1 task ended without completing'));
    await page.getByRole('button', { name: 'Restore cancelled tasks' }).click();
    await expectShown(page.getByRole('button', { name: /^Restore 1 / }));
    await stage.open(`/joins/${join.id}`);
    await page.getByRole('button', { name: 'Run the final task anyway' }).click();
    await page.getByRole('dialog').getByRole('button', { name: 'Run the final task' }).click();
    await expectShown(page.getByText('This join was forced'));
    expect(await tasks.takeOne(queue)).toMatchObject({ payload: 2 });
  });

  it('say what became of a task that is gone or forwarded, and offer only what can work', async () => {
    const fail = async (queue: string) => tasks.fail([await tasks.takeOne(queue)], { retryable: false });
    const forward = { mode: 'forward', queue: await tasks.makeQueue() } as const;
    const cases = [
      [{ deadLetter: { mode: 'discard' } }, fail, '1 task was discarded', 0],
      [{ deadLetter: forward }, fail, '1 forwarded task', 1],
      [{}, async (queue) => tasks.delete([(await tasks.takeOne(queue)).id]), '1 task was deleted', 0],
    ];
    for (const [settings, end, text, links] of cases) {
      const queue = await tasks.makeQueue(settings);
      const { join } = await stage.client.tasks.enqueueJoin(queue, [{ payload: 1 }], {
        task: { payload: 2 },
      });
      await end(queue);
      const page = await stage.open(`/joins/${join.id}`);
      await expectShown(fact(page, 'Did not complete').getByText(text, { exact: true }));
      await expectCount(fact(page, 'Did not complete').getByRole('link'), links);
      await expectShown(page.getByRole('button', { name: 'Run the final task anyway' }));
      await expectCount(page.getByRole('button', { name: /^Rest(art|ore)/ }), 0);
      if (links === 0) continue;
      await page.getByRole('link', { name: text }).click();
      await expectRowCount(page, 'Tasks', 1);
    }
  });

  it('are deleted while they are open', async () => {
    const { id, queue } = await makeJoin();
    const page = await stage.load(`/joins/${id}`);
    await expectSoundPage(page, 'The final task waits for 1 live task, and for its dead tasks.');
    await page.getByRole('button', { name: 'Delete' }).click();
    await page.getByRole('dialog').getByRole('button', { name: 'Delete join' }).click();
    await expectShown(toast(page, `Deleted join ${id}`));
    await expectShown(page.getByRole('heading', { name: 'Joins' }));
    expect((await stage.client.joins.list({ queue })).items).toEqual([]);
  });
});

describe('expiry', () => {
  it('is set in the form of a queue, and kept by a later change', async () => {
    const queue = await tasks.makeQueue();
    const page = await stage.open(`/queues/${queue}?edit=yes`);
    const panel = page.getByRole('complementary');
    await panel.getByText('Expiry', { exact: true }).click();
    await panel.getByLabel('Time to live').fill('5 min');
    await panel.getByLabel('An expired task').selectOption('cancel');
    await panel.getByRole('button', { name: 'Save' }).click();
    await expectShown(fact(page, 'Time to live').getByText('5 min'));

    await stage.open(`/queues/${queue}?edit=yes`);
    await panel.getByLabel('Attempts', { exact: true }).fill('2');
    await panel.getByRole('button', { name: 'Save' }).click();
    await expectShown(toast(page, `Changed ${queue}`));
    expect(await stage.client.queues.get(queue)).toMatchObject({
      maxAttempts: 2,
      ttlMs: 300_000,
      onExpiry: 'cancel',
    });
  });

  it('is given to a new task in one of two forms', async () => {
    const page = await stage.open(`/queues/${await tasks.makeQueue()}?enqueue=yes`);
    const panel = page.getByRole('complementary');
    const enqueue = () => panel.getByRole('button', { name: 'Enqueue', exact: true }).click();
    await panel.getByLabel('Time to live').fill('1 h');
    await panel.getByLabel('Expires at').fill('2999-01-02T03:04:05');
    await enqueue();
    await expectShown(panel.getByText('not both'));
    await panel.getByLabel('Time to live').fill('');
    await enqueue();
    await toast(page, 'Enqueued task').getByRole('link').click();
    await expectShown(fact(page, 'Expiry').getByText('2999-01-02 03:04:05'));
  });

  it('is kept by the form of a schedule', async () => {
    const task = { payload: null, ttlMs: 90_000 };
    await stage.client.schedules.put('prices', {
      queue: await tasks.makeQueue(),
      task,
      specs: [{ cron: '@yearly' }],
    });
    const page = await stage.open('/schedules/prices?edit=yes');
    await page.getByRole('complementary').getByLabel('Type', { exact: true }).fill('update');
    await page.getByRole('button', { name: 'Save' }).click();
    await expectShown(toast(page, 'Changed prices'));
    expect((await stage.client.schedules.get('prices')).task).toMatchObject({ ...task, type: 'update' });
  });

  it('is named by a task that it cancelled, which a built-in view finds', async () => {
    const { id } = await tasks.enqueue(await tasks.makeQueue({ onExpiry: 'cancel' }), { ttlMs: 1 });
    await stage.client.tasks.waitFor(id);
    const page = await stage.open('/tasks');
    await page.getByRole('button', { name: 'Views' }).click();
    await page.getByRole('button', { name: 'Expired' }).click();
    await expectRowCount(page, 'Tasks', 1);
    // A bulk change has no such filter, and would take other tasks.
    await expectShown(page.getByRole('button', { name: 'Change all', disabled: true }));
    await rowsOf(page, 'Tasks').getByText('expired').click();
    await expectShown(page.getByText(/It expired .*, before attempt 1 could start/));
    expect(await page.getByRole('heading', { name: 'Time', exact: true }).count()).toBe(0);
  });

  it('is the error of a task that expired after a failed attempt', async () => {
    const queue = await tasks.makeQueue();
    const { id } = await tasks.enqueue(queue, { ttlMs: 600_000 });
    await tasks.fail([await tasks.takeOne(queue)], { error: { message: 'Busy.' }, retryAfterMs: 3_600_000 });
    await endTimeToLive(stage.spool, [id]);
    const page = await stage.open(`/tasks/${id}`);
    await expectShown(page.getByRole('region', { name: 'Root cause' }).getByText('EXPIRED', { exact: true }));
  });
});

it('A retry that another task of its thread has overtaken is shown in backoff', async () => {
  const queue = await tasks.makeQueue();
  await tasks.enqueueBatch(queue, repeat(2, { threadId: queue }));
  const failed = await tasks.takeOne(queue);
  await tasks.fail([failed], { retryAfterMs: 3_600_000 });
  const page = await stage.open(`/tasks/${failed.id}`);
  await expectShown(page.locator('.page-heading').getByText('backoff'));
  await expectShown(page.getByText(/its retry is due in .* it is behind task/));
});
