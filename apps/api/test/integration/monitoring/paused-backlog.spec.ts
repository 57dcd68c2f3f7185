// @slow It fills a queue with thousands of tasks for each test.
import { afterEach, beforeAll, describe, expect, it } from '@jest/globals';
import { byHand, readRows } from '@spool/test-bed/support/database-faults.js';
import { stopJobs } from '@spool/test-bed/support/jobs.js';
import { repeat, setUpReplica } from '@spool/test-bed/support/task-calls.js';
import { Database } from '../../../src/database/database.js';
import { withBacklogDetails } from '../../../src/features/monitoring/backlog-details.js';
import { leaseBoundsOf } from '../../../src/features/monitoring/lease-problems.js';
import { findProblems } from '../../../src/features/monitoring/problem-checks.js';
import { readInstallationNumbers } from '../../../src/store/monitoring/installation-numbers.js';
import { WaitingWalk } from '../../../src/store/monitoring/overdue-members.js';
import { readProblemFacts } from '../../../src/store/monitoring/problem-facts.js';
import { countReads } from '../../support/query-plan.js';

const { spool, here } = setUpReplica();
const database = () => spool.application.app.get(Database);
const backlog = 12_000;
const digits = `(${repeat(10)
  .map((_, digit) => `SELECT ${digit} AS n`)
  .join(' UNION ALL ')})`;
const numbers = `(SELECT a.n + 10 * b.n + 100 * c.n + 1000 * d.n + 10000 * e.n AS n
  FROM ${['a', 'b', 'c', 'd', 'e'].map((name) => `${digits} ${name}`).join(', ')})`;

beforeAll(() => stopJobs(spool.application));
afterEach(async () => {
  for (const table of ['tasks', 'lanes']) await byHand(spool, `DELETE FROM ${table}`);
  await byHand(spool, 'UPDATE counters SET live = 0');
});

/** Makes a queue, whose only worker takes the type `mail`. */
const setUpQueue = async ({ hasWorker = true } = {}) => {
  const queue = await here.makeQueue();
  const [{ id }] = await readRows(spool, 'SELECT id FROM queues WHERE name = ?', [queue]);
  if (hasWorker) await here.dequeue(queue, { types: ['mail'] });
  await spool.call('GET', '/v1/workers');
  /** Adds tasks that have waited for some minutes. `key` and `priority` are SQL, in which `n` numbers the tasks. */
  const add = async (count: number, key: string, { type = 'mail', minutes = 20, priority = '5' } = {}) => {
    await byHand(
      spool,
      `INSERT INTO tasks (queue_id, type, limit_key, priority, ready_priority, ready_at, scheduled_at, enqueued_at,
         attempt, max_attempts, payload, payload_bytes)
       SELECT ?, ?, ${key}, ${priority}, ${priority}, since, since, since, 0, 1, '0', 1
       FROM (SELECT NOW(3) - INTERVAL ? MINUTE AS since) s, ${numbers} n WHERE n < ? ORDER BY n`,
      [id, type, minutes, count],
    );
    await byHand(
      spool,
      `INSERT INTO counters (queue_id, slot, live, in_progress, waiting, dead, completed) VALUES (?, 0, ?, 0, 0, 0, 0)
       ON DUPLICATE KEY UPDATE live = live + VALUES(live)`,
      [id, count],
    );
  };
  const change = async (action: string, limitKey: string, body = {}) =>
    expect(
      (await spool.call('POST', `/v1/queues/${queue}/overrides/${action}`, { limitKey, ...body })).status,
    ).toBe(200);
  const park = async (count: number) => {
    await byHand(spool, "UPDATE tasks SET lane = 'a' WHERE limit_key = 'a' ORDER BY id LIMIT ?", [count]);
    await byHand(
      spool,
      `INSERT INTO lanes (queue_id, lane, ready_priority, ready_at, id)
       SELECT queue_id, lane, ready_priority, ready_at, id FROM tasks WHERE lane = 'a' ORDER BY id LIMIT 1`,
    );
  };
  return { queue, add, change, park };
};

