import { describe, expect, it } from '@jest/globals';
import type { LeasedTask } from '@spool/contracts';
import { expireLeases } from '@spool/test-bed/support/eventually.js';
import { workOff } from '@spool/test-bed/support/operation-calls.js';
import { freshName } from '@spool/test-bed/support/spool.js';
import { idsOf, noBackoff, okOf, setUpReplicas } from '@spool/test-bed/support/task-calls.js';
import { generousMs } from '../../support/timing.js';

const { spool, here, elsewhere } = setUpReplicas();

const longAgo = '2026-01-01T00:00:00.000Z';

const sorted = (ids: Iterable<string>): string[] => [...ids].sort();

/** Sorts ids by `(scheduledAt, id)`. */
const inRunningOrder = async (ids: readonly string[]): Promise<string[]> => {
  const tasks = await Promise.all(ids.map((id) => here.task(id)));
  return idsOf(
    tasks.sort(
      (left, right) =>
        left.scheduledAt.localeCompare(right.scheduledAt) || Number(left.id) - Number(right.id),
    ),
  );
};

describe('A thread in single file', () => {
  it('a dequeue claims one member of a thread with two due members, beside other heads and free tasks', async () => {
    const queue = await here.makeQueue({ backoff: noBackoff });
    const [threadId, otherThread] = [freshName('thread'), freshName('thread')];
    const retried = await here.enqueue(queue, { threadId });
    await here.fail([await here.takeOne(queue)]);
    const newer = await here.enqueue(queue, { threadId });
    const otherHead = await here.enqueue(queue, { threadId: otherThread });
    const otherWaiting = await here.enqueue(queue, { threadId: otherThread });
    const free = await here.enqueueBatch(queue, [{}, {}, {}]);

    const taken = await here.dequeue(queue, { max: 10 });
    expect(idsOf(taken)).toEqual([retried.id, otherHead.id, ...idsOf(free)]);
    expect(await elsewhere.dequeue(queue, { max: 10 })).toEqual([]);
    await here.complete(taken);
    const next = await elsewhere.dequeue(queue, { max: 10 });
    expect(idsOf(next)).toEqual([newer.id, otherWaiting.id]);
    await here.complete(next);
  });

  it('no other member becomes dequeuable while one is IN_PROGRESS', async () => {
    const queue = await here.makeQueue({ backoff: { type: 'fixed', initialMs: 500 }, maxAttempts: 2 });
    const threadId = freshName('thread');
    const expectNobody = async (): Promise<void> => {
      expect(await elsewhere.dequeue(queue, { max: 10 })).toEqual([]);
      expect(await here.dequeue(queue, { max: 10 })).toEqual([]);
    };
    const dead = await here.enqueue(queue, { threadId });
    await here.fail([await here.takeOne(queue)], { retryable: false });
    const backedOff = await here.enqueue(queue, { threadId });
    await here.fail([await here.takeOne(queue)]);
    const holder = await here.enqueue(queue, { threadId, scheduledAt: longAgo });
    const held = await here.takeOne(queue);
    expect(held.id).toBe(holder.id);

    const scheduled = await here.enqueue(queue, { threadId, delayMs: 400 });
    await expectNobody();
    const { newId: restartedId } = okOf(await here.restart({ ids: [dead.id] }));
    await expectNobody();
    const early = await here.enqueueBatch(
      queue,
      ['2026-01-01T00:00:01.000Z', '2025-12-31T00:00:00.000Z', '2025-12-31T00:00:00.000Z'].map(
        (scheduledAt) => ({ threadId, scheduledAt }),
      ),
    );
    await expectNobody();
    const [first, second, third] = idsOf(early);
    await here.delete([second ?? '']);
    await expectNobody();
    const { status } = await here.call('PATCH', `/v1/tasks/${first}`, {
      scheduledAt: '2025-12-30T00:00:00.000Z',
    });
    expect(status).toBe(200);
    // Long enough for the schedule and the backoff to become due.
    expect(await elsewhere.dequeue(queue, { max: 10, waitMs: 700 })).toEqual([]);
    for (const id of [backedOff.id, scheduled.id]) expect((await here.task(id)).phase).toBe('waiting');

    const line = await inRunningOrder([first ?? '', third ?? '', restartedId, backedOff.id, scheduled.id]);
    expect(line.slice(0, 2)).toEqual([first, third]);
    expect(await here.complete([held])).toEqual([{ id: holder.id, status: 'ok', promoted: first }]);
    expect(await workOff(elsewhere, queue)).toEqual(line);
    expect(await here.thread(threadId)).toBeNull();
  });
});

/** Enqueues three members whose times are a second apart; returns their ids. */
const enqueueThree = async (queue: string): Promise<string[]> =>
  idsOf(
    await here.enqueueBatch(
      queue,
      [0, 1, 2].map((second) => ({ threadId: queue, scheduledAt: `2026-01-01T00:00:0${second}Z` })),
    ),
  );

