import type { KeyOverride } from '@spool/contracts';
import { useRemoveKeyLimits } from '../../api/overrides.js';
import { useMissingPermission } from '../../api/session.js';
import { ActionButton, type ActionButtonProps } from '../../ui/buttons/buttons.js';
import { showFailure, showSuccess } from '../changes/toasts.js';
import { askToLimitKey, askToPauseKey } from './override-dialogs.js';
import { useKeyResumption } from './resume-key.js';

type Key = Pick<KeyOverride, 'queue' | 'limitKey'>;

const RowButton = (props: ActionButtonProps) => (
  <ActionButton
    variant="subtle"
    size="compact-xs"
    disabledReason={useMissingPermission('operate')}
    {...props}
  />
);

export const ResumeKeyAction = ({ queue, limitKey }: Key) => {
  const { resume, isPending } = useKeyResumption(limitKey, [queue]);
  return (
    <RowButton
      label="Resume"
      name={`Resume key ${limitKey}`}
      isBusy={isPending}
      isHidden={false}
      onClick={resume}
    />
  );
};

export const RemoveLimitsAction = ({ queue, limitKey }: Key) => {
  const { run, isPending } = useRemoveKeyLimits(queue, limitKey);
  const remove = () =>
    run(undefined, {
      notify: () => showSuccess(`Removed the limits of key ${limitKey} in ${queue}`),
      notifyFailure: (error) => showFailure(`The limits of key ${limitKey} were not removed`, error),
    });
  return (
    <RowButton
      label="Remove limits"
      name={`Remove limits of key ${limitKey}`}
      isBusy={isPending}
      isHidden={false}
      onClick={remove}
    />
  );
};

export const PauseKeyAction = ({ queue, limitKey }: Key) => (
  <RowButton label="Pause" name={`Pause key ${limitKey}`} onClick={() => askToPauseKey(limitKey, [queue])} />
);

export const LimitKeyAction = ({
  label,
  ...key
}: Key & Pick<KeyOverride, 'limits'> & { readonly label: string }) => (
  <RowButton label={label} name={`${label} key ${key.limitKey}`} onClick={() => askToLimitKey(key)} />
);

/** The entries of a queue's menu, for keys that no list shows. */
export const AnyKeyActions = ({ queue }: Pick<Key, 'queue'>) => (
  <>
    <RowButton label="Pause a key" onClick={() => askToPauseKey('', [queue])} />
    <RowButton label="Limit a key" onClick={() => askToLimitKey({ queue, limitKey: '', limits: null })} />
  </>
);
