/**
 * Guesses which words of an error message are names, such as a customer's or a host's, so that error grouping can
 * ignore them. Mistaking a word for a name does harm only if two different errors differ in just that word.
 *
 * If the error has a stack frame, more words are treated as names (`isBold`), because a mistake can then merge only
 * errors from the same function.
 */
import { wordSet } from './common-words.js';
import type { Token } from './message-tokens.js';

const beforeName = wordSet(`
  account at bucket buyer client company contact currency customer domain eai_again employee enotfound for from host
  lookup member merchant named node on org organisation organization owner partner pod product project recipient region
  seller server shop sku store supplier team tenant user username vendor warehouse workspace`);
const withinName = wordSet('a al and bin da de del della den der di dos du el et la le of the und van von y');
const legalForms = wordSet('co corp gmbh inc llc ltd plc');
const saidOfName =
  /^(?:has|have|had|owes|lacks|exceeded|is (?:over|blocked|suspended|not (?:allowed to|active))|corp|gmbh|inc|llc|ltd|Name or service|Temporary failure in)\b/;

/** Words that typically precede a field, a state or an action, rather than a name. */
const beforeCause = wordSet(
  'bad column constraint declined error field invalid missing property reason refused rejected state status',
);
const beforeSmallCause =
  /(?:^| )(?:an?|no|is|was|be|been|not|cannot|already|required|unknown|unsupported|(?:failed|unable) to)$/i;
const saidOfCause =
  /^(?:must|cannot be|failed|is not (?:defined|set|a function)|(?:is )?(?:required|missing|invalid|empty|null|too))\b/;
const verb = /^(?:is|not|did|can|cannot|could|may|ran|hit|sent|already|still|[a-z]+(?:ed|s))$/;

/** A token with a few of its neighbours. */
interface Place {
  readonly token: Token;
  readonly before: readonly Token[];
  readonly after: readonly Token[];
  readonly isBold: boolean;
}

const textOf = (tokens: readonly Token[]): string => tokens.map(({ text }) => text).join(' ');
const isCapitalised = ({ text }: Token): boolean => /^\p{Lu}/u.test(text);
const beginsSentence = ({ token, before }: Place): boolean => before.length === 0 || /[.:\n]/.test(token.gap);

/** Whether a capitalised word is a name. At the start of a sentence, this depends on the words that follow. */
const isCapitalisedName = (place: Place): boolean => {
  const { before, after, isBold } = place;
  const [next] = after;
  if (!beginsSentence(place) || before.at(-1)?.kind === 'value') return true;
  if (next === undefined) return isBold || before.length > 0;
  if (next.gap === '' && saidOfCause.test(textOf(after))) return false;
  const goesOn = isCapitalised(next) || (withinName.has(next.text) && after.some(isCapitalised));
  return goesOn || (isBold && (next.gap !== '' || verb.test(next.text)));
};

const isSmallName = (place: Place): boolean => {
  const { token, before, after, isBold } = place;
  const gapAfter = after[0]?.gap;
  if (token.gap === '' && beforeSmallCause.test(textOf(before))) return false;
  if (/^\p{Lo}/u.test(token.text)) return !beginsSentence(place);
  if (legalForms.has(token.text) || (before.length === 0 && gapAfter === ']')) return true;
  // Go errors look like "load acme: timeout", so a word before a colon counts as a name unless it begins the sentence.
  if (gapAfter === ':' && !beginsSentence(place)) return true;
  const isSubject = gapAfter === '' && !/^(?:to|of|in|with|by)$/.test(before.at(-1)?.text ?? '');
  return isBold && !token.text.includes('_') && !(isSubject && saidOfCause.test(textOf(after)));
};

const isName = (place: Place): boolean => {
  const { token, before, after } = place;
  const word = /^[:([]?$/.test(token.gap) ? (before.at(-1)?.text.toLowerCase() ?? '') : '';
  if (token.kind !== 'unknown' || beforeCause.has(word)) return false;
  if (beforeName.has(word) || saidOfName.test(textOf(after))) return true;
  return isCapitalised(token) ? isCapitalisedName(place) : isSmallName(place);
};

/** Marks capitalised words next to a name as part of that name, as in "Acme Payment Services" and "Ana de la Cruz". */
const extendNames = (tokens: readonly Token[]): void => {
  const isNamed = (token: Token | undefined): boolean =>
    token?.kind === 'value' && isCapitalised(token) && !/\d/.test(token.text);
  const adjoins = (token: Token | undefined): boolean => token?.gap === '' || token?.gap === '&';
  for (const [index, token] of tokens.entries())
    if (isNamed(tokens[index - 1]) && adjoins(token) && /^\p{Lu}\p{Ll}*$/u.test(token.text))
      token.kind = 'value';
  for (const [index, token] of [...tokens.entries()].reverse()) {
    const after = tokens[index + 1];
    const isInSentence = index > 0 && adjoins(token) && !beforeName.has(token.text.toLowerCase());
    if (isInSentence && isNamed(after) && adjoins(after) && /^\p{Lu}\p{Ll}*$/u.test(token.text))
      token.kind = 'value';
  }
};

/** Whether a message seems not to be in English. Unknown or capitalised words then do not suggest a name. */
const isForeign = (tokens: readonly Token[]): boolean =>
  !tokens.some(
    ({ kind, text }) => beforeName.has(text.toLowerCase()) || (kind === 'common' && /\p{Ll}/u.test(text)),
  ) &&
  tokens.some((token) => token.kind === 'unknown' && !isCapitalised(token) && !withinName.has(token.text));

/** Returns the tokens that are neither values nor names. As a side effect, names get the kind `value`. */
export const withoutNames = (tokens: readonly Token[], hasFrame: boolean): Token[] => {
  if (!isForeign(tokens)) {
    for (const [index, token] of tokens.entries()) {
      const before = tokens.slice(Math.max(0, index - 2), index);
      if (isName({ token, before, after: tokens.slice(index + 1, index + 5), isBold: hasFrame }))
        token.kind = 'value';
    }
    extendNames(tokens);
  }
  return tokens.filter(({ kind, text }) => kind !== 'value' && !withinName.has(text.toLowerCase()));
};
