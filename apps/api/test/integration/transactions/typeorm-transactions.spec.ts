// @slow Few changes touch the query runner.
import { describe, expect, it } from '@jest/globals';
import type { EntitySubscriberInterface } from 'typeorm';
import { countRows, holdOpen } from '@spool/test-bed/support/database-faults.js';
import { startFaultyReplica } from '@spool/test-bed/support/replicas.js';
import { forAllTests, isOceanBase } from '@spool/test-bed/support/spool.js';
import { setUpReplica, TaskCalls } from '@spool/test-bed/support/task-calls.js';
import { Database } from '../../../src/database/database.js';
import type { Sql } from '../../../src/database/pipelined-session.js';
import { SilenceRecord } from '../../../src/store/alerts/alert-silences.js';
import { insertDeploy } from '../../../src/store/monitoring/deploys.js';
import { connectDataSource } from '../../../src/database/data-source.js';

const { spool } = setUpReplica();

/** A replica without jobs, whose only transactions are those of its calls. */
const quiet = forAllTests(
  () => startFaultyReplica(spool),
  (replica) => replica.close(),
);

/** One connection, so that each transaction follows the last one on it. */
const single = forAllTests(
  async () => new Database(await connectDataSource({ url: spool.databaseUrl, poolSize: 1 })),
  (database) => database.dataSource.destroy(),
);

/** The events that a subscriber sees while work runs. */
const eventsOf = async (
  { dataSource }: Database,
  work: () => Promise<unknown>,
  more = {},
): Promise<string[]> => {
  const events: string[] = [];
  const subscriber: EntitySubscriberInterface = {
    afterTransactionStart: () => void events.push('start'),
    afterTransactionCommit: () => void events.push('commit'),
    afterTransactionRollback: () => void events.push('rollback'),
    ...more,
  };
  dataSource.subscribers.push(subscriber);
  await work().finally(() => dataSource.subscribers.pop());
  return events;
};

const counts = async (): Promise<number[]> => [
  await countRows(spool, 'alert_silences'),
  await countRows(spool, 'deploys'),
];

/** Writes by a repository's `save`, and by the SQL of a store. */
const writeBoth = async (sql: Sql): Promise<void> => {
  await sql.manager
    .getRepository(SilenceRecord)
    .save({ queue: '*', kind: null, untilMs: 0, reason: null, createdBy: 'test' });
  await insertDeploy(sql, { atMs: Date.now(), note: 'test', queueId: null });
};

describe('A subscriber of TypeORM', () => {
  it('sees the commits of an enqueue and a complete, and the rollback of a refused call', async () => {
    const database = quiet().application.app.get(Database);
    const here = new TaskCalls(quiet().call);
    const queue = await here.makeQueue();
    expect(await eventsOf(database, () => here.enqueue(queue))).toEqual(['start', 'commit']);
    const held = await here.takeOne(queue);
    const refuse = async () => expect((await here.call('DELETE', `/v1/queues/${queue}`)).status).toBe(409);
    expect(await eventsOf(database, refuse)).toEqual(['start', 'rollback']);
    expect(await eventsOf(database, () => here.complete([held]))).toEqual(['start', 'commit']);
  });

  it('that fails after the commit does not make the transaction count as failed', async () => {
    const afterTransactionCommit = () => Promise.reject(new Error('Too late.'));
    const write = async () => expect(await single().write(async () => 'done')).toBe('done');
    expect(await eventsOf(single(), write, { afterTransactionCommit })).toEqual(['start']);
  });
});

describe('The writes of a repository and of a store in one transaction', () => {
  it('are rolled back together, and committed together', async () => {
    const before = await counts();
    const failing = single().write((sql) => writeBoth(sql).then(() => Promise.reject(new Error('Refused.'))));
    await expect(failing).rejects.toThrow('Refused.');
    expect(await counts()).toEqual(before);
    await single().write(writeBoth);
    expect(await counts()).toEqual(before.map((count) => count + 1));
  });

  it('are not committed by the next transaction of their connection after a lock timeout', async () => {
    const before = await counts();
    const lock = 'SELECT id FROM operation_creations WHERE id = 1 FOR UPDATE';
    const other = await holdOpen(spool, lock, []);
    const timeOut = () =>
      expect(
        single().write((sql) => writeBoth(sql).then(() => sql.rows(lock)), {
          kind: 'other',
          callers: 2,
          isTriedApart: true,
        }),
      ).rejects.toThrow('Another transaction holds');
    expect(await eventsOf(single(), timeOut)).toEqual(['start', 'rollback']);
    await other.end();
    await single().write(() => Promise.resolve());
    expect(await counts()).toEqual(before);
  });
});

describe('A transaction with a failed statement', () => {
  const duplicate = 'INSERT INTO schema_floor (id, floor) VALUES (1, 0)';

  it('commits nothing when its work nests another transaction', async () => {
    const before = await counts();
    const nesting = single().write(async (sql) => {
      await writeBoth(sql);
      await sql.manager.transaction(() => sql.change(duplicate));
    });
    await expect(nesting).rejects.toThrow('cannot be nested');
    await single().write(() => Promise.resolve());
    expect(await counts()).toEqual(before);
  });

  it('commits nothing when its work ends while that statement is under way', async () => {
    const before = await counts();
    const hasty = single().write(async (sql) => {
      await writeBoth(sql);
      sql.change(duplicate).catch(() => undefined);
    });
    await expect(hasty).rejects.toThrow('Duplicate entry');
    expect(await counts()).toEqual(before);
  });

  it('makes the check of health fail when a full disk refuses the packet of its COMMIT', async () => {
    const { dataSource } = single();
    await dataSource.query(`
      CREATE TRIGGER full_disk BEFORE INSERT ON transaction_marks FOR EACH ROW
      SIGNAL SQLSTATE 'HY000' SET MYSQL_ERRNO = 1021, MESSAGE_TEXT = 'Disk full'`);
    try {
      // OceanBase gets the COMMIT separately, so the outcome is known.
      const reason = isOceanBase() ? 'its disk may be full' : 'may have taken effect';
      await expect(single().write(writeBoth)).rejects.toThrow(reason);
      await expect(single().requireWrites()).rejects.toMatchObject({ code: 'unavailable' });
    } finally {
      await dataSource.query('DROP TRIGGER full_disk');
    }
    await single().requireWrites();
  });
});
