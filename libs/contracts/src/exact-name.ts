/** A typed search can be a name that the syntax would take apart, such as the thread id `customer:77`. */
import { compileFilter, type FilterPart, formatFilterPart, hasUnknownKey, parseFilter } from './search.js';

/**
 * The names that a whole text may be, the likeliest first. A plain word has none, because it finds its names anyway. A
 * tag such as `type:invoice` must not take the place of that filter, so only a thread id can.
 */
export const exactNamesOf = (text: string): FilterPart[] => {
  if (/^[^\s:"*]*$/.test(text)) return [];
  const trimmed = text.trim();
  const others = parseFilter(text).some(hasUnknownKey) ? ['tag', 'key', 'type'] : [];
  return [
    ...[...new Set([text, trimmed])].map((value) => ({ key: 'thread', value })),
    ...others.map((key) => ({ key, value: trimmed })),
  ].filter((part) => compileFilter(formatFilterPart(part)).issues.length === 0);
};

/** Returns the first of the names that a task has, or else null. */
export const findExactName = async (
  names: readonly FilterPart[],
  search: (query: { q: string; limit: number }) => Promise<{ readonly items: readonly unknown[] }>,
): Promise<FilterPart | null> => {
  for (const part of names)
    if ((await search({ q: formatFilterPart(part), limit: 1 })).items.length > 0) return part;
  return null;
};
