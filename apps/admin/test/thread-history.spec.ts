// @nightly It follows long paths in a browser.
import { readFile } from 'node:fs/promises';
import { describe, expect, it } from '@jest/globals';
import { entriesOf, historyCsvHeader, historyLineOf, limits } from '@spool/contracts';
import type { Page } from 'playwright-core';
import { byHand } from '@spool/test-bed/support/database-faults.js';
import { until } from '@spool/test-bed/support/eventually.js';
import { enqueue, takeOne } from '@spool/test-bed/support/picture.js';
import { chooseAction, holdRequests, rowWith, setUpConsole } from './support/console.js';
import { expectCount, expectGone, expectShown, expectSoundPage, expectText } from './support/page-checks.js';

const stage = setUpConsole();

const pathOf = (threadId: string): string => `/threads/line?threadId=${encodeURIComponent(threadId)}`;
const entries = (page: Page) =>
  page.getByRole('region', { name: 'Attempts and events' }).getByRole('listitem');
const panel = (page: Page) => page.getByRole('region', { name: 'Selected task' });

/** Makes a queue with strict order, and one thread of the same name. */
const makeThread = async (name: string, count: number): Promise<string[]> => {
  await stage.client.queues.put(name, { retryOrder: 'block', onDeath: 'hold' });
  const ids: string[] = [];
  while (ids.length < count)
    ids.push(await enqueue(stage.client, name, { threadId: name, type: 'book', payload: 1 }));
  return ids;
};

const complete = async (queue: string, count = 1): Promise<void> => {
  for (let done = 0; done < count; done += 1) {
    const { id, leaseToken } = await takeOne(stage.client, queue);
    await stage.client.tasks.complete(id, { leaseToken });
  }
};

const die = async (queue: string): Promise<void> => {
  const { id, leaseToken } = await takeOne(stage.client, queue);
  await stage.client.tasks.fail(id, { leaseToken, error: { message: 'No such account' }, retryable: false });
};

const change = async (action: 'cancel' | 'restore', id: string, reason: string): Promise<void> => {
  const operation = await stage.client.operations.create({ action, filter: { ids: [id] }, reason });
  await until('the change', async () => (await stage.client.operations.get(operation.id)).done === 1);
};

const download = async (page: Page, format: RegExp): Promise<string> => {
  await page.getByRole('button', { name: 'Export', exact: true }).click();
  const [file] = await Promise.all([
    page.waitForEvent('download'),
    page.getByRole('button', { name: format }).click(),
  ]);
  return await readFile(await file.path(), 'utf8');
};

