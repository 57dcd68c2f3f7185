// @slow It fills a queue with thousands of tasks for each test.
import { setTimeout as pause } from 'node:timers/promises';
import { afterEach, beforeAll, describe, expect, it } from '@jest/globals';
import { byHand, readRows } from '@spool/test-bed/support/database-faults.js';
import { stopJobs } from '@spool/test-bed/support/jobs.js';
import { repeat, setUpReplica } from '@spool/test-bed/support/task-calls.js';
import { backdateEnqueues } from '@spool/test-bed/support/waits.js';
import { Database } from '../../../src/database/database.js';
import type { Sql } from '../../../src/database/pipelined-session.js';
import { readInstallationNumbers } from '../../../src/store/monitoring/installation-numbers.js';
import { sampleParked } from '../../../src/store/monitoring/parked-tasks.js';
import { readOldestReady } from '../../../src/store/monitoring/oldest-ready.js';
import { problemReadsOf } from '../../support/problem-reads.js';
import { countReads } from '../../support/query-plan.js';

const { spool, here } = setUpReplica();
const { problemsOf } = problemReadsOf(spool);
const digits = `(${repeat(10)
  .map((_, digit) => `SELECT ${digit} AS n`)
  .join(' UNION ALL ')})`;
const numbers = `(SELECT a.n + 10 * b.n + 100 * c.n + 1000 * d.n + 10000 * e.n AS n
  FROM ${['a', 'b', 'c', 'd', 'e'].map((name) => `${digits} ${name}`).join(', ')})`;

beforeAll(() => stopJobs(spool.application));
afterEach(async () => {
  for (const table of ['tasks', 'lanes', 'leases', 'threads']) await byHand(spool, `DELETE FROM ${table}`);
  await byHand(spool, 'UPDATE counters SET live = 0, in_progress = 0, waiting = 0');
});

/** Runs a read, and checks how many rows it takes. */
const readWithin = <Result>(mostRows: number, read: (sql: Sql) => Promise<Result>): Promise<Result> =>
  spool.application.app.get(Database).read(async (sql) => {
    const before = await countReads(sql);
    const result = await read(sql);
    expect((await countReads(sql)) - before).toBeLessThan(mostRows);
    return result;
  });

/** Makes a queue without limits, whose only worker takes the type `mail`. */
const setUpQueue = async () => {
  const queue = await here.makeQueue();
  const [{ id }] = await readRows(spool, 'SELECT id FROM queues WHERE name = ?', [queue]);
  await here.dequeue(queue, { types: ['mail'] });
  await spool.call('GET', '/v1/workers');
  /** Adds parked tasks that have waited for some minutes. `key` is SQL, in which `n` numbers the tasks. */
  const add = async (count: number, key: string, { type = 'mail', minutes = 20, priority = 5 } = {}) => {
    await byHand(
      spool,
      `INSERT INTO tasks (queue_id, type, limit_key, lane, priority, ready_priority, ready_at, scheduled_at,
         enqueued_at, attempt, max_attempts, payload, payload_bytes)
       SELECT ?, ?, ${key}, ${key}, ?, ?, since, since, since, 0, 1, '0', 1
       FROM (SELECT NOW(3) - INTERVAL ? MINUTE AS since) s, ${numbers} n WHERE n < ? ORDER BY n`,
      [id, type, priority, priority, minutes, count],
    );
    await byHand(
      spool,
      `INSERT IGNORE INTO lanes (queue_id, lane, ready_priority, ready_at, id)
       SELECT queue_id, lane, MIN(ready_priority), MIN(ready_at), 0 FROM tasks WHERE queue_id = ? GROUP BY queue_id, lane`,
      [id],
    );
    await byHand(
      spool,
      `INSERT INTO counters (queue_id, slot, live, in_progress, waiting, dead, completed) VALUES (?, 0, ?, 0, 0, 0, 0)
       ON DUPLICATE KEY UPDATE live = live + VALUES(live)`,
      [id, count],
    );
  };
  /** Leaves the rows of some lanes a day behind their tasks, as claims do that serve the lanes. */
  const makeStale = (keys: string) =>
    byHand(spool, 'UPDATE lanes SET ready_at = NOW(3) - INTERVAL 1 DAY WHERE lane LIKE ?', [keys]);
  const override = async (action: string, limitKey: string, body = {}) =>
    expect(
      (await spool.call('POST', `/v1/queues/${queue}/overrides/${action}`, { limitKey, ...body })).status,
    ).toBe(200);
  const minutesWaited = async (mostRows: number) => {
    const oldest = await readWithin(mostRows, (sql) => readOldestReady(sql, [id]));
    return Math.round((Date.now() - (oldest.get(id) ?? Date.now())) / 60_000);
  };
  return { queue, id, add, makeStale, override, minutesWaited };
};

