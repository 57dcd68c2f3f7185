import { findJsonIssue, jsonText, limits } from '@spool/contracts';
import { assertSerializable } from '../json.js';
import { JsonText, serialize, standInOf } from '../json-text.js';
import { errorOf } from './errors.js';

const resultText = jsonText(limits.resultBytes, 'result');
const progressText = jsonText(limits.progressBytes, 'progress');

/**
 * Copies and validates a value. Sending a copy keeps the handler from making it invalid later, which would fail a
 * request that other tasks share.
 */
const checkedCopyOf = (original: unknown, schema: typeof resultText) => {
  const serialized = serialize(original);
  const value = standInOf(serialized);
  const { error } = schema.safeParse(value);
  if (error !== undefined) throw new TypeError(error.issues.map(({ message }) => message).join(' '));
  if (!serialized.isExact) return { value, bytes: serialized.text.length };
  // Parse and serialise the text again, to drop white space and repeated keys. The size check above did not count them.
  const copy = JsonText.from(new JsonText(serialized.text).parseExact());
  return { value: copy, bytes: copy.text.length };
};

/** Copies a progress value. Throws a TypeError if Spool would refuse it, or if JSON would change a number in it. */
export const storedProgressOf = (progress: unknown): unknown => {
  const { value } = checkedCopyOf(progress, progressText);
  const issue = findJsonIssue(progress);
  if (issue !== null) throw new TypeError(issue.message);
  return value;
};

/** A result as Spool stores it. If the result cannot be stored, `value` is undefined and `loss` has the reason. */
export interface StoredResult {
  readonly value: unknown;
  readonly bytes: number;
  readonly loss: Error | null;
}

export const storedResultOf = (result: unknown): StoredResult => {
  if (result === undefined) return { value: undefined, bytes: 0, loss: null };
  try {
    assertSerializable(result, '/result');
    return { ...checkedCopyOf(result, resultText), loss: null };
  } catch (error) {
    return { value: undefined, bytes: 0, loss: errorOf(error) };
  }
};
