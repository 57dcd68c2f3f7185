/**
 * Recognises results that may stand for work which runs only when something calls, reads or subscribes to them. That
 * is a guess: winston's logger is a stream too. So the worker only drops such a result, and completes the task.
 */
import { NotSerializableError } from '../errors.js';
import { assertSerializable, builtInClassOf, isRecord } from '../json.js';
import { interopOf } from './observables.js';

type Members = Readonly<Record<PropertyKey, unknown>>;

/** Why a result that may be unstarted work is not stored. */
export class LazyResultError extends NotSerializableError {
  constructor(what: string) {
    super('/result', `is ${what}. If that is unfinished work, finish it before the handler returns`);
  }
}

const observable = 'an Observable or a Subject, to which the worker does not subscribe';
const generator = 'a generator, which the worker does not iterate';
const stream = 'a stream that has not ended';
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

/**
 * A method's name alone proves little: an entity can have `subscribe`, and a page of an API can iterate over later
 * pages.
 */
const lazinessOfObject = (value: Members): string | undefined => {
  if (has(value, 'toJSON')) return undefined;
  if (has(value, 'subscribe') && (interopOf(value) !== undefined || !hasData(value))) return observable;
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
    : 'an iterable, which the worker does not iterate';
};

const lazinessOf = (value: unknown): string | undefined => {
  if (typeof value === 'function') return 'a function, which the worker does not call';
  return isRecord(value) ? lazinessOfObject(value) : undefined;
};

/** A promise has begun its work, but the query of a database library begins only when something awaits it. */
const lazinessOfItem = (item: unknown): string | undefined =>
  isRecord(item) && has(item, 'then') && builtInClassOf(item) !== 'Promise'
    ? 'a thenable, which the worker does not await'
    : lazinessOf(item);

/**
 * Finds lazy work inside a result. An object's functions and streams do not count, because HTTP responses have those.
 */
const lazinessOfMembers = (result: unknown): string | undefined => {
  if (!isRecord(result)) return undefined;
  const laziness = Array.isArray(result)
    ? result.flat().map(lazinessOfItem).find(Boolean)
    : Object.values(result)
        .flat()
        .map(lazinessOf)
        .find((found) => found === observable || found === generator);
  return laziness === undefined ? undefined : `a collection that holds ${laziness}`;
};

/**
 * The error for a result that may be unstarted work; otherwise null. A result that cannot be stored may also collect
 * such work, as `ids.map(send)` does.
 */
export const lazyResultErrorOf = (result: unknown, isStorable: boolean): LazyResultError | null => {
  try {
    const laziness = lazinessOf(result) ?? (isStorable ? undefined : lazinessOfMembers(result));
    return laziness === undefined ? null : new LazyResultError(laziness);
  } catch {
    // A getter or a proxy has thrown, which says nothing about the handler's work.
    return null;
  }
};
