// @slow It has many cases on a real database.
import { describe, expect, it } from '@jest/globals';
import { byHand, readRows } from '@spool/test-bed/support/database-faults.js';
import { sweepOnce } from '@spool/test-bed/support/eventually.js';
import { OperationCalls } from '@spool/test-bed/support/operation-calls.js';
import { hourMs, noBackoff, okOf, setUpReplicas } from '@spool/test-bed/support/task-calls.js';

const { spool, here, elsewhere } = setUpReplicas();
const operations = new OperationCalls(here.call);

/** A queue with the versions of one record. `drain` completes what is ready, and returns the payloads. */
const makeRecord = async (configuration = {}, given = {}) => {
  const queue = await here.makeQueue({ backoff: noBackoff, ...configuration });
  const edit = async (payload, dedupKey = 'record') => {
    const task = { payload, threadId: queue, dedupKey, dedupMode: 'replace', ...given };
    return (await elsewhere.call('POST', `/v1/queues/${queue}/tasks`, task)).body;
  };
  const die = async () => {
    const task = await here.takeOne(queue);
    await here.fail([task], { retryable: false });
    return task;
  };
  const drain = async () => {
    const tasks = await here.dequeue(queue);
    if (tasks.length === 0) return [];
    await here.complete(tasks);
    return [tasks[0].payload, ...(await drain())];
  };
  const run = (action, filter = { queue }) => operations.run({ action, filter });
  return { queue, edit, die, drain, run, first: await edit(1) };
};

const closeWindows = async (queue) => {
  await byHand(
    spool,
    `UPDATE dedup_keys SET expires_at = '2020-01-01' WHERE queue_id = (SELECT id FROM queues WHERE name = ?)`,
    [queue],
  );
  await sweepOnce(spool);
};

describe('A dead task that a newer task supersedes (D5)', () => {
  it.each([
    ['replace', {}],
    ['debounce', { dedupMode: 'debounce', delayMs: 0 }],
    ['replace, without a thread', { threadId: null }],
  ])('with %s is left out of a restart by filter, also after its window', async (_, given) => {
    const { queue, first, edit, die, drain, run } = await makeRecord({}, given);
    await die();
    await closeWindows(queue);
    const second = await edit(2);
    expect(await drain()).toEqual([2]);
    await edit('other', 'other');
    await die();
    expect(await here.task(first.id)).toMatchObject({ state: 'DEAD', supersededBy: second.id });
    const preview = await operations.preview({ action: 'restart', filter: { queue } });
    expect(preview).toMatchObject({ total: 2, eligible: 1, notEligible: [{ code: 'superseded', count: 1 }] });
    expect(preview.earlierDead).toBeUndefined();
    expect(await run('restart')).toMatchObject({ total: 1, done: 1, superseded: 1 });
    expect(await drain()).toEqual(['other']);
    expect(await run('delete')).toMatchObject({ done: 1 });
  });

  it('has a key that is looked at once a day, and goes with the task', async () => {
    const { queue, first, die, run } = await makeRecord();
    await die();
    await closeWindows(queue);
    const select =
      'SELECT TIMESTAMPDIFF(HOUR, NOW(3), expires_at) >= 23 AS daily FROM dedup_keys WHERE task_id = ?';
    expect((await readRows(spool, select, [first.id])).map(({ daily }) => Number(daily))).toEqual([1]);
    await run('delete');
    await closeWindows(queue);
    expect(await readRows(spool, select, [first.id])).toEqual([]);
  });

  it('runs with its retries if it is named, and is superseded again when it dies', async () => {
    const { queue, first, edit, die, drain, run } = await makeRecord();
    await die();
    const second = await edit(2);
    await drain();
    const named = await run('restart', { ids: [first.id] });
    expect(await here.fail([await here.takeOne(queue)])).toMatchObject([{ outcome: 'retrying' }]);
    const copy = await die();
    expect(await here.task(copy.id)).toMatchObject({ payload: 1, supersededBy: second.id });
    expect(await operations.get(named.id)).toMatchObject({ current: { dead: 1 }, deadIds: [] });
    expect(await run('restart')).toMatchObject({ total: 0, superseded: 1 });
    await here.restart({ ids: [copy.id] });
    expect(await drain()).toEqual([1]);
  });

  it('stays superseded when a restart by its id is undone', async () => {
    const { first, edit, die, run } = await makeRecord();
    await die();
    const second = await edit(2);
    await operations.undo((await run('restart', { ids: [first.id] })).id);
    expect(await here.task(first.id)).toMatchObject({ state: 'DEAD', supersededBy: second.id });
  });

  it('is left out by a restart that had selected it before', async () => {
    const { queue, edit, die, drain } = await makeRecord();
    await die();
    await edit('late', 'late');
    await die();
    const { id } = await operations.create({ action: 'restart', filter: { queue }, canary: 1 });
    await operations.untilState(id, 'canary');
    await edit('newer', 'late');
    expect(await drain()).toEqual([1, 'newer']);
    await operations.untilState(id, 'completed');
    expect(await operations.get(id)).toMatchObject({ done: 1, failures: [{ code: 'superseded', count: 1 }] });
    expect(await drain()).toEqual([]);
  });

  it.each([
    ['block', 'retrying', [1, 2]],
    ['compete', 'cancelled', [2]],
  ])(
    'is restarted if it holds its thread, and with %s never runs last',
    async (retryOrder, outcome, order) => {
      const { queue, edit, die, drain, run } = await makeRecord({ onDeath: 'hold', retryOrder });
      await die();
      await edit(2);
      expect(await run('restart')).toMatchObject({ done: 1 });
      expect(await here.fail([await here.takeOne(queue)])).toMatchObject([{ outcome }]);
      expect(await drain()).toEqual(order);
    },
  );

  it('is left out once its hold was skipped', async () => {
    const { queue, edit, die, drain, run } = await makeRecord({ onDeath: 'hold' });
    await die();
    await edit(2);
    await here.command(queue, 'resolve', { action: 'skip' });
    expect(await run('restart')).toMatchObject({ total: 0, superseded: 1 });
    expect(await drain()).toEqual([2]);
  });

  it('gets no hold back from the undo of a skip', async () => {
    const { queue, edit, die, drain, run } = await makeRecord({ onDeath: 'hold' });
    await die();
    await edit(2);
    const skip = await run('skip');
    expect(await drain()).toEqual([2]);
    expect(await operations.undo(skip.id)).toMatchObject({ undone: 0 });
    expect(await operations.run({ action: 'restart', filter: { queue } })).toMatchObject({ superseded: 1 });
  });

  it('is not said to be overtaken by the restart of another task', async () => {
    const { first, edit, die } = await makeRecord();
    await die();
    await edit(2);
    const second = await die();
    for (const ids of [[second.id], [first.id]])
      expect((await operations.preview({ action: 'restart', filter: { ids } })).earlierDead).toBeUndefined();
  });

  it('never runs last when its restart races with the newer task', async () => {
    for (let round = 0; round < 8; round++) {
      const { queue, edit, die, drain } = await makeRecord({}, round % 2 === 0 ? {} : { threadId: null });
      await die();
      const [{ id }] = await Promise.all([
        operations.create({ action: 'restart', filter: { queue } }),
        edit(2),
      ]);
      await operations.until(id, 'its end', ({ finishedAt }) => finishedAt !== null);
      expect(await drain()).toEqual([2]);
    }
  });
});

