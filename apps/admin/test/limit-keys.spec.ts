// @nightly It follows long paths in a browser.
import { describe, it } from '@jest/globals';
import { signInNew } from '@spool/test-bed/support/callers.js';
import { until } from '@spool/test-bed/support/eventually.js';
import { makeDead } from '@spool/test-bed/support/operation-calls.js';
import { freshName } from '@spool/test-bed/support/spool.js';
import { repeat, TaskCalls } from '@spool/test-bed/support/task-calls.js';
import type { Page } from 'playwright-core';
import {
  chooseAction,
  movePointerAway,
  paletteField,
  rowsOf,
  rowWith,
  setUpConsole,
} from './support/console.js';
import {
  expectCount,
  expectGone,
  expectNoBarrier,
  expectParameter,
  expectRowCount,
  expectShown,
  expectSoundPage,
  expectText,
  expectValue,
} from './support/page-checks.js';

const stage = setUpConsole();
const calls = new TaskCalls(stage.spool.call);
const table = 'Limit keys';
const hourMs = 3_600_000;
const lasting = { keepaliveTimeoutMs: hourMs };

const addressOf = (search: Record<string, string>): string =>
  `/limit-keys?${new URLSearchParams(search).toString()}`;

/** Gives a key another number of tasks in each state, so that a link to the wrong list shows. */
const fillStates = async (queue: string, limitKey: string) => {
  await makeDead(calls, queue, repeat(6, { limitKey }));
  await calls.enqueueBatch(queue, repeat(4, { limitKey }));
  const [running, ...others] = await calls.dequeue(queue, { max: 4 });
  await calls.fail(others, { retryAfterMs: hourMs });
  await calls.fail([running], { retryAfterMs: 0 });
  await calls.takeOne(queue);
  await calls.enqueueBatch(queue, [
    ...repeat(8, { limitKey, threadId: freshName('order') }),
    { limitKey },
    ...repeat(5, { limitKey, delayMs: hourMs }),
  ]);
  return { running: 1, ready: 2, backoff: 3, failing: 4, scheduled: 5, dead: 6, waiting: 7 };
};

const expectKeys = async (page: Page, keys: readonly string[]): Promise<void> => {
  const shown = () => rowsOf(page, table).locator('td:first-child').allTextContents();
  await until(`the keys ${keys.join()}`, async () => (await shown()).join() === keys.join());
};

describe('A number', () => {
  it('equals the list that it links to, whatever characters the key has', async () => {
    const [queue, other] = [await calls.makeQueue(lasting), await calls.makeQueue(lasting)];
    const limitKey = 'key:a/b #1 "*" & <b>\\ 50%';
    const counts = await fillStates(queue, limitKey);
    await fillStates(other, limitKey);
    await calls.enqueueBatch(queue, [{}, { limitKey: `${limitKey}2` }, { limitKey: limitKey.toUpperCase() }]);
    await calls.pause(other);
    const page = await stage.open(addressOf({ key: limitKey }));
    await expectCount(rowsOf(page, table), 2);

    for (const [name, expected] of [
      [queue, counts],
      [other, { running: 1, paused: 17, failing: 4, dead: 6 }],
    ] as const)
      for (const [state, count] of Object.entries(expected)) {
        await rowWith(page, table, name)
          .getByRole('link', { name: `${count} ${state}`, exact: true })
          .click();
        await expectRowCount(page, 'Tasks', count);
        await page.goBack();
      }
  });

  it('of running tasks has the limit that applies to its key', async () => {
    const queue = await calls.makeQueue({ ...lasting, limits: { perKey: { maxInProgress: 2 } } });
    await stage.client.overrides.setLimits(queue, 'big', { maxInProgress: 5 });
    await calls.enqueueBatch(queue, [...repeat(6, { limitKey: 'big' }), ...repeat(3, { limitKey: 'small' })]);
    await calls.dequeue(queue, { max: 9 });
    const page = await stage.open(`/queues/${queue}`);
    await expectShown(rowWith(page, table, 'big').getByRole('link', { name: '5 of 5 running' }));
    await expectShown(rowWith(page, table, 'small').getByRole('link', { name: '2 of 2 running' }));
  });

  it('says when it is a lower bound, and how old it is', async () => {
    const queue = await calls.makeQueue();
    await calls.enqueue(queue, { limitKey: 'acme' });
    const counted = await stage.client.limitKeys.list({ queue });
    const countedAt = new Date(Date.now() - hourMs / 4).toISOString();
    const page = await stage.open('/workers');
    await page.route(/v1\/limit-keys/, (route) =>
      route.fulfill({ json: { ...counted, countedAt, incompleteQueues: [queue] } }),
    );
    await page.getByRole('navigation').getByRole('link', { name: table }).click();
    await expectText(page, `Spool could not count all tasks of ${queue}.`);
    await expectText(page, 'Counted 15 min');
    await expectShown(page.getByRole('link', { name: '1+ ready' }));
  });
});

