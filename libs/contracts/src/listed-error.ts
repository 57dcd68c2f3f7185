/** The members with which a list describes an error beside its type and its message. */
import { z } from 'zod';

/** The member that accompanies `rootCause` in a list. */
export const headline = z
  .string()
  .optional()
  .describe(
    'The status and the reason of the error in one line. It is a guess, for display only. It may be absent if it equals the message of `rootCause`, or else that of the error.',
  );

export const sharedText = headline.describe(
  'Present if the reason of the headline lies outside the text by which errors are grouped, so that other tasks may have other reasons. It is the beginning of that text, such as `403 Forbidden`.',
);