describe('The oldest ready task', () => {
  it('is found in any lane, although the rows of the lanes are far behind', async () => {
    const { add, makeStale, minutesWaited } = await setUpQueue();
    await add(3_000, "'a'", { minutes: 1 });
    await add(3_000, "'z'", { minutes: 2 });
    await add(1, "'m'", { minutes: 9 });
    await makeStale('%');
    expect(await minutesWaited(100)).toBe(9);
  });

  it('is found if it is parked while the main lane is read', async () => {
    const { id, add } = await setUpQueue();
    await add(1, "'urgent'", { minutes: 1, priority: 0 });
    await add(1, "'old'", { minutes: 9 });
    await byHand(spool, "UPDATE tasks SET lane = ''");
    let reads = 0;
    const oldest = await spool.application.app.get(Database).read((sql) => {
      const rows = sql.rows.bind(sql);
      sql.rows = async (statement, values) => {
        if (statement.includes('AND ready_priority >= ?') && (reads += 1) === 2) {
          // The pause lets a read of the other lanes finish first, if one is under way.
          await pause(200);
          await byHand(spool, "UPDATE tasks SET lane = limit_key WHERE limit_key = 'old'");
        }
        return await rows(statement, values);
      };
      return readOldestReady(sql, [id]);
    });
    expect([reads, Math.round((Date.now() - oldest.get(id)) / 60_000)]).toEqual([2, 9]);
  });

  it('is found behind hundreds of busy lanes', async () => {
    const { add, makeStale, minutesWaited } = await setUpQueue();
    await add(6_000, "CONCAT('k', n % 600)", { minutes: 1 });
    await add(1, "'k300x'", { minutes: 9 });
    await makeStale('%0');
    await makeStale('k___');
    expect(await minutesWaited(8_000)).toBe(9);
  });

  it('is found behind the urgent tasks of its own key', async () => {
    const { add, minutesWaited } = await setUpQueue();
    await add(3_000, "'a'", { minutes: 1, priority: 0 });
    await add(1, "'a'", { minutes: 9, priority: 7 });
    await add(3_000, "'a'", { minutes: 2, priority: 9 });
    expect(await minutesWaited(200)).toBe(9);
  });

  it('takes few rows with a key for each task, also if it starves', async () => {
    const { add, minutesWaited } = await setUpQueue();
    await add(10_000, "CONCAT('k', n)", { minutes: 1, priority: 1 });
    await add(1, "'k5000x'", { minutes: 9, priority: 9 });
    expect(await minutesWaited(1_500)).toBe(9);
  });

  it('is found if it starves behind an urgent task of its key, among many lanes', async () => {
    const { add, minutesWaited } = await setUpQueue();
    await add(1_000, "CONCAT('k', n)", { minutes: 2, priority: 1 });
    await add(1, "'z'", { minutes: 1, priority: 1 });
    await add(1, "'z'", { minutes: 9, priority: 9 });
    await byHand(spool, "UPDATE lanes SET place = IF(lane = 'z', 1, 2)");
    expect(await minutesWaited(1_500)).toBe(9);
  });

  it('is found behind new tasks with a time in the past, in several lanes', async () => {
    const { id, add, minutesWaited } = await setUpQueue();
    await add(5, "CONCAT('k', n)", { minutes: 600 });
    await byHand(spool, 'UPDATE tasks SET enqueued_at = NOW(3) WHERE queue_id = ?', [id]);
    await add(1, "'k4'", { minutes: 9 });
    expect(await minutesWaited(200)).toBe(9);
  });

  it('is not made up from the row of an empty lane', async () => {
    const { id, add, minutesWaited } = await setUpQueue();
    await add(1, "'a'");
    await byHand(spool, 'DELETE FROM tasks WHERE queue_id = ?', [id]);
    await byHand(spool, 'UPDATE counters SET live = 0');
    expect(await minutesWaited(30)).toBe(0);
  });

  it('is hidden neither by a paused key nor by the backlog of a busy key', async () => {
    const { queue, add, makeStale, override } = await setUpQueue();
    await add(5_000, "'paused'", { minutes: 90 });
    await add(5_000, "'busy'", { minutes: 1 });
    await add(1, "'small'", { minutes: 9 });
    await makeStale('busy');
    await override('pause', 'paused');
    const { queues } = await readWithin(20_000, (sql) => readInstallationNumbers(sql));
    expect(Math.round(queues.find(({ name }) => name === queue).oldestReadyAgeMs / 60_000)).toBe(9);
  });
});

