import { setTimeout as pause } from 'node:timers/promises';
import { afterAll, beforeAll, describe, expect, it, jest } from '@jest/globals';
import { type LeasedTask, limits, type Problem } from '@spool/contracts';
import { byHand, countStatements, holdOpen } from '@spool/test-bed/support/database-faults.js';
import { workOff } from '@spool/test-bed/support/operation-calls.js';
import { freshName } from '@spool/test-bed/support/spool.js';
import {
  hourMs,
  idsOf,
  okOf,
  repeat,
  setUpReplicas,
  untilWaiting,
} from '@spool/test-bed/support/task-calls.js';
import { setUpTimers, steadyTransactions } from '@spool/test-bed/support/timers.js';
import { LongPollQueue } from '../../../src/core/long-poll/long-poll-queue.js';
import { LongPollQueues } from '../../../src/core/long-poll/long-poll-queues.js';
import { Database } from '../../../src/database/database.js';
import { readInstallationNumbers } from '../../../src/store/monitoring/installation-numbers.js';
import { openRequest } from '../../support/fuzz-requests.js';
import { generousMs } from '../../support/timing.js';

const { spool, here, elsewhere } = setUpReplicas();
const timers = setUpTimers();

const waitMs = 20_000;

interface Delivery {
  readonly task: LeasedTask;
  /** Since 1970, by this machine's clock, which the database shares. */
  readonly atMs: number;
}

/** Waits on this replica for a task. */
const waitHere = async (queue: string): Promise<Delivery> => {
  const [task] = await here.dequeue(queue, { waitMs });
  if (task === undefined) throw new Error(`No task came into ${queue}.`);
  return { task, atMs: Date.now() };
};

describe('The order over a queue', () => {
  /** Runs the ready tasks one by one; returns their payloads. */
  const workOneByOne = async (queue: string): Promise<unknown[]> => {
    const [task] = await here.dequeue(queue);
    if (task === undefined) return [];
    await here.complete([task]);
    return [task.payload, ...(await workOneByOne(queue))];
  };

  it.each([
    ['scheduled', 'runs a long thread before later threads', 'aaabbbc'],
    ['fair', 'gives a long thread one turn at a time', 'abcabab'],
  ] as const)('%s: %s', async (ordering, _, order) => {
    const queue = await here.makeQueue({ ordering, threadScope: 'queue' });
    await here.enqueueBatch(
      queue,
      'aaabbb'.split('').map((name) => ({ threadId: name, payload: name })),
    );
    await here.enqueue(queue, { threadId: 'c', payload: 'c' });
    expect((await workOneByOne(queue)).join('')).toBe(order);
  });

  it('fair: ignores a time in the past, with and without a thread', async () => {
    const queue = await here.makeQueue({ ordering: 'fair' });
    const past = { scheduledAt: '2026-01-01T00:00:00.000Z' };
    const [first] = idsOf(await here.enqueueBatch(queue, [{}]));
    const [free, threaded] = idsOf(
      await here.enqueueBatch(queue, [past, { ...past, threadId: freshName('thread') }]),
    );
    expect(idsOf(await here.dequeue(queue, { max: 3 }))).toEqual([first, free, threaded]);
  });

  it('fair: keeps the order within a thread and the times of tasks', async () => {
    const queue = await here.makeQueue({ ordering: 'fair' });
    const threadId = freshName('thread');
    const ids = idsOf(
      await here.enqueueBatch(queue, [
        { threadId, scheduledAt: '2026-01-01T00:00:01.000Z' },
        { threadId, scheduledAt: '2026-01-01T00:00:00.000Z' },
        { threadId, delayMs: hourMs },
        { threadId },
      ]),
    );
    expect(await workOff(here, queue)).toEqual([ids[1], ids[0], ids[3]]);
    expect(await here.task(ids[2] ?? '')).toMatchObject({ phase: 'scheduled' });
  });
});

