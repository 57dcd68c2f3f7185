import { describe, expect, it, jest } from '@jest/globals';
import { createConnection } from 'mysql2/promise';
import { readRows } from '@spool/test-bed/support/database-faults.js';
import { freshName } from '@spool/test-bed/support/spool.js';
import { repeat, setUpReplica } from '@spool/test-bed/support/task-calls.js';
import { Database } from '../../src/database/database.js';
import { partitionKeys } from '../../src/database/migrations/oceanbase-tables.js';
import { PipelinedSession } from '../../src/database/pipelined-session.js';

const { spool, here } = setUpReplica();

/** Tables and global indexes. A local index lies with its partition. */
const selectWritten = `
  SELECT COUNT(DISTINCT l.tablet_id) AS written FROM oceanbase.__all_virtual_trans_lock_stat l
  JOIN oceanbase.__all_tablet_to_table p ON p.tablet_id = l.tablet_id
  JOIN oceanbase.__all_table t ON t.table_id = p.table_id
  WHERE l.session_id = ? AND t.index_type IN (0, 3)`;

/** The partitions, of tables and of global indexes, in which the transaction of a call holds rows before its COMMIT. */
const partitionsWrittenBy = async (kind: string, call: () => Promise<unknown>): Promise<number[]> => {
  const outside = await createConnection({ uri: spool.databaseUrl });
  const counts: number[] = [];
  const database = spool.application.app.get(Database);
  const write = database.write.bind(database);
  const spy = jest.spyOn(database, 'write').mockImplementation((work, purpose) =>
    write(async (sql) => {
      const result = await work(sql);
      if (purpose?.kind !== kind || !(sql instanceof PipelinedSession)) return result;
      const [own] = await sql.rows<{ id: number }>('SELECT CONNECTION_ID() AS id');
      const [[row]] = await outside.query(selectWritten, [own?.id]);
      // The commit marker follows.
      counts.push(Number(row.written) + 1);
      return result;
    }, purpose),
  );
  await call();
  spy.mockRestore();
  await outside.end();
  return counts;
};

describe('On OceanBase', () => {
  it('tasks lie in every partition', async () => {
    await here.enqueueBatch(await here.makeQueue(), repeat(500));
    for (const partition of ['p0', 'p15'])
      expect(await readRows(spool, `SELECT id FROM tasks PARTITION (${partition}) LIMIT 1`)).toHaveLength(1);
  });

  it('exactly the tables with a partition key have 16 partitions', async () => {
    const rows = await readRows<{ name: string }>(
      spool,
      `SELECT table_name AS name FROM information_schema.partitions WHERE table_schema = DATABASE()
       GROUP BY table_name HAVING COUNT(*) = 16`,
    );
    expect(rows.map(({ name }) => name).sort()).toEqual(Object.keys(partitionKeys).sort());
  });

  it('each step of a task writes a fixed number of partitions', async () => {
    const queue = await here.makeQueue();
    let task;
    const written = {
      enqueue: await partitionsWrittenBy('enqueue', () =>
        here.enqueue(queue, { threadId: freshName('thread') }),
      ),
      dequeue: await partitionsWrittenBy('dequeue', async () => (task = await here.takeOne(queue))),
      complete: await partitionsWrittenBy('settle', () => here.complete([task])),
    };
    expect(written).toEqual({ enqueue: [8], dequeue: [6], complete: [10] });
  });

  it('a key is rotated with an overlap of more than 2^31 microseconds', async () => {
    const { body: key } = await spool.call('POST', '/v1/api-keys', { name: 'shop', scopes: ['read'] });
    expect(
      (await spool.call('POST', `/v1/api-keys/${String(key.id)}/rotate`, { overlapMs: 86_400_000 })).status,
    ).toBe(200);
    expect((await spool.callWith(key.key)('GET', '/v1/queues')).status).toBe(200);
  });
});
