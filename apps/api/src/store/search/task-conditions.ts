/** Translates the task list's filters into SQL conditions for each task table. */
import type { SearchedText, TaskFilter, TaskQuery, TaskState } from '@spool/contracts';
import { hasExpired } from '../tasks/expired-tasks.js';
import { finishedState, type FinishedState } from '../tasks/finished-tasks.js';
import { keyValues } from '../sql/key-lists.js';
import type { Condition } from '../sql/statements.js';
import { hasTag } from '../tasks/task-tags.js';
import type { TaskTable } from '../tasks/task-views.js';
import { textCondition } from './text-conditions.js';

/** The filters that are available only in a search string, and not as query parameters. */
export type SearchOnly = Pick<TaskFilter['values'], 'minAttempts' | 'maxAttempts' | 'failing'>;

/** A request for a page of tasks: the filters, the cursor `belowId`, and the page size `rows`. */
export interface TaskSelection
  extends Omit<TaskQuery, 'state' | 'queue' | 'threadId' | 'limit' | 'cursor'>, SearchOnly {
  readonly errorType?: string | undefined;
  readonly state?: TaskState | undefined;
  /** The queues to search; null for every queue. */
  readonly queueIds: readonly number[] | null;
  /**
   * The keys of the threads with the requested thread id, or null for any thread. One id can have several keys, because
   * a queue can have its own threads.
   */
  readonly threadKeys: readonly string[] | null;
  readonly texts?: readonly SearchedText[];
  /** How long the search may run. After that, it returns what it has found so far. */
  readonly budgetMs?: number;
  readonly belowId: string | null;
  readonly rows: number;
}

/** A table to search, with the selection's SQL conditions for that table. */
export interface TaskSource {
  readonly table: TaskTable;
  readonly conditions: readonly Condition[];
}

export const isFinishedState = (state: TaskState | undefined): state is FinishedState =>
  state !== undefined && state in finishedState;

export const phaseConditions: Readonly<Record<NonNullable<TaskQuery['phase']>, string>> = {
  paused: 'l.slot IS NULL AND q.paused = 1',
  waiting: 'l.slot IS NULL AND q.paused = 0 AND t.ready_at IS NULL',
  backoff: 'l.slot IS NULL AND q.paused = 0 AND t.ready_at > NOW(3) AND t.attempt > 0',
  scheduled: 'l.slot IS NULL AND q.paused = 0 AND t.ready_at > NOW(3) AND t.attempt = 0',
  ready: 'l.slot IS NULL AND q.paused = 0 AND t.ready_at <= NOW(3)',
};

/** Builds the conditions that apply to a task `t` in any task table. */
export const sharedConditions = ({
  queueIds,
  threadKeys,
  type,
  priority,
  limitKey,
  tag,
  joinId,
  minAttempts,
  maxAttempts,
  from,
  to,
}: Omit<TaskSelection, 'belowId' | 'rows'>): Condition[] => {
  const conditions: Condition[] = [];
  if (queueIds !== null) conditions.push(['t.queue_id IN (?)', queueIds]);
  if (threadKeys !== null) conditions.push(['t.thread_key IN (?)', keyValues(threadKeys)]);
  if (type !== undefined) conditions.push(['t.type = ?', Buffer.from(type, 'utf8')]);
  if (priority !== undefined) conditions.push(['t.priority = ?', priority]);
  if (limitKey !== undefined) conditions.push(['t.limit_key = ?', Buffer.from(limitKey, 'utf8')]);
  if (tag !== undefined) conditions.push(hasTag(tag));
  if (joinId !== undefined) conditions.push(['t.join_id = ?', BigInt(joinId)]);
  if (minAttempts !== undefined) conditions.push(['t.attempt >= ?', minAttempts]);
  if (maxAttempts !== undefined) conditions.push(['t.attempt <= ?', maxAttempts]);
  if (from !== undefined) conditions.push(['t.enqueued_at >= ?', new Date(from)]);
  if (to !== undefined) conditions.push(['t.enqueued_at < ?', new Date(to)]);
  return conditions;
};

