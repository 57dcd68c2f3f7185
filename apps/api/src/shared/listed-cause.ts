import { parseTrace, type RootCause, rootCauseOf } from '@spool/contracts';
import { listedMessage } from './attempt-summary.js';

/** Undefined where the trace adds nothing to the reported error. */
export const listedCauseOf = (
  error: Pick<RootCause, 'type' | 'message'> & { readonly stack: string | null },
): RootCause | undefined => {
  const [chain] = parseTrace(error.stack ?? '').chains;
  const cause = rootCauseOf(error, chain);
  if (chain.length === 1 && (cause.function ?? cause.place) === undefined) return undefined;
  return { ...cause, message: listedMessage(cause.message) };
};
