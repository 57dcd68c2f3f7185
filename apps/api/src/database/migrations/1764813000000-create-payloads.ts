import type { MigrationInterface, QueryRunner } from 'typeorm';

const createPayloads = `
CREATE TABLE IF NOT EXISTS payloads (
  id      BIGINT NOT NULL,
  payload MEDIUMTEXT NOT NULL,
  PRIMARY KEY (id)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin`;

/** Creates the table for large payloads. It stays empty until the upgrade is finished (`server/schema.ts`). */
export class CreatePayloads1764813000000 implements MigrationInterface {
  readonly name = 'CreatePayloads1764813000000';

  async up(runner: QueryRunner): Promise<void> {
    await runner.query(createPayloads);
    if (!(await runner.hasColumn('schema_floor', 'payloads_from')))
      await runner.query('ALTER TABLE schema_floor ADD COLUMN payloads_from DATETIME(3) NULL');
  }

  async down(runner: QueryRunner): Promise<void> {
    if (await runner.hasColumn('schema_floor', 'payloads_from'))
      await runner.query('ALTER TABLE schema_floor DROP COLUMN payloads_from');
    await runner.query('DROP TABLE IF EXISTS payloads');
  }
}
