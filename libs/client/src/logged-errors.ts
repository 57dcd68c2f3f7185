/**
 * Prepares errors for a log. The error of an HTTP client holds its request and its response, and a logger would print
 * them with their tokens and cookies.
 *
 * An error reaches the logger as the same object, unless a search finds an HTTP field in it or in what it holds. The
 * search calls no getter, and is bounded. Unread data and an object with headers also count as finds. So does an error
 * that a logger cannot print safely: it is frozen, has its cause behind a getter, or has a `toJSON` that throws.
 */
import { builtInClassOf, isRecord } from './json.js';
import { childLogger, type LogFields, type Logger } from './logger.js';
import {
  attempt,
  classesOf,
  isCall,
  isError,
  isPlain,
  memberOf,
  secretName,
  textOf,
} from './worker/error-text.js';

const httpFields: readonly unknown[] = ['request', 'response', 'config', 'headers'];
/** Secret only in the settings of a call. A request of superagent has the last two. */
const callFields: readonly unknown[] = ['auth', 'header', '_header'];
const causeFields: readonly unknown[] = ['cause', 'errors'];

/** A field can lead to all objects of an application, and reading them would block the event loop. */
const maxValues = 10_000;
/** Objects take turns, so that a long list does not crowd out the small fields beside it. */
const valuesPerTurn = 100;
/** Errors and causes are read first, but a long list of them must leave room for the small fields beside it. */
const valuesKeptForData = 1_000;
const leftOut = '[left out]';

const customInspect = Symbol.for('nodejs.util.inspect.custom');

/** The finished copies of errors and class instances. If a method returns such a copy, it needs no second search. */
const finished = new WeakSet<object>();

/** What the logger gets in place of an object. Later calls of getters share it, so that a cycle stays a cycle. */
type Copies = Map<unknown, object | typeof leftOut>;

interface Member {
  readonly key: unknown;
  readonly value?: unknown;
  readonly isEnumerable: boolean;
  /** A getter has no `value`. Calling it could consume a response, so only the logger may ask for that. */
  readonly isGetter?: boolean;
}

/** An object that can be reached from the logged error. */
interface Part {
  readonly original: object;
  readonly holders: Part[];
  /** Those that have been read, without the HTTP fields. */
  readonly members: Member[];
  /** Null once all members have been read. */
  unread: Iterator<Member, undefined> | null;
  hasHttpField: boolean;
  /** True for an error that a logger cannot print safely, and for the holder of an object that has a copy already. */
  needsCopy: boolean;
}

const isPropertyKey = (key: unknown): key is string | symbol =>
  typeof key === 'string' || typeof key === 'symbol';

/** Listing all keys of a long array would take longer than the whole search. */
const keysOf = (value: object): (string | symbol)[] => {
  if (!Array.isArray(value)) return Reflect.ownKeys(value);
  return value.length > maxValues
    ? Array.from({ length: maxValues + 1 }, (_, index) => String(index))
    : Reflect.ownKeys(value).filter((key) => key !== 'length');
};

/** Includes the getters of an error's classes, which fail on a copy if they read private fields. */
function* membersOf(value: object): Generator<Member, undefined> {
  if (value instanceof Map || value instanceof Set) {
    for (const [key, item] of value.entries()) yield { key, value: item, isEnumerable: true };
    return;
  }
  const isOfError = isError(value);
  const seen = new Set<PropertyKey>();
  for (const owner of isOfError ? [value, ...classesOf(value)] : [value])
    for (const key of keysOf(owner)) {
      if (seen.has(key)) continue;
      seen.add(key);
      const found = Reflect.getOwnPropertyDescriptor(owner, key);
      const isEnumerable = found?.enumerable === true;
      if (found?.get === undefined) {
        if (owner === value) yield { key, value: found?.value, isEnumerable };
      } else if (isOfError || isEnumerable) yield { key, isEnumerable, isGetter: true };
    }
}

const isHttpField = (holder: object, { key, value, isGetter = false }: Member): boolean => {
  if (!httpFields.includes(key)) return callFields.includes(key) && isCall(holder);
  // In other data, a text or a number under such a name is no part of a call.
  if (!isError(holder)) return isGetter || isRecord(value);
  // The `response` of Nest's HttpException is what the application itself says about the error.
  if (key === 'response' && 'getResponse' in holder) return false;
  return isGetter || (value !== undefined && value !== null);
};

/** Whether an object keeps headers behind a getter or a method, as a Response, got's options and Node's requests do. */
const hidesHeaders = (value: object): boolean =>
  !isError(value) && !isPlain(value) && ('headers' in value || 'getHeaders' in value);

