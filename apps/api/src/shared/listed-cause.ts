import { headlineOfTrace, limits, parseTrace, type RootCause, rootCauseOf } from '@spool/contracts';
import { type ListedCause, listedMessage } from './attempt-summary.js';

/**
 * Returns what lists show of an error. The root cause is left out if the stack trace adds no information, and the
 * headline if it only repeats the message.
 */
export const listedCauseOf = (
  error: Pick<RootCause, 'type' | 'message'> & { readonly stack: string | null },
): ListedCause => {
  const trace = parseTrace(error.stack ?? '');
  const [chain] = trace.chains;
  const cause = rootCauseOf(error, chain);
  const isTelling = chain.length > 1 || (cause.function ?? cause.place) !== undefined;
  const rootCause = isTelling ? { ...cause, message: listedMessage(cause.message) } : undefined;
  const headline = headlineOfTrace(error, trace);
  const { message } = rootCause ?? error;
  const isRepeated =
    headline === '' ||
    (message.length <= limits.listedErrorCharacters && headline === listedMessage(message));
  return { rootCause, headline: isRepeated ? undefined : headline };
};

/** What a caller without the permission `read` gets in place of an error's texts. */
export const hiddenError = { message: '', rootCause: undefined, headline: undefined } as const;
