// @slow It follows a long path in a browser.
import { readFile } from 'node:fs/promises';
import { setTimeout as pause } from 'node:timers/promises';
import { describe, expect, it } from '@jest/globals';
import { until } from '@spool/test-bed/support/eventually.js';
import { makeDead } from '@spool/test-bed/support/operation-calls.js';
import { repeat, TaskCalls } from '@spool/test-bed/support/task-calls.js';
import { chooseAction, rowsOf, setUpConsole } from './support/console.js';
import {
  expectCount,
  expectGone,
  expectNoBarrier,
  expectRowCount,
  expectShown,
  expectSoundPage,
  expectText,
  picturesOf,
} from './support/page-checks.js';

const stage = setUpConsole();
const calls = new TaskCalls(stage.spool.call);

const errorOf = (type: string, message: string, frame: string) => ({
  type,
  message,
  stack: `${type}: ${message}\n    at ${frame}`,
});

const errors = {
  crm: errorOf('HttpError', 'CRM responded 401 Unauthorized', 'syncContact (/app/crm.ts:52:9)'),
  orders: errorOf(
    'TypeError',
    "Cannot read properties of undefined (reading 'net')",
    'priceOf (/app/cart.ts:88:3)',
  ),
  invoices: errorOf('QueryError', "Unknown column 'vat_id' in 'field list'", 'save (/app/invoices.ts:17:5)'),
  webhooks: errorOf('SignatureError', 'The key has the wrong length', 'sign (/app/hooks.ts:31:7)'),
  emails: errorOf('MailError', '550 No such mailbox', 'send (/app/mail.ts:12:3)'),
};

/** Completes this many tasks as they arrive, or fails them with the error of their queue. */
const work = async (queue: keyof typeof errors, count: number, outcome: 'complete' | 'fail' = 'complete') => {
  let left = count;
  await until(`${count} tasks of ${queue}`, async () => {
    const held = await calls.dequeue(queue, { max: left });
    if (held.length === 0) return false;
    if (outcome === 'fail') await calls.fail(held, { error: errors[queue], retryable: false });
    else await calls.complete(held);
    left -= held.length;
    return left === 0;
  });
};

