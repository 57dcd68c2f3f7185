const forcedTables =
  /\b(FROM|JOIN|STRAIGHT_JOIN|UPDATE(?: \/\*[^*]*\*\/)?)\s+([a-z_]+)(?:\s+([a-z]\w*))?\s+FORCE INDEX/g;
const outerJoinedSubqueries = /\bLEFT JOIN \(.*?\) (\w+)\s+ON\b/gs;
const blockStarts = /\bSELECT\b|^\s*(?:UPDATE|DELETE)\b/g;

/**
 * An SQL comment that marks a statement as independent of row order, so that `withHints` may speed it up with
 * `USE_DAS`. Neither the query plan nor the caller may rely on the order. So the statement must have no ORDER BY, GROUP
 * BY, DISTINCT, MIN, MAX or subquery, and every join must be forced. Leaving the comment out is always safe.
 */
const anyOrder = '/* any order */';

/** A statement with at least this many branches of UNION ALL is a long union. */
const longUnionBranches = 5;

/**
 * Adds optimizer hints. `USE_NL` makes a join look up each row. Without it, OceanBase may hash a whole table, and
 * keep that plan while the table grows. `ORDERED` keeps the order of a STRAIGHT_JOIN. Without it, OceanBase may swap
 * the two tables, and then ignores `USE_NL`.
 *
 * `USE_HASH` makes a LEFT JOIN run its subquery once. Under a LIMIT, OceanBase expects to stop early, and would run the
 * subquery again for each row.
 *
 * `USE_DAS` stops OceanBase from starting parallel workers to read a few keys from several partitions, which costs five
 * times as much. It is added only to statements marked with `anyOrder`, because it can return rows out of order. That
 * happens when OceanBase reuses a single-partition plan for several partitions.
 *
 * `NO_COST_BASED_QUERY_TRANSFORMATION` is added to long unions, such as those with a branch for each queue or limit key.
 * The time to weigh rewrites grows with the square of the number of branches, and reaches seconds at a few dozen.
 */
const withHints = (statement: string): string => {
  const isOrderless = statement.includes(anyOrder);
  const hints = [...statement.matchAll(forcedTables)].flatMap(([, keyword = '', table, alias = table]) => [
    ...(isOrderless ? [`USE_DAS(${alias})`] : []),
    ...(keyword.endsWith('JOIN') ? [`USE_NL(${alias})`] : []),
  ]);
  for (const [, alias] of statement.matchAll(outerJoinedSubqueries)) hints.push(`USE_HASH(${alias})`);
  if (statement.includes('STRAIGHT_JOIN')) hints.push('ORDERED');
  if (statement.split('UNION ALL').length >= longUnionBranches)
    hints.push('NO_COST_BASED_QUERY_TRANSFORMATION');
  // Add all hints to every query block (each SELECT, UPDATE or DELETE). That is harmless, because a block ignores hints
  // for tables that it does not use.
  return hints.length === 0
    ? statement
    : statement.replaceAll(blockStarts, `$& /*+ ${[...new Set(hints)].join(' ')} */`);
};

export const toOceanBase = (statement: string): string =>
  withHints(statement)
    // seekdb, a variant of OceanBase, lacks the character set ascii.
    .replaceAll('CHARACTER SET ascii', 'CHARACTER SET utf8mb4')
    .replaceAll('ascii_bin', 'utf8mb4_bin')
    // OceanBase keeps an interval's number in 32 bits, so an interval in microseconds overflows after 36 minutes.
    .replaceAll('INTERVAL ? MICROSECOND', 'INTERVAL ? * 0.000001 SECOND');