describe('R35: the history of a thread', () => {
  it('has a dropped, a deleted and a cancelled task in each strip, in its list and in its export', async () => {
    const { client } = stage;
    const account = 'account-27';
    const ids = await makeThread(account, 27);
    const [dropped = '', deleted = '', cancelled = ''] = [ids[19], ids[22], ids[24]];
    await complete(account, 19);
    await die(account);
    await client.threads.resolve(account, { action: 'drop', reason: 'A duplicate' });
    await complete(account, 2);
    const page = await stage.open(`/tasks/${deleted}`);
    await chooseAction(page, 'Delete');
    await page.getByRole('dialog').getByLabel('Reason').fill('Sent <b>twice</b>');
    await page.getByRole('button', { name: 'Delete task' }).click();
    await expectText(page, `Deleted task ${deleted}`);
    await complete(account);
    await change('cancel', cancelled, '=Withdrawn');
    await complete(account);

    await stage.open(`/threads?show=all&prefix=${account}`);
    await expectShown(
      page.locator('.strip-ended').getByText(/^… 3 gaps: book, cancelled, by key .*: =Withdrawn/),
    );
    await page.setViewportSize({ width: 390, height: 844 });
    await expectShown(page.locator('.strip-gaps'));

    await stage.open(`/tasks/${ids[26]}`);
    const chips = page.locator('.strip-ended .chip');
    await expectCount(chips, 7);
    expect((await chips.allTextContents()).map((text) => text.replaceAll(/\s+/g, ' ').trim())).toEqual([
      expect.stringMatching(/^book ×\d+$/),
      'book died, then dropped',
      'book ×2',
      'book deleted',
      'book',
      'book cancelled',
      'book',
    ]);
    await chips.last().focus();
    for (const key of ['ArrowLeft', 'ArrowLeft', 'ArrowLeft']) await page.keyboard.press(key);
    expect(await page.locator(':focus').getAttribute('aria-label')).toBe(
      'book deleted, by admin: Sent <b>twice</b>',
    );
    await page.keyboard.press('Enter');
    await expectShown(panel(page).getByText('Sent <b>twice</b>'));
    await expectText(page, '23 completed, 3 did not.');
    await page.getByRole('button', { name: /^book died, then dropped/ }).click();
    await expectShown(panel(page).getByText('A duplicate').first());

    await complete(account);
    await expectText(page, '24 completed, 3 did not.');
    await stage.open(pathOf(account));
    await expectText(page, 'The thread is idle.');
    await expectCount(entries(page), 30);
    expect((await entries(page).locator('.status').allInnerTexts()).slice(0, 11).join()).toBe(
      'completed,completed,cancelled,completed,deleted,completed,completed,hold ended,dropped,thread held,died',
    );
    await expectCount(page.locator(`a[href$="/tasks/${dropped}"], a[href$="/tasks/${deleted}"]`), 0);
    const all = entriesOf(await client.threads.history(account, { limit: 100 }));
    const file = await download(page, /^CSV/);
    expect(file).toMatch(/^.*completeForQueues"?,"?completeSince"?\r?\n/);
    expect(file.replaceAll(/,[^,\n]*,[^,\r\n]*(?=\r?\n)/g, '')).toBe(
      `\ufeff${historyCsvHeader}${all.map((entry) => historyLineOf(entry, 'csv')).join('')}`,
    );
    await stage.open(pathOf(account));
    await expectSoundPage(page, 'the history is complete since');
  });

  it('names the queues for which it is complete, on the page and in its export', async () => {
    const { client } = stage;
    const threadId = 'spanning';
    await makeThread(threadId, 1);
    await client.queues.put('forgetful', { retention: { completedMs: 0 } });
    await complete('spanning');
    await enqueue(client, 'forgetful', { threadId, payload: 1 });
    await complete('forgetful');
    const page = await stage.open(pathOf(threadId));
    await expectText(page, '1 completed, 0 did not. For queue spanning, the history is complete since');
    expect(JSON.parse(await download(page, /^JSON Lines/))).toMatchObject({
      completeForQueues: ['spanning'],
      completeSince: expect.stringMatching(/^\d{4}-/),
    });
  });

  it('follows a restart, a deletion and a restore while it is open', async () => {
    const { client } = stage;
    const [first = '', dead = '', third = ''] = await makeThread('followed', 4);
    await complete('followed');
    await change('cancel', third, 'By mistake');
    const page = await stage.open(pathOf('followed'));
    await expectCount(entries(page), 2);

    await die('followed');
    await client.threads.resolve('followed', { action: 'retry' });
    const { restartedAs } = await client.tasks.get(dead);
    await expectShown(
      entries(page)
        .filter({ hasText: 'Restart: task' })
        .getByRole('link', { name: restartedAs ?? '', exact: true }),
    );
    await client.tasks.delete(first);
    await expectGone(page.locator(`a[href$="/tasks/${first}"]`).first());
    await change('restore', third, 'It counts');
    await expectGone(page.getByText('By mistake'));
    await expectText(page, '1 completed, 0 did not, 1 death led to a restart.');
  });

  it('pages through and exports more events than a response has, without any attempt', async () => {
    const { client } = stage;
    await client.queues.put('emptied', {});
    const count = limits.listItems + 20;
    const { tasks } = await client.tasks.enqueueBatch(
      'emptied',
      Array.from({ length: count }, () => ({ threadId: 'emptied', payload: 1 })),
    );
    await client.tasks.deleteBatch(tasks.map(({ id }) => id));
    const page = await stage.open(pathOf('emptied'));
    await expectText(page, 'Only the history is left');
    expect((await download(page, /^JSON Lines/)).trimEnd().split('\n')).toHaveLength(count);

    const older = page.getByRole('button', { name: 'Show older entries' });
    for (let shown = 50; shown < count; shown += 50) {
      await expectCount(page.locator('.history-list > li'), shown);
      await page.getByText('Show older entries').click();
    }
    await expectCount(page.locator('.history-list > li'), count);
    await expectGone(older);
  });

  it('shows the older entries although the thread changes while they load', async () => {
    const { client } = stage;
    await client.queues.put('changing', {});
    const { tasks } = await client.tasks.enqueueBatch(
      'changing',
      Array.from({ length: limits.listItems + 20 }, () => ({ threadId: 'changing', payload: 1 })),
    );
    await client.tasks.deleteBatch(tasks.map(({ id }) => id));
    const page = await stage.open(pathOf('changing'));
    const release = await holdRequests(page, /history.*cursor=/);
    for (let shown = 50; shown <= limits.listItems; shown += 50) {
      await expectCount(page.locator('.history-list > li'), shown);
      await page.getByText('Show older entries').click();
    }

    const changed = page.waitForResponse(
      async (read) => /history.*from=/.test(read.url()) && (await read.text()).includes('An audit'),
    );
    await client.threads.hold('changing', { reason: 'An audit' });
    await changed;
    release();

    await expectCount(page.locator('.history-list > li'), tasks.length + 1);
  });

  it('has the holds of a thread that never had a task', async () => {
    await stage.client.threads.hold('only-held', { reason: 'An audit' });
    await stage.client.threads.release('only-held');
    const page = await stage.open(pathOf('only-held'));
    await expectText(page, 'The thread is idle.');
    await expectShown(entries(page).filter({ hasText: 'thread held' }).getByText('An audit'));
  });

  it('stays within reach below a long list of tasks', async () => {
    await makeThread('long', 1);
    await complete('long');
    await stage.client.tasks.enqueueBatch(
      'long',
      Array.from({ length: 300 }, () => ({ threadId: 'long', payload: 1 })),
    );
    const page = await stage.open(pathOf('long'));
    await entries(page).scrollIntoViewIfNeeded();
    expect(
      (await page.getByRole('region', { name: 'Tasks', exact: true }).boundingBox())?.height,
    ).toBeLessThan(800);
  });
});

describe('a task that expired after a failed attempt', () => {
  it('shows that failure in the list of dead tasks', async () => {
    const { client, spool } = stage;
    await client.queues.put('expiring', { ttlMs: 3_600_000 });
    await enqueue(client, 'expiring', { payload: 1 });
    const { id, leaseToken } = await takeOne(client, 'expiring');
    await client.tasks.fail(id, { leaseToken, error: { type: 'HttpError', message: 'The bank is away' } });
    await byHand(spool, `UPDATE tasks SET expiry = NOW(3) WHERE id = ${id}`);
    await byHand(spool, `UPDATE expiry_checks SET check_at = NOW(3) WHERE task_id = ${id}`);
    await until('the expiry', async () => (await client.tasks.get(id)).state === 'DEAD');

    const page = await stage.open('/dlq?queue=expiring&view=tasks');
    await expectShown(rowWith(page, 'Dead tasks', id).getByText('Expired after: The bank is away'));
  });
});
