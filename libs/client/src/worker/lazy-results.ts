/** Recognises results that stand for work which runs only when something calls, reads or subscribes to them. */
import { assertSerializable, builtInClassOf, isRecord } from '../json.js';

type Members = Readonly<Record<PropertyKey, unknown>>;

class LazyResultError extends TypeError {
  override readonly name: string = 'LAZY_RESULT';

  constructor(what: string) {
    super(`The result is ${what}`);
  }
}

const observable = 'an Observable, to which nothing subscribes. Return lastValueFrom(observable) instead.';
const generator = 'a generator, which nothing iterates. Do the work in an async function instead.';
const stream = 'a stream that has not ended. Await its end, for example with pipeline().';
const byBuiltInClass: ReadonlyMap<string, string> = new Map([
  ['Generator', generator],
  ['AsyncGenerator', generator],
  ['Iterator Helper', generator],
  ['Observable', observable],
  ['ReadableStream', stream],
  ['WritableStream', stream],
  ['TransformStream', stream],
]);

const has = (value: Members, method: PropertyKey): boolean => typeof value[method] === 'function';

const hasData = (value: Members): boolean =>
  Object.values(value).some((member) => typeof member !== 'function');

const isSerializable = (value: unknown): boolean => {
  try {
    assertSerializable(value, '');
    return true;
  } catch {
    return false;
  }
};

/** A name of a method proves little: an entity can have `subscribe`, and a page of an API can iterate over later pages. */
const lazinessOfObject = (value: Members): string | undefined => {
  if (has(value, 'toJSON')) return undefined;
  if (has(value, 'subscribe')) {
    const mark: unknown = Reflect.get(Symbol, 'observable');
    if (has(value, '@@observable') || (typeof mark === 'symbol' && has(value, mark)) || !hasData(value))
      return observable;
  }
  if (has(value, 'pipe')) {
    const hasEnded = value['readableEnded'] ?? value['writableFinished'];
    if (typeof hasEnded === 'boolean') return hasEnded ? undefined : stream;
  }
  const builtInClass = builtInClassOf(value);
  if (byBuiltInClass.has(builtInClass)) return byBuiltInClass.get(builtInClass);
  // A compiler for an old target turns a generator into a plain object.
  const isIterator = builtInClass === 'Object' && has(value, 'next') && has(value, Symbol.iterator);
  if (!isIterator && !has(value, Symbol.asyncIterator)) return undefined;
  return hasData(value) && isSerializable(value)
    ? undefined
    : 'an iterable, which nothing iterates. Loop over it in the handler instead.';
};

const lazinessOf = (value: unknown): string | undefined => {
  if (typeof value === 'function') return 'a function, which nothing calls. Call it, and return its result.';
  return isRecord(value) ? lazinessOfObject(value) : undefined;
};

/** Returns a result, or throws if its work has not run. */
export const unlessLazy = (result: unknown): unknown => {
  const laziness = lazinessOf(result);
  if (laziness !== undefined) throw new LazyResultError(laziness);
  return result;
};

/** A promise has begun its work, but the query of a database library begins only when something awaits it. */
const lazinessOfItem = (item: unknown): string | undefined =>
  isRecord(item) && has(item, 'then') && builtInClassOf(item) !== 'Promise'
    ? 'a thenable, which nothing awaits. Return Promise.all(items) instead.'
    : lazinessOf(item);

/**
 * The error for a result that cannot be stored because it collects work, as `ids.map(send)` does; otherwise null.
 * Functions and streams in an object do not count, because the response of an HTTP library has them.
 */
export const lazyMemberErrorOf = (result: unknown): Error | null => {
  if (!isRecord(result)) return null;
  try {
    const laziness = Array.isArray(result)
      ? result.flat().map(lazinessOfItem).find(Boolean)
      : Object.values(result)
          .flat()
          .map(lazinessOf)
          .find((found) => found === observable || found === generator);
    return laziness === undefined ? null : new LazyResultError(`a collection that holds ${laziness}`);
  } catch {
    // A getter has thrown, which is also why the result cannot be stored.
    return null;
  }
};
