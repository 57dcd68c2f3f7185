import { describe, expect, it } from '@jest/globals';
import { completeItem, createdApiKey, failItem, limits } from '@spool/contracts';
import { expireLeases } from '@spool/test-bed/support/eventually.js';
import { freshName } from '@spool/test-bed/support/spool.js';
import {
  idsOf,
  leasesOf,
  okOf,
  parseResponse,
  repeat,
  setUpReplicas,
  TaskCalls,
} from '@spool/test-bed/support/task-calls.js';
import { SettleService } from '../../../src/features/leases/settle.service.js';
import { testAuditContext } from '../../support/test-caller.js';

const { spool, here, elsewhere } = setUpReplicas();
const traceparent = '00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01';

const leased = async (task: Parameters<TaskCalls['enqueue']>[1] = {}, configuration = {}) => {
  const queue = await here.makeQueue(configuration);
  await here.enqueue(queue, task);
  return { queue, task: await here.takeOne(queue) };
};

const callsWithKey = async (key: object): Promise<TaskCalls> => {
  const created = await spool.call('POST', '/v1/api-keys', { name: freshName('key'), ...key });
  return new TaskCalls(spool.callWith(parseResponse(createdApiKey, 201, created).key));
};

describe('Follow-ups', () => {
  it('compete in the claim of their own exchange, also with a limited key (R20, L3)', async () => {
    const { queue, task } = await leased({}, { limits: { perKey: { maxInProgress: 1 } } });
    await here.enqueue(queue, {});
    const followUps = [{ payload: 1, priority: 0, limitKey: 'a' }];
    const { complete, tasks } = await here.exchange(queue, {
      complete: [{ id: task.id, leaseToken: task.leaseToken, followUps }],
      dequeue: { workerId: 'worker', max: 1 },
    });
    expect(idsOf(tasks)).toEqual(okOf(complete).followUpIds);
  });

  it('are stored with their completion, in any queue, and inherit only the trace (F1, F2)', async () => {
    const threadId = freshName('thread');
    const { queue, task } = await leased({ threadId, traceparent, priority: 1, tags: ['a'] });
    const mail = await here.makeQueue({ maxAttempts: 2 });
    const followUps = [
      { type: 'ship', threadId, payload: 1 },
      { queue: mail, payload: 2, tags: ['b'] },
    ];
    const { followUpIds: [ship = '', receipt = ''] = [], promoted } = okOf(
      await elsewhere.complete([task], { followUps }),
    );
    expect(promoted).toBe(ship);
    expect(await here.task(task.id)).toMatchObject({ state: 'COMPLETED', followUpIds: [ship, receipt] });
    expect(await here.takeOne(queue)).toMatchObject({
      id: ship,
      followsFrom: task.id,
      traceparent,
      priority: 5,
      payload: 1,
    });
    expect(await here.task(receipt)).toMatchObject({
      queue: mail,
      threadId: null,
      maxAttempts: 2,
      tags: ['b'],
      followsFrom: task.id,
    });
  });

  it('are stored once, however often the completion is sent (F1)', async () => {
    const { queue, task } = await leased();
    const sendings = [here, here, elsewhere].map((calls) =>
      calls.complete([task], { followUps: [{ payload: 1 }] }),
    );
    const codes = (await Promise.all(sendings)).flat().map((one) => (one.status === 'ok' ? 'ok' : one.code));
    expect(codes.sort()).toEqual(['already_settled', 'already_settled', 'ok']);
    expect(await here.dequeue(queue, { max: 5 })).toHaveLength(1);
  });

  it('are not stored after a lost lease, and leave no thread (F1, R10)', async () => {
    const { queue, task } = await leased();
    const threadId = freshName('thread');
    await expireLeases(spool, [task.id]);
    expect(await here.complete([task], { followUps: [{ payload: 1, threadId }] })).toMatchObject([
      { code: 'lease_lost' },
    ]);
    expect(await here.thread(threadId)).toBeNull();
    expect(idsOf(await here.tasks({ queue }))).toEqual([task.id]);
  });

  it('are placed before an exchange leases a successor (F2, R3)', async () => {
    const { queue, threadId, second } = await here.makePair();
    const { id, leaseToken } = await here.takeOne(queue);
    const followUps = [
      { payload: 'late', threadId },
      { payload: 'early', threadId, scheduledAt: '2020-01-01T00:00:00Z' },
    ];
    const { complete, tasks } = await here.exchange(queue, {
      complete: [{ id, leaseToken, followUps }],
      dequeue: { workerId: 'worker-1', max: 5 },
    });
    const { followUpIds: [late, early] = [], promoted } = okOf(complete);
    expect([promoted, ...idsOf(tasks)]).toEqual([early, early]);
    expect(okOf(await here.complete(tasks)).promoted).toBe(second);
    expect(okOf(await here.complete([await here.takeOne(queue)])).promoted).toBe(late);
  });

  it('leave a result that is a list as it is', async () => {
    const { task } = await leased();
    const result = Array.from({ length: 1_001 }, (_, index) => `${index}`);
    const followUps = repeat(2, { payload: 'x'.repeat(200_000) });
    await spool.call('POST', `/v1/tasks/${task.id}/complete`, {
      leaseToken: task.leaseToken,
      result,
      followUps,
    });
    expect((await here.task(task.id)).result).toEqual(result);
  });

  it('take a payload of as many levels as an enqueue does', async () => {
    const { queue, task } = await leased();
    const payload: unknown = JSON.parse('['.repeat(limits.payloadLevels) + ']'.repeat(limits.payloadLevels));
    await here.complete([task], { followUps: [{ payload }] });
    expect((await here.takeOne(queue)).payload).toEqual(payload);
  });

  it('wait in a held thread', async () => {
    const held = await here.makePair();
    await here.command(held.threadId, 'hold', { reason: 'a look' });
    const { queue, task } = await leased();
    const followUps = [{ payload: 1, threadId: held.threadId, scheduledAt: '2020-01-01T00:00:00Z' }];
    const { followUpIds: [id = ''] = [] } = okOf(await here.complete([task], { followUps }));
    expect(await here.dequeue(queue)).toEqual([]);
    expect((await here.task(id)).phase).toBe('waiting');
  });

  it('return the first task of a dedup key, also one of the same request', async () => {
    const { queue, task } = await leased();
    const first = await here.enqueue(queue, { payload: 1, dedupKey: 'a' });
    const followUps = ['a', 'b', 'b'].map((dedupKey) => ({ payload: 1, dedupKey }));
    const { followUpIds: [a, b, again] = [] } = okOf(await here.complete([task], { followUps }));
    expect([a, again]).toEqual([first.id, b]);
    const repeated = await spool.call('POST', `/v1/queues/${queue}/tasks`, { payload: 1, dedupKey: 'b' });
    expect(repeated).toMatchObject({ status: 200, body: { id: b } });
  });

  it('keep their origin through a death and a restart', async () => {
    const { queue, task } = await leased();
    await here.complete([task], { followUps: [{ payload: 1 }] });
    const next = await here.takeOne(queue);
    await here.fail([next], { retryable: false });
    await here.restart({ ids: [next.id] });
    expect(await here.takeOne(queue)).toMatchObject({ followsFrom: task.id });
  });

  it('cross between threads from both replicas at once', async () => {
    const queue = await here.makeQueue();
    const threadIds = Array.from({ length: 12 }, () => freshName('thread'));
    await here.enqueueBatch(
      queue,
      threadIds.map((threadId) => ({ threadId })),
    );
    const followUps = threadIds.map((threadId) => ({ payload: 1, threadId }));
    const tasks = await here.dequeue(queue, { max: 12 });
    const results = await Promise.all(
      tasks.map((task, place) => (place % 2 === 0 ? here : elsewhere).complete([task], { followUps })),
    );
    expect(new Set(results.flatMap((result) => okOf(result).followUpIds)).size).toBe(144);
  });
});

