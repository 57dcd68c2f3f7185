// @nightly It follows long paths in a browser.
import { describe, expect, it } from '@jest/globals';
import type { Page } from 'playwright-core';
import { until } from '@spool/test-bed/support/eventually.js';
import { enqueue, takeOne } from '@spool/test-bed/support/picture.js';
import { setUpRecordingReceiver } from '@spool/test-bed/support/recording-receiver.js';
import { movePointerAway, rowsOf, rowWith, setUpConsole, toast } from './support/console.js';
import {
  expectCount,
  expectGone,
  expectNoBarrier,
  expectShown,
  expectSoundPage,
} from './support/page-checks.js';

const stage = setUpConsole(undefined, { SPOOL_PUSH_ALLOW: '127.0.0.1' });
const receiver = setUpRecordingReceiver();

const hourMs = 3_600_000;
const errorPage =
  '<!DOCTYPE html><html><head><title>Down for maintenance</title></head><body>Soon</body></html>';
const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });

/** Fails the next task; it dies unless it gets a time for its retry. */
const failNext = async (queue: string, retryAfterMs?: number): Promise<void> => {
  const { id, leaseToken } = await takeOne(stage.client, queue);
  const outcome = retryAfterMs === undefined ? { retryable: false } : { retryAfterMs };
  await stage.client.tasks.fail(id, {
    leaseToken,
    error: { type: 'HTTP_503', message: errorPage },
    ...outcome,
  });
};

/** Two failed tasks of a thread, whose retries are due in the reverse order. */
const makeBackoff = async (queue: string): Promise<[string, string]> => {
  await stage.client.queues.put(queue, {});
  const create = await enqueue(stage.client, queue, { payload: 'create', threadId: queue });
  const pay = await enqueue(stage.client, queue, { payload: 'pay', threadId: queue });
  for (const hours of [2, 1]) await failNext(queue, hours * hourMs);
  return [create, pay];
};

/** Two dead tasks of a thread. The one that ran first has the larger id. */
const makeDead = async (queue: string): Promise<[string, string]> => {
  await stage.client.queues.put(queue, {});
  const task = { threadId: queue };
  const pay = await enqueue(stage.client, queue, { ...task, payload: 'pay' });
  const create = await enqueue(stage.client, queue, {
    ...task,
    payload: 'create',
    scheduledAt: '2020-01-01T00:00:00Z',
  });
  for (const _task of [create, pay]) await failNext(queue);
  return [create, pay];
};

const runAll = async (queue: string): Promise<unknown[]> => {
  const payloads: unknown[] = [];
  for (;;) {
    const [task] = (await stage.client.tasks.dequeue(queue, { workerId: 'worker-1' })).tasks;
    if (task === undefined) return payloads;
    payloads.push(task.payload);
    await stage.client.tasks.complete(task.id, { leaseToken: task.leaseToken });
  }
};

describe('tasks in backoff', () => {
  it('show their error on the Overview and the page of their queue, where all are retried in order', async () => {
    await makeBackoff('orders');
    const page = await stage.open('/');
    const errorIn = (table: string) =>
      rowsOf(page, table).getByText('503 · Down for maintenance', { exact: true });
    await expectShown(errorIn('Errors'));
    await rowsOf(page, 'Errors').getByRole('link', { name: 'orders' }).click();
    await expectShown(page.getByRole('heading', { name: 'orders', level: 1 }));
    await expectShown(errorIn('Failed attempts'));

    await button(page, 'Retry now…').click();
    await button(page, 'Retry 2 tasks now').click();

    await expectShown(page.getByText('2 tasks are made due.'));
    expect(await runAll('orders')).toEqual(['create', 'pay']);
  });

  it('show their error in a list, and a selected one is retried with its thread', async () => {
    const [, pay] = await makeBackoff('listed');
    const page = await stage.open('/tasks?q=queue:listed state:backoff');
    await expectShown(button(page, 'Retry now…'));
    await expectSoundPage(page, 'Down for maintenance');

    await page.getByLabel(`Select ${pay}`).check();
    await page.getByRole('toolbar').getByRole('button', { name: 'Retry now' }).click();
    await button(page, 'Retry 2 tasks now').click();

    await expectShown(page.getByText('2 tasks are made due.'));
    expect(await runAll('listed')).toEqual(['create', 'pay']);
  });

  it('are retried from a selection, wait again after Undo, and are retried from their thread', async () => {
    const [create, pay] = await makeBackoff('single');
    const page = await stage.open('/tasks?q=queue:single');
    for (const id of [create, pay]) await page.getByLabel(`Select ${id}`).check();
    await page.getByRole('toolbar').getByRole('button', { name: 'Retry now' }).click();
    await toast(page, '2 tasks are due now').getByRole('button', { name: 'Undo' }).click();
    await expectShown(toast(page, '2 tasks wait as before'));
    expect(await runAll('single')).toEqual([]);

    await stage.open('/threads/line?threadId=single');
    await expectShown(rowWith(page, 'Tasks of the thread', create).getByText('Down for maintenance'));
    await button(page, 'Retry now').click();

    await expectGone(button(page, 'Retry now'));
    expect(await runAll('single')).toEqual(['create', 'pay']);
  });

  it('are not retried past an earlier dead task without a warning', async () => {
    await makeDead('passing');
    const ship = await enqueue(stage.client, 'passing', { payload: 'ship', threadId: 'passing' });
    await failNext('passing', hourMs);
    const page = await stage.open(`/tasks/${ship}`);

    await button(page, 'Retry now').click();

    await expectShown(page.getByText('so this retry changes the order'));
    await expectShown(button(page, 'Retry 1 task now'));
    expect(await stage.client.tasks.get(ship)).toMatchObject({ phase: 'backoff' });
  });
});

