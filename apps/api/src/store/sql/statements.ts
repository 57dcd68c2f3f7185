/** The parts from which statements are put together. */
import type { Sql } from '../../database/pipelined-session.js';
import { batchesWithin } from '../../shared/collections.js';

/** A statement with its parameters, to be spread into a call of `Sql`. */
export type Prepared = readonly [statement: string, parameters: readonly unknown[]];

/** A part of a WHERE clause, with its parameters. */
export type Condition = readonly [text: string, ...values: unknown[]];

/** A WHERE clause that demands all of these conditions; `TRUE` for none. */
export const whereOf = (conditions: readonly Condition[]): string =>
  conditions.length === 0 ? 'TRUE' : conditions.map(([text]) => text).join(' AND ');

/** The parameters of {@link whereOf}. */
export const valuesOf = (conditions: readonly Condition[]): unknown[] =>
  conditions.flatMap(([, ...values]) => values);

const selectsAtOnce = 100;

/**
 * Runs a SELECT once for each list of parameters, a hundred in a statement. The servers read a range of an index only
 * where the columns before it are constants, so a join cannot replace this.
 */
export const selectEach = async <Row>(
  sql: Sql,
  select: string,
  parameters: readonly (readonly unknown[])[],
): Promise<Row[]> => {
  const statements = Array.from(
    batchesWithin(parameters, selectsAtOnce, () => 1),
    (batch) => sql.rows<Row>(batch.map(() => select).join(' UNION ALL '), batch.flat()),
  );
  return (await Promise.all(statements)).flat();
};

/** The pattern of LIKE for the bytes that begin with a text. */
export const likePrefix = (prefix: string): Buffer =>
  Buffer.from(`${prefix.replaceAll(/[\\%_]/g, String.raw`\$&`)}%`, 'utf8');
