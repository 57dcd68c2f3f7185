// @slow It follows several paths in a browser.
import { beforeAll, describe, expect, it } from '@jest/globals';
import { makeDead } from '@spool/test-bed/support/operation-calls.js';
import { TaskCalls } from '@spool/test-bed/support/task-calls.js';
import { paletteField, rowsOf, rowWith, setUpConsole } from './support/console.js';
import { expectCount, expectParameter, expectShown } from './support/page-checks.js';

const stage = setUpConsole();
const calls = new TaskCalls(stage.spool.call);

describe('The search of dead tasks', () => {
  it.each([
    ['thread', { threadId: 'customer-42' }, 'customer-42'],
    ['limit key', { limitKey: 'acme' }, 'acme'],
    ['tag', { tags: ['invoice-7'] }, 'invoice-7'],
  ])('shows the tasks whose %s is the word, and keeps the focus', async (_, given, word) => {
    const [id] = await makeDead(calls, await calls.makeQueue(), [given, {}]);
    const page = await stage.open('/dlq');
    const search = page.getByRole('textbox', { name: 'Search dead tasks' });
    await search.fill(word);
    await search.press('Enter');
    await expectShown(rowWith(page, 'Dead tasks', id));
    await expectCount(rowsOf(page, 'Dead tasks'), 1);
    expect(await search.evaluate((input) => input === document.activeElement)).toBe(true);
  });

  it('still searches the errors for a word that is also a tag', async () => {
    await makeDead(calls, await calls.makeQueue(), [{}], { error: { message: 'stripe is down' } });
    await makeDead(calls, await calls.makeQueue(), [{ tags: ['stripe'] }]);
    const page = await stage.open('/dlq?q=stripe');
    await expectCount(rowsOf(page, 'Dead tasks'), 2);
    await page.getByRole('link', { name: 'By error' }).click();
    await expectParameter(page, 'q', 'stripe');
    await expectCount(rowsOf(page, 'Errors'), 2);
  });

  it('stays with the errors for a word of an error', async () => {
    await makeDead(calls, await calls.makeQueue(), [{}], { error: { message: 'a rare deadlock' } });
    const page = await stage.open('/dlq?q=deadlock');
    await expectCount(rowsOf(page, 'Errors'), 1);
  });
});

describe('A thread is found by its exact id', () => {
  const ids = [
    'customer:77',
    'Müller GmbH',
    ' padded ',
    'say "hi"',
    '"a\\b"',
    'a*z',
    '*',
    '9%_',
    '990077',
    '🧵 1',
    'state:dead',
    'error:',
    '-queue:x',
  ];
  const tasks = new Map<string, string>();
  beforeAll(async () => {
    const decoys = ['customer:770', 'GmbH Müller', 'padded', 'say hi', 'ab', 'abz', '9xy'];
    const all = [...ids, ...decoys];
    const dead = await makeDead(
      calls,
      await calls.makeQueue(),
      all.map((threadId) => ({ threadId })),
    );
    for (const id of dead) tasks.set((await calls.task(id)).threadId, id);
  });

  it.each([
    ['/dlq', 'Search dead tasks', 'Dead tasks'],
    ['/tasks', 'Filter tasks', 'Tasks'],
  ])('on %s, where no suggestions cover it @nightly', async (path, label, table) => {
    const page = await stage.open(path);
    const search = page.getByRole('textbox', { name: label });
    for (const threadId of ids) {
      await search.fill(threadId);
      await search.press('Enter');
      await expectShown(page.locator('.filter-chip'));
      await expectCount(rowsOf(page, table), 1);
      await expectShown(rowWith(page, table, tasks.get(threadId)));
      expect([threadId, await page.getByRole('listbox').isVisible()]).toEqual([threadId, false]);
      await page.keyboard.press('Backspace');
      await expectCount(page.locator('.filter-chip'), 0);
    }
  });

  it('in the palette @nightly', async () => {
    const page = await stage.open('/operations');
    await expectShown(page.getByRole('heading', { name: 'Operations' }));
    for (const threadId of ids) {
      await expectCount(paletteField(page), 0);
      await page.keyboard.press('Control+K');
      await paletteField(page).fill(threadId);
      await page.keyboard.press('Enter');
      await expectParameter(page, 'threadId', threadId);
    }
  });

  it('among the threads and in the audit log @nightly', async () => {
    const queue = await calls.makeQueue();
    for (const threadId of [' held ', 'held', 'session:7']) {
      await calls.enqueue(queue, { threadId });
      await stage.client.threads.hold(threadId, { reason: `for ${threadId.length}` });
    }
    const page = await stage.open('/audit');
    for (const threadId of [' held ', 'session:7']) {
      await page.getByLabel('Target (name or id)').fill(threadId);
      await expectShown(rowsOf(page, 'Audit entries').filter({ hasText: `for ${threadId.length}` }));
      await expectCount(rowsOf(page, 'Audit entries'), 1);
    }
    await page.goto(new URL('/threads?sort=size', page.url()).href);
    const read = page.waitForResponse(
      (response) => new URL(response.url()).searchParams.get('prefix') === ' held ',
    );
    await page.getByLabel('Begins with').fill(' held ');
    expect((await (await read).json()).items).toMatchObject([{ threadId: ' held ' }]);
  });

  it('and its deletion has no other thread, although the id has a star', async () => {
    const page = await stage.open('/tasks');
    await page.getByRole('textbox', { name: 'Filter tasks' }).fill('a*z');
    await page.keyboard.press('Enter');
    await expectParameter(page, 'q', String.raw`thread:"a\*z"`);
    await page.getByRole('button', { name: 'Change all' }).click();
    await page
      .getByText(/^Delete/)
      .first()
      .click();
    await expectParameter(page, 'thread', 'a*z');
    await expectParameter(page, 'q', null);
  });

  it('but a tag does not take the place of a filter, and a misspelt filter stays an error', async () => {
    const queue = await calls.makeQueue();
    await makeDead(calls, queue, [{ tags: [`queue:${queue}`, 'order:4711'] }, {}]);
    const page = await stage.open('/tasks');
    for (const text of [`queue:${queue}`, 'order:4711', 'stat:dead']) {
      await page.getByRole('textbox', { name: 'Filter tasks' }).fill(text);
      await page.keyboard.press('Enter');
    }
    await expectParameter(page, 'q', `queue:${queue} tag:"order:4711" stat:dead`);
    await expectShown(page.getByText('There is no filter "stat"'));
  });
});

