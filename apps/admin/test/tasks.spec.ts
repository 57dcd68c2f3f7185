// @nightly It follows long paths in a browser.
import { describe, expect, it } from '@jest/globals';
import { JsonText } from '@spool/client';
import type { Locator, Page } from 'playwright-core';
import { signInNew } from '@spool/test-bed/support/callers.js';
import { enqueue, makeDeadTask, takeOne } from '@spool/test-bed/support/picture.js';
import { chooseAction, paletteField, rowsOf, rowWith, setUpConsole, toast } from './support/console.js';
import {
  expectCount,
  expectGone,
  expectNoBarrier,
  expectParameter,
  expectRowCount,
  expectShown,
} from './support/page-checks.js';

const stage = setUpConsole();

const panel = (page: Page, id: string) =>
  page.getByRole('complementary', { name: `Task ${id}`, exact: true });
const filterField = (page: Page) => page.getByRole('textbox', { name: 'Filter tasks' });
const numbers = '"id":1541815603606036481,"price":19.90';
const readAsText = (id: string) => stage.client.child({ json: 'text' }).tasks.get(id);
const failure = {
  type: 'TimeoutError',
  message: 'No answer within 10 s',
  stack: 'at deliver (webhook.ts:41:11)',
};

describe('the filter of tasks', () => {
  it('is typed into one bar, is in the address, and is removed by Back', async () => {
    await stage.client.queues.put('filtered', {});
    const dead = await makeDeadTask(stage.client, 'filtered', { payload: 1, threadId: 'order-7' }, failure);
    const alive = await enqueue(stage.client, 'filtered', { payload: 2, threadId: 'order-8' });
    const page = await stage.open('/tasks?q=queue:filtered');
    await expectShown(rowWith(page, 'Tasks', alive));

    await filterField(page).fill('state:dead');
    await filterField(page).press('Enter');
    await expectGone(rowWith(page, 'Tasks', alive));
    await expectShown(rowWith(page, 'Tasks', dead));
    await expectParameter(page, 'q', 'queue:filtered state:dead');
    await page.goBack();
    await expectShown(rowWith(page, 'Tasks', alive));
    await page.getByRole('button', { name: 'Remove queue:filtered' }).click();

    await expectParameter(page, 'q', null);
  });

  it('suggests the next words, and reports an unknown value', async () => {
    const page = await stage.open('/tasks');
    await filterField(page).fill('sta');
    await page.getByRole('option', { name: 'state:' }).click();
    await page.getByRole('option', { name: 'state:running' }).click();
    await expectParameter(page, 'q', 'state:running');

    await filterField(page).fill('state:unknown');
    await filterField(page).press('Enter');

    await expectShown(toast(page, 'state:unknown is not valid. A state is one of'));
    expect(await rowsOf(page, 'Tasks').count()).toBe(0);
  });

  it('opens a task by its id, corrects a thread, and is the search of the palette', async () => {
    await stage.client.queues.put('searched', {});
    const error = { ...failure, message: 'No postalCode' };
    const id = await makeDeadTask(stage.client, 'searched', { payload: 1 }, error);
    const member = await enqueue(stage.client, 'searched', { payload: 2, threadId: 'parcel-nine' });
    const page = await stage.open(`/tasks?q=${id}`);
    await expectShown(panel(page, id));

    await stage.open('/tasks?q=thread:pacrel-nine');
    await page.getByRole('link', { name: 'parcel-nine' }).click();
    await expectShown(rowWith(page, 'Tasks', member));

    await page.keyboard.press('ControlOrMeta+k');
    await paletteField(page).fill('postalcode');
    await expectShown(page.getByText('dead in searched'));
    await page.getByText('Search tasks for postalcode').click();

    await expectShown(rowWith(page, 'Tasks', id));
  });

  it.each(['/tasks?q=invoice-77', '/tasks?q=tag:invoice-77', '/dlq?tag=invoice-77'])(
    'offers to search payloads when nothing matches %s',
    async (address) => {
      await stage.client.queues.put('invoices', {});
      const id = await makeDeadTask(stage.client, 'invoices', { payload: { for: 'invoice-77' } }, failure);
      const page = await stage.open(address);

      await page.getByRole('link', { name: 'Search payloads for invoice-77' }).click();

      await expectShown(rowWith(page, 'Tasks', id));
    },
  );

  it('finds an order whose number is also the id of a task, a part of a thread and in a payload', async () => {
    const { client } = stage;
    await client.queues.put('ordered', {});
    const { tasks } = await client.tasks.enqueueBatch(
      'ordered',
      Array.from({ length: 100 }, () => ({ payload: 0 })),
    );
    const number = tasks.at(-1)?.id ?? '';
    await client.queues.put('shipped', {});
    await makeDeadTask(client, 'shipped', { payload: 0, threadId: `order-${number}` }, failure);
    const paid = await enqueue(client, 'shipped', { payload: { order: number, note: '<b>paid</b>' } });
    const excerpt = `{"order":"${number}","note":"<b>paid</b>"}`;
    const page = await stage.open('/queues');
    await expectShown(page.getByRole('heading', { name: 'Queues' }));

    await page.keyboard.press('ControlOrMeta+k');
    await paletteField(page).fill(number);
    await expectShown(page.getByRole('button', { name: `ordered Task ${number} · ready in ordered` }));
    await expectShown(page.getByRole('button', { name: `Thread order-${number}` }));
    await expectShown(
      page.getByRole('button', { name: `shipped (task ${paid}), ready in shipped ${excerpt}` }),
    );
    await page.getByRole('button', { name: `Search tasks for ${number}` }).click();
    await expectShown(panel(page, number));
    await page.getByRole('link', { name: `Search payloads for ${number}` }).click();

    await expectShown(rowWith(page, 'Tasks', paid).getByTitle(excerpt).locator('mark', { hasText: number }));
  });

  it('shows a task and a stuck thread with the same number, and lets the operator choose', async () => {
    const { client } = stage;
    await client.queues.put('charged', { onDeath: 'hold' });
    await client.queues.put('unrelated', {});
    const number = await enqueue(client, 'unrelated', { payload: 0, type: 'send-mail' });
    const threadId = `customer-${number}`;
    await makeDeadTask(client, 'charged', { payload: 0, type: 'charge-card', threadId }, failure);
    const page = await stage.open('/queues');
    await expectShown(page.getByRole('heading', { name: 'Queues' }));

    await page.keyboard.press('ControlOrMeta+k');
    await paletteField(page).fill(number);
    await page.keyboard.press('Enter');
    await expectShown(
      page.getByRole('button', {
        name: `Thread ${threadId} held · charge-card · No answer within 10 s · TimeoutError`,
      }),
    );
    await expectShown(page.getByRole('button', { name: `send-mail Task ${number} · ready in unrelated` }));
    await page.keyboard.press('Enter');
    // The label of a group is drawn by CSS.
    expect(await page.getByRole('dialog').ariaSnapshot()).toContain('A task and a thread match.');
    await page.keyboard.press('ArrowDown');
    await page.keyboard.press('Enter');

    await expectShown(page.getByRole('heading', { name: `Thread ${threadId}` }));
  });

  it('selects tasks by when they ended, and offers no bulk change of more than those', async () => {
    await stage.client.queues.put('ended', {});
    const id = await makeDeadTask(stage.client, 'ended', { payload: 1 }, failure);
    await enqueue(stage.client, 'ended', { payload: 2 });
    const page = await stage.open('/tasks?q=queue:ended');
    await expectCount(rowsOf(page, 'Tasks'), 2);

    await page.getByLabel('Ended', { exact: true }).selectOption('In the last hour');

    await expectParameter(page, 'q', 'queue:ended ended:<1h');
    await expectCount(rowsOf(page, 'Tasks'), 1);
    await expectShown(rowWith(page, 'Tasks', id));
    await expectShown(page.getByRole('button', { name: 'Change all', disabled: true }));
  });

  it('is saved under a name, and is there for another operator', async () => {
    const page = await stage.open('/tasks?q=state:backoff');
    await page.getByRole('button', { name: 'Views' }).click();
    await expectShown(page.getByLabel('Name of the view'));
    await expectGone(page.getByLabel('Saved views: loading'));
    await page.getByLabel('Name of the view').fill('My retries');
    await page.getByLabel('Share with others').check();
    await page.getByRole('button', { name: 'Save' }).click();
    await expectShown(page.getByText('shared', { exact: true }));
    await stage.open('/tasks', await signInNew(stage.spool));
    await page.getByRole('button', { name: 'Views' }).click();

    await page.getByRole('button', { name: 'My retries', exact: true }).click();

    await expectShown(page.getByRole('button', { name: 'Remove state:backoff' }));
  });
});

