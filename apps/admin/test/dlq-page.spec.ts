// @nightly It follows long paths in a browser.
import { readFile } from 'node:fs/promises';
import { describe, expect, it } from '@jest/globals';
import { operationPreview } from '@spool/contracts';
import type { Page } from 'playwright-core';
import { makeDead } from '@spool/test-bed/support/operation-calls.js';
import {
  enqueue,
  takeOne,
  makeDeadBatch,
  makeDeadTask,
  makeDeadThreads,
} from '@spool/test-bed/support/picture.js';
import { freshName } from '@spool/test-bed/support/spool.js';
import { TaskCalls } from '@spool/test-bed/support/task-calls.js';
import { chooseAction, movePointerAway, rowsOf, rowWith, setUpConsole, toast } from './support/console.js';
import {
  expectCount,
  expectGone,
  expectNoBarrier,
  expectParameter,
  expectRowCount,
  expectShown,
  expectSoundPage,
  expectValue,
  picturesOf,
} from './support/page-checks.js';

/** The height of a line of a heading. */
const lineHeightPx = 32;

const stage = setUpConsole();
const calls = new TaskCalls(stage.spool.call);

const panel = (page: Page, id: string) => page.getByRole('complementary', { name: `Dead task ${id}` });
const deadRow = (page: Page, id: string) => rowWith(page, 'Dead tasks', id);

const members = (count: number, thread: string) =>
  Array.from({ length: count }, (_, number) => ({
    threadId: `${thread}-${number % 40}`,
    type: 'send-webhook',
  }));

describe('the page of dead tasks', () => {
  it('shows "nothing here yet" while it is empty, and "nothing matches" for a filter', async () => {
    const page = await stage.open('/dlq?view=tasks');
    await expectShown(page.getByRole('heading', { name: 'Nothing here yet' }));

    await page.getByRole('textbox', { name: 'Search dead tasks' }).fill('thread:nobody');
    await page.keyboard.press('Enter');

    await expectShown(page.getByRole('heading', { name: 'Nothing matches' }));
    expect(new URL(page.url()).searchParams.get('thread')).toBe('nobody');
  });

  it('groups dead tasks by error, and an error opens its tasks @slow', async () => {
    await stage.client.queues.put('webhooks', {});
    const timeouts = { error: { type: 'TimeoutError', message: 'No answer within 10,000 ms' } };
    const refusals = { error: { type: 'HTTP_410', message: 'The receiver answered 410 Gone' } };
    await makeDead(calls, 'webhooks', members(70, 'customer'), timeouts);
    await makeDead(calls, 'webhooks', members(3, 'customer'), refusals);
    const page = await stage.open('/dlq?queue=webhooks');
    const errors = page.getByRole('table', { name: 'Errors' });
    await expectRowCount(page, 'Errors', 2);
    const largest = errors.getByRole('row').filter({ hasText: 'TimeoutError' });
    await expectShown(largest.getByRole('cell', { name: '70', exact: true }));
    await expectShown(largest.getByRole('img', { name: 'Deaths in the last day: 70' }));

    await errors.getByRole('row').filter({ hasText: 'HTTP_410' }).click();

    await expectShown(page.getByRole('region', { name: 'Error' }).getByText('3 tasks'));
    await expectRowCount(page, 'Dead tasks', 3);
  });

  it('marks an error as resolved, and as regressed when another task dies of it', async () => {
    await stage.client.queues.put('resolved', {});
    const error = { type: 'Resolvable', message: 'The disk is full' };
    await makeDeadTask(stage.client, 'resolved', { payload: 1 }, error);
    const page = await stage.open('/dlq?queue=resolved');
    await page.getByRole('table', { name: 'Errors' }).getByText('The disk is full').click();
    const head = page.getByRole('region', { name: 'Error' });

    await head.getByRole('button', { name: 'Resolve…' }).click();
    await page.getByRole('dialog').getByLabel('Note').fill('a larger disk');
    const { items } = await stage.client.deadTasks.groups({ queue: 'resolved' });
    await stage.client.deadTasks.updateGroup(items[0].group, { status: 'open', note: 'ordered' });
    await page.getByRole('dialog').getByRole('button', { name: 'Resolve' }).click();
    await expectShown(toast(page, 'The note is now “ordered”.'));
    await page.getByRole('dialog').getByRole('button', { name: 'Resolve' }).click();

    await expectShown(head.getByText('“a larger disk”'));
    await expectShown(head.getByText('resolved', { exact: true }));
    await makeDeadTask(stage.client, 'resolved', { payload: 2 }, error);
    await expectShown(head.getByText('regressed'));
  });

  it('selects all matching tasks and previews their restart @slow', async () => {
    await stage.client.queues.put('many', {});
    await makeDead(calls, 'many', members(40, 'customer'));
    await makeDead(calls, 'many', members(130, 'customer'), {
      error: { type: 'Many', message: 'The same for all' },
    });
    const page = await stage.open('/dlq?queue=many&view=tasks&error=Many');
    // The service sets this time after 50,000 later completions.
    await page.route(
      ({ pathname }) => pathname === '/v1/operations',
      async (route) => {
        const response = await route.fetch();
        const preview = operationPreview.parse(await response.json());
        await route.fulfill({ response, json: { ...preview, lookedBackTo: '2026-01-02T03:04:05.000Z' } });
      },
    );
    await page.getByRole('checkbox', { name: 'Select all loaded' }).check();
    await expectShown(page.getByRole('toolbar', { name: 'Selected tasks' }).getByText('100 tasks selected'));

    await page.getByRole('link', { name: 'Restart all 130 matching…' }).click();

    await expectShown(page.getByRole('heading', { name: 'Restart dead tasks' }));
    await expectShown(page.getByRole('button', { name: 'Restart 130 tasks' }));
    await expectShown(page.getByText('died before'));
    await expectShown(page.getByText('The same is true of 37 more threads. Widen the filter'));
    await expectShown(page.getByText(/^It is unknown whether .* before 2026-01-02 .* were not searched/));
  });
});

