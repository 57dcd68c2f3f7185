import { randomUUID } from 'node:crypto';
import { describe, expect, it } from '@jest/globals';
import { SpoolClient } from '@spool/client';
import { expectConsistent } from '@spool/test-bed/support/consistency.js';
import { holdOpen } from '@spool/test-bed/support/database-faults.js';
import { until } from '@spool/test-bed/support/eventually.js';
import { setUpReplicas } from '@spool/test-bed/support/task-calls.js';
import { neverMs, setUpTimers } from '@spool/test-bed/support/timers.js';
import { LongPollQueues } from '../../../src/core/long-poll/long-poll-queues.js';

const { spool, sibling, here } = setUpReplicas();
const timers = setUpTimers();
const callsAt = ({ url }: { readonly url: string }) => new SpoolClient({ url, apiKey: spool.apiKey }).tasks;
const named = (id: string) => ({ headers: { 'Spool-Dequeue-Id': id } });
const worker = { workerId: 'shared', keepaliveTimeoutMs: 600_000 };
const released = { state: 'ENQUEUED', attempt: 0 };

const dequeue = async (queue: string, id: string, waitMs = 0) =>
  (await callsAt(spool).dequeue(queue, { ...worker, waitMs }, named(id))).tasks;
const untilWaiting = (queue: string, count: number) =>
  until('the waits', () => spool.application.app.get(LongPollQueues).find(queue)?.waitingCount === count);

describe('The cancel of a dequeue (R11)', () => {
  it('releases the tasks of that call only, on any replica, and once', async () => {
    const queue = await here.makeQueue({ maxAttempts: 1 });
    const [lost, other, renewed] = [randomUUID(), randomUUID(), randomUUID()];
    const { id } = await here.enqueue(queue, { threadId: queue });
    await dequeue(queue, lost);
    await here.enqueueBatch(queue, [{ payload: 1 }, { payload: 2 }, { payload: 3 }]);
    await dequeue(queue, other);
    await callsAt(spool).dequeue(queue, worker);
    for (const task of await dequeue(queue, renewed))
      await callsAt(spool).keepalive(task.id, { leaseToken: task.leaseToken });

    const tasks = callsAt(sibling);
    expect(await tasks.cancelDequeues(await here.makeQueue(), [other])).toEqual({ releasedIds: [] });
    expect(await tasks.cancelDequeues(queue, [lost, renewed])).toEqual({ releasedIds: [id] });
    expect(await here.task(id)).toMatchObject(released);
    expect(await dequeue(queue, randomUUID())).toMatchObject([{ id, attempt: 1 }]);
    expect(await tasks.cancelDequeues(queue, [lost])).toEqual({ releasedIds: [] });
    expect((await tasks.list({ queue, state: 'IN_PROGRESS' })).items).toHaveLength(4);
    await expectConsistent(spool);
  });

  it('keeps what an exchange settled, and releases the successor that it took', async () => {
    const queue = await here.makeQueue();
    const first = await here.enqueue(queue, { threadId: queue });
    const second = await here.enqueue(queue, { threadId: queue });
    const { id, leaseToken } = await here.takeOne(queue);
    const lost = randomUUID();
    await callsAt(spool).exchange(queue, { complete: [{ id, leaseToken }], dequeue: worker }, named(lost));

    expect(await callsAt(sibling).cancelDequeues(queue, [lost])).toEqual({ releasedIds: [second.id] });
    expect(await here.task(first.id)).toMatchObject({ state: 'COMPLETED' });
    expect(await here.task(second.id)).toMatchObject(released);
    await expectConsistent(spool);
  });

  it('ends the wait of that call only, also when the call arrives after it', async () => {
    const queue = await here.makeQueue();
    const [own, late] = [randomUUID(), randomUUID()];
    const [ended, other] = [dequeue(queue, own, 30_000), dequeue(queue, randomUUID(), 30_000)];
    await untilWaiting(queue, 2);
    await callsAt(spool).cancelDequeues(queue, [own, late]);
    expect([await ended, await dequeue(queue, late, 30_000)]).toEqual([[], []]);
    const { id } = await here.enqueue(queue);
    expect(await other).toMatchObject([{ id }]);
  });

  it('releases a task that the call claims later on another replica', async () => {
    const queue = await here.makeQueue();
    const lost = randomUUID();
    const waiting = dequeue(queue, lost, 30_000);
    await untilWaiting(queue, 1);
    expect(await callsAt(sibling).cancelDequeues(queue, [lost])).toEqual({ releasedIds: [] });
    const { id } = await here.enqueue(queue);
    expect(await waiting).toMatchObject([{ id }]);
    await until('the release', async () => (await here.task(id)).state === 'ENQUEUED');
    expect(await here.task(id)).toMatchObject(released);
    await expectConsistent(spool);
  });

  it('releases the task of a claim that had not committed', async () => {
    timers.set({ stallMs: neverMs });
    const queue = await here.makeQueue();
    const { id } = await here.enqueue(queue);
    const outside = await holdOpen(
      spool,
      `INSERT INTO leases (slot, task_id, queue_id, worker_id, started_at, expires_at)
       VALUES (UNHEX(LPAD(HEX(CAST(? AS UNSIGNED)), 32, '0')), 0, 0, '', NOW(), NOW())`,
      [id],
    );
    const lost = randomUUID();
    const claiming = dequeue(queue, lost);
    await outside.untilBlocked('INSERT INTO leases');
    expect(await callsAt(sibling).cancelDequeues(queue, [lost])).toEqual({ releasedIds: [] });
    await outside.end();
    expect(await claiming).toMatchObject([{ id }]);
    await until('the release', async () => (await here.task(id)).state === 'ENQUEUED');
    expect(await here.task(id)).toMatchObject(released);
    await expectConsistent(spool);
  });

  it('refuses a short id, too many ids and an unknown queue', async () => {
    const queue = await here.makeQueue();
    const tasks = callsAt(spool);
    const ids = Array.from({ length: 101 }, () => randomUUID());
    await expect(dequeue(queue, '1')).rejects.toMatchObject({
      errors: [{ path: '/headers/spool-dequeue-id' }],
    });
    await expect(tasks.cancelDequeues(queue, ids)).rejects.toMatchObject({ code: 'validation_failed' });
    await expect(tasks.cancelDequeues('absent', ids.slice(1))).rejects.toMatchObject({
      code: 'queue_not_found',
    });
  });
});
