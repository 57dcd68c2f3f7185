/** Runs an Observable that a handler returns, without a dependency on RxJS. */
import { isRecord } from '../json.js';

interface Observer {
  next(value: unknown): void;
  error(error: unknown): void;
  complete(): void;
}

interface Observable {
  subscribe(observer: Observer): { unsubscribe(): void };
}

/**
 * Returns the interop method that Observable libraries use to recognise each other's objects. Its key is
 * `@@observable`, or `Symbol.observable` if a polyfill defines that.
 */
export const interopOf = (value: Readonly<Record<PropertyKey, unknown>>): Function | undefined => {
  const symbol: unknown = Reflect.get(Symbol, 'observable');
  const method = value['@@observable'] ?? (typeof symbol === 'symbol' ? value[symbol] : undefined);
  return typeof method === 'function' ? method : undefined;
};

/**
 * Whether a value is an Observable that the worker should subscribe to. Subjects (which have `next`) and stores (whose
 * interop method returns another object) are excluded: they report work that runs elsewhere, and may never end. RxJS
 * makes a Subject of every pipe from a Subject, so those are excluded too. An object with `toJSON` is data.
 */
export const isObservable = (value: unknown): value is Observable => {
  try {
    if (!isRecord(value) || typeof value['subscribe'] !== 'function') return false;
    return !('next' in value) && !('toJSON' in value) && interopOf(value)?.call(value) === value;
  } catch {
    // A proxy can throw for a property that it does not know.
    return false;
  }
};

/** Subscribes once, and resolves with the last value, or undefined if there is none. An abort unsubscribes and rejects. */
export const lastValueOf = async (observable: Observable, signal: AbortSignal): Promise<unknown> => {
  signal.throwIfAborted();
  let onAbort = (): void => undefined;
  let subscription: ReturnType<Observable['subscribe']> | undefined;
  try {
    return await new Promise((resolve, reject) => {
      let last: unknown;
      onAbort = () => reject(signal.reason);
      signal.addEventListener('abort', onAbort);
      subscription = observable.subscribe({
        next: (value) => void (last = value),
        error: reject,
        complete: () => (signal.aborted ? onAbort() : resolve(last)),
      });
    });
  } finally {
    signal.removeEventListener('abort', onAbort);
    if (signal.aborted) subscription?.unsubscribe();
  }
};
