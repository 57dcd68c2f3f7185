// @nightly It waits for real timeouts.
import { setTimeout as pause } from 'node:timers/promises';
import { beforeAll, beforeEach, describe, expect, it } from '@jest/globals';
import type { Problem } from '@spool/contracts';
import { callerOf } from '@spool/test-bed/caller.js';
import { NetworkProxy } from '@spool/test-bed/database-proxies.js';
import type { QueryRunner } from 'typeorm';
import { byHand, countRows, holdOpen, readRows } from '@spool/test-bed/support/database-faults.js';
import { until } from '@spool/test-bed/support/eventually.js';
import { forAllTests, freshName } from '@spool/test-bed/support/spool.js';
import { idsOf, leasesOf, repeat, setUpReplica, TaskCalls } from '@spool/test-bed/support/task-calls.js';
import { createApplication } from '../../../src/create-application.js';
import { connectDataSource } from '../../../src/database/data-source.js';
import { Database } from '../../../src/database/database.js';
import { LivenessProbe } from '../../../src/database/liveness.js';
import { PipelinedSession } from '../../../src/database/pipelined-session.js';
import { CommitMarker, CommitMarkerCheck } from '../../../src/database/server/commit-markers.js';
import { MigrationLock } from '../../../src/database/server/schema.js';
import { timeInTicks } from '../../support/timing.js';

const { spool, here } = setUpReplica();

/** A further replica, whose way to the database can freeze. */
const behindProxy = forAllTests(
  async () => {
    const way = await NetworkProxy.start(spool.databaseUrl);
    const application = await createApplication({ ...spool.config, databaseUrl: way.url });
    return { way, application, call: callerOf(await application.listen(), spool.apiKey) };
  },
  async ({ way, application }) => {
    way.heal();
    await application.close();
    way.close();
  },
);

/** Connections that are probed after a short silence, over a way of their own. */
const impatient = forAllTests(
  async () => {
    const way = await NetworkProxy.start(spool.databaseUrl);
    const probe = new LivenessProbe({ url: way.url }, { silenceMs: 200, probeMs: 2_000 });
    return {
      way,
      database: new Database(await connectDataSource({ url: way.url, poolSize: 3 }), undefined, probe),
    };
  },
  async ({ way, database }) => {
    await database.dataSource.destroy();
    way.close();
  },
);

const insert = 'INSERT INTO notes (id, text) VALUES ?';
const countNotes = 'SELECT COUNT(*) AS count FROM notes';
const wrong = 'SELECT nothing FROM notes';
const lockThread = 'SELECT size FROM threads WHERE thread_id = ? FOR UPDATE';

beforeAll(() =>
  byHand(spool, 'CREATE TABLE notes (id INT AUTO_INCREMENT PRIMARY KEY, text LONGTEXT NOT NULL)'),
);

beforeEach(() => byHand(spool, 'DELETE FROM notes'));

/** Silence of 5 s, a probe of 3 s, and a margin for a loaded machine. */
const longestMs = 9_500;
const atOnceMs = 500;
/** A call that waits for a probe takes 3 s at least. */
const withoutProbeMs = 2_000;

const unavailable = { status: 503, code: 'unavailable', mayBeRetried: true };

const timed = async (path: string, body: unknown) => {
  const { result, tookMs } = await timeInTicks(() => behindProxy().call<Problem>('POST', path, body));
  const { status, body: problem, headers } = result;
  const response = { status, code: problem.code, mayBeRetried: headers.has('retry-after') };
  return { response, tookMs };
};

