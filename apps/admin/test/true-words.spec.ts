// @nightly It follows long paths in a browser.
import { describe, expect, it } from '@jest/globals';
import { enqueue, makeDeadBatch, makeHeldOrder, takeOne } from '@spool/test-bed/support/picture.js';
import { setUpConsole, toast } from './support/console.js';
import { expectShown, expectValue } from './support/page-checks.js';

const stage = setUpConsole();

describe('the preview of "Take back"', () => {
  it.each([
    ['hold', 1],
    ['advance', 0],
  ])('says whether the death holds the thread, with onDeath %s', async (onDeath, count) => {
    const queue = `last-${onDeath}`;
    await stage.client.queues.put(queue, { onDeath, maxAttempts: 1, keepaliveTimeoutMs: 600_000 });
    const id = await enqueue(stage.client, queue, { payload: 1, threadId: queue });
    await takeOne(stage.client, queue);
    const page = await stage.open(`/tasks/${id}`);
    await page.getByRole('button', { name: 'Take back' }).click();
    await expectShown(page.getByText('It was the last attempt: the task dies.'));
    expect(await page.getByText('Its death holds the thread.').count()).toBe(count);
  });
});

describe('the preview of a reschedule beyond the expiry', () => {
  it.each([
    ['dies-and-holds', { onDeath: 'hold' }, 1],
    ['is-cancelled', { onDeath: 'hold', onExpiry: 'cancel' }, 0],
    ['dies', {}, 0],
  ])('says whether the thread is held by a task that %s', async (queue, configuration, count) => {
    await stage.client.queues.put(queue, configuration);
    const expiresAt = new Date(Date.now() + 3_600_000).toISOString();
    const id = await enqueue(stage.client, queue, { payload: 1, threadId: queue, expiresAt });
    const page = await stage.open(`/tasks/${id}`);
    await page.getByRole('button', { name: 'Reschedule' }).click();
    await page.getByLabel('Run at').fill(`${new Date().getFullYear() + 1}-06-01T12:00`);
    await expectShown(page.getByText('1 task will expire before the new time'));
    expect(await page.getByText('1 thread will then be held').count()).toBe(count);
  });
});

describe('the list of threads', () => {
  it.each([
    ['slots', { maxInProgress: 1 }, 'Queue slots is at its limit of 1 in progress.'],
    ['keyed', { perKey: { maxInProgress: 1 } }, 'Key acme is at its limit of 1 in progress.'],
    [
      'rated',
      { rate: { tasks: 1, perMs: 3_600_000 } },
      'The rate limit of queue rated allows the next task in',
    ],
  ])('names the limit that blocks a row of %s', async (queue, limits, cause) => {
    await stage.client.queues.put(queue, { limits, keepaliveTimeoutMs: 600_000 });
    for (const thread of ['first', 'second'])
      await enqueue(stage.client, queue, { payload: 1, threadId: `${queue}-${thread}`, limitKey: 'acme' });
    await takeOne(stage.client, queue);
    const page = await stage.open(`/threads?show=all&queue=${queue}`);
    await expectShown(
      page
        .getByRole('row')
        .filter({ hasText: `${queue}-second` })
        .getByText(cause),
    );
    expect(await page.getByText(cause).count()).toBe(1);
  });

  it('counts without the prefix under Held, and keeps the prefix for the other tabs', async () => {
    for (const threadId of ['eu-1', 'us-1']) await makeHeldOrder(stage.client, threadId);
    const page = await stage.open('/threads?show=stuck&queue=shipping&prefix=eu');
    await expectShown(page.getByRole('button', { name: 'Stuck 1' }));
    await page.getByRole('button', { name: 'Held', exact: true }).click();
    await page.getByRole('button', { name: 'Stuck 2' }).click();
    await expectValue(page.getByLabel('Begins with'), 'eu');
  });
});

describe('the message of an export', () => {
  it('has the count, and says that hidden values are missing', async () => {
    const [id] = await makeDeadBatch(stage.client, 'exported', 3);
    const page = await stage.open('/dlq?view=tasks&queue=exported');
    await page.getByRole('button', { name: 'Export', exact: true }).click();
    await page.getByRole('button', { name: /^JSON Lines/ }).click();
    await expectShown(toast(page, /download of 3 tasks has started\. Any hidden values .* are missing/));

    await page.getByRole('checkbox', { name: `Select ${id}`, exact: true }).check();
    await page.getByRole('button', { name: 'Export selected' }).press('Enter');
    await page.getByRole('button', { name: /^CSV/ }).press('Enter');
    await expectShown(toast(page, 'The download of 1 selected task has started.'));
  });
});
