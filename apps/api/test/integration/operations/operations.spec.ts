// @nightly It restarts thousands of tasks.
import { describe, expect, it } from '@jest/globals';
import type { NewTaskInput, Problem } from '@spool/contracts';
import { callerForQueues } from '@spool/test-bed/support/callers.js';
import { byHand, countRows } from '@spool/test-bed/support/database-faults.js';
import { sweepOnce, until } from '@spool/test-bed/support/eventually.js';
import { stopJobs } from '@spool/test-bed/support/jobs.js';
import {
  makeDead,
  OperationCalls,
  type OperationInput,
  setUpOperations,
  workOff,
} from '@spool/test-bed/support/operation-calls.js';
import { freshName } from '@spool/test-bed/support/spool.js';
import { type FailureOptions, hourMs, idsOf, okOf, repeat } from '@spool/test-bed/support/task-calls.js';
import { StepOperations } from '../../../src/features/operations/step-operations.job.js';
import { threadKeyOf } from '../../../src/store/threads/threads.js';
import { EventListener } from '../../support/event-stream.js';

const { spool, sibling, here, operations, elsewhere } = setUpOperations();

/** Creates a queue with dead tasks. */
const makeDlq = async (given: readonly Partial<NewTaskInput>[], failure?: FailureOptions) => {
  const queue = await here.makeQueue();
  return { queue, ids: await makeDead(here, queue, given, failure) };
};

const untilVerified = (id: string) =>
  operations.until(id, 'verified', ({ verifiedAt }) => verifiedAt !== null);

describe('A bulk restart', () => {
  it('restarts only the chosen tasks that are dead', async () => {
    const { queue, ids } = await makeDlq(repeat(3));
    const [first = '', second = '', third = ''] = ids;
    const order: OperationInput = { action: 'restart', filter: { ids: [third, first, '999999999'] } };

    expect(await operations.preview(order)).toMatchObject({ total: 2, eligible: 2 });
    const begun = await operations.create(order);

    expect(begun).toMatchObject({ total: 2, filter: order.filter });
    await operations.untilState(begun.id, 'completed');
    expect((await here.deadTasks({ queue })).map(({ id }) => id)).toEqual([second]);
    expect(await operations.create(order)).toMatchObject({ total: 0 });
  });

  it('covers each task once when several with one filter are created at the same time, on any replica', async () => {
    const { queue, ids } = await makeDlq(repeat(200));
    const order: OperationInput = { action: 'delete', filter: { queue }, ratePerSecond: 1 };
    const creating = [operations, elsewhere, operations, elsewhere, operations, elsewhere];
    const created = await Promise.all(creating.map((calls) => calls.create(order)));
    expect(created.map(({ total }) => total).toSorted((left, right) => left - right)).toEqual([
      0, 0, 0, 0, 0, 200,
    ]);
    const covered = await Promise.all(created.map(({ id }) => operations.allTasks(id)));
    expect(covered.flatMap((tasks) => tasks.map(({ id }) => String(id))).toSorted()).toEqual(ids.toSorted());
    for (const { id, total } of created) if (total > 0) await operations.command(id, 'cancel');
  });

  it('keeps the order of a thread across its batches, behind waiting members', async () => {
    const queue = await here.makeQueue();
    const threadId = freshName('thread');
    const ids = await makeDead(here, queue, repeat(110, { threadId }));
    const waiting = await here.enqueue(queue, { threadId });
    const { id } = await operations.run({ action: 'restart', filter: { threadId } });
    expect((await here.takeOne(queue)).id).toBe(waiting.id);
    expect(await here.thread(threadId)).toMatchObject({ size: 111 });
    const { items } = await operations.tasks(id, '?limit=200');
    expect(items.map((task) => task.id)).toEqual(ids);
    const newIds = items.map(({ newId }) => BigInt(newId ?? '0'));
    expect(newIds.every((newId, index) => index === 0 || newId > (newIds[index - 1] ?? 0n))).toBe(true);
    await here.delete([waiting.id]);
    for (const expected of ids.slice(0, 5)) {
      const held = await here.takeOne(queue);
      expect((await here.task(held.id)).restartedFrom).toBe(expected);
      await here.complete([held]);
    }
  });

  it('gives no task a time before that of an earlier one when the clock has stepped back', async () => {
    const queue = await here.makeQueue();
    const threadId = freshName('thread');
    await makeDead(here, queue, repeat(2, { threadId }));
    const { id } = await operations.create({ action: 'restart', filter: { threadId }, canary: 1 });
    await operations.untilState(id, 'canary');
    await byHand(spool, 'UPDATE operations SET last_restart_at = NOW(3) + INTERVAL 1 HOUR WHERE id = ?', [
      id,
    ]);
    await operations.command(id, 'resume');
    await operations.untilState(id, 'completed');
    const restarts = (await operations.tasks(id)).items.map(({ newId }) => newId ?? '');
    const { scheduledAt } = await here.task(restarts[1] ?? '');
    expect(Date.parse(scheduledAt)).toBeGreaterThan(Date.now() + 1_800_000);
    await here.delete(restarts);
  });

  it('counts tasks that were restarted or deleted meanwhile as failed, with the code', async () => {
    const { queue, ids } = await makeDlq(repeat(3));
    const [, restarted = '', deleted = ''] = ids;
    const { id } = await operations.create({ action: 'restart', filter: { queue }, canary: 1 });
    await operations.untilState(id, 'canary');
    const { newId } = okOf(await here.restart({ ids: [restarted] }));
    await here.deleteDead([deleted]);
    await operations.command(id, 'resume');
    expect(await operations.untilState(id, 'completed')).toMatchObject({ done: 1, failed: 2 });
    const { failures } = await operations.get(id);
    expect(failures.map(({ code }) => code).toSorted()).toEqual(['already_restarted', 'task_not_found']);
    expect((await operations.tasks(id, '?outcome=failed')).items).toMatchObject([
      { id: restarted, code: 'already_restarted', newId },
      { id: deleted, code: 'task_not_found', newId: null },
    ]);
  });
});