// These tests wait for the real timeouts, so they wait together.
describe('With the timeouts of the service', () => {
  it.concurrent('a silent database makes every call return 503 in time, later ones at once, and is used again afterwards', async () => {
    const { way, call } = behindProxy();
    const tasks = new TaskCalls(call);
    const queue = await tasks.makeQueue();
    await tasks.enqueueBatch(queue, [{ threadId: queue }, { threadId: queue }, {}]);
    const [held, free] = await tasks.dequeue(queue, { max: 10, keepaliveTimeoutMs: 600_000 });
    if (held === undefined || free === undefined) throw new Error('Two tasks were expected.');
    way.freeze();

    const lease = { items: leasesOf([held]) };
    const freeLease = { items: leasesOf([free]) };
    const timedCalls = [
      timed(`/v1/queues/${queue}/tasks`, { payload: 'while silent' }),
      timed(`/v1/queues/${queue}/dequeue`, { workerId: 'worker-1' }),
      timed('/v1/tasks/complete', lease),
      timed('/v1/tasks/keepalive', freeLease),
    ];
    const readiness = await timeInTicks(() => call('GET', '/health/ready'));
    expect(readiness.result.status).toBe(503);
    expect(readiness.tookMs).toBeLessThan(2_000 + atOnceMs);
    for (const { response, tookMs } of await Promise.all(timedCalls)) {
      expect(response).toEqual(unavailable);
      expect(tookMs).toBeLessThan(longestMs);
    }
    const later = await Promise.all(Array.from({ length: 20 }, () => timed('/v1/tasks/complete', lease)));
    const refused = later.filter(({ tookMs }) => tookMs < withoutProbeMs);
    expect(later.map(({ response }) => response)).toEqual(later.map(() => unavailable));
    // The calls that probe the database take longer.
    expect(refused.length).toBeGreaterThan(later.length / 2);

    way.thaw();
    await until('readiness', async () => (await call('GET', '/health/ready')).status === 200);
    expect(await tasks.keepalive([free])).toMatchObject([{ status: 'ok' }]);
    expect(await tasks.complete([held, free])).toMatchObject([{ status: 'ok' }, { status: 'ok' }]);
    expect(await tasks.dequeue(queue, { max: 10 })).toHaveLength(1);
  });

  it.concurrent('a complete on a locked thread fails atomically, and the thread continues unchanged', async () => {
    const { queue, threadId: stuck, first } = await here.makePair();
    await here.enqueueBatch(queue, [
      ...repeat(2, { threadId: freshName('thread') }),
      { threadId: freshName('thread') },
    ]);
    const batch = await here.dequeue(queue, { max: 2 });
    const third = await here.takeOne(queue);

    const session = await holdOpen(spool, lockThread, [stuck]);
    const responding = spool.call('POST', '/v1/tasks/complete', { items: leasesOf(batch) });
    await session.untilBlocked('SELECT %.front_task_id');
    // A call on another thread does not wait.
    expect(await here.complete([third])).toEqual([{ id: third.id, status: 'ok' }]);

    const response = await responding;
    expect(response).toMatchObject({ status: 503, body: { code: 'unavailable' } });
    expect(response.headers.get('retry-after')).not.toBeNull();
    for (const { id } of batch) expect((await here.task(id)).state).toBe('IN_PROGRESS');
    expect(await here.thread(stuck)).toMatchObject({ size: 2, inProgress: { id: first } });
    expect(await here.dequeue(queue, { max: 10 })).toEqual([]);
    await session.end();

    expect(await here.complete(batch)).toMatchObject([{ status: 'ok' }, { status: 'ok' }]);
    expect(await here.dequeue(queue, { max: 10 })).toHaveLength(2);
  });

  it.concurrent('the migrations’ lock is awaited longer than a row', async () => {
    const lock = await MigrationLock.acquire({ url: spool.databaseUrl });
    const second = MigrationLock.acquire({ url: spool.databaseUrl });
    expect(await Promise.race([second, pause(4_000, 'waiting')])).toBe('waiting');
    await lock.release();
    await (await second).release();
  });

  it.concurrent('a silent connection is awaited while the server runs its statement', async () => {
    expect(await readRows(impatient(), 'SELECT SLEEP(1.5)')).toHaveLength(1);
  });
});

let runner: QueryRunner;

/** Commits the open session; returns the ids of the notes. */
const commit = async (): Promise<string[]> => {
  await runner.commitTransaction();
  await runner.release();
  return idsOf(await readRows<{ id: string }>(spool, 'SELECT CAST(id AS CHAR) AS id FROM notes ORDER BY id'));
};

/** A session within a transaction, and the packets that it sends. */
const openSession = async (isPipelined = true): Promise<{ sql: PipelinedSession; packets: string[] }> => {
  const { dataSource } = impatient().database;
  runner = dataSource.createQueryRunner();
  await runner.startTransaction();
  const packets: string[] = [];
  const sql = new PipelinedSession({
    dataSource,
    isPipelined,
    isUsable: true,
    query: (text: string, parameters?: unknown[]) => {
      packets.push(text);
      return runner.query(text, parameters);
    },
  });
  return { sql, packets };
};

