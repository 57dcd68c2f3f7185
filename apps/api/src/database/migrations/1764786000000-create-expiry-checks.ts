import type { MigrationInterface, QueryRunner } from 'typeorm';

const createExpiryChecks = `
CREATE TABLE IF NOT EXISTS expiry_checks (
  task_id  BIGINT NOT NULL,
  check_at DATETIME(3) NOT NULL,
  PRIMARY KEY (task_id),
  KEY expiry_checks_by_time (check_at)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin`;

const tables = ['tasks', 'dead_tasks', 'finished_tasks'];

/**
 * Lets tasks expire (E1 to E5). The schema floor, which locks out older replicas, is raised when expiry is first used.
 */
export class CreateExpiryChecks1764786000000 implements Omit<MigrationInterface, 'down'> {
  readonly name = 'CreateExpiryChecks1764786000000';

  async up(runner: QueryRunner): Promise<void> {
    await runner.query(createExpiryChecks);
    for (const table of tables)
      if (!(await runner.hasColumn(table, 'expiry')))
        await runner.query(`ALTER TABLE ${table} ADD COLUMN expiry DATETIME(3) NULL`);
  }
}
