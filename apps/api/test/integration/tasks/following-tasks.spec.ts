// @slow It has many cases on a real database.
import { describe, expect, it } from '@jest/globals';
import { SpoolClient, SpoolTimeoutError } from '@spool/client';
import { limits, taskDetail } from '@spool/contracts';
import { callerForQueues } from '@spool/test-bed/support/callers.js';
import { byHand, readRows } from '@spool/test-bed/support/database-faults.js';
import { sweepOnce, until } from '@spool/test-bed/support/eventually.js';
import type { TestSibling } from '@spool/test-bed/support/spool.js';
import { idsOf, parseResponse, setUpReplicas, type TaskLease } from '@spool/test-bed/support/task-calls.js';
import { EndWaiters } from '../../../src/features/tasks/task-wait.service.js';

const { spool, sibling, here, elsewhere } = setUpReplicas();
const client = (): SpoolClient => new SpoolClient({ url: spool.url, apiKey: spool.apiKey });
const unretained = { retention: { completedMs: 0 }, deadLetter: { mode: 'discard' } } as const;

const readWaiting = (id: string, call = spool.call) => call('GET', `/v1/tasks/${id}?waitMs=${limits.waitMs}`);

const untilWaiters = (count: number, { application }: TestSibling = spool) =>
  until(`${count} waiting reads`, () => application.app.get(EndWaiters).size === count);

const takeNew = async (configuration: Parameters<typeof here.makeQueue>[0] = {}) => {
  const queue = await here.makeQueue({ keepaliveTimeoutMs: 600_000, ...configuration });
  await here.enqueue(queue, { payload: { order: '😀' }, threadId: queue });
  return await here.takeOne(queue);
};

describe('A read with waitMs', () => {
  it.each([
    ['retains it', {}, 200],
    ['retains nothing', unretained, 404],
  ])(
    'waits through a retry for the result of another replica, in a queue that %s',
    async (_, policy, later) => {
      const task = await takeNew(policy);
      const reads = [readWaiting(task.id), readWaiting(task.id)];
      await untilWaiters(2);
      await elsewhere.fail([task], { retryAfterMs: 0 });
      await elsewhere.complete([await elsewhere.takeOne(task.queue)], { result: { sent: '✓' } });
      for (const response of await Promise.all(reads)) {
        const ended = parseResponse(taskDetail, 200, response);
        expect(ended).toMatchObject({ state: 'COMPLETED', payload: task.payload, result: { sent: '✓' } });
        expect(ended.history.at(-1)).toMatchObject({ attempt: 2, outcome: 'completed' });
      }
      expect((await spool.call('GET', `/v1/tasks/${task.id}`)).status).toBe(later);
    },
  );

  it('returns a discarded death, a cancellation, and 404 after a deletion', async () => {
    const [dying, deleted] = [await takeNew(unretained), await takeNew(unretained)];
    const cancelled = await here.enqueue(await here.makeQueue(unretained));
    const reads = Promise.all([cancelled, dying, deleted].map(({ id }) => readWaiting(id)));
    await untilWaiters(3);
    await client().operations.create({ action: 'cancel', filter: { queue: cancelled.queue } });
    await elsewhere.fail([dying], { retryable: false });
    await elsewhere.delete([deleted.id]);
    expect(await reads).toMatchObject([
      { body: { state: 'CANCELLED' } },
      { body: { state: 'DEAD', error: { message: 'broken' } } },
      { body: { code: 'task_not_found' } },
    ]);
  });

  it('finds an awaited task that ended before, for callers of its queue, until the copy expires', async () => {
    const queue = await here.makeQueue(unretained);
    const { id } = await here.enqueue(queue, { awaited: true });
    const other = await here.enqueue(queue);
    await here.complete(await here.dequeue(queue, { max: 2 }), { result: 7 });
    await sweepOnce(spool);
    expect((await readWaiting(id)).body).toMatchObject({ result: 7 });
    expect((await readWaiting(other.id)).status).toBe(404);
    expect((await readWaiting(id, await callerForQueues(spool, ['other']))).status).toBe(404);
    await byHand(spool, `UPDATE awaited_endings SET expires_at = '2020-01-01'`);
    await sweepOnce(spool);
    expect((await readWaiting(id)).status).toBe(404);
  });

  it('returns the live task after the wait, and refuses a wait beyond the limit', async () => {
    const { id } = await takeNew();
    expect((await spool.call('GET', `/v1/tasks/${id}?waitMs=60`)).body).toMatchObject({
      state: 'IN_PROGRESS',
    });
    expect((await spool.call('GET', `/v1/tasks/${id}?waitMs=${limits.waitMs + 1}`)).status).toBe(400);
  });

  it('withholds the result from a key that was revoked meanwhile', async () => {
    const task = await takeNew();
    const { id, key } = await client().apiKeys.create({ name: 'brief', scopes: ['read'] });
    const read = readWaiting(task.id, spool.callWith(key));
    await untilWaiters(1);
    await client().apiKeys.delete(id);
    await here.complete([task]);
    expect((await read).status).toBe(401);
  });

  it('ends when its replica drains', async () => {
    const leaving = await spool.startSibling();
    const read = readWaiting((await takeNew()).id, leaving.call);
    await untilWaiters(1, leaving);
    leaving.application.parts.shutdown.drain();
    expect(leaving.application.app.get(EndWaiters).size).toBe(0);
    expect((await read).body).toMatchObject({ state: 'IN_PROGRESS' });
    await leaving.close();
  });

  it('serves enqueueAndWait and waitFor of the client', async () => {
    const queue = await here.makeQueue(unretained);
    const ended = client().tasks.enqueueAndWait(queue, { payload: 1 });
    const task = await elsewhere.takeOne(queue, { waitMs: limits.waitMs });
    await expect(client().tasks.waitFor(task.id, { timeoutMs: 100 })).rejects.toThrow(
      new SpoolTimeoutError(100, task.id),
    );
    await elsewhere.complete([task], { result: 2 });
    expect(await ended).toMatchObject({ state: 'COMPLETED', result: 2 });
  });
});

