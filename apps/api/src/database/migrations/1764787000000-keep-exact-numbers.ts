import type { MigrationInterface } from 'typeorm';

/**
 * Changes no table. This migration exists so that the schema floor can be raised to its timestamp, which locks out
 * older replicas. That happens when Spool first stores a JSON number that they would change or refuse.
 */
export class KeepExactNumbers1764787000000 implements Omit<MigrationInterface, 'down'> {
  readonly name = 'KeepExactNumbers1764787000000';

  up(): Promise<void> {
    return Promise.resolve();
  }
}
