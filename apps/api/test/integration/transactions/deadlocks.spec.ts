// @eachServer The servers differ in how they lock rows.
import { describe, expect, it } from '@jest/globals';
import { expectConsistent } from '@spool/test-bed/support/consistency.js';
import { countRows, holdOpen } from '@spool/test-bed/support/database-faults.js';
import { makeSignal, until } from '@spool/test-bed/support/eventually.js';
import type { TestSpool } from '@spool/test-bed/support/spool.js';
import { hourMs, idsOf, leasesOf, setUpReplica } from '@spool/test-bed/support/task-calls.js';
import { claimTasks } from '../../../src/core/claim/claim.js';
import { TaskTransactions } from '../../../src/core/transaction/task-transactions.js';
import type { Sql } from '../../../src/database/pipelined-session.js';
import { lockLimits } from '../../../src/store/claim/limit-locks.js';
import { readClock } from '../../../src/store/sql/clock.js';

const { spool, here } = setUpReplica();

/** A function whose calls all resolve once it has been called this often. */
const makeBarrier = (parties: number): (() => Promise<void>) => {
  const all = makeSignal();
  let arrived = 0;
  return () => {
    arrived += 1;
    if (arrived === parties) all.send();
    return all.received;
  };
};

const lockTask = 'SELECT id FROM tasks WHERE id = ? FOR UPDATE';

/** Two transactions that lock two rows in opposite orders, each holding its first before it locks its second. */
const deadlockOnce = async (ids: readonly [string, string]): Promise<void> => {
  const both = makeBarrier(2);
  const lockInOrder = (first: string, second: string): Promise<void> =>
    spool.database.write(async (sql: Sql) => {
      await sql.rows(lockTask, [first]);
      await both();
      await sql.rows(lockTask, [second]);
    });
  await Promise.all([lockInOrder(ids[0], ids[1]), lockInOrder(ids[1], ids[0])]);
};

const readDeadlocks = async (): Promise<number> => {
  const metric = spool.application.parts.metrics.registry.getSingleMetric('spool_transaction_retries_total');
  const values = (await metric?.get())?.values ?? [];
  return values.find(({ labels }) => labels['trouble'] === 'deadlock')?.value ?? 0;
};

const openTransactions = `information_schema.innodb_trx t
  JOIN information_schema.processlist p ON p.id = t.trx_mysql_thread_id WHERE p.db = DATABASE()`;

describe('Errors inside transactions', () => {
  const rounds = 40;

  it('200 of them, of each kind, leave every connection of the pool free and no transaction open', async () => {
    const queue = await here.makeQueue();
    const [first = '', second = ''] = idsOf(await here.enqueueBatch(queue, [{}, {}]));
    const before = await readDeadlocks();
    const statuses = new Map<number, number>();
    const note = async (responding: ReturnType<TestSpool['call']>): Promise<void> => {
      const { status } = await responding;
      statuses.set(status, (statuses.get(status) ?? 0) + 1);
    };
    const path = `/v1/queues/${queue}`;
    for (let round = 0; round < rounds; round += 1) {
      await Promise.all([
        note(spool.call('PUT', path, {}, { 'if-none-match': '*' })),
        note(spool.call('PUT', path, { deadLetter: { mode: 'forward', queue: 'nowhere' } })),
        note(spool.call('POST', '/v1/queues/nowhere/tasks', { payload: null })),
        note(spool.call('DELETE', path)),
        deadlockOnce([first, second]),
      ]);
    }
    expect(Object.fromEntries(statuses)).toEqual({ 400: rounds, 404: rounds, 409: rounds, 412: rounds });
    expect((await readDeadlocks()) - before).toBeGreaterThanOrEqual(rounds);
    const { databasePoolSize } = spool.config;
    const holdAll = makeBarrier(databasePoolSize);
    await Promise.all(Array.from({ length: databasePoolSize }, () => spool.database.write(holdAll)));
    // The transactions of scheduled jobs end; a leaked one would stay.
    await until(
      'a moment without an open transaction',
      async () => (await countRows(spool, openTransactions)) === 0,
    );
  });
});

describe('An exchange that has locked its leases and waits for the limits', () => {
  const count = 400;

  it.each([
    ['rate_buckets', { limits: { maxInProgress: 10 * count } }],
    ['breakers', { breaker: {} }],
  ])('in %s, does not block the claim that holds the limits', async (table, settings) => {
    const queue = await here.makeQueue({ keepaliveTimeoutMs: hourMs, ...settings });
    const enqueueThreads = (name: string) =>
      here.enqueueBatch(
        queue,
        Array.from({ length: count }, (_, index) => ({ threadId: `${queue}-${name}-${index}` })),
      );
    // The keys of threads are hashes, so the later leases fall between the held ones and split their pages.
    await enqueueThreads('held');
    const held = await here.dequeue(queue, { max: count });
    await Promise.all(['second', 'third'].map(enqueueThreads));
    const transactions = spool.application.app.get(TaskTransactions);
    const witness = await holdOpen(spool, 'SELECT 1', []);
    const [before, locked] = [await readDeadlocks(), makeSignal()];
    const request = { max: 2 * count, workerId: 'holder', keepaliveTimeoutMs: null };
    const claiming = transactions.run({ kind: 'other' }, async (transaction) => {
      lockLimits(transaction.sql, [transactions.cache.queueNamed(queue)]);
      // This read sends the deferred lock.
      await readClock(transaction.sql);
      // After a deadlock, this transaction may run again when the exchange has ended.
      if ((await readDeadlocks()) === before) {
        locked.send();
        await witness.untilBlocked(`% ${table} `);
      }
      return await claimTasks(transaction, [{ queueName: queue, requests: [request] }]);
    });
    await locked.received;
    const exchange = { complete: leasesOf(held), dequeue: { workerId: 'worker-1' } };
    const [[claim]] = await Promise.all([claiming, here.exchange(queue, exchange)]).finally(() =>
      witness.end(),
    );
    expect(await readDeadlocks()).toBe(before);
    expect(claim?.shares().flat()).toHaveLength(2 * count);
    expect((await here.queue(queue)).counts.inProgress).toBe(2 * count);
    await expectConsistent(spool);
  });
});
