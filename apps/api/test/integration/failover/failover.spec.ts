// @nightly It starts two database servers.
import { readFileSync } from 'node:fs';
import { describe, expect, it } from '@jest/globals';
import { expectConsistent } from '@spool/test-bed/support/consistency.js';
import { eventually, until } from '@spool/test-bed/support/eventually.js';
import { stopJobs } from '@spool/test-bed/support/jobs.js';
import { inRepository } from '@spool/test-bed/support/manual.js';
import { TaskCalls } from '@spool/test-bed/support/task-calls.js';
import { createConnection } from 'mysql2/promise';
import { connectDataSource } from '../../../src/database/data-source.js';
import { ConnectionSilent } from '../../../src/database/database-error.js';
import { Database } from '../../../src/database/database.js';
import { LivenessProbe } from '../../../src/database/liveness.js';
import { tablesWithHeldIds } from '../../../src/database/server/held-ids.js';
import { interruptStatement } from '../../../src/database/server/running-statements.js';
import { prepareSession } from '../../../src/database/server/settings.js';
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

const { servers, cleanUps, setUp } = setUpMovingAddress();

describe('After a promotion that lacks the last commits', () => {
  it('no id or token names two things, and the operator learns from when on @slow', async () => {
    const { first, second, address, spool, tasks, queue, copy, moveTo, audit, losses } = await setUp();
    const other = await tasks.makeQueue();
    await copy(first, second);
    const lostFromMs = Date.now();
    await tasks.enqueue(queue);
    const lost = await tasks.takeOne(queue);
    const snapshot = await createConnection(second.rootUrl + name);
    cleanUps.push(() => snapshot.destroy());
    await snapshot.query('START TRANSACTION WITH CONSISTENT SNAPSHOT');
    for (const table of tablesWithHeldIds) await snapshot.query(`SELECT * FROM ${table}`);
    moveTo(second);
    address.reset();
    await followFor10s(spool);

    await tasks.enqueue(other);
    const next = await tasks.takeOne(other);
    expect([next.id, next.leaseToken]).toEqual([
      expect.stringMatching(raised),
      expect.stringMatching(raised),
    ]);
    expect(await tasks.complete([lost])).toMatchObject([{ status: 'error' }]);
    expect(await tasks.complete([next])).toMatchObject([{ status: 'ok' }]);
    await followFor10s(spool);
    const problems = await losses();
    expect(problems).toMatchObject([{ severity: 'warning', folded: 1 }, { group: problems[0].group }]);
    expect(Date.parse(problems[0].since)).toBeLessThanOrEqual(lostFromMs);
    expect(await audit('change-server')).toMatchObject([
      { after: { firstId: expect.stringMatching(raised) } },
    ]);
    expect(await audit('lose-commits')).toMatchObject([{ after: { since: problems[0].since } }]);
    await expectConsistent(spool);
  });

  it('a lost queue and a lost configuration are not taken for later ones', async () => {
    const { first, second, spool, tasks, queue, copy, moveTo, enqueueStatus } = await setUp();
    await copy(first, second);
    const lostQueue = await tasks.makeQueue();
    await tasks.putQueue(queue, { maxAttempts: 2 });
    await Promise.all([tasks.enqueue(lostQueue), tasks.enqueue(queue)]);
    moveTo(second);

    const skipping = setInterval(() => skip(5), 500);
    const sibling = await spool.startSibling().finally(() => clearInterval(skipping));
    const there = new TaskCalls(sibling.call);
    const later = await there.makeQueue();
    await there.putQueue(queue, { maxAttempts: 7 });
    await follow(spool);
    expect(await enqueueStatus(lostQueue)).toBe(404);
    expect(await tasks.dequeue(later)).toEqual([]);
    expect(await tasks.enqueue(queue)).toMatchObject({ maxAttempts: 7 });
  });

  it('ids stay short with SPOOL_RAISE_IDS=off, and the loss is still a problem', async () => {
    const { first, second, spool, tasks, queue, copy, moveTo, losses } = await setUp({
      SPOOL_RAISE_IDS: 'off',
    });
    await copy(first, second);
    await tasks.enqueue(queue);
    moveTo(second);
    await followFor10s(spool);
    expect((await tasks.enqueue(queue)).id).toBe('1');
    await followFor10s(spool);
    expect(await losses()).toHaveLength(1);
  });
});

