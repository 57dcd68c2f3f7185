/** Reduces a message to the words that its programmer wrote, by leaving out what looks like a value or a name. */
import { errorSummary, type TraceFrame } from '@spool/contracts';
import { withoutNames } from './message-names.js';
import { tokensOf } from './message-tokens.js';
import { withoutValues } from './message-values.js';

const readCharacters = 1_000;
const keptWords = 24;

/** A first line that only announces the following ones. */
const announcement = /[:[{]$|^$|validation errors? for /;

/** The part of a message that says what went wrong. Later lines mostly have details of the single case. */
export const gistOf = (message: string): string => {
  const text = errorSummary(message).slice(0, readCharacters);
  const [first = ''] = text.split('\n', 1);
  return announcement.test(first.trim()) ? text : first;
};

/** `frame` is the application's innermost frame, if the error has a trace. */
export const wordingOf = (message: string, frame?: Pick<TraceFrame, 'source'>): string => {
  const tokens = tokensOf(withoutValues(gistOf(message), frame?.source ?? ''));
  const words = withoutNames(tokens, frame !== undefined)
    // A count decides between "item" and "items", and how often the words of a list repeat.
    .map(({ text }) => text.toLowerCase().replace(/(?<=.{2}[^s])s$/, ''));
  return [...new Set(words)].slice(0, keptWords).join(' ');
};
