/**
 * Detects lazy results, such as functions, streams and Observables, whose work may not have run yet. Detection is only
 * a guess: for example, a winston logger is a stream too. So the worker just drops such a result, and still completes
 * the task.
 */
import { NotSerializableError } from '../errors.js';
import { assertSerializable, builtInClassOf, isRecord } from '../json.js';
import { interopOf } from './observables.js';

type Members = Readonly<Record<PropertyKey, unknown>>;

/** The reason for dropping a lazy result, such as a function or a stream, whose work may not have run. */
export class LazyResultError extends NotSerializableError {
  constructor(what: string) {
    const remedy = what.endsWith(observable)
      ? 'return lastValueFrom(…) of the Observable'
      : 'finish it before the handler returns';
    super('/result', `is ${what}. If that is unfinished work, ${remedy}`);
  }
}

const observable =
  'a Subject, an Observable that is piped from a Subject, or another Observable to which the worker does not subscribe';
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
 * Describes an object if it looks lazy. A method name alone is not enough: a plain entity can have a `subscribe`
 * method, and an API's result page can be iterable.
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

/**
 * Describes an array element if it looks lazy. A thenable such as a database query counts, because it may start only
 * when awaited. A real promise does not, because it is already running.
 */
const lazinessOfItem = (item: unknown): string | undefined =>
  isRecord(item) && has(item, 'then') && builtInClassOf(item) !== 'Promise'
    ? 'a thenable, which the worker does not await'
    : lazinessOf(item);

/**
 * Finds lazy work among the elements or properties of a result. Properties that are functions or streams do not count,
 * because ordinary results such as HTTP responses have them.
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
 * Returns an error if a result may be unstarted work, and otherwise null. If the result cannot be stored, its elements
 * are checked too, to catch results such as `ids.map(send)`.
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
