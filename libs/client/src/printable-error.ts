import { withoutUrlPasswords } from '@spool/contracts';
import { attempt, causeOf, isError, itemsOf, memberOf, messageOf, typeOf } from './worker/error-text.js';

const maxCauses = 10;

/** The errors behind an error, such as "Error: connect ECONNREFUSED" behind "fetch failed". */
const causesOf = (error: Error): string[] => {
  const all = new Set([error]);
  // The loop also visits the errors that it adds.
  for (const one of all) {
    const next = [causeOf(one), ...itemsOf(memberOf(one, 'errors'))];
    for (const cause of next) if (isError(cause) && all.size <= maxCauses) all.add(cause);
  }
  return [...all].slice(1).map((cause) => `${typeOf(cause)}: ${messageOf(memberOf(cause, 'message'))}`);
};

const viewOf = (error: Error): Error => {
  // An error with `toJSON` decides for itself what JSON shows.
  if ('toJSON' in error || !Object.isExtensible(error)) return error;
  const causes = 'causes' in error ? [] : causesOf(error);
  const listed = new Map<string | symbol, unknown>(causes.length === 0 ? [] : [['causes', causes]]);
  if (Reflect.getOwnPropertyDescriptor(error, 'message')?.configurable !== false)
    listed.set('message', withoutUrlPasswords(error.message));
  // A copy would lose the private fields of the error. Node's console looks through a proxy, and prints the original.
  return new Proxy(error, {
    ownKeys: () => [...new Set([...listed.keys(), ...Reflect.ownKeys(error)])],
    getOwnPropertyDescriptor: (_, key) =>
      listed.has(key)
        ? { value: listed.get(key), enumerable: true, writable: true, configurable: true }
        : Reflect.getOwnPropertyDescriptor(error, key),
    get: (_, key): unknown => {
      const value: unknown = listed.get(key) ?? Reflect.get(error, key);
      const isMethod = typeof value === 'function' && key !== 'constructor' && !Object.hasOwn(error, key);
      return isMethod ? value.bind(error) : value;
    },
  });
};

/**
 * For a logger that writes its fields as JSON, as winston does, and so prints an error as `{}`. Returns the same error
 * with two more fields in its JSON: its `message`, and the messages of its `causes`. Neither has the password of a URL.
 * Any other value is returned as it is.
 */
export const printableError = (value: unknown): unknown =>
  attempt(() => (isError(value) ? viewOf(value) : undefined)) ?? value;
