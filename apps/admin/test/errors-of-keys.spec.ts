// @nightly It opens several pages in a browser.
import { expect, it } from '@jest/globals';
import { byHand } from '@spool/test-bed/support/database-faults.js';
import { hourMs, TaskCalls } from '@spool/test-bed/support/task-calls.js';
import { setUpConsole } from './support/console.js';
import { expectShown, expectText } from './support/page-checks.js';

const largest = '<b>acme</b>';
const tasksOf = (limitKeys: readonly string[], type?: string) =>
  limitKeys.map((limitKey) => ({ limitKey, type }));

const stage = setUpConsole(async ({ spool }) => {
  const calls = new TaskCalls(spool.call);
  await calls.putQueue('webhooks');
  const fail = async (limitKeys: readonly string[], failure): Promise<void> => {
    await calls.enqueueBatch('webhooks', tasksOf(limitKeys));
    await calls.fail(await calls.dequeue('webhooks', { workerId: 'old', max: 50 }), failure);
  };
  const merchants = Array.from({ length: 24 }, (_, index) => `merchant-${index}`);
  const error = { type: 'TypeError', message: "Cannot read properties of undefined (reading 'amount')" };
  await fail([largest, largest, ...merchants], { error, retryable: false });
  for (const limitKeys of [['initech', 'initech'], ['globex']])
    await fail(limitKeys, {
      error: { type: 'HTTP_503', message: 'Service Unavailable' },
      retryAfterMs: 24 * hourMs,
    });
});

it('says how many keys each error has, and names the largest', async () => {
  const ofDeaths = `25 keys, most often ${largest}`;
  const overview = await stage.open('/');
  const errors = overview.getByRole('table', { name: 'Errors' });
  await expectShown(errors.getByRole('row', { name: /Cannot read/ }).getByText(ofDeaths));
  await expectShown(errors.getByRole('row', { name: /Unavailable/ }).getByText('2 keys, most often initech'));

  const queue = await stage.open('/queues/webhooks');
  await expectText(queue, '2 keys, most often initech');

  const page = await stage.open('/dlq');
  await page.getByRole('table', { name: 'Errors' }).getByText(ofDeaths).click();
  await expectShown(page.getByRole('region', { name: 'Error', exact: true }).getByText(ofDeaths));
});

it('explains a task whose type has lost its worker', async () => {
  const { spool } = stage;
  const calls = new TaskCalls(spool.call);
  await calls.dequeue('webhooks', { workerId: 'new', types: ['sync-account'] });
  await spool.call('GET', '/v1/workers');
  await byHand(spool, 'UPDATE workers SET last_call_at = NOW(3) - INTERVAL 40 SECOND WHERE worker_id = ?', [
    'old',
  ]);
  const [task] = await calls.enqueueBatch('webhooks', tasksOf(['initech', 'globex'], 'sync'));
  const page = await stage.open(`/tasks/${task?.id}`);
  await expectText(page, 'It runs when a worker asks for its type.');
  expect(await page.getByText('in turn with').count()).toBe(0);
});
