import { describe, expect, it } from '@jest/globals';
import { type exchangeRequest, exchangeResponse, limits, type Problem } from '@spool/contracts';
import * as fc from 'fast-check';
import type { z } from 'zod';
import { eventually } from '../support/eventually.js';
import { freshName } from '../support/spool.js';
import { idsOf, parseResponse, setUpReplica, TaskCalls, type TaskLease } from '../support/task-calls.js';

const { spool, here } = setUpReplica();

const spanMs = (from: string | undefined, to: string | null | undefined): number =>
  Date.parse(to ?? '') - Date.parse(from ?? '');

describe('A lease', () => {
  it('lasts for the requested time, else for the queue’s timeout, from each call on', async () => {
    const queue = await here.makeQueue({ keepaliveTimeoutMs: 20_000 });
    const { id } = await here.enqueue(queue);
    const held = await here.takeOne(queue, { keepaliveTimeoutMs: 5_000 });
    const { lease } = await here.task(id);
    expect(held.leaseExpiresAt).toBe(lease?.expiresAt);
    expect(spanMs(lease?.startedAt, lease?.expiresAt)).toBe(5_000);

    const [byQueue] = await here.keepalive([held]);
    const expiresAt = byQueue?.status === 'ok' ? byQueue.leaseExpiresAt : '';
    expect(spanMs(lease?.startedAt, expiresAt)).toBeGreaterThanOrEqual(20_000);
    const [extended] = await here.keepalive([held], { extendMs: 3_600_000 });
    const extendedTo = extended?.status === 'ok' ? extended.leaseExpiresAt : '';
    expect(spanMs(lease?.startedAt, extendedTo)).toBeGreaterThanOrEqual(3_600_000);
    const { lease: later } = await here.task(id);
    expect(later).toEqual({ ...lease, heardAt: later?.heardAt, expiresAt: extendedTo });
    expect(spanMs(lease?.heardAt, later?.heardAt ?? '')).toBeGreaterThan(0);
    await here.complete([held]);
  });

  it('lapses at maxRunMs despite keepalives', async () => {
    const queue = await here.makeQueue({ maxRunMs: 1_500, maxAttempts: 1 });
    const { id } = await here.enqueue(queue);
    const held = await here.takeOne(queue, { keepaliveTimeoutMs: 60_000 });
    const { lease } = await here.task(id);
    expect(spanMs(lease?.startedAt, held.leaseExpiresAt)).toBe(1_500);
    const lost = await eventually('a keepalive that is refused', async () => {
      const [kept] = await here.keepalive([held], { extendMs: 3_600_000 });
      return kept?.status === 'ok' && kept.leaseExpiresAt === held.leaseExpiresAt ? null : kept;
    });
    expect(lost).toMatchObject({ status: 'error', code: 'lease_lost' });
    const { state, history } = await here.task(id);
    expect(state).toBe('DEAD');
    expect(history).toMatchObject([{ attempt: 1, outcome: 'lapsed', error: { type: 'KEEPALIVE_LAPSED' } }]);
    expect(spanMs(lease?.startedAt, history[0]?.endedAt)).toBeGreaterThanOrEqual(1_500);
  });

  it('shows the last progress, in the task and in lists, until it ends', async () => {
    const queue = await here.makeQueue({ backoff: { type: 'fixed', initialMs: 0 } });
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

describe('A token that has settled its task', () => {
  const atOnceAgain = { type: 'fixed', initialMs: 0 } as const;

  it('R12: gets its outcome from every repeated call until retention ends', async () => {
    const queue = await here.makeQueue({ backoff: atOnceAgain });
    const endings = {
      completed: (held: Parameters<TaskCalls['complete']>[0]) => here.complete(held),
      retrying: (held: Parameters<TaskCalls['complete']>[0]) => here.fail(held),
      dead: (held: Parameters<TaskCalls['complete']>[0]) => here.fail(held, { retryable: false }),
    };
    for (const [outcome, end] of Object.entries(endings)) {
      const { id } = await here.enqueue(queue);
      const held = await here.takeOne(queue);
      await end([held]);
      const before = await here.task(id);
      const settled = { id, status: 'error', code: 'already_settled', outcome };
      expect(await here.complete([held])).toMatchObject([settled]);
      expect(await here.fail([held])).toMatchObject([settled]);
      expect(await here.keepalive([held])).toMatchObject([settled]);
      expect(await here.release([held])).toMatchObject([settled]);
      const single = await here.call<Problem>('POST', `/v1/tasks/${id}/complete`, {
        leaseToken: held.leaseToken,
      });
      expect(single.status).toBe(409);
      expect(single.body).toMatchObject({ code: 'already_settled', outcome });
      expect(await here.task(id)).toEqual(before);
      if (outcome === 'retrying') await here.delete([id]);
    }
  });

  it('R12: gets its outcome after the task was retried, died, and was restarted', async () => {
    const queue = await here.makeQueue({ backoff: atOnceAgain, maxAttempts: 2 });
    const { id } = await here.enqueue(queue);
    const first = await here.takeOne(queue);
    await here.fail([first]);
    const second = await here.takeOne(queue);
    const repeat = async () => [...(await here.fail([first])), ...(await here.complete([second]))];
    expect(await here.fail([first])).toMatchObject([{ code: 'already_settled', outcome: 'retrying' }]);
    await here.fail([second]);
    const both = [
      { code: 'already_settled', outcome: 'retrying' },
      { code: 'already_settled', outcome: 'dead' },
    ];
    expect(await repeat()).toMatchObject(both);
    await here.restart({ ids: [id] });
    expect(await repeat()).toMatchObject(both);
    await here.complete([await here.takeOne(queue)]);
  });

  it('R12: returns lease_lost for an unknown token and for a token of another task', async () => {
    const queue = await here.makeQueue();
    const [a, b] = await here.enqueueBatch(queue, [{}, {}]);
    const held = await here.dequeue(queue, { max: 2 });
    const crossed = held.map(({ leaseToken }, place) => ({ id: held[1 - place]?.id ?? '', leaseToken }));
    const lost = { status: 'error', code: 'lease_lost' };
    expect(await here.complete(crossed)).toMatchObject([lost, lost]);
    const notTaken = await here.enqueue(queue);
    expect(await here.complete([{ id: notTaken.id, leaseToken: '1' }])).toMatchObject([lost]);
    expect(await here.complete(held)).toEqual([a, b].map((task) => ({ id: task?.id, status: 'ok' })));
    await here.delete([notTaken.id]);
  });
});

describe('Settling in batches', () => {
  it('returns the head after the whole batch as promoted, for each item of the thread', async () => {
    const [queue, other] = [await here.makeQueue(), await here.makeQueue()];
    const [threadId, lonely] = [freshName('thread'), freshName('thread')];
    const [, b] = await here.enqueueBatch(queue, [{ threadId }, { threadId }, { threadId: lonely }, {}]);
    const held = await here.dequeue(queue, { max: 10 });
    const results = await here.complete(held);
    expect(results.map((result) => (result.status === 'ok' ? result.promoted : null))).toEqual([
      b?.id,
      undefined,
      undefined,
    ]);
    const elsewhere = await here.enqueue(other, { threadId });
    const [promotedAcrossQueues] = await here.complete([await here.takeOne(queue)]);
    expect(promotedAcrossQueues).toMatchObject({ promoted: elsewhere.id });
    const taken = await here.dequeue(other);
    expect(taken).toMatchObject([{ id: elsewhere.id, queue: other }]);
    // A member that fails and is the head again promotes no other.
    const [again] = await here.fail(taken, { retryAfterMs: 0 });
    expect(again).not.toHaveProperty('promoted');
    await here.complete([await here.takeOne(other)]);
  });

  it('counts the first of two failures of one task', async () => {
    const queue = await here.makeQueue();
    const { id } = await here.enqueue(queue);
    const held = await here.takeOne(queue);
    expect(await here.fail([held, held], { retryable: false })).toMatchObject([
      { id, status: 'ok', outcome: 'dead' },
      { id, status: 'error', code: 'already_settled', outcome: 'dead' },
    ]);
    expect((await here.task(id)).history).toHaveLength(1);
  });
});

const exchange = async (queue: string, request: z.input<typeof exchangeRequest>) =>
  parseResponse(exchangeResponse, 200, await spool.call('POST', `/v1/queues/${queue}/exchange`, request));

const completeAndTake = async (
  queue: string,
  held: readonly TaskLease[],
  wanted: { max: number; types?: string[] },
) => {
  const complete = held.map(({ id, leaseToken }) => ({ id, leaseToken }));
  return (await exchange(queue, { complete, dequeue: { workerId: 'w', ...wanted } })).tasks;
};

describe('An exchange', () => {
  it.each(['scheduled', 'fair'] as const)(
    'claims what a completion and then a dequeue do: %s',
    async (ordering) => {
      const task = fc.record({
        threadId: fc.constantFrom(null, null, ...'abcdefgh'.split('')),
        priority: fc.constantFrom(4, 5, 5),
        type: fc.constantFrom('mail', 'bill'),
        delayMs: fc.constantFrom(0, 0, 0, 0, 3_600_000),
      });
      const given = fc.sample(task, { numRuns: 70, seed: 1 }).map((one, payload) => ({ ...one, payload }));
      const drain = async (step: typeof completeAndTake) => {
        const queue = await here.makeQueue({ ordering, threadScope: 'queue' });
        await here.enqueueBatch(queue, given);
        const held = await here.dequeue(queue, { max: 4 });
        const steps: unknown[] = [];
        for (let turn = 0; held.length > 0; turn += 1) {
          const wanted = { max: 1 + (turn % 4), ...(turn % 5 === 0 ? { types: ['mail'] } : {}) };
          const taken = await step(queue, held.splice(0, 1 + (turn % 3)), wanted);
          held.push(...taken);
          steps.push([
            taken.map(({ payload, attempt }) => [payload, attempt]),
            (await here.queue(queue)).counts,
          ]);
        }
        return steps;
      };
      const apart = await drain(async (queue, held, wanted) => {
        await here.complete(held);
        return await here.dequeue(queue, wanted);
      });
      expect(apart.length).toBeGreaterThan(20);
      expect(await drain(completeAndTake)).toEqual(apart);
    },
  );

  it('claims successors of any size in order, as far as they fit into the response', async () => {
    const queue = await here.makeQueue({ threadScope: 'queue' });
    const heads = Array.from({ length: 60 }, (_, index) => ({ threadId: `${index}` }));
    await here.enqueueBatch(queue, heads);
    const large = 'x'.repeat(limits.payloadBytes - 2);
    const successors: { id: string }[] = [];
    for (const [index, head] of heads.entries())
      successors.push(
        await here.enqueue(queue, { ...head, payload: index % 3 === 0 ? large.slice(0, 17_000) : large }),
      );
    const taken = await completeAndTake(queue, await here.dequeue(queue, { max: 60 }), { max: 60 });
    expect(JSON.stringify(taken).length).toBeLessThan(limits.responseBytes);
    expect(idsOf(taken)).toEqual(idsOf(successors.slice(0, 46)));
  });

  it.each([
    ['its queue is paused', (queue: string) => spool.call('POST', `/v1/queues/${queue}/pause`, {})],
    [
      'its thread is held',
      (queue: string) => spool.call('POST', `/v1/threads/${queue}/hold`, { reason: 'audit' }),
    ],
    ['a new limit is reached', (queue: string) => here.putQueue(queue, { limits: { maxInProgress: 1 } })],
  ])('does not claim a successor after %s', async (_, change) => {
    const queue = await here.makeQueue();
    await here.enqueueBatch(queue, [{ threadId: queue }, { threadId: queue }, {}]);
    const held = await here.dequeue(queue, { max: 2 });
    await change(queue);
    expect(await completeAndTake(queue, held.slice(0, 1), { max: 1 })).toEqual([]);
    expect((await here.queue(queue)).counts).toMatchObject({ completed: 1, inProgress: 1 });
  });

  it('leaves a successor in another queue to the workers of that queue', async () => {
    const [queue, other] = [await here.makeQueue(), await here.makeQueue()];
    await here.enqueue(queue, { threadId: queue });
    const { id } = await here.enqueue(other, { threadId: queue });
    expect(await completeAndTake(queue, await here.dequeue(queue), { max: 1 })).toEqual([]);
    expect(await here.takeOne(other)).toMatchObject({ id, attempt: 1 });
  });

  it('completes a thread’s task and claims the next one in one call', async () => {
    const queue = await here.makeQueue();
    const [first, second] = await here.enqueueBatch(queue, [{ threadId: queue }, { threadId: queue }]);
    const { tasks: held } = await exchange(queue, { dequeue: { workerId: 'w' } });
    expect(held.map(({ id }) => id)).toEqual([first?.id]);
    const next = await exchange(queue, {
      complete: held.map(({ id, leaseToken }) => ({ id, leaseToken })),
      dequeue: { workerId: 'w', max: 10 },
    });
    expect(next.complete).toEqual([{ id: first?.id, status: 'ok', promoted: second?.id }]);
    expect(next.tasks.map(({ id }) => id)).toEqual([second?.id]);
    expect(BigInt(next.tasks[0]?.leaseToken ?? 0)).toBeGreaterThan(BigInt(held[0]?.leaseToken ?? 0));
  });

  it('fails one task, completes another, and claims the retried one', async () => {
    const queue = await here.makeQueue({ backoff: { type: 'fixed', initialMs: 0 } });
    await here.enqueueBatch(queue, [{}, {}]);
    const { tasks: held } = await exchange(queue, { dequeue: { workerId: 'w', max: 2 } });
    const [good, bad] = held;
    const answer = await exchange(queue, {
      complete: [{ id: good?.id ?? '', leaseToken: good?.leaseToken ?? '' }],
      fail: [{ id: bad?.id ?? '', leaseToken: bad?.leaseToken ?? '', error: { message: 'again' } }],
      dequeue: { workerId: 'w', max: 2 },
    });
    expect(answer.complete).toEqual([{ id: good?.id, status: 'ok' }]);
    expect(answer.fail).toMatchObject([{ id: bad?.id, status: 'ok', outcome: 'retrying' }]);
    expect(answer.tasks).toMatchObject([{ id: bad?.id, attempt: 2 }]);
  });

  it('waits only when it settles nothing', async () => {
    const queue = await here.makeQueue();
    await here.enqueue(queue);
    const { tasks: held } = await exchange(queue, { dequeue: { workerId: 'w' } });
    const dequeue = { workerId: 'w', waitMs: 20_000 };
    const items = held.map(({ id, leaseToken }) => ({ id, leaseToken }));
    expect((await exchange(queue, { complete: items, dequeue })).tasks).toEqual([]);

    const waiting = exchange(queue, { complete: items, dequeue });
    const late = await here.enqueue(queue);
    const answer = await waiting;
    expect(answer.complete).toMatchObject([
      { status: 'error', code: 'already_settled', outcome: 'completed' },
    ]);
    expect(answer.tasks.map(({ id }) => id)).toEqual([late.id]);
  });

  it('settles in a paused queue, and claims nothing from it', async () => {
    const queue = await here.makeQueue();
    await here.enqueueBatch(queue, [{}, {}]);
    const { tasks: held } = await exchange(queue, { dequeue: { workerId: 'w' } });
    await spool.call('POST', `/v1/queues/${queue}/pause`, {});
    const answer = await exchange(queue, {
      complete: held.map(({ id, leaseToken }) => ({ id, leaseToken })),
      dequeue: { workerId: 'w' },
    });
    expect(answer).toMatchObject({ complete: [{ status: 'ok' }], tasks: [] });
  });

  it('settles nothing when its queue does not exist', async () => {
    const queue = await here.makeQueue();
    await here.enqueue(queue);
    const { tasks: held } = await exchange(queue, { dequeue: { workerId: 'w' } });
    const items = held.map(({ id, leaseToken }) => ({ id, leaseToken }));
    const lost = await spool.call('POST', '/v1/queues/no-such-queue/exchange', {
      complete: items,
      dequeue: { workerId: 'w' },
    });
    expect(lost).toMatchObject({ status: 404, body: { code: 'queue_not_found' } });
    expect((await exchange(queue, { complete: items })).complete).toMatchObject([{ status: 'ok' }]);
  });

  it('rejects no items and too many items', async () => {
    const queue = await here.makeQueue();
    const items = (more: object): object[] =>
      Array.from({ length: 600 }, () => ({ id: '1', leaseToken: '1', ...more }));
    const halves = { complete: items({}), fail: items({ error: { message: '' } }) };
    for (const body of [{}, { complete: [], fail: [] }, halves]) {
      const { status } = await spool.call('POST', `/v1/queues/${queue}/exchange`, body);
      expect(status).toBe(400);
    }
  });

  it('runs each of eight threads in single file with sixty-four workers', async () => {
    const queue = await here.makeQueue();
    const perThread = 25;
    const tasks = Array.from({ length: 8 * perThread }, (_, index) => ({
      threadId: `${queue}-${index % 8}`,
    }));
    await here.enqueueBatch(queue, tasks);
    const inHand = new Set<string>();
    const taken: string[] = [];
    const work = async (workerId: string): Promise<void> => {
      let held: { id: string; leaseToken: string; threadId: string | null }[] = [];
      while (taken.length < tasks.length || held.length > 0) {
        // From here on another worker can claim from the thread.
        for (const { threadId } of held) inHand.delete(threadId ?? '');
        const complete = held.map(({ id, leaseToken }) => ({ id, leaseToken }));
        const answer = await exchange(queue, { complete, dequeue: { workerId, waitMs: 50 } });
        expect(answer.complete.map(({ status }) => status)).toEqual(held.map(() => 'ok'));
        held = answer.tasks;
        for (const { threadId, id } of held) {
          expect(inHand.has(threadId ?? '')).toBe(false);
          inHand.add(threadId ?? '');
          taken.push(id);
        }
      }
    };
    await Promise.all(Array.from({ length: 64 }, (_, index) => work(`w${index}`)));
    expect(new Set(taken).size).toBe(tasks.length);
    expect(taken).toHaveLength(tasks.length);
  });
});

describe('A result', () => {
  it('of the largest size is kept exactly, and one byte more is refused', async () => {
    const queue = await here.makeQueue();
    const { id } = await here.enqueue(queue);
    const held = await here.takeOne(queue);
    const largest = 'a'.repeat(limits.resultBytes - 2);
    const { status, body } = await spool.call<Problem>('POST', `/v1/tasks/${id}/complete`, {
      leaseToken: held.leaseToken,
      result: `${largest}a`,
    });
    expect([status, body.code]).toEqual([413, 'payload_too_large']);
    expect(await here.complete([held], { result: largest })).toMatchObject([{ status: 'ok' }]);
    expect((await here.task(id)).result).toBe(largest);
  });
});
