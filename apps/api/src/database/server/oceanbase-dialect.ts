const forcedTables =
  /\b(FROM|JOIN|STRAIGHT_JOIN|UPDATE(?: \/\*[^*]*\*\/)?)\s+([a-z_]+)(?:\s+([a-z]\w*))?\s+FORCE INDEX/g;
const blockStarts = /\bSELECT\b|^\s*(?:UPDATE|DELETE)\b/g;

/**
 * By this comment a statement asks for `USE_DAS`. It promises that neither its plan nor its caller relies on the order
 * in which rows arrive: it has no ORDER BY, GROUP BY, DISTINCT, MIN, MAX or subquery, and every join is a forced one.
 * A statement that does not ask is only slower.
 */
const anyOrder = '/* any order */';

/**
 * OceanBase may join by hashing a whole table, and keep that plan while the table grows: `USE_NL` looks each row up.
 * It also starts parallel workers for a few keys in several partitions, which costs five times as much as `USE_DAS`.
 * But it reuses such a plan of one partition for several, whose rows then arrive out of order.
 */
const withHints = (statement: string): string => {
  const isOrderless = statement.includes(anyOrder);
  const hints = [...statement.matchAll(forcedTables)].flatMap(([, keyword = '', table, alias = table]) => [
    ...(isOrderless ? [`USE_DAS(${alias})`] : []),
    ...(keyword.endsWith('JOIN') ? [`USE_NL(${alias})`] : []),
  ]);
  // A block ignores the hints for the tables of other blocks.
  return hints.length === 0
    ? statement
    : statement.replaceAll(blockStarts, `$& /*+ ${[...new Set(hints)].join(' ')} */`);
};

export const toOceanBase = (statement: string): string =>
  withHints(statement)
    // seekdb has no character set ascii.
    .replaceAll('CHARACTER SET ascii', 'CHARACTER SET utf8mb4')
    .replaceAll('ascii_bin', 'utf8mb4_bin')
    // The number of an interval has 32 bits, which are 36 minutes of microseconds.
    .replaceAll('INTERVAL ? MICROSECOND', 'INTERVAL ? * 0.000001 SECOND');
