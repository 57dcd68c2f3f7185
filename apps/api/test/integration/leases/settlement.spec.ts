import { describe, expect, it } from '@jest/globals';
import { type LeasedTask, limits, type Problem } from '@spool/contracts';
import * as fc from 'fast-check';
import { freshName } from '@spool/test-bed/support/spool.js';
import {
  hourMs,
  idsOf,
  leasesOf,
  noBackoff,
  setUpReplica,
  type TaskLease,
} from '@spool/test-bed/support/task-calls.js';

const { spool, here } = setUpReplica();

describe('A token that has settled its task', () => {
  it('R12: gets its outcome from every repeated call until retention ends', async () => {
    const queue = await here.makeQueue({ backoff: noBackoff });
    const endings = {
      completed: (held: TaskLease[]) => here.complete(held),
      retrying: (held: TaskLease[]) => here.fail(held),
      dead: (held: TaskLease[]) => here.fail(held, { retryable: false }),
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
    const queue = await here.makeQueue({ backoff: noBackoff, maxAttempts: 2 });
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

const completeAndTake = async (
  queue: string,
  held: readonly TaskLease[],
  wanted: { max: number; types?: string[] },
) => {
  return (await here.exchange(queue, { complete: leasesOf(held), dequeue: { workerId: 'w', ...wanted } }))
    .tasks;
};

describe('An exchange', () => {
  it.each(['scheduled', 'fair'] as const)(
    'claims what a completion and then a dequeue do: %s',
    async (ordering) => {
      const task = fc.record({
        threadId: fc.constantFrom(null, null, ...'abcdefgh'.split('')),
        priority: fc.constantFrom(4, 5, 5),
        type: fc.constantFrom('mail', 'bill'),
        delayMs: fc.constantFrom(0, 0, 0, 0, hourMs),
      });
      // Another seed may delay so many heads that too few steps remain.
      const given = (await fc.sample(task, { numRuns: 70, seed: 1 })).map((one, payload) => ({
        ...one,
        payload,
      }));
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
    ['its queue is paused', (queue: string) => here.pause(queue)],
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
    const { tasks: held } = await here.exchange(queue, { dequeue: { workerId: 'w' } });
    expect(idsOf(held)).toEqual([first?.id]);
    const next = await here.exchange(queue, {
      complete: leasesOf(held),
      dequeue: { workerId: 'w', max: 10 },
    });
    expect(next.complete).toEqual([{ id: first?.id, status: 'ok', promoted: second?.id }]);
    expect(idsOf(next.tasks)).toEqual([second?.id]);
    expect(BigInt(next.tasks[0]?.leaseToken ?? 0)).toBeGreaterThan(BigInt(held[0]?.leaseToken ?? 0));
  });

  it('fails one task, completes another, and claims the retried one', async () => {
    const queue = await here.makeQueue({ backoff: noBackoff });
    await here.enqueueBatch(queue, [{}, {}]);
    const { tasks: held } = await here.exchange(queue, { dequeue: { workerId: 'w', max: 2 } });
    const [good, bad] = held;
    const response = await here.exchange(queue, {
      complete: [{ id: good?.id ?? '', leaseToken: good?.leaseToken ?? '' }],
      fail: [{ id: bad?.id ?? '', leaseToken: bad?.leaseToken ?? '', error: { message: 'again' } }],
      dequeue: { workerId: 'w', max: 2 },
    });
    expect(response.complete).toEqual([{ id: good?.id, status: 'ok' }]);
    expect(response.fail).toMatchObject([{ id: bad?.id, status: 'ok', outcome: 'retrying' }]);
    expect(response.tasks).toMatchObject([{ id: bad?.id, attempt: 2 }]);
  });

  it('waits only when it settles nothing', async () => {
    const queue = await here.makeQueue();
    await here.enqueue(queue);
    const { tasks: held } = await here.exchange(queue, { dequeue: { workerId: 'w' } });
    const dequeue = { workerId: 'w', waitMs: 20_000 };
    const items = leasesOf(held);
    expect((await here.exchange(queue, { complete: items, dequeue })).tasks).toEqual([]);

    const waiting = here.exchange(queue, { complete: items, dequeue });
    const late = await here.enqueue(queue);
    const response = await waiting;
    expect(response.complete).toMatchObject([
      { status: 'error', code: 'already_settled', outcome: 'completed' },
    ]);
    expect(idsOf(response.tasks)).toEqual([late.id]);
  });

  it('settles in a paused queue, and claims nothing from it', async () => {
    const queue = await here.makeQueue();
    await here.enqueueBatch(queue, [{}, {}]);
    const { tasks: held } = await here.exchange(queue, { dequeue: { workerId: 'w' } });
    await here.pause(queue);
    const response = await here.exchange(queue, {
      complete: leasesOf(held),
      dequeue: { workerId: 'w' },
    });
    expect(response).toMatchObject({ complete: [{ status: 'ok' }], tasks: [] });
  });

  it('settles nothing when its queue does not exist', async () => {
    const queue = await here.makeQueue();
    await here.enqueue(queue);
    const { tasks: held } = await here.exchange(queue, { dequeue: { workerId: 'w' } });
    const items = leasesOf(held);
    const lost = await spool.call('POST', '/v1/queues/no-such-queue/exchange', {
      complete: items,
      dequeue: { workerId: 'w' },
    });
    expect(lost).toMatchObject({ status: 404, body: { code: 'queue_not_found' } });
    expect((await here.exchange(queue, { complete: items })).complete).toMatchObject([{ status: 'ok' }]);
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

  it('runs each of eight threads in single file with sixty-four workers @slow', async () => {
    const queue = await here.makeQueue();
    const perThread = 25;
    const tasks = Array.from({ length: 8 * perThread }, (_, index) => ({
      threadId: `${queue}-${index % 8}`,
    }));
    await here.enqueueBatch(queue, tasks);
    const inHand = new Set<string | null>();
    const taken: string[] = [];
    const work = async (workerId: string): Promise<void> => {
      for (let held: LeasedTask[] = []; taken.length < tasks.length || held.length > 0;) {
        // From here on another worker can claim from the thread.
        for (const { threadId } of held) inHand.delete(threadId);
        const response = await here.exchange(queue, {
          complete: leasesOf(held),
          dequeue: { workerId, waitMs: 400 },
        });
        expect(response.complete.map(({ status }) => status)).toEqual(held.map(() => 'ok'));
        held = response.tasks;
        for (const { threadId, id } of held) {
          expect(inHand.has(threadId)).toBe(false);
          inHand.add(threadId);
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

  it.each([86_400_000, 0])(
    'that is missing leaves its reason for a waiting caller, if completed tasks are kept %d ms',
    async (completedMs) => {
      const queue = await here.makeQueue({ retention: { completedMs } });
      const { id } = await here.enqueue(queue);
      const held = await here.takeOne(queue);
      await spool.call('GET', `/v1/tasks/${id}?waitMs=1`);
      await here.complete([held], { resultError: 'x'.repeat(limits.resultErrorBytes + 1) });
      const { body } = await spool.call('GET', `/v1/tasks/${id}?waitMs=1000`);
      expect(body).toMatchObject({ state: 'COMPLETED', resultError: 'x'.repeat(limits.resultErrorBytes) });
      expect(Object.keys(body).filter((name) => ['result', 'error'].includes(name))).toEqual([]);
    },
  );

  it('that is present has no reason for missing', async () => {
    const queue = await here.makeQueue();
    const { id } = await here.enqueue(queue);
    await here.complete([await here.takeOne(queue)], { result: null, resultError: 'It is too large.' });
    const { result, resultError } = await here.task(id);
    expect([result, resultError]).toEqual([null, undefined]);
  });
});