/** Reads what a scrape reads, which includes the problems, and checks how many rows that takes. */
const scrape = (mostRows = 20_000) =>
  database().read(async (sql) => {
    const before = await countReads(sql);
    await readInstallationNumbers(sql);
    const stored = await readProblemFacts(
      sql,
      { runP95Ms: new Map(), boundsOf: leaseBoundsOf },
      new WaitingWalk(),
    );
    const facts = await withBacklogDetails(sql, {
      ...stored,
      invalidSchedules: [],
      stoppedSchedules: [],
      oldestTransaction: null,
    });
    expect((await countReads(sql)) - before).toBeLessThan(mostRows);
    return Object.fromEntries(findProblems(facts).map((problem) => [problem.kind, problem]));
  });

const expectRefundsNamed = async (queue: string) => {
  const problems = await scrape();
  expect(problems['no-workers'].message).toBe(
    `No worker of ${queue} requests the type refund: 10 ready tasks wait.`,
  );
  const { body } = await spool.call('GET', `/v1/queues/${queue}`);
  expect(body.unhandledTypes).toEqual([{ type: 'refund', ready: 10 }]);
  return problems;
};
const refunds = { type: 'refund', minutes: 10 };

describe('Monitoring reads few rows of a backlog, and finds the tasks behind it,', () => {
  it.each([0, backlog / 2, backlog])('if %i tasks of a paused key are parked', async (parked) => {
    const { queue, add, change, park } = await setUpQueue();
    await add(backlog, "'a'");
    await add(10, "'b'", refunds);
    await change('pause', 'a');
    await park(parked);
    expect(await expectRefundsNamed(queue)).toMatchObject({
      'paused-queue': { numbers: { backlog } },
      'long-wait': { limitKey: 'b', numbers: { backlog: 10 } },
    });
  });

  it('if the key is limited', async () => {
    const { queue, add, change } = await setUpQueue();
    await add(backlog, "'a'");
    await add(10, 'NULL', refunds);
    await change('set-limits', 'a', { maxInProgress: 5 });
    expect((await expectRefundsNamed(queue))['paused-queue'].numbers.backlog).toBe(backlog - 5);
  });

  it('if 30 keys with all priorities are paused', async () => {
    const { queue, add, change } = await setUpQueue();
    await add(backlog, "CONCAT('k', n DIV 400)", { priority: 'n % 10' });
    await add(10, "'b'", refunds);
    for (let key = 0; key < 30; key += 1) await change('pause', `k${key}`);
    expect((await expectRefundsNamed(queue))['paused-queue'].numbers.backlog).toBe(backlog);
  });

  it.each([0, backlog])('if 4,000 other tasks wait too, and %i are parked', async (parked) => {
    const { queue, add, change, park } = await setUpQueue();
    await add(backlog + 4_000, "IF(n % 4 = 0, 'c', 'a')");
    await add(10, "'b'", refunds);
    await change('pause', 'a');
    await park(parked);
    const { 'long-wait': wait } = await expectRefundsNamed(queue);
    expect(wait).toMatchObject({ isEstimate: true, limitKey: 'c' });
    expect(Math.abs(wait.numbers.backlog - 4_010)).toBeLessThan(500);
  });

  it.each([
    { key: "IF(n % 5 < 3, 'a', 'c')", tasks: 20_000, others: 2_000, priority: '8' },
    { key: "'a'", tasks: backlog, others: 2_700, priority: '1 + n % 3' },
  ])(
    'and estimates the backlog beside $others tasks of other priorities',
    async ({ key, tasks, others, priority }) => {
      const { add, change } = await setUpQueue({ hasWorker: false });
      await add(tasks, key);
      await add(others, "'c'", { priority });
      await change('pause', 'a');
      const [{ overridden }] = (await database().read((sql) => readInstallationNumbers(sql))).queues.slice(
        -1,
      );
      expect(overridden.isEstimate).toBe(true);
      expect(Math.abs(overridden.count - backlog)).toBeLessThan(500);
    },
  );

  it('if 300 limited keys each have a short backlog', async () => {
    const { queue, add, change } = await setUpQueue();
    await add(24_000, "CONCAT('k', n % 300)");
    await add(10, "'b'", refunds);
    for (let key = 0; key < 300; key += 1) await change('set-limits', `k${key}`, { maxInProgress: 2 });
    await expectRefundsNamed(queue);
    const [{ overridden }] = (await database().read((sql) => readInstallationNumbers(sql))).queues.slice(-1);
    expect(overridden).toMatchObject({ count: 24_000 - 600, isEstimate: false });
  });

  it.each(["IF(n < 22000, CONCAT('k', n % 80), 'c')", "IF(n % 25 < 22, CONCAT('k', n DIV 25 % 80), 'c')"])(
    'and estimates the backlogs of 80 limited keys among 3,000 other tasks: %s',
    async (keyOfTask) => {
      const { add, change } = await setUpQueue({ hasWorker: false });
      await add(25_000, keyOfTask);
      for (let key = 0; key < 80; key += 1) await change('set-limits', `k${key}`, { maxInProgress: 5 });
      const [{ overridden }] = (await database().read((sql) => readInstallationNumbers(sql))).queues.slice(
        -1,
      );
      expect(Math.abs(overridden.count - (22_000 - 400))).toBeLessThan(500);
    },
  );

  it('if 30 limited keys have their backlogs one after another, beside urgent tasks', async () => {
    const { queue, add, change } = await setUpQueue();
    await add(30_000, "CONCAT('k', n DIV 1000)", { priority: '9' });
    await add(3_000, "'c'", { priority: '1', minutes: 0 });
    await add(10, "'b'", { ...refunds, priority: '9' });
    for (let key = 0; key < 30; key += 1) await change('set-limits', `k${key}`, { maxInProgress: 5 });
    await expectRefundsNamed(queue);
  });

  it('and counts a small paused backlog exactly among many other tasks', async () => {
    const { add, change } = await setUpQueue();
    await add(5_000, "IF(n < 600 AND n % 2 = 0, 'a', 'b')");
    await change('pause', 'a');
    const [{ overridden }] = (await database().read((sql) => readInstallationNumbers(sql))).queues.slice(-1);
    expect(overridden).toMatchObject({ count: 300, isEstimate: false });
  });

  it('if the queue has no worker, and one task is in the middle of the backlog', async () => {
    const { add, change } = await setUpQueue({ hasWorker: false });
    await add(backlog, `IF(n = ${backlog / 2}, 'b', 'a')`);
    await change('pause', 'a');
    expect(await scrape()).toMatchObject({ 'no-workers': { severity: 'critical', numbers: { ready: 1 } } });
    await change('pause', 'b');
    expect(Object.keys(await scrape())).toEqual(['paused-queue']);
  });

  it.each([4, 40])('if they belong to a limited key behind %i paused keys', async (keys) => {
    const { add, change } = await setUpQueue({ hasWorker: false });
    await add(backlog, `CONCAT('k', n % ${keys})`);
    await add(30, "'b'", refunds);
    for (let key = 0; key < keys; key += 1) await change('pause', `k${key}`);
    await change('set-limits', 'b', { maxInProgress: 5 });
    expect(await scrape()).toMatchObject({ 'no-workers': { severity: 'critical' } });
  });

  it('if they belong to a limited key behind many ordinary tasks', async () => {
    const { queue, add, change } = await setUpQueue();
    await add(backlog + 2_500, `IF(n < ${backlog}, 'a', 'c')`);
    await add(10, "'b'", refunds);
    await change('pause', 'a');
    await change('set-limits', 'b', { maxInProgress: 50 });
    await expectRefundsNamed(queue);
  });

  it('and holds back no task of 100 limited keys that all have room', async () => {
    const { add, change } = await setUpQueue({ hasWorker: false });
    await add(6_000, "CONCAT('k', n % 100)");
    for (let key = 0; key < 100; key += 1) await change('set-limits', `k${key}`, { maxInProgress: 80 });
    const [{ overridden }] = (await database().read((sql) => readInstallationNumbers(sql))).queues.slice(-1);
    expect(overridden).toMatchObject({ count: 0, isEstimate: false });
  });

  it('and raises no alarm if more keys are paused than a statement lists', async () => {
    const { add, change } = await setUpQueue({ hasWorker: false });
    await add(5_200, "CONCAT('k', n DIV 10)");
    await Promise.all(
      repeat(4).map(async (_, part) => {
        for (let key = part; key < 520; key += 4) await change('pause', `k${key}`);
      }),
    );
    expect(Object.keys(await scrape())).toEqual(['paused-queue']);
  });
});

