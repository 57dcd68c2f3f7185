/** Reduces a message to the words that its programmer wrote, by leaving out what looks like a value or a name. */
import { errorSummary, type TraceFrame } from '@spool/contracts';
import { withoutNames } from './message-names.js';
import { tokensOf } from './message-tokens.js';
import { withoutValues } from './message-values.js';

const readCharacters = 1_000;
const keptWords = 24;

/** Matches a first line that only introduces the following lines, such as one that ends with a colon. */
const announcement = /[:[{]$|^$|validation errors? for /;

/**
 * The part of a message that says what went wrong. This is usually the first line, because later lines tend to vary
 * between occurrences.
 */
export const gistOf = (message: string): string => {
  const text = errorSummary(message).slice(0, readCharacters);
  const [first = ''] = text.split('\n', 1);
  return announcement.test(first.trim()) ? text : first;
};

/** Returns a message's words without values and names. `frame` is the application's innermost stack frame, if any. */
export const wordingOf = (message: string, frame?: Pick<TraceFrame, 'source'>): string => {
  const tokens = tokensOf(withoutValues(gistOf(message), frame?.source ?? ''));
  const words = withoutNames(tokens, frame !== undefined)
    // Drop plural endings here and repeated words below, so that messages about one item and about many items match.
    .map(({ text }) => text.toLowerCase().replace(/(?<=.{2}[^s])s$/, ''));
  return [...new Set(words)].slice(0, keptWords).join(' ');
};
