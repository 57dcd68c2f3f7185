import { describe, expect, it, jest } from '@jest/globals';
import { queueConfiguration } from '@spool/contracts';
import { noAttributes } from '../../store/tasks/task-attributes.js';
import type { ClaimedTask } from '../claim/lease-tasks.js';
import type { ClaimRequest } from '../claim/claim-request.js';
import { LongPollQueue } from './long-poll-queue.js';
import { type Share, Waiter } from './waiter.js';
import type { ClaimResult } from '../claim/worker-calls.js';

const record = {
  id: 7,
  name: 'orders',
  configuration: queueConfiguration.parse({}),
  isPaused: false,
  mayHaveLanes: false,
  pauseReason: null,
  pausedAtMs: null,
  version: 1,
  createdAtMs: 0,
  updatedAtMs: 0,
};

const aTask = (id: string): ClaimedTask => ({
  attributes: noAttributes,
  id,
  threadId: null,
  type: null,
  attempt: 1,
  maxAttempts: 5,
  scheduledAtMs: 0,
  enqueuedAtMs: 0,
  payload: 'null',
  leaseToken: id,
  leaseExpiresAtMs: 0,
});

/** Runs everything that follows from a settled promise. */
const turn = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));

/** A transaction of a queue, which the test ends. */
interface Claim {
  readonly requests: readonly ClaimRequest[];
  /** Without tasks, a limit holds them back. */
  give(...shares: string[][]): Promise<void>;
  /** The same, and leaves no ready task. */
  drain(...shares: string[][]): Promise<void>;
  fail(error: Error): Promise<void>;
  findNoQueue(): Promise<void>;
  /** Finds nothing so far, behind many tasks of other types. */
  endUnfinished(): Promise<void>;
  loseAllToExpiry(): Promise<void>;
}

const setUp = () => {
  const claims: Claim[] = [];
  const queue = new LongPollQueue(
    (requests) =>
      new Promise<ClaimResult>((resolve, reject) => {
        const resolveWith = (result: ClaimResult): Promise<void> => {
          resolve(result);
          return turn();
        };
        claims.push({
          requests,
          give: (...shares) =>
            resolveWith({
              queue: record,
              shares: requests.map((_, index) => (shares[index] ?? []).map(aTask)),
              remainder: shares.flat().length > 0 ? 'ready' : 'blocked',
            }),
          drain: (...shares) =>
            resolveWith({
              queue: record,
              shares: requests.map((_, index) => (shares[index] ?? []).map(aTask)),
              remainder: 'empty',
            }),
          findNoQueue: () =>
            resolveWith({ queue: null, shares: requests.map(() => []), remainder: 'blocked' }),
          endUnfinished: () =>
            resolveWith({ queue: record, shares: requests.map(() => []), remainder: 'ready' }),
          loseAllToExpiry: () =>
            resolveWith({ queue: record, shares: requests.map(() => []), remainder: 'expired' }),
          fail: (error) => {
            reject(error);
            return turn();
          },
        });
      }),
  );
  const claimAt = (index: number): Claim => {
    const claim = claims[index];
    if (claim === undefined) throw new Error(`There were only ${claims.length} transactions.`);
    return claim;
  };
  const add = (
    workerId: string,
    { max = 1, waitMs = 0, disconnected = new AbortController().signal, ...more } = {},
  ) => {
    const waiter = new Waiter({ max, workerId, keepaliveTimeoutMs: null, ...more }, waitMs, disconnected);
    const caller: { response: string[] | 'no queue' | Error | undefined } = { response: undefined };
    const read = (share: Share) =>
      (caller.response = share === null ? 'no queue' : share.map(({ id }) => id));
    waiter.response.then(read, (error: Error) => (caller.response = error));
    queue.add(waiter);
    return caller;
  };
  return { queue, claims, claimAt, add };
};

const workersOf = ({ requests }: Claim): string[] => requests.map(({ workerId }) => workerId);
const patient = { waitMs: 60_000 };

