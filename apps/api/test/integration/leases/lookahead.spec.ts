// @slow It has many cases on a real database.
import { setTimeout as pause } from 'node:timers/promises';
import { describe, expect, it } from '@jest/globals';
import { limits } from '@spool/contracts';
import { callerForQueues } from '@spool/test-bed/support/callers.js';
import { byHand } from '@spool/test-bed/support/database-faults.js';
import { expireLeases } from '@spool/test-bed/support/eventually.js';
import { OperationCalls } from '@spool/test-bed/support/operation-calls.js';
import { freshName } from '@spool/test-bed/support/spool.js';
import {
  hourMs,
  idsOf,
  leasesOf,
  noBackoff,
  repeat,
  setUpReplicas,
  TaskCalls,
  untilWaiting,
} from '@spool/test-bed/support/task-calls.js';

const { spool, here, elsewhere } = setUpReplicas();
const operations = new OperationCalls(spool.call);

const longAgo = '2001-01-01T00:00:00.000Z';
const broken = { error: { message: 'broken' } };
const codesOf = (results = []) => results.map((result) => result.code ?? result.status);

/** Moves the start of a reservation, so that no test depends on the speed of the machine. */
const moveReservation = (token, byMs) =>
  byHand(spool, 'UPDATE leases SET reserved_at = reserved_at + INTERVAL ? MICROSECOND WHERE token = ?', [
    byMs * 1_000,
    token,
  ]);

const makeThread = async (configuration = {}, members = repeat(5)) => {
  const queue = await here.makeQueue({ keepaliveTimeoutMs: hourMs, lookahead: 100, ...configuration });
  const threadId = freshName('ledger');
  const tasks = await here.enqueueBatch(
    queue,
    members.map((member, payload) => ({ payload, threadId, ...member })),
  );
  return { queue, threadId, ids: idsOf(tasks) };
};

/** The task of a lease with its reserved members. */
const takeLine = async (queue, request = {}) => {
  const task = await here.takeOne(queue, { lookahead: limits.lookahead, ...request });
  return [task, ...(task.reservation ?? [])];
};

const reserve = async (configuration = {}, members = repeat(5)) => {
  const thread = await makeThread(configuration, members);
  const line = leasesOf(await takeLine(thread.queue));
  await moveReservation(line[0].leaseToken, hourMs);
  const report = (request) => elsewhere.exchange(thread.queue, request);
  const standing = async (place = 0) => (await report({ running: [line[place]] })).running[0].reservedIds;
  return { ...thread, line, report, standing };
};

const statesOf = async (ids) =>
  (await Promise.all(ids.map((id) => here.task(id)))).map(
    ({ state, attempt, reserved, possiblyRun }) =>
      `${state} ${attempt}${reserved ? ' reserved' : ''}${possiblyRun ? ' possibly run' : ''}`,
  );

describe('the setting', () => {
  it.each([-1, 251, 1.5, 'many'])('refuses %p for a queue and for a dequeue', async (lookahead) => {
    const { queue, ids } = await makeThread();
    const responses = [
      await here.call('PATCH', `/v1/queues/${queue}`, { lookahead }),
      await here.call('POST', `/v1/queues/${queue}/dequeue`, { workerId: 'w', lookahead }),
    ];
    for (const { status, body } of responses)
      expect([status, body.errors[0].path]).toEqual([400, '/lookahead']);
    expect((await here.queue(queue)).lookahead).toBe(100);
    expect((await here.task(ids[0])).state).toBe('ENQUEUED');
  });
});

