// @slow It has many cases on a real database.
import { afterEach, beforeAll, describe, expect, it } from '@jest/globals';
import {
  limits,
  pageOf,
  previewResponse,
  schedule as scheduleSchema,
  scheduleConfiguration,
} from '@spool/contracts';
import { pino } from 'pino';
import { setUpStore } from '@spool/test-bed/support/bare-store.js';
import { callerForQueues } from '@spool/test-bed/support/callers.js';
import { expectConsistent } from '@spool/test-bed/support/consistency.js';
import { byHand, countRows, readRows } from '@spool/test-bed/support/database-faults.js';
import { stopJobs } from '@spool/test-bed/support/jobs.js';
import { freshName, setUpSpool } from '@spool/test-bed/support/spool.js';
import { hourMs, parseResponse, TaskCalls } from '@spool/test-bed/support/task-calls.js';
import { Notifier } from '../../../src/core/transaction/notifier.js';
import { QueueStatsRecorder } from '../../../src/core/statistics/stats-recorder.js';
import { TaskTransactions } from '../../../src/core/transaction/task-transactions.js';
import { Database } from '../../../src/database/database.js';
import { PipelinedSession, type Sql } from '../../../src/database/pipelined-session.js';
import { RunSchedules } from '../../../src/features/schedules/run-schedules.job.js';
import { findQueue } from '../../../src/store/queues/queues.js';
import type { TransactionPurpose } from '../../../src/telemetry/transaction-kinds.js';
import { readClock } from '../../../src/store/sql/clock.js';
import { eachMinute, makeDue, minuteMs, ScheduleCalls } from '../../support/schedule-calls.js';

const spool = setUpSpool({ atEnd: expectConsistent });
const store = setUpStore();
const tasks = new TaskCalls(spool.call);
const schedules = new ScheduleCalls(spool.call);

// The tests run the job themselves, so that each sees every turn.
beforeAll(() => stopJobs(spool.application));

// On a slow server, the schedules of earlier tests would fall due and be counted by a later test.
afterEach(async () => {
  for (const { name } of await readRows(spool, 'SELECT name FROM schedules'))
    await spool.call('DELETE', `/v1/schedules/${name}`);
});

/** Runs the job until no time is due; returns how many times were passed. */
const run = async (): Promise<number> => {
  const job = spool.application.app.get(RunSchedules);
  for (let passed = 0; ;) {
    const now = await job.run();
    if (now === 0) return passed;
    passed += now;
  }
};

/** Runs a schedule whose first undecided time was so many full minutes ago. */
const runLate = async (name: string, minutesBefore = 0): Promise<void> => {
  await makeDue(spool, schedules, name, minutesBefore);
  await run();
};