describe('A long-poll queue', () => {
  it('serves the callers that arrive during a transaction together, in order', async () => {
    const { queue, claims, claimAt, add } = setUp();
    const callers = [add('first'), add('second', { max: 2 }), add('third')];
    expect(workersOf(claimAt(0))).toEqual(['first']);
    await claimAt(0).give(['1']);
    expect(claimAt(1).requests.map(({ workerId, max }) => [workerId, max])).toEqual([
      ['second', 2],
      ['third', 1],
    ]);
    await claimAt(1).give(['2', '3'], ['4']);
    expect(callers.map(({ response }) => response)).toEqual([['1'], ['2', '3'], ['4']]);
    expect([claims.length, queue.isAbandoned]).toEqual([2, true]);
  });

  it('serves no caller before one whose request does not fit into the same transaction', async () => {
    const { claimAt, add } = setUp();
    add('first');
    add('much', { max: 300 });
    add('more', { max: 300 });
    add('one');
    await claimAt(0).give(['1']);
    expect(workersOf(claimAt(1))).toEqual(['much']);
    await claimAt(1).give(['2']);
    expect(workersOf(claimAt(2))).toEqual(['more', 'one']);
  });

  it('responds at once to callers that do not wait, and keeps the others', async () => {
    const { queue, claimAt, add } = setUp();
    const waiting = add('waiting', patient);
    await claimAt(0).give([]);
    const hasty = add('hasty');
    await claimAt(1).give([], []);
    expect([hasty.response, waiting.response]).toEqual([[], undefined]);
    expect([queue.waitingCount, queue.queue?.id]).toEqual([1, record.id]);
    queue.close();
    await turn();
    expect(waiting.response).toEqual([]);
  });

  it('claims when it is notified, and serves the longest waiting caller first', async () => {
    const { queue, claims, claimAt, add } = setUp();
    const early = add('early', patient);
    await claimAt(0).give([]);
    const late = add('late', patient);
    await claimAt(1).give([], []);
    expect(claims).toHaveLength(2);
    queue.noteReady();
    expect(workersOf(claimAt(2))).toEqual(['early', 'late']);
    await claimAt(2).give(['1'], []);
    expect([early.response, late.response]).toEqual([['1'], undefined]);
    await claimAt(3).give([]);
    queue.close();
  });

  it('claims again after a notice during a transaction', async () => {
    const { queue, claims, claimAt, add } = setUp();
    const waiting = add('waiting', patient);
    queue.noteReady();
    await claimAt(0).give([]);
    expect(claims).toHaveLength(2);
    await claimAt(1).give(['1']);
    expect(waiting.response).toEqual(['1']);
  });

  it('goes on until a claim is finished, also for a caller that does not wait', async () => {
    const { queue, claims, claimAt, add } = setUp();
    const [hasty, other] = [add('hasty'), add('other')];
    await claimAt(0).endUnfinished();
    expect([hasty.response, claims.length]).toEqual([undefined, 2]);
    await claimAt(1).endUnfinished();
    await claimAt(2).give(['1']);
    await claimAt(3).give([]);
    expect([hasty.response, other.response, queue.isAbandoned]).toEqual([['1'], [], true]);
  });

  it('claims again if all tasks have expired, at most ten times in a row (E1)', async () => {
    const { claims, claimAt, add } = setUp();
    const lucky = add('lucky');
    for (let index = 0; index < 10; index += 1) await claimAt(index).loseAllToExpiry();
    await claimAt(10).give(['1']);
    expect(lucky.response).toEqual(['1']);
    expect([0, 1, 10].map((index) => claimAt(index).requests[0].expiredClaims)).toEqual([undefined, 1, 10]);

    for (const first of [11, 22]) {
      const unlucky = add('unlucky');
      for (let index = first; index <= first + 10; index += 1) await claimAt(index).loseAllToExpiry();
      expect([unlucky.response, claims.length]).toEqual([[], first + 11]);
    }
  });

  it('runs no transaction without a caller', async () => {
    const { queue, claims } = setUp();
    queue.noteReady();
    await turn();
    expect(claims).toEqual([]);
  });

  it('responds to every caller when there is no such queue', async () => {
    const { claimAt, add } = setUp();
    const callers = [add('hasty'), add('waiting', patient)];
    await claimAt(0).findNoQueue();
    await claimAt(1).findNoQueue();
    expect(callers.map(({ response }) => response)).toEqual(['no queue', 'no queue']);
  });

  it('rejects the callers of a failed transaction, and serves those behind them', async () => {
    const { claimAt, add } = setUp();
    const [first, next, behind] = [add('first'), add('next', patient), add('behind', { max: 500 })];
    await claimAt(0).fail(new Error('away'));
    expect(first.response).toEqual(new Error('away'));
    expect(workersOf(claimAt(1))).toEqual(['next']);
    await claimAt(1).fail(new Error('still away'));
    expect(next.response).toEqual(new Error('still away'));
    expect(workersOf(claimAt(2))).toEqual(['behind']);
    await claimAt(2).give(['1']);
    expect(behind.response).toEqual(['1']);
  });
});

