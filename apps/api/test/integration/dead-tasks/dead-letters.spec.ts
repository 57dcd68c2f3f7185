import { describe, expect, it } from '@jest/globals';
import { deadTask, limits, pageOf, type Problem } from '@spool/contracts';
import { expectConsistent } from '@spool/test-bed/support/consistency.js';
import { byHand } from '@spool/test-bed/support/database-faults.js';
import { expireLeases, sweepOnce } from '@spool/test-bed/support/eventually.js';
import { freshName } from '@spool/test-bed/support/spool.js';
import { hourMs, idsOf, noBackoff, repeat, setUpReplicas } from '@spool/test-bed/support/task-calls.js';
import { generousMs, startProcessorClock } from '../../support/timing.js';

const { spool, here, elsewhere } = setUpReplicas();

describe('The last attempt of a head', () => {
  it('leaves the task dead when it fails, and the next call dequeues the next member', async () => {
    const queue = await here.makeQueue();
    const threadId = freshName('thread');
    const a = await here.enqueue(queue, { threadId, maxAttempts: 1 });
    const b = await here.enqueue(queue, { threadId });
    const held = await here.takeOne(queue);
    expect(await here.fail([held])).toEqual([{ id: a.id, status: 'ok', outcome: 'dead', promoted: b.id }]);
    const next = await elsewhere.dequeue(queue, { max: 10 });
    expect(idsOf(next)).toEqual([b.id]);
    expect(await here.task(a.id)).toMatchObject({ state: 'DEAD', attempt: 1, threadId });
    expect(await here.thread(threadId)).toMatchObject({ size: 1, inProgress: { id: b.id }, deadCount: 1 });
    await here.complete(next);
  });

  it('ends a thread that has no other member, and a new one in it is dequeuable', async () => {
    const queue = await here.makeQueue({ maxAttempts: 1 });
    const threadId = freshName('thread');
    await here.enqueue(queue, { threadId });
    expect(await here.fail([await here.takeOne(queue)])).toMatchObject([{ outcome: 'dead' }]);
    expect(await here.thread(threadId)).toBeNull();
    const c = await here.enqueue(queue, { threadId });
    const taken = await elsewhere.dequeue(queue);
    expect(idsOf(taken)).toEqual([c.id]);
    await here.complete(taken);
  });

  it('fails in a batch with an unknown id: the known tasks die once', async () => {
    const queue = await here.makeQueue({ maxAttempts: 1 });
    await here.enqueueBatch(queue, [
      { threadId: freshName('thread') },
      { threadId: freshName('thread') },
      { threadId: freshName('thread') },
      {},
    ]);
    const held = await here.dequeue(queue, { max: 10 });
    const unknown = { id: '9007199254740993', leaseToken: '1' };
    const batch = [...held.slice(0, 2), unknown, ...held.slice(2)];
    const dead = { status: 'ok', outcome: 'dead' };
    const notFound = { id: unknown.id, status: 'error', code: 'task_not_found' };
    const first = await here.fail(batch);
    expect(first).toMatchObject([dead, dead, notFound, dead, dead]);
    const look = () => Promise.all(held.map(({ id }) => here.task(id)));
    const tasks = await look();
    expect(tasks.map(({ state }) => state)).toEqual(['DEAD', 'DEAD', 'DEAD', 'DEAD']);

    const again = await here.fail(batch, { error: { message: 'another' } });
    const settled = { status: 'error', code: 'already_settled', outcome: 'dead' };
    expect(again).toMatchObject([settled, settled, notFound, settled, settled]);
    expect(await look()).toEqual(tasks);
    expect(idsOf(await here.deadTasks({ queue })).sort()).toEqual(idsOf(held).sort());
    expect(await here.tasks({ queue, state: 'ENQUEUED' })).toEqual([]);
    expect(await here.tasks({ queue, state: 'IN_PROGRESS' })).toEqual([]);
  });
});

