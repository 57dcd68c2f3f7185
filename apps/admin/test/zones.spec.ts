// @nightly It follows long paths in a browser.
import { describe, expect, it } from '@jest/globals';
import type { Page } from 'playwright-core';
import { enqueue } from '@spool/test-bed/support/picture.js';
import { paletteField, setUpConsole, toast } from './support/console.js';
import { expectGone, expectShown, expectText, expectValue } from './support/page-checks.js';

const stage = setUpConsole(async ({ client }) => {
  await client.queues.put('zoned', {});
});

const typed = '2099-01-02T03:04';

describe.each([
  { zone: 'UTC', at: '2099-01-02T03:04:00.000Z' },
  { zone: 'America/New_York', at: '2099-01-02T08:04:00.000Z' },
])('while the console shows times in $zone', ({ zone, at }) => {
  const open = async (path: string): Promise<Page> => {
    const page = await stage.open(path);
    await expectShown(page.getByRole('heading', { level: 1 }));
    if (zone === 'UTC') return page;
    await page.keyboard.press('ControlOrMeta+k');
    await paletteField(page).fill('Show times in');
    await page.getByRole('button', { name: `Show times in ${zone}` }).click();
    return page;
  };

  it('a new task, a new time and a hold take that zone', async () => {
    const threadId = `zoned-${zone}`;
    const later = await enqueue(stage.client, 'zoned', { payload: 1, threadId, scheduledAt: at });
    const page = await open('/queues/zoned?enqueue=yes');
    const dialog = page.getByRole('dialog');
    await page.getByLabel('Run at').fill(typed);
    await page.getByRole('complementary').getByRole('button', { name: 'Enqueue' }).click();
    const created = await toast(page, 'Enqueued').getByRole('link').innerText();
    expect(await stage.client.tasks.get(created)).toMatchObject({ scheduledAt: at });

    await toast(page, 'Enqueued').getByRole('link').click();
    await page.getByRole('button', { name: 'Reschedule' }).click();
    await expectValue(page.getByLabel('Run at'), typed);
    await page.getByLabel('Run at').fill(typed.replace('2099', '2098'));
    await dialog.getByRole('button', { name: 'Reschedule' }).click();
    await expectGone(dialog);
    expect(await stage.client.tasks.get(created)).toMatchObject({ scheduledAt: at.replace('2099', '2098') });

    await page.evaluate(`__TSR_ROUTER__.history.push('/tasks/${later}')`);
    await page.getByRole('link', { name: threadId }).click();
    await page.getByRole('button', { name: 'Hold', exact: true }).click();
    await dialog.getByLabel('Reason').fill('audit');
    await dialog.getByLabel('Until').fill(typed);
    await dialog.getByRole('button', { name: 'Hold thread' }).click();
    await expectGone(dialog);
    expect((await stage.client.threads.get(threadId)).hold).toMatchObject({ until: at });
  });

  it('the expiry of a key takes that zone, and a key for some queues gets a warning', async () => {
    const name = `key-${zone.length}`;
    const page = await open('/settings?part=keys&create=yes');
    await page.getByLabel('Name').fill(name);
    await page.getByLabel('Expires').fill(typed);
    expect(await page.getByRole('note').count()).toBe(0);
    await page.getByLabel('Queues', { exact: true }).fill('zoned');
    await expectText(page, 'A key for some queues can still block other queues.');
    await page.getByRole('button', { name: 'Create key' }).click();

    await expectShown(page.getByRole('dialog', { name: `The key of ${name}` }));
    const { items } = await stage.client.apiKeys.list();
    expect(items.find((key) => key.name === name)).toMatchObject({ expiresAt: at });
  });
});