describe('the page of dead tasks, task by task', () => {
  it('restarts several tasks: their rows disappear, the others stay @slow', async () => {
    const [first = '', second = '', third = ''] = await makeDeadThreads(stage.client, 'restart-several', 3);
    const page = await stage.open('/dlq?queue=restart-several&view=tasks');

    await page.getByRole('checkbox', { name: `Select ${first}` }).check();
    await page.getByRole('checkbox', { name: `Select ${third}` }).check();
    await page.getByRole('button', { name: 'Restart selected' }).click();

    await expectShown(toast(page, 'Restarted 2 tasks'));
    await movePointerAway(page);
    await expectGone(deadRow(page, first));
    await expectGone(deadRow(page, third));
    expect(await deadRow(page, second).isVisible()).toBe(true);
    expect(await stage.client.tasks.get(third)).toMatchObject({ state: 'RESTARTED' });
  });

  it('restarts more than ten selected tasks by a plan', async () => {
    const ids = await makeDeadBatch(stage.client, 'planned', 12);
    const page = await stage.open('/dlq?view=tasks&queue=planned');
    const rows = page.getByRole('table', { name: 'Dead tasks' }).getByRole('checkbox');
    await expectCount(rows, ids.length + 1);
    await rows.first().check();

    await page.getByRole('button', { name: 'Plan the restart' }).click();
    await expectShown(page.getByRole('heading', { name: 'Restart dead tasks' }));
    await expectShown(page.getByText('selected tasks: 12'));
    await page.getByRole('button', { name: /^Restart 12/ }).click();

    await expectShown(page.getByRole('heading', { name: /^Restart of 12 tasks/ }));
  });

  it('reports a task that was restarted by someone else', async () => {
    const [id = ''] = await makeDeadThreads(stage.client, 'raced', 1);
    const page = await stage.open('/dlq?queue=raced&view=tasks');
    await expectShown(deadRow(page, id));
    await page.route('**/v1/operations', async (route) => {
      await stage.client.deadTasks.restart({ ids: [id] });
      await route.continue();
    });

    await page.getByRole('button', { name: `Restart ${id}` }).click();

    await expectShown(toast(page, `${id} was not restarted`));
    await movePointerAway(page);
    await expectShown(page.getByText(/^Queue .* has no dead task\.$/));
    await expectNoBarrier(page);
  });

  it('deletes the selected tasks after a confirmation @slow', async () => {
    const ids = await makeDeadThreads(stage.client, 'deleted', 2);
    const page = await stage.open('/dlq?queue=deleted&view=tasks');

    await page.getByRole('checkbox', { name: 'Select all loaded' }).check();
    await page.getByRole('button', { name: 'Delete selected' }).click();
    await page.getByRole('dialog').getByRole('button', { name: 'Delete 2 tasks' }).click();

    await expectShown(page.getByText('Queue deleted has no dead task.'));
    for (const id of ids) {
      await expect(stage.client.tasks.get(id)).rejects.toMatchObject({ code: 'task_not_found' });
      const { items } = await stage.client.audit.list({ target: `task:${id}` });
      expect(items).toMatchObject([{ action: 'dead-task.delete', actor: { name: 'admin' } }]);
    }
  });

  it('shows error and stack of a task beside the list, at an address of its own', async () => {
    await stage.client.queues.put('opened', {});
    const error = {
      type: 'HTTP_503',
      message: 'The receiver answered 503',
      stack: 'at deliver (webhook.ts:41:11)',
    };
    const id = await makeDeadTask(stage.client, 'opened', { payload: { order: 1 } }, error);
    const page = await stage.open('/dlq?queue=opened&view=tasks');
    await page.getByRole('link', { name: id }).click();

    await panel(page, id).getByRole('button', { name: 'Show the trace' }).click();
    await expectShown(panel(page, id).getByText(error.stack));
    await panel(page, id).getByRole('tab', { name: 'Log' }).click();
    await panel(page, id).getByRole('tab', { name: 'Payload' }).click();
    await expectParameter(page, 'tab', 'payload');
    await page.reload();

    await expectShown(panel(page, id).getByText('order', { exact: true }));
    await page.keyboard.press('Escape');
    await expectGone(panel(page, id));
    expect(new URL(page.url()).searchParams.has('open')).toBe(false);
  });

  it.each([
    ['a small laptop', { width: 1024, height: 720 }],
    ['a phone', { width: 390, height: 844 }],
  ])(
    'shows the panel of a task with its id in one line on %s, and closes it on Back',
    async (_, viewport) => {
      const queue = freshName('panel');
      await makeDeadThreads(stage.client, queue, 2);
      const page = await stage.open(`/dlq?view=tasks&queue=${queue}`);
      await page.setViewportSize(viewport);
      const rows = rowsOf(page, 'Dead tasks');
      await rows.nth(1).getByText('The receiver of 1 answered 503').click();
      const taskPanel = page.getByRole('complementary', { name: /^Dead task / });
      await expectShown(taskPanel.getByRole('button', { name: 'Edit and restart' }));
      const id = await taskPanel
        .getByRole('heading')
        .getByText(/^Task \d+$/)
        .boundingBox();
      expect(id?.height).toBeLessThan(lineHeightPx);

      await page.goBack();

      await expectGone(taskPanel);
      await expectShown(rows.nth(1));
      expect(new URL(page.url()).search).toBe(`?view=tasks&queue=${queue}`);
    },
  );
});

