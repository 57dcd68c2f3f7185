/**
 * Reads the errors that workers report, in any language. Nothing here is a schema: the fields are in `listed-error.ts`.
 *
 * 1. `traces/error-secrets.ts` and `traces/shorten-stack.ts` prepare a trace for storage.
 * 2. `traces/parse-trace.ts` splits a trace into its causes and their frames.
 * 3. `traces/root-cause.ts` picks the innermost cause, and the application's function that met it.
 * 4. `error-headline.ts` guesses the status and the reason, from a body or a sentence (`headlines/`).
 * 5. `error-summary.ts` makes a message fit one line, also if it is an HTML page.
 *
 * The service forms error groups from stage 3 (`apps/api/src/shared/fingerprint`). A headline is only for display.
 */
export { errorHeadline, headlineOfTrace } from './error-headline.js';
export { errorSummary, isHtmlPage } from './error-summary.js';
export * from './traces/parse-trace.js';
export * from './traces/root-cause.js';
export * from './traces/shorten-stack.js';
export * from './traces/error-secrets.js';
export { maskClearTokens, maskPath, tokensOfPath } from './traces/path-tokens.js';
export type { TracedError, TraceFrame } from './traces/trace.js';
