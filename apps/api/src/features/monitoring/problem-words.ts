import {
  describeErrorKeys,
  errorHeadline,
  type HealthProblem,
  lastErrorWords,
  mostFrequentErrorWords,
} from '@spool/contracts';
import {
  listedMessage,
  type ListedError,
  namedError,
  type QuotedError,
} from '../../shared/attempt-summary.js';
import { dayMs, hourMs, minuteMs, secondMs } from '../../shared/time.js';
import type { QueueFacts } from '../../store/monitoring/problem-facts.js';

/** A duration in its largest whole unit. */
export const inWords = (ms: number): string => {
  if (ms >= 2 * dayMs) return `${Math.floor(ms / dayMs)} days`;
  if (ms >= 2 * hourMs) return `${Math.floor(ms / hourMs)} hours`;
  return ms >= 2 * minuteMs ? `${Math.floor(ms / minuteMs)} min` : `${Math.floor(ms / secondMs)} s`;
};

const namedTypes = 3;

/** Names the types of a queue that no worker asks for. */
export const typesText = ({ unhandledTypes: types }: QueueFacts): string => {
  if (types.length === 1) return types[0] === null ? 'tasks without a type' : `the type ${types[0]}`;
  const named = types.slice(0, namedTypes).map((type) => type ?? '(no type)');
  return `the types ${named.join(', ')}${types.length > namedTypes ? ` and ${types.length - namedTypes} more` : ''}`;
};

/** Formats an error the way the console does, using its root cause. */
export const errorText = (error: ListedError): string => {
  const { type, message } = namedError(error);
  return [type ?? '', listedMessage(message)].filter((part) => part !== '').join(': ') || 'no message';
};

/** A sentence that says whose tasks have an error; empty if they have no keys. */
export const keysText = ({ limitKeys, isOneOfSeveral }: QuotedError): string =>
  limitKeys === undefined
    ? ''
    : ` The ${isOneOfSeveral === true ? 'most frequent ' : ''}error affects ${describeErrorKeys(limitKeys)}.`;

/**
 * Formats an error and its keys for a problem's message. Append it at the very end, because the error has no closing full
 * stop, and alerts truncate long messages.
 */
export const quoteText = (error: QuotedError | null | undefined): string => {
  if (error === null || error === undefined) return '';
  const words = error.isOneOfSeveral === true ? mostFrequentErrorWords : lastErrorWords;
  return `${keysText(error)}${words}${errorText(error)}`;
};

/** The members by which a problem names the error that its message quotes. */
export const headlineMembers = (
  error: QuotedError | null | undefined,
): Pick<HealthProblem, 'headline' | 'sharedText' | 'errorType' | 'limitKeys'> => {
  if (error === null || error === undefined) return {};
  const named = namedError(error);
  const headline = error.headline ?? errorHeadline(named);
  return {
    ...(headline === '' ? {} : { headline }),
    ...(error.sharedText === undefined ? {} : { sharedText: error.sharedText }),
    ...(named.type === null ? {} : { errorType: named.type }),
    ...(error.limitKeys === undefined ? {} : { limitKeys: error.limitKeys }),
  };
};

/** A headline may quote the end of a message, which can hold personal data, and a sent alert cannot be erased. */
export const withoutHeadline = ({
  headline: _headline,
  sharedText: _sharedText,
  errorType: _errorType,
  ...problem
}: HealthProblem): HealthProblem => problem;
