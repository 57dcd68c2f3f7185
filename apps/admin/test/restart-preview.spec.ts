// @slow It follows long paths in a browser.
import { describe, expect, it } from '@jest/globals';
import type { Locator, Page } from 'playwright-core';
import { until } from '@spool/test-bed/support/eventually.js';
import { makeDead, OperationCalls, workOff } from '@spool/test-bed/support/operation-calls.js';
import { repeat, TaskCalls } from '@spool/test-bed/support/task-calls.js';
import { chooseAction, rowsOf, setUpConsole } from './support/console.js';
import { expectGone, expectNoBarrier, expectRowCount, expectShown } from './support/page-checks.js';

const stage = setUpConsole();
const calls = new TaskCalls(stage.spool.call);
const operations = new OperationCalls(stage.spool.call);

const laptop = { width: 1366, height: 768 };

const threadsOf = (prefix: string, count: number, type: string) =>
  Array.from({ length: count }, (_, number) => ({ threadId: `${prefix}-${number}`, type }));
const failureOf = (type: string) => ({ error: { type, message: `${type} failed` }, retryable: false });
const button = (page: Page, name: string): Locator => page.getByRole('button', { name, exact: true });

const expectOnScreen = async (element: Locator): Promise<void> => {
  const { y = Infinity, height = 0 } = (await element.boundingBox()) ?? {};
  expect(y + height).toBeLessThanOrEqual(laptop.height);
};

const hasFocus = (element: Locator): Promise<boolean> =>
  element.evaluate((one) => one === one.ownerDocument.activeElement);

describe('the restart of held threads', () => {
  it('lets five tasks of the error that is not fixed die again, and keeps the order of every thread', async () => {
    const queue = await calls.makeQueue({ onDeath: 'hold' });
    await makeDead(calls, queue, threadsOf('fixed', 10, 'charge'), failureOf('Fixed'));
    await makeDead(calls, queue, threadsOf('broken', 50, 'charge'), failureOf('Broken'));
    await makeDead(calls, queue, [{}], failureOf('Fixed'));
    await calls.enqueueBatch(queue, [...threadsOf('fixed', 10, 'ship'), ...threadsOf('broken', 50, 'ship')]);
    const page = await stage.open(`/threads?show=held&queue=${queue}`);
    await chooseAction(page, 'Restart failed threads', 'Change all');
    await expectRowCount(page, 'Errors of the tasks', 2);
    await expectShown(page.getByText('No later task of these threads has completed'));
    await expectGone(page.getByRole('table', { name: 'Threads in which later tasks run first' }));

    await button(page, 'Restart 60 tasks').click();

    await expectShown(page.getByRole('heading', { name: /^Restart of 60 tasks/ }));
    const id = new URL(page.url()).pathname.split('/').at(-1) ?? '';
    const runs: Record<string, string[]> = {};
    await until('the pause', async () => {
      const { state } = await operations.get(id);
      const held = await calls.dequeue(queue, { max: 100 });
      for (const task of held) {
        const { threadId, type } = await stage.client.tasks.get(task.id);
        (runs[threadId ?? ''] ??= []).push(type ?? '');
        if (threadId?.startsWith('fixed') === true) await calls.complete([task]);
        else await calls.fail([task], failureOf('Broken'));
      }
      return state === 'paused' && held.length === 0;
    });
    const runsOf = (prefix: string) =>
      Object.entries(runs).flatMap(([threadId, types]) => (threadId.startsWith(prefix) ? types.join() : []));
    expect(runsOf('fixed')).toEqual(Array.from({ length: 10 }, () => 'charge,ship'));
    expect(runsOf('broken')).toEqual(Array.from({ length: 5 }, () => 'charge'));
    await expectShown(page.getByText('1 of 2 errors is not fixed').first());

    await stage.open(`/dlq/plan?queue=${queue}`);
    await expectShown(page.getByText('That operation is paused.'));
    await expectGone(page.getByText('Resume it'));
  });

  it('gets a canary when the selection grows', async () => {
    const queue = await calls.makeQueue({ onDeath: 'hold' });
    await makeDead(calls, queue, threadsOf('few', 2, 'charge'), failureOf('Few'));
    const [{ group }] = await calls.deadTasks({ queue });
    await makeDead(calls, queue, threadsOf('many', 6, 'charge'), failureOf('Many'));
    const page = await stage.open(`/operations/plan?action=retry&queue=${queue}&group=${group}`);
    await expectShown(button(page, 'Restart 2 tasks'));

    await page.getByLabel('Error group').selectOption({ label: 'All' });

    await expectShown(page.getByText('Spool first tries 5 tasks of each error.'));
  });
});

