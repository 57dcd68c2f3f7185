// @nightly A lost connection keeps its task until the timeout of the push has passed.
import { setTimeout as pause } from 'node:timers/promises';
import { describe, expect, it } from '@jest/globals';
import { byHand, readRows } from '@spool/test-bed/support/database-faults.js';
import { eventually } from '@spool/test-bed/support/eventually.js';
import { loopbackAllowed } from '@spool/test-bed/support/push-receiver.js';
import { setUpSibling, setUpSpool } from '@spool/test-bed/support/spool.js';
import { idsOf, repeat, TaskCalls } from '@spool/test-bed/support/task-calls.js';
import { setUpPushes } from '../../support/push-calls.js';

const spool = setUpSpool({ environment: loopbackAllowed });
setUpSibling(spool);
const here = new TaskCalls(spool.call);
const { makePush, untilState } = setUpPushes(spool);

const push = { timeoutMs: 3_000, graceMs: 0 };

describe('R33: a push', () => {
  it('that crashes its endpoint takes the last attempt of no other task', async () => {
    const open = new Set();
    const { queue } = await makePush(
      async ({ task, response }) => {
        open.add(response);
        await pause(task.payload === true ? 200 : 400);
        if (task.payload === true) for (const lost of open) lost.destroy();
        else response.end();
        open.delete(response);
      },
      { maxAttempts: 3, push },
    );
    const [poison, ...others] = await here.enqueueBatch(queue, [{ payload: true }, ...repeat(9)]);
    for (const { id } of others) await untilState(id, 'COMPLETED');
    expect((await untilState(poison.id, 'DEAD')).error.type).toBe('CONNECTION_LOST');
  });

  it('has one isolated suspect under way, over all replicas', async () => {
    const running = { now: 0, most: 0 };
    const { queue } = await makePush(async ({ task, response }) => {
      running.most = Math.max(running.most, (running.now += 1));
      // The replicas of a test share a process, and with it their worker id.
      await byHand(spool, "UPDATE leases SET worker_id = 'push:elsewhere:1' WHERE task_id = ?", [task.id]);
      await pause(700);
      running.now -= 1;
      response.end();
    });
    await spool.call('POST', `/v1/queues/${queue}/pause`, {});
    const ids = idsOf(await here.enqueueBatch(queue, repeat(5)));
    await byHand(spool, 'UPDATE tasks SET lapses = 4 WHERE id IN (?)', [ids]);
    await spool.call('POST', `/v1/queues/${queue}/resume`, {});
    for (const id of ids) await untilState(id, 'COMPLETED');
    expect(running.most).toBe(1);
  });

  it('to an endpoint that is down leaves the lapses in a row as they are', async () => {
    const { queue, close } = await makePush(undefined, { backoff: { type: 'fixed', initialMs: 600_000 } });
    close();
    await spool.call('POST', `/v1/queues/${queue}/pause`, {});
    const ids = idsOf(await here.enqueueBatch(queue, repeat(2)));
    await byHand(spool, 'UPDATE tasks SET lapses = 3 WHERE id = ?', [ids[1]]);
    await spool.call('POST', `/v1/queues/${queue}/resume`, {});
    for (const id of ids)
      await eventually('the push to fail', async () =>
        (await here.task(id)).history[0]?.error?.type === 'CONNECTION_FAILED' ? true : null,
      );
    const rows = await readRows(spool, `SELECT lapses FROM tasks WHERE id IN (${ids.join()}) ORDER BY id`);
    expect(rows.map(({ lapses }) => lapses)).toEqual([0, 3]);
  });
});
