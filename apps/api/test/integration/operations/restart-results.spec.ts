import { describe, expect, it } from '@jest/globals';
import { limits } from '@spool/contracts';
import { eventually } from '@spool/test-bed/support/eventually.js';
import { fillDlq } from '@spool/test-bed/support/filled-tables.js';
import { makeDead, setUpOperations, workOff } from '@spool/test-bed/support/operation-calls.js';
import { idsOf, repeat } from '@spool/test-bed/support/task-calls.js';

const { spool, here, operations, elsewhere } = setUpOperations();

const error = { type: 'Broken', message: 'broken' };
const nothing = { completed: 0, waiting: 0, dead: 0, removed: 0, pending: 0, unchecked: 0 };

const take = async (queue: string, count: number) => {
  const held = [];
  await eventually(`${count} tasks`, async () => {
    held.push(...(await here.dequeue(queue, { max: count - held.length })));
    return held.length === count || null;
  });
  return held;
};

const kill = async (queue: string, count: number) => {
  const held = await take(queue, count);
  await here.fail(held, { error, retryable: false });
  return held;
};

const restartByHand = (ids: string[]) => spool.call('POST', '/v1/dead-tasks/restart', { ids });

/** A restart of numbered tasks, whose first two have died again. */
const stopRestart = async (count: number, configuration = {}) => {
  const queue = await here.makeQueue(configuration);
  for (let payload = 0; payload < count; payload += 1) await makeDead(here, queue, [{ payload }], { error });
  const { id } = await operations.create({ action: 'restart', filter: { queue }, canaryPerGroup: 2 });
  await kill(queue, 2);
  await operations.untilState(id, 'paused');
  return { queue, id, group: (await operations.get(id)).groups[0].group };
};

const payloadsOf = (tasks) => tasks.map(({ payload }) => payload).toSorted();

describe('A group that is resumed with deadFirst', () => {
  it('tries all tasks that died and no other, and then the rest, although no completed task is kept', async () => {
    const { queue, id, group } = await stopRestart(8, { retention: { completedMs: 0 } });
    await operations.resumeGroup(id, group, 'canary');
    await kill(queue, 2);
    await operations.untilState(id, 'paused');

    await elsewhere.resumeGroup(id, group, 'canary', true);
    expect(payloadsOf(await kill(queue, 4))).toEqual([0, 1, 2, 3]);
    expect(await operations.untilState(id, 'paused')).toMatchObject({
      done: 4,
      current: { ...nothing, dead: 4, pending: 4 },
      groups: [{ state: 'stopped' }],
    });

    await Promise.all([operations, elsewhere].map((calls) => calls.resumeGroup(id, group, 'canary', true)));
    const again = await take(queue, 4);
    expect(payloadsOf(again)).toEqual([0, 1, 2, 3]);
    expect(await operations.untilState(id, 'canary')).toMatchObject({ done: 4 });
    await here.complete(again);
    await here.complete(await take(queue, 4));
    const current = { ...nothing, completed: 8 };
    expect(await operations.untilState(id, 'completed')).toMatchObject({
      verified: { passed: 4, failedAgain: 4 },
      current,
      deadIds: [],
      groups: [{ state: 'passed', current }],
    });
    expect((await operations.list(`?queue=${queue}`)).items.at(-1)).toMatchObject({ id, current });
  });

  it('can try other tasks afterwards, and leaves those that died', async () => {
    const { queue, id, group } = await stopRestart(5);
    await operations.resumeGroup(id, group, 'canary', true);
    const dead = await kill(queue, 2);
    await operations.untilState(id, 'paused');
    await operations.resumeGroup(id, group, 'canary');
    for (const count of [2, 1]) await here.complete(await take(queue, count));
    expect(await operations.untilState(id, 'completed')).toMatchObject({
      current: { ...nothing, completed: 3, dead: 2 },
      deadIds: idsOf(dead),
    });
  });

  it('tries other tasks if the dead ones were deleted, and refuses to skip the canary', async () => {
    const { queue, id, group } = await stopRestart(4);
    const body = { restart: 'rest', deadFirst: true };
    expect((await spool.call('POST', `/v1/operations/${id}/groups/${group}/resume`, body)).status).toBe(400);
    await here.deleteDead((await operations.get(id)).deadIds);
    await operations.resumeGroup(id, group, 'canary', true);
    expect(payloadsOf(await take(queue, 2))).toEqual([2, 3]);
  });

  it('is refused while another operation keeps its dead tasks', async () => {
    const { id, group } = await stopRestart(4);
    const ids = (await operations.get(id)).deadIds;
    const other = await operations.create({ action: 'restart', filter: { ids }, canary: 1 });
    await operations.untilState(other.id, 'canary');
    const request = { restart: 'canary', deadFirst: true };
    expect(await spool.call('POST', `/v1/operations/${id}/groups/${group}/resume`, request)).toMatchObject({
      status: 409,
      body: { detail: expect.stringContaining(`operation ${other.id}`) },
    });
    expect(await operations.get(id)).toMatchObject({ state: 'paused' });
  });
});

