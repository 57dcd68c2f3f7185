// @slow It starts database servers of its own.
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { SchedulerRegistry } from '@nestjs/schedule';
import type { Join, LeasedTask, Page, TaskDetail } from '@spool/contracts';
import { type Call, callerOf } from '@spool/test-bed/caller.js';
import { DatabaseServer } from '@spool/test-bed/database-server.js';
import { signIn } from '@spool/test-bed/support/callers.js';
import { expectConsistent } from '@spool/test-bed/support/consistency.js';
import { setUpFolder, until } from '@spool/test-bed/support/eventually.js';
import { forAllTests } from '@spool/test-bed/support/spool.js';
import { readConfig } from '../../src/config/config.js';
import { createApplication, type SpoolApplication } from '../../src/create-application.js';
import { connectDataSource } from '../../src/database/data-source.js';
import { Database } from '../../src/database/database.js';
import { migrations } from '../../src/database/migrations/index.js';
import { migrateUp } from '../../src/database/run-migrations.js';
import { kindOfVersion, traitsOf } from '../../src/database/server/kinds.js';
import { type Job, JOBS } from '../../src/scheduler/job-scheduler.js';
import { differences, readerOf, withoutNewProblems, withoutOrderOfExport } from './reads.js';
import { readReleases } from './releases.js';
import { bodyOf, exactPayload } from './scenario.js';
import { StoredDatabase, type Tables } from './stored-database.js';

const hourMs = 3_600_000;

const server = forAllTests(
  () => DatabaseServer.start(undefined, undefined, ['--innodb-flush-log-at-trx-commit=0']),
  (started) => started.close(),
);
const folder = setUpFolder();

/** Each release continues the migrations of the one before it here. */
const migrated = forAllTests(
  () => StoredDatabase.create(server(), 'migrated'),
  (database) => database.close(),
);

/** A line for each row, with the columns that the recorded table has. */
const linesOf = (tables: Tables, recorded: Tables): string[] =>
  Object.entries(recorded).flatMap(([table, [first = {}]]) =>
    (tables[table] ?? []).map(
      (row) => `${table} ${JSON.stringify(Object.keys(first).map((name) => ({ [name]: row[name] })))}`,
    ),
  );

const anyMessage = /^\/v1\/problems\S* items \d+ message: /;
const ofPausedKey =
  /^\/v1\/problems\S* items \d+ message: "Key .* was paused .* became "Tasks of key .* have waited /;
/** The message of a problem is a sentence for people, and is not stored. These recordings have another wording. */
const rewordedProblems = {
  '465b791': anyMessage,
  ec917450: anyMessage,
  '0.7.0': ofPausedKey,
  '9e676495': ofPausedKey,
};

const isPartial = (body): boolean => body?.stuck?.isAtLeast === true;