describe('A refusal of follow-ups (F3)', () => {
  it('changes nothing for its item, and the other items count', async () => {
    const queue = await here.makeQueue();
    const [hidden, threadId] = [await here.makeQueue({}, 'hidden'), freshName('thread')];
    await here.enqueueBatch(queue, repeat(4));
    const tasks = await here.dequeue(queue, { max: 4 });
    await here.enqueue(queue, { payload: 1, dedupKey: 'a', delayMs: 60_000 });
    const calls = await callsWithKey({
      scopes: ['work', 'enqueue'],
      queues: ['queue-*'],
      sharesThreads: true,
    });
    const lasts = [{ queue: 'queue-none' }, { queue: hidden }, { dedupKey: 'a' }, {}];
    const items = tasks.map(({ id, leaseToken }, place) => ({
      id,
      leaseToken,
      followUps: [
        { payload: 2, threadId: `${threadId}-${place}` },
        { payload: 2, ...lasts[place] },
      ],
    }));
    const { complete } = await calls.exchange(queue, { complete: items });
    expect(complete.map((one) => (one.status === 'ok' ? 'ok' : one.code))).toEqual([
      'queue_not_found',
      'queue_not_found',
      'dedup_conflict',
      'ok',
    ]);
    expect(await Promise.all([0, 1, 2].map((place) => here.thread(`${threadId}-${place}`)))).toEqual([
      null,
      null,
      null,
    ]);
    expect((await here.keepalive(tasks.slice(0, 3))).map(({ status }) => status)).toEqual(['ok', 'ok', 'ok']);
  });

  it.each([
    ['an earlier call has failed the task', 'already_settled'],
    ['the report is out of order', 'conflict'],
  ])('is not caused by the dedup key of a completion that is refused because %s', async (_, code) => {
    const queue = await here.makeQueue({ lookahead: 1 });
    await here.enqueueBatch(queue, [...repeat(2, { threadId: freshName('thread') }), {}]);
    const [head, other] = await here.dequeue(queue, { max: 2, lookahead: 1 });
    const service = spool.application.app.get(SettleService);
    const complete = ({ id, leaseToken }) =>
      service.complete(
        [completeItem.parse({ id, leaseToken, followUps: [{ payload: id, dedupKey: 'key' }] })],
        testAuditContext(),
      );
    const failure = failItem.parse({ ...leasesOf([head])[0], error: { message: 'broken' } });
    const results = await Promise.all([
      ...(code === 'conflict'
        ? [complete(head.reservation[0])]
        : [service.fail([failure], testAuditContext()), complete(head)]),
      complete(other),
    ]);
    expect(results.flat().slice(-2)).toMatchObject([{ code }, { followUpIds: [expect.any(String)] }]);
  });

  it.each([
    ['the scope enqueue', { scopes: ['work'] }, {}],
    [
      'the right to shared threads',
      { scopes: ['work', 'enqueue'], queues: ['queue-*'], sharesThreads: false },
      { threadId: 't' },
    ],
  ])('comes for a key without %s', async (_, key, given) => {
    const { task } = await leased();
    const calls = await callsWithKey(key);
    expect(await calls.complete([task], { followUps: [{ payload: 1, ...given }] })).toMatchObject([
      { code: 'forbidden' },
    ]);
    expect((await here.task(task.id)).state).toBe('IN_PROGRESS');
  });

  it('lets an earlier follow-up end a reservation, but not displace the running member (R3, A5)', async () => {
    const queue = await here.makeQueue({ lookahead: 10 });
    const threadId = freshName('thread');
    const [a = '', b = ''] = idsOf(await here.enqueueBatch(queue, repeat(3, { threadId })));
    const { leaseToken } = await here.takeOne(queue, { lookahead: 10 });
    const { complete, running } = await here.exchange(queue, {
      complete: [
        { id: a, leaseToken, followUps: [{ threadId, payload: 1, scheduledAt: '2001-01-01T00:00:00Z' }] },
      ],
      running: [{ id: b, leaseToken }],
    });
    const { followUpIds: [early = ''] = [], promoted } = okOf(complete);
    expect(promoted).toBeUndefined();
    expect(running).toMatchObject([{ status: 'ok', reservedIds: [] }]);
    expect(await here.task(early)).toMatchObject({ phase: 'waiting' });
    expect(await here.complete([{ id: b, leaseToken }])).toMatchObject([{ promoted: early }]);
  });

  it('makes the refused member of a report the task in progress', async () => {
    const queue = await here.makeQueue({ lookahead: 10 });
    const [a = '', b = '', c = '', d = ''] = idsOf(
      await here.enqueueBatch(queue, repeat(4, { threadId: freshName('thread') })),
    );
    const { leaseToken } = await here.takeOne(queue, { lookahead: 10 });
    const { complete, running } = await here.exchange(queue, {
      complete: [
        { id: a, leaseToken, followUps: [{ payload: 1 }] },
        { id: b, leaseToken, followUps: [{ payload: 1, queue: 'none' }] },
        { id: c, leaseToken },
      ],
      running: [{ id: d, leaseToken }],
    });
    expect([...complete, ...(running ?? [])]).toMatchObject([
      { followUpIds: [expect.any(String)] },
      { code: 'queue_not_found' },
      { code: 'conflict' },
      { code: 'conflict' },
    ]);
    expect(await here.task(b)).toMatchObject({ state: 'IN_PROGRESS', attempt: 1 });
    expect(await here.fail([{ id: b, leaseToken }], { retryable: false })).toMatchObject([
      { outcome: 'dead', promoted: c },
    ]);
  });

  it.each([
    [[{ payload: 1, priority: 10 }], '/items/0/followUps/0/priority'],
    [[{ payload: 1, dedupKey: 'a', dedupMode: 'replace' }], '/items/0/followUps/0/dedupMode'],
    [[{ payload: 1, delayMs: 1, scheduledAt: '2030-01-01T00:00:00Z' }], '/items/0/followUps/0/delayMs'],
    [repeat(limits.followUps / 2 + 1, { payload: 1 }), '/items'],
  ])('is a 400 with its path for a wrong value, case %#', async (followUps, path) => {
    const items = ['1', '2'].map((id) => ({ id, leaseToken: '1', followUps }));
    const { status, body } = await spool.call<{ errors: { path: string }[] }>('POST', '/v1/tasks/complete', {
      items,
    });
    expect([status, body.errors[0]?.path]).toEqual([400, path]);
  });
});
