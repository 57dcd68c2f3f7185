// @slow It has many cases on a real database.
import { afterEach, beforeAll, describe, expect, it } from '@jest/globals';
import { limits } from '@spool/contracts';
import { expectConsistent } from '@spool/test-bed/support/consistency.js';
import { byHand, countRows, readRows } from '@spool/test-bed/support/database-faults.js';
import { eventually } from '@spool/test-bed/support/eventually.js';
import { stopJobs } from '@spool/test-bed/support/jobs.js';
import { setUpSpool } from '@spool/test-bed/support/spool.js';
import { hourMs, TaskCalls } from '@spool/test-bed/support/task-calls.js';
import { PruneScheduleRuns } from '../../../src/features/schedules/prune-schedule-runs.job.js';
import { RewindSchedules } from '../../../src/features/schedules/rewind-schedules.job.js';
import { RunSchedules } from '../../../src/features/schedules/run-schedules.job.js';
import { makeDue, minuteMs, ScheduleCalls } from '../../support/schedule-calls.js';

const spool = setUpSpool({ atEnd: expectConsistent });
const here = new TaskCalls(spool.call);
const schedules = new ScheduleCalls(spool.call);
const runJob = (job) => spool.application.app.get(job).run();

beforeAll(() => stopJobs(spool.application));
afterEach(async () => {
  for (const { name } of await readRows(spool, 'SELECT name FROM schedules'))
    await spool.call('DELETE', `/v1/schedules/${name}`);
  await runJob(RewindSchedules);
});

const runDue = async () => {
  while ((await runJob(RunSchedules)) > 0);
};

/** Moves all stored times ahead, which is the same as setting the clock back. */
const setClockBack = async (ms: number) => {
  const later = (...columns: string[]) =>
    columns.map((column) => `${column} = ${column} + INTERVAL ${ms / 1_000} SECOND`).join();
  await byHand(spool, `UPDATE schedules SET ${later('tick_at', 'run_at')}`);
  await byHand(spool, `UPDATE schedule_runs SET ${later('due_at')} ORDER BY due_at DESC`);
  await byHand(spool, `UPDATE tasks SET ${later('ready_at', 'scheduled_at', 'enqueued_at')}`);
};

const every = (everyMs: number) => [{ everyMs, anchor: new Date(Date.now() - 1_000).toISOString() }];

/** A schedule that had a run, and then caught up with a clock that was eight hours ahead, and is now correct. */
const makeAhead = async (everyMs: number, settings = {}) => {
  const queue = await here.makeQueue();
  const name = await schedules.make({ queue, specs: every(everyMs), ...settings });
  await schedules.trigger(name);
  await here.complete([await here.takeOne(queue)]);
  await byHand(spool, 'UPDATE schedule_runs SET due_at = due_at - INTERVAL 481 MINUTE');
  await makeDue(spool, schedules, name, (8 * hourMs) / everyMs - 1);
  await runDue();
  await runJob(PruneScheduleRuns);
  await setClockBack(8 * hourMs);
  return { queue, name };
};

const waitMsOf = async (name: string) => Date.parse((await schedules.get(name)).nextAt) - Date.now();
const problemsOf = async (queue: string) =>
  (await spool.call('GET', `/v1/problems?queue=${queue}`)).body.items.filter(
    ({ subject }) => subject.type === 'schedule',
  );

