import { SpoolConnectionError, SpoolProblem, SpoolTimeoutError } from './errors.js';
import type { LogFields, Logger } from './logger.js';
import { causeOf, isError, textOf } from './worker/error-text.js';

const minuteMs = 60_000;
/**
 * The maximum number of new problems that are logged per minute. If requests fail and succeed in turn, each failure
 * would otherwise log both the start and the end of a problem.
 */
const startsPerMinute = 3;

/**
 * Whether an error comes from a request to Spool. Such an error is logged without its stack, which has dozens of lines
 * and shows only the client's own code.
 */
const isFromRequest = (error: unknown): boolean =>
  [SpoolProblem, SpoolConnectionError, SpoolTimeoutError].some((type) => error instanceof type);

const maxCauses = 3;

/**
 * An error's message, or its code if the message is empty. Connecting to a host with several addresses can fail with an
 * AggregateError that has no message.
 */
const messageOf = (error: unknown): string =>
  isError(error) ? error.message || textOf('code' in error ? error.code : error.name) : textOf(error);

/** The messages of an error and its causes, in one line. */
const lineOf = (error: unknown, causes = maxCauses): string => {
  const cause = causes > 0 ? causeOf(error) : undefined;
  const message = messageOf(error).replaceAll(/\s+/g, ' ');
  return cause === undefined ? message : `${message} (${lineOf(cause, causes - 1)})`;
};

/** Logs the start and the end of a problem, and a reminder once a minute, however many attempts fail meanwhile. */
export class ProblemLog {
  #problem: { readonly startedAtMs: number; loggedAtMs: number; isFromRequest: boolean } | null = null;
  #recentStartsMs: number[] = [];

  /** `subject` begins each log line, as in "The worker of queue mail". `fields` are attached to each line. */
  constructor(
    private readonly logger: Pick<Logger, 'warn' | 'error'>,
    private readonly subject: string,
    private readonly fields: LogFields = {},
  ) {}

  /** `during` names the activity that has failed, as in "taking". */
  noteFailure(error: unknown, during: string): void {
    const nowMs = performance.now();
    const problem = this.#problem;
    // A relay's failure can come from its database or from Spool. If the source changes, log it as a new problem.
    if (problem === null || problem.isFromRequest !== isFromRequest(error)) {
      this.#recentStartsMs = this.#recentStartsMs.filter((atMs) => nowMs - atMs < minuteMs);
      if (this.#recentStartsMs.length >= startsPerMinute) return;
      this.#recentStartsMs.push(nowMs);
      this.#problem = {
        startedAtMs: problem?.startedAtMs ?? nowMs,
        loggedAtMs: nowMs,
        isFromRequest: isFromRequest(error),
      };
      this.#logFailure(`failed while ${during}, and keeps trying`, error);
    } else if (nowMs - problem.loggedAtMs >= minuteMs) {
      problem.loggedAtMs = nowMs;
      this.#logFailure(`still fails while ${during}, after ${this.#secondsSince(problem)} s`, error);
    }
  }

  /** Logs the end of a problem as a warning, so that a log level which shows the start also shows the end. */
  noteSuccess(): void {
    const problem = this.#problem;
    if (problem === null) return;
    this.#problem = null;
    this.logger.warn(this.fields, `${this.subject} works again after ${this.#secondsSince(problem)} s.`);
  }

  #logFailure(what: string, error: unknown): void {
    const fields = isFromRequest(error) ? this.fields : { err: error, ...this.fields };
    this.logger.error(fields, `${this.subject} ${what}: ${lineOf(error)}`);
  }

  #secondsSince({ startedAtMs }: { readonly startedAtMs: number }): number {
    return Math.round((performance.now() - startedAtMs) / 1_000);
  }
}
