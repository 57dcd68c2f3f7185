// @slow It has many cases on a real database.
import { describe, expect, it } from '@jest/globals';
import { limits } from '@spool/contracts';
import { until } from '@spool/test-bed/support/eventually.js';
import { hourMs, idsOf, repeat, setUpReplicas, untilWaiting } from '@spool/test-bed/support/task-calls.js';
import { EndWaiters } from '../../../src/features/tasks/task-wait.service.js';
import { untilNotes } from '../../support/turn-notes.js';

const { spool, here, elsewhere } = setUpReplicas();
const { waitMs } = limits;
const patch = async (queue: string, body: object) =>
  expect((await elsewhere.call('PATCH', `/v1/queues/${queue}`, body)).status).toBe(200);

describe('A waiting dequeue', () => {
  it.each([
    { where: 'its replica', calls: here, isPaused: false, types: undefined },
    { where: 'another replica', calls: elsewhere, isPaused: false, types: ['mail'] },
    { where: 'another replica during a pause', calls: elsewhere, isPaused: true, types: undefined },
  ])('ends when its queue is deleted on $where', async ({ calls, isPaused, types }) => {
    const queue = await here.makeQueue();
    if (isPaused) await here.pause(queue);
    const poll = here.call('POST', `/v1/queues/${queue}/dequeue`, { workerId: 'one', waitMs, types });
    await untilWaiting(spool, queue, 1, types);
    await calls.call('DELETE', `/v1/queues/${queue}`);
    expect((await poll).body).toMatchObject({ code: 'queue_not_found' });
  });

  it('gets the task of a queue that replaces its own between two searches', async () => {
    const [queue, next] = [await here.makeQueue(), await here.makeQueue()];
    const { id } = await elsewhere.enqueue(next);
    const poll = here.dequeue(queue, { waitMs });
    await untilWaiting(spool, queue);
    await spool.database.write(async (sql) => {
      await sql.change('DELETE FROM queues WHERE name = ?', [queue]);
      await sql.change('UPDATE queues SET name = ? WHERE name = ?', [queue, next]);
    });
    expect(await poll).toMatchObject([{ id, attempt: 1 }]);
  });

  const slowRate = { tasks: 1, perMs: hourMs };
  it.each([
    [{ maxInProgress: 1 }, { maxInProgress: 2 }],
    [{ rate: slowRate }, { rate: null }],
    [{ rate: slowRate }, { rate: { perMs: 100 } }],
    [{ perKey: { maxInProgress: 1 } }, { perKey: null }],
    [{ perKey: { rate: slowRate } }, { perKey: { rate: { perMs: 100 } } }],
  ])('gets a task when the limit %j becomes %j', async (before, after) => {
    const queue = await here.makeQueue({ limits: before, keepaliveTimeoutMs: 600_000 });
    const [, second] = idsOf(await here.enqueueBatch(queue, repeat(2, { limitKey: 'shop' })));
    await here.takeOne(queue);
    const poll = here.dequeue(queue, { waitMs });
    await untilWaiting(spool, queue);
    await patch(queue, { limits: after });
    expect(idsOf(await poll)).toEqual([second]);
  });

  it('competes for the slots of a limit that came during its wait', async () => {
    const queue = await here.makeQueue();
    const poll = here.dequeue(queue, { waitMs, max: 2, types: ['mail'] });
    await untilWaiting(spool, queue, 1, ['mail']);
    await patch(queue, { limits: { maxInProgress: 1 } });
    await here.enqueueBatch(queue, repeat(2, { type: 'report' }));
    const dequeue = { workerId: 'reporter', types: ['report'] };
    const { id, leaseToken } = await here.takeOne(queue, dequeue);
    await elsewhere.enqueueBatch(queue, repeat(2, { type: 'mail', priority: 0 }));
    await untilNotes(spool, queue);
    expect((await here.exchange(queue, { complete: [{ id, leaseToken }], dequeue })).tasks).toEqual([]);
    expect(await poll).toMatchObject([{ type: 'mail' }]);
  });
});

describe('The outcome of a task in a queue that stops keeping it', () => {
  const read = (id: string) => here.call('GET', `/v1/tasks/${id}?waitMs=${waitMs}`);

  it.each([
    ['COMPLETED', { retention: { completedMs: 0 } }],
    ['DEAD', { deadLetter: { mode: 'discard' } }],
  ])('reaches a read that was waiting, as %s', async (state, change) => {
    const queue = await here.makeQueue({ maxAttempts: 1 });
    const reading = read((await here.enqueue(queue)).id);
    await until('a waiting read', () => spool.application.app.get(EndWaiters).size === 1);
    await patch(queue, change);
    await elsewhere[state === 'DEAD' ? 'fail' : 'complete']([await elsewhere.takeOne(queue)]);
    expect((await reading).body).toMatchObject({ state });
  });

  it('is kept if the task was enqueued as awaited', async () => {
    const queue = await here.makeQueue();
    const { id } = await here.enqueue(queue, { awaited: true });
    await patch(queue, { retention: { completedMs: 0 } });
    await here.complete([await here.takeOne(queue)], { result: 7 });
    expect((await read(id)).body).toMatchObject({ result: 7 });
  });
});
