// @eachServer The servers differ in how they lock rows.
import { describe, expect, it, jest } from '@jest/globals';
import { byHand, countRows, countStatements, holdOpen } from '@spool/test-bed/support/database-faults.js';
import { expireLeases, sweepOnce, until } from '@spool/test-bed/support/eventually.js';
import { freshName } from '@spool/test-bed/support/spool.js';
import {
  idsOf,
  noBackoff,
  okOf,
  repeat,
  setUpReplicas,
  type TaskLease,
} from '@spool/test-bed/support/task-calls.js';
import { neverMs, setUpTimers } from '@spool/test-bed/support/timers.js';
import { UrgentDatabase } from '../../../src/database/database.js';
import { PipelinedSession } from '../../../src/database/pipelined-session.js';

const { spool, here, elsewhere } = setUpReplicas();
const timers = setUpTimers();

const nothing = { ready: 0, scheduled: 0, backoff: 0, waiting: 0, inProgress: 0, dead: 0, completed: 0 };

/** Counts may be 5 s old. */
const untilCounts = (queue: string, expected: Partial<typeof nothing>) =>
  until(`counts of ${queue} to be ${JSON.stringify(expected)}`, async () => {
    const counts = (await here.queue(queue)).counts;
    return JSON.stringify(counts) === JSON.stringify({ ...nothing, ...expected });
  });

const rowsThatName = async (ids: readonly string[]): Promise<number> =>
  (await countRows(spool, 'leases WHERE task_id IN (?)', [ids])) +
  (await countRows(spool, 'failed_attempts WHERE task_id IN (?)', [ids]));

/** One thread with a member or a former member in each state; the ids by state. */
const makeMixedThread = async (queue: string, threadId: string) => {
  const one = () => here.enqueue(queue, { threadId });
  const [completed, dead, restartedFrom] = [await one(), await one(), await one()];
  await here.complete([await here.takeOne(queue)]);
  for (let left = 2; left > 0; left -= 1) await here.fail([await here.takeOne(queue)], { retryable: false });
  const retried = await one();
  await here.fail([await here.takeOne(queue)], { retryAfterMs: 0 });
  const held = await here.takeOne(queue);
  const { newId } = okOf(await here.restart({ ids: [restartedFrom.id] }));
  const waiting = await one();
  return {
    held,
    finished: [completed.id, restartedFrom.id],
    dead: [dead.id],
    live: [retried.id, newId, waiting.id],
  };
};

describe('A thread whose members and former members are in every state', () => {
  it('loses only finished and dead tasks to retention, and their counts', async () => {
    const queue = await here.makeQueue({ retention: { deadMs: 30 * 86_400_000 } });
    const threadId = freshName('thread');
    const { held, finished, dead, live } = await makeMixedThread(queue, threadId);
    await untilCounts(queue, { inProgress: 1, waiting: 2, dead: 1, completed: 1 });
    await byHand(
      spool,
      'UPDATE finished_tasks SET finished_at = finished_at - INTERVAL 2 DAY WHERE id IN (?)',
      [finished],
    );
    await byHand(spool, 'UPDATE dead_tasks SET died_at = died_at - INTERVAL 31 DAY WHERE id IN (?)', [dead]);
    await Promise.all([sweepOnce(spool), sweepOnce(spool)]);
    const [completed = '', restartedFrom = ''] = finished;
    for (const id of [completed, ...dead]) expect(await here.statusOf(id)).toBe(404);
    // A restarted task is kept as long as the dead.
    expect((await here.task(restartedFrom)).state).toBe('RESTARTED');
    expect(await here.thread(threadId)).toMatchObject({ size: 3, inProgress: { id: held.id }, deadCount: 0 });
    expect(await rowsThatName(dead)).toBe(0);
    await untilCounts(queue, { inProgress: 1, waiting: 2 });
    expect((await here.delete(live)).map(({ status }) => status)).toEqual(['ok', 'ok', 'ok']);
    expect(await here.thread(threadId)).toBeNull();
  });

  it('leaves no rows when all are deleted at once, and a new member is dequeuable', async () => {
    const queue = await here.makeQueue();
    const threadId = freshName('thread');
    const { finished, dead, live } = await makeMixedThread(queue, threadId);
    const all = [...live, ...dead, ...finished];
    const again = live[0] ?? '';
    const results = await elsewhere.delete([...all, again, '9007199254740993']);
    expect(results.slice(0, -2)).toEqual(all.map((id) => ({ id, status: 'ok' })));
    expect(results.slice(-2)).toMatchObject([
      { id: again, code: 'task_not_found' },
      { id: '9007199254740993', code: 'task_not_found' },
    ]);
    for (const id of all) expect(await here.statusOf(id)).toBe(404);
    expect(await here.thread(threadId)).toBeNull();
    expect(await here.tasks({ threadId })).toEqual([]);
    expect(await rowsThatName(all)).toBe(0);
    const next = await here.enqueue(queue, { threadId });
    const taken = await here.dequeue(queue, { max: 10 });
    expect(idsOf(taken)).toEqual([next.id]);
    await here.delete([next.id]);
    await untilCounts(queue, {});
  });

  it('names the head after the whole batch as promoted when some are deleted', async () => {
    const queue = await here.makeQueue();
    const threadId = freshName('thread');
    const [a, b, c, d] = idsOf(await here.enqueueBatch(queue, repeat(4, { threadId })));
    await here.takeOne(queue);
    expect(await here.delete([b ?? '', a ?? '', d ?? ''])).toEqual(
      [b, a, d].map((id) => ({ id, status: 'ok', promoted: c })),
    );
    const taken = await elsewhere.dequeue(queue, { max: 10 });
    expect(idsOf(taken)).toEqual([c]);
    await here.complete(taken);
  });
});

