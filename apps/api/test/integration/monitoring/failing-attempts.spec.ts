// @nightly It has many cases on a real database.
import { readFile } from 'node:fs/promises';
import { afterEach, describe, expect, it } from '@jest/globals';
import { SpoolClient } from '@spool/client';
import { queueConfiguration } from '@spool/contracts';
import { writeStatistics } from '@spool/test-bed/support/jobs.js';
import { decideBreaker, newBreaker } from '@spool/thread-engine';
import { expectNoRepairs } from '@spool/test-bed/support/consistency.js';
import { byHand } from '@spool/test-bed/support/database-faults.js';
import { eventually, until } from '@spool/test-bed/support/eventually.js';
import { loopbackAllowed, startReceiver } from '@spool/test-bed/support/push-receiver.js';
import { freshName, setUpSibling, setUpSpool } from '@spool/test-bed/support/spool.js';
import { hourMs, idsOf, noBackoff, repeat, TaskCalls } from '@spool/test-bed/support/task-calls.js';
import { problemReadsOf } from '../../support/problem-reads.js';

const spool = setUpSpool({ environment: loopbackAllowed });
const sibling = setUpSibling(spool);
const [here, elsewhere] = [new TaskCalls(spool.call), new TaskCalls(sibling.call)];
const { problemsOf, alertsOf } = problemReadsOf(spool);
const client = () => new SpoolClient({ url: spool.url, apiKey: spool.apiKey });
const minuteMs = 60_000;
const error = { type: 'HTTP_401', message: 'The token has expired' };

afterEach(() => expectNoRepairs(spool, sibling));

const flushSibling = () => writeStatistics(sibling);
const makeQueue = (given = {}) => here.makeQueue({ maxAttempts: 20, backoff: noBackoff, ...given });
const failingOf = async (queue: string, laterMs = minuteMs) =>
  (await problemsOf(queue, laterMs)).find(({ kind }) => kind === 'failing-attempts');

/** Fails the ready tasks several times, and leaves them in a backoff of a day. */
const failReady = async (queue: string, times: number, calls = here): Promise<void> => {
  for (let left = times; left > 0; left -= 1)
    await calls.fail(await calls.dequeue(queue, { max: 50 }), {
      error,
      retryAfterMs: left === 1 ? 24 * hourMs : 0,
    });
};

const completeNew = async (queue: string, count: number, calls = here): Promise<void> => {
  await calls.enqueueBatch(queue, repeat(count));
  await calls.complete(await calls.dequeue(queue, { max: count }));
};

const makeOutage = async () => {
  const queue = await makeQueue();
  const ids = idsOf(await here.enqueueBatch(queue, repeat(2)));
  await failReady(queue, 3);
  return { queue, ids };
};

const untilDone = async (request): Promise<void> => {
  const { id } = await client().operations.create(request);
  await until('the operation', async () => (await client().operations.get(id)).done === 2);
};

