import { describe, expect, it } from '@jest/globals';
import { operationTask, pageOf } from '@spool/contracts';
import { callerForQueues } from '@spool/test-bed/support/callers.js';
import { eventually } from '@spool/test-bed/support/eventually.js';
import { makeDead, setUpOperations, workOff } from '@spool/test-bed/support/operation-calls.js';
import { idsOf, repeat } from '@spool/test-bed/support/task-calls.js';
import { PruneFinished } from '../../../src/features/retention/prune.job.js';

const { spool, here, operations } = setUpOperations();

const error = {
  type: 'TransferFailed',
  message: 'The transfer failed',
  stack:
    'TransferFailed: The transfer failed\n\tat com.bank.Bank.transfer(Bank.java:7)\nCaused by: java.io.EOFException: The bank hung up\n\tat com.bank.Wire.read(Wire.java:3)',
};
const original = {
  type: 'überweisung',
  error: { type: 'java.io.EOFException', headline: 'The bank hung up' },
};

const withErrors = async (id: string, filter = '') => {
  const headers = { authorization: `Bearer ${spool.apiKey}`, prefer: 'return=representation' };
  const response = await fetch(`${spool.url}/v1/operations/${id}/tasks?limit=200${filter}`, { headers });
  return pageOf(operationTask).parse(await response.json()).items;
};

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
  await here.fail(held, { error: { type: 'Later', message: 'another error' }, retryable: false });
  return idsOf(held);
};

const makeTransfers = async (count: number, configuration = {}) => {
  const queue = await here.makeQueue(configuration);
  const tasks = repeat(count).map((_, index) => ({ type: original.type, threadId: `${queue}-${index}` }));
  return { queue, ids: await makeDead(here, queue, tasks, { error }) };
};

const restart = async (queue: string) => (await operations.run({ action: 'restart', filter: { queue } })).id;
const outcomesOf = async (id: string) => (await withErrors(id)).map(({ current }) => current.outcome);