describe('the recovery from a bad deploy', () => {
  it('restarts four ticked errors of five, stops the one that is not fixed, and goes on after its fix @nightly', async () => {
    const die = async (
      queue: keyof typeof errors,
      count: number,
      last: readonly { threadId: string }[] = [],
    ) => {
      await calls.putQueue(queue, { threadScope: 'installation' });
      await makeDead(calls, queue, [...repeat(count, {}), ...last], { error: errors[queue] });
    };
    const shared = [{ threadId: 'customer-1' }, { threadId: 'customer-2' }];
    await die('crm', 18, shared);
    await die('orders', 38, shared);
    await die('invoices', 30);
    await die('webhooks', 10);
    await die('emails', 6);
    const page = await stage.open('/dlq');
    const desk = page.viewportSize();
    for (const queue of ['crm', 'orders', 'invoices', 'webhooks'] as const)
      await page.getByRole('checkbox', { name: `Select ${errors[queue].type} in ${queue}` }).check();
    await expectSoundPage(page, '4 errors, 100 tasks', picturesOf('dlq'));
    await page.setViewportSize(desk);

    const bar = page.getByRole('toolbar', { name: 'Selected errors' });
    const download = page.waitForEvent('download');
    await bar.getByRole('button', { name: 'Export' }).click();
    await page.getByText('JSON Lines, for a developer').click();
    expect((await readFile(await (await download).path(), 'utf8')).trim().split('\n')).toHaveLength(100);
    await bar.getByRole('button', { name: 'Restart…' }).click();
    await expectRowCount(page, 'Errors of the tasks', 4);
    await expectShown(page.getByText('selected errors: 4'));
    expect(await page.locator('.preview-sums dd').allInnerTexts()).not.toContain('0');
    await page.getByRole('button', { name: 'Restart 100 tasks' }).click();

    const rowOf = (queue: keyof typeof errors) =>
      page
        .getByRole('list', { name: 'Progress of each error' })
        .getByRole('listitem')
        .filter({ hasText: errors[queue].type });
    await work('crm', 5, 'fail');
    await work('orders', 38);
    await work('invoices', 30);
    await work('webhooks', 3);
    await expectShown(rowOf('crm').getByText('Stopped: all 5 died again'));
    await expectShown(rowOf('crm').getByText('15 stay dead, and 2 tasks wait behind this error'));
    await expectShown(rowOf('orders').getByText('38 completed', { exact: true }));
    await expectShown(rowOf('invoices').getByText('All 30 completed'));
    await expectShown(rowOf('webhooks').getByText('Waiting for 2 canary tasks'));
    expect(await rowOf('crm').getByRole('button').allTextContents()).toEqual([
      'Restart the 5 that died and go on',
      'Try 5 more',
      'Restart 15 anyway',
    ]);
    const address = new URL(page.url()).pathname;
    await stage.load(address);
    await expectSoundPage(page, '1 of 4 errors is not fixed', picturesOf('recovery'));
    await page.setViewportSize(desk);

    await page.getByRole('button', { name: 'Try 5 more' }).click();
    await work('crm', 5, 'fail');
    await page.getByRole('button', { name: 'Restart 10 anyway' }).click();
    await page.getByRole('button', { name: 'Go on without a canary' }).click();
    await work('crm', 10);
    await work('orders', 2);
    await work('webhooks', 7);
    await expectShown(page.getByText('All have finished: 90 completed and 10 failed again.'));
    await expectShown(page.getByText('10 tasks are still dead.'));
    await expectGone(page.getByText(/verif/i));
    expect(await calls.deadTasks({ queue: 'emails' })).toHaveLength(6);

    await stage.open('/dlq?view=tasks&queue=crm');
    await expectCount(rowsOf(page, 'Dead tasks').getByText('Restarted before.'), 10);

    await stage.open(address);
    await page.getByRole('button', { name: 'Restart 10 tasks', exact: true }).click();
    await work('crm', 10);
    await stage.open(address);
    await expectShown(
      page.getByText('All have finished: 100 completed. No dead task matches the filter now.'),
    );
    await expectGone(page.getByText(/failed again\.|not fixed|Stopped/));
  });

  it('offers first to restart the dead canary tasks, asks before it passes them, and keeps the order', async () => {
    await calls.putQueue('steps', {});
    const failure = { error: errors.orders, retryable: false };
    const threadIds = ['a', 'b'].map((name) => `steps-${name}`);
    for (const payload of [0, 1, 2])
      await makeDead(
        calls,
        'steps',
        threadIds.map((threadId) => ({ threadId, payload })),
        failure,
      );
    const takeBoth = async (payload: number) => {
      const held = [];
      await until('a task of each thread', async () => {
        held.push(...(await calls.dequeue('steps', { max: 2 })));
        return held.length === 2;
      });
      expect(held).toMatchObject([{ payload }, { payload }]);
      return held;
    };
    const { id } = await stage.client.operations.create({
      action: 'restart',
      filter: { queue: 'steps' },
      canaryPerGroup: 5,
    });
    await calls.fail(await takeBoth(0), failure);
    const page = await stage.open(`/operations/${id}`);
    const buttons = page.getByRole('list', { name: 'Progress of each error' }).getByRole('button');
    await expectShown(page.getByText('Stopped: all 2 died again'));
    expect(await buttons.allTextContents()).toEqual([
      'Restart the 2 that died and go on',
      'Restart 4 anyway',
    ]);

    await buttons.last().click();
    const dialog = page.getByRole('dialog');
    await expectShown(dialog.getByText('4 later tasks will pass dead tasks of their threads'));
    await dialog.getByRole('button', { name: 'Cancel' }).click();

    await buttons.first().click();
    await expectCount(buttons, 0);
    await calls.fail(await takeBoth(0), failure);
    await expectShown(page.getByText('Stopped: all 2 died again'));
    // The console takes the same call within half a second for a double click, and drops it.
    await pause(500);
    await page.getByRole('button', { name: 'Restart the 2 that died and go on' }).click();
    for (const payload of [0, 1]) await calls.complete(await takeBoth(payload));
    // The canary has five tasks, so the sixth is restarted only once the fifth has completed.
    for (const threadId of threadIds) {
      const task = await calls.takeOne('steps', { waitMs: 20_000 });
      expect(task).toMatchObject({ threadId, payload: 2 });
      await calls.complete([task]);
    }
    await expectShown(page.getByText('All have finished: 6 completed. No dead task matches the filter now.'));
  });

  it('finishes 60 threads that two errors hold with one button after the second fix', async () => {
    const queue = 'ledger';
    await calls.putQueue(queue, {
      onDeath: 'hold',
      retryOrder: 'block',
      maxAttempts: 2,
      backoff: { type: 'fixed', initialMs: 600_000 },
    });
    const threadIds = Array.from({ length: 60 }, (_, index) => `account-${index}`);
    const tasksOf = (ids: string[], payload: number) => ids.map((threadId) => ({ threadId, payload }));
    await makeDead(calls, queue, tasksOf(threadIds.slice(0, 10), 0), { error: errors.invoices });
    await makeDead(calls, queue, tasksOf(threadIds.slice(10), 0), { error: errors.crm });
    await calls.enqueueBatch(queue, [...tasksOf(threadIds, 1), ...tasksOf(threadIds, 2)]);
    const completed = new Map(threadIds.map((threadId) => [threadId, []]));
    const failed = [];
    const workUntil = (completions: number, failures: number, failure?: object) =>
      until(`${completions} completions`, async () => {
        for (const task of await calls.dequeue(queue, { max: 100 })) {
          const isBroken = failure !== undefined && threadIds.indexOf(task.threadId) >= 10;
          await (isBroken ? calls.fail([task], { error: errors.crm, ...failure }) : calls.complete([task]));
          if (isBroken) failed.push(task.id);
          else completed.get(task.threadId).push(task.payload);
        }
        return [...completed.values()].flat().length === completions && failed.length === failures;
      });
    const page = await stage.open(`/threads?show=held&queue=${queue}`);
    await chooseAction(page, 'Restart failed threads', 'Change all');
    await page.getByRole('button', { name: 'Restart 60 tasks' }).click();

    await workUntil(30, 5, {});
    await expectShown(page.getByText('5 canary tasks are failing: 5 failed attempts so far'));
    await expectCount(
      rowsOf(page, 'Failing attempts').filter({ hasText: /CRM responded 401.*1 of 2.*in \d+/ }),
      5,
    );
    await stage.client.operations.create({ action: 'retry-now', filter: { ids: [...failed] } });
    await workUntil(30, 10, {});
    await expectShown(page.getByText('Stopped: all 5 died again'));
    await expectGone(page.getByRole('table', { name: 'Failing attempts' }));
    expect(await calls.deadTasks({ queue })).toHaveLength(50);

    await page.getByRole('button', { name: 'Restart the 5 that died and go on' }).click();
    await workUntil(180, 10);
    await expectShown(
      page.getByText('All have finished: 60 completed. No dead task matches the filter now.'),
    );
    await expectShown(page.getByText('All 50 completed'));
    expect([...completed.values()]).toEqual(threadIds.map(() => [0, 1, 2]));
    expect(await calls.deadTasks({ queue })).toEqual([]);
  });

  it('offers the similar tasks first, and then still counts those that died twice @nightly', async () => {
    const queue = await calls.makeQueue();
    const take = () => calls.takeOne(queue, { waitMs: 20_000 });
    await makeDead(calls, queue, repeat(5), { error: errors.crm });
    const { id } = await stage.client.operations.create({ action: 'restart', filter: { queue } });
    for (let left = 5; left > 0; left -= 1)
      await calls.fail([await take()], { error: errors.crm, retryable: false });
    await makeDead(calls, queue, repeat(8), { error: errors.crm });
    const page = await stage.open(`/operations/${id}`);

    await page.getByRole('button', { name: 'Restart 8 similar tasks' }).click();
    for (let left = 8; left > 0; left -= 1) await calls.complete([await take()]);

    await expectText(page, '8 completed');
    await expectText(page, '5 similar tasks are still dead.');
  });

  it('tries the dead canary tasks of several stopped errors again with one button @nightly', async () => {
    const queues = [await calls.makeQueue(), await calls.makeQueue(), await calls.makeQueue()];
    const ids = [];
    for (const queue of queues) ids.push(...(await makeDead(calls, queue, repeat(3), { error: errors.crm })));
    const { id } = await stage.client.operations.create({
      action: 'restart',
      filter: { ids },
      canaryPerGroup: 1,
    });
    const take = (queue) => calls.takeOne(queue, { waitMs: 20_000 });
    for (const queue of queues)
      await calls.fail([await take(queue)], { error: errors.crm, retryable: false });
    const page = await stage.open(`/operations/${id}`);

    await page.getByRole('button', { name: 'Try all 3 dead canary tasks again' }).click();
    for (const queue of queues)
      for (let left = 3; left > 0; left -= 1) await calls.complete([await take(queue)]);

    await expectText(page, '9 completed');
    await expectGone(page.getByRole('button', { name: /^Try all/ }));
  });

  it('counts the threads that the same error has held since the preview, and restarts them in one step', async () => {
    const queue = await calls.makeQueue({ onDeath: 'hold' });
    const die = (...names: string[]) =>
      makeDead(
        calls,
        queue,
        names.map((name) => ({ threadId: `parcel-${name}` })),
        { error: errors.crm },
      );
    const take = () => calls.takeOne(queue, { waitMs: 20_000 });
    await die('a');
    const page = await stage.open(`/operations/plan?action=retry&queue=${queue}`);
    const start = page.getByRole('button', { name: 'Restart 1 task', exact: true });
    await expectShown(start);
    await die('b');
    await start.click();
    await calls.fail([await take()], { error: errors.crm, retryable: false });
    await expectShown(page.getByText('1 task is still dead.'));
    await expectShown(page.getByText('1 similar task is still dead, and holds 1 thread.'));
    await page.getByRole('button', { name: 'Restart all 2 tasks' }).click();
    await calls.complete([await take(), await take()]);
    await expectText(page, 'All have finished: 2 completed.');

    await die('c', 'd');
    await expectShown(page.getByText('2 similar tasks are still dead, and hold 2 threads.'));
    await expectNoBarrier(page);
    await page.getByRole('button', { name: 'Restart 2 similar tasks' }).click();
    await calls.complete([await take(), await take()]);
    // The dead tasks of other tests decide which sentence follows.
    await expectShown(
      page.getByText(/2 completed\. (No task of the same queue|.* or queues? (is|are) still dead)/),
    );
    expect(await calls.deadTasks({ queue })).toEqual([]);

    await stage.open('/operations');
    const rows = rowsOf(page, 'Operations').filter({ hasText: queue });
    await expectCount(rows.filter({ hasText: /\d completed.*HttpError/ }), 3);
    await expectCount(rows.filter({ hasText: /failed/i }), 0);
  });
});
