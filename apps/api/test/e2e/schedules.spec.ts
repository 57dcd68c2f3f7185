import { describe, expect, it } from '@jest/globals';
import { rowsOf, setUpConsole, toast } from '../support/console.js';
import { expectGone, expectShown } from './page-checks.js';

const stage = setUpConsole(async ({ client }) => {
  await client.queues.put('reports', {});
  await client.schedules.put('nightly-report', {
    queue: 'reports',
    task: { type: 'report', payload: { format: 'pdf' } },
    specs: [{ cron: '30 2 * * *', timeZone: 'Europe/Berlin' }],
    overlap: 'queue',
  });
});

describe('schedules', () => {
  it('are listed in words, with their latest outcomes, paused with a note and resumed', async () => {
    await stage.client.schedules.trigger('nightly-report');
    const page = await stage.open('/schedules');
    const row = rowsOf(page, 'Schedules').filter({ hasText: 'nightly-report' });
    await expectShown(row.getByText('At 02:30, Europe/Berlin'));
    await expectShown(row.getByText('enqueued'));

    await row.getByRole('button', { name: 'Pause nightly-report' }).click();
    const dialog = page.getByRole('dialog', { name: 'Pause nightly-report' });
    await dialog.getByLabel('Note').fill('The printer is out of paper');
    await dialog.getByRole('button', { name: 'Pause schedule' }).click();
    await expectShown(row.getByText('The printer is out of paper'));
    expect(await stage.client.schedules.get('nightly-report')).toMatchObject({
      paused: true,
      note: 'The printer is out of paper',
    });

    await row.getByRole('button', { name: 'Resume nightly-report' }).click();
    await expectGone(row.getByText('The printer is out of paper'));
    expect((await stage.client.schedules.get('nightly-report')).paused).toBe(false);
  });

  it('show past and next runs in both zones, and make runs on request', async () => {
    const page = await stage.open('/schedules/nightly-report');
    const next = rowsOf(page, 'Next runs').first();
    await expectShown(next.getByText(/02:30:00\.000 Europe\/Berlin/));
    await expectShown(next.getByText(/0[01]:30:00\.000 UTC/));

    await page.getByRole('button', { name: 'Trigger' }).click();
    await expectShown(toast(page, /Enqueued/));

    await page.getByRole('button', { name: 'Backfill' }).click();
    const dialog = page.getByRole('dialog', { name: 'Backfill nightly-report' });
    await dialog.getByLabel('From').fill('2026-01-01T00:00:00');
    await dialog.getByLabel('To').fill('2025-01-01T00:00:00');
    await dialog.getByRole('button', { name: 'Show times' }).click();
    await expectShown(dialog.getByText('"to" is later than "from".'));
    await dialog.getByLabel('To').fill('2026-01-03T00:00:00');
    await dialog.getByRole('button', { name: 'Show times' }).click();
    await expectShown(dialog.getByText('2 tasks will be enqueued'));
    await expectShown(dialog.getByText('2026-01-01 01:30:00.000 UTC'));
    expect((await stage.client.schedules.listRuns('nightly-report')).items.length).toBeLessThan(3);
    await dialog.getByRole('button', { name: 'Enqueue' }).click();

    await expectShown(rowsOf(page, 'Past runs').filter({ hasText: '2026-01-02 02:30:00.000 Europe/Berlin' }));
    await expectShown(rowsOf(page, 'Past runs').filter({ hasText: '2026-01-02 01:30:00.000 UTC' }));
  });

  it('are deleted', async () => {
    await stage.client.schedules.put('brief', {
      queue: 'reports',
      task: { payload: null },
      specs: [{ everyMs: 86_400_000 }],
    });
    const page = await stage.open('/schedules/brief');
    await expectShown(page.getByText('Every 1 d'));
    await page.getByRole('button', { name: 'Delete' }).click();
    await page.getByRole('dialog').getByRole('button', { name: 'Delete schedule' }).click();
    await expectShown(rowsOf(page, 'Schedules').filter({ hasText: 'nightly-report' }));
    await expectGone(rowsOf(page, 'Schedules').filter({ hasText: 'brief' }));
  });
});
