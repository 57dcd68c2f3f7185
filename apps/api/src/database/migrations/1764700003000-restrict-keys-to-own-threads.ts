import type { MigrationInterface, QueryRunner } from 'typeorm';

const addRight = 'ALTER TABLE api_keys ADD COLUMN shares_threads TINYINT NOT NULL DEFAULT 1';

/** Adds a flag that says whether an API key may enqueue into threads that span queues. */
export class RestrictKeysToOwnThreads1764700003000 implements Omit<MigrationInterface, 'down'> {
  readonly name = 'RestrictKeysToOwnThreads1764700003000';

  async up(runner: QueryRunner): Promise<void> {
    if (!(await runner.hasColumn('api_keys', 'shares_threads'))) await runner.query(addRight);
  }
}
