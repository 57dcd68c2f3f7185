import { describe, expect, it } from '@jest/globals';
import type { Route } from 'playwright-core';
import {
  expectHidden,
  expectShown,
  rowWith,
  setUpConsole,
  toast,
  untilCellReads,
} from '../support/console.js';
import { takeOne } from '../support/picture.js';

const stage = setUpConsole();

describe('queues', () => {
  it('show their counts, and update them without a reload', async () => {
    await stage.client.queues.put('counted', {});
    await stage.client.tasks.enqueueBatch('counted', [
      { payload: 1, threadId: 'counted' },
      { payload: 2, threadId: 'counted' },
      { payload: 3, threadId: 'counted' },
      { payload: 4, delayMs: 3_600_000 },
    ]);
    const { page, faults } = await stage.open('/queues');
    const row = rowWith(page, 'Queues', 'counted');
    await untilCellReads(page, row, 'Ready', '1');
    await untilCellReads(page, row, 'Waiting', '2');
    await untilCellReads(page, row, 'Scheduled', '1');

    await takeOne(stage.client, 'counted');

    await untilCellReads(page, row, 'Running', '1');
    await untilCellReads(page, row, 'Ready', '0');
    expect(faults).toEqual([]);
  });

  it('are paused with a reason and resumed', async () => {
    await stage.client.queues.put('held', {});
    const { page } = await stage.open('/queues');

    await page.getByRole('button', { name: 'Pause held' }).click();
    await page.getByLabel('Reason').fill('the receiver is down');
    await page.getByRole('button', { name: 'Pause queue' }).click();

    const row = page.getByRole('row').filter({ hasText: 'held' });
    await row.getByText('the receiver is down').waitFor();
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
    const { page } = await stage.open('/queues');
    const requested = new Promise<Route>((resolve) => {
      void page.route('**/v1/queues/left/resume', resolve);
    });

    await page.getByRole('button', { name: 'Resume left' }).click();
    await page.getByRole('link', { name: 'Workers' }).click();
    await page.getByRole('heading', { name: 'Workers' }).waitFor();
    await (await requested).continue();

    await expectShown(toast(page, 'Resumed left'));
  });

  it('keep the data, and show its age, while the service does not respond', async () => {
    await stage.client.queues.put('kept', {});
    const { page } = await stage.open('/queues');
    const row = rowWith(page, 'Queues', 'kept');
    await row.waitFor();
    await page.route('**/v1/queues?*', (route) => route.abort());

    await toast(page, /Data from .* ago/).waitFor();

    expect(await row.isVisible()).toBe(true);
    await page.unroute('**/v1/queues?*');
    await page.getByRole('button', { name: 'Retry' }).click();
    await expectHidden(toast(page, /Data from .* ago/));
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
    const { page, faults } = await stage.open('/queues/charted');
    await page.getByRole('button', { name: '6 h' }).click();
    await page.getByRole('heading', { name: 'The last 6 hours' }).waitFor();
    await page.locator('.chart-mark').first().waitFor({ state: 'attached' });
    await page
      .getByRole('figure', { name: /^Depth.*Deploy of charted: v2/ })
      .locator('.chart-event')
      .waitFor();

    const plot = page.locator('.chart-plot').first();
    const { x = 0, y = 0, width = 0, height = 0 } = (await plot.boundingBox()) ?? {};
    await page.mouse.move(x + width / 4, y + height / 2);
    await page.mouse.down();
    await page.mouse.move(x + width / 2, y + height / 2);
    await page.mouse.up();

    await page.getByRole('heading', { name: 'The selected time' }).waitFor();
    const { searchParams } = new URL(page.url());
    const [from, to] = ['from', 'to'].map((name) => Date.parse(searchParams.get(name) ?? ''));
    expect(Number(to) - Number(from)).toBe(90 * 60_000);
    await page.mouse.move(x + width - 1, y + height / 2);
    await expectShown(plot.getByText('running'));

    // A selected span is not polled.
    const readAgain = page.waitForResponse(/\/v1\/statistics\?/);
    await stage.client.queues.resume('charted');
    expect((await readAgain).ok()).toBe(true);
    expect(faults).toEqual([]);
  });

  it('is created by a form that applies the contract', async () => {
    const { page, faults } = await stage.open('/queues');
    await page.getByRole('button', { name: 'Create a queue' }).click();
    const form = page.getByRole('complementary', { name: 'Create a queue' });
    await form.getByRole('textbox', { name: 'Name' }).fill('made-here');
    await form.getByLabel('Attempts').fill('0');
    await form.getByLabel('First delay').fill('2 h');

    await form.getByRole('button', { name: 'Create queue' }).click();
    await form.getByText('This must be at least 1.').waitFor();
    await form.getByText('"maxMs" is at least "initialMs".').waitFor();
    await form.getByLabel('Attempts').fill('3');
    await form.getByLabel('Maximum delay').fill('1 d');
    await form.getByRole('button', { name: 'Create queue' }).click();

    await expectShown(page.getByRole('heading', { name: 'made-here' }));
    expect(await stage.client.queues.get('made-here')).toMatchObject({
      maxAttempts: 3,
      backoff: { initialMs: 7_200_000, maxMs: 86_400_000 },
    });
    expect(faults).toEqual([]);
  });

  it('is limited by its form, shows the use, and explains a task that is held back', async () => {
    const { queues, tasks } = stage.client;
    await queues.put('limited', { keepaliveTimeoutMs: 3_600_000 });
    const first = await tasks.enqueue('limited', { payload: 1, limitKey: 'acme' });
    const second = await tasks.enqueue('limited', { payload: 2, limitKey: 'acme' });
    await tasks.dequeue('limited', { workerId: 'limited-worker' });
    const { page, faults } = await stage.open('/queues/limited?edit=yes');
    await page.getByRole('group', { name: 'Limits of each key' }).getByLabel('Tasks in progress').fill('1');
    await page.getByRole('button', { name: 'Save' }).click();
    await expectShown(page.getByText('acme (1 of 1)'));
    expect((await queues.get('limited')).limits).toEqual({ perKey: { maxInProgress: 1 } });

    await page.goto(new URL(`/tasks/${second.id}`, page.url()).href);
    await expectShown(
      page.getByText(`key acme is at its limit of 1 in progress (${first.id} on limited-worker)`),
    );
    await page.getByRole('button', { name: 'Prioritize' }).click();
    await page.getByRole('combobox', { name: 'Priority' }).selectOption('0');
    await page.getByRole('button', { name: 'Set priority' }).click();
    await expectShown(page.getByText(`${second.id} has priority 0`));
    expect(await tasks.get(second.id)).toMatchObject({ priority: 0 });
    expect(faults).toEqual([]);
    await tasks.deleteBatch([first.id, second.id]);
  });

  it('gets a breaker by its form, shows it open, explains a task found by its tag, and closes it', async () => {
    const { queues, tasks } = stage.client;
    await queues.put('guarded');
    const { id } = await tasks.enqueue('guarded', { payload: 1, tags: ['order:4711'] });
    const { page, faults } = await stage.open('/queues/guarded?edit=yes');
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
    await banner.waitFor({ state: 'detached' });
    expect((await queues.get('guarded')).breakerStatus?.state).toBe('closed');
    expect(faults).toEqual([]);
    await tasks.deleteBatch([id]);
  });

  it('is configured, unless it was changed meanwhile', async () => {
    await stage.client.queues.put('configured', {});
    const { page } = await stage.open('/queues/configured');
    await page.getByRole('button', { name: 'Configure', exact: true }).click();
    const form = page.getByRole('complementary', { name: 'Configuration of configured' });
    await form.getByLabel('Keepalive timeout').fill('2 min');
    await form.getByRole('button', { name: 'Save' }).click();
    await form.waitFor({ state: 'detached' });
    expect(await stage.client.queues.get('configured')).toMatchObject({ keepaliveTimeoutMs: 120_000 });
    await page.getByRole('button', { name: 'Configure', exact: true }).click();
    await form.getByLabel('Attempts').fill('9');
    await stage.client.queues.patch('configured', { maxAttempts: 7 });

    await form.getByRole('button', { name: 'Save' }).click();

    await expectShown(form.getByText('The queue was changed by someone else.'));
    expect(await stage.client.queues.get('configured')).toMatchObject({ maxAttempts: 7 });
  });

  it('is deleted when it is empty, and shows the reason before', async () => {
    await stage.client.queues.put('unwanted', {});
    const { tasks } = await stage.client.tasks.enqueueBatch('unwanted', [{ payload: 1 }]);
    const { page } = await stage.open('/queues/unwanted');
    await page.getByRole('button', { name: 'Delete' }).hover();
    await page.getByRole('tooltip', { name: 'It still has live or dead tasks.' }).waitFor();
    await stage.client.tasks.deleteBatch(tasks.map(({ id }) => id));
    await page.getByRole('button', { name: 'Delete', disabled: false }).click();
    await page.getByRole('dialog').getByRole('button', { name: 'Delete queue' }).click();

    await expectShown(toast(page, 'Deleted unwanted'));
    await expect(stage.client.queues.get('unwanted')).rejects.toMatchObject({ code: 'queue_not_found' });
  });

  it('is paused, and resumed by Undo', async () => {
    await stage.client.queues.put('undone', {});
    const { page } = await stage.open('/queues/undone');
    await page.getByRole('button', { name: 'Pause undone' }).click();
    await page.getByRole('button', { name: 'Pause queue' }).click();

    await toast(page, 'Paused undone').getByRole('button', { name: 'Undo' }).click();

    await expectShown(toast(page, 'Resumed undone'));
    expect(await stage.client.queues.get('undone')).toMatchObject({ paused: false });
  });
});