describe('A dequeue whose caller hangs up', () => {
  const insertLeaseOf = `
    INSERT INTO leases (slot, task_id, queue_id, worker_id, started_at, expires_at)
    SELECT COALESCE(thread_key, UNHEX(LPAD(HEX(id), 32, '0'))), id, queue_id, 'outside', NOW(3), NOW(3)
    FROM tasks WHERE id = ?`;

  it.each([
    { what: 'a thread’s head', isThreaded: true },
    { what: 'a free task', isThreaded: false },
  ])('before the response leaves $what unchanged', async ({ isThreaded }) => {
    timers.set(steadyTransactions);
    const queue = await here.makeQueue();
    const threadId = isThreaded ? freshName('thread') : null;
    const task = await here.enqueue(queue, { threadId });
    const behind = await here.enqueue(queue, { threadId, delayMs: hourMs });
    const inTheWay = await holdOpen(spool, insertLeaseOf, [task.id]);
    const request = await openRequest(spool, `/v1/queues/${queue}/dequeue`, {
      workerId: 'disconnected',
      max: 10,
    });
    await inTheWay.untilBlocked('INSERT INTO leases');
    await request.hangUp();
    await inTheWay.end();

    const back = await elsewhere.takeOne(queue, { workerId: 'present', waitMs: 10_000 });
    expect(back).toMatchObject({ id: task.id, attempt: 1, scheduledAt: task.scheduledAt });
    const { history } = await here.task(task.id);
    expect(history.map(({ workerId }) => workerId)).toEqual(['present']);
    await here.complete([back]);
    await here.delete([behind.id]);
  });

  it('during the wait claims no later task', async () => {
    const queue = await here.makeQueue();
    const waiting = { workerId: 'disconnected', waitMs: 20_000 };
    const request = await openRequest(spool, `/v1/queues/${queue}/dequeue`, waiting);
    await untilWaiting(spool, queue);
    await request.hangUp();
    const { id } = await here.enqueue(queue);
    expect(await here.task(id)).toMatchObject({ state: 'ENQUEUED', phase: 'ready', attempt: 0 });
    const [taken] = await here.dequeue(queue);
    expect(taken).toMatchObject({ id, attempt: 1 });
    await here.complete(taken === undefined ? [] : [taken]);
  });
});