describe('The listed tasks of a restart', () => {
  it('follow a canary that died again and was restarted later, and keep its first outcome and error', async () => {
    const { queue } = await makeTransfers(2);
    const { id } = await operations.create({ action: 'restart', filter: { queue }, canaryPerGroup: 1 });
    const [newId] = await kill(queue, 1);
    await operations.untilState(id, 'paused');
    expect(await withErrors(id)).toMatchObject([
      { ...original, current: { outcome: 'dead', id: newId } },
      { ...original, current: { outcome: 'pending' } },
    ]);

    await operations.resumeGroup(id, (await operations.get(id)).groups[0].group, 'canary', true);
    const again = await take(queue, 1);
    expect(await outcomesOf(id)).toEqual(['waiting', 'pending']);
    await here.complete(again);
    await here.complete(await take(queue, 1));
    expect(await outcomesOf(id)).toEqual(['completed', 'completed']);
    expect(await withErrors(id, '&outcome=failed_again')).toMatchObject([
      { ...original, outcome: 'failed_again', newId, current: { outcome: 'completed', id: again[0].id } },
    ]);
  });

  it('say that a task was deleted or cancelled only if it cannot have completed', async () => {
    const { queue } = await makeTransfers(6, { retention: { completedMs: 0 } });
    const id = await restart(queue);
    const newIds = (await withErrors(id)).map(({ newId }) => newId);
    await here.delete([newIds[0]]);
    await operations.run({ action: 'cancel', filter: { ids: [newIds[1]] } });
    await kill(queue, 4);
    await operations.run({ action: 'delete', filter: { ids: [newIds[2]] } });
    await here.restart({ ids: [newIds[3]] });
    await operations.run({ action: 'restart', filter: { ids: [newIds[4]] } });
    await workOff(here, queue);
    const later = await operations.run({ action: 'restart', filter: { ids: [newIds[5]] } });
    await here.delete([(await withErrors(later.id))[0].newId]);
    expect(await outcomesOf(id)).toEqual([
      'deleted',
      'cancelled',
      'deleted',
      'unrecorded',
      'completed',
      'deleted',
    ]);

    await operations.run({ action: 'restore', filter: { ids: [newIds[1]] } });
    expect((await outcomesOf(id))[1]).toBe('waiting');
    await workOff(here, queue);
    expect((await outcomesOf(id))[1]).toBe('unrecorded');
  });

  it('say that a task was forwarded when it died again, whatever becomes of its copy', async () => {
    const { queue } = await makeTransfers(1);
    const target = await here.makeQueue();
    await here.putQueue(queue, { deadLetter: { mode: 'forward', queue: target } });
    const id = await restart(queue);
    const [newId] = await kill(queue, 1);
    const forwarded = [{ newId, current: { outcome: 'forwarded', id: newId } }];
    expect(await withErrors(id)).toMatchObject(forwarded);

    expect(await workOff(here, target)).toEqual([(await here.task(newId)).forwardedAs]);
    await operations.until(id, 'verified', ({ verifiedAt }) => verifiedAt !== null);
    expect(await withErrors(id)).toMatchObject(forwarded);
    expect((await operations.get(id)).current).toMatchObject({ removed: 1, completed: 0, dead: 0 });
  });

  it('are dead again after an undo', async () => {
    const { queue, ids } = await makeTransfers(2);
    const { id } = await operations.create({ action: 'restart', filter: { queue }, canary: 1 });
    await operations.untilState(id, 'canary');
    await operations.undo(id);
    const tasks = await withErrors(id);
    expect(idsOf(tasks).toSorted()).toEqual(ids.toSorted());
    for (const task of tasks) expect(task.current).toEqual({ outcome: 'dead', id: task.id });
  });

  it('lose their type and error in an erasure, and at the end of the retention', async () => {
    const { queue } = await makeTransfers(2);
    const id = await restart(queue);
    await here.restart({ ids: await kill(queue, 2) });
    await workOff(here, queue);
    const [{ threadId }] = await withErrors(id);
    await operations.run({ action: 'erase', filter: { threadId } });
    const [erased, kept] = await withErrors(id);
    expect(erased).toMatchObject({ threadId: null, current: { outcome: 'unrecorded' } });
    expect([erased.type, erased.error]).toEqual([undefined, undefined]);
    expect(kept).toMatchObject({ ...original, current: { outcome: 'completed' } });

    await spool.call('PATCH', `/v1/queues/${queue}`, { retention: { completedMs: 1, deadMs: 1 } });
    const pruned = await eventually('the end of the retention', async () => {
      await spool.application.app.get(PruneFinished).run();
      const [, task] = await withErrors(id);
      return task.type === undefined && task.current.outcome === 'unrecorded' ? task : null;
    });
    expect(pruned.error).toBeUndefined();
  });

  it('are followed through 25 later restarts, and no further', async () => {
    const { queue } = await makeTransfers(1);
    const id = await restart(queue);
    for (let count = 0; count < 25; count += 1) await here.restart({ ids: await kill(queue, 1) });
    expect(await outcomesOf(id)).toEqual(['waiting']);
    await here.restart({ ids: await kill(queue, 1) });
    expect(await withErrors(id)).toMatchObject([{ current: { outcome: 'unchecked', id: null } }]);
  });

  it('have the same fields in a retry of held threads, and none of them in another action', async () => {
    const { queue } = await makeTransfers(1, { onDeath: 'hold' });
    const { id } = await operations.run({ action: 'retry', filter: { queue } });
    const [newId] = await kill(queue, 1);
    expect(await withErrors(id)).toMatchObject([{ ...original, current: { outcome: 'dead', id: newId } }]);
    const [deleted] = await withErrors((await operations.run({ action: 'delete', filter: { queue } })).id);
    expect(deleted).not.toHaveProperty('current');
  });

  it('come without errors by default, and only to a caller who may read their queue', async () => {
    const { queue } = await makeTransfers(1);
    const path = `/v1/operations/${await restart(queue)}/tasks`;
    const headers = { authorization: `Bearer ${spool.apiKey}` };
    const { items } = await (await fetch(spool.url + path, { headers })).json();
    expect(items).toMatchObject([{ type: original.type, current: { outcome: 'waiting' } }]);
    expect(items[0]).not.toHaveProperty('error');

    const read = async (scope, queues) => (await callerForQueues(spool, queues, [scope]))('GET', path);
    expect((await read('read', [queue])).body).toMatchObject({ items: [{ type: original.type }] });
    expect((await read('read', ['other'])).status).toBe(404);
    expect((await read('operate', [queue])).status).toBe(403);
  });
});