describe('The log of a task', () => {
  const log = ({ id, leaseToken }: TaskLease, ...messages: string[]) =>
    client().tasks.log(id, { leaseToken, lines: messages.map((message) => ({ message })) });
  const numbered = (length: number, from = 0) => Array.from({ length }, (_, index) => String(from + index));

  it('has the cleaned lines of every attempt, and takes none from an ended lease', async () => {
    const first = await takeNew();
    await log(first, 'one\u0000 😀');
    await here.fail([first], { retryAfterMs: 0 });
    const second = await here.takeOne(first.queue);
    await expect(log(first, 'late')).rejects.toMatchObject({ code: 'already_settled' });
    await log(second, 'two');
    await here.complete([second]);
    expect(await client().tasks.logs(first.id)).toMatchObject({
      dropped: 0,
      lines: [
        { attempt: 1, level: 'info', message: 'one 😀' },
        { attempt: 2, message: 'two' },
      ],
    });
  });

  it('keeps the latest lines within its limits', async () => {
    const task = await takeNew();
    const { logLines, logLinesPerCall, logBytes, logLineBytes } = limits;
    await expect(log(task, ...numbered(logLinesPerCall + 1))).rejects.toMatchObject({ status: 400 });
    for (let from = 0; from <= logLines; from += logLinesPerCall)
      await log(task, ...numbered(logLinesPerCall, from));
    const { lines, dropped } = await client().tasks.logs(task.id);
    expect([lines.map(({ message }) => message), dropped]).toEqual([
      numbered(logLines, logLinesPerCall),
      logLinesPerCall,
    ]);
    await log(task, ...numbered(40).map(() => 'é'.repeat(logLineBytes)));
    expect((await client().tasks.logs(task.id)).lines).toHaveLength(logBytes / logLineBytes);
  });

  it('is deleted with its task', async () => {
    const brief = { retention: { completedMs: 1 } };
    const [forgotten, expired, released] = [await takeNew(unretained), await takeNew(brief), await takeNew()];
    const tasks = [forgotten, expired, released];
    const stored = () => readRows(spool, 'SELECT 1 FROM task_logs WHERE task_id IN (?)', [idsOf(tasks)]);
    for (const task of tasks) await log(task, 'secret');
    expect(await stored()).toHaveLength(3);
    await here.complete([forgotten, expired]);
    await here.release([released]);
    await here.delete([released.id]);
    await sweepOnce(spool);
    expect(await stored()).toEqual([]);
  });
});

describe('A check of leases', () => {
  it('names deleted tasks, tokens of other tasks, and tasks of other queues', async () => {
    const [held, deleted] = [await takeNew(), await takeNew()];
    await here.delete([deleted.id]);
    const items = [held, deleted, { ...held, id: '999999' }].map(({ id, leaseToken }) => ({
      id,
      leaseToken,
    }));
    const check = async (call = sibling.call) =>
      (await call('POST', '/v1/tasks/check-leases', { items })).body;
    expect(await check()).toEqual({ lost: [deleted.id, '999999'] });
    expect(await check(await callerForQueues(spool, ['other']))).toEqual({ lost: idsOf(items) });
  });
});
