// @nightly It has many cases on a real database.
import { afterEach, beforeAll, describe, expect, it, jest } from '@jest/globals';
import { byHand, countRows, holdOpen, readRows } from '@spool/test-bed/support/database-faults.js';
import { stopJobs } from '@spool/test-bed/support/jobs.js';
import { OperationCalls, workOff } from '@spool/test-bed/support/operation-calls.js';
import { enqueueMany, hourMs, repeat, setUpReplica } from '@spool/test-bed/support/task-calls.js';
import { setUpTimers, steadyTransactions } from '@spool/test-bed/support/timers.js';
import { QueueStatsRecorder } from '../../../src/core/statistics/stats-recorder.js';
import { TaskTransactions } from '../../../src/core/transaction/task-transactions.js';
import { ForgetDeletedQueues } from '../../../src/features/monitoring/forget-deleted-queues.job.js';
import { Database } from '../../../src/database/database.js';
import { CloseJoins } from '../../../src/features/joins/close-joins.job.js';
import { PruneJoins } from '../../../src/features/joins/prune-joins.job.js';
import { ExpireLeases } from '../../../src/features/leases/expire-leases.job.js';
import { OperationStepper, StepOperations } from '../../../src/features/operations/step-operations.job.js';
import { PruneFinished, PruneHousekeeping } from '../../../src/features/retention/prune.job.js';
import { RunSchedules } from '../../../src/features/schedules/run-schedules.job.js';
import { ExpireTasks } from '../../../src/features/tasks/expire-tasks.job.js';
import { ExpireHolds } from '../../../src/features/threads/expire-holds.job.js';
import { pruneDedupKeys } from '../../../src/store/tasks/dedup-keys.js';
import { ScheduleCalls } from '../../support/schedule-calls.js';

const { spool, here } = setUpReplica();
setUpTimers(steadyTransactions);
const operations = new OperationCalls(spool.call);
const get = (token) => spool.application.app.get(token);

// Only the tests run the jobs.
beforeAll(() => stopJobs(spool.application));
afterEach(() => void jest.restoreAllMocks());

const run = (Job) => get(Job).run();
const makeQueues = async () => [await here.makeQueue(), await here.makeQueue()];
const ofQueue = (queue: string): string => `queue_id = (SELECT id FROM queues WHERE name = '${queue}')`;

/** Returns a function that moves the clock of the process ahead. */
const takeClock = () => {
  const now = performance.now.bind(performance);
  let aheadMs = 0;
  jest.spyOn(performance, 'now').mockImplementation(() => now() + aheadMs);
  return (ms: number) => (aheadMs += ms);
};

/** Runs the transactions of a job one by one. The small queue must run out of `rows` before the large one. */
const expectSmallFirst = async (Job, rows: string, [large, small]: string[], afterFirst = async () => {}) => {
  const database = get(Database);
  const write = database.write.bind(database);
  const finished = new Set<string>();
  let last: Promise<unknown> | undefined;
  const spy = jest.spyOn(database, 'write').mockImplementation((...given) => {
    const isFirst = last === undefined;
    return (last = Promise.resolve(last).then(async () => {
      const result = await write(...given);
      if (isFirst) await afterFirst(write);
      for (const queue of [large, small])
        if ((await countRows(spool, `${rows} AND ${ofQueue(queue)}`)) === 0) finished.add(queue);
      return result;
    }));
  });
  await run(Job);
  spy.mockRestore();
  expect([...finished]).toEqual([small, large]);
};

const completeLongAgo = async (queue: string, count: number): Promise<void> => {
  await here.enqueueBatch(queue, repeat(count));
  await workOff(here, queue);
  await byHand(spool, `UPDATE finished_tasks SET finished_at = '2020-01-01' WHERE ${ofQueue(queue)}`);
};