describe('A session', () => {
  it('sends the statements of one turn in one packet and resolves each', async () => {
    const { sql, packets } = await openSession();
    const [change, rows] = await Promise.all([
      sql.change(insert, [[[1, 'one']]]),
      sql.rows<{ count: string }>(countNotes),
    ]);
    expect(change.affectedRows).toBe(1);
    expect(rows).toEqual([{ count: '1' }]);
    expect(packets).toHaveLength(1);
    await commit();
  });

  it('runs deferred statements before the next one, in its packet', async () => {
    const { sql, packets } = await openSession();
    sql.defer(insert, [[[1, 'one']]]);
    sql.defer(insert, [[[2, 'two']]]);
    expect(await sql.rows(countNotes)).toEqual([{ count: '2' }]);
    expect(packets).toHaveLength(1);
    await commit();
  });

  it('runs the remaining deferred statements with its commit', async () => {
    const { sql, packets } = await openSession();
    await sql.manager.transaction(async () => sql.defer(insert, [[[1, 'one']]]));
    expect(packets).toEqual([`START TRANSACTION;\n${insert};\nCOMMIT`]);
    expect(await commit()).toEqual(['1']);
  });

  it('runs nothing after a statement that fails, neither of its packet nor later', async () => {
    const { sql, packets } = await openSession();
    const sent = await Promise.allSettled([
      sql.rows(countNotes),
      sql.rows(wrong),
      sql.change(insert, [[[1, 'behind it in its packet']]]),
    ]);
    expect(sent.map(({ status }) => status)).toEqual(['rejected', 'rejected', 'rejected']);
    await expect(sql.change(insert, [[[2, 'later']]])).rejects.toThrow('nothing');
    sql.defer(insert, [[[3, 'deferred']]]);
    await expect(sql.query('COMMIT')).rejects.toThrow('nothing');
    expect(packets).toHaveLength(1);
    expect(await commit()).toEqual([]);
  });

  it('rejects the next statement with the error of a deferred one', async () => {
    const { sql } = await openSession();
    sql.defer(wrong);
    await expect(sql.rows(countNotes)).rejects.toThrow('nothing');
    expect(await commit()).toEqual([]);
  });

  it('sends nothing after a rollback', async () => {
    const { sql } = await openSession();
    const branch = sql.rows(countNotes).then(() => sql.change(insert, [[[1, 'too late']]]));
    await Promise.all([expect(branch).rejects.toThrow('rolled back'), sql.query('ROLLBACK')]);
    expect(await commit()).toEqual([]);
  });

  it('sends one statement a packet, in order, where it is not pipelined', async () => {
    const { sql, packets } = await openSession(false);
    sql.defer(insert, [[[1, 'one']]]);
    const [before, after] = await Promise.all([
      sql.rows(countNotes),
      sql.rows('SELECT COUNT(*) + 1 AS count FROM notes'),
    ]);
    sql.defer(insert, [[[2, 'two']]]);
    await sql.query('COMMIT');
    expect([before, after]).toEqual([[{ count: '1' }], [{ count: '2' }]]);
    expect(packets.map((text) => text.slice(0, 6))).toEqual([
      'INSERT',
      'SELECT',
      'SELECT',
      'INSERT',
      'COMMIT',
    ]);
    expect(await commit()).toEqual(['1', '2']);
  });

  it('sends nothing after a statement that fails where it is not pipelined', async () => {
    const { sql, packets } = await openSession(false);
    const sent = await Promise.allSettled([sql.rows(wrong), sql.change(insert, [[[1, 'behind it']]])]);
    expect(sent.map(({ status }) => status)).toEqual(['rejected', 'rejected']);
    expect(packets).toHaveLength(1);
    expect(await commit()).toEqual([]);
  });

  it('spreads large statements over several packets', async () => {
    const { sql, packets } = await openSession();
    const long = 'x'.repeat(3 * 1024 * 1024);
    await Promise.all([1, 2, 3].map((id) => sql.change(insert, [[[id, long]]])));
    expect(packets).toHaveLength(3);
    expect(await commit()).toEqual(['1', '2', '3']);
  });
});

describe('A transaction', () => {
  it('of a complete is only delayed by a lock on its thread that ends in time', async () => {
    const { queue, threadId, second } = await here.makePair();
    const held = await here.takeOne(queue);
    const session = await holdOpen(spool, lockThread, [threadId]);
    const completing = here.complete([held]);
    await session.untilBlocked('SELECT %.front_task_id');
    await session.end();
    expect(await completing).toEqual([{ id: held.id, status: 'ok', promoted: second }]);
  });

  it('abandons a silent connection without a running statement, and runs once over another', async () => {
    const { way, database } = impatient();
    let runs = 0;
    await database.write(async (sql) => {
      runs += 1;
      await sql.rows('SELECT 1');
      if (runs === 1) way.freezeOpen();
      await sql.change(insert, [[[null, 'once']]]);
    });
    way.reset();
    expect([runs, await countRows(spool, 'notes')]).toEqual([2, 1]);
  });
});

describe('The check of a commit marker', () => {
  const lost = Object.assign(new Error('reset'), { code: 'ECONNRESET' });

  /** Checks a marker twice; the response to the first check is lost. */
  const checkTwice = (marker: CommitMarker): Promise<boolean> =>
    spool.database.pool.use(async (connection) => {
      const check = new CommitMarkerCheck(marker);
      const query = async (...sent: Parameters<typeof connection.query>): Promise<never> => {
        await connection.query(...sent);
        throw lost;
      };
      await expect(check.wasCommitted({ query })).rejects.toThrow(lost.message);
      return await check.wasCommitted(connection);
    });

  it('is negative for a transaction that was not committed, also when it is repeated', async () => {
    expect(await checkTwice(new CommitMarker())).toBe(false);
  });

  it('is positive for a committed transaction, also when it is repeated', async () => {
    const marker = new CommitMarker();
    await spool.database.read(async (sql) => {
      marker.write(sql);
      await sql.rows('SELECT 1');
    });
    expect(await checkTwice(marker)).toBe(true);
  });
});