describe('a push that fails', () => {
  it('shows its last responses, and delivers at once after “Retry now”', async () => {
    Object.assign(receiver().response, { status: 503, body: errorPage });
    await stage.client.queues.put('pushed', {
      push: { url: receiver().url },
      backoff: { initialMs: hourMs, maxMs: hourMs },
    });
    const id = await enqueue(stage.client, 'pushed', { payload: 1 });
    await until(
      'the response',
      async () => (await stage.client.queues.pushResponses('pushed')).items.length > 0,
    );

    const page = await stage.open('/queues/pushed');

    await expectShown(rowWith(page, 'Last responses', id).getByText('Down for maintenance'));
    await expectSoundPage(page, 'Last responses');
    Object.assign(receiver().response, { status: 200, body: '{}' });
    await button(page, 'Retry now…').click();
    await button(page, 'Retry 1 task now').click();
    await until('the delivery', async () => (await stage.client.tasks.get(id)).state === 'COMPLETED');
  });
});

describe('the restart of a task while an earlier one of its thread is dead', () => {
  it('asks first, and restarts the whole thread in order, but no other thread of that id', async () => {
    const [create, pay] = await makeDead('asked');
    await stage.client.queues.put('apart', { threadScope: 'queue' });
    await enqueue(stage.client, 'apart', { payload: 'other', threadId: 'asked' });
    await failNext('apart');
    const page = await stage.open('/dlq?view=tasks&queue=asked');

    await button(page, `Restart ${pay}`).click();
    await expectShown(page.getByRole('dialog').getByText(`Task ${create} ran earlier in thread asked.`));
    await movePointerAway(page);
    await expectNoBarrier(page);
    await button(page, 'Restart all in order…').click();
    await button(page, 'Restart 2 tasks').click();

    await expectShown(page.getByText('All are restarted'));
    expect([await runAll('asked'), await runAll('apart')]).toEqual([['create', 'pay'], []]);
  });

  it('restarts that task alone on request; the thread lists both in the order of a restart', async () => {
    const [create, pay] = await makeDead('alone');
    await enqueue(stage.client, 'alone', { payload: 'later', threadId: 'alone', delayMs: hourMs });
    const page = await stage.open('/threads/line?threadId=alone');
    const restarts = page.getByRole('button', { name: /^Restart \d+$/ });
    await expectCount(restarts, 2);
    expect(await restarts.first().getAttribute('aria-label')).toBe(`Restart ${create}`);

    await restarts.last().click();
    await button(page, `Restart only task ${pay}`).click();

    await expectShown(toast(page, `Restarted task ${pay}`));
    expect(await runAll('alone')).toEqual(['pay']);
  });

  it('is warned of in the editor and in a plan, which lead to the restart of the thread', async () => {
    const [, pay] = await makeDead('planned');
    const page = await stage.open(`/tasks/${pay}`);
    const warning = page.getByRole('region', { name: 'Earlier dead tasks' });
    await button(page, 'Edit and restart').click();
    await expectShown(warning);

    await stage.open(`/dlq/plan?action=restart&ids=${pay}`);
    await warning.getByRole('link', { name: 'Restart the whole thread in order' }).click();

    await expectShown(button(page, 'Restart 2 tasks'));
    expect(await warning.count()).toBe(0);
  });
});