describe('The result of a restart', () => {
  it('follows its tasks through restarts by hand and by operations, and through deletion', async () => {
    const queue = await here.makeQueue();
    await makeDead(here, queue, repeat(4));
    const { id } = await operations.run({ action: 'restart', filter: { queue } });
    await restartByHand(idsOf(await kill(queue, 4)));
    expect((await operations.get(id)).current).toEqual({ ...nothing, waiting: 4 });
    const [first, second, third, fourth] = idsOf(await kill(queue, 4));
    await restartByHand([first]);
    await operations.run({ action: 'restart', filter: { ids: [second] } });
    await workOff(here, queue);
    await here.deleteDead([third]);
    expect(await operations.get(id)).toMatchObject({
      verified: { passed: 0, failedAgain: 4, deleted: 0, waiting: 0 },
      current: { ...nothing, completed: 2, removed: 1, dead: 1 },
      deadIds: [fourth],
    });
  });

  it('follows the tasks that an undo has left dead', async () => {
    const queue = await here.makeQueue();
    const ids = await makeDead(here, queue, repeat(3));
    const { id } = await operations.create({ action: 'restart', filter: { queue }, canary: 1 });
    await operations.untilState(id, 'canary');
    expect(await operations.undo(id)).toMatchObject({ current: { ...nothing, dead: 3 } });
    await restartByHand(ids);
    await workOff(here, queue);
    expect((await operations.get(id)).current).toEqual({ ...nothing, completed: 3 });
  });

  it('follows a limited number of tasks, and counts the others', async () => {
    const queue = await here.makeQueue();
    await fillDlq(spool.database, queue, limits.followedTasks + 20);
    const { id } = await operations.create({ action: 'restart', filter: { queue }, canary: 1 });
    await operations.untilState(id, 'canary');
    await operations.command(id, 'cancel');
    const { current, deadIds } = await operations.get(id);
    expect(current).toEqual({ ...nothing, waiting: 1, dead: limits.followedTasks, unchecked: 19 });
    expect(deadIds).toHaveLength(limits.batchItems);
    expect((await operations.list(`?queue=${queue}`)).items[0].current).toBeUndefined();
  });

  it('has the failed attempts of a task that is retried, with its error and its next retry', async () => {
    const queue = await here.makeQueue({ maxAttempts: 3, backoff: { type: 'fixed', initialMs: 600_000 } });
    await makeDead(here, queue, repeat(3));
    const { id } = await operations.create({ action: 'restart', filter: { queue }, canaryPerGroup: 2 });
    const [failing] = await take(queue, 2);
    await here.fail([failing], { error });
    const { retrying, groups } = await operations.get(id);
    const task = { id: failing.id, group: groups[0].group, failedAttempts: 1, maxAttempts: 3 };
    expect(retrying).toMatchObject([{ ...task, errorType: 'Broken', message: 'broken' }]);
    expect(Date.parse(retrying[0].nextAttemptAt)).toBeGreaterThan(Date.now() + 60_000);
    await operations.run({ action: 'retry-now', filter: { ids: [failing.id] } });
    await take(queue, 1);
    expect((await operations.get(id)).retrying).toMatchObject([{ ...task, nextAttemptAt: null }]);
  });
});
