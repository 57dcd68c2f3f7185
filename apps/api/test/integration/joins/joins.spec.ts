// @slow It has many cases on a real database.
import { beforeAll, describe, expect, it } from '@jest/globals';
import { join as joinSchema, pageOf, routes } from '@spool/contracts';
import { callerForQueues } from '@spool/test-bed/support/callers.js';
import { byHand } from '@spool/test-bed/support/database-faults.js';
import { eventually, sweepOnce, until } from '@spool/test-bed/support/eventually.js';
import { stopJobs } from '@spool/test-bed/support/jobs.js';
import { OperationCalls } from '@spool/test-bed/support/operation-calls.js';
import { freshName } from '@spool/test-bed/support/spool.js';
import { withoutRecording } from '@spool/test-bed/support/statement-recorder.js';
import { idsOf, okOf, parseResponse, repeat, setUpReplicas } from '@spool/test-bed/support/task-calls.js';
import { CloseJoins } from '../../../src/features/joins/close-joins.job.js';
import { PruneJoins } from '../../../src/features/joins/prune-joins.job.js';
import { WatchFinalTasks } from '../../../src/features/joins/watch-final-tasks.job.js';
import { RecountJoins } from '../../../src/features/joins/recount-joins.job.js';
import { problemReadsOf } from '../../support/problem-reads.js';

const { spool, sibling, here, elsewhere } = setUpReplicas();

// A test's own run of the job would skip a join that a run in the background has locked.
beforeAll(async () => {
  for (const { application } of [spool, sibling]) await stopJobs(application, PruneJoins, WatchFinalTasks);
});
const operations = new OperationCalls(spool.call);
const { problemsOf } = problemReadsOf(spool);

const post = (queue: string, body: object, headers = {}) =>
  spool.call('POST', `/v1/queues/${queue}/tasks/batch`, body, headers);

const makeJoin = async (count: number, given: object = {}, configuration = {}) => {
  const [queue, mail] = [await here.makeQueue(configuration), await here.makeQueue()];
  const join = { name: 'März', task: { queue: mail, type: 'summary', payload: { month: 3 } }, ...given };
  const response = await post(queue, { tasks: repeat(count, { payload: 1 }), join });
  const { tasks, join: created } = parseResponse(routes.enqueueBatch.responses[201], 201, response);
  return { queue, mail, id: created?.id ?? '', ids: idsOf(tasks) };
};

const read = (id: string) => here.read(joinSchema, `/v1/joins/${id}`);

/** Both replicas look at their joins, and then the join is read. */
const afterLook = async (id: string) => {
  await Promise.all([spool, sibling].map(({ application }) => application.app.get(CloseJoins).run()));
  return await read(id);
};

const untilClosed = (id: string) =>
  eventually(`the end of join ${id}`, async () => {
    const join = await read(id);
    return join.state === 'closed' ? join : null;
  });