describe('The oldest ready age behind a paused key', () => {
  it.each([
    { starving: 9, urgent: '1 + n % 2', paused: 3_000 },
    { starving: 9, urgent: 'n % 9', paused: backlog },
    { starving: 0, urgent: '1 + n % 9', paused: backlog },
    { starving: 5, urgent: '5 + n % 2 * 4', paused: 30_000 },
  ])(
    'is that of tasks at priority $starving, beside fresh tasks at $urgent',
    async ({ starving, urgent, paused }) => {
      const { add, change } = await setUpQueue();
      await add(paused, "'a'", { minutes: 90, priority: String(starving) });
      await add(200, "'b'", { minutes: 60, priority: String(starving) });
      await add(3_000, "'c'", { minutes: 0, priority: urgent });
      await change('pause', 'a');
      const [read] = (await database().read((sql) => readInstallationNumbers(sql))).queues.slice(-1);
      expect(Math.floor(read.oldestReadyAgeMs / 60_000)).toBe(60);
      expect(Math.abs(read.overridden.count - paused)).toBeLessThan(500);
      // Behind a short backlog, a late queue's front is also read for its limit keys.
      expect(Object.keys(await scrape(paused < 5_000 ? 35_000 : undefined))).toContainEqual(
        expect.stringMatching(/long-wait|falling-behind/),
      );
    },
  );
});

