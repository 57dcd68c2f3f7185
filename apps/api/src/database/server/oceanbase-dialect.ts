const forcedTables =
  /\b(FROM|JOIN|STRAIGHT_JOIN|UPDATE(?: \/\*[^*]*\*\/)?)\s+([a-z_]+)(?:\s+([a-z]\w*))?\s+FORCE INDEX/g;
const blockStarts = /\bSELECT\b|^\s*(?:UPDATE|DELETE)\b/g;

/**
 * A statement with this SQL comment gets the hint `USE_DAS`. Use the comment only if neither the plan nor the caller
 * relies on the order of rows. So the statement must have no ORDER BY, GROUP BY, DISTINCT, MIN, MAX or subquery, and
 * every join must be forced. A statement without the comment is only slower.
 */
const anyOrder = '/* any order */';

/**
 * Adds two optimizer hints. `USE_NL` makes a join look up each row. Without it, OceanBase may hash a whole table, and
 * keep that plan while the table grows.
 *
 * `USE_DAS` keeps OceanBase from starting parallel workers for a few keys in several partitions, which costs five times
 * as much. That hint needs `anyOrder`, because OceanBase reuses a plan for one partition on several partitions, and
 * their rows then arrive out of order.
 */
const withHints = (statement: string): string => {
  const isOrderless = statement.includes(anyOrder);
  const hints = [...statement.matchAll(forcedTables)].flatMap(([, keyword = '', table, alias = table]) => [
    ...(isOrderless ? [`USE_DAS(${alias})`] : []),
    ...(keyword.endsWith('JOIN') ? [`USE_NL(${alias})`] : []),
  ]);
  // Every query block gets all hints, because a block ignores the hints for the tables of other blocks.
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
