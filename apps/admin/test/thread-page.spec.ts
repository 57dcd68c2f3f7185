// @nightly It follows long paths in a browser.
import { describe, expect, it } from '@jest/globals';
import type { Page } from 'playwright-core';
import { byHand } from '@spool/test-bed/support/database-faults.js';
import {
  enqueue,
  makeBusyThread,
  makeDeadTask,
  makeHeldOrder,
  takeOne,
  type BusyThread,
} from '@spool/test-bed/support/picture.js';
import { holdRequests, chooseAction, rowsOf, rowWith, setUpConsole, toast } from './support/console.js';
import { takePicture } from './support/pictures.js';
import {
  expectCount,
  expectGone,
  expectNoBarrier,
  expectParameter,
  expectShown,
  expectSoundPage,
  expectSteadyPage,
  expectText,
  picturesOf,
} from './support/page-checks.js';

let story: BusyThread;

const stage = setUpConsole(async ({ client }) => {
  story = await makeBusyThread(client, { queue: 'accounts', threadId: 'account-7' });
  // Without a backoff, the sentence about a failure would depend on how quickly the page gets its response.
  await client.queues.patch('accounts', { backoff: { type: 'fixed', initialMs: 60_000 } });
});

const part = (page: Page, name: string) => page.getByRole('region', { name });
const panel = (page: Page) => part(page, 'Selected task');
const pathOf = (threadId: string): string => `/threads/line?threadId=${encodeURIComponent(threadId)}`;

