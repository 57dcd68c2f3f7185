// @nightly It follows long paths in a browser.
import { expect, it } from '@jest/globals';
import { signInNew } from '@spool/test-bed/support/callers.js';
import { until } from '@spool/test-bed/support/eventually.js';
import { makeDead } from '@spool/test-bed/support/operation-calls.js';
import { freshName } from '@spool/test-bed/support/spool.js';
import { repeat, TaskCalls } from '@spool/test-bed/support/task-calls.js';
import { chooseAction, paletteField, rowsOf, rowWith, setUpConsole, toast } from './support/console.js';
import {
  expectCount,
  expectGone,
  expectNoBarrier,
  expectRowCount,
  expectShown,
  expectSoundPage,
  expectText,
} from './support/page-checks.js';

const stage = setUpConsole();
const table = 'Limit keys';
const calls = () => new TaskCalls(stage.spool.call);
const pause = (queue: string, limitKey: string) =>
  stage.spool.call('POST', `/v1/queues/${queue}/overrides/pause`, { limitKey, reason: 'partner down' });

it('An operator pauses a customer in its queues from the palette, and every page says so @slow', async () => {
  const [first, second] = [await calls().makeQueue(), await calls().makeQueue()];
  const [limitKey, threadId] = ['customer-5150', freshName('order')];
  const { id } = await calls().enqueue(first, { limitKey, threadId });
  await calls().enqueue(second, { limitKey });
  const page = await stage.open(`/queues/${first}`);
  await expectShown(rowWith(page, table, limitKey));
  await page.keyboard.press('Control+K');
  await paletteField(page).fill(limitKey);
  await expectText(page, `Tasks with limit key ${limitKey}`);
  await page.getByText(`Pause limit key ${limitKey}`).click();
  await page.getByLabel('Reason').fill('<b>flood</b>');
  await expectNoBarrier(page);
  await page.getByRole('dialog').getByRole('button', { name: 'Pause key', exact: true }).click();
  await expectShown(rowWith(page, table, limitKey).getByText('<b>flood</b>'));
  expect([await calls().dequeue(first), await calls().dequeue(second)]).toEqual([[], []]);
  await expectText(page, `paused key ${limitKey} in ${first}`);

  const cause = `${limitKey} is paused (<b>flood</b>) in ${first} by admin`;
  await chooseAction(page, 'What runs next');
  await expectText(page, `waits because key ${cause}`);
  await stage.open(`/tasks/${id}`);
  await expectText(page, `key ${cause}. It runs when its key is resumed.`);
  await stage.open(`/threads?prefix=${threadId}`);
  await expectText(page, `Key ${cause}.`);
  await stage.open(`/queues/${first}`);
  await page.getByRole('button', { name: `Resume key ${limitKey}` }).click();
  await expectShown(page.getByRole('button', { name: `Pause key ${limitKey}` }));
  expect(await calls().dequeue(first)).toHaveLength(1);
});

it('An operator may lower the limits of a key but not raise them, and a viewer may do neither', async () => {
  const queue = await calls().makeQueue({ limits: { perKey: { maxInProgress: 3 } } });
  await calls().enqueueBatch(queue, repeat(5, { limitKey: 'big' }));
  const page = await stage.open(`/queues/${queue}`, await signInNew(stage.spool, { role: 'operator' }));
  await chooseAction(page, 'Limit…', 'Actions for key big');
  await page.getByRole('button', { name: 'Set limits' }).click();
  await expectText(page, 'Enter this limit, a rate or both.');
  await page.getByLabel('Tasks in progress').fill('9');
  await page.getByRole('button', { name: 'Set limits' }).click();
  await expectShown(toast(page, /were not set.*needs the permission "admin"/));
  await page.getByLabel('Tasks in progress').fill('1');
  await page.getByRole('button', { name: 'Set limits' }).click();
  await expectShown(rowWith(page, table, 'big').getByText('Limited to 1 in progress'));
  await chooseAction(page, 'Pause a key');
  await page.getByRole('textbox', { name: 'Limit key' }).fill('quiet');
  await page.getByLabel('Lasts').selectOption('an hour');
  await page.getByRole('button', { name: 'Pause key', exact: true }).click();
  await expectShown(rowWith(page, table, 'quiet').getByText(/^in /));
  await chooseAction(page, 'Remove limits', 'Actions for key big');
  await expectShown(rowWith(page, table, 'big').getByText('0 of 3'));
  await expectGone(page.getByText('Limited to'));

  await stage.open(`/queues/${queue}`, await signInNew(stage.spool, { role: 'viewer' }));
  for (const name of ['Resume key quiet', 'Pause key big'])
    await expectShown(page.getByRole('button', { name, disabled: true }));
  await page.getByRole('button', { name: 'Actions for key big' }).click();
  await expectShown(page.getByRole('menuitem', { name: 'Limit…', disabled: true }));
  expect(await page.getByRole('menuitem', { disabled: false }).allTextContents()).toEqual(['Details']);
});

