import { exceedsPerKey, type KeyOverride, type QueueLimits } from '@spool/contracts';
import { useRemoveKeyLimits, useSetKeyLimits } from '../../api/overrides.js';
import { useMissingPermission } from '../../api/session.js';
import { ActionButton, type ActionButtonProps } from '../../ui/buttons/buttons.js';
import { showFailure, showSuccess, showUndoable } from '../changes/toasts.js';
import { askToLimitKey, askToPauseKey } from './override-dialogs.js';
import { useKeyResumption } from './resume-key.js';

type Key = Pick<KeyOverride, 'queue' | 'limitKey'>;
type LimitedKey = Key & Pick<KeyOverride, 'limits'>;

const RowButton = (props: ActionButtonProps) => (
  <ActionButton
    variant="subtle"
    size="compact-xs"
    disabledReason={useMissingPermission('operate')}
    {...props}
  />
);

/** Pauses or resumes a key. It is one button, so that it keeps the focus. */
export const PauseKeyAction = ({ queue, limitKey, pause }: Key & Pick<KeyOverride, 'pause'>) => {
  const isPaused = pause !== null;
  const { resume, isPending } = useKeyResumption(limitKey, [{ queue, pause }]);
  const label = isPaused ? 'Resume' : 'Pause';
  return (
    <RowButton
      label={label}
      name={`${label} key ${limitKey} in ${queue}`}
      isBusy={isPending}
      onClick={isPaused ? resume : () => askToPauseKey(limitKey, [queue])}
    />
  );
};

/** Removes the limits of a key. The undo is offered only to an operator who may set those limits. */
export const RemoveLimitsAction = ({ queue, limitKey, limits }: LimitedKey) => {
  const { run, isPending } = useRemoveKeyLimits(queue, limitKey);
  const { runAsync: setLimits } = useSetKeyLimits(queue);
  const isAdmin = useMissingPermission('admin') === null;
  const showRemoval = (perKey: QueueLimits['perKey']) => {
    const message = `Removed the limits of key ${limitKey} in ${queue}`;
    if (limits === null || (!isAdmin && exceedsPerKey(limits, perKey ?? {}))) return showSuccess(message);
    const { maxInProgress, rate, until, reason } = limits;
    const request = { limitKey, maxInProgress, rate, until, reason: reason ?? undefined, seen: null };
    showUndoable({
      message,
      undo: () => setLimits(request).then(() => `Limited key ${limitKey} in ${queue} again`),
    });
  };
  const remove = () =>
    run(limits, {
      notify: showRemoval,
      notifyFailure: (error) => showFailure(`The limits of key ${limitKey} were not removed`, error),
    });
  return <RowButton label="Remove limits" isBusy={isPending} isHidden={limits === null} onClick={remove} />;
};

export const LimitKeyAction = (key: LimitedKey) => (
  <RowButton label={key.limits === null ? 'Limit…' : 'Change limits…'} onClick={() => askToLimitKey(key)} />
);

/** The entries of a queue's menu, for keys that no list shows. */
export const AnyKeyActions = ({ queue }: Pick<Key, 'queue'>) => (
  <>
    <RowButton label="Pause a key" onClick={() => askToPauseKey('', [queue])} />
    <RowButton label="Limit a key" onClick={() => askToLimitKey({ queue, limitKey: '', limits: null })} />
  </>
);