describe('A bulk deletion', () => {
  it('deletes only the tasks of its filter', async () => {
    const { queue, ids: broken } = await makeDlq(repeat(3), { error: { type: 'Broken', message: 'x' } });
    const others = await makeDead(here, queue, repeat(2), { error: { type: 'Other', message: 'y' } });
    const { id } = await operations.create({ action: 'delete', filter: { queue, errorType: 'Broken' } });
    const ended = await elsewhere.untilState(id, 'completed');
    expect(ended).toMatchObject({
      total: 3,
      done: 3,
      filter: { queue, errorType: 'Broken' },
      queues: [queue],
    });
    expect(ended.verifiedAt).toBe(ended.finishedAt);
    for (const one of broken) expect(await here.statusOf(one)).toBe(404);
    expect((await here.deadTasks({ queue })).map((one) => one.id).toSorted()).toEqual(others.toSorted());
    const { status, body } = await spool.call<Problem>('POST', `/v1/operations/${id}/undo`, {});
    expect([status, body.code]).toEqual([409, 'conflict']);
    expect(body.detail).toContain('cannot come back');
  });

  it('has no canary', async () => {
    const order = { action: 'delete', filter: {}, canary: 5 };
    const { status, body } = await spool.call<Problem>('POST', '/v1/operations', order);
    expect([status, body.errors?.[0]?.path]).toEqual([400, '/canary']);
  });
});

describe('A filter', () => {
  it('without matching tasks creates a complete operation', async () => {
    const queue = await here.makeQueue();
    const { id, total } = await operations.create({ action: 'restart', filter: { queue } });
    expect(total).toBe(0);
    expect(await operations.untilState(id, 'completed')).toMatchObject({ done: 0, queues: [queue] });
  });

  it('excludes tasks of another operation', async () => {
    const { queue } = await makeDlq(repeat(10));
    const first = await operations.create({ action: 'restart', filter: { queue }, ratePerSecond: 1 });
    const held = await operations.command(first.id, 'pause');
    const waiting = held.total - held.done;
    expect(await operations.preview({ action: 'restart', filter: { queue } })).toMatchObject({
      total: waiting,
      eligible: 0,
      notEligible: [{ code: 'in_another_operation', count: waiting }],
      threads: { items: [], nextCursor: null },
    });
    expect((await operations.create({ action: 'restart', filter: { queue } })).total).toBe(0);
    await operations.command(first.id, 'cancel');
    expect((await operations.create({ action: 'delete', filter: { queue } })).total).toBe(waiting);
  });

  it('of an unknown queue is rejected', async () => {
    const { body } = await spool.call<Problem>('POST', '/v1/operations', {
      action: 'restart',
      filter: { queue: 'nowhere' },
    });
    expect(body.code).toBe('queue_not_found');
  });
});

