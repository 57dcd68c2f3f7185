// @slow It checks every stop of the keyboard.
import { describe, expect, it } from '@jest/globals';
import { until } from '@spool/test-bed/support/eventually.js';
import { makeDeadThreads, makeHeldOrder, takeOne } from '@spool/test-bed/support/picture.js';
import type { Locator, Page } from 'playwright-core';
import { movePointerAway, paletteField, rowsOf, setUpConsole } from './support/console.js';
import { expectFocus, focusedName, walkTo, zoomed } from './support/focus-checks.js';
import { expectGone, expectRowCount, expectShown, expectText } from './support/page-checks.js';

const stage = setUpConsole();

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });
const heading = (page: Page, name: string) => page.getByRole('heading', { level: 1, name });
const rowOf = (page: Page, id = '') =>
  rowsOf(page, 'Dead tasks').filter({ has: button(page, `Restart ${id}`) });

const use = async (control: Locator, key?: string): Promise<void> => {
  await walkTo(control, key);
  // Unlike a click, a key does not wait for its control. Undo, for one, is disabled until a task has been restarted.
  await expectShown(control.and(control.page().locator(':not([aria-disabled=true])')));
  await control.page().keyboard.press('Enter');
};

const mendThread = async (page: Page, threadId: string): Promise<void> => {
  await use(page.getByRole('link', { name: threadId, exact: true }));
  await expectFocus(heading(page, threadId));
  await expectText(page, '401 Unauthorized');

  await use(page.getByRole('region', { name: 'Hold' }).getByRole('button', { name: 'Edit and restart' }));
  await expectFocus(page.getByRole('textbox', { name: 'Payload' }));
  await page.keyboard.press('ControlOrMeta+a');
  await page.keyboard.type('"right"');
  await use(button(page, 'Restart with this payload'));
  await expectGone(page.getByRole('dialog'));
  await expectFocus(heading(page, threadId));
};

/** Goes down the list and up again, while a selection shows its bar. */
const readTasks = async (page: Page, newestIds: readonly string[]): Promise<void> => {
  await expectRowCount(page, 'Dead tasks', newestIds.length);
  for (const id of newestIds) {
    await page.keyboard.press('j');
    await expectFocus(rowOf(page, id));
  }
  const last = rowOf(page, newestIds.at(-1));
  expect(await focusedName(page)).toMatch(new RegExp(`^${newestIds.at(-1)} .*answered 503`));
  await page.keyboard.press('x');
  await expectShown(button(page, 'Restart selected'));
  expect(await focusedName(page)).toMatch(/^selected, /);

  await page.keyboard.press('Enter');
  const panel = page.getByRole('complementary');
  await expectFocus(panel);
  await walkTo(panel.getByRole('tab', { selected: true }));
  await page.keyboard.press('Escape');
  await expectGone(panel);
  await expectFocus(last);
  await walkTo(button(page, `Restart ${newestIds[17]}`), 'Shift+Tab');
};

describe('an operator with only a keyboard', () => {
  it('leaves the filter with Escape, and goes on to the rows', async () => {
    await makeDeadThreads(stage.client, 'filtered', 2);
    const page = await stage.open('/tasks');
    await expectShown(page.getByRole('textbox', { name: 'Filter tasks' }));
    await page.keyboard.press('/');
    await page.keyboard.type('queue:filtered state:dead');
    await page.keyboard.press('Enter');

    await page.keyboard.press('Escape');

    await expectRowCount(page, 'Tasks', 2);
    await expectFocus(page.locator('search'));
    await expectGone(page.getByRole('listbox', { name: 'Suggestions' }));
    await page.keyboard.press('j');
    await expectFocus(rowsOf(page, 'Tasks').first());
  });

  it.each([100, 400])('mends a thread, restarts an error and undoes that at %i %%', async (percent) => {
    const { client } = stage;
    const [threadId, queue] = [`order-${percent}`, `hooks-${percent}`];
    await makeHeldOrder(client, threadId);
    const newestIds = (await makeDeadThreads(client, queue, 30)).toReversed();
    const page = await stage.load('/threads?queue=emails');
    await page.setViewportSize(zoomed(percent));

    await mendThread(page, threadId);
    expect(await takeOne(client, 'shipping')).toMatchObject({ threadId, payload: 'right' });

    await page.keyboard.type('gd');
    await expectFocus(heading(page, 'Dead tasks'));
    await use(rowsOf(page, 'Errors').filter({ hasText: queue }).getByRole('link').first());
    await expectFocus(heading(page, 'Dead tasks'));
    await readTasks(page, newestIds);

    await page.keyboard.press('Enter');
    await expectFocus(rowOf(page, newestIds[18]));

    await use(button(page, 'Restart all 29…'), 'Shift+Tab');
    await expectFocus(heading(page, 'Restart'));
    await use(button(page, 'Restart 29 tasks'));
    await expectFocus(heading(page, 'Restart of 29 tasks'));
    const undo = page.getByRole('main').getByRole('button', { name: 'Undo', exact: true });
    await use(undo);
    await use(button(page, 'Undo the restart'));
    await expectText(page, 'dead again');
    await expectGone(page.getByRole('dialog'));
    await expectFocus(undo);
    expect((await client.deadTasks.groups({ queue })).items).toMatchObject([{ count: 29 }]);
  });
});

