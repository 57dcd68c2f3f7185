import { describe, expect, it } from '@jest/globals';
import { byHand, countStatements, holdOpen } from '@spool/test-bed/support/database-faults.js';
import { until } from '@spool/test-bed/support/eventually.js';
import { freshName } from '@spool/test-bed/support/spool.js';
import { hourMs, repeat, setUpReplica } from '@spool/test-bed/support/task-calls.js';
import { backdateEnqueues } from '@spool/test-bed/support/waits.js';
import { Database } from '../../../src/database/database.js';
import { readInstallationNumbers } from '../../../src/store/monitoring/installation-numbers.js';
import { problemReadsOf } from '../../support/problem-reads.js';

const { spool, here } = setUpReplica();
const { alertsOf, problemsOf } = problemReadsOf(spool);
const database = () => spool.application.app.get(Database);
const ofQueue = 'queue_id = (SELECT id FROM queues WHERE name = ?)';
const ago = (minutes: number): string => new Date(Date.now() - minutes * 60_000).toISOString();

const change = async (queue: string, action: string, body = {}) => {
  const request = { limitKey: 'a', reason: 'flood', ...body };
  expect((await spool.call('POST', `/v1/queues/${queue}/overrides/${action}`, request)).status).toBe(200);
};
const enqueueOld = async (queue: string, count: number, task: object, minutes = 20) => {
  for (let left = count; left > 0; left -= 500)
    await here.enqueueBatch(
      queue,
      Array.from({ length: Math.min(left, 500) }, () => ({ scheduledAt: ago(minutes), ...task })),
    );
  await backdateEnqueues(spool, queue);
};
const kindsOf = async (queue: string, laterMs = 0) =>
  (await problemsOf(queue, laterMs)).map(({ kind, severity }) => `${kind} ${severity}`);
const numbersOf = async (queue: string) =>
  (await database().read(readInstallationNumbers)).queues.find(({ name }) => name === queue);

describe('A queue without overrides', () => {
  it('costs no read of overrides and no look at a lock', async () => {
    const queue = await here.makeQueue();
    await enqueueOld(queue, 2, { limitKey: 'a' });
    const count = countStatements(
      database(),
      /restricted_key|expires_at > NOW\(3\)\s+ORDER BY queue_id, limit_key|AS turns/,
    );
    expect([await kindsOf(queue), count()]).toEqual([['no-workers critical'], 0]);
  });
});

