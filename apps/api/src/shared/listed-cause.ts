import {
  type CauseChain,
  headlineOfTrace,
  limits,
  parseTrace,
  type RootCause,
  rootCauseOf,
} from '@spool/contracts';
import { type ListedCause, listedMessage } from './attempt-summary.js';
import { gistOf } from './fingerprint/message-wording.js';

/** Leaves room for the headline in the same line, and in the 64 KiB of a queue's recent errors. */
const sharedCharacters = 80;

/**
 * Returns the text that groups an error, if the headline's reason has a word from elsewhere. The headline
 * "403 · Quota exceeded" of the message "403 Forbidden\nQuota exceeded" gives "403 Forbidden".
 */
const sharedTextOf = (
  { type, message }: RootCause,
  chain: CauseChain,
  headline: string,
): string | undefined => {
  const [reason = ''] = headline.replace(/^\S+ · |^[A-Z\d_]+$/, '').split(' — ', 1);
  // A quoted sentence forms no group, as in: Mail API answered 403: "Daily quota is exceeded".
  const gist = gistOf(message).replace(/(?<=: )(["'])([^"]+ [^"]+)\1\.?$/, (all, _, text) =>
    text === reason ? '…' : all,
  );
  // A wrapper may only restate a short cause without a status: "timed out" becomes "Read timed out".
  if (gist !== '' && gist === message && reason.includes(gist) && !/^\d/.test(headline)) return undefined;
  const grouped = [gist, type, ...chain.map((error) => error.type)].join(' ');
  const isShared = (reason.match(/\p{L}{2,}/gu) ?? []).every((word) => grouped.includes(word));
  return isShared ? undefined : listedMessage(gist || (type ?? 'no message'), sharedCharacters);
};

/**
 * Returns what lists show of an error. The root cause is left out if the stack trace adds no information, and the
 * headline if it only repeats the message. Pass `standsForGroup` if the error is shown for other tasks too.
 */
export const listedCauseOf = (
  error: Pick<RootCause, 'type' | 'message'> & { readonly stack: string | null },
  { standsForGroup = false } = {},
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
  const sharedText = standsForGroup ? sharedTextOf(cause, chain, headline) : undefined;
  return { rootCause, headline: isRepeated ? undefined : headline, sharedText };
};

/** What a caller without the permission `read` gets in place of an error's texts. */
export const hiddenError = {
  message: '',
  rootCause: undefined,
  headline: undefined,
  sharedText: undefined,
} as const;
