/**
 * Decides what of a thrown value is stored and logged. An error keeps its type, message, codes, stack and causes. Any
 * other object keeps the values of its `reasonFields`, and only the names of its other fields.
 */
import { limits, stackWithoutSecrets, textWithoutSecrets } from '@spool/contracts';
import { isRecord } from './json.js';

/** The fields in which validators, HTTP APIs and result types say what has failed, and where. */
const reasonFields = [
  ['property', 'field', 'path', 'instancePath'],
  ['message', 'msg', 'errorMessage', 'error_description', 'reason', 'detail', 'constraints'],
  ['type', '_tag', 'code', 'errorCode', 'status', 'statusCode'],
  ['error', 'errors', 'formErrors', 'fieldErrors', 'issues', 'children', 'cause'],
].flat();

export const leftOut = '[left out]';

/** A thrown value can lead to all objects of an application, and reading them would block the event loop. */
const maxObjects = 200;
const maxMembers = 50;
const maxDepth = 16;

/** Getters, proxies and methods are the application's code. Neither an exception nor a rejection may get out. */
export const attempt = <Value>(read: () => Value): Value | undefined => {
  try {
    const value = read();
    if (value instanceof Promise) value.catch(() => undefined);
    return value;
  } catch {
    return undefined;
  }
};

export const memberOf = (value: unknown, name: PropertyKey): unknown =>
  isRecord(value) ? attempt((): unknown => Reflect.get(value, name)) : undefined;

/** The items of a list; none for any other value. */
export const itemsOf = (value: unknown): readonly unknown[] => (Array.isArray(value) ? value : []);

/** Like `instanceof Error`, but also recognises errors from other realms, such as a handler's sandbox. */
export const isError = (thrown: unknown): thrown is Error => thrown instanceof Error || Error.isError(thrown);

/** The name of an error, or its class name if it sets no name. */
export const typeOf = (error: Error): string => {
  const name: unknown = attempt(() => (error.name === 'Error' ? error.constructor.name : error.name));
  const text = typeof name === 'string' || typeof name === 'number' ? String(name) : '';
  return text === '' ? 'Error' : text.slice(0, limits.labelCharacters);
};

/**
 * `using` throws a SuppressedError if a disposal fails after an earlier error. It is known by its name, because a
 * compiler for an older Node builds it from a plain Error.
 */
export const isSuppressedError = (error: unknown): boolean =>
  isError(error) && memberOf(error, 'name') === 'SuppressedError';

/** The cause of a SuppressedError is the earlier error. In some libraries, such as VError, `cause` is a method. */
export const causeOf = (error: unknown): unknown => {
  const earlier = isSuppressedError(error) ? memberOf(error, 'suppressed') : undefined;
  const cause = earlier ?? (isError(error) ? memberOf(error, 'cause') : undefined);
  return typeof cause === 'function' ? undefined : cause;
};

/** What the disposal of a SuppressedError has thrown; undefined for any other value. */
export const disposalErrorOf = (error: unknown): unknown =>
  isSuppressedError(error) ? memberOf(error, 'error') : undefined;

/** Many libraries name the cause of an error only in these properties, which the stack trace omits. */
export const codesOf = (error: Error): [string, unknown][] => {
  const statuses = [error, memberOf(error, 'response')].flatMap((holder) => [
    memberOf(holder, 'status'),
    memberOf(holder, 'statusCode'),
  ]);
  return Object.entries({
    code: memberOf(error, 'code'),
    sqlState: memberOf(error, 'sqlState'),
    status: statuses.find(Number.isInteger),
  }).filter(([, code]) => ['string', 'number'].includes(typeof code) && /^[\w.-]{1,64}$/.test(String(code)));
};

/**
 * The reasons that the message of an error may lack: the `response` of Nest's HttpException, whose message can be just
 * "Bad Request Exception", and the `issues` of a validator such as Valibot.
 */
export const reasonsOf = (error: Error): Readonly<Record<string, unknown>> => {
  const response = memberOf(error, 'response');
  if (typeof memberOf(error, 'getResponse') === 'function' && isRecord(response)) return { response };
  const issues = itemsOf(memberOf(error, 'issues'));
  return issues.length === 0 ? {} : { issues };
};

/** The state of one walk through a thrown value. */
interface Walk {
  objectsLeft: number;
  /** The objects that lead to the current value. */
  readonly holders: object[];
}

const copies = new WeakSet<object>();

const asText = (value: unknown): string =>
  typeof value === 'string' ? value : (JSON.stringify(value) ?? '');

