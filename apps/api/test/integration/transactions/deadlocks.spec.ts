// @eachServer The servers differ in how they lock rows.
import { describe, expect, it } from '@jest/globals';
import { countRows } from '@spool/test-bed/support/database-faults.js';
import { makeSignal, until } from '@spool/test-bed/support/eventually.js';
import type { TestSpool } from '@spool/test-bed/support/spool.js';
import { idsOf, setUpReplica } from '@spool/test-bed/support/task-calls.js';
import type { Sql } from '../../../src/database/pipelined-session.js';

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
