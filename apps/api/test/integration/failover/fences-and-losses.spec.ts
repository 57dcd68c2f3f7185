// @nightly It starts two database servers.
import { describe, expect, it, jest } from '@jest/globals';
import { expectConsistent } from '@spool/test-bed/support/consistency.js';
import { until } from '@spool/test-bed/support/eventually.js';
import { stopJobs } from '@spool/test-bed/support/jobs.js';
import { startSpool } from '@spool/test-bed/support/spool.js';
import { TaskCalls } from '@spool/test-bed/support/task-calls.js';
import { createConnection } from 'mysql2/promise';
import { CommitWatch } from '../../../src/database/commit-watch.js';
import { ConnectionSilent } from '../../../src/database/database-error.js';
import { Database, withDatabase } from '../../../src/database/database.js';
import { LivenessProbe } from '../../../src/database/liveness.js';
import { CommitMarker, CommitMarkerCheck } from '../../../src/database/server/commit-markers.js';
import { PrimaryServer } from '../../../src/features/failover/primary-server.js';
import { dumpOf, runOn } from '../../support/copied-servers.js';
import { startFailingProxy } from '../../support/failing-proxy.js';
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

const fence = (server) => runOn(server, '', 'SET GLOBAL read_only = ON');
/** A transaction that is rolled back still uses up ids. */
const rowsOf = async (server) => (await dumpOf(server, name)).filter((text) => text.startsWith('INSERT'));

const start = async (url: string, environment = {}) => {
  const spool = await startSpool({
    environment: { DATABASE_URL: url, SPOOL_LOG_LEVEL: 'silent', ...environment },
  });
  cleanUps.push(() => spool.close());
  return spool;
};

describe('A primary that turns read-only, although the user may write there', () => {
  it('commits no kind of write, still serves reads, and takes writes again when it is writable', async () => {
    const { first, spool, tasks, queue } = await setUp();
    await tasks.enqueueBatch(queue, [{}, {}]);
    const { id, leaseToken } = await tasks.takeOne(queue);
    await fence(first);
    const before = await rowsOf(first);
    for (const [method, path, body] of [
      ['POST', `queues/${queue}/tasks`, { payload: 1 }],
      ['POST', `queues/${queue}/tasks`, { payload: 1, threadId: 'a', tags: ['b'] }],
      ['POST', `queues/${queue}/dequeue`, { workerId: 'late' }],
      ['POST', `queues/${queue}/exchange`, { complete: [{ id, leaseToken }] }],
      ['PUT', 'queues/another', {}],
    ] as const) {
      const { status, body: problem } = await spool.call(method, `/v1/${path}`, body);
      expect([path, status, problem.detail]).toEqual([path, 503, expect.stringContaining('is read-only')]);
    }
    expect((await spool.call('GET', `/v1/tasks/${id}`)).status).toBe(200);
    expect((await spool.call('GET', '/health/ready')).body.checks.database).toBe('is read-only');
    const watch = spool.application.app.get(CommitWatch);
    expect(await watch.probe(new AbortController().signal, watch.mayWrite)).toBe('failed');
    expect(await rowsOf(first)).toEqual(before);

    await runOn(first, '', 'SET GLOBAL read_only = OFF');
    await tasks.enqueue(queue);
    expect((await spool.call('GET', '/health/ready')).status).toBe(200);
    await expectConsistent(spool);
  });

  it('does not commit a transaction that wrote its marker before the fence', async () => {
    const { first, spool } = await setUp();
    // Spool records the use of a key after it has responded.
    const usedKeys = 'SELECT id FROM api_keys WHERE last_used_at IS NOT NULL';
    await until('the use of the key', async () => (await runOn(first, name, usedKeys)).length > 0);
    const before = await rowsOf(first);
    const writing = spool.application.app.get(Database).write(async (sql) => {
      const insert = 'INSERT INTO transaction_marks (mark, made_at) VALUES ?';
      await sql.marker.insertWithIds(sql, [insert, [[['early', new Date()]]]], 1)();
      await fence(first);
    });
    await expect(writing).rejects.toThrow('is read-only');
    expect(await rowsOf(first)).toEqual(before);
  });

  it('gets no row from the check of a commit whose response was lost', async () => {
    const { first, spool } = await setUp();
    await fence(first);
    const check = new CommitMarkerCheck(new CommitMarker(true));
    const { pool } = spool.application.app.get(Database);
    await expect(pool.use((connection) => check.wasCommitted(connection))).rejects.toThrow('read-only');
  });

  it('is left without a wait, and with every confirmed task', async () => {
    const { first, second, spool, tasks, queue, copy, moveTo, enqueueStatus, losses } = await setUp();
    await tasks.enqueue(queue);
    await fence(first);
    await copy(first, second);
    expect(await enqueueStatus(queue)).toBe(503);
    moveTo(second);
    expect((await tasks.enqueue(queue)).id).toMatch(raised);
    await followFor10s(spool);
    expect([await countTasks(first), await countTasks(second), await losses()]).toEqual([1, 2, []]);
  });

  it('still takes the writes of the private database, and of a program such as migrate', async () => {
    const { first, queue, enqueueStatus } = await setUp({ SPOOL_DATABASE_IS_PRIVATE: 'on' });
    await fence(first);
    expect(await enqueueStatus(queue)).toBe(201);
    await withDatabase({ url: first.rootUrl + name }, (database) =>
      database.write((sql) => sql.change('DELETE FROM tasks')),
    );
    expect(await countTasks(first)).toBe(0);
  });
});

