// @nightly It has many cases on a real database.
// @builds @spool/api
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { type Replica, startReplica } from '@spool/test-bed/replica.js';
import { byHand, countStatements, readRows } from '@spool/test-bed/support/database-faults.js';
import { eventually } from '@spool/test-bed/support/eventually.js';
import { makeDead } from '@spool/test-bed/support/operation-calls.js';
import { freshName } from '@spool/test-bed/support/spool.js';
import { hourMs, okOf, setUpReplica, TaskCalls } from '@spool/test-bed/support/task-calls.js';
import { readClock } from '../../../src/store/sql/clock.js';
import { generousMs } from '../../support/timing.js';

const { spool, here } = setUpReplica();

const second = 1_000;
const day = 86_400 * second;

/** seekdb copies the machine's clock only every 10 ms. */
const readDatabaseClock = () => spool.database.read(readClock);

/** Expects a time that lies `offsetMs` after a moment between `sinceMs` and now. The database has this machine's clock. */
const expectSince = (sinceMs: number, time: string | undefined, offsetMs = 0): void => {
  const momentMs = Date.parse(time ?? '') - offsetMs;
  expect(momentMs).toBeGreaterThanOrEqual(sinceMs);
  expect(momentMs).toBeLessThanOrEqual(Date.now() + 1);
};

const refused = {
  'the year 0': '0000-01-01T00:00:00Z',
  'the time before 1970': '1969-12-31T23:59:59.999Z',
  'the year 10000': '+010000-01-01T00:00:00Z',
  'the last moment of 9999 in a zone where UTC is in 10000': '9999-12-31T23:59:59.999-00:01',
  'a day that does not exist': '2027-02-30T00:00:00Z',
  'a month that does not exist': '2027-13-01T00:00:00Z',
  'the hour 24': '2027-01-01T24:00:00Z',
  'a leap second': '2016-12-31T23:59:60Z',
  'a time without an offset': '2027-01-01T00:00:00',
  'a day without a time': '2027-01-01',
  'a word': 'tomorrow',
  'an empty text': '',
  'a number': 1_800_000_000_000,
  'an object': {},
};

describe('times far away', () => {
  /** A queue with a scheduled and a dead task, and a function that sends a time by every route that has one. */
  const makeRoutes = async () => {
    const queue = await here.makeQueue();
    const [deadId = ''] = await makeDead(here, queue, [{}]);
    const { id } = await here.enqueue(queue, { delayMs: day });
    const send = async (scheduledAt: unknown): Promise<number[]> => {
      const task = { payload: null, threadId: queue, scheduledAt };
      return [
        await spool.call('POST', `/v1/queues/${queue}/tasks`, task),
        await spool.call('POST', `/v1/queues/${queue}/tasks/batch`, { tasks: [task] }),
        await spool.call('PATCH', `/v1/tasks/${id}`, { scheduledAt }),
        await spool.call('POST', '/v1/dead-tasks/restart', { ids: [deadId], scheduledAt }),
      ].map(({ status }) => status);
    };
    return { queue, send };
  };

  it('an invalid time is rejected by every route with a time', async () => {
    const { send } = await makeRoutes();
    for (const [what, scheduledAt] of Object.entries(refused))
      expect([what, ...(await send(scheduledAt))]).toEqual([what, 400, 400, 400, 400]);
  });

  const kept = [
    new Date(Date.now() + 60 * day).toISOString(),
    '2038-01-19T03:14:08.000Z',
    '2039-06-01T12:00:00.001Z',
    '9999-12-31T23:59:59.999Z',
  ];

  it.each(kept)('%s is kept to the millisecond, and the task is not claimed early', async (scheduledAt) => {
    const { queue, send } = await makeRoutes();
    expect(await send(scheduledAt)).toEqual([201, 201, 200, 200]);
    expect(await here.tasks({ queue, state: 'ENQUEUED' })).toMatchObject(
      ['scheduled', 'waiting', 'scheduled', 'scheduled'].map((phase) => ({ scheduledAt, phase })),
    );
    expect((await here.thread(queue))?.next).toMatchObject({ code: 'at_time', at: scheduledAt });

    // A timer that overflows would fire at once, repeatedly.
    const looks = countStatements(spool.database, /AS queue_id, TIMESTAMPDIFF/);
    const start = performance.now();
    expect(await here.dequeue(queue, { max: 10, waitMs: 200 })).toEqual([]);
    expect(performance.now() - start).toBeGreaterThanOrEqual(200);
    expect(looks()).toBeLessThan(10);
    const { id: sooner } = await here.enqueue(queue, { threadId: queue });
    expect((await here.takeOne(queue)).id).toBe(sooner);
  });

  it('the start of 1970 is due at once, and first', async () => {
    const queue = await here.makeQueue();
    await here.enqueue(queue);
    const { id } = await here.enqueue(queue, { scheduledAt: '1970-01-01T00:00:00.000Z' });
    expect((await here.takeOne(queue)).id).toBe(id);
  });

  it('a delay of 400 days is kept, a longer one rejected', async () => {
    const queue = await here.makeQueue();
    const sentAtMs = await readDatabaseClock();
    const { scheduledAt } = await here.enqueue(queue, { delayMs: 400 * day });
    expectSince(sentAtMs, scheduledAt, 400 * day);
    const response = await spool.call('POST', `/v1/queues/${queue}/tasks`, {
      payload: null,
      delayMs: 400 * day + 1,
    });
    expect(response.status).toBe(400);
  });

  const steepest = { type: 'exponential', initialMs: day, factor: 10, maxMs: 30 * day } as const;

  it.each([
    { attempt: 60, jitter: 0 },
    { attempt: 60, jitter: 1 },
    { attempt: 999, jitter: 0 },
  ])('the backoff of attempt $attempt with jitter $jitter is capped', async ({ attempt, jitter }) => {
    const queue = await here.makeQueue({ maxAttempts: 1_000, backoff: { ...steepest, jitter } });
    const { id } = await here.enqueue(queue);
    await byHand(spool, 'UPDATE tasks SET attempt = ? WHERE id = ?', [attempt - 1, id]);
    const held = await here.takeOne(queue);
    expect(held.attempt).toBe(attempt);
    const failedAtMs = await readDatabaseClock();
    const [failed] = await here.fail([held]);
    expect(failed).toMatchObject({ status: 'ok', outcome: 'retrying' });
    const { scheduledAt, phase } = await here.task(id);
    expect(phase).toBe('backoff');
    const delayMs = Date.parse(scheduledAt) - failedAtMs;
    expect(delayMs).toBeGreaterThan(jitter === 0 ? 30 * day - second : 0);
    expect(delayMs).toBeLessThanOrEqual(30 * day + Date.now() + 1 - failedAtMs);
    expect(await here.dequeue(queue)).toEqual([]);
  });
});

