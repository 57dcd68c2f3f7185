import { afterEach, describe, expect, it } from '@jest/globals';
import { asPreviewed, limits } from '@spool/contracts';
import { callerForQueues } from '@spool/test-bed/support/callers.js';
import { expectConsistent } from '@spool/test-bed/support/consistency.js';
import {
  makeDead,
  OperationCalls,
  setUpOperations,
  workOff,
} from '@spool/test-bed/support/operation-calls.js';
import { repeat } from '@spool/test-bed/support/task-calls.js';

const { spool, here, operations, elsewhere } = setUpOperations();
const { pickedTasks, previewSplitThreads } = limits;

afterEach(() => expectConsistent(spool));
afterEach(() => void Object.assign(limits, { pickedTasks, previewSplitThreads }));

const post = (request) => spool.call('POST', '/v1/operations', request);
const refusal = { status: 409, body: { code: 'conflict', errors: [{ path: '/maxCount' }] } };

/** A restart whose canary of three tasks has died again, so that the other tasks wait. */
const pauseRestart = async (queue, filter = { queue }) => {
  const operation = await elsewhere.create({ action: 'restart', filter, canary: 3 });
  await elsewhere.untilState(operation.id, 'canary');
  await here.fail(await here.dequeue(queue, { max: 3 }), { retryable: false });
  await elsewhere.untilState(operation.id, 'paused');
  return { id: operation.id, action: 'restart', createdBy: operation.createdBy };
};

describe('A filter that names nothing', () => {
  const to = '2100-01-01T00:00:00Z';
  const invalidAt = (path) => ({ status: 400, body: { code: 'validation_failed', errors: [{ path }] } });

  it.each([
    ...['erase', 'purge', 'delete', 'drop'].flatMap((action) => [
      [action, {}],
      [action, { to }],
    ]),
    ['delete', { q: 'state:dead queue:*' }],
  ])('is refused for %s, which cannot be undone, but has a preview: %j', async (action, filter) => {
    expect(await post({ action, filter })).toMatchObject(invalidAt('/filter'));
    expect(await post({ action, filter, dryRun: true })).toMatchObject({ status: 200 });
  });

  it('deletes everything with the count of its preview', async () => {
    await makeDead(here, await here.makeQueue(), repeat(2));
    const request = { action: 'delete', filter: { to } };
    const { eligible } = await operations.preview(request);
    expect(await operations.run({ ...request, maxCount: eligible })).toMatchObject({ done: eligible });
    expect(await operations.preview(request)).toMatchObject({ eligible: 0 });
  });

  it.each([
    ...['q', 'tag', 'type', 'threadId', 'errorType', 'group', 'queues'].map((name) => [name, '']),
    ['q', '  '],
    ['q', 'tag:'],
    ['q', '""'],
    ...['ids', 'queues', 'groups'].map((name) => [name, []]),
    ['tag', null],
  ])('cannot come about through an empty %s: %j', async (name, value) => {
    const queue = await here.makeQueue();
    const { status, body } = await post({ action: 'delete', filter: { queue, [name]: value }, maxCount: 9 });
    expect([status, body.errors[0].path]).toEqual([400, expect.stringContaining(`/filter/${String(name)}`)]);
  });
});

describe('R25: an operation with maxCount', () => {
  it('is refused when a colleague has freed more tasks since its preview', async () => {
    const queue = await here.makeQueue();
    await makeDead(here, queue, repeat(30));
    const other = await pauseRestart(queue);
    const request = { action: 'delete', filter: { queue } };
    expect(await operations.preview(request)).toMatchObject({ eligible: 3, pendingIn: [other] });
    await elsewhere.command(other.id, 'cancel');

    expect(await post({ ...request, maxCount: 3 })).toMatchObject(refusal);

    expect((await operations.list(`?queue=${queue}`)).items).toHaveLength(1);
    expect(await operations.run({ ...request, maxCount: 30 })).toMatchObject({ done: 30 });
  });

  it.each(['restart', 'delete', 'cancel', 'purge', 'retry-now', 'hold', 'retry', 'skip', 'drop', 'erase'])(
    'counts for %s as the preview does, with holds, restarts, backoff and the final task of a join',
    async (action) => {
      const queue = await here.makeQueue({ onDeath: 'hold', backoff: { initialMs: 60_000 } });
      const [, , loose] = await makeDead(here, queue, [
        { threadId: `${queue}-a` },
        { threadId: `${queue}-b` },
        {},
      ]);
      await spool.call('POST', '/v1/dead-tasks/restart', { ids: [loose] });
      await here.fail([await here.takeOne(queue)]);
      const tasks = repeat(2, { payload: 1, threadId: queue });
      const { join } = (
        await spool.call('POST', `/v1/queues/${queue}/tasks/batch`, { tasks, join: { task: { payload: 2 } } })
      ).body;
      const request = { action, filter: { queue }, reason: 'a test' };
      const { eligible } = await operations.preview(request);

      expect(await post({ ...request, maxCount: eligible - 1 })).toMatchObject(refusal);

      expect((await spool.call('GET', `/v1/joins/${join.id}`)).body.state).toBe('open');
      expect(await operations.run({ ...request, maxCount: eligible })).toMatchObject({ total: eligible });
    },
  );
});