describe('A join', () => {
  it('ends once, when its tasks and their follow-ups in any queue have ended (J1, J2)', async () => {
    const { queue, mail, id } = await makeJoin(3);
    const other = await here.makeQueue();
    const [first, rest] = [await here.takeOne(queue), await here.dequeue(queue, { max: 2 })];
    expect(first).toMatchObject({ joinId: id });
    await Promise.all([
      here.complete([first], { followUps: [{ queue: other, payload: 1 }] }),
      elsewhere.complete(rest),
    ]);
    expect(await afterLook(id)).toMatchObject({ state: 'open', counts: { live: 1, completed: 3 } });
    expect(await here.tasks({ joinId: id, state: 'ENQUEUED' })).toMatchObject([{ queue: other }]);
    expect((await spool.call('GET', `/v1/search?q=join:${id}`)).body).toMatchObject({
      items: repeat(4, { joinId: id }),
    });
    await elsewhere.complete([await here.takeOne(other)]);
    const { taskId } = await untilClosed(id);
    await afterLook(id);
    const counts = { live: 0, completed: 4, dead: 0, removed: 0 };
    const finals = await here.dequeue(mail, { max: 5 });
    expect(finals).toMatchObject([
      { id: taskId, type: 'summary', payload: { month: 3 }, join: { id, name: 'März', counts } },
    ]);
    expect(finals[0]?.joinId).toBeUndefined();
  });

  it('counts dead, forwarded and deleted tasks, and never opens again (J3)', async () => {
    const parked = await here.makeQueue();
    const forwarding = await here.makeQueue({ deadLetter: { mode: 'forward', queue: parked } });
    const { queue, id, ids } = await makeJoin(3, { waitForDead: false });
    const [a, b] = [await here.takeOne(queue), await here.takeOne(queue)];
    await here.complete([a], { followUps: [{ queue: forwarding, payload: 1 }] });
    await here.fail([b, await here.takeOne(forwarding)], { retryable: false });
    await here.delete(ids.slice(2));
    const counts = { live: 0, completed: 1, dead: 2, removed: 1 };
    expect((await untilClosed(id)).counts).toEqual(counts);
    await here.restart({ ids: [b.id] });
    expect([(await here.takeOne(queue)).joinId, (await here.takeOne(parked)).joinId]).toEqual([
      undefined,
      undefined,
    ]);
    expect(await afterLook(id)).toMatchObject({ state: 'closed', counts });
  });

  it('by default stays open through retention, a restart and its undo, and is a problem (J3)', async () => {
    const { queue, id, ids } = await makeJoin(2, {}, { retention: { deadMs: 1 } });
    await here.fail(await here.dequeue(queue, { max: 2 }), { retryable: false });
    expect(await afterLook(id)).toMatchObject({ state: 'open', counts: { live: 0, dead: 2 } });
    await sweepOnce(spool);
    expect(await problemsOf(queue)).toContainEqual(
      expect.objectContaining({ kind: 'blocked-join', numbers: { deadTasks: 2 } }),
    );
    await here.putQueue(queue);
    const restart = await operations.run({ action: 'restart', filter: { queue } });
    expect((await afterLook(id)).counts).toEqual({ live: 2, completed: 0, dead: 0, removed: 0 });
    await operations.undo(restart.id);
    expect(await afterLook(id)).toMatchObject({ state: 'open', counts: { live: 0, dead: 2, removed: 0 } });
    await here.deleteDead(ids.slice(0, 1));
    await here.restart({ ids: ids.slice(1) });
    await here.complete([await here.takeOne(queue)]);
    expect((await untilClosed(id)).counts).toEqual({ live: 0, completed: 1, dead: 0, removed: 1 });
  });

  it('takes a restored task back only while it is open (J3)', async () => {
    const { queue, id, ids } = await makeJoin(2, { waitForDead: false });
    const running = await here.takeOne(queue);
    const change = (action: 'cancel' | 'restore') =>
      operations.run({ action, filter: { queue, ids: ids.slice(1) } });
    await change('cancel');
    await change('restore');
    expect((await read(id)).counts).toMatchObject({ live: 2, removed: 0 });
    await change('cancel');
    await here.complete([running]);
    await untilClosed(id);
    await change('restore');
    expect((await here.takeOne(queue)).joinId).toBeUndefined();
  });

  it('never ends before a restart that has joined it', async () => {
    const outcomes = await Promise.all(
      Array.from({ length: 12 }, async () => {
        const { queue, id, ids } = await makeJoin(1);
        await here.fail([await here.takeOne(queue)], { retryable: false });
        const [, restarted] = await Promise.all([afterLook(id), elsewhere.restart({ ids })]);
        const { joinId } = await here.task(okOf(restarted).newId);
        return joinId === undefined
          ? (await read(id)).state === 'closed'
          : (await afterLook(id)).state === 'open';
      }),
    );
    expect(outcomes).not.toContain(false);
  });

  it('is recounted when another program has ended its task', async () => {
    const { id, ids } = await makeJoin(2);
    const untouched = await makeJoin(2);
    await withoutRecording(spool.database).write((sql) =>
      sql.change('UPDATE tasks SET join_id = NULL WHERE id IN (?)', [ids.map(BigInt)]),
    );
    const jobs = [spool, sibling].map(({ application }) => application.app.get(RecountJoins));
    for (let run = 0; run < 2; run += 1) await Promise.all(jobs.map((job) => job.run()));
    expect(await afterLook(id)).toMatchObject({
      blocked: true,
      counts: { live: 0, completed: 0, dead: 0, removed: 2 },
    });
    expect(await afterLook(untouched.id)).toMatchObject({ state: 'open', counts: { live: 2 } });
  });

  it('that was deleted enqueues nothing, and its tasks go on', async () => {
    const { queue, mail, id } = await makeJoin(1);
    expect((await spool.call('DELETE', `/v1/queues/${mail}`)).body).toMatchObject({ code: 'conflict' });
    expect((await spool.call('DELETE', `/v1/joins/${id}`)).status).toBe(204);
    await here.complete([await here.takeOne(queue)], { followUps: [{ payload: 1 }] });
    await here.complete([await here.takeOne(queue)]);
    await spool.application.app.get(CloseJoins).run();
    expect((await spool.call('GET', `/v1/joins/${id}`)).body).toMatchObject({ code: 'join_not_found' });
    expect((await spool.call('DELETE', `/v1/queues/${mail}`)).status).toBe(204);
  });

  it('that is closed cannot be deleted, and is kept as long as completed tasks after its final task', async () => {
    const { queue, mail, id } = await makeJoin(1);
    await here.complete([await here.takeOne(queue)]);
    await untilClosed(id);
    await here.complete([await here.takeOne(mail)]);
    await spool.application.app.get(WatchFinalTasks).run();
    await spool.application.app.get(PruneJoins).run();
    expect((await spool.call('DELETE', `/v1/joins/${id}`)).body).toMatchObject({ code: 'conflict' });
    await here.putQueue(queue, { retention: { completedMs: 0 } });
    await spool.application.app.get(PruneJoins).run();
    expect((await spool.call('GET', `/v1/joins/${id}`)).status).toBe(404);
  });

  it('is listed for the callers that cover its queue, without a final queue that they do not', async () => {
    const [{ queue, id }, other] = [await makeJoin(1), await makeJoin(1)];
    const call = await callerForQueues(spool, [queue], ['read']);
    const { items } = parseResponse(pageOf(joinSchema), 200, await call('GET', '/v1/joins?state=open'));
    expect(items).toMatchObject([{ id, queue, finalTask: { queue: null, type: null } }]);
    expect((await call('GET', `/v1/joins/${other.id}`)).status).toBe(404);
    const pages = await here.pages(pageOf(joinSchema), '/v1/joins?limit=2');
    expect(idsOf(pages.flat()).slice(0, 2)).toEqual([other.id, id]);
  });
});

