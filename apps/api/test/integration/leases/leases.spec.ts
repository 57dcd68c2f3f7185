import { describe, expect, it } from '@jest/globals';
import { type AuditEntry, type LeasedTask, type Page, pageOf, type Problem, worker } from '@spool/contracts';
import { callerForQueues, signInNew } from '@spool/test-bed/support/callers.js';
import { byHand, holdOpen } from '@spool/test-bed/support/database-faults.js';
import { eventually, expireLeases, lapseAtOnce, until } from '@spool/test-bed/support/eventually.js';
import { freshName } from '@spool/test-bed/support/spool.js';
import {
  hourMs,
  idsOf,
  noBackoff,
  okOf,
  setUpReplicas,
  TaskCalls,
} from '@spool/test-bed/support/task-calls.js';
import { ExpireLeases } from '../../../src/features/leases/expire-leases.job.js';

const { spool, sibling, here, elsewhere } = setUpReplicas();

const spanMs = (from: string | undefined, to: string | null | undefined): number =>
  Date.parse(to ?? '') - Date.parse(from ?? '');

describe('A lease', () => {
  it('lasts for the requested time, else for the timeout of its dequeue, from each call on', async () => {
    const queue = await here.makeQueue({ keepaliveTimeoutMs: 20_000 });
    const { id } = await here.enqueue(queue);
    const held = await here.takeOne(queue, { keepaliveTimeoutMs: 5_000 });
    const { lease } = await here.task(id);
    expect(held.leaseExpiresAt).toBe(lease?.expiresAt);
    expect(spanMs(lease?.startedAt, lease?.expiresAt)).toBe(5_000);

    const { leaseExpiresAt: expiresAt } = okOf(await here.keepalive([held]));
    expect(spanMs(lease?.startedAt, expiresAt)).toBeGreaterThanOrEqual(5_000);
    expect(spanMs(lease?.startedAt, expiresAt)).toBeLessThan(20_000);
    const { leaseExpiresAt: extendedTo } = okOf(await here.keepalive([held], { extendMs: hourMs }));
    expect(spanMs(lease?.startedAt, extendedTo)).toBeGreaterThanOrEqual(hourMs);
    const { lease: later } = await here.task(id);
    expect(later).toEqual({ ...lease, heardAt: later?.heardAt, expiresAt: extendedTo });
    expect(spanMs(lease?.heardAt, later?.heardAt ?? '')).toBeGreaterThan(0);
    await here.complete([held]);
  });

  it.each([
    ['its own dequeue', { keepaliveTimeoutMs: 5_000 }, { keepaliveTimeoutMs: 10 * hourMs }],
    ['its queue at the dequeue', { keepaliveTimeoutMs: 10 * hourMs }, {}],
  ])('renews by the timeout of %s, whatever the queue has later', async (_, ofQueue, ofDequeue) => {
    const queue = await here.makeQueue(ofQueue);
    await here.enqueue(queue);
    const held = await here.takeOne(queue, ofDequeue);
    await here.putQueue(queue, { keepaliveTimeoutMs: 5_000 });
    await here.keepalive([held], { extendMs: hourMs });
    const { leaseExpiresAt } = okOf(await here.keepalive([held]));
    expect(spanMs(held.leaseExpiresAt, leaseExpiresAt)).toBeGreaterThanOrEqual(0);
    expect(spanMs(held.leaseExpiresAt, leaseExpiresAt)).toBeLessThan(hourMs);
    await here.complete([held]);
  });

  it('says in the result of a keepalive how far the present maxRunMs lets it go', async () => {
    const queue = await here.makeQueue({ maxRunMs: hourMs });
    await here.enqueue(queue, { threadId: freshName('thread') });
    const held = await here.takeOne(queue, { keepaliveTimeoutMs: 2 * hourMs });
    const leaseMsWith = async (maxRunMs: number) => {
      await here.putQueue(queue, { maxRunMs });
      const { running } = await here.exchange(queue, {
        running: [{ id: held.id, leaseToken: held.leaseToken }],
      });
      return [okOf(await elsewhere.keepalive([held])).leaseMs, okOf(running ?? []).leaseMs];
    };
    for (const leaseMs of await leaseMsWith(hourMs)) {
      expect(leaseMs).toBeLessThanOrEqual(hourMs);
      expect(leaseMs).toBeGreaterThan(hourMs - 60_000);
    }
    for (const maxRunMs of [3 * hourMs, 0])
      expect(await leaseMsWith(maxRunMs)).toEqual([2 * hourMs, 2 * hourMs]);
    await here.complete([held]);
  });

  it('lapses at maxRunMs despite keepalives', async () => {
    const queue = await here.makeQueue({ maxRunMs: 1_000, maxAttempts: 1 });
    const { id } = await here.enqueue(queue);
    const held = await here.takeOne(queue, { keepaliveTimeoutMs: 60_000 });
    const { lease } = await here.task(id);
    expect(spanMs(lease?.startedAt, held.leaseExpiresAt)).toBe(1_000);
    const lost = await eventually('a keepalive that is refused', async () => {
      const [kept] = await here.keepalive([held], { extendMs: hourMs });
      return kept?.status === 'ok' && kept.leaseExpiresAt === held.leaseExpiresAt ? null : kept;
    });
    expect(lost).toMatchObject({ status: 'error', code: 'lease_lost' });
    const { state, history } = await here.task(id);
    expect(state).toBe('DEAD');
    expect(history).toMatchObject([{ attempt: 1, outcome: 'lapsed', error: { type: 'KEEPALIVE_LAPSED' } }]);
    expect(spanMs(lease?.startedAt, history[0]?.endedAt)).toBeGreaterThanOrEqual(1_000);
  });

  it('shows the last progress, in the task and in lists, until it ends', async () => {
    const queue = await here.makeQueue({ backoff: noBackoff });
    const { id } = await here.enqueue(queue);
    const held = await here.takeOne(queue);
    const shown = async () => {
      const [listed] = await here.tasks({ queue, state: 'IN_PROGRESS' });
      const { lease } = await here.task(id);
      expect(listed?.lease).toEqual(lease);
      return lease;
    };
    expect(await shown()).not.toHaveProperty('progress');
    const progress = { done: 3, of: 10, __proto__x: null, nested: ['ü', '\u2028'] };
    await here.keepalive([held], { progress });
    await here.keepalive([held]);
    expect(await shown()).toMatchObject({ workerId: 'worker-1', progress });
    await here.keepalive([held], { progress: null });
    expect(await shown()).toHaveProperty('progress', null);
    await here.keepalive([held], { progress: 1 });
    await here.fail([held]);
    const again = await here.takeOne(queue);
    expect(await shown()).not.toHaveProperty('progress');
    await here.complete([again]);
    expect(await here.task(id)).not.toHaveProperty('lease');
  });

  it('accepts progress up to 8 KiB, and a rejected one extends nothing', async () => {
    const queue = await here.makeQueue();
    const { id } = await here.enqueue(queue);
    const held = await here.takeOne(queue);
    const { lease } = await here.task(id);
    const keepalive = (progress: string) =>
      here.call<Problem>('POST', `/v1/tasks/${id}/keepalive`, { leaseToken: held.leaseToken, progress });
    const refused = await keepalive('x'.repeat(8 * 1024 - 1));
    expect([refused.status, refused.body.errors?.map(({ path }) => path)]).toEqual([413, ['/progress']]);
    expect((await here.task(id)).lease).toEqual(lease);
    expect((await keepalive('x'.repeat(8 * 1024 - 2))).status).toBe(200);
    await here.complete([held]);
  });

  it('takes both items of a task in one keepalive', async () => {
    const queue = await here.makeQueue();
    const { id } = await here.enqueue(queue);
    const { leaseToken } = await here.takeOne(queue);
    const items = [
      { id, leaseToken, extendMs: 60_000, progress: 'half' },
      { id, leaseToken, extendMs: 120_000 },
    ];
    const { body } = await here.call<{ results: { status: string; leaseExpiresAt: string }[] }>(
      'POST',
      '/v1/tasks/keepalive',
      { items },
    );
    expect(body.results.map(({ status }) => status)).toEqual(['ok', 'ok']);
    const { lease } = await here.task(id);
    expect(lease).toMatchObject({ progress: 'half', expiresAt: body.results[1]?.leaseExpiresAt });
    await here.complete([{ id, leaseToken }]);
  });
});

