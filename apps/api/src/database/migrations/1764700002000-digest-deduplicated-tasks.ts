import type { MigrationInterface, QueryRunner } from 'typeorm';

/** `digest` is the task id and a SHA-256 of the task's content. The id reveals a digest left by an earlier window. */
const addDigest = 'ALTER TABLE dedup_keys ADD COLUMN digest BINARY(40) NULL';
const dropDigest = 'ALTER TABLE dedup_keys DROP COLUMN digest';

/** Lets a repeated dedup key be compared with its first task. */
export class DigestDeduplicatedTasks1764700002000 implements MigrationInterface {
  readonly name = 'DigestDeduplicatedTasks1764700002000';

  async up(runner: QueryRunner): Promise<void> {
    if (!(await runner.hasColumn('dedup_keys', 'digest'))) await runner.query(addDigest);
  }

  async down(runner: QueryRunner): Promise<void> {
    if (await runner.hasColumn('dedup_keys', 'digest')) await runner.query(dropDigest);
  }
}