/** Reads the next members of an object, and returns how many it has read. */
const takeTurn = (part: Part, link: (member: Member) => void): number => {
  const { original } = part;
  if (hidesHeaders(original)) Object.assign(part, { hasHttpField: true, unread: null });
  // Pino cannot mark a frozen error.
  if (isError(original) && !Object.isExtensible(original)) part.needsCopy = true;
  for (let read = 0; read < valuesPerTurn; read += 1) {
    const member = part.unread?.next().value;
    if (member === undefined) {
      part.unread = null;
      return read;
    }
    part.needsCopy ||= member.isGetter === true && causeFields.includes(member.key) && isError(original);
    if (isHttpField(original, member)) part.hasHttpField = true;
    else {
      part.members.push(member);
      attempt(() => link(member));
    }
  }
  return valuesPerTurn;
};

/** Finds the objects that an error leads to, errors and causes first, and marks those that cannot be logged as they are. */
const partsOf = (root: object, copies: Copies): Part[] => {
  const parts = new Map<object, Part>();
  const causes: Part[] = [];
  const data: Part[] = [];
  const partOf = (original: object, line: Part[]): Part => {
    let part = parts.get(original);
    if (part === undefined) {
      const unread = membersOf(original);
      part = { original, holders: [], members: [], unread, hasHttpField: false, needsCopy: false };
      parts.set(original, part);
      line.push(part);
    }
    return part;
  };
  partOf(root, causes);
  for (let room = maxValues; room > 0;) {
    const line = data.length === 0 || (causes.length > 0 && room > valuesKeptForData) ? causes : data;
    const part = line.shift();
    if (part === undefined) break;
    const link = ({ key, value }: Member): void => {
      if (!isRecord(value) || ArrayBuffer.isView(value) || finished.has(value)) return;
      if (copies.has(value)) part.needsCopy = true;
      else partOf(value, isError(value) || causeFields.includes(key) ? causes : data).holders.push(part);
    };
    const read = attempt(() => takeTurn(part, link));
    room -= read ?? 0;
    if (read !== undefined && part.unread !== null) line.push(part);
  }
  return [...parts.values()];
};

const define = (copy: object, key: PropertyKey, value: unknown, enumerable = false): unknown => {
  Reflect.defineProperty(copy, key, { value, enumerable, writable: true, configurable: true });
  return value;
};

/** An object that only wraps errors, as the `Cause` of Effect does, is no client. */
const wrapsErrors = ({ members, hasHttpField }: Part): boolean =>
  !hasHttpField && members.every(({ key, value }) => key === '_tag' || isError(value));

/** Winston formats a line later if its transport is busy. A `toJSON` that throws would then end the process. */
const failsAsJson = ({ original }: Part): boolean => {
  const toJSON = isError(original) ? memberOf(original, 'toJSON') : undefined;
  return (
    typeof toJSON === 'function' &&
    attempt((): unknown[] => [Reflect.apply(toJSON, original, [])]) === undefined
  );
};

const hasSecret = ({ members }: Part): boolean =>
  members.some(({ key, isEnumerable }) => isEnumerable && typeof key === 'string' && secretName.test(key));

/** An object of another class that may be an HTTP client is left out, because it may keep more of the call. */
const emptyLike = ({ original, members, unread }: Part, mayBeClient: boolean): object | typeof leftOut => {
  if (unread !== null && members.length === 0) return leftOut;
  if (Array.isArray(original)) return [];
  if (original instanceof Map) return new Map();
  if (original instanceof Set) return new Set();
  if (isPlain(original) && builtInClassOf(original) === 'Object') return {};
  if (!isError(original) && (mayBeClient || builtInClassOf(original) !== 'Object')) return leftOut;
  // Loggers ask whether an error is native, and not only for its prototype.
  const copy = isError(original) ? new Error() : {};
  Reflect.deleteProperty(copy, 'stack');
  Reflect.setPrototypeOf(copy, Reflect.getPrototypeOf(original));
  return copy;
};

const withHolders = (parts: readonly Part[]): Set<Part> => {
  const all = new Set(parts);
  // The loop also visits the parts that it adds.
  for (const { holders } of all) for (const holder of holders) all.add(holder);
  return all;
};

const fill = (copy: object, { original, members, unread }: Part, copies: Copies): void => {
  const mark = {
    key: Array.isArray(copy) ? String(members.length) : '...',
    value: leftOut,
    isEnumerable: true,
  };
  const all: readonly Member[] = unread === null ? members : [...members, mark];
  for (const { key, value, isEnumerable, isGetter } of all) {
    const shown = copies.get(value) ?? value;
    if (copy instanceof Map) copy.set(key, shown);
    else if (copy instanceof Set) copy.add(shown);
    else if (isPropertyKey(key) && isGetter !== true) define(copy, key, shown, isEnumerable);
    else if (isPropertyKey(key)) {
      // The console asks for a cause, but prints it only if it then finds a value in place of the getter.
      const set = (given: unknown): unknown => define(copy, key, given, isEnumerable);
      const get = (): unknown => set(withoutHttpFields(memberOf(original, key), copies));
      Reflect.defineProperty(copy, key, { get, set, enumerable: isEnumerable, configurable: true });
    }
  }
  if (unread === null) return;
  // The unread members may include the methods that hide the others.
  for (const key of ['toJSON', customInspect]) {
    const own = Reflect.getOwnPropertyDescriptor(original, key);
    if (typeof own?.value === 'function') define(copy, key, own.value, own.enumerable);
  }
};

