// @nightly It follows a long path in a browser.
import { readFile } from 'node:fs/promises';
import { describe, expect, it } from '@jest/globals';
import type { Page } from 'playwright-core';
import { until } from '@spool/test-bed/support/eventually.js';
import { makeDead, OperationCalls } from '@spool/test-bed/support/operation-calls.js';
import { repeat, TaskCalls } from '@spool/test-bed/support/task-calls.js';
import { rowsOf, setUpConsole } from './support/console.js';
import { expectCount, expectShown, expectSoundPage } from './support/page-checks.js';

const stage = setUpConsole();
const calls = new TaskCalls(stage.spool.call);
const operations = new OperationCalls(stage.spool.call);

const error = { type: 'com.bank.HttpError$Unavailable', message: 'The bank is closed' };
const table = 'Tasks of the operation';

const work = async (queue: string, count: number, outcome: 'complete' | 'fail') => {
  let left = count;
  await until(`${count} tasks of ${queue}`, async () => {
    const held = await calls.dequeue(queue, { max: left });
    if (held.length === 0) return false;
    await (outcome === 'fail' ? calls.fail(held, { error, retryable: false }) : calls.complete(held));
    left -= held.length;
    return left === 0;
  });
};

/** Lets transfers die, and restarts them before the fix. */
const restartTooEarly = async (threads: readonly string[], canaryPerGroup: number) => {
  const queue = await calls.makeQueue();
  await makeDead(
    calls,
    queue,
    threads.map((threadId) => ({ threadId, type: 'transfer' })),
    { error },
  );
  const { id } = await operations.create({ action: 'restart', filter: { queue }, canaryPerGroup });
  await work(queue, canaryPerGroup, 'fail');
  return { queue, id };
};

const exportRows = async (page: Page) => {
  const [file] = await Promise.all([
    page.waitForEvent('download'),
    page.getByRole('button', { name: 'Export CSV' }).click(),
  ]);
  const lines = (await readFile(await file.path(), 'utf8')).slice(1).trimEnd().split('\r\n');
  const [head, ...rows] = lines.map((line) => line.slice(1, -1).split('","'));
  return rows.map((cells) => Object.fromEntries(head.map((name, index) => [name, cells[index]])));
};

describe('the tasks of a restart', () => {
  it('say completed once a restart that began too early has gone on, and so does their export', async () => {
    const threads = repeat(60).map((_, index) => String(8_937_040_044_053_201_300n + BigInt(index)));
    const { queue, id } = await restartTooEarly(threads, 5);
    const page = await stage.open(`/operations/${id}`);
    const failedAgain = rowsOf(page, table).filter({ hasText: 'after it failed again' });
    await expectCount(failedAgain.getByText('dead', { exact: true }), 5);

    await page.getByRole('button', { name: 'Restart the 5 that died and go on' }).click();
    await work(queue, 60, 'complete');
    await expectCount(failedAgain.getByText('completed', { exact: true }), 5);
    const [first] = await operations.allTasks(id);
    await expectShown(failedAgain.getByRole('link', { name: first.current.id, exact: true }));

    const rows = await exportRows(page);
    expect(new Set(rows.map((row) => row.Thread))).toEqual(new Set(threads.map((thread) => `'${thread}`)));
    expect(rows.map((row) => row['Present outcome'])).toEqual(threads.map(() => 'completed'));
    expect(rows[0]).toMatchObject({
      Queue: queue,
      Type: 'transfer',
      'Original error': 'The bank is closed',
      'Root cause': 'Unavailable',
      'Dead task': first.id,
      'Restarted as': first.newId,
      'Latest task': first.current.id,
      'First outcome': 'failed again',
    });
    await stage.load(`/operations/${id}`);
    await expectSoundPage(page, 'after it failed again');
  });
});
