// @nightly It lets thousands of tasks die.
import { afterEach, describe, expect, it } from '@jest/globals';
import { SpoolClient } from '@spool/client';
import { linesOf } from '@spool/contracts';
import { expectNoRepairs } from '@spool/test-bed/support/consistency.js';
import { byHand } from '@spool/test-bed/support/database-faults.js';
import { writeStatistics } from '@spool/test-bed/support/jobs.js';
import { setUpSibling, setUpSpool } from '@spool/test-bed/support/spool.js';
import { hourMs, idsOf, TaskCalls } from '@spool/test-bed/support/task-calls.js';
import { Database } from '../../../src/database/database.js';
import { withCauses } from '../../../src/features/monitoring/problem-causes.js';
import { findProblems } from '../../../src/features/monitoring/problem-checks.js';
import { ProblemFactsCache } from '../../../src/features/monitoring/problems.service.js';
import { QueueStatsRecorder } from '../../../src/core/statistics/stats-recorder.js';
import { problemReadsOf } from '../../support/problem-reads.js';

const spool = setUpSpool();
const sibling = setUpSibling(spool);
const [here, elsewhere] = [new TaskCalls(spool.call), new TaskCalls(sibling.call)];
const { alertsOf } = problemReadsOf(spool);
const client = () => new SpoolClient({ url: spool.url, apiKey: spool.apiKey });

afterEach(() => expectNoRepairs(spool, sibling));

const merchants = Array.from({ length: 25 }, (_, index) => `merchant-${index}`);
const down = { error: { type: 'HTTP_503', message: 'Service Unavailable' }, retryAfterMs: 24 * hourMs };
const bug = {
  error: { type: 'TypeError', message: "Cannot read properties of undefined (reading 'amount')" },
  retryable: false,
};

/** Enqueues `count` tasks that go round the keys, and fails them. */
const fail = async (
  queue: string,
  keys: readonly (string | undefined)[],
  count: number,
  { calls = here, ...failure },
) => {
  const ids: string[] = [];
  for (let from = 0; from < count; from += 100) {
    const tasks = Array.from({ length: Math.min(100, count - from) }, (_, index) => ({
      limitKey: keys[(from + index) % keys.length],
    }));
    ids.push(...idsOf(await calls.enqueueBatch(queue, tasks)));
    await calls.fail(await calls.dequeue(queue, { max: 100 }), failure);
  }
  await writeStatistics(calls === here ? spool : sibling);
  return ids;
};

const completeOne = async (queue: string): Promise<void> => {
  await here.enqueue(queue);
  await here.complete([await here.takeOne(queue)]);
};

/** The problems of a queue with their folds, as they are half a minute later. */
const problemsOf = async (queue: string) => {
  await client().deadTasks.groups({ queue });
  const { app } = spool.application;
  const read = await new ProblemFactsCache(app.get(Database), app.get(QueueStatsRecorder)).read();
  const facts = { ...read, nowMs: read.nowMs + 31_000 };
  return withCauses(findProblems(facts), facts).filter((problem) => problem.queue === queue);
};

const problemOf = async (queue: string, kind: string) =>
  (await problemsOf(queue)).find((problem) => problem.kind === kind);