describe('An operator', () => {
  it('pauses, resumes and cancels from any replica, effective at the response', async () => {
    const { queue } = await makeDlq(repeat(400));
    const { id } = await operations.create({ action: 'restart', filter: { queue }, ratePerSecond: 20 });
    await operations.until(id, 'begun', ({ done }) => done > 0);
    const paused = await elsewhere.command(id, 'pause');
    expect(paused.state).toBe('paused');
    // The job has run meanwhile: a later operation is complete.
    await operations.run({ action: 'restart', filter: { queue: await here.makeQueue() } });
    expect((await operations.get(id)).done).toBe(paused.done);
    expect((await operations.command(id, 'pause')).state).toBe('paused');
    expect((await operations.command(id, 'resume')).state).toBe('running');
    await operations.until(id, 'continued', ({ done }) => done > paused.done);
    const cancelled = await elsewhere.command(id, 'cancel');
    expect(cancelled).toMatchObject({ state: 'cancelled', finishedAt: expect.any(String) });
    expect(await operations.command(id, 'cancel')).toMatchObject({ state: 'cancelled' });
    const { status, body } = await spool.call<Problem>('POST', `/v1/operations/${id}/resume`, {});
    expect([status, body.code]).toEqual([409, 'conflict']);
    expect((await here.deadTasks({ queue, limit: '200' })).length).toBe(
      Math.min(200, cancelled.total - cancelled.done),
    );
    await workOff(here, queue);
    await untilVerified(id);
  });

  it('gets the requested rate over all replicas, from the first task on', async () => {
    const { queue } = await makeDlq(repeat(16));
    const ended = await operations.run({ action: 'restart', filter: { queue }, ratePerSecond: 20 });
    const tookMs = Date.parse(ended.finishedAt ?? '') - Date.parse(ended.createdAt);
    expect(tookMs).toBeGreaterThanOrEqual(700);
  });
});

describe('A listener on another replica', () => {
  it('receives the creation, progress and pause of an operation', async () => {
    const listener = await EventListener.open(sibling.url, {
      headers: { authorization: `Bearer ${spool.apiKey}` },
    });
    const { queue } = await makeDlq(repeat(3));
    const expectChange = (act) => listener.expectChange(here, 'operations', queue, act);
    const starts = await Promise.all(spool.applications().map((one) => stopJobs(one, StepOperations)));
    const startSteps = () => starts.forEach((start) => start());
    let id;
    try {
      await expectChange(async () => {
        ({ id } = await operations.create({ action: 'restart', filter: { queue }, canary: 1 }));
      });
      await expectChange(async () => {
        startSteps();
        await operations.untilState(id, 'canary');
      });
    } finally {
      startSteps();
    }
    await expectChange(() => operations.command(id, 'pause'));
    await listener.close();
  });
});

describe('The list of operations', () => {
  it('is sorted newest first, in pages, and filtered by queue, action and state', async () => {
    const queue = await here.makeQueue();
    const ids: string[] = [];
    for (const action of ['restart', 'delete', 'restart'] as const)
      ids.unshift((await operations.run({ action, filter: { queue } })).id);
    const first = await elsewhere.list(`?queue=${queue}&limit=2`);
    const second = await elsewhere.list(`?queue=${queue}&limit=2&cursor=${first.nextCursor}`);
    expect([...first.items, ...second.items].map(({ id }) => id)).toEqual(ids);
    expect(second.nextCursor).toBeNull();
    expect((await operations.list(`?queue=${queue}&action=delete`)).items.map(({ id }) => id)).toEqual([
      ids[1],
    ]);
    expect((await operations.list(`?queue=${queue}&state=running`)).items).toEqual([]);
  });
});

