// @nightly It follows long paths in a browser.
import { readFile } from 'node:fs/promises';
import { describe, expect, it } from '@jest/globals';
import type { Page } from 'playwright-core';
import { signInNew } from '@spool/test-bed/support/callers.js';
import { enqueue } from '@spool/test-bed/support/picture.js';
import { rowsOf, setUpConsole } from './support/console.js';
import {
  expectCount,
  expectGone,
  expectNoBarrier,
  expectParameter,
  expectShown,
  expectValue,
} from './support/page-checks.js';

const markup = '<img src="/x" onerror="window.ran=1">';

const stage = setUpConsole(async ({ client }) => {
  await client.queues.put('noted', { maxAttempts: 3 });
  await client.queues.put('noted', { maxAttempts: 5 });
  await client.queues.pause('noted', { reason: markup });
  await client.queues.put('other', {});
});

const entries = (page: Page) => rowsOf(page, 'Audit entries');

describe('the audit log', () => {
  it('is a view of Activity that only an administrator is offered', async () => {
    const page = await stage.open('/activity');
    const navigation = page.getByRole('navigation', { name: 'Main' });
    await page.getByRole('link', { name: 'Audit log' }).click();
    await expectShown(entries(page).first());
    await expectNoBarrier(page);
    expect(await navigation.locator('[aria-current=page]').allInnerTexts()).toEqual(['Activity']);
    expect(await navigation.innerText()).not.toContain('Audit');

    await stage.open('/activity', await signInNew(stage.spool, { role: 'operator', queues: ['*'] }));
    await expectShown(page.getByText('created queue').first());
    await expectGone(page.getByRole('link', { name: 'Audit log' }));
  });

  it('lists the actions with their changes, and is filtered by its address', async () => {
    const page = await stage.open('/audit');
    await expectShown(entries(page).filter({ hasText: 'maxAttempts: 3 → 5' }));

    await page.getByLabel('Target (name or id)').fill('queue:noted');
    await expectParameter(page, 'target', 'queue:noted');
    await expectGone(entries(page).filter({ hasText: 'other' }));
    await page.getByLabel('Action', { exact: true }).selectOption('queue.put');
    await expectParameter(page, 'action', 'queue.put');
    await expectCount(entries(page), 2);
    await expectCount(entries(page).filter({ hasText: 'queue.put' }), 2);

    await entries(page).getByText('3 → 5').click();
    const panel = page.getByRole('complementary', { name: /^Audit entry / });
    const change = panel.getByRole('table', { name: 'Changes' }).getByRole('row', { name: /maxAttempts/ });
    expect((await change.getByRole('cell').allInnerTexts()).map((text) => text.trim())).toEqual([
      'maxAttempts',
      '3',
      '5',
    ]);
    await page.reload();
    await expectShown(panel.getByText('maxAttempts'));
  });

  it('says who removed a limit, and is filtered by the actor and the target as a row shows them', async () => {
    await stage.client.queues.put('limited', { limits: { maxInProgress: 50 } });
    await stage.client.queues.put('limited', { limits: {} });
    const page = await stage.open('/audit');
    const row = entries(page).filter({ hasText: 'limits.maxInProgress: 50, removed' });
    const actor = await row.getByText(/^key /).innerText();
    await page.getByRole('searchbox', { name: 'Actor' }).fill(actor);
    await expectParameter(page, 'actor', actor);
    await page.getByLabel('Target (name or id)').fill('limited');
    await expectCount(entries(page), 2);
    await row.getByText('queue.put').click();
    await expectShown(
      page.getByRole('table', { name: 'Changes' }).getByRole('row', { name: /limits.maxInProgress 50/ }),
    );
  });

  it('is filtered by time in the selected zone', async () => {
    const page = await stage.open('/audit');
    await page.getByLabel('From (UTC)').fill('2100-01-01T01:02:03');
    await expectParameter(page, 'from', '2100-01-01T01:02:03.000Z');
    await expectShown(page.getByRole('heading', { name: 'Nothing matches' }));

    await page.getByRole('button', { name: 'Account and display' }).click();
    await page.getByText('America/New_York', { exact: true }).click();

    const local = page.getByLabel('From (America/New_York)');
    await expectValue(local, '2099-12-31T20:02:03');

    await page.reload();
    await local.click({ position: { x: 16, y: 12 } });
    await page.keyboard.type('02022098');
    await expectParameter(page, 'from', '2098-02-03T01:02:03.000Z');
  });

  it('is selected by days and exported', async () => {
    const page = await stage.open('/audit?target=queue:noted');
    await page.getByLabel('Days').selectOption('Yesterday');
    await expectShown(page.getByRole('heading', { name: 'Nothing matches' }));
    await page.getByLabel('Days').selectOption('Today');
    await expectCount(entries(page), 3);

    const textOf = async (name: string): Promise<string> => {
      const [file] = await Promise.all([
        page.waitForEvent('download'),
        page.getByRole('button', { name }).click(),
      ]);
      return await readFile(await file.path(), 'utf8');
    };

    expect((await textOf('Export CSV')).trimEnd().split('\r\n')).toHaveLength(4);
    expect((await textOf('Export JSON lines')).trimEnd().split('\n')).toHaveLength(3);
  });

  it('shows untrusted text as text', async () => {
    const page = await stage.open('/audit?action=queue.pause');
    await entries(page).first().getByText('queue.pause').click();
    await expectShown(
      page
        .getByRole('complementary', { name: /^Audit entry / })
        .getByText(markup)
        .first(),
    );
    expect(await page.evaluate('window.ran')).toBeUndefined();
  });

  it('is shown on a task’s page for that task', async () => {
    const id = await enqueue(stage.client, 'other', { payload: 1 });
    await stage.client.tasks.reschedule(id, '2100-01-01T00:00:00Z');
    const page = await stage.open(`/tasks/${id}?tab=audit`);
    await expectShown(
      page
        .getByRole('table', { name: 'Audit entries of this task' })
        .getByRole('row')
        .filter({ hasText: 'task.reschedule' }),
    );
  });
});