describe('the page of dead tasks while other operators act', () => {
  it('shows the previous page when the only row of the last page disappears', async () => {
    const ids = await makeDeadBatch(stage.client, 'last-page', 101);
    const page = await stage.open('/dlq?view=tasks&queue=last-page');
    const table = page.getByRole('table', { name: 'Dead tasks' });
    await table.getByRole('row').nth(1).hover();
    await page.mouse.wheel(0, 20_000);
    await expectRowCount(page, 'Dead tasks', 101);
    const [oldest = ''] = ids;

    await page.getByRole('button', { name: `Restart ${oldest}`, exact: true }).click();
    await expectShown(toast(page, `Restarted task ${oldest}`));
    await movePointerAway(page);

    await expectRowCount(page, 'Dead tasks', 100);
    await expectShown(table.getByRole('row').nth(10));
  });

  it('restarts the pressed row while the rows above it disappear', async () => {
    const [target = '', ...others] = await makeDeadThreads(stage.client, 'emptied', 4);
    const page = await stage.open('/dlq?view=tasks&queue=emptied');
    const row = deadRow(page, target);
    await row.hover();

    await stage.client.deadTasks.restart({ ids: others });
    await expectShown(page.locator('.table-row[data-removed="true"]').nth(others.length - 1));
    await page.getByRole('button', { name: `Restart ${target}` }).click();

    await expectShown(toast(page, new RegExp(`Restarted task ${target} as`)));
    expect(await stage.client.tasks.get(target)).toMatchObject({ state: 'RESTARTED' });
  });
});

