// @slow It has many cases on a real database.
import { beforeAll, describe, expect, it } from '@jest/globals';
import { byHand, countStatements } from '@spool/test-bed/support/database-faults.js';
import { until } from '@spool/test-bed/support/eventually.js';
import { stopJobs } from '@spool/test-bed/support/jobs.js';
import { OperationCalls } from '@spool/test-bed/support/operation-calls.js';
import { hourMs, idsOf, repeat, setUpReplica } from '@spool/test-bed/support/task-calls.js';
import { setUpTimers } from '@spool/test-bed/support/timers.js';
import { PruneJoins } from '../../../src/features/joins/prune-joins.job.js';
import { WatchFinalTasks } from '../../../src/features/joins/watch-final-tasks.job.js';
import { PruneFinished } from '../../../src/features/retention/prune.job.js';

const { spool, here } = setUpReplica();

const timers = setUpTimers();
const operations = new OperationCalls(spool.call);

beforeAll(() => stopJobs(spool.application, WatchFinalTasks, PruneJoins, PruneFinished));

const prune = async () => {
  await spool.application.app.get(WatchFinalTasks).run();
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
const openJoin = async (count, retention = {}, completion = {}, final = { delayMs: hourMs }) => {
  const queue = await here.makeQueue({ retention });
  const join = { task: { payload: 0, ...final } };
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
    return (await here.call('GET', `/v1/joins/${body.join.id}`)).body.taskId;
  };
  return { queue, id: body.join.id, others, end };
};

const untilGone = ({ id }) =>
  until(`the end of task ${id}`, async () => {
    await prune();
    return (await here.statusOf(id)) === 404;
  });

describe('The completed tasks of a join (J5)', () => {
  it('stay while it is open, and count their retention from the end of its final task', async () => {
    const { queue, others, end } = await openJoin(2);
    await prune();
    await here.delete([await end()]);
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
    await here.delete([await end()]);
    await until('the pruning of the join', async () => {
      await prune();
      return (await here.call('GET', `/v1/joins/${id}`)).status === 404;
    });
    await prune();
    expect(await countCompleted(results)).toBe(1);
    await here.putQueue(results, { retention: { completedMs: 1 } });
    await untilGone(result);
  });

  it.each([1, 24 * hourMs])('go when the join is deleted, with a retention of %i ms', async (completedMs) => {
    timers.set({ keptJoinsMs: 100 });
    const { queue, id, others } = await openJoin(1, { completedMs });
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

describe('The results of a closed join (J5)', () => {
  /** A join with a retention of a day, whose final task is ready in a queue with these settings. */
  const closedJoin = async (settings = {}) => {
    const mail = await here.makeQueue(settings);
    const { queue, id, end } = await openJoin(2, {}, {}, { queue: mail });
    const finalId = await end();
    const countResults = async () => {
      await prune();
      const { status } = await here.call('GET', `/v1/joins/${id}`);
      return [status, (await here.tasks({ joinId: id, state: 'COMPLETED' })).length];
    };
    /** Lets the hours pass for the join and its tasks, and returns the status of the join and its number of results. */
    const after = async (hours: number) => {
      await prune();
      const earlier = (column: string) => `${column} = ${column} - INTERVAL ${hours} HOUR`;
      await byHand(spool, `UPDATE joins SET ${earlier('closed_at')}, ${earlier('kept_from')} WHERE id = ?`, [
        id,
      ]);
      await byHand(spool, `UPDATE finished_tasks SET ${earlier('finished_at')} WHERE join_id = ?`, [id]);
      spool.application.app.get(PruneFinished)['kept'].clear();
      return await countResults();
    };
    return { queue, mail, finalId, after };
  };
  const [kept, gone] = [
    [200, 3],
    [404, 0],
  ];
  const die = async (mail: string) => await here.fail([await here.takeOne(mail)], { retryable: false });
  const restart = async (id: string) => (await here.restart({ ids: [id] }))[0].newId;

  it('stay while the final task or its restart is live or dead, also without the records of the restarts', async () => {
    const { mail, finalId, after } = await closedJoin();
    let id = finalId;
    for (let round = 0; round < 2; round += 1) {
      expect(await after(25)).toEqual(kept);
      await die(mail);
      expect(await after(25)).toEqual(kept);
      const deadId = id;
      id = await restart(deadId);
      await here.delete([deadId]);
    }
    await here.complete([await here.takeOne(mail)]);
    expect([await after(23), await after(2)]).toEqual([kept, gone]);
  });

  it('stay after a restart that the join does not know of', async () => {
    const { mail, finalId, after } = await closedJoin();
    await die(mail);
    await restart(finalId);
    await byHand(spool, 'UPDATE joins SET final_task_id = NULL WHERE task_id = ?', [finalId]);
    expect([await after(25), await after(25)]).toEqual([kept, kept]);
  });

  it('stay when a restart is undone', async () => {
    const { mail, after } = await closedJoin();
    await die(mail);
    const { id } = await operations.run({ action: 'restart', filter: { queue: mail } });
    await prune();
    await operations.undo(id);
    expect(await after(25)).toEqual(kept);
  });

  it('stay when a cancelled final task is restored', async () => {
    const { mail, after } = await closedJoin();
    const { id } = await operations.run({ action: 'cancel', filter: { queue: mail } });
    expect(await after(23)).toEqual(kept);
    await operations.undo(id);
    expect(await after(25)).toEqual(kept);
  });

  it.each([
    [
      'completes in a queue that keeps nothing',
      { retention: { completedMs: 0 } },
      async ({ mail }) => here.complete([await here.takeOne(mail)]),
    ],
    ['is cancelled', {}, ({ mail }) => operations.run({ action: 'cancel', filter: { queue: mail } })],
    ['is discarded', { deadLetter: { mode: 'discard' } }, ({ mail }) => die(mail)],
    [
      'is deleted while it is dead',
      {},
      ({ mail, finalId }) => die(mail).then(() => here.deleteDead([finalId])),
    ],
  ])('count their retention from when the final task %s', async (_, settings, end) => {
    const join = await closedJoin(settings);
    expect(await join.after(25)).toEqual(kept);
    await end(join);
    expect([await join.after(23), await join.after(2)]).toEqual([kept, gone]);
  });

  it('are not kept by a forwarded copy of the final task, or by its restart', async () => {
    const target = await here.makeQueue();
    const { mail, after } = await closedJoin({ deadLetter: { mode: 'forward', queue: target } });
    await die(mail);
    await prune();
    await die(target);
    await restart((await here.deadTasks({ queue: target }))[0].id);
    expect([await after(23), await after(2)]).toEqual([kept, gone]);
  });

  it('go when their queue keeps no completed task, although the final task is live', async () => {
    const { queue, after } = await closedJoin();
    await here.putQueue(queue, { retention: { completedMs: 0 } });
    expect(await after(0)).toEqual([200, 0]);
  });
});