describe('The configuration of a schedule', () => {
  it('is created, replaced and returned with its defaults', async () => {
    const queue = await tasks.makeQueue();
    const name = freshName('nightly');
    const body = {
      queue,
      task: { payload: { format: 'pdf' }, type: 'report' },
      specs: [{ cron: '30 2 * * *', timeZone: 'Europe/Berlin' }],
    };
    const created = await spool.call('PUT', `/v1/schedules/${name}`, body);
    expect([created.status, created.headers.get('etag')]).toEqual([201, '"1"']);
    const first = parseResponse(scheduleSchema, 201, created);
    expect(first).toMatchObject({
      name,
      queue,
      task: { payload: { format: 'pdf' }, type: 'report', threadId: null },
      specs: [{ cron: '30 2 * * *', timeZone: 'Europe/Berlin' }],
      startAt: null,
      endAt: null,
      jitterMs: 0,
      overlap: 'skip',
      catchUp: 'all',
      catchUpWindowMs: hourMs,
      catchUpBeyondWindow: true,
      paused: false,
      note: null,
      lastRuns: [],
    });
    expect(Date.parse(first.nextAt ?? '')).toBeGreaterThan(Date.parse(first.createdAt));
    const again = await spool.call('PUT', `/v1/schedules/${name}`, body, { 'if-match': '"1"' });
    expect([again.status, again.headers.get('etag')]).toEqual([200, '"2"']);
    expect(parseResponse(scheduleSchema, 200, again)).toEqual({
      ...first,
      version: 2,
      updatedAt: expect.any(String),
    });
    const late = await spool.call('PUT', `/v1/schedules/${name}`, body, { 'if-match': '"1"' });
    expect(late.status).toBe(412);
    expect((await schedules.get(name)).version).toBe(2);
  });

  it('is patched in part, and validated as a whole', async () => {
    const queue = await tasks.makeQueue();
    const specs = [{ cron: '@hourly' }];
    const name = await schedules.make({ queue, task: { payload: [1], type: 'report' }, specs });
    const patch = { task: { type: null }, overlap: 'queue', startAt: '2100-01-01T00:00:00Z' };
    const patched = await spool.call('PATCH', `/v1/schedules/${name}`, patch);
    expect(parseResponse(scheduleSchema, 200, patched)).toMatchObject({
      task: { payload: [1], type: null },
      overlap: 'queue',
      nextAt: '2100-01-01T00:00:00.000Z',
    });
    const path = `/v1/schedules/${name}`;
    expect(await schedules.refusal('PATCH', path, { endAt: '2099-01-01T00:00:00Z' })).toBe(
      'validation_failed /endAt',
    );
    expect(await schedules.refusal('PATCH', path, { specs: [{ cron: '0 0 30 2 *' }] })).toBe(
      'validation_failed /specs/0/cron',
    );
    expect(await schedules.refusal('PATCH', path, { catchUpWindowMs: 9_999 })).toBe(
      'validation_failed /catchUpWindowMs',
    );
    expect(await schedules.refusal('PATCH', '/v1/schedules/unknown', {})).toBe('schedule_not_found');
  });

  it('keeps an undecided time when it is replaced with the same times, and begins anew with others', async () => {
    const queue = await tasks.makeQueue();
    const name = await schedules.make({ queue });
    await makeDue(spool, schedules, name);
    const { specs } = await schedules.get(name);
    await schedules.put(name, { queue, overlap: 'allow', specs });
    await run();
    expect(await schedules.outcomes(name)).toEqual(['enqueued']);
    await makeDue(spool, schedules, name, 1);
    await schedules.put(name, { queue, specs: eachMinute() });
    expect(await run()).toBe(0);
  });

  it.each([
    ['its specs in another order', (specs: object[]) => specs.toReversed()],
    [
      'another name of its zone',
      ([daily, other]: object[]) => [{ ...daily, timeZone: 'Europe/Kyiv' }, other],
    ],
    ['a spec less', ([daily]: object[]) => [daily]],
  ])('keeps a time that waits for its jitter when it gets %s', async (_, change) => {
    const queue = await tasks.makeQueue();
    const specs = [{ cron: '0 * * * *', timeZone: 'Europe/Kiev' }, { cron: '@yearly' }];
    const name = await schedules.make({ queue, specs, jitterMs: 24 * hourMs });
    const dueAt = new Date(Math.floor(Date.now() / hourMs - 1) * hourMs);
    await byHand(spool, 'UPDATE schedules SET tick_at = ? WHERE name = ?', [dueAt, name]);
    const changed = await spool.call('PATCH', `/v1/schedules/${name}`, { specs: change(specs) });
    expect(parseResponse(scheduleSchema, 200, changed).nextAt).toBe(dueAt.toISOString());
    await spool.call('DELETE', `/v1/schedules/${name}`);
  });

  it('has warnings where its specs are in doubt, as has its preview', async () => {
    const specs = [{ cron: '0 0 1-7 * */7' }];
    const warnings = [expect.stringContaining('write "+*/7"')];
    const queue = await tasks.makeQueue();
    expect(await schedules.put(freshName('doubt'), { queue, specs })).toMatchObject({ warnings });
    expect((await spool.call('POST', '/v1/schedule-preview', { specs })).body).toMatchObject({ warnings });
    const plain = await schedules.put(freshName('plain'), { queue, specs: [{ cron: '0 0 1-7 * +SUN' }] });
    expect(plain).not.toHaveProperty('warnings');
  });

  it.each([
    [{ cron: '0 12 * * ? *', timeZone: 'UTC' }, '2090-01-01T00:12:00.000Z'],
    [{ cron: '0 9 * * *', timeZone: 'BST' }, '2090-01-01T03:00:00.000Z'],
    [{ cron: 'Jan 5 2090 10:00', timeZone: 'Europe/Berlin' }, '2090-01-05T09:00:00.000Z'],
  ])('refuses %j, but keeps it running where it is stored', async (spec, nextAt) => {
    const queue = await tasks.makeQueue();
    const name = await schedules.make({ queue });
    const given = { queue, task: { payload: 1 }, specs: [spec], startAt: '2090-01-01T00:00:00Z' };
    expect(await schedules.refusal('PUT', `/v1/schedules/${name}`, given)).toMatch(
      /^validation_failed \/specs\/0/,
    );
    await byHand(
      spool,
      "UPDATE schedules SET configuration = JSON_SET(configuration, '$.specs', JSON_EXTRACT(?, '$')) WHERE name = ?",
      [JSON.stringify([spec]), name],
    );
    const warnings = [expect.stringContaining('may run at other times than intended')];
    expect(await schedules.put(name, given)).toMatchObject({ nextAt, warnings });
    await schedules.command(name, 'pause');
    expect(await schedules.command(name, 'resume')).toMatchObject({ nextAt, warnings });
    await spool.call('DELETE', `/v1/schedules/${name}`);
  });

  it('pauses where it says so, and else leaves the pause as it is', async () => {
    const queue = await tasks.makeQueue();
    const name = await schedules.make({ queue, paused: true, note: 'not yet' });
    expect(await schedules.get(name)).toMatchObject({ paused: true, note: 'not yet', nextAt: null });
    await makeDue(spool, schedules, name);
    expect(await schedules.put(name, { queue })).toMatchObject({
      paused: true,
      note: 'not yet',
      nextAt: null,
    });
    const resumed = await schedules.put(name, { queue, paused: false, note: 'ignored' });
    expect(resumed).toMatchObject({ paused: false, note: null });
    expect(Date.parse(resumed.nextAt ?? '')).toBeGreaterThan(Date.now());
    const patched = await spool.call('PATCH', `/v1/schedules/${name}`, { paused: true });
    expect(parseResponse(scheduleSchema, 200, patched)).toMatchObject({ paused: true, note: null });
  });

  it('names a queue that exists and that the caller covers', async () => {
    const queue = await tasks.makeQueue();
    const body = { queue: 'no-such-queue', task: { payload: 1 }, specs: [{ everyMs: minuteMs }] };
    expect(await schedules.refusal('PUT', '/v1/schedules/lost', body)).toBe('queue_not_found');
    const name = await schedules.make({ queue });
    const elsewhere = new ScheduleCalls(await callerForQueues(spool, ['elsewhere*']));
    await tasks.putQueue('elsewhere');
    for (const path of ['', '/runs'])
      expect(await elsewhere.refusal('GET', `/v1/schedules/${name}${path}`)).toBe('schedule_not_found');
    for (const path of ['/pause', '/resume', '/trigger'])
      expect(await elsewhere.refusal('POST', `/v1/schedules/${name}${path}`)).toBe('schedule_not_found');
    expect(await elsewhere.refusal('PUT', `/v1/schedules/${name}`, body)).toBe('queue_not_found');
    const taken = { ...body, queue: 'elsewhere' };
    expect(await elsewhere.refusal('PUT', `/v1/schedules/${name}`, taken)).toBe('forbidden');
  });

  it('keeps its queue from being deleted', async () => {
    const queue = await tasks.makeQueue();
    const name = await schedules.make({ queue });
    expect(await schedules.refusal('DELETE', `/v1/queues/${queue}`)).toBe('conflict');
    expect((await spool.call('DELETE', `/v1/schedules/${name}`)).status).toBe(204);
    expect(await schedules.refusal('GET', `/v1/schedules/${name}`)).toBe('schedule_not_found');
    expect((await spool.call('DELETE', `/v1/queues/${queue}`)).status).toBe(204);
  });

  it('uses a thread that spans queues only for a caller that may', async () => {
    const key = { name: 'own threads', scopes: ['admin'], sharesThreads: false };
    const { body } = await spool.call<{ key: string }>('POST', '/v1/api-keys', key);
    const limited = new ScheduleCalls(spool.callWith(body.key));
    const queue = await tasks.makeQueue();
    const configuration = { queue, task: { payload: 1 }, specs: eachMinute() };
    const path = `/v1/schedules/${freshName('own')}`;
    expect(await limited.refusal('PUT', path, { ...configuration, overlap: 'queue' })).toBe('forbidden');
    expect((await limited.call('PUT', path, configuration)).status).toBe(201);
  });

  it('is listed by name, of the queues that the caller covers, in pages', async () => {
    const [queue, other] = [await tasks.makeQueue({}, 'listed'), await tasks.makeQueue({}, 'listed')];
    const names: string[] = [];
    for (const one of [queue, other, queue]) names.push(await schedules.make({ queue: one }));
    const caller = await callerForQueues(spool, ['listed*']);
    const list = async (query: string) =>
      parseResponse(pageOf(scheduleSchema), 200, await caller('GET', `/v1/schedules?${query}`));
    const sorted = names.toSorted();
    expect((await list('')).items.map(({ name }) => name)).toEqual(sorted);
    expect((await list(`queue=${other}`)).items.map(({ name }) => name)).toEqual(names.slice(1, 2));
    const paged = await list('limit=2');
    expect(paged.items.map(({ name }) => name)).toEqual(sorted.slice(0, 2));
    const rest = await list(`limit=2&cursor=${paged.nextCursor}`);
    expect(rest.items.map(({ name }) => name)).toEqual(sorted.slice(2));
  });

  it('shows the next times of a specification before it is stored', async () => {
    const specs = [{ cron: '0 12 24 12 *', timeZone: 'Europe/Berlin' }];
    const request = { specs, startAt: '2090-01-01T00:00:00Z', endAt: '2093-01-01T00:00:00Z' };
    const response = await spool.call('POST', '/v1/schedule-preview', request);
    expect(parseResponse(previewResponse, 200, response).items.map(({ dueAt }) => dueAt)).toEqual(
      ['2090', '2091', '2092'].map((year) => `${year}-12-24T11:00:00.000Z`),
    );
    const many = await spool.call('POST', '/v1/schedule-preview', { specs: [{ everyMs: 1_000 }] });
    expect(parseResponse(previewResponse, 200, many).items).toHaveLength(limits.previewTimes);
    const never = { specs: [{ cron: '0 0 30 2 *' }] };
    expect(await schedules.refusal('POST', '/v1/schedule-preview', never)).toBe(
      'validation_failed /specs/0/cron',
    );
  });
});

