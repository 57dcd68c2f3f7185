import type { MigrationInterface, QueryRunner } from 'typeorm';

const removeLimits = `UPDATE queues SET configuration = JSON_REMOVE(configuration, '$.limits.maxLive')
  WHERE JSON_CONTAINS_PATH(configuration, 'one', '$.limits.maxLive')`;
const lowerFloor = 'UPDATE schema_floor SET floor = 1764788000000 WHERE floor = 1764789000000';

/**
 * Changes no table. This migration exists so that the schema floor can be raised to its timestamp, which locks out
 * older replicas. That happens when a queue first sets `maxLive` (L8).
 */
export class LimitQueueSizes1764789000000 implements MigrationInterface {
  readonly name = 'LimitQueueSizes1764789000000';

  up(): Promise<void> {
    return Promise.resolve();
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query(removeLimits);
    await runner.query(lowerFloor);
  }
}