describe('When the address moves and the old primary stays writable', () => {
  it('every replica leaves the old server, and one of them raises the ids', async () => {
    const { first, second, spool, tasks, queue, copy, moveTo, audit, losses } = await setUp();
    const sibling = await spool.startSibling();
    await stopJobs(sibling.application);
    const both = [tasks, new TaskCalls(sibling.call)];
    await Promise.all(both.map((calls) => calls.enqueue(queue)));
    await copy(first, second);
    moveTo(second);
    await followFor10s(spool, sibling);

    for (const calls of both) expect((await calls.enqueue(queue)).id).toMatch(raised);
    expect([await countTasks(first), await countTasks(second)]).toEqual([2, 4]);
    expect(await audit('change-server')).toHaveLength(1);
    await followFor10s(spool, sibling);
    expect(await losses()).toEqual([]);
    await until('no connection to the old server', async () => {
      const open = await runOn(first, '', 'SHOW PROCESSLIST');
      return open.every(({ db }) => db !== name);
    });
  });

  it('a call that waits on the old server ends on the new one', async () => {
    const { first, second, spool, tasks, queue, copy, moveTo } = await setUp();
    await copy(first, second);
    const holder = await createConnection(first.rootUrl + name);
    cleanUps.push(() => holder.destroy());
    await holder.query('LOCK TABLES tasks WRITE');
    const enqueueing = tasks.enqueue(queue);
    await until('the wait', async () =>
      (await runOn(first, '', 'SHOW PROCESSLIST')).some(({ State }) => /metadata lock/.test(State)),
    );
    moveTo(second);
    await followFor10s(spool);
    expect((await enqueueing).id).toMatch(raised);
    expect(await countTasks(second)).toBe(1);
  });

  it('a standby that is not promoted yet is read, but not written, even by a user who may', async () => {
    const { first, second, address, spool, tasks, queue, copy, moveTo, enqueueStatus } = await setUp();
    await copy(first, second);
    await runOn(second, '', 'SET GLOBAL read_only = ON');
    moveTo(second);
    address.reset();
    await follow(spool);
    expect(await tasks.queue(queue)).toMatchObject({ name: queue });
    expect(await enqueueStatus(queue)).toBe(503);

    await tasks.queue(queue);
    await runOn(second, '', 'SET GLOBAL read_only = OFF');
    skip(10);
    expect((await tasks.enqueue(queue)).id).toMatch(raised);
  });
});

it('while the change of server cannot commit, the problems say so, and writes resume afterwards', async () => {
  const { first, second, address, spool, queue, copy, moveTo, enqueueStatus, audit } = await setUp();
  await copy(first, second);
  const backup = await createConnection(second.rootUrl);
  cleanUps.push(() => backup.destroy());
  await backup.query('FLUSH TABLES WITH READ LOCK');
  moveTo(second);
  address.reset();
  await follow(spool);
  skip(10);
  follow(spool).catch(() => undefined);
  expect(await enqueueStatus(queue)).toBe(503);
  await until('the stall', async () => 'commitStall' in (await spool.call('GET', '/v1/problems')).body);

  await backup.query('UNLOCK TABLES');
  await until('a write', async () => {
    await follow(spool).catch(() => undefined);
    return (await enqueueStatus(queue)) === 201;
  });
  expect(await audit('change-server')).toHaveLength(1);
});

describe('A failback', () => {
  const movedOnce = async () => {
    const stage = await setUp();
    await stage.copy(stage.first, stage.second);
    stage.moveTo(stage.second);
    await followFor10s(stage.spool);
    return { ...stage, lastId: BigInt((await stage.tasks.enqueue(stage.queue)).id) };
  };

  it('from a fenced server to one that has caught up needs no wait', async () => {
    const { first, second, spool, tasks, queue, copy, moveTo, lastId, losses } = await movedOnce();
    await copy(second, first);
    await runOn(second, '', 'SET GLOBAL read_only = ON');
    await follow(spool);
    moveTo(first);
    await follow(spool);
    expect(BigInt((await tasks.enqueue(queue)).id)).toBeGreaterThan(lastId + 1n);
    expect(await countTasks(first)).toBe(2);
    await followFor10s(spool);
    expect(await losses()).toEqual([]);
  });

  it('to a stale primary takes no writes, however long it lasts, until an operator accepts the loss', async () => {
    const { first, second, spool, tasks, queue, moveTo, lastId, losses, enqueueStatus } = await movedOnce();
    const lookAfter = async (seconds, server) => {
      moveTo(server);
      skip(seconds);
      await follow(spool);
    };
    await lookAfter(0, first);
    await lookAfter(10, first);
    await lookAfter(10, first);
    expect(await enqueueStatus(queue)).toBe(503);
    await lookAfter(1, second);
    expect(await enqueueStatus(queue)).toBe(201);
    await lookAfter(1, first);
    await lookAfter(10, first);
    await lookAfter(86_400, first);
    await lookAfter(10, first);
    expect([await enqueueStatus(queue), await countTasks(first)]).toEqual([503, 0]);
    const ready = await spool.call('GET', '/health/ready');
    expect([ready.status, JSON.stringify(ready.body)]).toEqual([
      200,
      expect.stringContaining('former primary'),
    ]);

    const runbook = readFileSync(inRepository('docs/running/runbooks.md'), 'utf8');
    await runOn(first, name, /^UPDATE primary_server .*/m.exec(runbook)[0]);
    await lookAfter(1, first);
    expect(BigInt((await tasks.enqueue(queue)).id)).toBeGreaterThan(lastId + 1n);
    expect(await countTasks(first)).toBe(1);
    await followFor10s(spool);
    expect(await losses()).toHaveLength(1);
  });
});

