// @eachServer The servers differ in how they lock rows.
import { describe, expect, it } from '@jest/globals';
import { limits, type Problem } from '@spool/contracts';
import { byHand } from '@spool/test-bed/support/database-faults.js';
import { sweepOnce } from '@spool/test-bed/support/eventually.js';
import { makeDead, workOff } from '@spool/test-bed/support/operation-calls.js';
import { freshName } from '@spool/test-bed/support/spool.js';
import { idsOf, noBackoff, okOf, setUpReplicas, TaskCalls } from '@spool/test-bed/support/task-calls.js';

const { spool, here, elsewhere } = setUpReplicas();

const newIdsOf = (results: Awaited<ReturnType<TaskCalls['restart']>>): string[] =>
  results.flatMap((result) => (result.status === 'ok' ? [result.newId] : []));

describe('R9: A restart', () => {
  it('takes the largest payload', async () => {
    const queue = await here.makeQueue({ maxAttempts: 1 });
    const { id } = await here.enqueue(queue);
    await here.fail([await here.takeOne(queue)]);
    const payload = '<'.repeat(limits.payloadBytes - 2);
    // Go writes each of these as an escape of six bytes.
    const body = JSON.stringify({ ids: [id], payload }).replaceAll('<', String.raw`\u003c`);
    expect((await here.call('POST', '/v1/dead-tasks/restart', body)).status).toBe(200);
    expect((await here.takeOne(queue)).payload).toBe(payload);
  });

  it('keeps queue, thread, type, payload and retry policy under a new id, without attempts', async () => {
    const queue = await here.makeQueue();
    const threadId = freshName('thread');
    const backoff = { type: 'fixed', initialMs: 7_000 } as const;
    const payload = { order: 7, name: 'ü \u{1F9F5}', big: '9007199254740993' };
    const [id = ''] = await makeDead(here, queue, [
      {
        threadId,
        type: 'send',
        payload,
        maxAttempts: 3,
        backoff,
        traceparent: `00-${'a'.repeat(32)}-${'b'.repeat(16)}-01`,
      },
    ]);
    // Later settings of the queue do not apply.
    await here.putQueue(queue, { maxAttempts: 9, backoff: { type: 'fixed', initialMs: 1 } });
    const before = await here.task(id);
    const { newId } = okOf(await here.restart({ ids: [id] }));
    expect(BigInt(newId)).toBeGreaterThan(BigInt(id));
    expect(await here.task(newId)).toMatchObject({
      state: 'ENQUEUED',
      phase: 'ready',
      attempt: 0,
      maxAttempts: 3,
      queue,
      threadId,
      type: 'send',
      payload,
      restartedFrom: id,
      history: [],
    });
    expect(await here.task(id)).toMatchObject({
      state: 'RESTARTED',
      restartedAs: newId,
      error: before.error,
      history: before.history,
    });
    const held = await here.takeOne(queue);
    expect(held.traceparent).toBe(`00-${'a'.repeat(32)}-${'b'.repeat(16)}-01`);
    const failed = okOf(await here.fail([held]));
    const [attempt] = (await here.task(newId)).history;
    expect(failed).toMatchObject({ outcome: 'retrying' });
    expect(Date.parse(failed.scheduledAt ?? '') - Date.parse(attempt?.endedAt ?? '')).toBe(7_000);
    await here.delete([newId]);
  });

  it('of a task that has been dead for three days is a new arrival, which no sweep removes', async () => {
    const queue = await here.makeQueue({
      maxAttempts: 2,
      backoff: noBackoff,
      retention: { deadMs: 4 * 86_400_000 },
    });
    const threadId = freshName('thread');
    const { id } = await here.enqueue(queue, { threadId, type: 'send', payload: { order: 7 } });
    for (let attempt = 1; attempt <= 2; attempt += 1) await here.fail([await here.takeOne(queue)]);
    const threeDays = `died_at = died_at - INTERVAL 3 DAY, enqueued_at = enqueued_at - INTERVAL 3 DAY,
      scheduled_at = scheduled_at - INTERVAL 3 DAY`;
    await byHand(spool, `UPDATE dead_tasks SET ${threeDays} WHERE id = ?`, [id]);
    const dead = await here.task(id);
    expect(dead).toMatchObject({ state: 'DEAD', attempt: 2 });

    const { newId } = okOf(await here.restart({ ids: [id] }));
    await sweepOnce(spool);
    await sweepOnce(spool);
    const fresh = await here.task(newId);
    expect(fresh).toMatchObject({
      state: 'ENQUEUED',
      phase: 'ready',
      attempt: 0,
      maxAttempts: 2,
      queue,
      threadId,
      type: 'send',
      payload: { order: 7 },
      restartedFrom: id,
      history: [],
    });
    const threeDaysMs = 3 * 86_400_000;
    for (const name of ['enqueuedAt', 'scheduledAt'] as const)
      expect(Date.parse(fresh[name]) - Date.parse(dead[name])).toBeGreaterThanOrEqual(threeDaysMs);
    expect(await here.task(id)).toMatchObject({ state: 'RESTARTED', restartedAs: newId });
    expect(await here.deadTasks({ queue })).toEqual([]);
    const taken = await here.dequeue(queue);
    expect(idsOf(taken)).toEqual([newId]);
    await here.complete(taken);
  });

  it('is known by the dead task for as long as dead tasks are kept', async () => {
    const queue = await here.makeQueue({ retention: { completedMs: 0 } });
    const [id = ''] = await makeDead(here, queue, [{}]);
    const { newId } = okOf(await here.restart({ ids: [id] }));
    await sweepOnce(spool);
    expect(await here.task(id)).toMatchObject({ state: 'RESTARTED', restartedAs: newId });
    await here.delete([newId]);
  });

  it('returns the new id of the first restart, also within one request and after the new task was deleted', async () => {
    const queue = await here.makeQueue();
    const [id = ''] = await makeDead(here, queue, [{}]);
    const twice = await here.restart({ ids: [id, id] });
    const [newId] = newIdsOf(twice);
    const again = { id, status: 'error', code: 'already_restarted', newId };
    expect(twice).toMatchObject([{ id, status: 'ok' }, again]);
    expect(await elsewhere.restart({ ids: [id] })).toMatchObject([again]);
    await here.delete([newId ?? '']);
    expect(await here.restart({ ids: [id] })).toMatchObject([again]);
    expect(await here.tasks({ queue, state: 'ENQUEUED' })).toEqual([]);
  });

  it('happens once under concurrent requests on two replicas, in any order of the ids', async () => {
    const queue = await here.makeQueue();
    for (let round = 0; round < 5; round += 1) {
      const threadId = freshName('thread');
      const ids = await makeDead(here, queue, [
        { threadId },
        { threadId },
        {},
        {},
        { threadId: freshName('thread') },
      ]);
      const responses = await Promise.all(
        Array.from({ length: 10 }, (_, place) =>
          (place % 2 === 0 ? here : elsewhere).restart({ ids: place % 3 === 0 ? ids : ids.toReversed() }),
        ),
      );
      const newIds = new Map<string, Set<string>>();
      for (const result of responses.flat()) {
        const newId = 'newId' in result ? result.newId : undefined;
        newIds.set(result.id, (newIds.get(result.id) ?? new Set()).add(newId ?? ''));
      }
      expect([...newIds.keys()].sort()).toEqual([...ids].sort());
      for (const seen of newIds.values()) expect(seen.size).toBe(1);
      expect(responses.flat().filter(({ status }) => status === 'ok')).toHaveLength(ids.length);
      const live = idsOf(await here.tasks({ queue, state: 'ENQUEUED' }));
      expect(live.sort()).toEqual([...newIds.values()].flatMap((seen) => [...seen]).sort());
      await here.delete(live);
    }
  });

  it('gets one result an item among unknown, live, completed and deleted tasks', async () => {
    const queue = await here.makeQueue();
    const [dead = '', deleted = ''] = await makeDead(here, queue, [{}, {}]);
    const { id: completed } = await here.enqueue(queue);
    await here.complete([await here.takeOne(queue)]);
    const { id: live } = await here.enqueue(queue);
    await here.deleteDead([deleted]);
    const others = [live, completed, deleted, '9007199254740993'];
    const results = await here.restart({ ids: [...others, dead] });
    expect(results).toMatchObject([
      ...others.map((id) => ({ id, status: 'error', code: 'task_not_found' })),
      { id: dead, status: 'ok' },
    ]);
    await here.delete([live, ...newIdsOf(results)]);
  });

  it('of several tasks of one thread keeps their old order', async () => {
    const queue = await here.makeQueue();
    const threadId = freshName('thread');
    const ids = await makeDead(
      here,
      queue,
      [3, 1, 2, 2].map((second) => ({ threadId, scheduledAt: `2026-01-01T00:00:0${second}.000Z` })),
    );
    const [a = '', b = '', c = '', d = ''] = ids;
    const results = await here.restart({ ids: [a, d, c, b] });
    expect(idsOf(results)).toEqual([a, d, c, b]);
    const ran = await Promise.all((await workOff(here, queue)).map((id) => here.task(id)));
    expect(ran.map(({ restartedFrom }) => restartedFrom)).toEqual([b, c, d, a]);
  });

  it('goes behind waiting members, and takes a time in the past as now', async () => {
    const queue = await here.makeQueue();
    const threadId = freshName('thread');
    const [dead = ''] = await makeDead(here, queue, [{ threadId }]);
    const waiting = await here.enqueue(queue, { threadId });
    const scheduledAt = '2001-01-01T00:00:00.000Z';
    const { newId } = okOf(await here.restart({ ids: [dead], scheduledAt }));
    const restarted = await here.task(newId);
    expect(restarted).toMatchObject({ phase: 'waiting', scheduledAt: restarted.enqueuedAt });
    const first = await here.takeOne(queue);
    expect(first.id).toBe(waiting.id);
    expect(await here.complete([first])).toMatchObject([{ promoted: newId }]);
    await here.complete([await here.takeOne(queue)]);
  });

  it('takes a later time, and its place in the thread at that time', async () => {
    const queue = await here.makeQueue();
    const threadId = freshName('thread');
    const [dead = ''] = await makeDead(here, queue, [{ threadId }]);
    const scheduledAt = '2030-01-01T01:00:00.000+01:00';
    const { newId } = okOf(await here.restart({ ids: [dead], scheduledAt }));
    expect(await here.task(newId)).toMatchObject({
      phase: 'scheduled',
      scheduledAt: '2030-01-01T00:00:00.000Z',
    });
    const sooner = await here.enqueue(queue, { threadId });
    expect(sooner.phase).toBe('ready');
    expect((await here.task(newId)).phase).toBe('waiting');
    await here.complete([await here.takeOne(queue)]);
    expect((await here.task(newId)).phase).toBe('scheduled');
    await here.delete([newId]);
  });

  it('takes a new payload for one id, and keeps the old one with the old task', async () => {
    const queue = await here.makeQueue();
    const [a = '', b = '', c = ''] = await makeDead(here, queue, [
      { payload: 'old' },
      { payload: 'old' },
      {},
    ]);
    const { newId: withNew } = okOf(await here.restart({ ids: [a], payload: { corrected: true } }));
    const { newId: withNull } = okOf(await here.restart({ ids: [b], payload: null }));
    const taken = await here.dequeue(queue, { max: 10 });
    expect(taken.map(({ id, payload }) => [id, payload])).toEqual([
      [withNew, { corrected: true }],
      [withNull, null],
    ]);
    expect((await here.task(a)).payload).toBe('old');
    await here.complete(taken);
    const refused = await here.call<Problem>('POST', '/v1/dead-tasks/restart', { ids: [c, a], payload: 1 });
    expect([refused.status, refused.body.errors?.map(({ path }) => path)]).toEqual([400, ['/payload']]);
    const large = { ids: [c], payload: 'x'.repeat(256 * 1024) };
    expect((await here.call('POST', '/v1/dead-tasks/restart', large)).status).toBe(413);
    expect((await here.task(c)).state).toBe('DEAD');
  });

  it('excludes a concurrent deletion of the dead task', async () => {
    const queue = await here.makeQueue();
    for (let round = 0; round < 5; round += 1) {
      const ids = await makeDead(
        here,
        queue,
        Array.from({ length: 8 }, () => ({ threadId: freshName('thread') })),
      );
      const responses = await Promise.all(
        ids.flatMap((id) => [here.restart({ ids: [id] }), elsewhere.deleteDead([id])]),
      );
      for (const [place, id] of ids.entries()) {
        const restarted = responses[place * 2]?.[0]?.status;
        const deleted = responses[place * 2 + 1]?.[0]?.status;
        expect([restarted, deleted].filter((status) => status === 'ok')).toHaveLength(1);
        const { status } = await here.call('GET', `/v1/tasks/${id}`);
        expect(status).toBe(restarted === 'ok' ? 200 : 404);
      }
      const restarted = await here.tasks({ queue, state: 'ENQUEUED' });
      await Promise.all(restarted.map(({ id }) => here.delete([id])));
    }
  });
});
