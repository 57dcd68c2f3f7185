import type { FoundTask, TaskFilter, TaskSummary } from '@spool/contracts';
import { Link } from '@tanstack/react-router';
import { shortenId } from '../../ui/format.js';
import { ageColumn, typeColumnOf, timeColumn, type Column } from '../../ui/tables/columns.js';
import { Dash } from '../../ui/text/text.js';
import { queueColumn, TaskLink, threadColumn } from '../addresses/links.js';
import { ErrorCause, errorColumnOf } from '../errors/error-cause.js';
import { PayloadExcerpt } from '../search/payload-search.js';
import { BriefTaskBadge, TaskBadge, taskStatusLabel } from './task-status.js';

const OpenLink = ({ id }: { readonly id: string }) => (
  <Link to="/tasks" search={(before) => ({ ...before, open: id })} className="untrusted">
    {id}
  </Link>
);

const task: Column<TaskSummary> = {
  name: 'Task',
  width: 64,
  idOf: ({ id }) => id,
  cell: ({ id }) => <OpenLink id={id} />,
};
const state: Column<TaskSummary> = {
  name: 'State',
  width: 108,
  cell: (row) => <BriefTaskBadge task={row} />,
};

const successorOf = ({ restartedAs, forwardedAs, supersededBy }: TaskSummary) =>
  restartedAs ?? forwardedAs ?? supersededBy;

const wordBeforeSuccessor = (row: TaskSummary): string => {
  if (successorOf(row) !== row.supersededBy) return 'as';
  return taskStatusLabel(row) === 'superseded' ? 'by' : 'see';
};

/** The state of a task, with the task that has taken its place. */
export const outcomeColumn: Column<TaskSummary> = {
  name: 'Outcome',
  width: 160,
  idOf: (row) => shortenId(successorOf(row) ?? ''),
  widthBeforeId: 126,
  cell: (row) => (
    <span className="member">
      <TaskBadge task={row} />
      {successorOf(row) !== undefined && (
        <span>
          {wordBeforeSuccessor(row)} <TaskLink id={successorOf(row) ?? null} isShort />
        </span>
      )}
    </span>
  ),
};
const stateAndSuccessor = { ...outcomeColumn, name: state.name };

/** The type of a task. */
export const typeColumn = typeColumnOf<TaskSummary>(({ type }) => type, { showsOnPhone: false });

/** The attempts that a task has used. */
export const attemptColumn: Column<TaskSummary> = {
  name: 'Attempt',
  width: 76,
  align: 'end',
  showsOnPhone: false,
  cell: ({ attempt, maxAttempts }) => `${attempt} of ${maxAttempts}`,
};

/** The latest error of a task. */
export const errorColumn = errorColumnOf<TaskSummary>(({ error, rootCause, headline }) =>
  error === undefined ? (
    <Dash />
  ) : (
    <ErrorCause inline error={error} rootCause={rootCause} headline={headline} />
  ),
);

const payload: Column<FoundTask> = {
  name: 'Payload',
  wishedWidth: 400,
  hasOwnLineOnPhone: true,
  cell: ({ payloadMatch }) => payloadMatch !== undefined && <PayloadExcerpt match={payloadMatch} />,
};
const scheduled = timeColumn<TaskSummary>('Scheduled', ({ scheduledAt }) => scheduledAt, {
  showsOnPhone: false,
});
const enqueued = timeColumn<TaskSummary>('Enqueued', ({ enqueuedAt }) => enqueuedAt);

const usual = [
  task,
  state,
  queueColumn<TaskSummary>(),
  { ...typeColumn, showsWhenNarrow: true },
  threadColumn<TaskSummary>({ hasOwnLineOnPhone: true }),
  attemptColumn,
  scheduled,
  enqueued,
];

/** These leave the remaining width to an error or a payload. */
const compact = [
  task,
  state,
  queueColumn<TaskSummary>({ share: 230 }),
  typeColumn,
  threadColumn<TaskSummary>(),
];
const withError = [
  ...compact,
  { ...errorColumn, wishedWidth: 340 },
  attemptColumn,
  ageColumn<TaskSummary>('Scheduled', ({ scheduledAt }) => scheduledAt, { showsOnPhone: false }),
];
const withExpiry = [
  ...usual.filter((column) => column !== scheduled && column !== enqueued),
  { ...enqueued, showsOnPhone: false },
  timeColumn<TaskSummary>('Expired', ({ expiresAt }) => expiresAt),
];
const withEnd = [
  ...usual.filter((column) => column !== scheduled && column !== enqueued),
  { ...enqueued, showsOnPhone: false },
  timeColumn<TaskSummary>('Ended', ({ finishedAt }) => finishedAt),
];
const withPayload = [...compact, payload, { ...enqueued, showsOnPhone: false }];

/** Whether a task is in its queue again after a failed attempt. */
export const hasFailed = (row: TaskSummary): boolean => row.state === 'ENQUEUED' && row.error !== undefined;

const columnsOf = (
  { values, texts }: TaskFilter,
  rows: readonly TaskSummary[],
): readonly Column<FoundTask>[] => {
  if (texts.some(({ field }) => field === 'payload')) return withPayload;
  if (values.expired === true) return withExpiry;
  const asksForEnd =
    (values.minEndAgeMs ?? values.maxEndAgeMs ?? values.endedFrom ?? values.endedTo) !== undefined;
  // The summary of a dead task does not have the time of its death.
  if (asksForEnd) return rows.some((row) => row.state === 'DEAD') ? withError : withEnd;
  const asksForErrors =
    values.phase === 'backoff' || values.state === 'DEAD' || texts.some(({ field }) => field === 'error');
  return asksForErrors || rows.some(hasFailed) ? withError : usual;
};

/** The columns of a list of tasks: with the payload that was searched, or with the errors of failing tasks. */
export const taskColumns = (filter: TaskFilter, rows: readonly TaskSummary[]): readonly Column<FoundTask>[] =>
  rows.some(({ supersededBy }) => supersededBy !== undefined)
    ? columnsOf(filter, rows).map((column) => (column === state ? stateAndSuccessor : column))
    : columnsOf(filter, rows);