describe('The list of limit keys', () => {
  it('keeps its filter and its order in the address', async () => {
    const queue = await calls.makeQueue();
    await makeDead(calls, queue, repeat(2, { limitKey: 'shop-1' }));
    await calls.enqueueBatch(queue, [...repeat(3, { limitKey: 'shop-10' }), { limitKey: 'bank' }]);
    const page = await stage.open(addressOf({ queue }));
    await expectKeys(page, ['shop-1', 'shop-10', 'bank']);
    await page.getByLabel('Begins with').fill('shop-1');
    await expectKeys(page, ['shop-1', 'shop-10']);
    await page.getByLabel('Sort by').selectOption('Most ready');
    await expectParameter(page, 'sort', 'ready');
    await page.reload();
    await expectKeys(page, ['shop-10', 'shop-1']);
    await page.getByLabel('Complete key').fill(' shop-1 ');
    await expectKeys(page, ['shop-1']);
    await expectValue(page.getByLabel('Begins with'), '');
    await page.getByLabel('Complete key').fill('nobody');
    await expectText(page, 'Nothing matches');
  });

  it('has pages, and a filter starts at the first', async () => {
    const queue = await calls.makeQueue();
    await calls.enqueueBatch(
      queue,
      Array.from({ length: 103 }, (_, index) => ({ limitKey: `shop-${100 + index}` })),
    );
    const page = await stage.open(addressOf({ queue }));
    await expectText(page, '100 of 103 rows');
    await page.getByRole('button', { name: 'Next page' }).click();
    await expectRowCount(page, table, 3);
    await page.getByLabel('Begins with').fill('shop-10');
    await expectRowCount(page, table, 10);
  });

  it('follows the counts, but moves no row under the pointer', async () => {
    const queue = await calls.makeQueue();
    await calls.enqueueBatch(queue, [...repeat(2, { limitKey: 'first' }), { limitKey: 'second' }]);
    const page = await stage.open(addressOf({ queue }));
    await rowWith(page, table, 'first').hover();
    await calls.enqueueBatch(queue, repeat(4, { limitKey: 'second' }));
    await expectShown(page.getByRole('link', { name: '5 ready' }));
    await expectKeys(page, ['first', 'second']);
    await movePointerAway(page);
    await expectKeys(page, ['second', 'first']);
  });

  it('shows an operator only the keys of their queues', async () => {
    const [own, other, limitKey] = [await calls.makeQueue(), await calls.makeQueue(), freshName('merchant')];
    for (const queue of [own, other]) await calls.enqueue(queue, { limitKey });
    const session = await signInNew(stage.spool, { role: 'operator', queues: [own] });
    const page = await stage.open(addressOf({ key: limitKey }), session);
    await expectShown(rowWith(page, table, own));
    await expectRowCount(page, table, 1);
  });

  it.each([
    ['live', (queue, limitKey) => calls.enqueue(queue, { limitKey })],
    ['dead', (queue, limitKey) => makeDead(calls, queue, [{ limitKey }])],
  ])('opens from the palette for a key with only %s tasks', async (_, fill) => {
    const limitKey = freshName('merchant');
    for (const queue of [await calls.makeQueue(), await calls.makeQueue()]) {
      await fill(queue, limitKey);
      await fill(queue, `${limitKey}0`);
    }
    const page = await stage.open('/workers');
    await expectShown(page.getByRole('heading', { name: 'Workers' }));
    await page.keyboard.press('Control+K');
    await paletteField(page).fill(limitKey);
    await page.getByText(`Limit key ${limitKey}`, { exact: true }).click();
    await expectKeys(page, [limitKey, limitKey]);
  });
});

