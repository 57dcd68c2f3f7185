// @nightly It visits every page that shows an id, in two sizes.
import { expect, it } from '@jest/globals';
import { raiseIds } from '@spool/api/store/failover/raise-ids.js';
import { until } from '@spool/test-bed/support/eventually.js';
import { enqueue, makeBusyThread, makeDeadTask, takeOne } from '@spool/test-bed/support/picture.js';
import type { Page } from 'playwright-core';
import { type ConsoleStage, paletteField, setUpConsole } from './support/console.js';
import { expectGone, expectShown } from './support/page-checks.js';

const error = { type: 'HTTP_503', message: 'The receiver answered 503' };
const ids = { dead: '', restarted: '', running: '', join: '', operation: '' };

const fill = async ({ client, spool }: ConsoleStage): Promise<void> => {
  await spool.database.write((sql) => raiseIds(sql, 0n, Date.now()));
  const busy = await makeBusyThread(client, { queue: 'orders', threadId: 'busy' });
  await client.queues.put('plain', { keepaliveTimeoutMs: 600_000 });
  const untyped = { payload: null, threadId: 'untyped' };
  ids.restarted = await makeDeadTask(client, 'plain', untyped, error);
  ids.operation = (await client.operations.create({ action: 'restart', filter: { queue: 'plain' } })).id;
  await until('the restart', async () => (await client.tasks.get(ids.restarted)).state === 'RESTARTED');
  const { id, leaseToken } = await takeOne(client, 'plain');
  await client.tasks.fail(id, { leaseToken, error, retryable: false });
  await until('the check', async () => (await client.operations.get(ids.operation)).verified.failedAgain > 0);
  for (let count = 0; count < 3; count += 1) await makeDeadTask(client, 'plain', untyped, error);
  for (let count = 0; count < 4; count += 1) await enqueue(client, 'plain', untyped);
  await takeOne(client, 'plain');
  await client.queues.put('held', { onDeath: 'hold' });
  await makeDeadTask(client, 'held', { payload: null, threadId: 'held' }, error);
  await client.tasks.delete(await enqueue(client, 'held', { payload: null }));
  const { join } = await client.tasks.enqueueJoin('held', [{ payload: 1 }], { task: { payload: 2 } });
  await client.schedules.put('report', {
    queue: 'held',
    task: { payload: 1 },
    specs: [{ cron: '0 2 1 1 *' }],
  });
  await client.schedules.trigger('report');
  Object.assign(ids, { dead: busy.deadId, running: busy.runningId, join: join.id });
};

const stage = setUpConsole(fill);

/** The ids whose last digits an ellipsis, a narrow box, the edge of the window or the end of a bar hides. */
const cutIds = `(() => {
  const cut = [];
  const texts = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
  for (let text; (text = texts.nextNode()); ) {
    const parent = text.parentElement;
    if (!parent.checkVisibility() || parent.closest('.screen-reader-only, pre, title')) continue;
    // The order of a thread is a list, of which a narrow cell shows the beginning.
    if (innerWidth < 640 && parent.closest('.preview-order > span + span')) continue;
    for (const { index, 0: id } of text.data.matchAll(/\\d{15}|…\\d+/g)) {
      const digit = new Range();
      digit.setStart(text, index + id.length - 1);
      digit.setEnd(text, index + id.length);
      const { right } = digit.getBoundingClientRect();
      let limit = parent.closest('.run-bar')?.querySelector('rect').getBoundingClientRect().right ?? innerWidth;
      for (let box = parent; box !== null; box = box.parentElement) {
        const { overflowX, textOverflow } = getComputedStyle(box);
        const isFull = box.scrollWidth > box.clientWidth;
        // A strip scrolls sideways.
        if (box.matches('.strip[data-aligned="false"]') && isFull && limit === innerWidth) limit = Infinity;
        if (box.matches('.strip[data-aligned="false"]')) break;
        if (overflowX === 'visible' || box.clientWidth === 0) continue;
        const edge = box.getBoundingClientRect().right - (isFull && textOverflow === 'ellipsis' ? 12 : 0);
        limit = limit === innerWidth ? edge : Math.min(limit, edge);
      }
      if (right > limit + 1) cut.push(parent.closest('td, li, a, p, h1, h2')?.textContent ?? text.data);
    }
  }
  return cut;
})()`;

