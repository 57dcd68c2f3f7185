// @slow It has many cases on a real database.
import { beforeAll, describe, expect, it } from '@jest/globals';
import { setUpStore } from '@spool/test-bed/support/bare-store.js';
import { eventually } from '@spool/test-bed/support/eventually.js';
import { stopJobs } from '@spool/test-bed/support/jobs.js';
import { makeDead, OperationCalls } from '@spool/test-bed/support/operation-calls.js';
import { freshName } from '@spool/test-bed/support/spool.js';
import { withoutRecording } from '@spool/test-bed/support/statement-recorder.js';
import { hourMs, idsOf, noBackoff, okOf, repeat, setUpReplicas } from '@spool/test-bed/support/task-calls.js';
import { ExpireTasks } from '../../../src/features/tasks/expire-tasks.job.js';
import { problemReadsOf } from '../../support/problem-reads.js';

const { spool, sibling, here, elsewhere } = setUpReplicas();
const operations = new OperationCalls(spool.call);
const past = '2020-01-01T00:00:00.000Z';
const inAnHour = { ttlMs: hourMs };

// A scheduled run would hold locks, which a claim does not wait for.
beforeAll(() => Promise.all([spool, sibling].map(({ application }) => stopJobs(application, ExpireTasks))));

const sweep = () => spool.application.app.get(ExpireTasks).run();

/** Lets the time of tasks come, and runs the job. */
const expire = async (ids: readonly string[]): Promise<void> => {
  await withoutRecording(spool.database).write(async (sql) => {
    await sql.change('UPDATE tasks SET expiry = NOW(3) WHERE id IN (?)', [ids.map(BigInt)]);
    await sql.change('UPDATE expiry_checks SET check_at = NOW(3) WHERE task_id IN (?)', [ids.map(BigInt)]);
  });
  await sweep();
};

const statesOf = (ids: readonly string[]) => Promise.all(ids.map(async (id) => (await here.task(id)).state));

const lifeOf = ({ expiresAt = '', scheduledAt }: { expiresAt?: string; scheduledAt: string }): number =>
  Date.parse(expiresAt) - Date.parse(scheduledAt);

describe('A claim before the job has run (E1)', () => {
  const store = setUpStore();

  it('passes over expired tasks', async () => {
    const ids = await store.enqueue([{}, { thread: 't' }, { thread: 't' }, {}]);
    await store.byHand('UPDATE tasks SET expiry = NOW(3) WHERE id IN (?)', [ids.slice(0, 2).map(BigInt)]);
    expect(idsOf(await store.take(1))).toEqual(ids.slice(3));
    expect(await store.take(5)).toEqual([]);
  });

  it('takes only the first task behind many expired ones', async () => {
    await store.enqueue(repeat(500));
    await store.byHand('UPDATE tasks SET expiry = NOW(3)');
    const ids = await store.enqueue(repeat(3));
    expect(idsOf(await store.take(1))).toEqual(ids.slice(0, 1));
    expect(idsOf(await store.take(5))).toEqual(ids.slice(1));
  });
});

