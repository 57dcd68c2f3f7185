// @eachServer The servers differ in how they lock rows.
import { afterEach, beforeAll, describe, expect, it, jest } from '@jest/globals';
import { SpoolClient, Worker } from '@spool/client';
import { byHand, holdOpen } from '@spool/test-bed/support/database-faults.js';
import { makeSignal, until } from '@spool/test-bed/support/eventually.js';
import { stopJobs } from '@spool/test-bed/support/jobs.js';
import { freshName, setUpSpool } from '@spool/test-bed/support/spool.js';
import { withoutRecording } from '@spool/test-bed/support/statement-recorder.js';
import { idsOf, repeat, TaskCalls } from '@spool/test-bed/support/task-calls.js';
import { neverMs, setUpTimers } from '@spool/test-bed/support/timers.js';
import { Database } from '../../../src/database/database.js';
import { KeepaliveService } from '../../../src/features/leases/keepalive.service.js';
import { leaseKeyOf } from '../../../src/store/leases/leases.js';
import { insertGeneratingAtEnd } from '../../../src/store/sql/generated-ids.js';

const spool = setUpSpool();
const timers = setUpTimers({ lockedLeaseMs: neverMs, lockedBesideExtendedMs: 50 });
const here = new TaskCalls(spool.call);
beforeAll(() => stopJobs(spool.application));
afterEach(() => void jest.restoreAllMocks());

describe('A transaction', () => {
  beforeAll(() => byHand(spool, 'CREATE TABLE notes (id INT AUTO_INCREMENT PRIMARY KEY, note INT)'));
  const insert = (sql, count) =>
    insertGeneratingAtEnd(sql, 'INSERT INTO notes (note) VALUES ?', repeat(count, [count]));

  it.each([1, 3])('may await the ids of %i rows that would come with its commit', async (count) => {
    const [early, late] = await spool.database.write(async (sql) => [
      await (await insert(sql, count))(),
      await insert(sql, count),
    ]);
    const stored = await spool.database.read((sql) =>
      sql.rows('SELECT id FROM notes WHERE note = ? ORDER BY id', [count]),
    );
    expect([...early, ...(await late())]).toEqual(stored.map(({ id }) => String(id)));
  });

  it('of batched calls is rolled back, with a logged error, when it stops sending statements', async () => {
    timers.set({ maxIdleMs: 100 });
    const logger = { error: jest.fn() };
    const database = withoutRecording(new Database(spool.database.dataSource).logTo(logger));
    const insertRow = (sql) => sql.change('INSERT INTO notes VALUES (-1, 0)');
    const hanging = database.write((sql) => insertRow(sql).then(() => makeSignal().received), {
      kind: 'enqueue',
      callers: 2,
    });
    await expect(hanging).rejects.toMatchObject({ code: 'unavailable' });
    expect(logger.error).toHaveBeenCalledWith(
      expect.objectContaining({ kind: 'enqueue' }),
      'a transaction made no progress and was rolled back',
    );
    expect(await database.write(insertRow)).toMatchObject({ affectedRows: 1 });
  });
});

describe('While another connection locks a lease', () => {
  const takeTask = async () => {
    const queue = await here.makeQueue();
    await here.enqueue(queue);
    return await here.takeOne(queue);
  };
  const lockLease = ({ id }) =>
    holdOpen(spool, 'SELECT 1 FROM leases WHERE slot = UNHEX(?) FOR UPDATE', [leaseKeyOf(id, null)]);

  it('other keepalives are answered, and that of the lease when the lock ends', async () => {
    const [locked, free] = [await takeTask(), await takeTask()];
    const other = await lockLease(locked);
    const waiting = here.keepalive([locked]);
    const stale = { id: locked.id, leaseToken: free.leaseToken };
    const beside = async () => [await here.keepalive([free]), await here.keepalive([free, stale])];
    expect(await beside().finally(() => other.end())).toMatchObject([
      [{ status: 'ok' }],
      [{ status: 'ok' }, { code: 'lease_lost' }],
    ]);
    expect(await waiting).toMatchObject([{ status: 'ok' }]);
  });

  it('a keepalive of several leases extends the others', async () => {
    const tasks = [await takeTask(), await takeTask(), await takeTask()];
    const other = await lockLease(tasks[1]);
    expect(await here.keepalive(tasks, { extendMs: 90_000 }).finally(() => other.end())).toMatchObject([
      { status: 'ok', leaseMs: 90_000 },
      { id: tasks[1].id, code: 'unavailable' },
      { status: 'ok', leaseMs: 90_000 },
    ]);
  });

  it('a worker goes on with that task @nightly', async () => {
    const queue = await here.makeQueue({ keepaliveTimeoutMs: 9_000 });
    const tasks = await here.enqueueBatch(queue, repeat(2));
    const keepalive = jest.spyOn(spool.application.app.get(KeepaliveService), 'keepalive');
    const [finish, signals] = [makeSignal(), []];
    const worker = new Worker({
      client: new SpoolClient({ url: spool.url, apiKey: spool.apiKey }),
      queue,
      concurrency: 2,
      handlers: ({ signal }) => signals.push(signal) && finish.received,
    });
    await worker.start();
    await until('both handlers', () => signals.length === 2);
    const other = await lockLease(tasks[0]);
    await until('a keepalive', () => keepalive.mock.results.length > 0);
    const results = await keepalive.mock.results[0].value.finally(() => other.end());
    expect(results.map(({ code }) => code)).toContain('unavailable');
    await until('the next keepalive', () => keepalive.mock.results.length > 1);
    expect(signals.map(({ aborted }) => aborted)).toEqual([false, false]);
    finish.send();
    await worker.stop();
    expect(await here.task(tasks[0].id)).toMatchObject({ state: 'COMPLETED', attempt: 1 });
  }, 30_000);
});

describe('Locked tasks hide no ready task', () => {
  const perKey = { limits: { perKey: { maxInProgress: 1 } } };

  it.each([
    ['without types', {}, () => ({}), {}],
    ['from a caller with types', {}, () => ({ type: 'mail' }), { types: ['mail'] }],
    ['under a limit', { limits: { maxInProgress: 1 } }, () => ({ type: 'mail' }), { types: ['mail'] }],
    ['with one key', perKey, () => ({ limitKey: 'key' }), {}],
    ['with many keys', perKey, (place) => ({ limitKey: `key-${place}` }), {}],
    ['with keys and types', perKey, () => ({ limitKey: 'key', type: 'mail' }), { types: ['mail'] }],
    ['in threads', {}, () => ({ threadId: freshName('thread'), type: 'mail' }), { types: ['mail'] }],
  ])('%s', async (_, settings, taskOf, request) => {
    const queue = await here.makeQueue(settings);
    const ids = idsOf(
      await here.enqueueBatch(
        queue,
        Array.from({ length: 61 }, (_task, place) => taskOf(place)),
      ),
    );
    const other = await holdOpen(
      spool,
      `SELECT 1 FROM tasks FORCE INDEX (PRIMARY) WHERE id IN (${ids.slice(0, -1).join()}) FOR UPDATE`,
      [],
    );
    const taken = await here.dequeue(queue, { max: 1, ...request }).finally(() => other.end());
    expect(idsOf(taken)).toEqual(ids.slice(-1));
  });
});