describe('A lease that lapsed', () => {
  it('rejects its worker’s calls, while another worker has the task and after', async () => {
    const queue = await here.makeQueue({ backoff: noBackoff });
    const threadId = freshName('thread');
    const { id } = await here.enqueue(queue, { threadId });
    const lost = await here.takeOne(queue, { workerId: 'first' });
    await expireLeases(spool, [id]);
    const later = await here.enqueue(queue, { threadId, delayMs: hourMs });
    const held = await elsewhere.takeOne(queue, { workerId: 'second', waitMs: 10_000 });
    expect(held).toMatchObject({ id, attempt: 2 });
    expect(BigInt(held.leaseToken)).toBeGreaterThan(BigInt(lost.leaseToken));

    const look = async () => [
      await here.task(id),
      await here.task(later.id),
      // When it would be due if it failed now moves with the clock.
      { ...(await here.thread(threadId)), ifItFails: null },
    ];
    const whileHeld = await look();
    expect(await here.codesOfEveryCall(lost)).toEqual(['lease_lost']);
    expect(await look()).toEqual(whileHeld);

    expect(await here.complete([held], { result: 'by the second' })).toEqual([
      { id, status: 'ok', promoted: later.id },
    ]);
    const completed = await look();
    expect(await here.codesOfEveryCall(lost)).toEqual(['lease_lost']);
    expect(await look()).toEqual(completed);
    expect(completed[0]).toMatchObject({ state: 'COMPLETED', attempt: 2, result: 'by the second' });
    await here.delete([later.id]);
  });

  it('frees its thread: the heads of 100 abandoned threads are claimed while the sweep runs', async () => {
    const queue = await here.makeQueue({ backoff: noBackoff });
    const threads = Array.from({ length: 100 }, () => freshName('thread'));
    const tasks = await here.enqueueBatch(
      queue,
      [0, 1].flatMap((payload) => threads.map((threadId) => ({ threadId, payload }))),
    );
    const abandoned = await here.dequeue(queue, { max: 100 });
    const offered: LeasedTask[] = [];
    const ask = (calls: TaskCalls) =>
      until(
        'a head of each thread',
        async () => offered.push(...(await calls.dequeue(queue, { max: 7 }))) >= 100,
      );
    const asking = [here, elsewhere, here].map(ask);
    await lapseAtOnce(spool, idsOf(abandoned));
    await Promise.all([
      ...asking,
      ...[spool, sibling].map(({ application }) => application.app.get(ExpireLeases).run()),
    ]);
    expect(idsOf(offered).sort()).toEqual(idsOf(tasks.slice(100)).sort());
    await here.complete(offered);
    expect((await here.tasks({ queue, state: 'ENQUEUED', limit: '200' })).length).toBe(100);
  });

  it('counts as an attempt, the last lapse leaves the task dead, and the thread advances', async () => {
    const queue = await here.makeQueue({ backoff: noBackoff, maxAttempts: 3 });
    const threadId = freshName('thread');
    const { id } = await here.enqueue(queue, { threadId });
    const workers = ['first', 'second', 'third'];
    const tokens: bigint[] = [];
    for (const workerId of workers) {
      const vanishing = await here.takeOne(queue, { workerId, waitMs: 10_000 });
      await expireLeases(spool, [id]);
      expect(vanishing.id).toBe(id);
      tokens.push(BigInt(vanishing.leaseToken));
    }
    expect(tokens).toEqual(tokens.toSorted((left, right) => (left < right ? -1 : 1)));
    const next = await here.enqueue(queue, { threadId });
    const advanced = await elsewhere.takeOne(queue, { waitMs: 10_000 });
    expect(advanced.id).toBe(next.id);

    const reason = { type: 'KEEPALIVE_LAPSED', message: expect.any(String) };
    const dead = await here.task(id);
    expect(dead).toMatchObject({ state: 'DEAD', phase: null, attempt: 3, error: reason });
    expect(dead.history).toEqual(
      workers.map((workerId, index) =>
        expect.objectContaining({ attempt: index + 1, workerId, outcome: 'lapsed', error: reason }),
      ),
    );

    expect(await here.deadTasks({ queue })).toEqual([
      expect.objectContaining({ id, error: reason, diedAt: dead.history[2]?.endedAt }),
    ]);
    await here.complete([advanced]);
  });
});

