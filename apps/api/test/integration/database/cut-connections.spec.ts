// @slow It cuts a connection at each statement of each call.
import { eventually } from '@spool/test-bed/support/eventually.js';
import { afterAll, afterEach, beforeAll, describe, expect, it } from '@jest/globals';
import type { Call } from '@spool/test-bed/caller.js';
import type { Cut } from '@spool/test-bed/database-proxies.js';
import { expectConsistent } from '@spool/test-bed/support/consistency.js';
import { holdOpen } from '@spool/test-bed/support/database-faults.js';
import { stopJobs } from '@spool/test-bed/support/jobs.js';
import { workOff } from '@spool/test-bed/support/operation-calls.js';
import { type FaultyReplica, startFaultyReplica } from '@spool/test-bed/support/replicas.js';
import { freshName, startSpool, type TestSpool } from '@spool/test-bed/support/spool.js';
import { TaskCalls } from '@spool/test-bed/support/task-calls.js';
import type { SpoolApplication } from '../../../src/create-application.js';
import { ExpireLeases } from '../../../src/features/leases/expire-leases.job.js';
import { RunSchedules } from '../../../src/features/schedules/run-schedules.job.js';
import {
  InterruptionStage,
  type Operation,
  operations,
  type Scene,
  type Via,
} from '../../support/interruptions.js';
import { makeDue, ScheduleCalls } from '../../support/schedule-calls.js';

let spool: TestSpool;
let faulty: FaultyReplica;
let healthy: Via;
let cuttable: Via;

const viaOf = (call: Call, { app }: SpoolApplication): Via => ({
  call,
  expire: () => app.get(ExpireLeases).run(),
});

beforeAll(async () => {
  spool = await startSpool();
  await stopJobs(spool.application);
  faulty = await startFaultyReplica(spool);
  healthy = viaOf(spool.call, spool.application);
  cuttable = viaOf(faulty.call, faulty.application);
});

afterAll(async () => {
  await faulty.close();
  await spool.close();
});

afterEach(() => expectConsistent(spool));

const noCut: Cut = { atStatement: Number.POSITIVE_INFINITY, side: 'after', keepsRefusing: false };

/** The results of an operation without a cut, and of its repetition. */
interface Course {
  readonly statements: readonly string[];
  readonly before: readonly string[];
  readonly report: string;
  readonly after: readonly string[];
  readonly repeatedReport: string;
  readonly afterAgain: readonly string[];
}

const undisturbedCourse = async (operation: Operation, stage: InterruptionStage): Promise<Course> => {
  const [first, scene] = await stage.set(2);
  if (first === undefined || scene === undefined) throw new Error('There is no scene.');
  await stage.begin(first);
  await operation.act(cuttable, first);
  await stage.begin(scene);
  const before = await stage.pictureOf(scene);
  const { statements } = faulty.proxy.arm(noCut);
  const report = await operation.act(cuttable, scene);
  await faulty.proxy.heal();
  const after = await stage.pictureOf(scene);
  expect(statements[0]).toMatch(/^START TRANSACTION(;|$)/);
  expect(statements.at(-1)).toMatch(/(^|;\n)COMMIT$/);
  const isRepeatable = operation.takesMoreWhenRepeated !== true;
  const repeatedReport = isRepeatable ? await operation.act(healthy, scene) : '';
  return { statements, before, report, after, repeatedReport, afterAgain: await stage.pictureOf(scene) };
};

/** Cuts the operation in a scene of its own for each cut, and passes on what the caller got. */
const cutEverywhere = async (
  operation: Operation,
  stage: InterruptionStage,
  cuts: readonly Cut[],
  check: (scene: Scene, report: string, statement: string) => Promise<void>,
): Promise<void> => {
  for (const [index, scene] of (await stage.set(cuts.length)).entries()) {
    await stage.begin(scene);
    const armed = faulty.proxy.arm(cuts[index] ?? noCut);
    const report = await operation
      .act(cuttable, scene)
      .catch((error: unknown) => `refused: ${String(error)}`);
    expect([armed.happened, report]).toEqual([true, expect.anything()]);
    await faulty.proxy.heal();
    await check(scene, report, armed.statements.at(-1) ?? '');
  }
  await expectConsistent(spool);
  expect(await stage.drain(healthy.expire)).toEqual([]);
};

const cutsOf = (statements: readonly string[], keepsRefusing: boolean): Cut[] =>
  statements.map((_, index) => ({ atStatement: index + 1, side: 'after', keepsRefusing }));