describe('A canary', () => {
  const begin = async () => {
    const { queue } = await makeDlq(repeat(10));
    const { id } = await operations.create({ action: 'restart', filter: { queue }, canary: 3 });
    const standing = await operations.untilState(id, 'canary');
    expect(standing).toMatchObject({ done: 3, verified: { waiting: 3 } });
    return { queue, id };
  };

  it('that passes continues with the rest', async () => {
    const { queue, id } = await begin();
    const held = await here.dequeue(queue, { max: 10 });
    expect(held).toHaveLength(3);
    await here.complete(held.slice(1));
    expect(await operations.get(id)).toMatchObject({ state: 'canary', verified: { passed: 2, waiting: 1 } });
    await here.complete(held.slice(0, 1));
    expect(await operations.untilState(id, 'completed')).toMatchObject({ done: 10 });
  });

  it('with a failure pauses the operation until it is resumed', async () => {
    const { queue, id } = await begin();
    const held = await here.dequeue(queue, { max: 10 });
    await here.complete(held.slice(1));
    await here.fail(held.slice(0, 1), { retryable: false });
    expect(await operations.untilState(id, 'paused')).toMatchObject({
      done: 3,
      verified: { passed: 2, failedAgain: 1, waiting: 0 },
    });
    await operations.command(id, 'resume');
    expect(await operations.untilState(id, 'completed')).toMatchObject({ done: 10 });
  });

  it('is skipped by a resume', async () => {
    const { id } = await begin();
    expect((await elsewhere.command(id, 'resume')).state).toBe('running');
    expect(await operations.untilState(id, 'completed')).toMatchObject({ done: 10 });
  });
});

describe('Verification', () => {
  it('reports passed, failed and deleted tasks, the errors, and its end', async () => {
    const queue = await here.makeQueue();
    const before = { error: { type: 'Broken', message: 'no route' } };
    await makeDead(here, queue, repeat(6), before);
    const { id } = await operations.run({ action: 'restart', filter: { queue } });
    const held = await here.dequeue(queue, { max: 5 });
    const [rest] = await here.tasks({ queue, state: 'ENQUEUED' });
    await here.complete(held.slice(0, 2));
    await here.fail(held.slice(2, 3), { ...before, retryAfterMs: 0 });
    await here.fail(held.slice(3, 5), { error: { type: 'Other', message: 'y' }, retryable: false });
    const during = await operations.get(id);
    expect(during.verified).toEqual({ passed: 2, failedAgain: 2, deleted: 0, waiting: 2 });
    expect(during.verifiedAt).toBeNull();
    const retried = await here.takeOne(queue);
    await here.fail([retried], { ...before, retryable: false });
    await here.delete([rest?.id === retried.id ? (await here.takeOne(queue)).id : (rest?.id ?? '')]);
    const ended = await untilVerified(id);
    expect(ended.verified).toEqual({ passed: 2, failedAgain: 3, deleted: 1, waiting: 0 });
    const { failedAgain } = await operations.get(id);
    expect(failedAgain).toMatchObject([
      { count: 2, isNew: true, errorType: 'Other', message: 'y' },
      { count: 1, isNew: false, errorType: 'Broken', message: 'no route' },
    ]);
    const again = await operations.tasks(id, '?outcome=failed_again');
    expect(again.items.filter(({ group, newGroup }) => group === newGroup)).toHaveLength(1);
    expect((await operations.tasks(id, '?outcome=removed')).items).toHaveLength(1);
  });

  it('ends also where no ended tasks are kept', async () => {
    const { queue } = await makeDlq(repeat(4));
    await here.putQueue(queue, { retention: { completedMs: 0 }, deadLetter: { mode: 'discard' } });
    const { id } = await operations.run({ action: 'restart', filter: { queue } });
    const held = await here.dequeue(queue, { max: 4 });
    await here.complete(held.slice(0, 3));
    await here.fail(held.slice(3), { retryable: false });
    const ended = await untilVerified(id);
    expect(ended.verified).toEqual({ passed: 3, failedAgain: 1, deleted: 0, waiting: 0 });
  });
});