/** Keeps the methods of a copy from bringing the HTTP fields back, and from failing for want of private fields. */
const shield = (copy: object, original: object, copies: Copies, leadsToHttp: boolean): void => {
  for (const key of httpFields)
    if (isPropertyKey(key) && key in copy && !Object.hasOwn(copy, key)) define(copy, key, undefined);
  // Serializers call any method of an error. Data can be thousands of objects, and is only printed.
  const inherited = isError(copy) ? classesOf(copy).flatMap((owner) => Reflect.ownKeys(owner)) : ['toString'];
  for (const key of new Set(['toJSON', customInspect, ...inherited])) {
    const owner = [copy, ...classesOf(copy)].find((one) => Object.hasOwn(one, key)) ?? copy;
    const method: unknown = Reflect.getOwnPropertyDescriptor(owner, key)?.value;
    // Effect prints an error without its fields if the `toString` is not that of all errors.
    if (typeof method !== 'function' || key === 'constructor' || method === Error.prototype.toString)
      continue;
    // Pino uses the `toJSON` of an error only if it is enumerable, and calls it on an object of its own.
    const isListed = key === 'toJSON' && !leadsToHttp && Object.keys(owner).includes(key);
    const shielded = function (this: object, ...given: unknown[]): unknown {
      const call = (target: object): unknown => Reflect.apply(method, target, given);
      // The text for the console cannot be filtered. The copy as an answer means "print it as usual".
      if (key === customInspect) {
        const text = owner === copy || leadsToHttp ? undefined : attempt(() => call(copy));
        return text ?? (isError(copy) || leadsToHttp ? copy : leftOut);
      }
      const [answer] = attempt(() => [call(isListed ? this : copy)]) ?? [attempt(() => call(original))];
      return withoutHttpFields(answer, copies);
    };
    define(copy, key, shielded, isListed);
  }
  finished.add(copy);
};

/** Copies the objects that lead to a find. The original never changes, because listeners get it too. */
const withoutHttpFields = (error: unknown, copies: Copies): unknown => {
  if (!isRecord(error) || ArrayBuffer.isView(error) || finished.has(error)) return error;
  const parts = copies.has(error) ? [] : partsOf(error, copies);
  const filtered = withHolders(parts.filter(({ hasHttpField }) => hasHttpField));
  const unread = parts.filter((part) => part.unread !== null);
  const unsafe = parts.filter((part) => part.needsCopy || (!filtered.has(part) && failsAsJson(part)));
  const changed = withHolders([...filtered, ...unread, ...unsafe]);
  // Unread data can hide the headers of a client, so a secret's name must then be enough.
  const clients = unread.length === 0 ? filtered : withHolders([...filtered, ...parts.filter(hasSecret)]);
  for (const part of changed)
    copies.set(
      part.original,
      attempt(() => emptyLike(part, clients.has(part) && !wrapsErrors(part))) ?? leftOut,
    );
  for (const part of changed) {
    const copy = copies.get(part.original);
    if (typeof copy !== 'object') continue;
    fill(copy, part, copies);
    if (isError(copy) || (builtInClassOf(copy) === 'Object' && !isPlain(copy)))
      shield(copy, part.original, copies, filtered.has(part));
  }
  return copies.get(error) ?? error;
};

/** An error with only the name, the message and the stack of another. */
const bareError = (error: unknown): Error => {
  const bare = new Error();
  for (const key of ['name', 'message', 'stack']) define(bare, key, textOf(memberOf(error, key) ?? ''));
  return bare;
};

/** A serializer can throw, for example if it expects an HTTP field. The line is then written with less of its errors. */
const write = (fields: LogFields, message: string, log: Logger['error']): void => {
  const entries = Object.entries({ ...fields });
  const errors = entries.filter(([, value]) => attempt(() => isError(value)));
  const fieldsWith = (show: (error: unknown) => unknown): LogFields => ({
    ...fields,
    ...Object.fromEntries(errors.map(([name, error]) => [name, show(error)])),
  });
  try {
    log(
      fieldsWith((error) => withoutHttpFields(error, new Map())),
      message,
    );
  } catch (refusal) {
    if (errors.length === 0) throw refusal;
    try {
      log(fieldsWith(bareError), message);
    } catch {
      const stacks = errors.map(([, error]) => bareError(error).stack);
      log(
        Object.fromEntries(entries.filter((one) => !errors.includes(one))),
        [message, ...stacks].join('\n'),
      );
    }
  }
};

/** A logger whose lines, and those of its children, show errors without their HTTP requests and responses. */
export const guardedLogger = (logger: Logger): Logger => {
  const at = (level: Exclude<keyof Logger, 'child'>) => (fields: LogFields, message: string) =>
    write(fields, message, (...line) => logger[level](...line));
  const child = (context: LogFields): Logger => guardedLogger(childLogger(logger, context));
  return { debug: at('debug'), info: at('info'), warn: at('warn'), error: at('error'), child };
};
