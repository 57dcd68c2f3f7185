// @slow It fills tables with more rows than one transaction may change.
import { beforeAll, describe, expect, it } from '@jest/globals';
import { expectConsistent } from '@spool/test-bed/support/consistency.js';
import { countRows } from '@spool/test-bed/support/database-faults.js';
import { until } from '@spool/test-bed/support/eventually.js';
import { stopJobs } from '@spool/test-bed/support/jobs.js';
import { makeDead, OperationCalls, workOff } from '@spool/test-bed/support/operation-calls.js';
import { repeat, setUpReplica } from '@spool/test-bed/support/task-calls.js';
import { OperationStepper } from '../../../src/features/operations/step-operations.job.js';
import { PruneFinished } from '../../../src/features/retention/prune.job.js';
import { ExpireTasks } from '../../../src/features/tasks/expire-tasks.job.js';

const { spool, here } = setUpReplica();
const operations = new OperationCalls(spool.call);

beforeAll(() => stopJobs(spool.application));

/** Refuses a transaction that deletes over `most` tasks, with this error. */
const triggersOf = (number: number, most: number) => ({
  count_live: 'AFTER DELETE ON tasks FOR EACH ROW SET @deleted = COALESCE(@deleted, 0) + 1',
  count_dead: 'AFTER DELETE ON dead_tasks FOR EACH ROW SET @deleted = COALESCE(@deleted, 0) + 1',
  too_large: `BEFORE INSERT ON transaction_marks FOR EACH ROW BEGIN
    DECLARE deleted INT DEFAULT @deleted;
    SET @deleted = 0;
    IF deleted > ${most} THEN SIGNAL SQLSTATE 'HY000' SET MYSQL_ERRNO = ${number}, MESSAGE_TEXT = 'before_commit'; END IF;
  END`,
});

const whileRefusing = async (number: number, most: number, work: () => Promise<void>): Promise<void> => {
  const triggers = triggersOf(number, most);
  const { dataSource } = spool.database;
  for (const [name, body] of Object.entries(triggers))
    await dataSource.query(`CREATE TRIGGER ${name} ${body}`);
  try {
    await work();
  } finally {
    for (const name of Object.keys(triggers)) await dataSource.query(`DROP TRIGGER ${name}`);
  }
};

describe.each([
  ['a group', 3100],
  ['the tmpdir', 3],
])('When %s refuses a transaction of the usual size, Spool', (_, number) => {
  it('expires and prunes tasks in smaller transactions', async () => {
    const queue = await here.makeQueue({ retention: { deadMs: 1 } });
    await here.enqueueBatch(queue, repeat(600, { expiresAt: '2020-01-01T00:00:00Z' }));
    await whileRefusing(number, 100, async () => {
      // The trigger leaves a refused transaction open for a moment, and a job skips its locked rows until the next run.
      for (const [Job, dead] of [
        [ExpireTasks, 600],
        [PruneFinished, 0],
      ])
        await until('the work of the job', async () => {
          await spool.application.app.get(Job).run();
          return (await countRows(spool, 'dead_tasks')) === dead;
        });
    });
    expect(await countRows(spool, 'tasks')).toBe(0);
    await expectConsistent(spool);
  });

  it('halves the step of an operation, and fails no task even if one alone is refused', async () => {
    const queue = await here.makeQueue();
    const ids = await makeDead(here, queue, repeat(100));
    const { id } = await operations.create({ action: 'restart', filter: { queue } });
    const step = () => spool.application.app.get(OperationStepper).stepGently(id, 'restart');
    // A step is idle while the refused transaction before it still has its locks.
    const stepOnce = () => until('a step', async () => (await step()) !== 'idle');

    await whileRefusing(number, 0, () =>
      expect(stepOnce()).rejects.toThrow(/refused the commit|cannot write/),
    );
    expect(await operations.get(id)).toMatchObject({ state: 'running', done: 0, failed: 0 });

    await whileRefusing(number, 30, async () => {
      await stepOnce();
      expect(await operations.get(id)).toMatchObject({ done: 25, failed: 0 });
      await until('the last step', async () => {
        await step();
        return (await operations.get(id)).state === 'completed';
      });
    });
    expect(await operations.get(id)).toMatchObject({ done: 100, failed: 0 });
    expect(await workOff(here, queue)).toHaveLength(ids.length);
    await expectConsistent(spool);
  });
});
