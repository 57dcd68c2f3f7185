import { limits, type NewView } from '@spool/contracts';
import { Column, Entity, PrimaryGeneratedColumn, VirtualColumn } from 'typeorm';
import type { Sql } from '../../database/pipelined-session.js';
import { BytesTextColumn, digits, FlagColumn, utf8 } from '../tasks/columns.js';
import { insertEntity } from '../sql/insert-entity.js';

const ownerOf = (alias: string): string =>
  `SELECT o.username FROM operators o WHERE o.id = ${alias}.operator_id`;

/** A saved view with its owner. */
@Entity('saved_views')
export class ViewRecord implements NewView {
  @PrimaryGeneratedColumn({ type: 'bigint' }) declare readonly id: string;
  @Column('int', { name: 'operator_id', transformer: digits }) declare readonly operatorId: string;
  @VirtualColumn('varbinary', { query: ownerOf, transformer: utf8 }) declare readonly owner: string;
  @BytesTextColumn('name') declare readonly name: string;
  @Column('varchar') declare readonly filter: string;
  @FlagColumn('shared') declare readonly shared: boolean;
}

/** The views of an operator. */
export const readOwnViews = ({ manager }: Sql, operatorId: string): Promise<ViewRecord[]> =>
  manager.find(ViewRecord, { where: { operatorId }, take: limits.ownViews });

/** The shared views of all operators. */
export const readSharedViews = ({ manager }: Sql): Promise<ViewRecord[]> =>
  manager.find(ViewRecord, { where: { shared: true }, take: limits.sharedViews });

/** Stores a new view; returns its id. */
export const insertView = (
  sql: Sql,
  operatorId: string,
  { name, filter, shared }: NewView,
): Promise<string> => insertEntity(sql, ViewRecord, { operatorId, name, filter, shared });

export const updateView = async (
  { manager }: Sql,
  id: string,
  { filter, shared }: NewView,
): Promise<void> => {
  await manager.update(ViewRecord, { id }, { filter, shared });
};

/** Deletes views one by one, because a DELETE with an IN list would lock every row of a small table. */
export const deleteViews = async (
  { manager }: Sql,
  views: readonly Pick<ViewRecord, 'id'>[],
): Promise<void> => {
  await Promise.all(views.map(({ id }) => manager.delete(ViewRecord, { id })));
};
