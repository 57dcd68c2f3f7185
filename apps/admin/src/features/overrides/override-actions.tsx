import type { KeyOverride } from '@spool/contracts';
import { useRemoveKeyLimits } from '../../api/overrides.js';
import { useMissingPermission } from '../../api/session.js';
import { ActionButton, type ActionButtonProps } from '../../ui/buttons/buttons.js';
import { showFailure, showSuccess } from '../changes/toasts.js';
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
export const PauseKeyAction = ({ queue, limitKey, isPaused }: Key & { readonly isPaused: boolean }) => {
  const { resume, isPending } = useKeyResumption(limitKey, [queue]);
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

export const RemoveLimitsAction = ({ queue, limitKey, limits }: LimitedKey) => {
  const { run, isPending } = useRemoveKeyLimits(queue, limitKey);
  const remove = () =>
    run(undefined, {
      notify: () => showSuccess(`Removed the limits of key ${limitKey} in ${queue}`),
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