describe('A join whose tasks have not all completed (J3)', () => {
  const close = (id: string) => elsewhere.call('POST', `/v1/joins/${id}/close`);
  const die = async ({ queue }) => here.fail([await here.takeOne(queue)], { retryable: false });
  const operate = (action) => (join) => operations.run({ action, filter: { queue: join.queue } });

  it.each([
    ['cancelled', () => ({}), operate('cancel')],
    ['purged', () => ({}), operate('purge')],
    ['erased', () => ({}), operate('erase')],
    ['deleted while it ran', () => ({}), async ({ queue }) => here.delete([(await here.takeOne(queue)).id])],
    ['discarded', () => ({ deadLetter: { mode: 'discard' } }), die],
    ['forwarded', async () => ({ deadLetter: { mode: 'forward', queue: await here.makeQueue() } }), die],
    [
      'cancelled for its expiry',
      () => ({ onExpiry: 'cancel', ttlMs: 1_000 }),
      ({ id }) => until('the expiry', async () => (await read(id)).counts.live === 0),
    ],
    [
      'restarted and then deleted',
      () => ({}),
      async (join) => {
        await die(join);
        await here.delete([okOf(await here.restart({ ids: join.ids })).newId]);
      },
    ],
  ])('is blocked by a task that was %s, until an operator closes it', async (_, configure, end) => {
    const join = await makeJoin(1, {}, await Promise.resolve(configure()));
    await end(join);
    expect(await afterLook(join.id)).toMatchObject({ state: 'open', blocked: true, abandoned: 1 });
    const [first, second] = await Promise.all([close(join.id), close(join.id)]);
    expect(first).toMatchObject({
      status: 200,
      body: { state: 'closed', forced: true, counts: { live: 0, completed: 0 } },
    });
    expect(second.body).toEqual(first.body);
    expect(first.body).not.toHaveProperty('blocked');
    expect(idsOf(await here.dequeue(join.mail, { max: 2 }))).toEqual([first.body.taskId]);
  });

  it('is a problem, and closes by itself once its restored tasks have completed', async () => {
    const { queue, id } = await makeJoin(3);
    await operate('cancel')({ queue });
    expect(await problemsOf(queue)).toContainEqual(
      expect.objectContaining({ kind: 'blocked-join', numbers: { deadTasks: 0, abandonedTasks: 3 } }),
    );
    await operations.run({ action: 'restore', filter: { joinId: id } });
    expect(await afterLook(id)).not.toHaveProperty('abandoned');
    await here.complete(await here.dequeue(queue, { max: 3 }));
    expect((await untilClosed(id)).counts).toMatchObject({ completed: 3, removed: 0 });
    expect(await read(id)).not.toHaveProperty('forced');
  });

  it('can be closed beside a dead task, but not while a task is live or by a stranger', async () => {
    const { queue, id } = await makeJoin(1);
    expect((await close(id)).body).toMatchObject({ code: 'conflict' });
    await die({ queue });
    const stranger = await callerForQueues(spool, [await here.makeQueue()], ['operate']);
    expect((await stranger('POST', `/v1/joins/${id}/close`)).status).toBe(404);
    expect((await close(id)).body).toMatchObject({ state: 'closed', counts: { dead: 1 } });
  });

  it('closes without them if an earlier release has stored it', async () => {
    const join = await makeJoin(1);
    await byHand(spool, 'UPDATE joins SET needs_completion = DEFAULT WHERE id = ?', [join.id]);
    await operate('cancel')(join);
    expect((await untilClosed(join.id)).counts).toMatchObject({ removed: 1 });
  });
});

