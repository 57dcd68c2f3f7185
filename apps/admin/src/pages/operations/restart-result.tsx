/** The parts of an operation's page that say what a restart still leaves to do. */
import type { OperationDetail, RetryingTask } from '@spool/contracts';
import { useNavigate } from '@tanstack/react-router';
import { useMissingPermission } from '../../api/session.js';
import { taskColumn } from '../../features/addresses/links.js';
import { ErrorCause } from '../../features/errors/error-cause.js';
import { isFinished } from '../../features/operations/operation-text.js';
import { ActionButton } from '../../ui/buttons/buttons.js';
import { formatCount, formatCounted } from '../../ui/format.js';
import { Section } from '../../ui/page/page.js';
import { DataTable, type Column } from '../../ui/tables/data-table.js';
import { RelativeTime } from '../../ui/time/time.js';

interface OperationProps {
  readonly operation: OperationDetail;
}

/** The tasks that are dead now, with the button that restarts them. While it can go on, each error has its own button. */
export const StillDead = ({ operation }: OperationProps) => {
  const { current, deadIds = [], groups, state, undo } = operation;
  const disabledReason = useMissingPermission('operate');
  const navigate = useNavigate();
  const isAtRest = isFinished(operation) ? undo !== 'running' : state === 'paused' && groups === undefined;
  if (current === undefined || deadIds.length === 0 || !isAtRest) return null;
  const { dead, unchecked } = current;
  const tasks = formatCounted(deadIds.length, 'task');
  return (
    <div className="still-dead">
      <strong>
        {unchecked > 0 && 'At least '}
        {formatCounted(dead, 'task is', 'tasks are')} still dead.
      </strong>
      <ActionButton
        label={`Restart ${deadIds.length < dead + unchecked ? 'the first ' : ''}${tasks}…`}
        variant="filled"
        disabledReason={disabledReason}
        onClick={() =>
          void navigate({ to: '/dlq/plan', search: { action: 'restart', ids: deadIds.join(',') } })
        }
      />
    </div>
  );
};

const retryingColumns: readonly Column<RetryingTask>[] = [
  taskColumn('Task', ({ id }) => id, { width: 104 }),
  {
    name: 'Latest error',
    cell: ({ errorType, message, rootCause }) => (
      <ErrorCause inline error={{ type: errorType, message }} rootCause={rootCause} />
    ),
  },
  {
    name: 'Failed attempts',
    width: 130,
    align: 'end',
    showsOnPhone: false,
    cell: ({ failedAttempts, maxAttempts }) =>
      `${formatCount(failedAttempts)} of ${formatCount(maxAttempts)}`,
  },
  {
    name: 'Next retry',
    width: 120,
    align: 'end',
    cell: ({ nextAttemptAt }) => (nextAttemptAt === null ? 'running' : <RelativeTime at={nextAttemptAt} />),
  },
];

const maxRetryingRows = 10;

/** The restarted tasks that fail and are retried. They count as failed again only when they have died. */
export const RetryingTasks = ({ operation: { retrying = [] } }: OperationProps) =>
  retrying.length > 0 && (
    <Section
      title="Failing attempts"
      aside={
        retrying.length > maxRetryingRows && <span className="faint">the next {maxRetryingRows} retries</span>
      }
    >
      <DataTable
        label="Failing attempts"
        columns={retryingColumns}
        rows={retrying.slice(0, maxRetryingRows)}
        rowKey={({ id }) => id}
      />
    </Section>
  );

/** Warns of failing attempts in the sentence of the page. */
export const RetryingNotice = ({ operation: { retrying = [], current } }: OperationProps) =>
  retrying.length > 0 && (
    <strong>
      {retrying.length < (current?.waiting ?? 0) && 'At least '}
      {formatCounted(retrying.length, 'restarted task is', 'restarted tasks are')} failing.{' '}
    </strong>
  );