it('A temporary limit says what applies after its end', async () => {
  const queue = await calls().makeQueue();
  await stage.client.overrides.setLimits(queue, 'big', { maxInProgress: 4 });
  const page = await stage.open(`/queues/${queue}`);
  await chooseAction(page, 'Change limits…', 'Actions for key big');
  await page.getByLabel('Tasks in progress').fill('1');
  await page.getByLabel('Lasts').selectOption('an hour');
  await expectText(page, 'applies: no limit. The key’s present limits (4 in progress) do not return.');
  await expectNoBarrier(page);
  await page.getByRole('button', { name: 'Set limits' }).click();
  await expectShown(rowWith(page, table, 'big').getByText('1 in progress, then no limit'));
});

it('The page of a queue leads to all its paused keys, which have a filter', async () => {
  const queue = await calls().makeQueue();
  await calls().enqueue(queue, { limitKey: 'running' });
  for (let index = 10; index < 32; index += 1) await pause(queue, `key-${index}`);
  // Spool caches its problems, and one that appears on the open page moves the table.
  await until('the problem', async () => (await stage.client.problems.list({ queue })).items.length > 0);
  const page = await stage.open(`/queues/${queue}`);
  await expectSoundPage(page, table);
  await page.getByRole('link', { name: '22 paused or limited' }).click();
  await expectRowCount(page, table, 22);
  await page.getByLabel('Complete key').fill('key-11');
  await expectShown(rowWith(page, table, 'key-11'));
  await expectCount(rowsOf(page, table), 1);
});

it('A restart whose canary task has a paused key says so, and can go on without it', async () => {
  const queue = await calls().makeQueue({ maxAttempts: 1 });
  for (const limitKey of ['down', 'up', 'up']) {
    await calls().enqueue(queue, { limitKey });
    await calls().fail([await calls().takeOne(queue)]);
  }
  for (const limitKey of ['down', 'up']) await pause(queue, limitKey);
  const { id } = await stage.client.operations.create({
    action: 'restart',
    filter: { queue },
    canaryPerGroup: 1,
  });
  const page = await stage.open(`/operations/${id}`);
  await expectText(page, `Restarted tasks wait, because key down is paused (partner down) in ${queue}`);
  await page.getByRole('button', { name: 'Restart 2 anyway' }).click();
  await page.getByRole('button', { name: 'Go on without a canary' }).click();
  await until('the other tasks', async () => (await calls().queue(queue)).counts.ready === 3);
});

it.each(['canary', 'canaryPerGroup'])(
  'A restart with %s can go on while a canary task is retried',
  async (option) => {
    const queue = await calls().makeQueue();
    await makeDead(
      calls(),
      queue,
      ['down', 'down', 'up', 'up'].map((limitKey) => ({ limitKey })),
    );
    const { id } = await stage.client.operations.create({
      action: 'restart',
      filter: { queue },
      [option]: 2,
    });
    await until('the canary tasks', async () => (await calls().queue(queue)).counts.ready === 2);
    const { down, up } = Object.groupBy(await calls().dequeue(queue, { max: 2 }), ({ limitKey }) => limitKey);
    await calls().fail(down, {
      error: { type: 'HTTP_503', message: 'Service Unavailable' },
      retryAfterMs: 3_600_000,
    });
    await calls().complete(up);
    const page = await stage.open(`/operations/${id}`);
    await expectText(page, '1 restarted task is failing.');
    await expectCount(page.getByRole('button', { name: 'Restart 2 anyway' }), option === 'canary' ? 0 : 1);
    await page.getByRole('button', { name: 'Go on anyway' }).press('Enter');
    await page.getByRole('button', { name: 'Go on without a canary' }).press('Enter');
    await expectText(page, 'All are restarted');
    await expectGone(page.getByRole('button', { name: 'Go on anyway' }));
  },
);