/** Builds the conditions that apply only to live tasks. They refer to the task `t`, its lease `l` and its queue `q`. */
export const liveConditions = ({
  state,
  phase,
  workerId,
  failing,
}: Pick<TaskSelection, 'state' | 'phase' | 'workerId' | 'failing'>): Condition[] => {
  const conditions: Condition[] = [];
  if (state === 'ENQUEUED') conditions.push(['l.slot IS NULL']);
  if (state === 'IN_PROGRESS') conditions.push(['l.slot IS NOT NULL']);
  if (phase !== undefined) conditions.push([phaseConditions[phase]]);
  // The attempt that is running has not failed.
  if (failing === true) conditions.push(['t.attempt > (l.slot IS NOT NULL)']);
  if (workerId !== undefined) conditions.push(['l.worker_id = ?', Buffer.from(workerId, 'utf8')]);
  return conditions;
};

const tablesOf = (selection: TaskSelection): TaskSource[] => {
  const { state, phase, workerId, failing } = selection;
  const shared = sharedConditions(selection);
  const sources: TaskSource[] = [];
  if (state === undefined || state === 'ENQUEUED' || state === 'IN_PROGRESS')
    sources.push({ table: 'tasks', conditions: [...shared, ...liveConditions(selection)] });
  // Only a live task has a phase or a worker, or is failing.
  if ((phase ?? workerId ?? failing) !== undefined) return sources;
  if (state === undefined || state === 'DEAD') sources.push({ table: 'dead_tasks', conditions: shared });
  if (state === undefined) sources.push({ table: 'finished_tasks', conditions: shared });
  else if (isFinishedState(state))
    sources.push({
      table: 'finished_tasks',
      conditions: [...shared, ['t.state = ?', finishedState[state]]],
    });
  return sources;
};

const withExpiry = (sources: TaskSource[], { expired }: TaskSelection): TaskSource[] =>
  expired === undefined
    ? sources
    : sources.flatMap(({ table, conditions }): TaskSource | [] => {
        if (table === 'tasks') return expired ? [] : { table, conditions };
        return { table, conditions: [...conditions, [`${expired ? '' : 'NOT '}${hasExpired[table]}`]] };
      });

/** Applies the `errorType` filter. It matches the error that a task died of, so live tasks are excluded. */
const withErrorType = (sources: TaskSource[], { errorType }: TaskSelection): TaskSource[] =>
  errorType === undefined
    ? sources
    : sources
        .filter(({ table }) => table !== 'tasks')
        .map(({ table, conditions }) => ({
          table,
          conditions: [...conditions, ['t.error_type = ?', errorType]],
        }));

export const hasEndTimes = ({ endedFrom, endedTo }: TaskSelection): boolean =>
  (endedFrom ?? endedTo) !== undefined;

export const endConditions = (
  table: Exclude<TaskTable, 'tasks'>,
  { endedFrom, endedTo }: TaskSelection,
): Condition[] => {
  const column = table === 'dead_tasks' ? 't.died_at' : 't.finished_at';
  const conditions: Condition[] = [];
  if (endedFrom !== undefined) conditions.push([`${column} >= ?`, new Date(endedFrom)]);
  if (endedTo !== undefined) conditions.push([`${column} < ?`, new Date(endedTo)]);
  return conditions;
};

const withEndTimes = (sources: TaskSource[], selection: TaskSelection): TaskSource[] =>
  hasEndTimes(selection)
    ? sources.flatMap(({ table, conditions }): TaskSource | [] =>
        table === 'tasks' ? [] : { table, conditions: [...conditions, ...endConditions(table, selection)] },
      )
    : sources;

export const hasTexts = ({ texts = [] }: TaskSelection): boolean => texts.length > 0;

const withTexts = ({ table, conditions }: TaskSource, { texts = [], state }: TaskSelection): TaskSource => ({
  table,
  conditions: [...conditions, ...texts.map((text) => textCondition(table, text, state))],
});

/** The tables that can hold the selected tasks. */
export const sourcesOf = (selection: TaskSelection): TaskSource[] =>
  withExpiry(withErrorType(withEndTimes(tablesOf(selection), selection), selection), selection).map(
    (source) => withTexts(source, selection),
  );
