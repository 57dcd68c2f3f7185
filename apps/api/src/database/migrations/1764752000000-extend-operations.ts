import type { MigrationInterface, QueryRunner } from 'typeorm';

const columns = [
  { table: 'operations', column: 'parameters', type: 'TEXT' },
  { table: 'operation_tasks', column: 'thread_key', type: 'BINARY(16)' },
  { table: 'operation_tasks', column: 'previous', type: 'TEXT' },
  { table: 'finished_tasks', column: 'pinned', type: 'TINYINT' },
];

/** Used by `down`: ends all operations other than `restart` and `delete`, as the previous version cannot run them. */
const endNewOperations = `
UPDATE operations SET state = IF(finished_at IS NULL, 'cancelled', state), attention = 0,
  finished_at = COALESCE(finished_at, NOW(3)) WHERE action NOT IN ('restart', 'delete')`;
/** The previous version refuses to change a configuration with settings that it does not know. */
const removeRetention = `
UPDATE queues SET configuration = JSON_REMOVE(configuration, '$.retention.cancelledMs')
WHERE JSON_CONTAINS_PATH(configuration, 'one', '$.retention.cancelledMs')`;

/** Keeps the value that an operation sets, and the previous values that an undo restores (ADR 40). */
export class ExtendOperations1764752000000 implements MigrationInterface {
  readonly name = 'ExtendOperations1764752000000';

  async up(runner: QueryRunner): Promise<void> {
    for (const { table, column, type } of columns)
      if (!(await runner.hasColumn(table, column)))
        await runner.query(`ALTER TABLE ${table} ADD COLUMN ${column} ${type} NULL`);
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query(endNewOperations);
    await runner.query(removeRetention);
    for (const { table, column } of columns)
      if (await runner.hasColumn(table, column))
        await runner.query(`ALTER TABLE ${table} DROP COLUMN ${column}`);
  }
}
