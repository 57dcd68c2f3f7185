/**
 * Splits items into batches within a size limit, keeping their order. An oversized item gets its own batch. The items
 * are read lazily.
 */
export const batchesWithin = function* <Item>(
  items: Iterable<Item>,
  limit: number,
  sizeOf: (item: Item) => number,
  largestCount = Infinity,
): Generator<Item[]> {
  let batch: Item[] = [];
  let size = 0;
  for (const item of items) {
    const added = sizeOf(item);
    if (batch.length === largestCount || (batch.length > 0 && size + added > limit)) {
      yield batch;
      batch = [];
      size = 0;
    }
    batch.push(item);
    size += added;
  }
  if (batch.length > 0) yield batch;
};