describe('R4: after the clock has stepped back by an hour', () => {
  const members = async () => {
    const queue = await here.makeQueue({ maxAttempts: 2 });
    const threadId = freshName('thread');
    const [dead] = await here.enqueueBatch(queue, [{ threadId }]);
    await here.fail([await here.takeOne(queue)], { retryable: false });
    const [, waiting] = await here.enqueueBatch(queue, [{ threadId }, { threadId }]);
    await byHand(spool, 'UPDATE threads SET last_arrival_at = NOW(3) + INTERVAL 1 HOUR WHERE thread_id = ?', [
      Buffer.from(threadId),
    ]);
    return { queue, threadId, deadId: dead?.id ?? '', waitingId: waiting?.id ?? '' };
  };

  type Members = Awaited<ReturnType<typeof members>>;

  const changes: readonly (readonly [string, (members: Members) => Promise<unknown>])[] = [
    ['completes', async ({ queue }) => here.complete([await here.takeOne(queue)])],
    ['fails and comes back', async ({ queue }) => here.fail([await here.takeOne(queue)])],
    ['fails and is dead', async ({ queue }) => here.fail([await here.takeOne(queue)], { retryable: false })],
    ['is released', async ({ queue }) => here.release([await here.takeOne(queue)])],
    ['is deleted while it waits', ({ waitingId }) => here.delete([waitingId])],
    [
      'is deleted in progress',
      async ({ queue }) => {
        const { id } = await here.takeOne(queue);
        return here.delete([id]);
      },
    ],
    [
      'is rescheduled',
      ({ waitingId }) =>
        here.call('PATCH', `/v1/tasks/${waitingId}`, { scheduledAt: '2039-06-01T12:00:00.001Z' }),
    ],
    ['arrives at a time of its own', ({ queue, threadId }) => here.enqueue(queue, { threadId, delayMs: 1 })],
    ['is restarted', ({ deadId }) => here.restart({ ids: [deadId] })],
  ];

  it.each(changes)('a thread keeps the time of its last arrival when a member %s', async (_what, change) => {
    const thread = await members();
    const { queue, threadId } = thread;
    const first = await here.enqueue(queue, { threadId });
    expect(Date.parse(first.scheduledAt)).toBeGreaterThan(Date.now() + 1_800 * second);
    await change(thread);
    const { scheduledAt } = await here.enqueue(queue, { threadId });
    expect(scheduledAt).toBe(first.scheduledAt);
  });
});