describe('a reservation (A1, A2)', () => {
  it('shares the token, and leaves its members waiting', async () => {
    const { queue, ids, line } = await reserve();
    expect(idsOf(line)).toEqual(ids);
    expect(new Set(line.map(({ leaseToken }) => leaseToken)).size).toBe(1);
    expect(await statesOf(ids.slice(0, 2))).toEqual(['IN_PROGRESS 1', 'ENQUEUED 0 reserved']);
    expect(await here.tasks({ queue, phase: 'waiting' })).toMatchObject(repeat(4, { reserved: true }));
    expect(await elsewhere.dequeue(queue, { lookahead: 10 })).toEqual([]);
  });

  it.each([
    ['the queue has none', { lookahead: 0 }, {}, 1],
    ['the caller asks for none', {}, { lookahead: undefined }, 1],
    ['the queue allows fewer', { lookahead: 2 }, {}, 3],
    ['the caller asks for fewer', {}, { lookahead: 1 }, 2],
  ])('is bounded where %s', async (_, configuration, request, length) => {
    const { queue, ids } = await makeThread(configuration);
    expect(idsOf(await takeLine(queue, request))).toEqual(ids.slice(0, length));
  });

  it.each([
    ['is not due', { delayMs: hourMs }, {}],
    ['has another limitKey', { limitKey: 'other' }, {}],
    ['has a type that was not asked for', { type: 'other' }, { types: [null] }],
  ])('stops at a member that %s', async (_, member, request) => {
    const { queue, ids } = await makeThread({}, [{}, {}, member, member.delayMs ? member : {}]);
    expect(idsOf(await takeLine(queue, request))).toEqual(ids.slice(0, 2));
  });

  it('stops at a member of another queue', async () => {
    const { queue, threadId, ids } = await makeThread({}, repeat(2));
    await here.enqueue(await here.makeQueue(), { threadId });
    await here.enqueue(queue, { threadId });
    expect(idsOf(await takeLine(queue))).toEqual(ids);
  });

  it('stops at a member that has been attempted', async () => {
    const { queue, ids } = await makeThread({ backoff: noBackoff }, repeat(3, { scheduledAt: longAgo }));
    await here.fail([await here.takeOne(queue)]);
    expect(idsOf(await takeLine(queue))).toEqual(ids.slice(1));
  });

  it('follows a pinned task whose time is later than that of its members', async () => {
    const { queue, ids } = await makeThread(
      { backoff: noBackoff, retryOrder: 'block' },
      repeat(3, { scheduledAt: longAgo }),
    );
    await here.fail([await here.takeOne(queue)]);
    expect(idsOf(await takeLine(queue))).toEqual(ids);
  });

  it('keeps the size limit of a response', async () => {
    const large = { payload: 'x'.repeat(limits.payloadBytes - 2) };
    const { queue, threadId } = await makeThread({}, repeat(20, large));
    await here.enqueueBatch(queue, repeat(20, { threadId, ...large }));
    expect(await takeLine(queue)).toHaveLength(31);
  });

  it('shares 1,000 members evenly among the tasks of a response', async () => {
    const queue = await here.makeQueue({ lookahead: 250 });
    for (let count = 0; count < 5; count += 1)
      await here.enqueueBatch(queue, repeat(210, { threadId: freshName('ledger') }));
    await here.enqueue(queue);
    const tasks = await here.dequeue(queue, { max: 10, lookahead: 250 });
    expect(tasks.map(({ reservation }) => reservation?.length)).toEqual([200, 200, 200, 200, 200, undefined]);
  });

  it('ends after a second, and still accepts what was started', async () => {
    const { ids, line, report, standing } = await reserve();
    await moveReservation(line[0].leaseToken, -hourMs - 1_000);
    expect(await standing()).toEqual([]);
    expect(await statesOf([ids[1]])).toEqual(['ENQUEUED 0']);
    expect(codesOf((await report({ complete: line.slice(0, 2) })).complete)).toEqual(['ok', 'ok']);
  });

  it.each([{ dedupMode: 'replace' }, { dedupMode: 'debounce', delayMs: 1 }])(
    'counts as started for %j',
    async (mode) => {
      const { queue, threadId, ids } = await reserve({}, [{}, { dedupKey: 'k' }]);
      const later = await here.enqueue(queue, { threadId, dedupKey: 'k', ...mode, payload: 'new' });
      expect(later.id).not.toBe(ids[1]);
      expect((await here.task(ids[1])).payload).toBe(1);
    },
  );
});