it('a write waits for the lock of a backup, which is no fence', async () => {
  const { first, queue, enqueueStatus } = await setUp();
  const backup = await createConnection(first.rootUrl);
  cleanUps.push(() => backup.destroy());
  await backup.query('FLUSH TABLES WITH READ LOCK');
  const status = enqueueStatus(queue);
  await until('the wait', async () =>
    (await runOn(first, '', 'SHOW PROCESSLIST')).some(({ State }) => /Waiting for .*lock/.test(State)),
  );
  await backup.query('UNLOCK TABLES');
  expect(await status).toBe(201);
});

describe('A commit that the new primary lacks', () => {
  /** A replica that has confirmed a task on the first server, and an address that leads to the second. */
  const afterLoss = async () => {
    const stage = await setUp();
    const witness = await stage.spool.startSibling();
    await stopJobs(witness.application);
    await stage.copy(stage.first, stage.second);
    await new TaskCalls(witness.call).enqueue(stage.queue);
    stage.moveTo(stage.second);
    return { witness, ...stage };
  };
  const countLosses = async (server) =>
    (await runOn(server, name, "SELECT 1 FROM audit_log WHERE action = 'database.lose-commits'")).length;

  it('is reported once by other replicas after its own has stopped', async () => {
    const { witness, second, spool, losses } = await afterLoss();
    await followFor10s(witness);
    await witness.close();
    const sibling = await spool.startSibling();
    await stopJobs(sibling.application);
    await follow(spool);
    await followFor10s(spool, sibling);
    await followFor10s(spool, sibling);
    expect([(await losses()).length, await countLosses(second)]).toEqual([1, 1]);
    expect(spool.application.app.get(PrimaryServer).isUndecided).toBe(false);
  });

  it('is reported by a replica that starts later and has no periodic check', async () => {
    const { witness, second, address } = await afterLoss();
    await followFor10s(witness);
    await witness.close();
    await start(address.url, { SPOOL_PRIMARY_CHECK_MS: '0' });
    skip(10);
    await until('the report', async () => (await countLosses(second)) === 1);
  });

  it('is reported if its replica is stopped while it waits for the change of server', async () => {
    const { witness, spool, losses } = await afterLoss();
    await follow(witness);
    const closing = witness.close();
    skip(10);
    await closing;
    await follow(spool);
    await followFor10s(spool);
    expect(await losses()).toHaveLength(1);
  });

  it('is dropped by another replica if it has arrived, although its marker is pruned', async () => {
    const { witness, second, spool, losses } = await afterLoss();
    await followFor10s(witness);
    await witness.close();
    await runOn(
      second,
      name,
      'INSERT INTO transaction_marks (mark, made_at) SELECT mark, NOW(3) FROM missing_commits',
    );
    await follow(spool);
    await runOn(second, name, 'DELETE FROM transaction_marks');
    await followFor10s(spool);
    expect([await losses(), await runOn(second, name, 'SELECT * FROM missing_commits')]).toEqual([[], []]);
  });
});