describe('A waiting dequeue', () => {
  const rounds = 9;

  const callers = () => spool.application.app.get(LongPollQueues);
  let looks: () => number;
  /** By queue: the replica's count of looks for tasks when it woke the caller; null until then. */
  const wakes = new Map<string, number | null>();

  beforeAll(() => {
    looks = countStatements(spool.database, /AS queue_id, TIMESTAMPDIFF/);
    // An enqueue on this replica serves the callers by its own claim.
    for (const name of ['noteReady', 'serveBy']) {
      const wakeUp = Reflect.get(LongPollQueue.prototype, name);
      jest.spyOn(LongPollQueue.prototype, name).mockImplementation(function (this: LongPollQueue, ...given) {
        for (const [queue, wake] of wakes)
          if (wake === null && this.waitingCount > 0 && callers().find(queue) === this)
            wakes.set(queue, looks());
        wakeUp.apply(this, given);
      });
    }
  });

  afterAll(() => void jest.restoreAllMocks());

  /**
   * Starts a wait. The returned function expects that the next looks find a task that is ready, or due at a time.
   * `long-poll-queues.spec.ts` tests when the replica looks.
   */
  const startWait = (queue: string) => {
    wakes.set(queue, null);
    const waiting = waitHere(queue);
    return async (dueAt?: string): Promise<LeasedTask> => {
      const readyAtMs = dueAt === undefined ? Date.now() : Date.parse(dueAt);
      await pause(Math.max(0, readyAtMs - Date.now()));
      const before = looks();
      const { task, atMs } = await waiting;
      // A caller that comes after the due time is never woken.
      expect((wakes.get(queue) ?? before) - before).toBeLessThanOrEqual(3);
      expect(atMs).toBeGreaterThanOrEqual(Date.parse(dueAt ?? task.scheduledAt));
      expect(atMs - readyAtMs).toBeLessThan(generousMs);
      return task;
    };
  };

  it('responds at once to an enqueue on its own replica', async () => {
    timers.hold('nextPoll');
    const queue = await here.makeQueue();
    for (let round = 0; round < rounds; round += 1) {
      const expectPromptTask = startWait(queue);
      await untilWaiting(spool, queue);
      await here.enqueue(queue);
      expect(wakes.get(queue)).not.toBeNull();
      await here.complete([await expectPromptTask()]);
    }
  });

  it('responds soon to an enqueue on another replica', async () => {
    const queue = await here.makeQueue();
    const before = looks();
    for (let round = 0; round < rounds; round += 1) {
      const expectPromptTask = startWait(queue);
      await untilWaiting(spool, queue);
      await elsewhere.enqueue(queue);
      await here.complete([await expectPromptTask()]);
    }
    expect(looks()).toBeGreaterThan(before);
  });

  it('responds at the time of a head that is due in three seconds, enqueued before or during the wait', async () => {
    const [before, during] = [await here.makeQueue(), await here.makeQueue()];
    const early = await elsewhere.enqueue(before, { delayMs: 3_000 });
    const [expectEarly, expectLate] = [startWait(before), startWait(during)];
    await untilWaiting(spool, during);
    const late = await elsewhere.enqueue(during, { threadId: freshName('thread'), delayMs: 3_000 });
    const tasks = await Promise.all([expectEarly(early.scheduledAt), expectLate(late.scheduledAt)]);
    expect(idsOf(tasks)).toEqual([early.id, late.id]);
  });

  const routes = {
    'a sibling is completed': (held: LeasedTask) => elsewhere.complete([held]),
    'a sibling is deleted': (held: LeasedTask) => elsewhere.delete([held.id]),
    'a sibling dies': (held: LeasedTask) => elsewhere.fail([held], { retryable: false }),
  };

  it.each(Object.entries(routes))('responds when %s on another replica', async (_what, settle) => {
    const { queue, second } = await here.makePair();
    const held = await here.takeOne(queue);
    const expectPromptTask = startWait(queue);
    await untilWaiting(spool, queue);
    await settle(held);
    expect((await expectPromptTask()).id).toBe(second);
  });

  it('responds at the time of a retry, and after a restart and a release', async () => {
    const queue = await here.makeQueue({ backoff: { type: 'fixed', initialMs: 300 }, maxAttempts: 2 });
    await here.enqueue(queue);
    const first = await here.takeOne(queue);
    const expectRetry = startWait(queue);
    await untilWaiting(spool, queue);
    const second = await expectRetry(okOf(await elsewhere.fail([first])).scheduledAt ?? '');
    expect(second).toMatchObject({ id: first.id, attempt: 2 });

    let waiting = waitHere(queue);
    await untilWaiting(spool, queue);
    await elsewhere.fail([second]);
    await elsewhere.restart({ ids: [first.id] });
    const restarted = await waiting;
    expect(restarted.task.attempt).toBe(1);

    waiting = waitHere(queue);
    await untilWaiting(spool, queue);
    await elsewhere.release([restarted.task]);
    expect((await waiting).task).toMatchObject({ id: restarted.task.id, attempt: 1 });
  });

  it('returns no task at the end of its wait', async () => {
    const queue = await here.makeQueue();
    const waitIn = jest.spyOn(callers(), 'waitIn');
    const start = performance.now();
    expect(await here.dequeue(queue, { waitMs: 400 })).toEqual([]);
    const tookMs = performance.now() - start;
    expect(tookMs).toBeGreaterThanOrEqual(400);
    expect(tookMs).toBeLessThan(generousMs);
    expect(waitIn.mock.calls).toMatchObject([[queue, { waitMs: 400 }]]);
  });

  it('serves callers in their order', async () => {
    const queue = await here.makeQueue();
    const served: number[] = [];
    const waiting: Promise<unknown>[] = [];
    for (const number of [0, 1, 2, 3]) {
      waiting.push(waitHere(queue).then(() => served.push(number)));
      await untilWaiting(spool, queue, number + 1);
    }
    for (const number of [0, 1, 2, 3]) {
      await here.enqueue(queue);
      await waiting[number];
    }
    expect(served).toEqual([0, 1, 2, 3]);
  });
});

