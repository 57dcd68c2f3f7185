// @slow It tests rare faults of a start.
import { describe, expect, it } from '@jest/globals';
import { createConnection, type RowDataPacket } from 'mysql2/promise';
import { until } from '@spool/test-bed/support/eventually.js';
import { createTestDatabase, forAllTests, setUpSpool } from '@spool/test-bed/support/spool.js';
import { createApplication } from '../../src/create-application.js';

const spool = setUpSpool();
const database = forAllTests(createTestDatabase, (created) => created.drop());
const observer = forAllTests(
  () => createConnection(database().url),
  (connection) => connection.end(),
);

const start = (port: number) => createApplication({ ...spool.config, databaseUrl: database().url, port });

const countConnections = async (): Promise<number> => {
  const others =
    'SELECT id FROM information_schema.processlist WHERE db = DATABASE() AND id <> CONNECTION_ID()';
  return (await observer().query<RowDataPacket[]>(others))[0].length;
};

/**
 * The server lists a closed connection for a moment, and a side connection may still open to end a session that was cut.
 * A connection that is left open would stay for ten seconds.
 */
const expectNoConnection = async (): Promise<void> => {
  let [looks, emptyInRow] = [0, 0];
  await until('closed connections', async () => {
    emptyInRow = (await countConnections()) === 0 ? emptyInRow + 1 : 0;
    return emptyInRow === 5 || (looks += 1) > 55;
  });
  expect(emptyInRow).toBe(5);
};

describe('A start closes its connections to the database', () => {
  it('when its port is taken', async () => {
    const application = await start(Number(new URL(spool.url).port));
    await expect(application.listen()).rejects.toThrow('EADDRINUSE');
    await expectNoConnection();
  });

  it('when a part cannot be built', async () => {
    await (await start(0)).close();
    await observer().query("DELETE FROM installation_keys WHERE purpose = 'cursor'");
    // A start that finds no primary server records one. A start that has failed must not go on to do that.
    await observer().query('DELETE FROM primary_server');
    for (let attempt = 0; attempt < 3; attempt += 1) {
      await expect(start(0)).rejects.toThrow('no key for cursors');
      await expectNoConnection();
    }
    expect((await observer().query('SELECT * FROM primary_server'))[0]).toEqual([]);
  });
});
