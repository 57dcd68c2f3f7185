// @nightly It follows long paths in a browser.
import { describe, expect, it } from '@jest/globals';
import { JsonText } from '@spool/client';
import { chooseAction, rowsOf, setUpConsole, toast } from './support/console.js';
import { takePicture } from './support/pictures.js';
import { expectGone, expectShown } from './support/page-checks.js';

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

    await chooseAction(page, 'Backfill');
    const dialog = page.getByRole('dialog', { name: 'Backfill nightly-report' });
    await dialog.getByLabel('From').fill('2026-01-01T00:00:00');
    await dialog.getByLabel('To').fill('2025-01-01T00:00:00');
    await dialog.getByRole('button', { name: 'Show times' }).click();
    await expectShown(dialog.getByText('“To” must be later than “From”.'));
    await dialog.getByLabel('To').fill('2026-01-03T00:00:00');
    await dialog.getByRole('button', { name: 'Show times' }).click();
    await expectShown(dialog.getByText('2 tasks will be enqueued'));
    await expectShown(dialog.getByText('2026-01-01 01:30:00.000 UTC'));
    expect((await stage.client.schedules.listRuns('nightly-report')).items.length).toBeLessThan(3);
    await dialog.getByRole('button', { name: 'Enqueue' }).click();

    await expectShown(rowsOf(page, 'Past runs').filter({ hasText: '2026-01-02 02:30:00.000 Europe/Berlin' }));
    await expectShown(rowsOf(page, 'Past runs').filter({ hasText: '2026-01-02 01:30:00.000 UTC' }));
  });

  it('are created with their times in words, and keep what was typed after each refusal', async () => {
    const page = await stage.open('/schedules');
    await page.getByRole('button', { name: 'Create a schedule' }).click();
    const panel = page.getByRole('complementary', { name: 'Create a schedule' });
    const issueOf = (label: string) =>
      panel
        .locator('.mantine-InputWrapper-root', { has: page.getByLabel(label, { exact: true }) })
        .locator('.mantine-InputWrapper-error');
    const create = () => panel.getByRole('button', { name: 'Create schedule' }).click();
    await panel.getByLabel('Name').fill('nightly-report');
    await panel.getByLabel('Queue').fill('reports');
    await panel.getByLabel('Expression').fill('0 25 * * *');
    await expectShown(issueOf('Expression'));
    await panel.getByLabel('Expression').fill('15 3 * * MON-FRI');
    await panel.getByLabel('Time zone').fill('BST');
    await expectShown(issueOf('Time zone').getByText('Europe/London'));
    await panel.getByLabel('Time zone').fill('Europe/London');
    const next = panel.getByRole('region', { name: 'Next times' });
    await expectShown(next.getByText('At 03:15, Monday through Friday, Europe/London'));
    expect(
      await next
        .getByRole('listitem')
        .filter({ hasText: /^\w{3} [\d-]{10} 03:15 / })
        .count(),
    ).toBe(5);

    await panel.getByLabel('Payload').fill('{ "days": 30');
    await create();
    await expectShown(issueOf('Payload').getByText('JSON'));
    await panel.getByLabel('Payload').fill(`{ "days": ${'1'.repeat(1_001)} }`);
    await create();
    await expectShown(issueOf('Payload').getByText('A number has at most 1000 characters'));
    await panel.getByLabel('Payload').fill('{ "days": 30 }');
    await create();
    await expectShown(issueOf('Name').getByText('A schedule with this name already exists.'));
    await expectGone(panel.locator('.form-failure:visible'));
    await panel.getByLabel('Name').fill('clean-up');
    await panel.getByLabel('Queue').fill('nosuch');
    await create();
    await expectShown(issueOf('Queue'));
    await panel.getByLabel('Queue').fill('reports');
    await create();

    await expectShown(page.getByText('15 3 * * MON-FRI'));
    await expectShown(page.getByRole('region', { name: 'Payload' }).getByText('days').first());
    expect(await stage.client.schedules.get('clean-up')).toMatchObject({
      task: { payload: { days: 30 }, type: null },
      specs: [{ cron: '15 3 * * MON-FRI', timeZone: 'Europe/London' }],
    });
  });

  it('are edited without a change of anything else, and not over a colleague’s change', async () => {
    const payload = new JsonText('[1541815603606036481,19.90]');
    const before = await stage.client.schedules.put('full', {
      queue: 'reports',
      task: {
        payload,
        threadId: 'a',
        priority: 1,
        tags: ['x', 'y'],
        maxAttempts: 2,
        limitKey: 'k',
        backoff: { initialMs: 7 },
      },
      specs: [
        { cron: '30 2 * * *', timeZone: 'Europe/Berlin' },
        { everyMs: 5_400_000, anchor: '2026-01-01T00:00:07Z' },
      ],
      startAt: '2026-01-01T00:00:00.123Z',
      jitterMs: 1_500,
      paused: true,
    });
    const page = await stage.open('/schedules/full');
    await page.getByRole('button', { name: 'Edit' }).click();
    await page.getByLabel('Expression').fill('0 4 * * *');
    await page.getByRole('button', { name: 'Save' }).click();
    await expectShown(toast(page, 'Changed full'));
    expect((await stage.client.child({ json: 'text' }).schedules.get('full')).task.payload).toEqual(payload);
    expect(await stage.client.schedules.get('full')).toEqual({
      ...before,
      specs: [{ cron: '0 4 * * *', timeZone: 'Europe/Berlin' }, before.specs[1]],
      version: before.version + 1,
      updatedAt: expect.any(String),
    });

    await page.getByRole('button', { name: 'Edit' }).click();
    await page.getByLabel('Type').fill('mine');
    await stage.client.schedules.patch('full', { jitterMs: 0 });
    await page.getByRole('button', { name: 'Save' }).click();
    await expectShown(toast(page, 'changed by someone else'));
    expect(await page.getByLabel('Type').inputValue()).toBe('mine');
  });

  it('open their folded settings at an issue', async () => {
    const page = await stage.open('/schedules/nightly-report?edit=yes');
    await expectShown(page.getByRole('region', { name: 'Next times' }).getByText('At 02:30'));
    for (const colorScheme of ['dark', 'light'] as const) {
      await page.emulateMedia({ colorScheme });
      await takePicture(page, `console-schedule-${colorScheme}`);
    }
    await page.getByText('More settings').click();
    await page.getByLabel('Attempts').fill('0');
    await page.getByText('More settings').click();
    await page.getByRole('button', { name: 'Save' }).click();
    await expectShown(page.getByLabel('Attempts').and(page.locator('[aria-invalid="true"]')));
  });

  it('close an unchanged form with Escape, and give the focus back', async () => {
    const page = await stage.open('/schedules/nightly-report');
    const edit = page.getByRole('button', { name: 'Edit' });
    await edit.press('Enter');
    await page.getByRole('combobox', { name: 'Queue' }).press('Escape');
    await expectShown(edit.and(page.locator(':focus')));

    await edit.press('Enter');
    await page.getByLabel('Type').fill('typed');
    await page.keyboard.press('Escape');
    expect(await page.getByLabel('Type').inputValue()).toBe('typed');
  });

  it('are deleted', async () => {
    await stage.client.schedules.put('brief', {
      queue: 'reports',
      task: { payload: null },
      specs: [{ everyMs: 86_400_000 }],
    });
    const page = await stage.open('/schedules/brief');
    await expectShown(page.getByText('Every 1 d'));
    await chooseAction(page, 'Delete');
    await page.getByRole('dialog').getByRole('button', { name: 'Delete schedule' }).click();
    await expectShown(rowsOf(page, 'Schedules').filter({ hasText: 'nightly-report' }));
    await expectGone(rowsOf(page, 'Schedules').filter({ hasText: 'brief' }));
  });
});
