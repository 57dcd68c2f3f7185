import type { MigrationInterface, QueryRunner } from 'typeorm';

const createShardBlocks = `
CREATE TABLE IF NOT EXISTS shard_blocks (
  id         TINYINT UNSIGNED NOT NULL,
  holder     BINARY(16) NOT NULL,
  renewed_at DATETIME(3) NOT NULL,
  PRIMARY KEY (id)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin`;

/**
 * Records which replica writes to which range (block) of counter shards. Older replicas can keep running; they just
 * pick a block at random.
 */
export class CreateShardBlocks1764793000000 implements Omit<MigrationInterface, 'down'> {
  readonly name = 'CreateShardBlocks1764793000000';

  async up(runner: QueryRunner): Promise<void> {
    await runner.query(createShardBlocks);
  }
}
