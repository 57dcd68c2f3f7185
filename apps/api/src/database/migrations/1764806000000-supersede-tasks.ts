import type { MigrationInterface, QueryRunner } from 'typeorm';

const columns = [
  ['tasks', 'superseded_by', 'BIGINT NULL'],
  ['tasks', 'released', 'TINYINT NOT NULL DEFAULT 0'],
  ['finished_tasks', 'superseded_by', 'BIGINT NULL'],
  ['dedup_keys', 'kept_until', 'DATETIME(3) NULL'],
] as const;

/**
 * Lets a task name the newer task that takes its place, and remember that a worker has released it. Lets a dedup key
 * outlast its window.
 */
export class SupersedeTasks1764806000000 implements Omit<MigrationInterface, 'down'> {
  readonly name = 'SupersedeTasks1764806000000';

  async up(runner: QueryRunner): Promise<void> {
    for (const [table, name, type] of columns)
      if (!(await runner.hasColumn(table, name)))
        await runner.query(`ALTER TABLE ${table} ADD COLUMN ${name} ${type}`);
  }
}