describe('the page of dead tasks in both schemes, on a desk and on a phone', () => {
  it.each([
    ['Errors', '/dlq'],
    ['Dead tasks', '/dlq?view=tasks'],
  ])('names the queue of each row of "%s" on a phone', async (table, address) => {
    const queue = await calls.makeQueue();
    await makeDead(calls, queue, [{}]);
    const page = await stage.open(address);
    await page.setViewportSize({ width: 390, height: 844 });
    await expectShown(rowsOf(page, table).getByText(queue, { exact: true }).filter({ visible: true }));
  });

  it('names a task without a thread by its id on a phone', async () => {
    const queue = await calls.makeQueue();
    const [id] = await makeDead(calls, queue, [{}]);
    const page = await stage.open(`/dlq?view=tasks&queue=${queue}`);
    await page.setViewportSize({ width: 390, height: 844 });
    await expectShown(rowsOf(page, 'Dead tasks').getByRole('link', { name: id }).filter({ visible: true }));
  });

  it('has no barrier and nothing cut off in an error and in the plan of its restart', async () => {
    const { items } = await stage.client.deadTasks.groups({ queue: 'webhooks' });
    const search = `queue=webhooks&group=${items[0]?.group ?? ''}`;
    const page = await stage.open(`/dlq?${search}`);
    await expectSoundPage(page, 'Restart all 70…');

    await stage.open(`/dlq/plan?${search}`);
    await expectSoundPage(page, 'Restart 70 tasks', picturesOf('bulk-action'));
  });
});

/** A queue with four dead tasks, which died now and 61, 122 and 183 minutes ago. */
const makeOutage = async (): Promise<string> => {
  const queue = await calls.makeQueue();
  const ids = await makeDead(calls, queue, members(4, queue));
  for (const [index, id] of ids.entries())
    await stage.spool.database.write((sql) =>
      sql.change('UPDATE dead_tasks SET died_at = died_at - INTERVAL ? MINUTE WHERE id = ?', [
        index * 61,
        id,
      ]),
    );
  return queue;
};

const expectMatches = (page: Page, text: string) =>
  expectShown(page.getByRole('status', { name: 'Matches' }).getByText(text, { exact: true }));