describe('A dequeue by type', () => {
  it('takes tasks of its types in order, and leaves the others as they are', async () => {
    const queue = await here.makeQueue();
    const types = ['fax', 'mail', null, 'MAIL', 'bill', 'mail'];
    const tasks = await here.enqueueBatch(
      queue,
      types.map((type) => ({ type })),
    );
    const [fax, first, untyped, upper, bill, last] = idsOf(tasks);

    expect(idsOf(await here.dequeue(queue, { max: 9, types: ['mail', 'bill', 'none'] }))).toEqual([
      first,
      bill,
      last,
    ]);
    expect(await here.dequeue(queue, { max: 9, types: ['mail', 'bill'] })).toEqual([]);
    expect(idsOf(await here.dequeue(queue, { max: 9, types: [null] }))).toEqual([untyped]);
    for (const id of [fax, upper])
      expect(await here.task(id ?? '')).toMatchObject({ phase: 'ready', attempt: 0, history: [] });
    expect(idsOf(await here.dequeue(queue, { max: 9 }))).toEqual([fax, upper]);
  });

  it('takes the first of its types behind others, as many as it asks for', async () => {
    const queue = await here.makeQueue();
    const others = repeat(300, { type: 'fax' });
    const tasks = await here.enqueueBatch(queue, [
      ...others,
      { type: 'mail' },
      ...others,
      ...repeat(3, { type: 'mail' }),
    ]);
    const mails = tasks.filter(({ type }) => type === 'mail');
    expect(idsOf(await here.dequeue(queue, { max: 2, types: ['mail'] }))).toEqual(idsOf(mails.slice(0, 2)));
    expect(idsOf(await here.dequeue(queue, { max: 50, types: ['mail'] }))).toEqual(idsOf(mails.slice(2)));
  });

  it('gets its own in an exchange, also of calls that arrive together', async () => {
    const queue = await here.makeQueue();
    await here.enqueueBatch(queue, [{ type: 'a' }, { type: 'b' }]);
    const held = await here.dequeue(queue, { max: 2 });
    await here.enqueueBatch(queue, [{ type: 'b' }, { type: 'a' }, { type: 'c' }]);
    const exchanged = await Promise.all(
      held.map((task) =>
        here.exchange(queue, {
          complete: [{ id: task.id, leaseToken: task.leaseToken }],
          dequeue: { max: 5, workerId: 'worker-1', types: [task.type] },
        }),
      ),
    );
    expect(exchanged.map(({ tasks }) => tasks.map(({ type }) => type))).toEqual([['a'], ['b']]);
    expect(exchanged.map(({ complete }) => complete[0]?.status)).toEqual(['ok', 'ok']);
  });

  it('waits behind the head of its thread, whatever type that has (R2)', async () => {
    const queue = await here.makeQueue();
    const threadId = freshName('thread');
    const [head, second] = await here.enqueueBatch(queue, [
      { threadId, type: 'fax' },
      { threadId, type: 'mail' },
    ]);
    expect(await here.dequeue(queue, { types: ['mail'] })).toEqual([]);
    expect((await here.explain(second?.id ?? '')).causes).toEqual([
      { code: 'behind_in_thread', taskId: head?.id, queue },
      { code: 'no_worker_for_type', taskId: head?.id, queue },
    ]);
    await here.complete(await here.dequeue(queue, { types: ['fax'] }));
    expect(idsOf(await here.dequeue(queue, { types: ['mail'] }))).toEqual([second?.id]);
  });

  it('names at most 200 types', async () => {
    const queue = await here.makeQueue();
    const request = { workerId: 'worker-1', types: Array.from({ length: limits.dequeueTypes }, String) };
    expect(await here.dequeue(queue, request)).toEqual([]);
    for (const types of [[...request.types, 'one-more'], [], ['']]) {
      const dequeue = { ...request, types };
      const responses = await Promise.all([
        here.call<Problem>('POST', `/v1/queues/${queue}/dequeue`, dequeue),
        here.call<Problem>('POST', `/v1/queues/${queue}/exchange`, { dequeue }),
      ]);
      for (const { status, body } of responses)
        expect([status, body.code]).toEqual([400, 'validation_failed']);
    }
  });

  it.each([0, 2_000])('fills its response with payloads of %d characters', async (characters) => {
    const queue = await here.makeQueue();
    await here.enqueueBatch(queue, repeat(100, { type: 'mail', payload: 'x'.repeat(characters) }));
    const held = await here.dequeue(queue, { types: ['mail'], max: 100 });
    expect(held).toHaveLength(100);
    await here.complete(held);
  });
});

