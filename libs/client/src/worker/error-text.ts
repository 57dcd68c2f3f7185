/** Prints what a handler has thrown. */
import {
  limits,
  shortenStack,
  stackWithoutUrlPasswords,
  utf8Bytes,
  withoutUrlPasswords,
} from '@spool/contracts';
import { builtInClassOf, isRecord } from '../json.js';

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

/** The name of an error, or its class name if it sets no name. */
export const typeOf = (error: Error): string => {
  const name = attempt(() => (error.name === 'Error' ? error.constructor.name : textOf(error.name))) ?? '';
  return name === '' ? 'Error' : name.slice(0, limits.labelCharacters);
};

const callFields = new Set(['config', 'request', 'response', 'options']);
/** Node and superagent keep headers under other names too. */
const secretFields = new Set(['headers', 'auth', 'header', '_header', 'rawHeaders']);
const secretFieldInJson = new RegExp(`"(?:${[...secretFields].join('|')})":`);

export const secretName =
  /token|secret|passw|credential|(?:api|access|private)[-_]?key|^auth$|authorization/i;

const hasField = (data: unknown, pattern: RegExp): boolean =>
  isRecord(data) && Object.keys(data).some((name) => pattern.test(name));

/** A handler can throw the settings of a call by themselves, such as the `config` of an error of axios. */
export const isCall = (data: object): boolean => 'url' in data && 'method' in data;

/** JSON without the headers and credentials of calls. Outside an error or a call, `auth` may be the reason itself. */
const jsonWithoutSecrets = (data: unknown): string => {
  const isInCall = new Map<unknown, boolean>();
  return JSON.stringify(data, function (this: object, key, value: unknown) {
    const isInside = isInCall.get(this) === true || isCall(this);
    // Many APIs explain a refusal in `header`. Superagent keeps its own beside `req`.
    const isOfCall =
      key === 'header'
        ? 'req' in this || isCall(this) || (isInside && hasField(value, secretName))
        : isInside;
    if (secretFields.has(key) && (isOfCall || hasField(value, /authorization|cookie/i))) return undefined;
    // `value` is what `toJSON` has returned, so only the holder shows whether it was an error.
    if (isRecord(value)) isInCall.set(value, isInside || callFields.has(key) || isError(memberOf(this, key)));
    return value;
  });
};

export const textOf = (thrown: unknown): string => {
  if (typeof thrown === 'string') return thrown;
  try {
    // A replacer is several times slower, and most data needs none.
    const text = JSON.stringify(thrown) ?? String(thrown);
    return secretFieldInJson.test(text) ? jsonWithoutSecrets(thrown) : text;
  } catch {
    return 'Something was thrown that has no text.';
  }
};

/** The text to report. Spool could not recognise a URL whose password the cut has split from its host. */
export const messageOf = (thrown: unknown): string =>
  withoutUrlPasswords(textOf(thrown)).slice(0, limits.errorMessageBytes);

/** Like `instanceof Error`, but also recognises errors from other realms, such as a handler's sandbox. */
export const isError = (thrown: unknown): thrown is Error =>
  thrown instanceof Error || builtInClassOf(thrown) === 'Error';

const maxCauseDepth = 5;
const maxCauses = 10;
const causeBytes = 2_000;

const maxSkippedCauses = 1_000;

/** In some libraries, such as VError, `cause` is a method. */
export const causeOf = (error: unknown): unknown => {
  const cause = isError(error) ? memberOf(error, 'cause') : undefined;
  return typeof cause === 'function' ? undefined : cause;
};

/**
 * Formats an error's code, SQL state and status. Many libraries report the cause only in these properties, which the
 * stack trace omits.
 */
const codeLinesOf = (error: Error): string => {
  const statuses = [error, memberOf(error, 'response')].flatMap((holder) => [
    memberOf(holder, 'status'),
    memberOf(holder, 'statusCode'),
  ]);
  const codes = {
    code: memberOf(error, 'code'),
    sqlState: memberOf(error, 'sqlState'),
    status: statuses.find(Number.isInteger),
  };
  return Object.entries(codes)
    .map(([name, code]) =>
      (typeof code === 'string' || typeof code === 'number') && /^[\w.-]{1,64}$/.test(String(code))
        ? `\n  ${name}: ${code}`
        : '',
    )
    .join('');
};

const traceOf = (thrown: unknown): string => {
  if (!isError(thrown)) return withoutUrlPasswords(textOf(thrown));
  const stack = memberOf(thrown, 'stack');
  const trace =
    typeof stack === 'string' ? stack : `${typeOf(thrown)}: ${textOf(memberOf(thrown, 'message'))}`;
  return stackWithoutUrlPasswords(trace) + codeLinesOf(thrown);
};

const innermostOf = (error: unknown, seen: ReadonlySet<unknown>): unknown => {
  let innermost = error;
  for (let skipped = 0; skipped < maxSkippedCauses; skipped += 1) {
    const cause = causeOf(innermost);
    if (cause === undefined || seen.has(cause)) break;
    innermost = cause;
  }
  return innermost;
};

/** Prints the `cause` of an error and the `errors` of an AggregateError, recursively and without repeats. */
function* causesOf(error: unknown, seen: Set<unknown>, depth: number): Generator<string, void, undefined> {
  if (!isError(error)) return;
  const errors = memberOf(error, 'errors');
  const members: unknown[] = Array.isArray(errors) ? errors : [];
  for (const [index, next] of [causeOf(error), ...members].entries()) {
    if (next === undefined || next === null || seen.has(next)) continue;
    if (depth > maxCauseDepth || seen.size > maxCauses) return yield '\nFurther causes are left out.';
    // At the maximum depth, skip to the root cause, because it decides the error group.
    const cause = depth === maxCauseDepth ? innermostOf(next, seen) : next;
    if (cause !== next) yield '\nSome causes are left out.';
    seen.add(cause);
    const label = index === 0 ? 'Caused by' : `Error ${index} of ${members.length}`;
    yield `\n${label}: ${shortenStack(traceOf(cause), causeBytes)}`;
    yield* causesOf(cause, seen, depth + 1);
  }
}

/** The stack of an error, followed by those of its causes. */
export const stackOf = (error: Error): string => {
  const causes = [...causesOf(error, new Set([error]), 1)].join('');
  return shortenStack(traceOf(error), limits.errorStackBytes - utf8Bytes(causes)) + causes;
};