describe("After the database's clock was ahead, a schedule (R16)", () => {
  it.each([
    ['every 3 seconds', 3_000, {}],
    ['every 3 seconds with overlaps', 3_000, { overlap: 'allow' }],
    ['every hour', hourMs, {}],
    [
      'every 4 minutes, whose only new run was missed',
      4 * minuteMs,
      { catchUpWindowMs: 10_000, catchUp: 'none' },
    ],
  ])('of %s goes on from now', async (_, everyMs, settings) => {
    const { name } = await makeAhead(everyMs, settings);
    expect(await waitMsOf(name)).toBeGreaterThan(7.9 * hourMs);
    await runJob(RewindSchedules);
    expect(await waitMsOf(name)).toBeLessThanOrEqual(everyMs);
  });

  it('goes on if the wrong clock has passed its end', async () => {
    const { name } = await makeAhead(minuteMs, { endAt: new Date(Date.now() + hourMs).toISOString() });
    await byHand(spool, 'UPDATE schedules SET tick_at = NULL, run_at = NULL');
    await runJob(RewindSchedules);
    expect(await waitMsOf(name)).toBeLessThanOrEqual(minuteMs);
  });

  it('does not skip its runs for a task that waits for the wrong time', async () => {
    const { queue } = await makeAhead(minuteMs);
    expect(await here.dequeue(queue)).toEqual([]);
    await runJob(RewindSchedules);
    expect(await here.dequeue(queue, { max: 9 })).toHaveLength(1);
  });

  it('gives a task to each time that had none, and a second task to no time', async () => {
    const { name } = await makeAhead(minuteMs);
    await runJob(RewindSchedules);
    const before = (await schedules.runs(name)).filter(({ taskId }) => taskId !== null);
    for (let triggered = 0; triggered < limits.scheduleRuns; triggered += 1) await schedules.trigger(name);
    expect(Date.parse((await schedules.runs(name))[0].dueAt)).toBeLessThan(Date.now() + minuteMs);
    await runJob(PruneScheduleRuns);
    await runJob(PruneScheduleRuns);
    await spool.call('PATCH', `/v1/schedules/${name}`, { overlap: 'allow', catchUpWindowMs: 9 * hourMs });
    await byHand(spool, 'UPDATE schedule_runs SET due_at = due_at - INTERVAL 8 HOUR ORDER BY due_at');
    await makeDue(spool, schedules, name, 90);
    await runDue();
    const rows = await readRows(
      spool,
      'SELECT task_id FROM schedule_runs WHERE due_at > NOW() - INTERVAL 91 MINUTE',
    );
    expect(rows.filter((row) => row.task_id !== null)).toHaveLength(91);
    expect(rows.map((row) => row.task_id)).toContain(before[0].taskId);
  });
});

describe("If the database's clock is set back, a schedule (R16)", () => {
  const makeRun = async () => {
    const queue = await here.makeQueue();
    const name = await schedules.make({ queue });
    await makeDue(spool, schedules, name, 30);
    await runDue();
    return { queue, name };
  };

  it('waits for up to five minutes', async () => {
    const { name } = await makeRun();
    await setClockBack(5 * minuteMs);
    await runJob(RewindSchedules);
    expect(await waitMsOf(name)).toBeGreaterThan(5 * minuteMs);
  });

  it('stays paused', async () => {
    const { name } = await makeRun();
    await schedules.command(name, 'pause');
    await setClockBack(10 * minuteMs);
    await runJob(RewindSchedules);
    expect(await schedules.get(name)).toMatchObject({ paused: true, nextAt: null });
  });

  it('whose runs do not reach back stays, and a problem names the clock and a repair that works', async () => {
    const { queue, name } = await makeRun();
    await setClockBack(8 * hourMs);
    await runJob(RewindSchedules);
    expect(await waitMsOf(name)).toBeGreaterThan(8 * hourMs);
    expect(await eventually('the problem', async () => (await problemsOf(queue))[0] ?? null)).toMatchObject({
      kind: 'late-schedule',
      severity: 'critical',
      message: expect.stringMatching(/database's clock was set back.*pause and resume/),
      numbers: { lateMs: 8 * hourMs },
    });
    await schedules.command(name, 'pause');
    await schedules.command(name, 'resume');
    await runJob(RewindSchedules);
    expect(await waitMsOf(name)).toBeLessThanOrEqual(minuteMs);
    await eventually('its end', async () => ((await problemsOf(queue)).length === 0 ? true : null));
  });
});

describe('The old runs of a schedule', () => {
  it('are deleted by the second run of the job that sees them', async () => {
    const name = await schedules.make({ queue: await here.makeQueue(), specs: every(2_000) });
    await makeDue(spool, schedules, name, 1_500);
    await runDue();
    await runJob(PruneScheduleRuns);
    expect(await countRows(spool, 'schedule_runs')).toBeGreaterThan(1_500);
    const latest = await schedules.runs(name);
    await runJob(PruneScheduleRuns);
    expect(await countRows(spool, 'schedule_runs')).toBe(limits.scheduleRuns);
    expect(await schedules.runs(name)).toEqual(latest);
  });
});