describe('the list of tasks', () => {
  it('is used by the keyboard alone', async () => {
    await stage.client.queues.put('keyed', {});
    const first = await enqueue(stage.client, 'keyed', { payload: 1 });
    const second = await enqueue(stage.client, 'keyed', { payload: 2 });
    const page = await stage.open('/tasks?q=queue:keyed');
    await expectShown(rowWith(page, 'Tasks', second));

    await page.keyboard.press('j');
    await page.keyboard.press('Enter');
    await expectShown(panel(page, second));
    await page.keyboard.press('j');
    await expectShown(panel(page, first));
    await page.keyboard.press('Escape');
    await expectGone(panel(page, first));
    await page.keyboard.press('?');
    await expectShown(page.getByRole('dialog', { name: 'Keyboard shortcuts' }).getByText('Next row'));
    await page.keyboard.press('Escape');
    await expectGone(page.getByRole('dialog', { name: 'Keyboard shortcuts' }));
    await page.keyboard.press('/');
    await expectShown(page.locator('[data-filter-bar]:focus'));
    await page.keyboard.press('Escape');
    await page.keyboard.press('g');
    await page.keyboard.press('w');

    await expectShown(page.getByRole('heading', { name: 'Workers' }));
  });

  it('moves no row by itself: new rows are behind a pill', async () => {
    await stage.client.queues.put('calm', {});
    const shown = await enqueue(stage.client, 'calm', { payload: 1 });
    const page = await stage.open('/tasks?q=queue:calm');
    await expectShown(rowWith(page, 'Tasks', shown));
    await stage.client.tasks.enqueueBatch('calm', [{ payload: 2 }, { payload: 3 }]);

    await expectShown(page.getByRole('button', { name: '2 new' }));
    expect(await rowsOf(page, 'Tasks').count()).toBe(1);
    await takeOne(stage.client, 'calm');
    await expectShown(rowWith(page, 'Tasks', shown).getByText('running'));
    await page.getByRole('button', { name: '2 new' }).click();

    await expectRowCount(page, 'Tasks', 3);
  });

  it('loads pages as it is scrolled, and keeps only the rows on the screen in the document', async () => {
    await stage.client.queues.put('long', {});
    const tasks = Array.from({ length: 450 }, (_, number) => ({ payload: number }));
    await stage.client.tasks.enqueueBatch('long', tasks);
    const page = await stage.open('/tasks?q=queue:long');
    await rowsOf(page, 'Tasks').first().hover();
    for (const loaded of [200, 300, 400, 450]) {
      await page.mouse.wheel(0, 20_000);
      await expectRowCount(page, 'Tasks', loaded);
    }

    expect(await rowsOf(page, 'Tasks').count()).toBeLessThan(80);
  });
});