describe('Attempts that fail', () => {
  it('are critical after half a minute, with the error, for as long as the backoff lasts', async () => {
    const { queue, ids } = await makeOutage();
    expect(await problemsOf(queue)).toEqual([]);
    const [alert] = await alertsOf(queue, 30_000);
    expect(alert).toMatchObject({ kind: 'failing-attempts', severity: 'critical' });
    expect(alert?.problems[0]?.message).toMatch(
      /^6 attempts of \S+ failed in \d+ s, and no task has completed since\. Last error: HTTP_401: The token has expired$/,
    );
    expect(ids).toContain(alert?.problems[0]?.taskId);
    await here.pause(queue);
    expect(await failingOf(queue, 20 * hourMs)).toMatchObject({ severity: 'critical' });
  });

  it('are counted over replicas, whichever of them writes first', async () => {
    const queue = await makeQueue();
    const failNew = async (count: number, calls: TaskCalls): Promise<void> => {
      await calls.enqueueBatch(queue, repeat(count));
      await failReady(queue, 1, calls);
    };
    await failNew(2, elsewhere);
    await completeNew(queue, 1);
    await failNew(4, here);
    await failingOf(queue);
    await flushSibling();
    expect(await failingOf(queue)).toBeUndefined();
    await failNew(1, elsewhere);
    await flushSibling();
    expect(await failingOf(queue)).toMatchObject({ severity: 'critical', numbers: { failedAttempts: 5 } });
    await completeNew(queue, 9, elsewhere);
    await flushSibling();
    expect(await failingOf(queue)).toBeUndefined();
  });

  it('count lapses', async () => {
    const queue = await makeQueue({ backoff: { type: 'fixed', initialMs: hourMs } });
    const ids = idsOf(await here.enqueueBatch(queue, repeat(5)));
    await here.dequeue(queue, { max: 5 });
    await byHand(spool, 'UPDATE leases SET expires_at = NOW(3) WHERE task_id IN (?)', [ids]);
    const problem = await eventually('the lapses', async () => (await failingOf(queue)) ?? null);
    expect(problem.message).toContain('Last error: KEEPALIVE_LAPSED: ');
  });

  it('count deliveries, and name a page by its title', async () => {
    const receiver = await startReceiver(({ response }) =>
      response.writeHead(401, { 'retry-after': '3600' }).end('<html>\n<title>Sign in</title><p>Please'),
    );
    const queue = await makeQueue({ push: { url: receiver.url } });
    await here.enqueueBatch(queue, repeat(5));
    const problem = await eventually('the failures', async () => (await failingOf(queue)) ?? null);
    await client().queues.patch(queue, { push: null });
    receiver.close();
    expect(problem).toMatchObject({
      severity: 'critical',
      message: expect.stringMatching(/HTTP_401: Sign in$/),
    });
  });

  it('are found where they failed before the upgrade', async () => {
    const { queue } = await makeOutage();
    await failingOf(queue);
    await byHand(spool, 'DELETE FROM recent_attempts');
    expect(await failingOf(queue)).toMatchObject({
      severity: 'critical',
      message: expect.stringContaining(error.message),
      numbers: { failedAttempts: 6 },
    });
    await completeNew(queue, 1);
    await failingOf(queue);
    await byHand(spool, 'DELETE FROM recent_attempts');
    expect(await failingOf(queue)).toBeUndefined();
  });

  it('are a warning while most fail', async () => {
    const { queue } = await makeOutage();
    await completeNew(queue, 4);
    expect(await failingOf(queue, minuteMs)).toBeUndefined();
    expect(await failingOf(queue, 30_000)).toMatchObject({
      severity: 'warning',
      message: expect.stringContaining('fail: 6 of the last 10.'),
    });
    await completeNew(queue, 2);
    expect(await failingOf(queue, 30_000)).toBeUndefined();
  });

  it('of one task are a warning after five minutes, also while it runs again', async () => {
    const queue = await makeQueue();
    const { id } = await here.enqueue(queue);
    for (let count = 0; count < 6; count += 1) await here.fail([await here.takeOne(queue)], { error });
    await here.takeOne(queue);
    expect(await failingOf(queue, 4 * minuteMs)).toBeUndefined();
    // So many later failures hide it from the record of the queue.
    await here.enqueueBatch(queue, repeat(20));
    await here.fail(await here.dequeue(queue, { max: 20 }));
    await here.complete(await here.dequeue(queue, { max: 20 }));
    expect(await failingOf(queue, 5 * minuteMs)).toMatchObject({ severity: 'warning', taskId: id });
  });

  it('of one task are a warning after half a minute where its thread waits for it', async () => {
    const queue = await makeQueue({ retryOrder: 'block' });
    await here.enqueueBatch(queue, repeat(2, { threadId: freshName('only') }));
    await failReady(queue, 5);
    expect(await failingOf(queue, 30_000)).toMatchObject({
      severity: 'warning',
      numbers: { failedAttempts: 5 },
    });
  });

  it('are no problem as occasional retries, however long their backoff is', async () => {
    const queue = await makeQueue();
    await here.enqueueBatch(queue, repeat(6));
    await failReady(queue, 1);
    await completeNew(queue, 6);
    await here.enqueue(queue, { scheduledAt: new Date(Date.now() + hourMs).toISOString() });
    expect(await problemsOf(queue, 30 * minuteMs)).toEqual([]);
  });

  const retry = async (queue: string, ids: string[]) => {
    for (const id of ids) await client().tasks.reschedule(id, new Date());
    return await here.dequeue(queue, { max: 2 });
  };

  it.each<[string, (queue: string, ids: string[]) => Promise<unknown>]>([
    ['completed', async (queue, ids) => here.complete(await retry(queue, ids))],
    ['dead', async (queue, ids) => here.fail(await retry(queue, ids), { retryable: false })],
    ['deleted', (_queue, ids) => here.delete(ids)],
    ['cancelled', (_queue, ids) => untilDone({ action: 'cancel', filter: { ids } })],
    [
      'moved',
      async (_queue, ids) => {
        const toQueue = await makeQueue();
        await untilDone({ action: 'move', filter: { ids }, toQueue });
        expect(await failingOf(toQueue, hourMs)).toBeUndefined();
      },
    ],
  ])('end when their tasks are %s', async (_, end) => {
    const { queue, ids } = await makeOutage();
    await here.enqueue(queue, { scheduledAt: new Date(Date.now() + hourMs).toISOString() });
    expect(await failingOf(queue, hourMs)).toBeDefined();
    await end(queue, ids);
    expect(await failingOf(queue, hourMs)).toBeUndefined();
  });
});

