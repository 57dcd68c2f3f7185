import { describe, expect, it } from '@jest/globals';
import type { QueryRunner } from 'typeorm';
import { runProgram } from '@spool/test-bed/support/replicas.js';
import { createTestDatabase, forAllTests } from '@spool/test-bed/support/spool.js';
import { connectDataSource } from '../../src/database/data-source.js';
import { Database } from '../../src/database/database.js';
import { migrations } from '../../src/database/migrations/index.js';
import { createBaseline } from '../../src/database/migrations/oceanbase-baseline.js';
import { migrateDown, migrateUp } from '../../src/database/run-migrations.js';
import { readSchema } from '../../src/database/server/schema.js';

class AddLater9999999999999 {
  readonly name = 'AddLater9999999999999';
  up = (runner: QueryRunner) =>
    runner.query('ALTER TABLE tasks ADD COLUMN later VARCHAR(9) CHARACTER SET ascii NULL');
  down = (runner: QueryRunner) => runner.query('ALTER TABLE tasks DROP COLUMN later');
}

const database = forAllTests(createTestDatabase, (created) => created.drop());
const dataSource = forAllTests(
  () => connectDataSource({ url: database().url, poolSize: 2 }, [...migrations, AddLater9999999999999]),
  (open) => open.destroy(),
);

/** A runner whose responses pass through a function. */
const runnerWith = (change: (statement: string, response: unknown) => unknown) =>
  ({
    query: async (statement: string, parameters?: unknown[]) =>
      change(statement, await dataSource().query(statement, parameters)),
  }) as QueryRunner;

describe('The baseline of OceanBase', () => {
  it('continues after an interruption, takes later migrations, and is not reverted', async () => {
    for (const last of ['IF NOT EXISTS queues', 'INTO installation_keys']) {
      const interrupted = runnerWith((statement, response) => {
        if (statement.includes(last)) throw new Error('interrupted');
        return response;
      });
      await expect(createBaseline(interrupted)).rejects.toThrow('interrupted');
    }
    await migrateUp(dataSource());
    const schema = () => new Database(dataSource()).read(readSchema);
    expect(await schema()).toMatchObject({ missing: [], newer: ['AddLater9999999999999'] });

    const names = migrations.map(({ name }) => name);
    const later = names.slice(names.indexOf('IndexAuditLog1764807000000') + 1);
    for (let count = 0; count <= later.length; count += 1) await migrateDown(dataSource());
    for (const options of [['down'], ['down', '--dry-run']])
      expect(await runProgram('migrate', options, database().url)).toMatchObject({
        code: 2,
        lines: [expect.stringContaining('restore a backup')],
      });
    expect(await schema()).toMatchObject({ missing: later, newer: [] });
    expect((await runProgram('migrate', ['up'], database().url)).code).toBe(0);
    expect(await schema()).toMatchObject({ missing: [], newer: [] });
  });

  it('refuses a cluster whose nodes count ids for themselves', async () => {
    const cluster = runnerWith((statement, response) =>
      statement.startsWith('SHOW CREATE')
        ? [{ 'Create Table': "… AUTO_INCREMENT_MODE = 'NOORDER'" }]
        : response,
    );
    await expect(createBaseline(cluster)).rejects.toThrow("set default_auto_increment_mode to 'order'");
  });
});
