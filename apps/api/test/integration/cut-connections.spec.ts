import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import type { Call } from '@spool/test-bed/caller.js';
import type { Cut } from '@spool/test-bed/database-proxies.js';
import type { SpoolApplication } from '../../src/create-application.js';
import { ExpireLeases } from '../../src/jobs/expire-leases.js';
import { expectConsistent } from '../support/consistency.js';
import { holdOpen } from '../support/database-faults.js';
import {
  InterruptionStage,
  type Operation,
  operations,
  type Scene,
  type Via,
} from '../support/interruptions.js';
import { type FaultyReplica, startFaultyReplica, stopJobs } from '../support/replicas.js';
import { freshName, startSpool, type TestSpool } from '../support/spool.js';
import { idsOf, TaskCalls } from '../support/task-calls.js';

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
  stopJobs(spool.application);
  faulty = await startFaultyReplica(spool);
  healthy = viaOf(spool.call, spool.application);
  cuttable = viaOf(faulty.call, faulty.application);
});

afterAll(async () => {
  await faulty.close();
  await spool.close();
});

const never = Number.POSITIVE_INFINITY;

/** The results of an operation without a cut, and of its repetition. */
interface Course {
  readonly statements: readonly string[];
  readonly before: readonly string[];
  readonly report: string;
  readonly after: readonly string[];
  readonly repeatedReport: string;
  readonly afterAgain: readonly string[];
}

const buildStage = (operation: Operation): Promise<InterruptionStage> =>
  InterruptionStage.build(spool.database, new TaskCalls(spool.call), operation, freshName('queue'));

const undisturbedCourse = async (operation: Operation, stage: InterruptionStage): Promise<Course> => {
  const [first, scene] = await stage.set(2);
  if (first === undefined || scene === undefined) throw new Error('There is no scene.');
  await stage.begin(first);
  await operation.act(cuttable, first);
  await stage.begin(scene);
  const before = await stage.pictureOf(scene);
  const { statements } = faulty.proxy.arm({ atStatement: never, side: 'after', keepsRefusing: false });
  const report = await operation.act(cuttable, scene);
  await faulty.proxy.heal();
  const after = await stage.pictureOf(scene);
  expect(statements[0]).toMatch(/^START TRANSACTION;/);
  expect(statements.at(-1)).toMatch(/(^|;\n)COMMIT$/);
  const isRepeatable = operation.takesMoreWhenRepeated !== true;
  const repeatedReport = isRepeatable ? await operation.act(healthy, scene) : '';
  return { statements, before, report, after, repeatedReport, afterAgain: await stage.pictureOf(scene) };
};

const actUnderFault = async (operation: Operation, scene: Scene, cut: Cut) => {
  const armed = faulty.proxy.arm(cut);
  const report = await operation.act(cuttable, scene).catch((error: unknown) => `refused: ${String(error)}`);
  expect([armed.happened, report]).toEqual([true, expect.anything()]);
  await faulty.proxy.heal();
  return { report, statement: armed.statements.at(-1) };
};

const cutsOf = ({ statements }: Course, keepsRefusing: boolean): Cut[] =>
  statements.map((_, index) => ({ atStatement: index + 1, side: 'after', keepsRefusing }));

describe('A connection that is cut after any statement', () => {
  it.each(operations)(
    'T50: $name happens once, and the caller gets that response, when the connection works again',
    async (operation) => {
      const stage = await buildStage(operation);
      const course = await undisturbedCourse(operation, stage);
      const beforeCommit: Cut = {
        atStatement: course.statements.length,
        side: 'before',
        keepsRefusing: false,
      };
      const cuts = [...cutsOf(course, false), beforeCommit];
      const scenes = await stage.set(cuts.length);
      for (const [index, cut] of cuts.entries()) {
        const scene = scenes[index];
        if (scene === undefined) throw new Error('There is no scene.');
        await stage.begin(scene);
        const { report, statement } = await actUnderFault(operation, scene, cut);
        const place = `${cut.side} ${statement}`;
        expect([place, report, ...(await stage.pictureOf(scene))]).toEqual([
          place,
          course.report,
          ...course.after,
        ]);
      }
      await expectConsistent(spool);
      expect(await stage.drain(healthy.expire)).toEqual([]);
      await expectConsistent(spool);
    },
  );

  it.each(operations)('T50: $name is atomic when the database stays unreachable', async (operation) => {
    const stage = await buildStage(operation);
    const course = await undisturbedCourse(operation, stage);
    const cuts = cutsOf(course, true);
    const scenes = await stage.set(cuts.length);
    for (const [index, cut] of cuts.entries()) {
      const scene = scenes[index];
      if (scene === undefined) throw new Error('There is no scene.');
      await stage.begin(scene);
      const { statement } = await actUnderFault(operation, scene, cut);
      const happened = statement?.endsWith('COMMIT') === true;
      const picture = await stage.pictureOf(scene);
      expect([statement, ...picture]).toEqual([statement, ...(happened ? course.after : course.before)]);
      if (happened && operation.takesMoreWhenRepeated === true) continue;
      const report = await operation.act(healthy, scene);
      expect([statement, report]).toEqual([statement, happened ? course.repeatedReport : course.report]);
      expect(await stage.pictureOf(scene)).toEqual(happened ? course.afterAgain : course.after);
    }
    expect(await stage.drain(healthy.expire)).toEqual([]);
    await expectConsistent(spool);
  });
});

