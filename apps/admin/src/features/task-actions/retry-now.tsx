/**
 * A retry of a whole queue or of a filter always shows a preview first. Any other retry shows one only if it would
 * change further tasks, or if a task would overtake an earlier task that is dead.
 */
import { counted, formatCount, type Operation, type TaskSummary } from '@spool/contracts';
import { Link, useNavigate } from '@tanstack/react-router';
import { undoOperation, useRetryNow } from '../../api/operations.js';
import { useMissingPermission } from '../../api/session.js';
import { ActionButton, type ActionButtonProps } from '../../ui/buttons/buttons.js';
import type { BulkActionSearch } from '../addresses/search.js';
import { showFailure, showUndoable, showUnasked } from '../changes/toasts.js';

/** Whether a task has failed and is not due again, also behind the head of its thread or in a paused queue. */
export const awaitsRetry = ({ state, attempt, scheduledAt }: TaskSummary, nowMs: number): boolean =>
  state === 'ENQUEUED' && attempt > 0 && Date.parse(scheduledAt) > nowMs;

const RetryMessage = ({ operation: { id, state, done, total } }: { readonly operation: Operation }) => (
  <span>
    <Link to="/operations/$operationId" params={{ operationId: id }}>
      {state !== 'running' && done < total && `${formatCount(done)} of `}
      {counted(total, 'task')}
    </Link>{' '}
    {state === 'running' ? 'will be due shortly' : `${done === 1 ? 'is' : 'are'} due now`}
  </span>
);

const describeUndo = ({ undone, done }: Operation): string =>
  `${counted(undone, 'task waits', 'tasks wait')} as before${done === 0 ? '' : `; ${formatCount(done)} had changed since`}`;

interface RetryNowActionProps extends Pick<ActionButtonProps, 'isHidden' | 'size'> {
  readonly ids: readonly string[];
  readonly onRetried?: () => void;
}

/** Ends the backoff of some tasks, and the toast offers an undo. */
export const RetryNowAction = ({ ids, onRetried, ...button }: RetryNowActionProps) => {
  const retry = useRetryNow();
  const navigate = useNavigate();
  const showPlan = () =>
    void navigate({ to: '/operations/plan', search: { action: 'retry-now', ids: ids.join(',') } });
  return (
    <ActionButton
      {...button}
      label="Retry now"
      variant="filled"
      disabledReason={useMissingPermission('operate')}
      isBusy={retry.isPending}
      onClick={() =>
        retry.run(ids, {
          onSuccess: (operation) => (operation === null ? showPlan() : onRetried?.()),
          notify: (operation) => {
            if (operation === null) return;
            showUndoable({
              message: <RetryMessage operation={operation} />,
              undo: () => undoOperation(operation.id, describeUndo),
            });
          },
          notifyUnseen: (operation) => operation === null && showUnasked('Nothing was retried'),
          notifyFailure: (error) => showFailure('Nothing was retried', error),
        })
      }
    />
  );
};

interface PlanRetryActionProps extends Pick<
  ActionButtonProps,
  'name' | 'variant' | 'size' | 'disabledReason'
> {
  /** Returns the filter at the time of the click. */
  readonly filter: () => BulkActionSearch;
}

/** Opens the plan that ends the backoff of all tasks that match a filter. */
export const PlanRetryAction = ({ filter, disabledReason = null, ...button }: PlanRetryActionProps) => {
  const navigate = useNavigate();
  return (
    <ActionButton
      {...button}
      label="Retry now…"
      disabledReason={useMissingPermission('operate') ?? disabledReason}
      onClick={() => void navigate({ to: '/operations/plan', search: { action: 'retry-now', ...filter() } })}
    />
  );
};
