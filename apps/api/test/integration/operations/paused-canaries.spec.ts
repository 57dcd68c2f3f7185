// @nightly It waits for the steps of many operations.
import { describe, expect, it } from '@jest/globals';
import { makeDead, OperationCalls } from '@spool/test-bed/support/operation-calls.js';
import { freshName } from '@spool/test-bed/support/spool.js';
import { repeat, setUpReplica } from '@spool/test-bed/support/task-calls.js';

const { spool, here } = setUpReplica();
const operations = new OperationCalls(spool.call);

const post = async (path: string, body: object) =>
  expect((await spool.call('POST', `/v1/queues/${path}`, body)).status).toBe(200);
const pauseKey = (queue: string) => post(`${queue}/overrides/pause`, { limitKey: 'down' });
const untilWaiting = (id: string, done: number) =>
  operations.until(id, `waiting after ${done} tasks`, (now) => now.state === 'canary' && now.done === done);
/** Completes the two canary tasks, which must both be able to start. */
const passCanary = async (id: string, queue: string) => {
  await untilWaiting(id, 2);
  const held = await here.dequeue(queue, { max: 9 });
  expect(held.map(({ limitKey }) => limitKey)).toEqual(['up', 'up']);
  await here.complete(held);
};

describe.each(['canary', 'canaryPerGroup'])('A restart with %s', (option) => {
  const restart = async (filter: object) =>
    (await operations.create({ action: 'restart', filter, [option]: 2 })).id;

  it('passes over a paused key, however many tasks it has, and restarts them with the rest', async () => {
    const queue = await here.makeQueue();
    await makeDead(here, queue, repeat(510, { limitKey: 'down' }));
    await makeDead(here, queue, repeat(4, { limitKey: 'up' }));
    await pauseKey(queue);
    const id = await restart({ queue });
    await passCanary(id, queue);
    expect(await operations.untilState(id, 'completed')).toMatchObject({ done: 514 });
  });

  it('keeps the order of a thread that has a paused task, dead or live', async () => {
    const [queue, ofDead, ofLive] = [await here.makeQueue(), freshName('thread'), freshName('thread')];
    await makeDead(here, queue, [
      { limitKey: 'down', threadId: ofDead, payload: 1 },
      { limitKey: 'up', threadId: ofDead, payload: 2 },
      { limitKey: 'up', threadId: ofLive },
    ]);
    await makeDead(here, queue, repeat(2, { limitKey: 'up' }));
    await pauseKey(queue);
    await here.enqueue(queue, { limitKey: 'down', threadId: ofLive });
    const id = await restart({ queue });
    await passCanary(id, queue);
    await operations.untilState(id, 'completed');
    await post(`${queue}/overrides/resume`, { limitKey: 'down' });
    const heads = await here.dequeue(queue, { max: 9 });
    expect(heads.find(({ threadId }) => threadId === ofDead)).toMatchObject({ payload: 1 });
  });

  it('tries paused tasks if no others remain, and goes on after the pause', async () => {
    const queue = await here.makeQueue();
    await makeDead(here, queue, repeat(3, { limitKey: 'up' }));
    await post(`${queue}/pause`, {});
    const id = await restart({ queue });
    await untilWaiting(id, 2);
    await post(`${queue}/resume`, {});
    await passCanary(id, queue);
    expect(await operations.untilState(id, 'completed')).toMatchObject({ done: 3 });
  });
});

describe('A plain canary', () => {
  it.each(['restart', 'retry'])('of the action %s passes over a paused queue', async (action) => {
    const queues = [await here.makeQueue({ onDeath: 'hold' }), await here.makeQueue({ onDeath: 'hold' })];
    const ids = [];
    for (const queue of queues) {
      const tasks = repeat(3).map(() => ({ limitKey: 'up', threadId: freshName('thread') }));
      ids.push(...(await makeDead(here, queue, tasks)));
    }
    await post(`${queues[0]}/pause`, {});
    const { id } = await operations.create({ action, filter: { ids }, canary: 2 });
    await passCanary(id, queues[1]);
    expect(await operations.untilState(id, 'completed')).toMatchObject({ done: 6 });
  });
});