describe('A task deleted while a worker holds it', () => {
  it('frees its thread at once; its worker’s calls are rejected and change nothing', async () => {
    const queue = await here.makeQueue({ keepaliveTimeoutMs: 86_400_000 });
    const threadId = freshName('thread');
    const [a = '', b = '', c = ''] = idsOf(
      await here.enqueueBatch(queue, [{ threadId }, { threadId }, { threadId }]),
    );
    const held = await here.takeOne(queue);
    const { status } = await elsewhere.call('DELETE', `/v1/tasks/${a}`);
    expect(status).toBe(204);
    const next = await here.takeOne(queue);
    expect(next.id).toBe(b);
    expect(BigInt(next.leaseToken)).toBeGreaterThan(BigInt(held.leaseToken));

    const look = async () => [
      await here.task(b),
      await here.task(c),
      // When it would be due if it failed now moves with the clock.
      { ...(await here.thread(threadId)), ifItFails: null },
    ];
    const before = await look();
    expect(await here.codesOfEveryCall(held)).toEqual(['task_not_found']);
    // The token of the deleted task is invalid for its sibling.
    const stolen = { id: next.id, leaseToken: held.leaseToken };
    expect(await here.codesOfEveryCall(stolen)).toEqual(['lease_lost']);
    await sweepOnce(spool);
    expect(await look()).toEqual(before);
    expect(await here.statusOf(a)).toBe(404);
    await here.complete([next]);
    await here.complete([await here.takeOne(queue)]);
    expect(await here.thread(threadId)).toBeNull();
  });

  it('is neither retried nor dead, and leaves no lease and no history', async () => {
    const queue = await here.makeQueue({ maxAttempts: 5, backoff: noBackoff });
    const threadId = freshName('thread');
    const ids = idsOf(await here.enqueueBatch(queue, [{ threadId }, {}]));
    await here.fail(await here.dequeue(queue, { max: 10 }));
    const held = await here.dequeue(queue, { max: 10 });
    expect(held.map(({ attempt }) => attempt)).toEqual([2, 2]);
    expect(await here.delete(ids)).toEqual(ids.map((id) => ({ id, status: 'ok' })));
    expect(await rowsThatName(ids)).toBe(0);
    // Neither a lapse nor a late fail may bring it back.
    await expireLeases(spool, ids);
    expect(await elsewhere.dequeue(queue, { max: 10 })).toEqual([]);
    expect(await here.fail(held)).toMatchObject([{ code: 'task_not_found' }, { code: 'task_not_found' }]);
    await sweepOnce(spool);
    expect(await here.tasks({ queue })).toEqual([]);
    expect(await here.deadTasks({ queue })).toEqual([]);
    expect(await here.thread(threadId)).toBeNull();
  });
});

