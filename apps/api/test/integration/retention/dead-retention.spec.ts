import { setTimeout as pause } from 'node:timers/promises';
import { afterEach, describe, expect, it } from '@jest/globals';
import { expectConsistent } from '@spool/test-bed/support/consistency.js';
import { byHand, countStatements } from '@spool/test-bed/support/database-faults.js';
import { sweepOnce } from '@spool/test-bed/support/eventually.js';
import { withoutJobs } from '@spool/test-bed/support/jobs.js';
import { hourMs, repeat, setUpReplica } from '@spool/test-bed/support/task-calls.js';

const { spool, here } = setUpReplica();
const monthMs = 30 * 24 * hourMs;

afterEach(() => expectConsistent(spool));

/** Lets the head of a thread die, two years ago. */
const dieLongAgo = async (configuration, patch?) => {
  const { queue, threadId, first: id } = await here.makePair(configuration);
  if (patch !== undefined) await spool.call('PATCH', `/v1/queues/${queue}`, patch);
  await here.fail([await here.takeOne(queue)], { retryable: false });
  await byHand(spool, 'UPDATE dead_tasks SET died_at = died_at - INTERVAL 2 YEAR WHERE id = ?', [id]);
  await sweepOnce(spool);
  return { threadId, id };
};

describe('A dead task of two years', () => {
  it.each([
    [{}, undefined, 200],
    [{ completedMs: 1 }, { cancelledMs: 1 }, 200],
    [{ deadMs: 0, keepDead: true }, undefined, 200],
    [{ deadMs: monthMs }, { keepDead: true }, 200],
    [{ deadMs: monthMs }, undefined, 404],
    [{ keepDead: false }, undefined, 404],
    [{}, { deadMs: monthMs }, 404],
  ])('with the retention %j and the patch %j has the status %d', async (retention, patch, status) => {
    const { id } = await dieLongAgo({ retention }, patch && { retention: patch });
    expect(await here.statusOf(id)).toBe(status);
  });

  it.each([0, monthMs])('stays as long as it holds its thread, with a deadMs of %d', async (deadMs) => {
    const { id, threadId } = await dieLongAgo({ onDeath: 'hold', retention: { deadMs } });
    expect(await here.statusOf(id)).toBe(200);
    await here.command(threadId, 'resolve', { action: 'skip' });
    await sweepOnce(spool);
    expect(await here.statusOf(id)).toBe(404);
  });

  it('ends after deadMs once it is restarted', async () => {
    const { id } = await dieLongAgo({});
    await here.restart({ ids: [id] });
    await byHand(
      spool,
      'UPDATE finished_tasks SET finished_at = finished_at - INTERVAL 31 DAY WHERE id = ?',
      [id],
    );
    await sweepOnce(spool);
    expect(await here.statusOf(id)).toBe(404);
  });
});

it('A pruning that has passed 1,000 dead tasks that their join keeps does not read them again at once', async () => {
  const queue = await here.makeQueue({ retention: { deadMs: 1 } });
  await here.call('POST', `/v1/queues/${queue}/tasks/batch`, {
    tasks: repeat(1_000, { payload: 1 }),
    join: { task: { payload: 0 } },
  });
  const tasks = [...(await here.dequeue(queue, { max: 500 })), ...(await here.dequeue(queue, { max: 500 }))];
  await withoutJobs(spool.application, async () => {
    for (const half of [tasks.slice(0, 500), tasks.slice(500)]) await here.fail(half, { retryable: false });
    await pause(5);
    await sweepOnce(spool);
    const reads = countStatements(spool.database, /d.died_at < .* AND NOT/s);
    await sweepOnce(spool);
    expect([reads(), await here.statusOf(tasks[0].id)]).toEqual([0, 200]);
  });
});
