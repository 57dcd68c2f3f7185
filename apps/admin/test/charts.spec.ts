// @nightly It follows long paths in a browser.
import { describe, expect, it } from '@jest/globals';
import { holdRequests, setUpConsole } from './support/console.js';
import { expectGone, expectShown } from './support/page-checks.js';

const stage = setUpConsole();

describe('charts', () => {
  it('say that they load, and then that nothing happened', async () => {
    await stage.client.queues.put('quiet', {});
    const release = await holdRequests(stage.tab.page, /\/v1\/statistics\?/);
    const page = await stage.open('/queues/quiet');
    const run = page.getByRole('figure', { name: /^Run/ });
    await expectShown(run.getByText('Loading…'));
    release();
    await expectShown(run.getByText('No task in this time'));
    await expectGone(page.getByText('Loading…'));
  });

  it('count a first task at once, and draw its run as the API has it', async () => {
    await stage.client.queues.put('first', {});
    const page = await stage.open('/queues/first');
    const run = page.getByRole('figure', { name: /^Run/ });
    await expectShown(run.getByText('No task in this time'));

    await stage.spool.call('POST', '/v1/queues/first/tasks', { payload: 1 });
    const { body } = await stage.spool.call('POST', '/v1/queues/first/dequeue', { workerId: 'worker' });
    const [{ id, leaseToken }] = body.tasks;
    await stage.spool.call('POST', `/v1/tasks/${id}/complete`, { leaseToken });

    await expectShown(page.getByRole('figure', { name: /^Tasks per minute/ }).getByText('completed1'));
    expect(await run.locator('.chart-dot').count()).toBe(2);
    const { points } = await stage.client.statistics.get({ queue: 'first' });
    const p95Ms = points.findLast((point) => point.run !== null)?.run?.p95Ms;
    const [{ startedAt, endedAt }] = (await stage.client.tasks.get(id)).history;
    expect(p95Ms).toBe(Date.parse(endedAt) - Date.parse(startedAt));
  });
});
