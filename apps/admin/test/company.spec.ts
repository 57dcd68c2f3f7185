// @nightly It visits every list in two sizes.
import { describe, expect, it } from '@jest/globals';
import {
  accountOf,
  captured,
  capturedErrors,
  companyQueues,
  fillForCompany,
} from '@spool/test-bed/support/company.js';
import { until } from '@spool/test-bed/support/eventually.js';
import { makeDeadTask } from '@spool/test-bed/support/picture.js';
import type { Locator, Page } from 'playwright-core';
import { rowsOf, setUpConsole, unfoldProblems } from './support/console.js';
import { expectGone, expectShown, expectSoundPage, expectText, picturesOf } from './support/page-checks.js';

const { transfers, labels, emails } = companyQueues;
const operationIds: string[] = [];

const stage = setUpConsole(async ({ client }) => {
  await fillForCompany(client);
  for (const queue of [labels, transfers]) {
    const { id } = await client.operations.create({ action: 'prioritize', priority: 5, filter: { queue } });
    operationIds.push(id);
  }
  await until('the rising error', async () =>
    (await client.problems.list()).items.some(({ kind }) => kind === 'rising-error'),
  );
});

/** The windows are high enough for every row. */
const desk = { width: 1440, height: 2400 };
const phone = { width: 390, height: 4800 };

/** The characters of an element that no box hides, with an ellipsis for each part that a name has cut. */
const visibleText = `(element) => {
  let text = '';
  const nodes = document.createTreeWalker(element, NodeFilter.SHOW_TEXT);
  for (let node; (node = nodes.nextNode()); ) {
    const parent = node.parentElement;
    if (!parent.checkVisibility() || parent.closest('.screen-reader-only')) continue;
    if (parent.closest('.name-cut')) {
      text += '…';
      continue;
    }
    let edge = innerWidth;
    for (let box = parent; box !== null; box = box.parentElement) {
      const { overflowX, textOverflow } = getComputedStyle(box);
      if (overflowX === 'visible' || box.clientWidth === 0) continue;
      const hasEllipsis = textOverflow === 'ellipsis' && box.scrollWidth > box.clientWidth;
      edge = Math.min(edge, box.getBoundingClientRect().right - (hasEllipsis ? 12 : 0));
    }
    for (let index = 0; index < node.length; index += 1) {
      const character = new Range();
      character.setStart(node, index);
      character.setEnd(node, index + 1);
      if (character.getBoundingClientRect().right <= edge + 1) text += node.data[index];
    }
  }
  return text;
}`;

const textsOf = (page: Page, selector: string): Promise<string[]> =>
  page.evaluate(`[...document.querySelectorAll(${JSON.stringify(selector)})].map(${visibleText})`);

/** The names of each column, whole and as they are shown. Of a cell with many names, only the first is in sight. */
const namesByColumn = `(() => {
  const lists = [...document.querySelectorAll('table, .health-summary')];
  const names = [...document.querySelectorAll('.name')].filter(
    (name) => name.checkVisibility() && !name.matches('.name-comma ~ *, .name-comma ~ * *'),
  );
  const columnOf = (name) => lists.indexOf(name.closest('table, .health-summary')) + ' ' + name.closest('td')?.cellIndex;
  return Object.values(Object.groupBy(names, columnOf)).map((column) =>
    column.map((name) => ({ whole: name.textContent, shown: (${visibleText})(name) })),
  );
})()`;

const showAt = async (page: Page, size: typeof desk): Promise<void> => {
  await page.setViewportSize(size);
  await expectShown(page.locator('.name').filter({ visible: true }).first());
  await expectGone(page.locator('.mantine-Skeleton-root, [aria-busy="true"]').first());
  await page.evaluate('document.fonts.ready');
  // The rows follow the window in one frame, and their names are cut in the next ones.
  for (let frame = 0; frame < 4; frame += 1) await page.evaluate('new Promise(requestAnimationFrame)');
};

