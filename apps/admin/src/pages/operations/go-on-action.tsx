import type { OperationDetail } from '@spool/contracts';
import { useGoOnAnyway } from '../../api/operations.js';
import { useMissingPermission } from '../../api/session.js';
import { showFailure } from '../../features/changes/toasts.js';
import { ConfirmedAction } from '../../ui/buttons/buttons.js';
import { describePassing } from './error-progress-text.js';

/** Stops waiting for the canary. A canary task of a customer who is down can be retried for days. */
export const GoOnAction = ({ operation: { id, state, groups } }: { readonly operation: OperationDetail }) => {
  const { run, isPending } = useGoOnAnyway(id);
  const waiting = groups?.filter((group) => group.state === 'canary');
  const wouldPass = (waiting ?? []).reduce((sum, group) => sum + group.wouldPass, 0);
  const hasStopped = groups?.some((group) => group.state === 'stopped') === true;
  return (
    <ConfirmedAction
      label="Go on anyway"
      title="Go on anyway?"
      confirmLabel={wouldPass > 0 ? 'Go on out of order' : 'Go on without a canary'}
      disabledReason={useMissingPermission('operate')}
      isHidden={state !== 'canary' || waiting?.length === 0}
      isBusy={isPending}
      onConfirm={(close) =>
        run(undefined, {
          onSettled: close,
          notifyFailure: (error) => showFailure('The operation did not go on', error),
        })
      }
    >
      {describePassing(wouldPass)}
      Spool restarts the remaining tasks without waiting for the canary tasks, which keep their retries.
      {hasStopped && ' Errors whose canary tasks died again stay stopped.'}
    </ConfirmedAction>
  );
};