describe('The expiry of a new task', () => {
  it('is its own time, its own time to live, or that of its queue', async () => {
    const queue = await here.makeQueue({ ttlMs: 2 * hourMs });
    const expiresAt = '2099-01-01T00:00:00.000Z';
    const tasks = await here.enqueueBatch(queue, [{ expiresAt }, { ttlMs: 60_000, delayMs: hourMs }, {}]);
    expect(tasks[0]).toMatchObject({ expiresAt });
    expect(tasks.slice(1).map(lifeOf)).toEqual([60_000, 2 * hourMs]);
    expect(await here.takeOne(queue)).toMatchObject({ expiresAt });
  });

  it('comes by itself, and a time that has passed is accepted (E2, E5)', async () => {
    const queue = await here.makeQueue();
    await here.pause(queue);
    const ids = idsOf(await here.enqueueBatch(queue, [{ ttlMs: 100 }, { expiresAt: past }]));
    const withJobs = await spool.startSibling();
    await eventually('the deaths', async () =>
      (await here.deadTasks({ queue })).length === 2 ? true : null,
    );
    await withJobs.close();
    expect(await here.task(ids[0] ?? '')).toMatchObject({
      attempt: 0,
      history: [],
      error: { type: 'EXPIRED' },
    });
  });

  it('is the error that the problem of its death names', async () => {
    const queue = await here.makeQueue();
    await expire([(await here.enqueue(queue, inAnHour)).id]);
    const problems = await problemReadsOf(spool).problemsOf(queue);
    expect(problems.find(({ kind }) => kind === 'dead-tasks')?.message).toContain('EXPIRED');
  });

  it('is given to the tasks of a schedule and to follow-ups', async () => {
    const [queue, name] = [await here.makeQueue(), freshName('schedule')];
    await spool.call('PUT', `/v1/schedules/${name}`, {
      queue,
      task: { payload: 1, ...inAnHour },
      specs: [{ cron: '@yearly' }],
    });
    await spool.call('POST', `/v1/schedules/${name}/trigger`, {});
    const task = await here.takeOne(queue);
    await here.complete([task], { followUps: [{ payload: 1 }, { payload: 1, ttlMs: 60_000 }] });
    expect([task, ...(await here.dequeue(queue, { max: 2 }))].map(lifeOf)).toEqual([hourMs, NaN, 60_000]);
  });

  it.each([
    [{ ttlMs: 0 }, '/ttlMs'],
    [{ expiresAt: 'soon' }, '/expiresAt'],
    [{ expiresAt: past, ttlMs: 1 }, '/ttlMs'],
  ])('%j is refused', async (given, path) => {
    const { status, body } = await spool.call<{ errors: { path: string }[] }>(
      'POST',
      `/v1/queues/${await here.makeQueue()}/tasks`,
      { payload: 1, ...given },
    );
    expect([status, body.errors[0]?.path]).toEqual([400, path]);
  });
});

