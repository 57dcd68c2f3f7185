import type { MigrationInterface, QueryRunner } from 'typeorm';

const createSavedViews = `
CREATE TABLE IF NOT EXISTS saved_views (
  id          BIGINT NOT NULL AUTO_INCREMENT,
  operator_id INT UNSIGNED NOT NULL,
  name        VARBINARY(400) NOT NULL,
  filter      VARCHAR(1000) NOT NULL,
  shared      TINYINT NOT NULL,
  PRIMARY KEY (id),
  UNIQUE KEY saved_views_by_operator (operator_id, name),
  KEY saved_views_by_sharing (shared)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin`;

/** Keeps the saved searches of operators. */
export class CreateSavedViews1764730000000 implements Omit<MigrationInterface, 'down'> {
  readonly name = 'CreateSavedViews1764730000000';

  async up(runner: QueryRunner): Promise<void> {
    await runner.query(createSavedViews);
  }
}
