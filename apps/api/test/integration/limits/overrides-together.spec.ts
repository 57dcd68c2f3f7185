// @nightly It waits for pushes, operations and jobs.
import { describe, expect, it } from '@jest/globals';
import { join as joinSchema, keyOverride, pageOf, routes } from '@spool/contracts';
import { expectConsistent } from '@spool/test-bed/support/consistency.js';
import { until } from '@spool/test-bed/support/eventually.js';
import { makeDead, OperationCalls, workOff } from '@spool/test-bed/support/operation-calls.js';
import { loopbackAllowed } from '@spool/test-bed/support/push-receiver.js';
import { freshName, setUpSpool } from '@spool/test-bed/support/spool.js';
import { hourMs, idsOf, parseResponse, repeat, TaskCalls } from '@spool/test-bed/support/task-calls.js';
import { CloseJoins } from '../../../src/features/joins/close-joins.job.js';
import { setUpPushes } from '../../support/push-calls.js';
import { ScheduleCalls } from '../../support/schedule-calls.js';

const spool = setUpSpool({ environment: loopbackAllowed, atEnd: expectConsistent });
const here = new TaskCalls(spool.call);
const operations = new OperationCalls(spool.call);
const schedules = new ScheduleCalls(spool.call);
const { makePush, untilState } = setUpPushes(spool);

const [ofA, ofB] = [{ limitKey: 'a' }, { limitKey: 'b' }];
const change = (queue: string, action: string, body = {}) =>
  here.post(keyOverride, `/v1/queues/${queue}/overrides/${action}`, { ...ofA, ...body });
const take = async (queue: string) => idsOf(await here.dequeue(queue, { max: 100 }));