describe('names that differ do not read the same, and show an ellipsis where they are cut', () => {
  it.each<[string, () => string]>([
    ['the overview', () => '/'],
    ['the queues', () => '/queues'],
    ['the keys of a queue', () => `/queues/${emails}`],
    ['the limit keys', () => '/limit-keys'],
    ['the tasks', () => '/tasks?q=state:ready'],
    ['the tasks with errors', () => '/tasks'],
    ['the tasks beside a panel', () => '/tasks?q=state:running&open=1'],
    ['the threads', () => '/threads?show=all'],
    ['the held threads', () => '/threads?show=held'],
    ['the largest threads', () => '/threads?sort=size'],
    ['the tasks of a thread', () => `/threads/line?threadId=${accountOf(1)}&tab=tasks`],
    ['the schedules', () => '/schedules'],
    ['the workers', () => '/workers'],
    ['the errors', () => '/dlq'],
    ['the dead tasks', () => '/dlq?view=tasks'],
    ['the dead tasks beside a panel', () => '/dlq?view=tasks&open=1'],
    ['the preview of a restart', () => '/dlq/plan?action=restart'],
    ['the operations', () => '/operations'],
    ['an operation', () => `/operations/${operationIds[1]}`],
    ['the audit log', () => '/audit'],
  ])('in %s', async (_, pathOf) => {
    const page = await stage.open(pathOf());
    for (const size of [desk, phone]) {
      // A phone shows no queue of an operation.
      if (size === phone && pathOf() === '/operations') continue;
      await showAt(page, size);
      const columns = await page.evaluate<{ whole: string; shown: string }[][]>(namesByColumn);
      const faults = columns.flatMap((names) =>
        names.filter(
          ({ whole, shown }) =>
            (shown !== whole && !shown.includes('…')) ||
            names.some((other) => other.whole !== whole && other.shown === shown),
        ),
      );
      expect({ size, faults }).toEqual({ size, faults: [] });
    }
  });
});

describe('a window that is too narrow for all columns', () => {
  it.each(['/queues', '/operations', '/dlq'])('keeps room for the names of queues in %s', async (path) => {
    const page = await stage.open(path);
    for (const width of [960, 1093]) {
      await showAt(page, { ...desk, width });
      const header = await page.getByRole('columnheader', { name: /^Queues?$/ }).boundingBox();
      expect(header?.width).toBeGreaterThanOrEqual(120);
    }
  });
});

describe('a page without barriers in light and in dark, on a desk and on a phone', () => {
  it.each([
    ['/queues', 'keys paused'],
    [`/queues/${transfers}`, 'An error is rising'],
    ['/tasks?q=state:backoff', 'Quota of 600'],
    ['/threads?show=held', 'Bad Gateway'],
    ['/limit-keys', 'Its mail server is down'],
    ['/workers', 'Running'],
    ['/dlq', 'Bad Gateway'],
  ])('%s', async (path, text) => {
    await expectSoundPage(await stage.open(path), text);
  });
});

const transferRow = (page: Page, number: number): Locator =>
  rowsOf(page, 'Dead tasks').filter({ hasText: accountOf(number) });

describe('the list of dead tasks', () => {
  it('says whose task died, at which step and why, on a desk and on a phone', async () => {
    const page = await stage.load('/dlq?view=tasks');
    await expectSoundPage(page, 'Clearing is closed', picturesOf('dead-tasks'));

    for (const size of [desk, phone]) {
      await showAt(page, size);
      const row = (await textsOf(page, '.table-row')).find((text) => text.includes(accountOf(4)));
      for (const part of [
        'SepaCreditTransferReturned',
        '503 · Clearing is closed for maintenance',
        'transfers',
      ])
        expect(row).toContain(part);
    }
    expect(await transferRow(page, 4).ariaSnapshot()).toContain('Holds thread, 1 waiting.');
  });

  it('shows the reason of nearly every captured error', async () => {
    const page = await stage.open('/dlq?view=tasks');
    await showAt(page, desk);
    const rows = await textsOf(page, '.table-row');

    const unexplained = capturedErrors.filter(
      ({ reason }, number) => !rows.find((text) => text.includes(`-${1_040 + number}`))?.includes(reason),
    );

    expect(unexplained.length).toBeLessThanOrEqual(capturedErrors.length / 10);
  });

  it('gives the periods one button on a phone', async () => {
    const page = await stage.open('/dlq?view=tasks');
    await page.setViewportSize(phone);
    await expectGone(page.getByRole('button', { name: 'Last hour' }));

    await page.getByRole('button', { name: 'Choose a period' }).click();
    await page.getByRole('button', { name: 'Last hour' }).click();

    await page.waitForURL(/from=/);
  });
});

