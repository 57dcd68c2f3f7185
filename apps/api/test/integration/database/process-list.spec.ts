// @eachServer The servers differ in how they run, list and interrupt statements.
import { describe, expect, it } from '@jest/globals';
import { byHand, countRows } from '@spool/test-bed/support/database-faults.js';
import { until } from '@spool/test-bed/support/eventually.js';
import { setUpSpool } from '@spool/test-bed/support/spool.js';
import { createConnection } from 'mysql2/promise';
import { errorKindOf, TransactionStalled } from '../../../src/database/database-error.js';
import { findRunningChange } from '../../../src/database/server/migration-obstacles.js';
import { isRunningStatement, readRunningStatement } from '../../../src/database/server/running-statements.js';
import { prepareSession, readServerType } from '../../../src/database/server/settings.js';

const spool = setUpSpool();
const connect = () => createConnection(spool.databaseUrl);
const query = (statement, values) => spool.database.read((sql) => sql.rows(statement, values));
const sessionOf = async (id: number) => {
  const connection = await connect();
  const own = await prepareSession(
    async (text) => (await connection.query(text))[0],
    await readServerType(connection),
  );
  await connection.end();
  return { ...own, id: String(id) };
};
const runningOn = async (id: number) => await readRunningStatement(query, await sessionOf(id));

describe('The process list', () => {
  it.each(['plain', '😀'])('is read while a statement with the text %s waits for a row', async (text) => {
    const connections = await Promise.all([connect(), connect(), connect(), connect()]);
    const [holder, waiter, migrator, observer] = connections;
    const change = () => findRunningChange(async (statement) => (await observer.query(statement))[0]);
    try {
      await holder.query('CREATE TABLE notes (id INT PRIMARY KEY, note TEXT CHARACTER SET utf8mb4)');
      await holder.beginTransaction();
      await holder.query("INSERT INTO notes VALUES (1, '')");
      const waiting = waiter.query('INSERT INTO notes VALUES (1, ?)', [text]);

      await until('the same statement twice', async () => {
        const seen = await runningOn(waiter.threadId);
        return seen !== null && seen === (await runningOn(waiter.threadId));
      });
      expect(await runningOn(holder.threadId)).toBeNull();
      expect(await isRunningStatement(query, await sessionOf(waiter.threadId))).toBe(true);
      expect(await isRunningStatement(query, await sessionOf(holder.threadId))).toBe(false);
      expect(await change()).toBeNull();

      await expect(
        spool.database.write((sql) => sql.change('INSERT INTO notes VALUES (1, ?)', [text]), {
          isWatched: true,
        }),
      ).rejects.toBeInstanceOf(TransactionStalled);

      const altering = migrator.query('ALTER TABLE notes ADD KEY by_note (note(10))');
      await until('the change', async () => (await change()) !== null);
      expect(await change()).toContain(`connection ${migrator.threadId} (`);
      await holder.rollback();
      await Promise.all([waiting, altering]);
      await holder.query('DROP TABLE notes');
    } finally {
      for (const connection of connections) connection.destroy();
    }
  });
});

describe('An update of a join that is interrupted while it writes its rows', () => {
  const rows = 1_000;
  // Each row takes some milliseconds to write, and none to find.
  const slowUpdate = `
    UPDATE JSON_TABLE(?, '$[*]' COLUMNS (id INT PATH '$')) j
    STRAIGHT_JOIN digests d FORCE INDEX (PRIMARY) ON d.id = j.id SET d.times = 2000000`;
  const ids = Array.from({ length: rows }, (_, id) => id);

  it('is a stall, whatever error the server reports', async () => {
    await byHand(
      spool,
      `CREATE TABLE digests (id INT PRIMARY KEY, times INT, digest CHAR(64) AS (SHA2(REPEAT('x', times), 256)) STORED)`,
    );
    await byHand(spool, 'INSERT INTO digests (id, times) VALUES ?', [ids.map((id) => [id, 1])]);
    const update = (sql) => sql.defer(slowUpdate, [JSON.stringify(ids)]);
    const error = await spool.database.write(update, { isWatched: true }).catch((thrown) => thrown);
    expect(error).toBeInstanceOf(TransactionStalled);
    expect(errorKindOf(error.cause)).toBe('interrupted');
    expect(await countRows(spool, 'digests WHERE times = 1')).toBe(rows);
  });
});
