import type { MigrationInterface, QueryRunner } from 'typeorm';

const createMentions = `
CREATE TABLE IF NOT EXISTS audit_mentions (
  mention VARBINARY(110) NOT NULL,
  at      DATETIME(3) NOT NULL,
  id      BIGINT NOT NULL,
  PRIMARY KEY (mention, at, id),
  KEY audit_mentions_by_time (at)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin`;

const hasIndex = async (runner: QueryRunner): Promise<boolean> =>
  ((await runner.query('SHOW INDEX FROM audit_log')) as readonly { readonly Key_name: string }[]).some(
    (key) => key.Key_name === 'audit_log_unindexed',
  );

/** Creates the index of the tasks and queues that audit entries mention. The job `index-audit-log` fills it. */
export class CreateAuditMentions1764814000000 implements MigrationInterface {
  readonly name = 'CreateAuditMentions1764814000000';

  async up(runner: QueryRunner): Promise<void> {
    await runner.query(createMentions);
    if (!(await runner.hasColumn('audit_log', 'is_indexed')))
      await runner.query('ALTER TABLE audit_log ADD COLUMN is_indexed TINYINT NOT NULL DEFAULT 0');
    if (!(await hasIndex(runner)))
      await runner.query('ALTER TABLE audit_log ADD KEY audit_log_unindexed (is_indexed, at)');
  }

  async down(runner: QueryRunner): Promise<void> {
    if (await hasIndex(runner)) await runner.query('ALTER TABLE audit_log DROP KEY audit_log_unindexed');
    if (await runner.hasColumn('audit_log', 'is_indexed'))
      await runner.query('ALTER TABLE audit_log DROP COLUMN is_indexed');
    await runner.query('DROP TABLE IF EXISTS audit_mentions');
  }
}