const sizes = [
  { width: 1366, height: 768 },
  { width: 390, height: 844 },
];

const expectWholeIds = async (page: Page): Promise<void> => {
  await expectShown(
    page
      .getByText(/\d{15}|…\d+/)
      .filter({ visible: true })
      .first(),
  );
  const cut: string[] = [];
  for (const { width, height } of sizes) {
    await page.setViewportSize({ width, height });
    await expectGone(page.locator('.mantine-Skeleton-root, [aria-busy="true"]').first());
    await page.evaluate('new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done)))');
    cut.push(...(await page.evaluate<string[]>(cutIds)).map((text) => `${width}: ${text}`));
  }
  expect(cut).toEqual([]);
};

it.each<[string, () => string]>([
  ['the overview', () => '/'],
  ['a queue', () => '/queues/plain'],
  ['the tasks', () => '/tasks'],
  ['the tasks with errors', () => '/tasks?q=state:dead'],
  ['a task beside its list', () => `/tasks?q=state:dead&open=${ids.dead}`],
  ['a running task', () => `/tasks/${ids.running}`],
  ['a chain', () => `/tasks/${ids.restarted}`],
  ['a chain beside its list', () => `/tasks?open=${ids.restarted}`],
  ['the threads', () => '/threads'],
  ['a busy thread', () => '/threads/line?threadId=busy'],
  ['a thread without types', () => '/threads/line?threadId=untyped'],
  ['a held thread', () => '/threads/line?threadId=held'],
  ['the joins', () => '/joins'],
  ['a join', () => `/joins/${ids.join}`],
  ['the tasks of a join', () => `/tasks?q=join:${ids.join}`],
  ['the dead tasks', () => '/dlq?view=tasks'],
  ['a dead task beside its list', () => `/dlq?view=tasks&open=${ids.dead}`],
  ['the preview of a restart', () => '/dlq/plan?action=restart&queue=plain'],
  ['the preview of a cancellation', () => '/operations/plan?action=cancel&queue=plain'],
  ['the operations', () => '/operations'],
  ['an operation', () => `/operations/${ids.operation}`],
  ['a schedule', () => '/schedules/report'],
  ['the audit log', () => '/audit'],
])('shows the last digits of long ids on %s', async (_, pathOf) => {
  await expectWholeIds(await stage.open(pathOf()));
});

it('shows the last digits of long ids on bars of any width', async () => {
  const page = await stage.open('/threads/line?threadId=untyped');
  await expectShown(page.locator('.run-bar-label').first());
  const cut: string[] = [];
  const labels: string[] = [];
  // The running task's bar fills most of the timeline, so a narrow timeline shortens its id.
  for (let width = 70; width <= 200; width += 1) {
    await page.evaluate(`document.querySelector('.timeline-frame').style.width = '${width}px'`);
    await page.evaluate('new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done)))');
    labels.push(...(await page.locator('.run-bar-label').allTextContents()));
    cut.push(...(await page.evaluate<string[]>(cutIds)).map((text) => `${width}: ${text}`));
  }
  expect(labels).toContainEqual(expect.stringContaining('…'));
  expect(cut).toEqual([]);
});

it('shows the last digits of long ids on the palette', async () => {
  const page = await stage.open('/queues');
  await expectShown(page.getByRole('link', { name: 'orders' }));
  await page.keyboard.press('Control+k');
  await paletteField(page).fill(ids.running);
  await expectWholeIds(page);
});

it('shows the last digits of long ids on a dialog and its toast', async () => {
  const page = await stage.open(`/tasks/${ids.running}`);
  await page
    .getByRole('button', { name: /^Take back/ })
    .first()
    .click();
  await expectShown(page.getByRole('dialog'));
  await expectWholeIds(page);
  await page.getByRole('dialog').getByRole('button', { name: /^Take/ }).click();
  await expectShown(page.getByText(`Took task ${ids.running} back`));
  await expectWholeIds(page);
});