describe('A time of a schedule (R16)', () => {
  it('enqueues one task, which carries the schedule and the time to its worker', async () => {
    const queue = await tasks.makeQueue({ maxAttempts: 7 });
    const task = { payload: { secret: [1, 2] }, type: 'report', threadId: freshName('thread') };
    const name = await schedules.make({ queue, task });
    const dueAtMs = await makeDue(spool, schedules, name);
    await run();
    const dueAt = new Date(dueAtMs).toISOString();
    const [enqueuedRun] = await schedules.runs(name);
    expect(enqueuedRun).toMatchObject({ dueAt, outcome: 'enqueued', taskState: 'ENQUEUED' });
    const taken = await tasks.takeOne(queue);
    expect(taken).toMatchObject({
      ...task,
      id: enqueuedRun?.taskId,
      maxAttempts: 7,
      schedule: { name, dueAt },
    });
    await tasks.fail([taken], { retryable: false });
    expect((await schedules.runs(name))[0]?.taskState).toBe('DEAD');
    const [restarted] = await tasks.restart({ ids: [taken.id] });
    expect(restarted?.status).toBe('ok');
    expect((await schedules.runs(name))[0]?.taskState).toBe('RESTARTED');
    const again = await tasks.takeOne(queue);
    expect(again.schedule).toEqual({ name, dueAt });
    await tasks.complete([again]);
    expect((await tasks.task(again.id)).schedule).toEqual({ name, dueAt });
    const [enqueued] = [await tasks.enqueue(queue)];
    expect((await tasks.takeOne(queue)).schedule).toBeUndefined();
    expect((await tasks.task(enqueued.id)).schedule).toBeUndefined();
    const { lastRuns, nextAt } = await schedules.get(name);
    expect(lastRuns).toEqual([{ dueAt, outcome: 'enqueued' }]);
    expect(Date.parse(nextAt ?? '')).toBe(Date.parse(dueAt) + minuteMs);
  });

  it('has one run, however many turns look at it', async () => {
    const queue = await tasks.makeQueue();
    const name = await schedules.make({ queue, overlap: 'allow' });
    for (const before of [1, 0, 2, 2]) await runLate(name, before);
    expect(await schedules.outcomes(name)).toEqual(['enqueued', 'enqueued', 'enqueued']);
    expect(await tasks.dequeue(queue, { max: 10 })).toHaveLength(3);
  });

  it('of which there is none left leaves the schedule without a next one', async () => {
    const queue = await tasks.makeQueue();
    const name = await schedules.make({ queue });
    const dueAtMs = await makeDue(spool, schedules, name, 1);
    const endAt = dueAtMs + minuteMs;
    await byHand(
      spool,
      "UPDATE schedules SET configuration = JSON_SET(configuration, '$.endAt', ?) WHERE name = ?",
      [endAt, name],
    );
    await run();
    expect((await schedules.get(name)).nextAt).toBeNull();
    expect((await schedules.runs(name)).map(({ dueAt }) => Date.parse(dueAt))).toEqual([dueAtMs]);
  });

  it('is missed when the queue is gone', async () => {
    const queue = await tasks.makeQueue();
    const name = await schedules.make({ queue });
    await makeDue(spool, schedules, name);
    // No call deletes it: a replica of an earlier version could.
    await byHand(spool, 'DELETE FROM queues WHERE name = ?', [queue]);
    await run();
    const rows = await readRows<{ outcome: number }>(
      spool,
      'SELECT r.outcome FROM schedule_runs r JOIN schedules s ON s.id = r.schedule_id WHERE s.name = ?',
      [name],
    );
    expect(rows.map(({ outcome }) => outcome)).toEqual([4]);
  });
});

