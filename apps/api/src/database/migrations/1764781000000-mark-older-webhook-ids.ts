import type { MigrationInterface, QueryRunner } from 'typeorm';

/**
 * Records the time of this migration. Tasks enqueued before it keep the short form of `webhook-id`, because they may
 * already have been pushed with that id.
 */
export class MarkOlderWebhookIds1764781000000 implements Omit<MigrationInterface, 'down'> {
  readonly name = 'MarkOlderWebhookIds1764781000000';

  async up(runner: QueryRunner): Promise<void> {
    if (!(await runner.hasColumn('push_targets', 'short_ids_until')))
      await runner.query('ALTER TABLE push_targets ADD COLUMN short_ids_until DATETIME(3) NULL');
    await runner.query('UPDATE push_targets SET short_ids_until = NOW(3) WHERE short_ids_until IS NULL');
  }
}
