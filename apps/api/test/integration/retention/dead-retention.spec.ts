import { afterEach, describe, expect, it } from '@jest/globals';
import { expectConsistent } from '@spool/test-bed/support/consistency.js';
import { byHand } from '@spool/test-bed/support/database-faults.js';
import { sweepOnce } from '@spool/test-bed/support/eventually.js';
import { hourMs, setUpReplica } from '@spool/test-bed/support/task-calls.js';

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