describe('a task', () => {
  it('shows why it waits, and what blocks it', async () => {
    await stage.client.queues.put('explained', {});
    const first = await enqueue(stage.client, 'explained', { payload: 1, threadId: 'explained' });
    const second = await enqueue(stage.client, 'explained', { payload: 2, threadId: 'explained' });
    await takeOne(stage.client, 'explained', 'worker-9');

    const page = await stage.open(`/tasks/${second}`);

    const why = await page.getByText('It is not running because').innerText();
    expect(why).toContain(first);
    expect(why).toContain('worker-9');
  });

  it('shows its times, its trace, its error, and its payload as a tree and raw', async () => {
    await stage.client.queues.put('detailed', {});
    const traceId = '0af7651916cd43dd8448eb211c80319c';
    const task = { payload: { order: { id: 77 } }, traceparent: `00-${traceId}-b7ad6b7169203331-01` };
    const id = await makeDeadTask(stage.client, 'detailed', task, failure);
    const page = await stage.open(`/tasks/${id}`);
    await expectShown(page.getByRole('list', { name: 'Waterfall' }).getByText(/failed/));
    await page.getByRole('button', { name: 'Show the trace' }).click();
    await expectShown(page.getByText(failure.stack));
    const trace = page.getByRole('link', { name: 'Open the trace' });
    expect(await trace.getAttribute('href')).toBe(`https://traces.example/trace/${traceId}`);

    await page.getByRole('tab', { name: 'Log' }).click();
    await page.getByRole('tab', { name: 'Payload' }).click();
    await expectShown(page.getByText('order', { exact: true }));
    await page.getByText('Raw', { exact: true }).click();

    await expectShown(page.getByText('"id": 77'));
    expect(new URL(page.url()).searchParams.get('tab')).toBe('payload');
  });

  it('shows the error of its death on the first screen of a phone', async () => {
    await stage.client.queues.put('pocket', {});
    const id = await makeDeadTask(stage.client, 'pocket', { payload: 1 }, failure);
    const page = await stage.open(`/tasks/${id}`);
    await expectShown(page.getByRole('button', { name: 'Edit and restart' }));

    await page.setViewportSize({ width: 390, height: 600 });

    await expectCount(page.getByText(failure.message), 1);
    expect((await page.getByText(failure.message).first().boundingBox())?.y).toBeLessThan(400);
  });

  it('shows the lines of its log as they come', async () => {
    const { queues, tasks } = stage.client;
    await queues.put('logging', { keepaliveTimeoutMs: 600_000 });
    const { id } = await tasks.enqueue('logging', { payload: 1 });
    const [held] = (await tasks.dequeue('logging', { workerId: 'logger' })).tasks;
    const page = await stage.open(`/tasks/${id}?tab=log`);
    await expectShown(page.getByText('The log is empty.'));

    await tasks.log(id, { leaseToken: held?.leaseToken ?? '', lines: [{ message: '<b>Card charged</b>' }] });

    await expectShown(page.getByText('<b>Card charged</b>'));
  });

  it('is restarted with an edited payload', async () => {
    await stage.client.queues.put('edited', {});
    const id = await makeDeadTask(
      stage.client,
      'edited',
      { payload: new JsonText(`{"url":"htp://x",${numbers}}`) },
      failure,
    );
    const page = await stage.open(`/tasks/${id}`);
    await page.getByRole('button', { name: 'Edit and restart' }).click();
    const dialog = page.getByRole('dialog');
    const shown = await dialog.getByLabel('Payload').inputValue();
    await dialog.getByLabel('Payload').fill('{ "url": ');
    expect(await dialog.getByRole('button', { name: 'Restart with this payload' }).isDisabled()).toBe(true);
    await dialog.getByLabel('Payload').fill('1'.repeat(1_001));
    await dialog.getByRole('button', { name: 'Restart with this payload' }).click();
    await expectShown(toast(page, 'A number has at most 1000 characters'));
    await dialog.getByLabel('Payload').fill(shown.replace('htp', 'http'));
    await dialog.getByRole('button', { name: 'Restart with this payload' }).click();

    const newId = await toast(page, `Restarted task ${id}`).getByRole('link').innerText();
    expect(await readAsText(newId)).toMatchObject({
      payload: new JsonText(`{"url":"http://x",${numbers}}`),
      restartedFrom: id,
    });
  });

  it('shows and copies the numbers of its payload and result as they were sent', async () => {
    const { queues, tasks } = stage.client;
    await queues.put('exact', { retention: { completedMs: 3_600_000 } });
    const { id } = await tasks.enqueue('exact', { payload: new JsonText(`{${numbers}}`) });
    const [held] = (await tasks.dequeue('exact', { workerId: 'w' })).tasks;
    await tasks.complete(id, {
      leaseToken: held?.leaseToken ?? '',
      result: new JsonText('[1e400,-0.0,"1.0"]'),
    });
    const page = await stage.open(`/tasks/${id}`);
    const shownNumbers = () => page.locator('.json-leaf[data-kind="number"]:visible').allInnerTexts();
    await expectShown(page.getByText('1e400'));
    expect(await shownNumbers()).toEqual(['1e400', '-0.0']);
    await page.getByRole('tab', { name: 'Payload' }).click();
    await expectShown(page.getByText('price', { exact: true }));
    expect(await shownNumbers()).toEqual(['1541815603606036481', '19.90']);

    await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
    const copy = async (name: string) => {
      await page.getByRole('button', { name }).click();
      return page.evaluate<string>('navigator.clipboard.readText()');
    };
    expect(await copy('Copy payload')).toBe('{\n  "id": 1541815603606036481,\n  "price": 19.90\n}');
    expect(await copy('Copy as curl')).toContain(
      `-H 'Spool-Numbers: exact' \\\n  -d '{"payload":{${numbers}}}'`,
    );
  });

  it('warns when a replica ignores the exact numbers of an edit', async () => {
    await stage.client.queues.put('older', {});
    const id = await makeDeadTask(stage.client, 'older', { payload: new JsonText('19.90') }, failure);
    const page = await stage.open(`/tasks/${id}`);
    await page.route(/restart$/, (route) => {
      const { 'spool-numbers': _ignored, ...headers } = route.request().headers();
      return route.continue({ headers });
    });
    await page.getByRole('button', { name: 'Edit and restart' }).click();
    await page.getByRole('button', { name: 'Restart with this payload' }).click();

    await expectShown(toast(page, 'Upgrade every replica'));
  });

  it('is duplicated into a new task', async () => {
    await stage.client.queues.put('doubled', {});
    const payload = new JsonText(`{${numbers}}`);
    const id = await enqueue(stage.client, 'doubled', { payload, type: 'send', threadId: 'doubled' });
    const page = await stage.open(`/tasks/${id}`);
    await chooseAction(page, 'Duplicate');
    const form = page.getByRole('complementary', { name: 'Enqueue to doubled' });
    const typed = await form.getByLabel('Payload').inputValue();
    await form.getByLabel('Payload').fill('1'.repeat(1_001));
    await form.getByLabel('Attempts').fill('3');
    await form.getByRole('button', { name: 'Enqueue' }).click();
    await expectShown(form.getByText('A number has at most 1000 characters'));
    await form.getByLabel('Payload').fill(typed);
    await form.getByRole('button', { name: 'Enqueue' }).click();

    const newId = await toast(page, 'Enqueued').getByRole('link').innerText();
    expect(await readAsText(newId)).toMatchObject({
      payload,
      type: 'send',
      threadId: 'doubled',
      maxAttempts: 3,
    });
  });

  it('shows who deleted it', async () => {
    await stage.client.queues.put('deleted', {});
    const id = await enqueue(stage.client, 'deleted', { payload: 1 });
    const page = await stage.open(`/tasks/${id}`);
    await chooseAction(page, 'Delete');
    await page.getByRole('button', { name: 'Delete task' }).click();
    await expectShown(toast(page, `Deleted task ${id}`));

    await stage.open(`/tasks/${id}`);

    const entry = page.getByRole('table', { name: 'Audit entries of this task' }).getByRole('row');
    await expectShown(entry.filter({ hasText: 'task.delete' }).getByText('admin'));
  });

  it('offers the actions of its state, and opens on its result when it is completed', async () => {
    await stage.client.queues.put('alive', {});
    const id = await enqueue(stage.client, 'alive', { payload: 1 });
    const page = await stage.open(`/tasks/${id}`);
    const buttons = page.locator('.page-heading-actions').getByRole('button');
    await expectShown(buttons.first());
    expect(await buttons.allInnerTexts()).toEqual(['Reschedule', 'Cancel task', 'More']);
    const { leaseToken } = await takeOne(stage.client, 'alive');
    await expectCount(buttons, 2);
    expect(await buttons.allInnerTexts()).toEqual(['Take back', 'More']);

    await stage.client.tasks.complete(id, { leaseToken, result: { receipt: 'R-17' } });

    await expectShown(page.getByRole('tabpanel', { name: 'Result' }).getByText('R-17'));
    expect(await buttons.allInnerTexts()).toEqual(['More']);
  });

  it('has a menu that the keyboard uses, that returns the focus, and whose actions are in the palette', async () => {
    await stage.client.queues.put('menu', {});
    const id = await enqueue(stage.client, 'menu', { payload: 1 });
    const page = await stage.open(`/tasks?q=queue:menu&open=${id}`);
    const more = page.getByRole('button', { name: 'More actions' });
    const expectFocus = (element: Locator) => expectShown(element.and(page.locator(':focus')));
    const entry = (name: string) => page.getByRole('menuitem', { name });
    await more.press('Enter');
    await expectFocus(entry('Prioritize'));
    await expectNoBarrier(page);
    await page.keyboard.press('Escape');
    await expectFocus(more);
    await expectShown(panel(page, id));

    await page.keyboard.press('Space');
    await expectFocus(entry('Prioritize'));
    await page.keyboard.press('ArrowUp');
    await expectFocus(entry('Delete'));
    await page.keyboard.press('Enter');
    await expectShown(
      page.locator('[role=dialog]:focus-within').getByRole('button', { name: 'Delete task' }),
    );
    await page.keyboard.press('Escape');
    await expectGone(page.getByRole('dialog'));
    await expectFocus(more);

    await page.keyboard.press('ControlOrMeta+k');
    await paletteField(page).fill('Prioritize');
    await page.keyboard.press('Enter');
    await expectShown(page.getByRole('dialog', { name: new RegExp(`^Prioritize .+ \\(task ${id}\\)$`) }));
  });

  it('is rescheduled, and has its previous time again after Undo', async () => {
    await stage.client.queues.put('moved', {});
    const id = await enqueue(stage.client, 'moved', { payload: 1, delayMs: 3_600_000 });
    const { scheduledAt } = await stage.client.tasks.get(id);
    const page = await stage.open(`/tasks/${id}`);
    await page.getByRole('button', { name: 'Reschedule' }).click();
    await page.getByLabel('Run at').press('Backspace');
    await expectShown(page.getByText('Complete the date and the time'));
    expect(await page.getByRole('dialog').getByRole('button', { name: 'Reschedule' }).isDisabled()).toBe(
      true,
    );
    await page.getByRole('dialog').getByRole('button', { name: 'Run now' }).click();

    await toast(page, `Rescheduled task ${id}`).getByRole('button', { name: 'Undo' }).click();

    await expectShown(toast(page, 'has its previous time again'));
    expect(await stage.client.tasks.get(id)).toMatchObject({ scheduledAt });
  });

  it('is reported as not found, with the request id', async () => {
    const page = await stage.open('/tasks/999999999');

    await expectShown(page.getByRole('heading', { name: 'Not found' }));
    await expectShown(page.getByText('Request'));
  });
});