describe('a thread', () => {
  it('shows the running task, the reason for the head and the next step, without barriers', async () => {
    const page = await stage.open(pathOf(story.threadId));
    const [head = '', second = ''] = story.waitingIds;

    await expectShown(panel(page).getByText('worker-7'));
    await expectShown(panel(page).getByRole('link', { name: story.runningId, exact: true }));
    expect(await panel(page).getByText('comes before').isVisible()).toBe(false);
    await panel(page).getByText('Why this task?').click();
    const why = await panel(page).getByText('comes before').innerText();
    expect(why).toMatch(
      new RegExp(
        `^\\d\\d:\\d\\d:\\d\\d\\.\\d{3}, id ${head} comes before .*, id ${second}: (same time, smaller id|earlier time)\\.$`,
      ),
    );
    await expectShown(panel(page).getByText(`When task ${story.runningId} finishes, task ${head} is next.`));
    await expectShown(panel(page).getByText('If it fails, its attempt 2 of 5 is due at about'));
    await expectSoundPage(page, 'Why this task?', picturesOf('thread'));
  });

  it('is explained on Threads only during the first steps', async () => {
    const page = await stage.open('/');
    const visit = (name: string) =>
      page.getByRole('navigation').getByRole('link', { name, exact: true }).click();
    const meaning = page.getByText('Each row is a thread');
    await expectShown(part(page, 'First steps'));
    await visit('Threads');
    await expectShown(meaning);

    await visit('Overview');
    await part(page, 'First steps').getByRole('button', { name: 'Hide' }).click();
    await visit('Threads');
    await expectShown(rowWith(page, 'Threads', story.threadId));
    await expectGone(meaning);
  });

  it('keeps its tasks in place when its history comes late', async () => {
    const release = await holdRequests(stage.tab.page, /\/v1\/threads\/.*\/history/);
    const page = await stage.open(pathOf(story.threadId));
    const before = await part(page, 'History').boundingBox();
    release();
    await expectShown(page.getByRole('group', { name: 'Timeline of runs' }));
    expect(await part(page, 'History').boundingBox()).toMatchObject({ height: before?.height });
  });

  it('R9: lists the dead tasks at the position of a restart', async () => {
    const page = await stage.open(pathOf(story.threadId));
    const tasks = page.getByRole('table', { name: 'Tasks of the thread' });
    await expectShown(rowWith(page, 'Tasks of the thread', story.deadId));

    const order = [story.runningId, ...story.waitingIds, story.deadId, story.futureId];
    const cells = tasks.getByRole('row').locator('.cell:nth-child(2)');
    await expectCount(cells, order.length + 1);

    expect((await cells.allInnerTexts()).slice(1)).toEqual(order);
    await expectShown(rowWith(page, 'Tasks of the thread', story.futureId).getByText(/^in 5\d min$/));
  });

  it('R1: shows the runs on a timeline, on which no two overlap, and is used with the keyboard', async () => {
    const page = await stage.open(pathOf(story.threadId));
    const history = part(page, 'History');
    const runs = history.getByRole('link', { name: /Task \d+, attempt/ });
    await expectCount(runs, story.pastIds.length + 2);

    expect(await history.getByRole('alert').count()).toBe(0);

    await runs.last().focus();
    await page.keyboard.press('Home');
    await expectShown(history.getByText(`Task ${story.pastIds[0] ?? ''}, attempt 1, completed on worker-1`));
    for (const _step of [1, 2, 3]) await page.keyboard.press('ArrowRight');
    await expectShown(history.getByText('The account service answered 503'));
    await page.keyboard.press('+');
    await expectParameter(page, 'runs', /^\d+-\d+$/);
    await page.reload();
    await history.getByRole('button', { name: 'All' }).click();
    await expectParameter(page, 'runs', null);
    await runs.first().focus();
    await page.keyboard.press('Enter');

    await expectShown(page.getByRole('heading', { name: /Task \d+$/ }));
  });

  it('lists the outcomes of its tasks in every queue that shares it, when it has no members', async () => {
    const { client } = stage;
    for (const queue of ['ended', 'ended-too']) await client.queues.put(queue, {});
    await client.queues.put('ended-apart', { threadScope: 'queue' });
    const task = { payload: 1, threadId: 'ended*' };
    await enqueue(client, 'ended', task);
    const { id, leaseToken } = await takeOne(client, 'ended');
    await client.tasks.complete(id, { leaseToken });
    const dead = await makeDeadTask(client, 'ended-too', task, { message: 'Card declined' });
    await makeDeadTask(client, 'ended-apart', task, { message: 'Of another thread' });
    await makeDeadTask(
      client,
      'ended',
      { payload: 1, threadId: 'ended-2' },
      { message: 'Of another thread' },
    );

    const page = await stage.open(`${pathOf('ended*')}&queue=ended`);

    const table = 'Finished tasks of the thread';
    await expectShown(rowWith(page, table, id).getByText('completed'));
    await expectShown(rowWith(page, table, dead).getByText('Card declined'));
    expect(await rowsOf(page, table).count()).toBe(2);
    await expectShown(part(page, 'History').getByText(`Task ${dead}, attempt 1`));
  });

  it('gives its history to the runs, however long ago they were, and names their tasks', async () => {
    const { client, spool } = stage;
    await client.queues.put('past', {});
    for (const [type, hours] of [
      ['create-order', 5],
      ['charge-card', 3],
      ['book-parcel', 1],
    ] as const) {
      await enqueue(client, 'past', { payload: 1, threadId: 'past', type });
      const { id, leaseToken } = await takeOne(client, 'past');
      await client.tasks.complete(id, { leaseToken });
      await byHand(
        spool,
        `UPDATE finished_tasks SET started_at = finished_at - INTERVAL ? SECOND,
           finished_at = finished_at - INTERVAL ? HOUR, finished_hour = finished_hour - ? WHERE id = ?`,
        [hours * 3_600 + 2, hours, hours, id],
      );
    }
    const page = await stage.open(pathOf('past'));

    await expectCount(page.locator('.timeline-pause'), 2);
    // The bars appear a frame after the pauses, when the timeline knows its width.
    await expectCount(page.locator('.run-bar-label'), 3);
    expect(await page.locator('.run-bar-label').allTextContents()).toEqual([
      'create-order',
      'charge-card',
      'book-parcel',
    ]);
    await expectNoBarrier(page);
  });

  it('is found by its prefix and opened from the list', async () => {
    const page = await stage.open('/threads?prefix=account-');
    await rowWith(page, 'Threads', story.threadId).getByRole('link', { name: story.threadId }).click();

    await expectShown(page.getByRole('heading', { name: `Thread ${story.threadId}` }));
  });
});

