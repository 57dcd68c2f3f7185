import { describe, expect, it } from '@jest/globals';
import type { Locator, Page } from 'playwright-core';
import { enqueue, makeDeadTask, takeOne } from '@spool/test-bed/support/picture.js';
import { paletteField, setUpConsole, toast } from './support/console.js';
import { expectShown } from './support/page-checks.js';

const stage = setUpConsole();

const markup = '<img src="/x" onerror="window.ran=1"><script>window.ran=1</script>';

/** Puts markup and script addresses into every text of a queue; returns a dead and a running task. */
const fillWithMarkup = async () => {
  const { client } = stage;
  await client.queues.put('strange', { description: markup });
  const payload = { [markup]: markup, link: 'javascript:window.ran=1' };
  const item = { payload, threadId: markup, type: markup, limitKey: markup };
  const error = { type: markup, message: markup, stack: markup };
  const deadId = await makeDeadTask(client, 'strange', item, error);
  const runningId = await enqueue(client, 'strange', { ...item, threadId: `${markup}2` });
  await takeOne(client, 'strange', markup);
  await client.queues.pause('strange', { reason: markup });
  return { deadId, runningId };
};

/** Expects that the text is shown as text: no script ran, no image was loaded, and no link leaves the console. */
const expectOnlyText = async (page: Page): Promise<void> => {
  // A cut name has the text in a part without a size.
  const texts = page.getByText('script>').or(page.locator('.name', { hasText: 'script>' }));
  await expectShown(texts.filter({ visible: true }).first());
  expect(await page.evaluate('window.ran')).toBeUndefined();
  expect(await page.locator('img[src="/x"]').count()).toBe(0);
  const links = await page
    .locator('a[href]')
    .evaluateAll((all) => all.map((link) => link.getAttribute('href') ?? ''));
  expect(links.filter((href) => !/^[/#]/.test(href))).toEqual([]);
};

describe('untrusted text', () => {
  it('is shown as text in lists, details, panels and the palette', async () => {
    const { deadId, runningId } = await fillWithMarkup();
    const page = await stage.open(`/dlq?view=tasks&queue=strange&open=${deadId}`);
    await expectShown(page.getByRole('complementary').getByText(markup).first());
    await expectOnlyText(page);
    const paths = [
      `/tasks/${deadId}`,
      `/tasks/${deadId}?tab=payload`,
      `/tasks?q=queue:strange&open=${runningId}`,
      '/threads?queue=strange',
      `/threads/line?threadId=${encodeURIComponent(markup)}2`,
      '/queues',
      '/queues/strange',
      '/limit-keys',
      '/dlq',
      '/workers',
      '/',
    ];
    for (const path of paths) {
      await stage.open(path);
      await expectOnlyText(page);
    }

    await page.keyboard.press('ControlOrMeta+k');
    await paletteField(page).fill(markup);
    await expectShown(page.getByText(`Thread ${markup}`, { exact: true }));
    await expectOnlyText(page);
  });

  it('shows the marks that turn its direction', async () => {
    await stage.client.queues.put('turned', {});
    const task = { payload: 1, type: 'invoice\u202Efdp.exe' };
    const id = await makeDeadTask(stage.client, 'turned', task, { message: 'No \u202Eelif' });
    const page = await stage.open(`/tasks/${id}?tab=attempts`);

    await expectShown(page.getByRole('region', { name: 'Root cause' }).getByText('U+202E'));

    expect(await page.getByRole('definition').getByText('invoice').innerText()).toBe('invoiceU+202Efdp.exe');
    expect(await page.getByRole('main').innerText()).not.toContain('\u202E');
  });

  it('shows those marks in the palette, the title of the window, tooltips, dialogs and toasts', async () => {
    const name = 'turn\u202Eed\u2067';
    // The name of a key may have only the weaker marks.
    const keyName = 'turn\u200Fed';
    await stage.client.queues.put('marked', {});
    await enqueue(stage.client, 'marked', { payload: 1, threadId: name });
    await stage.client.apiKeys.create({ name: keyName, scopes: ['read'] });
    const page = await stage.open('/settings?part=keys');
    const expectMarks = async (place: Locator) => {
      await expectShown(place.locator('.direction-mark').first());
      const titles = await page
        .locator('[title]')
        .evaluateAll((all) => all.map((one) => one.getAttribute('title')));
      const texts = [await page.locator('body').innerText(), await page.title(), ...titles];
      expect(texts.filter((text) => /[\u200F\u202E\u2067]/.test(text ?? ''))).toEqual([]);
    };
    await page.getByRole('button', { name: `Revoke ${keyName}` }).click();
    await expectMarks(page.getByRole('dialog'));
    await page.getByRole('dialog').getByRole('button', { name: 'Revoke key' }).click();
    await expectMarks(toast(page, 'Revoked the key'));

    await page.keyboard.press('ControlOrMeta+k');
    await paletteField(page).fill('turn\u202E');
    await expectShown(page.getByText('Thread turnU+202EedU+2067'));
    await expectMarks(page.getByRole('dialog'));
    await page.keyboard.press('Enter');

    await expectMarks(page.getByRole('heading', { level: 1 }));
    expect(await page.title()).toBe('Thread turn[U+202E]ed[U+2067] · Spool');
  });

  it('is shown as text in dialogs and in toasts', async () => {
    const page = await stage.open('/settings?part=keys&create=yes');
    const form = page.getByRole('complementary', { name: 'Create an API key' });
    await form.getByLabel('Name').fill(markup);
    await form.getByLabel('read: read everything').check();
    await form.getByRole('button', { name: 'Create key' }).click();
    const dialog = page.getByRole('dialog', { name: `The key of ${markup}` });
    await dialog.getByRole('button', { name: 'Done' }).click();
    await page.getByRole('button', { name: `Revoke ${markup}` }).click();
    await page.getByRole('dialog').getByRole('button', { name: 'Revoke key' }).click();

    await expectShown(toast(page, `Revoked the key of ${markup}`));
    await expectOnlyText(page);
  });
});
