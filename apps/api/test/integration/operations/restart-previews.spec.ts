// @slow It has many cases on a real database.
import { describe, expect, it } from '@jest/globals';
import { makeDead, setUpOperations, workOff } from '@spool/test-bed/support/operation-calls.js';
import { freshName } from '@spool/test-bed/support/spool.js';
import { hourMs } from '@spool/test-bed/support/task-calls.js';

const { here, operations } = setUpOperations();

/** A thread whose tasks `a` and `b` have died in this order. */
const deadThread = async () => {
  const [queue, threadId] = [await here.makeQueue(), freshName('thread')];
  const [a = '', b = ''] = await makeDead(here, queue, [{ threadId }, { threadId, type: 'ship' }]);
  return { queue, threadId, a, b };
};

const restart = (id: string) => operations.run({ action: 'restart', filter: { ids: [id] } });

/** How many later tasks have completed, and how many are ahead, in the only thread of a queue. */
const laterTasksOf = async (queue: string) => {
  const { threads } = await operations.preview({ action: 'restart', filter: { queue } });
  return threads.items.flatMap(({ ranPast, laterAhead = 0 }) => [ranPast, laterAhead]);
};

const dieAgain = async (queue: string): Promise<string> => {
  const task = await here.takeOne(queue);
  await here.fail([task], { retryable: false });
  return task.id;
};

describe('The preview of a restart', () => {
  it('takes no restart of an earlier task for a later task, and still lists the thread', async () => {
    const { queue, a, b } = await deadThread();
    await restart(a);
    await restart(await dieAgain(queue));
    expect(await laterTasksOf(queue)).toEqual([0, 0]);
    await workOff(here, queue);
    const { threads } = await operations.preview({ action: 'restart', filter: { queue } });
    expect(threads.items).toMatchObject([{ ranPast: 0, tasks: [{ id: b, type: 'ship' }] }]);
  });

  it('counts the restart of a later task', async () => {
    const { queue, b } = await deadThread();
    await restart(b);
    expect(await laterTasksOf(queue)).toEqual([0, 1]);
    await workOff(here, queue);
    expect(await laterTasksOf(queue)).toEqual([1, 0]);
  });

  it('takes no retry of an earlier task for a later task', async () => {
    const [queue, threadId] = [await here.makeQueue(), freshName('thread')];
    const { id } = await here.enqueue(queue, { threadId });
    await here.fail([await here.takeOne(queue)], { retryAfterMs: hourMs });
    await makeDead(here, queue, [{ threadId }]);
    await operations.run({ action: 'retry-now', filter: { ids: [id] } });
    expect(await laterTasksOf(queue)).toEqual([0, 0]);
    expect(await workOff(here, queue)).toEqual([id]);
    expect(await laterTasksOf(queue)).toEqual([0, 0]);
  });

  it('counts a later task that completed during the backoff, before the death', async () => {
    const [queue, threadId] = [await here.makeQueue(), freshName('thread')];
    const [, { id }] = await here.enqueueBatch(queue, [{ threadId }, { threadId }, { threadId }]);
    await here.complete([await here.takeOne(queue)]);
    await here.fail([await here.takeOne(queue)], { retryAfterMs: hourMs });
    await workOff(here, queue);
    await operations.run({ action: 'retry-now', filter: { ids: [id] } });
    await dieAgain(queue);
    expect(await laterTasksOf(queue)).toEqual([1, 0]);
  });

  it('counts a later task whose retry blocks the thread', async () => {
    const [queue, threadId] = [await here.makeQueue({ retryOrder: 'block' }), freshName('thread')];
    await makeDead(here, queue, [{ threadId }]);
    await here.enqueue(queue, { threadId });
    await here.fail([await here.takeOne(queue)], { retryAfterMs: hourMs });
    expect(await laterTasksOf(queue)).toEqual([0, 1]);
  });

  it('still counts a later task after the restart has died again', async () => {
    const [queue, threadId] = [await here.makeQueue(), freshName('thread')];
    const [id = ''] = await makeDead(here, queue, [{ threadId }]);
    await here.enqueue(queue, { threadId });
    expect(await laterTasksOf(queue)).toEqual([0, 1]);
    await workOff(here, queue);
    await restart(id);
    await restart(await dieAgain(queue));
    await dieAgain(queue);
    expect(await laterTasksOf(queue)).toEqual([1, 0]);
  });
});

describe('The filter "holdsThread"', () => {
  it('selects only the dead tasks that hold their threads, which return to the front', async () => {
    const queue = await here.makeQueue({ onDeath: 'hold' });
    const [held, released] = [freshName('thread'), freshName('thread')];
    const [id] = await makeDead(here, queue, [{ threadId: held }, { threadId: released }, {}]);
    await operations.run({ action: 'skip', filter: { threadId: released } });
    const next = await here.enqueue(queue, { threadId: held });
    const request = { action: 'restart', filter: { queue, holdsThread: true } } as const;
    expect(await operations.preview(request)).toMatchObject({
      eligible: 1,
      threads: { items: [{ threadId: held, ahead: 0, behind: 1 }] },
    });

    const created = await operations.create({ ...request, canaryPerGroup: 5 });

    expect(created).toMatchObject({ total: 1, filter: request.filter });
    await operations.until(created.id, 'begun', ({ done }) => done === 1);
    const [task] = await operations.allTasks(created.id);
    expect(task?.id).toBe(id);
    expect(await workOff(here, queue)).toEqual([task?.newId, next.id]);
  });
});
