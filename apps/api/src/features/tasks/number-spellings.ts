/**
 * Preserves how a payload's numbers were written. A repeated request may write `19.90` as `19.9` (N4), but its response
 * must have the same payload as the first response.
 */
import { replaceNumbers } from '@spool/contracts';
import { comparableText } from '../../shared/exact-json.js';

/** The maximum length of one task's list of spellings, so that a full batch's stored response fits into its row. */
const mostCharacters = 1_000;
const tooMany = false;

/**
 * Returns a comma-separated list of a payload's numbers, exactly as they are written. The entry is empty for a number
 * that is already in normalised form. Returns null if all numbers are in that form, and `tooMany` if the list is too
 * long.
 */
export const spellingsOf = (payload: string): string | null | typeof tooMany => {
  if (comparableText(payload) === payload) return null;
  let spellings = '';
  replaceNumbers(payload, (number) => {
    if (spellings.length <= mostCharacters)
      spellings += comparableText(number) === number ? ',' : `${number},`;
    return number;
  });
  return spellings.length <= mostCharacters ? spellings : tooMany;
};

/**
 * Rewrites the payload of a repeated request with the first request's spellings, which {@link spellingsOf} has listed.
 */
export const withSpellings = (payload: string, spellings: unknown): string => {
  if (spellings === tooMany) return payload;
  const comparable = comparableText(payload);
  if (typeof spellings !== 'string') return comparable;
  const numbers = spellings.split(',');
  return replaceNumbers(comparable, (number) => {
    const spelling = numbers.shift() ?? '';
    return spelling === '' ? number : spelling;
  });
};