describe('An undo', () => {
  it('restores the dead tasks whose restarts have not started, and promotes the head', async () => {
    const queue = await here.makeQueue();
    const threadId = freshName('thread');
    const payload = { order: 1 };
    const ids = await makeDead(here, queue, [{}, {}, { threadId, payload, type: 'send' }, { threadId }], {
      error: { type: 'Broken', message: 'no route', stack: 'at work' },
    });
    const before = await Promise.all(ids.map((id) => here.task(id)));
    const listed = await here.deadTasks({ queue });
    const { id } = await operations.run({ action: 'restart', filter: { queue } });
    const started = await here.takeOne(queue);
    const startedFrom = (await here.task(started.id)).restartedFrom ?? '';
    const waiting = await here.enqueue(queue, { threadId });
    const undone = await operations.undo(id);
    expect(undone).toMatchObject({
      state: 'completed',
      total: 4,
      done: 1,
      undone: 3,
      verified: { waiting: 1 },
    });
    const back = ids.filter((one) => one !== startedFrom);
    expect(await here.deadTasks({ queue })).toEqual(listed.filter((one) => back.includes(one.id)));
    expect(await Promise.all(back.map((one) => here.task(one)))).toEqual(
      before.filter((one) => back.includes(one.id)),
    );
    expect((await here.task(startedFrom)).state).toBe('RESTARTED');
    expect(await here.takeOne(queue)).toMatchObject({ id: waiting.id });
    const listedUndone = (await operations.tasks(id, '?outcome=undone')).items;
    expect(listedUndone.map((one) => String(one.id)).toSorted()).toEqual(back.toSorted());
    for (const { newId } of listedUndone) expect(await here.statusOf(newId ?? '')).toBe(404);
    // They can be restarted again.
    expect(await here.restart({ ids: back })).toMatchObject(back.map(() => ({ status: 'ok' })));
    await here.complete([started]);
    await untilVerified(id);
  });

  it('R9: keeps failed and running restarts, and takes back a released one', async () => {
    const { queue } = await makeDlq(repeat(4));
    const { id } = await operations.run({ action: 'restart', filter: { queue } });
    const [due, later, released, running] = await here.dequeue(queue, { max: 4 });
    if (due === undefined || later === undefined || released === undefined || running === undefined)
      throw new Error('Four restarted tasks were expected.');
    await here.fail([due], { retryAfterMs: 0 });
    await here.fail([later], { retryAfterMs: hourMs });
    await here.release([released]);
    const undone = await operations.undo(id);
    expect(undone).toMatchObject({ done: 3, undone: 1, verified: { waiting: 3 } });
    const listed = (await operations.tasks(id, '?outcome=undone')).items;
    expect(listed.map(({ newId }) => newId)).toEqual([released.id]);
    expect(await here.task(due.id)).toMatchObject({ state: 'ENQUEUED', attempt: 1 });
    expect(await here.task(later.id)).toMatchObject({ state: 'ENQUEUED', phase: 'backoff' });
    expect((await here.task(running.id)).state).toBe('IN_PROGRESS');
    expect(await here.complete([running])).toMatchObject([{ status: 'ok' }]);
  });

  it('of a running operation cancels it first', async () => {
    const { queue, ids } = await makeDlq(repeat(600));
    const { id } = await operations.create({ action: 'restart', filter: { queue }, ratePerSecond: 400 });
    await operations.until(id, 'begun', ({ done }) => done > 100);
    expect(await elsewhere.command(id, 'undo')).toMatchObject({ state: 'cancelled' });
    const undone = await operations.until(id, 'undone', ({ undo }) => undo === 'completed');
    expect(undone).toMatchObject({ state: 'cancelled', done: 0 });
    expect(undone.undone).toBeGreaterThan(100);
    expect((await here.queue(queue)).counts).toMatchObject({ dead: ids.length, ready: 0 });
  });
});

