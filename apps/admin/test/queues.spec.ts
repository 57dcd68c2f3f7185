// @nightly It follows long paths in a browser.
import { describe, expect, it } from '@jest/globals';
import type { Locator } from 'playwright-core';
import { takeOne } from '@spool/test-bed/support/picture.js';
import { backdateEnqueues } from '@spool/test-bed/support/waits.js';
import { chooseAction, holdRequests, rowWith, setUpConsole, toast } from './support/console.js';
import {
  expectGone,
  expectParameter,
  expectRowCount,
  expectShown,
  expectText,
  expectValue,
} from './support/page-checks.js';

const stage = setUpConsole();

/** Expects that the cell of a row in a column reads this text. */
const expectCell = async (row: Locator, column: string, text: string): Promise<void> => {
  await expectShown(row);
  const headings = (await row.page().getByRole('columnheader').allInnerTexts()).map((name) => name.trim());
  expect(headings).toContain(column);
  await expectShown(row.getByRole('cell').nth(headings.indexOf(column)).getByText(text, { exact: true }));
};

describe('queues', () => {
  it('are sorted by a count', async () => {
    for (const [queue, length] of Object.entries({ 'sorted-a': 1, 'sorted-b': 3, 'sorted-c': 2 })) {
      await stage.client.queues.put(queue, {});
      await stage.client.tasks.enqueueBatch(
        queue,
        Array.from({ length }, () => ({ payload: 0 })),
      );
    }
    const page = await stage.open('/queues?name=sorted-');

    await page.getByLabel('Sort by').selectOption('Most ready');

    await expectParameter(page, 'sort', 'ready');
    await expectShown(
      page.getByRole('table', { name: 'Queues' }).filter({ hasText: /sorted-b.*sorted-c.*sorted-a/ }),
    );
  });

  it('show their counts, and update them without a reload', async () => {
    await stage.client.queues.put('counted', {});
    await stage.client.tasks.enqueueBatch('counted', [
      { payload: 1, threadId: 'counted' },
      { payload: 2, threadId: 'counted' },
      { payload: 3, threadId: 'counted' },
      { payload: 4, delayMs: 3_600_000 },
    ]);
    const page = await stage.open('/queues');
    const row = rowWith(page, 'Queues', 'counted');
    await expectCell(row, 'Ready', '1');
    await expectCell(row, 'Waiting', '2');
    await expectCell(row, 'Scheduled', '1');

    await takeOne(stage.client, 'counted');

    await expectCell(row, 'Running', '1');
    await expectCell(row, 'Ready', '0');
  });

  it('show their worst problem', async () => {
    await stage.client.queues.put('idle', {});
    await stage.client.tasks.enqueue('idle', { payload: 1, scheduledAt: '2020-01-01T00:00:00Z' });
    await backdateEnqueues(stage.spool, 'idle');
    const page = await stage.open('/queues');

    await expectShown(
      rowWith(page, 'Queues', 'idle no worker').getByTitle('idle has 1 ready task and no worker'),
    );
  });

  it('are paused with a reason and resumed @slow', async () => {
    await stage.client.queues.put('held', {});
    const page = await stage.open('/queues');

    await page.getByRole('button', { name: 'Pause held' }).click();
    await page.getByLabel('Reason').fill('the receiver is down');
    await page.getByRole('button', { name: 'Pause queue' }).click();

    const row = page.getByRole('row').filter({ hasText: 'held' });
    await expectShown(row.getByText('the receiver is down'));
    expect(await stage.client.queues.get('held')).toMatchObject({
      paused: true,
      pauseReason: 'the receiver is down',
    });
    await page.getByRole('button', { name: 'Resume held' }).click();
    await expectShown(page.getByRole('button', { name: 'Pause held' }));
    expect(await stage.client.queues.get('held')).toMatchObject({ paused: false });
  });

  it('report a resume also when another page is open at the response', async () => {
    await stage.client.queues.put('left', {});
    await stage.client.queues.pause('left');
    const page = await stage.open('/queues');
    const release = await holdRequests(page, /\/v1\/queues\/left\/resume$/);

    await page.getByRole('button', { name: 'Resume left' }).click();
    await page.getByRole('link', { name: 'Workers' }).click();
    await expectShown(page.getByRole('heading', { name: 'Workers' }));
    release();

    await expectShown(toast(page, 'Resumed left'));
  });

  it('keep the data, and show its age, while the service does not respond', async () => {
    await stage.client.queues.put('kept', {});
    const page = await stage.open('/queues');
    const row = rowWith(page, 'Queues', 'kept');
    await expectShown(row);
    await page.route('**/v1/queues?*', (route) => route.abort());

    await expectShown(page.getByText(/Data from .* ago/));
    await expectShown(toast(page, 'The page is out of date'));

    expect(await row.isVisible()).toBe(true);
    await page.unroute('**/v1/queues?*');
    await page.getByRole('button', { name: 'Retry' }).click();
    await expectGone(page.getByText(/Data from .* ago/));
  });
});