describe('R25: the count of a preview during an outage', () => {
  /** Two tasks run, two wait for their retry, and two are due again. One of each has a thread. */
  const setUpOutage = async () => {
    const queue = await here.makeQueue({ maxAttempts: 10 });
    const enqueuePair = (name) => here.enqueueBatch(queue, [{}, { threadId: `${queue}-${name}` }]);
    await enqueuePair('running');
    const running = await here.dequeue(queue, { max: 2 });
    await enqueuePair('backoff');
    await here.fail(await here.dequeue(queue, { max: 2 }), { retryAfterMs: 50_000 });
    await enqueuePair('due');
    await here.fail(await here.dequeue(queue, { max: 2 }), { retryAfterMs: 0 });
    return { queue, running };
  };

  it.each([
    [{ action: 'cancel' }, undefined, 2],
    [{ action: 'purge' }, undefined, 2],
    [{ action: 'prioritize', priority: 1 }, undefined, 2],
    [{ action: 'reschedule', scheduledAt: '2099-01-01T00:00:00Z' }, undefined, 2],
    [{ action: 'retry-now' }, undefined, 3],
    [{ action: 'retry-now' }, 'backoff', 4],
    [{ action: 'cancel' }, 'backoff', 4],
  ])('of %j in the phase %s holds when running tasks fail again', async (given, phase, mayReturn) => {
    const { queue, running } = await setUpOutage();
    const request = { ...given, filter: { queue, phase } };
    const preview = await operations.preview(request);
    expect(preview).toMatchObject({
      total: 6,
      eligible: 6,
      mayReturn,
      queues: [{ count: 6 }],
      withoutThread: 3,
    });

    await here.fail([...running, ...(await here.dequeue(queue, { max: 2 }))], { retryAfterMs: 50_000 });

    expect(await operations.run({ ...request, maxCount: preview.eligible })).toMatchObject({ total: 6 });
  });

  it('leaves out tasks that cannot match soon', async () => {
    const { queue, running } = await setUpOutage();
    const countOf = async (filter) => {
      const { eligible, mayReturn } = await operations.preview({
        action: 'cancel',
        filter: { queue, ...filter },
      });
      return [eligible, mayReturn];
    };
    for (const filter of [{ phase: 'scheduled' }, { phase: 'paused' }, { type: 'other' }])
      expect(await countOf(filter)).toEqual([0, undefined]);
    await here.fail(running, { retryAfterMs: limits.previewReturnMs * 2 });
    expect(await countOf({ phase: 'ready' })).toEqual([4, 2]);
  });
});

it('R29: a preview looks for earlier dead tasks in a limited number of threads', async () => {
  const queue = await here.makeQueue();
  for (const type of ['earlier', 'later'])
    await makeDead(
      here,
      queue,
      ['a', 'b', 'c'].map((name) => ({ type, threadId: `${queue}-${name}` })),
    );
  const countThreads = async () =>
    (await operations.preview({ action: 'restart', filter: { queue, type: 'later' } })).earlierDead
      ?.threadCount;
  expect(await countThreads()).toBe(3);
  limits.previewSplitThreads = 2;
  expect(await countThreads()).toBe(2);
});