describe('The restart of a task whose key gets a newer task (D2)', () => {
  it('is cancelled while it waits, so that an undo cannot delete the newer payload', async () => {
    const { edit, die, drain, run } = await makeRecord();
    await die();
    const restart = await run('restart');
    expect(await edit(2)).not.toHaveProperty('deduplicated');
    expect(await operations.undo(restart.id)).toMatchObject({ undone: 0 });
    expect(await drain()).toEqual([2]);
  });

  it('is cancelled by its failure, after any number of restarts', async () => {
    const { queue, edit, die, drain } = await makeRecord();
    for (let round = 0; round < 3; round++) await here.restart({ ids: [(await die()).id] });
    const running = await here.takeOne(queue);
    await closeWindows(queue);
    await edit(2);
    expect(await here.fail([running])).toMatchObject([{ outcome: 'cancelled' }]);
    expect(await drain()).toEqual([2]);
  });

  it('is found in the DLQ after the record of the restart is gone', async () => {
    const { queue, first, edit, die } = await makeRecord();
    await die();
    const { newId } = okOf(await here.restart({ ids: [first.id] }));
    await die();
    await closeWindows(queue);
    await here.delete([first.id]);
    const second = await edit(2);
    expect(await here.task(newId)).toMatchObject({ state: 'DEAD', supersededBy: second.id });
  });
});

describe('A cancelled task that a newer task supersedes (D5)', () => {
  it('is restored only by its id, and is superseded again after an undo', async () => {
    const { queue, first, edit, drain, run } = await makeRecord({
      backoff: { type: 'fixed', initialMs: hourMs },
    });
    await here.fail([await here.takeOne(queue)]);
    await edit(2);
    await drain();
    expect(await operations.preview({ action: 'restore', filter: { queue } })).toMatchObject({
      eligible: 0,
      notEligible: [{ code: 'superseded', count: 1 }],
    });
    const named = await run('restore', { ids: [first.id] });
    expect(await here.task(first.id)).toMatchObject({ state: 'ENQUEUED' });
    await operations.undo(named.id);
    expect(await run('restore')).toMatchObject({ total: 0, superseded: 1 });
  });

  it('stays cancelled if an operator had cancelled it before the newer task came', async () => {
    const { queue, edit, drain, run } = await makeRecord();
    const cancel = await run('cancel');
    await closeWindows(queue);
    await edit(2);
    expect(await operations.undo(cancel.id)).toMatchObject({ undone: 0 });
    expect(await run('restore')).toMatchObject({ total: 0, superseded: 1 });
    expect(await drain()).toEqual([2]);
  });
});

it.each(['waits', 'runs'])('D2: a delayed task does not take the place of a task that %s', async (state) => {
  const { queue, drain } = await makeRecord({ retryOrder: 'block' });
  const running = await here.takeOne(queue);
  await here.enqueue(queue, { payload: 'other', threadId: queue });
  if (state === 'waits') await here.fail([running]);
  const delayed = { payload: 2, threadId: queue, dedupKey: 'record', dedupMode: 'replace', delayMs: hourMs };
  await here.enqueue(queue, delayed);
  if (state === 'runs') await here.fail([running]);
  expect(await drain()).toEqual(['other']);
});