describe('a report (A3)', () => {
  it('completes some members, hands back the rest, and takes them again with a larger token', async () => {
    const { ids, line, report } = await reserve();
    const complete = [line[0], line[1], { ...line[2], result: { sum: 3 } }];
    const { tasks } = await report({ complete, dequeue: { workerId: 'w', lookahead: 9 } });
    expect([tasks[0].id, ...idsOf(tasks[0].reservation)]).toEqual(ids.slice(3));
    expect(Number(tasks[0].leaseToken)).toBeGreaterThan(Number(line[0].leaseToken));
    expect(await statesOf(ids.slice(0, 4))).toEqual([...Array(3).fill('COMPLETED 1'), 'IN_PROGRESS 1']);
    expect(await here.task(ids[2])).toMatchObject({
      result: { sum: 3 },
      history: [{ attempt: 1, outcome: 'completed' }],
    });
  });

  it.each([
    [{}, {}, 'ENQUEUED 1', 2],
    [{ retryOrder: 'block' }, {}, 'ENQUEUED 1', 1],
    [{}, { retryable: false }, 'DEAD 1', 2],
    [{ onDeath: 'hold' }, { retryable: false }, 'DEAD 1', null],
  ])('fails a member as if it ran alone: %j, %j', async (configuration, failure, state, next) => {
    const members = repeat(3, { scheduledAt: longAgo });
    const { queue, ids, line, report } = await reserve({ backoff: noBackoff, ...configuration }, members);
    await report({ complete: [line[0]], fail: [{ ...line[1], ...broken, ...failure }] });
    expect(await statesOf(ids)).toEqual(['COMPLETED 1', state, 'ENQUEUED 0']);
    expect((await here.task(ids[1])).history).toMatchObject([{ attempt: 1, outcome: 'failed' }]);
    expect(idsOf(await here.dequeue(queue))).toEqual(next === null ? [] : [ids[next]]);
  });

  it('passes the lease to the running member, which can be kept alive and released', async () => {
    const { queue, threadId, ids, line, report } = await reserve();
    await here.keepalive([line[0]], { progress: 1 });
    expect(codesOf(await here.keepalive([line[2]]))).toEqual(['conflict']);
    const { running } = await report({ complete: line.slice(0, 2), running: [line[2]] });
    expect(running).toMatchObject([{ id: ids[2], status: 'ok', reservedIds: ids.slice(3) }]);
    expect(await statesOf(ids.slice(1, 4))).toEqual(['COMPLETED 1', 'IN_PROGRESS 1', 'ENQUEUED 0 reserved']);
    expect((await here.task(ids[2])).lease.progress).toBeUndefined();
    expect(await here.thread(threadId)).toMatchObject({ size: 3, inProgress: { id: ids[2] } });
    expect(await here.dequeue(queue)).toEqual([]);
    expect(codesOf([...(await here.keepalive([line[2]])), ...(await here.release([line[2]]))])).toEqual([
      'ok',
      'ok',
    ]);
    expect(await statesOf(ids.slice(2))).toEqual(Array(3).fill('ENQUEUED 0'));
  });

  it('can be repeated with more members', async () => {
    const { ids, line, report } = await reserve();
    await report({ complete: [line[0]], running: [line[1]] });
    const { complete, running } = await report({ complete: line.slice(0, 3), running: [line[3]] });
    expect([codesOf(complete), running[0].reservedIds]).toEqual([['already_settled', 'ok', 'ok'], [ids[4]]]);
  });

  it('counts once when it is sent several times at once', async () => {
    const { ids, line, report } = await reserve();
    const responses = await Promise.all(
      repeat(6).map(() => report({ complete: line.slice(0, 2), running: [line[2]] })),
    );
    expect(
      responses.flatMap(({ complete }) => codesOf(complete)).filter((code) => code === 'ok'),
    ).toHaveLength(2);
    expect(responses.map(({ running }) => running[0].reservedIds)).toEqual(Array(6).fill(ids.slice(3)));
  });

  it('hands back the members behind the running one on request', async () => {
    const { ids, line, report } = await reserve();
    const { running } = await report({ complete: [line[0]], running: [{ ...line[1], handBack: true }] });
    expect(running[0].reservedIds).toEqual([]);
    expect(codesOf((await report({ complete: [line[2]] })).complete)).toEqual(['lease_lost']);
    await expireLeases(spool, [ids[1]]);
    expect(await statesOf(ids.slice(1, 3))).toEqual(['ENQUEUED 1', 'ENQUEUED 0']);
  });

  it.each([
    ['skips the task', { complete: [1] }],
    ['skips a member', { complete: [0, 2] }],
    ['is reversed', { complete: [1, 0] }],
    ['goes on after a failure', { fail: [0, 1] }],
    ['runs a member after a failure', { fail: [0], running: [1] }],
    ['names a member before the task has ended', { running: [1] }],
    ['names a member that it settles', { complete: [0], running: [0] }],
    ['names two members', { running: [0, 1] }],
  ])('changes nothing if it %s', async (_, { complete = [], fail = [], running = [] }) => {
    const { ids, line, report } = await reserve();
    const before = await statesOf(ids);
    const response = await report({
      complete: complete.map((place) => line[place]),
      fail: fail.map((place) => ({ ...line[place], ...broken })),
      running: running.map((place) => line[place]),
    });
    for (const result of [...response.complete, ...response.fail, ...(response.running ?? [])])
      expect(result).toMatchObject({ code: 'conflict', detail: expect.stringContaining('out of order') });
    expect(await statesOf(ids)).toEqual(before);
  });

  it('is refused for another token, and for a caller that does not cover the queue', async () => {
    const { ids, line, report } = await reserve();
    const forged = line.map(({ id }) => ({ id, leaseToken: '999999999' }));
    const { complete, running } = await report({ complete: forged.slice(0, 2), running: [forged[2]] });
    expect(codesOf([...complete, ...running])).toEqual(Array(3).fill('lease_lost'));
    const other = await here.makeQueue();
    const stranger = new TaskCalls(await callerForQueues(spool, [other]));
    const hidden = await stranger.exchange(other, { complete: [line[0]], running: [line[1]] });
    expect(codesOf([...hidden.complete, ...hidden.running])).toEqual(Array(2).fill('task_not_found'));
    expect(await statesOf([ids[0]])).toEqual(['IN_PROGRESS 1']);
  });

  it('lets a reserved member log, and is not reported as lost', async () => {
    const { ids, line } = await reserve();
    const { leaseToken } = line[1];
    await here.call('POST', `/v1/tasks/${ids[1]}/logs`, { leaseToken, lines: [{ message: 'begun' }] });
    expect((await here.call('GET', `/v1/tasks/${ids[1]}/logs`)).body.lines).toMatchObject([
      { attempt: 1, message: 'begun' },
    ]);
    expect((await here.call('POST', '/v1/tasks/check-leases', { items: line })).body).toEqual({ lost: [] });
  });
});

