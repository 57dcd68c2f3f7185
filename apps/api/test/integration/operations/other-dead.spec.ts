import { describe, expect, it } from '@jest/globals';
import { describeAllClear, describeUnoffered } from '@spool/contracts';
import { callerForQueues } from '@spool/test-bed/support/callers.js';
import {
  makeDead,
  OperationCalls,
  setUpOperations,
  workOff,
} from '@spool/test-bed/support/operation-calls.js';
import { freshName } from '@spool/test-bed/support/spool.js';
import { repeat } from '@spool/test-bed/support/task-calls.js';

const { spool, here, operations, elsewhere } = setUpOperations();

const die = (queue: string, type: string, task: object = { threadId: freshName('order') }) =>
  makeDead(here, queue, [task], { error: { type, message: 'broken' } });

const holdingQueue = () => here.makeQueue({ onDeath: 'hold', threadScope: 'installation' });

describe('The similar dead tasks of a restart', () => {
  it.each([
    ['a queue', 'restart', ({ queue }) => ({ queue })],
    ['held threads', 'retry', ({ queue }) => ({ queue })],
    ['ids', 'restart', ({ ids }) => ({ ids })],
    ['several errors', 'restart', ({ groups }) => ({ groups })],
    ['a search', 'restart', ({ queue }) => ({ queue, q: 'broken' })],
  ] as const)('of %s are those that died after its preview', async (_, action, filterOf) => {
    const queue = await holdingQueue();
    const ids = [...(await die(queue, 'Carrier')), ...(await die(queue, 'Price'))];
    await die(await holdingQueue(), 'Other');
    const { takenAt, groups } = await operations.preview({ action: 'restart', filter: { queue } });
    const late = [...(await die(queue, 'Carrier')), ...(await die(queue, 'Price'))];
    const filter = { ...filterOf({ queue, ids, groups: groups.map(({ group }) => group) }), to: takenAt };
    const { id } = await operations.run({ action, filter });
    await workOff(here, queue);

    const result = await elsewhere.get(id);
    expect(result).toMatchObject({
      current: { completed: 2, dead: 0 },
      otherDead: {
        count: 2,
        heldThreads: 2,
        ids: late,
        isLowerBound: false,
        groups: repeat(2, { queue, count: 1 }),
      },
    });
    expect(describeAllClear(result)).toBeNull();
    await operations.run({ action: 'restart', filter: { ids: late } });
    // The task of the other queue is still dead.
    const { otherDead, ...later } = await elsewhere.get(id);
    expect(describeAllClear({ otherDead, ...later })).toMatch(
      otherDead.matchedBy === 'filter' ? /^No / : /^\d+ tasks? with .* still dead\.$/,
    );
  });

  it('of a limit key are only those of that key', async () => {
    const queue = await here.makeQueue();
    await die(queue, 'Carrier', { limitKey: 'acme' });
    const { id } = await operations.run({ action: 'restart', filter: { queue, limitKey: 'acme' } });
    await workOff(here, queue);
    await die(queue, 'Carrier', { limitKey: 'bolt' });
    const late = await die(queue, 'Carrier', { limitKey: 'acme' });
    expect((await operations.get(id)).otherDead).toMatchObject({ count: 1, ids: late });
  });

  it('include a held thread outside its filter, but no other excluded task and none of its own', async () => {
    const queue = await holdingQueue();
    const held = await die(queue, 'Carrier');
    await die(queue, 'Carrier', {});
    await die(queue, 'Price');
    const { takenAt: from } = await operations.preview({ action: 'restart', filter: { queue } });
    await die(queue, 'Carrier');
    const { id } = await operations.run({ action: 'restart', filter: { queue, from } });
    await here.fail([await here.takeOne(queue)], {
      error: { type: 'Carrier', message: 'broken' },
      retryable: false,
    });
    expect(await operations.get(id)).toMatchObject({ current: { dead: 1 }, otherDead: { ids: held } });
    expect((await operations.list(`?queue=${queue}`)).items).toMatchObject([
      { firstError: { type: 'Carrier' } },
    ]);
  });

  it('include the next task of a thread that dies in another queue, for a caller who may see that queue', async () => {
    const [first, second] = [await holdingQueue(), await holdingQueue()];
    const task = { threadId: freshName('order') };
    await die(first, 'Price', task);
    const { id } = await operations.run({ action: 'restart', filter: { queue: first } });
    await workOff(here, first);
    const ids = await die(second, 'Carrier', task);
    expect((await operations.get(id)).otherDead).toMatchObject({ ids, groups: [{ queue: second }] });
    const limited = new OperationCalls(await callerForQueues(spool, [first]));
    expect((await limited.get(id)).otherDead).toMatchObject({ count: 0, groups: [] });
  });

  it('are named but not offered while another operation has them', async () => {
    const queue = await holdingQueue();
    for (const type of repeat(4, 'Carrier')) await die(queue, type);
    const { id } = await operations.run({ action: 'restart', filter: { queue }, first: 1 });
    await workOff(here, queue);
    expect((await operations.get(id)).otherDead).toMatchObject({ count: 3, heldThreads: 3 });
    const other = await operations.create({ action: 'restart', filter: { queue }, canary: 1 });
    await operations.untilState(other.id, 'canary');
    const result = await operations.get(id);
    expect([result.otherDead.ids, describeAllClear(result), describeUnoffered(result)]).toEqual([
      [],
      null,
      '2 similar dead tasks wait in another operation, and hold 2 threads.',
    ]);
    expect(result.otherDead.pendingIn).toMatchObject([{ id: other.id }]);
  });

  it('are a lower bound if there are too many @slow', async () => {
    const queue = await here.makeQueue();
    const [first] = await makeDead(here, queue, repeat(2_010, {}));
    const { id } = await operations.run({ action: 'restart', filter: { ids: [first] } });
    const { otherDead } = await operations.get(id);
    expect(otherDead).toMatchObject({ count: 2_000, isLowerBound: true });
    expect(otherDead.ids).toHaveLength(1_000);
  });
});
