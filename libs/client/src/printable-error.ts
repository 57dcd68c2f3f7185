import { withoutUrlPasswords } from '@spool/contracts';
import {
  attempt,
  causeOf,
  classesOf,
  isError,
  itemsOf,
  memberOf,
  messageOf,
  typeOf,
} from './worker/error-text.js';

const maxCauses = 10;

/** The messages of an error's causes, such as "Error: connect ECONNREFUSED" behind "fetch failed". */
const causesOf = (error: Error): string[] => {
  const all = new Set<unknown>([error]);
  // The loop also visits the causes that it adds.
  for (const one of all)
    for (const next of [causeOf(one), ...itemsOf(isError(one) && memberOf(one, 'errors'))])
      if (all.size <= maxCauses && next !== undefined) all.add(next);
  return [...all].slice(1).flatMap((cause) => {
    const message = memberOf(cause, 'message') ?? cause;
    // Data stays out, because a logger cannot redact a field inside a text.
    if (typeof message !== 'string') return [];
    return isError(cause) ? `${typeOf(cause)}: ${messageOf(message)}` : messageOf(message);
  });
};

/** A native error of the same class, because loggers ask for both. The original must not change: listeners get it too. */
const copyOf = (error: Error): Error => {
  const copy = new Error();
  const define = (key: PropertyKey, value: unknown, enumerable = false): boolean =>
    Reflect.defineProperty(copy, key, { value, enumerable, writable: true, configurable: true });
  Reflect.setPrototypeOf(copy, Reflect.getPrototypeOf(error));
  for (const owner of [error, ...classesOf(error)].toReversed())
    for (const key of owner === Error.prototype ? [] : Reflect.ownKeys(owner)) {
      const { enumerable, ...found } = Reflect.getOwnPropertyDescriptor(owner, key) ?? {};
      const method: unknown = 'value' in found && key !== 'constructor' ? found.value : undefined;
      // The getters and methods of a class may read private fields, which only the original has.
      if ('get' in found && key !== 'stack')
        Reflect.defineProperty(copy, key, {
          get: () => memberOf(error, key),
          enumerable: enumerable === true,
          configurable: true,
        });
      else if (owner === error) define(key, memberOf(error, key), enumerable);
      else if (typeof method === 'function') define(key, method.bind(error));
    }
  define('message', withoutUrlPasswords(error.message), true);
  const causes = 'causes' in error ? [] : causesOf(error);
  if (causes.length > 0) define('causes', causes, true);
  define(Symbol.for('nodejs.util.inspect.custom'), () => error);
  return copy;
};

/**
 * For a logger that writes its fields as JSON, as winston does, and so prints an error as `{}`. Returns a copy of the error
 * with two more fields in its JSON: its `message`, and the messages of its `causes`. Neither has the password of a URL.
 * Node's console prints the original. An error with `toJSON`, and any other value, is returned as it is.
 */
export const printableError = (value: unknown): unknown =>
  attempt(() => (isError(value) && !('toJSON' in value) ? copyOf(value) : undefined)) ?? value;