describe('an operator with a mouse', () => {
  it('keeps the scroll position when a restarted row passes the focus on', async () => {
    const newestIds = (await makeDeadThreads(stage.client, 'clicked', 60)).toReversed();
    const page = await stage.open('/dlq?view=tasks&queue=clicked');
    const scrollTop = `document.querySelector('.list-region').scrollTop`;
    await button(page, `Restart ${newestIds[0]}`).click();
    await expectShown(page.locator('tr[data-removed=true]'));
    await page.mouse.wheel(0, 200);
    await until('the scroll', async () => (await page.evaluate(scrollTop)) === 200);

    await movePointerAway(page);

    await expectShown(rowOf(page, newestIds[1]).and(page.locator(':focus:not(:focus-visible)')));
    // The browser may make up for the row that has gone.
    expect(await page.evaluate(scrollTop)).toBeGreaterThan(150);
  });

  it('keeps the place in a list when Escape closes the panel', async () => {
    const newestIds = (await makeDeadThreads(stage.client, 'escaped', 40)).toReversed();
    const page = await stage.open('/dlq?view=tasks&queue=escaped');
    const scrollTop = `document.querySelector('.list-region').scrollTop`;
    await rowOf(page, newestIds[0]).getByText('answered 503').click();
    await expectFocus(page.getByRole('complementary'));
    await page.locator('.list-region').hover();
    await page.mouse.wheel(0, 800);
    await until('the scroll', async () => (await page.evaluate(scrollTop)) === 800);

    await page.keyboard.press('Escape');

    await expectGone(page.getByRole('complementary'));
    expect(await page.evaluate(scrollTop)).toBe(800);
  });

  const pageTop = `document.querySelector('.page').scrollTop`;

  /** Scrolls down the page of a new queue, and clicks on a text there. */
  const readQueue = async (queue: string): Promise<Page> => {
    await makeDeadThreads(stage.client, queue, 1);
    const page = await stage.open(`/queues/${queue}`);
    await page.setViewportSize({ width: 1280, height: 600 });
    const text = page.getByRole('heading', { name: 'The last hour' });
    await text.hover();
    await page.mouse.wheel(0, 200);
    await until('the scroll', async () => (await page.evaluate(pageTop)) === 200);
    await text.dblclick();
    return page;
  };

  /** Changes the document as a refresh does, and outwaits the reaction to it. */
  const refresh = (page: Page) =>
    page.evaluate(`new Promise((resolve) => {
      document.body.appendChild(new Text()).remove();
      setTimeout(resolve, 200);
    })`);

  it.each(['Control+c', 'w'])('keeps the place on a page that refreshes after %s', async (key) => {
    const page = await readQueue(`read-${key.length}`);

    await page.keyboard.press(key);
    await refresh(page);

    expect(await page.evaluate('document.activeElement.id')).toBe('main');
    expect(await page.evaluate(pageTop)).toBeGreaterThan(150);
  });

  it('keeps the place on a page after a look at the shortcuts', async () => {
    const page = await readQueue('helped');
    await page.evaluate(`document.querySelector('h1').focus({ preventScroll: true })`);

    await page.keyboard.press('?');
    await expectShown(page.getByRole('dialog'));
    await page.keyboard.press('Escape');

    await expectShown(heading(page, 'helped').and(page.locator(':focus')));
    await refresh(page);
    expect(await page.evaluate(pageTop)).toBeGreaterThan(150);
  });

  it('returns to the scroll position by the button Back, also after a key', async () => {
    const page = await readQueue('left');
    await page.getByRole('navigation').getByRole('link', { name: 'Workers' }).click();
    await expectShown(heading(page, 'Workers'));
    await page.keyboard.press('w');

    await page.goBack();

    await expectShown(heading(page, 'left').and(page.locator(':focus:not(:focus-visible)')));
    await refresh(page);
    expect(await page.evaluate(pageTop)).toBeGreaterThan(150);
  });

  it('gets no ring on the heading after a shortcut and typing', async () => {
    const page = await readQueue('typed');

    await page.keyboard.press('Control+k');
    await paletteField(page).pressSequentially('Workers');
    await page.keyboard.press('Enter');

    await expectShown(heading(page, 'Workers').and(page.locator(':focus:not(:focus-visible)')));
  });
});