describe('A lease that is kept alive', () => {
  const letTwentySecondsPass = `
    UPDATE leases SET started_at = started_at - INTERVAL 20 SECOND, expires_at = expires_at - INTERVAL 20 SECOND
    WHERE task_id IN (?)`;

  it('does not lapse over six timeouts, is claimed once, and completes', async () => {
    const queue = await here.makeQueue({ backoff: noBackoff, keepaliveTimeoutMs: 50_000 });
    await here.enqueueBatch(queue, [{ threadId: freshName('thread') }, {}, {}]);
    const held = await here.dequeue(queue, { max: 10 });
    for (let round = 0; round < 15; round += 1) {
      await byHand(spool, letTwentySecondsPass, [idsOf(held)]);
      await sibling.application.app.get(ExpireLeases).run();
      expect(await elsewhere.dequeue(queue, { max: 10 })).toEqual([]);
      expect((await here.keepalive(held)).map(({ status }) => status)).toEqual(['ok', 'ok', 'ok']);
    }
    expect(await here.complete(held)).toEqual(idsOf(held).map((id) => ({ id, status: 'ok' })));
    for (const { id } of held) {
      expect(await here.task(id)).toMatchObject({
        state: 'COMPLETED',
        attempt: 1,
        history: [{ attempt: 1, outcome: 'completed' }],
      });
    }
  });

  it('stays when it is extended after a sweep has found it lapsed', async () => {
    const { queue, threadId } = await here.makePair();
    const held = await here.takeOne(queue);
    const outside = await holdOpen(spool, 'SELECT size FROM threads WHERE thread_id = ? FOR UPDATE', [
      threadId,
    ]);
    const sweeping = expireLeases(spool, [held.id]);
    await outside.untilBlocked('SELECT %.front_task_id');
    await byHand(spool, 'UPDATE leases SET expires_at = NOW(3) + INTERVAL 1 HOUR WHERE task_id = ?', [
      held.id,
    ]);
    await outside.end();
    await sweeping;
    expect(await here.complete([held])).toMatchObject([{ status: 'ok' }]);
  });
});

