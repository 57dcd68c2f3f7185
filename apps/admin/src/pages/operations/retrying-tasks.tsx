/** The parts of an operation's page about restarted tasks that fail and are retried. */
import { counted, formatCount, type OperationDetail, type RetryingTask } from '@spool/contracts';
import { keyOfTask, useColumnsWithKey } from '../../features/addresses/limit-key-column.js';
import { taskColumn } from '../../features/addresses/links.js';
import { ErrorCause, errorColumnOf } from '../../features/errors/error-cause.js';
import { Section } from '../../ui/page/page.js';
import type { Column } from '../../ui/tables/columns.js';
import { DataTable } from '../../ui/tables/data-table.js';
import { RelativeTime } from '../../ui/time/time.js';

interface OperationProps {
  readonly operation: OperationDetail;
}

const retryingColumns: readonly Column<RetryingTask>[] = [
  taskColumn('Task', ({ id }) => id, { width: 104 }),
  errorColumnOf(
    ({ errorType, message, rootCause, headline }) => (
      <ErrorCause inline error={{ type: errorType, message }} rootCause={rootCause} headline={headline} />
    ),
    { name: 'Latest error' },
  ),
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
export const RetryingTasks = ({ operation: { retrying = [] } }: OperationProps) => {
  const rows = retrying.slice(0, maxRetryingRows);
  const columns = useColumnsWithKey(retryingColumns, rows, keyOfTask);
  if (rows.length === 0) return null;
  return (
    <Section
      title="Failing attempts"
      aside={
        retrying.length > maxRetryingRows && <span className="faint">the next {maxRetryingRows} retries</span>
      }
    >
      <DataTable label="Failing attempts" columns={columns} rows={rows} rowKey={({ id }) => id} />
    </Section>
  );
};

/** Warns of failing attempts in the sentence of the page. */
export const RetryingNotice = ({ operation: { retrying = [], current } }: OperationProps) =>
  retrying.length > 0 && (
    <strong>
      {retrying.length < (current?.waiting ?? 0) && 'At least '}
      {counted(retrying.length, 'restarted task is', 'restarted tasks are')} failing.{' '}
    </strong>
  );
