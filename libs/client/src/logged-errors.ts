/**
 * Prepares errors for a log. The error of an HTTP client holds its request and its response, and a logger would print
 * them with their tokens and cookies.
 */
import { builtInClassOf, isRecord } from './json.js';
import { childLogger, type LogFields, type Logger } from './logger.js';
import { isError } from './worker/error-text.js';

const httpFields: readonly PropertyKey[] = ['request', 'response', 'config', 'headers'];

/** Limits, because a field can lead to all objects of an application, and a getter can make new errors without end. */
const maxObjects = 10_000;
const maxObjectsWithErrors = 100_000;

const customInspect = Symbol.for('nodejs.util.inspect.custom');

/** The copies of errors. Searching one again would call its `toJSON`, which searches in turn. */
const finished = new WeakSet<object>();

interface Member {
  readonly key: unknown;
  readonly value: unknown;
  readonly isEnumerable: boolean;
}

/** An object that can be reached from the logged error. */
interface Part {
  readonly holders: Part[];
  /** All but the HTTP fields. */
  members: readonly Member[];
  needsCopy: boolean;
}

/** Getters, proxies and methods are the application's code, and their exceptions must not cost the log line. */
const attempt = <Value>(read: () => Value): Value | undefined => {
  try {
    return read();
  } catch {
    return undefined;
  }
};

const isPropertyKey = (key: unknown): key is string | symbol =>
  typeof key === 'string' || typeof key === 'symbol';

const prototypesOf = (value: object): object[] => {
  const prototype = Reflect.getPrototypeOf(value);
  return prototype === null ? [] : [prototype, ...prototypesOf(prototype)];
};

const isPlain = (value: object): boolean => prototypesOf(value).length <= 1;

/** Includes the getters of an error's classes, which fail on a copy if they read private fields. */
const membersOf = (value: object): Member[] => {
  if (value instanceof Map || value instanceof Set)
    return [...value.entries()].map(([key, item]: unknown[]) => ({ key, value: item, isEnumerable: true }));
  const members = new Map<PropertyKey, Member>();
  for (const owner of isError(value) ? [value, ...prototypesOf(value).slice(0, -1)] : [value])
    for (const key of Reflect.ownKeys(owner)) {
      const { get, enumerable = false } = Reflect.getOwnPropertyDescriptor(owner, key) ?? {};
      const isRead = get === undefined ? owner === value : enumerable || isError(value);
      if (isRead && !members.has(key))
        members.set(key, {
          key,
          value: attempt((): unknown => Reflect.get(value, key)),
          isEnumerable: enumerable,
        });
    }
  return [...members.values()];
};

const isHttpField = (holder: object, { key, value }: Member): boolean => {
  if (!isPropertyKey(key) || !httpFields.includes(key)) return false;
  // In other data, a text or a number under such a name is no part of a call.
  if (!isError(holder)) return isRecord(value);
  // The `response` of Nest's HttpException is what the application itself says about the error.
  return value !== undefined && value !== null && !(key === 'response' && 'getResponse' in holder);
};

/** Whether an object keeps headers behind a getter or a method, as a Response, got's options and Node's requests do. */
const hidesHeaders = (value: object): boolean =>
  !isError(value) && !isPlain(value) && ('headers' in value || 'getHeaders' in value);

const call = (target: object, method: string): unknown => {
  const found: unknown = Reflect.get(target, method);
  return typeof found === 'function' ? Reflect.apply(found, target, []) : undefined;
};

/** Finds the objects that an error leads to, and marks those that have an HTTP field themselves. */
const partsOf = (root: object): Map<object, Part> => {
  const parts = new Map<object, Part>([[root, { holders: [], members: [], needsCopy: false }]]);
  const link = (holder: Part, value: unknown): void => {
    if (!isRecord(value) || ArrayBuffer.isView(value) || finished.has(value)) return;
    if (!parts.has(value) && parts.size < (isError(value) ? maxObjectsWithErrors : maxObjects))
      parts.set(value, { holders: [], members: [], needsCopy: false });
    parts.get(value)?.holders.push(holder);
  };
  // The loop also visits the parts that it adds.
  for (const [value, part] of parts)
    attempt(() => {
      part.needsCopy = hidesHeaders(value);
      if (part.needsCopy) return;
      const members = membersOf(value);
      part.members = members.filter((member) => !isHttpField(value, member));
      // Pino marks each error while it writes it, and so throws for a frozen error.
      part.needsCopy =
        part.members.length < members.length || (isError(value) && !Object.isExtensible(value));
      for (const member of part.members) attempt(() => link(part, member.value));
      // Only `toJSON` can show what private fields hold.
      if (isError(value) && !part.needsCopy) link(part, call(value, 'toJSON'));
    });
  return parts;
};