describe('Overlap and catch-up (R17, R18)', () => {
  it('skip: no task while the previous one is live', async () => {
    const queue = await tasks.makeQueue();
    const name = await schedules.make({ queue });
    await runLate(name, 2);
    expect(await schedules.outcomes(name)).toEqual(['enqueued', 'skipped', 'skipped']);
    await tasks.complete(await tasks.dequeue(queue, { max: 10 }));
    await schedules.put(name, { queue });
    await runLate(name);
    expect(await schedules.outcomes(name)).toEqual(['enqueued', 'skipped', 'skipped', 'enqueued']);
  });

  it.each([
    ['bufferOne', ['enqueued', 'buffered', 'skipped', 'skipped']],
    ['queue', ['enqueued', 'enqueued', 'enqueued', 'enqueued']],
  ] as const)('%s: in single file, in a thread of the schedule', async (overlap, outcomes) => {
    const queue = await tasks.makeQueue();
    const name = await schedules.make({ queue, overlap });
    await runLate(name, 3);
    expect(await schedules.outcomes(name)).toEqual(outcomes);
    const expected = outcomes.filter((outcome) => outcome !== 'skipped').length;
    const dueTimes: string[] = [];
    for (let number = 0; number < expected; number += 1) {
      const taken = await tasks.dequeue(queue, { max: 10 });
      expect(taken.map(({ threadId }) => threadId)).toEqual([`schedule:${name}`]);
      dueTimes.push(...taken.map(({ schedule }) => schedule?.dueAt ?? ''));
      await tasks.complete(taken);
    }
    expect(dueTimes).toEqual(dueTimes.toSorted());
    expect(await tasks.dequeue(queue)).toEqual([]);
  });

  it('allow: side by side', async () => {
    const queue = await tasks.makeQueue();
    const name = await schedules.make({ queue, overlap: 'allow' });
    await runLate(name, 3);
    const taken = await tasks.dequeue(queue, { max: 10 });
    expect(taken.map(({ threadId }) => threadId)).toEqual([null, null, null, null]);
  });

  it.each([
    // Three minutes late, within a window of two: the first is recorded, those in between are not gone through.
    ['all', ['missed', 'enqueued', 'enqueued']],
    ['latest', ['missed', 'missed', 'enqueued']],
  ] as const)('%s within the window', async (catchUp, outcomes) => {
    const queue = await tasks.makeQueue();
    const catchUpWindowMs = 2 * minuteMs;
    const name = await schedules.make({ queue, overlap: 'allow', catchUp, catchUpWindowMs });
    await runLate(name, 600);
    expect(await schedules.outcomes(name)).toEqual(outcomes);
  });

  it.each([
    [{}, undefined, 'enqueued'],
    [{}, { jitterMs: 1 }, 'enqueued'],
    [{ catchUpWindowMs: hourMs }, { catchUpBeyondWindow: true }, 'enqueued'],
    [{ catchUp: 'all' }, undefined, 'missed'],
    [{}, { catchUpWindowMs: hourMs }, 'missed'],
  ] as const)(
    'of a daily schedule with %j and the patch %j is %s after 90 minutes',
    async (given, patch, outcome) => {
      const queue = await tasks.makeQueue();
      const anchor = new Date(Date.now() - 90 * minuteMs);
      const specs = [{ everyMs: 24 * hourMs, anchor: anchor.toISOString() }];
      const name = await schedules.make({ queue, specs, ...given });
      if (patch !== undefined) await spool.call('PATCH', `/v1/schedules/${name}`, patch);
      await byHand(spool, 'UPDATE schedules SET tick_at = ?, run_at = ? WHERE name = ?', [
        anchor,
        anchor,
        name,
      ]);
      await run();
      expect(await schedules.outcomes(name)).toEqual([outcome]);
    },
  );

  it('is bounded in each turn, and goes on until it has caught up', async () => {
    const queue = await tasks.makeQueue();
    const catchUpWindowMs = 600 * minuteMs;
    const name = await schedules.make({ queue, overlap: 'allow', catchUpWindowMs });
    await runLate(name, 250);
    expect(await tasks.dequeue(queue, { max: 500 })).toHaveLength(251);
    const runs = await schedules.runs(name);
    expect(runs).toHaveLength(limits.scheduleRuns);
    const newest = Date.parse(runs[0]?.dueAt ?? '');
    expect(runs.map(({ dueAt }) => (newest - Date.parse(dueAt)) / minuteMs)).toEqual(
      Array.from({ length: limits.scheduleRuns }, (_, index) => index),
    );
  });
});

