import type { MigrationInterface, QueryRunner } from 'typeorm';

/**
 * `floor` is the time of a migration. A replica whose newest migration is older must not serve. A migration raises the
 * floor before it removes something that older replicas need.
 */
const createSchemaFloor = `
CREATE TABLE IF NOT EXISTS schema_floor (
  id    TINYINT NOT NULL,
  floor BIGINT NOT NULL,
  PRIMARY KEY (id)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin`;

/** No version was released before this migration, and older ones do not read the floor. */
const setFloor = 'INSERT IGNORE INTO schema_floor (id, floor) VALUES (1, 1764630000000)';

/** Lets a replica check whether it may serve with a newer schema. */
export class CreateSchemaFloor1764630000000 implements MigrationInterface {
  readonly name = 'CreateSchemaFloor1764630000000';

  async up(runner: QueryRunner): Promise<void> {
    await runner.query(createSchemaFloor);
    await runner.query(setFloor);
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query('DROP TABLE IF EXISTS schema_floor');
  }
}
