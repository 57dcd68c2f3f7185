// @nightly It follows long paths in a browser.
import { describe, expect, it } from '@jest/globals';
import { byHand } from '@spool/test-bed/support/database-faults.js';
import { eventually } from '@spool/test-bed/support/eventually.js';
import { enqueue, takeOne } from '@spool/test-bed/support/picture.js';
import { backdateEnqueues } from '@spool/test-bed/support/waits.js';
import { movePointerAway, paletteField, rowsOf, rowWith, setUpConsole } from './support/console.js';
import {
  expectCount,
  expectGone,
  expectNoBarrier,
  expectParameter,
  expectShown,
  expectSoundPage,
  picturesOf,
} from './support/page-checks.js';

const minutesAgo = (minutes: number): string => new Date(Date.now() - minutes * 60_000).toISOString();

const add = (queue: string, threadId: string, types: string[], more = {}) =>
  stage.client.tasks.enqueueBatch(
    queue,
    types.map((type) => ({ payload: 1, threadId, type, ...more })),
  );

const complete = async (queue: string, count: number) => {
  for (let done = 0; done < count; done += 1) {
    const { id, leaseToken } = await takeOne(stage.client, queue);
    await stage.client.tasks.complete(id, { leaseToken });
  }
};

const fail = async (queue: string, failure) => {
  const { id, leaseToken } = await takeOne(stage.client, queue);
  await stage.client.tasks.fail(id, { leaseToken, ...failure });
};

const unsupported = {
  type: 'Error',
  message: 'Could not charge order A-88213',
  stack:
    'Error: Could not charge order A-88213\n    at charge (/app/pay.js:9:1)\n' +
    'Caused by: RangeError: Currency XOF is not supported\n    at convert (/app/pricing.js:41:3)',
};

const stage = setUpConsole(async ({ client, spool }) => {
  for (const queue of ['orders', 'crm', 'exports', 'meters'])
    await client.queues.put(queue, { keepaliveTimeoutMs: 3_600_000, onDeath: 'hold', retryOrder: 'block' });
  await add('orders', 'customer-4711', ['order', 'verify', 'charge-card', 'pack', 'ship', 'invoice']);
  await complete('orders', 2);
  await fail('orders', { error: unsupported, retryable: false });
  await add('crm', 'account-88', Array(214).fill('sync-contact'), {
    scheduledAt: minutesAgo(19),
  });
  await add('exports', 'tenant-acme', ['export-ledger', 'send-report'], { scheduledAt: minutesAgo(12) });
  await byHand(spool, 'UPDATE thread_holds SET held_at = held_at - INTERVAL 25 MINUTE');
  await backdateEnqueues(spool, 'crm', 'exports');
  await fail('crm', { error: { type: 'HTTP_503', message: 'The CRM is down' }, retryAfterMs: 240_000 });
  for (const [threadId, done] of [
    ['order-20417', 2],
    ['order-20418', 1],
    ['order-20421', 0],
  ] as const) {
    await add('orders', threadId, ['charge', 'pack', 'ship']);
    await complete('orders', done);
    await takeOne(client, 'orders', `shop-${done + 1}`);
  }
  await add('orders', 'order-20417', ['ask-for-review'], { delayMs: 3 * 86_400_000 + 600_000 });
  await add('meters', 'device-7f3a', Array(18).fill('reading'));
  await complete('meters', 8);
  await takeOne(client, 'meters', 'ingest-3');
  await eventually('the sample', async () =>
    (await client.threads.strips()).items.length === 7 ? true : null,
  );
});

const row = (threadId: string) => rowWith(stage.tab.page, 'Threads', threadId);
const threadIds = () => stage.tab.page.locator('td.strip-thread a').allInnerTexts();