describe('A released task', () => {
  it('R11: is ENQUEUED at its old time, and the attempt does not count', async () => {
    const queue = await here.makeQueue({ maxAttempts: 2, backoff: noBackoff });
    const threadId = freshName('thread');
    const scheduledAt = '2026-01-01T00:00:00.000Z';
    const { id } = await here.enqueue(queue, { threadId, scheduledAt });
    const behind = await here.enqueue(queue, { threadId });
    await here.fail([await here.takeOne(queue)]);
    await here.complete([await here.takeOne(queue)]);
    const retried = await here.task(id);
    for (let time = 0; time < 3; time += 1) {
      const held = await here.takeOne(queue);
      expect(held).toMatchObject({ id, attempt: 2 });
      expect(await here.release([held])).toEqual([{ id, status: 'ok', scheduledAt: retried.scheduledAt }]);
      expect(await here.task(id)).toEqual({ ...retried, phase: 'ready' });
      expect(await here.complete([held])).toMatchObject([{ code: 'lease_lost' }]);
    }
    // maxAttempts is two: released attempts do not count.
    expect(await here.fail([await here.takeOne(queue)])).toMatchObject([{ outcome: 'dead' }]);
    expect((await here.task(behind.id)).state).toBe('COMPLETED');
  });

  it('R3: with a delay runs after its siblings, at its time', async () => {
    const { queue, first, second } = await here.makePair();
    const { promoted } = okOf(await here.release([await here.takeOne(queue)], { delayMs: hourMs }));
    expect(await here.task(first)).toMatchObject({ state: 'ENQUEUED', phase: 'waiting', attempt: 0 });
    const held = await here.takeOne(queue);
    expect([promoted, held.id]).toEqual([second, second]);

    const { scheduledAt } = okOf(await here.release([held], { delayMs: 300 }));
    const back = await here.takeOne(queue, { waitMs: 10_000 });
    expect(back).toMatchObject({ id: second, attempt: 1, scheduledAt });
    expect(spanMs(scheduledAt, (await here.task(second)).lease?.startedAt)).toBeGreaterThanOrEqual(0);
    await here.complete([back]);
    expect(await here.task(first)).toMatchObject({ phase: 'scheduled' });
  });

  it('R12: gets one result an item, and the first item of a task counts', async () => {
    const queue = await here.makeQueue();
    const [a, b] = await here.enqueueBatch(queue, [{}, {}]);
    const [heldA, heldB] = await here.dequeue(queue, { max: 2 });
    if (heldA === undefined || heldB === undefined) throw new Error('Two tasks were enqueued.');
    await here.complete([heldB]);
    const results = await here.release([heldA, heldA, heldB, { id: '9007199254740993', leaseToken: '1' }]);
    expect(results).toMatchObject([
      { id: a?.id, status: 'ok' },
      { id: a?.id, code: 'lease_lost' },
      { id: b?.id, code: 'already_settled', outcome: 'completed' },
      { code: 'task_not_found' },
    ]);
    const single = await here.call('POST', `/v1/tasks/${a?.id}/release`, { leaseToken: heldA.leaseToken });
    expect([single.status, single.body['code']]).toEqual([409, 'lease_lost']);
  });
});

