import type { MigrationInterface, QueryRunner } from 'typeorm';

const columns = [
  ['leases', 'reserved_ids', 'TEXT CHARACTER SET ascii NULL'],
  ['leases', 'reserved_at', 'DATETIME(3) NULL'],
  ['tasks', 'possibly_run', 'TINYINT NOT NULL DEFAULT 0'],
] as const;

/**
 * Adds the columns for lookahead, with which a worker reserves the next tasks of a thread. The schema floor, which
 * locks out older replicas, is raised only when a queue first uses lookahead.
 */
export class ReserveMembers1764770000000 implements Omit<MigrationInterface, 'down'> {
  readonly name = 'ReserveMembers1764770000000';

  async up(runner: QueryRunner): Promise<void> {
    for (const [table, column, type] of columns)
      if (!(await runner.hasColumn(table, column)))
        await runner.query(`ALTER TABLE ${table} ADD COLUMN ${column} ${type}`);
  }
}
