import type { MigrationInterface } from 'typeorm';

/**
 * Changes no table. This migration exists so that the schema floor can be raised to its timestamp, which locks out
 * older replicas. That happens when a queue first sets `maxLive` (L8).
 */
export class LimitQueueSizes1764789000000 implements Omit<MigrationInterface, 'down'> {
  readonly name = 'LimitQueueSizes1764789000000';

  up(): Promise<void> {
    return Promise.resolve();
  }
}
