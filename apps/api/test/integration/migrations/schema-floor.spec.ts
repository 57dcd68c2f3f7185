import { describe, expect, it } from '@jest/globals';
import { byHand, readRows } from '@spool/test-bed/support/database-faults.js';
import { setUpSpool } from '@spool/test-bed/support/spool.js';
import { TaskCalls } from '@spool/test-bed/support/task-calls.js';
import { pino } from 'pino';
import { Database } from '../../../src/database/database.js';
import { TransactionConflict } from '../../../src/database/database-error.js';
import { readChangeSnapshot } from '../../../src/store/events/changes.js';
import { requireReplicasWith } from '../../../src/store/schema-floor.js';

const spool = setUpSpool();
const here = new TaskCalls(spool.call);

const raises = async () =>
  (await spool.call('GET', '/v1/audit?action=schema.raise-floor')).body.items.toReversed();

describe('A raise of the floor', () => {
  it('is audited once, however many calls use the feature', async () => {
    const queue = await here.makeQueue();
    await Promise.all([1, 2, 3].map(() => here.makeQueue({ lookahead: 2 })));
    await Promise.all([1, 2, 3].map(() => here.enqueue(queue, { ttlMs: 60_000 })));
    await here.makeQueue({ lookahead: 2, ttlMs: 60_000 });

    expect(await raises()).toMatchObject([
      { actor: { type: 'system' }, target: { type: 'schema', id: null }, after: { feature: 'lookahead' } },
      { after: { feature: 'expiry', floor: 1_764_786_000_000 } },
    ]);
  });

  it('is logged and audited only by the attempt that commits', async () => {
    const lines = [];
    const logger = pino({}, { write: (line) => lines.push(JSON.parse(line)) });
    const database = new Database(spool.database.dataSource).logTo(logger);
    const before = (await raises()).length;
    const raise = (fail: () => Error | undefined) =>
      database.write(async (sql) => {
        requireReplicasWith(sql, 'maxLive');
        await sql.rows('SELECT 1');
        const error = fail();
        if (error !== undefined) throw error;
      });

    await expect(raise(() => new Error('Refused.'))).rejects.toThrow('Refused.');
    expect([lines, (await raises()).length]).toEqual([[], before]);
    const conflicts = [new TransactionConflict('Once more.')];
    await Promise.all([raise(() => conflicts.pop()), raise(() => undefined)]);

    expect(lines).toMatchObject([{ level: 40, feature: 'maxLive', floor: 1_764_789_000_000 }]);
    expect(await raises()).toHaveLength(before + 1);
  });
});

describe('The version of a queue’s tasks', () => {
  it('changes with each microsecond after January 2038', async () => {
    const queue = await here.makeQueue();
    await here.enqueue(queue);
    const [{ id }] = await readRows(spool, `SELECT id FROM queues WHERE name = '${queue}'`);
    const versionAt = async (time: string) => {
      await byHand(spool, 'UPDATE counters SET touched_at = ? WHERE queue_id = ?', [time, id]);
      const { versions } = await spool.database.read(readChangeSnapshot);
      return versions.find(({ kind, queueId }) => kind === 'tasks' && queueId === id)?.version;
    };
    expect(await versionAt('2040-01-01 00:00:00.000001')).not.toBe(
      await versionAt('2040-01-01 00:00:00.000002'),
    );
  });
});
