import type { MigrationInterface, QueryRunner } from 'typeorm';

/** The secrets of a push are here, so that the queue's configuration can be shown and audited as it is. */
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

/** The table of push delivery. The floor rises only with the first queue that uses it. */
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
