// @nightly It needs a browser.
import { expect, it } from '@jest/globals';
import { makeSignal } from '@spool/test-bed/support/eventually.js';
import { enqueue, makeDeadTask } from '@spool/test-bed/support/picture.js';
import { paletteField, rowWith, setUpConsole } from './support/console.js';
import {
  expectGone,
  expectNoBarrier,
  expectParameter,
  expectShown,
  expectText,
} from './support/page-checks.js';

const stage = setUpConsole();

it('a long search goes on by itself, shows how far it has come, and can be stopped', async () => {
  await stage.client.queues.put('long', {});
  const id = await enqueue(stage.client, 'long', { payload: 1, type: 'rare' });
  const page = await stage.open('/tasks');
  const stopped = makeSignal();
  let furthest = 0;
  await page.route(/\/v1\/search\?.*rare/, async (route) => {
    const url = new URL(route.request().url());
    const step = Number(url.searchParams.get('cursor')) + 1;
    furthest = Math.max(furthest, step);
    if (step === 21) await stopped.received;
    url.searchParams.delete('cursor');
    const json = { items: [], nextCursor: String(step), lookedBackTo: `${2020 - step}-06-15T12:00:00.000Z` };
    await (step < 25 ? route.fulfill({ json }) : route.continue({ url: url.href }));
  });
  await page.getByRole('textbox', { name: 'Filter tasks' }).fill('type:rare');
  await page.keyboard.press('Enter');
  await page.keyboard.press('Escape');

  await expectShown(page.getByText(/Searching\. Looked back to .*2000/));
  await page.getByRole('button', { name: 'Stop' }).click();
  stopped.send();
  await expectShown(page.getByText(/Stopped\. Looked back to .*1999/));
  await expectText(page, 'The search has not finished.');
  await expectNoBarrier(page);
  expect(furthest).toBe(21);

  await page.getByRole('button', { name: 'Continue' }).click();
  await expectShown(rowWith(page, 'Tasks', id));
  await expectGone(page.getByRole('button', { name: 'Stop' }));
});

it('the fields of times filter the list, and a bulk change keeps them', async () => {
  await stage.client.queues.put('timed', {});
  const id = await enqueue(stage.client, 'timed', { payload: 1 });
  const page = await stage.open('/tasks?q=queue:timed');
  await page.getByLabel('Enqueued from').fill('2020-06-15T12:00');
  await expectParameter(page, 'q', /^queue:timed from:2020-06-15T/);
  await expectShown(rowWith(page, 'Tasks', id));
  await page.getByLabel(/^Until/).fill('2021-06-15T12:00');
  await expectText(page, 'Nothing matches');
  await page.getByLabel(/^Until/).fill('2121-06-15T12:00');
  await expectShown(rowWith(page, 'Tasks', id));

  await page.getByRole('button', { name: 'Change all' }).click();
  await page.getByRole('menuitem', { name: /^Cancel/ }).click();
  await expectParameter(page, 'from', /^2020-06-15T/);
  await expectParameter(page, 'to', /^2121-06-15T/);
});

it('the palette opens a finished thread of a queue with its own threads', async () => {
  await stage.client.queues.put('own', { threadScope: 'queue' });
  const id = await makeDeadTask(stage.client, 'own', { payload: 1, threadId: 'gone-7' }, { message: 'No' });
  const page = await stage.open('/tasks');
  await expectShown(rowWith(page, 'Tasks', id));
  await page.keyboard.press('Control+k');
  await paletteField(page).fill('gone-7');
  await page.getByText('finished in own').click();
  await expectParameter(page, 'queue', 'own');
  await expectShown(rowWith(page, 'Finished tasks of the thread', id));
});
