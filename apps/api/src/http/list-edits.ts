/** Tells an edit within the items of a list from an edit that changes which item stands where. */
import { limits } from '@spool/contracts';
import { writeExact } from '../shared/exact-json.js';

/** Each innermost value with its path, as a text. */
const leavesOf = (value: unknown, path = ''): string[] =>
  typeof value === 'object' && value !== null
    ? Object.entries(value).flatMap(([name, member]) => leavesOf(member, `${path}/${name}`))
    : [`${path} ${writeExact(value)}`];

/**
 * Whether a list has as many items as before, and each edited item still resembles its own former content more than that
 * of any other edited item. The work grows with the square of the edited items, so too many count as moved.
 */
export const keepsPlaces = (before: readonly unknown[], after: readonly unknown[]): boolean => {
  if (before.length !== after.length) return false;
  const edited = after
    .map((item, index) => ({ was: new Set(leavesOf(before[index])), is: leavesOf(item) }))
    .filter(({ was, is }) => was.size !== is.length || is.some((leaf) => !was.has(leaf)));
  if (edited.length > limits.editedRedactedItems) return false;
  return edited.every(({ was, is }) =>
    edited.every((other) => {
      const taken = is.filter((leaf) => other.was.has(leaf) && !was.has(leaf)).length;
      return taken === 0 || taken < is.filter((leaf) => was.has(leaf) && !other.was.has(leaf)).length;
    }),
  );
};