/** A thread of two tasks, of which a worker holds the first. */
const makeHeld = async (configuration: Parameters<typeof here.makeQueue>[0] = {}) => {
  const pair = await here.makePair({ keepaliveTimeoutMs: hourMs, ...configuration });
  return { ...pair, held: await here.takeOne(pair.queue, { workerId: 'worker-stuck' }) };
};

describe('A task that is taken back', () => {
  it('fails its attempt as after a lapse, and the next of its thread runs', async () => {
    const { queue, held, second } = await makeHeld({ backoff: { type: 'fixed', initialMs: hourMs } });
    const [result] = await elsewhere.takeBack([held.id]);
    expect(result).toMatchObject({ outcome: 'retrying', workerId: 'worker-stuck', promoted: second });

    expect(await here.takeOne(queue)).toMatchObject({ id: second });
    const { state, phase, attempt, history } = await here.task(held.id);
    expect({ state, phase, attempt }).toEqual({ state: 'ENQUEUED', phase: 'waiting', attempt: 1 });
    expect(history).toMatchObject([{ outcome: 'lapsed', error: { type: 'TAKEN_BACK' } }]);
    expect(await here.codesOfEveryCall(held)).toEqual(['lease_lost']);
  });

  it('without its attempt is the head again at once', async () => {
    const { queue, held } = await makeHeld();
    const [result] = await here.takeBack([held.id], { countsAttempt: false });
    expect(result).toMatchObject({ outcome: 'returned', scheduledAt: held.scheduledAt });
    expect(result).not.toHaveProperty('promoted');

    const again = await elsewhere.takeOne(queue);
    expect(again).toMatchObject({ id: held.id, attempt: 1 });
    expect(await here.fail([held])).toMatchObject([{ code: 'lease_lost' }]);
    expect(await here.complete([again])).toMatchObject([{ status: 'ok' }]);
  });

  it('dies after its last attempt', async () => {
    const { queue, held, second } = await makeHeld({ maxAttempts: 1 });
    expect(await here.takeBack([held.id])).toMatchObject([{ outcome: 'dead', promoted: second }]);
    expect(await here.deadTasks({ queue })).toMatchObject([{ id: held.id, error: { type: 'TAKEN_BACK' } }]);
    expect(await here.complete([held])).toMatchObject([{ code: 'lease_lost' }]);
  });

  it('wakes a worker that waits on another replica', async () => {
    const { queue, held } = await makeHeld();
    const waiting = elsewhere.dequeue(queue, { waitMs: 30_000 });
    await here.takeBack([held.id], { countsAttempt: false });
    expect(idsOf(await waiting)).toEqual([held.id]);
  });
});