describe('The error of a failure', () => {
  const replacement = '\uFFFD';
  const euro = '€';
  const cutEuros = euro.repeat(Math.floor(8_192 / 3));
  const errorTexts: readonly { what: string; sent: string; kept: string }[] = [
    { what: 'a message of 1 MB', sent: 'x'.repeat(1_048_576), kept: 'x'.repeat(8_192) },
    { what: 'a long message of longer characters', sent: euro.repeat(100_000), kept: cutEuros },
    { what: 'a NUL', sent: 'be\u0000fore', kept: 'before' },
    { what: 'a lone surrogate', sent: 'half \uD83D of it', kept: `half ${replacement} of it` },
    { what: 'an empty message', sent: '', kept: '' },
    { what: 'nothing but control characters', sent: '\u0000\u0007\u001B', kept: '' },
    { what: 'quotes and backslashes', sent: `\\' " ' \\" \n\t;--`, kept: `\\' " ' \\" \n\t;--` },
  ];

  it.each(errorTexts)('$what is cleaned and truncated, and the thread advances', async ({ sent, kept }) => {
    const queue = await here.makeQueue({ backoff: { type: 'fixed', initialMs: hourMs } });
    const threadId = freshName('thread');
    const [retrying, dying, last] = await here.enqueueBatch(queue, [
      { threadId },
      { threadId },
      { threadId },
    ]);
    const error = { message: sent, type: sent, stack: sent };
    const retried = await here.fail([await here.takeOne(queue)], { error });
    expect(retried).toMatchObject([{ outcome: 'retrying', promoted: dying?.id }]);
    const died = await here.fail([await here.takeOne(queue)], { error, retryable: false });
    expect(died).toMatchObject([{ outcome: 'dead', promoted: last?.id }]);
    const taken = await here.dequeue(queue);
    expect(idsOf(taken)).toEqual([last?.id]);

    const shortKept = [...kept].slice(0, 200).join('');
    const type = shortKept === '' ? null : shortKept;
    for (const task of [retrying, dying]) {
      const { error: shown, history } = await here.task(task?.id ?? '');
      expect(shown).toEqual({ type, message: kept });
      expect(history[0]?.error).toMatchObject({ type, message: kept });
      const stackBytes = Buffer.byteLength(history[0]?.error?.stack ?? '');
      expect(stackBytes).toBeLessThanOrEqual(32_768);
      expect(stackBytes).toBeGreaterThanOrEqual(Buffer.byteLength(kept));
    }
    await here.complete(taken);
    await here.delete([retrying?.id ?? '']);
  });
});

describe('A dead-letter policy', () => {
  const put = (queue: string, target: string, call = spool.call) =>
    call<Problem>('PUT', `/v1/queues/${queue}`, { deadLetter: { mode: 'forward', queue: target } });

  const expectRefused = ({ status, body }: Awaited<ReturnType<typeof put>>): void => {
    expect([status, body.code, body.errors?.map(({ path }) => path)]).toEqual([
      400,
      'validation_failed',
      ['/deadLetter/queue'],
    ]);
  };

  it('cannot forward to its own queue, new or not', async () => {
    const newcomer = freshName('queue');
    expectRefused(await put(newcomer, newcomer));
    expect((await here.call('GET', `/v1/queues/${newcomer}`)).status).toBe(404);
    const queue = await here.makeQueue();
    expectRefused(await put(queue, queue));
    const patch = { deadLetter: { mode: 'forward', queue } };
    expectRefused(await here.call('PATCH', `/v1/queues/${queue}`, patch));
  });

  it('cannot forward to an unknown queue', async () => {
    expectRefused(await put(freshName('queue'), freshName('queue')));
    expectRefused(await put(await here.makeQueue(), freshName('queue')));
    const { status } = await here.call('PUT', `/v1/queues/${freshName('queue')}`, {
      deadLetter: { mode: 'forward' },
    });
    expect(status).toBe(400);
  });

  it('cannot close a cycle of two or of three', async () => {
    const [a, b, c] = [await here.makeQueue(), await here.makeQueue(), await here.makeQueue()];
    expect((await put(a, b)).status).toBe(200);
    expectRefused(await put(b, a));
    expect((await put(b, c)).status).toBe(200);
    expectRefused(await put(c, a));
  });

  it('cannot close a cycle by two concurrent requests', async () => {
    for (let round = 0; round < 10; round += 1) {
      const [a, b] = [await here.makeQueue(), await here.makeQueue()];
      const responses = await Promise.all([put(a, b), put(b, a, elsewhere.call)]);
      expect([
        [200, 400],
        [400, 200],
      ]).toContainEqual(responses.map(({ status }) => status));
    }
  });

  it('prevents the deletion of its target while it forwards to it', async () => {
    const target = await here.makeQueue();
    const queue = await here.makeQueue({ deadLetter: { mode: 'forward', queue: target } });
    const refused = await here.call<Problem>('DELETE', `/v1/queues/${target}`);
    expect([refused.status, refused.body.code]).toEqual([409, 'conflict']);
    await here.putQueue(queue);
    expect((await here.call('DELETE', `/v1/queues/${target}`)).status).toBe(204);
  });

  it('loses no task when its target is deleted concurrently @nightly', async () => {
    for (let round = 0; round < 10; round += 1) {
      const [queue, target] = [await here.makeQueue({ maxAttempts: 1 }), await here.makeQueue()];
      const { id } = await here.enqueue(queue);
      const held = await here.takeOne(queue);
      const [pointed, deleted] = await Promise.all([
        put(queue, target),
        elsewhere.call('DELETE', `/v1/queues/${target}`),
        here.fail([held]),
      ]);
      expect([
        [200, 409],
        [400, 204],
      ]).toContainEqual([pointed.status, deleted.status]);
      const { state, forwardedAs } = await here.task(id);
      const places = [state, forwardedAs === undefined ? null : (await here.task(forwardedAs)).queue];
      expect([
        ['DEAD', null],
        ['FORWARDED', target],
      ]).toContainEqual(places);
    }
  });

  it('keeps the dead in their queue when its target was deleted outside Spool', async () => {
    const target = await here.makeQueue();
    const queue = await here.makeQueue({ maxAttempts: 1, deadLetter: { mode: 'forward', queue: target } });
    const { id } = await here.enqueue(queue);
    const held = await here.takeOne(queue);
    await byHand(spool, 'DELETE FROM queues WHERE name = ?', [target]);
    expect(await here.fail([held])).toEqual([{ id, status: 'ok', outcome: 'dead' }]);
    expect(idsOf(await here.deadTasks({ queue }))).toEqual([id]);
  });
});

