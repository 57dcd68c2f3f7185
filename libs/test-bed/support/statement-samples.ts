/** Decides which of the recorded samples of a statement the plan tests use. The order of their recording has no say. */

/** A statement with its parameters as JSON: bytes are `{ bytes: hex }`, and a time is `{ time: ms }`. */
export interface Sample {
  readonly text: string;
  readonly parameters: readonly unknown[];
  readonly sentAtMs: number;
}

type Key = readonly (number | string)[];

/** A sample with its place in the order. */
export interface RankedSample extends Sample {
  readonly rank: Key;
}

const comparedCharacters = 100;

/** Many statements take their list as a text of JSON. */
const unpack = (value: unknown): unknown => {
  if (typeof value !== 'string' || !value.startsWith('[')) return value;
  try {
    return JSON.parse(value);
  } catch {
    return value;
  }
};

const leavesOf = (value: unknown): unknown[] => {
  if (typeof value !== 'object' || value === null || 'time' in value || 'bytes' in value) return [value];
  return Object.values(value).flatMap(leavesOf);
};

const memberOf = (value: unknown, name: string): unknown =>
  typeof value === 'object' && value !== null ? Reflect.get(value, name) : undefined;

const isBlank = (value: unknown): boolean =>
  Array.isArray(value)
    ? value.every(isBlank)
    : value === null || value === '' || value === 0 || value === '0' || memberOf(value, 'bytes') === '';

/** A value without what differs between runs: times, random keys, and the numbers in names. */
const steadyPartOf = (leaf: unknown): number | string => {
  if (typeof leaf === 'number' || (typeof leaf === 'string' && /^\d{1,15}$/.test(leaf))) return Number(leaf);
  const text = memberOf(leaf, 'bytes') ?? leaf;
  if (typeof text !== 'string') return typeof text;
  // The key of a thread has its first bit set, and the slot of a free task has not.
  if (/^[\da-f]{32}$/.test(text)) return text >= '8' ? 'key of a thread' : 'slot';
  return text.slice(0, comparedCharacters).replaceAll(/[\da-f]{16,}|\d+/g, '#');
};

/**
 * A blank parameter selects nothing, and a list of one becomes a lookup of a constant, so both hide a bad plan. After
 * that the smallest sample wins: it is allowed the fewest reads, and the lowest ids are those of the filled tables.
 */
export const rankSample = ({ text, parameters, sentAtMs }: Sample): RankedSample => {
  const values = parameters.map(unpack);
  const leaves = leavesOf(values);
  const rank = [
    text.length,
    values.filter(isBlank).length,
    values.filter((value) => Array.isArray(value) && value.length === 1).length,
    leaves.length,
    text,
    ...leaves.map(steadyPartOf),
    ...leaves.map((leaf) => Number(memberOf(leaf, 'time') ?? 0)),
  ];
  return { text, parameters, sentAtMs, rank };
};

/** Whether the plan tests prefer the first sample to the second. */
export const isPreferred = (one: RankedSample, other: RankedSample): boolean => {
  for (const [index, own] of one.rank.entries()) {
    const theirs = other.rank[index] ?? own;
    if (own !== theirs) return typeof own === typeof theirs ? own < theirs : typeof own === 'number';
  }
  return JSON.stringify(one.parameters) < JSON.stringify(other.parameters);
};