describe('A batch with a join', () => {
  const join = { task: { payload: 1 } };

  it('is repeated by its Idempotency-Key with the same join (J4)', async () => {
    const [queue, headers] = [await here.makeQueue(), { 'idempotency-key': freshName('key') }];
    const body = { tasks: [{ payload: 1 }], join };
    const [first, second] = await Promise.all([
      post(queue, body, headers),
      post(queue, body, headers),
      here.enqueue(queue),
    ]);
    expect(second.body).toEqual(first.body);
    expect((await here.read(pageOf(joinSchema), `/v1/joins?queue=${queue}`)).items).toMatchObject([
      { counts: { live: 1 } },
    ]);
  });

  it.each([
    ['a duplicate', { tasks: repeat(2, { payload: 1, dedupKey: 'a' }) }, { code: 'dedup_conflict' }],
    [
      'an unknown final queue',
      { join: { task: { payload: 1, queue: 'none' } } },
      { code: 'queue_not_found' },
    ],
    [
      'a dedup key of the final task',
      { join: { task: { payload: 1, dedupKey: 'a' } } },
      { status: 400, errors: [{ path: '/join/task/dedupKey' }] },
    ],
    [
      'two times',
      { join: { task: { payload: 1, delayMs: 1, scheduledAt: '2030-01-01T00:00:00Z' } } },
      { errors: [{ path: '/join/task/delayMs' }] },
    ],
  ])('stores nothing when it has %s', async (_, given, refusal) => {
    const queue = await here.makeQueue();
    expect((await post(queue, { tasks: [{ payload: 1 }], join, ...given })).body).toMatchObject(refusal);
    expect(await here.tasks({ queue })).toEqual([]);
    expect((await here.read(pageOf(joinSchema), `/v1/joins?queue=${queue}`)).items).toEqual([]);
  });
});