describe('A dry run', () => {
  it('reports the totals and, by thread, the new order and the completed siblings, and changes nothing', async () => {
    const queue = await here.makeQueue();
    const [a, b] = [freshName('thread'), freshName('thread')];
    const [first = '', second = ''] = await makeDead(here, queue, [
      { threadId: a },
      { threadId: a },
      { threadId: b },
      {},
    ]);
    for (let turn = 0; turn < 3; turn += 1) {
      await here.enqueue(queue, { threadId: a });
      await here.complete([await here.takeOne(queue)]);
    }
    await here.enqueue(queue, { threadId: a, delayMs: hourMs });
    await here.enqueue(queue, { threadId: a });
    const running = await here.takeOne(queue);
    await here.pause(queue);
    const preview = await operations.preview({ action: 'restart', filter: { queue } });
    expect(preview).toMatchObject({
      total: 4,
      eligible: 4,
      notEligible: [],
      withoutThread: 1,
      queues: [{ queue, count: 4, paused: true }],
    });
    const threads = preview.threads.items;
    expect(threads.map(({ threadId }) => threadId).toSorted()).toEqual([a, b].toSorted());
    expect(threads.find(({ threadId }) => threadId === a)).toMatchObject({
      queue: null,
      count: 2,
      tasks: [{ id: first }, { id: second }],
      inProgress: running.id,
      ahead: 1,
      behind: 1,
      ranPast: 3,
    });
    expect(threads.find(({ threadId }) => threadId === b)).toMatchObject({
      inProgress: null,
      ahead: 0,
      ranPast: 0,
    });
    const page = await operations.preview({ action: 'restart', filter: { queue } }, '?limit=1');
    const cursor = page.threads.nextCursor ?? '';
    const next = await operations.preview(
      { action: 'restart', filter: { queue } },
      `?limit=1&cursor=${cursor}`,
    );
    expect([...page.threads.items, ...next.threads.items]).toEqual(threads);
    expect(next.threads.nextCursor).toBeNull();
    expect([preview, page, next].map(({ threadCount }) => threadCount)).toEqual([2, 2, 2]);
    const foreign = { action: 'restart', filter: {}, dryRun: true };
    expect((await spool.call('POST', `/v1/operations?cursor=${cursor}`, foreign)).status).toBe(400);
    expect(await here.deadTasks({ queue })).toHaveLength(4);
    await here.resume(queue);
    await here.complete([running]);
  });

  it('excludes later deaths by its time', async () => {
    const { queue } = await makeDlq(repeat(3));
    const { takenAt, total } = await operations.preview({ action: 'delete', filter: { queue } });
    await until('a later millisecond', async () => {
      const { takenAt: now } = await operations.preview({ action: 'delete', filter: { queue } });
      return now > takenAt;
    });
    await makeDead(here, queue, repeat(2));
    const begun = await operations.create({ action: 'delete', filter: { queue, to: takenAt } });
    expect([total, begun.total]).toEqual([3, 3]);
    await operations.untilState(begun.id, 'completed');
    expect(await here.deadTasks({ queue })).toHaveLength(2);
  });
});

describe('A key for some queues', () => {
  it('covers only tasks of its queues, and finds no operation on other queues', async () => {
    const mineName = await here.makeQueue({}, 'mine_a');
    const theirs = await here.makeQueue({}, 'mine.a');
    const mine = new OperationCalls(await callerForQueues(spool, ['mine_a*']));
    await makeDead(here, mineName, repeat(2));
    await makeDead(here, theirs, repeat(2));
    const covering = await operations.create({ action: 'restart', filter: { errorType: 'no such' } });
    const both = await operations.create({ action: 'restart', filter: {}, ratePerSecond: 1, reason: 'all' });
    await operations.command(both.id, 'cancel');
    for (const { id } of [both, covering]) {
      for (const [method, path] of [
        ['GET', ''],
        ['GET', '/tasks'],
        ['POST', '/pause'],
        ['POST', '/resume'],
        ['POST', '/cancel'],
        ['POST', '/undo'],
      ] as const) {
        const { status, body } = await mine.call<Problem>(method, `/v1/operations/${id}${path}`);
        expect([path, status, body.code]).toEqual([path, 404, 'operation_not_found']);
      }
    }
    const own = await mine.create({ action: 'restart', filter: {} });
    expect(own).toMatchObject({ queues: [mineName] });
    await mine.untilState(own.id, 'completed');
    expect((await mine.list()).items.map(({ id }) => id)).toEqual([own.id]);
    expect((await operations.list(`?queue=${mineName}&limit=1`)).items.map(({ id }) => id)).toEqual([own.id]);
  });
});

