import { z } from 'zod';
import { errorSummary } from './error-summary.js';
import { limits } from './limits.js';
import { parseTrace } from './traces/parse-trace.js';
import { rootCauseOf } from './traces/root-cause.js';

/** The member that accompanies `rootCause` in a list. */
export const headline = z
  .string()
  .optional()
  .describe(
    'The status and the reason of the error in one line. It is a guess, for display only. Absent if it equals the message of the root cause, or of the error if there is no `rootCause`.',
  );

/** The status of an error, if it has one, and the sentence that gives its reason. */
export const errorHeadline = (error: {
  readonly type: string | null;
  readonly message: string;
  readonly stack?: string | null | undefined;
}): string => {
  const { message } = rootCauseOf(error, parseTrace(error.stack ?? '').chains[0]);
  const status = /^\[?([45]\d\d) [A-Z]/.exec(message)?.[1];
  const reason = /"(?:message|detail)": ?"([^"]{1,200})/.exec(message)?.[1];
  const line = reason === undefined ? errorSummary(message) : [status ?? [], reason].flat().join(' · ');
  return line
    .replaceAll(/[\s\p{Cc}]+/gu, ' ')
    .trim()
    .slice(0, limits.listedErrorCharacters)
    .toWellFormed();
};
