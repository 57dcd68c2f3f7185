// @nightly It opens many dialogs in a browser.
import { describe, expect, it } from '@jest/globals';
import { JsonText } from '@spool/client';
import { signInNew } from '@spool/test-bed/support/callers.js';
import { until } from '@spool/test-bed/support/eventually.js';
import { makeDeadTask, takeOne } from '@spool/test-bed/support/picture.js';
import { freshName } from '@spool/test-bed/support/spool.js';
import type { Page } from 'playwright-core';
import { chooseAction, setUpConsole, toast } from './support/console.js';
import {
  expectGone,
  expectNoBarrier,
  expectShown,
  expectSoundPage,
  expectText,
} from './support/page-checks.js';

const stage = setUpConsole(undefined, { SPOOL_REDACTED_PATHS: '/pin' });

const payload = new JsonText(
  '{"id":9007199254742135,"payee":{"iban":"DE0l"},"amount":90.90,"pin":"4711-secret"}',
);

const die = async (settings = {}) => {
  const queue = freshName('transfers');
  await stage.client.queues.put(queue, settings);
  const item = { payload, threadId: queue };
  return { queue, id: await makeDeadTask(stage.client, queue, item, { message: 'This is no IBAN' }) };
};

/** Opens the dialog of an edit, and replaces a text in the payload. */
const edit = async (page: Page, from: string, to: string) => {
  await page.getByRole('button', { name: 'Edit and restart' }).click();
  const dialog = page.getByRole('dialog');
  await expectShown(dialog.getByText('The payload is unchanged.'));
  const field = dialog.getByLabel('Payload', { exact: true });
  await field.fill((await field.inputValue()).replace(from, to));
  return dialog;
};

const send = async (page: Page, id: string): Promise<string> => {
  await page.getByRole('button', { name: 'Restart with this payload' }).click();
  await expectShown(toast(page, `Restarted task ${id} as`));
  return (await stage.client.tasks.get(id)).restartedAs;
};

const changedLines = async (page: Page): Promise<string[]> => {
  const lines = page.getByRole('region', { name: 'Difference' }).locator('del, ins');
  await expectShown(lines.first());
  return (await lines.allTextContents()).map((line) => line.replaceAll(/\s+/g, ' ').trim());
};

