import type { MigrationInterface, QueryRunner } from 'typeorm';

/** `queue_id` is null for a deploy that concerns every queue. */
const createDeploys = `
CREATE TABLE IF NOT EXISTS deploys (
  id       BIGINT NOT NULL AUTO_INCREMENT,
  at       DATETIME(3) NOT NULL,
  queue_id INT UNSIGNED NULL,
  note     VARCHAR(100) NOT NULL,
  PRIMARY KEY (id),
  KEY deploys_by_time (at, id, queue_id)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin`;

/** Creates the table of deploys, which the console shows as markers in its charts. */
export class CreateDeploys1764730001000 implements Omit<MigrationInterface, 'down'> {
  readonly name = 'CreateDeploys1764730001000';

  async up(runner: QueryRunner): Promise<void> {
    await runner.query(createDeploys);
  }
}
