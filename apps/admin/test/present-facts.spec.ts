// @nightly It waits for the refresh of a whole screen.
import { expect, it } from '@jest/globals';
import { signInNew } from '@spool/test-bed/support/callers.js';
import { byHand } from '@spool/test-bed/support/database-faults.js';
import { until } from '@spool/test-bed/support/eventually.js';
import { makeDead } from '@spool/test-bed/support/operation-calls.js';
import { repeat, TaskCalls } from '@spool/test-bed/support/task-calls.js';
import { enterCredentials, rowWith, setUpConsole, toast } from './support/console.js';
import { expectNoBarrier, expectShown } from './support/page-checks.js';

const stage = setUpConsole();
const calls = () => new TaskCalls(stage.spool.call);

it('The overview puts held threads above more deaths, and leads to a single dead task', async () => {
  for (const [queue, count, onDeath] of [
    ['emails', 15, 'advance'],
    ['shipping', 7, 'hold'],
    ['single', 1, 'advance'],
  ]) {
    await calls().putQueue(queue, { onDeath });
    const tasks = repeat(count).map((_, index) => ({ threadId: `${queue}-${index}` }));
    await makeDead(calls(), queue, tasks);
  }
  const page = await stage.open('/');
  const health = page.getByRole('region', { name: 'Health' });
  await expectShown(health.getByRole('heading', { name: 'single' }));
  expect(await health.locator('h3').allInnerTexts()).toEqual(['shipping', 'emails', 'single']);
  await health.getByRole('link', { name: 'Open task', exact: true }).click();
  const [{ id }] = (await stage.client.deadTasks.list({ queue: 'single' })).items;
  await expectShown(page.getByRole('heading', { name: `Task ${id}` }));
});

it('A queue counts only the workers that are present', async () => {
  await calls().putQueue('staffed');
  for (const workerId of ['here', 'gone']) await calls().dequeue('staffed', { workerId });
  await stage.client.workers.list();
  await byHand(
    stage.spool,
    "UPDATE workers SET last_call_at = NOW(3) - INTERVAL 1 MINUTE WHERE worker_id = 'gone'",
  );
  const page = await stage.open('/queues');
  const row = page.getByRole('row').filter({ hasText: 'staffed' });
  await expectShown(row.getByRole('cell', { name: '1', exact: true }));
  await stage.open('/workers');
  await expectShown(rowWith(page, 'Workers', 'gone').getByRole('cell', { name: 'absent' }));
  expect(await rowWith(page, 'Workers', 'here').innerText()).not.toContain('absent');
  await expectNoBarrier(page);
});

it('The attempts of a task share one time axis', async () => {
  const queue = await calls().makeQueue();
  const { id } = await calls().enqueue(queue);
  await calls().fail([await calls().takeOne(queue)], { retryAfterMs: 3_600_000 });
  const page = await stage.open(`/tasks/${id}`);
  const tracks = page.locator('.waterfall-track');
  await expectShown(tracks.nth(1));
  for (const width of [1_440, 390]) {
    await page.setViewportSize({ width, height: 900 });
    const [first, second] = [await tracks.nth(0).boundingBox(), await tracks.nth(1).boundingBox()];
    expect([second.x, second.width]).toEqual([first.x, first.width]);
    expect(first.width).toBeGreaterThan(width / 4);
  }
});

it('A schedule shows the attributes of its task', async () => {
  const queue = await calls().makeQueue();
  const backoff = { type: 'fixed', initialMs: 5_000, jitter: 0 };
  await stage.client.schedules.put('report', {
    queue,
    specs: [{ cron: '30 2 * * *' }],
    task: { payload: 1, maxAttempts: 7, priority: 0, limitKey: 'acme', tags: ['nightly'], backoff },
  });
  const page = await stage.open('/schedules/report');
  await expectShown(page.getByText('Catch-up'));
  expect(await page.locator('dl.facts').innerText()).toMatch(
    /Tags\s+nightly\s+Attempts\s+7\s+Backoff\s+5 s each time\s+Priority\s+0\s+Limit key\s+acme/,
  );
});

it('A higher role reaches an open tab', async () => {
  const queue = await calls().makeQueue();
  const viewer = await signInNew(stage.spool, { role: 'viewer' });
  const page = await stage.open(`/queues/${queue}`, viewer);
  const pause = page.getByRole('button', { name: `Pause ${queue}` });
  await expectShown(pause.and(page.locator('[aria-disabled=true]')));
  const changed = await stage.spool.call('PATCH', `/v1/operators/${viewer.operator.id}`, {
    role: 'operator',
  });
  expect(changed.status).toBe(200);
  await until('the new role', async () => (await pause.getAttribute('aria-disabled')) !== 'true');
});

it('The lockout of a sign-in says how long it lasts', async () => {
  const credentials = { username: 'forgetful', password: 'not the password' };
  for (let tries = 0; tries < 5; tries += 1) await stage.client.session.signIn(credentials).catch(() => null);
  const page = await stage.open('/sign-in', null);
  await enterCredentials(page, credentials.username, credentials.password);
  await expectShown(toast(page, 'Try again in 15 minutes.'));
});