describe('an edited payload', () => {
  it('is mentioned on the original task and in the activity', async () => {
    const { id, queue } = await die();
    const page = await stage.open(`/tasks/${id}`);
    await edit(page, 'DE0l', 'DE01');
    const newId = await send(page, id);
    await stage.open(`/tasks/${id}`);
    await expectText(page, `${newId}, with an edited payload`);
    await stage.open(`/queues/${queue}`);
    await expectText(page, `restarted dead task ${id} with an edited payload`);
  });

  it('shows its difference before it is sent, and afterwards to a viewer, with its author and reason', async () => {
    const { id } = await die();
    const author = await signInNew(stage.spool, { role: 'operator' });
    const page = await stage.open(`/tasks/${id}`, author);
    const dialog = await edit(page, 'DE0l', 'DE01');
    const difference = ['- "iban": "DE0l"', '+ "iban": "DE01"'];
    expect(await changedLines(page)).toEqual(difference);
    await dialog.getByLabel('Reason').fill('A typo, see <b>ticket 17</b>');
    await expectNoBarrier(page);
    const newId = await send(page, id);

    await stage.open(`/tasks/${newId}`, await signInNew(stage.spool));

    expect(await changedLines(page)).toEqual(difference);
    const text = await page.getByRole('region', { name: 'Edited payload' }).innerText();
    expect(text).toContain(`The payload was edited by ${author.operator.username}`);
    expect(text).toContain('Reason: A typo, see <b>ticket 17</b>');
    expect(text).toContain('"id": 9007199254742135');
    expect(text).not.toMatch(/secret|hides/);
    await expectSoundPage(page, 'ticket 17');
  });

  it.each([
    [1280, 800],
    [1024, 768],
  ])('keeps the button of a long payload in a window of %i by %i', async (width, height) => {
    const queue = freshName('transfers');
    await stage.client.queues.put(queue, {});
    const fields = Array.from({ length: 30 }, (_, index) => [`field${index}`, `old value ${index}`]);
    const item = { payload: Object.fromEntries(fields) };
    const id = await makeDeadTask(stage.client, queue, item, { message: 'This is no IBAN' });
    const page = await stage.open(`/tasks/${id}`);
    await page.setViewportSize({ width, height });

    const dialog = await edit(page, 'old value 12', 'new value 12');

    expect(await changedLines(page)).toHaveLength(2);
    const [button, frame] = [
      await dialog.getByRole('button', { name: 'Restart with this payload' }).boundingBox(),
      await dialog.boundingBox(),
    ];
    expect(button.y + button.height).toBeLessThanOrEqual(Math.min(height, frame.y + frame.height));
  });

  it('says that a hidden value has changed, and shows neither value', async () => {
    const { id } = await die();
    const page = await stage.open(`/tasks/${id}`);
    await edit(page, '[redacted]', 'another-secret');

    await stage.open(`/tasks/${await send(page, id)}`);

    await expectText(page, 'A value that the redaction hides has changed.');
    await expectText(page, 'No reason was given.');
    expect(await page.getByRole('main').innerText()).not.toContain('secret');
  });

  it('keeps its record, and loses the old values, when the dead task goes', async () => {
    const { id } = await die();
    const page = await stage.open(`/tasks/${id}`);
    await edit(page, 'DE0l', 'DE01');
    await stage.open(`/tasks/${await send(page, id)}`);
    await expectText(page, 'DE0l');

    await stage.client.tasks.delete(id);

    await expectText(page, `Task ${id} is no longer stored`);
    await expectText(page, 'The payload was edited');
    expect(await page.getByRole('main').innerText()).not.toContain('DE0l');
  });

  it('is still shown after the corrected task has died again and was restarted', async () => {
    const { queue, id } = await die();
    const page = await stage.open(`/tasks/${id}`);
    await edit(page, 'DE0l', 'DE01');
    const corrected = await send(page, id);
    const { leaseToken } = await takeOne(stage.client, queue);
    await stage.client.tasks.fail(corrected, {
      leaseToken,
      error: { message: 'The bank is closed' },
      retryable: false,
    });
    const { results } = await stage.client.deadTasks.restart({ ids: [corrected] });

    await stage.open(`/tasks/${results[0].newId}`);

    expect(await changedLines(page)).toEqual(['- "iban": "DE0l"', '+ "iban": "DE01"']);
    await expectText(page, `in the restart of task ${id},`);
  });

  it('leaves no mark if nothing was changed, and sends no reason if none was given', async () => {
    const { id } = await die();
    const page = await stage.open(`/tasks/${id}`);
    await edit(page, '', '');
    const request = page.waitForRequest('**/v1/dead-tasks/restart');

    await stage.open(`/tasks/${await send(page, id)}`);

    expect(Object.keys((await request).postDataJSON())).toEqual(['ids', 'payload']);
    await expectText(page, 'Restarted from');
    await expectGone(page.getByRole('region', { name: 'Edited payload' }));
  });
});

describe('the reason for a change of a dead task', () => {
  it.each([
    ['Skip', (page: Page) => page.getByRole('button', { name: 'Skip' }).click(), /^Skip$/],
    ['Drop', (page: Page) => page.getByRole('button', { name: 'Drop' }).click(), /^Drop$/],
    ['Delete', (page: Page) => chooseAction(page, 'Delete'), /^Delete task$/],
    ['Drop in place of Delete', (page: Page) => chooseAction(page, 'Delete'), /^Drop task/],
  ])('reaches the audit log: %s', async (name, open, confirmation) => {
    const { id } = await die({ onDeath: 'hold' });
    const page = await stage.open(`/tasks/${id}`);
    await open(page);

    await page.getByRole('dialog').getByLabel('Reason').fill(`Because of ${name}`);
    await page.getByRole('dialog').getByRole('button', { name: confirmation }).click();

    await until('the entry', async () =>
      (await stage.client.audit.list()).items.some(({ reason }) => reason === `Because of ${name}`),
    );
  });
});
