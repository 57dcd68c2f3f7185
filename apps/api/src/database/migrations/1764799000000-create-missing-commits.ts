import type { MigrationInterface, QueryRunner } from 'typeorm';

const createMissingCommits = `
CREATE TABLE IF NOT EXISTS missing_commits (
  mark         BINARY(16) NOT NULL,
  committed_at DATETIME(3) NOT NULL,
  changed_at   DATETIME(3) NOT NULL,
  PRIMARY KEY (mark)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin`;

/**
 * Stores the confirmed commits that a new primary lacks, so that any replica can report their loss. Older replicas can
 * keep running; they keep their own missing commits in memory.
 */
export class CreateMissingCommits1764799000000 implements Omit<MigrationInterface, 'down'> {
  readonly name = 'CreateMissingCommits1764799000000';

  async up(runner: QueryRunner): Promise<void> {
    await runner.query(createMissingCommits);
  }
}
