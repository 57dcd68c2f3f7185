/** A repeated request may spell `19.90` as `19.9` (N4), and still gets the payload of the first response. */
import { replaceNumbers } from '@spool/contracts';
import { comparableText } from '../../shared/exact-json.js';

/** Of one task, so that the result of a full batch fits into its row. */
const mostCharacters = 1_000;
const tooMany = false;

/** The numbers of a payload, with a gap for each one that the digest spells alike; null if it spells all alike. */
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

/** The payload of a repetition with the stored {@link spellingsOf} the first request. */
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
