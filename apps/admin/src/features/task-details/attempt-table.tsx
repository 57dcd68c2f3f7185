import { Button } from '@mantine/core';
import type { TaskAttempt, TaskDetail, TaskError } from '@spool/contracts';
import { useMemo, useState, type ReactNode } from 'react';
import { formatPreciseDuration } from '../../ui/format.js';
import { actionsColumn, nameColumn, timeColumn, type Column } from '../../ui/tables/columns.js';
import { DataTable } from '../../ui/tables/data-table.js';
import { ErrorAbove, ErrorCause, errorColumnOf } from '../errors/error-cause.js';
import { StackTrace } from '../errors/stack-trace.js';
import { lastErrorOf } from '../tasks/task-error.js';

interface AttemptRow extends TaskAttempt {
  /** Stands for an error that the view shows already. */
  readonly repetition: ReactNode;
}

const keyOf = ({ attempt, startedAt }: TaskAttempt): string => `${attempt} ${startedAt}`;

const isSame = (left: TaskError | undefined, right: TaskError | undefined): boolean =>
  left !== undefined &&
  left.type === right?.type &&
  left.message === right.message &&
  left.stack === right.stack;

const rowsOf = (task: TaskDetail): AttemptRow[] => {
  const death = task.state === 'DEAD' ? lastErrorOf(task) : undefined;
  return task.history.map((attempt, index) => {
    if (isSame(attempt.error, death)) return { ...attempt, repetition: <ErrorAbove /> };
    const isRepeated = isSame(attempt.error, task.history[index - 1]?.error);
    return {
      ...attempt,
      repetition: isRepeated ? <span className="faint">The same error again</span> : null,
    };
  });
};

const durationOf = ({ startedAt, endedAt }: TaskAttempt): string =>
  endedAt === null ? '–' : formatPreciseDuration(Date.parse(endedAt) - Date.parse(startedAt));

const factColumns: readonly Column<AttemptRow>[] = [
  { name: 'Attempt', width: 70, cell: ({ attempt }) => attempt },
  { name: 'Outcome', width: 90, cell: ({ outcome }) => outcome ?? 'running' },
  nameColumn('Worker', ({ workerId }) => workerId, { showsOnPhone: false }),
  errorColumnOf(
    ({ error, repetition }) => error !== undefined && (repetition ?? <ErrorCause compact error={error} />),
    { hasTwoLines: true },
  ),
  { name: 'Took', width: 80, align: 'end', showsOnPhone: false, cell: durationOf },
  timeColumn('Started', ({ startedAt }) => startedAt, { showsOnPhone: false, showsWhenNarrow: true }),
];

/** A long list of attempts would leave the trace below the screen. */
const reveal = (trace: HTMLElement | null): void => trace?.scrollIntoView({ block: 'nearest' });

/** The attempts of a task in order, and the trace of one of them on request. */
export const AttemptTable = ({ task }: { readonly task: TaskDetail }) => {
  const [openKey, setOpenKey] = useState<string>();
  // The columns stay the same, so that a button keeps the focus after its click.
  const columns = useMemo(
    () => [
      ...factColumns,
      actionsColumn<AttemptRow>(
        68,
        (row) =>
          row.error?.stack !== undefined && (
            <Button
              variant="subtle"
              size="compact-xs"
              aria-label={`Trace of attempt ${row.attempt}`}
              onClick={() => setOpenKey((before) => (before === keyOf(row) ? undefined : keyOf(row)))}
            >
              Trace
            </Button>
          ),
      ),
    ],
    [],
  );
  if (task.history.length === 0) return <p className="faint section-text">It has not been dequeued yet.</p>;
  const open = task.history.find((attempt) => keyOf(attempt) === openKey);
  return (
    <>
      <DataTable label="Attempts" columns={columns} rows={rowsOf(task)} rowKey={keyOf} />
      {open?.error?.stack !== undefined && (
        <div key={openKey} ref={reveal}>
          <p className="faint">The trace of attempt {open.attempt}</p>
          <StackTrace stack={open.error.stack} />
        </div>
      )}
    </>
  );
};