describe('replicas in New York and in UTC over a database at +05:30', () => {
  let newYork: Replica;
  let utc: Replica;
  let inNewYork: TaskCalls;
  let inUtc: TaskCalls;

  let usualZone: string;

  const setServerZone = (zone: string): Promise<unknown> =>
    spool.database.read((sql) => sql.change('SET GLOBAL time_zone = ?', [zone]));

  beforeAll(async () => {
    const [row] = await readRows<{ zone: string }>(spool, 'SELECT @@GLOBAL.time_zone AS zone');
    usualZone = row?.zone ?? 'SYSTEM';
    await setServerZone('+05:30');
    const start = (zone: string): Promise<Replica> =>
      startReplica({
        databaseUrl: spool.databaseUrl,
        dataDirectory: spool.dataDirectory,
        apiKey: spool.apiKey,
        environment: { TZ: zone },
      });
    [newYork, utc] = await Promise.all([start('America/New_York'), start('UTC')]);
    inNewYork = new TaskCalls(newYork.call);
    inUtc = new TaskCalls(utc.call);
  });

  afterAll(async () => {
    await setServerZone(usualZone);
    await Promise.all([newYork.stop(), utc.stop()]);
  });

  // In New York 02:30 does not exist on 14 March 2027, and 01:30 comes twice on 7 November 2027.
  const times = [
    ['2027-03-14T01:59:59.999-05:00', '2027-03-14T06:59:59.999Z'],
    ['2027-03-14T02:30:00-05:00', '2027-03-14T07:30:00.000Z'],
    ['2027-03-14T02:30:00Z', '2027-03-14T02:30:00.000Z'],
    ['2027-03-14T03:00:00-04:00', '2027-03-14T07:00:00.000Z'],
    ['2027-03-14T13:00:00.001+05:30', '2027-03-14T07:30:00.001Z'],
    ['2027-11-07T01:30:00-04:00', '2027-11-07T05:30:00.000Z'],
    ['2027-11-07T01:30:00-05:00', '2027-11-07T06:30:00.000Z'],
    ['2027-11-07T12:00:00+05:30', '2027-11-07T06:30:00.000Z'],
    ['2027-11-07T01:30:00.123Z', '2027-11-07T01:30:00.123Z'],
  ] as const;

  it.each(times)('%s is %s on every replica and in the table', async (given, expected) => {
    const queue = await here.makeQueue();
    for (const replica of [inNewYork, inUtc]) {
      const task = await replica.enqueue(queue, { scheduledAt: given });
      expect(task.scheduledAt).toBe(expected);
      expect((await inNewYork.task(task.id)).scheduledAt).toBe(expected);
      expect((await inUtc.task(task.id)).scheduledAt).toBe(expected);
      const [row] = await readRows<{ ready: string }>(
        spool,
        `SELECT DATE_FORMAT(ready_at, '%Y-%m-%dT%T.%f') AS ready FROM tasks WHERE id = ?`,
        [task.id],
      );
      expect(row?.ready).toBe(expected.replace('Z', '000'));
    }
  });

  it('tasks on both sides of an hour that comes twice keep their order in a thread', async () => {
    const queue = await here.makeQueue();
    const threadId = freshName('thread');
    const later = await inNewYork.enqueue(queue, { threadId, scheduledAt: '2027-11-07T01:30:00-05:00' });
    const earlier = await inUtc.enqueue(queue, { threadId, scheduledAt: '2027-11-07T01:30:00-04:00' });
    expect(await inNewYork.thread(threadId)).toMatchObject({ head: { id: earlier.id } });
    await inNewYork.call('PATCH', `/v1/tasks/${earlier.id}`, { scheduledAt: '2027-11-07T01:31:00-05:00' });
    expect(await inUtc.thread(threadId)).toMatchObject({ head: { id: later.id } });
  });

  const briefMs = 200;

  /** Runs a task through both replicas and compares each returned time with the clock. */
  const followATask = async (first: TaskCalls, other: TaskCalls): Promise<void> => {
    const queue = await here.makeQueue({ backoff: { type: 'fixed', initialMs: briefMs } });
    const startedAtMs = await readDatabaseClock();
    const task = await first.enqueue(queue, { delayMs: briefMs });
    expectSince(startedAtMs, task.enqueuedAt);
    expect(Date.parse(task.scheduledAt) - Date.parse(task.enqueuedAt)).toBe(briefMs);
    const taken = await other.takeOne(queue, { waitMs: 10 * second });
    expectSince(Date.parse(task.scheduledAt), taken.scheduledAt);
    expectSince(Date.parse(task.scheduledAt), taken.leaseExpiresAt, 30 * second);
    const takenAtMs = await readDatabaseClock();
    const { leaseExpiresAt: expiresAt } = okOf(await first.keepalive([taken], { extendMs: second }));
    expectSince(takenAtMs, expiresAt, second);

    const lapsed = await eventually('the lapse', async () => {
      const { state, history, scheduledAt } = await other.task(task.id);
      return state === 'ENQUEUED' ? { endedAt: history[0]?.endedAt ?? '', scheduledAt } : null;
    });
    expectSince(Date.parse(expiresAt), lapsed.endedAt);
    expect(Date.parse(lapsed.endedAt) - Date.parse(expiresAt)).toBeLessThan(generousMs);
    expectSince(Date.parse(lapsed.endedAt), lapsed.scheduledAt, briefMs);
    const again = await first.takeOne(queue, { waitMs: 10 * second });
    expectSince(Date.parse(lapsed.scheduledAt), again.leaseExpiresAt, 30 * second);
    const failedAtMs = await readDatabaseClock();
    const { scheduledAt: retryAt } = okOf(await other.fail([again], { retryAfterMs: hourMs }));
    expectSince(failedAtMs, retryAt, hourMs);
  };

  it('arrivals, due times, leases, lapses and backoff are right on both replicas', async () => {
    await Promise.all([followATask(inNewYork, inUtc), followATask(inUtc, inNewYork)]);
  });
});
