// @nightly It follows long paths in a browser.
import { describe, expect, it } from '@jest/globals';
import type { Page } from 'playwright-core';
import { signInNew } from '@spool/test-bed/support/callers.js';
import { makeDeadTask, makeHeldOrder } from '@spool/test-bed/support/picture.js';
import { setUpConsole } from './support/console.js';
import {
  expectGone,
  expectParameter,
  expectRowCount,
  expectShown,
  expectValue,
} from './support/page-checks.js';

const stage = setUpConsole();

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });
const link = (page: Page, name: string) => page.getByRole('link', { name, exact: true });
const reasonField = (page: Page) => page.getByRole('textbox', { name: 'Reason' });

/** Makes two dead tasks in a thread that has the name of its queue, and returns the id of the later one. */
const makeTwoDead = async (name: string, onLastDeath: 'advance' | 'hold' = 'advance'): Promise<string> => {
  const die = () => makeDeadTask(stage.client, name, { payload: 1, threadId: name }, { message: 'broken' });
  await stage.client.queues.put(name, {});
  await die();
  await stage.client.queues.patch(name, { onDeath: onLastDeath });
  return await die();
};

const expectRestartWith = async (page: Page, reason: string): Promise<void> => {
  await expectShown(button(page, 'Restart 2 tasks'));
  await expectValue(reasonField(page), reason);
  await button(page, 'Restart 2 tasks').click();
  await page.waitForURL(/\/operations\/\d+/);
  const id = new URL(page.url()).pathname.split('/').at(-1);
  expect(await stage.client.operations.get(id)).toMatchObject({ reason });
};

describe('a typed reason', () => {
  it('goes along with "Restart all in order…"', async () => {
    const page = await stage.open(`/tasks/${await makeTwoDead('ordered')}`);
    await button(page, 'Restart').click();
    await reasonField(page).fill('Fixed in 4.2 & deployed');
    await button(page, 'Restart all in order…').click();
    await expectRestartWith(page, 'Fixed in 4.2 & deployed');
  });

  it('goes along from "Restart in front" to the restart of the whole thread', async () => {
    await makeTwoDead('fronted', 'hold');
    const page = await stage.open('/threads/line?threadId=fronted');
    await page
      .getByRole('region', { name: 'Hold' })
      .getByRole('button', { name: 'Restart in front' })
      .click();
    await reasonField(page).fill('The carrier is back');
    await link(page, 'Restart the whole thread in order').click();
    await expectRestartWith(page, 'The carrier is back');
  });

  it('stays in a plan that grows to the whole thread', async () => {
    const page = await stage.open(`/dlq/plan?action=restart&ids=${await makeTwoDead('grown')}&reason=First`);
    await reasonField(page).fill('Second');
    await link(page, 'Restart the whole thread in order').click();
    await expectRestartWith(page, 'Second');
  });

  it('is not discarded without a question by a link in a dialog', async () => {
    const { deadId } = await makeHeldOrder(stage.client, 'linked');
    const page = await stage.open(`/dlq?view=tasks&thread=linked`);
    await page.getByRole('checkbox', { name: `Select ${deadId}`, exact: true }).check();
    await button(page, 'Delete selected').click();
    await reasonField(page).fill('A test order');
    await page.getByRole('dialog').getByRole('link', { name: 'linked' }).click();
    await button(page, 'Keep editing').click();
    await expectValue(reasonField(page), 'A test order');
  });

  it('is not discarded without a question by the plan of another action', async () => {
    const { deadId } = await makeHeldOrder(stage.client, 'dropped');
    const page = await stage.open(`/operations/plan?action=delete&ids=${deadId}`);
    await reasonField(page).fill('A test order');
    await button(page, 'Drop it first…').click();
    await button(page, 'Keep editing').click();
    await expectValue(reasonField(page), 'A test order');
  });

  it('is trimmed in a hold, which refuses a blank one at its field', async () => {
    await stage.client.queues.put('manual', {});
    await stage.client.tasks.enqueue('manual', { payload: 1, threadId: 'manual' });
    const page = await stage.open('/threads/line?threadId=manual');
    await button(page, 'Hold').click();
    await reasonField(page).fill('  ');
    await button(page, 'Hold thread').click();
    await expectShown(page.getByRole('dialog').getByText('Enter a reason.'));
    await reasonField(page).fill(' Audit ');
    await button(page, 'Hold thread').click();
    await expectShown(page.getByRole('region', { name: 'Hold' }));
    expect((await stage.client.threads.get('manual')).hold).toMatchObject({ reason: 'Audit' });
  });
});

describe('a pasted name with spaces around it', () => {
  it('finds its thread', async () => {
    await makeHeldOrder(stage.client, 'pasted-1');
    const page = await stage.open('/threads?show=all');
    await page.getByLabel('Begins with').fill(' pasted-1 ');
    await expectParameter(page, 'prefix', ' pasted-1 ');
    await expectShown(link(page, 'pasted-1'));
  });

  it('names the queue of the first steps', async () => {
    const page = await stage.open('/', await signInNew(stage.spool, { role: 'admin', queues: ['fresh*'] }));
    await page.getByLabel('Name of the queue').fill(' fresh-orders ');
    await button(page, 'Create queue').click();
    await expectGone(page.getByLabel('Name of the queue'));
    expect(await stage.client.queues.get('fresh-orders')).toMatchObject({ name: 'fresh-orders' });
  });
});

describe('the filter of dead tasks', () => {
  it.each([
    ['By task', 'thread', 'filtered'],
    ['By error', 'status', 'resolved'],
  ])('stays after a click on the active tab "%s"', async (tab, name, value) => {
    const page = await stage.open(`/dlq?${name}=${value}`);
    expect(await link(page, tab).getAttribute('href')).toBe(`/dlq?${name}=${value}`);
    await link(page, tab).click();
    await expectParameter(page, name, value);
  });

  it('keeps the queue of a finished thread that belongs to one queue', async () => {
    for (const queue of ['own-a', 'own-b']) {
      await stage.client.queues.put(queue, { threadScope: 'queue' });
      await makeDeadTask(stage.client, queue, { payload: 1, threadId: 'own' }, { message: 'broken' });
    }
    const page = await stage.open('/threads/line?threadId=own&queue=own-a');
    await link(page, 'Dead tasks of this thread').click();
    await expectRowCount(page, 'Dead tasks', 1);
  });
});
