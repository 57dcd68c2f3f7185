// @slow It fills tables with more rows than one transaction may change.
import { beforeAll, expect, it } from '@jest/globals';
import { expectConsistent } from '@spool/test-bed/support/consistency.js';
import { countRows } from '@spool/test-bed/support/database-faults.js';
import { until } from '@spool/test-bed/support/eventually.js';
import { stopJobs } from '@spool/test-bed/support/jobs.js';
import { isOceanBase } from '@spool/test-bed/support/spool.js';
import { repeat, setUpReplica } from '@spool/test-bed/support/task-calls.js';
import { PruneFinished } from '../../../src/features/retention/prune.job.js';
import { ExpireTasks } from '../../../src/features/tasks/expire-tasks.job.js';

const { spool, here } = setUpReplica();

beforeAll(() => stopJobs(spool.application));

/** Refuses a transaction that deletes over 100 tasks, with this error. */
const triggersOf = (number: number) => ({
  count_live: 'AFTER DELETE ON tasks FOR EACH ROW SET @deleted = COALESCE(@deleted, 0) + 1',
  count_dead: 'AFTER DELETE ON dead_tasks FOR EACH ROW SET @deleted = COALESCE(@deleted, 0) + 1',
  too_large: `BEFORE INSERT ON transaction_marks FOR EACH ROW BEGIN
    DECLARE deleted INT DEFAULT @deleted;
    SET @deleted = 0;
    IF deleted > 100 THEN SIGNAL SQLSTATE 'HY000' SET MYSQL_ERRNO = ${number}, MESSAGE_TEXT = 'before_commit'; END IF;
  END`,
});

// OceanBase has no Group Replication.
if (!isOceanBase())
  it.each([
    ['a group', 3100],
    ['the tmpdir', 3],
  ])('expires and prunes tasks in smaller transactions when %s refuses the usual size', async (_, number) => {
    const triggers = triggersOf(number);
    const { dataSource } = spool.database;
    const queue = await here.makeQueue({ retention: { deadMs: 1 } });
    await here.enqueueBatch(queue, repeat(600, { expiresAt: '2020-01-01T00:00:00Z' }));
    for (const [name, body] of Object.entries(triggers))
      await dataSource.query(`CREATE TRIGGER ${name} ${body}`);
    try {
      // The trigger leaves a refused transaction open for a moment, and a job skips its locked rows until the next run.
      for (const [Job, dead] of [
        [ExpireTasks, 600],
        [PruneFinished, 0],
      ])
        await until('the work of the job', async () => {
          await spool.application.app.get(Job).run();
          return (await countRows(spool, 'dead_tasks')) === dead;
        });
    } finally {
      for (const name of Object.keys(triggers)) await dataSource.query(`DROP TRIGGER ${name}`);
    }
    expect(await countRows(spool, 'tasks')).toBe(0);
    await expectConsistent(spool);
  });
