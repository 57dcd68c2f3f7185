/** Tells an edit within the items of a list from an edit that changes which item stands where. */
import { limits } from '@spool/contracts';
import { writeExact } from '../shared/exact-json.js';

/** Each innermost value with its path, as a text. */
const leavesOf = (value: unknown, path = ''): string[] =>
  typeof value === 'object' && value !== null
    ? Object.entries(value).flatMap(([name, member]) => leavesOf(member, `${path}/${name}`))
    : [`${path} ${writeExact(value)}`];

/**
 * Whether a list has as many items as before, and no edited item shares more values with the former content of another
 * edited item than with its own. The work grows with the square of the edited items, so too many count as moved.
 */
export const keepsPlaces = (before: readonly unknown[], after: readonly unknown[]): boolean => {
  if (before.length !== after.length) return false;
  const edited = after
    .map((item, index) => ({ was: new Set(leavesOf(before[index])), is: leavesOf(item) }))
    .filter(({ was, is }) => was.size !== is.length || is.some((leaf) => !was.has(leaf)));
  if (edited.length > limits.editedRedactedItems) return false;
  return edited.every(({ was, is }) => {
    const sharedWith = (leaves: ReadonlySet<string>): number => is.filter((leaf) => leaves.has(leaf)).length;
    const own = sharedWith(was);
    return edited.every((other) => sharedWith(other.was) <= own);
  });
};
