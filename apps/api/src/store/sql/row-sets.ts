/** Asks in one statement which of several sets of rows are not empty, so that jobs without work cost little. */
import type { Sql } from '../../database/pipelined-session.js';
import { unionOf } from './statements.js';

/** The part of a statement from its FROM up to its LIMIT, with its parameters. */
export type RowSet = readonly [from: string, ...values: unknown[]];

/** Returns the items that have a row in one of their sets. It reads at most one row of each set, and takes no lock. */
export const withAnyRow = async <Item>(
  sql: Sql,
  setsByItem: ReadonlyMap<Item, readonly RowSet[]>,
): Promise<Item[]> => {
  const selects = [...setsByItem.values()].flatMap((sets, place) =>
    sets.map(([from, ...values]) => [`(SELECT ? AS place ${from} LIMIT 1)`, [place, ...values]] as const),
  );
  const rows = await sql.rows<{ place: number | string }>(...unionOf(selects));
  const places = new Set(rows.map(({ place }) => Number(place)));
  return [...setsByItem.keys()].filter((_, place) => places.has(place));
};