describe('a ledger whose task died @slow', () => {
  it('is found from the Overview, restarted in front after a forecast, held and released', async () => {
    const { client } = stage;
    await client.queues.put('ledger', { onDeath: 'hold' });
    const dead = await makeDeadTask(
      client,
      'ledger',
      { payload: 1, type: 'deposit', threadId: 'ledger-7' },
      { type: 'HTTP_503', message: 'The bank answered 503' },
    );
    const next = await enqueue(client, 'ledger', { payload: 2, type: 'withdraw', threadId: 'ledger-7' });
    const page = await stage.open('/');
    const dialog = page.getByRole('dialog');
    const confirm = async (name: string) => {
      await dialog.getByRole('button', { name }).click();
      await expectGone(dialog);
    };
    await page
      .getByRole('listitem')
      .filter({ hasText: 'ledger' })
      .getByRole('link', { name: 'Open threads' })
      .click();
    const held = rowWith(page, 'Held threads', `Task ${dead} died: The bank answered 503 HTTP_503`);
    await expectShown(held);
    await expectSteadyPage(page);
    await held.getByRole('link').click();
    await expectShown(rowWith(page, 'Tasks of the thread', next));
    await expectShown(part(page, 'History').getByText(`Task ${dead}, attempt 1`).last());
    await expectShown(part(page, 'History').getByRole('link', { name: /^deposit: Task/ }));
    await expectShown(rowWith(page, 'Tasks of the thread', 'The error above'));
    await expectCount(page.getByText('The bank answered 503'), 1);
    await expectNoBarrier(page);
    await page.emulateMedia({ colorScheme: 'light' });
    await part(page, 'Hold').getByRole('button', { name: 'Restart in front' }).click();
    await expectShown(dialog.getByText(`Restart in front: deposit · ledger-7 (task ${dead})?`));
    await expectShown(dialog.getByText(`Afterwards it runs deposit (${dead}), withdraw (${next}).`));
    await expectShown(dialog.getByText(`Now thread ledger-7 is held, and withdraw (${next}) waits.`));
    await takePicture(page, 'console-held-thread');
    await confirm('Restart in front');
    await expectShown(panel(page).getByText('no task overtakes it'));

    await page.getByRole('button', { name: 'Hold', exact: true }).click();
    await dialog.getByLabel('Reason').fill('audit');
    await dialog.getByLabel('Until').pressSequentially('12');
    await expectShown(dialog.getByText('Complete the date and the time'));
    expect(await dialog.getByRole('button', { name: 'Hold thread' }).isDisabled()).toBe(true);
    for (const key of ['Shift+Tab', 'Backspace']) await page.keyboard.press(key);
    await confirm('Hold thread');
    await part(page, 'Hold').getByRole('button', { name: 'Release' }).click();
    await confirm('Release');

    await stage.open('/queues/ledger');
    await chooseAction(page, 'What runs next');
    await expectShown(dialog.getByText(`${next} withdraw of ledger-7 is behind another task of its thread`));
  });
});

describe('a thread that a death holds @slow', () => {
  it('R23: runs its dead task first, with an edited payload', async () => {
    const { client } = stage;
    await client.queues.put('mended', { onDeath: 'hold' });
    await makeDeadTask(client, 'mended', { payload: 'wrong', threadId: 'mended' }, { message: 'No' });
    const next = await enqueue(client, 'mended', { payload: 2, threadId: 'mended' });
    const page = await stage.open(pathOf('mended'));
    await expectShown(panel(page).getByText(`Task ${next} waits until the hold ends.`));

    await part(page, 'Hold').getByRole('button', { name: 'Edit and restart' }).click();
    await page.getByRole('dialog').getByRole('textbox', { name: 'Payload' }).fill('"right"');
    await page.getByRole('button', { name: 'Restart with this payload' }).click();

    await expectGone(part(page, 'Hold'));
    expect(await takeOne(client, 'mended')).toMatchObject({ payload: 'right' });
  });
});

