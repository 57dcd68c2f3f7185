// @nightly It follows long paths in a browser.
import { readFile } from 'node:fs/promises';
import { describe, expect, it } from '@jest/globals';
import type { Page } from 'playwright-core';
import { makeDeadBatch, makeDeadTask } from '@spool/test-bed/support/picture.js';
import { setUpConsole } from './support/console.js';
import { expectShown } from './support/page-checks.js';

let ids: string[];

const stage = setUpConsole(async ({ client }) => {
  ids = await makeDeadBatch(client, 'webhooks', 3);
  await client.queues.put('mail', {});
  await makeDeadTask(client, 'mail', { payload: 'Grüße', threadId: '=1+1' }, { message: 'Refused' });
});

const download = async (page: Page, menu: string, format: RegExp) => {
  await page.getByRole('button', { name: menu, exact: true }).click();
  const [file] = await Promise.all([
    page.waitForEvent('download'),
    page.getByRole('button', { name: format }).click(),
  ]);
  return { name: file.suggestedFilename(), url: file.url(), text: await readFile(await file.path(), 'utf8') };
};

describe('the export of dead tasks', () => {
  it('downloads the tasks of the filter straight from the service', async () => {
    const { name, url, text } = await download(await stage.open('/dlq?queue=mail'), 'Export', /^CSV/);
    expect(name).toBe('dead-tasks-mail.csv');
    expect(url).toContain('/v1/dead-tasks/export?');
    expect(text.trimEnd().split('\r\n')).toEqual([
      expect.stringMatching(/^\ufeff"id",/),
      expect.stringMatching(/"'=1\+1".*Grüße/),
    ]);
  });

  it('downloads only the selected tasks', async () => {
    const page = await stage.open('/dlq?queue=webhooks&view=tasks');
    await page.getByRole('checkbox', { name: `Select ${ids[1]}`, exact: true }).check();
    const { text } = await download(page, 'Export selected', /^JSON Lines/);
    expect(JSON.parse(text)).toMatchObject({ id: ids[1], payload: { number: 1 }, history: [{ attempt: 1 }] });
  });

  it('says so when no task matches, instead of saving an empty file', async () => {
    const page = await stage.open('/dlq?queue=mail&type=unknown');
    await page.getByRole('button', { name: 'Export', exact: true }).click();
    await page.getByRole('button', { name: /^CSV/ }).click();
    await expectShown(page.getByText('No dead task matches the filter.'));
  });
});
