// @nightly It follows long paths in a browser.
import { describe, expect, it } from '@jest/globals';
import { makeDeadTask } from '@spool/test-bed/support/picture.js';
import { makeDead } from '@spool/test-bed/support/operation-calls.js';
import { loopbackAllowed, startReceiver } from '@spool/test-bed/support/push-receiver.js';
import { TaskCalls } from '@spool/test-bed/support/task-calls.js';
import { rowsOf, setUpConsole, toast } from './support/console.js';
import { expectGone, expectNoBarrier, expectShown, expectValue } from './support/page-checks.js';

const stage = setUpConsole(async ({ client, spool }) => {
  await client.queues.put('orders', {});
  await makeDead(new TaskCalls(spool.call), 'orders', [{}]);
}, loopbackAllowed);

describe('alerts', () => {
  it('have a channel that is added, fails on the overview, and is tested, changed and deleted', async () => {
    let status = 503;
    const receiver = await startReceiver(({ response }) => response.writeHead(status).end());
    const page = await stage.open('/alerts');
    await page.getByRole('button', { name: 'Add a channel' }).click();
    const panel = page.getByRole('complementary');
    await panel.getByLabel('Name').fill('pager');
    await panel.getByLabel('Type').selectOption('webhook');
    await panel.getByLabel('Address').fill('shop.example');
    await panel.getByRole('button', { name: 'Save channel' }).click();
    await expectShown(panel.getByText('This must be an http or https address'));
    await panel.getByLabel('Address').fill(receiver.url);
    await panel.getByRole('button', { name: 'Save channel' }).click();
    await page.getByRole('button', { name: 'Test pager' }).click();
    await expectShown(toast(page, 'The receiver responded with 503.'));

    await stage.open('/');
    await page.getByRole('link', { name: 'The alert channel pager fails' }).click();
    await expectValue(panel.getByLabel('Address'), '');
    await panel.getByRole('button', { name: 'Show the signing secret' }).click();
    await expectShown(panel.getByText('whsec_'));
    await panel.getByRole('button', { name: 'Rotate secret' }).click();
    await page.getByRole('button', { name: 'Rotate it' }).click();
    await expectShown(panel.getByText('The previous secret expires'));
    await expectShown(panel.getByText((await stage.client.alerts.channelSecret('pager')).secret));
    await expectGone(page.getByRole('dialog'));
    await expectNoBarrier(page);
    status = 200;
    await panel.getByLabel('Send alerts for').selectOption('critical');
    await stage.client.alerts.putChannel('pager', { type: 'webhook', url: receiver.url, queues: ['orders'] });
    await panel.getByRole('button', { name: 'Save channel' }).click();
    await expectShown(panel.getByText(/Someone else has changed this.* the queues orders/));
    await panel.getByRole('button', { name: 'Save channel' }).click();
    await expectShown(rowsOf(page, 'Channels').getByText('critical'));
    await page.getByRole('button', { name: 'Test pager' }).click();
    await expectShown(toast(page, 'pager accepted the test message'));

    await page.getByRole('button', { name: 'Delete pager' }).click();
    await page.getByRole('button', { name: 'Delete channel' }).click();
    await expectShown(page.getByText('There is no channel'));
    receiver.close();
  });

  it('are silenced from their problem, until the silence is ended', async () => {
    const page = await stage.open('/alerts');
    await page.getByRole('link', { name: 'Silence dead-tasks in orders' }).click();
    await page.getByLabel('Reason').fill('A known outage');
    await page.getByRole('button', { name: 'Silence', exact: true }).click();
    await expectShown(rowsOf(page, 'Silences').getByText('A known outage'));
    expect((await stage.client.alerts.listSilences()).items).toMatchObject([
      { queue: 'orders', kind: 'dead-tasks' },
    ]);
    await page.getByRole('button', { name: 'End the silence of orders' }).click();
    await expectGone(page.getByText('A known outage'));
  });
});

describe('the problems on the page of alerts', () => {
  it('are those of the Overview, and are counted alike', async () => {
    await stage.client.queues.put('counted', { onDeath: 'hold' });
    await makeDeadTask(stage.client, 'counted', { payload: 1, threadId: 'counted' }, { message: 'Away' });
    const page = await stage.open('/');
    await expectShown(page.getByText('1 thread is held'));
    const heading = await page.getByRole('region', { name: 'Health' }).locator('h2').innerText();

    await page.getByRole('link', { name: 'Alerts' }).click();

    await expectShown(page.getByRole('region', { name: 'Problems' }).getByText(heading.replace('\n', ' ')));
    expect(
      await page
        .getByRole('region', { name: 'Problems' })
        .getByRole('listitem')
        .filter({ hasText: 'counted' })
        .count(),
    ).toBe(1);
  });
});
