import {
  actionTraits,
  compileFilter,
  enqueueTimesOf,
  filterNames,
  formatFilter,
  isLive,
  parseFilter,
  type FoundTask,
  type OperationAction,
  type TaskFilter,
} from '@spool/contracts';
import type { LiveList } from '../../api/live/live-list.js';
import type { BulkActionSearch } from '../../features/addresses/search.js';
import { BulkMenu } from '../../features/operations/bulk-menu.js';
import { isOnDeadTasks } from '../../features/operations/operation-text.js';
import { addressOfText } from '../../features/search/search-text.js';
import { PlanRetryAction } from '../../features/task-actions/retry-now.js';
import { hasFailed } from '../../features/tasks/task-columns.js';
import { isoTime } from '../../ui/format.js';
import { serverNowMs } from '../../ui/time/clock.js';

const onDead = ['restart', 'delete'] as const;
const onEnqueued = ['retry-now', 'reschedule', 'prioritize', 'move', 'hold', 'cancel', 'purge'] as const;

/** An erasure takes every state, so only a list of every state offers it. */
const actionsOn = ({ state, failing }: TaskFilter['values']): readonly OperationAction[] => {
  if (failing === true) return ['retry-now'];
  if (state === undefined) return [...onDead, ...onEnqueued, 'erase'];
  if (state === 'ENQUEUED') return onEnqueued;
  if (state === 'DEAD') return onDead;
  return state === 'CANCELLED' ? ['restore'] : [];
};

/** An operation must not select more than the list shows, so it must have every part of the filter. */
const refusalOf = (action: OperationAction, { values, texts }: TaskFilter): string | null => {
  const { state: _state, failing: _failing, minAgeMs, maxAgeMs, from, to, ...others } = values;
  const { subject } = actionTraits[action];
  if ((values.minEndAgeMs ?? values.maxEndAgeMs ?? values.endedFrom ?? values.endedTo) !== undefined)
    return 'A bulk change cannot select tasks by when they ended. The Dead tasks page selects by the time of death.';
  const hasTimes = (minAgeMs ?? maxAgeMs ?? from ?? to) !== undefined;
  if (hasTimes && (subject === 'dead task' || subject === 'cancelled task'))
    return `A bulk change cannot select ${subject}s by ${(from ?? to) === undefined ? 'age' : 'the time of their enqueue'}.`;
  if (subject === 'dead task') return null;
  const isExact =
    texts.length === 0 && Object.keys(others).every((name) => filterNames[subject].includes(name));
  return isExact
    ? null
    : 'Only dead tasks can be changed by words, wildcards, workers, errors, attempts, expiry or payloads.';
};

/** Only a list that is complete can tell that an action would find nothing. */
const mayFindSome = (
  action: OperationAction,
  { rows, hasMore, isLoading, newCount }: LiveList<FoundTask>,
): boolean => {
  if (hasMore || isLoading || newCount > 0 || action === 'erase' || action === 'restore') return true;
  if (isOnDeadTasks(action)) return rows.some(({ state }) => state === 'DEAD');
  return rows.some(action === 'retry-now' ? hasFailed : ({ state }) => isLive(state));
};

const timeOf = (ms: number | undefined): string | undefined => (ms === undefined ? undefined : isoTime(ms));

const selectionOf = (action: OperationAction, text: string): BulkActionSearch => {
  const { values } = compileFilter(text);
  const { queue, threadId: thread, type, tag, joinId, phase, priority, limitKey } = values;
  if (isOnDeadTasks(action)) {
    const parts = parseFilter(text).filter(
      ({ key, value }) => key !== 'join' && !(key === 'state' && value === 'dead'),
    );
    return { ...addressOfText(formatFilter(parts)), joinId };
  }
  const { from, to } = enqueueTimesOf(values, serverNowMs());
  const times = { from: timeOf(from), to: timeOf(to) };
  return { queue, thread, type, tag, joinId, phase, priority: priority?.toString(), limitKey, ...times };
};

interface TaskBulkActionsProps {
  readonly text: string;
  readonly terms: string | undefined;
  /** Why the text is not the whole filter that the operator sees; null if it is. */
  readonly issue: string | null;
  readonly list: LiveList<FoundTask>;
}

/** The bulk actions on the tasks that the text of a filter matches. */
export const TaskBulkActions = ({ text, terms, issue, list }: TaskBulkActionsProps) => {
  const filter = compileFilter(text);
  const invalid = issue ?? (filter.issues.length > 0 ? 'Correct the filter first.' : null);
  const useful = actionsOn(filter.values).filter((action) => mayFindSome(action, list));
  const offered = useful.filter((action) => refusalOf(action, filter) === null);
  const [first] = [...offered, ...useful];
  const refusal =
    first === undefined ? 'The list has no enqueued, dead or cancelled task.' : refusalOf(first, filter);
  const noRetry = invalid ?? refusalOf('retry-now', filter);
  return (
    <>
      {((list.rows.some(hasFailed) && noRetry === null) || filter.values.phase === 'backoff') && (
        <PlanRetryAction
          disabledReason={noRetry}
          filter={() => selectionOf('retry-now', text)}
          variant="filled"
        />
      )}
      <BulkMenu
        actions={offered}
        disabledReason={invalid ?? refusal}
        filter={(action) => ({
          ...selectionOf(action, text),
          terms: isOnDeadTasks(action) ? terms : undefined,
        })}
      />
    </>
  );
};
