import { useAttemptTraces } from '../../api/tasks.js';
import { ErrorCause } from '../errors/error-cause.js';

interface AttemptErrorProps {
  readonly taskId: string;
  /** The error is that of this attempt, or of the last failed attempt before it. */
  readonly attempt: number;
  readonly error: { readonly type: string | null; readonly message: string };
}

/** An error from a list that has no root causes. The task's trace is read once, so that the error has its usual name. */
export const AttemptError = ({ taskId, attempt, error }: AttemptErrorProps) => {
  const failed = useAttemptTraces(taskId, attempt).data?.findLast((one) => one.attempt <= attempt)?.error;
  // A task that expired died of another error than its last attempt.
  return <ErrorCause inline error={failed?.type === error.type ? failed : error} />;
};
