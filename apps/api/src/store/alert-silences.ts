import type { HealthProblemKind } from '@spool/contracts';
import type { Sql } from '../database/pipelined-session.js';
import { deletionById } from './sql.js';

export interface SilenceRecord {
  readonly id: string;
  /** A pattern. */
  readonly queue: string;
  readonly kind: HealthProblemKind | null;
  readonly untilMs: number;
  readonly reason: string | null;
  readonly createdBy: string;
}

interface SilenceRow {
  id: string;
  queue_pattern: string;
  kind: HealthProblemKind | null;
  ends_at: Date;
  reason: string | null;
  created_by: string;
}

const selectInForce = `
  SELECT /* scan: the few silences */ id, queue_pattern, kind, ends_at, reason, created_by FROM alert_silences
  WHERE ends_at > NOW(3) ORDER BY ends_at, id`;
const deleteEnded = 'DELETE /* scan: the few silences */ FROM alert_silences WHERE ends_at <= NOW(3)';
const insertOne =
  'INSERT INTO alert_silences (queue_pattern, kind, ends_at, reason, created_by) VALUES (?, ?, ?, ?, ?)';
const deletion = deletionById('alert_silences');

/** The silences in force, the first to end first. */
export const listSilences = async (sql: Sql): Promise<SilenceRecord[]> =>
  (await sql.rows<SilenceRow>(selectInForce)).map((row) => ({
    id: row.id,
    queue: row.queue_pattern,
    kind: row.kind,
    untilMs: row.ends_at.getTime(),
    reason: row.reason,
    createdBy: row.created_by,
  }));

/** Stores a silence and returns its id. Those that have ended go with it, so the table needs no job. */
export const insertSilence = async (
  sql: Sql,
  { queue, kind, untilMs, reason, createdBy }: Omit<SilenceRecord, 'id'>,
): Promise<string> => {
  sql.defer(deleteEnded);
  return (await sql.change(insertOne, [queue, kind, new Date(untilMs), reason, createdBy])).insertId;
};

export const deleteSilence = (sql: Sql, id: string): void => sql.defer(...deletion([id]));
