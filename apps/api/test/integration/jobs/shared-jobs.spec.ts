// @nightly Three replicas work off backlogs of thousands of rows.
import { afterEach, beforeAll, describe, expect, it, jest } from '@jest/globals';
import { expectConsistent } from '@spool/test-bed/support/consistency.js';
import { byHand, countRows } from '@spool/test-bed/support/database-faults.js';
import { stopJobs } from '@spool/test-bed/support/jobs.js';
import { OperationCalls, workOff } from '@spool/test-bed/support/operation-calls.js';
import { setUpSibling, setUpSpool } from '@spool/test-bed/support/spool.js';
import { enqueueMany, repeat, TaskCalls } from '@spool/test-bed/support/task-calls.js';
import { setUpTimers, steadyTransactions } from '@spool/test-bed/support/timers.js';
import { JobBatches } from '../../../src/core/batching/job-batches.js';
import { Database } from '../../../src/database/database.js';
import { CloseJoins } from '../../../src/features/joins/close-joins.job.js';
import { PruneJoins } from '../../../src/features/joins/prune-joins.job.js';
import { ExpireLeases } from '../../../src/features/leases/expire-leases.job.js';
import { StepOperations } from '../../../src/features/operations/step-operations.job.js';
import { PruneFinished, PruneHousekeeping } from '../../../src/features/retention/prune.job.js';
import { ExpireTasks } from '../../../src/features/tasks/expire-tasks.job.js';
import { ExpireHolds } from '../../../src/features/threads/expire-holds.job.js';

const spool = setUpSpool();
setUpTimers(steadyTransactions);
const replicas = [spool, setUpSibling(spool), setUpSibling(spool)];
const here = new TaskCalls(spool.call);

beforeAll(() => Promise.all(replicas.map(({ application }) => stopJobs(application))));
afterEach(() => expectConsistent(spool));

/** Two replicas can choose the same rows before either has locked them. How often depends on the machine. */
const runBatchesOneByOne = (): void => {
  const run = Reflect.get(JobBatches.prototype, 'run');
  let last = Promise.resolve(0);
  jest.spyOn(JobBatches.prototype, 'run').mockImplementation(function (...given) {
    return (last = last.then(() => run.apply(this, given)));
  });
};

/** Runs a job on all replicas at once until no `rows` are left, and returns the number of its transactions. */
const transactionsOf = async (Job, rows: string): Promise<number> => {
  const apps = replicas.map(({ application }) => application.app);
  const spies = apps.map((app) => jest.spyOn(app.get(Database), 'write'));
  runBatchesOneByOne();
  do await Promise.all(apps.map((app) => app.get(Job).run()));
  while ((await countRows(spool, rows)) > 0);
  const count = spies.flatMap(({ mock }) => mock.calls).length;
  jest.restoreAllMocks();
  return count;
};

const fillQueue = async (count: number): Promise<string> => {
  const queue = await here.makeQueue();
  await enqueueMany(here, queue, { count, threadOf: (index) => `${queue}-${index}` });
  return queue;
};

/** Each backlog fills this many transactions. Replicas that all go for the same rows need up to three times as many. */
const batches = 10;
/** Each replica ends with a transaction that finds nothing. */
const mostTransactions = batches + 2 * replicas.length;

describe('Three replicas share a backlog', () => {
  it('of completed tasks', async () => {
    await workOff(here, await fillQueue(batches * 500));
    await byHand(spool, "UPDATE finished_tasks SET finished_at = '2020-01-01', finished_hour = 0");
    expect(await transactionsOf(PruneFinished, 'finished_tasks')).toBeLessThanOrEqual(mostTransactions);
  });

  it.each([
    ['idempotency_keys', 'digest, expires_at', (id) => [String(id)]],
    ['dedup_keys', 'queue_id, dedup_key, task_id, expires_at', (id) => [1, String(id), id]],
    ['deleted_tasks', 'queue_id, task_id, deleted_at', (id) => [1, id]],
  ])('of %s', async (table, columns, valuesOf) => {
    const atRest = await transactionsOf(PruneHousekeeping, table);
    const rows = Array.from({ length: batches * 1_000 }, (_, id) => [...valuesOf(id), '2020-01-01']);
    await byHand(spool, `INSERT INTO ${table} (${columns}) VALUES ?`, [rows]);
    expect(await transactionsOf(PruneHousekeeping, table)).toBeLessThanOrEqual(atRest + mostTransactions);
  });

  it('of expired tasks, and then of dead tasks', async () => {
    const queue = await here.makeQueue();
    for (let batch = 0; batch < batches; batch += 1)
      await here.enqueueBatch(queue, repeat(500, { expiresAt: '2020-01-01T00:00:00Z' }));
    const expiring = await transactionsOf(ExpireTasks, 'expiry_checks');
    await spool.call('PATCH', `/v1/queues/${queue}`, { retention: { deadMs: 1 } });
    expect(await transactionsOf(PruneFinished, 'dead_tasks')).toBeLessThanOrEqual(mostTransactions);
    expect(expiring).toBeLessThanOrEqual(mostTransactions);
  });

  it('of lapsed leases', async () => {
    const queue = await fillQueue(batches * 500);
    for (let batch = 0; batch < batches; batch += 1) await here.dequeue(queue, { max: 500 });
    await byHand(spool, 'UPDATE leases SET expires_at = expires_at - INTERVAL 1 DAY');
    expect(await transactionsOf(ExpireLeases, 'leases')).toBeLessThanOrEqual(mostTransactions);
  });

  it('of expired holds', async () => {
    const queue = await fillQueue(batches * 200);
    await new OperationCalls(spool.call).create({ action: 'hold', filter: { queue }, reason: 'audit' });
    await transactionsOf(StepOperations, 'operations WHERE finished_at IS NULL');
    await byHand(spool, 'UPDATE thread_holds SET expires_at = held_at');
    expect(await transactionsOf(ExpireHolds, 'thread_holds')).toBeLessThanOrEqual(mostTransactions);
  });

  it('of ended joins, and then of closed joins', async () => {
    const [queue, final] = [await here.makeQueue(), await here.makeQueue()];
    const count = 300;
    const body = { tasks: [{ payload: 1 }], join: { task: { queue: final, payload: 1 } } };
    for (let made = 0; made < count; made += 1)
      await spool.call('POST', `/v1/queues/${queue}/tasks/batch`, body);
    await workOff(here, queue);
    const closing = await transactionsOf(CloseJoins, 'joins WHERE closed_at IS NULL');
    await byHand(spool, "UPDATE joins SET kept_from = '2020-01-01'");
    expect(await transactionsOf(PruneJoins, 'joins')).toBeLessThanOrEqual(count / 100 + 4);
    expect(closing).toBeLessThanOrEqual(1.5 * count);
  });
});