describe('After a claim has drained the queue', () => {
  const ofLibrary = { ...patient, dequeueDigest: '00' };

  it('its other callers wait without a further claim, or get their empty response', async () => {
    const { queue, claims, claimAt, add } = setUp();
    const callers = [add('first'), add('served'), add('waiting', patient), add('hasty')];
    await claimAt(0).give(['1']);
    await claimAt(1).drain(['2']);
    expect(callers.map(({ response }) => response)).toEqual([['1'], ['2'], undefined, []]);
    expect([claims.length, queue.waitingCount]).toEqual([2, 1]);
    queue.close();
  });

  it('the next claim asks for few tasks, and for all once those are not enough', async () => {
    const { queue, claimAt, add } = setUp();
    for (let index = 0; index < 30; index += 1) add(`worker-${index}`, patient);
    await claimAt(0).give([]);
    await claimAt(1).drain();
    queue.noteReady();
    await claimAt(2).give(...claimAt(2).requests.map((_, index) => [`${index}`]));
    expect([claimAt(2).requests.length, claimAt(3).requests.length]).toEqual([8, 22]);
    await claimAt(3).drain();
    queue.close();
  });

  it.each([
    { count: 1, max: 1 },
    { count: 1, max: 40 },
    { count: 500, max: 1 },
  ])('$count new callers that want $max do not make the claim larger', async ({ count, max }) => {
    const { queue, claimAt, add } = setUp();
    for (let index = 0; index < 500; index += 1) add(`slot-${index}`, patient);
    await claimAt(0).give([]);
    await claimAt(1).drain();
    queue.noteReady();
    const callers = Array.from({ length: count }, (_, index) => add(`new-${index}`, { max }));
    await claimAt(2).drain(['1']);
    expect(claimAt(3).requests).toHaveLength(8);
    await claimAt(3).drain();
    expect(callers.map(({ response }) => response)).toEqual(callers.map(() => []));
    queue.close();
  });

  it('a caller that does not wait still gets a task that a small claim has left', async () => {
    const { queue, claimAt, add } = setUp();
    for (let index = 0; index < 10; index += 1) add(`slot-${index}`, patient);
    await claimAt(0).give([]);
    await claimAt(1).drain();
    const caller = add('new');
    await claimAt(2).give(...claimAt(2).requests.map((_, index) => [`${index}`]));
    await claimAt(3).drain(['8'], ['9'], ['10']);
    expect([claimAt(2).requests.length, caller.response]).toEqual([8, ['10']]);
    queue.close();
  });

  it.each([
    { who: 'a library continues its wait', request: ofLibrary, newClaims: 0 },
    { who: 'a library claims after a notice', request: ofLibrary, isNotified: true, newClaims: 1 },
    { who: 'a library claims if it does not wait', request: ofLibrary, next: { waitMs: 0 }, newClaims: 1 },
    { who: 'a plain caller claims', request: patient, newClaims: 1 },
  ])('$who', async ({ request, next, isNotified, newClaims }) => {
    const clock = jest.spyOn(performance, 'now').mockReturnValue(0);
    const { queue, claims, claimAt, add } = setUp();
    add('worker', { max: 8, ...request });
    await claimAt(0).drain();
    queue.noteReady();
    await claimAt(1).drain(['1']);
    if (isNotified) queue.noteReady();
    add('worker', { max: 7, ...request, ...next });
    clock.mockRestore();
    expect(claims).toHaveLength(2 + newClaims);
    queue.close();
  });

  it('a library joins waiting callers without a claim, and a plain caller with one', async () => {
    const { queue, claims, claimAt, add } = setUp();
    add('first', patient);
    await claimAt(0).drain();
    add('library', ofLibrary);
    expect([claims.length, queue.waitingCount]).toEqual([1, 2]);
    add('plain', patient);
    expect(claims).toHaveLength(2);
    queue.close();
  });
});

