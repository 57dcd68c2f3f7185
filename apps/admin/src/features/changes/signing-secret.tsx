import type { PushSecret } from '@spool/contracts';
import { ConfirmedAction, type ActionButtonProps } from '../../ui/buttons/buttons.js';
import { RelativeTime } from '../../ui/time/time.js';

/** Says until when the secret from before a rotation signs too; nothing without one. */
export const PreviousSecret = ({ previousUntil }: Pick<PushSecret, 'previousUntil'>) =>
  previousUntil !== null && (
    <>
      {' '}
      The previous secret expires <RelativeTime at={previousUntil} />.
    </>
  );

interface RotateSecretProps extends Pick<ActionButtonProps, 'disabledReason' | 'size'> {
  /** The name of the queue or the channel. */
  readonly owner: string;
  readonly isBusy: boolean;
  readonly onConfirm: (close: () => void) => void;
}

export const RotateSecret = ({ owner, ...action }: RotateSecretProps) => (
  <ConfirmedAction
    label="Rotate secret"
    title={`Rotate the secret of ${owner}?`}
    confirmLabel="Rotate it"
    {...action}
  >
    For one day, Spool signs with both the current secret and the new secret. Give the receiver the new secret
    during that day. Any older secret stops working now.
  </ConfirmedAction>
);
