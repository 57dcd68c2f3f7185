import type { MigrationInterface, QueryRunner } from 'typeorm';

/** Push secrets have their own table, so that a queue's configuration can be shown and audited without redaction. */
const createPushTargets = `
CREATE TABLE IF NOT EXISTS push_targets (
  queue_id        INT UNSIGNED NOT NULL,
  url             TEXT NOT NULL,
  headers         MEDIUMTEXT NOT NULL,
  secret          VARCHAR(100) NOT NULL,
  previous_secret VARCHAR(100) NULL,
  previous_until  DATETIME(3) NULL,
  refusal         TEXT NULL,
  refused_since   DATETIME(3) NULL,
  refused_at      DATETIME(3) NULL,
  PRIMARY KEY (queue_id)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin`;

const removeSetting = `
  UPDATE queues SET configuration = JSON_REMOVE(configuration, '$.push')
  WHERE JSON_CONTAINS_PATH(configuration, 'one', '$.push')`;
const lowerFloor = 'UPDATE schema_floor SET floor = 1764770000000 WHERE floor = 1764771000000';

/**
 * Creates the table for push delivery. The schema floor, which locks out older replicas, is raised only when a queue
 * first uses push.
 */
export class CreatePushTargets1764771000000 implements MigrationInterface {
  readonly name = 'CreatePushTargets1764771000000';

  async up(runner: QueryRunner): Promise<void> {
    await runner.query(createPushTargets);
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query(removeSetting);
    await runner.query('DROP TABLE IF EXISTS push_targets');
    await runner.query(lowerFloor);
  }
}