it('A dead task, its group and a late operation name the operation that has the task, unless it is hidden', async () => {
  const [queue, foreign] = [await here.makeQueue(), await here.makeQueue()];
  const ids = [...(await makeDead(here, queue, repeat(5))), ...(await makeDead(here, foreign, [{}]))];
  const other = await pauseRestart(queue, { ids });
  const call = await callerForQueues(spool, [queue]);
  const [{ group }] = await here.deadTasks({ queue });
  const pendingIn = async (path) => (await call('GET', `/v1/${path}`)).body.pendingIn;

  expect((await call('GET', `/v1/operations/${other.id}`)).status).toBe(404);
  const hidden = [{ id: '', action: '', createdBy: '', hidden: true }];
  for (const path of [`tasks/${ids[4]}`, `dead-tasks/groups/${group}`]) {
    expect((await spool.call('GET', `/v1/${path}`)).body.pendingIn).toEqual([other]);
    expect(await pendingIn(path)).toEqual(hidden);
  }
  const request = { action: 'restart', filter: { queue, ids: [ids[4]] } } as const;
  const late = await operations.run(request);
  expect(late).toMatchObject({ total: 0, pendingIn: [other] });
  expect(await pendingIn(`operations/${late.id}`)).toEqual(hidden);
  const limited = new OperationCalls(call);
  expect((await limited.preview(request)).pendingIn).toEqual(hidden);
  expect((await limited.create(request)).pendingIn).toEqual(hidden);
  expect((await limited.list()).items.map((one) => one.pendingIn)).toEqual([hidden, hidden]);
  expect(JSON.stringify((await call('GET', '/v1/activity')).body)).not.toContain(other.createdBy);
  await elsewhere.command(other.id, 'cancel');
  expect(await pendingIn(`tasks/${ids[4]}`)).toBeUndefined();
});

describe('R29: a restart of the first tasks', () => {
  it('takes those that ran first, whatever their ids, and the next restart goes on from there', async () => {
    const queue = await here.makeQueue();
    const backwards = [5, 4, 3, 2, 1].map((day) => ({
      threadId: queue,
      scheduledAt: `2020-01-0${day}T00:00:00Z`,
    }));
    const ran = (await makeDead(here, queue, backwards)).toReversed();
    const request = { action: 'restart', filter: { q: `queue:${queue} error:*` }, first: 2 };
    const preview = await operations.preview(request);
    expect([preview.eligible, preview.earlierDead]).toEqual([2, undefined]);

    for (const total of [2, 2, 1])
      expect(await operations.run({ ...request, maxCount: 2 })).toMatchObject({ total, first: 2 });

    const again = await Promise.all((await workOff(here, queue)).map((id) => here.task(id)));
    expect(again.map(({ restartedFrom }) => restartedFrom)).toEqual(ran);
  });

  it.each([
    ['delete', 1],
    ['restart', 0],
    ['restart', limits.pickedTasks + 1],
  ])('is refused for %s with %d', async (action, first) => {
    expect((await post({ action, filter: { queue: 'a' }, first })).body.errors).toMatchObject([
      { path: '/first' },
    ]);
  });
});

it('A search by text that matches too many tasks says what to do instead', async () => {
  const queue = await here.makeQueue();
  await makeDead(here, queue, repeat(3));
  const request = { action: 'delete', filter: { queue, q: 'error:*' } };
  limits.pickedTasks = 2;
  expect((await post(request)).body.detail).toMatch(/can select 2 dead tasks.* Add a queue or a time/);
  limits.pickedTasks = 3;
  expect(await operations.run(request)).toMatchObject({ done: 3 });
});

describe('An operation with previewedAt (R25)', () => {
  const arrivals = {
    move: async (queue, other) => {
      await here.enqueue(other);
      return () => elsewhere.run({ action: 'move', filter: { queue: other }, toQueue: queue });
    },
    undo: async (queue) => {
      await here.enqueue(queue);
      const { id } = await elsewhere.run({ action: 'cancel', filter: { queue } });
      return () => elsewhere.undo(id);
    },
  };

  it.each(Object.keys(arrivals))(
    'is refused if a task has taken the place of another by a %s',
    async (way) => {
      const [queue, other] = [await here.makeQueue(), await here.makeQueue()];
      const arrive = await arrivals[way](queue, other);
      await here.enqueue(queue);
      const previewed = async () => {
        const request = { action: 'purge', filter: { queue } };
        return asPreviewed(request, await operations.preview(request));
      };
      const outdated = await previewed();
      await workOff(here, queue);
      await arrive();

      expect(await post(outdated)).toMatchObject({
        status: 409,
        body: { errors: [{ path: '/previewedAt' }] },
      });
      expect(await operations.run(await previewed())).toMatchObject({ done: 1 });
    },
  );
});

it('R25 A restart of the first tasks is refused if others have moved up since its preview', async () => {
  const queue = await here.makeQueue();
  const [earliest] = await makeDead(here, queue, repeat(4));
  const request = { action: 'restart', filter: { queue }, first: 2 };
  const outdated = asPreviewed(request, await operations.preview(request));
  await here.restart({ ids: [earliest] });

  expect(await post(outdated)).toMatchObject({ status: 409, body: { errors: [{ path: '/lastId' }] } });
  const current = asPreviewed(request, await operations.preview(request));
  expect(await operations.run(current)).toMatchObject({ done: 2 });
});
