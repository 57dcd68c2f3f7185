// @nightly It starts two database servers.
import { describe, expect, it, jest } from '@jest/globals';
import { until } from '@spool/test-bed/support/eventually.js';
import { stopJobs } from '@spool/test-bed/support/jobs.js';
import { startSpool } from '@spool/test-bed/support/spool.js';
import { TaskCalls } from '@spool/test-bed/support/task-calls.js';
import { createConnection } from 'mysql2/promise';
import { LeaseGrace } from '../../../src/core/lease-grace.js';
import { CommitWatch } from '../../../src/database/commit-watch.js';
import { Database, UrgentDatabase } from '../../../src/database/database.js';
import { CommitMarker } from '../../../src/database/server/commit-markers.js';
import { FollowPrimary } from '../../../src/features/failover/follow-primary.job.js';
import { dumpOf, runOn } from '../../support/copied-servers.js';
import {
  countTasks,
  follow,
  followFor10s,
  name,
  raised,
  setUpMovingAddress,
  skip,
} from '../../support/moving-address.js';
import { type Rewriter, throughRewritingProxy } from '../../support/rewriting-proxy.js';

const { servers, cleanUps, setUp } = setUpMovingAddress();

const reasonsOf = async ({ call }) => {
  const [ready, problems] = await Promise.all([call('GET', '/health/ready'), call('GET', '/v1/problems')]);
  return [ready.status, ready.body.checks.database, problems.body.writesRefused?.message];
};
const noReasons = [200, 'ok', undefined];

describe('A blip that leads the address to a writable standby', () => {
  it.each(['stay', 'are cut'])('only delays writes, if the open connections %s', async (connections) => {
    const { first, second, address, spool, tasks, queue, copy, moveTo, audit } = await setUp();
    await copy(first, second);
    const standby = await dumpOf(second, name);
    const warn = jest.spyOn(spool.application.parts.logger, 'warn');
    moveTo(second);
    if (connections === 'stay') await follow(spool);
    else address.reset();
    const enqueueing = tasks.enqueue(queue);
    await until('the pause', async () => (await reasonsOf(spool))[2] !== undefined);
    const reason = expect.stringContaining('leads to another server');
    expect(await reasonsOf(spool)).toEqual([200, reason, reason]);
    expect(warn).toHaveBeenCalledWith(expect.anything(), reason);
    expect(await countTasks(first)).toBe(0);

    moveTo(first);
    await follow(spool);
    const { id } = await enqueueing;
    const reads = await Promise.all([1, 2, 3, 4].map(() => spool.call('GET', `/v1/tasks/${id}`)));
    expect([id, ...reads.map(({ status }) => status)]).toEqual(['1', 200, 200, 200, 200]);
    expect(await reasonsOf(spool)).toEqual(noReasons);
    expect(await dumpOf(second, name)).toEqual(standby);
    expect(await audit('change-server')).toEqual([]);
  });

  it('does not add up with an earlier blip, and refuses writes once it is long', async () => {
    const { first, second, spool, queue, copy, moveTo, enqueueStatus } = await setUp();
    await copy(first, second);
    for (const _ of [1, 2]) {
      skip(3_600);
      moveTo(second);
      await follow(spool);
      skip(7);
      await follow(spool);
      expect(await enqueueStatus(queue)).toBe(503);
      moveTo(first);
      await follow(spool);
      expect(await enqueueStatus(queue)).toBe(201);
    }
    expect([await countTasks(first), await countTasks(second)]).toEqual([2, 0]);
  });

  it('gets no probe of commits while a write waits for a lock', async () => {
    const { first, second, spool, tasks, queue, copy, moveTo } = await setUp();
    await copy(first, second);
    const standby = await dumpOf(second, name);
    const holder = await createConnection(first.rootUrl + name);
    cleanUps.push(() => holder.destroy());
    await holder.query('LOCK TABLES tasks WRITE');
    const probe = jest.spyOn(spool.application.app.get(CommitWatch), 'probe');
    const enqueueing = tasks.enqueue(queue);
    await until('the wait', async () =>
      (await runOn(first, '', 'SHOW PROCESSLIST')).some(({ State }) => /metadata lock/.test(State)),
    );
    moveTo(second);
    await until('a probe', () => probe.mock.results.length > 0);
    await probe.mock.results[0].value;
    moveTo(first);
    await holder.query('UNLOCK TABLES');
    await enqueueing;
    expect(await dumpOf(second, name)).toEqual(standby);
  });

  it('makes a starting replica wait', async () => {
    const { first, second, spool, queue, copy, moveTo } = await setUp();
    await copy(first, second);
    const standby = await dumpOf(second, name);
    const pauses = jest.spyOn(FollowPrimary.prototype, 'onModuleInit');
    moveTo(second);
    const starting = spool.startSibling();
    await until('the pause', () => pauses.mock.contexts[0]?.primary.isPaused === true);
    moveTo(first);
    const sibling = await starting;
    expect((await new TaskCalls(sibling.call).enqueue(queue)).id).toBe('1');
    expect([await countTasks(first), await dumpOf(second, name)]).toEqual([1, standby]);
  });
});

