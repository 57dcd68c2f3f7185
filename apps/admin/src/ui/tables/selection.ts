import { useMemo, useState } from 'react';

interface ShownRows<Row> {
  readonly rows: readonly Row[];
  /** The keys of rows that are still shown, but have left the list. */
  readonly removed: ReadonlySet<string>;
  readonly keyOf: (row: Row) => string;
}

/** Selected rows, by key. */
export interface Selection {
  readonly keys: readonly string[];
  readonly has: (key: string) => boolean;
  readonly setAll: (keys: readonly string[], isSelected: boolean) => void;
  /** Ticks or unticks a row. With `isRange`, it does the same to all rows back to the one that was changed last. */
  readonly toggle: (key: string, isRange: boolean) => void;
  readonly clear: () => void;
}

const none: ReadonlySet<string> = new Set();

/** The keys from one row to another, in either direction. It is only `to` if one of them has left the list. */
const rangeOf = (listed: readonly string[], from: string | null, to: string): readonly string[] => {
  const ends = [from === null ? -1 : listed.indexOf(from), listed.indexOf(to)];
  return ends.includes(-1) ? [to] : listed.slice(Math.min(...ends), Math.max(...ends) + 1);
};

/**
 * Selects rows of a list. The selection survives refreshes, but it ends with its filter, and a row that leaves the list
 * leaves it too. So it contains only rows that are ticked.
 */
export const useSelection = <Row>({ rows, removed, keyOf }: ShownRows<Row>, filter: object): Selection => {
  const filterKey = JSON.stringify(filter);
  const [ticked, setTicked] = useState({ filterKey, keys: none });
  const listed = useMemo(
    () => new Set(rows.map(keyOf).filter((key) => !removed.has(key))),
    [rows, removed, keyOf],
  );
  const isSameFilter = ticked.filterKey === filterKey;
  const keys = isSameFilter ? [...ticked.keys].filter((key) => listed.has(key)) : [];
  const [lastKey, setLastKey] = useState<string | null>(null);
  if (!isSameFilter || keys.length < ticked.keys.size) setTicked({ filterKey, keys: new Set(keys) });
  const setAll: Selection['setAll'] = (changed, isSelected) =>
    setTicked((before) => {
      const after = new Set(before.keys);
      for (const key of changed) {
        if (isSelected) after.add(key);
        else after.delete(key);
      }
      return { ...before, keys: after };
    });
  return {
    keys,
    has: (key) => ticked.keys.has(key),
    setAll,
    toggle: (key, isRange) => {
      // Without a tick, nothing on the screen shows where a range would begin.
      setAll(isRange && keys.length > 0 ? rangeOf([...listed], lastKey, key) : [key], !ticked.keys.has(key));
      setLastKey(key);
    },
    clear: () => setTicked((before) => ({ ...before, keys: none })),
  };
};