describe('Threads', () => {
  it('begins with the stuck threads, each with its wait, its cause and its action', async () => {
    const page = await stage.open('/threads');

    await expectShown(row('customer-4711').getByText('Currency XOF is not supported'));
    await expectShown(row('customer-4711').getByRole('button', { name: 'Restart in front' }));
    await expectShown(row('account-88').getByText('Blocked for 19 min'));
    await expectShown(row('account-88').getByRole('button', { name: 'Retry now' }));
    await expectShown(row('tenant-acme').getByText('No worker asks for tasks of exports.'));
    await expectShown(row('device-7f3a').getByRole('link', { name: 'reading ×8, completed' }));
    expect((await threadIds()).slice(0, 3)).toEqual(['customer-4711', 'account-88', 'tenant-acme']);
    await expectSoundPage(page, 'Currency XOF', picturesOf('threads'));
  });

  it('leads by keyboard to a thread, along its strip, and to the panel of a chip', async () => {
    const page = await stage.open('/threads');
    await expectShown(row('customer-4711'));
    for (const key of ['j', 'Enter']) await page.keyboard.press(key);
    const panel = page.getByRole('region', { name: 'Selected task' });
    await expectShown(panel.getByRole('button', { name: 'Show the trace' }));
    await expectShown(panel.getByText('Currency XOF is not supported'));

    await page.getByRole('button', { name: 'charge-card dead' }).focus();
    for (const key of ['ArrowRight', 'Enter']) await page.keyboard.press(key);
    await expectShown(page.getByRole('button', { name: 'pack, waiting', pressed: true }));
    await expectShown(panel.getByText('Why this task?'));

    await panel.getByRole('link', { name: /^\d+$/ }).first().click();
    const place = page.getByRole('region', { name: 'Place in its thread' });
    await expectShown(place.locator('[data-selected=true]', { hasText: 'pack' }));
  });

  it.each([
    ['?sort=size', 'account-88', 'Largest'],
    ['?sort=oldest', 'customer-4711', 'All'],
    ['?prefix=tenant', 'tenant-acme', 'All'],
  ])('opens the address %s', async (search, first, view) => {
    const page = await stage.open(`/threads${search}`);
    await expectShown(page.getByRole('button', { name: view, exact: true, pressed: true }));
    await expectShown(page.getByRole('table', { name: 'Threads' }).getByRole('row').nth(1).getByText(first));
  });

  it('gives its first five strips to the overview', async () => {
    const page = await stage.open('/');
    await expectCount(page.locator('.strip-row'), 5);
  });

  it('keeps its rows in place under the pointer, and orders them when the pointer leaves', async () => {
    const { client } = stage;
    await client.queues.put('steady', {});
    for (const threadId of ['steady-1', 'steady-2']) {
      await enqueue(client, 'steady', { payload: 1, threadId, delayMs: 3_600_000 });
      await client.threads.hold(threadId, { reason: 'An audit' });
    }
    const page = await stage.open('/threads?queue=steady');
    await row('steady-2').hover();

    await client.threads.release('steady-1');
    await expectShown(row('steady-1').getByText('No longer in this list'));
    expect(await threadIds()).toEqual(['steady-1', 'steady-2']);

    await movePointerAway(page);
    await expectGone(row('steady-1'));
  });

  it.each(['pointer', 'focus'])('says nothing false under a resting %s, and reports a death', async (use) => {
    const { client } = stage;
    await client.queues.put(use, { onDeath: 'hold' });
    await add(use, `${use}-ends`, ['sync']);
    const { id, leaseToken } = await takeOne(client, use);
    const page = await stage.open(`/threads?queue=${use}&prefix=${use}&show=active`);
    const ends = row(`${use}-ends`);
    await expectShown(ends.getByText(/^running/));
    await (use === 'pointer' ? ends.hover() : ends.getByRole('link').first().focus());

    await client.tasks.complete(id, { leaseToken });
    await expectShown(ends.getByText('No longer in this list'));
    await expectCount(ends.locator('.chip'), 0);
    await add(use, `${use}-dies`, ['sync']);
    await fail(use, { error: unsupported, retryable: false });
    await page.getByRole('button', { name: '1 more stuck' }).click();

    await expectShown(row(`${use}-dies`).getByRole('button', { name: 'Restart in front' }));
    await expectGone(ends);
  });

  it('hides the status of a task that has left a table under the pointer', async () => {
    await stage.client.queues.put('table', {});
    await add('table', 'table', ['first', 'second']);
    const { id, leaseToken } = await takeOne(stage.client, 'table');
    await enqueue(stage.client, 'table', { payload: 1 });
    await takeOne(stage.client, 'table');
    const page = await stage.open('/tasks?q=queue:table state:running');
    await rowWith(page, 'Tasks', id).hover();
    await stage.client.tasks.complete(id, { leaseToken });

    const removed = page.locator('[data-removed=true]');
    await expectShown(removed);
    expect(await removed.getByText('running').isVisible()).toBe(false);
  });

  it('fills only the button of the row in use', async () => {
    const page = await stage.open('/threads?queue=orders');
    const fill = `getComputedStyle(document.querySelector('.strip-row button')).backgroundColor`;
    await expectShown(row('customer-4711'));
    expect(await page.evaluate(fill)).toBe('rgb(255, 255, 255)');
    await page.keyboard.press('j');
    expect(await page.evaluate(fill)).toBe('rgb(67, 56, 202)');
  });

  it('tells long names apart, and gives no cause that it does not know', async () => {
    await stage.client.queues.put('java', {});
    const classes = ['ReserveStock', 'PublishStockLevels', 'ReconcileInventoryJob'];
    for (const name of classes)
      await add(
        'java',
        name,
        [name, 'NotifyCustomer'].map((one) => `com.example.warehouse.${one}`),
        { scheduledAt: minutesAgo(9) },
      );
    await backdateEnqueues(stage.spool, 'java');
    await takeOne(stage.client, 'java');
    const page = await stage.open('/threads?queue=java&show=all');

    await expectShown(row('PublishStockLevels').getByText('The task is ready in queue java.'));
    for (const name of classes)
      await expectShown(row(name).locator('.strip-front').getByText(name.slice(0, 16)));
    const cut = `[...document.querySelectorAll('.chip-name')].filter((name) => name.scrollWidth > name.clientWidth).length`;
    expect(await page.evaluate(cut)).toBe(0);
    await expectNoBarrier(page);
  });

  it('does not repeat a hold above the strip of its thread', async () => {
    const { client, spool } = stage;
    for (const queue of ['first', 'second']) await client.queues.put(queue, { onDeath: 'hold' });
    await add('first', 'told', ['charge'], { scheduledAt: minutesAgo(20) });
    await fail('first', { error: unsupported, retryable: false });
    await add('second', 'told', ['ship'], { scheduledAt: minutesAgo(10) });
    await backdateEnqueues(spool, 'second');
    await eventually(
      'the problem',
      async () => (await client.problems.list()).items.find(({ subject }) => subject.id === 'told') ?? null,
    );
    const page = await stage.open('/threads/line?threadId=told');

    await expectShown(page.getByRole('region', { name: 'Hold' }));
    await expectGone(page.getByText('is blocked by a hold'));
  });

  it('shows whole ids and a known cause at once, and leads from `j` into the strip', async () => {
    await stage.client.queues.put('halted', {});
    await stage.client.queues.pause('halted');
    const threadId = '3f2b8c1e-7a4d-4e9b-a1c6-5d8e2f7b9c04';
    await add('halted', threadId, ['sync']);
    const page = await stage.open('/threads?queue=halted&sort=oldest');
    await expectShown(row(threadId).getByText('Queue halted is paused.'));
    await expectShown(row(threadId).getByRole('link', { name: 'Open queue' }));
    const cut = `[...document.querySelectorAll('td.strip-thread *')].filter((part) => part.scrollWidth > part.clientWidth).length`;
    expect(await page.evaluate(cut)).toBe(0);

    for (const key of ['j', 'ArrowRight']) await page.keyboard.press(key);
    await expectShown(row(threadId).locator('.chip:focus'));
  });

  it('keeps apart two threads of one id, and says that the dead task of a hold is gone', async () => {
    await stage.client.queues.put('common', { threadScope: 'installation', onDeath: 'hold' });
    await stage.client.queues.put('own', { threadScope: 'queue', onDeath: 'hold' });
    for (const queue of ['common', 'own']) {
      await add(queue, 'twin', [`${queue}-first`, `${queue}-second`]);
      await fail(queue, { error: unsupported, retryable: false });
    }
    const page = await stage.open('/threads/line?threadId=twin');
    const tasks = rowsOf(page, 'Tasks of the thread');
    await expectShown(tasks.getByText('common-first'));
    await expectCount(tasks, 2);

    const [{ id }] = (await stage.client.deadTasks.list({ queue: 'own' })).items;
    await stage.client.deadTasks.delete([id]);
    await stage.open('/threads?queue=own');
    await expectShown(page.getByText(`Task ${id} died and is gone.`));
  });

  it('is offered by the palette beside a task of the same number, and Enter alone opens neither', async () => {
    await stage.client.queues.put('rivals', {});
    const id = await enqueue(stage.client, 'rivals', { payload: 1 });
    await add('rivals', `client-${id}`, ['sync']);
    await stage.client.threads.hold(`client-${id}`, { reason: 'An audit' });
    const page = await stage.open('/workers');
    await expectShown(page.getByRole('heading', { name: 'Workers' }));
    await page.keyboard.press('ControlOrMeta+k');
    await paletteField(page).fill(id);
    await page.keyboard.press('Enter');
    await expectShown(page.getByText(`Thread client-${id}`));
    await page.keyboard.press('Enter');
    await expectCount(page.locator('[data-action][data-selected]'), 0);
    expect(new URL(page.url()).pathname).toBe('/workers');

    for (const key of ['ArrowDown', 'Enter']) await page.keyboard.press(key);
    await expectShown(page.getByRole('heading', { name: `Thread client-${id}` }));
  });
});

describe('Workers', () => {
  it('finds a worker beyond the first page by a part of its id, and keeps the filter in the address', async () => {
    await stage.client.queues.put('fleet', {});
    for (const workerId of [...Array.from({ length: 101 }, (_, at) => `fleet-${at}`), 'zone-Ü_50%-b'])
      await stage.spool.call('POST', '/v1/queues/fleet/dequeue', { workerId });
    const page = await stage.open('/workers');

    await page.getByLabel('Name contains').fill('ü_50%');
    await expectParameter(page, 'name', 'ü_50%');
    await page.reload();

    await expectShown(rowWith(page, 'Workers', 'zone-Ü_50%-b'));
    await expectCount(rowsOf(page, 'Workers'), 1);
  });
});
