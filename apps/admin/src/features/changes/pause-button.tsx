import { TextInput, type ButtonProps } from '@mantine/core';
import { useEffect, useRef, useState, type ReactNode } from 'react';
import { useAction, type Action } from '../../api/client.js';
import type { PauseChange, PauseState } from '../../api/pauses.js';
import { useMissingPermission } from '../../api/session.js';
import { ActionButton, DialogForm } from '../../ui/buttons/buttons.js';
import { openDialog } from '../../ui/page/dialogs.js';
import { showFailure, showSuccess, showUndoable } from './toasts.js';

/** The texts of the dialog that pauses a queue or a schedule. */
interface PauseTexts {
  readonly effect: ReactNode;
  readonly reasonLabel: string;
  readonly reasonCharacters: number;
  readonly submitLabel: string;
}

interface PauseFormProps {
  readonly texts: PauseTexts;
  readonly pause: (reason: string) => Promise<void>;
  readonly notifyFailure: (error: Error) => void;
  readonly onClose: () => void;
}

const PauseForm = ({ texts, pause, notifyFailure, onClose }: PauseFormProps) => {
  const [reason, setReason] = useState('');
  const { run, isPending } = useAction({ mutationFn: pause });
  return (
    <DialogForm
      submitLabel={texts.submitLabel}
      isBusy={isPending}
      onSubmit={() => run(reason.trim(), { onSuccess: onClose, notifyFailure })}
    >
      <p className="dialog-text">{texts.effect}</p>
      <TextInput
        label={texts.reasonLabel}
        description="Shown to every operator; optional"
        data-autofocus
        maxLength={texts.reasonCharacters}
        value={reason}
        onChange={(event) => setReason(event.currentTarget.value)}
      />
    </DialogForm>
  );
};

const pauseWith = (reason: string | null) => ({ isPaused: true, ...(reason ? { reason } : {}) });

interface PauseButtonProps extends Pick<ButtonProps, 'variant' | 'size'> {
  readonly name: string;
  readonly state: PauseState;
  readonly action: Action<PauseState, PauseChange>;
  readonly texts: PauseTexts;
}

/** Pauses a queue or a schedule with a reason, or resumes it. Both can be undone. */
export const PauseButton = (props: PauseButtonProps) => {
  const { name, state, texts, variant = 'subtle', size = 'compact-xs' } = props;
  const { paused: isPaused, reason } = state;
  const { run, runAsync, isPending } = props.action;
  const notifyFailure = (error: Error) => showFailure(`${name} was not changed`, error);
  const showChange =
    (message: string, undoneMessage: string, undoing: Omit<PauseChange, 'seen'>) => (seen: PauseState) =>
      showUndoable({ message, undo: () => runAsync({ ...undoing, seen }).then(() => undoneMessage) });
  const resume = () =>
    run(
      { isPaused: false, seen: state },
      { notifyFailure, notify: showChange(`Resumed ${name}`, `Paused ${name} again`, pauseWith(reason)) },
    );
  // Somebody else can pause it while the dialog is open. A second pause would replace their reason, and its undo would
  // end their pause.
  const latest = useRef(state);
  useEffect(() => {
    latest.current = state;
  }, [state]);
  const pause = async (given: string) => {
    if (latest.current.paused) return showSuccess(`${name} is already paused, so nothing changed`);
    await runAsync({ ...pauseWith(given), seen: latest.current }).then(
      showChange(`Paused ${name}`, `Resumed ${name}`, { isPaused: false }),
    );
  };
  const askForReason = () =>
    openDialog({
      title: `Pause ${name}`,
      render: (close) => (
        <PauseForm texts={texts} pause={pause} notifyFailure={notifyFailure} onClose={close} />
      ),
    });
  const label = isPaused ? 'Resume' : 'Pause';
  return (
    <ActionButton
      label={label}
      name={`${label} ${name}`}
      variant={variant}
      size={size}
      disabledReason={useMissingPermission('operate')}
      isBusy={isPending && isPaused}
      onClick={isPaused ? resume : askForReason}
    />
  );
};
