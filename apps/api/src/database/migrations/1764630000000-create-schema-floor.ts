import type { MigrationInterface, QueryRunner } from 'typeorm';

/**
 * The schema floor is the timestamp of a migration. A replica that does not know that migration must not serve. The
 * floor is raised before a migration removes something that older replicas need, and when a feature that they would
 * mishandle is first used.
 */
const createSchemaFloor = `
CREATE TABLE IF NOT EXISTS schema_floor (
  id    TINYINT NOT NULL,
  floor BIGINT NOT NULL,
  PRIMARY KEY (id)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin`;

/**
 * Sets the initial floor to this migration's timestamp. That locks nobody out: every release includes this migration,
 * and earlier development builds do not read the floor.
 */
const setFloor = 'INSERT IGNORE INTO schema_floor (id, floor) VALUES (1, 1764630000000)';

/** Lets a replica check whether it may serve with a newer schema. */
export class CreateSchemaFloor1764630000000 implements Omit<MigrationInterface, 'down'> {
  readonly name = 'CreateSchemaFloor1764630000000';

  async up(runner: QueryRunner): Promise<void> {
    await runner.query(createSchemaFloor);
    await runner.query(setFloor);
  }
}
