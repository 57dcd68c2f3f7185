import type { MigrationInterface, QueryRunner } from 'typeorm';

/**
 * `digest` is a hash of the caller and its idempotency key. `result` is the encrypted result of the first request. It
 * is null only until that request commits.
 */
const createIdempotencyKeys = `
CREATE TABLE IF NOT EXISTS idempotency_keys (
  digest     BINARY(16) NOT NULL,
  expires_at DATETIME(3) NOT NULL,
  result     MEDIUMBLOB NULL,
  PRIMARY KEY (digest),
  KEY idempotency_keys_by_expiry (expires_at)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin`;

/** Keeps the results of requests that had an `Idempotency-Key`. */
export class CreateIdempotencyKeys1764753002000 implements Omit<MigrationInterface, 'down'> {
  readonly name = 'CreateIdempotencyKeys1764753002000';

  async up(runner: QueryRunner): Promise<void> {
    await runner.query(createIdempotencyKeys);
  }
}
