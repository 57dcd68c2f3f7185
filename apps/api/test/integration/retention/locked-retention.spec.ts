// @slow It fills tables with more rows than one transaction prunes.
import { beforeAll, describe, expect, it } from '@jest/globals';
import { byHand, countRows, holdOpen, readRows } from '@spool/test-bed/support/database-faults.js';
import { stopJobs } from '@spool/test-bed/support/jobs.js';
import { workOff } from '@spool/test-bed/support/operation-calls.js';
import { repeat, setUpReplica } from '@spool/test-bed/support/task-calls.js';
import { PruneFinished, PruneHousekeeping } from '../../../src/features/retention/prune.job.js';
import { ExpireTasks } from '../../../src/features/tasks/expire-tasks.job.js';

const { spool, here } = setUpReplica();
const run = (Job) => spool.application.app.get(Job).run();

beforeAll(() => stopJobs(spool.application));

/** The rows of a table after one run of a job, while another transaction has locked the row of a condition. */
const rowsLeftBy = async (Job, table, condition) => {
  const outside = await holdOpen(spool, `SELECT * FROM ${table} WHERE ${condition} FOR UPDATE`, []);
  try {
    await run(Job);
  } finally {
    await outside.end();
  }
  return await countRows(spool, table);
};

const oldestId = async (table, time) =>
  (await readRows(spool, `SELECT id FROM ${table} ORDER BY ${time}, id LIMIT 1`))[0].id;

describe('One run of retention removes all but a locked row', () => {
  it('of completed tasks', async () => {
    const queue = await here.makeQueue();
    await here.enqueueBatch(queue, repeat(600));
    await workOff(here, queue);
    await spool.call('PATCH', `/v1/queues/${queue}`, { retention: { completedMs: 1 } });
    const id = await oldestId('finished_tasks', 'finished_at');
    expect(await rowsLeftBy(PruneFinished, 'finished_tasks', `id = ${id}`)).toBe(1);
  });

  it('of dead tasks', async () => {
    const queue = await here.makeQueue();
    await here.enqueueBatch(queue, repeat(600, { expiresAt: '2020-01-01T00:00:00Z' }));
    await run(ExpireTasks);
    await spool.call('PATCH', `/v1/queues/${queue}`, { retention: { deadMs: 1 } });
    const id = await oldestId('dead_tasks', 'died_at');
    expect(await rowsLeftBy(PruneFinished, 'dead_tasks', `id = ${id}`)).toBe(1);
  });

  it.each([
    [
      'idempotency_keys',
      'digest, expires_at',
      (id) => [String(id).padStart(16)],
      `digest = '${'0'.padStart(16)}'`,
    ],
    [
      'dedup_keys',
      'queue_id, dedup_key, task_id, expires_at',
      (id) => [1 + (id % 2), String(id), id],
      "queue_id = 1 AND dedup_key = '0'",
    ],
    ['awaited_endings', 'id, record, payload, expires_at', (id) => [id, '{}', '1'], 'id = 0'],
    [
      'rate_buckets',
      'queue_id, limit_key, missing_tokens, counted_at, expires_at',
      (id) => [1, String(id), 1, '2019-01-01'],
      "queue_id = 1 AND limit_key = '0'",
    ],
    ['deleted_tasks', 'queue_id, task_id, deleted_at', (id) => [1, id], 'task_id = 0'],
  ])('of %s', async (table, columns, valuesOf, oldest) => {
    const rows = Array.from({ length: 1_100 }, (_, id) => [
      ...valuesOf(id),
      id === 0 ? '2019-01-01' : '2020-01-01',
    ]);
    await byHand(spool, `INSERT INTO ${table} (${columns}) VALUES ?`, [rows]);
    expect(await rowsLeftBy(PruneHousekeeping, table, oldest)).toBe(1);
  });
});