describe('A deletion during another change', () => {
  it('R12: makes a keepalive that waited for it return task_not_found', async () => {
    // An interrupted deletion would let the keepalive overtake it.
    timers.set({ stallMs: neverMs, lockedLeaseMs: neverMs });
    const queue = await here.makeQueue();
    const { id } = await here.enqueue(queue);
    const held = await here.takeOne(queue);
    const outside = await holdOpen(spool, 'SELECT token FROM leases WHERE task_id = ? FOR UPDATE', [id]);
    const lockingLeases = '%FROM leases l FORCE INDEX (PRIMARY)';
    const deleted = here.delete([id]);
    await outside.untilBlocked(lockingLeases);
    // A keepalive does not wait in the database. It skips the locked lease, and tries again.
    const tries = countStatements(spool.application.app.get(UrgentDatabase), /FROM leases l .* SKIP LOCKED/);
    const prolonged = here.keepalive([held]);
    await until('a second try of the keepalive', () => tries() >= 2);
    await outside.end();
    expect(await deleted).toMatchObject([{ id, status: 'ok' }]);
    expect(await prolonged).toMatchObject([{ id, status: 'error', code: 'task_not_found' }]);
  });

  const codeOf = async (path: string, body: object) =>
    (await here.call<{ code: string }>('POST', path, body)).body.code;
  const lateCalls = {
    keepalive: async (held) => (await here.keepalive([held]))[0].code,
    failure: async (held) => (await here.fail([held]))[0].code,
    pause: ({ id, leaseToken }) => codeOf(`/v1/tasks/${id}/pause-limit-key`, { leaseToken, forMs: 60_000 }),
    log: ({ id, leaseToken }) => codeOf(`/v1/tasks/${id}/logs`, { leaseToken, lines: [{ message: 'late' }] }),
  };

  // A failure and a log line lock a live task, so a deletion cannot overtake them until the task has ended.
  it.each([
    ['keepalive', 'waiting'],
    ['keepalive', 'running'],
    ['keepalive', 'dead'],
    ['pause', 'waiting'],
    ['pause', 'dead'],
    ['failure', 'dead'],
    ['log', 'dead'],
  ])('R12: makes a late %s for a %s task return task_not_found, not lease_lost', async (call, state) => {
    const queue = await here.makeQueue({ backoff: noBackoff });
    const { id } = await here.enqueue(queue, { limitKey: 'acme' });
    const first = await here.takeOne(queue);
    await here.fail([first]);
    const second = state === 'waiting' ? null : await here.takeOne(queue);
    if (state === 'dead') await here.fail([second], { retryable: false });
    expect(await lateCalls[call](first)).toBe('already_settled');

    // A keepalive locks a lease that is free, which the deletion needs. So it must find the lease locked.
    const outside = await holdOpen(spool, 'SELECT token FROM leases WHERE task_id = ? FOR UPDATE', [id]);
    if (state !== 'running') await outside.end();
    const rows = Reflect.get(PipelinedSession.prototype, 'rows');
    const reads = jest.spyOn(PipelinedSession.prototype, 'rows');
    reads.mockImplementation(async function (text, parameters) {
      if (text.startsWith('SELECT a.task_id, a.attempt, a.token')) {
        reads.mockRestore();
        if (state === 'running') await outside.end();
        await elsewhere.delete([id]);
      }
      return await rows.call(this, text, parameters);
    });
    expect(await lateCalls[call](first).finally(() => reads.mockRestore())).toBe('task_not_found');
  });

  it('R8: finds the task that was completed, retried or died meanwhile', async () => {
    const queue = await here.makeQueue({ backoff: noBackoff });
    for (let round = 0; round < 5; round += 1) {
      await here.enqueueBatch(
        queue,
        Array.from({ length: 12 }, () => ({ threadId: freshName('thread') })),
      );
      const held = await here.dequeue(queue, { max: 12 });
      const change = (task: TaskLease, place: number): Promise<unknown> =>
        place % 3 === 0 ? here.complete([task]) : here.fail([task], { retryable: place % 3 === 1 });
      const deleting = Promise.all(held.map(({ id }) => elsewhere.delete([id])));
      await Promise.all(held.map(change));
      const results = (await deleting).flat();
      expect(results).toEqual(held.map(({ id }) => ({ id, status: 'ok' })));
      expect(await here.tasks({ queue })).toEqual([]);
    }
  });
});