describe('The switch between errors and tasks', () => {
  it('keeps the whole search, or says why it cannot', async () => {
    const page = await stage.open('/dlq?error=Timeout&q=slow&status=open');
    await page.getByRole('link', { name: 'By error' }).click();
    await expectParameter(page, 'q', 'errorType:Timeout slow');
    await page.getByRole('link', { name: 'By task' }).click();
    await expectParameter(page, 'status', 'open');
    await page.getByRole('textbox', { name: 'Search dead tasks' }).fill('attempts:1');
    await page.keyboard.press('Enter');
    await page.getByRole('button', { name: 'By error' }).hover();
    await expectShown(page.getByText('Errors cannot be searched by attempts.'));
  });

  it('finds the tasks of an error whose newest task does not match', async () => {
    const queue = await calls.makeQueue();
    for (const message of ['no zip2 here', 'no zip3 here'])
      await makeDead(calls, queue, [{}], { error: { message } });
    const page = await stage.open(`/dlq?queue=${queue}&q=error:zip2`);
    await expectCount(rowsOf(page, 'Errors').or(rowsOf(page, 'Dead tasks')), 1);
  });
});

describe('The audit log', () => {
  it('finds a queue whose name is a number, and its edits by either method', async () => {
    await stage.spool.call('PUT', '/v1/queues/2024', {});
    await stage.spool.call('PATCH', '/v1/queues/2024', { maxAttempts: 2 });
    await stage.spool.call('POST', '/v1/queues/2024/pause', {});
    const page = await stage.open('/audit?target=2024&action=queue.patch');
    await expectCount(rowsOf(page, 'Audit entries'), 2);
    await page.getByLabel('Target (name or id)').fill('202');
    await expectShown(page.getByText('must be a whole name or id'));
  });

  it('names the operator whose rights have changed, and finds the change by that name', async () => {
    const { body } = await stage.spool.call('POST', '/v1/operators', { username: 'ann', role: 'viewer' });
    await stage.spool.call('PATCH', `/v1/operators/${String(body.id)}`, { role: 'operator' });
    const page = await stage.open('/audit');
    await page.getByLabel('Target (name or id)').fill('ann');
    await expectParameter(page, 'target', 'ann');
    await expectCount(rowsOf(page, 'Audit entries'), 2);
    await expectShown(rowsOf(page, 'Audit entries').filter({ hasText: /operator ann.*viewer → operator/s }));
  });

  it('says that the payload of a schedule has changed', async () => {
    const schedule = { queue: await calls.makeQueue(), specs: [{ cron: '0 0 1 1 *' }] };
    for (const payload of [1, 2])
      await stage.spool.call('PUT', '/v1/schedules/nightly', { ...schedule, task: { payload } });
    const page = await stage.open('/audit?target=nightly');
    await expectShown(rowsOf(page, 'Audit entries').filter({ hasText: 'payload: changed' }));
  });
});
