import { useSyncExternalStore } from 'react';

/** A value outside of the component tree that components can subscribe to. */
export interface Observable<Value> {
  readonly get: () => Value;
  readonly set: (value: Value) => void;
  readonly subscribe: (listener: () => void) => () => void;
}

/** Creates an observable value. */
export const observable = <Value>(initial: Value): Observable<Value> => {
  let value = initial;
  const listeners = new Set<() => void>();
  return {
    get: () => value,
    set: (next) => {
      value = next;
      for (const listener of listeners) listener();
    },
    subscribe: (listener) => {
      listeners.add(listener);
      return () => listeners.delete(listener);
    },
  };
};

interface StoredFormat<Value> {
  /** Parses the stored text; null when nothing is stored. */
  readonly parse: (text: string | null) => Value;
  readonly stringify: (value: Value) => string;
}

/** Creates an observable value that this browser stores. Without storage the value lasts as long as the page. */
export const storedObservable = <Value>(key: string, format: StoredFormat<Value>): Observable<Value> => {
  const load = (): Value => {
    try {
      return format.parse(localStorage.getItem(key));
    } catch {
      return format.parse(null);
    }
  };
  const stored = observable(load());
  return {
    ...stored,
    set: (value) => {
      stored.set(value);
      try {
        localStorage.setItem(key, format.stringify(value));
      } catch {
        // The browser refuses to store anything.
      }
    },
  };
};

/** Returns an observable's value and rerenders the component when it changes. */
export const useObservable = <Value>(source: Observable<Value>): Value =>
  useSyncExternalStore(source.subscribe, source.get);
