// @nightly It tries each kind of button in two ways.
import { describe, expect, it } from '@jest/globals';
import { makeDeadTask } from '@spool/test-bed/support/picture.js';
import { freshName } from '@spool/test-bed/support/spool.js';
import type { Locator, Page } from 'playwright-core';
import { setUpConsole, toast } from './support/console.js';
import { expectShown } from './support/page-checks.js';

const stage = setUpConsole();

const die = async (settings = {}) => {
  const queue = freshName('twice');
  await stage.client.queues.put(queue, settings);
  const item = { payload: { iban: 'DE0l' }, threadId: queue };
  return { queue, id: await makeDeadTask(stage.client, queue, item, { message: 'This is no IBAN' }) };
};

/** The second press comes before the button is drawn as busy, or after the change has been made. */
const ways: Record<string, (button: Locator, done: Locator) => Promise<void>> = {
  'at once': (button) =>
    button.evaluate((element) => {
      element.click();
      element.click();
    }),
  'after the response': async (button, done) => {
    const { mouse } = button.page();
    await button.hover();
    await mouse.down();
    await mouse.up();
    await expectShown(done);
    await mouse.down({ clickCount: 2 });
    await mouse.up({ clickCount: 2 });
  },
};

const button = (page: Page, name: string | RegExp): Locator =>
  page.getByRole('button', { name, exact: true });
const inDialog = (page: Page, name: string): Locator =>
  page.getByRole('dialog').getByRole('button', { name, exact: true });

/** Each kind of button: how to reach it, its message, and the address of its change. */
const buttons: Record<string, () => Promise<[Locator, string, RegExp]>> = {
  'the form of a dialog': async () => {
    const page = await stage.open(`/tasks/${(await die()).id}`);
    await button(page, 'Edit and restart').click();
    await page.getByRole('dialog').getByLabel('Payload', { exact: true }).fill('{"iban":"DE01"}');
    return [inDialog(page, 'Restart with this payload'), 'Restarted task', /dead-tasks\/restart/];
  },
  'a confirmation': async () => {
    const page = await stage.open(`/tasks/${(await die({ onDeath: 'hold' })).id}`);
    await button(page, 'Skip').click();
    return [inDialog(page, 'Skip'), 'The thread goes on', /resolve/];
  },
  'the button of a row': async () => {
    const { queue, id } = await die();
    const page = await stage.open(`/dlq?view=tasks&queue=${queue}`);
    return [button(page, `Restart ${id}`), 'Restarted task', /operations$/];
  },
  'an undo': async () => {
    const page = await stage.open(`/tasks/${(await die()).id}`);
    await button(page, 'Restart').click();
    return [toast(page, 'Restarted task').getByRole('button', { name: 'Undo' }), 'is dead again', /undo/];
  },
  'a button that turns into its opposite': async () => {
    const { queue } = await die();
    await stage.client.queues.pause(queue);
    const page = await stage.open(`/queues?name=${queue}`);
    return [button(page, `Resume ${queue}`), 'Resumed', /resume|pause/];
  },
};

describe.each(Object.keys(ways))('a second click %s', (way) => {
  it.each(Object.keys(buttons))('sends nothing and reports no failure: %s', async (kind) => {
    const [target, message, address] = await buttons[kind]();
    await expectShown(target);
    const page = target.page();
    const sent: string[] = [];
    await page.route(address, (route) => {
      const request = route.request();
      if (request.method() !== 'GET' && request.postData()?.includes('dryRun') !== true)
        sent.push(request.url());
      return route.continue();
    });

    await ways[way](target, toast(page, message));

    await expectShown(toast(page, message));
    await page.getByRole('dialog').waitFor({ state: 'detached' });
    expect(sent).toHaveLength(1);
    expect(await page.getByRole('alert').allInnerTexts()).toEqual([expect.stringContaining(message)]);
  });
});
