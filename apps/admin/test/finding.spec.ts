// @slow It follows several paths in a browser.
import { describe, expect, it } from '@jest/globals';
import { makeDead } from '@spool/test-bed/support/operation-calls.js';
import { TaskCalls } from '@spool/test-bed/support/task-calls.js';
import { rowsOf, rowWith, setUpConsole } from './support/console.js';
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
    await expectCount(rowsOf(page, 'Errors'), 1);
  });

  it('stays with the errors for a word of an error', async () => {
    await makeDead(calls, await calls.makeQueue(), [{}], { error: { message: 'a rare deadlock' } });
    const page = await stage.open('/dlq?q=deadlock');
    await expectCount(rowsOf(page, 'Errors'), 1);
  });
});

describe('The audit log', () => {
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
