import type { MigrationInterface, QueryRunner } from 'typeorm';

const lowerFloor = 'UPDATE schema_floor SET floor = 1764786000000 WHERE floor = 1764787000000';

/**
 * Changes no table. This migration exists so that the schema floor can be raised to its timestamp, which locks out
 * older replicas. That happens when Spool first stores a JSON number that they would change or refuse (N6).
 */
export class KeepExactNumbers1764787000000 implements MigrationInterface {
  readonly name = 'KeepExactNumbers1764787000000';

  up(): Promise<void> {
    return Promise.resolve();
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query(lowerFloor);
  }
}
