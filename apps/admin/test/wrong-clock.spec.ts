// @nightly It follows long paths in a browser.
import { describe, expect, it } from '@jest/globals';
import { until } from '@spool/test-bed/support/eventually.js';
import { enqueue, takeOne } from '@spool/test-bed/support/picture.js';
import { setUpConsole } from './support/console.js';
import { expectShown, expectText } from './support/page-checks.js';

const stage = setUpConsole();
const minuteMs = 60_000;

const setClock = (minutes: number) => stage.tab.page.clock.setSystemTime(Date.now() + minutes * minuteMs);

describe.each([
  ['ahead', 10],
  ['behind', -10],
])('a browser whose clock is ten minutes %s', (queue, minutes) => {
  it('shows the true lease, and stays live when the clock is changed', async () => {
    const { client } = stage;
    await client.queues.put(queue, { keepaliveTimeoutMs: 5 * minuteMs - 2_000 });
    await enqueue(client, queue, { threadId: queue, payload: 1 });
    await takeOne(client, queue);
    await setClock(minutes);
    const page = await stage.load(`/threads/line?threadId=${queue}`);
    const lease = page.locator('.lease-end');
    expect(await lease.innerText()).toContain('the lease lapses in 4 min');

    await setClock(-minutes);
    for (const size of [2, 3]) {
      await enqueue(client, queue, { threadId: queue, payload: 1 });
      await expectText(page, `${size} tasks waiting or running`);
    }
    expect(await lease.innerText()).toContain('the lease lapses in 4 min');
    await expectShown(page.getByLabel('Live data').filter({ hasText: /^Live$/ }));
  });

  it("sends the server's time for Run now", async () => {
    const { client } = stage;
    await client.queues.put('later', {});
    const id = await enqueue(client, 'later', { payload: 1, delayMs: 60 * minuteMs });
    await setClock(minutes);
    const page = await stage.load(`/tasks/${id}`);
    await page.getByRole('button', { name: 'Reschedule' }).click();
    await page.getByRole('button', { name: 'Run now' }).click();

    await until('the task to be ready', async () => (await client.tasks.get(id)).phase === 'ready');
    expect(Date.now() - Date.parse((await client.tasks.get(id)).scheduledAt)).toBeLessThan(minuteMs);
  });
});
