import { limits, type NewView } from '@spool/contracts';
import type { Sql } from '../database/pipelined-session.js';
import { idsOf } from '../shared/collections.js';
import { deletionById } from './sql.js';

/** A saved view with its owner. */
export interface ViewRecord extends NewView {
  readonly id: string;
  readonly operatorId: string;
  readonly owner: string;
}

interface ViewRow {
  id: string;
  operator_id: number;
  username: Buffer;
  name: Buffer;
  filter: string;
  shared: number;
}

const selectBy = (index: string): string => `
  SELECT v.id, v.operator_id, o.username, v.name, v.filter, v.shared
  FROM saved_views v FORCE INDEX (${index}) STRAIGHT_JOIN operators o ON o.id = v.operator_id`;
const selectOwn = `${selectBy('saved_views_by_operator')} WHERE v.operator_id = ? LIMIT ${limits.ownViews}`;
const selectShared = `${selectBy('saved_views_by_sharing')} WHERE v.shared = 1 LIMIT ${limits.sharedViews}`;
const insertOne = 'INSERT INTO saved_views (operator_id, name, filter, shared) VALUES (?, ?, ?, ?)';
const updateOne = 'UPDATE saved_views SET filter = ?, shared = ? WHERE id = ?';
const deletion = deletionById('saved_views');

const recordOf = (row: ViewRow): ViewRecord => ({
  id: row.id,
  operatorId: String(row.operator_id),
  owner: row.username.toString('utf8'),
  name: row.name.toString('utf8'),
  filter: row.filter,
  shared: row.shared === 1,
});

/** The views of an operator. */
export const readOwnViews = async (sql: Sql, operatorId: string): Promise<ViewRecord[]> =>
  (await sql.rows<ViewRow>(selectOwn, [operatorId])).map(recordOf);

/** The shared views of all operators. */
export const readSharedViews = async (sql: Sql): Promise<ViewRecord[]> =>
  (await sql.rows<ViewRow>(selectShared)).map(recordOf);

/** Stores a new view; returns its id. */
export const insertView = async (
  sql: Sql,
  operatorId: string,
  { name, filter, shared }: NewView,
): Promise<string> =>
  (await sql.change(insertOne, [operatorId, Buffer.from(name, 'utf8'), filter, Number(shared)])).insertId;

/** Replaces the filter and the sharing of a view. */
export const updateView = (sql: Sql, id: string, { filter, shared }: NewView): void => {
  sql.defer(updateOne, [filter, Number(shared), id]);
};

/** Deletes views. */
export const deleteViews = (sql: Sql, views: readonly Pick<ViewRecord, 'id'>[]): void => {
  if (views.length > 0) sql.defer(...deletion(idsOf(views)));
};
