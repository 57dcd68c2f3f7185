/** Counts how many leading items fit within a total size. The first item always counts, even if it is too large. */
export const countWithin = <Item>(
  items: readonly Item[],
  limit: number,
  sizeOf: (item: Item) => number,
): number => {
  let size = 0;
  const excess = items.findIndex((item, index) => {
    size += sizeOf(item);
    return index > 0 && size > limit;
  });
  return excess === -1 ? items.length : excess;
};

/** The ids of records, in order. */
export const idsOf = (records: Iterable<{ readonly id: string }>): string[] =>
  [...records].map(({ id }) => id);

/** Indexes items by a unique key. */
export const indexBy = <Item, Key>(items: Iterable<Item>, keyOf: (item: Item) => Key): Map<Key, Item> => {
  const index = new Map<Key, Item>();
  for (const item of items) index.set(keyOf(item), item);
  return index;
};

export const dropOldest = (map: Map<string, unknown>, limit: number): void => {
  const [oldest] = map.keys();
  if (map.size > limit && oldest !== undefined) map.delete(oldest);
};

/**
 * A cache that empties itself when a new key would exceed its size. Dropping only the first entry would be slow,
 * because V8 walks over all deleted entries.
 */
export class BoundedMap<Key, Value> extends Map<Key, Value> {
  constructor(private readonly maxSize: number) {
    super();
  }

  override set(key: Key, value: Value): this {
    if (this.size >= this.maxSize && !this.has(key)) this.clear();
    return super.set(key, value);
  }
}

/** The first `count` items in the order of `compare`. Unlike a sort, it takes about one comparison for each item. */
export const firstInOrder = <Item>(
  items: Iterable<Item>,
  count: number,
  compare: (left: Item, right: Item) => number,
): Item[] => {
  let kept: Item[] = [];
  let last: Item | undefined;
  for (const item of items) {
    if (last === undefined || compare(item, last) < 0) kept.push(item);
    if (kept.length < 2 * count) continue;
    kept = kept.sort(compare).slice(0, count);
    last = kept.at(-1);
  }
  return kept.sort(compare).slice(0, count);
};