it('an idle replica follows a switchover at once, although no look has seen the fence', async () => {
  const { first, second, spool, tasks, queue, copy, moveTo } = await setUp();
  await copy(first, second);
  await runOn(first, '', 'SET GLOBAL read_only = ON');
  moveTo(second);
  await follow(spool);
  expect((await tasks.enqueue(queue)).id).toMatch(raised);
});

it('the console can show why a read-only standby gets no writes', async () => {
  const { first, second, address, spool, tasks, queue, copy, moveTo, enqueueStatus } = await setUp();
  await tasks.enqueue(queue);
  await copy(first, second);
  await runOn(second, '', 'SET GLOBAL read_only = ON');
  moveTo(second);
  address.reset();
  expect(await enqueueStatus(queue)).toBe(503);
  expect(await reasonsOf(spool)).toEqual([503, 'is read-only', expect.stringContaining('read-only')]);
  for (const path of ['workers', 'dead-tasks/groups', 'queues'])
    expect((await spool.call('GET', `/v1/${path}`)).status).toBe(200);
  moveTo(first);
  expect(await enqueueStatus(queue)).toBe(503);
  await follow(spool);
  expect(await enqueueStatus(queue)).toBe(201);
  expect(await reasonsOf(spool)).toEqual(noReasons);
});

describe('A commit that the new primary lacks', () => {
  it('is no loss if it changed nothing of a user, but still raises the ids', async () => {
    const { first, second, spool, tasks, queue, copy, moveTo, losses, audit } = await setUp();
    await tasks.putQueue(queue, { limits: { maxInProgress: 1 } });
    await copy(first, second);
    await spool.application.app.get(LeaseGrace).requireCommitWithin(0);
    await spool.application.app.get(Database).write(async (sql) => new CommitMarker().write(sql));
    expect(await tasks.dequeue(queue)).toEqual([]);
    moveTo(second);
    await followFor10s(spool);
    await followFor10s(spool);
    expect([await losses(), await audit('lose-commits')]).toEqual([[], []]);
    expect((await tasks.enqueue(queue)).id).toMatch(raised);
  });

  it.each([
    ['a dequeue', ({ tasks, queue }) => tasks.takeOne(queue)],
    ['a pause', ({ tasks, queue }) => tasks.pause(queue)],
  ])('is a loss if it was %s, also behind commits of the replica itself', async (_, change) => {
    const stage = await setUp();
    const { first, second, spool, tasks, queue, copy, moveTo, losses } = stage;
    await tasks.enqueue(queue);
    await copy(first, second);
    await change(stage);
    await spool.application.app.get(Database).write(async (sql) => new CommitMarker().write(sql));
    moveTo(second);
    await followFor10s(spool);
    await followFor10s(spool);
    expect(await losses()).toHaveLength(1);
  });

  it('is no loss if it arrives soon after the change', async () => {
    const { first, second, spool, tasks, queue, copy, moveTo, losses } = await setUp();
    await copy(first, second);
    await tasks.enqueue(queue);
    moveTo(second);
    await followFor10s(spool);
    const marks = await runOn(first, name, 'SELECT HEX(mark) AS hex FROM transaction_marks');
    const rows = marks.map(({ hex }) => `(X'${hex}', NOW(3))`).join();
    await runOn(second, name, `INSERT IGNORE INTO transaction_marks (mark, made_at) VALUES ${rows}`);
    await followFor10s(spool);
    expect(await losses()).toEqual([]);
  });
});