describe('A take-back', () => {
  it('as a preview returns the same and changes nothing', async () => {
    const { held, second } = await makeHeld({ backoff: { type: 'fixed', initialMs: hourMs } });
    const [preview] = await here.takeBack([held.id], { dryRun: true });
    expect(preview).toMatchObject({ outcome: 'retrying', promoted: second });
    expect(await here.task(held.id)).toMatchObject({ state: 'IN_PROGRESS', attempt: 1, history: [{}] });
    expect(await here.complete([held])).toMatchObject([{ status: 'ok', promoted: second }]);
  });

  it('refuses each task that no worker holds, and keeps a later lease', async () => {
    const { queue, held, second } = await makeHeld();
    const { lease } = await here.task(held.id);
    await here.release([held]);
    const later = await here.takeOne(queue);
    expect(later.id).toBe(held.id);
    const meant = { id: held.id, leaseStartedAt: '2001-01-01T00:00:00Z' };
    const items = [meant, { id: second }, { id: '999999999' }, { id: held.id }, { id: held.id }];
    const { body } = await here.call<{ results: { code?: string; status: string }[] }>(
      'POST',
      '/v1/tasks/take-back',
      { items, countsAttempt: false },
    );
    expect(lease?.workerId).toBe('worker-stuck');
    expect(body.results.map(({ code, status }) => code ?? status)).toEqual([
      'lease_lost',
      'task_not_in_progress',
      'task_not_found',
      'ok',
      'task_not_in_progress',
    ]);
    const one = await here.call<Problem>('POST', `/v1/tasks/${held.id}/take-back`);
    expect(one).toMatchObject({ status: 409, body: { code: 'task_not_in_progress' } });
  });

  it('needs the permission to operate, and does not reach the queues of others', async () => {
    const { held } = await makeHeld();
    const callAsWorker = await callerForQueues(spool, ['*'], ['work', 'enqueue', 'read']);
    const refused = await callAsWorker<Problem>('POST', `/v1/tasks/${held.id}/take-back`, {});
    expect(refused).toMatchObject({ status: 403, body: { code: 'forbidden' } });
    const stranger = await callerForQueues(spool, ['mail'], ['operate']);
    const hidden = await stranger<Problem>('POST', `/v1/tasks/${held.id}/take-back`, {});
    expect(hidden).toMatchObject({ status: 404, body: { code: 'task_not_found' } });
    expect(await here.complete([held])).toMatchObject([{ status: 'ok' }]);
  });

  it('is audited with its reason and the worker, and its preview is not', async () => {
    const { queue, held } = await makeHeld();
    const { call } = await signInNew(spool, { role: 'operator' });
    await call('POST', `/v1/tasks/${held.id}/take-back`, { dryRun: true });
    const leaseStartedAt = (await here.task(held.id)).lease?.startedAt;
    await call('POST', `/v1/tasks/${held.id}/take-back`, { leaseStartedAt, reason: 'it hangs' });
    const { body } = await spool.call<Page<AuditEntry>>('GET', `/v1/audit?target=task:${held.id}`);
    expect(body.items).toMatchObject([
      {
        action: 'task.take-back',
        queue,
        reason: 'it hangs',
        before: { workers: ['worker-stuck'] },
        after: { outcomes: { retrying: 1 } },
      },
    ]);
  });
});

describe('A worker that holds tasks', () => {
  it('stays listed with the time of its last keepalive, which its lease shows too', async () => {
    const { queue, held } = await makeHeld();
    const list = async () => {
      const { items } = await here.read(pageOf(worker), '/v1/workers?limit=200');
      return items.find(({ workerId, queues }) => workerId === 'worker-stuck' && queues.includes(queue));
    };
    await spool.call('GET', '/v1/workers');
    await spool.database.write(async (sql) => {
      await sql.change('DELETE FROM workers WHERE worker_id = ?', [Buffer.from('worker-stuck')]);
      await sql.change('UPDATE leases SET started_at = started_at - INTERVAL 1 HOUR WHERE task_id = ?', [
        held.id,
      ]);
    });
    const before = (await here.task(held.id)).lease;
    expect(before?.heardAt).toBe(before?.startedAt);
    expect(await list()).toBeDefined();

    await here.keepalive([held]);
    const after = (await here.task(held.id)).lease;
    expect(Date.parse(after?.heardAt ?? '')).toBeGreaterThan(Date.parse(before?.heardAt ?? '') + hourMs / 2);
    expect(Date.parse((await list())?.lastCallAt ?? '')).toBeGreaterThanOrEqual(
      Date.parse(after?.heardAt ?? ''),
    );
  });
});

describe('A keepalive', () => {
  it('is rejected after a concurrent complete, 1,000 times @slow', async () => {
    const queue = await here.makeQueue();
    for (let round = 0; round < 10; round += 1) {
      const tasks = Array.from({ length: 100 }, (_, place) =>
        place % 2 === 0 ? {} : { threadId: freshName('thread') },
      );
      await here.enqueueBatch(queue, tasks);
      const held = await here.dequeue(queue, { max: 100 });
      // In both orders, task by task and in one batch against another.
      const single = held.slice(0, 20).flatMap((task, place) => {
        const both = [() => here.complete([task]), () => elsewhere.keepalive([task])];
        return place % 2 === 0 ? both : both.toReversed();
      });
      const many = held.slice(20);
      const responses = await Promise.all([
        here.complete(many),
        elsewhere.keepalive(many),
        ...single.map((call) => call()),
      ]);
      for (const result of responses.flat()) {
        if (result.status === 'ok') continue;
        expect(result).toMatchObject({ code: 'already_settled', outcome: 'completed' });
      }
      const states = await here.tasks({ queue, state: 'COMPLETED', limit: '100' });
      expect(idsOf(states).sort()).toEqual(idsOf(held).sort());
    }
    expect(await here.tasks({ queue, state: 'IN_PROGRESS' })).toEqual([]);
  });
});