const overrideOf = async (queue: string) => (await stage.client.overrides.list({ queue })).items[0];

it('A shorter pause says that it changed nothing, until the operator chooses to shorten @slow', async () => {
  const queue = await calls().makeQueue();
  await pause(queue, 'acme');
  const page = await stage.open(`/queues/${queue}`);
  await chooseAction(page, 'Pause a key');
  await page.getByRole('textbox', { name: 'Limit key' }).fill('acme');
  await expectText(page, 'That pause has no end.');
  await page.getByLabel('Lasts').selectOption('15 minutes');
  const submit = page.getByRole('button', { name: 'Pause key', exact: true });
  await submit.click();
  await expectText(page, `Nothing changed in ${queue}`);
  await expectGone(toast(page, /Paused key/));
  expect((await overrideOf(queue)).pause.until).toBeNull();
  await page.getByLabel('Shorten a longer pause to 15 minutes').check();
  await expectNoBarrier(page);
  await submit.click();
  await expectText(page, `Paused key acme in ${queue} for 15 minutes`);
  expect((await overrideOf(queue)).pause).toMatchObject({
    until: expect.any(String),
    reason: 'partner down',
  });
});

it('A changed limit keeps its end, unless the operator chooses another @slow', async () => {
  const queue = await calls().makeQueue();
  const { limits } = await stage.client.overrides.setLimits(queue, 'big', {
    maxInProgress: 4,
    forMs: 3_600_000,
  });
  const page = await stage.open(`/queues/${queue}`);
  const endAfterSetting = async (slots: number) => {
    await page.getByLabel('Tasks in progress').fill(String(slots));
    await page.getByRole('button', { name: 'Set limits' }).click();
    await expectShown(rowsOf(page, table).getByText(`${slots} in progress`));
    await expectGone(page.getByRole('dialog'));
    return (await overrideOf(queue)).limits.until;
  };
  await chooseAction(page, 'Change limits…', 'Actions for key big');
  expect(await endAfterSetting(3)).toBe(limits.until);
  await chooseAction(page, 'Limit a key');
  await page.getByRole('textbox', { name: 'Limit key' }).fill('big');
  expect(await endAfterSetting(2)).toBe(limits.until);
  await chooseAction(page, 'Change limits…', 'Actions for key big');
  await page.getByLabel('Lasts').selectOption('until somebody ends it');
  expect(await endAfterSetting(1)).toBeNull();
});

it('Queues names a paused customer, and the palette resumes it @slow', async () => {
  const [queue, limitKey] = [await calls().makeQueue(), freshName('customer')];
  await calls().enqueue(queue, { limitKey });
  await pause(queue, limitKey);
  const page = await stage.open(`/queues?name=${queue}`);
  const badge = rowsOf(page, 'Queues').filter({ hasText: limitKey }).getByText('1 key paused');
  await expectShown(badge);
  await expectNoBarrier(page);
  await page.keyboard.press('Control+K');
  await paletteField(page).fill(limitKey);
  await expectText(page, `Paused in ${queue}`);
  await expectGone(page.getByRole('dialog').getByText(`Pause limit key ${limitKey}`));
  await page.getByText(`Resume limit key ${limitKey}`).click();
  await expectText(page, `Resumed key ${limitKey} in ${queue}`);
  await expectGone(badge);
  expect(await calls().dequeue(queue)).toHaveLength(1);
});

it('A pause of a queue leaves the pause that somebody made while its dialog was open', async () => {
  const queue = await calls().makeQueue();
  const page = await stage.open(`/queues?name=${queue}`);
  await page.getByRole('button', { name: `Pause ${queue}` }).click();
  await stage.client.queues.pause(queue, { reason: 'a migration' });
  await expectText(page, 'a migration');
  await page.getByRole('dialog').getByRole('button', { name: 'Pause queue' }).click();
  await expectText(page, `${queue} is already paused, so nothing changed`);
  expect(await calls().queue(queue)).toMatchObject({ pauseReason: 'a migration' });
});
