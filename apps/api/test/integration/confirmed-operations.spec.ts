import { afterEach, describe, expect, it } from '@jest/globals';
import { limits } from '@spool/contracts';
import { callerForQueues } from '@spool/test-bed/support/callers.js';
import { expectConsistent } from '@spool/test-bed/support/consistency.js';
import { makeDead, setUpOperations, workOff } from '@spool/test-bed/support/operation-calls.js';
import { repeat } from '@spool/test-bed/support/task-calls.js';

const { spool, here, operations, elsewhere } = setUpOperations();
const { pickedTasks } = limits;

afterEach(() => expectConsistent(spool));
afterEach(() => void Object.assign(limits, { pickedTasks }));

const post = (request) => spool.call('POST', '/v1/operations', request);
const refusal = { status: 409, body: { code: 'conflict', errors: [{ path: '/maxCount' }] } };

/** A restart whose canary of three tasks has died again, so that the other tasks wait. */
const pauseRestart = async (queue, filter = { queue }) => {
  const operation = await elsewhere.create({ action: 'restart', filter, canary: 3 });
  await elsewhere.untilState(operation.id, 'canary');
  await here.fail(await here.dequeue(queue, { max: 3 }), { retryable: false });
  await elsewhere.untilState(operation.id, 'paused');
  return { id: operation.id, action: 'restart', createdBy: operation.createdBy };
};

describe('R25: an operation with maxCount', () => {
  it('is refused when a colleague has freed more tasks since its preview', async () => {
    const queue = await here.makeQueue();
    await makeDead(here, queue, repeat(30));
    const other = await pauseRestart(queue);
    const request = { action: 'delete', filter: { queue } };
    expect(await operations.preview(request)).toMatchObject({ eligible: 3, pendingIn: [other] });
    await elsewhere.command(other.id, 'cancel');

    expect(await post({ ...request, maxCount: 3 })).toMatchObject(refusal);

    expect((await operations.list(`?queue=${queue}`)).items).toHaveLength(1);
    expect(await operations.run({ ...request, maxCount: 30 })).toMatchObject({ done: 30 });
  });

  it.each(['restart', 'delete', 'cancel', 'purge', 'retry-now', 'hold', 'retry', 'skip', 'drop', 'erase'])(
    'counts for %s as the preview does, with holds, restarts, backoff and the final task of a join',
    async (action) => {
      const queue = await here.makeQueue({ onDeath: 'hold', backoff: { initialMs: 60_000 } });
      const [, , loose] = await makeDead(here, queue, [
        { threadId: `${queue}-a` },
        { threadId: `${queue}-b` },
        {},
      ]);
      await spool.call('POST', '/v1/dead-tasks/restart', { ids: [loose] });
      await here.fail([await here.takeOne(queue)]);
      const tasks = repeat(2, { payload: 1, threadId: queue });
      const { join } = (
        await spool.call('POST', `/v1/queues/${queue}/tasks/batch`, { tasks, join: { task: { payload: 2 } } })
      ).body;
      const request = { action, filter: { queue }, reason: 'a test' };
      const { eligible } = await operations.preview(request);

      expect(await post({ ...request, maxCount: eligible - 1 })).toMatchObject(refusal);

      expect((await spool.call('GET', `/v1/joins/${join.id}`)).body.state).toBe('open');
      expect(await operations.run({ ...request, maxCount: eligible })).toMatchObject({ total: eligible });
    },
  );
});

it('A dead task, its group and a late operation name the operation that has the task', async () => {
  const [queue, foreign] = [await here.makeQueue(), await here.makeQueue()];
  const ids = [...(await makeDead(here, queue, repeat(5))), ...(await makeDead(here, foreign, [{}]))];
  const other = await pauseRestart(queue, { ids });
  const call = await callerForQueues(spool, [queue]);
  const [{ group }] = await here.deadTasks({ queue });
  const pendingIn = async (path) => (await call('GET', `/v1/${path}`)).body.pendingIn;

  expect((await call('GET', `/v1/operations/${other.id}`)).status).toBe(404);
  expect(await pendingIn(`tasks/${ids[4]}`)).toEqual([other]);
  expect(await pendingIn(`dead-tasks/groups/${group}`)).toEqual([other]);
  expect(await operations.run({ action: 'restart', filter: { ids: [ids[4]] } })).toMatchObject({
    total: 0,
    pendingIn: [other],
  });
  await elsewhere.command(other.id, 'cancel');
  expect(await pendingIn(`tasks/${ids[4]}`)).toBeUndefined();
});

describe('R29: a restart of the first tasks', () => {
  it('takes those that ran first, whatever their ids, and the next restart goes on from there', async () => {
    const queue = await here.makeQueue();
    const backwards = [5, 4, 3, 2, 1].map((day) => ({
      threadId: queue,
      scheduledAt: `2020-01-0${day}T00:00:00Z`,
    }));
    const ran = (await makeDead(here, queue, backwards)).toReversed();
    const request = { action: 'restart', filter: { q: `queue:${queue} error:*` }, first: 2 };
    const preview = await operations.preview(request);
    expect([preview.eligible, preview.earlierDead]).toEqual([2, undefined]);

    for (const total of [2, 2, 1])
      expect(await operations.run({ ...request, maxCount: 2 })).toMatchObject({ total, first: 2 });

    const again = await Promise.all((await workOff(here, queue)).map((id) => here.task(id)));
    expect(again.map(({ restartedFrom }) => restartedFrom)).toEqual(ran);
  });

  it.each([
    ['delete', 1],
    ['restart', 0],
    ['restart', limits.pickedTasks + 1],
  ])('is refused for %s with %d', async (action, first) => {
    expect((await post({ action, filter: {}, first })).body.errors).toMatchObject([{ path: '/first' }]);
  });
});

it('A search by text that matches too many tasks says what to do instead', async () => {
  const queue = await here.makeQueue();
  await makeDead(here, queue, repeat(3));
  const request = { action: 'delete', filter: { queue, q: 'error:*' } };
  limits.pickedTasks = 2;
  expect((await post(request)).body.detail).toMatch(/can select 2 dead tasks.* Add a queue or a time/);
  limits.pickedTasks = 3;
  expect(await operations.run(request)).toMatchObject({ done: 3 });
});