describe('A queue does not wait for the backlog of another', () => {
  const expired = { expiresAt: '2020-01-01T00:00:00Z' };

  it('in the expiry of tasks', async () => {
    const [large, small] = await makeQueues();
    await here.enqueueBatch(large, repeat(600, expired));
    await here.enqueue(small, expired);
    await expectSmallFirst(ExpireTasks, 'tasks WHERE TRUE', [large, small]);
  });

  it.each(['NOW(3)', "'2019-01-01'"])('when its task gets the expiry %s during that work', async (time) => {
    const [large, small] = await makeQueues();
    for (const count of [600, 500]) await here.enqueueBatch(large, repeat(count, expired));
    const { id } = await here.enqueue(small, { ttlMs: hourMs });
    const pass = takeClock();
    await expectSmallFirst(ExpireTasks, 'tasks WHERE TRUE', [large, small], async (write) => {
      await write(async (sql) => {
        await sql.change(`UPDATE tasks SET expiry = ${time} WHERE id = ?`, [id]);
        await sql.change(`UPDATE expiry_checks SET check_at = ${time} WHERE task_id = ?`, [id]);
      });
      // Only a search from the start is sure to find a time in the past.
      if (time !== 'NOW(3)') pass(10_000);
    });
  });

  it('in the expiry of leases', async () => {
    const [large, small] = await makeQueues();
    await enqueueMany(here, large, { count: 600, threadOf: () => null });
    await here.enqueue(small);
    for (const queue of [large, large, small]) await here.dequeue(queue, { max: 300 });
    await byHand(spool, 'UPDATE leases SET expires_at = expires_at - INTERVAL 1 DAY');
    await expectSmallFirst(ExpireLeases, 'leases WHERE TRUE', [large, small]);
  });

  it('in the expiry of holds', async () => {
    const [large, small] = await makeQueues();
    for (const [queue, count] of [
      [large, 201],
      [small, 1],
    ]) {
      await enqueueMany(here, queue, { count, threadOf: (index) => `${queue}-${index}` });
      await operations.create({ action: 'hold', filter: { queue }, reason: 'audit' });
      while ((await countRows(spool, `thread_holds WHERE ${ofQueue(queue)}`)) < count)
        await run(StepOperations);
    }
    await byHand(spool, 'UPDATE thread_holds SET expires_at = held_at');
    await expectSmallFirst(ExpireHolds, 'thread_holds WHERE TRUE', [large, small]);
  });

  it('in retention', async () => {
    const [large, small] = await makeQueues();
    await completeLongAgo(large, 600);
    await completeLongAgo(small, 1);
    await expectSmallFirst(PruneFinished, 'finished_tasks WHERE TRUE', [large, small]);
  });

  it('in the runs of schedules', async () => {
    const [large, small] = await makeQueues();
    const specs = [{ everyMs: hourMs, anchor: new Date(Date.now() - 1_000).toISOString() }];
    for (const queue of [...Array(101).fill(large), small])
      await new ScheduleCalls(spool.call).make({ queue, specs });
    await byHand(
      spool,
      'UPDATE schedules SET tick_at = tick_at - INTERVAL 1 HOUR, run_at = run_at - INTERVAL 1 HOUR',
    );
    // A run of this job ends after a second.
    jest.spyOn(performance, 'now').mockReturnValue(performance.now());
    await expectSmallFirst(RunSchedules, 'schedules WHERE run_at < NOW(3)', [large, small]);
  });

  const endJoins = async (count: number) => {
    const [queues, final] = [await makeQueues(), await here.makeQueue()];
    const body = { tasks: [{ payload: 1 }], join: { task: { queue: final, payload: 1 } } };
    for (const queue of [...Array(count).fill(queues[0]), queues[1]])
      await spool.call('POST', `/v1/queues/${queue}/tasks/batch`, body);
    for (const queue of queues) await workOff(here, queue);
    return queues;
  };

  it('in the closing of joins', async () => {
    await expectSmallFirst(CloseJoins, 'joins WHERE closed_at IS NULL', await endJoins(10));
  });

  it('in the pruning of joins', async () => {
    const queues = await endJoins(101);
    await run(CloseJoins);
    await byHand(spool, "UPDATE joins SET kept_from = '2020-01-01'");
    await expectSmallFirst(PruneJoins, 'joins WHERE TRUE', queues);
  });

  it('in the steps of operations, although a run has time for only one step', async () => {
    const ids: string[] = [];
    for (const queue of await makeQueues()) {
      await here.enqueue(queue);
      ids.push((await operations.create({ action: 'cancel', filter: { queue } })).id);
    }
    const pass = takeClock();
    const step = jest.spyOn(get(OperationStepper), 'stepGently').mockImplementation(async () => {
      pass(1_001);
      return {};
    });
    while (step.mock.calls.length < 4) await run(StepOperations);
    expect(step.mock.calls.map(([id]) => id)).toEqual([...ids, ...ids]);
  });
});