it('the private database is the same server on any port, and a start does not wait', async () => {
  const { first, second, spool, queue, copy, moveTo, audit } = await setUp({
    SPOOL_DATABASE_IS_PRIVATE: 'on',
  });
  await copy(first, second);
  moveTo(second);
  const sibling = await spool.startSibling();
  expect((await new TaskCalls(sibling.call).enqueue(queue)).id).toBe('1');
  expect((await sibling.call('GET', '/v1/audit?action=database.change-server')).body.items).toEqual([]);
  expect(await audit('change-server')).toEqual([]);
});

it.each(['transaction_marks', 'primary_server'])(
  'a lock on %s does not keep a new connection from reading',
  async (table) => {
    const { first, address, spool, tasks, queue } = await setUp();
    const { id } = await tasks.enqueue(queue);
    const holder = await createConnection(first.rootUrl + name);
    cleanUps.push(() => holder.destroy());
    await holder.query(`LOCK TABLES ${table} WRITE`);
    address.reset();
    expect((await spool.call('GET', `/v1/tasks/${id}`)).status).toBe(200);
  },
);

it('the problems name a stall whose lock also holds up their own reads', async () => {
  const { first, spool, queue, enqueueStatus } = await setUp();
  const holder = await createConnection(first.rootUrl + name);
  cleanUps.push(() => holder.destroy());
  await holder.query('LOCK TABLES transaction_marks WRITE, tasks WRITE');
  const [status, { body }] = await Promise.all([enqueueStatus(queue), spool.call('GET', '/v1/problems')]);
  expect([status, body]).toMatchObject([503, { commitStall: expect.anything(), complete: false }]);
});

const start = async (url: string, environment = {}) => {
  const spool = await startSpool({
    environment: { DATABASE_URL: url, SPOOL_LOG_LEVEL: 'silent', ...environment },
  });
  cleanUps.push(() => spool.close());
  return spool;
};

const newDatabase = async (): Promise<string> => {
  const [first] = servers();
  await runOn(
    first,
    '',
    'SET GLOBAL read_only = OFF',
    `DROP DATABASE IF EXISTS ${name}`,
    `CREATE DATABASE ${name}`,
  );
  return first.rootUrl + name;
};

it('takes writes behind a proxy that sends a lone SELECT to a read-only standby', async () => {
  const splitting: Rewriter = () => {
    let isInTransaction = false;
    return (statement) => {
      const isRead = !isInTransaction && /^\W*SELECT/.test(statement) && !statement.includes(';');
      for (const [word] of statement.matchAll(/START TRANSACTION|COMMIT$|ROLLBACK/g))
        isInTransaction = word.startsWith('START');
      return isRead
        ? statement.replaceAll(/@@GLOBAL\.server_uu?id/g, "'standby'").replaceAll('@@read_only', '1')
        : statement;
    };
  };
  await throughRewritingProxy(await newDatabase(), splitting, async (url) => {
    const spool = await start(url);
    const tasks = new TaskCalls(spool.call);
    const queue = await tasks.makeQueue();
    await follow(spool);
    expect((await tasks.enqueue(queue)).id).toBe('1');
    expect(await reasonsOf(spool)).toEqual(noReasons);
  });
});

