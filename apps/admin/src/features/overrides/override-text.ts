import type { OverrideTerms } from '@spool/contracts';

/** Who has paused or limited a key, and why. */
export const describeAuthor = ({ setBy, reason }: OverrideTerms): string =>
  `by ${setBy}${reason === null ? '' : ` (${reason})`}`;

/** The pause of a key, as the part of a sentence that follows "key". */
export const describeKeyPause = (limitKey: string | undefined, queue: string, terms: OverrideTerms): string =>
  `${limitKey ?? ''} is paused in ${queue} ${describeAuthor(terms)}`;