describe('A task that no attempt can restart', () => {
  it('fails with its code; all others continue', async () => {
    const queue = await here.makeQueue();
    const threadId = freshName('thread');
    const given = [...repeat(120), { threadId }, ...repeat(120)];
    const ids = await makeDead(here, queue, given);
    const { id: later } = await here.enqueue(queue, { threadId, delayMs: hourMs });
    const key = Buffer.from(threadKeyOf(0, threadId), 'hex');
    const rename = (name: string): Promise<number> =>
      byHand(spool, 'UPDATE threads SET thread_id = ? WHERE thread_key = ?', [
        Buffer.from(name, 'utf8'),
        key,
      ]);
    expect(await rename('another')).toBe(1);
    const { id } = await operations.create({ action: 'restart', filter: { queue } });
    const ended = await operations.untilState(id, 'completed');
    await rename(threadId);
    expect(ended).toMatchObject({ total: 241, done: 240, failed: 1 });
    const { items } = await operations.tasks(id, '?outcome=failed');
    expect(items).toMatchObject([{ id: ids[120], code: 'internal_error', threadId }]);
    expect((await operations.get(id)).failures).toEqual([{ code: 'internal_error', count: 1 }]);
    expect((await here.deadTasks({ queue })).map((one) => one.id)).toEqual([ids[120]]);
    await workOff(here, queue);
    await here.delete([later]);
  });
});

describe('The record of an operation', () => {
  it('is deleted a month after its end', async () => {
    const { queue } = await makeDlq(repeat(3));
    const { id } = await operations.run({ action: 'delete', filter: { queue } });
    const kept = await operations.run({ action: 'delete', filter: { queue } });
    const age = 'UPDATE operations SET finished_at = finished_at - INTERVAL ? DAY WHERE id = ?';
    await byHand(spool, age, [31, id]);
    await byHand(spool, age, [29, kept.id]);
    await sweepOnce(spool);
    expect((await spool.call('GET', `/v1/operations/${id}`)).status).toBe(404);
    expect((await operations.get(kept.id)).state).toBe('completed');
    expect(await countRows(spool, 'operation_tasks WHERE operation_id = ?', [id])).toBe(0);
  });
});

describe('Payloads of the largest size', () => {
  it('are restarted in bounded transactions', async () => {
    const queue = await here.makeQueue();
    const payload = 'x'.repeat(250_000);
    await makeDead(here, queue, repeat(40, { payload }));
    const { id, done, failed } = await operations.run({ action: 'restart', filter: { queue } });
    expect([done, failed]).toEqual([40, 0]);
    const held = await here.dequeue(queue, { max: 1 });
    expect(held[0]?.payload).toBe(payload);
    const undone = await operations.undo(id);
    expect(undone).toMatchObject({ done: 1, undone: 39 });
  });
});

// Last, because the check after each test reads every row.
describe('A large restart', () => {
  it('restarts 2,500 tasks once while 100 more die, which stay dead', async () => {
    const { queue, ids: before } = await makeDlq(repeat(2_500));
    await here.enqueueBatch(queue, repeat(100));
    const held = await here.dequeue(queue, { max: 100 });
    const [begun] = await Promise.all([
      operations.create({ action: 'restart', filter: { queue }, reason: 'the receiver is back' }),
      until('an operation', async () => (await operations.list(`?queue=${queue}`)).items.length > 0).then(
        () => here.fail(held, { retryable: false }),
      ),
    ]);
    expect(begun).toMatchObject({
      action: 'restart',
      total: 2_500,
      reason: 'the receiver is back',
      canary: null,
    });
    expect(begun.createdBy).toMatch(/^key:/);
    const ended = await operations.untilState(begun.id, 'completed');
    expect(ended).toMatchObject({ total: 2_500, done: 2_500, failed: 0 });
    expect(ended.verified).toEqual({ passed: 0, failedAgain: 0, deleted: 0, waiting: 2_500 });
    const covered = await operations.allTasks(begun.id);
    expect(covered.map(({ id }) => String(id)).toSorted()).toEqual(before.toSorted());
    const ran = await workOff(here, queue);
    expect(ran.toSorted()).toEqual(covered.map(({ newId }) => newId ?? '').toSorted());
    expect((await here.deadTasks({ queue, limit: '200' })).map(({ id }) => id).toSorted()).toEqual(
      idsOf(held).toSorted(),
    );
    const verified = await untilVerified(begun.id);
    expect(verified.verified).toEqual({ passed: 2_500, failedAgain: 0, deleted: 0, waiting: 0 });
  });
});
