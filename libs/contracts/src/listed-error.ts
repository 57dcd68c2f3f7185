/** The members with which a list describes an error beside its type and its message. */
import { z } from 'zod';

/** The innermost error of a stack trace, and where the application met it. */
export const rootCause = z.object({
  type: z.string().nullable(),
  message: z.string(),
  function: z.string().optional().describe("The innermost of the application's own functions in the trace."),
  place: z.string().optional().describe('The file and the line of that function.'),
  caller: z
    .string()
    .optional()
    .describe("The application's function that called it, if a library threw the error."),
});
export type RootCause = z.infer<typeof rootCause>;

/**
 * The member that accompanies `rootCause` in a list. Error groups, searches, exports and alerts do not use it. It needs
 * the same scope as the message, and is removed with it. A payload with a member such as `message` or `code`, or with a
 * stray `}` in a string, can be taken for a response. A reason that follows quoted HTML or XML is left out.
 */
export const headline = z
  .string()
  .optional()
  .describe(
    'The status and the reason of the error in one line. It is a guess, for display only. It may be absent if it equals the message of `rootCause`, or else that of the error.',
  );

/** Spool decides this from one task. It is absent if the reasons differ only in names or quoted values of the text. */
export const sharedText = headline.describe(
  'Present if the reason of the headline lies outside the text by which errors are grouped, so that other tasks may have other reasons. It is the beginning of that text, of up to 80 characters, such as `403 Forbidden`.',
);
