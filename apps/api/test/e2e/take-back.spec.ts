import { describe, expect, it } from '@jest/globals';
import { expectHidden, expectShown, setUpConsole, toast } from '../support/console.js';
import { until } from '../support/eventually.js';
import { enqueue, makeDeadBatch, takeOne } from '../support/picture.js';

const stage = setUpConsole();

describe('a task that is held', () => {
  it('is taken back from its worker after a preview of what runs next', async () => {
    const { client } = stage;
    await client.queues.put('stuck', { keepaliveTimeoutMs: 3_600_000, backoff: { initialMs: 3_600_000 } });
    const first = await enqueue(client, 'stuck', { payload: 1, threadId: 'customer-42' });
    const second = await enqueue(client, 'stuck', { payload: 2, threadId: 'customer-42' });
    const { leaseToken } = await takeOne(client, 'stuck', 'worker-stuck');
    const { page, faults } = await stage.open('/threads/line?threadId=customer-42');
    await expectShown(page.getByRole('region', { name: 'Now' }).getByText('last heard'));

    await page.getByRole('button', { name: 'Take back' }).click();
    const dialog = page.getByRole('dialog', { name: `Take task ${first} back?` });
    await dialog.getByText(`${second} runs next in the thread.`).waitFor();
    await expectShown(dialog.getByText('overtakes this task'));
    await dialog.getByText('does not count').click();
    await dialog.getByText('The task may be dequeued again at once, as attempt 1.').waitFor();
    await dialog.getByText('counts, as after a lapse').click();
    await dialog.getByText(`${second} runs next in the thread.`).waitFor();
    await dialog.getByLabel('Reason').fill('it hangs');
    await dialog.getByRole('button', { name: 'Take back' }).click();

    await expectShown(toast(page, `Took ${first} back`));
    await expectHidden(page.getByRole('region', { name: 'Now' }).getByText('worker-stuck'));
    await expectShown(page.locator('main:focus-within'));
    expect((await client.tasks.get(first)).history).toMatchObject([{ error: { type: 'TAKEN_BACK' } }]);
    await expect(client.tasks.complete(first, { leaseToken })).rejects.toMatchObject({ code: 'lease_lost' });
    expect((await takeOne(client, 'stuck')).id).toBe(second);
    expect(faults).toEqual([]);
  });
});

describe('more than ten selected dead tasks', () => {
  it('are restarted by a plan', async () => {
    const ids = await makeDeadBatch(stage.client, 'planned', 12);
    const { page, faults } = await stage.open('/dlq?view=tasks&queue=planned');
    const rows = page.getByRole('table', { name: 'Dead tasks' }).getByRole('checkbox');
    await until('all rows', async () => (await rows.count()) > ids.length);
    await rows.first().check();

    await page.getByRole('button', { name: 'Plan the restart' }).click();
    await page.getByRole('heading', { name: 'Restart dead tasks' }).waitFor();
    await expectShown(page.getByText('tasks 12 selected'));
    await page.getByRole('button', { name: /^Restart 12/ }).click();

    await page.getByRole('heading', { name: /^Restart of 12 tasks/ }).waitFor();
    expect(faults).toEqual([]);
  });
});