describe('While one merchant is down', () => {
  it('a bad deploy is blamed on its own error, although the merchant fails last', async () => {
    const queue = await here.makeQueue({ maxAttempts: 20 });
    await fail(queue, ['merchant-7'], 20, down);
    await fail(queue, merchants, 1_500, bug);
    await fail(queue, merchants, 1_500, { ...bug, calls: elsewhere });
    await fail(queue, ['merchant-3'], 34, { ...bug, calls: elsewhere });
    const [retrying] = await fail(queue, ['merchant-7'], 1, down);
    await fail(queue, ['merchant-7'], 1, { ...down, retryable: false });

    const limitKeys = { count: 25, isAtLeast: false, hasKeyless: false, largest: 'merchant-3' };
    const problems = await problemsOf(queue);
    expect(problems.map(({ kind }) => kind)).toEqual(['failing-attempts', 'rising-error', 'dead-tasks']);
    for (const problem of problems) expect(problem).toMatchObject({ errorType: 'TypeError', limitKeys });
    expect(problems[0]?.taskId).not.toBe(retrying);
    expect(linesOf(problems)).toHaveLength(1);

    const messages = (await alertsOf(queue, 31_000)).flatMap((alert) =>
      alert.problems.map(({ message }) => message),
    );
    expect(messages).toHaveLength(3);
    for (const message of messages)
      expect(message).toMatch(/25 keys, most often merchant-3\. .*error: TypeError: /);
  });

  it('deaths of another error keep their own line', async () => {
    const queue = await here.makeQueue({ maxAttempts: 20 });
    await fail(queue, ['merchant-7'], 100, down);
    await fail(queue, merchants, 30, { ...bug, calls: elsewhere });
    const lines = linesOf(await problemsOf(queue));
    expect(lines.map(({ problem }) => `${problem.kind} ${problem.errorType}`).sort()).toEqual([
      'dead-tasks TypeError',
      'failing-attempts HTTP_503',
      'rising-error TypeError',
    ]);
  });

  it('deaths fold under their own error, although its text names each merchant', async () => {
    const queue = await here.makeQueue({ maxAttempts: 20 });
    const errorOf = (merchant: string) => {
      const message = `POST https://${merchant}.example/hooks answered 503`;
      return {
        type: 'Error',
        message,
        stack: `Error: ${message}\n    at deliver (/app/src/deliver.js:12:9)`,
      };
    };
    await fail(queue, ['initech'], 10, { ...down, error: errorOf('initech') });
    await fail(queue, ['acme'], 20, { error: errorOf('acme'), retryable: false });
    await fail(queue, ['globex'], 2, { ...down, error: errorOf('globex') });
    expect(linesOf(await problemsOf(queue))).toMatchObject([
      { problem: { kind: 'failing-attempts', limitKeys: { count: 3, largest: 'acme' } }, related: [{}, {}] },
    ]);
  });

  it('its failures of the whole day do not outweigh those of the last minutes', async () => {
    const queue = await here.makeQueue({ maxAttempts: 20 });
    await fail(queue, ['merchant-7'], 5, down);
    await byHand(
      spool,
      `UPDATE recent_attempts SET failures = JSON_SET(failures, '$.errors[0].count', 50000, '$.errors[0].firstAtMs', ?)
       WHERE queue_id = (SELECT id FROM queues WHERE name = ?)`,
      [Date.now() - 24 * hourMs, queue],
    );
    await fail(queue, merchants, 50, { ...bug, calls: elsewhere });
    await fail(queue, ['merchant-7'], 2, down);
    await completeOne(queue);
    expect((await problemOf(queue, 'failing-attempts'))?.message).toMatch(
      /^Most .* Most frequent error: TypeError/,
    );
  });

  it('many later errors do not push the most frequent one out', async () => {
    const queue = await here.makeQueue({ maxAttempts: 20 });
    await fail(queue, merchants, 50, bug);
    for (const letter of 'ghijklmnopqr')
      await fail(queue, ['merchant-7'], 1, { ...down, error: { type: `Error${letter}`, message: 'failed' } });
    expect(await problemOf(queue, 'failing-attempts')).toMatchObject({ errorType: 'TypeError' });
  });

  it.each([
    ['keeps dead tasks', {}],
    ['keeps none', { retention: { deadMs: 0 } }],
  ])('a queue that %s names the error of most deaths', async (_, settings) => {
    const queue = await here.makeQueue({ maxAttempts: 20, ...settings });
    await fail(queue, merchants, 3, bug);
    await fail(queue, ['merchant-7'], 1, { ...down, retryable: false });
    await completeOne(queue);
    await fail(queue, ['merchant-7'], 2, down);
    expect(await problemOf(queue, 'dead-tasks')).toMatchObject({
      severity: 'warning',
      message: expect.stringContaining('Most frequent error: TypeError'),
    });
  });

  it('dead tasks are not named by an error that somebody has resolved', async () => {
    const queue = await here.makeQueue();
    await fail(queue, ['merchant-7'], 1, { ...down, retryable: false });
    await fail(queue, merchants, 3, bug);
    const [largest] = (await client().deadTasks.groups({ queue })).items;
    await client().deadTasks.updateGroup(largest?.group ?? '', { status: 'resolved' });
    expect((await problemOf(queue, 'dead-tasks'))?.message).toMatch(
      /affects key merchant-7\. Last error: HTTP_503/,
    );
  });

  it('an open breaker names the error that opened it', async () => {
    const queue = await here.makeQueue({ maxAttempts: 20, breaker: { minAttempts: 20 } });
    await fail(queue, merchants, 19, { ...down, error: bug.error });
    await fail(queue, ['merchant-7'], 1, down);
    expect(await problemOf(queue, 'open-breaker')).toMatchObject({ errorType: 'TypeError' });
  });
});

