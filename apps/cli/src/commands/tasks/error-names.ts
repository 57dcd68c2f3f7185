/** An error goes by its root cause, as in the console. The type that a worker reports may be that of a wrapper. */
import {
  describeErrorKeys,
  errorHeadline,
  parseTrace,
  rootCauseOf,
  type HeldThread,
  type RecentError,
  type RootCause,
  type TaskAttempt,
  type TaskDetail,
} from '@spool/contracts';
import { formatError } from '../../terminal.js';

const causeOfAttempt = ({ error }: TaskAttempt): RootCause | undefined =>
  error && rootCauseOf(error, parseTrace(error.stack ?? '').chains[0]);

export const causeOfTask = ({ error, history }: TaskDetail): RootCause | undefined => {
  const failed = history.findLast((attempt) => attempt.error !== undefined);
  // A task that expired died of another error than its last attempt.
  return failed !== undefined && failed.error?.type === error?.type ? causeOfAttempt(failed) : error;
};

export const formatCause = (cause: RootCause | undefined, headline?: string): string | undefined =>
  cause && formatError(cause.type, headline ?? cause.message);

/** The error of one task, shown for `tasks` tasks. If their reasons may differ, what they share follows the example. */
export const formatGroupCause = (
  { type, message }: { readonly type: string | null; readonly message: string | null },
  { headline, sharedText, limitKeys }: Pick<RecentError, 'headline' | 'sharedText' | 'limitKeys'>,
  tasks: number,
): string => {
  const error =
    sharedText === undefined || tasks === 1
      ? formatError(type, headline ?? message)
      : `For example: ${formatError(null, headline ?? message)} (${formatError(type, sharedText)})`;
  return limitKeys === undefined ? error : `${error} · ${describeErrorKeys(limitKeys)}`;
};

export const formatAttemptError = (attempt: TaskAttempt): string | undefined =>
  attempt.error && formatCause(causeOfAttempt(attempt), errorHeadline(attempt.error) || undefined);

/** Why a thread is held. */
export const describeHold = ({
  reason,
  deadTaskId,
  rootCause,
}: Pick<HeldThread, 'reason' | 'deadTaskId' | 'rootCause'>): string =>
  deadTaskId === undefined || rootCause === undefined
    ? reason
    : `task ${deadTaskId} died${rootCause.type === null ? '' : `: ${rootCause.type}`}`;