describe('An operator', () => {
  it('pauses a schedule with a note and resumes it from its next time on', async () => {
    const queue = await tasks.makeQueue();
    const name = await schedules.make({ queue });
    await makeDue(spool, schedules, name);
    const paused = await schedules.command(name, 'pause', { note: 'The printer burns' });
    expect(paused).toMatchObject({ paused: true, note: 'The printer burns', nextAt: null });
    expect(await run()).toBe(0);
    await schedules.put(name, { queue, overlap: 'allow' });
    expect(await schedules.get(name)).toMatchObject({ paused: true, nextAt: null });
    const resumed = await schedules.command(name, 'resume');
    expect(resumed).toMatchObject({ paused: false, note: null });
    expect(Date.parse(resumed.nextAt ?? '')).toBeGreaterThan(Date.parse(resumed.updatedAt));
    expect(await schedules.outcomes(name)).toEqual([]);
    expect(await schedules.command(name, 'resume')).toMatchObject({ nextAt: resumed.nextAt });
  });

  it('triggers a schedule at any time, also while it is paused', async () => {
    const queue = await tasks.makeQueue();
    const name = await schedules.make({ queue });
    await schedules.command(name, 'pause');
    const runs = await Promise.all([schedules.trigger(name), schedules.trigger(name)]);
    expect(runs.map(({ outcome, taskState }) => [outcome, taskState])).toEqual([
      ['enqueued', 'ENQUEUED'],
      ['enqueued', 'ENQUEUED'],
    ]);
    expect(new Set(runs.map(({ dueAt }) => dueAt)).size).toBe(2);
    const taken = await tasks.dequeue(queue, { max: 10 });
    expect(taken.map(({ schedule }) => schedule?.name)).toEqual([name, name]);
  });

  it('makes up for past times, each once (R19)', async () => {
    const queue = await tasks.makeQueue();
    const name = await schedules.make({ queue, specs: [{ cron: '0 * * * *' }] });
    const range = { from: '2026-01-01T00:00:00Z', to: '2026-01-01T03:00:00Z' };
    const hours = ['00', '01', '02'].map((hour) => `2026-01-01T${hour}:00:00.000Z`);
    const preview = await schedules.backfill(name, { ...range, dryRun: true });
    expect(preview.map(({ dueAt, outcome, taskId }) => [dueAt, outcome, taskId])).toEqual(
      hours.map((hour) => [hour, 'enqueued', null]),
    );
    expect(await schedules.runs(name)).toEqual([]);
    const made = await schedules.backfill(name, range);
    expect(made.map(({ dueAt, taskState }) => [dueAt, taskState])).toEqual(
      hours.map((hour) => [hour, 'ENQUEUED']),
    );
    expect(await schedules.backfill(name, { ...range, to: '2026-01-01T04:00:00Z' })).toMatchObject([
      ...made,
      { dueAt: '2026-01-01T03:00:00.000Z', outcome: 'enqueued' },
    ]);
    expect(await tasks.dequeue(queue, { max: 10 })).toHaveLength(4);
  });

  it('makes up for times that were skipped or missed', async () => {
    const queue = await tasks.makeQueue();
    const name = await schedules.make({ queue });
    await runLate(name, 2);
    const runs = (await schedules.runs(name)).toReversed();
    expect(runs.map(({ outcome }) => outcome)).toEqual(['enqueued', 'skipped', 'skipped']);
    const [first, , last] = runs.map(({ dueAt }) => dueAt);
    const made = await schedules.backfill(name, { from: first ?? '', to: last ?? '' });
    expect(made.map(({ outcome }) => outcome)).toEqual(['enqueued', 'enqueued']);
    expect(await schedules.outcomes(name)).toEqual(['enqueued', 'enqueued', 'skipped']);
    expect(await tasks.dequeue(queue, { max: 10 })).toHaveLength(2);
  });

  it('cannot make up for times to come, for undecided ones, nor for too many at once', async () => {
    const queue = await tasks.makeQueue();
    const name = await schedules.make({ queue });
    const path = `/v1/schedules/${name}/backfill`;
    const from = '2026-01-01T00:00:00Z';
    expect(await schedules.refusal('POST', path, { from, to: '2100-01-01T00:00:00Z' })).toBe(
      'validation_failed /to',
    );
    expect(await schedules.refusal('POST', path, { from, to: '2026-01-02T00:00:00Z' })).toBe(
      'validation_failed /to',
    );
    expect(await schedules.refusal('POST', path, { from, to: from })).toBe('validation_failed /to');
    const dueAtMs = await makeDue(spool, schedules, name, 2);
    const at = (ms: number): string => new Date(ms).toISOString();
    const made = await schedules.backfill(name, {
      from: at(dueAtMs - 2 * minuteMs),
      to: at(await spool.database.read(readClock)),
    });
    expect(made.map(({ dueAt }) => Date.parse(dueAt))).toEqual([dueAtMs - 2 * minuteMs, dueAtMs - minuteMs]);
    await run();
    expect(await schedules.runs(name)).toHaveLength(5);
  });
});

