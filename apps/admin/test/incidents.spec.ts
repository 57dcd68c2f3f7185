// @slow It follows an incident through many pages.
import { expect, it } from '@jest/globals';
import { readRows } from '@spool/test-bed/support/database-faults.js';
import { TaskCalls } from '@spool/test-bed/support/task-calls.js';
import { neverMs, setUpTimers } from '@spool/test-bed/support/timers.js';
import { backdateEnqueues } from '@spool/test-bed/support/waits.js';
import { rowsOf, setUpConsole } from './support/console.js';
import { expectCount, expectNoBarrier, expectShown, expectText } from './support/page-checks.js';

const stage = setUpConsole();
setUpTimers({ promptFactsMs: neverMs, maxSharedReadMs: 0 });
const calls = new TaskCalls(stage.spool.call);
const queues = ['billing', 'stock', 'mail'];

const wrapped = (type, message) => ({
  type: 'StepError',
  message: 'The step failed',
  stack: `StepError: The step failed\n    at step (/app/step.ts:3:1)\nCaused by: ${type}: ${message}\n    at call (/app/${type}.ts:9:1)`,
});
const errors = {
  billing: wrapped('TaxError', 'No rate for the region'),
  stock: wrapped('DepotError', 'The depot is closed'),
};

let orders = 0;
/** Each order is a thread with a task in every queue, and has waited for six minutes. */
const order = async (count, limitKey) => {
  const scheduledAt = new Date(Date.now() - 6 * 60_000).toISOString();
  const tasks = Array.from({ length: count }, () => ({
    threadId: `order-${++orders}`,
    limitKey,
    scheduledAt,
  }));
  for (const queue of queues) await calls.enqueueBatch(queue, tasks);
  await backdateEnqueues(stage.spool, ...queues);
};

const work = async (queue, count, outcome = 'completes') => {
  for (let done = 0; done < count; done += 1) {
    const held = [await calls.takeOne(queue, { waitMs: 20_000 })];
    await (outcome === 'dies'
      ? calls.fail(held, { error: errors[queue], retryable: false })
      : calls.complete(held));
  }
};

const selectLive = `
  SELECT q.name AS queue, t.ready_at, holder.name AS held_in FROM tasks t JOIN queues q ON q.id = t.queue_id
  LEFT JOIN thread_holds h ON h.thread_key = t.thread_key LEFT JOIN queues holder ON holder.id = h.queue_id`;
const selectDead = 'SELECT q.name AS queue FROM dead_tasks t JOIN queues q ON q.id = t.queue_id';

/** The counts of each queue, from the tables alone. Every dead task holds its thread. */
const readTruth = async () => {
  const [live, dead] = [await readRows(stage.spool, selectLive), await readRows(stage.spool, selectDead)];
  return queues.map((queue) => {
    const own = live.filter((row) => row.queue === queue);
    const waiting = own.filter((row) => row.ready_at === null);
    return {
      queue,
      ready: own.length - waiting.length,
      waiting: waiting.length,
      dead: dead.filter((row) => row.queue === queue).length,
      causes: waiting.map((row) =>
        row.held_in === null ? 'a paused key in stock' : `a hold in ${row.held_in}`,
      ),
    };
  });
};

const expectOverview = async (truth) => {
  const page = await stage.open('/');
  const [ready, waiting, dead] = ['ready', 'waiting', 'dead'].map((name) =>
    truth.reduce((sum, one) => sum + one[name], 0),
  );
  await expectShown(page.getByRole('link', { name: `${dead} stuck`, exact: true }));
  const tiles = `Ready ${ready} Running 0 Waiting ${waiting} in threads Scheduled 0 Backoff 0 Dead ${dead} Oldest`;
  await expectShown(page.locator('main', { hasText: new RegExp(tiles.replaceAll(' ', String.raw`\s*`)) }));
  for (const one of truth) {
    const line = page.locator('.trouble').filter({ has: page.getByRole('heading', { name: one.queue }) });
    if (one.dead > 0)
      await expectShown(line.getByText(new RegExp(`^${one.dead} (threads are held|dead tasks)`)));
    if (one.causes.some((cause) => cause.startsWith('a hold'))) await expectShown(line.getByText('Degraded'));
  }
};

