import type { MigrationInterface, QueryRunner } from 'typeorm';

/**
 * Gives operators an id, queue patterns and an enabled flag. `issuer` and `subject` identify an operator who signs in
 * through an identity provider instead of with a password. Thanks to the defaults, an operator created by an older
 * replica is enabled and has access to every queue.
 */
const widenOperators = `
ALTER TABLE operators
  MODIFY password_hash VARCHAR(200) CHARACTER SET ascii COLLATE ascii_bin NULL,
  ADD COLUMN id INT UNSIGNED NOT NULL AUTO_INCREMENT,
  ADD COLUMN queue_patterns VARCHAR(6000) CHARACTER SET ascii COLLATE ascii_bin NOT NULL DEFAULT '["*"]',
  ADD COLUMN enabled TINYINT NOT NULL DEFAULT 1,
  ADD COLUMN issuer VARBINARY(255) NULL,
  ADD COLUMN subject VARBINARY(255) NULL,
  ADD COLUMN last_signed_in_at DATETIME(3) NULL,
  ADD COLUMN password_changed_at DATETIME(3) NULL,
  ADD UNIQUE KEY operators_by_id (id),
  ADD UNIQUE KEY operators_by_subject (issuer, subject)`;

const narrowOperators = `
ALTER TABLE operators
  DROP KEY operators_by_subject,
  DROP KEY operators_by_id,
  DROP COLUMN password_changed_at,
  DROP COLUMN last_signed_in_at,
  DROP COLUMN subject,
  DROP COLUMN issuer,
  DROP COLUMN enabled,
  DROP COLUMN queue_patterns,
  DROP COLUMN id,
  MODIFY password_hash VARCHAR(200) CHARACTER SET ascii COLLATE ascii_bin NOT NULL`;

const widenSessions = `
ALTER TABLE sessions
  ADD COLUMN address VARBINARY(45) NULL,
  ADD COLUMN user_agent VARBINARY(400) NULL,
  ADD KEY sessions_by_operator (username, created_at)`;

const narrowSessions = `
ALTER TABLE sessions
  DROP KEY sessions_by_operator,
  DROP COLUMN user_agent,
  DROP COLUMN address`;

/** Keeps a key's secret from before its last rotation, and the time until which that secret is valid. */
const widenApiKeys = `
ALTER TABLE api_keys
  ADD COLUMN previous_secret_hash BINARY(32) NULL,
  ADD COLUMN previous_ends_at DATETIME(3) NULL`;

const narrowApiKeys = `
ALTER TABLE api_keys
  DROP COLUMN previous_ends_at,
  DROP COLUMN previous_secret_hash`;

/** Each `widen` statement is atomic, so if `column` exists, the whole statement has already run. */
const changes = [
  { table: 'operators', column: 'password_changed_at', widen: widenOperators, narrow: narrowOperators },
  { table: 'sessions', column: 'user_agent', widen: widenSessions, narrow: narrowSessions },
  { table: 'api_keys', column: 'previous_ends_at', widen: widenApiKeys, narrow: narrowApiKeys },
];

/**
 * Adds columns for an operator's identity and permitted queues, for a session's IP address and user agent, and for an
 * API key's previous secret.
 */
export class NameOperators1764600000000 implements Omit<MigrationInterface, 'down'> {
  readonly name = 'NameOperators1764600000000';

  async up(runner: QueryRunner): Promise<void> {
    for (const { table, column, widen } of changes)
      if (!(await runner.hasColumn(table, column))) await runner.query(widen);
  }
}