describe.each([
  { name: 'a pause', action: 'pause', body: {}, end: 'resume' },
  {
    name: 'an own rate',
    action: 'set-limits',
    body: { rate: { tasks: 1, perMs: hourMs } },
    end: 'remove-limits',
  },
  { name: 'own slots', action: 'set-limits', body: { maxInProgress: 1 }, end: 'remove-limits' },
])('A key that is stopped by $name', ({ action, body, end }) => {
  /** Gives the key its override, and uses up what that allows. */
  const stop = async (queue: string): Promise<string> => {
    await change(queue, action, body);
    if (action === 'pause') return queue;
    await here.enqueue(queue, ofA);
    await here.takeOne(queue, { keepaliveTimeoutMs: hourMs });
    return queue;
  };
  const makeStopped = async (configuration = {}) => await stop(await here.makeQueue(configuration));
  /** The queue hands out nothing until the override ends. Returns the ids that it then hands out. */
  const heldBackIn = async (queue: string): Promise<string[]> => {
    expect(await take(queue)).toEqual([]);
    await change(queue, end);
    return await workOff(here, queue);
  };

  it('E1: loses a parked task that expires, whose thread goes on', async () => {
    const [queue, threadId] = [await makeStopped({ onExpiry: 'cancel' }), freshName('thread')];
    const [head, next, lasting] = await here.enqueueBatch(queue, [
      { ...ofA, threadId, ttlMs: 1_000 },
      { ...ofB, threadId },
      ofA,
    ]);
    const early = await take(queue);
    await untilState(head.id, 'CANCELLED');
    expect([...early, ...(await take(queue))]).toEqual([next.id]);
    expect(await heldBackIn(queue)).toEqual([lasting.id]);
  });

  it('J1: keeps a join open, and holds back its final task', async () => {
    const [queue, mail] = [await makeStopped(), await makeStopped()];
    const { tasks, join } = parseResponse(
      routes.enqueueBatch.responses[201],
      201,
      await spool.call('POST', `/v1/queues/${queue}/tasks/batch`, {
        tasks: [ofA, ofB].map((key) => ({ ...key, payload: 1 })),
        join: { task: { ...ofA, queue: mail, payload: 2 } },
      }),
    );
    const read = () => here.read(joinSchema, `/v1/joins/${join?.id}`);
    expect(await workOff(here, queue)).toEqual([tasks[1].id]);
    await spool.application.app.get(CloseJoins).run();
    expect(await read()).toMatchObject({ state: 'open', counts: { live: 1, completed: 1 } });
    expect(await heldBackIn(queue)).toEqual([tasks[0].id]);
    await until('the join ends', async () => (await read()).state === 'closed');
    expect(await heldBackIn(mail)).toEqual([(await read()).taskId]);
  });

  it('F1: holds back a follow-up, also from the exchange that carries it', async () => {
    const queue = await makeStopped();
    await here.enqueue(queue, ofB);
    const { id, leaseToken } = await here.takeOne(queue);
    const { complete, tasks } = await here.exchange(queue, {
      complete: [{ id, leaseToken, followUps: [ofA, ofB].map((key) => ({ ...key, payload: 1 })) }],
      dequeue: { workerId: 'worker-1', max: 9 },
    });
    expect(tasks).toMatchObject([ofB]);
    expect(complete).toMatchObject([{ followUpIds: [...(await heldBackIn(queue)), tasks[0].id] }]);
  });

  it('R27: holds back the tasks that move in, and lets go of those that move out', async () => {
    const [queue, other] = [await makeStopped(), await here.makeQueue()];
    const leaving = await here.enqueueBatch(queue, repeat(2, { ...ofA, type: 'leaving' }));
    expect(await take(queue)).toEqual([]);
    await operations.run({ action: 'move', filter: { queue, type: 'leaving' }, toQueue: other });
    expect(await workOff(here, other)).toEqual(idsOf(leaving));
    const arriving = await here.enqueueBatch(other, repeat(2, { ...ofA, threadId: freshName('thread') }));
    await operations.run({ action: 'move', filter: { queue: other }, toQueue: queue });
    expect(await heldBackIn(queue)).toEqual(idsOf(arriving));
  });

  it('keeps its override when its parked tasks are erased', async () => {
    const [queue, tag] = [await makeStopped(), freshName('customer')];
    const erased = await here.enqueue(queue, { ...ofA, tags: [tag] });
    expect(await take(queue)).toEqual([]);
    await operations.run({ action: 'erase', filter: { tag } });
    expect(await here.statusOf(erased.id)).toBe(404);
    expect((await here.read(pageOf(keyOverride), `/v1/overrides?queue=${queue}`)).items).toMatchObject([ofA]);
    const { id } = await here.enqueue(queue, ofA);
    expect(await heldBackIn(queue)).toEqual([id]);
  });

  it.each(['replace', 'debounce'] as const)('holds back a parked task after a %s', async (dedupMode) => {
    const queue = await makeStopped();
    const task = { ...ofA, dedupKey: 'report', dedupMode, ...(dedupMode === 'debounce' && { delayMs: 1 }) };
    const { id } = await here.enqueue(queue, { ...task, payload: 'old' });
    expect(await here.dequeue(queue, { waitMs: 50 })).toEqual([]);
    await spool.call('POST', `/v1/queues/${queue}/tasks`, { ...task, payload: 'new' });
    expect(await here.dequeue(queue, { waitMs: 50 })).toEqual([]);
    await change(queue, end);
    expect(await here.dequeue(queue, { max: 9, waitMs: 30_000 })).toMatchObject([{ id, payload: 'new' }]);
  });

  it('R16: holds back the tasks of a schedule', async () => {
    const queue = await makeStopped();
    const task = { ...ofA, payload: 1 };
    const name = await schedules.make({ queue, task, specs: [{ cron: '@yearly' }], overlap: 'queue' });
    const runs = [await schedules.trigger(name), await schedules.trigger(name)];
    expect(await heldBackIn(queue)).toEqual(runs.map(({ taskId }) => taskId));
  });

  it('holds back the canary of a restart, and with it the other dead tasks', async () => {
    const queue = await here.makeQueue();
    await makeDead(here, queue, repeat(3, ofA));
    await stop(queue);
    const { id } = await operations.create({ action: 'restart', filter: { queue }, canary: 1 });
    await operations.until(id, 'with its canary', ({ done }) => done === 1);
    expect(await take(queue)).toEqual([]);
    expect(await here.deadTasks({ queue })).toHaveLength(2);
    await change(queue, end);
    await here.complete([await here.takeOne(queue)]);
    expect(await operations.untilState(id, 'completed')).toMatchObject({ done: 3 });
  });
});

describe('A queue that pushes', () => {
  it('delivers the tasks of a paused key only after the resume, in their order', async () => {
    const { queue, deliveries } = await makePush();
    await change(queue, 'pause');
    const paused = await here.enqueueBatch(queue, repeat(3, { ...ofA, threadId: freshName('thread') }));
    const other = await here.enqueue(queue, ofB);
    await untilState(other.id, 'COMPLETED');
    expect(deliveries).toHaveLength(1);
    await change(queue, 'resume');
    await untilState(paused[2].id, 'COMPLETED');
    expect(deliveries.map(({ task }) => task.id)).toEqual(idsOf([other, ...paused]));
  });

  it('keeps to the own slots of a key', async () => {
    const { queue, deliveries } = await makePush(
      ({ task, response }) => task.limitKey === 'b' && response.end(),
    );
    await change(queue, 'set-limits', { maxInProgress: 1 });
    const [first, second, other] = await here.enqueueBatch(queue, [ofA, ofA, ofB]);
    await untilState(other.id, 'COMPLETED');
    expect((await here.task(second.id)).state).toBe('ENQUEUED');
    for (const { id } of [first, second]) {
      await until('the delivery arrives', () => deliveries.some(({ task }) => task.id === id));
      deliveries.find(({ task }) => task.id === id)?.response.end();
      await untilState(id, 'COMPLETED');
    }
  });
});
