import { describePassing, type OperationDetail, passingTasksOf } from '@spool/contracts';
import { useGoOnAnyway } from '../../api/operations.js';
import { useMissingPermission } from '../../api/session.js';
import { showFailure } from '../../features/changes/toasts.js';
import { ConfirmedAction } from '../../ui/buttons/buttons.js';

/** Whether a resume would end the canary of a whole restart, and so change the order of a thread. */
export const resumesOutOfOrder = (operation: OperationDetail): boolean =>
  operation.state === 'paused' && describePassing(operation) !== null;

/** Stops waiting for the canary. A canary task of a customer who is down can be retried for days. */
export const GoOnAction = ({ operation }: { readonly operation: OperationDetail }) => {
  const { id, state, groups } = operation;
  const { run, isPending } = useGoOnAnyway(id);
  const passing = describePassing(passingTasksOf(operation));
  const isWaiting = state === 'canary' && (groups?.some((group) => group.state === 'canary') ?? true);
  const isResume = resumesOutOfOrder(operation);
  const hasStopped = groups?.some((group) => group.state === 'stopped') === true;
  const label = isResume ? 'Resume' : 'Go on anyway';
  return (
    <ConfirmedAction
      label={label}
      title={`${label}?`}
      confirmLabel={passing === null ? 'Go on without a canary' : 'Go on out of order'}
      disabledReason={useMissingPermission('operate')}
      isHidden={!isWaiting && !isResume}
      isBusy={isPending}
      onConfirm={(close) =>
        run(undefined, {
          onSettled: close,
          notifyFailure: (error) => showFailure('The operation did not go on', error),
        })
      }
    >
      {passing !== null && `${passing} `}
      Spool restarts the remaining tasks without waiting for the canary tasks, which keep their retries.
      {hasStopped && ' Errors whose canary tasks died again stay stopped.'}
    </ConfirmedAction>
  );
};