describe('A failed member', () => {
  it('runs after its siblings during a backoff of 60 s', async () => {
    const queue = await here.makeQueue({ backoff: { type: 'fixed', initialMs: 60_000 } });
    const [a, b, c] = await enqueueThree(queue);
    const [failed] = await here.fail([await here.takeOne(queue)]);
    expect(failed).toMatchObject({ id: a, outcome: 'retrying', promoted: b });
    for (const expected of [b, c]) {
      const taken = await here.dequeue(queue, { max: 10 });
      expect(idsOf(taken)).toEqual([expected]);
      await here.complete(taken);
    }
    const returning = await here.task(a ?? '');
    const [attempt] = returning.history;
    expect(returning).toMatchObject({ state: 'ENQUEUED', phase: 'backoff', attempt: 1 });
    expect(Date.parse(returning.scheduledAt) - Date.parse(attempt?.endedAt ?? '')).toBe(60_000);
    expect(await here.dequeue(queue, { max: 10 })).toEqual([]);
    await here.delete([a ?? '']);
  });

  it('does not overtake an earlier sibling without a backoff', async () => {
    const queue = await here.makeQueue({ backoff: noBackoff });
    const [a, b, c] = await enqueueThree(queue);
    await here.fail([await here.takeOne(queue)]);
    expect(await workOff(here, queue)).toEqual([b, c, a]);
  });

  it('runs before a later sibling', async () => {
    const queue = await here.makeQueue({ backoff: { type: 'fixed', initialMs: 1_000 } });
    const threadId = freshName('thread');
    const [a, b] = await here.enqueueBatch(queue, [
      { threadId, scheduledAt: longAgo },
      { threadId },
      { threadId, delayMs: 600_000 },
    ]);
    const { scheduledAt: retryAt } = okOf(await here.fail([await here.takeOne(queue)]));
    await here.complete(await here.dequeue(queue, { max: 10 }));
    expect((await here.task(b?.id ?? '')).state).toBe('COMPLETED');
    const back = await elsewhere.takeOne(queue, { waitMs: 2 * generousMs });
    expect(back).toMatchObject({ id: a?.id, attempt: 2 });
    const { lease } = await here.task(back.id);
    const lateMs = Date.parse(lease?.startedAt ?? '') - Date.parse(retryAt ?? '');
    expect(lateMs).toBeGreaterThanOrEqual(0);
    expect(lateMs).toBeLessThan(generousMs);
    await here.complete([back]);
  });

  it('runs after its siblings of the same time after a lapse, in 100 threads', async () => {
    const queue = await here.makeQueue({ backoff: noBackoff });
    const threads = Array.from({ length: 100 }, () => freshName('thread'));
    const tasks = await here.enqueueBatch(
      queue,
      ['A', 'B', 'C'].flatMap((payload) =>
        threads.map((threadId) => ({ threadId, payload, scheduledAt: longAgo })),
      ),
    );
    const waves: string[][] = [];
    const takeWave = async (): Promise<LeasedTask[]> => {
      const wave: LeasedTask[] = [];
      while (wave.length < 100) {
        const taken = await elsewhere.dequeue(queue, { max: 100, waitMs: 5_000 });
        if (taken.length === 0) throw new Error(`Only ${wave.length} of 100 threads offered a head.`);
        wave.push(...taken);
      }
      waves.push(sorted(idsOf(wave)));
      return wave;
    };
    await expireLeases(spool, idsOf(await takeWave()));
    for (let left = 3; left > 0; left -= 1) await here.complete(await takeWave());
    const expected = [0, 100, 200, 0].map((from) => sorted(idsOf(tasks.slice(from, from + 100))));
    expect(waves).toEqual(expected);
  });
});

describe('The last member of a thread', () => {
  const endings = {
    completed: (task: LeasedTask) => here.complete([task]),
    deleted: (task: LeasedTask) => here.delete([task.id]),
  };

  it.each(['completed', 'deleted'] as const)(
    'a member enqueued while the only one is %s can be dequeued at once, 250 times @slow',
    async (ending) => {
      const queue = await here.makeQueue();
      for (let round = 0; round < 5; round += 1) {
        const threads = Array.from({ length: 50 }, () => freshName('thread'));
        await here.enqueueBatch(
          queue,
          threads.map((threadId) => ({ threadId })),
        );
        const taken = await here.dequeue(queue, { max: 50 });
        expect(taken).toHaveLength(50);
        const inserts: string[] = [];
        await Promise.all(
          taken.flatMap((task) => [
            endings[ending](task),
            elsewhere
              .enqueue(queue, { threadId: task.threadId })
              .then((newcomer) => inserts.push(newcomer.id)),
          ]),
        );
        const next = await here.dequeue(queue, { max: 100 });
        expect(sorted(idsOf(next))).toEqual(sorted(inserts));
        await here.complete(next);
        expect(await here.thread(threads[0] ?? '')).toBeNull();
      }
    },
  );
});

describe('100 threads at once', () => {
  it('each has its next head dequeuable at the response of complete', async () => {
    const turns = 6;
    const queue = await here.makeQueue();
    const threads = Array.from({ length: 100 }, () => freshName('thread'));
    const everyTurn = Array.from({ length: turns }, (_, turn) => turn);
    await here.enqueueBatch(
      queue,
      everyTurn.flatMap((turn) => threads.map((threadId) => ({ threadId, payload: turn }))),
    );
    let heads = await here.dequeue(queue, { max: 100 });
    for (const turn of everyTurn.slice(1)) {
      const promoted: string[] = [];
      // A dequeue follows each completion at once: one of them finds no task if a promotion is late.
      heads = await Promise.all(
        heads.map(async (head) => {
          promoted.push(okOf(await here.complete([head])).promoted ?? '');
          return await elsewhere.takeOne(queue);
        }),
      );
      expect(sorted(idsOf(heads))).toEqual(sorted(promoted));
      expect(heads.map(({ payload }) => payload)).toEqual(threads.map(() => turn));
    }
    await here.complete(heads);
    expect(await here.tasks({ queue, state: 'ENQUEUED' })).toEqual([]);
  });
});
