/** Prints what a handler has thrown. */
import { limits, shortenStack, utf8Bytes } from '@spool/contracts';
import { builtInClassOf } from '../json.js';

/** The name of an error, or its class name if it sets no name. */
export const typeOf = (error: Error): string => {
  const name = error.name === 'Error' ? error.constructor.name : textOf(error.name);
  return name === '' ? 'Error' : name.slice(0, limits.labelCharacters);
};

export const textOf = (thrown: unknown): string => {
  try {
    return typeof thrown === 'string' ? thrown : (JSON.stringify(thrown) ?? String(thrown));
  } catch {
    return 'Something was thrown that has no text.';
  }
};

/** Like `instanceof Error`, but also recognises errors from other realms, such as a handler's sandbox. */
export const isError = (thrown: unknown): thrown is Error =>
  thrown instanceof Error || builtInClassOf(thrown) === 'Error';

const maxCauseDepth = 5;
const maxCauses = 10;
const causeBytes = 2_000;

const maxSkippedCauses = 1_000;

const memberOf = (value: unknown, name: string): unknown => {
  try {
    return typeof value === 'object' && value !== null ? Reflect.get(value, name) : undefined;
  } catch {
    return undefined;
  }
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
  if (!isError(thrown)) return textOf(thrown);
  const trace =
    typeof thrown.stack === 'string' ? thrown.stack : `${typeOf(thrown)}: ${textOf(thrown.message)}`;
  return trace + codeLinesOf(thrown);
};

const innermostOf = (error: unknown, seen: ReadonlySet<unknown>): unknown => {
  let innermost = error;
  for (let skipped = 0; skipped < maxSkippedCauses; skipped += 1) {
    if (!isError(innermost) || innermost.cause === undefined || seen.has(innermost.cause)) break;
    innermost = innermost.cause;
  }
  return innermost;
};

/** Prints the `cause` of an error and the `errors` of an AggregateError, recursively and without repeats. */
function* causesOf(error: unknown, seen: Set<unknown>, depth: number): Generator<string, void, undefined> {
  if (!isError(error)) return;
  const members: unknown[] = 'errors' in error && Array.isArray(error.errors) ? error.errors : [];
  for (const [index, next] of [error.cause, ...members].entries()) {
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
