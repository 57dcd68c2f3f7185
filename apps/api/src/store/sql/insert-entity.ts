import type { EntityTarget, ObjectLiteral, QueryDeepPartialEntity } from 'typeorm';
import type { Sql } from '../../database/pipelined-session.js';

/**
 * Inserts a row and returns its generated id. This replaces TypeORM's `insert`, which adds a RETURNING clause only on
 * MariaDB. Spool must send the same statements to every kind of database server.
 */
export const insertEntity = async <Entity extends ObjectLiteral>(
  { manager }: Sql,
  entity: EntityTarget<Entity>,
  values: QueryDeepPartialEntity<Entity>,
): Promise<string> => {
  const insert = manager.createQueryBuilder().insert().into(entity).values(values).updateEntity(false);
  // `raw` is the driver's untyped response to the INSERT.
  const { insertId } = (await insert.execute()).raw as { insertId: number | string };
  return String(insertId);
};
