/**
 * Stores the ids of a completed task's follow-ups in its own row. Finding them through their `follows_from` column
 * instead would need an index, which would slow down every task.
 */
import type { Sql } from '../../database/pipelined-session.js';
import { idsOf } from '../../shared/collections.js';
import { deferRows, idValues, rowTable } from '../sql/key-lists.js';

const updateById = `
  UPDATE /* any order */ ${rowTable({ id: 'BIGINT', ids: 'TEXT CHARACTER SET ascii' })} j
  STRAIGHT_JOIN finished_tasks f FORCE INDEX (PRIMARY) ON f.id = j.id SET f.follow_up_ids = j.ids`;
const selectById = 'SELECT follow_up_ids FROM finished_tasks WHERE id = ?';

export const storeFollowUpIds = (
  sql: Sql,
  tasks: readonly { readonly id: string; readonly followUpIds: readonly string[] }[],
): Promise<void> =>
  deferRows(
    sql,
    updateById,
    tasks.map(({ id, followUpIds }) => ({ id, ids: followUpIds.join() })),
  );

/** Reads the ids of a finished task's follow-ups. Returns undefined if it has none. */
export const readFollowUpIds = async (sql: Sql, id: string): Promise<string[] | undefined> => {
  const [row] = await sql.rows<{ follow_up_ids: string | null }>(selectById, [BigInt(id)]);
  return row?.follow_up_ids?.split(',');
};

const fromOrigins = 'FROM finished_tasks FORCE INDEX (PRIMARY) WHERE id IN (?) AND follow_up_ids IS NOT NULL';

/** Returns those of `ids` that have follow-ups, without reading the lists of follow-ups, which can be long. */
export const findWithFollowUps = async (sql: Sql, ids: readonly string[]): Promise<Set<string>> =>
  new Set(idsOf(await sql.rows<{ id: string }>(`SELECT id ${fromOrigins}`, [idValues(ids)])));

export const readFollowUpIdsOfAll = async (
  sql: Sql,
  ids: readonly string[],
): Promise<Map<string, string[]>> => {
  const rows = await sql.rows<{ id: string; follow_up_ids: string }>(
    `SELECT id, follow_up_ids ${fromOrigins}`,
    [idValues(ids)],
  );
  return new Map(rows.map((row) => [row.id, row.follow_up_ids.split(',')]));
};