describe('A row', () => {
  it('retries and restarts only the tasks of its key in its queue, after a preview', async () => {
    const [queue, other] = [await calls.makeQueue(lasting), await calls.makeQueue(lasting)];
    const limitKey = 'acme "east"';
    await makeDead(calls, other, [{ limitKey }]);
    await makeDead(calls, queue, [{ limitKey: 'globex' }]);
    await calls.enqueue(queue, { limitKey: 'globex' });
    await calls.fail([await calls.takeOne(queue)], { retryAfterMs: hourMs });
    const { failing, dead } = await fillStates(queue, limitKey);
    const page = await stage.open(addressOf({ queue }));

    for (const [action, count] of [
      ['Retry now…', failing],
      ['Restart…', dead],
    ] as const) {
      await chooseAction(page, action, `Actions for key ${limitKey}`);
      await expectShown(page.locator('.preview-sums dd').first().getByText(String(count), { exact: true }));
      await page.goBack();
    }
  });

  it('is paused and resumed with the keyboard, and keeps the focus', async () => {
    const queue = await calls.makeQueue();
    await calls.enqueue(queue, { limitKey: 'acme' });
    const page = await stage.open(addressOf({ queue }));
    await page.getByRole('button', { name: 'Pause key acme' }).press('Enter');
    await page.getByLabel('Reason').fill('Their server is down');
    await page.keyboard.press('Enter');
    await expectText(page, 'Their server is down · by admin');
    await expectShown(page.getByRole('button', { name: 'Resume key acme' }).and(page.locator(':focus')));
    await page.keyboard.press('Enter');
    await expectShown(page.getByRole('button', { name: 'Pause key acme' }).and(page.locator(':focus')));
  });

  it('fits a phone, where its details have what it leaves out', async () => {
    const queue = await calls.makeQueue(lasting);
    const reason = 'Their endpoint has answered 503 since the morning, and their support knows of it';
    await fillStates(queue, 'acme');
    await stage.client.overrides.pause(queue, 'acme', { reason, forMs: hourMs });
    await stage.client.overrides.setLimits(queue, 'acme', { maxInProgress: 1, reason: 'A small server' });
    const page = await stage.open(addressOf({ queue, sort: 'scheduled' }));
    await expectSoundPage(page, 'Their endpoint');
    await expectShown(page.getByRole('link', { name: '5 scheduled' }));
    await expectGone(page.getByRole('link', { name: '3 backoff' }));

    await chooseAction(page, 'Details', 'Actions for key acme');

    const details = page.getByRole('dialog');
    await expectShown(details.getByText(/support knows of it · by key .* · ends in/));
    await expectShown(details.getByText(/Limited to 1 in progress · A small server · by .* · no end/));
    await expectNoBarrier(page);
    await details.getByRole('link', { name: '3 backoff' }).click();
    await expectRowCount(page, 'Tasks', 3);
    await expectGone(details);
  });
});

describe('The page of a queue', () => {
  it('has no table of keys while the queue has no key', async () => {
    const queue = await calls.makeQueue({ limits: { perKey: { maxInProgress: 2 } } });
    await calls.enqueue(queue);
    const page = await stage.open(`/queues/${queue}`);
    await expectText(page, 'Slots of a key');
    await expectGone(page.getByRole('region', { name: table }));
  });

  it('shows a paused key without tasks after the worst keys, and leads to the rest', async () => {
    const queue = await calls.makeQueue();
    await calls.enqueueBatch(
      queue,
      Array.from({ length: 12 }, (_, index) => ({ limitKey: `shop-${index}` })),
    );
    await stage.client.overrides.pause(queue, 'quiet', { reason: 'It has not paid' });
    const page = await stage.open(`/queues/${queue}`);
    await expectRowCount(page, table, 11);
    await expectShown(rowWith(page, table, 'quiet').getByText('It has not paid'));
    await page.getByRole('link', { name: 'All 13 keys' }).click();
    await expectRowCount(page, table, 13);
  });
});

describe('A list of tasks', () => {
  it('shows the key of a task, which leads to its rows', async () => {
    const [queue, limitKey] = [await calls.makeQueue(), freshName('merchant')];
    const [live, ended] = [freshName('order'), freshName('order')];
    await makeDead(calls, queue, [{ limitKey, threadId: ended }]);
    const { id } = await calls.enqueue(queue, { limitKey });
    await calls.complete([await calls.takeOne(queue)], { followUps: [{ payload: 1, threadId: live }] });
    const link = { name: limitKey, exact: true };
    for (const path of [
      `/tasks?q=queue:${queue}`,
      `/dlq?view=tasks&queue=${queue}`,
      `/threads/line?threadId=${live}`,
      `/threads/line?threadId=${ended}`,
      `/tasks/${id}`,
    ]) {
      const page = await stage.open(path);
      await expectShown(page.getByRole('table').getByRole('link', link).first());
      await page.setViewportSize({ width: 390, height: 844 });
      await expectShown(
        page.locator('.cell-own-line:not(.cell-not-on-phone)').getByRole('link', link).first(),
      );
    }

    const page = await stage.open(`/queues/${queue}`);
    await chooseAction(page, 'What runs next');
    await page.getByRole('list', { name: 'Next' }).getByRole('link', link).click();
    await expectParameter(page, 'key', limitKey);
  });

  it('of a restart shows whose tasks fail again', async () => {
    const queue = await calls.makeQueue();
    await makeDead(calls, queue, [{ limitKey: 'müller' }]);
    const { id } = await stage.client.operations.create({ action: 'restart', filter: { queue } });
    await until('the restart', async () => (await calls.queue(queue)).counts.ready === 1);
    await calls.fail([await calls.takeOne(queue)], { retryAfterMs: hourMs });
    const page = await stage.open(`/operations/${id}`);
    await expectShown(rowWith(page, 'Failing attempts', 'müller'));
    await expectShown(rowWith(page, 'Tasks of the operation', 'müller'));
  });

  it('has no column of keys while no task has one', async () => {
    const queue = await calls.makeQueue();
    await calls.enqueue(queue);
    const page = await stage.open(`/tasks?q=queue:${queue}`);
    await expectRowCount(page, 'Tasks', 1);
    await expectGone(page.getByRole('columnheader', { name: 'Limit key' }));
  });
});
