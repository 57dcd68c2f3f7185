// @slow It has many cases on a real database.
import { describe, expect, it } from '@jest/globals';
import { byHand, countStatements } from '@spool/test-bed/support/database-faults.js';
import { until } from '@spool/test-bed/support/eventually.js';
import { hourMs, idsOf, repeat, setUpReplica } from '@spool/test-bed/support/task-calls.js';
import { PruneJoins } from '../../../src/features/joins/prune-joins.job.js';
import { PruneFinished } from '../../../src/features/retention/prune.job.js';

const { spool, here } = setUpReplica();

const prune = async () => {
  await spool.application.app.get(PruneJoins).run();
  await spool.application.app.get(PruneFinished).run();
};
const countCompleted = async (queue) =>
  (await here.call('GET', `/v1/tasks?queue=${queue}&state=COMPLETED`)).body.items.length;
const backdate = (tasks) =>
  byHand(spool, 'UPDATE finished_tasks SET finished_at = finished_at - INTERVAL 3 DAY WHERE id IN (?)', [
    idsOf(tasks),
  ]);

/** A join whose other tasks completed three days ago, and whose `last` task still runs. */
const openJoin = async (count, retention = {}, completion = {}) => {
  const queue = await here.makeQueue({ retention });
  const join = { task: { payload: 0, delayMs: hourMs } };
  const { body } = await here.call('POST', `/v1/queues/${queue}/tasks/batch`, {
    tasks: repeat(count + 1, { payload: 1 }),
    join,
  });
  const [last, ...others] = await here.dequeue(queue, { max: count + 1, keepaliveTimeoutMs: hourMs });
  await here.complete(others, completion);
  await backdate(others);
  const end = async () => {
    await here.complete([last]);
    await until(
      'the end',
      async () => (await here.call('GET', `/v1/joins/${body.join.id}`)).body.state !== 'open',
    );
  };
  return { queue, id: body.join.id, others, end };
};

const untilGone = ({ id }) =>
  until(`the end of task ${id}`, async () => {
    await prune();
    return (await here.statusOf(id)) === 404;
  });

describe('The completed tasks of a join (J5)', () => {
  it('stay while it is open, and count their retention from its end', async () => {
    const { queue, others, end } = await openJoin(2);
    await prune();
    await end();
    await prune();
    expect(await countCompleted(queue)).toBe(3);
    await here.putQueue(queue, { retention: { completedMs: 1 } });
    await untilGone(others[0]);
  });

  it('do not keep other tasks, and are not read again', async () => {
    const { queue } = await openJoin(99);
    await here.enqueueBatch(queue, repeat(2));
    const strangers = await here.dequeue(queue, { max: 2 });
    await here.complete(strangers);
    await backdate(strangers);
    await untilGone(strangers[1]);
    await prune();
    const reads = countStatements(spool.database, /join_closed_at/);
    await prune();
    await prune();
    expect([reads(), (await here.queue(queue)).counts.completed]).toEqual([0, 99]);
  });

  it('stay in another queue for its own retention, after the join itself is gone', async () => {
    const results = await here.makeQueue();
    const { id, end } = await openJoin(
      1,
      { completedMs: 0 },
      { followUps: [{ queue: results, payload: 1 }] },
    );
    const result = await here.takeOne(results);
    await here.complete([result]);
    await backdate([result]);
    await end();
    await until('the pruning of the join', async () => {
      await prune();
      return (await here.call('GET', `/v1/joins/${id}`)).status === 404;
    });
    await prune();
    expect(await countCompleted(results)).toBe(1);
    await here.putQueue(results, { retention: { completedMs: 1 } });
    await untilGone(result);
  });

  it('go when the join is deleted', async () => {
    const { queue, id, others } = await openJoin(1, { completedMs: 1 });
    await prune();
    expect(await countCompleted(queue)).toBe(1);
    await here.call('DELETE', `/v1/joins/${id}`);
    await untilGone(others[0]);
  });

  it('go when their queue keeps no completed task', async () => {
    const { queue } = await openJoin(1);
    await prune();
    await here.putQueue(queue, { retention: { completedMs: 0 } });
    await prune();
    expect(await countCompleted(queue)).toBe(0);
  });
});
