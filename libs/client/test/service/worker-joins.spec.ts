// @slow The tests in memory cover the same feature quickly.
import { describe, expect, it } from '@jest/globals';
import { NonRetryableError, RetryAfterError, SpoolClient, type WorkerTask } from '@spool/client';
import { until } from '@spool/test-bed/support/eventually.js';
import { setUpWorkers, untilSettled } from '@spool/test-bed/support/worker-processes.js';

const { spool, here, makeClient, startWorker } = setUpWorkers();

const retention = { completedMs: 3_600_000 };
const numbers = (count: number): number[] => Array.from({ length: count }, (_, index) => index);

describe('A join with workers', () => {
  it.each([0, 50])('ends after all pages and retries, with a lookahead of %i', async (lookahead) => {
    const queue = await here.makeQueue({ lookahead, retention });
    const { tasks, joins } = makeClient();
    const { join } = await tasks.enqueueJoin(queue, [{ type: 'page', payload: 0 }], {
      name: 'March',
      task: { type: 'summary', payload: null },
    });
    const billed: unknown[] = [];
    const summaries: unknown[] = [];
    const handlers = {
      page: (task: WorkerTask) => {
        const page = Number(task.payload);
        for (const payload of numbers(30))
          task.followUp({ type: 'bill', threadId: `${queue}-${page}`, payload });
        if (page < 2) task.followUp({ type: 'page', payload: page + 1 });
        if (task.attempt === 1) throw new RetryAfterError(0);
      },
      bill: ({ payload, attempt, joinId }: WorkerTask) => {
        if (payload === 15 && attempt === 1) throw new RetryAfterError(0);
        billed.push(joinId);
      },
      summary: (task: WorkerTask) => void summaries.push([billed.length, task.join, task.joinId]),
    };
    const records = numbers(2).map(() => startWorker(queue, handlers).record);
    await until('the summary', () => summaries.length > 0);

    const counts = { live: 0, completed: 93, dead: 0, removed: 0 };
    expect(summaries).toEqual([[90, { id: join.id, name: 'March', counts }, undefined]]);
    expect([new Set(billed), records.flatMap(({ error }) => error)]).toEqual([new Set([join.id]), []]);
    expect((await joins.list({ queue })).items).toMatchObject([{ id: join.id, state: 'closed', counts }]);
  });

  it('waits until a dead task is mended', async () => {
    const queue = await here.makeQueue({ retention });
    const { tasks, joins, deadTasks } = makeClient();
    const batch = await tasks.enqueueJoin(queue, [{ payload: 'wrong' }, { payload: 'fine' }], {
      task: { payload: 'summary' },
      waitForDead: true,
    });
    const { record } = startWorker(queue, ({ payload, join }) => {
      if (payload === 'wrong') throw new NonRetryableError('No address.');
      return join?.counts;
    });
    await untilSettled(record, 2);
    expect(await joins.get(batch.join.id)).toMatchObject({ state: 'open', counts: { live: 0, dead: 1 } });
    await deadTasks.restart({ ids: [batch.tasks[0]?.id ?? ''], payload: 'mended' });
    await untilSettled(record, 4);
    expect(record.completed.at(-1)?.result).toEqual({ live: 0, completed: 2, dead: 0, removed: 0 });
  });

  it('is made once after a lost response, and can be deleted', async () => {
    const queue = await here.makeQueue();
    let requests = 0;
    const { tasks, joins } = new SpoolClient({
      url: spool.url,
      apiKey: spool.apiKey,
      fetch: async (address, init) => {
        const response = await fetch(address, init);
        if (++requests > 1) return response;
        await response.text();
        throw new Error('The response is lost.');
      },
    });
    const { join } = await tasks.enqueueJoin(queue, [{ payload: 1, dedupKey: 'a' }], {
      task: { payload: 2 },
    });
    expect((await joins.list({ queue })).items).toMatchObject([{ id: join.id, counts: { live: 1 } }]);
    await joins.delete(join.id);
    await expect(joins.get(join.id)).rejects.toMatchObject({ code: 'join_not_found' });
  });
});
