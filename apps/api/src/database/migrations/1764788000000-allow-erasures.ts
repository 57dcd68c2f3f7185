import type { MigrationInterface, QueryRunner } from 'typeorm';

/**
 * Used by `down`: turns each `erase` operation into a finished `purge`. The previous version can neither show nor run
 * `erase`, and `purge` is its closest action.
 */
const endErasures = `
UPDATE operations SET action = 'purge', state = IF(finished_at IS NULL, 'cancelled', state), attention = 0,
  parameters = NULL, finished_at = COALESCE(finished_at, NOW(3)), verified_at = COALESCE(verified_at, NOW(3))
WHERE action = 'erase'`;
const lowerFloor = 'UPDATE schema_floor SET floor = 1764787000000 WHERE floor = 1764788000000';

/**
 * Changes no table. This migration exists so that the schema floor can be raised to its timestamp, which locks out
 * older replicas. That happens with the first erasure (R32).
 */
export class AllowErasures1764788000000 implements MigrationInterface {
  readonly name = 'AllowErasures1764788000000';

  up(): Promise<void> {
    return Promise.resolve();
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query(endErasures);
    await runner.query(lowerFloor);
  }
}