const selectBlocked = `
  SELECT id FROM information_schema.processlist
  WHERE db = DATABASE() AND id <> CONNECTION_ID() AND info LIKE 'SELECT t.thread_key%FOR UPDATE'`;

describe('A connection that the database kills', () => {
  it('T50: while its statement waits for a lock: the work is done once, and the response says so', async () => {
    const calls = new TaskCalls(spool.call);
    const queue = freshName('queue');
    const threadId = freshName('thread');
    await calls.putQueue(queue);
    await calls.enqueueBatch(queue, [{ threadId }, { threadId }]);
    const held = await calls.takeOne(queue);
    const outside = await holdOpen(spool, 'SELECT size FROM threads WHERE thread_id = ? FOR UPDATE', [
      threadId,
    ]);
    const completing = calls.complete([held]);
    await outside.untilBlocked('SELECT t.thread_key');
    await spool.database.read(async (sql) => {
      const [blocked] = await sql.rows<{ id: number | string }>(selectBlocked);
      await sql.change(`KILL ${blocked?.id}`);
    });
    await outside.end();
    expect(await completing).toEqual([expect.objectContaining({ id: held.id, status: 'ok' })]);
    expect((await calls.task(held.id)).state).toBe('COMPLETED');
    await calls.complete([await calls.takeOne(queue)]);
    await expectConsistent(spool);
  });
});

describe('A call on a warm replica', () => {
  const packetsOf = async <Result>(act: () => Promise<Result>): Promise<[number, Result]> => {
    const { statements } = faulty.proxy.arm({ atStatement: never, side: 'after', keepsRefusing: false });
    const result = await act();
    await faulty.proxy.heal();
    return [statements.length, result];
  };

  it.each([
    { kind: 'a hot thread', threads: ['a'] },
    { kind: 'a hot thread, by type', threads: ['a'], types: [null] },
    { kind: 'many threads', threads: Array.from({ length: 50 }, (_, index) => `${index}`) },
    { kind: 'free tasks', threads: Array.from({ length: 50 }, () => null) },
  ])('takes two packets to enqueue, dequeue, exchange and complete $kind', async ({ threads, types }) => {
    const calls = new TaskCalls(cuttable.call);
    const queue = await calls.makeQueue({ threadScope: 'queue' });
    const batch = threads.map((threadId) => ({ threadId }));
    const wanted = { workerId: 'worker-1', max: batch.length };
    await calls.enqueueBatch(queue, [...batch, ...batch]);
    await calls.complete(await calls.dequeue(queue, wanted));

    const [enqueue, enqueued] = await packetsOf(() => calls.enqueueBatch(queue, [...batch, {}]));
    const [dequeue, taken] = await packetsOf(() => calls.dequeue(queue, wanted));
    const complete = taken.map(({ id, leaseToken }) => ({ id, leaseToken }));
    const [exchange, { tasks }] = await packetsOf(() =>
      calls.exchange(queue, { complete, dequeue: { ...wanted, types } }),
    );
    const [settling] = await packetsOf(() => calls.complete(tasks));
    expect(idsOf(tasks)).toEqual(idsOf(enqueued.slice(0, -1)));
    expect([enqueue, dequeue, exchange, settling]).toEqual([2, 2, 2, 2]);
  });
});