const define = (copy: object, key: PropertyKey, value: unknown, enumerable = false): void =>
  void Reflect.defineProperty(copy, key, { value, enumerable, writable: true, configurable: true });

/** Makes a native error, because loggers ask for more than the prototype. */
const emptyErrorLike = (original: Error): Error => {
  const copy = new Error();
  delete copy.stack;
  Reflect.setPrototypeOf(copy, Reflect.getPrototypeOf(original));
  return copy;
};

/** Null for an object of another class, which is left out: only its class knows what may be printed of it. */
const emptyLike = (value: object): object | null => {
  if (isError(value)) return emptyErrorLike(value);
  if (Array.isArray(value)) return [];
  if (value instanceof Map) return new Map();
  if (value instanceof Set) return new Set();
  return isPlain(value) && builtInClassOf(value) === 'Object' ? {} : null;
};

const add = (copy: object, { key, value, isEnumerable }: Member): void => {
  if (copy instanceof Map) copy.set(key, value);
  else if (copy instanceof Set) copy.add(value);
  else if (Array.isArray(copy) && key === 'length') copy.length = Number(value);
  else if (isPropertyKey(key)) define(copy, key, value, isEnumerable);
};

/** Keeps the class of a copy from bringing the HTTP fields back, and from failing for want of its private fields. */
const shield = (copy: object, original: object): void => {
  for (const key of [...httpFields, customInspect])
    if (key in copy && (key === customInspect || !Object.hasOwn(copy, key))) define(copy, key, undefined);
  for (const method of ['toJSON', 'toString']) {
    const own: unknown = Reflect.get(copy, method);
    if (typeof own !== 'function') continue;
    const answer = (): unknown =>
      attempt((): unknown => Reflect.apply(own, copy, [])) ?? attempt(() => call(original, method));
    define(copy, method, () => withoutHttpFields(answer()));
  }
  finished.add(copy);
};

/**
 * Returns a copy of an error without the HTTP fields, also in the errors and the data that it holds. An error without
 * such fields is returned as it is. The original never changes, because listeners get it too.
 */
const withoutHttpFields = (error: unknown): unknown => {
  if (!isRecord(error) || finished.has(error)) return error;
  const parts = partsOf(error);
  const changed = new Set([...parts.values()].filter(({ needsCopy }) => needsCopy));
  for (const { holders } of changed) for (const holder of holders) changed.add(holder);
  const copies = new Map<unknown, object | null>();
  for (const [value, part] of parts) if (changed.has(part)) copies.set(value, emptyLike(value));
  for (const [original, { members }] of parts) {
    const copy = copies.get(original);
    if (copy === undefined || copy === null) continue;
    for (const member of members) {
      const copied = copies.get(member.value);
      if (copied !== null) add(copy, { ...member, value: copied ?? member.value });
    }
    if (isError(copy)) shield(copy, original);
  }
  return copies.has(error) ? (copies.get(error) ?? undefined) : error;
};

const printable = (fields: LogFields): LogFields => {
  const copy = { ...fields };
  for (const [name, value] of Object.entries(copy))
    if (attempt(() => isError(value))) copy[name] = withoutHttpFields(value);
  return copy;
};

/** A logger whose lines, and those of its children, show errors without their HTTP requests and responses. */
export const guardedLogger = (logger: Logger): Logger => {
  const at = (level: Exclude<keyof Logger, 'child'>) => (fields: LogFields, message: string) =>
    logger[level](printable(fields), message);
  const child = (context: LogFields): Logger => guardedLogger(childLogger(logger, context));
  return { debug: at('debug'), info: at('info'), warn: at('warn'), error: at('error'), child };
};
