import { SpoolConnectionError, SpoolProblem, SpoolTimeoutError } from '@spool/client';

/** The exit codes of the program; documented in docs/reference/command-line.md. */
export const exitCodes = {
  done: 0,
  /** Spool refused a call or a part of it, or a check found something. */
  refused: 1,
  /** The command line, or a file that it names, is invalid. */
  usage: 2,
  /** No response, or a temporary error. The effect of the call may be unknown. */
  unreachable: 3,
  /** The key is unknown, or lacks the permission. */
  notAllowed: 4,
  /** Ctrl-C, SIGTERM or SIGHUP. */
  interrupted: 130,
} as const;

/** One of {@link exitCodes}. */
export type ExitCode = (typeof exitCodes)[keyof typeof exitCodes];

/** An error that ends a command, with a message for people and an exit code. */
export class CommandError extends Error {
  override readonly name = 'CommandError';

  constructor(
    message: string,
    readonly exitCode: ExitCode,
    options?: ErrorOptions,
  ) {
    super(message, options);
  }
}

/** A failure whose message is already printed, by a command or by another program. */
export class ReportedError extends Error {
  override readonly name = 'ReportedError';

  constructor(readonly exitCode: number) {
    super(`The program ended with ${exitCode}.`);
  }
}

/** The error of an invalid command line. */
export const usageError = (message: string): CommandError => new CommandError(message, exitCodes.usage);

/** The message of a thrown value. */
export const messageOf = (error: unknown): string => (error instanceof Error ? error.message : String(error));

/** Adds to an error how far the command has come. A null `cause` stands for a signal. */
export const endedEarly = (cause: unknown, progress: string): CommandError =>
  cause === null
    ? new CommandError(progress, exitCodes.interrupted)
    : new CommandError(progress, errorReportOf(cause)?.exitCode ?? exitCodes.refused, { cause });

/** Why a connection failed, in parentheses, such as an expired certificate. Empty for a refused one. */
export const reasonOf = (error: Error): string => {
  if (Error.isError(error.cause)) return reasonOf(error.cause);
  return error.message === '' || error.message.includes('ECONNREFUSED') ? '' : ` (${error.message})`;
};

/** Replaces the members that Spool advises with the options that set them. */
const withOptions = (advice: string): string =>
  advice
    .replace('"dedupMatch": "key"', '--dedup-match key')
    .replace('send that as "timeZone"', 'give that as --time-zone');

/** The printed parts of an error. */
export interface ErrorReport {
  readonly message: string;
  readonly exitCode: ExitCode;
  readonly code?: string;
  readonly requestId?: string | null;
  readonly errors?: readonly { readonly path: string; readonly message: string }[];
}

const notAllowedStatuses: ReadonlySet<number> = new Set([401, 403]);
const transientStatuses: ReadonlySet<number> = new Set([429, 502, 503, 504]);

/** Whether something else has answered in Spool's place, such as a gateway with its sign-in page. */
export const isForeignAnswer = (error: unknown): boolean =>
  error instanceof SpoolProblem && error.code === 'unexpected_answer' && error.status < 400;

const exitCodeOf = (problem: SpoolProblem): ExitCode => {
  const { status } = problem;
  if (isForeignAnswer(problem)) return exitCodes.unreachable;
  if (notAllowedStatuses.has(status)) return exitCodes.notAllowed;
  return transientStatuses.has(status) ? exitCodes.unreachable : exitCodes.refused;
};

/** Whether the effect of a failed call is unknown. */
export const isOutcomeUnknown = (error: unknown): boolean =>
  error instanceof SpoolConnectionError ||
  error instanceof SpoolTimeoutError ||
  (error instanceof SpoolProblem && error.mayHaveTakenEffect);

/** The report of an error that ends the program; null for a bug of the program. */
export const errorReportOf = (error: unknown): ErrorReport | null => {
  if (error instanceof CommandError) {
    const { message, exitCode } = error;
    if (error.cause === undefined) return { message, exitCode };
    const cause = errorReportOf(error.cause) ?? { message: messageOf(error.cause) };
    return { ...cause, message: `${cause.message}\n${message}`, exitCode };
  }
  if (error instanceof SpoolProblem) {
    const { detail, code, requestId } = error;
    const errors = error.errors.map((issue) => ({ ...issue, message: withOptions(issue.message) }));
    return { message: withOptions(detail), exitCode: exitCodeOf(error), code, requestId, errors };
  }
  if (error instanceof SpoolConnectionError)
    return { message: `The connection to Spool failed${reasonOf(error)}.`, exitCode: exitCodes.unreachable };
  if (error instanceof SpoolTimeoutError) return { message: error.message, exitCode: exitCodes.unreachable };
  if (error instanceof Error && 'syscall' in error)
    return { message: error.message, exitCode: exitCodes.refused };
  return null;
};
