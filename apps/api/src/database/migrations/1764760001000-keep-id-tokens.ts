import type { MigrationInterface, QueryRunner } from 'typeorm';

const addToken = 'ALTER TABLE sessions ADD COLUMN id_token BLOB NULL';

/** Keeps the ID token of a session, encrypted, for the sign-out at the identity provider. */
export class KeepIdTokens1764760001000 implements Omit<MigrationInterface, 'down'> {
  readonly name = 'KeepIdTokens1764760001000';

  async up(runner: QueryRunner): Promise<void> {
    if (!(await runner.hasColumn('sessions', 'id_token'))) await runner.query(addToken);
  }
}