describe('While the address answers with an error', () => {
  const behindProxy = () => setUp({}, (url) => startFailingProxy(url));
  const failFor = async ({ spool, address }, seconds: number, error): Promise<void> => {
    address.error = error;
    await expect(follow(spool)).rejects.toThrow(error.message);
    skip(seconds);
    address.error = null;
  };
  const ofRouter = { number: 2003, message: 'Cannot connect to the remote server', at: 'greeting' };

  it.each([
    { changes: true, ...ofRouter },
    { changes: true, number: 9001, message: 'Max connect timeout reached', at: 'statement' },
    { changes: true, number: 1927, message: 'Connection killed by MaxScale', at: 'statement' },
    { changes: true, number: 1815, message: 'Internal error: Session creation failed', at: 'greeting' },
    { changes: true, number: 1105, message: 'primary is not serving', at: 'statement' },
    { changes: false, number: 3796, message: 'The member is not online', at: 'statement' },
    { changes: false, number: 1040, message: 'Too many connections', at: 'greeting' },
  ])('12 s of error $number count as the wait for a change of server: $changes', async (error) => {
    const stage = await behindProxy();
    await stage.copy(stage.first, stage.second);
    await failFor(stage, 12, error);
    stage.moveTo(stage.second);
    await follow(stage.spool);
    expect(await stage.audit('change-server')).toHaveLength(error.changes ? 1 : 0);
    // A replica whose writes are paused takes long to stop.
    await followFor10s(stage.spool);
  });

  it('a blip to a writable standby gets no write, while the primary was reached in the last 9 s', async () => {
    const stage = await behindProxy();
    const { first, second, spool, tasks, queue, copy, moveTo } = stage;
    await copy(first, second);
    const standby = await dumpOf(second, name);
    for (const seconds of [3, 3, 12]) {
      await failFor(stage, seconds, ofRouter);
      if (seconds > 9) await tasks.enqueue(queue);
      moveTo(second);
      await follow(spool);
      skip(3);
      await follow(spool);
      moveTo(first);
      await follow(spool);
    }
    await tasks.enqueue(queue);
    expect([await countTasks(first), await dumpOf(second, name)]).toEqual([2, standby]);
  });

  it('a statement without a response is given up if the error is a proxy’s', async () => {
    const { first, address } = await behindProxy();
    address.error = ofRouter;
    const probe = new LivenessProbe({ url: address.url }, { silenceMs: 10, probeMs: 5_000 });
    const { errorsSent } = address;
    const response = until('two probes', () => address.errorsSent > errorsSent + 1);
    const waiting = probe.waitFor({ id: '1', server: '', kind: first.kind }, response);
    await expect(waiting.finally(() => (address.errorsSent += 2))).rejects.toThrow(ConnectionSilent);
    address.error = null;
  });
});

describe('An account that has reached an hourly limit', () => {
  it.each(['queries', 'updates', 'connections'])(
    'of %s is named, and only the check of the address keeps connecting',
    async (limit) => {
      const [first] = servers();
      await runOn(
        first,
        '',
        'SET GLOBAL read_only = OFF',
        `DROP DATABASE IF EXISTS ${name}`,
        `CREATE DATABASE ${name}`,
      );
      await runOn(first, '', `CREATE USER ${limit} IDENTIFIED BY 'a'`, `GRANT ALL ON ${name}.* TO ${limit}`);
      const url = Object.assign(new URL(first.rootUrl + name), { username: limit, password: 'a' });
      const proxy = await startFailingProxy(url.href);
      cleanUps.push(() => proxy.close());
      const spool = await start(proxy.url);
      await stopJobs(spool.application);
      const queue = await new TaskCalls(spool.call).makeQueue();
      const enqueue = () => spool.call('POST', `/v1/queues/${queue}/tasks`, { payload: 1 });
      await runOn(first, '', `ALTER USER ${limit} WITH MAX_${limit}_PER_HOUR 1`);
      await follow(spool).catch(() => undefined);
      proxy.cut();
      const named = expect.stringContaining(`has reached its max_${limit}_per_hour`);
      await until('the limit', async () => /has reached/.test((await enqueue()).body.detail));
      expect((await spool.call('GET', '/health/ready')).body.checks.database).toEqual(named);

      const frozen = jest.spyOn(performance, 'now').mockReturnValue(performance.now());
      const { connections } = proxy;
      for (let call = 0; call < 20; call += 1)
        expect(await enqueue()).toMatchObject({ status: 503, body: { detail: named } });
      expect(proxy.connections - connections).toBeLessThanOrEqual(3);
      const beforeChecks = proxy.connections;
      for (let check = 0; check < 3; check += 1) await follow(spool).catch(() => undefined);
      expect(proxy.connections - beforeChecks).toBe(3);
      frozen.mockRestore();

      await runOn(
        first,
        '',
        `ALTER USER ${limit} WITH MAX_${limit}_PER_HOUR 1000000`,
        'FLUSH USER_RESOURCES',
      );
      await until('a write', async () => (await enqueue()).status === 201);
      expect(await countTasks(first)).toBe(1);
    },
  );
});
