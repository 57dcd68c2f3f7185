import { afterAll, afterEach, beforeAll, describe, expect, it } from '@jest/globals';
import type { Problem } from '@spool/contracts';
import { type Call, callerOf } from '@spool/test-bed/caller.js';
import { NetworkProxy } from '@spool/test-bed/database-proxies.js';
import type { DataSource } from 'typeorm';
import { createApplication, type SpoolApplication } from '../../src/create-application.js';
import { connectDataSource } from '../../src/database/data-source.js';
import { Database } from '../../src/database/database.js';
import { LivenessProbe } from '../../src/database/liveness.js';
import { CommitMarker, CommitMarkerCheck } from '../../src/store/commit-markers.js';
import { expectConsistent } from '../support/consistency.js';
import { until } from '../support/eventually.js';
import { freshName, startSpool, type TestSpool } from '../support/spool.js';
import { TaskCalls } from '../support/task-calls.js';

let spool: TestSpool;
let way: NetworkProxy;
let application: SpoolApplication;
let call: Call;
let tasks: TaskCalls;

beforeAll(async () => {
  spool = await startSpool();
  way = await NetworkProxy.start(spool.databaseUrl);
  application = await createApplication({ ...spool.config, databaseUrl: way.url });
  call = callerOf(await application.listen(), spool.apiKey);
  tasks = new TaskCalls(call);
});

afterEach(async () => {
  way.thaw();
  await expectConsistent(spool);
});

afterAll(async () => {
  way.heal();
  await application.close();
  way.close();
  await spool.close();
});

/** Silence of 5 s, a probe of 3 s, and a margin for a loaded machine. */
const longestMs = 9_500;
const atOnceMs = 500;
/** A call that waits for a probe takes 3 s at least. */
const withoutProbeMs = 2_000;

const unavailable = { status: 503, code: 'unavailable', mayBeRetried: true };

const timed = async (path: string, body: unknown) => {
  const startedAt = performance.now();
  const { status, body: problem, headers } = await call<Problem>('POST', path, body);
  const answer = { status, code: problem.code, mayBeRetried: headers.has('retry-after') };
  return { answer, tookMs: performance.now() - startedAt };
};

describe('A silent database', () => {
  it('makes every call return 503 in time, later ones at once, and is used again afterwards', async () => {
    const queue = freshName('queue');
    await tasks.putQueue(queue);
    await tasks.enqueueBatch(queue, [{ threadId: queue }, { threadId: queue }, {}]);
    const [held, free] = await tasks.dequeue(queue, { max: 10, keepaliveTimeoutMs: 600_000 });
    if (held === undefined || free === undefined) throw new Error('Two tasks were expected.');
    way.freeze();

    const lease = { items: [{ id: held.id, leaseToken: held.leaseToken }] };
    const freeLease = { items: [{ id: free.id, leaseToken: free.leaseToken }] };
    const timedCalls = [
      timed(`/v1/queues/${queue}/tasks`, { payload: 'while silent' }),
      timed(`/v1/queues/${queue}/dequeue`, { workerId: 'worker-1' }),
      timed('/v1/tasks/complete', lease),
      timed('/v1/tasks/keepalive', freeLease),
    ];
    const readyAt = performance.now();
    expect((await call('GET', '/health/ready')).status).toBe(503);
    expect(performance.now() - readyAt).toBeLessThan(2_000 + atOnceMs);
    for (const { answer, tookMs } of await Promise.all(timedCalls)) {
      expect(answer).toEqual(unavailable);
      expect(tookMs).toBeLessThan(longestMs);
    }
    const later = await Promise.all(Array.from({ length: 20 }, () => timed('/v1/tasks/complete', lease)));
    const refused = later.filter(({ tookMs }) => tookMs < withoutProbeMs);
    expect(later.map(({ answer }) => answer)).toEqual(later.map(() => unavailable));
    // The calls that probe the database take longer.
    expect(refused.length).toBeGreaterThan(later.length / 2);

    way.thaw();
    await until('readiness', async () => (await call('GET', '/health/ready')).status === 200);
    expect(await tasks.keepalive([free])).toMatchObject([{ status: 'ok' }]);
    expect(await tasks.complete([held, free])).toMatchObject([{ status: 'ok' }, { status: 'ok' }]);
    expect(await tasks.dequeue(queue, { max: 10 })).toHaveLength(1);
  });
});

const shortTimeouts = { silenceMs: 200, probeMs: 2_000 };
const createNotes = 'CREATE TABLE IF NOT EXISTS notes (id INT AUTO_INCREMENT PRIMARY KEY)';

describe('A silent connection', () => {
  let dataSource: DataSource;
  let database: Database;

  beforeAll(async () => {
    dataSource = await connectDataSource({ url: way.url, poolSize: 3 });
    database = new Database(dataSource, undefined, new LivenessProbe({ url: way.url }, shortTimeouts));
    await database.read((sql) => sql.change(createNotes));
  });

  afterAll(async () => {
    await database.read((sql) => sql.change('DROP TABLE notes'));
    await dataSource.destroy();
  });

  const countNotes = async (): Promise<number> => {
    const [row] = await database.read((sql) =>
      sql.rows<{ count: number | string }>('SELECT COUNT(*) AS count FROM notes'),
    );
    return Number(row?.count);
  };

  it('is awaited while the server runs its statement', async () => {
    const startedAt = performance.now();
    await database.read((sql) => sql.rows('SELECT SLEEP(1.5)'));
    expect(performance.now() - startedAt).toBeGreaterThan(1_400);
  });

  it('is abandoned otherwise, and its transaction runs once, over another', async () => {
    let runs = 0;
    await database.write(async (sql) => {
      runs += 1;
      await sql.rows('SELECT 1');
      if (runs === 1) way.freezeOpen();
      await sql.change('INSERT INTO notes () VALUES ()');
    });
    way.reset();
    expect([runs, await countNotes()]).toEqual([2, 1]);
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