const expectQueues = async (truth) => {
  const page = await stage.open('/queues');
  for (const { queue, ready, waiting, dead } of truth) {
    const row = rowsOf(page, 'Queues').filter({ has: page.getByRole('link', { name: queue }) });
    await expectShown(row);
    expect((await row.getByRole('cell').allInnerTexts()).slice(5, 11).map(Number)).toEqual([
      ready,
      0,
      waiting,
      0,
      0,
      dead,
    ]);
    await expectCount(row.getByText('1 key paused'), queue === 'stock' ? 1 : 0);
  }
  await expectNoBarrier(page);
  for (const { queue, causes } of truth) {
    await stage.open(`/queues/${queue}`);
    await expectShown(page.getByRole('heading', { name: queue, exact: true }));
    for (const cause of new Set<string>(causes))
      await expectText(
        page,
        `behind ${cause}. ${causes.filter((one) => one === cause).length} tasks of ${queue} have waited`,
      );
    await expectCount(page.getByText(/ is blocked by /), new Set(causes).size);
    await expectCount(page.getByText(/falling behind|waiting a long time/), 0);
  }
};

const expectStuckAndDead = async (truth) => {
  const stuck = truth.reduce((sum, { dead }) => sum + dead, 0);
  for (const path of ['/threads', '/threads?queue=mail'])
    await expectShown((await stage.open(path)).getByRole('button', { name: `Stuck ${stuck}`, exact: true }));
  const page = await stage.open('/dlq');
  for (const { queue, dead } of truth.filter((one) => one.dead > 0)) {
    const row = page.getByRole('row').filter({ hasText: queue === 'stock' ? 'DepotError' : 'TaxError' });
    await expectCount(row.getByRole('cell', { name: String(dead), exact: true }), 2);
  }
  await expectCount(page.getByText('StepError'), 0);
};

const expectTrueScreens = async (deadByQueue) => {
  const truth = await readTruth();
  expect(truth.map(({ dead }) => dead)).toEqual(deadByQueue);
  for (const expectScreen of [expectOverview, expectQueues, expectStuckAndDead]) await expectScreen(truth);
};

it('The screens agree with the database while two errors and a paused key stop threads, and after each restart', async () => {
  for (const queue of queues) await calls.putQueue(queue, { onDeath: 'hold' });
  await stage.client.overrides.pause('stock', 'acme');
  await order(3, 'acme');
  await order(11, 'other');
  await work('billing', 9);
  await work('billing', 5, 'dies');
  await work('stock', 4, 'dies');
  await work('stock', 2);
  await work('mail', 2);
  await expectTrueScreens([5, 4, 0]);

  // New orders die after the preview, and some restarted threads die in their next queue.
  const page = await stage.open('/operations/plan?action=retry&queue=billing');
  await expectShown(page.getByRole('button', { name: 'Restart 5 tasks' }));
  await order(2, 'other');
  await work('billing', 2, 'dies');
  await page.getByRole('button', { name: 'Restart 5 tasks' }).click();
  await work('billing', 5);
  await work('stock', 3, 'dies');
  await work('stock', 2);
  await work('mail', 2);
  await expectText(page, '5 similar tasks are still dead, and hold 5 threads.');
  const restart = new URL(page.url()).pathname;
  await expectTrueScreens([2, 7, 0]);

  await stage.open(restart);
  await page.getByRole('button', { name: 'Restart 5 similar tasks' }).click();
  await work('billing', 2);
  await work('stock', 5);
  await work('mail', 5);
  await page.getByRole('button', { name: 'Restart 4 similar tasks' }).click();
  await stage.client.overrides.resume('stock', 'acme');
  await work('stock', 7);
  await work('mail', 7);
  await expectText(page, 'No task of the same queue and error is dead.');
  expect(await readTruth()).toMatchObject(queues.map(() => ({ ready: 0, waiting: 0, dead: 0 })));
  await stage.open('/');
  await page.getByRole('heading', { name: 'No problems' }).waitFor({ timeout: 60_000 });
}, 240_000);
