// @eachServer OceanBase keeps its `tasks_ready`.
import { expect, it } from '@jest/globals';
import { createTestDatabase, forAllTests, isOceanBase } from '@spool/test-bed/support/spool.js';
import type { QueryRunner } from 'typeorm';
import { connectDataSource } from '../../../src/database/data-source.js';
import { IndexTypes1764800000000 } from '../../../src/database/migrations/1764800000000-index-types.js';
import { migrations } from '../../../src/database/migrations/index.js';
import { migrateUp } from '../../../src/database/run-migrations.js';

const earlier = migrations.slice(0, migrations.indexOf(IndexTypes1764800000000));
const database = forAllTests(createTestDatabase, (created) => created.drop());
const dataSource = forAllTests(
  () => connectDataSource({ url: database().url, poolSize: 2 }, earlier),
  (open) => open.destroy(),
);

const readyColumns = 'queue_id, lane, ready_priority, ready_at, id, attempt';
const typeColumns = 'queue_id, type, lane, ready_priority, ready_at, id, limit_key';

const insertTask = `
  INSERT INTO tasks (queue_id, ready_at, type, attempt, max_attempts, scheduled_at, enqueued_at, payload, payload_bytes)
  VALUES (1, NOW(3), 'mail', 0, 1, NOW(3), NOW(3), 'null', 4)`;

const countIn = async (index: string): Promise<number> =>
  (await dataSource().query(`SELECT id FROM tasks FORCE INDEX (${index}) WHERE queue_id = 1`)).length;

const readIndexes = async (): Promise<string[]> => {
  const keys: { Key_name: string; Column_name: string }[] = await dataSource().query('SHOW INDEX FROM tasks');
  return ['tasks_ready', 'tasks_by_type'].map((index) =>
    keys.flatMap((key) => (key.Key_name === index ? [key.Column_name] : [])).join(', '),
  );
};

class Interruption extends Error {}

it('IndexTypes continues after each of its changes, and always leaves the claims their index', async () => {
  await migrateUp(dataSource());
  const runner = dataSource().createQueryRunner();
  const interrupting: QueryRunner = Object.create(runner, {
    query: {
      value: async (statement: string): Promise<unknown> => {
        const response: unknown = await runner.query(statement);
        if (statement.startsWith('ALTER')) throw new Interruption();
        return response;
      },
    },
  });
  let tasks = 0;
  /** Repeats the migration until it ends, and returns the indexes after each interruption. */
  const statesOf = async (): Promise<string[][]> => {
    const states: string[][] = [];
    // The bound ends a migration that repeats a change.
    while (states.length < 5) {
      try {
        await new IndexTypes1764800000000().up(interrupting);
        break;
      } catch (error) {
        if (!(error instanceof Interruption)) throw error;
      }
      await dataSource().query(insertTask);
      tasks += 1;
      expect(await countIn('tasks_ready')).toBe(tasks);
      states.push(await readIndexes());
    }
    return states;
  };

  const ready = isOceanBase() ? readyColumns : `${readyColumns}, limit_key`;
  const halfway = isOceanBase() ? [] : [[ready, '']];
  try {
    expect(await statesOf()).toEqual([...halfway, [ready, typeColumns]]);
    expect(await countIn('tasks_by_type')).toBe(tasks);
  } finally {
    await runner.release();
  }
});
