import type { MigrationInterface, QueryRunner } from 'typeorm';

const createPrimaryServer = `
CREATE TABLE IF NOT EXISTS primary_server (
  id              TINYINT NOT NULL,
  server          VARCHAR(100) CHARACTER SET ascii,
  name            VARCHAR(300),
  term            INT UNSIGNED NOT NULL DEFAULT 0,
  first_id        BIGINT NOT NULL DEFAULT 0,
  kept_until      DATETIME(3),
  lost_since      DATETIME(3),
  loss_noticed_at DATETIME(3),
  PRIMARY KEY (id)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin`;

/**
 * Records the database server that Spool last wrote to. Older replicas can keep running, although they ignore the
 * record and write to any server.
 */
export class CreatePrimaryServer1764795000000 implements Omit<MigrationInterface, 'down'> {
  readonly name = 'CreatePrimaryServer1764795000000';

  async up(runner: QueryRunner): Promise<void> {
    await runner.query(createPrimaryServer);
  }
}