describe('A waiting caller', () => {
  it('gets no tasks when its wait ends', async () => {
    jest.useFakeTimers({ doNotFake: ['setImmediate'] });
    try {
      const { queue, claimAt, add } = setUp();
      const waiting = add('waiting', { waitMs: 1_000 });
      await claimAt(0).give([]);
      jest.advanceTimersByTime(999);
      await turn();
      expect(waiting.response).toBeUndefined();
      jest.advanceTimersByTime(1);
      await turn();
      expect([waiting.response, queue.isAbandoned]).toEqual([[], true]);
    } finally {
      jest.useRealTimers();
    }
  });

  it('is removed when it disconnects', async () => {
    const { queue, claims, claimAt, add } = setUp();
    const connection = new AbortController();
    const caller = add('caller', { ...patient, disconnected: connection.signal });
    await claimAt(0).give([]);
    connection.abort();
    await turn();
    expect([caller.response, queue.isAbandoned]).toEqual([[], true]);
    queue.noteReady();
    expect(claims).toHaveLength(1);
  });

  it('still gets its tasks when it disconnects during the transaction: they have to be handed back', async () => {
    const { claimAt, add } = setUp();
    const connection = new AbortController();
    const caller = add('caller', { ...patient, disconnected: connection.signal });
    connection.abort();
    await turn();
    expect(caller.response).toBeUndefined();
    await claimAt(0).give(['1']);
    expect(caller.response).toEqual(['1']);
  });

  it('is in no further claim when it disconnects during one that serves only another caller', async () => {
    const { claims, claimAt, add } = setUp();
    const connection = new AbortController();
    add('first');
    add('second');
    const caller = add('caller', { ...patient, disconnected: connection.signal });
    await claimAt(0).give(['1']);
    connection.abort();
    await claimAt(1).give(['2'], []);
    expect([caller.response, claims.length]).toEqual([[], 2]);
  });

  it('gets nothing when it disconnected before its turn', async () => {
    const { queue, claims, claimAt, add } = setUp();
    const connection = new AbortController();
    add('first');
    const caller = add('caller', { disconnected: connection.signal });
    connection.abort();
    await claimAt(0).give(['1']);
    expect([caller.response, claims.length, queue.isAbandoned]).toEqual([[], 1, true]);
  });

  it('gets nothing when it had disconnected before', async () => {
    const { queue, claims, add } = setUp();
    const caller = add('caller', { ...patient, disconnected: AbortSignal.abort() });
    await turn();
    expect([caller.response, claims.length, queue.isAbandoned]).toEqual([[], 0, true]);
  });
});

describe('A long-poll queue that closes', () => {
  it('responds to waiting callers, serves those that were not served yet, and lets none wait any more', async () => {
    const { queue, claimAt, add } = setUp();
    const waiting = add('waiting', patient);
    await claimAt(0).give([]);
    const unserved = add('unserved', patient);
    queue.close();
    await claimAt(1).give([], ['1']);
    await claimAt(2).give([]);
    expect([waiting.response, unserved.response]).toEqual([[], ['1']]);
    const late = add('late', patient);
    await claimAt(3).give([]);
    expect([late.response, queue.isAbandoned]).toEqual([[], true]);
  });
});

describe('After a wait has ended in an empty queue, the next caller', () => {
  it.each([
    { does: 'waits without a claim', newClaims: 0 },
    { does: 'claims if it is another worker', workerId: 'another' },
    { does: 'claims if it does not wait', waitMs: 0 },
    { does: 'claims if its wait is short', waitMs: 999 },
    { does: 'claims if it comes late', afterMs: 250 },
    { does: 'claims after a notice, even if an older poll ends later', isNotified: true },
  ])('$does', async ({ workerId = 'worker', waitMs = 1_000, afterMs = 249, isNotified, newClaims = 1 }) => {
    jest.useFakeTimers({ doNotFake: ['setImmediate'] });
    try {
      const { queue, claims, claimAt, add } = setUp();
      add('worker', { waitMs: 1_000 });
      await claimAt(0).drain();
      jest.advanceTimersByTime(1_000 + afterMs);
      if (isNotified) queue.noteReady();
      queue.notePolled('empty');
      add(workerId, { waitMs });
      expect(claims).toHaveLength(1 + newClaims);
    } finally {
      jest.useRealTimers();
    }
  });
});

describe('A freed slot', () => {
  it.each([
    ['starts a claim in a blocked queue', (claim) => claim.give([]), 2],
    ['starts no claim in an empty queue', (claim) => claim.drain(), 1],
  ])('%s', async (_, end, count) => {
    const { queue, claims, claimAt, add } = setUp();
    add('worker', patient);
    await end(claimAt(0));
    queue.noteSlotFreed();
    expect(claims).toHaveLength(count);
    queue.close();
  });

  it('starts another claim behind a running one, which may have missed it', async () => {
    const { queue, claims, claimAt, add } = setUp();
    add('worker', patient);
    queue.noteSlotFreed();
    await claimAt(0).give([]);
    expect(claims).toHaveLength(2);
    queue.close();
  });
});
