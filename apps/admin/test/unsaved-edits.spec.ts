// @nightly It follows long paths in a browser.
import { describe, expect, it } from '@jest/globals';
import { startReceiver } from '@spool/test-bed/support/push-receiver.js';
import type { Page } from 'playwright-core';
import { operatorPassword, signInNew } from '@spool/test-bed/support/callers.js';
import { makeDeadTask } from '@spool/test-bed/support/picture.js';
import { adminPassword } from '@spool/test-bed/support/spool.js';
import { enterCredentials, setUpConsole, signOut, toast } from './support/console.js';
import { expectGone, expectShown, expectText, expectValue } from './support/page-checks.js';

const stage = setUpConsole(
  async ({ client }) => {
    await client.queues.put('orders', {});
  },
  {
    SPOOL_PUSH_ALLOW: '127.0.0.1',
  },
);

const edited = '{"iban":"DE02"}';
const click = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).click();
const field = (page: Page, name = 'Payload') => page.getByRole('textbox', { name, exact: true });
const question = (page: Page) => page.getByRole('dialog', { name: 'Discard your changes?' });

/** The button is in the banner of the hold, which goes when the hold ends. */
const editHoldingTask = async (threadId: string, session?: { cookie: string }) => {
  await stage.client.queues.put(threadId, { onDeath: 'hold' });
  const id = await makeDeadTask(stage.client, threadId, { payload: 1, threadId }, { message: 'Bad IBAN' });
  const page = await stage.open(`/threads/line?threadId=${threadId}`, session);
  await click(page, 'Edit and restart');
  await field(page).fill(edited);
  return { id, page };
};

const expectQuestionAt = async (page: Page, waysOut: (() => Promise<unknown>)[]) => {
  for (const leave of waysOut) {
    await leave();
    await expectShown(question(page).locator(':focus', { hasText: 'Keep editing' }));
    await page.keyboard.press('Escape');
    await expectGone(question(page));
    await expectValue(field(page), edited);
  }
};

describe('An edit in a dialog', () => {
  it('is discarded only after a question', async () => {
    const { page } = await editHoldingTask('asked');
    await expectQuestionAt(page, [() => page.keyboard.press('Escape'), () => page.mouse.click(5, 700)]);
    await click(page, 'Cancel');
    await click(page, 'Discard');
    await click(page, 'Edit and restart');
    await expectValue(field(page), '1');

    await field(page).fill(edited);
    await field(page).fill('1');
    await page.keyboard.press('Escape');
    await expectGone(field(page));
  });

  it.each([
    ['the old payload', (id: string) => stage.client.deadTasks.restart({ ids: [id] })],
    ['an edited payload', (id: string) => stage.client.deadTasks.restart({ ids: [id], payload: 2 })],
    ['no longer among', (id: string) => stage.client.deadTasks.delete([id])],
  ])('stays when a colleague is first, and says “%s”', async (text, change) => {
    const { id, page } = await editHoldingTask(text.replaceAll(' ', '-'));
    await change(id);
    await expectGone(page.getByRole('button', { name: 'Edit and restart' }));
    await expectShown(toast(page, text));
    await expectValue(field(page), edited);
  });

  it('stays when the restart is refused', async () => {
    const { id, page } = await editHoldingTask('refused');
    await page.route('**/v1/dead-tasks/restart', async (route) => {
      await stage.client.deadTasks.restart({ ids: [id] });
      await route.continue();
    });
    await click(page, 'Restart with this payload');
    await expectShown(toast(page, 'runs with the old payload'));
    await expectValue(field(page), edited);
  });

  it('stays when its row goes', async () => {
    await stage.client.queues.put('brief', {});
    const page = await stage.open('/queues');
    await click(page, 'Pause brief');
    await field(page, 'Reason').fill('A move');
    await stage.client.queues.delete('brief');
    await expectGone(page.getByRole('button', { name: 'Pause brief' }));
    await click(page, 'Pause queue');
    await expectShown(toast(page, 'brief was not changed'));
    await expectValue(field(page, 'Reason'), 'A move');
  });
});

describe('An edit in a panel', () => {
  it('is left only after a question, or once it is saved', async () => {
    const page = await stage.open('/queues/orders');
    await click(page, 'Enqueue');
    await field(page).fill(edited);
    await expectQuestionAt(page, [
      () => page.keyboard.press('Escape'),
      () => click(page, 'Close the panel'),
      () => page.evaluate('history.back()'),
      () => page.getByRole('link', { name: 'Overview' }).click(),
      () => signOut(page),
    ]);
    await page.evaluate('location.reload()');
    await field(page, 'Type').press('Enter');
    await expectGone(field(page));
    expect(stage.tab.faults.splice(0)).toEqual(['Unexpected dialog: ']);
  });

  it('stays when its subject is deleted', async () => {
    const receiver = await startReceiver(({ response }) => response.end());
    const path = '/v1/alert-channels/team';
    await stage.spool.call('PUT', path, {
      type: 'slack',
      url: receiver.url,
      queues: ['none'],
    });
    const page = await stage.open('/alerts?open=team');
    await field(page, 'Queues').fill('shop-*');
    await stage.spool.call('DELETE', path);
    await expectShown(toast(page, 'This channel has been deleted.'));
    await expectValue(field(page, 'Queues'), 'shop-*');
    receiver.close();
  });
});

describe('The end of a session', () => {
  it('hides an edit until its operator has signed in again', async () => {
    const session = await signInNew(stage.spool, { role: 'operator' });
    const { id, page } = await editHoldingTask('ended', session);
    await page.route(
      '**/v1/dead-tasks/restart',
      (route) => session.call('DELETE', '/v1/session').then(() => route.continue()),
      { times: 1 },
    );
    await click(page, 'Restart with this payload');
    await expectText(page, 'return to your unsaved changes');
    expect(await page.locator('body').ariaSnapshot()).not.toMatch(/DE02|Bad IBAN|Overview/);

    await field(page, 'Username').press('Escape');
    await page.keyboard.press('Tab');
    await page.keyboard.type(`${operatorPassword}\n`);
    await click(page, 'Restart with this payload');

    await expectShown(toast(page, `Restarted task ${id}`));
    const { restartedAs } = await stage.client.tasks.get(id);
    expect((await stage.client.tasks.get(restartedAs)).payload).toEqual({ iban: 'DE02' });
  });

  it('leaves nothing of an edit to another operator, and is explained also without an edit', async () => {
    const session = await signInNew(stage.spool, { role: 'admin' });
    const page = await stage.open('/queues/orders?enqueue=yes', session);
    await field(page).fill(edited);
    await session.call('DELETE', '/v1/session');
    await enterCredentials(page, 'admin', adminPassword);
    await expectShown(page.getByRole('button', { name: 'admin Account and display' }));
    expect(await field(page).inputValue()).toBe('{}');

    await page.context().clearCookies();
    await stage.client.queues.pause('orders');
    await expectText(page, 'Your session has ended. Sign in again to return to your page.');
  });
});

it('The rights that a colleague has saved meanwhile are replaced only by a second save', async () => {
  const { id } = (await signInNew(stage.spool)).operator;
  const page = await stage.open(`/settings?part=operators&open=${id}`);
  await field(page, 'Queues').fill('mail');
  await stage.client.operators.update(id, { queues: ['orders'] });

  await click(page, 'Save');
  await expectText(page, 'the role viewer and the queues orders');
  await click(page, 'Save');

  await expectShown(toast(page, /^Changed/));
  expect((await stage.client.operators.get(id)).queues).toEqual(['mail']);
});
