import type { MigrationInterface, QueryRunner } from 'typeorm';

/** A JSON array of the types that the worker asks for; null for every type. */
const addTypes = 'ALTER TABLE workers ADD COLUMN types MEDIUMTEXT NULL';

/** Records which task types each worker asks for, so that Spool can detect types that have no worker. */
export class KeepTypesOfWorkers1764710000000 implements Omit<MigrationInterface, 'down'> {
  readonly name = 'KeepTypesOfWorkers1764710000000';

  async up(runner: QueryRunner): Promise<void> {
    if (!(await runner.hasColumn('workers', 'types'))) await runner.query(addTypes);
  }
}