/** A native error, because loggers ask for one. It has no method or getter of the original, which could show more. */
const copyOfError = (error: Error, walk: Walk): Error => {
  const type = typeOf(error);
  const message = asText(reduce(memberOf(error, 'message'), walk));
  const given = memberOf(error, 'stack');
  const stack = typeof given === 'string' ? stackWithoutSecrets(given) : `${type}: ${message}`;
  const requestId = memberOf(error, 'requestId');
  const cause = reduce(causeOf(error), walk);
  const disposalError = reduce(disposalErrorOf(error), walk);
  const fields = {
    ...Object.fromEntries(codesOf(error)),
    ...(typeof requestId === 'string' && { requestId }),
    ...Object.fromEntries(Object.entries(reasonsOf(error)).map(([name, one]) => [name, reduce(one, walk)])),
    ...(cause !== undefined && { cause }),
    ...(disposalError !== undefined && { error: disposalError }),
  };
  const members = itemsOf(memberOf(error, 'errors'));
  const errors = members.length === 0 ? {} : { errors: reduce(members, walk) };
  // Pino takes the type of an error from the name of its class.
  const Copy = Object.defineProperty(class extends Error {}, 'name', { value: type });
  const copy = Object.assign(new Copy(message), fields);
  const toJSON = (): object => ({ type, message, ...fields, ...errors, stack });
  for (const [name, value] of Object.entries({ name: type, stack, toJSON, ...errors }))
    Object.defineProperty(copy, name, { value, writable: true, configurable: true });
  copies.add(copy);
  return copy;
};

/** A model keeps its columns behind getters, and names them in its JSON. */
const fieldNamesOf = (data: object): string[] => {
  const toJSON = memberOf(data, 'toJSON');
  const json = typeof toJSON === 'function' ? attempt((): unknown => Reflect.apply(toJSON, data, [])) : data;
  return isRecord(json) ? Object.keys(json).slice(0, maxMembers) : [];
};

const isListOfTexts = (value: unknown): boolean =>
  Array.isArray(value) && value.every((item) => typeof item === 'string');

const reasonIn = (name: string, value: unknown, walk: Walk): unknown => {
  // A step in a path of Valibot holds the whole input beside its `key`.
  if (name === 'path' && Array.isArray(value))
    return reduce(
      itemsOf(value).map((step) => memberOf(step, 'key') ?? step),
      walk,
    );
  // The texts of class-validator stand under the names of its rules, and those of Zod or Rails under the names of fields.
  const isByField =
    ['errors', 'fieldErrors'].includes(name) &&
    isRecord(value) &&
    !Array.isArray(value) &&
    Object.values(value).every(isListOfTexts);
  if (isRecord(value) && (name === 'constraints' || isByField))
    return Object.fromEntries(fieldNamesOf(value).map((rule) => [rule, reduce(memberOf(value, rule), walk)]));
  return reduce(value, walk);
};

const copyOfData = (data: object, walk: Walk): object => {
  const reasons = reasonFields
    .map((name) => [name, memberOf(data, name)] as const)
    .filter(([, value]) => value !== undefined && typeof value !== 'function')
    .map(([name, value]) => [name, reasonIn(name, value, walk)] as const);
  const others = fieldNamesOf(data).filter((name) => !reasonFields.includes(name));
  return Object.fromEntries<unknown>([...reasons, ...others.map((name) => [name, leftOut] as const)]);
};

const copyOfList = (list: readonly unknown[], walk: Walk): unknown[] => [
  ...Array.from({ length: Math.min(list.length, maxMembers) }, (_, index) => reduce(list[index], walk)),
  ...(list.length > maxMembers ? [leftOut] : []),
];

const reduce = (value: unknown, walk: Walk): unknown => {
  if (typeof value === 'string') return textWithoutSecrets(value);
  if (typeof value === 'bigint' || typeof value === 'symbol') return String(value);
  if (typeof value === 'function' || ArrayBuffer.isView(value)) return leftOut;
  if (!isRecord(value) || copies.has(value)) return value;
  const { holders } = walk;
  if (walk.objectsLeft === 0 || holders.length === maxDepth || holders.includes(value)) return leftOut;
  walk.objectsLeft -= 1;
  holders.push(value);
  const copy = attempt(() => {
    if (isError(value)) return copyOfError(value, walk);
    return Array.isArray(value) ? copyOfList(value, walk) : copyOfData(value, walk);
  });
  holders.pop();
  return copy ?? leftOut;
};

/**
 * Copies a thrown value without the requests, rows and other data that it may hold. An error keeps its type, message,
 * codes, stack and causes, also in its JSON. The worker stores and logs errors in this form.
 *
 * Any other object keeps the values of the fields below, and its other fields appear only by name. For example, the
 * cause `{ code: 'E42', card }` becomes `{"code":"E42","card":"[left out]"}`.
 *
 * - Where: `property`, `field`, `path` and `instancePath`.
 * - Why: `message`, `msg`, `errorMessage`, `error_description`, `reason`, `detail` and `constraints`.
 * - Which kind: `type`, `_tag`, `code`, `errorCode`, `status` and `statusCode`.
 * - What lies below: `error`, `errors`, `formErrors`, `fieldErrors`, `issues`, `children` and `cause`.
 *
 * The same rule applies to the `response` of Nest's `HttpException` and to the `issues` of a validator's error. They
 * get a line of their own in the stored stack, which never changes the error group. A list keeps 50 items, and an
 * object 50 names.
 *
 * `task.logger` makes this copy for you, unless your logger has a method `child`, as pino has. `task.logger` is then
 * that child itself.
 *
 * @see `docs/guides/workers.md#what-a-stored-error-holds`
 */
export const printableError = (thrown: unknown): unknown =>
  reduce(thrown, { objectsLeft: maxObjects, holders: [] });