describe('A scrape of many queues with a paused key', () => {
  /** Returns how many rows the replica fetches in all, and the most that it has asked for at one time. */
  const countFetched = async (queues: number, tasks: number) => {
    for (let made = 0; made < queues; made += 1) {
      const { add, change } = await setUpQueue();
      await add(tasks, "IF(n % 2 = 0, 'a', 'b')");
      await change('pause', 'a');
    }
    return database().read(async (sql) => {
      const counts = { rows: 0, queuesAtOnce: 0 };
      const asked: unknown[] = [];
      const rows = async (text: string, values?: unknown[]) => {
        const queueId = text.includes('scan: ready tasks') ? values[0] : undefined;
        if (queueId !== undefined) asked.push(queueId);
        counts.queuesAtOnce = Math.max(counts.queuesAtOnce, new Set(asked).size);
        const found = await sql.rows(text, values);
        if (queueId !== undefined) asked.splice(asked.indexOf(queueId), 1);
        counts.rows += found.length;
        return found;
      };
      await readInstallationNumbers(Object.create(sql, { rows: { value: rows } }));
      return counts;
    });
  };

  it('fetches no single tasks of short queues', async () => {
    expect((await countFetched(8, 2_500)).rows).toBeLessThan(500);
  });

  it('reads the samples of only a few long queues at a time', async () => {
    const { rows, queuesAtOnce } = await countFetched(8, 6_000);
    expect(rows).toBeLessThan(8 * 4_500);
    expect(queuesAtOnce).toBeLessThanOrEqual(3);
    expect(queuesAtOnce).toBeGreaterThan(0);
  });
});