describe('On one and the same server', () => {
  it('a return to a snapshot raises the ids, and the raise survives a crash', async () => {
    const { first, address, spool, tasks, queue, losses, enqueueStatus } = await setUp();
    const snapshot = await dumpOf(first, name);
    await tasks.enqueue(queue);
    address.reset();
    await runOn(first, '', ...snapshot);
    await tasks.pause(await tasks.makeQueue());
    await followFor10s(spool);
    expect(await losses()).toHaveLength(1);

    await first.kill();
    await first.restart();
    await until('the restart', async () => (await enqueueStatus(queue)) === 201);
    expect((await tasks.takeOne(queue)).leaseToken).toMatch(raised);
  });

  it('new connections, a new replica and a deleted old marker raise nothing', async () => {
    const { first, address, spool, tasks, queue, audit } = await setUp();
    await tasks.enqueue(queue);
    await runOn(
      first,
      name,
      'DELETE FROM transaction_marks',
      "INSERT INTO transaction_marks (mark, made_at) VALUES ('a job', UTC_TIMESTAMP(3) + INTERVAL 10 MINUTE)",
    );
    address.reset();
    await follow(spool);
    await spool.startSibling();
    expect((await tasks.enqueue(queue)).id).toBe('2');
    expect(await audit('change-server')).toEqual([]);
  });

  it('every counter of 64 bits is among those that are raised', async () => {
    const { first } = await setUp();
    const rows = await runOn(
      first,
      name,
      `SELECT table_name AS name FROM information_schema.columns
       WHERE table_schema = DATABASE() AND extra = 'auto_increment' AND data_type = 'bigint'`,
    );
    expect(rows.map((row) => row.name).toSorted()).toEqual(tablesWithHeldIds.toSorted());
  });
});

it('a stranger’s statement with the same connection id on another server is neither killed nor awaited', async () => {
  const [first, second] = servers();
  for (const server of servers()) await runOn(server, '', `CREATE DATABASE IF NOT EXISTS ${name}`);
  const [own, stranger] = await Promise.all(
    [first, second].map((server) => createConnection(server.rootUrl + name)),
  );
  const url = second.rootUrl + name;
  const dataSource = await connectDataSource({ url, poolSize: 1 });
  cleanUps.push(
    () => own.destroy(),
    () => stranger.destroy(),
    () => dataSource.destroy(),
  );
  const sessionOf = (connection) =>
    prepareSession(async (text) => (await connection.query(text))[0], {
      kind: first.kind,
      isClustered: false,
    });
  const strangers = await sessionOf(stranger);
  const session = { ...(await sessionOf(own)), id: strangers.id };
  const sleeping = stranger.query('SELECT SLEEP(60) AS wasKilled').then(
    () => 'ended',
    () => 'ended',
  );
  const isRunning = async () =>
    (await runOn(second, '', 'SHOW PROCESSLIST')).some(({ Info }) => /SLEEP/.test(Info));
  await eventually('the statement', async () => (await isRunning()) || null);

  const probe = new LivenessProbe({ url }, { silenceMs: 10, probeMs: 5_000 });
  await expect(probe.waitFor(session, new Promise(() => undefined))).rejects.toThrow(ConnectionSilent);
  const database = new Database(dataSource);
  await expect(database.read((sql) => interruptStatement(sql, session))).rejects.toThrow('error 1094');
  expect(await isRunning()).toBe(true);

  await database.read((sql) => interruptStatement(sql, strangers));
  expect(await sleeping).toBe('ended');
});