describe('An error', () => {
  const keysOf = async (queue: string) => ({
    ofAttempts: (await client().problems.recentErrors({ queue })).items[0]?.limitKeys,
    ofDeaths: (await client().deadTasks.groups({ queue })).items[0]?.limitKeys,
  });
  const dying = { ...down, retryable: false };

  it('of two merchants names the larger one, and not the latest', async () => {
    const queue = await here.makeQueue();
    await fail(queue, ['acme'], 4, dying);
    await fail(queue, ['acme'], 4, { ...dying, calls: elsewhere });
    await fail(queue, [undefined], 20, dying);
    await fail(queue, ['globex'], 6, dying);
    const keys = { count: 2, isAtLeast: false, hasKeyless: true, largest: 'acme' };
    expect(await keysOf(queue)).toEqual({ ofAttempts: keys, ofDeaths: keys });
  });

  it('of very many keys has a lower bound, and finds a key that grows late', async () => {
    const queue = await here.makeQueue();
    await fail(
      queue,
      Array.from({ length: 100 }, (_, index) => `key-${index}`),
      200,
      dying,
    );
    for (let round = 0; round < 3; round += 1) await fail(queue, ['acme'], 1, dying);
    expect(await keysOf(queue)).toMatchObject({
      ofAttempts: { count: 50, isAtLeast: true, largest: 'acme' },
      ofDeaths: { count: 101, isAtLeast: false, largest: 'acme' },
    });
  });

  it('is recorded beside nine others with long texts and many keys', async () => {
    const queue = await here.makeQueue();
    const keys = Array.from({ length: 50 }, (_, index) => `key-${index}`);
    for (const letter of '𝐀𝐁𝐂𝐃𝐄𝐅𝐆𝐇𝐈𝐉') {
      const text = letter.repeat(300);
      const stack = `${text}: ${text}\n    at ${text} (/app/src/deliver.js:12:9)`;
      await fail(queue, keys, 50, {
        ...down,
        error: { type: letter.repeat(100), message: `${text}\n${text}`, stack },
      });
    }
    expect((await client().problems.recentErrors({ queue })).items).toHaveLength(10);
  });

  it('does not name a key whose tasks are deleted', async () => {
    const queue = await here.makeQueue();
    const ids = await fail(queue, ['acme'], 3, dying);
    await fail(queue, ['globex'], 1, dying);
    await here.delete(ids);
    expect(JSON.stringify(await keysOf(queue))).not.toContain('acme');
  });

  it('without keys says nothing about them', async () => {
    const queue = await here.makeQueue();
    await fail(queue, [undefined], 3, dying);
    expect(await keysOf(queue)).toEqual({});
  });
});
