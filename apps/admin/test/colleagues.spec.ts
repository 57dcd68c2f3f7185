// @slow It follows the changes of two people in a browser.
import { expect, it } from '@jest/globals';
import { signInNew } from '@spool/test-bed/support/callers.js';
import { makeDead } from '@spool/test-bed/support/operation-calls.js';
import { freshName } from '@spool/test-bed/support/spool.js';
import { repeat, TaskCalls } from '@spool/test-bed/support/task-calls.js';
import type { Page } from 'playwright-core';
import { chooseAction, rowsOf, rowWith, setUpConsole, toast } from './support/console.js';
import { expectGone, expectNoBarrier, expectShown, expectText } from './support/page-checks.js';

const stage = setUpConsole();
const table = 'Limit keys';
const calls = () => new TaskCalls(stage.spool.call);
const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });
const overrideOf = async (queue: string) => (await stage.client.overrides.list({ queue })).items[0];

/** Lets a colleague's change arrive between the next click and its request. */
const overtake = (page: Page, path: string, change: () => Promise<unknown>) =>
  page.route(`**/${path}`, (route) => change().then(() => route.continue()), { times: 1 });

it('Resume leaves a newer pause of a key or a queue', async () => {
  const [queue, { overrides, queues }] = [await calls().makeQueue(), stage.client];
  await overrides.pause(queue, 'acme', { reason: 'down' });
  await queues.pause(queue, { reason: 'deploy' });
  const page = await stage.open(`/queues/${queue}`);

  await overtake(page, 'overrides/resume', () => overrides.pause(queue, 'acme', { reason: 'LEGAL HOLD' }));
  await button(page, `Resume key acme in ${queue}`).click();
  await expectShown(toast(page, /not resumed.*LEGAL HOLD/));
  await expectShown(rowWith(page, table, 'acme').getByText('LEGAL HOLD'));
  await button(page, `Resume key acme in ${queue}`).click();
  await expectShown(toast(page, 'Resumed key acme'));

  await overtake(page, `${queue}/resume`, () => queues.pause(queue, { reason: 'AUDIT' }));
  await button(page, `Resume ${queue}`).click();
  await expectShown(toast(page, /not changed.*AUDIT/));
  expect(await queues.get(queue)).toMatchObject({ paused: true, pauseReason: 'AUDIT' });
});

it('Set limits shows newer limits before it replaces them, and their removal can be undone', async () => {
  const queue = await calls().makeQueue({ limits: { perKey: { maxInProgress: 5 } } });
  const { overrides } = stage.client;
  await overrides.setLimits(queue, 'big', { maxInProgress: 4 });
  const page = await stage.open(`/queues/${queue}`, await signInNew(stage.spool, { role: 'operator' }));
  await chooseAction(page, 'Change limits…', 'Actions for key big');
  await page.getByLabel('Tasks in progress').fill('2');
  await overrides.setLimits(queue, 'big', { rate: { tasks: 1, perMs: 1_000 }, reason: 'flood' });
  await expectShown(page.getByText(/The key is now limited to .*\(flood\)/));

  await button(page, 'Set limits').click();
  await expectText(page, 'The key has got new limits meanwhile');
  expect((await overrideOf(queue)).limits.reason).toBe('flood');
  await expectNoBarrier(page);
  await button(page, 'Set limits').click();
  await expectShown(rowWith(page, table, 'big').getByText('Limited to 2 in progress'));

  await chooseAction(page, 'Remove limits', 'Actions for key big');
  await expectGone(rowWith(page, table, 'big'));
  await button(page, 'Undo').click();
  await expectShown(rowWith(page, table, 'big').getByText('Limited to 2 in progress'));

  await overrides.setLimits(queue, 'vip', { maxInProgress: 9 });
  await chooseAction(page, 'Remove limits', 'Actions for key vip');
  await expectShown(toast(page, 'Removed the limits of key vip'));
  await expectGone(button(page, 'Undo'));
});

it('A key’s dialog shows a pause that has overtaken its own @nightly', async () => {
  const queue = await calls().makeQueue();
  await calls().enqueue(queue, { limitKey: 'acme' });
  const page = await stage.open(`/queues/${queue}`);
  await button(page, `Pause key acme in ${queue}`).click();
  await overtake(page, 'overrides/pause', () =>
    stage.client.overrides.pause(queue, 'acme', { reason: 'HOLD' }),
  );
  await button(page, 'Pause key').click();
  await expectShown(page.getByRole('dialog').getByText('Key acme is paused (HOLD)'));
  expect((await overrideOf(queue)).pause.setBy).toMatch(/^key:/);
});

it('Reopen leaves an error whose note the page has not shown @nightly', async () => {
  const queue = await calls().makeQueue();
  await makeDead(calls(), queue, [{}]);
  const { deadTasks } = stage.client;
  const [{ group }] = (await deadTasks.groups({ queue })).items;
  await deadTasks.updateGroup(group, { status: 'resolved', note: 'mended' });
  const page = await stage.open(`/dlq?group=${group}`);
  await expectShown(button(page, 'Reopen'));
  await overtake(page, `groups/${group}`, () =>
    deadTasks.updateGroup(group, { status: 'resolved', note: 'do not restart' }),
  );
  await button(page, 'Reopen').click();
  await expectShown(toast(page, 'do not restart'));
  expect(await deadTasks.getGroup(group)).toMatchObject({ status: 'resolved' });
});

it('A viewer sees the dead key first, its present details, and who has paused it @nightly', async () => {
  const [queue, threadId] = [await calls().makeQueue(), freshName('order')];
  await makeDead(calls(), queue, [{ limitKey: 'sick' }]);
  await calls().enqueueBatch(queue, repeat(3, { limitKey: 'busy', threadId }));
  const { key } = await stage.client.apiKeys.create({ name: 'deploy', scopes: ['operate'] });
  const call = stage.spool.callWith(key);
  const viewer = await signInNew(stage.spool, { role: 'viewer' });
  const page = await stage.open(`/limit-keys?queue=${queue}`, viewer);
  await expectShown(rowsOf(page, table).first().getByText('sick'));

  await chooseAction(page, 'Details', 'Actions for key sick');
  await call('POST', `/v1/queues/${queue}/overrides/pause`, { limitKey: 'sick' });
  await expectShown(page.getByRole('dialog').getByText('by key deploy'));

  await call('POST', `/v1/threads/${threadId}/hold`, { reason: 'audit' });
  await stage.open(`/threads/line?threadId=${threadId}`, viewer);
  await expectText(page, 'by key deploy: audit');
});

it('A link opens an audit entry that the list does not have @nightly', async () => {
  const queue = await calls().makeQueue();
  const [{ id }] = (await stage.client.audit.list({ target: `queue:${queue}` })).items;
  const page = await stage.open(`/audit?action=session.begin&open=${id}`);
  await expectShown(
    page
      .getByRole('complementary', { name: `Audit entry ${id}` })
      .getByText(queue)
      .first(),
  );
  await stage.open('/audit?open=nothing');
  await expectText(page, 'No such entry');
});
