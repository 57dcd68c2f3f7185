// @nightly It has many cases on a real database.
import { setTimeout as pause } from 'node:timers/promises';
import { describe, expect, it } from '@jest/globals';
import { byHand } from '@spool/test-bed/support/database-faults.js';
import { until } from '@spool/test-bed/support/eventually.js';
import { loopbackAllowed } from '@spool/test-bed/support/push-receiver.js';
import { setUpSpool } from '@spool/test-bed/support/spool.js';
import { repeat, TaskCalls, untilWaiting } from '@spool/test-bed/support/task-calls.js';
import { setUpPushes } from '../../support/push-calls.js';

const spool = setUpSpool({ environment: loopbackAllowed });
const here = new TaskCalls(spool.call);
const { patch, untilState, makePush } = setUpPushes(spool);

const ways = {
  'this replica': (queue, concurrency) => patch(queue, { push: { concurrency } }),
  // A real second replica would send requests of its own.
  'another replica': (queue, concurrency) =>
    byHand(
      spool,
      `UPDATE queues SET configuration = JSON_SET(configuration, '$.push.concurrency', ?), version = version + 1
       WHERE name = ?`,
      [concurrency, queue],
    ),
};

describe.each(Object.entries(ways))('A concurrency that is lowered on %s', (_way, setConcurrency) => {
  it.each([0, 3, 10])('holds for every later request, while %d are open', async (open) => {
    let running = 0;
    const counts: number[] = [];
    const { queue, deliveries } = await makePush(async ({ task, response }) => {
      running += 1;
      if (task.type === 'open') return;
      counts.push(running);
      await pause(10);
      running -= 1;
      response.end();
    });
    await untilWaiting(spool, queue, 10);
    if (open > 0) await here.enqueueBatch(queue, repeat(open, { type: 'open' }));
    await until('the open requests', () => running === open);
    await setConcurrency(queue, 1);
    const tasks = await here.enqueueBatch(queue, repeat(10));
    for (const { response } of deliveries.slice(0, open)) {
      await pause(20);
      running -= 1;
      response.end();
    }
    for (const { id } of tasks) expect((await untilState(id, 'COMPLETED')).attempt).toBe(1);
    expect(counts).toEqual(tasks.map(() => 1));
    await setConcurrency(queue, 4);
    await untilWaiting(spool, queue, 4);
  });
});

it('A queue that takes the name of a deleted one pushes nothing to the old address', async () => {
  const [old, next] = [await makePush(), await makePush()];
  await here.pause(next.queue);
  const { id } = await here.enqueue(next.queue);
  await untilWaiting(spool, old.queue, 10);
  await spool.database.write(async (sql) => {
    await sql.change('DELETE FROM push_targets WHERE url = ?', [old.url]);
    await sql.change('DELETE FROM queues WHERE name = ?', [old.queue]);
    await sql.change('UPDATE queues SET name = ?, paused = 0 WHERE name = ?', [old.queue, next.queue]);
  });
  // Any dequeue of that name makes the waiting slots look again.
  const taken = await here.dequeue(old.queue);
  if (taken.length > 0) await here.release(taken);
  expect((await untilState(id, 'COMPLETED')).attempt).toBe(1);
  expect([old.deliveries.length, next.deliveries.length]).toEqual([0, 1]);
});

it('A result that repeats a number of the new address is kept without that number', async () => {
  const { queue, url } = await makePush(({ response }) => response.end('{"account":12345678,"sent":2}'));
  await patch(queue, { push: { url: `${url}?account=12345678` } });
  const { id } = await here.enqueue(queue);
  expect((await untilState(id, 'COMPLETED')).result).toEqual({ account: '(hidden)', sent: 2 });
});