describe('A waiting dequeue by type', () => {
  const waitFor = async (queue: string, types?: (string | null)[]): Promise<string | null> => {
    const { type } = await here.takeOne(queue, { waitMs, ...(types === undefined ? {} : { types }) });
    return type;
  };

  it('is not woken for other types, and does not consume their notices', async () => {
    timers.set(steadyTransactions);
    const queue = await here.makeQueue();
    const mail = waitFor(queue, ['mail']);
    await untilWaiting(spool, queue, 1, ['mail']);
    const untyped = waitFor(queue, [null]);
    await untilWaiting(spool, queue, 1, [null]);
    const claims = countStatements(spool.database, /INSERT INTO leases/);
    await here.enqueue(queue, { type: 'fax' });
    const any = waitFor(queue);
    expect(await any).toBe('fax');
    await here.enqueue(queue);
    expect(await untyped).toBeNull();
    await here.enqueue(queue, { type: 'mail' });
    expect(await mail).toBe('mail');
    expect(claims()).toBe(3);
  });

  it.each(['here', 'elsewhere'])('is served behind ready tasks of other types: %s', async (place) => {
    const calls = place === 'here' ? here : elsewhere;
    const queue = await here.makeQueue();
    await calls.enqueueBatch(queue, repeat(5, { type: 'fax' }));
    for (const type of ['mail', null]) {
      const waiting = waitFor(queue, [type]);
      await untilWaiting(spool, queue, 1, [type]);
      await calls.enqueue(queue, { type });
      expect(await waiting).toBe(type);
    }
    expect((await here.queue(queue)).counts).toMatchObject({ ready: 5, inProgress: 2 });
  });

  it('is served when a task of its type comes due, is retried or is promoted on another replica', async () => {
    const queue = await here.makeQueue({ backoff: { type: 'fixed', initialMs: 300 } });
    const threadId = freshName('thread');
    await elsewhere.enqueueBatch(queue, [
      { type: 'fax' },
      { type: 'mail', delayMs: 300 },
      { threadId, type: 'bill' },
      { threadId, type: 'mail' },
    ]);
    const due = await here.takeOne(queue, { types: ['mail'], waitMs });
    let waiting = here.takeOne(queue, { types: ['mail'], waitMs });
    await untilWaiting(spool, queue, 1, ['mail']);
    await elsewhere.fail([due]);
    const retried = await waiting;
    expect(retried).toMatchObject({ id: due.id, attempt: 2 });

    waiting = here.takeOne(queue, { types: ['mail'], waitMs });
    await untilWaiting(spool, queue, 1, ['mail']);
    await elsewhere.complete([await elsewhere.takeOne(queue, { types: ['bill'] })]);
    expect(await waiting).toMatchObject({ threadId, type: 'mail' });
  });

  it('is served after its queue is resumed', async () => {
    const queue = await here.makeQueue();
    await here.pause(queue);
    await here.enqueue(queue, { type: 'mail' });
    const waiting = waitFor(queue, ['mail']);
    await untilWaiting(spool, queue, 1, ['mail']);
    await here.resume(queue);
    expect(await waiting).toBe('mail');
  });
});