describe('the preview of a restart', () => {
  it('shows its warnings, its button and the largest of many errors on one screen', async () => {
    const queue = await calls.makeQueue();
    await makeDead(calls, queue, threadsOf('split', 5, 'reserve'), failureOf('Earlier'));
    const tagged = threadsOf('split', 5, 'charge').map((task) => ({ ...task, tags: ['chosen'] }));
    await makeDead(calls, queue, tagged, failureOf('Largest'));
    for (const letter of 'ABCDEFGHIJKLMNOPQRST')
      await makeDead(calls, queue, [{ threadId: letter, tags: ['chosen'] }], failureOf(`${letter}Error`));
    await calls.enqueue(queue, { threadId: 'split-0' });
    await workOff(calls, queue);
    await calls.enqueue(queue, { threadId: 'split-1' });
    await calls.pause(queue);
    const page = await stage.open(`/dlq/plan?queue=${queue}&tag=chosen`);
    await page.setViewportSize(laptop);

    const start = button(page, 'Restart 25 tasks');
    await expectOnScreen(start);
    await expectOnScreen(page.getByRole('region', { name: 'Earlier dead tasks' }));
    await expectOnScreen(page.getByText(/^In 1 of these threads, .* In 1 thread, later tasks are waiting/));
    await expectOnScreen(rowsOf(page, 'Errors of the tasks').nth(3));
    expect(await page.getByLabel('Rate').isVisible()).toBe(false);
    await expectNoBarrier(page);

    await page.getByRole('link', { name: 'Dead tasks', exact: true }).last().focus();
    await page.keyboard.press('Tab');
    await page.keyboard.press('Enter');
    expect(await hasFocus(start)).toBe(true);

    await expectRowCount(page, 'Threads in which later tasks run first', 2);
    await page
      .getByRole('table', { name: 'Threads in which later tasks run first' })
      .scrollIntoViewIfNeeded();
    await expectShown(
      rowsOf(page, 'Threads in which later tasks run first').filter({ hasText: /split-0charge \d+10$/ }),
    );
  });

  it('of one task names the tasks, and says what becomes of the key that its page shows', async () => {
    const queue = await calls.makeQueue({ onDeath: 'hold' });
    const [id = ''] = await makeDead(calls, queue, threadsOf('named', 1, 'charge'));
    const next = await calls.enqueue(queue, { threadId: 'named-0', type: 'ship' });
    const { idempotencyKey = 'none' } = await stage.client.tasks.get(id);
    const page = await stage.open(`/tasks/${id}`);
    await expectShown(page.getByText(idempotencyKey, { exact: true }));
    await expectShown(button(page, 'Copy the idempotency key'));

    await button(page, 'Edit and restart').first().click();

    await expectShown(page.getByText(`Afterwards it runs charge (${id}), ship (${next.id}).`));
    await expectShown(page.getByText('A changed payload gets a new idempotency key'));
  });
});

describe('a table with ticks', () => {
  it('ticks and unticks a range with Shift, and previews a restart that is larger than a canary', async () => {
    const queue = await calls.makeQueue();
    await makeDead(calls, queue, repeat(8));
    const page = await stage.open(`/dlq?queue=${queue}&view=tasks`);
    const rows = rowsOf(page, 'Dead tasks');
    const tick = (index: number) =>
      rows
        .nth(index)
        .getByRole('checkbox')
        .click({ modifiers: ['Shift'] });

    await tick(6);
    await expectShown(page.getByText('1 task selected'));
    await tick(1);
    await expectShown(page.getByText('6 tasks selected'));
    await expectShown(button(page, 'Plan the restart'));
    await tick(3);
    await expectShown(page.getByText('3 tasks selected'));
    await rows.nth(0).focus();
    await page.keyboard.press('Shift+X');
    await expectShown(page.getByText('7 tasks selected'));
  });
});
