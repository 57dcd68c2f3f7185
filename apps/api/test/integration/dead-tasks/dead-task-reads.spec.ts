import { describe, expect, it } from '@jest/globals';
import { deadTaskHistogram, heldThreadPage, operationPreview } from '@spool/contracts';
import { callerForQueues } from '@spool/test-bed/support/callers.js';
import { freshName, setUpSpool } from '@spool/test-bed/support/spool.js';
import { idsOf, TaskCalls } from '@spool/test-bed/support/task-calls.js';
import { readDeathWindow } from '../../../src/store/dead-tasks/death-counts.js';

const spool = setUpSpool();
const here = new TaskCalls(spool.call);
const fatal = { retryable: false, error: { type: 'HTTP_503', message: 'Away' } };

/** A thread whose first member has died, with others behind it. */
const killHead = async (queue: string, waiting: number) => {
  const threadId = freshName('customer');
  await here.enqueueBatch(
    queue,
    Array.from({ length: waiting + 1 }, () => ({ threadId })),
  );
  const head = await here.takeOne(queue);
  await here.fail([head], fatal);
  return { id: head.id, threadId };
};

const heldByDeletion = async (filter: object) =>
  (await here.post(operationPreview, '/v1/operations', { action: 'delete', filter, dryRun: true }))
    .heldThreads;

describe('a dead task that holds its thread', () => {
  it('names the thread in its details, in the list and in the preview of its deletion', async () => {
    const queue = await here.makeQueue({ onDeath: 'hold' });
    const [alone, crowded] = [await killHead(queue, 0), await killHead(queue, 3)];
    const holds = [
      { threadId: crowded.threadId, queue: null, waiting: 3 },
      { threadId: alone.threadId, queue: null, waiting: 0 },
    ];
    expect((await here.task(crowded.id)).holds).toEqual(holds[0]);
    expect((await here.deadTasks({ queue })).map((task) => task.holds)).toEqual(holds);
    expect(await heldByDeletion({ queue })).toEqual({ count: 2, waiting: 3, sample: holds });
    expect(await heldByDeletion({ ids: [alone.id] })).toEqual({ count: 1, waiting: 0, sample: [holds[1]] });
  });

  it('names the queue that owns the thread', async () => {
    const queue = await here.makeQueue({ onDeath: 'hold', threadScope: 'queue' });
    const { id, threadId } = await killHead(queue, 1);
    expect((await here.task(id)).holds).toEqual({ threadId, queue, waiting: 1 });
  });

  it('holds nothing after a skip, though a later death holds the same thread', async () => {
    const queue = await here.makeQueue({ onDeath: 'hold' });
    const { id, threadId } = await killHead(queue, 2);
    await here.command(threadId, 'resolve', { action: 'skip' });
    await here.fail([await here.takeOne(queue)], fatal);
    expect((await here.deadTasks({ queue })).map(({ holds }) => holds?.waiting)).toEqual([1, undefined]);
    expect(await heldByDeletion({ ids: [id] })).toBeUndefined();
  });

  it('leaves a hold that says so when the task is deleted', async () => {
    const queue = await here.makeQueue({ onDeath: 'hold' });
    const { id, threadId } = await killHead(queue, 1);
    const marks = async () => {
      const thread = await here.thread(threadId);
      const [next] = await here.tasks({ queue, state: 'ENQUEUED' });
      return [
        thread?.hold?.deadTaskGone,
        (await here.read(heldThreadPage, `/v1/thread-holds?queue=${queue}`)).items[0]?.deadTaskGone,
        (await here.explain(next?.id ?? '')).causes[0]?.deadTaskGone,
      ];
    };
    expect(await marks()).toEqual([undefined, undefined, undefined]);
    await here.deleteDead([id]);
    expect(await marks()).toEqual([true, true, true]);
  });
});

describe('the histogram of deaths', () => {
  const histogramOf = (query: string, calls = here) =>
    calls.read(deadTaskHistogram, `/v1/dead-tasks/histogram?${query}`);
  const at = (time: string) => `2020-03-01T${time}Z`;

  const killAt = async (times: readonly string[]) => {
    const queue = await here.makeQueue();
    const tasks = await here.enqueueBatch(
      queue,
      times.map((_, index) => ({ type: index === 0 ? 'first' : 'later' })),
    );
    await here.fail(await here.dequeue(queue, { max: times.length }), fatal);
    for (const [index, id] of idsOf(tasks).entries())
      await spool.database.write((sql) =>
        sql.change('UPDATE dead_tasks SET died_at = ? WHERE id = ?', [new Date(at(times[index] ?? '')), id]),
      );
    return queue;
  };

  it('spans the matching deaths in round steps, and counts each once', async () => {
    const queue = await killAt(['10:00:30', '10:00:59.999', '10:01:00', '10:45:10']);
    const { buckets, ...rest } = await histogramOf(`queue=${queue}`);
    expect(rest).toEqual({
      from: at('10:00:00.000'),
      to: at('10:46:00.000'),
      stepMs: 60_000,
      total: 4,
      isExact: true,
    });
    expect(buckets.map(({ count }) => count)).toEqual([2, 1, ...Array<number>(43).fill(0), 1]);
    expect((await histogramOf(`queue=${queue}&type=later`)).total).toBe(3);
    const bounded = await histogramOf(`queue=${queue}&from=${at('10:00:45')}&to=${at('10:45:10')}`);
    expect(bounded.total).toBe(2);
    const widest = await histogramOf(`queue=${queue}&from=1970-01-01T00:00:00Z&to=9999-01-01T00:00:00Z`);
    expect([widest.total, widest.buckets.length]).toEqual([4, 59]);
  });

  it('is empty without a match, and counts nothing of queues that the caller does not cover', async () => {
    const queue = await killAt(['10:00:00']);
    const empty = { total: 0, isExact: true, buckets: [] };
    expect(await histogramOf(`queue=${queue}&errorType=Other`)).toMatchObject(empty);
    expect(await histogramOf(`from=${at('11:00:00')}&to=${at('10:00:00')}`)).toMatchObject(empty);
    expect(await histogramOf('', new TaskCalls(await callerForQueues(spool, ['other'])))).toMatchObject(
      empty,
    );
  });

  it('stops at its bound, and says where', async () => {
    const queue = await killAt(['10:00:00', '10:01:00', '10:02:00']);
    const [{ group } = { group: '' }] = await here.deadTasks({ queue });
    const readUpTo = (entries: number) =>
      spool.database.read(async (sql) => {
        const window = await readDeathWindow(
          sql,
          { group, queueIds: null, threadKeys: null, before: null },
          entries,
        );
        return [window.stoppedAtMs, [...(await window.countBySteps(0, 86_400_000)).values()]];
      });
    expect(await readUpTo(2)).toEqual([Date.parse(at('10:01:00')), [2]]);
    expect(await readUpTo(3)).toEqual([null, [3]]);
  });
});