describe('waitedMs (A4)', () => {
  it('covers the wait of a long poll, and never more than the call took', async () => {
    const queue = await here.makeQueue({ lookahead: 10 });
    const sentAtMs = performance.now();
    const polled = takeLine(queue, { waitMs: 20_000 });
    await untilWaiting(spool, queue);
    const waitingAtMs = performance.now();
    await pause(150);
    const waitedAtLeastMs = Math.floor(performance.now() - waitingAtMs);
    await here.enqueueBatch(queue, repeat(2, { threadId: freshName('ledger') }));
    const [{ waitedMs }] = await polled;
    expect(waitedMs).toBeGreaterThanOrEqual(waitedAtLeastMs);
    expect(waitedMs).toBeLessThan(performance.now() - sentAtMs);
  });
});

describe('a command (A5)', () => {
  const reschedule = (id, scheduledAt) => here.call('PATCH', `/v1/tasks/${id}`, { scheduledAt });
  const operate = (order, { queue }, id) => operations.run({ ...order, filter: { queue, ids: [id] } });
  const move = async (thread, id) => operate({ action: 'move', toQueue: await here.makeQueue() }, thread, id);

  it.each([
    ['a deletion', ({ ids }) => here.delete([ids[2]]), 1, 'task_not_found'],
    ['a cancellation', (thread) => operate({ action: 'cancel' }, thread, thread.ids[2]), 1, 'lease_lost'],
    ['a new time', ({ ids }) => reschedule(ids[2], '2100-01-01T00:00:00Z'), 1, 'ok'],
    ['a move', (thread) => move(thread, thread.ids[2]), 1, 'ok'],
    ['a hold', ({ threadId }) => here.command(threadId, 'hold', { reason: 'audit' }), 0, 'ok'],
    ['a pause', ({ queue }) => here.pause(queue), 0, 'ok'],
    ['an open breaker', ({ queue }) => here.call('POST', `/v1/queues/${queue}/breaker/open`, {}), 0, 'ok'],
    [
      'an earlier arrival',
      ({ queue, threadId }) => here.enqueue(queue, { threadId, scheduledAt: longAgo }),
      0,
      'ok',
    ],
    ['a lookahead of 0', ({ queue }) => here.call('PATCH', `/v1/queues/${queue}`, { lookahead: 0 }), 0, 'ok'],
  ])(
    '%s ends the reservation, and members that were started are still reported',
    async (_, command, left, code) => {
      const thread = await reserve({ breaker: { probeEveryMs: 60_000 } });
      const { ids, line, report, standing } = thread;
      await command(thread);
      expect(await statesOf(ids.slice(3))).toEqual(['ENQUEUED 0', 'ENQUEUED 0']);
      expect(await standing()).toEqual(ids.slice(1, 1 + left));
      expect(codesOf((await report({ complete: line.slice(0, 4) })).complete)).toEqual([
        'ok',
        'ok',
        code,
        'ok',
      ]);
      expect(await statesOf(ids.slice(3))).toEqual(['COMPLETED 1', 'ENQUEUED 0']);
    },
  );

  it('lets a report leave out a member that is gone', async () => {
    const { ids, line } = await reserve();
    await here.delete([ids[1]]);
    expect(codesOf(await here.complete([line[0], line[2]]))).toEqual(['ok', 'ok']);
  });

  it.each([
    ['deleted', ({ ids }) => here.delete([ids[1]]), 'task_not_found'],
    ['moved', (thread) => move(thread, thread.ids[1]), 'lease_lost'],
  ])('keeps the thread while a %s member is running', async (_, command, code) => {
    const thread = await reserve();
    const { queue, ids, line, report } = thread;
    await command(thread);
    const { complete, running } = await report({ complete: [line[0]], running: [line[1]] });
    expect(codesOf([...complete, ...running])).toEqual(['conflict', code]);
    expect([await statesOf([ids[0]]), await here.dequeue(queue)]).toEqual([['IN_PROGRESS 1'], []]);
  });

  it.each(['delete', 'takeBack'])('%s of the task in progress ends the lease', async (command) => {
    const { queue, ids, line } = await reserve();
    await here[command]([ids[0]]);
    expect(codesOf(await here.complete([line[1]]))).toEqual(['lease_lost']);
    expect(idsOf(await takeLine(queue))).toEqual(ids.slice(1));
  });

  it('does not let a member from before the opening close the breaker (B3)', async () => {
    const { queue } = await makeThread({ breaker: { probeEveryMs: 60_000 } });
    const line = leasesOf(await takeLine(queue));
    await moveReservation(line[0].leaseToken, -10);
    await here.call('POST', `/v1/queues/${queue}/breaker/open`, {});
    await here.exchange(queue, { complete: line.slice(0, 2), running: [line[2]] });
    await here.complete([line[2]]);
    expect((await here.queue(queue)).breakerStatus.state).toBe('open');
  });
});