describe('a task that is held', () => {
  it('is taken back from its worker after a preview of what runs next', async () => {
    const { client } = stage;
    await client.queues.put('stuck', { keepaliveTimeoutMs: 3_600_000, backoff: { initialMs: 3_600_000 } });
    const first = await enqueue(client, 'stuck', { payload: 1, threadId: 'customer-42' });
    const second = await enqueue(client, 'stuck', { payload: 2, threadId: 'customer-42' });
    const { leaseToken } = await takeOne(client, 'stuck', 'worker-stuck');
    const page = await stage.open('/threads/line?threadId=customer-42');
    await expectShown(panel(page).getByText('last heard'));

    await page.getByRole('button', { name: 'Take back' }).click();
    const dialog = page.getByRole('dialog', { name: `(task ${first})?` });
    await expectShown(dialog.getByText(`${second} runs next in the thread.`));
    await expectShown(dialog.getByText('overtakes this task'));
    expect(await dialog.innerText()).toMatch(/as a failed attempt[^]*overtakes this task[^]*does not count/);
    await dialog.getByText('does not count').click();
    await expectShown(dialog.getByText('The task may be dequeued again at once, as attempt 1.'));
    await dialog.getByText('counts as a failed attempt').click();
    await expectShown(dialog.getByText(`${second} runs next in the thread.`));
    await dialog.getByLabel('Reason').fill('it hangs');
    await dialog.getByRole('button', { name: 'Take back' }).click();

    await expectShown(toast(page, `Took task ${first} back`));
    await expectGone(panel(page).getByText('worker-stuck'));
    await expectShown(page.locator('main:focus-within'));
    expect((await client.tasks.get(first)).history).toMatchObject([{ error: { type: 'TAKEN_BACK' } }]);
    await expect(client.tasks.complete(first, { leaseToken })).rejects.toMatchObject({ code: 'lease_lost' });
    expect((await takeOne(client, 'stuck')).id).toBe(second);
  });
});

describe('a thread that spans queues', () => {
  it('has one Restart, and one name for its error on every page', async () => {
    const { deadId, waitingId } = await makeHeldOrder(stage.client, 'order-4711');
    const page = await stage.open(pathOf('order-4711'));
    await expectCount(rowsOf(page, 'Tasks of the thread'), 2);
    await expectCount(page.getByRole('button', { name: /^Restart/ }), 1);
    expect(await panel(page).innerText()).toMatch(/waits until the hold ends\.$/);
    await expectNoBarrier(page);

    for (const [path, text] of [
      [`/tasks/${waitingId}`, `its thread is held (task ${deadId} died: HttpError)`],
      ['/threads?show=held', `Task ${deadId} died: 401 Unauthorized HttpError`],
      ['/threads?show=held&queue=emails', 'another queue holds are under Stuck'],
      ['/threads?show=stuck&queue=emails', 'HttpError'],
    ] as const) {
      await expectText(await stage.open(path), text);
      expect(await page.getByRole('main').innerText()).not.toContain('CarrierError');
    }
  });

  it('says so when another hold or a death comes while the dialog of a hold is open', async () => {
    await stage.client.queues.put('strict', { onDeath: 'hold' });
    const item = { threadId: 'order-4712', payload: 1 };
    await stage.client.tasks.enqueueBatch('strict', [item, item]);
    const { id, leaseToken } = await takeOne(stage.client, 'strict');
    const page = await stage.open(pathOf(item.threadId));
    await page.getByRole('button', { name: 'Hold', exact: true }).click();
    await page.getByLabel('Reason').fill('A look');
    await stage.client.threads.hold(item.threadId, { reason: 'An audit' });
    await expectShown(page.getByLabel('Replace this hold'));
    await stage.client.tasks.fail(id, { leaseToken, error: { message: 'No' }, retryable: false });
    await page.getByRole('button', { name: 'Hold thread' }).click();

    await expectShown(toast(page, `stays held until somebody restarts, skips or drops task ${id}`));
  });
});