describe('a cut name', () => {
  it('is whole for a screen reader, in a copy and in a confirmation', async () => {
    const page = await stage.open('/dlq?view=tasks');
    await showAt(page, desk);
    await page.context().grantPermissions(['clipboard-read']);
    const row = transferRow(page, 0);
    await expectShown(row.getByRole('link', { name: transfers, exact: true }).locator('.name-cut').first());
    const type = row.locator('.name', { hasText: 'SepaCreditTransferRequested' });
    const { x, y, height } = await type.boundingBox();

    await page.mouse.move(x + 30, y + height / 2);
    await page.mouse.down();
    await page.mouse.move(x + 120, y + height / 2);
    await page.mouse.up();
    await page.keyboard.press('ControlOrMeta+c');

    const whole = 'com.acme.payments.clearing.events.SepaCreditTransferRequested';
    expect(await page.evaluate('navigator.clipboard.readText()')).toBe(whole);
    await row.getByRole('button', { name: /^Drop/ }).click();
    await expectShown(page.getByRole('dialog').locator('.name, .untrusted').first());
    expect(await textsOf(page, '[role=dialog] h2')).toEqual([expect.stringContaining(whole)]);
    expect(await page.getByRole('dialog').locator('.name-cut').count()).toBe(0);
  });
});

describe('a long type', () => {
  const type = 'com.acme.payments.clearing.events.SepaCreditTransferRequested';

  it('keeps its step in every list', async () => {
    for (const path of ['/dlq?view=tasks', '/tasks?q=state:dead', '/threads?show=all']) {
      const page = await stage.open(path);
      await showAt(page, desk);
      const texts = await textsOf(page, '.name, .strip-front .chip-name');
      expect({ path, texts }).toEqual({
        path,
        texts: expect.arrayContaining([expect.stringMatching(/^….*Sepa.*Requested$/)]),
      });
    }
  });

  it("has one line in a task's heading on a phone, and is whole on the page", async () => {
    const page = await stage.open(`/tasks/${capturedErrors.length + 1}`);
    await showAt(page, phone);

    const [first, second] = await textsOf(page, 'h1 > *');

    expect(first).toMatch(/^….*SepaCreditTransferRequested$/);
    expect(second).toContain(accountOf(0));
    expect((await page.locator('h1').boundingBox()).height).toBeLessThan(50);
    expect(await textsOf(page, '.facts dd')).toContain(type);
  });
});

describe('a problem about an error', () => {
  it('is a row with the headline, and unfolds its whole message', async () => {
    const page = await stage.open('/');
    await unfoldProblems(page, transfers.replaceAll('.', String.raw`\.`));
    const row = page.locator('.problem').filter({ hasText: 'An error is rising' });
    await expectShown(row.getByText('503 · Clearing is closed for maintenance', { exact: true }));
    expect(await row.getByRole('link').allInnerTexts()).toEqual(['Open dead tasks']);
    expect(await row.innerText()).not.toContain('org.springframework');

    await row.getByRole('button', { name: /^Message/ }).click();

    await expectShown(row.getByText(/is rising in .*: 6 tasks died of it in the last 2 hours/));
  });
});

describe('a list that gets more rows', () => {
  it('moves no column for a longer name', async () => {
    const queue = 'staging.us-east-2.shipping-service.labels';
    const error = captured('axios-503');
    await makeDeadTask(stage.client, queue, { payload: 1, threadId: 'short', type: 'print' }, error);
    const page = await stage.open(`/dlq?view=tasks&queue=${queue}`);
    await expectText(page, 'short');
    const edges = () =>
      page
        .getByRole('columnheader')
        .evaluateAll((cells) => cells.map((cell) => cell.getBoundingClientRect().left));
    const before = await edges();

    await makeDeadTask(
      stage.client,
      queue,
      { payload: 1, threadId: 'long-'.repeat(30), type: 'print' },
      error,
    );
    await page.getByRole('button', { name: '1 new' }).click();

    await expectShown(page.getByRole('link', { name: /^long-long/ }));
    expect(await edges()).toEqual(before);
  });

  it('keeps its shape with strange messages', async () => {
    const queue = 'staging.us-east-2.shipping-service.returns';
    const messages = [
      '',
      '{"message": "cut off',
      '<html><title><b>',
      '<img src=x onerror=alert(1)>',
      'x'.repeat(8_000),
    ];
    for (const message of messages)
      await makeDeadTask(stage.client, queue, { payload: 1 }, { type: 'Odd', message });

    for (const path of [`/dlq?view=tasks&queue=${queue}`, `/dlq?queue=${queue}`]) {
      const page = await stage.open(path);
      await expectSoundPage(page, 'xxxx');
      expect(await page.locator('main img').count()).toBe(0);
    }
  });
});