describe('A death', () => {
  it.each([
    ['keeps dead tasks', () => ({})],
    ['keeps none', () => ({ retention: { deadMs: 0 } })],
    ['keeps them for a moment', () => ({ retention: { deadMs: 1 } })],
    ['forwards them', (target: string) => ({ deadLetter: { mode: 'forward', queue: target } })],
  ])('is an alert with its error for five minutes, in a queue that %s', async (_, settings) => {
    const queue = await makeQueue(settings(await makeQueue()));
    await here.enqueue(queue);
    await here.fail([await here.takeOne(queue)], { error, retryable: false });
    expect(await alertsOf(queue)).toMatchObject([
      {
        kind: 'dead-tasks',
        problems: [{ message: expect.stringMatching(/HTTP_401: The token has expired$/) }],
      },
    ]);
    expect(await alertsOf(queue, 5 * minuteMs)).toEqual([]);
  });
});

describe('A push', () => {
  it('is no problem within its timeout, although it sends no keepalives and others were quick', async () => {
    const receiver = await startReceiver(({ response, task }) => task.payload === 'slow' || response.end());
    const queue = await makeQueue({ push: { url: receiver.url, timeoutMs: 100_000 } });
    await here.enqueueBatch(queue, repeat(20));
    await until('the quick ones', async () => (await here.queue(queue)).counts.completed === 20);
    const threadId = freshName('order');
    const [slow] = await here.enqueueBatch(queue, [{ threadId, payload: 'slow' }, { threadId }]);
    await until('the slow one', () => receiver.deliveries.length === 21);
    await byHand(
      spool,
      `UPDATE leases SET started_at = started_at - INTERVAL 75 SECOND, heard_at = heard_at - INTERVAL 75 SECOND,
         expires_at = expires_at - INTERVAL 75 SECOND WHERE task_id = ?`,
      [slow?.id],
    );
    const problems = await problemsOf(queue);
    receiver.deliveries[20]?.response.end();
    await until('the end', async () => (await here.queue(queue)).counts.completed === 22);
    await client().queues.patch(queue, { push: null });
    receiver.close();
    expect(problems).toEqual([]);
  });

  it('opens the breaker of the manual with one task', async () => {
    const manual = await readFile(new URL('../../../../../docs/guides/push.md', import.meta.url), 'utf8');
    const [, minAttempts, windowMs] =
      /breaker: \{ minAttempts: (\d+), windowMs: ([\d_]+) \}/.exec(manual) ?? [];
    const settings = { minAttempts: Number(minAttempts), windowMs: Number(windowMs?.replaceAll('_', '')) };
    const policy = queueConfiguration.parse({ breaker: settings }).breaker;
    const failure = { type: error.type, retryable: true };
    // The times of the default backoff, and of one attempt for each of the tasks that arrive every 15 s.
    for (const seconds of [
      [0, 1, 3, 7, 15],
      [0, 15, 30, 45, 60],
    ]) {
      const ended = (startedAtMs: number) => [{ startedAtMs, maxAttempts: 20, failure }];
      const last = seconds.reduce(
        (one, at) => decideBreaker(policy, one, ended(at * 1_000), at * 1_000).breaker,
        newBreaker,
      );
      expect(last.state).toBe('open');
    }

    const receiver = await startReceiver(({ response }) => response.writeHead(401).end(error.message));
    const queue = await makeQueue({ breaker: settings, retryOrder: 'block', push: { url: receiver.url } });
    await here.enqueue(queue);
    const problem = await eventually('the breaker, and the record of a failure', async () => {
      const problems = await problemsOf(queue);
      return problems.find(({ message }) => message.includes('Last error')) ?? null;
    });
    await client().queues.patch(queue, { push: null });
    receiver.close();
    expect(problem).toMatchObject({ kind: 'open-breaker', message: expect.stringContaining(error.message) });
  });
});