describe('the hours of an outage', () => {
  it('are chosen by a preset, and stop every action while a time is half typed or wrong', async () => {
    const queue = await makeOutage();
    const page = await stage.open(`/dlq?queue=${queue}`);
    await rowsOf(page, 'Errors').getByRole('link').first().click();
    await expectMatches(page, '4 dead tasks match');
    await page.getByRole('button', { name: 'Exact times' }).click();
    const from = page.getByLabel('Died from');

    await from.pressSequentially('1226');
    await page.getByRole('button', { name: 'Any time' }).focus();

    await expectShown(page.getByText('Complete the date and the time'));
    expect(await from.getAttribute('aria-invalid')).toBe('true');
    for (const name of ['Restart all 4…', 'Delete all…', 'Export'])
      expect(await page.getByRole('button', { name }).isDisabled()).toBe(true);
    await from.focus();
    for (const _part of ['month', 'day']) await page.keyboard.press('ArrowRight');
    await page.keyboard.type('2020010203A');
    await expectParameter(page, 'from', '2020-12-26T01:02:03.000Z');
    await page.keyboard.press('Backspace');
    await expectMatches(page, 'Correct “Died from” first.');
    await page.getByRole('button', { name: 'Last 2 hours' }).click();
    await expectMatches(page, '2 dead tasks match');
    await page.getByLabel('Until (').fill('1950-01-01T00:00');
    await expectShown(page.getByText('The year must be from 1971 to 9998.'));
    await page.getByLabel('Until (').fill('2020-01-01T00:00');
    await expectShown(page.getByText('It must be after “Died from”.'));
    expect(await page.getByRole('button', { name: 'Restart matching…' }).isDisabled()).toBe(true);
    await page.getByRole('button', { name: 'Last 2 hours' }).click();
    await expectValue(page.getByLabel('Until ('), '');
    await page.getByRole('button', { name: 'Restart matching…' }).click();
    await expectShown(page.getByRole('button', { name: 'Restart 2 tasks' }));
  });

  it('are chosen in the histogram, by the mouse, the keyboard and a finger', async () => {
    const page = await stage.open(`/dlq?view=tasks&queue=${await makeOutage()}`);
    const bars = page.getByRole('slider', { name: 'Deaths over time' });
    const reset = async () => {
      await page.getByRole('button', { name: 'Any time' }).click();
      await expectMatches(page, '4 dead tasks match');
    };
    await expectMatches(page, '4 dead tasks match');
    const { x = 0, y = 0, width = 0 } = (await bars.boundingBox()) ?? {};
    const at = (share: number) => ({ x: x + width * share, y: y + 10 });

    await page.mouse.move(at(0.5).x, at(0.5).y);
    await page.mouse.down();
    await page.mouse.move(0, 0, { steps: 3 });
    await page.mouse.up();
    await expectMatches(page, '2 dead tasks match');
    await expectRowCount(page, 'Dead tasks', 2);

    await reset();
    await bars.press('Home');
    await bars.press('Shift+ArrowRight');
    expect(await bars.getAttribute('aria-valuetext')).toMatch(/: 1 dead task$/);
    await bars.press('Enter');
    await expectMatches(page, '1 dead task matches');
    await expectParameter(page, 'open', null);

    await reset();
    const screen = await page.context().newCDPSession(page);
    await screen.send('Input.dispatchTouchEvent', { type: 'touchStart', touchPoints: [at(0.15)] });
    await screen.send('Input.dispatchTouchEvent', { type: 'touchMove', touchPoints: [at(0.999)] });
    await screen.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
    await screen.detach();
    await expectMatches(page, '3 dead tasks match');
  });

  it('are chosen in the list, and only their tasks are planned', async () => {
    const queue = await makeOutage();
    const hoursAgo = (hours: number) => new Date(Date.now() - hours * 3_600_000).toISOString().slice(0, 16);
    const page = await stage.open(`/dlq?queue=${queue}`);
    await page.getByRole('link', { name: 'Restart all 4' }).click();
    await expectShown(page.getByRole('button', { name: 'Restart 4 tasks' }));
    await page.getByRole('link', { name: 'Change the times or the filter' }).click();
    await page.getByRole('button', { name: 'Exact times' }).click();

    expect(await page.getByLabel('Until (').inputValue()).toBe('');
    await page.getByLabel('Died from').fill(hoursAgo(2.5));
    await expectRowCount(page, 'Dead tasks', 3);
    await page.getByLabel('Until (').fill(hoursAgo(0.5));
    await expectRowCount(page, 'Dead tasks', 2);
    await page.getByRole('button', { name: 'Restart matching…' }).click();

    await expectShown(page.getByRole('button', { name: 'Restart 2 tasks' }));
  });
});