describe('An expired task', () => {
  it('leaves its thread, also a held one, and the next member is promoted (E2)', async () => {
    const [queue, threadId] = [await here.makeQueue(), freshName('thread')];
    const ids = idsOf(await here.enqueueBatch(queue, repeat(4, { threadId, ...inAnHour })));
    await expire(ids.slice(0, 1));
    await here.command(threadId, 'hold', { reason: 'a look' });
    await expire(ids.slice(1, 3));
    await here.command(threadId, 'release');
    expect((await here.takeOne(queue)).id).toBe(ids[3]);
    expect(await statesOf(ids)).toEqual(['DEAD', 'DEAD', 'DEAD', 'IN_PROGRESS']);
  });

  it('is not interrupted, but gets no retry, and keeps its failures (E1, E2)', async () => {
    const queue = await here.makeQueue({ backoff: noBackoff, breaker: { minAttempts: 2 } });
    const ids = idsOf(await here.enqueueBatch(queue, repeat(2, inAnHour)));
    const tasks = await here.dequeue(queue, { max: 2 });
    await expire(ids);
    await here.release(tasks.slice(0, 1));
    await here.fail(tasks.slice(1));
    expect(await elsewhere.dequeue(queue)).toEqual([]);
    await sweep();
    expect(await statesOf(ids)).toEqual(['DEAD', 'DEAD']);
    expect((await here.task(ids[1] ?? '')).history).toMatchObject([{ outcome: 'failed' }]);
    expect((await here.queue(queue)).breakerStatus?.state).toBe('closed');
  });

  it('is not the successor of an exchange (E1)', async () => {
    const [queue, threadId] = [await here.makeQueue({ onDeath: 'hold' }), freshName('thread')];
    await here.enqueueBatch(queue, [{ threadId }, { threadId, expiresAt: past }]);
    const { id, leaseToken } = await here.takeOne(queue);
    expect(
      (await here.exchange(queue, { complete: [{ id, leaseToken }], dequeue: { workerId: 'w' } })).tasks,
    ).toEqual([]);
  });

  it('is not reserved, and is passed over while a lease lists it (E1)', async () => {
    const [queue, threadId] = [
      await here.makeQueue({ lookahead: 10, onDeath: 'advance' }),
      freshName('thread'),
    ];
    const ids = idsOf(
      await here.enqueueBatch(queue, [{ threadId }, { threadId, ...inAnHour }, { threadId, ttlMs: 1_000 }]),
    );
    const task = await here.takeOne(queue, { lookahead: 10 });
    expect(idsOf(task.reservation ?? [])).toEqual(ids.slice(1, 2));
    await expire(ids.slice(1, 2));
    expect(await statesOf(ids.slice(1, 2))).toEqual(['ENQUEUED']);
    await here.complete([task]);
    await sweep();
    expect(await statesOf(ids.slice(1, 2))).toEqual(['DEAD']);
  });

  it('dies in its turn in a strict thread, which it then holds (E4)', async () => {
    const [queue, threadId] = [await here.makeQueue({ onDeath: 'hold' }), freshName('thread')];
    const ids = idsOf(await here.enqueueBatch(queue, repeat(3, { threadId, ...inAnHour })));
    const first = await here.takeOne(queue);
    await expire(ids.slice(1));
    expect(await statesOf(ids)).toEqual(['IN_PROGRESS', 'ENQUEUED', 'ENQUEUED']);
    await here.complete([first]);
    await sweep();
    expect(await statesOf(ids)).toEqual(['COMPLETED', 'DEAD', 'ENQUEUED']);
    expect((await here.thread(threadId))?.hold).toMatchObject({ deadTaskId: ids[1] });
    await here.restart({ ids: ids.slice(1, 2) });
    await here.complete([await here.takeOne(queue)]);
    await sweep();
    expect(await statesOf(ids.slice(2))).toEqual(['DEAD']);
  });

  it('is cancelled where its queue says so, and has no expiry after a restore (E3, E5)', async () => {
    const queue = await here.makeQueue({ onExpiry: 'cancel', onDeath: 'hold', ...inAnHour });
    const ids = idsOf(await here.enqueueBatch(queue, repeat(2, { threadId: freshName('thread') })));
    await expire(ids.slice(1));
    expect(await statesOf(ids)).toEqual(['ENQUEUED', 'CANCELLED']);
    await operations.run({ action: 'restore', filter: { queue } });
    expect((await here.task(ids[1] ?? '')).expiresAt).toBeUndefined();
  });

  it('has no expiry after a restart or in the queue that it is forwarded to (E5)', async () => {
    const parked = await here.makeQueue(inAnHour);
    const queue = await here.makeQueue({ deadLetter: { mode: 'forward', queue: parked }, ...inAnHour });
    await expire([(await here.enqueue(queue)).id]);
    const copy = await here.takeOne(parked);
    const [dead = ''] = await makeDead(here, parked, [{}]);
    const { newId } = okOf(await here.restart({ ids: [dead] }));
    expect([copy.expiresAt, (await here.task(newId)).expiresAt]).toEqual([undefined, undefined]);
  });

  it('that never ran is restarted before the later member that did (R29)', async () => {
    const [queue, threadId] = [await here.makeQueue(), freshName('thread')];
    const ids = idsOf(await here.enqueueBatch(queue, repeat(3, { threadId, ...inAnHour })));
    await expire(ids.slice(0, 1));
    await here.fail([await here.takeOne(queue)], { retryable: false });
    await expire(ids.slice(2));
    const restarted = await here.restart({ ids: ids.toReversed() });
    const newIds = restarted.map((result) => Number(okOf([result]).newId));
    expect(newIds).toEqual(newIds.toSorted((left, right) => right - left));
  });
});

it('A replacement sets the expiry anew, or removes it (E5)', async () => {
  const queue = await here.makeQueue();
  const send = async (given: object) => {
    const task = { payload: 1, dedupKey: 'a', dedupMode: 'debounce', delayMs: hourMs, ...given };
    return (
      await spool.call<{ expiresAt?: string; scheduledAt: string }>('POST', `/v1/queues/${queue}/tasks`, task)
    ).body;
  };
  expect(
    [await send({}), await send({ ttlMs: 5 }), await send({ ttlMs: 7 }), await send({})].map(lifeOf),
  ).toEqual([NaN, 5, 7, NaN]);
  expect(await here.tasks({ queue })).toHaveLength(1);
});
