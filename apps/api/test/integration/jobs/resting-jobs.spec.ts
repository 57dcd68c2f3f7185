import { setTimeout as pause } from 'node:timers/promises';
import { afterEach, describe, expect, it, jest } from '@jest/globals';
import { SchedulerRegistry } from '@nestjs/schedule';
import { expectConsistent } from '@spool/test-bed/support/consistency.js';
import { byHand, countStatements, holdOpen } from '@spool/test-bed/support/database-faults.js';
import { lapseAtOnce, until } from '@spool/test-bed/support/eventually.js';
import { stopJobs } from '@spool/test-bed/support/jobs.js';
import { setUpSibling, setUpSpool } from '@spool/test-bed/support/spool.js';
import { TaskCalls } from '@spool/test-bed/support/task-calls.js';
import { neverMs, productionTimes, setUpTimers } from '@spool/test-bed/support/timers.js';
import { Database } from '../../../src/database/database.js';
import { PruneHousekeeping } from '../../../src/features/retention/prune.job.js';
import { type Job, JOBS } from '../../../src/scheduler/job-scheduler.js';
import { WorkCheck } from '../../../src/scheduler/work-check.js';

const spool = setUpSpool();
const sibling = setUpSibling(spool);
const timers = setUpTimers({ workCheckMs: neverMs });
const there = new TaskCalls(sibling.call);

const frequentJobs = () =>
  spool.application.app
    .get<Job[]>(JOBS)
    .filter((job) => job.workCondition !== undefined && (job.intervalMs ?? 0) <= 1_000);

const untilAtRest = async (): Promise<void> => {
  await stopJobs(sibling.application);
  const registry = spool.application.app.get(SchedulerRegistry);
  await until('jobs that rest', () =>
    frequentJobs().every(({ name }) => !registry.doesExist('interval', name)),
  );
};

/** Lets the lease of a task's last attempt lapse, and waits for the death. */
const expectLapse = async (): Promise<void> => {
  const queue = await there.makeQueue({ maxAttempts: 1 });
  await there.enqueue(queue);
  const { id } = await there.takeOne(queue);
  await lapseAtOnce(spool, [id]);
  await until('the death', async () => (await there.task(id)).state === 'DEAD');
};

afterEach(async () => {
  jest.restoreAllMocks();
  await expectConsistent(spool);
});

describe('Jobs without work', () => {
  it('do not run, and share one statement for each check', async () => {
    await untilAtRest();
    const runs = frequentJobs().map((job) => jest.spyOn(job, 'run'));
    const checks = jest.spyOn(WorkCheck.prototype, 'find');
    const statements = countStatements(spool.database, /AS place .*leases_by_expiry/s);
    await until('five checks', () => statements() >= 5);
    expect(statements()).toBeLessThanOrEqual(checks.mock.calls.length + 1);
    expect(runs.flatMap(({ mock }) => mock.calls)).toEqual([]);
  });

  it('are told so by a check whose answer is late, and by the next one too', async () => {
    timers.set({ workCheckMs: 300 });
    const distant = { read: (work) => pause(400).then(() => spool.database.read(work)) };
    const check = new WorkCheck(distant);
    const sets = new Map([['idle', [['FROM queues WHERE id = 0']]]]);
    const [first, meanwhile] = await Promise.all([check.find(sets), check.find(sets)]);
    const later = [await check.find(sets), await check.find(sets)];
    expect([first, meanwhile, ...later]).toEqual([[], ['idle'], [], []]);
  });

  it('count as having work after two checks that were slow on the server', async () => {
    timers.set({ workCheckMs: 100 });
    const check = new WorkCheck(spool.database);
    const sets = new Map([
      ['idle', [['FROM (SELECT SLEEP(0.3) AS slept) s /* scan: a test */ WHERE slept = 1']]],
    ]);
    expect([await check.find(sets), await check.find(sets), await check.find(sets)]).toEqual([
      [],
      [],
      ['idle'],
    ]);
  });

  it('find the work that another replica has committed, and then rest again', async () => {
    await untilAtRest();
    await expectLapse();
    const queue = await there.makeQueue();
    const { id } = await there.enqueue(queue, { expiresAt: '2020-01-01T00:00:00Z' });
    await until('the expiry', async () => (await there.task(id)).state === 'DEAD');
    await untilAtRest();
  });

  it('find their work while the table of another job is missing', async () => {
    await untilAtRest();
    await byHand(spool, 'RENAME TABLE join_counts TO join_counts_out_of_reach');
    await expectLapse().finally(() => byHand(spool, 'RENAME TABLE join_counts_out_of_reach TO join_counts'));
    await untilAtRest();
  });

  it('find their work while the table of another job is locked', async () => {
    await untilAtRest();
    timers.set({ workCheckMs: productionTimes.workCheckMs });
    const session = await holdOpen(spool, 'LOCK TABLES join_counts WRITE', []);
    await expectLapse().finally(() => session.end());
  });
});

describe('The housekeeping', () => {
  it('begins no transaction for a table without old rows', async () => {
    await stopJobs(sibling.application);
    const { app } = sibling.application;
    const writes = jest.spyOn(app.get(Database), 'write');
    await app.get(PruneHousekeeping).run();
    // Those for commit markers, operations and statistics have no condition.
    expect(writes).toHaveBeenCalledTimes(3);
  });
});