it('a call waits for a connection of the pool if the account may open no further one', async () => {
  const url = new URL(await newDatabase());
  const [first] = servers();
  await runOn(first, '', "CREATE USER tight IDENTIFIED BY 'tight'", `GRANT ALL ON ${name}.* TO tight`);
  Object.assign(url, { username: 'tight', password: 'tight' });
  const spool = await start(url.href);
  await stopJobs(spool.application);
  const database = spool.application.app.get(Database);
  await database.read((sql) => sql.rows('SELECT 1'));
  await runOn(first, '', 'ALTER USER tight WITH MAX_USER_CONNECTIONS 1');
  const reads = Array.from({ length: database.pool.size }, () =>
    database.read((sql) => sql.rows('SELECT SLEEP(0.1)')),
  );
  expect(await Promise.all(reads)).toHaveLength(database.pool.size);
});

it('keepalives get a connection while the main pool is busy at the limit of the account', async () => {
  const url = new URL(await newDatabase());
  const [first] = servers();
  const create = "CREATE USER six IDENTIFIED BY 'six' WITH MAX_USER_CONNECTIONS 100";
  await runOn(first, '', create, `GRANT ALL ON ${name}.* TO six`);
  const spool = await start(Object.assign(url, { username: 'six', password: 'six' }).href);
  const calls = new TaskCalls(spool.call);
  const queue = await calls.makeQueue();
  await calls.enqueue(queue);
  const task = await calls.takeOne(queue);
  await runOn(first, '', 'ALTER USER six WITH MAX_USER_CONNECTIONS 6');
  const { app } = spool.application;
  const load = { isOver: false, done: 0 };
  const loops = Array.from({ length: 20 }, async () => {
    for (; !load.isOver; load.done += 1)
      await app.get(Database).read((sql) => sql.rows('SELECT SLEEP(0.01)'));
  });
  try {
    const { pool } = app.get(UrgentDatabase);
    for (let left = pool.usage.idle; left > 0; left -= 1)
      await pool.use(async (connection) => connection.discard());
    const before = load.done;
    await until('the main pool has grown', () => load.done > before + 200);
    expect(await calls.keepalive([task])).toMatchObject([{ status: 'ok' }]);
  } finally {
    load.isOver = true;
    await Promise.all(loops);
  }
});

describe('SPOOL_PRIMARY_CHECK_MS', () => {
  it('is named when the account has used up its connections', async () => {
    const url = new URL(await newDatabase());
    const [first] = servers();
    await runOn(first, '', "CREATE USER frugal IDENTIFIED BY 'frugal'", `GRANT ALL ON ${name}.* TO frugal`);
    Object.assign(url, { username: 'frugal', password: 'frugal' });
    const spool = await start(url.href);
    await runOn(first, '', 'ALTER USER frugal WITH MAX_CONNECTIONS_PER_HOUR 1');
    await expect(follow(spool).then(() => follow(spool))).rejects.toThrow('SPOOL_PRIMARY_CHECK_MS');
  });

  it('switches the periodic look off with 0, and the replica still follows a failover', async () => {
    const { first, second, address, spool, tasks, queue, copy, moveTo, startJobs } = await setUp({
      SPOOL_PRIMARY_CHECK_MS: '0',
    });
    expect(spool.application.app.get(FollowPrimary).intervalMs).toBeNull();
    await copy(first, second);
    moveTo(second);
    address.reset();
    startJobs();
    await until('the pause', async () => (await reasonsOf(spool))[2] !== undefined);
    skip(10);
    await until('the change', async () => (await reasonsOf(spool))[2] === undefined);
    expect((await tasks.enqueue(queue)).id).toMatch(raised);
  });
});
