import { lastErrorWords } from '@spool/contracts';
import { listedMessage, type ListedError, namedError } from '../../shared/attempt-summary.js';
import { dayMs, hourMs, minuteMs, secondMs } from '../../shared/time.js';

export const formatCount = (count: number): string => count.toLocaleString('en');

export const counted = (count: number, one: string, many = `${one}s`): string =>
  `${formatCount(count)} ${count === 1 ? one : many}`;

/** A duration in its largest whole unit. */
export const inWords = (ms: number): string => {
  if (ms >= 2 * dayMs) return `${Math.floor(ms / dayMs)} days`;
  if (ms >= 2 * hourMs) return `${Math.floor(ms / hourMs)} hours`;
  return ms >= 2 * minuteMs ? `${Math.floor(ms / minuteMs)} min` : `${Math.floor(ms / secondMs)} s`;
};

/** An error by its root cause, as the console names it. */
export const errorText = (error: ListedError): string => {
  const { type, message } = namedError(error);
  return [type ?? '', listedMessage(message)].filter((part) => part !== '').join(': ') || 'no message';
};

/** This text must come last in a message, because an error has no full stop of its own, and alerts truncate the end. */
export const lastErrorText = (error: ListedError | null | undefined): string =>
  error === null || error === undefined ? '' : `${lastErrorWords}${errorText(error)}`;