describe('A paused key', () => {
  it('is only a note without workers, and hides no task behind its backlog', async () => {
    const queue = await here.makeQueue();
    await enqueueOld(queue, 1_200, { limitKey: 'a' });
    await change(queue, 'pause');
    expect(await problemsOf(queue)).toMatchObject([
      {
        kind: 'paused-queue',
        severity: 'info',
        message: expect.stringMatching(/^Key a of .* paused .* by \S+ \(flood\)\. 1,200 ready/),
      },
    ]);
    expect(await kindsOf(queue, 2 * hourMs)).toEqual(['paused-queue warning']);
    expect(await numbersOf(queue)).toMatchObject({ oldestReadyAgeMs: 0, overridden: { count: 1_200 } });

    await enqueueOld(queue, 1, { limitKey: 'b' }, 10);
    const [outage] = await problemsOf(queue);
    expect(outage).toMatchObject({ kind: 'no-workers', numbers: { ready: 1 } });
    expect(Math.round((outage?.numbers['oldestReadyAgeMs'] ?? 0) / 60_000)).toBe(10);
  });

  it('raises no alert once it is parked, and hides no long wait of another parked key', async () => {
    const queue = await here.makeQueue({ limits: { perKey: { maxInProgress: 1 } } });
    await enqueueOld(queue, 300, { limitKey: 'a', type: 'export' });
    await change(queue, 'pause', { forMs: 5 * hourMs });
    await byHand(spool, `UPDATE tasks SET type = 'mail' WHERE ${ofQueue} ORDER BY id LIMIT 150`, [queue]);
    expect(await here.dequeue(queue, { types: ['mail'] })).toEqual([]);
    expect([await kindsOf(queue, 2 * hourMs), (await numbersOf(queue))?.unhandledTasks]).toEqual([
      ['paused-queue info'],
      0,
    ]);

    await enqueueOld(queue, 1_200, { limitKey: 'b', type: 'mail' }, 10);
    await here.dequeue(queue, { types: ['mail'], max: 5 });
    await here.dequeue(queue, { types: ['mail'], max: 5 });
    expect(await alertsOf(queue)).toMatchObject([
      { kind: 'long-wait', problems: [{ numbers: { backlog: 1_199 } }] },
    ]);
  });

  it('is named by the strip of its thread, and by the queue that waits behind it', async () => {
    const [first, second, threadId] = [await here.makeQueue(), await here.makeQueue(), freshName('thread')];
    await enqueueOld(first, 1, { limitKey: 'a', threadId });
    await enqueueOld(second, 1, { threadId }, 10);
    await change(first, 'pause');
    const { body } = await spool.call('GET', `/v1/thread-strip?threadId=${threadId}`);
    expect(body).toMatchObject({ stuck: null, obstacle: 'paused', override: { reason: 'flood' } });
    expect(await problemsOf(second)).toMatchObject([
      {
        kind: 'blocked-thread',
        severity: 'info',
        message: expect.stringMatching(/whose key a was paused by \S+ \(flood\)/),
      },
    ]);
  });
});

describe('A key with its own limits', () => {
  it.each([
    [1, ['paused-queue info']],
    [3, ['long-wait warning']],
  ])('of %i slots, where perKey has 2, leads to %j', async (maxInProgress, expected) => {
    const queue = await here.makeQueue({ limits: { perKey: { maxInProgress: 2 } } });
    await enqueueOld(queue, 8, { limitKey: 'a' });
    await change(queue, 'set-limits', { maxInProgress });
    expect(await kindsOf(queue)).toEqual(['no-workers critical']);
    await here.dequeue(queue, { max: 9 });
    expect(await kindsOf(queue)).toEqual(expected);
  });
});

describe('The limits of a queue', () => {
  it('are reported while one transaction keeps them locked, and not while they are busy', async () => {
    const queue = await here.makeQueue({ limits: { maxInProgress: 1 } });
    await enqueueOld(queue, 3, {}, 0.5);
    await here.takeOne(queue);
    const [busy] = await Promise.all([kindsOf(queue), ...repeat(20).map(() => here.dequeue(queue))]);
    expect(busy).toEqual([]);

    const frozen = await holdOpen(spool, `UPDATE rate_buckets SET claims = claims + 1 WHERE ${ofQueue}`, [
      queue,
    ]);
    const problems = await problemsOf(queue).finally(() => frozen.end());
    expect(problems).toMatchObject([
      { kind: 'long-wait', message: expect.stringContaining('limits locked') },
    ]);
    await until('the end of the problem', async () => (await kindsOf(queue)).length === 0);
  });
});

describe('The suggestions for a limit key', () => {
  it('name the queues of its tasks and overrides, also of one task among many', async () => {
    const [large, empty, limitKey] = [await here.makeQueue(), await here.makeQueue(), freshName('customer')];
    await enqueueOld(large, 5_000, { limitKey: 'other' });
    await here.enqueue(large, { limitKey });
    await enqueueOld(large, 5_000, { limitKey: 'other' });
    await change(empty, 'pause', { limitKey });
    const suggest = async (text: string) =>
      (await spool.call('GET', `/v1/search/suggestions?limitKeys=true&text=${text}`)).body;
    expect(await suggest(limitKey)).toMatchObject({ limitKeyQueues: expect.arrayContaining([large, empty]) });
    expect(await suggest(`${limitKey}0`)).not.toHaveProperty('limitKeyQueues');
  });
});