const traceparent = '00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01';
const error = { type: 'HTTP_410', message: 'removed for good', stack: 'at receiver' };

describe('A queue that forwards its dead', () => {
  it('enqueues them without a thread, with a record of their origin, and the thread advances', async () => {
    const target = await here.makeQueue({ maxAttempts: 9 });
    const queue = await here.makeQueue({ maxAttempts: 1, deadLetter: { mode: 'forward', queue: target } });
    const threadId = freshName('thread');
    const given = { threadId, type: 'send', payload: { order: [1, 2] }, traceparent };
    const a = await here.enqueue(queue, given);
    const b = await here.enqueue(queue, { threadId });
    const waiting = elsewhere.dequeue(target, { waitMs: 10_000, workerId: 'receiver' });
    const [failed] = await here.fail([await here.takeOne(queue)], { error });
    expect(failed).toEqual({ id: a.id, status: 'ok', outcome: 'dead', promoted: b.id });

    const forwarded = await here.task(a.id);
    expect(forwarded).toMatchObject({
      state: 'FORWARDED',
      phase: null,
      queue,
      threadId,
      attempt: 1,
      payload: given.payload,
      error: { type: error.type, message: error.message },
      history: [{ attempt: 1, outcome: 'failed', error }],
    });
    const [forwardedTask] = await waiting;
    expect(forwardedTask).toMatchObject({
      id: forwarded.forwardedAs,
      queue: target,
      threadId: null,
      type: 'send',
      payload: given.payload,
      attempt: 1,
      maxAttempts: 9,
      traceparent,
    });
    const successor = await here.task(forwarded.forwardedAs ?? '');
    expect(successor.deadLetter).toEqual({
      taskId: a.id,
      queue,
      threadId,
      attempt: 1,
      diedAt: forwarded.finishedAt,
      error: { type: error.type, message: error.message },
    });
    expect(successor).toMatchObject({
      state: 'IN_PROGRESS',
      history: [{ attempt: 1, workerId: 'receiver' }],
    });
    expect(await here.deadTasks({ queue })).toEqual([]);
    expect(await here.complete(forwardedTask === undefined ? [] : [forwardedTask])).toMatchObject([
      { status: 'ok' },
    ]);
    await here.complete([await here.takeOne(queue)]);
    expect(await here.thread(threadId)).toBeNull();
    await expectConsistent(spool, { acceptedIds: [a.id, b.id, successor.id] });
  });

  it('forwards tasks whose lease lapsed, and batches to several targets', async () => {
    const targets = [await here.makeQueue(), await here.makeQueue()];
    const queues = await Promise.all(
      targets.map((target) =>
        here.makeQueue({ maxAttempts: 1, deadLetter: { mode: 'forward', queue: target } }),
      ),
    );
    const [lapsing = ''] = queues;
    const vanished = await here.enqueue(lapsing, { payload: 'vanished' });
    await expireLeases(spool, [(await here.takeOne(lapsing)).id]);
    const moved = await here.takeOne(targets[0] ?? '', { waitMs: 10_000 });
    expect(moved.payload).toBe('vanished');
    expect((await here.task(moved.id)).deadLetter).toMatchObject({
      taskId: vanished.id,
      error: { type: 'KEEPALIVE_LAPSED' },
    });
    await here.complete([moved]);

    const held = [];
    for (const [place, queue] of queues.entries()) {
      await here.enqueueBatch(queue, [{ payload: `${place}a` }, { payload: `${place}b` }]);
      held.push(...(await here.dequeue(queue, { max: 2 })));
    }
    await here.fail(held);
    for (const [place, target] of targets.entries()) {
      const arrived = await here.dequeue(target, { max: 10 });
      expect(arrived.map(({ payload }) => payload)).toEqual([`${place}a`, `${place}b`]);
      await here.complete(arrived);
    }
  });

  it('forwards along a chain, with the record of the last queue', async () => {
    const last = await here.makeQueue({ maxAttempts: 1 });
    const middle = await here.makeQueue({ maxAttempts: 1, deadLetter: { mode: 'forward', queue: last } });
    const first = await here.makeQueue({ maxAttempts: 1, deadLetter: { mode: 'forward', queue: middle } });
    const { id } = await here.enqueue(first, { payload: 'travels' });
    for (const queue of [first, middle, last]) await here.fail([await here.takeOne(queue)]);
    const second = (await here.task(id)).forwardedAs ?? '';
    const third = (await here.task(second)).forwardedAs ?? '';
    const dead = await here.task(third);
    expect(dead).toMatchObject({ state: 'DEAD', queue: last, payload: 'travels' });
    expect(dead.deadLetter).toMatchObject({ taskId: second, queue: middle });
    const [restarted] = await here.restart({ ids: [third] });
    const again = await here.takeOne(last);
    expect(restarted).toMatchObject({ newId: again.id });
    expect((await here.task(again.id)).deadLetter).toMatchObject({ taskId: second });
    await here.complete([again]);
  });

  it('cannot restart a forwarded task, and keeps it as long as the dead', async () => {
    const target = await here.makeQueue();
    const queue = await here.makeQueue({
      maxAttempts: 1,
      deadLetter: { mode: 'forward', queue: target },
      retention: { completedMs: 0, deadMs: 86_400_000 },
    });
    const { id } = await here.enqueue(queue);
    const held = await here.takeOne(queue);
    await here.fail([held]);
    expect(await here.restart({ ids: [id] })).toMatchObject([{ id, code: 'task_not_found' }]);
    await sweepOnce(spool);
    expect((await here.task(id)).state).toBe('FORWARDED');
    expect(await here.fail([held])).toMatchObject([{ code: 'already_settled', outcome: 'dead' }]);
    expect(await here.delete([id])).toEqual([{ id, status: 'ok' }]);
    expect(await here.statusOf(id)).toBe(404);
    await here.complete([await here.takeOne(target)]);
  });
});

