/** The table `missing_commits`: the confirmed commits that a new primary lacks, until they arrive or count as lost. */
import type { Sql } from '../../database/pipelined-session.js';
import { type ConfirmedCommit, msOf } from './primary-server.js';

export interface MissingCommit extends ConfirmedCommit {
  /** When the replica that confirmed the commit switched servers, by the database's clock. */
  readonly changedAtMs: number;
  readonly hasArrived: boolean;
}

const insertMissing = `
  INSERT INTO missing_commits (mark, committed_at, changed_at) VALUES (?, ?, ?)
  ON DUPLICATE KEY UPDATE mark = mark`;
const selectMissing = `
  SELECT /* scan: the table has at most one row for each replica, for a few seconds */
    HEX(c.mark) AS hex, ${msOf('c.committed_at')} AS at_ms, ${msOf('c.changed_at')} AS changed_at_ms,
    (SELECT COUNT(*) FROM transaction_marks m WHERE m.mark = c.mark) AS markers
  FROM missing_commits c`;
const deleteMissing = 'DELETE FROM missing_commits WHERE mark = ?';

type MissingRow = { readonly hex: string } & Record<'at_ms' | 'changed_at_ms' | 'markers', number | string>;

export const storeMissingCommit = (sql: Sql, { marker, atMs }: ConfirmedCommit, changedAtMs: number): void =>
  sql.defer(insertMissing, [marker, new Date(atMs), new Date(changedAtMs)]);

export const readMissingCommits = async (sql: Pick<Sql, 'rows'>): Promise<MissingCommit[]> =>
  (await sql.rows<MissingRow>(selectMissing)).map((row) => ({
    marker: Buffer.from(row.hex, 'hex'),
    atMs: Number(row.at_ms),
    changedAtMs: Number(row.changed_at_ms),
    hasArrived: Number(row.markers) > 0,
  }));

/** Returns false if another replica has deleted the row. */
export const deleteMissingCommit = async (sql: Sql, { marker }: ConfirmedCommit): Promise<boolean> =>
  (await sql.change(deleteMissing, [marker])).affectedRows > 0;