describe('Beside a replica that has stalled', () => {
  /** Locks the first half of a queue's 120 rows. One transaction does the others, and a later run the rest. */
  const expectOthersDone = async (Job, table: string, key: string, queue: string) => {
    const rows = `${table} WHERE ${ofQueue(queue)}`;
    const keys = (await readRows(spool, `SELECT ${key} FROM ${rows} ORDER BY 1 LIMIT 60`)).map(
      (row) => row[key],
    );
    const lock = `SELECT 1 FROM ${table} FORCE INDEX (PRIMARY) WHERE ${key} IN (?) FOR UPDATE`;
    const stalled = await holdOpen(spool, lock, [keys]);
    const transactions = jest.spyOn(get(TaskTransactions), 'run');
    try {
      await run(Job);
      expect(await countRows(spool, rows)).toBe(60);
      expect(transactions).toHaveBeenCalledTimes(1);
    } finally {
      await stalled.end();
    }
    await run(Job);
    expect(await countRows(spool, rows)).toBe(0);
  };

  it('retention deletes the other tasks', async () => {
    const queue = await here.makeQueue();
    await completeLongAgo(queue, 120);
    await expectOthersDone(PruneFinished, 'finished_tasks', 'id', queue);
  });

  it('the other tasks expire, and then leave the DLQ', async () => {
    const queue = await here.makeQueue({ retention: { deadMs: 1 } });
    await here.enqueueBatch(queue, repeat(120, { expiresAt: '2020-01-01T00:00:00Z' }));
    await expectOthersDone(ExpireTasks, 'tasks', 'id', queue);
    jest.restoreAllMocks();
    await expectOthersDone(PruneFinished, 'dead_tasks', 'id', queue);
  });

  it('the other leases lapse', async () => {
    const queue = await here.makeQueue();
    await here.enqueueBatch(queue, repeat(120));
    await here.dequeue(queue, { max: 120 });
    await byHand(spool, 'UPDATE leases SET expires_at = expires_at - INTERVAL 1 DAY');
    await expectOthersDone(ExpireLeases, 'leases', 'slot', queue);
  });

  it.each([0, 1])('while it pruned %d keys, the next key to expire can be renewed', async (count) => {
    const queue = await here.makeQueue();
    const task = { dedupKey: 'open', dedupMode: 'debounce', delayMs: hourMs };
    await byHand(spool, 'DELETE FROM dedup_keys');
    await here.enqueueBatch(queue, [task, ...repeat(count, { dedupKey: 'closed' })]);
    await byHand(spool, "UPDATE dedup_keys SET expires_at = '2020-01-01' WHERE dedup_key = 'closed'");
    await get(Database).write(async (sql) => {
      expect(await pruneDedupKeys(sql, 10)).toBe(count);
      const { status } = await spool.call('POST', `/v1/queues/${queue}/tasks`, { payload: 2, ...task });
      expect(status).toBeLessThan(300);
    });
  });
});

describe('Retention', () => {
  const orphans = 'counters WHERE queue_id NOT IN (SELECT id FROM queues)';

  it('goes on with the other queues when one fails', async () => {
    const [broken, other] = await makeQueues();
    for (const queue of [broken, other]) await completeLongAgo(queue, 1);
    jest.spyOn(get(TaskTransactions), 'run').mockRejectedValueOnce(new Error('corrupt'));
    await expect(run(PruneFinished)).rejects.toThrow('corrupt');
    expect(await countRows(spool, `finished_tasks WHERE ${ofQueue(other)}`)).toBe(0);
  });

  it('prunes all old operations in one run', async () => {
    const queue = await here.makeQueue();
    for (const _ of [1, 2, 3]) await operations.create({ action: 'delete', filter: { queue } });
    await byHand(spool, "UPDATE operations SET attention = 0, finished_at = '2020-01-01'");
    await run(PruneHousekeeping);
    expect(await readRows(spool, 'SELECT id FROM operations')).toEqual([]);
  });

  it('leaves no counters of a deleted queue', async () => {
    const queue = await here.makeQueue();
    await completeLongAgo(queue, 2);
    await spool.call('DELETE', `/v1/queues/${queue}`);
    expect(await run(PruneFinished)).toBeGreaterThanOrEqual(2);
    expect(await countRows(spool, orphans)).toBe(0);
  });

  it('leaves no change marks of a deleted queue', async () => {
    const [kept, deleted] = [await here.makeQueue(), await here.makeQueue()];
    await run(PruneHousekeeping);
    const before = await countRows(spool, "change_marks WHERE kind = 'queues'");
    await byHand(
      spool,
      `INSERT INTO change_marks SELECT 'queues', id, 1 FROM queues WHERE name IN ('${kept}', '${deleted}')`,
    );
    expect(await countRows(spool, "change_marks WHERE kind = 'queues'")).toBe(before + 2);
    await spool.call('DELETE', `/v1/queues/${deleted}`);
    await run(PruneHousekeeping);
    expect(await countRows(spool, "change_marks WHERE kind = 'queues'")).toBe(before + 1);
  });

  it('leaves no counts of a deleted queue in memory', async () => {
    const counted = () => [...get(QueueStatsRecorder).sinceStart.entries()].map(([id]) => id);
    await run(ForgetDeletedQueues);
    await completeLongAgo(await here.makeQueue(), 1);
    const before = counted();
    const queue = await here.makeQueue();
    await completeLongAgo(queue, 1);
    expect(counted()).toHaveLength(before.length + 1);
    await spool.call('DELETE', `/v1/queues/${queue}`);
    await run(ForgetDeletedQueues);
    expect(counted()).toEqual(before);
    await run(PruneFinished);
  });

  it('removes such counters that it finds at its start', async () => {
    await byHand(spool, 'INSERT INTO counters VALUES (9999, 1, 0, 0, 0, 0, -2, NOW())');
    await new PruneFinished(get(Database), get(TaskTransactions)).run();
    expect(await countRows(spool, orphans)).toBe(0);
  });
});
