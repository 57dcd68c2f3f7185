import { describe, expect, it } from '@jest/globals';
import { byHand, countStatements } from '@spool/test-bed/support/database-faults.js';
import { until } from '@spool/test-bed/support/eventually.js';
import { makeDead } from '@spool/test-bed/support/operation-calls.js';
import { wrappedError } from '@spool/test-bed/support/picture.js';
import { hourMs, noBackoff, setUpReplica } from '@spool/test-bed/support/task-calls.js';

const { spool, here } = setUpReplica();
const untilDead = (id: string) => until('the expiry', async () => (await here.task(id)).state === 'DEAD');

describe('The list of dead tasks', () => {
  it('has the last failure of a task that expired, whose restart does not expire', async () => {
    const queue = await here.makeQueue({ ttlMs: hourMs, backoff: noBackoff });
    const { id } = await here.enqueue(queue);
    await here.fail([await here.takeOne(queue)]);
    await here.fail([await here.takeOne(queue)], { error: wrappedError });
    await byHand(spool, `UPDATE tasks SET expiry = NOW(3) WHERE id = ${id}`);
    await byHand(spool, `UPDATE expiry_checks SET check_at = NOW(3) WHERE task_id = ${id}`);
    await untilDead(id);
    expect(await here.deadTasks({ queue })).toMatchObject([
      {
        error: { type: 'EXPIRED' },
        lastFailure: { type: wrappedError.type, rootCause: { type: 'HttpError' } },
      },
    ]);

    const [{ newId }] = await here.restart({ ids: [id] });
    expect(await here.task(newId)).not.toHaveProperty('expiresAt');
  });

  it('reads no last failure for a task that never ran, or whose worker has reported EXPIRED', async () => {
    const queue = await here.makeQueue({ ttlMs: hourMs });
    await makeDead(here, queue, [{}], { error: { type: 'EXPIRED', message: 'The card has expired.' } });
    await untilDead((await here.enqueue(queue, { expiresAt: '2020-01-01T00:00:00Z' })).id);
    const statements = countStatements(spool.database, /MAX\(l\.attempt\)/);
    expect((await here.deadTasks({ queue })).map((task) => task.lastFailure)).toEqual([undefined, undefined]);
    expect(statements()).toBe(0);
  });
});
