import { parseTrace, type RootCause, rootCauseOf } from '@spool/contracts';
import { listedMessage } from './attempt-summary.js';

/** Returns an error's root cause for display in lists, or undefined if the stack trace adds no information. */
export const listedCauseOf = (
  error: Pick<RootCause, 'type' | 'message'> & { readonly stack: string | null },
): RootCause | undefined => {
  const [chain] = parseTrace(error.stack ?? '').chains;
  const cause = rootCauseOf(error, chain);
  if (chain.length === 1 && (cause.function ?? cause.place) === undefined) return undefined;
  return { ...cause, message: listedMessage(cause.message) };
};