// The tests of a release share one installation, and each continues where the one before it ended.
describe.each(readReleases())('the data of the release $name', ({ name, dump, stored }) => {
  let database: StoredDatabase;
  let application: SpoolApplication | undefined;
  let url: string;
  let call: Call;
  let recorded: Tables;

  /** Starts the service at a fixed time. Its jobs run only by {@link runJobs}. */
  const startAt = async (nowMs: number): Promise<void> => {
    await application?.close();
    await database.stopClockAt(nowMs);
    const config = readConfig({
      DATABASE_URL: database.url,
      SPOOL_DATA_DIR: folder(),
      SPOOL_LOG_LEVEL: 'error',
    });
    application = await createApplication({ ...config, port: 0 });
    const scheduler = application.app.get(SchedulerRegistry);
    for (const job of scheduler.getIntervals()) scheduler.deleteInterval(job);
    url = await application.listen();
    call = callerOf(url, stored.apiKey);
  };

  const runJobs = async (): Promise<void> => {
    for (const job of application?.app.get<Job[]>(JOBS) ?? []) await job.run();
  };

  const post = <Body>(path: string, body: object = {}): Promise<Body> => bodyOf(call, 'POST', path, body);
  const list = async <Item>(path: string): Promise<readonly Item[]> =>
    (await bodyOf<Page<Item>>(call, 'GET', path)).items;
  const rowsOf = (table: string) => recorded[table] ?? [];

  const dequeueAll = async (): Promise<LeasedTask[]> => {
    const leased: LeasedTask[] = [];
    for (const queue of rowsOf('queues')) {
      const path = `/v1/queues/${String(queue['name'])}/dequeue`;
      leased.push(...(await post<{ tasks: LeasedTask[] }>(path, { workerId: 'next', max: 100 })).tasks);
    }
    return leased;
  };

  const complete = async (leases: typeof stored.leases): Promise<void> => {
    for (const { id, leaseToken } of leases) await post(`/v1/tasks/${id}/complete`, { leaseToken });
  };

  beforeAll(async () => {
    database = await StoredDatabase.create(server(), `release_${name.replaceAll(/\W/g, '_')}`);
    await database.query(dump);
    // An upgrade stays on its server. Spool would take the test's server for a promoted standby (R34).
    if ('primary_server' in (await database.readTables()))
      await database.query(
        `UPDATE primary_server SET server = ${traitsOf[kindOfVersion(server().name)].identity}`,
      );
    recorded = await database.readTables();
  });

  afterAll(async () => {
    await application?.close();
    await database.close();
  });

  it('has the schema that its migrations still make', async () => {
    const released = migrations.slice(0, stored.migrations.length);
    expect(released.map((Migration) => new Migration().name).toSorted()).toEqual(
      stored.migrations.toSorted(),
    );
    const dataSource = await connectDataSource({ url: migrated().url, poolSize: 2 }, released);
    await migrateUp(dataSource).finally(() => dataSource.destroy());
    // The start creates the table of its lock, outside the migrations.
    const schema = (await database.readSchema()).filter((line) => !line.startsWith('migration_lock '));
    expect(await migrated().readSchema()).toEqual(schema);
  });

  it('keeps every column of every row through the migrations of a start', async () => {
    await startAt(stored.nowMs);
    const tables = await database.readTables();
    expect(tables['migrations']).toHaveLength(migrations.length);
    // Migrations raise the floor, and drop columns that nothing reads.
    const [floor] = rowsOf('schema_floor');
    const expected = {
      ...recorded,
      schema_floor: [{ ...floor, floor: String(Math.max(Number(floor?.['floor'] ?? 0), 1_764_807_000_000)) }],
      rate_buckets: rowsOf('rate_buckets').map(({ yields: _yields, ...row }) => row),
      error_group_changes: rowsOf('error_group_changes').map(
        ({ error_type: _type, message: _message, ...row }) => row,
      ),
    };
    const kept = new Set(linesOf(tables, expected));
    expect(linesOf(expected, expected).filter((line) => !kept.has(line))).toEqual([]);
  });

  it('reads as the release read it', async () => {
    const read = readerOf(url, stored);
    for (const path of ['/v1/queues', '/v1/session']) await read(path);
    await runJobs();
    const found: string[] = [];
    for (const [path, body] of Object.entries(stored.reads)) {
      let response: unknown;
      // On a busy machine, the list of threads does not wait for the check for problems, and says that it is partial.
      await until(`a whole response to ${path}`, async () => {
        response = await read(path);
        return !isPartial(response) || isPartial(body);
      });
      const now = withoutNewProblems(path, body, response);
      found.push(...differences(withoutOrderOfExport(path, body), withoutOrderOfExport(path, now), path));
    }
    expect(found.filter((text) => rewordedProblems[name]?.test(text) !== true)).toEqual([]);
  });

  it('accepts the passwords, and the keys within their rights', async () => {
    for (const [username, password] of Object.entries(stored.passwords))
      await signIn(url, username, password);
    for (const key of stored.workerKeys) {
      const worker = callerOf(url, key);
      for (const { id, leaseToken } of stored.leases.slice(0, 1))
        expect((await worker('POST', `/v1/tasks/${id}/keepalive`, { leaseToken })).status).toBe(200);
      expect((await worker('GET', '/v1/queues')).status).toBe(403);
    }
  });

  it('recognises repeated requests', async () => {
    for (const { path, body, headers, id } of stored.repeatable)
      expect(await bodyOf(call, 'POST', path, body, headers)).toMatchObject({ id });
  });

  if (dump.includes('ledger'))
    it('keeps a full queue full, and returns exact numbers with their characters', async () => {
      const refusal = await call('POST', '/v1/queues/ledger/tasks', { payload: null });
      expect(refusal).toMatchObject({ status: 409, body: { code: 'queue_full' } });
      const [{ id }] = await list<{ id: string }>('/v1/tasks?queue=ledger&state=ENQUEUED');
      const headers = { authorization: `Bearer ${stored.apiKey}` };
      expect(await (await fetch(`${url}/v1/tasks/${id}`, { headers })).text()).toContain(exactPayload);
    });

  it('is worked off in the order of its threads, beginning with the leases of the release', async () => {
    const oldTasks = rowsOf('tasks').map((row) => String(row['id']));
    const details = oldTasks.map((id) => stored.reads[`/v1/tasks/${id}`] as TaskDetail);
    const threadOf = (id: string) => details.find((task) => task.id === id)?.threadId ?? null;
    const order: string[] = [];
    const workOff = async (first: typeof stored.leases): Promise<void> => {
      for (let held = [...first, ...(await dequeueAll())]; held.length > 0; held = await dequeueAll()) {
        const threads = held.flatMap(({ id }) => threadOf(id) ?? []);
        expect(threads).toEqual([...new Set(threads)]);
        order.push(...held.map(({ id }) => id));
        await complete(held);
      }
    };
    await workOff(stored.leases);
    await startAt(stored.nowMs + 3 * hourMs);
    await post('/v1/queues/parked/resume');
    if (rowsOf('thread_holds').length > 0) {
      await post('/v1/queues/strict/breaker/close');
      await post('/v1/threads/held/release?queue=strict');
      await post('/v1/threads/failed/resolve?queue=strict', { action: 'skip' });
    }
    await workOff([]);

    expect(order.toSorted()).toEqual(oldTasks.toSorted());
    const inTimeOrder = details.toSorted(
      (left, right) =>
        left.scheduledAt.localeCompare(right.scheduledAt) || Number(left.id) - Number(right.id),
    );
    for (const thread of new Set(details.flatMap(({ threadId }) => threadId ?? [])))
      expect(order.filter((id) => threadOf(id) === thread)).toEqual(
        inTimeOrder.filter(({ threadId }) => threadId === thread).map(({ id }) => id),
      );
  });

  it('restarts its dead tasks in the order of their first runs, under ids and tokens above the old ones', async () => {
    const highest = (column: string, ...tables: string[]): number =>
      Math.max(...tables.flatMap(rowsOf).map((row) => Number(row[column])));
    await post('/v1/dead-tasks/restart', { ids: rowsOf('dead_tasks').map((row) => String(row['id'])) });
    const leased: LeasedTask[] = [];
    for (let held = await dequeueAll(); held.length > 0; held = await dequeueAll()) {
      leased.push(...held);
      await complete(held);
    }
    expect(leased).toHaveLength(rowsOf('dead_tasks').length);
    const hasOutage = rowsOf('queues').some((row) => row['name'] === 'outage');
    expect(leased.filter(({ queue }) => queue === 'outage').map(({ type }) => type)).toEqual(
      hasOutage ? ['create', 'pay', 'ship'] : [],
    );
    for (const { id, leaseToken } of leased) {
      expect(Number(id)).toBeGreaterThan(highest('id', 'tasks', 'dead_tasks', 'finished_tasks'));
      expect(Number(leaseToken)).toBeGreaterThan(highest('token', 'leases'));
    }
  });

  it('enqueues the final task of each join that was open, once', async () => {
    await runJobs();
    const open = rowsOf('joins')
      .map((row) => stored.reads[`/v1/joins/${String(row['id'])}`] as Join)
      .filter(({ state }) => state === 'open');
    const finalTasks = await dequeueAll();
    expect(finalTasks.filter(({ queue }) => queue === 'summaries').map(({ type }) => type)).toEqual(
      open.map(({ name: joinName }) => joinName),
    );
    await complete(finalTasks);
  });

  it('runs each schedule at the times that the release announced, and stays consistent', async () => {
    await startAt(stored.nowMs + 26 * hourMs);
    await runJobs();
    for (const row of rowsOf('schedules')) {
      const path = `/v1/schedules/${String(row['name'])}`;
      const announced = stored.reads[path] as { nextAt: string };
      const runs = await list<object>(`${path}/runs?limit=200`);
      expect(runs).toContainEqual(expect.objectContaining({ dueAt: announced.nextAt, outcome: 'enqueued' }));
      expect(await bodyOf(call, 'GET', path)).toMatchObject({ paused: false, nextAt: expect.any(String) });
    }
    if (application === undefined) throw new Error('The service has not started.');
    await expectConsistent({ database: application.app.get(Database) });
  });
});
