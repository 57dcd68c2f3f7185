/** Finds and deletes rows of `payloads` that no task uses. Only a program that does not know the table leaves them. */
import type { Sql } from '../../database/pipelined-session.js';
import { idsOf } from '../../shared/collections.js';
import { deletionById } from '../sql/deletions.js';
import { idList, idTable, idValues } from '../sql/key-lists.js';

export const fromPayloads = 'FROM payloads FORCE INDEX (PRIMARY)';
const selectAfter = `SELECT id ${fromPayloads} WHERE id > ? ORDER BY id LIMIT ?`;
const lockFree = `SELECT id, LENGTH(payload) AS bytes ${fromPayloads} WHERE id IN (?) FOR UPDATE SKIP LOCKED`;
/** One statement reads all three tables, so that a task that moves between them is not mistaken for deleted. */
const selectUnused = `
  SELECT j.id FROM ${idTable} j
  LEFT JOIN tasks t FORCE INDEX (PRIMARY) ON t.id = j.id
  LEFT JOIN dead_tasks d FORCE INDEX (PRIMARY) ON d.id = j.id
  LEFT JOIN finished_tasks f FORCE INDEX (PRIMARY) ON f.id = j.id
  WHERE NOT COALESCE(t.payload, d.payload, f.payload) <=> ''`;
const deleteById = deletionById('payloads');

const findUnused = async (sql: Sql, ids: readonly string[]): Promise<string[]> =>
  ids.length === 0 ? [] : idsOf(await sql.rows<{ id: string }>(selectUnused, [idList(ids)]));

/** Checks a page of payloads without a lock. `lastId` is undefined on the last page. */
export const findStrayPayloads = async (
  sql: Sql,
  afterId: string,
  limit: number,
): Promise<{ readonly ids: string[]; readonly lastId: string | undefined }> => {
  const page = idsOf(await sql.rows<{ id: string }>(selectAfter, [BigInt(afterId), limit]));
  return { ids: await findUnused(sql, page), lastId: page[limit - 1] };
};

/** Locks the payloads, and deletes those that still have no task. Returns how many. */
export const deleteStrayPayloads = async (sql: Sql, ids: readonly string[]): Promise<number> => {
  const unused = await findUnused(sql, idsOf(await sql.rows<{ id: string }>(lockFree, [idValues(ids)])));
  if (unused.length > 0) sql.defer(...deleteById(unused));
  return unused.length;
};
