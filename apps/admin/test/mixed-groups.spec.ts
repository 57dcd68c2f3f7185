// @nightly It opens many pages in a browser.
import { describe, expect, it } from '@jest/globals';
import {
  commonReason,
  googleError,
  makeMixedGroup,
  rareReason,
} from '@spool/test-bed/support/mixed-errors.js';
import { makeDead } from '@spool/test-bed/support/operation-calls.js';
import { TaskCalls } from '@spool/test-bed/support/task-calls.js';
import { setUpConsole } from './support/console.js';
import { expectShown, expectText } from './support/page-checks.js';

const groups: Record<string, string> = {};
let operationId: string;
const fullDisk = 'No space left on device';

const stage = setUpConsole(async ({ spool, client }) => {
  const calls = new TaskCalls(spool.call);
  for (const queue of ['mail', 'large', 'single', 'again', 'invoices']) await client.queues.put(queue, {});
  await makeMixedGroup(calls, 'mail');
  await makeMixedGroup(calls, 'large', 120);
  await makeMixedGroup(calls, 'again', 2);
  await makeDead(calls, 'single', [{}], { error: googleError('Sender is blocked') });
  const message = `Command failed: wkhtmltopdf --quiet --page-size A4 in.html out.pdf\nwkhtmltopdf: ${fullDisk}`;
  await makeDead(calls, 'invoices', [{}, {}, {}], { error: { type: 'Error', message } });
  for (const { queue, group } of (await client.deadTasks.groups({})).items) groups[queue] = group;
  const restart = { action: 'restart', filter: { group: groups['again'] }, canaryPerGroup: 1 };
  operationId = (await spool.call('POST', '/v1/operations', restart)).body.id;
});

const reasons = [`20 × 403 · ${commonReason}`, `1 × 403 · ${rareReason}`];

describe('an error group whose tasks may have different reasons', () => {
  it.each([
    ['the overview', () => '/'],
    ['the queue', () => '/queues/mail'],
    ['the list of errors', () => '/dlq'],
    ['the preview of a deletion', () => `/dlq/plan?action=delete&group=${groups['mail']}`],
    ['the preview of a restart', () => '/dlq/plan?action=restart&queue=mail'],
    ['an operation', () => `/operations/${operationId}`],
  ])('is named by what they share on %s', async (_, path) => {
    const page = await stage.open(path());
    await expectShown(
      page
        .getByText(/^403 Forbidden/)
        .filter({ visible: true })
        .first(),
    );
    await expectShown(
      page
        .getByText(/for example: 403 · /i)
        .filter({ visible: true })
        .first(),
    );
    const text = await page.getByRole('main').innerText();
    expect(text).not.toMatch(new RegExp(`(?<!for example: |× )403 · (${rareReason}|${commonReason})`, 'i'));
  });

  it('counts the reasons in its header, and gives each task its own', async () => {
    const page = await stage.open(`/dlq?queue=mail&group=${groups['mail']}`);
    await expectText(page, `For example: 403 · ${rareReason}`);
    expect(await page.getByRole('list', { name: 'Reasons' }).locator('li').allInnerTexts()).toEqual(reasons);
    await expectShown(page.getByText(`403 · ${rareReason}`, { exact: true }));
  });

  it('counts the reasons in a preview, and names a sample that is not all', async () => {
    const page = await stage.open(`/dlq/plan?action=delete&group=${groups['mail']}`);
    const list = page.getByRole('list', { name: 'Reasons', exact: true });
    await expectShown(list);
    expect(await list.locator('li').allInnerTexts()).toEqual(reasons);
    await stage.open(`/dlq/plan?action=delete&group=${groups['large']}`);
    await expectText(page, 'Reasons of the newest and oldest 100 of 121 tasks');
  });

  it('keeps the reason in front of a long command line, and drops the label if all tasks have it', async () => {
    const page = await stage.open('/dlq');
    await expectShown(page.locator('.error-headline', { hasText: `For example: wkhtmltopdf: ${fullDisk}` }));
    await stage.open(`/dlq?queue=invoices&group=${groups['invoices']}`);
    await expectShown(page.locator('.error-cause-headline', { hasText: fullDisk }));
    expect(await page.getByRole('main').innerText()).not.toContain('For example');
  });

  it('is named by the reason of its only task', async () => {
    const page = await stage.open(`/dlq/plan?action=delete&group=${groups['single']}`);
    await expectShown(page.getByText('403 · Sender is blocked', { exact: true }));
    expect(await page.getByRole('main').innerText()).not.toMatch(/For example|Reasons/);
  });
});
