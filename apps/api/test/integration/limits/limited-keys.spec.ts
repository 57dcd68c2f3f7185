import { afterEach, describe, expect, it } from '@jest/globals';
import { callerForQueues } from '@spool/test-bed/support/callers.js';
import { expectConsistent } from '@spool/test-bed/support/consistency.js';
import { makeDead, OperationCalls } from '@spool/test-bed/support/operation-calls.js';
import { freshName, setUpSpool } from '@spool/test-bed/support/spool.js';
import { TaskCalls } from '@spool/test-bed/support/task-calls.js';

const spool = setUpSpool();
const calls = new TaskCalls(spool.call);
const operations = new OperationCalls(spool.call);

afterEach(() => expectConsistent(spool));

const openJoin = async (queue: string, task: object, rules = {}) =>
  (
    await spool.call('POST', `/v1/queues/${queue}/tasks/batch`, {
      tasks: [{ payload: 1 }],
      join: { task, ...rules },
    })
  ).body.join;

describe('A key with limited queues', () => {
  const setUp = async () => {
    const [queue, hidden] = [await calls.makeQueue(), await calls.makeQueue()];
    const call = await callerForQueues(spool, [queue]);
    return { queue, hidden, call, limited: new OperationCalls(call) };
  };

  it('learns of no hidden follow-up from an erasure, its own or that of another', async () => {
    const { queue, hidden, call, limited } = await setUp();
    const { id } = await calls.enqueue(queue);
    await calls.complete([await calls.takeOne(queue)], {
      followUps: [{ payload: 1 }, { queue: hidden, payload: 2 }],
    });
    const [{ id: shown }] = await calls.tasks({ queue, state: 'ENQUEUED' });
    const request = { action: 'erase', filter: { ids: [id] } } as const;

    expect((await limited.preview(request)).sideEffects).toEqual({
      remainingFollowUps: { count: 1, sample: [shown] },
    });

    const erasure = await operations.run(request);
    expect(erasure.sideEffects).toMatchObject({ remainingFollowUps: { count: 2 } });
    expect((await limited.get(erasure.id)).sideEffects).toEqual({});
    expect(JSON.stringify((await call('GET', '/v1/activity')).body)).not.toContain('remainingFollowUps');
  });

  it('neither names nor deletes a hidden join whose final task it would cover', async () => {
    const { queue, hidden, limited } = await setUp();
    const foreign = await openJoin(hidden, { queue, payload: 1 });
    const own = await openJoin(queue, { payload: 1 });
    const request = { action: 'erase', filter: {}, maxCount: 2 } as const;
    const expected = { total: 2, sideEffects: { erasedFinalTasks: { count: 1, sample: [own.id] } } };

    expect(await limited.preview(request)).toMatchObject(expected);
    expect(await limited.run(request)).toMatchObject(expected);

    expect((await spool.call('GET', `/v1/joins/${foreign.id}`)).body.state).toBe('open');
  });

  it('is not told that a hidden join closes', async () => {
    const { queue, hidden, call, limited } = await setUp();
    await openJoin(hidden, { payload: 1 }, { waitForDead: false });
    await operations.run({ action: 'move', filter: { queue: hidden }, toQueue: queue });
    for (const action of ['cancel', 'erase'] as const) {
      expect((await operations.preview({ action, filter: { queue } })).sideEffects).toHaveProperty(
        'closedJoins',
      );
      expect((await limited.preview({ action, filter: { queue } })).sideEffects).not.toHaveProperty(
        'closedJoins',
      );
    }
    const { body } = await call('POST', '/v1/forecast', { action: 'delete', filter: { queue } });
    expect(body.sideEffects).toEqual({ leaveJoin: 1 });
  });
});

describe('A key without the scope read', () => {
  const secret = 'IBAN DE02';
  const error = { message: secret };

  it('gets no stored payload or error from a change', async () => {
    const queue = await calls.makeQueue();
    await makeDead(calls, queue, [{ payload: secret }], { error });
    const [{ group }] = await calls.deadTasks({ queue });
    const { id } = await calls.enqueue(queue, { payload: secret });
    await calls.fail([await calls.takeOne(queue)], { error });
    const schedule = `/v1/schedules/${freshName('schedule')}`;
    await spool.call('PUT', schedule, { queue, task: { payload: secret }, specs: [{ cron: '@yearly' }] });
    const blind = await callerForQueues(spool, ['*'], ['enqueue', 'work', 'operate', 'admin']);

    for (const request of [
      ['POST', '/v1/operations', { action: 'restart', filter: { queue }, dryRun: true }],
      ['PATCH', `/v1/tasks/${id}`, { priority: 1 }],
      ['PATCH', `/v1/dead-tasks/groups/${group}`, { status: 'resolved' }],
      ['POST', `${schedule}/pause`, {}],
      ['POST', `${schedule}/resume`, {}],
      ['PATCH', schedule, { jitterMs: 1_000 }],
    ] as const) {
      expect(JSON.stringify((await spool.call(...request)).body)).toContain(secret);
      const { status, body } = await blind(...request);
      expect([request, status, JSON.stringify(body)]).toEqual([
        request,
        200,
        expect.not.stringContaining(secret),
      ]);
    }
  });

  it.each(['PUT', 'PATCH'])(
    'keeps the payload of a schedule when a %s sends its mark back',
    async (method) => {
      const schedule = `/v1/schedules/${freshName('schedule')}`;
      const given = {
        queue: await calls.makeQueue(),
        task: { payload: secret },
        specs: [{ cron: '@yearly' }],
      };
      const blind = await callerForQueues(spool, ['*'], ['operate', 'admin']);
      await blind('PUT', schedule, given);
      const { task } = (await blind('POST', `${schedule}/pause`, {})).body;

      const changed = await blind(method, schedule, { ...given, task: { ...task, type: 'changed' } });
      expect(changed).toMatchObject({ status: 200, body: { task: { payload: '[redacted]' } } });
      expect((await spool.call('GET', schedule)).body.task).toMatchObject({
        type: 'changed',
        payload: secret,
      });

      await blind(method, schedule, { ...given, task: { payload: 'another' } });
      expect((await spool.call('GET', schedule)).body.task).toMatchObject({ payload: 'another' });
    },
  );

  it.each([true, false])(
    'cannot search payloads or errors with an operation whose dryRun is %s',
    async (dryRun) => {
      const queue = await calls.makeQueue();
      const blind = await callerForQueues(spool, [queue], ['operate']);
      const post = (q) =>
        blind('POST', '/v1/operations', { action: 'restart', filter: { queue, q }, dryRun });
      for (const q of ['payload:IBAN', 'error:IBAN', 'IBAN', 'type:a* payload:IBAN'])
        expect(await post(q)).toMatchObject({
          status: 403,
          body: { detail: expect.stringContaining('"read"') },
        });
      expect((await post('type:a* attempts:>1')).status).toBe(dryRun ? 200 : 202);
    },
  );
});