describe('a lapse (A6)', () => {
  it('costs no attempt, and then only the task that kills its worker dies', async () => {
    const { queue, ids, line, report } = await reserve({ maxAttempts: 1, lookahead: 3 }, repeat(6));
    await report({ complete: [line[0]], running: [line[1]] });
    await expireLeases(spool, [ids[1]]);
    expect(await statesOf(ids.slice(1, 5))).toEqual([
      ...Array(3).fill('ENQUEUED 0 possibly run'),
      'ENQUEUED 0',
    ]);
    expect(codesOf(await here.complete(line.slice(1, 3)))).toEqual(['lease_lost', 'lease_lost']);
    for (const id of ids.slice(1, 4)) {
      // A scheduled sweep that found the same lease may hold the task for a moment.
      const alone = await takeLine(queue, { waitMs: 5_000 });
      expect(alone).toMatchObject([{ id, attempt: 1, possiblyRun: true }]);
      await (id === ids[2] ? expireLeases(spool, [id]) : here.complete(alone));
    }
    expect(await statesOf(ids.slice(1, 4))).toEqual(['COMPLETED 1', 'DEAD 1', 'COMPLETED 1']);
    expect(idsOf(await takeLine(queue))).toEqual(ids.slice(4));
  });
});

describe('limits (A7)', () => {
  const rate = { tasks: 1, perMs: hourMs, burst: 3 };

  it('count a lease as one slot', async () => {
    const { queue } = await makeThread(
      { limits: { maxInProgress: 1, perKey: { maxInProgress: 1 } } },
      repeat(5, { limitKey: 'k' }),
    );
    expect(await takeLine(queue)).toHaveLength(5);
  });

  it.each([{ rate }, { perKey: { rate } }])('count every member in %j', async (ofQueue) => {
    const { queue } = await makeThread({ limits: ofQueue }, repeat(5, { limitKey: 'k' }));
    const line = await takeLine(queue);
    expect(line).toHaveLength(3);
    await here.complete([line[0]]);
    expect(await here.dequeue(queue)).toEqual([]);
  });

  it('let a probe reserve nothing', async () => {
    const { queue } = await makeThread({ breaker: { probeEveryMs: 1 } });
    await here.call('POST', `/v1/queues/${queue}/breaker/open`, {});
    expect(await takeLine(queue, { waitMs: 10_000 })).toHaveLength(1);
  });

  it('count maxRunMs for each member', async () => {
    const { ids, line, report } = await reserve({ maxRunMs: 60_000 });
    await byHand(spool, 'UPDATE leases SET started_at = started_at - INTERVAL 50 SECOND WHERE task_id = ?', [
      ids[0],
    ]);
    await report({ complete: [line[0]], running: [line[1]] });
    const { lease, enqueuedAt } = await here.task(ids[1]);
    expect(Date.parse(lease.expiresAt) - Date.parse(lease.startedAt)).toBe(60_000);
    expect(lease.startedAt >= enqueuedAt).toBe(true);
  });
});