describe('A queue that keeps nothing', () => {
  it('discards its dead: no record, no history, and the thread advances', async () => {
    const queue = await here.makeQueue({
      backoff: noBackoff,
      deadLetter: { mode: 'discard' },
    });
    const threadId = freshName('thread');
    const a = await here.enqueue(queue, { threadId, maxAttempts: 2 });
    await here.fail([await here.takeOne(queue)]);
    const held = await here.takeOne(queue);
    const b = await here.enqueue(queue, { threadId });
    expect(await here.fail([held])).toEqual([{ id: a.id, status: 'ok', outcome: 'dead', promoted: b.id }]);
    expect(await here.statusOf(a.id)).toBe(404);
    expect(await here.deadTasks({ queue })).toEqual([]);
    expect(await here.fail([held])).toMatchObject([{ code: 'task_not_found' }]);
    await here.complete([await here.takeOne(queue)]);
    await expectConsistent(spool, { deletedIds: [a.id] });
  });

  it.each([
    { verb: 'complete', configuration: { retention: { completedMs: 0 } } },
    { verb: 'fail', configuration: { retention: { deadMs: 0 } } },
    { verb: 'fail', configuration: { deadLetter: { mode: 'discard' } } },
  ] as const)(
    'finds no task after the item that ended it: $verb with $configuration',
    async ({ verb, configuration }) => {
      const queue = await here.makeQueue({ maxAttempts: 2, ...configuration });
      await here.enqueue(queue);
      const earlier = await here.takeOne(queue);
      await here.fail([earlier], { retryAfterMs: 0 });
      const held = await here.takeOne(queue);
      const gone = { code: 'task_not_found' };
      expect(
        await here[verb]([earlier, held, earlier, held, { ...held, leaseToken: '999999' }]),
      ).toMatchObject([{ code: 'already_settled', outcome: 'retrying' }, { status: 'ok' }, gone, gone, gone]);
    },
  );

  it.each([
    { what: 'completed tasks', retention: { completedMs: 0 } },
    { what: 'dead tasks', retention: { deadMs: 0 } },
  ])('keeps no $what when their retention is 0, and all others', async ({ retention }) => {
    const queue = await here.makeQueue({ maxAttempts: 1, retention });
    const threadId = freshName('thread');
    const [completed, dead, next] = idsOf(
      await here.enqueueBatch(queue, [{ threadId }, { threadId }, { threadId }]),
    );
    const first = await here.takeOne(queue);
    expect(await here.complete([first], { result: 1 })).toMatchObject([{ status: 'ok', promoted: dead }]);
    const second = await here.takeOne(queue);
    expect(await here.fail([second])).toMatchObject([{ outcome: 'dead', promoted: next }]);
    const keepsNoCompleted = 'completedMs' in retention;
    expect([await here.statusOf(completed ?? ''), await here.statusOf(dead ?? '')]).toEqual(
      keepsNoCompleted ? [404, 200] : [200, 404],
    );
    const removed = keepsNoCompleted ? first : second;
    expect(await here.complete([removed])).toMatchObject([{ code: 'task_not_found' }]);
    const third = await here.takeOne(queue);
    expect(third.id).toBe(next);
    await here.complete([third]);
    await expectConsistent(spool, { deletedIds: [removed.id] });
  });
});