describe('Types that no worker asks for', () => {
  const numbersOf = async (queue: string) => {
    const { queues } = await spool.application.app.get(Database).read(readInstallationNumbers);
    return queues.find(({ name }) => name === queue);
  };
  /** The list of workers writes the buffered calls. */
  const flush = () => here.call('GET', '/v1/workers');

  it('are counted in the queue and in its metrics, and explained, until a worker asks for them', async () => {
    const queue = await here.makeQueue();
    const [, , fax] = await here.enqueueBatch(queue, [
      { type: 'fax' },
      { type: null },
      { type: 'fax' },
      { type: 'mail' },
      { type: 'fax', delayMs: 60_000 },
    ]);
    const id = fax?.id ?? '';
    expect(await here.queue(queue)).toMatchObject({ unhandledTypes: [] });
    expect((await here.explain(id)).causes).toEqual([{ code: 'no_worker_seen', queue }]);

    await here.dequeue(queue, { types: ['mail'] });
    await flush();
    expect((await here.queue(queue)).unhandledTypes).toEqual([
      { type: 'fax', ready: 2 },
      { type: null, ready: 1 },
    ]);
    expect(await numbersOf(queue)).toMatchObject({ workers: 1, unhandledTasks: 3 });
    expect((await here.explain(id)).causes).toEqual([{ code: 'no_worker_for_type', taskId: id, queue }]);

    await here.dequeue(queue, { workerId: 'worker-2', types: ['fax', 'mail'] });
    await flush();
    expect((await here.queue(queue)).unhandledTypes).toEqual([{ type: null, ready: 1 }]);
    expect((await here.explain(id)).causes).toEqual([]);

    // A worker that is busy with a long task does not dequeue.
    await byHand(
      spool,
      "UPDATE workers SET last_call_at = NOW(3) - INTERVAL 1 HOUR WHERE worker_id = 'worker-2'",
    );
    expect((await here.queue(queue)).unhandledTypes).toEqual([{ type: null, ready: 1 }]);

    // The same worker asks for every type from now on.
    await here.dequeue(queue, { workerId: 'worker-2' });
    await flush();
    expect((await here.queue(queue)).unhandledTypes).toEqual([]);
    expect(await numbersOf(queue)).toMatchObject({ workers: 2, unhandledTasks: 0 });
  });
});

// Last, because the check after each test reads every row.
describe('A dequeue by type behind many tasks of another type', () => {
  const past = '2001-01-01T00:00:00Z';
  const types = ['mail'];
  let queue: string;

  // On OceanBase the enqueues of a queue take turns, so the last of many concurrent batches would time out.
  const addFaxes = async (thousands: number) => {
    for (let added = 0; added < thousands; added += 1)
      await here.enqueueBatch(queue, repeat(1_000, { type: 'fax' }));
  };
  const takeMail = async () => idsOf(await here.dequeue(queue, { types }));

  beforeAll(async () => {
    queue = await here.makeQueue();
    await addFaxes(5);
  });

  it.each([{}, { scheduledAt: past }])('gets a task of another replica among 5,000: %j', async (time) => {
    const waiting = here.takeOne(queue, { types, waitMs });
    await untilWaiting(spool, queue, 1, types);
    const { id } = await elsewhere.enqueue(queue, { type: 'mail', ...time });
    expect((await waiting).id).toBe(id);
  });

  it('passes 21,000 once, also without a wait, and finds a task that its replica makes ready among them @slow', async () => {
    timers.set(steadyTransactions);
    timers.hold('nextPoll');
    await addFaxes(16);
    const behind = await here.enqueue(queue, { type: 'mail' });
    expect([await takeMail(), await takeMail()]).toEqual([[behind.id], []]);

    const looks = countStatements(spool.database, /r\.type IN/);
    const last = await here.enqueue(queue, { type: 'mail' });
    expect(await takeMail()).toEqual([last.id]);
    expect(looks()).toBeLessThan(5);

    const [, successor] = await here.enqueueBatch(
      queue,
      repeat(2, { type: 'mail', threadId: queue, scheduledAt: past }),
    );
    const { id, leaseToken } = await here.takeOne(queue, { types });
    expect(await takeMail()).toEqual([]);
    const fail = [{ id, leaseToken, retryable: false, error: { message: 'broken' } }];
    const { tasks } = await here.exchange(queue, { fail, dequeue: { workerId: 'w', types } });
    expect(idsOf(tasks)).toEqual([successor?.id]);
  });
});