describe('the export of dead tasks', () => {
  const exportedLines = async (page: Page, button: string): Promise<string[]> => {
    await page.getByRole('button', { name: button, exact: true }).click();
    const download = page.waitForEvent('download');
    await page.getByRole('button', { name: /^JSON Lines/ }).click();
    await expectGone(page.getByRole('button', { name: /^JSON Lines/ }));
    return (await readFile(await (await download).path(), 'utf8')).trim().split('\n');
  };

  it('contains the ticked tasks, or all that match the filter', async () => {
    const [, id = ''] = await makeDeadThreads(stage.client, 'exported', 3);
    const page = await stage.open('/dlq?view=tasks&queue=exported');
    await page.getByRole('checkbox', { name: `Select ${id}` }).check();

    expect(await exportedLines(page, 'Export selected')).toEqual([expect.stringContaining('"exported-2"')]);
    expect(await exportedLines(page, 'Export')).toHaveLength(3);
  });
});

describe('the switch of views', () => {
  it('marks one view at an address that has only a filter', async () => {
    const page = await stage.open('/dlq?tag=none');
    await expectShown(page.getByRole('heading', { name: 'Nothing matches' }));

    const current = page.getByRole('navigation', { name: 'View' }).locator('[aria-current=page]');
    expect(await current.allInnerTexts()).toEqual(['By task']);
  });
});

describe('a selection', () => {
  const bar = (page: Page) => page.getByRole('toolbar', { name: 'Selected tasks' });

  it('ends with its filter, also by Back and Forward', async () => {
    const [id = ''] = await makeDeadThreads(stage.client, 'ticked', 2);
    const page = await stage.open('/dlq?queue=ticked');
    await rowsOf(page, 'Errors').getByRole('link').first().click();
    await page.getByRole('link', { name: 'By task' }).click();
    await expectParameter(page, 'group', null);
    await expectRowCount(page, 'Dead tasks', 2);
    await page.getByRole('checkbox', { name: 'Select all loaded' }).check();
    await expectShown(bar(page).getByText('2 tasks selected'));

    await page.goBack();
    await expectGone(bar(page));
    await page.goForward();

    await expectParameter(page, 'group', null);
    expect(await page.getByRole('checkbox', { name: `Select ${id}` }).isChecked()).toBe(false);
    await expectGone(bar(page));
  });

  it('survives the panel, whose row does not look ticked, and loses the rows that leave the list', async () => {
    const [gone = '', kept = '', opened = ''] = await makeDeadThreads(stage.client, 'left', 3);
    const page = await stage.open('/dlq?view=tasks&queue=left');
    for (const id of [gone, kept]) await page.getByRole('checkbox', { name: `Select ${id}` }).check();
    await deadRow(page, opened).getByRole('link', { name: opened, exact: true }).click();
    await expectShown(panel(page, opened));
    await movePointerAway(page);
    const fillOf = (row: string) =>
      page.evaluate(`getComputedStyle(document.querySelector('${row}')).backgroundColor`);
    expect(await fillOf('tr[data-open=true]')).not.toBe(await fillOf('tr[aria-selected=true]'));
    expect(await panel(page, opened).locator('.facts').getByRole('term').first().innerText()).toBe('Died');
    await expectShown(bar(page).getByText('2 tasks selected'));

    await stage.client.deadTasks.restart({ ids: [gone] });

    await expectShown(bar(page).getByText('1 task selected'));
  });
});