/** Counts the reads, the transactions and the statements of a job. */
class CountingDatabase extends Database {
  reads = 0;
  readonly statementsOf: number[] = [];

  override read<Result>(work: (sql: Sql) => Promise<Result>): Promise<Result> {
    this.reads += 1;
    return super.read(work);
  }

  override write<Result>(work: (sql: Sql) => Promise<Result>, purpose?: TransactionPurpose): Promise<Result> {
    return super.write((sql) => {
      const place = this.statementsOf.push(0) - 1;
      const count = (): void => void (this.statementsOf[place] = (this.statementsOf[place] ?? 0) + 1);
      if (!(sql instanceof PipelinedSession)) throw new Error('The session is of another class.');
      const send = sql.send.bind(sql);
      const defer = sql.defer.bind(sql);
      sql.send = (statement, parameters) => {
        count();
        return send(statement, parameters);
      };
      sql.defer = (statement, parameters) => {
        count();
        defer(statement, parameters);
      };
      return work(sql);
    }, purpose);
  }
}

const connect = () => {
  const database = new CountingDatabase(store.database.dataSource);
  const transactions = new TaskTransactions(database, new Notifier(), new QueueStatsRecorder(database));
  return { database, job: new RunSchedules(database, transactions, pino({ level: 'silent' })) };
};