describe('a queue', () => {
  it('shows a range of its charts, the span that is selected in one, its pauses and deploys', async () => {
    await stage.client.queues.put('charted', {});
    await stage.client.statistics.noteDeploy({ queue: 'charted', note: 'v2' });
    await stage.client.queues.pause('charted', { reason: 'A move' });
    await stage.spool.database.write((sql) =>
      sql.change("UPDATE audit_log SET at = at - INTERVAL 1 HOUR WHERE target = 'queue:charted'", []),
    );
    const page = await stage.open('/queues/charted');
    await page.getByRole('button', { name: '6 h' }).click();
    await expectShown(page.getByRole('heading', { name: 'The last 6 hours' }));
    await expectShown(page.locator('.chart-plot:has(.chart-mark)').first());
    await expectShown(
      page.getByRole('figure', { name: /^Depth.*Deploy of charted: v2/ }).locator('.chart-event'),
    );

    const plot = page.locator('.chart-plot').first();
    const { x = 0, y = 0, width = 0, height = 0 } = (await plot.boundingBox()) ?? {};
    // Six hours and the step that is under way are 73 steps.
    await page.mouse.move(x + (width * 18) / 73, y + height / 2);
    await page.mouse.down();
    await page.mouse.move(x + (width * 36) / 73, y + height / 2);
    await page.mouse.up();

    await expectShown(page.getByRole('heading', { name: 'The selected time' }));
    const { searchParams } = new URL(page.url());
    const [from, to] = ['from', 'to'].map((name) => Date.parse(searchParams.get(name) ?? ''));
    expect((Number(to) - Number(from)) / 60_000).toBe(90);
    await page.mouse.move(x + width - 1, y + height / 2);
    await expectShown(plot.getByText('running'));

    // A selected span is not polled.
    const readAgain = page.waitForResponse(/\/v1\/statistics\?/);
    await stage.client.queues.resume('charted');
    expect((await readAgain).ok()).toBe(true);
  });

  it('is created by a form that applies the contract', async () => {
    const page = await stage.open('/queues');
    await page.getByRole('button', { name: 'Create a queue' }).click();
    const form = page.getByRole('complementary', { name: 'Create a queue' });
    await form.getByRole('textbox', { name: 'Name' }).fill('made-here');
    await form.getByLabel('Attempts').fill('0');
    expect(await form.getByLabel('First delay').isVisible()).toBe(false);
    await form.getByText('Delays between retries').click();
    await form.getByLabel('First delay').fill('2 h');
    await form.getByText('Delays between retries').click();
    await expectShown(form.locator('details:not([open])', { hasText: 'differs from the defaults' }));

    await form.getByRole('button', { name: 'Create queue' }).click();
    await expectShown(form.getByText('This must be at least 1.'));
    await expectShown(form.getByText('The maximum delay must be at least the first delay.'));
    await form.getByLabel('Attempts').fill('3');
    await form.getByText('Delays between retries').click();
    await form.getByRole('button', { name: 'Create queue' }).click();
    await expectShown(form.locator('details[open] input:focus'));
    await form.getByLabel('Maximum delay').fill('1 d');
    await form.getByRole('button', { name: 'Create queue' }).click();

    await expectShown(page.getByRole('heading', { name: 'made-here' }));
    expect(await stage.client.queues.get('made-here')).toMatchObject({
      maxAttempts: 3,
      backoff: { initialMs: 7_200_000, maxMs: 86_400_000 },
    });

    await page.getByRole('button', { name: 'Configure', exact: true }).click();
    await expectShown(page.getByLabel('First delay'));
    expect(await page.locator('.form-fold[open]').count()).toBe(1);
  });

  it('is limited by its form, shows the use, and explains a task that is held back', async () => {
    const { queues, tasks } = stage.client;
    await queues.put('limited', { keepaliveTimeoutMs: 3_600_000 });
    const first = await tasks.enqueue('limited', { payload: 1, limitKey: 'acme' });
    const second = await tasks.enqueue('limited', { payload: 2, limitKey: 'acme' });
    await tasks.dequeue('limited', { workerId: 'limited-worker' });
    const page = await stage.open('/queues/limited?edit=yes');
    await page.locator('summary', { hasText: 'Limits' }).click();
    await page.getByRole('group', { name: 'Limits of each key' }).getByLabel('Tasks in progress').fill('1');
    await page.getByRole('button', { name: 'Save' }).click();
    await expectShown(page.getByRole('row', { name: 'acme' }).getByRole('link', { name: '1 of 1 running' }));
    expect((await queues.get('limited')).limits).toEqual({ perKey: { maxInProgress: 1 } });

    await stage.open(`/tasks/${second.id}`);
    await expectShown(
      page.getByText(`key acme is at its limit of 1 in progress (${first.id} on limited-worker)`),
    );
    await chooseAction(page, 'Prioritize');
    await page.getByRole('combobox', { name: 'Priority' }).selectOption('0');
    await page.getByRole('button', { name: 'Set priority' }).click();
    await expectShown(page.getByText(`${second.id} has priority 0`));
    expect(await tasks.get(second.id)).toMatchObject({ priority: 0 });
    await tasks.deleteBatch([first.id, second.id]);
  });

  it('gets a maximum size by its form, and leads to the tasks of the key that fills it', async () => {
    const { queues, tasks } = stage.client;
    await queues.put('flooded');
    const keys = ['small', '<b> & co', '<b> & co', '<b> & co'];
    const batch = await tasks.enqueueBatch(
      'flooded',
      keys.map((limitKey) => ({ payload: 1, limitKey })),
    );
    const page = await stage.open('/queues/flooded?edit=yes');
    await page.locator('summary', { hasText: 'Limits' }).click();
    await page.getByLabel('Maximum size').fill('10');
    await page.getByRole('button', { name: 'Save' }).click();
    await expectShown(page.getByText('4 of 10 enqueued or running'));
    expect((await queues.get('flooded')).limits).toEqual({ maxLive: 10 });
    await page.getByRole('row', { name: '<b> & co' }).getByRole('link', { name: '3 ready' }).click();
    const linkTo = (index: number) => page.getByRole('link', { name: batch.tasks[index].id, exact: true });
    await expectShown(linkTo(3));
    await expectGone(linkTo(0));
    await tasks.deleteBatch(batch.tasks.map(({ id }) => id));
  });

  it('gets a breaker by its form, shows it open, explains a task found by its tag, and closes it', async () => {
    const { queues, tasks } = stage.client;
    await queues.put('guarded');
    const { id } = await tasks.enqueue('guarded', { payload: 1, tags: ['order:4711'] });
    const page = await stage.open('/queues/guarded?edit=yes');
    await page.getByText('Outages').click();
    await page.getByRole('combobox', { name: 'Breaker' }).selectOption('on');
    await page.getByLabel('Probe every').fill('1 h');
    await page.getByRole('button', { name: 'Save' }).click();
    await expectShown(page.getByText('probes every 1 h'));
    await queues.openBreaker('guarded', { reason: 'the provider is away' });
    const banner = page.getByRole('region', { name: 'Open breaker' });
    await expectShown(banner.getByText('the provider is away'));

    await page.keyboard.press('Control+k');
    await page.getByLabel('Go to any id, thread or command').fill('order:4711');
    await page.getByRole('button', { name: `Task ${id}` }).click();
    await expectShown(page.getByText('the breaker of queue guarded opened'));
    await expectShown(page.getByRole('link', { name: 'order:4711' }));

    await page.goBack();
    await page.getByRole('button', { name: 'Close breaker' }).click();
    await page.getByRole('button', { name: 'Close it' }).click();
    await expectGone(banner);
    expect((await queues.get('guarded')).breakerStatus?.state).toBe('closed');
    await tasks.deleteBatch([id]);
  });

  it('gets strict order by one tick', async () => {
    await stage.client.queues.put('strict', { retryOrder: 'block' });
    const page = await stage.open('/queues/strict?edit=yes');
    const strictOrder = page.getByRole('checkbox', { name: 'Strict order' });
    expect(await strictOrder.isChecked()).toBe(false);

    await strictOrder.check();
    await page.getByRole('button', { name: 'Save' }).click();

    await expectShown(toast(page, 'Changed strict'));
    expect(await stage.client.queues.get('strict')).toMatchObject({ retryOrder: 'block', onDeath: 'hold' });
  });

  it('is configured, unless it was changed meanwhile', async () => {
    await stage.client.queues.put('configured', {});
    const page = await stage.open('/queues/configured');
    await page.getByRole('button', { name: 'Configure', exact: true }).click();
    const form = page.getByRole('complementary', { name: 'Configuration of configured' });
    await form.getByLabel('Keepalive timeout').fill('2 min');
    await form.getByRole('button', { name: 'Save' }).click();
    await expectGone(form);
    expect(await stage.client.queues.get('configured')).toMatchObject({ keepaliveTimeoutMs: 120_000 });
    await page.getByRole('button', { name: 'Configure', exact: true }).click();
    await form.getByLabel('Attempts').fill('9');
    const [notice, panel] = await Promise.all([toast(page, 'configured').boundingBox(), form.boundingBox()]);
    expect(Number(notice?.x) + Number(notice?.width)).toBeLessThanOrEqual(Number(panel?.x));
    await stage.client.queues.patch('configured', { maxAttempts: 7 });

    await form.getByRole('button', { name: 'Save' }).click();

    await expectShown(form.getByText('This was changed by someone else.'));
    expect(await stage.client.queues.get('configured')).toMatchObject({ maxAttempts: 7 });
  });

  it('is deleted when it is empty, and shows the reason before', async () => {
    await stage.client.queues.put('unwanted', {});
    const { tasks } = await stage.client.tasks.enqueueBatch('unwanted', [{ payload: 1 }]);
    const page = await stage.open('/queues/unwanted');
    await page.getByRole('button', { name: 'More actions' }).click();
    await expectShown(
      page.getByRole('menuitem', { name: 'The queue still has live or dead tasks.', disabled: true }),
    );
    await stage.client.tasks.deleteBatch(tasks.map(({ id }) => id));
    await page.getByRole('menuitem', { name: 'Delete', disabled: false }).click();
    await page.getByRole('dialog').getByRole('button', { name: 'Delete queue' }).click();

    await expectShown(toast(page, 'Deleted unwanted'));
    await expect(stage.client.queues.get('unwanted')).rejects.toMatchObject({ code: 'queue_not_found' });
  });

  it('is paused, and resumed by Undo', async () => {
    await stage.client.queues.put('undone', {});
    const page = await stage.open('/queues/undone');
    await page.getByRole('button', { name: 'Pause undone' }).click();
    await page.getByRole('button', { name: 'Pause queue' }).click();

    await toast(page, 'Paused undone').getByRole('button', { name: 'Undo' }).click();

    await expectShown(toast(page, 'Resumed undone'));
    expect(await stage.client.queues.get('undone')).toMatchObject({ paused: false });
  });
});

describe('the filter of queues', () => {
  it('finds a part of a name beyond the first page, and is kept in the address', async () => {
    const names = [...Array.from({ length: 200 }, (_, number) => `bulk-${number}`), 'zone-mail'];
    for (const name of names) await stage.client.queues.put(name, {});
    const page = await stage.open('/queues');
    await expectText(page, 'bulk-0');
    await page.keyboard.press('/');
    await page.keyboard.type('MAIL ');

    await expectParameter(page, 'name', 'MAIL');
    await expectRowCount(page, 'Queues', 1);
    await page.getByRole('link', { name: 'zone-mail' }).click();
    await expectShown(page.getByRole('heading', { name: 'zone-mail' }));
    await page.goBack();
    await expectValue(page.getByLabel('Name contains'), 'MAIL');
    await page.getByLabel('Name contains').fill('%');
    await expectText(page, 'Nothing matches');
  });
});