describe('R23: a dead task that holds its thread', () => {
  /** A thread with the name of its queue, in which two tasks wait behind a dead one. */
  const makeHeld = async () => {
    const queue = await calls.makeQueue({ onDeath: 'hold' });
    const task = { payload: 1, threadId: queue };
    const id = await makeDeadTask(stage.client, queue, task, { message: 'Away' });
    const next = await enqueue(stage.client, queue, task);
    await enqueue(stage.client, queue, task);
    return { queue, id, next, text: `holds thread ${queue}, in which 2 tasks wait.` };
  };

  const expectDropped = async ({ queue, id, next }: Awaited<ReturnType<typeof makeHeld>>) => {
    await expect(stage.client.tasks.get(id)).rejects.toMatchObject({ code: 'task_not_found' });
    expect((await takeOne(stage.client, queue)).id).toBe(next);
  };

  it('says so on its page and before its deletion, which offers Drop', async () => {
    const held = await makeHeld();
    const page = await stage.open(`/tasks/${held.id}`);
    await expectShown(page.getByRole('region', { name: 'Hold' }).getByText(held.text));
    await expectShown(page.getByRole('button', { name: 'Restart in front' }));
    await chooseAction(page, 'Delete');
    await expectShown(page.getByRole('dialog').getByText(held.text));

    await page.getByRole('button', { name: `Drop task ${held.id}` }).click();

    await expectShown(toast(page, 'its thread goes on'));
    await expectDropped(held);
  });

  it('is marked in the list, which follows the tasks that wait, and is dropped from its row', async () => {
    const held = await makeHeld();
    const page = await stage.open(`/dlq?view=tasks&queue=${held.queue}`);
    await expectShown(deadRow(page, held.id).getByText('Holds thread, 2 waiting.'));
    await enqueue(stage.client, held.queue, { payload: 1, threadId: held.queue });
    await expectShown(deadRow(page, held.id).getByText('3 waiting.'));

    await page.getByRole('button', { name: `Drop ${held.id}` }).click();
    await page.getByRole('dialog').getByText('deleted permanently').click();
    await page.getByRole('dialog').getByRole('button', { name: 'Drop' }).click();

    await expectShown(toast(page, 'The thread goes on'));
    await expectParameter(page, 'open', null);
    await expectDropped(held);
  });

  it('is named before the deletion of a selection, and is dropped before the others are deleted', async () => {
    const queue = await calls.makeQueue({ onDeath: 'hold' });
    await makeDeadTask(stage.client, queue, { payload: 1 }, { message: 'Away' });
    const id = await makeDeadTask(stage.client, queue, { payload: 1, threadId: queue }, { message: 'Away' });
    const page = await stage.open(`/dlq?view=tasks&queue=${queue}`);
    await page.getByRole('checkbox', { name: 'Select all loaded' }).check();
    await page.getByRole('button', { name: 'Delete selected' }).click();
    await expectShown(page.getByText(`Task ${id} holds thread ${queue}, in which no task waits.`));

    await page.getByRole('button', { name: `Drop task ${id}` }).click();

    await expectShown(page.getByRole('dialog').getByRole('button', { name: 'Delete 1 task' }));
    expect((await stage.client.threads.holds({ queue })).items).toEqual([]);
  });

  it('is named in the plan of a deletion, which leads to its drop', async () => {
    const held = await makeHeld();
    const page = await stage.open(`/dlq/plan?action=delete&queue=${held.queue}`);
    await expectShown(page.getByText('The deletion leaves 1 thread held, in which 2 tasks wait.'));
    await expectShown(page.getByText(held.text));

    await page.getByRole('button', { name: 'Drop it first…' }).click();
    await page.getByRole('button', { name: 'Drop 1 thread' }).click();

    await expectShown(page.getByText('1 thread is released.'));
    await expectDropped(held);
  });

  it('leaves only Skip when it is deleted', async () => {
    const { queue, id, next } = await makeHeld();
    const page = await stage.open(`/threads/line?threadId=${queue}`);
    const hold = page.getByRole('region', { name: 'Hold' });
    await expectCount(hold.getByRole('button'), 4);

    await stage.client.deadTasks.delete([id]);

    await expectCount(hold.getByRole('button'), 1);
    await hold.getByRole('button', { name: 'Skip' }).click();
    await expectShown(page.getByText(`The thread goes on without task ${id}, which is gone.`));
    await page.getByRole('dialog').getByRole('button', { name: 'Skip' }).click();
    await expectShown(toast(page, 'The thread goes on'));
    expect((await takeOne(stage.client, queue)).id).toBe(next);
  });
});
