// @slow It needs a browser.
import { it } from '@jest/globals';
import { TaskCalls } from '@spool/test-bed/support/task-calls.js';
import { paletteField, setUpConsole } from './support/console.js';
import { expectShown } from './support/page-checks.js';

const stage = setUpConsole();
const calls = new TaskCalls(stage.spool.call);

it.each([
  ['live', 'order-4711', 'order 4711'],
  ['finished', 'eu_order_4712', 'eu order 4712'],
])('The palette opens the %s thread %s from "%s"', async (state, threadId, text) => {
  const queue = await calls.makeQueue();
  await calls.enqueue(queue, { threadId });
  if (state === 'finished') await calls.complete([await calls.takeOne(queue)]);
  await calls.enqueue(queue, { threadId: `${threadId}0` });
  const page = await stage.open('/operations');
  await expectShown(page.getByRole('heading', { name: 'Operations' }));
  await page.keyboard.press('Control+K');
  await paletteField(page).fill(text);
  await page.keyboard.press('Enter');
  await page.waitForURL(({ searchParams }) => searchParams.get('threadId') === threadId);
});