const {
  queue: _queue,
  task: reportTask,
  ...times
} = scheduleConfiguration.parse({
  queue: 'orders',
  task: { payload: null },
  specs: [{ cron: '0 3 * * *', timeZone: 'Europe/Berlin' }],
  overlap: 'queue',
});
const { payload: _payload, ...settings } = reportTask;
const stored = JSON.stringify({ ...times, task: settings });

const total = 10_000;
const due = 1_000;

const insertSome = `
  INSERT INTO schedules (name, queue_id, configuration, payload, payload_bytes, tick_at, run_at, created_at, updated_at)
  VALUES ?`;

/** The last schedules are due at one second, and the others in an hour. */
const rowOf = (number: number, queueId: number): unknown[] => {
  const second = Math.floor(Date.now() / 1_000) * 1_000;
  const tick = new Date(number < total - due ? second + hourMs : second);
  return [`report-${number}`, queueId, stored, '{"report":true}', 15, tick, tick, tick, tick];
};

describe('Of ten thousand schedules, a thousand that are due at one second', () => {
  beforeAll(async () => {
    await store.database.write(async (sql) => {
      const queue = await findQueue(sql, 'orders');
      const rows = Array.from({ length: total }, (_, number) => rowOf(number, queue?.id ?? 0));
      for (let from = 0; from < total; from += 1_000)
        await sql.change(insertSome, [rows.slice(from, from + 1_000)]);
    });
  });

  it('are run once each by replicas at the same time, a hundred with one transaction of few statements', async () => {
    const replicas = [connect(), connect()];
    // A run of the job is bounded in time.
    for (let passed = 0; passed < due;) {
      const decided = await Promise.all(replicas.map(({ job }) => job.run()));
      passed += decided.reduce((sum, one) => sum + one, 0);
    }
    expect(await countRows(store, 'schedule_runs')).toBe(due);
    expect(await countRows(store, 'tasks')).toBe(due);
    const statements = replicas.flatMap(({ database }) => database.statementsOf);
    // Each replica looks at each batch, and finds that the other has it.
    expect(statements.length).toBeLessThanOrEqual(6 * (due / 100));
    expect(Math.max(...statements)).toBeLessThanOrEqual(25);
    await expectConsistent(store);
  });

  it('leave one read of the index to a turn in which none is due', async () => {
    const { job, database } = connect();
    expect(await job.run()).toBe(0);
    expect([database.reads, database.statementsOf]).toEqual([1, []]);
  });
});
