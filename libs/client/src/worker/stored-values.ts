import { findJsonIssue, jsonText, limits } from '@spool/contracts';
import { assertSerializable } from '../json.js';
import { JsonText, serialize, standInOf } from '../json-text.js';
import { errorOf } from './errors.js';

const resultText = jsonText(limits.resultBytes, 'result');
const progressText = jsonText(limits.progressBytes, 'progress');

/** The copy is what is checked and sent, so no later change of the value can spoil a request with other tasks. */
const checkedCopyOf = (original: unknown, schema: typeof resultText) => {
  const serialized = serialize(original);
  const value = standInOf(serialized);
  const { error } = schema.safeParse(value);
  if (error !== undefined) throw new TypeError(error.issues.map(({ message }) => message).join(' '));
  if (!serialized.isExact) return { value, bytes: serialized.text.length };
  // Parsing drops white space and repeated keys, which the check has not seen.
  const copy = JsonText.from(new JsonText(serialized.text).parseExact());
  return { value: copy, bytes: copy.text.length };
};

/** A copy of a progress. Throws a TypeError for one that Spool would refuse, and for a number that JSON changes. */
export const storedProgressOf = (progress: unknown): unknown => {
  const { value } = checkedCopyOf(progress, progressText);
  const issue = findJsonIssue(progress);
  if (issue !== null) throw new TypeError(issue.message);
  return value;
};

/** A result as Spool stores it. One that cannot be stored is undefined, and `loss` has the reason. */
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
