import { Button, type ButtonProps, Modal, TextInput } from '@mantine/core';
import { useDisclosure } from '@mantine/hooks';
import { type ReactNode, useState } from 'react';
import type { Action, PauseChange } from '../api/client.js';
import { useMissingPermission } from '../api/session.js';
import { ActionButton, DialogButtons } from './buttons.js';
import { showFailure, showUndoable } from './toasts.js';

/** The texts of the dialog that pauses a queue or a schedule. */
interface PauseTexts {
  readonly effect: ReactNode;
  readonly reasonLabel: string;
  readonly reasonCharacters: number;
  readonly submitLabel: string;
}

interface PauseFormProps {
  readonly texts: PauseTexts;
  readonly isBusy: boolean;
  readonly onPause: (reason: string) => void;
  readonly onClose: () => void;
}

const PauseForm = ({ texts, isBusy, onPause, onClose }: PauseFormProps) => {
  const [reason, setReason] = useState('');
  return (
    <form
      onSubmit={(event) => {
        event.preventDefault();
        onPause(reason.trim());
      }}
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
      <DialogButtons onCancel={onClose}>
        <Button type="submit" loading={isBusy}>
          {texts.submitLabel}
        </Button>
      </DialogButtons>
    </form>
  );
};

const pauseWith = (reason: string | null): PauseChange => ({ isPaused: true, ...(reason ? { reason } : {}) });

interface PauseButtonProps<Data> extends Pick<ButtonProps, 'variant' | 'size'> {
  readonly name: string;
  readonly isPaused: boolean;
  /** The reason of the present pause, which an undo of its end restores. */
  readonly reason: string | null;
  readonly action: Action<Data, PauseChange>;
  readonly texts: PauseTexts;
}

/** Pauses a queue or a schedule with a reason, or resumes it. Both can be undone. */
export const PauseButton = <Data,>(props: PauseButtonProps<Data>) => {
  const { name, isPaused, reason, texts, variant = 'subtle', size = 'compact-xs' } = props;
  const { run, runAsync, isPending } = props.action;
  const [isOpen, dialog] = useDisclosure(false);
  const notifyFailure = (error: Error) => showFailure(`${name} was not changed`, error);
  const showChange = (message: string, undoneMessage: string, undoing: PauseChange) => () =>
    showUndoable({ message, undo: () => runAsync(undoing).then(() => undoneMessage) });
  const resume = () =>
    run(
      { isPaused: false },
      { notifyFailure, notify: showChange(`Resumed ${name}`, `Paused ${name} again`, pauseWith(reason)) },
    );
  const pause = (given: string) =>
    run(pauseWith(given), {
      onSuccess: dialog.close,
      notifyFailure,
      notify: showChange(`Paused ${name}`, `Resumed ${name}`, { isPaused: false }),
    });
  const label = isPaused ? 'Resume' : 'Pause';
  return (
    <>
      <ActionButton
        label={label}
        name={`${label} ${name}`}
        variant={variant}
        size={size}
        disabledReason={useMissingPermission('operate')}
        isBusy={isPending && !isOpen}
        onClick={isPaused ? resume : dialog.open}
      />
      <Modal opened={isOpen} onClose={dialog.close} title={`Pause ${name}`}>
        <PauseForm texts={texts} isBusy={isPending} onPause={pause} onClose={dialog.close} />
      </Modal>
    </>
  );
};