describe.each(operations)('$name, whose connection is cut after any statement,', (operation) => {
  let stage: InterruptionStage;
  let course: Course;

  beforeAll(async () => {
    stage = await InterruptionStage.build(
      spool.database,
      new TaskCalls(spool.call),
      operation,
      freshName('queue'),
    );
    course = await undisturbedCourse(operation, stage);
  });

  it('happens once, and the caller gets that response, when the connection works again', async () => {
    const beforeCommit: Cut = { atStatement: course.statements.length, side: 'before', keepsRefusing: false };
    await cutEverywhere(
      operation,
      stage,
      [...cutsOf(course.statements, false), beforeCommit],
      async (scene, report, statement) => {
        expect([statement, report, await stage.pictureOf(scene)]).toEqual([
          statement,
          course.report,
          course.after,
        ]);
      },
    );
  });

  it('is atomic when the database stays unreachable', async () => {
    await cutEverywhere(operation, stage, cutsOf(course.statements, true), async (scene, _, statement) => {
      const happened = statement.endsWith('COMMIT');
      expect([statement, await stage.pictureOf(scene)]).toEqual([
        statement,
        happened ? course.after : course.before,
      ]);
      if (happened && operation.takesMoreWhenRepeated === true) return;
      const report = await operation.act(healthy, scene);
      expect([statement, report]).toEqual([statement, happened ? course.repeatedReport : course.report]);
      expect(await stage.pictureOf(scene)).toEqual(happened ? course.afterAgain : course.after);
    });
  });
});

describe('A turn of schedules whose connection is cut after any statement', () => {
  it.each([
    ['works again', false],
    ['stays away, and another replica continues', true],
  ])('runs each time once when the database %s', async (_, keepsRefusing) => {
    const calls = new TaskCalls(spool.call);
    const schedules = new ScheduleCalls(spool.call);
    /** Runs a schedule with two due times under a cut, and then on the healthy replica. */
    const runUnder = async (cut: Cut) => {
      const queue = await calls.makeQueue();
      const name = await schedules.make({ queue, overlap: 'queue' });
      await makeDue(spool, schedules, name, 1);
      const armed = faulty.proxy.arm(cut);
      await Promise.allSettled([faulty.application.app.get(RunSchedules).run()]);
      await faulty.proxy.heal();
      await spool.application.app.get(RunSchedules).run();
      const runs = (await schedules.runs(name)).toReversed();
      const taken = await Promise.all((await workOff(calls, queue)).map((id) => calls.task(id)));
      const statement = armed.statements.at(-1);
      expect([statement, taken.map(({ schedule }) => schedule?.dueAt)]).toEqual([
        statement,
        runs.map(({ dueAt }) => dueAt),
      ]);
      expect(runs.map(({ outcome }) => outcome)).toEqual(['enqueued', 'enqueued']);
      await spool.call('DELETE', `/v1/schedules/${name}`);
      return armed;
    };
    const { statements } = await runUnder(noCut);
    expect(statements.length).toBeGreaterThan(2);
    for (const cut of cutsOf(statements, keepsRefusing).slice(1))
      expect((await runUnder(cut)).happened).toBe(true);
  });
});

const selectBlocked = `
  SELECT id FROM information_schema.processlist
  WHERE db = DATABASE() AND id <> CONNECTION_ID() AND info LIKE '%SELECT %.front_task_id%FOR UPDATE'`;

describe('A connection that the database kills', () => {
  it('while its statement waits for a lock: the work is done once, and the response says so', async () => {
    const calls = new TaskCalls(spool.call);
    const { queue, threadId } = await calls.makePair();
    const held = await calls.takeOne(queue);
    const outside = await holdOpen(spool, 'SELECT size FROM threads WHERE thread_id = ? FOR UPDATE', [
      threadId,
    ]);
    const completing = calls.complete([held]);
    await outside.untilBlocked('SELECT %.front_task_id');
    const [blocked] = await eventually('the process list', () =>
      spool.database.read((sql) => sql.rows<{ id: number | string }>(selectBlocked)),
    );
    await spool.database.read((sql) => sql.change(`KILL ${blocked?.id}`));
    await outside.end();
    expect(await completing).toEqual([expect.objectContaining({ id: held.id, status: 'ok' })]);
    expect((await calls.task(held.id)).state).toBe('COMPLETED');
    await calls.complete([await calls.takeOne(queue)]);
  });
});
