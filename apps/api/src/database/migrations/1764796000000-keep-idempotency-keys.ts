import type { MigrationInterface, QueryRunner } from 'typeorm';

const tables = ['tasks', 'dead_tasks', 'finished_tasks'];

/**
 * Adds the idempotency key that a task keeps when it is restarted or forwarded to another queue (R9). Older replicas
 * can keep running; they just do not pass the key on.
 */
export class KeepIdempotencyKeys1764796000000 implements Omit<MigrationInterface, 'down'> {
  readonly name = 'KeepIdempotencyKeys1764796000000';

  async up(runner: QueryRunner): Promise<void> {
    for (const table of tables)
      if (!(await runner.hasColumn(table, 'idempotency_key')))
        await runner.query(
          `ALTER TABLE ${table} ADD COLUMN idempotency_key VARCHAR(48) CHARACTER SET ascii NULL`,
        );
  }
}