describe('The problems of a queue with keys', () => {
  it('are none while the tasks are young, also those of a limited key that has been busy for a day', async () => {
    const { queue, add, makeStale, override } = await setUpQueue();
    await add(50, "CONCAT('k', n % 2)", { minutes: 0 });
    await override('set-limits', 'k0', { maxInProgress: 1 });
    await makeStale('%');
    expect(await problemsOf(queue)).toEqual([]);
  });

  it('name a type without a worker behind the backlog of another key', async () => {
    const { queue, add } = await setUpQueue();
    await add(3_000, "'a'");
    await add(10, "'b'", { type: 'refund' });
    await add(500, "'b'", { type: 'export' });
    expect((await spool.call('GET', `/v1/queues/${queue}`)).body.unhandledTypes).toEqual([
      { type: 'export', ready: 500 },
      { type: 'refund', ready: 10 },
    ]);
    expect(await problemsOf(queue)).toContainEqual(
      expect.objectContaining({ kind: 'no-workers', numbers: { unhandledTasks: 510 } }),
    );
  });

  it('name the suspects that wait in a lane', async () => {
    const { queue, id, add } = await setUpQueue();
    await here.enqueue(queue);
    await add(1_500, "'a'", { minutes: 0, priority: 9 });
    await add(2, "'z'", { minutes: 0, priority: 9 });
    await byHand(spool, "UPDATE tasks SET lapses = 9 WHERE queue_id = ? AND lane <> 'a'", [id]);
    await here.dequeue(queue, { max: 1 });
    await spool.call('GET', '/v1/workers');
    expect(await problemsOf(queue)).toContainEqual(
      expect.objectContaining({ numbers: expect.objectContaining({ suspects: 2 }) }),
    );
  });

  it('leave the tasks behind the suspects of a lane among the next tasks', async () => {
    const { queue, id, add } = await setUpQueue();
    await here.enqueue(queue, { limitKey: 'a', priority: 0 });
    await add(150, "'a'");
    await byHand(spool, 'UPDATE tasks SET lapses = 9 WHERE queue_id = ?', [id]);
    await here.dequeue(queue, { max: 1 });
    const { id: fresh } = await here.enqueue(queue, { limitKey: 'a' });
    const { body } = await spool.call('GET', `/v1/queues/${queue}/next?limit=5`);
    expect(body.items).toMatchObject([{ id: fresh }]);
  });

  it('count the tasks behind a parked head, among over 1,000 future tasks', async () => {
    const { queue } = await setUpQueue();
    const threadTasks = (count: number, threadId: string, minutes: number) =>
      repeat(count, {
        threadId,
        limitKey: 'a',
        type: 'mail',
        scheduledAt: new Date(Date.now() + minutes * 60_000).toISOString(),
      });
    for (const count of [600, 500]) await here.enqueueBatch(queue, threadTasks(count, 'future', 60));
    await here.enqueueBatch(queue, threadTasks(5, 'late', -9));
    await backdateEnqueues(spool, queue);
    expect(await problemsOf(queue)).toMatchObject([{ numbers: { backlog: 5 } }]);
  });

  it('name the key that has most of the backlog, and not the first by name', async () => {
    const { queue, add } = await setUpQueue();
    await add(4_000, "'a'");
    await add(4_000, "'b'");
    await add(4_000, "'c'");
    expect((await problemsOf(queue))[0]).not.toHaveProperty('limitKey');
    await add(16_000, "'z'");
    expect(await problemsOf(queue)).toMatchObject([{ kind: 'long-wait', limitKey: 'z' }]);
  });
});

it('A sample of parked tasks has the fronts of all lanes', async () => {
  const { id, add } = await setUpQueue();
  await add(3_000, "'a'", { minutes: 1 });
  await add(5, "'z'", { minutes: 9 });
  const { tasks, cutQueueIds } = await readWithin(1_000, (sql) => sampleParked(sql, [id], 100));
  expect(tasks.map(({ limitKey }) => limitKey).join('')).toBe('z'.repeat(5) + 'a'.repeat(50));
  expect([...cutQueueIds]).toEqual([id]);
});

describe('The explanation of a ready task', () => {
  const aheadOf = async ({ id }: { id: string }) => (await here.explain(id)).next.ahead;

  it('counts the earlier tasks of its key, and says that keys take turns', async () => {
    const { queue, add } = await setUpQueue();
    await add(1_500, "'big'");
    const behind = await here.enqueue(queue, { limitKey: 'big' });
    const alone = { tasks: 1_000, isAtLeast: true, limitKey: 'big', moreUrgent: false, takesTurns: false };
    expect(await aheadOf(behind)).toEqual(alone);
    const [first, second] = await here.enqueueBatch(queue, repeat(2, { limitKey: 'small' }));
    const small = { isAtLeast: false, limitKey: 'small', moreUrgent: false, takesTurns: true };
    expect([await aheadOf(first), await aheadOf(second), await aheadOf(behind)]).toEqual([
      { tasks: 0, ...small },
      { tasks: 1, ...small },
      { ...alone, takesTurns: true },
    ]);
  });

  it('names more urgent tasks of other keys, but no less urgent or paused ones', async () => {
    const { queue, add, override } = await setUpQueue();
    await add(5, "'idle'", { priority: 9 });
    const [first, second] = await here.enqueueBatch(queue, repeat(2));
    expect([await aheadOf(first), await aheadOf(second)]).toEqual([
      undefined,
      { tasks: 1, isAtLeast: false, moreUrgent: false, takesTurns: false },
    ]);
    await add(5, "'urgent'", { priority: 0 });
    expect(await aheadOf(first)).toEqual({ tasks: 0, isAtLeast: false, moreUrgent: true, takesTurns: false });
    await override('pause', 'urgent');
    expect(await aheadOf(first)).toBeUndefined();
  });
});
