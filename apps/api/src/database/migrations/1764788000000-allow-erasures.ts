import type { MigrationInterface } from 'typeorm';

/**
 * Changes no table. This migration exists so that the schema floor can be raised to its timestamp, which locks out
 * older replicas. That happens with the first erasure (R32).
 */
export class AllowErasures1764788000000 implements Omit<MigrationInterface, 'down'> {
  readonly name = 'AllowErasures1764788000000';

  up(): Promise<void> {
    return Promise.resolve();
  }
}
