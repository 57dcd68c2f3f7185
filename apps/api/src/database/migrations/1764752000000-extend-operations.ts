import type { MigrationInterface, QueryRunner } from 'typeorm';

const columns = [
  { table: 'operations', column: 'parameters', type: 'TEXT' },
  { table: 'operation_tasks', column: 'thread_key', type: 'BINARY(16)' },
  { table: 'operation_tasks', column: 'previous', type: 'TEXT' },
  { table: 'finished_tasks', column: 'pinned', type: 'TINYINT' },
];

/** Keeps the value that an operation sets, and the previous values that an undo restores (ADR 40). */
export class ExtendOperations1764752000000 implements Omit<MigrationInterface, 'down'> {
  readonly name = 'ExtendOperations1764752000000';

  async up(runner: QueryRunner): Promise<void> {
    for (const { table, column, type } of columns)
      if (!(await runner.hasColumn(table, column)))
        await runner.query(`ALTER TABLE ${table} ADD COLUMN ${column} ${type} NULL`);
  }
}
