import type { MigrationInterface, QueryRunner } from 'typeorm';

/**
 * `digest` is the task's id and a SHA-256 of its content. The id shows whether a digest is left over from an earlier
 * task with the same dedup key.
 */
const addDigest = 'ALTER TABLE dedup_keys ADD COLUMN digest BINARY(40) NULL';

/** Lets a task with a repeated dedup key be compared with the first task that had the key. */
export class DigestDeduplicatedTasks1764700002000 implements Omit<MigrationInterface, 'down'> {
  readonly name = 'DigestDeduplicatedTasks1764700002000';

  async up(runner: QueryRunner): Promise<void> {
    if (!(await runner.hasColumn('dedup_keys', 'digest'))) await runner.query(addDigest);
  }
}
