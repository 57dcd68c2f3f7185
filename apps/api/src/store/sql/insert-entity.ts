import type { EntityTarget, ObjectLiteral, QueryDeepPartialEntity } from 'typeorm';
import type { Sql } from '../../database/pipelined-session.js';

/**
 * Inserts a row and returns its generated id. TypeORM's own `insert` adds RETURNING on MariaDB alone, and every
 * statement of the store must be the same on all servers.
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
