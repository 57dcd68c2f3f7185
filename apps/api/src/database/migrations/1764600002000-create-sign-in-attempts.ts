import type { MigrationInterface, QueryRunner } from 'typeorm';

/** Attempts are counted per user and per IP address. `subject` is a SHA-256 hash, so neither is stored as text. */
const createSignInAttempts = `
CREATE TABLE IF NOT EXISTS sign_in_attempts (
  subject  BINARY(32) NOT NULL,
  began_at DATETIME(3) NOT NULL,
  attempts INT UNSIGNED NOT NULL,
  PRIMARY KEY (subject),
  KEY sign_in_attempts_by_age (began_at)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin`;

/** Counts recent failed sign-ins over all replicas. */
export class CreateSignInAttempts1764600002000 implements Omit<MigrationInterface, 'down'> {
  readonly name = 'CreateSignInAttempts1764600002000';

  async up(runner: QueryRunner): Promise<void> {
    await runner.query(createSignInAttempts);
  }
}
