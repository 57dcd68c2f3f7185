// @nightly It follows long paths in a browser.
import { readFile } from 'node:fs/promises';
import { describe, expect, it } from '@jest/globals';
import type { Page } from 'playwright-core';
import { makeDeadBatch, makeDeadTask, wrappedError } from '@spool/test-bed/support/picture.js';
import { holdRequests, setUpConsole } from './support/console.js';
import { expectGone, expectShown } from './support/page-checks.js';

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

describe('the short export of dead tasks', () => {
  const list = /\/v1\/dead-tasks\?.*limit=200/;

  const start = async (page: Page) => {
    await page.getByRole('button', { name: 'Export', exact: true }).click();
    await page.getByRole('button', { name: /^Short CSV/ }).click();
  };

  it('has the headline and the root cause, and no payload, trace or formula', async () => {
    await stage.client.queues.put('bank', {});
    const threads = ['000123', '1e5', '=cmd', '+4915112345678', '1234567890123456789', 'a "b", 東京'];
    for (const threadId of threads)
      await makeDeadTask(stage.client, 'bank', { payload: 'secret', threadId }, wrappedError);
    const { name, text } = await download(await stage.open('/dlq?queue=bank'), 'Export', /^Short CSV/);
    expect(name).toBe('dead-tasks-bank-short.csv');
    const [head, ...lines] = text.trimEnd().split('\r\n');
    expect(head).toBe(
      '\ufeff"Task","Thread","Queue","Type","Died at","Attempts","Error","Root cause","Error group"',
    );
    expect(lines.map((line) => line.split('","')[1]).toReversed()).toEqual([
      ...threads.slice(0, -1).map((thread) => `'${thread}`),
      'a ""b"", 東京',
    ]);
    const [{ rootCause }] = (await stage.client.deadTasks.list({ queue: 'bank' })).items;
    expect(lines[0]).toContain(`"${rootCause.type.split('.').at(-1)}"`);
    expect(text).not.toMatch(/secret|Caused by/);
  });

  it('has only the selected tasks', async () => {
    const page = await stage.open('/dlq?queue=webhooks&view=tasks');
    await page.getByRole('checkbox', { name: `Select ${ids[1]}`, exact: true }).check();
    const { text } = await download(page, 'Export selected', /^Short CSV/);
    expect(text.trimEnd().split('\r\n').slice(1)).toEqual([expect.stringMatching(`^"${ids[1]}",`)]);
  });

  it('goes on after an empty page, a 429 and a 503', async () => {
    const page = await stage.open('/dlq?queue=webhooks');
    const responses = [{ json: { items: [], nextCursor: 'more' } }, { status: 429 }, { status: 503 }];
    await page.route(list, (route) => {
      const response = responses.shift();
      if (response !== undefined) return route.fulfill(response);
      return route.continue({ url: route.request().url().replace('&cursor=more', '') });
    });
    const { text } = await download(page, 'Export', /^Short CSV/);
    expect(text.trimEnd().split('\r\n')).toHaveLength(1 + ids.length);
  });

  it('saves nothing if it is cancelled, or if a later page fails', async () => {
    const page = await stage.open('/dlq?queue=webhooks');
    const saved = [];
    const note = (file) => saved.push(file);
    page.on('download', note);
    const release = await holdRequests(page, list);
    await start(page);
    await expectShown(page.getByText('Exporting: 0 tasks'));
    await page.getByRole('button', { name: 'Cancel the export' }).click();
    await expectShown(page.getByText('The export was cancelled'));
    release();

    const { items } = await stage.client.deadTasks.list({ queue: 'webhooks' });
    const responses = [{ json: { items, nextCursor: 'more' } }, { status: 403 }];
    await page.route(list, (route) => route.fulfill(responses.shift()));
    await start(page);
    await expectShown(page.getByText('Nothing was exported'));
    await expectGone(page.getByText('Exporting:'));
    page.off('download', note);
    expect(saved).toEqual([]);
  });
});
