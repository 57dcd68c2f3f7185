// @nightly It cuts each connection of a start.
import { describe, expect, it } from '@jest/globals';
import { startResettingProxy } from '@spool/test-bed/support/database-faults.js';
import { setUpFolder } from '@spool/test-bed/support/eventually.js';
import { createTestDatabase, forAllTests } from '@spool/test-bed/support/spool.js';
import { readConfig } from '../../../src/config/config.js';
import { createApplication } from '../../../src/create-application.js';
import { connectDataSource } from '../../../src/database/data-source.js';
import { prepareDatabase } from '../../../src/database/prepare-database.js';

const folder = setUpFolder();
const database = forAllTests(createTestDatabase, (created) => created.drop());
const dataSource = forAllTests(
  () => connectDataSource({ url: database().url, poolSize: 2 }),
  (open) => open.destroy(),
);

const prepare = (afterMigrations: () => Promise<void>): Promise<void> =>
  prepareDatabase({ server: { url: database().url }, afterMigrations });

describe('The migrations’ lock', () => {
  it('admits one replica at a time', async () => {
    let inside = 0;
    let most = 0;
    let visits = 0;
    const visit = async (): Promise<void> => {
      inside += 1;
      visits += 1;
      most = Math.max(most, inside);
      await dataSource().query('SELECT SLEEP(0.1)');
      inside -= 1;
    };
    await Promise.all(Array.from({ length: 6 }, () => prepare(visit)));
    expect([visits, most]).toEqual([6, 1]);
  });

  it('is released after a failure', async () => {
    await expect(prepare(() => Promise.reject(new Error('no disk')))).rejects.toThrow('no disk');
    await expect(prepare(() => Promise.reject(new Error('next')))).rejects.toThrow('next');
  });
});

describe('A start', () => {
  const startThrough = async (proxy: { url: string }): Promise<void> => {
    const settings = { DATABASE_URL: proxy.url, SPOOL_DATA_DIR: folder(), SPOOL_LOG_LEVEL: 'silent' };
    const application = await createApplication({ ...readConfig(settings), port: 0 });
    await application.close();
  };

  it('survives the reset of any one of its connections', async () => {
    // Timing decides how many connections the pool opens, and whether it replaces a lost one or uses an idle one.
    let reset = 1;
    for (; ; reset += 1) {
      const chosen = reset;
      const proxy = await startResettingProxy(database().url, (connection) => connection === chosen);
      await startThrough(proxy);
      proxy.close();
      if (proxy.connections < reset) break;
      expect(proxy.hasReset).toBe(true);
    }
    expect(reset).toBeGreaterThan(4);
  });
});
