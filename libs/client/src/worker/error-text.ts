/** Prints what a handler has thrown. `printable-error.ts` decides what of it may be shown. */
import { limits, parseTrace, shortenStack, utf8Bytes, textWithoutSecrets } from '@spool/contracts';
import { isRecord } from '../json.js';
import {
  attempt,
  causeOf,
  codesOf,
  disposalErrorOf,
  isError,
  itemsOf,
  leftOut,
  memberOf,
  printableError,
  reasonsOf,
} from '../printable-error.js';

export { causeOf, isError, memberOf, typeOf } from '../printable-error.js';

const maxCauseDepth = 5;
const maxCauses = 10;
const causeBytes = 2_000;
const maxSkippedCauses = 1_000;
const dataCharacters = 500;

/** The stack of an error inside the JSON is left out, because its line numbers would split the error group. */
export const textOf = (thrown: unknown): string => {
  const printable = printableError(thrown);
  return isRecord(printable)
    ? JSON.stringify(printable, (name, value: unknown) => (name === 'stack' ? undefined : value))
    : String(printable);
};

/** The text to report. Spool could not recognise a URL whose password the cut has split from its host. */
export const messageOf = (thrown: unknown): string =>
  textWithoutSecrets(textOf(thrown)).slice(0, limits.errorMessageBytes);

const shortTextOf = (data: unknown): string => {
  const text = textOf(data);
  return text.length > dataCharacters ? `${text.slice(0, dataCharacters).toWellFormed()}...` : text;
};

const traceOf = (thrown: unknown): string => {
  if (!isError(thrown)) return textOf(thrown);
  const stack = memberOf(printableError(thrown), 'stack');
  const codes = codesOf(thrown).map(([name, code]) => `\n  ${name}: ${String(code)}`);
  return (typeof stack === 'string' ? stack : '') + codes.join('');
};

const reasonLinesOf = (error: unknown): string => {
  const reasons = isError(error) ? Object.entries(reasonsOf(error)) : [];
  // Without a frame before it, Spool would read the line as a part of the message, which decides the group.
  if (reasons.length === 0 || parseTrace(traceOf(error)).errors.at(-1)?.frames.length === 0) return '';
  return reasons.map(([name, value]) => `\n  ${name}: ${shortTextOf(value)}`).join('');
};

const hasOnlyNames = (printable: unknown): boolean =>
  printable === leftOut ||
  (isRecord(printable) && !isError(printable) && Object.values(printable).every(hasOnlyNames));

/** Spool skips a line that starts like Java's "... 12 more", so data without a reason never becomes the root cause. */
const leftOutLineOf = (causes: readonly unknown[]): string =>
  causes.length === 0
    ? ''
    : `\n\t... causes left out: ${shortTextOf(causes.length === 1 ? causes[0] : causes)}`;

const innermostOf = (error: unknown, seen: ReadonlySet<unknown>): unknown => {
  let innermost = error;
  for (let skipped = 0; skipped < maxSkippedCauses; skipped += 1) {
    const cause = causeOf(innermost);
    if (cause === undefined || seen.has(cause)) break;
    innermost = cause;
  }
  return innermost;
};

/**
 * Prints the `cause` of an error, the `errors` of an AggregateError and the failed disposal of a SuppressedError,
 * recursively and without repeats.
 */
function* causesOf(
  error: unknown,
  seen: Set<unknown>,
  withoutReason: unknown[],
  depth: number,
): Generator<string, void, undefined> {
  if (!isError(error)) return;
  const members = itemsOf(memberOf(error, 'errors'));
  for (const [index, next] of [causeOf(error), ...members].entries()) {
    if (next === undefined || next === null || seen.has(next)) continue;
    if (depth > maxCauseDepth || seen.size > maxCauses) return yield '\nFurther causes are left out.';
    // At the maximum depth, skip to the root cause, because it decides the error group.
    const cause = depth === maxCauseDepth ? innermostOf(next, seen) : next;
    seen.add(cause);
    if (!isError(cause) && hasOnlyNames(printableError(cause))) {
      withoutReason.push(cause);
      continue;
    }
    if (cause !== next) yield '\nSome causes are left out.';
    const label = index === 0 ? 'Caused by' : `Error ${index} of ${members.length}`;
    yield `\n${label}: ${shortenStack(traceOf(cause), causeBytes)}`;
    yield attempt(() => reasonLinesOf(cause)) ?? '';
    yield* causesOf(cause, seen, withoutReason, depth + 1);
  }
  const disposal = disposalErrorOf(error);
  if (disposal === undefined || seen.has(disposal) || seen.size > maxCauses) return;
  seen.add(disposal);
  const causes = [...causesOf(disposal, seen, withoutReason, depth + 1)].join('');
  // Java prints a failed `close` in this form, which Spool leaves out of the root cause.
  yield `\nSuppressed: ${shortenStack(traceOf(disposal), causeBytes)}${causes}`.replaceAll('\n', '\n\t');
}

/** The stack of an error, followed by those of its causes. */
export const stackOf = (error: Error): string => {
  const withoutReason: unknown[] = [];
  const causes = [...causesOf(error, new Set([error]), withoutReason, 1)].join('');
  const rest = (attempt(() => reasonLinesOf(error) + leftOutLineOf(withoutReason)) ?? '') + causes;
  return shortenStack(traceOf(error), limits.errorStackBytes - utf8Bytes(rest)) + rest;
};