describe('The DLQ', () => {
  it('responds fast and small with 50 tasks of the maximum size; only a task has its payload @nightly', async () => {
    const queue = await here.makeQueue({ maxAttempts: 1 });
    const largest = 'x'.repeat(limits.payloadBytes - 2);
    const message = 'y'.repeat(limits.errorMessageBytes);
    for (let batch = 0; batch < 5; batch += 1)
      await here.enqueueBatch(queue, repeat(10, { payload: largest }));
    for (let died = 0; died < 50;) {
      const held = await here.dequeue(queue, { max: 50 });
      await here.fail(held, { error: { message, stack: message.repeat(4) } });
      died += held.length;
    }
    const [startedAt, usedMs] = [performance.now(), startProcessorClock()];
    const { status, body } = await spool.call('GET', `/v1/dead-tasks?queue=${queue}&limit=50`);
    expect(usedMs()).toBeLessThan(1_000);
    expect(performance.now() - startedAt).toBeLessThan(generousMs);
    expect(status).toBe(200);
    const { items } = pageOf(deadTask).parse(body);
    expect(items).toHaveLength(50);
    // A list has truncated messages, without payloads and stacks.
    expect(Buffer.byteLength(JSON.stringify(body))).toBeLessThan(50 * (limits.errorMessageBytes + 1_024));
    expect(items.some((item) => 'payload' in item)).toBe(false);
    const [group] = await here.deadGroups(queue);
    expect(group).toMatchObject({ count: 50 });
    expect(group?.message).toHaveLength(500);
    expect((await here.task(items[0]?.id ?? '')).payload).toBe(largest);
  });
});
