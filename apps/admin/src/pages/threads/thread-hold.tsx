import { Group, TextInput } from '@mantine/core';
import { limits, resolution, type ThreadHold } from '@spool/contracts';
import { useState } from 'react';
import { useMissingPermission } from '../../api/session.js';
import { useEmptyThreadHold, useEndHold, useHold, type ThreadKey } from '../../api/threads.js';
import { ConfirmedAction, DialogAction, DialogForm } from '../../components/buttons.js';
import { Forecast } from '../../components/forecast.js';
import { TaskLink } from '../../components/links.js';
import { PartUnknown } from '../../components/query-result.js';
import { IsolatedText } from '../../components/text.js';
import { RelativeTime, zoneName } from '../../components/time.js';
import { showFailure, showSuccess } from '../../components/toasts.js';

interface ThreadProps {
  readonly thread: ThreadKey;
}

interface HoldProps extends ThreadProps {
  readonly hold: ThreadHold;
}

const HoldForm = ({ thread, onClose }: ThreadProps & { readonly onClose: () => void }) => {
  const [reason, setReason] = useState('');
  const [until, setUntil] = useState('');
  const hold = useHold(thread);
  const submit = () =>
    hold.run(
      { reason, until: until === '' ? null : new Date(until).toISOString() },
      { onSuccess: onClose, notifyFailure: (error) => showFailure('The thread was not held', error) },
    );
  return (
    <DialogForm submitLabel="Hold thread" isBusy={hold.isPending} onSubmit={submit} onClose={onClose}>
      <p className="dialog-text">A running task continues. No other is dequeued until the hold ends.</p>
      <TextInput
        label="Reason"
        required
        withAsterisk={false}
        data-autofocus
        maxLength={limits.reasonCharacters}
        value={reason}
        onChange={(event) => setReason(event.currentTarget.value)}
      />
      <TextInput
        label="Until"
        description={`Local time, ${zoneName('local')}; optional`}
        type="datetime-local"
        mt="xs"
        value={until}
        onChange={(event) => setUntil(event.currentTarget.value)}
      />
      <Forecast request={{ action: 'hold', ...thread }} />
    </DialogForm>
  );
};

/** Holds a thread, with a reason (R22). */
export const HoldAction = ({ thread, isHeld }: ThreadProps & { readonly isHeld: boolean }) => (
  <DialogAction
    label="Hold"
    title="Hold the thread"
    disabledReason={useMissingPermission('operate') ?? (isHeld ? 'It is held.' : null)}
  >
    {(close) => <HoldForm thread={thread} onClose={close} />}
  </DialogAction>
);

const endings = {
  release: { label: 'Release', text: 'The thread goes on.' },
  retry: { label: 'Retry in front', text: 'The dead task runs first, with a new id and fresh attempts.' },
  skip: { label: 'Skip', text: 'The thread goes on without the dead task, which stays in the DLQ.' },
  drop: { label: 'Drop', text: 'The dead task is deleted permanently, and the thread goes on.' },
} as const;

const EndAction = ({ thread, hold, action }: HoldProps & { readonly action: keyof typeof endings }) => {
  const end = useEndHold(thread, hold.deadTaskId);
  const { label, text } = endings[action];
  return (
    <ConfirmedAction
      label={label}
      title={`${label}?`}
      confirmLabel={label}
      variant={action === 'retry' ? 'filled' : 'default'}
      isDestructive={action === 'drop'}
      disabledReason={useMissingPermission('operate')}
      isBusy={end.isPending}
      onConfirm={(close) =>
        end.run(action, {
          onSettled: close,
          notify: () => showSuccess('The thread goes on'),
          notifyFailure: (error) => showFailure('The hold was not ended', error),
        })
      }
    >
      {text}
      <Forecast request={{ action, ...thread }} />
    </ConfirmedAction>
  );
};

/** Why a thread is held, and the ways to end that (R22, R23). */
export const HoldBanner = ({ thread, hold }: HoldProps) => (
  <section className="hold-banner" aria-label="Hold">
    <p>
      <strong>
        Held: <IsolatedText text={hold.reason} />
      </strong>
      <br />
      <RelativeTime at={hold.heldAt} />,{' '}
      {hold.deadTaskId === undefined ? (
        <>
          by <IsolatedText text={hold.heldBy} />
        </>
      ) : (
        <>
          until somebody decides about <TaskLink id={hold.deadTaskId} />
        </>
      )}
      {hold.until !== null && (
        <>
          ; it ends <RelativeTime at={hold.until} />
        </>
      )}
    </p>
    <Group gap="xs" key={hold.deadTaskId}>
      {(hold.deadTaskId === undefined ? (['release'] as const) : resolution.options).map((action) => (
        <EndAction key={action} thread={thread} hold={hold} action={action} />
      ))}
    </Group>
  </section>
);

/** The hold of a thread without members, if it has one. */
export const EmptyThreadHold = ({ thread }: ThreadProps) => {
  const { data, error } = useEmptyThreadHold(thread);
  if (data === undefined) return error !== null && <PartUnknown name="Hold" error={error} />;
  return data !== null && <HoldBanner thread={thread} hold={data} />;
};
